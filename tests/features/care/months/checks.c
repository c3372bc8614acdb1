/* Compares the hub's staff pages, messages and figures with what the reference model of the care
 * rules (model.h) expects. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "features/care/months/run.h"
#include "features/care/standing.h"
#include "features/stats/indicators/measure.h"
#include "lib/db/columns.h"
#include "lib/db/db.h"
#include "support/check.h"

constexpr int WEEK_S = 7 * DAY_S;
constexpr int MORNING_S = 8 * HOUR_S;
constexpr int EVENING_S = 18 * HOUR_S;

static bool is_at(const struct elder *elder, int station)
{
    return !elder->is_gone && station_of_grid(elder->grid) == station;
}

/* ---- the page 今天 (Today), and the list that it leads to ---- */

struct view {
    struct run *run;
    int viewer, station;
    struct ledger_page today, list;
    int failed, hospital, alerts, uncovered;
};

static struct ledger_asker ask_as(const struct view *view)
{
    struct run *run = view->run;
    return (struct ledger_asker){hub_of(run), &run->stage.world.hub.keys,
                                 &run->clerks[view->viewer].member, now_of(run), LANG_EN};
}

static struct ledger_page read_today(const struct view *view, int station)
{
    struct ledger_asker asker = ask_as(view);
    SCOPED_BUF out = {};
    buf_puts(&out, "{\"matters\":null");
    ledger_put_reminders(&asker, station_ids[station], &out);
    buf_putc(&out, '}');
    json_auto_t *answer = json_loads(out.data, 0, nullptr);
    CHECK(json_is_object(json_object_get(answer, "reminders")));
    return ledger_page_take(json_object_get(answer, "reminders"), &view->run->arena);
}

static struct ledger_page read_list(const struct view *view)
{
    struct ledger_asker asker = ask_as(view);
    struct ledger_place *place = arena_alloc(&view->run->arena, sizeof *place);
    CHECK(str_copy(place->station, sizeof place->station, station_ids[view->station]) &&
          str_copy(place->path, sizeof place->path, "care/alerts"));
    return ledger_make(&asker, place, &view->run->arena);
}

static void expect_row(const struct view *view, const char *id, int expected)
{
    const struct outline_part *row = ledger_page_part(&view->today, id);
    long n =
        row != nullptr ? strtol(row->label + strcspn(row->label, "0123456789"), nullptr, 10) : 0;
    if (n != expected) {
        run_fail(view->run, nullptr,
                 TEXT(view->run, "the start page of staff%d counts %ld in %s instead of %d",
                      view->viewer, n, id, expected));
    }
}

static void expect(const struct view *view, const struct elder *elder, bool holds, const char *what)
{
    if (!holds) {
        run_fail(view->run, elder, TEXT(view->run, "for staff%d, %s", view->viewer, what));
    }
}

static void check_follow_up(struct view *view, const struct elder *elder, const char *tag,
                            bool is_unseen)
{
    struct run *run = view->run;
    struct expectation is = model_expect(elder, now_of(run));
    bool is_manager = run->posts[view->viewer].role == MANAGER;
    bool covers = model_covers(run->posts[view->viewer], elder->grid);
    bool is_own = elder->steward == view->viewer || (covers && elder->steward == NOBODY);
    bool must_follow = is_own ? is.has_failed : covers && (is.is_failure_late || is.is_unreached);
    bool must_ask = is_own ? is.is_asked : covers && is.is_answer_late;
    bool must_look = (is_own || covers) && is.is_curtain_unkept;
    bool follows = str_equal(tag, is.is_unreached ? "No answer" : "Not reached");
    bool asks = str_equal(tag, "Home again?");
    expect(view, elder, follows || !must_follow, "a failed visit is not listed");
    expect(view, elder, !follows || must_follow || is.is_failure_open,
           "a visit is listed as failed without reason");
    expect(view, elder, asks == must_ask,
           asks ? "the question about the hospital comes too early"
                : "the question about the hospital is missing");
    expect(view, elder, !must_look || tag[0] != '\0' || is_unseen, "a curtain is not listed");
    expect(view, elder, !str_equal(tag, "Not checked") || is.may_be_unkept,
           "a file is listed as unchecked without reason");
    expect(view, elder, !must_look || ledger_page_part(&view->today, "care.unkept") != nullptr,
           "the start page lacks an unchecked curtain");
    view->failed += follows;
    view->hospital += asks;
    run->met[MET_FAILED] += is_manager && follows && is.is_failure_late;
    run->met[MET_UNKEPT] += is_manager && must_look;
    run->met[MET_UNANSWERED] += is_manager && asks && is.is_answer_late;
    run->met[is.has_sign ? MET_ASKED_BY_SIGN : MET_ASKED_WEEKLY] += is_own && asks;
}

