"""The second count: what each figure must come to, by the definitions that staff read (`measure.*` in
assets/lang) and the diary of a life (life.h). It plays the diary op by op in dictionaries, and at
each month's end writes down what is so. Of the hub's database it reads one thing, from a report
view: what time has made of bookings."""

import collections
import datetime
import fractions
import json
import math

DAY = datetime.timedelta(days=1)
BEIJING = datetime.timezone(datetime.timedelta(hours=8))

STOCKS = {"residents", "in-need", "households", "living-alone", "buildings", "without-lift",
          "care-files", "care-late", "open", "overdue", "unanswered", "offers", "jobs", "partners",
          "services", "special-services", "posts", "volunteers"}
WITHOUT_GRIDS = {"offers", "jobs", "partners", "services", "special-services", "volunteers",
                 "loans", "hand-outs", "alarms", "alarms-in-time"}

# One thing that is counted. `of` is every id by which a figure may ask for it.
Item = collections.namedtuple("Item", "grid of n day age sex is_supplement is_unrecorded",
                              defaults=("", (), 1, None, None, "", False, False))
# `n` is a fraction in the unit that is shown, or None where it is not known.
Amount = collections.namedtuple("Amount", "n is_supplemented")


def day_of(instant):
    return datetime.datetime.fromtimestamp(instant, BEIJING).date()


def midnight(day):
    return int(datetime.datetime.combine(day, datetime.time(), BEIJING).timestamp())


def month_after(day, months=1):
    """The first day of a month so many later."""
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return datetime.date(year, month + 1, 1)


def age_on(day, born):
    """Of whom only the month is known, its first day is the birthday."""
    if not born:
        return None
    year, month, date = (int(part) for part in (born + "-01").split("-")[:3])
    return day.year - year - ((day.month, day.day) < (month, date))


def tenths(number):
    """Rounded to the nearest, a half up."""
    return fractions.Fraction(math.floor(number * 10 + fractions.Fraction(1, 2)), 10)


