#include "system/moves/told_news.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/working_time.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "features/notifications/notification.h"
#include "features/requests/times.h"
#include "support/check.h"

constexpr int MOVES = 22;
constexpr int TRIES = 200;
constexpr int REQUESTS = 3;
constexpr int DELIVERIES_MAX = 16;

/* A ticket's details as its page shows them, or as its holder knows them. An empty string means
 * that the ticket has no such detail. */
struct sight {
    const char *state, *time, *place; /* For a request, `time` is that of the agreed visit. */
    const char *due;                  /* The day on which a request is due. */
    bool is_off, is_offered, is_gone;
    int replies;
};

struct knower {
    struct sight known, page;
    instant since;      /* When the holder's page began to differ from what she knows, or 0. */
    bool may_have_read; /* Whether the holder may have read that her session was called off. */
    /* Set if the rules in told_news.h do not decide whether the holder knows of the latest change,
     * so that either is accepted. */
    bool is_excused;
};

struct news_walk {
    struct told *told;
    bool has_requests, is_broken;
    struct walk_move move;
    struct knower all[WALK_TICKETS_MAX];
    /* The session's location now, and as the kiosk knew it when it went offline. */
    const char *place, *kiosk_place;
    instant kiosk_start;
};

static void fail(struct news_walk *w, int slip, const char *what)
{
    struct told *told = w->told;
    const struct sight *known = &w->all[slip].known, *page = &w->all[slip].page;
    if (!w->is_broken) {
        check_fail("%s, on slip %d, which knows %s|%s|%s|%d and has %s|%s|%s|%d; seed %lld:%s",
                   what, slip, known->state, known->time, known->due, known->replies, page->state,
                   page->time, page->due, page->replies, (long long)told->seed, told->walk.history);
    }
    w->is_broken = true;
}

/* ---- reading ---- */

static const char *read_fact(struct told *told, const char *html, enum msg label)
{
    const char *at = strstr(html, FORMAT(">%s</dt>", text_get(LANG_ZH, label)));
    return at != nullptr ? walk_find_text(&told->walk, at, "<dd") : "";
}

static void read_request(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct sight *page = &w->all[slip].page;
    const char *html = walk_read(&told->walk, ON_PHONE, slip);
    const char *due = read_fact(told, html, MSG_RESULT_DUE);
    bool may_withdraw = strstr(html, "value=\"withdraw\"") != nullptr;
    if (strstr(html, "value=\"confirm\"") != nullptr) {
        page->state = "done";
    } else {
        page->state = may_withdraw ? "open" : "refused";
    }
    page->time = read_fact(told, html, MSG_TICKET_AGREED);
    page->due = FORMAT("%.*s", (int)strcspn(due, " "), due);
}

/* Updates the record of what the booking's page shows. For a holder who has no seat, the page gives
 * only the session's hours, and no time of her own. */
static void read_booking(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct sight *page = &w->all[slip].page;
    const struct terms *terms = &told->holders[slip].page;
    bool has_time = terms->is_own_time || told->series->bookable.turn_s == 0;
    page->is_off = terms->status == BOOKING_STATUS_CALLED_OFF;
    page->is_offered = terms->status == BOOKING_STATUS_OFFERED;
    page->is_gone = booking_is_cancelled(terms->status) && !page->is_off &&
                    terms->status != BOOKING_STATUS_REFUSED;
    if (!page->is_off || page->state[0] == '\0') {
        if (terms->status == BOOKING_STATUS_WAITING) {
            page->state = "waiting";
        } else if (terms->status == BOOKING_STATUS_REFUSED) {
            page->state = "refused";
        } else {
            page->state = "place";
        }
        page->time = has_time ? text_clock(&told->walk.phone.arena, terms->comes_at)
                              : FORMAT("from %lld", (long long)told->starts_at);
        page->place = w->place;
    }
}

