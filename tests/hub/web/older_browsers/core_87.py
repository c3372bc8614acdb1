"""A browser with Chromium 87, from Qt 5's WebEngine. It takes Chromium's place for chromium.py.

Qt offers the DevTools protocol only on a port, so this passes it on to the descriptors 3 and 4."""

import json
import os
import socket
import threading
import urllib.request

import websocket
from PyQt5.QtCore import QUrl
from PyQt5.QtWebEngineWidgets import QWebEnginePage, QWebEngineProfile, QWebEngineView
from PyQt5.QtWidgets import QApplication


def pass_commands(line):
    rest = b""
    while more := os.read(3, 1 << 20):
        *commands, rest = (rest + more).split(b"\0")
        for command in commands:
            line.send(command)
    os._exit(0)


def pass_answers(address):
    with open(4, "wb") as answers:
        with urllib.request.urlopen("http://%s/json/version" % address) as version:
            line = websocket.create_connection(json.load(version)["webSocketDebuggerUrl"],
                                               skip_utf8_validation=True)
        threading.Thread(target=pass_commands, args=[line]).start()
        while answer := line.recv_data()[1]:
            answers.write(answer + b"\0")
            answers.flush()


def main():
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = "%s:%d" % free.getsockname()
    os.environ.update(QTWEBENGINE_REMOTE_DEBUGGING=address, QTWEBENGINE_DISABLE_SANDBOX="1",
                      QTWEBENGINE_CHROMIUM_FLAGS="--disable-gpu --disable-dev-shm-usage",
                      QT_QUICK_BACKEND="software", QT_QPA_PLATFORM="offscreen",
                      no_proxy="127.0.0.1")
    application = QApplication(["core_87"])
    view = QWebEngineView()
    view.setPage(QWebEnginePage(QWebEngineProfile(view), view))

    def begin():
        view.loadFinished.disconnect()
        threading.Thread(target=pass_answers, args=[address]).start()

    view.loadFinished.connect(begin)
    view.load(QUrl("about:blank"))
    view.resize(1366, 768)
    view.show()
    application.exec()


if __name__ == "__main__":
    main()
