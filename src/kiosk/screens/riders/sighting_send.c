/* 随手报, the last page: it is sent, or joins what somebody has reported near there. */
#include "base/str.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/passed_words.h"
#include "kiosk/app/card.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/answers.h"
#include "kiosk/screens/riders/riders.h"
#include "service/intent/alike.h"

/* NULL: new content has taken away what was chosen. */
static const struct request_kind *kind_of(const struct app *app, struct draft_sighting *seen)
{
    const struct request_kind *kind =
        catalogue_find_request(app->setup.catalogue, app->visit.draft.ref);
    return kind && draft_sighting(&app->visit.draft, kind, seen) ? kind : NULL;
}

void sighting_load(struct app *app)
{
    struct boards *boards = &app->model.boards;
    if (app->setup.store) {
        boards->sightings_n = sighting_read(app->setup.store, app->setup.station, &app->model.arena,
                                            &boards->sightings);
    }
}

static struct row row_of(const struct canvas *canvas, const struct sighting *sighting,
                         const struct draft_place *place)
{
    const char *state = request_say(canvas->lang, &sighting->status, TOLD_LIST);
    return (struct row){
        .icon = "pin",
        .title = place_words(canvas, place),
        .line = TF(canvas, MSG_SIGHTING_SEEN,
                   text_moment(canvas->arena, canvas->lang, sighting->at, canvas->app->setup.now),
                   TN(canvas, sighting->n), state)};
}

/* Without a line nobody knows whether they are still open, and none is offered. */
static const struct sighting *find_alike(const struct app *app, size_t n)
{
    const struct boards *boards = &app->model.boards;
    struct draft_sighting seen;
    const struct request_kind *kind = kind_of(app, &seen);
    if (!kind || n >= ALIKE_MAX || app->link.state == LINK_OFFLINE ||
        sighting_has_own_words(&app->visit.draft, kind)) {
        return NULL;
    }
    for (size_t i = 0; i < boards->sightings_n; i++) {
        if (sighting_is_alike(app->setup.catalogue, kind, &seen, &boards->sightings[i]) &&
            n-- == 0) {
            return &boards->sightings[i];
        }
    }
    return NULL;
}

static bool is_more_urgent(const struct app *app)
{
    struct draft_sighting seen;
    const struct request_kind *kind = kind_of(app, &seen);
    return kind && sighting_tells_of_danger(&app->visit.draft, kind);
}

const struct sighting *sighting_alike(const struct app *app, size_t n)
{
    return is_more_urgent(app) ? NULL : find_alike(app, n);
}

static void put_rows(const struct canvas *canvas, struct column *column, bool can_join)
{
    struct row rows[ALIKE_MAX];
    const struct sighting *other;
    struct draft_place place;
    size_t n = 0;
    for (; (other = find_alike(canvas->app, n)) && place_from_spot(other->spot, &place); n++) {
        rows[n] = row_of(canvas, other, &place);
        if (!can_join) {
            continue; /* The row stays, so that what is below it does not move. */
        }
        rows[n].tap = (struct tap){.id = arena_printf(canvas->arena, "join.%zu", n + 1),
                                   .action = {ACT_MOVE, OP_JOIN, other->ticket},
                                   .is_submit = true};
        rows[n].end = ROW_CHEVRON;
    }
    column_rows(column, rows, n);
}

void sighting_put_alike(const struct canvas *canvas, struct column *column)
{
    put_rows(canvas, column, !is_more_urgent(canvas->app));
}

static bool is_about_danger(const struct app *app, const struct request_kind *kind, size_t field)
{
    return field < DRAFT_ANSWERS_MAX && sighting_asks_of_danger(kind, field) &&
           draft_applies(&app->visit.draft, kind, field);
}

/* This page has no consent and no room for several choices, so only the form asks the others. */
static bool is_asked_here(const struct app *app, const struct request_kind *kind, size_t field)
{
    return is_about_danger(app, kind, field) && kind->fields[field].kind == FIELD_CHOICE &&
           kind->fields[field].class == FIELD_CLASS_OPEN;
}

enum joining { JOINING_NONE, JOINING_ASKS_FIRST, JOINING_TOO_LITTLE, JOINING_OFFERED };

static enum joining find_joining(const struct app *app, const struct request_kind *kind)
{
    enum joining joining = JOINING_OFFERED;
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (is_about_danger(app, kind, i) && !draft_is_answered(&app->visit.draft, kind, i)) {
            if (!is_asked_here(app, kind, i)) {
                return JOINING_NONE;
            }
            joining = JOINING_ASKS_FIRST;
        }
    }
    return find_alike(app, 0) == NULL ? JOINING_NONE
           : is_more_urgent(app)      ? JOINING_TOO_LITTLE
                                      : joining;
}

