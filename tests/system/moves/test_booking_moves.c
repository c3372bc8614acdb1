/* One resident books a class for today and tomorrow, and another is on the waiting list for today's
 * only place. The test tries pairs of actions (moves) by them, the manager and the content
 * editor. */
#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/domain/number.h"
#include "core/i18n/booking_words.h"
#include "core/store/internal.h"
#include "service/staff_api/guests.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)
#define NOW walk->home.world.clock.wall

enum { TODAY, WAITER, TOMORROW, SLIPS };
constexpr int UNANSWERED_MAX = 3; /* Staff need not ring again after so many unanswered calls. */
constexpr int LATER = 1;
constexpr int LONGER = 2;
constexpr int ELSEWHERE = 4;
constexpr int LARGER = 8;
constexpr int CONFIDENTIAL = 16;
constexpr int STOPPED = 32;

/* The test's own record of the booking's details as each slip's holder last read or was told
 * them. */
static struct terms {
    instant starts_at, ends_at;
    const char *place;
    bool is_off, may_think_off;
    int unanswered; /* The number of unanswered calls to the holder. */
} known[SLIPS];
/* Whether the booking was on the waiting list when it was last open. */
static bool was_waiting[SLIPS];

static const char *find_place(const struct walk *walk)
{
    return walk->changes & ELSEWHERE ? "Annexe" : "Foyer";
}

/* The location of each slip's session, which no longer changes once the session has begun. */
static const char *places[SLIPS];

static const char *find_session_place(struct walk *walk, int slip)
{
    if (NOW < walk_read_slip(walk, walk->hub, slip).starts_at) {
        places[slip] = find_place(walk);
    }
    return places[slip];
}

/* Whether the class is confidential. Once it is removed from the content (STOPPED), it keeps the
 * setting with which it was last published. */
static bool is_confidential;

static const char *vary(struct walk *walk)
{
    is_confidential =
        walk->changes & STOPPED ? is_confidential : (walk->changes & CONFIDENTIAL) != 0;
    for (int slip = 0; slip < walk->slips; slip++) {
        (void)find_session_place(walk, slip);
    }
    int minute = walk->changes & LATER ? 30 : 0;
    if (walk->changes & STOPPED) {
        return "";
    }
    return FORMAT(
        ",[\"series\",\"class\",{\"id\":\"class\",\"station\":\"demo\",\"name\":\"Class\","
        "\"repeat\":{\"every\":\"day\"},\"starts\":\"11:%02d\",\"ends\":\"12:%02d\","
        "\"where\":\"%s\",\"capacity\":%d,\"confidential\":%s,\"opens_days\":3,"
        "\"party_max\":1,\"waiting_max\":2,\"answer_hours\":1,\"no_show_minutes\":15,"
        "\"contact\":{\"phone\":\"optional\",\"name\":\"surname\"}}]",
        minute, minute + (walk->changes & LONGER ? 20 : 0), find_place(walk),
        walk->changes & LARGER ? 2 : 1, walk->changes & CONFIDENTIAL ? "true" : "false");
}

static enum booking_status status_of(const struct walk *walk, const struct ticket_view *view)
{
    return booking_status_at(view->state, view->is_offered, view->ends_at, NOW);
}

static void learn(struct walk *walk, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    known[slip].is_off = status_of(walk, &view) == BOOKING_STATUS_CALLED_OFF;
    if (!known[slip].is_off) {
        known[slip] =
            (struct terms){view.starts_at, view.ends_at, .place = find_session_place(walk, slip)};
    }
}

