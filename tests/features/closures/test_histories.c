/* Draws a week, planned weeks, holidays, duties and closures, and publishes them: the closures and
 * the new duties through the staff's forms, and the other duties as an earlier release stored them.
 * Then it compares the sentences and times of the next weeks with model.h, at the hub and at a
 * kiosk that stays offline.
 *
 *   test_presence_histories [SEED [COUNT]] */
#include <inttypes.h>

#include "base/scope.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "features/closures/colleagues.h"
#include "features/closures/model.h"
#include "features/escalation/on_duty.h"
#include "features/lending/due.h"
#include "kiosk/layout/written.h"
#include "support/sampling.h"
#include "support/steps.h"
#include "support/world.h"
#include "system/sim/rng.h"

#define DESK_PHONE "010-61234567"
#define NIGHT_PHONE "13900001111"
#define FORMAT(h, ...) arena_printf(&(h)->arena, __VA_ARGS__)

constexpr int SLOT_S = 30 * MINUTE_S;
constexpr int START = 18;
constexpr int LIVED_DAYS = 16;
constexpr int CLASS = 20;
/* The model's duties are, in this order: STORED_DUTIES in the loaded content, one in a scheduled
 * publication, and from index FIRST_OF_FORM those entered on the rota page. */
constexpr int STORED_DUTIES = 3;
constexpr int FIRST_OF_FORM = 4;

static const char *const rows[] = {"mon", "tue", "wed", "thu", "fri", "sat", "sun", "holidays"};

struct history {
    struct world world;
    struct arena arena;
    struct rng rng;
    struct model_station model;
    struct app app;
};

static int pick(struct history *h, int least, int most)
{
    return (int)rng_range(&h->rng, least, most);
}

static instant at_slot(int slot)
{
    return TEST_NOW + (instant)(slot - START) * SLOT_S;
}

static json_t *make_day(int day)
{
    return json_make_day(day_of_instant(TEST_NOW) + day);
}

static const char *say_clock(struct history *h, int slot)
{
    return FORMAT(h, "%02d:%02d", slot / 2, slot % 2 * 30);
}

/* ---- drawing random values ---- */

static const char *draw_spans(struct history *h, int n, uint64_t *out)
{
    const char *text = nullptr;
    for (int from = pick(h, 12, 24); n-- > 0;) {
        int until = from + pick(h, 1, n > 0 ? 10 : DAY - from);
        *out |= (UINT64_C(1) << until) - (UINT64_C(1) << from);
        text = FORMAT(h, "%s%s%s-%s", text ? text : "", text ? " " : "", say_clock(h, from),
                      say_clock(h, until));
        from = until + pick(h, 1, 4);
    }
    return text;
}

/* Generates random weekly hours, fills *week with them and returns them as content JSON. Hours that
 * apply for only a few days may have no staffed time at all. */
static json_t *draw_week(struct history *h, bool has_staff, struct model_week *week)
{
    *week = (struct model_week){.exists = true, .shifts_as_monday = pick(h, 0, 1) == 1};
    json_t *json =
        json_pack("{so*}", "shifted_as_monday", week->shifts_as_monday ? json_true() : nullptr);
    for (int row = 0, sure = pick(h, 0, 4); row <= HOLIDAY_ROW; row++) {
        const char *open = draw_spans(h, pick(h, row == sure, 2), &week->open[row]);
        const char *staffed =
            draw_spans(h, has_staff ? pick(h, row == sure, 2) : 0, &week->staffed[row]);
        if (open != nullptr || staffed != nullptr) {
            json_object_set_new(json, rows[row],
                                json_pack("{ss* ss*}", "open", open, "staffed", staffed));
        }
    }
    return json;
}

static json_t *draw_duty(struct history *h, int i, int from, int until)
{
    static const char *const places[] = {nullptr, "at_station", "by_phone"};
    struct model_duty *duty = &h->model.duties[i];
    *duty = (struct model_duty){.from = from, .until = until, .day = pick(h, 1, LIVED_DAYS)};
    duty->weekdays = pick(h, 0, 2) == 0 ? 0 : (unsigned)pick(h, 1, 127);
    duty->starts = pick(h, 0, DAY - 1);
    duty->ends = duty->starts + pick(h, 2, 30);
    duty->place = (enum model_place)pick(h, 0, 2);
    json_t *days = duty->weekdays == 0 ? json_pack("[o]", make_day(duty->day)) : json_array();
    for (int row = 0; row < HOLIDAY_ROW; row++) {
        if ((duty->weekdays >> row & 1) != 0) {
            json_array_append_new(days, json_string(rows[row]));
        }
    }
    return json_pack(
        "{ss ss ss ss so ss ss so* ss*}", "id", FORMAT(h, "d%d", i), "station", "demo", "name",
        "Li", "phone", FORMAT(h, "1380000000%d", i), duty->weekdays == 0 ? "dates" : "weekdays",
        days, "starts", say_clock(h, duty->starts), "ends", say_clock(h, duty->ends % DAY),
        "overnight", duty->ends >= DAY ? json_true() : nullptr, "attends", places[duty->place]);
}