static bool is_urgent(const struct news_walk *w, const struct knower *one)
{
    const struct sight *known = &one->known, *page = &one->page;
    if (w->has_requests) {
        return !str_equal(known->time, page->time);
    }
    /* A holder who knows that her booking was refused need not be told when the session changes. */
    bool knows_refusal = str_equal(known->state, "refused") && str_equal(page->state, "refused");
    return !page->is_gone && !knows_refusal &&
           (page->is_off
                ? !known->is_off
                : known->is_off || one->may_have_read || !str_equal(known->state, page->state) ||
                      !str_equal(known->time, page->time) || !str_equal(known->place, page->place));
}

static bool has_news(const struct news_walk *w, const struct knower *one)
{
    const struct sight *known = &one->known, *page = &one->page;
    /* While a home visit is agreed, the holder waits for that visit, so a change of the request's
     * due day is no news to her. */
    bool is_dated = page->due[0] != '\0' && page->time[0] == '\0';
    return is_urgent(w, one) ||
           (w->has_requests &&
            (known->replies < page->replies || !str_equal(known->state, page->state) ||
             (is_dated && !str_equal(known->due, page->due))));
}

static void learn(struct knower *one)
{
    bool is_off = one->page.is_off;
    one->known = is_off ? one->known : one->page;
    one->known.is_off = is_off;
    one->may_have_read = one->is_excused = false;
    one->since = 0;
}

static const char *find_value(const struct messaging_message *message, const char *name)
{
    for (size_t i = 0; i < message->variables_len; i++) {
        if (str_equal(message->variables[i].name, name)) {
            return message->variables[i].value;
        }
    }
    return nullptr;
}

static void read_booking_text(struct news_walk *w, int slip, const struct messaging_message *text)
{
    struct knower *one = &w->all[slip];
    const char *name = text->template_id, *time = find_value(text, "time");
    const char *old = find_value(text, "old");
    if (str_equal(name, "session_off")) {
        one->known.is_off = true;
    } else if (time != nullptr && !str_equal(name, "session_reminder")) {
        if (!str_equal(one->page.state, "place") || !str_equal(time, one->page.time)) {
            fail(w, slip, "a text names a place or a time that she has not got");
        } else if (old != nullptr && !str_equal(old, one->known.time) && !one->is_excused) {
            fail(w, slip, "a text names a former time that she did not know");
        } else if (!has_news(w, one) && !one->page.is_offered && !one->is_excused &&
                   !str_equal(name, "session_held") && find_value(text, "place") == nullptr) {
            fail(w, slip, "a text has no news");
        }
        const struct sight before = one->known;
        if (!str_equal(name, "place_offered")) {
            one->known = one->page;
            one->known.place =
                find_value(text, "place") != nullptr ? one->page.place : before.place;
            one->known.state = old != nullptr || find_value(text, "place") != nullptr
                                   ? before.state
                                   : one->page.state;
            one->may_have_read = false;
        }
    }
}

static void read_request_text(struct knower *one, const char *name)
{
    bool is_result = str_equal(name, "request_done") || str_starts(name, "request_ref");
    bool is_visit = str_starts(name, "visit_");
    one->known.state = is_result ? one->page.state : one->known.state;
    one->known.time = is_result || is_visit ? one->page.time : one->known.time;
    one->known.due = str_equal(name, "request_delayed") ? one->page.due : one->known.due;
}

/* Delivers the text messages that are due. The last digit of a holder's phone number is the index
 * of her slip. */
static void deliver_texts(struct news_walk *w)
{
    struct told *told = w->told;
    struct walk *walk = &told->walk;
    struct delivery out[DELIVERIES_MAX];
    size_t n = notification_claim(walk->hub, &walk->home.world.hub.keys, &walk->phone.arena, NOW,
                                  out, DELIVERIES_MAX);
    for (size_t i = 0; i < n; i++) {
        const struct messaging_message *text = &out[i].message;
        int slip = text->phone[strlen(text->phone) - 1] - '0';
        bool is_ours = strstr(text->phone, FORMAT("%07lld", (long long)told->seed)) != nullptr ||
                       (!w->has_requests &&
                        /* walk_make_intent gives every phone number this prefix. */
                        str_starts(text->phone, "1380000567"));
        if (is_ours && w->has_requests) {
            read_request_text(&w->all[slip], text->template_id);
        } else if (is_ours) {
            read_booking_text(w, slip, text);
        }
        notification_settle(walk->hub, out[i].row,
                            &(struct messaging_result){.outcome = MESSAGING_SENT}, NOW);
    }
    told_pass(told, 1);
}