static void check_elder(struct view *view, const struct elder *elder)
{
    struct run *run = view->run;
    struct care_file file;
    struct expectation is = model_expect(elder, now_of(run));
    expect(view, elder, care_file_find(hub_of(run), elder->id, &file) && !file.is_over,
           "the file is not open");
    expect(view, elder, (file.person.state == PERSON_IN_HOSPITAL) == is.is_in_hospital,
           "the register is wrong about the hospital");
    expect(view, elder,
           elder->steward == NOBODY ||
               (model_is_in_post(run->posts[elder->steward], view->station) &&
                str_equal(file.steward, run->clerks[elder->steward].member.id)),
           "the file has the wrong steward");
    if (is.is_visit_due) {
        struct care_standing standing;
        care_stand(hub_of(run), &file, now_of(run), &standing);
        expect(view, elder,
               care_due_by(&standing, CARE_BY_VISIT)->day <= day_of_instant(now_of(run)),
               "a knock has moved the visit");
    }
    view->uncovered +=
        elder->steward == NOBODY && model_covers(run->posts[view->viewer], elder->grid);
    const struct outline_part *sought =
        ledger_page_part(&view->list, TEXT(run, "sought.%d", file.person.number));
    const struct outline_part *row =
        ledger_page_part(&view->list, TEXT(run, "follow.%d", file.person.number));
    if (sought != nullptr && sought->tone == OUTLINE_WRONG) {
        expect(view, elder, is.may_have_alert, "there is an alert without reason");
        view->alerts++;
    } else {
        expect(view, elder, !is.must_ring, "a resident who was not reached has no alert");
        expect(view, elder, !is.is_unconfirmed, "a stay that nobody has confirmed has no alert");
        check_follow_up(view, elder, row != nullptr ? row->tag : "", sought != nullptr);
    }
}

static void check_transfers(const struct view *view)
{
    struct run *run = view->run;
    int incoming = 0, declined = 0, late = 0;
    for (const struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (is_at(elder, view->station)) {
            declined += elder->transfer == DECLINED;
            late += elder->transfer == WAITING && now_of(run) >= elder->asked_at + WEEK_S;
        } else {
            incoming += !elder->is_gone && elder->transfer == WAITING;
        }
    }
    expect_row(view, TEXT(run, "care.incoming.%s", station_ids[view->station]), incoming);
    expect_row(view, TEXT(run, "care.declined.%s", station_ids[view->station]), declined);
    expect_row(view, TEXT(run, "care.unaccepted.%s", station_ids[view->station]), late);
}

void check_lists(struct run *run, int viewer)
{
    struct post post = run->posts[viewer];
    struct view view = {.run = run, .viewer = viewer};
    view.station = post.station == EVERYWHERE ? pick(run, STATIONS) : post.station;
    if (!model_is_in_post(post, view.station)) {
        return;
    }
    view.today = read_today(&view, view.station);
    view.list = read_list(&view);
    for (const struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (is_at(elder, view.station)) {
            check_elder(&view, elder);
        }
    }
    expect_row(&view, "care.failed", view.failed);
    expect_row(&view, "care.hospital", view.hospital);
    expect_row(&view, "care.alerts", view.alerts);
    expect_row(&view, "care.without", view.uncovered);
    if (viewer < STATIONS) {
        check_transfers(&view);
        run->met[MET_ALERT] += view.alerts;
        run->met[MET_UNCOVERED] += view.uncovered;
    }
    if (viewer == CHIEF && view.failed + view.hospital + view.alerts + view.uncovered > 0) {
        struct ledger_page other = read_today(&view, (view.station + 1) % STATIONS);
        expect(&view, nullptr,
               ledger_page_part(&other, TEXT(run, "care.at.%s", station_ids[view.station])) !=
                   nullptr,
               "the start page lacks the other station");
    }
}