class Books:
    def __init__(self, diary, station, now, booking_states):
        self.station, self.now, self.booking_states = station, now, booking_states
        self.content = collections.defaultdict(dict)
        self.people, self.lifts, self.files, self.entries = {}, {}, {}, {}
        self.requests, self.postings, self.offers, self.alarms = {}, {}, {}, {}
        self.next_visits = []  # the area of each
        self.posts, self.volunteers, self.recaps, self.hours = {}, set(), {}, {}
        self.bookings, self.supplements, self.came = {}, {}, {}
        self.flows = collections.defaultdict(list)
        self.stocks = {}  # by the day on which they were so
        self.began = self.month_over = None
        self.filed = 0
        self.earlier_ratings = []  # They stay when their request is merged or withdrawn.
        for line in map(json.loads, diary):
            if "kind" in line:
                self.content[line["kind"]][line["id"]] = line["object"]
            elif line["station"] == station:
                self._close_months(line["at"])
                getattr(self, "_" + line["op"])(line, line["body"])
        self._close_months(now)
        self.stocks[day_of(now)] = self._take_stock(now)
        self._gather_flows()

    def own(self, kind):
        """The station's rows of content, in their order."""
        rows = (row for row in self.content[kind].values() if row.get("station", "") in ("", self.station))
        return sorted(rows, key=lambda row: row["order"])

    def _close_months(self, instant):
        self.began = self.began or day_of(instant)
        self.month_over = self.month_over or month_after(self.began)
        while midnight(self.month_over) <= instant:
            self.stocks[self.month_over - DAY] = self._take_stock(midnight(self.month_over) - 1)
            self.month_over = month_after(self.month_over)

    # ---- the diary: a method for each kind of op ----

    def _nothing(self, op, body):
        """It changes no figure."""

    _join = _alarm_take = _return = _count = _cancel = _check_in = _nothing

    def _resident(self, op, body):
        person = self.people.setdefault(body.get("person", op["id"]), {"state": "here"})
        person.update(op["sealed"], household=body.get("household", op["id"]),
                      grid=self.content["estate"][body["estate"]]["grid"])

    def _resident_state(self, op, body):
        self.people[body["person"]].update(state=body["state"], since=day_of(op["at"]))

    def _building(self, op, body):
        self.lifts[body["estate"], body["building"]] = ("unknown", "none", "there")[body["lift"]]

    def _care_open(self, op, body):
        self.files.setdefault(body["person"], {})

    def _care_begin(self, op, body):
        self.files[body["person"]].setdefault(body["care"], day_of(op["at"]))

    def _care_close(self, op, body):
        del self.files[body["person"]]

    def _care_enter(self, op, body):
        self.entries[op["id"]] = dict(body, day=datetime.date(1970, 1, 1) + body["day"] * DAY,
                                      grid=self.people[body["person"]]["grid"])

    def _care_undo(self, op, body):
        del self.entries[body["op"]]

    def _care_wish(self, op, body):
        grid = self.people[body["person"]]["grid"]
        if "found" in body:  # The visitor's own task is nobody's report.
            self.next_visits.append(grid)
        else:
            self._file(op, dict(body, ticket=op["id"], grid=grid))

    def _file(self, op, body):
        if any(body["request"] in (wall.get("follows"), wall["neighbours"] == "claim" and wall["answers"])
               for wall in self.content["wall"].values()):
            return  # Following a posting is nobody's work, and a claim is a neighbour's.
        kind = {**self.content["request"], **self.content["jot"]}[body["request"]]
        category = kind.get("category") if kind["id"] in self.content["request"] else None
        self.filed += 1
        self.requests[body["ticket"]] = {
            "item": Item(body["grid"], (kind["id"], category)), "state": "open",
            "promised": None if "found" in body else op["due_at"], "found": body.get("found"),
            "first_due": op["due_at"], "came_as_other": math.inf, "was_reclassified": False,
            "first_terms": next(one for one in kind["urgencies"] if one["id"] == body["urgency"]),
            "closed": None, "posted": math.inf, "was_delayed": False,
            "came": math.inf, "came_lately": math.inf, "is_put_off": False,
            "urgencies": kind["urgencies"], "urgency": body["urgency"],
            "duplicates": [], "place": self.filed,
            "is_taken": "found" in body, "filed": op["at"], "due": op["due_at"], "rating": None,
            "ordered": None, "passed_on": None}

    def _reclassify(self, op, body):
        kind, request = self.content["request"][body["request"]], self.requests[body["ticket"]]
        if op["due_at"] != request["due"]:  # A new limit needs its own arrival.
            for one in (request, *request["duplicates"]):
                one["came_lately"] = math.inf
        request.update(due=op["due_at"], urgencies=kind["urgencies"], urgency=body["urgency"])
        for one in (request, *request["duplicates"]):
            one["item"] = Item(one["item"].grid, (kind["id"], kind.get("category")))
            one["was_reclassified"] = True

    def _merge(self, op, body):
        duplicate, lead = self.requests.pop(body["ticket"]), self.requests[body["into"]]
        lead["duplicates"] += [duplicate, *duplicate["duplicates"]]
        lead["urgency"] = next(one["id"] for one in lead["urgencies"]
                               if one["id"] in (lead["urgency"], duplicate["urgency"]))
        lead.update({key: min(lead[key], duplicate[key])
                     for key in ("due", "came", "came_lately", "came_as_other")})
        lead["promised"] = min(filter(None, (lead["promised"], duplicate["promised"])), default=None)

    def _withdraw(self, op, body):
        lead = self.requests[body["ticket"]]
        if not lead["duplicates"]:
            return self._refuse(op, body)
        heir = min(lead["duplicates"], key=lambda one: one["place"])
        lead.update({key: heir[key] for key in (
            "item", "filed", "was_delayed", "passed_on", "is_put_off")})

    def _take(self, op, body):
        self.requests[body["ticket"]]["is_taken"] = True

    def _work(self, op, body):
        request = self.requests[body["ticket"]]
        for one in (request, *request["duplicates"]):
            one.update({key: min(one[key], op["at"]) for key in ("came", "came_lately")})
            if one["was_reclassified"]:
                request["came_as_other"] = min(request["came_as_other"], op["at"])

    @staticmethod
    def _kept_at(request):
        """When an arrival kept the promise of the filing that was due first."""
        terms = min((request, *request["duplicates"]), key=lambda one: (
            one["found"] is not None, one["first_due"], one["place"]))["first_terms"]
        return (request["came"] if terms.get("arrival") else
                request["came_as_other"] if terms.get("days_after_contact") else math.inf)

    def _has_come(self, request):
        if request["is_put_off"] or request["came_lately"] > request["due"]:
            return False
        if request["due"] == request["promised"] and self._kept_at(request) <= request["due"]:
            return True
        return self._promises_arrival(request) and request["due"] != request["found"]

    @staticmethod
    def _promises_arrival(request):
        return any(one["id"] == request["urgency"] and one.get("arrival") for one in request["urgencies"])

    def _transfer(self, op, body):
        self.requests[body["ticket"]]["is_taken"] = False

    def _delay(self, op, body):
        request, until = self.requests[body["ticket"]], body["number"]
        within = next(one["within"] for one in request["urgencies"] if one["id"] == request["urgency"])
        for duplicate in request["duplicates"]:
            duplicate.update(was_delayed=True, is_put_off=True)
        while within["unit"] == "working-days" and not self._is_working_day(day_of(until)):
            until += 86400
        request.update(due=until, was_delayed=True, is_put_off=True)

    def _is_working_day(self, day):
        year, date = self.content["calendar"].get(str(day.year), {}), day.isoformat()
        return (not any(one["from"] <= date <= one["until"] for one in year.get("holidays", ()))
                and (day.weekday() < 5 or date in year.get("workdays", ())))

    def _done(self, op, body):
        self.requests[body["ticket"]].update(state="settled", settled=op["at"], closed=op["at"])
        if op["op"] != "posting_step" and any(
                form["request"] == self.requests[body["ticket"]]["item"].of[0]
                for form in self.own("matching")[0]["forms"]):
            self.offers[body["ticket"]] = {"is_job": False, "checked": day_of(op["at"])}

    def _refuse(self, op, body):
        self.requests[body["ticket"]].update(state="dropped", closed=op["at"], ending=(
            None if op["op"] == "withdraw" else "referred" if body.get("referred") else "refused"))
        for id, posting in list(self.postings.items()):  # a posting goes with its request
            if posting["source"] == body["ticket"]:
                del self.postings[id]

    def _reopen(self, op, body):
        request = self.requests[body["ticket"]]
        self.offers.pop(body["ticket"], None)
        if request["rating"]:
            self.earlier_ratings.append((request, request["item"].grid, request["settled"], request["rating"]))
        for one in (request, *request["duplicates"]):
            one.update(came_lately=math.inf, is_put_off=False)
        request.update(state="open", is_taken=False, due=op["due_at"], rating=None, closed=None)

    def _rate(self, op, body):
        self.requests[body["ticket"]]["rating"] = body["rating"]

    _redo, _confirm = _reopen, _rate

    def _need_order(self, op, body):
        self.requests[body["ticket"]]["ordered"] = op["at"]

    def _need_recall(self, op, body):
        self.requests[body["ticket"]]["ordered"] = None

    def _post(self, op, body):
        self.postings[op["id"]] = dict(body, posted=op["at"], ended=None)
        if body["source"]:  # is given sixty days
            source = self.requests[body["source"]]
            source["due"] = max(source["due"], op["at"] + 60 * 86400)
            source["posted"] = min(source["posted"], op["at"])

    def _posting_step(self, op, body):
        posting = self.postings[body["posting"]]
        assert body["step"] == self.content["wall"][posting["wall"]]["steps"][-1]["id"]
        posting["ended"] = None if "undo" in body else body["at"]
        if posting["source"]:
            self._done(op, {"ticket": posting["source"]})

    def _posting_remove(self, op, body):
        source = self.postings.pop(body["posting"])["source"]
        if source:
            self._refuse(op, {"ticket": source})

    def _offer_enter(self, op, body):
        self.offers[op["id"]] = {"is_job": body["sort"] == "job", "checked": day_of(op["at"])}

    def _offer_renew(self, op, body):
        self.offers[body["op"]]["checked"] = day_of(op["at"])

    def _offer_end(self, op, body):
        del self.offers[body["op"]]

    def _sos(self, op, body):
        self.alarms[op["id"]] = {"raised": op["at"], "due": op["at"] + 60 * body.get("minutes", 10),
                                 "met": math.inf}

    _whistle = _sos

    def _alarm_arrive(self, op, body):
        alarm = self.alarms[body["op"]]
        alarm["met"] = min(alarm["met"], op["at"])

    def _alarm_close(self, op, body):
        self._alarm_arrive(op, body)
        if body["result"] == "false":
            del self.alarms[body["op"]]

    def _roster_add(self, op, body):
        self.posts[body.get("person", op["id"])] = body.get("grid", "")

    _roster_change = _roster_add

    def _roster_end(self, op, body):
        del self.posts[body["person"]]

    def _volunteer(self, op, body):
        self.volunteers.add(op["id"])

    def _volunteer_end(self, op, body):
        self.volunteers.remove(body["op"])

    def _volunteer_hours(self, op, body):
        self.hours[body["event"], body["op"]] = body["minutes"]

    def _recap(self, op, body):
        """Who was there all the time follows when that is corrected."""
        was = self.recaps.get(body["event"], {"version": 0, "minutes": None})
        if body["version"] >= was["version"]:
            self.recaps[body["event"]] = now = dict({"minutes": 0}, **body)
            for (event, volunteer), minutes in self.hours.items():
                if event == body["event"] and minutes > 0 and (minutes == was["minutes"] or now["minutes"] == 0):
                    self.hours[event, volunteer] = now["minutes"]

    _recap_drop = _recap

    def _supplement(self, op, body):
        self.supplements.pop(body.get("op"), None)
        self.supplements[op["id"]] = body

    def _supplement_drop(self, op, body):
        if "op" in body:
            del self.supplements[body["op"]]
        else:
            self.supplements, self.recaps = (
                {id: one for id, one in all.items() if one.get("batch") != body["batch"]}
                for all in (self.supplements, self.recaps))

    def _book(self, op, body):
        self.bookings[body["ticket"]] = body

    def _check_in(self, op, body):
        if "came" in body:
            self.came[body["ticket"]] = body["came"]

    def _present(self, op, body):
        self.flows["check-ins"].append(Item(body["grid"], day=day_of(op["at"])))

    def _lend(self, op, body):
        self.flows["loans"].append(Item(of=(body["item"],), day=day_of(op["at"])))

    def _hand_out(self, op, body):
        self.flows["hand-outs"].append(Item(of=(body["item"],), day=day_of(op["at"])))

    # ---- what is so at an instant ----

    def _is_late(self, person, today):
        """By the rhythms of visits and rounds, as the manual tells them."""
        kinds = {kind["id"]: kind for kind in self.own("care")[0]["kinds"]}
        entries = sorted((entry for entry in self.entries.values() if entry["person"] == person),
                         key=lambda entry: entry["day"])
        for care, since in self.files[person].items():
            way, every, due = kinds[care]["way"], kinds[care]["every_days"], since
            may_put_off = True
            for entry in entries:
                day, result = entry["day"], entry["result"]
                if result == "seen" and (entry["way"] == way or way == "patrol"):
                    due = day + every * DAY
                elif entry["way"] == way:
                    due = {"phoned": max(due, day + math.ceil(every / 2) * DAY),
                           "no_answer": min(due, day),
                           "later": day + min(every, 3) * DAY if may_put_off else due}.get(result, due)
                if result in ("seen", "phoned"):
                    may_put_off = True
                elif result in ("no_answer", "later") and entry["way"] == way:
                    may_put_off = False
            if self.people[person]["state"] == "in_hospital":
                return False
            if way in ("visit", "patrol") and max(due, since) < today:
                return True
        return False

    def _stock_of_people(self, stock, today):
        here = {id: one for id, one in self.people.items() if one["state"] not in ("moved", "died")}
        households = collections.defaultdict(list)
        for id, one in here.items():
            item = Item(one["grid"], one["classes"].split(), age=age_on(today, one["born"]),
                        sex=one["sex"])
            households[one["household"]].append(item)
            stock["residents"].append(item)
            stock["in-need"] += [item] * bool(item.of)
            stock["care-files"] += [item] * (id in self.files)
            stock["care-late"] += [item] * (id in self.files and self._is_late(id, today))
        for members in households.values():
            stock["households"].append(members[0])
            stock["living-alone"] += members * (len(members) == 1)

    def _take_stock(self, instant):
        stock, today = collections.defaultdict(list), day_of(instant)
        self._stock_of_people(stock, today)
        for estate in self.own("estate"):
            for run in estate["buildings"]:
                for number in range(run["first"], run["last"] + 1):
                    stock["buildings"].append(Item(estate["grid"]))
                    if self.lifts.get((estate["id"], number)) == "none":
                        stock["without-lift"].append(Item(estate["grid"]))
        for request in self.requests.values():
            if request["state"] == "open":
                stock["open"].append(request["item"])
                has_come = self._has_come(request)
                stock["overdue"] += [request["item"]] * (request["due"] < instant and not has_come)
                stock["unanswered"] += [request["item"]] * (not request["is_taken"])
        matching = self.own("matching")[0]
        for offer in self.offers.values():
            days = matching["jobs"]["days"] if offer["is_job"] else matching["days"]
            if today <= offer["checked"] + days * DAY:
                stock["jobs" if offer["is_job"] else "offers"].append(Item())
        for partner in self.own("partner"):
            stock["partners"].append(Item())
            stock["offers"] += [Item()] * len(partner.get("offers", ()))
        for service in self.own("service"):
            stock["special-services" if service.get("special") else "services"].append(Item())
        stock["posts"] = [Item(grid) for grid in self.posts.values()]
        stock["volunteers"] = [Item()] * len(self.volunteers)
        return stock

    # ---- what happened, as it stands at the end ----

    def _event(self, event, day, n):
        """Of an activity, a room, or an occasion that stands in no calendar."""
        id = event.split(".")[0]
        row = self.content["series"].get(id) or self.content["room"].get(id, {})
        occasions = [one["id"] for one in self.own("occasion") if id in one.get("series", ())]
        return Item(row.get("grid", ""), (id, row.get("category"), *occasions), n, day)

    def _flows_of_matters(self):
        for request in self.requests.values():
            moments = {"filed": request["filed"], "ordered": request["ordered"] or request["passed_on"]}
            promised, came = request["promised"], self._kept_at(request)
            if promised and promised < min(request["closed"] or math.inf, came, request["posted"], self.now):
                moments.update(late=promised, delayed=request["was_delayed"] and request["due"] > promised and promised)
            if request["state"] == "settled":
                at, rating = request["settled"], request["rating"] or 0
                moments.update({"settled": at, "settled-in-time": promised and min(at, came) <= promised and at,
                                "rated": rating > 0 and at, "satisfied": rating >= 4 and at})
            if request["state"] == "dropped" and request["ending"]:
                moments[request["ending"]] = request["closed"]
            moments["due"] = moments.get("late") or moments.get("settled-in-time")
            yield request["item"], moments
        for request, grid, at, rating in self.earlier_ratings:
            yield Item(grid, request["item"].of), {"rated": at, "satisfied": rating >= 4 and at}
        for posting in self.postings.values():
            source = self.requests.get(posting["source"], {"item": Item()})
            yield Item(source["item"].grid, (posting["wall"],)), {
                "posted": posting["posted"],
                "fulfilled": posting["ended"] or source.get("settled")}
        for alarm in self.alarms.values():
            yield Item(), {"alarms": alarm["raised"],
                           "alarms-in-time": alarm["met"] <= alarm["due"] and alarm["raised"]}

    def _unrecorded(self):
        """How many checked in at each session of an activity that has no record, by its id and day."""
        standing = [recap for recap in self.recaps.values() if recap["minutes"] > 0]
        came = collections.Counter()
        for ticket, booking in self.bookings.items():
            event, day = booking["session"], day_of(booking["starts_at"])
            ids = self._event(event, day, 0).of
            is_recorded = any(recap["event"] == event or recap.get("imported") and recap["date"] == day.isoformat()
                              and recap["event"].split(".")[0] in (ids[0], *ids[2:]) for recap in standing)
            if self.booking_states[ticket] == "checked_in" and ids[0] in self.content["series"] and not is_recorded:
                came[event, day] += self.came.get(ticket, booking["seats"])
        return came

    def _is_in_imported_sum(self, figure, item, first, last):
        """Only a sum that the period counts stands in for the event."""
        return item.is_unrecorded and any(
            one.get("batch") and one["figure"] == figure["id"] and one["grid"] in ("", item.grid)
            and first.isoformat() <= one["first"] <= item.day.isoformat() <= one["last"] <= last.isoformat()
            for one in self.supplements.values())

    def _gather_flows(self):
        flows = self.flows
        for item, moments in self._flows_of_matters():
            for measure, at in moments.items():
                if at:
                    flows[measure].append(item._replace(day=day_of(at)))
        for entry in self.entries.values():
            measure = {"seen": "visits", "phoned": "calls"}.get(entry["result"])
            flows[measure].append(Item(entry["grid"], day=entry["day"]))
        for ticket, booking in self.bookings.items():
            item = self._event(booking["session"], day_of(booking["starts_at"]), booking["seats"])
            state = self.booking_states[ticket]
            flows["booked"] += [item] * (state in ("booked", "checked_in", "missed"))
            flows["arrived"] += [item._replace(n=self.came.get(ticket, item.n))] * (state == "checked_in")
        for (event, day), came in self._unrecorded().items():
            item = self._event(event, day, 1)._replace(is_unrecorded=True)
            flows["events"].append(item)
            flows["attendance"].append(item._replace(n=came))
        for event, recap in self.recaps.items():
            day = datetime.date.fromisoformat(recap["date"])
            if recap["minutes"] > 0:
                item = self._event(event, day, 1)
                if recap.get("imported"):
                    item = item._replace(grid=recap["grid"], is_supplement=True)
                flows["events"].append(item)
                flows["attendance"].append(item._replace(n=recap["came"]))
        for (event, _), minutes in self.hours.items():
            day = datetime.date.fromisoformat(self.recaps[event]["date"])
            flows["volunteer-hours"].append(self._event(event, day, minutes))

    # ---- figures ----

    def _counted(self, figure, first, last):
        """None: nothing was kept then."""
        measure, day = figure["counts"], min(last, day_of(self.now))
        if measure not in STOCKS:
            items = [item for item in self.flows[measure] if first <= item.day <= last
                     and not self._is_in_imported_sum(figure, item, first, last)]
        elif day in self.stocks:
            items = self.stocks[day][measure]
        else:
            return None
        if "of" in figure:
            items = [item for item in items if set(item.of) & set(figure["of"])]
        if "sex" in figure:
            items = [item for item in items if item.sex == figure["sex"]]
        if "age_from" in figure or "age_to" in figure:
            ages = range(figure.get("age_from", 0), figure.get("age_to", 200) + 1)
            items = [item for item in items if item.age in ages]
        return items

    def _sum(self, figure, first, last, grid, has_added=True):
        """Supplements add to a flow. Of a stock one says what was so where nothing was kept."""
        if first > day_of(self.now) or (grid is not None and figure["counts"] in WITHOUT_GRIDS):
            return Amount(None, False)
        grids = [row["id"] for row in self.own("grid")]
        added = [one for one in self.supplements.values() if has_added and one["figure"] == figure["id"]
                 and (first.isoformat() <= one["first"] or figure["counts"] in STOCKS)
                 and one["last"] <= last.isoformat()]
        items = self._counted(figure, first, last)
        if figure["counts"] == "entered" and not added:
            return Amount(None, False)
        if items is None:
            said = {one["grid"] or None: one["n"] for one in added if one["last"] == last.isoformat()}
            if set(grids) <= set(said):
                said.setdefault(None, sum(said.values()))
            return Amount(said.get(grid), grid in said)
        if figure["counts"] not in STOCKS:
            items = items + [Item(one["grid"], n=one["n"], is_supplement=True) for one in added]
        if grid is not None:
            items = [item for item in items if (item.grid if item.grid in grids else "") == grid]
        return Amount(sum(item.n for item in items) if items or last >= self.began else None,
                      any(item.is_supplement for item in items))

    def amount(self, id, first, last, grid):
        """From the first to the last day. Grid None: the whole station; "": in none of its grids."""
        figure = self.content["figure"][id]
        n, is_supplemented = self._sum(figure, first, last, grid)
        if n is not None and "share_of" in figure:
            # What was only added to the whole says nothing of its share.
            of = self.content["figure"][figure["share_of"]]
            if (figure["counts"], of["counts"]) == ("settled-in-time", "settled"):
                of = dict(of, counts="due")
            whole = self._sum(of, first, last, grid, is_supplemented).n
            most = fractions.Fraction(999, 10) if whole and n < whole else math.inf
            n = min(tenths(fractions.Fraction(100 * n, whole)), most) if whole else None
        elif n is not None and figure["counts"] == "volunteer-hours":
            n = tenths(fractions.Fraction(n, 60))
        return Amount(n, is_supplemented)

    def colour(self, id, first, last, grid):
        """红黄蓝, by the head of figures.yaml; "": none."""
        figure, n = self.content["figure"][id], self.amount(id, first, last, grid).n
        is_sum_of_grids = grid is None and figure["counts"] not in WITHOUT_GRIDS
        if "share_of" not in figure and is_sum_of_grids:
            return ""
        times = 1
        if "share_of" not in figure and figure["counts"] not in STOCKS:
            times = min(last, day_of(self.now)).month - first.month + 1  # that have begun
        for colour in ("red", "yellow", "blue"):
            rule = dict(figure.get(colour, {}))
            if grid == "" and "share_of" not in figure:  # nothing is lacking where no grid is
                rule.pop("below", None)
            if n is not None and (n >= rule.get("from", math.inf) * times or n < rule.get("below", 0) * times):
                return colour
        return ""

    def events(self, first, last):
        """The date of each that is not confidential, how many came, and its volunteers' hours."""
        unrecorded = {event: {"minutes": 1, "date": day.isoformat(), "came": came}
                      for (event, day), came in self._unrecorded().items()}
        for event, recap in {**self.recaps, **unrecorded}.items():
            is_told = not any(self.content[kind].get(id, {}).get("confidential")
                              for id in self._event(event, None, 0).of for kind in ("series", "occasion"))
            if is_told and recap["minutes"] > 0 and first.isoformat() <= recap["date"] <= last.isoformat():
                minutes = sum(n for (at, _), n in self.hours.items() if at == event)
                is_known = minutes > 0 or not recap.get("imported")
                yield recap["date"], recap["came"], tenths(fractions.Fraction(minutes, 60)) if is_known else None