static void read_pages(struct news_walk *w)
{
    struct told *told = w->told;
    bool has_texts = told->has_texts;
    told->has_texts = false; /* This file reads the text messages itself. */
    if (!w->has_requests) {
        told_read_all(told);
    }
    told->has_texts = has_texts;
    for (int slip = 0; slip < told->walk.slips; slip++) {
        struct knower *one = &w->all[slip];
        const struct sight before = one->page;
        if (w->has_requests) {
            read_request(w, slip);
        } else if (!told->holders[slip].is_unsent) {
            read_booking(w, slip);
        }
        one->may_have_read |= before.is_off && !one->page.is_off && !one->known.is_off;
    }
}

/* ---- the rules ---- */

static const char *find_row(struct told *told, const char *list, int slip)
{
    return walk_find_element(&told->walk, list, "small",
                             FORMAT("data-ticket=\"%s\"", told->walk.tickets[slip]));
}

static void check_times(struct news_walk *w, int slip, const char *row)
{
    struct told *told = w->told;
    const struct knower *one = &w->all[slip];
    const char *end = strstr(row, text_get(LANG_ZH, MSG_STAFF_TOLD_UNREACHED));
    for (const char *at = strchr(row, ':'); at != nullptr && end == nullptr;
         at = strchr(at + 1, ':')) {
        const char *hour = at - (at[-2] >= '0' && at[-2] <= '9' ? 2 : 1);
        const char *time = FORMAT("%.*s", (int)(at - hour + 3), hour);
        if (!str_equal(time, one->page.time) && !str_equal(time, one->known.time) &&
            !str_starts(one->page.time, "from") && !one->is_excused && !one->page.is_offered) {
            fail(w, slip, FORMAT("her row names %s", time));
        }
    }
}

static void check_replies(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    const struct knower *one = &w->all[slip];
    const char *page = walk_read(&told->walk, ON_PHONE, slip), *fold = strstr(page, "<details");
    for (int reply = one->known.replies + 1; reply <= one->page.replies; reply++) {
        const char *at = strstr(page, FORMAT("reply%dhere", reply));
        if (at == nullptr || (fold != nullptr && at > fold)) {
            fail(w, slip, "an unread reply is folded away");
        }
    }
}

static void check(struct news_walk *w)
{
    struct told *told = w->told;
    const struct catalogue *catalogue = store_catalogue(told->walk.hub);
    const char *list = walk_look(&told->walk, "/tell");
    for (int slip = 0; slip < told->walk.slips; slip++) {
        struct knower *one = &w->all[slip];
        const char *row = find_row(told, list, slip);
        if (!w->has_requests && told->holders[slip].is_unsent) {
            continue;
        }
        if (!has_news(w, one)) {
            one->since = 0;
        } else if (one->since == 0) {
            one->since = NOW;
        }
        day_number due = working_time_add_days(catalogue, catalogue_find_station(catalogue, "demo"),
                                               day_of_instant(one->since), 1);
        bool is_due =
            is_urgent(w, one) ||
            (one->since != 0 && NOW >= instant_of_day(due, second_of_instant(one->since)));
        if (is_due && row[0] == '\0' && !one->is_excused) {
            fail(w, slip, "her news is in no text and no row");
        }
        if (row[0] != '\0' && !has_news(w, one) && !one->page.is_offered && !one->is_excused) {
            fail(w, slip, "her row has no news");
        }
        if (w->has_requests) {
            check_replies(w, slip);
        } else {
            check_times(w, slip, row);
        }
    }
}

/* ---- moves for bookings and requests alike ---- */

static bool is_at_hub(const struct news_walk *w, int slip)
{
    return slip < w->told->walk.slips && (w->has_requests || !w->told->holders[slip].is_unsent);
}

/* The holder opens her ticket's page on a phone and touches it. If the page shows a change that is
 * new to her, that posts the form "seen", which confirms that she has read it. */
