"""Helpers that act as a manager who issues and revokes the URL of the page for the hall's
television."""

import re
import socket

from stage import free_port, wait_until

PAGE = "/counter/admin/television"


def make_options(host="127.0.0.1"):
    """Returns the hub's command-line options that serve the television's page on a free port."""
    return ["--television", "%s:%d" % (host, free_port())]


def find_port(hub):
    return int(hub.options[hub.options.index("--television") + 1].rpartition(":")[2])


def is_listening(hub):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", find_port(hub))) == 0


def read_address(page):
    """Returns the television's URL as the manager's page shows it, or None."""
    found = re.search(r'id="television-address">(.*?)</p>', page.body.decode())
    return found and re.sub(r"</?b>", "", found[1])


def move(manager, station, word):
    """Issues or revokes the television's URL, as `word` says, and returns the page that follows.
    `manager` is a plain_client.Client that is signed in."""
    page = manager.get(PAGE + "?station=" + station)
    form, = (form for form in page.forms if form.action.startswith(PAGE))
    return manager.submit(form, {**form.shown, "move": word})


def issue(hub, manager, station):
    """Issues the television's address, and returns it once the hub listens there."""
    address = read_address(move(manager, station, "issue"))
    wait_until(lambda: is_listening(hub), "the television's port")
    return address


def find_path(address):
    return "/" + address.rpartition("/")[2]