static json_t *draw_calendar(struct history *h)
{
    int first = pick(h, 1, 12), last = first + pick(h, 0, 3), worked = first > 5 ? 5 : 11;
    h->model.is_worked[worked] = true;
    for (int day = first; day <= last; day++) {
        h->model.is_holiday[day] = true;
    }
    return json_pack("{ss si sb s[{ss so so}] s[o]}", "id", "2026", "year", 2026, "announced", 1,
                     "holidays", "name", "H", "from", make_day(first), "until", make_day(last),
                     "workdays", make_day(worked));
}

/* ---- publishing ---- */

/* Submits an op as staff, and takes ownership of `body`. */
static void submit(struct history *h, enum op_kind kind, json_t *body)
{
    struct apply_context context = {.arrived_at = h->world.clock.wall, .by_staff = true};
    struct verdict verdict;
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    CHECK_INT(store_submit(h->world.hub.store, kind, text, nullptr, &context, nullptr, &verdict),
              OK);
    if (verdict.code != VERDICT_ACCEPTED) {
        check_fail("%s: %s", reason_word(verdict.reason), text);
    }
    json_decref(body);
}

static void load(struct history *h, json_t *week, int duties)
{
    h->model.has_night_phone = pick(h, 0, 1) == 1;
    json_t *objects = json_pack(
        "[[ss{ss ss ss ss ss ss ss* s{ss ss} sO*}] [sso] [ss{ss ss ss si s{ss} ss ss}]]", "station",
        "demo", "id", "demo", "name", "S", "area", "A", "address", "A", "hours", "H", "phone",
        DESK_PHONE, "night_phone", h->model.has_night_phone ? NIGHT_PHONE : nullptr, "desk",
        "opens", "08:30", "closes", "17:30", "week", week, "calendar", "2026", draw_calendar(h),
        "series", "class", "id", "class", "station", "demo", "name", "C", "capacity", 2, "repeat",
        "every", "day", "starts", "10:00", "ends", "11:00");
    for (int i = 0; i < duties; i++) {
        json_array_append_new(
            objects, json_pack("[sso]", "duty", FORMAT(h, "d%d", i), draw_duty(h, i, 0, SLOTS)));
    }
    submit(h, OP_PUBLISH, json_pack("{si so}", "revision", 2, "objects", objects));
}

static void plan(struct history *h, int first, int end, json_t *edit)
{
    submit(h, OP_EDIT,
           json_pack("{ss ss s[o] sI sI}", "station", "demo", "by", "head", "edits", edit,
                     "starts_at", (json_int_t)at_slot(first * DAY), "ends_at",
                     (json_int_t)(end < DAYS ? at_slot(end * DAY) : 0)));
}

static void plan_week(struct history *h, int n, json_t *was, int first, int end)
{
    json_t *week = draw_week(h, end == DAYS || pick(h, 0, 2) > 0, &h->model.weeks[n]);
    plan(h, first, end,
         json_pack("{ss ss ss sO* so}", "kind", "station", "id", "demo", "key", "week", "was", was,
                   "now", week));
    for (int day = first; day < end; day++) {
        h->model.week_of[day] = n;
    }
}

static const char *recall_nothing([[maybe_unused]] void *ctx, [[maybe_unused]] const char *subject,
                                  [[maybe_unused]] const char *name)
{
    return "";
}

static const char *answer(void *ctx, [[maybe_unused]] const char *subject,
                          const struct ledger_field *field)
{
    for (const char *const *pair = (const char *const *)ctx; pair != nullptr && *pair != nullptr;
         pair += 2) {
        if (str_equal(pair[0], field->name)) {
            return pair[1];
        }
    }
    return nullptr;
}

/* Builds the staff page at `path` as for a manager's browser. `fields` alternates the names of form
 * fields and their values. */