static bool look_on_phone(struct news_walk *w, int slip)
{
    struct phone *phone = &w->told->walk.phone;
    if (!is_at_hub(w, slip)) {
        return false;
    }
    phone->body = walk_read(&w->told->walk, ON_PHONE, slip);
    if (phone_shows(phone, "value=\"seen\"")) {
        phone_send(phone, phone_find_form(phone, "value=\"seen\""), "");
    }
    learn(&w->all[slip]);
    return true;
}

/* The holder looks her ticket up at the kiosk. She counts as told of its changes only if she scans
 * her slip's QR code with no staff badge in use, and never if she types only the ticket number. If
 * the hub's response is lost on the way, the kiosk does not confirm it, and she is not told. */
static bool ask_at_kiosk(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct walk *walk = &told->walk;
    enum { SCANNED, TYPED, WITH_BADGE, LOST };
    int how = told_pick(told, SCANNED, LOST);
    if (told->is_offline || !is_at_hub(w, slip)) {
        return false;
    }
    walk->history = FORMAT("%s(%d)", walk->history, how);
    struct sync_client *client = walk->home.world.kiosks[0].client;
    const char *question =
        FORMAT("{\"ask\":\"ticket\",\"ticket\":\"%s\",\"token\":\"%s\",\"staff\":\"%s\"",
               walk->tickets[slip], how != TYPED ? walk_make_token(walk, slip) : "",
               how == WITH_BADGE ? "wang" : "");
    CHECK(sync_client_ask(client, FORMAT("%s}", question)));
    world_settle(&walk->home.world);
    json_auto_t *answer = json_loads(sync_client_ask_answer(client), 0, nullptr);
    long long news_at = json_integer_value(json_object_get(answer, "news_at"));
    if (news_at != 0 && how != LOST) {
        CHECK(sync_client_ask(client, FORMAT("%s,\"seen_at\":%lld}", question, news_at)));
        world_settle(&walk->home.world);
    }
    if (how == SCANNED) {
        learn(&w->all[slip]);
    }
    return true;
}

static bool ring(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct walk *walk = &told->walk;
    struct knower *one = &w->all[slip];
    bool answers = told_pick(told, 0, 2) > 0;
    if (!is_at_hub(w, slip) || find_row(told, walk_look(walk, "/tell"), slip)[0] == '\0' ||
        one->page.is_offered) {
        return false;
    }
    const char *mark = FORMAT("name=\"ticket\" value=\"%s\"", walk->tickets[slip]);
    if (strstr(walk_find_element(walk, walk->browser.html, "li", mark), "/counter/open") !=
        nullptr) {
        submit(&walk->browser, mark, "");
        follow(&walk->browser);
    }
    for (int reply = one->known.replies + 1; reply <= one->page.replies; reply++) {
        if (strstr(walk->browser.html, FORMAT("reply%dhere", reply)) == nullptr) {
            fail(w, slip, "staff cannot read a reply to her");
        }
    }
    walk->history = FORMAT("%s(%s)", walk->history, answers ? "told" : "unreached");
    submit(&walk->browser, answers ? "value=\"told\"" : "value=\"unreached\"", "");
    if (answers) {
        learn(one);
    }
    return true;
}

static bool wait_hours(struct news_walk *w, [[maybe_unused]] int slip)
{
    struct told *told = w->told;
    instant seconds = (instant)told_pick(told, 1, w->has_requests ? 40 : 5) * HOUR_S;
    if (NOW + seconds > told->starts_at - 4 * HOUR_S) {
        return false;
    }
    told_pass(told, seconds);
    return true;
}

/* ---- moves on bookings ---- */

/* Makes one of the moves of told_moves.c. The person who makes it reads the result, unless the
 * kiosk is offline. */
