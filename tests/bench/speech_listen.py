"""Measures how long the kiosk takes from receiving a speech recogniser's transcript to showing the
search results."""

import statistics
import time

import listening
from stage import MORNING, Stage

SENTENCES = ("我家水管漏了。", "我想里发。", "请问哪里可以量血压？", "能不能借一个轮椅？",
             "楼道里的灯坏了好几天了，晚上什么都看不见，你们能不能找个人来看一看？")


def measure_own_time(bin_dir=None):
    """Returns, for each spoken sentence, the milliseconds from its transcript to the search
    results. The kiosk's very first search is among them. The times include painting the screen, and
    one round trip to the inspection socket."""
    times = []
    with Stage(MORNING) as stage, listening.Recogniser() as recogniser:
        stage.programs = str(bin_dir or stage.programs)
        kiosk = listening.start_kiosk(stage, recogniser.uri)
        for sentence in SENTENCES * 2:
            kiosk.tap("home.listen")
            _, answer = recogniser.take()
            kiosk.settled()
            began = time.perf_counter()
            answer(sentence)
            for _ in range(10000):
                if listening.has_outcome(tree := kiosk.tree()):
                    break
                time.sleep(0.001)
            times.append((time.perf_counter() - began) * 1000)
            if sentence[:4] not in tree.text():
                raise RuntimeError("the transcript did not reach the screen:\n%s" % tree)
            kiosk.tap("nav.home")
    return times


if __name__ == "__main__":
    measured = measure_own_time()
    print("first %.0f ms, median %.0f ms, slowest %.0f ms"
          % (measured[0], statistics.median(measured), max(measured)))