/* ---- messages ---- */

struct needs {
    bool must_tell, may_tell;
    /* the most recent missed deadline for answering an elder's transfer between stations */
    instant transfer_late_at;
};

static struct needs find_needs(const struct run *run, int station)
{
    struct needs needs = {};
    for (const struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        struct expectation is = model_expect(elder, now_of(run));
        instant late_at = elder->asked_at + WEEK_S;
        if (is_at(elder, station)) {
            bool is_late = is.is_failure_late || is.is_answer_late || is.is_curtain_unkept;
            needs.must_tell = needs.must_tell || (is_late && !is.may_have_alert);
            needs.may_tell = needs.may_tell || is_late || is.may_be_unkept || is.is_failure_open;
        }
        bool is_open = is_at(elder, station) ? elder->transfer != NO_TRANSFER
                                             : !elder->is_gone && elder->transfer == WAITING;
        if (is_open && late_at <= now_of(run) && late_at > needs.transfer_late_at) {
            needs.transfer_late_at = late_at;
        }
    }
    return needs;
}

static void hear_news(struct run *run, int station, struct needs needs, const char *text)
{
    day_number today = day_of_instant(now_of(run));
    instant second = now_of(run) - instant_of_day(today, 0);
    bool is_transfer = strstr(text, "转档") != nullptr;
    day_number *told_on = is_transfer ? &run->told_of_transfer_on[station] : &run->told_on[station];
    if (*told_on == today) {
        run_fail(run, nullptr, "a station got the same message twice in a day");
    }
    if (!is_transfer && (second < MORNING_S || second >= EVENING_S)) {
        run_fail(run, nullptr, "the daily message did not go out by day");
    }
    if (is_transfer ? needs.transfer_late_at == 0 : !needs.may_tell) {
        run_fail(run, nullptr, TEXT(run, "a message went out without reason: %s", text));
    }
    *told_on = today;
    run->met[is_transfer ? MET_LATE_TRANSFER : MET_MESSAGE]++;
}

#define MESSAGE_COLUMNS(FIRST, NEXT)                                                               \
    FIRST(MESSAGE_COLUMN_WAY, "way")                                                               \
    NEXT(MESSAGE_COLUMN_TOPIC, "topic")                                                            \
    NEXT(MESSAGE_COLUMN_TEXT, "text")                                                              \
    NEXT(MESSAGE_COLUMN_MEMBER, "member")                                                          \
    NEXT(MESSAGE_COLUMN_REF, "ref")
enum { COLUMNS_NUMBERED(MESSAGE_COLUMNS) };
#define MESSAGE_SELECT "SELECT " COLUMNS_SQL(MESSAGE_COLUMNS)

/* Checks the notifications that a station's staff got since the last check. A text message may be
 * delayed by the rate limits for its phone. */