static bool make_usual(struct news_walk *w, int slip)
{
    static const char *const names[] = {"phone",  "desk",        "kiosk", "kiosk",  "kiosk",
                                        "resize", "desk_resize", "turn",  "cancel", "network"};
    struct told *told = w->told;
    const char *name = names[told_pick(told, 0, sizeof names / sizeof names[0] - 1)];
    const struct told_move *move = told_moves;
    int slips = told->walk.slips;
    while (!str_equal(move->name, name)) {
        move++;
    }
    told->walk.history = FORMAT("%s %s", told->walk.history, name);
    told->wish = (struct wish){.slip = -1};
    int64_t before = world_int(
        told->walk.hub, "SELECT count(*) FROM op WHERE code = 'accepted' AND kind = 'rebook'");
    if (!move->make(told, slip)) {
        return false;
    }
    bool is_new = told->walk.slips > slips;
    bool has_rebooked =
        world_int(told->walk.hub,
                  "SELECT count(*) FROM op WHERE code = 'accepted' AND kind = 'rebook'") > before;
    if (is_new && told->holders[slips].is_unsent) {
        struct knower *one = &w->all[slips];
        one->known.place = w->kiosk_place;
        if (told->series->bookable.turn_s == 0) { /* The slip of a class names its start. */
            one->known.time = text_clock(&told->walk.phone.arena, w->kiosk_start);
        }
        one->known.state = told->holders[slips].was_promised ? "place" : "noted";
        /* An offline kiosk confirms a class by its own copy of the timetable, which may be out of
         * date, so it is left open what the holder knows. */
        one->is_excused = told->series->bookable.turn_s == 0 && told->holders[slips].was_promised;
        told_pass(told, 10);
    } else if (is_new || has_rebooked) {
        told_pass(told, 0);
        read_pages(w);
        learn(&w->all[is_new ? slips : slip]);
    } else if (str_starts(name, "resize") || str_equal(name, "turn")) {
        learn(&w->all[slip]); /* The holder has read the page that refused her move. */
    }
    return true;
}

static bool change_session(struct news_walk *w, [[maybe_unused]] int slip)
{
    struct told *told = w->told;
    struct walk *walk = &told->walk;
    struct session_plan plan;
    int how = told_pick(told, 0, 3);
    CHECK(catalogue_find_session(store_catalogue(walk->hub), told->session, &plan));
    walk->history = FORMAT("%s(%d)", walk->history, plan.is_withdrawn ? -1 : how);
    if (plan.is_withdrawn || how == 0) {
        (void)walk_look(walk, "/sessions");
        post(&walk->browser, "/session",
             FORMAT("session=%s&move=session_%s&why=1&turn=%lld", told->session,
                    plan.is_withdrawn ? "on" : "off", (long long)NOW));
    } else if (how == 1) {
        (void)walk_look(walk, FORMAT("/sessions/place/%s", told->session));
        submit(&walk->browser, "name=\"sheet\"", FORMAT("text=room%d", (int)told_pick(told, 1, 2)));
    } else {
        (void)walk_look(walk, FORMAT("/sessions/move/%s", told->session));
        submit(&walk->browser, "name=\"sheet\"",
               FORMAT("starts=%d", (int)(told_pick(told, 8, 10) * HOUR_S)));
    }
    told_pass(told, 1);
    CHECK(catalogue_find_session(store_catalogue(walk->hub), told->session, &plan));
    told->series = plan.series;
    told->starts_at = plan.starts_at;
    told->ends_at = plan.ends_at;
    w->place = FORMAT("%s", text_in(plan.where, LANG_ZH));
    return true;
}

/* ---- moves on requests ---- */

static bool press(struct news_walk *w, int slip, enum op_kind kind, const char *fields)
{
    struct walk *walk = &w->told->walk;
    const char *history = walk->history;
    w->move = (struct walk_move){"", ON_WEB, kind, fields, .reader = ON_WEB};
    bool is_made = walk_press(walk, &w->move, slip);
    walk->history = history;
    return is_made;
}

static bool reply(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct sight *page = &w->all[slip].page;
    struct walk *walk = &told->walk;
    const char *mark = "name=\"move\" value=\"reply\"";
    bool is_made =
        strstr(walk_look(walk, FORMAT("/matter/%s", walk->tickets[slip])), mark) != nullptr;
    /* The form is sent directly, because walk_press cannot send a text of the caller's choosing. */
    if (is_made) {
        submit(&walk->browser, mark, FORMAT("text=reply%dhere&move=reply", page->replies + 1));
    }
    page->replies += is_made;
    return is_made;
}