static void begin(struct walk *walk)
{
    day_number today = day_of_instant(NOW);
    /* Entries on the staff's list of people to notify never expire, so those left by earlier test
     * sequences are removed. */
    db_run(store_db(walk->hub), "UPDATE holder_terms SET listed_until = 0", "");
    for (int slip = TODAY; slip <= WAITER; slip++) {
        struct intent *intent = walk_make_intent(walk, OP_BOOK, slip);
        session_id_make("class", today, -1, intent->book.session);
        intent->book.seats = 1;
        intent->book.extras.dates[0].day = today + 1;
        intent->book.extras.dates_n = slip == TODAY;
        struct intent_answer answer = walk_submit(walk, intent);
        str_copy(walk->tickets[slip], TICKET_SIZE, answer.ticket);
        world_settle(&walk->home.world);
    }
    str_copy(
        walk->tickets[TOMORROW], TICKET_SIZE,
        walk_select(walk, TODAY, "SELECT number FROM ticket WHERE lead = ?1 AND lead <> number"));
    while (walk->slips < SLIPS) {
        was_waiting[walk->slips] = walk->slips == WAITER;
        learn(walk, walk->slips++);
    }
}

/* ---- moves ---- */

static bool press_if_there(struct walk *walk, const char *mark, const char *fields)
{
    bool is_there = strstr(walk->browser.html, mark) != nullptr;
    if (is_there) {
        submit(&walk->browser, mark, fields);
    }
    return is_there;
}

/* Presses a button on the staff's page for the slip. move->page is a text that identifies the
 * button's form. */
static bool press_on_slip(struct walk *walk, const struct walk_move *move, int slip)
{
    if (strstr(walk_read(walk, ON_WEB, slip), move->page) == nullptr) {
        return false;
    }
    (void)walk_look(walk, FORMAT("/slip/%s", walk->tickets[slip]));
    submit(&walk->browser, move->page, "");
    /* A slip covers two dates. If this date's session is still cancelled, the pressed button
     * belonged to the other date, and the holder has learnt nothing about this one. */
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    if (status_of(walk, &view) != BOOKING_STATUS_CALLED_OFF) {
        learn(walk, slip);
    }
    return true;
}

static bool press_at_kiosk(struct walk *walk, const struct walk_move *move, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->home.world.kiosks[0].store, slip);
    struct booking_move_facts facts =
        booking_guest_facts(view.state, false, view.starts_at, view.ends_at);
    struct verdict verdict =
        (move->kind == OP_CANCEL ? booking_judge_cancel : booking_judge_check_in)(&facts, NOW);
    if (verdict.code != VERDICT_ACCEPTED) {
        return false;
    }
    struct intent *intent = walk_make_intent(walk, move->kind, -1);
    str_copy(intent->move.ticket, sizeof intent->move.ticket, walk->tickets[slip]);
    str_copy(intent->move.token, sizeof intent->move.token,
             slip != TOMORROW ? walk_make_token(walk, slip) : "");
    (void)walk_submit(walk, intent);
    learn(walk, slip);
    return true;
}

static bool press_on_session(struct walk *walk, const struct walk_move *move, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    struct session_plan plan;
    if (slip == WAITER ||
        !catalogue_find_session(store_catalogue(walk->hub), view.session, &plan) ||
        plan.ends_at <= NOW || plan.is_withdrawn != (move->kind == OP_SESSION_ON)) {
        return false;
    }
    (void)walk_read(walk, ON_WEB, slip);
    post(&walk->browser, "/session",
         FORMAT("session=%s&move=%s&why=1&turn=%lld", view.session, op_kind_word(move->kind),
                (long long)NOW));
    return true;
}

/* Returns the markup that identifies this booking's row in the list of people to notify. It uses
 * the ticket's own id, because all dates of one slip display the same number. */
static const char *mark_line(struct walk *walk, int slip)
{
    return FORMAT("data-ticket=\"%s\"", walk->tickets[slip]);
}

/* Staff phone the booking's holder, read out her entry in the list of people to notify, and record
 * move->page as the call's result. Returns false if she is not listed. */