static struct ledger_page open_page(struct history *h, const char *path, const char *const *fields)
{
    const struct member head = {.id = "head", .role = MEMBER_HEAD, .is_active = true};
    struct ledger_asker asker = {h->world.hub.store, &h->world.hub.keys, &head, h->world.clock.wall,
                                 LANG_EN};
    struct ledger_place *place = arena_alloc(&h->arena, sizeof *place);
    CHECK(str_copy(place->path, sizeof place->path, path));
    return ledger_make_with(
        &asker, place, &(struct ledger_memory){recall_nothing, (void *)fields, .answer = answer},
        &h->arena);
}

static const char *follow(struct history *h, const char *path, const char *const *fields,
                          const char *link)
{
    struct ledger_page page = open_page(h, path, fields);
    const struct outline_part *part = ledger_page_part(&page, link);
    CHECK(part != nullptr);
    return part != nullptr ? part->go : "";
}

static void press(struct history *h, const char *path, const char *const *fields,
                  const char *button)
{
    struct ledger_page page = open_page(h, path, fields);
    const struct outline_part *part = ledger_page_part(&page, button);
    const struct ledger_deed *deed = part != nullptr ? part->deed : nullptr;
    if (deed != nullptr) {
        submit(h, deed->kind, json_loads(deed->body, 0, nullptr));
    } else {
        check_fail("%s refuses %s", path, button);
    }
}

static const char *say_day(struct history *h, int day)
{
    struct date date = date_of_day(day_of_instant(TEST_NOW) + day);
    return FORMAT(h, "%d-%02d-%02d", date.year, date.month, date.day);
}

static const char *enter_closure(struct history *h, const char *path, int from, int until)
{
    return follow(h, path,
                  STEPS("first", text_date(&h->arena, LANG_ZH, at_slot(from)), "starts",
                        say_clock(h, from % DAY), "last", say_day(h, until / DAY), "ends",
                        say_clock(h, until % DAY)),
                  "closure.next");
}

/* Publishes a closure of the station from the half-hour slot `from` to `until`. The model has it
 * only until `ended`, when the caller will end it early. */
static void close_station(struct history *h, int from, int until, int ended)
{
    bool is_shut = pick(h, 0, 1) == 1;
    const char *review = enter_closure(h, "closures/other", from, until);
    press(h, is_shut ? follow(h, review, nullptr, "closure.shut") : review, nullptr,
          "closure.publish");
    for (int slot = from; slot < ended; slot++) {
        h->model.is_away[slot] = true;
        h->model.is_shut[slot] |= is_shut;
    }
}

/* Returns the path of the form behind the day's first empty rota cell, or NULL. */
static const char *find_empty_cell(struct history *h, int day)
{
    const char *path = FORMAT(h, "rota/%s", say_day(h, day));
    struct ledger_page page = open_page(h, path, nullptr);
    for (size_t i = 0; i < page.outline.n; i++) {
        const char *go = page.outline.parts[i].go;
        if (go != nullptr && str_starts(go, path) && go[strlen(go) - 1] == '-') {
            return go;
        }
    }
    return nullptr;
}

/* Returns whether the day has a weekly duty. The rota form would add a date to such a duty too,
 * which the model does not simulate. */
static bool has_weekly_duty(const struct history *h, int day)
{
    unsigned weekdays = 0;
    for (int i = 0; i < STORED_DUTIES; i++) {
        weekdays |= h->model.duties[i].weekdays;
    }
    return !h->model.is_holiday[day] && (weekdays >> (day + 1) % 7 & 1) != 0;
}

static void enter_duty(struct history *h, int i, int day)
{
    const char *form = find_empty_cell(h, day);
    struct model_duty *duty = &h->model.duties[i];
    if (form == nullptr) {
        return;
    }
    *duty = (struct model_duty){.day = day, .until = SLOTS, .overrules = true};
    duty->starts = pick(h, 0, DAY - 2);
    duty->ends = pick(h, duty->starts + 1, DAY);
    duty->place = (enum model_place)pick(h, MODEL_AT_STATION, MODEL_BY_PHONE);
    duty->follows_phone = pick(h, 0, 1) == 1;
    press(h, form,
          STEPS("who", "li", "starts", say_clock(h, duty->starts), "ends", say_clock(h, duty->ends),
                "attends", duty->place == MODEL_BY_PHONE ? "by_phone" : "at_station", "phone",
                duty->follows_phone ? "" : FORMAT(h, "1380000000%d", i)),
          "rota.save");
}