static void put_joining(const struct canvas *canvas, struct column *column, enum joining joining)
{
    static const enum msg headings[] = {[JOINING_ASKS_FIRST] = MSG_DANGER_ANSWER_FIRST,
                                        [JOINING_TOO_LITTLE] = MSG_SIGHTING_MORE_URGENT,
                                        [JOINING_OFFERED] = MSG_SIGHTING_ALIKE};
    if (joining != JOINING_NONE) {
        column_section(column, T(canvas, headings[joining]), NULL);
        put_rows(canvas, column, joining == JOINING_OFFERED);
    }
}

static void put_urgent(const struct canvas *canvas, struct column *column,
                       const struct request_kind *kind, const struct field *field)
{
    uint64_t chosen = canvas->app->visit.draft.answers[field - kind->fields].chosen;
    struct choice choices[DRAFT_OPTIONS_MAX];
    size_t n = 0;
    for (; n < field->options_len && n < DRAFT_OPTIONS_MAX; n++) {
        choices[n] = (struct choice){.tap = {.id = arena_printf(canvas->arena, "field.%s.%s",
                                                                field->id, field->options[n].id),
                                             .action = {ACT_CHOOSE, (int64_t)n, field->id},
                                             .state = chosen >> n & 1 ? TAP_CHOSEN : TAP_NORMAL},
                                     .label = canvas_text(canvas, field->options[n].name)};
    }
    column_question(column, canvas_text(canvas, field->label), choices, n, 3);
}

static void put_sides(const struct canvas *canvas, struct column *column,
                      const struct draft_place *place)
{
    static const char *const sides[] = {"east", "west", "south", "north", "middle"};
    enum { SIDES = sizeof sides / sizeof sides[0] };
    struct choice choices[SIDES];
    for (size_t i = 0; i < SIDES; i++) {
        choices[i] = (struct choice){
            .tap = {.id = arena_printf(canvas->arena, "side.%s", sides[i]),
                    .action = {ACT_PLACE, 0, sides[i]},
                    .state = str_equal(place->side, sides[i]) ? TAP_CHOSEN : TAP_NORMAL},
            .label = text_word(canvas->lang, "side", sides[i])};
    }
    column_question(column, T(canvas, MSG_SIGHTING_SIDE), choices, SIDES, 2);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    struct draft_sighting seen;
    const struct request_kind *kind = kind_of(app, &seen);
    if (!kind) {
        return;
    }
    struct draft_warning warning;
    struct draft_place place = *seen.place;
    place.side[0] = '\0'; /* a line more would move the choices */
    column_title(column, canvas_text(canvas, seen.what->name), place_words(canvas, &place));
    column_content(column);
    if (draft_warning(&app->visit.draft, kind, 0, kind->fields_len, &warning)) {
        struct banner banner = warning_banner(canvas, &warning);
        column_banner(column, &banner);
    }
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (is_asked_here(app, kind, i)) {
            put_urgent(canvas, column, kind, &kind->fields[i]);
        }
    }
    put_joining(canvas, column, find_joining(app, kind));
    struct banner promise = answers_promise(canvas, kind);
    /* At a station that is seldom staffed, one hour of desk time may end tomorrow. */
    const char *due = answers_due_words(canvas, kind);
    if (due != NULL && draft_urgency(&app->visit.draft, kind)->term.unit == TERM_DESK_HOURS) {
        promise.title = TF(canvas, MSG_REQUESTS_PAIR, promise.title, due);
    }
    if (rider_is_offered(app) && app->visit.visitor == VISITOR_RIDER) {
        promise.line = T(canvas, card_is_in_use(app) ? MSG_SIGHTING_ON_CARD : MSG_SIGHTING_NO_CARD);
    }
    column_banner(column, &promise);
    if (place.way == PLACE_WAY_STREET) {
        put_sides(canvas, column, seen.place);
    }
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct draft_sighting seen;
    const struct request_kind *kind = kind_of(app, &seen);
    if (!kind) {
        chrome_gone(canvas, rest);
        return;
    }
    bool has_alike = find_joining(app, kind) == JOINING_OFFERED;
    struct button send = {
        .tap = {.id = "submit",
                .action = {.kind = ACT_SUBMIT},
                .state = app->visit.submission.state == SUBMISSION_SENT ? TAP_BUSY : TAP_NORMAL,
                .is_submit = true},
        .label = T(canvas, has_alike ? MSG_SIGHTING_ANOTHER : MSG_SIGHTING_SEND),
        .icon = "send",
        .kind = has_alike ? BUTTON_OUTLINE : BUTTON_FILLED};
    chrome_column_submit(canvas, rest, "list.sighting", canvas_text(canvas, seen.what->name), body,
                         &send, 1);
}