static bool ring(struct walk *walk, const struct walk_move *move, int slip)
{
    const char *mark = FORMAT("name=\"ticket\" value=\"%s\"", walk->tickets[slip]);
    const char *entry = walk_find_element(walk, walk_look(walk, "/tell"), "li", mark);
    if (entry[0] == '\0') {
        return false;
    }
    if (strstr(entry, "/counter/open") != nullptr) {
        submit(&walk->browser, mark, "");
        follow(&walk->browser);
    }
    if (!press_if_there(walk, FORMAT("name=\"note\" value=\"%s\"", move->page), "")) {
        return false;
    }
    const char *rest = walk_look(walk, "/tell");
    for (int i = 0; i < SLIPS && str_equal(move->page, "unreached"); i++) {
        known[i].unanswered += strstr(entry, mark_line(walk, i)) != nullptr;
    }
    for (int i = 0; i < SLIPS && !str_equal(move->page, "unreached"); i++) {
        if (strstr(entry, mark_line(walk, i)) != nullptr) {
            learn(walk, i);
            walk_expect_int(walk, i, "the list after the call",
                            strstr(rest, mark_line(walk, i)) != nullptr,
                            walk_read_slip(walk, walk->hub, i).is_offered);
        }
    }
    return true;
}

static const struct walk_move moves[] = {
    {"later", .press = walk_change_content, .value = LATER},
    {"told", .page = "told", .press = ring},
    {"elsewhere", .press = walk_change_content, .value = ELSEWHERE},
    {"longer", .press = walk_change_content, .value = LONGER},
    {"off", .kind = OP_SESSION_OFF, .press = press_on_session},
    {"on", .kind = OP_SESSION_ON, .press = press_on_session},
    {"larger", .press = walk_change_content, .value = LARGER},
    {"confidential", .press = walk_change_content, .value = CONFIDENTIAL},
    {"stop", .press = walk_change_content, .value = STOPPED},
    {"unreached", .page = "unreached", .press = ring},
    {"coming", .page = "coming", .press = ring},
    {"declined", .page = "declined", .press = ring},
    {"cancel", ON_PHONE, .kind = OP_CANCEL},
    {"accept", ON_PHONE, .kind = OP_ACCEPT},
    {"kiosk_cancel", .kind = OP_CANCEL, .press = press_at_kiosk},
    {"scan", .kind = OP_CHECK_IN, .press = press_at_kiosk},
    {"check_in", .page = "value=\"check_in\"", .press = press_on_slip},
    {"desk_cancel", .page = "/counter/cancel", .press = press_on_slip},
    {"rebook", .page = "/counter/rebook", .press = press_on_slip},
    {"wait", .press = walk_wait, .value = 70},
    {0},
};
static const char *const starts[] = {"", "cancel told:1", "off told", "larger wait", nullptr};

/* ---- surfaces ---- */

static void compare_sql(struct walk *walk, int slip, const struct ticket_view *view)
{
#define HOLDS(term)                                                                                \
    db_int(store_db(walk->hub), 0, "SELECT 1 FROM booking b WHERE b.ticket = ?1 AND " term, "s",   \
           view->ticket)
    enum booking_status status = booking_status_at(view->state, view->is_offered, 1, 0);
    walk_expect_int(walk, slip, "open in SQL", HOLDS(BOOKING_IS_OPEN), booking_is_open(status));
    walk_expect_int(walk, slip, "current in SQL", HOLDS(BOOKING_IS_CURRENT),
                    booking_is_current(status));
    walk_expect_int(walk, slip, "a place in SQL", HOLDS(BOOKING_HAS_PLACE),
                    booking_has_place(status));
    walk_expect(
        walk, slip, "report_booking",
        walk_select(walk, slip, "SELECT state || session FROM report_booking WHERE ticket = ?1"),
        FORMAT("%s%s", booking_state_word(booking_find_stored(status)), view->session));
}

