#include "kiosk/layout/booked.h"
#include "kiosk/layout/column.h"
#include "kiosk/screens/forms/flow.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/event_list.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/event_head.h"
#include "kiosk/screens/booking/no_slip.h"
#include "kiosk/screens/booking/session_dates.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/riders/riders.h"
#include "lib/ui/glance_facts.h"
#include "service/describe/event.h"
#include "service/describe/session.h"

/* One session: what, when, where, how many places are left, and for how many to book. */

/* The canvas's subject. */
struct session_page {
    struct description session;
    unsigned in_head; /* the roles of the facts that the head shows */
    bool has_head;    /* Otherwise the page has a plain hero. */
    bool is_sizing;   /* The body takes the same room with and without the network. */
};

static const struct session_page *get_page(const struct canvas *canvas)
{
    return canvas->subject;
}

/* A room's day, else what comes after it. */
static void load_others(struct app *app, const struct session_info *info)
{
    struct agenda_source source = app_agenda_source(app);
    struct agenda_range day = {
        .of = AGENDA_ROOMS, .from = info->day, .days = 1, .series = info->series->id};
    app->model.agenda = info->series->is_room ? agenda_load(&source, &day, &app->model.arena)
                                              : agenda_next(&source, info->series->id,
                                                            COURSE_LOADED, &app->model.arena);
}

static void load(struct app *app)
{
    struct agenda_source source = app_agenda_source(app);
    struct draft *draft = &app->visit.draft;
    const struct session_info *info = &app->model.session;
    const char *id = app_location(app)->ref;
    app->model.has_session = agenda_find(&source, id, &app->model.session);
    if (draft->kind != DRAFT_BOOKING || !str_equal(draft->ref, id)) {
        draft_begin(draft, DRAFT_BOOKING, id);
    }
    draft->extras.dates_n = 0;
    if (!app->model.has_session) {
        return;
    }
    turns_limit_party(app);
    /* Others may have booked meanwhile, or the network is gone. */
    if (info->party_most > 0 && draft->seats > info->party_most) {
        draft->seats = info->party_most;
        booked_note_shrinking(app);
    }
    draft->was_open = draft->was_open || info->mark == SESSION_OPEN;
    load_others(app, info);
    hours_load(app);
    queues_load(app);
    lately_load(app, RECAP_OF_SERIES, info->series->id);
}

static bool has_no_place(const struct session_info *info)
{
    return info->mark != SESSION_OPEN && info->mark != SESSION_NOTED &&
           info->mark != SESSION_FREE_ENTRY && info->mark != SESSION_NOT_YET;
}

static void follow(struct app *app, struct effects *effects)
{
    const struct session_info *info = &app->model.session;
    if (app->model.has_session && !info->series->is_room && has_no_place(info) &&
        !str_equal(app->visit.lookup.advice.session, info->id)) {
        lookup_elsewhere(app, info->id, effects);
    } else if (app->model.has_session && info->mark == SESSION_OPEN) {
        turns_follow(app, effects);
    }
    if (!turns_settle(app)) {
        booked_note_shrinking(app);
    }
}

static const struct description_line *find_places(const struct canvas *canvas)
{
    return description_find(&get_page(canvas)->session, 1U << SAYS_PLACES_LEFT);
}

/* ---- places ---- */

static int put_places(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    return widget_text(ui, box,
                       &(struct text_block){.utf8 = find_places(canvas)->label,
                                            .type = TYPE_LEAD,
                                            .face = FACE_BOLD,
                                            .back = ui->style->bg});
}

/* Whether the trial has ended on the same page, or could do so in a wide window's second column. */
static bool is_at_hand(const struct column *column, const struct column *trial)
{
    return column_page(trial) == column_page(column) ||
           (column->columns == 1 && column_box_is_broad(&column->canvas->app->style, column->box));
}

/* The places are never worth another page. */
static bool has_room_for_places(const struct column *column)
{
    const struct canvas *canvas = column->canvas;
    struct column trial = column_trial(column);
    column_put(&trial, put_places, canvas);
    return is_at_hand(column, &trial);
}