/* Staff phone the holder and agree on a home visit. The test's sequence of moves ends before the
 * visit's day. */
static bool agree(struct news_walk *w, int slip)
{
    struct told *told = w->told;
    struct knower *one = &w->all[slip];
    int day = (int)day_of_instant(NOW) + COMING_DAYS - told_pick(told, 1, 2);
    if (!press(w, slip, OP_AGREE, FORMAT("day=%d&time=%d", day, (int)told_pick(told, 0, 1)))) {
        return false;
    }
    if (instant_of_day(day, 0) < told->starts_at) {
        told->starts_at = instant_of_day(day, 0);
    }
    told->agreements++;
    told_pass(told, 0);
    read_pages(w);
    one->known.time = one->page.time;
    one->known.due = one->page.due;
    return true;
}

static bool work_on(struct news_walk *w, int slip)
{
    static const struct {
        enum op_kind kind;
        const char *fields;
    } steps[] = {{OP_TAKE, nullptr},           {OP_TAKE, nullptr},         {OP_TAKE, nullptr},
                 {OP_DELAY, "number=*&why=1"}, {OP_TRANSFER, "to=&why=1"}, {OP_MERGE, "result=@0"},
                 {OP_DONE, "why=1"},           {OP_REFUSE, "why=1"}};
    struct told *told = w->told;
    int i = told_pick(told, 0, sizeof steps / sizeof steps[0] - 1);
    told->walk.history = FORMAT("%s(%s)", told->walk.history, op_kind_word(steps[i].kind));
    if (!press(w, slip, steps[i].kind, steps[i].fields)) {
        return false;
    }
    /* Merging requests, or cancelling an agreed visit, changes the due day without a new promise to
     * the holder, so she need not be told. */
    for (int other = 0; other < told->walk.slips; other++) {
        struct knower *one = &w->all[other];
        const char *due = one->page.due;
        told->walk.pages[other][ON_PHONE] = nullptr;
        read_request(w, other);
        one->is_excused |=
            steps[i].kind != OP_DELAY && one->page.due[0] != '\0' && !str_equal(due, one->page.due);
        one->is_excused |= steps[i].kind == OP_DELAY && (due[0] == '\0' || other != slip) &&
                           !str_equal(due, one->page.due);
    }
    return true;
}

/* ---- a history ---- */

static const struct news_move {
    const char *name;
    bool (*make)(struct news_walk *w, int slip);
    /* How likely the move is to be chosen, in sequences about bookings and in sequences about
     * requests. */
    int weights[2];
} moves[] = {
    {"look", look_on_phone, {2, 1}}, {"ask", ask_at_kiosk, {2, 2}},
    {"ring", ring, {5, 4}},          {"wait", wait_hours, {1, 4}},
    {"usual", make_usual, {12, 0}},  {"session", change_session, {4, 0}},
    {"reply", reply, {0, 4}},        {"agree", agree, {0, 4}},
    {"work", work_on, {0, 8}},
};

static const struct news_move *pick_move(struct news_walk *w)
{
    int total = 0;
    for (size_t i = 0; i < sizeof moves / sizeof moves[0]; i++) {
        total += moves[i].weights[w->has_requests];
    }
    const struct news_move *move = moves;
    for (int left = told_pick(w->told, 0, total - 1); left >= move->weights[w->has_requests];
         move++) {
        left -= move->weights[w->has_requests];
    }
    return move;
}