static const char *summarise(struct walk *walk, const char *word, bool is_offered,
                             instant starts_at, instant ends_at)
{
    return FORMAT("%s %lld-%lld",
                  booking_status_word(booking_status_at(word, is_offered, ends_at, NOW)),
                  (long long)starts_at, (long long)ends_at);
}

/* Checks the booking on the kiosk's screens for its holder and for staff, as read from `store`,
 * against the summary `expected`. */
static void compare_kiosk(struct walk *walk, int slip, struct store *store, const char *expected)
{
    struct ticket_view view = walk_read_slip(walk, store, slip);
    walk_expect(walk, slip, "the kiosk's ticket",
                summarise(walk, view.state, view.is_offered, view.starts_at, view.ends_at),
                expected);

    struct slip_date dates[BOOKING_DATES_MAX];
    size_t n = query_dates(store, view.ticket, dates);
    CHECK_INT(n, slip == WAITER ? 1 : 2);
    const struct slip_date *date = &dates[n > 1 && str_equal(dates[1].ticket, view.ticket)];
    walk_expect(walk, slip, "the slip's dates",
                summarise(walk, date->state, false, date->starts_at, date->ends_at), expected);

    struct desk desk = {.store = store, .member = walk->manager, .now = NOW};
    SCOPED_BUF text = {};
    guests_put_one(&desk, view.ticket, &(struct access_shown){.n = 0}, &text);
    json_t *answer = json_loads(text.data, 0, nullptr), *guest = json_object_get(answer, "guest");
    walk_expect(walk, slip, "the staff's kiosk",
                summarise(walk, row_text(guest, "status"), false, row_int(guest, "starts_at"),
                          row_int(guest, "ends_at")),
                expected);
    json_decref(answer);
}

static void compare_pages(struct walk *walk, int slip, const struct ticket_view *view)
{
    enum booking_status status = status_of(walk, view);
    const char *phone = walk_read(walk, ON_PHONE, slip), *words = booking_say(LANG_ZH, status);
    const char *tag = FORMAT(">%s<", booking_say_to_staff(LANG_ZH, status));
    const char *start = text_clock(&walk->phone.arena, view->starts_at);
    walk_expect(walk, slip, "the phone", walk_find_text(walk, phone, "<h1"), words);
    walk_expect(walk, slip, "the resident's copy", walk_read_copy(walk, slip, "booking"), words);
    if (booking_is_open(status)) {
        walk_expect_in(walk, slip, "the phone", phone, start);
        walk_expect_in(walk, slip, "the desk's slip", walk_read(walk, ON_WEB, slip), start);
        walk_expect_int(walk, slip, "the place on the phone",
                        strstr(phone, find_session_place(walk, slip)) != nullptr, !is_confidential);
    }
    if (booking_is_open(status)) {
        const char *paper = walk_look(walk, FORMAT("/slip/%s", view->ticket));
        walk_expect_in(walk, slip, "the printed slip", paper, start);
        walk_expect_int(walk, slip, "the slip's warning that the place is not certain",
                        strstr(paper, "class=\"standing\"") != nullptr,
                        status != BOOKING_STATUS_BOOKED);
    }
    if (status != BOOKING_STATUS_BOOKED) {
        walk_expect_in(walk, slip, "the booking's staff page", walk_read(walk, ON_WEB, slip), tag);
    }
    /* A session that began while its class was removed from the content has no page, even if the
     * class is added again. */
    struct session_plan plan;
    bool is_gone = !booking_has_place(status) && !booking_is_open(status) &&
                   view->starts_at <= NOW &&
                   !catalogue_find_session(store_catalogue(walk->hub), view->session, &plan);
    if (!(walk->changes & STOPPED) && !is_gone) {
        const char *row = walk_find_element(
            walk, walk_look(walk, FORMAT("/participants/%s", view->session)), "tr", view->ticket);
        if (status == BOOKING_STATUS_CANCELLED || status == BOOKING_STATUS_LAPSED) {
            walk_expect(walk, slip, "the participants", row, "");
            /* Staff can still tick the holder as having come. */
        } else if (status == BOOKING_STATUS_OVER) {
            walk_expect_in(walk, slip, "the participants", row, "value=\"check_in\"");
        } else {
            walk_expect_in(walk, slip, "the participants", row, tag);
        }
    }
}