/* A pager that came with the loss of the network would move things under a finger. The main button
 * and the review say it too. */
static void column_offline(struct column *column, const char *title, const char *line)
{
    struct banner banner = {TONE_YELLOW, "wifioff", title, line};
    struct column trial = column_trial(column);
    column_banner(&trial, &banner);
    if (!get_page(column->canvas)->is_sizing && is_at_hand(column, &trial)) {
        column_banner(column, &banner);
    }
}

static void column_places(const struct canvas *canvas, struct column *column)
{
    /* The head has the places as a tag. */
    if (get_page(canvas)->has_head) {
        return;
    }
    column_space(column);
    /* The list has shown the number, and the question says how many can come. */
    if (!has_room_for_places(column)) {
        return;
    }
    column_put(column, put_places, canvas);
    if (find_places(canvas)->value != nullptr) {
        column_offline(column, find_places(canvas)->value, nullptr);
    }
}

static void column_party(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    int32_t limit = app->model.session.party_most, seats = app->visit.draft.seats;
    bool is_children = app->model.session.series->is_collected;
    enum msg label = column_is_narrow(column) ? MSG_SESSION_PARTY_SHORT : MSG_SESSION_PARTY;
    /* With one place to book there is nothing to count. */
    if (limit <= 1) {
        if (app->model.session.series->bookable.party_max > 1 && app->model.session.left != 1) {
            column_banner(column, &(struct banner){TONE_BLUE, "user",
                                                   T(canvas, MSG_SESSION_PARTY_ONLY_ONE), NULL});
        }
        return;
    }
    struct stepper stepper = {
        .less = {.id = "party.less",
                 .action = {.kind = ACT_FEWER},
                 .state = seats > 1 ? TAP_NORMAL : TAP_DISABLED},
        .more = {.id = "party.more",
                 .action = {.kind = ACT_ADD},
                 .state = seats < limit ? TAP_NORMAL : TAP_DISABLED},
        .less_name = T(canvas, MSG_SESSION_PARTY_FEWER),
        .more_name = T(canvas, MSG_SESSION_PARTY_MORE),
        .label = T(canvas, is_children ? MSG_COURSE_CHILDREN : label),
        .line = TF(canvas, MSG_SESSION_PARTY_MAX, TN(canvas, limit)),
        .number = TN(canvas, seats),
        .id = "field.party",
    };
    column_space(column);
    column_put(column, input_stepper, &stepper);
}

/* The first page shows the question even in large type. The places may be on later pages. */
static void column_seats(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    bool is_noted = info->mark == SESSION_NOTED;
    column->is_changing = true;
    if (get_page(canvas)->has_head) {
        session_dates_put_choice(canvas, column);
    }
    /* First, so that they stay where they are when the network goes while somebody counts. */
    if (!session_is_whole(info)) {
        column_party(canvas, column);
    }
    if (!has_no_place(info)) {
        course_put_row(canvas, column, info);
    }
    if (is_noted && !get_page(canvas)->has_head) {
        column_offline(column, find_places(canvas)->label, find_places(canvas)->value);
    } else if (info->mark == SESSION_WAITING) {
        described_put(column, &get_page(canvas)->session, 1U << SAYS_PLACES_LEFT);
    } else if (get_page(canvas)->is_sizing && info->series->bookable.turn_s > 0) {
        turns_put_all(canvas, column);
    } else if (!turns_put(canvas, column) && !session_is_whole(info)) {
        column_places(canvas, column);
    }
    if (info->series->is_room) {
        hours_put(canvas, column);
    }
    /* The page of the series has this row too, so it is not worth a page here. */
    struct column trial = column_trial(column);
    concerns_put_row(canvas, &trial, info->series->answers);
    if (is_at_hand(column, &trial)) {
        concerns_put_row(canvas, column, info->series->answers);
    }
}

/* ---- what else can be had ---- */