void sighting_join(struct app *app, const char *ticket, struct effects *effects)
{
    struct intent intent = {.kind = OP_JOIN, .join = {.ticket = ""}};
    str_copy(intent.join.ticket, sizeof intent.join.ticket, ticket);
    intent.person.erase_days = draft_policy(app)->erase_days;
    app_send(app, &intent, effects);
    app_go(app, SCREEN_JOINED, "");
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    struct draft_sighting seen;
    const struct request_kind *kind = kind_of(app, &seen);
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return action->kind != ACT_END;
    }
    if (kind && action->kind == ACT_PLACE) {
        struct draft_place place = *seen.place;
        str_copy(place.side, sizeof place.side,
                 str_equal(place.side, action->ref) ? "" : action->ref);
        draft_set_place(&app->visit.draft, app->setup.catalogue, &place);
    } else if (kind && action->kind == ACT_MOVE) {
        sighting_join(app, action->ref, effects);
    } else if (kind && action->kind == ACT_CHOOSE) {
        for (size_t i = 0; i < kind->fields_len; i++) {
            if (is_asked_here(app, kind, i) && str_equal(kind->fields[i].id, action->ref)) {
                app->visit.draft.answers[i].chosen = UINT64_C(1) << (action->arg & 63);
            }
        }
    } else if (kind && action->kind == ACT_SUBMIT) {
        answers_send(app, effects);
    } else {
        return false;
    }
    return true;
}

const struct screen screen_sighting_send = {
    .name = "sighting_send", .takes_card = true, .load = sighting_load, .view = view, .act = act};

/* ---- joined ---- */

static bool has_failed(const struct submission *submission)
{
    return submission->state == SUBMISSION_ANSWERED &&
           (submission->answer.status != OK || submission->answer.verdict.code == VERDICT_REFUSED);
}

/* Until the hub has taken it, the way back leads to where it can be sent as a new one. */
static void follow_joined(struct app *app, struct effects *effects)
{
    (void)effects;
    const struct submission *submission = &app->visit.submission;
    if (submission->state == SUBMISSION_ANSWERED && submission->answer.hub_answered &&
        !has_failed(submission) && app->visit.draft.kind != DRAFT_NONE) {
        draft_wipe(&app->visit.draft);
        app_go_final(app, SCREEN_JOINED);
    }
}

static void body_joined(const struct canvas *canvas, struct column *column)
{
    const struct boards *boards = &canvas->app->model.boards;
    struct draft_place place;
    for (size_t i = 0; i < boards->sightings_n; i++) {
        const struct sighting *sighting = &boards->sightings[i];
        if (str_equal(sighting->ticket, intent_ticket(&canvas->app->visit.submission.intent)) &&
            place_from_spot(sighting->spot, &place)) {
            struct row row = row_of(canvas, sighting, &place);
            column_rows(column, &row, 1);
        }
    }
}

static void view_joined(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button done = {.tap = {.id = "result.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
                          .label = T(canvas, MSG_NAV_DONE),
                          .kind = BUTTON_FILLED};
    struct page_hero hero = {.title = T(canvas, MSG_AMENITY_THANKS),
                             .line = T(canvas, MSG_SIGHTING_JOINED),
                             .icon = "check",
                             .icon_kind = HERO_SEAL};
    if (app->visit.submission.state == SUBMISSION_SENT) {
        hero = (struct page_hero){.title = T(canvas, MSG_NOTE_WAIT), .icon = "clock"};
    } else if (has_failed(&app->visit.submission)) {
        hero = (struct page_hero){.title = T(canvas, MSG_AMENITY_FAILED),
                                  .line = T(canvas, MSG_SIGHTING_NOT_JOINED),
                                  .icon = "info"};
    }
    chrome_bottom(canvas, &rest, &done, 1);
    chrome_outcome(canvas, rest, &hero, "list.joined", body_joined);
}

const struct screen screen_joined = {
    .name = "joined", .load = sighting_load, .view = view_joined, .follow = follow_joined};