/* Checks that the holder's row in the staff's list of people to notify names every change of her
 * booking that she does not know of. */
static void compare_news(struct walk *walk, int slip, const char *list)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    struct terms *knows = &known[slip];
    const char *line = walk_find_element(walk, list, "small", mark_line(walk, slip));
    if (view.events_len > 0 && str_equal(view.events[view.events_len - 1].kind, "accept")) {
        learn(walk, slip);
    }
    if (booking_is_open(status_of(walk, &view))) {
        was_waiting[slip] = status_of(walk, &view) == BOOKING_STATUS_WAITING;
    }
    if (knows->unanswered >= UNANSWERED_MAX && line[0] == '\0') {
        return;
    }
    if (status_of(walk, &view) == BOOKING_STATUS_CALLED_OFF) {
        /* Once a cancelled session's time has passed, somebody who was only on its waiting list
         * need not be told. */
        bool is_moot = view.ends_at <= NOW && was_waiting[slip];
        knows->may_think_off = true;
        walk_expect_int(walk, slip, "the news that it is off", strstr(line, "取消了") != nullptr,
                        !knows->is_off && !is_moot);
    }
    if (!booking_is_open(status_of(walk, &view))) {
        return;
    }
    if (knows->is_off || knows->may_think_off || knows->starts_at != view.starts_at) {
        walk_expect_in(walk, slip, "the new start", line,
                       text_clock(&walk->phone.arena, view.starts_at));
        walk_expect_in(walk, slip, "the old start", line,
                       text_clock(&walk->phone.arena, knows->starts_at));
    }
    if (knows->ends_at - knows->starts_at != view.ends_at - view.starts_at) {
        walk_expect_in(walk, slip, "the new end", line,
                       text_clock(&walk->phone.arena, view.ends_at));
    }
    if (!str_equal(knows->place, find_session_place(walk, slip))) {
        walk_expect_in(walk, slip, "the new place", line, find_session_place(walk, slip));
    }
}

static void compare_calls(struct walk *walk)
{
    const char *list = walk_look(walk, "/tell"), *entries[SLIPS];
    for (int slip = 0; slip < SLIPS; slip++) {
        compare_news(walk, slip, list);
        entries[slip] = walk_find_element(walk, list, "li", mark_line(walk, slip));
    }
    struct desk desk = {.store = walk->hub, .member = walk->manager, .now = NOW};
    walk_expect_int(
        walk, TODAY, "the number of people to tell", (int64_t)guests_count_concerned(&desk),
        (entries[TODAY][0] != '\0' || entries[TOMORROW][0] != '\0') + (entries[WAITER][0] != '\0'));
    if (entries[TODAY][0] != '\0' && entries[TOMORROW][0] != '\0') {
        walk_expect_in(walk, TODAY, "her one call", entries[TODAY], mark_line(walk, TOMORROW));
    }
}

static void compare(struct walk *walk, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    const char *summary =
        summarise(walk, view.state, view.is_offered, view.starts_at, view.ends_at);
    compare_sql(walk, slip, &view);
    compare_kiosk(walk, slip, walk->hub, summary);
    compare_kiosk(walk, slip, walk->home.world.kiosks[0].store, summary);
    compare_pages(walk, slip, &view);
    if (slip == TODAY) {
        compare_calls(walk);
    }
}

int main(int argc, char **argv)
{
    static const struct walk_table table = {"",      moves,       starts,     nullptr,     begin,
                                            compare, OF_BOOKINGS, .days = 12, .vary = vary};
    return walk_main(&table, argc, argv);
}
