"""Steps for everyday.py: the television, the register's import and a second station."""

import hall_television
import stations
from bench.many_stations import choose_neighbours
from plain_client import Client, register
from stage import wait_until

RESIDENTS = 400  # at the usual size


def watch_television(centre):
    path = hall_television.find_path(hall_television.issue(centre.hub, centre.manager, centre.id))
    television = Client(hall_television.find_port(centre.hub))
    centre.time("television: its page", television.get, path, says="北区社区驿站")
    centre.time("television: its news", television.get, path + "/news", says='"parts"')


def import_register(centre):
    clerk, count = centre.manager, RESIDENTS * centre.scale
    table = register(count).replace("高楼新城".encode(), "北苑小区".encode())
    page = clerk.get("/counter/ledger/people/import")
    page = centre.time("desk: the preview of an import of residents",
                       lambda: clerk.fill(page, "table", table=table), says='name="plan"')
    form, = (form for form in page.forms if "plan" in form.fields)
    with centre.timed("desk: importing those residents"):
        clerk.submit(form, form.shown)
        wait_until(lambda: centre.hub.rows("SELECT count(*) AS n FROM resident")[0]["n"] >= count,
                   "the end of the import")


def open_second_station(centre):
    with centre.timed("desk: the wizard of a second station, with its pages"):
        other = stations.answer_wizard(centre.manager, stations.REST_STOP)
    with centre.timed("desk: choosing it as a neighbour, with the review"):
        choose_neighbours(centre.own, [other])