static void hear_station(struct run *run, int station, struct needs needs)
{
    int posts = 0, texts = 0;
    struct query *query =
        db_query(store_db(hub_of(run)),
                 MESSAGE_SELECT " FROM notification"
                                " WHERE created_at > ?1 AND station = ?2"
                                " AND state IN('sent', 'queued')"
                                " AND topic NOT IN('chain', 'alarm', 'alarm_end')"
                                /* Skip the reminders of calls, returns home and hospital stays,
                                 * which have their own tests. */
                                " AND substr(key, 1, 13) <> 'news/returns/'"
                                " AND substr(key, 1, 11) <> 'news/stays/'"
                                " AND substr(key, 1, 11) <> 'news/calls/' ORDER BY id",
                 "is", run->heard_until, station_ids[station]);
    while (query_next(query)) {
        if (!str_equal(query_text(query, MESSAGE_COLUMN_TOPIC), "staff_news")) {
            run->met[MET_CALL] += str_equal(query_text(query, MESSAGE_COLUMN_WAY), "call");
            /* An alert also asks the neighbouring station for help, so check which station the
             * message is about, and not which one got it. */
            if (!str_equal(query_text(query, MESSAGE_COLUMN_REF), station_ids[run->watched])) {
                run_fail(run, nullptr, "somebody was alerted about a station without watches");
            }
        } else if (str_equal(query_text(query, MESSAGE_COLUMN_WAY), "post")) {
            hear_news(run, station, needs, query_text(query, MESSAGE_COLUMN_TEXT));
            posts++;
        } else {
            texts +=
                str_equal(query_text(query, MESSAGE_COLUMN_MEMBER), run->clerks[station].member.id);
        }
    }
    if (texts != posts) {
        run_fail(run, nullptr, TEXT(run, "the manager got %d texts for %d messages", texts, posts));
    }
}

void check_messages(struct run *run, bool is_day)
{
    for (int station = 0; station < STATIONS; station++) {
        struct needs needs = find_needs(run, station);
        hear_station(run, station, needs);
        if (is_day && needs.must_tell && run->told_on[station] != day_of_instant(now_of(run))) {
            run_fail(run, nullptr, TEXT(run, "%s got no daily message", station_ids[station]));
        }
        if (is_day && needs.transfer_late_at != 0 &&
            run->told_of_transfer_on[station] < day_of_instant(needs.transfer_late_at)) {
            run_fail(run, nullptr,
                     TEXT(run, "%s was not told of a transfer", station_ids[station]));
        }
    }
    run->heard_until = now_of(run);
}

/* ---- figures ---- */

/* Returns a pseudo-random weight for a day and a place. The sum of the weights changes if a row is
 * counted under another day or place. */
static uint64_t weigh(day_number day, const char *grid, const char *estate, int building)
{
    struct rng rng;
    rng_init(&rng, (uint64_t)day << 24U | (uint64_t)(unsigned char)grid[0] << 16U |
                       (uint64_t)(unsigned char)estate[0] << 8U | (uint64_t)building);
    return rng_next(&rng);
}

static uint64_t weigh_facts(const struct run *run, int station, enum fact_kind kind)
{
    uint64_t sum = 0;
    for (const struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        for (const struct fact *fact = elder->facts; fact < elder->facts + elder->n; fact++) {
            if (fact->kind == kind && !fact->is_undone && station_of_grid(fact->grid) == station) {
                sum += weigh(fact->day, grid_ids[fact->grid], grid_ids[fact->grid], fact->building);
            }
        }
    }
    return sum;
}

/* Checks that the figures count every visit and call at the address where the elder lived when it
 * was recorded. */
void check_figures(struct run *run)
{
    struct months all = {months_around(day_of_instant(TEST_NOW), A_MONTH).first,
                         months_around(day_of_instant(now_of(run)), A_MONTH).last};
    for (int station = 0; station < STATIONS; station++) {
        struct count *count = count_begin(hub_of(run), &run->stage.world.hub.keys,
                                          station_ids[station], now_of(run), &run->arena);
        for (int is_call = 0; is_call < 2; is_call++) {
            const struct reading *rows =
                measure_read(count, is_call ? MEASURE_CALLS : MEASURE_VISITS, all);
            uint64_t sum = 0;
            for (const struct counted *row = rows->rows;
                 row != nullptr && row < rows->rows + rows->n; row++) {
                sum += weigh(row->day, row->grid, row->estate, row->building);
            }
            if (sum != weigh_facts(run, station, is_call ? PHONED : SEEN)) {
                run_fail(run, nullptr, "a past visit or call is counted elsewhere, or not at all");
            }
        }
    }
}
