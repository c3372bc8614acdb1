"""An independent recount of the figures for outside parties' jobs, following the notes under their
table."""

import fractions
import math
import statistics

from books import Books, day_of, tenths

WITH_PARTY = ("passed", "accepted", "finished")
OTHERS = "其他单位"


class JobBooks(Books):
    def __init__(self, *arguments):
        self.jobs, self.latest = [], {}  # Maps each ticket to its latest job.
        super().__init__(*arguments)

    def _job_in(self, body, *states):
        job = self.latest.get(body["ticket"])
        return job if job and job["state"] in states else None

    def _end_job(self, op, body, state="ended"):
        job = self._job_in(body, *WITH_PARTY)
        if job:
            job.update(state=state, ended=op["at"])

    def _job_pass(self, op, body):
        self._end_job(op, body)
        request = self.requests[body["ticket"]]
        request.update(is_taken=True, ordered=None, passed_on=op["at"])
        self.jobs.append({"name": body.get("name", OTHERS), "state": "passed", "passed": op["at"],
                          "due": request["due"], "accepted": None, "finished": None, "ended": None,
                          "came_back": False, "rating": None, "request": request, "came": math.inf,
                          "was_put_off": request["is_put_off"],
                          "was_visited": request["came_lately"] < math.inf})
        self.latest[body["ticket"]] = self.jobs[-1]

    def _work(self, op, body):
        job = self._job_in(body, *WITH_PARTY)
        if job:
            job["came"] = min(job["came"], op["at"])
        super()._work(op, body)

    def _job_accept(self, op, body):
        job = self.latest[body["ticket"]]
        job.update(state="accepted", accepted=job["accepted"] or op["at"])

    def _job_finish(self, op, body):
        self.latest[body["ticket"]].update(state="finished", finished=op["at"])

    def _job_decline(self, op, body):
        self._end_job(op, body, "declined")
        self.requests[body["ticket"]]["passed_on"] = None

    def _job_recall(self, op, body):
        self._end_job(op, body)
        self.requests[body["ticket"]]["passed_on"] = None

    def _done(self, op, body):
        """Applies the op in which staff close a request. If an outside party had finished the job,
        the request counts as done from that earlier time."""
        if self._job_in(body, "accepted"):
            self._job_finish(op, body)
        job = self._job_in(body, "finished")
        self._end_job(op, body, "confirmed" if job else "ended")
        super()._done(dict(op, at=job["finished"]) if job else op, body)
        # An offer of help is listed only from the day on which staff confirm it.
        if body["ticket"] in self.offers:
            self.offers[body["ticket"]]["checked"] = day_of(op["at"])

    def _refuse(self, op, body):
        self._end_job(op, body)
        super()._refuse(op, body)

    def _rate(self, op, body):
        job = self._job_in(body, "confirmed")
        if job:
            job["rating"] = body["rating"]
        super()._rate(op, body)

    def _confirm(self, op, body):
        if self._job_in(body, "finished"):
            self._done(op, body)
        self._rate(op, body)

    def _reopen(self, op, body):
        job = self._job_in(body, "finished", "confirmed")
        if job and job["state"] == "finished":  # The request was never closed.
            job.update(state="passed", finished=None, came_back=True)
            return
        if job:
            job.update(state="undone", came_back=True)
        super()._reopen(op, body)

    _redo = _reopen

    def _judge_time(self, job):
        """Returns True if the job was on time, False if it was late, and None if it does not count
        for the rate."""
        is_arrival = self._promises_arrival(job["request"]) and not job["was_put_off"]
        if job["passed"] > job["due"] or (is_arrival and job["was_visited"]):
            return None
        came = job["came"] if is_arrival else math.inf
        if min(job["finished"] or job["ended"] or self.now, came) > job["due"]:
            return False
        return {"confirmed": True, "undone": False}.get(job["state"])

    def _row(self, jobs):
        waits = [job["accepted"] - job["passed"] for job in jobs if job["accepted"]]
        times = [time for time in map(self._judge_time, jobs) if time is not None]
        ratings = [job["rating"] for job in jobs if job["rating"]]
        return [len(jobs), sum(job["state"] == "declined" for job in jobs),
                math.floor(statistics.median(waits) / 60 + 0.5) if waits else None,
                sum(job["state"] == "confirmed" for job in jobs),
                tenths(fractions.Fraction(100 * sum(times), len(times))) if times else None,
                sum(job["came_back"] for job in jobs), len(ratings),
                tenths(fractions.Fraction(sum(ratings), len(ratings))) if ratings else None]

    def ending(self, measure, first, last):
        """Counts the requests with the outcome `measure` between these days. It bypasses the
        content's own figure `settled`, which includes manual entries too."""
        return self._sum({"id": measure, "counts": measure}, first, last, None).n

    def parties(self, first, last):
        """Returns, by name, each outside party's row of the jobs table, for the jobs passed to it
        between these days."""
        jobs = [job for job in self.jobs if first <= day_of(job["passed"]) <= last]
        return {name: self._row([job for job in jobs if job["name"] == name])
                for name in {job["name"] for job in jobs}}