/* Publishes random hours, closures and duties, and returns the half-hour slot from which the model
 * can be compared with the product. */
static int publish_all(struct history *h)
{
    json_auto_t *week = pick(h, 0, 2) > 0 ? draw_week(h, true, &h->model.weeks[0]) : nullptr;
    int now = START + pick(h, 1, 8), first = pick(h, 1, 6), end = first + pick(h, 1, 4);
    load(h, week, STORED_DUTIES);
    close_station(h, START, 3 * DAY, now);
    h->world.clock.wall = at_slot(now);
    press(h, follow(h, "closures", nullptr, "end.1"), nullptr, "closure.end");
    plan_week(h, 1, week, first, end);
    int compared_from = now;
    if (pick(h, 0, 1) == 1) {
        /* Two scheduled sets of weekly hours whose periods overlap are merged, so the model is
         * valid only after the first period has ended. */
        int gap = pick(h, 0, 4);
        bool overlaps = gap == 4 && end - 1 > first;
        plan_week(h, 2, week, overlaps ? end - 1 : end + gap, DAYS);
        compared_from = overlaps ? end * DAY : now;
    }
    first = pick(h, 1, 8);
    end = first + pick(h, 1, 6);
    plan(h, first, end,
         json_pack("{ss ss so}", "kind", "duty", "id", "d3", "now",
                   draw_duty(h, STORED_DUTIES, first * DAY, end * DAY)));
    for (int from = now + pick(h, 0, 4 * DAY); from < LIVED_DAYS * DAY;
         from += pick(h, DAY, 8 * DAY)) {
        int until = from + pick(h, 1, pick(h, 0, 9) == 0 ? 25 * DAY : 2 * DAY);
        until += pick(h, 0, 1) * (DAY - until % DAY);
        close_station(h, from, until, until);
        first = from / DAY;
    }
    for (int i = FIRST_OF_FORM; i < DUTIES; i++) {
        int day = i == FIRST_OF_FORM && first > 0 ? first : pick(h, 1, LIVED_DAYS);
        /* The loop ends, because every calendar has a holiday, which has no weekly duty. */
        while (has_weekly_duty(h, day)) {
            day = day % LIVED_DAYS + 1;
        }
        enter_duty(h, i, day);
    }
    return compared_from;
}

/* ---- comparing ---- */

static bool has_week(const struct history *h, int slot)
{
    return h->model.weeks[h->model.week_of[slot / DAY]].exists;
}

static void check_sentence(struct history *h, int slot)
{
    const struct canvas canvas = {.app = &h->app, .arena = &h->arena, .lang = LANG_ZH};
    bool is_there = model_is_there(&h->model, slot);
    int next = slot;
    while (next < SLOTS - 1 && model_is_there(&h->model, next) == is_there) {
        next++;
    }
    struct banner said = written_tell_desk(&canvas);
    const char *moment = is_there && next / DAY == slot / DAY
                             ? text_clock(&h->arena, at_slot(next))
                             : text_moment(&h->arena, LANG_ZH, at_slot(next), at_slot(slot));
    /* The page for calling staff says "wait here" unless the desk is empty. */
    CHECK_INT(written_find_desk(&h->app), is_there ? DESK_STAFFED : DESK_EMPTY);
    CHECK_STR(is_there ? said.title : said.line,
              say(&canvas, is_there ? MSG_CALL_STAFFED_UNTIL : MSG_CALL_EMPTY_UNTIL, moment));
}

static void check_phones(struct history *h, const struct station *station, int slot)
{
    const struct model_station *model = &h->model;
    const struct catalogue *catalogue = h->app.setup.catalogue;
    struct desk_phone phone = desk_phone(&h->app);
    struct on_duty called[ON_DUTY_MAX];
    unsigned duties = model_list_duties(model, slot);
    bool has_follower = false;
    for (int i = 0; i < DUTIES; i++) {
        if (model->duties[i].follows_phone && (duties >> i & 1) != 0) {
            has_follower = true;
            duties &= ~(1U << i);
        }
    }
    bool is_empty = !model_is_there(model, slot);
    if (duties != 0 && (!has_follower || str_starts(phone.number, "138"))) {
        CHECK(str_starts(phone.number, "138") && (duties >> (phone.number[10] - '0') & 1) != 0);
        is_empty = false;
    } else {
        CHECK_STR(phone.number, is_empty && model->has_night_phone ? NIGHT_PHONE : DESK_PHONE);
    }
    CHECK_INT(phone.is_unanswered,
              is_empty && !model->has_night_phone && (has_week(h, slot) || model->is_away[slot]));
    instant change = presence_find_change(catalogue, station, PRESENCE_PHONE, at_slot(slot));
    CHECK(change == 0 ||
          str_equal(presence_find(catalogue, station, change - 1).phone.number, phone.number));
    /* A time span of zero length must give the presence at that single moment. */
    CHECK_INT(
        presence_holds_between(catalogue, station, PRESENCE_THERE, at_slot(slot), at_slot(slot)),
        model_is_there(model, slot));
    size_t n = on_duty_list(catalogue, "demo", at_slot(slot), called);
    CHECK(n > 0 || (is_empty && !model->has_night_phone));
    CHECK(!model->is_away[slot] || !model->has_night_phone ||
          (n > 0 && called[0].kind == ON_DUTY_NIGHT));
}