static struct row other_row(const struct canvas *canvas, const struct session_info *info,
                            enum msg title)
{
    return (struct row){.tap = {.id = arena_printf(canvas->arena, "session.%s", info->id),
                                .action = {ACT_GO, SCREEN_SESSION, info->id}},
                        .icon = "calendar",
                        .title = TF(canvas, title,
                                    text_moment(canvas->arena, canvas->lang, info->starts_at,
                                                canvas->app->setup.now)),
                        .line = session_words(canvas, info),
                        .end = ROW_CHEVRON};
}

/* In normal type, the way to all dates is one more row of the other sessions. */
static bool has_dates_as_row(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    return has_no_place(&app->model.session) && !session_is_bookable(&app->model.session) &&
           app->style.type_scale == SCALE_NORMAL;
}

/* The next with a place, else the next that will be open; the same a week later; another station's.
 */
static void column_others(const struct canvas *canvas, struct column *column)
{
    enum { WEEK = 7 };
    const struct app *app = canvas->app;
    const struct session_info *own = &app->model.session;
    const struct lookup_advice *advice = &app->visit.lookup.advice;
    struct row rows[4];
    size_t n = 0;
    for (size_t i = 0; i < app->model.agenda.n && n < 2; i++) {
        const struct session_info *info = &app->model.agenda.items[i];
        if (info->starts_at <= own->starts_at || has_no_place(info)) {
            continue;
        }
        if (n == 0 || info->day == own->day + WEEK) {
            enum msg title =
                info->day == own->day + WEEK ? MSG_SESSION_NEXT_WEEK : MSG_SESSION_NEXT;
            rows[n++] = other_row(canvas, info, title);
        }
    }
    if (advice->elsewhere_at != 0 && str_equal(advice->session, own->id)) {
        rows[n++] = (struct row){
            .icon = "map",
            .title =
                TF(canvas, MSG_SESSION_ELSEWHERE,
                   canvas_text(canvas, (struct text){advice->station.zh, advice->station.en}),
                   text_moment(canvas->arena, canvas->lang, advice->elsewhere_at, app->setup.now)),
            .line = canvas_text(canvas, (struct text){advice->address.zh, advice->address.en}),
            .line2 = advice->phone};
    }
    if (has_dates_as_row(canvas) && session_dates_make_row(canvas, &rows[n])) {
        n++;
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
}

/* ---- the page ---- */

constexpr int CARD_PAD_PX = 24;

/* Facts side by side, or all the facts of a card. */
struct small_print {
    const struct fact *facts;
    size_t n;
    colour back;
};

static int put_fact_line(const struct ui *ui, struct box box, const struct small_print *line)
{
    int height = 0;
    box.h = 0;
    for (size_t i = 0; i < line->n; i++) {
        struct box at = box_column(box, (int)i, (int)line->n, ui->style->gap_px);
        int own = glance_facts_put_lines(ui, at, GLANCE_LABELLED, line->back, &line->facts[i], 1);
        height = own > height ? own : height;
    }
    return height;
}

/* Returns the fact at `first`, with the next one if one line of text holds both. */
static struct small_print take_line(const struct ui *ui, struct box box,
                                    const struct small_print *all, size_t first)
{
    const struct ui dry = widget_dry(ui);
    struct small_print line = {.facts = all->facts + first, .n = 2, .back = all->back};
    if (first + 1 == all->n ||
        put_fact_line(&dry, box, &line) > ui->style->type[TYPE_BODY].line_px) {
        line.n = 1;
    }
    return line;
}

static int put_fact_card(const struct ui *ui, struct box box, const struct small_print *all)
{
    int pad = style_px(ui->style, CARD_PAD_PX);
    box.h = 0;
    size_t card = widget_card_begin(ui, box, CARD_RAISED);
    struct box at = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    for (size_t i = 0; i < all->n;) {
        const struct small_print line = take_line(ui, at, all, i);
        at.y += i > 0 ? style_px(ui->style, 10) : 0;
        at.y += put_fact_line(ui, at, &line);
        i += line.n;
    }
    widget_card_end(ui, card, at.y + pad);
    return at.y + pad - box.y;
}

/* The head has the session's hours, so the usual time does not end in them again. */
static struct small_print list_small_print(const struct canvas *canvas)
{
    const struct session_page *page = get_page(canvas);
    const struct describer by = described_by(canvas);
    const struct description_line *usual = description_find(&page->session, 1U << SAYS_TIME);
    size_t n = 0;
    struct fact *facts =
        event_head_list_facts(canvas, &page->session, ROLES_FACTS & ~page->in_head, &n);
    for (size_t i = 0; usual != nullptr && i < n; i++) {
        const char *text = facts[i].value;
        const char *hours = str_equal(facts[i].label, usual->label)
                                ? describe_find_usual_hours(&by, text, &canvas->app->model.session)
                                : nullptr;
        if (hours != nullptr && hours > text && strlen(strrchr(hours, ':')) == strlen(":00")) {
            size_t len = (size_t)(hours - text) - 1;
            len -= len > 0 && text[len - 1] == ',' ? 1 : 0;
            facts[i].value = arena_strndup(canvas->arena, text, len);
        }
    }
    return (struct small_print){.facts = facts, .n = n, .back = canvas->app->style.surface};
}

static void put_further_ways(const struct canvas *canvas, struct column *column);

/* The card is never worth another page, but it is worth the wide gaps. */
static bool has_room_for_card(const struct column *column, const struct small_print *all)
{
    if (column->air == AIR_WIDE) {
        return true;
    }
    struct column trial = column_trial(column);
    column_space(&trial);
    column_put(&trial, put_fact_card, all);
    put_further_ways(column->canvas, &trial);
    return trial.chunk == column->chunk;
}

/* Below a head, the facts that it lacks are small print. */
static void put_facts(const struct canvas *canvas, struct column *column)
{
    const struct session_page *page = get_page(canvas);
    const struct style *style = &canvas->app->style;
    if (!page->has_head) {
        size_t n = 0;
        const struct fact *facts = described_make_facts(canvas, &page->session, &n);
        column_facts(column, FACTS_BESIDE, facts, n);
        return;
    }
    struct small_print all = list_small_print(canvas);
    if (all.n > 0 && style->type_scale == SCALE_NORMAL && has_room_for_card(column, &all)) {
        column_space(column);
        column_put(column, put_fact_card, &all);
        return;
    }
    all.back = style->bg;
    for (size_t i = 0; i < all.n;) {
        const struct small_print line = take_line(&column->ui, column_natural(column), &all, i);
        column_gap(column, i == 0 ? style->gap_px : style_px(style, 6));
        column_put(column, put_fact_line, &line);
        i += line.n;
    }
}

/* Below a head, the loss of the network is told last, where it moves nothing. */
static void put_offline_last(const struct canvas *canvas, struct column *column)
{
    enum session_mark mark = canvas->app->model.session.mark;
    const struct description_line *places = find_places(canvas);
    if (mark == SESSION_OPEN && canvas->app->visit.draft.has_shrunk) {
        return; /* The banner about the loss has said it. */
    }
    if (get_page(canvas)->has_head && (mark == SESSION_OPEN || mark == SESSION_NOTED) &&
        places->value != nullptr) {
        column_offline(column, places->label, places->value);
    }
}

static void put_further_ways(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    const struct description *session = &get_page(canvas)->session;
    bool has_head = get_page(canvas)->has_head;
    bool has_choice =
        has_head && session_is_bookable(info) && session_dates_has_choice(canvas->app);
    if (!has_choice && !has_dates_as_row(canvas)) {
        session_dates_put_row(canvas, column);
    }
    queues_put_during(canvas, column, info->series->id);
    series_put_ways(canvas, column, info->series->id,
                    info->mark == SESSION_WITHDRAWN ? NULL : info->id);
    /* It comes late, so that the question stays on the first page. */
    if (!has_head && session->line != nullptr && session->line[0] != '\0') {
        const struct fact about = {
            .icon = "talk", .label = T(canvas, MSG_SESSION_ABOUT), .value = session->line};
        column_facts(column, FACTS_BESIDE, &about, 1);
    }
    lately_put(canvas, column, 1);
    put_offline_last(canvas, column);
}

static bool is_running(const struct app *app)
{
    return app->model.session.mark == SESSION_CLOSED &&
           app->model.session.starts_at <= app->setup.now;
}

/* A visitor who comes to check in taps her event on the home screen. */
static bool can_check_in(const struct app *app)
{
    return app->model.session.mark != SESSION_WITHDRAWN &&
           no_slip_is_in_time(app, app->model.session.id);
}

static struct tap make_check_in(const struct session_info *info)
{
    return (struct tap){.id = "session.check_in", .action = {ACT_GO, SCREEN_TICKETS, info->id}};
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct session_info *info = &canvas->app->model.session;
    const struct description *session = &get_page(canvas)->session;
    const struct style *style = &canvas->app->style;
    bool has_head = get_page(canvas)->has_head;
    struct banner banner;
    bool is_lost = booked_loss(canvas, &banner);
    if (is_lost) {
        column_banner(column, &banner);
    }
    described_put(column, session, ROLES_ALL & ~(ROLES_FACTS | 1U << SAYS_PLACES_LEFT));
    if (can_check_in(canvas->app) && session_is_bookable(info)) {
        struct row check_in = {.tap = make_check_in(info),
                               .icon = "scan",
                               .title = T(canvas, MSG_SESSION_CHECK_IN_HERE),
                               .end = ROW_CHEVRON};
        column_rows(column, &check_in, 1);
    }
    /* What a room is like stood on the page before; who gets no place wants to know what else.
     * In large type the facts would push the choice of a time to the next page. */
    bool asks_time = info->series->bookable.turn_s > 0 && style->type_scale == SCALE_LARGE;
    bool are_facts_first = !info->series->is_room && !has_no_place(info) &&
                           info->mark != SESSION_FREE_ENTRY && !asks_time && !has_head;
    if (are_facts_first) {
        put_facts(canvas, column);
    }
    bool is_in_tag = has_head && is_running(canvas->app);
    if (session_is_bookable(info)) {
        column_seats(canvas, column);
    } else if (!is_in_tag && (!is_lost || info->mark != SESSION_FULL)) {
        described_put(column, session, 1U << SAYS_PLACES_LEFT);
    }
    if (has_no_place(info)) {
        column_others(canvas, column);
    }
    if (!are_facts_first) {
        put_facts(canvas, column);
    }
    put_further_ways(canvas, column);
}

static struct description describe(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    const struct describer by = described_by(canvas);
    /* A low window has the time in the hero alone. */
    const struct session_choice choice = {.seats = app->visit.draft.seats,
                                          .slots = app->visit.draft.extras.slots,
                                          .is_personal = app_is_on_trail(app, SCREEN_TICKET),
                                          .is_brief = app->style.orientation == LANDSCAPE &&
                                                      app->style.type_scale == SCALE_LARGE};
    return describe_session(&by, &app->model.session, choice);
}

/* Draws the cover, the title and the main facts, and takes them off *rest. Returns false for a
 * room, for one person's booking and where there is no room for them. */
static bool put_head(const struct canvas *canvas, struct session_page *page, struct box *rest,
                     struct box *spare)
{
    const struct session_info *info = &canvas->app->model.session;
    if (info->series->is_room || page->session.cover.drawing == nullptr) {
        return false;
    }
    const struct describer by = described_by(canvas);
    struct event_head head = {.event = &page->session, .body = body, .spare = spare};
    if (info->mark == SESSION_OPEN) {
        head.tag = described_make_tag(describe_places_briefly(&by, info));
    } else if (is_running(canvas->app)) {
        head.tag = described_make_tag(
            (struct description_tag){.label = describe_places(&by, info), .mood = MOOD_WARNING});
    }
    page->in_head = event_head_find_roles(canvas, *rest, &page->session);
    page->has_head = page->is_sizing = true;
    page->has_head = event_head_put(canvas, rest, &head);
    page->is_sizing = false;
    return page->has_head;
}

/* Makes the main button of a session that cannot be booked. It checks her in, or else leads to the
 * next session with a free place. Returns false if there is neither. */
static bool make_way_on(const struct canvas *canvas, struct button *out)
{
    const struct app *app = canvas->app;
    const struct session_info *own = &app->model.session;
    if (can_check_in(app)) {
        *out = (struct button){.tap = make_check_in(own),
                               .label = T(canvas, MSG_ARRIVE_TITLE),
                               .line = T(canvas, MSG_EVENT_LIST_CHECK_IN_HOW),
                               .icon = "scan",
                               .kind = BUTTON_FILLED};
        return true;
    }
    for (size_t i = 0; !own->series->is_room && has_no_place(own) && i < app->model.agenda.n; i++) {
        const struct session_info *next = &app->model.agenda.items[i];
        if (next->starts_at > own->starts_at && session_is_bookable(next) && !has_no_place(next)) {
            *out = (struct button){
                .tap = {.id = "which.next", .action = {ACT_GO, SCREEN_SESSION, next->id}},
                .label = T(canvas, MSG_EVENT_LIST_BOOK_NEXT),
                .line = text_moment(canvas->arena, canvas->lang, next->starts_at, app->setup.now),
                .kind = BUTTON_FILLED};
            return true;
        }
    }
    return false;
}

static void view(const struct app *app, struct canvas *canvas)
{
    const struct session_info *info = &app->model.session;
    struct box rest = chrome_begin(canvas);
    if (!app->model.has_session) {
        draw_name(canvas->ui.list, T(canvas, MSG_REASON_UNKNOWN_SESSION));
        chrome_bottom(canvas, &rest, NULL, 0);
        widget_banner(
            &canvas->ui, box_inset(rest, app->style.margin_px, app->style.margin_px),
            &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_REASON_UNKNOWN_SESSION), NULL});
        return;
    }
    instant turn_at = app->visit.draft.extras.turn_at;
    struct session_page *page = arena_alloc(canvas->arena, sizeof *page);
    const struct description *session = &page->session;
    struct button buttons[DESCRIPTION_ACTIONS_MAX] = {};
    *page = (struct session_page){.session = describe(canvas)};
    canvas->subject = page;
    size_t n = described_make_buttons(session, buttons);
    if (info->mark == SESSION_NOTED) {
        buttons[0].line = find_places(canvas)->label;
    } else if (turn_at != 0) {
        buttons[0].line = TF(canvas, MSG_TURN_YOURS, text_clock(canvas->arena, turn_at));
    }
    if (hours_missing(canvas)) {
        bool lacks_guests = info->series->guests_max > 0 && app->visit.draft.extras.guests == 0;
        buttons[0] = (struct button){
            .tap = flow_next_tap("session.book", lacks_guests ? "guests" : "purpose"),
            .label = hours_missing(canvas),
            .kind = BUTTON_FILLED};
    }
    if (n == 0 && make_way_on(canvas, &buttons[0])) {
        n = 1;
    }
    chrome_bottom(canvas, &rest, buttons, n);
    struct page_hero hero = described_make_hero(session);
    hero.line = nullptr; /* The head or the body has it. */
    struct box spare = {};
    if (!put_head(canvas, page, &rest, &spare)) {
        chrome_hero(canvas, &rest, &hero);
    }
    /* Two columns beside a head would be too narrow for the dates. */
    canvas->is_one_column |= page->has_head;
    chrome_column_spare(canvas, rest, spare, "list.session", hero.title, body);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    switch ((enum action_kind)action->kind) {
    case ACT_FEWER:
        if (app->visit.draft.seats > 1) {
            app->visit.draft.seats--;
        }
        return true;
    case ACT_ADD:
        if (app->model.has_session && app->visit.draft.seats < app->model.session.party_most) {
            app->visit.draft.seats++;
        }
        (void)turns_settle(app); /* Nobody has taken her time: the larger party does not fit. */
        return true;
    case ACT_NEXT: /* they have read what is so by now */
        app->visit.draft.was_open = app->model.session.mark == SESSION_OPEN;
        app->visit.draft.has_shrunk = false;
        flow_next(app, FLOW_FORM);
        return true;
    default:
        return session_dates_act(app, action) || turns_act(app, action) || hours_act(app, action) ||
               queue_act(app, action, effects);
    }
}

const struct screen screen_session = {
    .name = "session", .load = load, .view = view, .act = act, .follow = follow};