static void file_repairs(struct news_walk *w)
{
    struct told *told = w->told;
    struct walk *walk = &told->walk;
    const struct catalogue *catalogue = store_catalogue(walk->hub);
    const struct request_kind *kind = catalogue->requests;
    while (kind + 1 < catalogue->requests + catalogue->requests_len &&
           strstr(kind->id, "property") == nullptr) {
        kind++;
    }
    for (; walk->slips < REQUESTS; walk->slips++) {
        struct intent *intent = walk_make_intent(walk, OP_FILE, walk->slips);
        const char *phone = FORMAT("139%07lld%d", (long long)told->seed, walk->slips);
        str_copy(intent->person.phone, sizeof intent->person.phone, phone);
        str_copy(intent->person.json, sizeof intent->person.json,
                 FORMAT("{\"phone\":\"%s\"}", phone));
        str_copy(intent->file.request, sizeof intent->file.request, kind->id);
        str_copy(intent->file.urgency, sizeof intent->file.urgency,
                 kind->urgencies[kind->urgencies_len - 1].id);
        str_copy(walk->tickets[walk->slips], TICKET_SIZE, walk_submit(walk, intent).ticket);
    }
    told->starts_at = NOW + 40 * DAY_S;
    told_pass(told, 1);
    read_pages(w);
    for (int slip = 0; slip < REQUESTS; slip++) {
        learn(&w->all[slip]);
    }
}

static void choose_session(struct news_walk *w)
{
    static const char *const programmes[] = {"short", "chairs", "class"};
    struct told *told = w->told;
    struct session_plan plan;
    char session[CONTENT_ID_SIZE];
    session_id_make(programmes[told->seed / 2 % 3], day_of_instant(NOW) + 1, -1, session);
    told->session = FORMAT("%s", session);
    CHECK(catalogue_find_session(store_catalogue(told->walk.hub), session, &plan));
    told->series = plan.series;
    told->starts_at = plan.starts_at;
    told->ends_at = plan.ends_at;
    w->place = FORMAT("%s", text_in(plan.where, LANG_ZH));
}

/* Withdraws or cancels all tickets, so that the next sequence of moves begins with an empty list of
 * people to notify. */
static void clear_up(struct news_walk *w)
{
    struct told *told = w->told;
    told->is_offline = false;
    told_pass(told, 1);
    for (int slip = 0; slip < told->walk.slips; slip++) {
        const char *ticket = told->walk.tickets[slip];
        (void)world_do(told->walk.hub, &told->walk.phone.env,
                       w->has_requests ? OP_WITHDRAW : OP_CANCEL, ticket, "", PROOF_GENUINE);
    }
    for (int slip = 0; slip < told->walk.slips; slip++) {
        (void)world_do(told->walk.hub, &told->walk.phone.env, OP_TELL, told->walk.tickets[slip],
                       ",\"by\":\"wang\",\"note\":\"told\"", PROOF_NONE);
    }
}

void told_news_play(struct told *told)
{
    struct walk *walk = &told->walk;
    const struct walk_table *usual = walk->table;
    struct news_walk w = {told, .has_requests = told->seed % 2 == 1};
    const struct walk_table table = {"", &w.move,
                                     .subject = w.has_requests ? OF_REQUESTS : OF_BOOKINGS};
    arena_fini(&walk->phone.arena);
    memset(told->holders, 0, sizeof told->holders);
    for (int slip = 0; slip < WALK_TICKETS_MAX; slip++) {
        w.all[slip].known = w.all[slip].page = (struct sight){"", "", "", "", .replies = 0};
    }
    walk->table = &table;
    walk->history = "";
    walk->slips = 0;
    told->is_offline = false;
    told->random = (uint64_t)told->seed * UINT64_C(0x9E3779B97F4A7C15);
    told_pass(told, instant_of_day(day_of_instant(NOW) + 2, 9 * HOUR_S) - NOW);
    (w.has_requests ? file_repairs : choose_session)(&w);
    for (int made = 0, tries = 0; made < MOVES && tries < TRIES && !w.is_broken; tries++) {
        const struct news_move *move = pick_move(&w);
        int slip = told_pick(told, 0, walk->slips > 0 ? walk->slips - 1 : 0);
        const char *before = walk->history;
        w.kiosk_place = told->is_offline ? w.kiosk_place : w.place;
        w.kiosk_start = told->is_offline ? w.kiosk_start : told->starts_at;
        walk->history = FORMAT("%s %s:%d", before, move->name, slip);
        if (!move->make(&w, slip)) {
            walk->history = before;
            continue;
        }
        told_pass(told, 1);
        read_pages(&w);
        deliver_texts(&w);
        check(&w);
        made++;
    }
    clear_up(&w);
    walk->table = usual;
}