/* Converts a time to a half-hour slot. A minute is added, because the product uses 23:59 for the
 * end of a day. */
static int to_slot(instant at)
{
    return (int)((at + MINUTE_S - at_slot(0)) / SLOT_S);
}

static void check_due_times(struct history *h, const struct station *station, int slot)
{
    const struct catalogue *catalogue = h->app.setup.catalogue;
    struct term term = {.unit = TERM_WORKING_DAYS, .n = pick(h, 1, 3)};
    int due = to_slot(catalogue_due(catalogue, station, &term, at_slot(slot)));
    CHECK_INT(due, model_add_days(&h->model, slot, term.n));
    /* If a closure falls on a weekday within the time limit, the wording must not say "working
     * days". */
    for (int at = slot; at < due; at += DAY) {
        CHECK(!h->model.is_away[at] ||
              str_equal(promise_words_fit(station, "工作日", at_slot(slot), &h->arena), "值班日"));
    }
    term.unit = TERM_DESK_HOURS;
    due = to_slot(catalogue_due(catalogue, station, &term, at_slot(slot)));
    CHECK(!h->model.is_away[due - 1]);
    CHECK(!has_week(h, slot) || due == model_add_hours(&h->model, slot, term.n));
}

static void check_loan(struct history *h, int slot)
{
    struct loan_term term = {.days = pick(h, 0, 1)};
    term.hours = term.days == 0 ? pick(h, 1, 30) : 0;
    int due = to_slot(loan_find_due(h->app.setup.catalogue, "demo", &term, at_slot(slot)));
    int usual = term.days > 0 ? (slot / DAY + 2) * DAY : slot + 2 * term.hours;
    bool is_open = false, is_usually_open = false;
    for (int back = 1; back <= (term.days > 0 ? DAY : 1); back++) {
        is_open = is_open || model_is_open(&h->model, due - back);
        is_usually_open = is_usually_open || model_is_open(&h->model, usual - back);
    }
    CHECK(is_open && (is_usually_open ? due == usual : due > usual));
}

static void check_offers(struct history *h, int slot)
{
    const struct catalogue *catalogue = h->app.setup.catalogue;
    const struct queue queue = {
        .station = "demo", .during = "", .recurrence = {.kind = RECUR_DAILY}, .ends_s = DAY_S};
    int opens = to_slot(catalogue_queue_opens(catalogue, &queue, at_slot(slot))),
        day = pick(h, 0, LIVED_DAYS);
    CHECK_INT(catalogue_queue_is_open(catalogue, &queue, at_slot(slot)), !h->model.is_away[slot]);
    CHECK(opens >= slot && model_is_open(&h->model, opens) && !h->model.is_away[opens]);
    char id[CONTENT_ID_SIZE];
    struct session_plan session = {};
    session_id_make("class", day_of_instant(TEST_NOW) + day, -1, id);
    CHECK(catalogue_find_session(catalogue, id, &session));
    CHECK_INT(session.is_withdrawn,
              h->model.is_shut[day * DAY + CLASS] || h->model.is_shut[day * DAY + CLASS + 1]);
}

static void check_store(struct history *h, struct store *store, int slot)
{
    h->app.setup = (struct app_setup){
        .station = "demo", .catalogue = store_catalogue(store), .now = at_slot(slot)};
    const struct station *station = catalogue_find_station(h->app.setup.catalogue, "demo");
    check_sentence(h, slot);
    check_phones(h, station, slot);
    check_due_times(h, station, slot);
    check_loan(h, slot);
    check_offers(h, slot);
}

/* ---- naming people ---- */

/* Assigns staff members to random shifts on the rota page. The model is not told, because that
 * changes only who is named for a shift, and not the staffed hours. */
static int name_everybody(struct history *h)
{
    json_auto_t *week = pick(h, 0, 3) > 0 ? draw_week(h, true, &h->model.weeks[0]) : nullptr;
    load(h, week, 0);
    for (int i = 0; i < 2 * LIVED_DAYS; i++) {
        int day = 1 + i / 2, staffed = day * DAY;
        const struct catalogue *catalogue = store_catalogue(h->world.hub.store);
        struct desk_hours desk = catalogue_find_station(catalogue, "demo")->desk;
        bool is_night = i % 2 == 1;
        while (staffed < (day + 1) * DAY && !model_is_working(&h->model, staffed)) {
            staffed++;
        }
        if (pick(h, 0, 1) == 0 || (is_night ? desk.closes_s == DAY_S : staffed / DAY > day)) {
            continue;
        }
        int32_t starts_s = is_night ? desk.closes_s : desk.opens_s;
        const char *cell = FORMAT(h, "shift.%d.%02d%02d", (day + 1) % 7 + 1, starts_s / HOUR_S,
                                  starts_s % HOUR_S / MINUTE_S);
        press(h, follow(h, FORMAT(h, "rota/%s", say_day(h, day)), nullptr, cell),
              STEPS("who", day <= 7 ? "li" : "wu", "scope",
                    day <= 7 && !is_night ? "weekly" : "once"),
              "rota.save");
        catalogue = store_catalogue(h->world.hub.store);
        const struct duty *named =
            presence_find(catalogue, catalogue_find_station(catalogue, "demo"),
                          is_night ? at_slot(day * DAY) + starts_s : at_slot(staffed))
                .phone.duty;
        const char *expected = day <= 7 ? "li" : "wu";
        if (is_night && !h->model.has_night_phone) {
            expected = "";
        }
        /* On a holiday, the desk may still be staffed when the night begins. */
        if (!is_night || !model_is_working(&h->model, day * DAY + starts_s / SLOT_S)) {
            CHECK_STR(named != nullptr ? named->member : "", expected);
        }
    }
    plan_week(h, 1, week, pick(h, 8, 12), DAYS);
    /* The closure is made longer or shorter afterwards. */
    int from = pick(h, DAY, 6 * DAY), until = from + pick(h, 1, 3 * DAY);
    press(h, enter_closure(h, "closures/other", from, from + DAY), nullptr, "closure.publish");
    press(h, enter_closure(h, follow(h, "closures", nullptr, "change.1"), from, until), nullptr,
          "closure.publish");
    while (from < until) {
        h->model.is_away[from++] = true;
    }
    return START;
}

static void run_history(uint64_t seed, int (*publish)(struct history *h))
{
    SCOPED_FREE struct history *h = calloc(1, sizeof *h);
    rng_init(&h->rng, seed);
    world_start(&h->world, 1);
    colleagues_hire(&h->world);
    int slot = publish(h);
    world_settle(&h->world);
    for (int day = 1; day * DAY <= slot; day++) {
        h->world.clock.wall = at_slot(day * DAY);
        world_hub_time(&h->world);
    }
    while (slot < LIVED_DAYS * DAY && check_failures == 0) {
        slot += pick(h, 1, 12);
        h->world.clock.wall = at_slot(slot);
        world_hub_time(&h->world);
        check_store(h, h->world.hub.store, slot);
        check_store(h, h->world.kiosks[0].store, slot);
    }
    if (check_failures > 0) {
        printf("seed %" PRIu64 " fails on day %d at %s\n", seed, slot / DAY,
               say_clock(h, slot % DAY));
    }
    world_stop(&h->world);
    arena_fini(&h->arena);
}

int main(int argc, char **argv)
{
    uint64_t first = argc > 1 ? strtoull(argv[1], nullptr, 10) : 1;
    uint64_t usual = (uint64_t)(argc > 1 ? 1 : sampling_choose(8, 60));
    uint64_t count = argc > 2 ? strtoull(argv[2], nullptr, 10) : usual;
    for (uint64_t i = 0; i < count && check_failures == 0; i++) {
        run_history(first + i, publish_all);
        run_history(first + i, name_everybody);
    }
    if (argc == 1) {
        /* With this seed, two scheduled sets of weekly hours overlap, and both close the same
         * day. */
        run_history(66, publish_all);
        run_history(
            /* With this seed, a station gets its first weekly hours while the due day of a loan is
             * postponed. */
            75, publish_all);
    }
    return check_done();
}
