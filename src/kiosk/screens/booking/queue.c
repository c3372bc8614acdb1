/* 取号 (features/booking/queue.h): the queues of the station, the number that somebody took, and
 * the page on which staff call the next one. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/kiosk.h"
#include "kiosk/app/slip_state.h"
#include "kiosk/app/speak.h"
#include "kiosk/app/visit.h"
#include "kiosk/layout/written.h"
#include "kiosk/screens/booking/sessions.h"
#include "kiosk/screens/staff/work.h"

void queues_load(struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    struct queue_state *states =
        arena_array(&app->model.arena, catalogue->queues_len + 1, sizeof *states);
    for (size_t i = 0; app->setup.store && i < catalogue->queues_len; i++) {
        queue_read(app->setup.store, catalogue->queues[i].id, app->setup.now, &states[i]);
    }
    app->model.queues = states;
}

static bool is_here(const struct app *app, const struct queue *queue)
{
    return catalogue_is_for(queue->station, app->setup.station);
}

static bool is_open(const struct app *app, const struct queue *queue)
{
    return !app->setup.has_lost_time && !app->link.is_refused &&
           catalogue_queue_is_open(app->setup.catalogue, queue, app->setup.now);
}

/* “3 位在等，叫到 A12” */
static const char *state_words(const struct canvas *canvas, size_t i)
{
    const struct queue_state *state = &canvas->app->model.queues[i];
    const char *parts[] = {
        state->waiting > 0 ? TF(canvas, MSG_QUEUE_WAITING, TN(canvas, state->waiting))
                           : T(canvas, canvas->app->link.state == LINK_OFFLINE ? MSG_QUEUE_UNKNOWN
                                                                               : MSG_QUEUE_NOBODY),
        TF(canvas, MSG_QUEUE_CALLED, queue_number_words(canvas, state->called))};
    return text_join(canvas->arena, canvas->lang, parts, state->called[0].number > 0 ? 2 : 1);
}

static struct button *button_of(const struct canvas *canvas, const char *id, struct action action,
                                const char *label)
{
    struct button *button = arena_alloc(canvas->arena, sizeof *button);
    *button = (struct button){.tap = {.id = id, .action = action, .is_submit = true},
                              .label = label,
                              .kind = BUTTON_FILLED,
                              .size = BUTTON_INLINE};
    return button;
}

/* ---- the queues ---- */

static const char *closed_words(const struct canvas *canvas, const struct queue *queue)
{
    const struct app *app = canvas->app;
    instant at = catalogue_queue_opens(app->setup.catalogue, queue, app->setup.now);
    return at > app->setup.now && !app->setup.has_lost_time
               ? TF(canvas, MSG_QUEUE_FROM,
                    text_moment(canvas->arena, canvas->lang, at, app->setup.now))
               : T(canvas, MSG_QUEUE_CLOSED);
}

/* Those that are open first. during NULL: all. */
static size_t put_queues(const struct canvas *canvas, struct column *column, const char *during)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct row *rows = arena_array(canvas->arena, catalogue->queues_len + 1, sizeof *rows);
    size_t n = 0;
    for (size_t k = 0; k < 2 * catalogue->queues_len; k++) {
        size_t i = k % catalogue->queues_len;
        const struct queue *queue = &catalogue->queues[i];
        if (!is_here(app, queue) || is_open(app, queue) != (k == i) ||
            (during != NULL && !str_equal(queue->during, during))) {
            continue;
        }
        rows[n] =
            (struct row){.icon = queue->icon,
                         .title = canvas_text(canvas, queue->name),
                         .line = k == i ? state_words(canvas, i) : closed_words(canvas, queue)};
        if (k == i) {
            rows[n].button =
                button_of(canvas, arena_printf(canvas->arena, "queue.%s", queue->id),
                          (struct action){ACT_QUEUE, 0, queue->id}, T(canvas, MSG_QUEUE_TAKE));
        }
        n++;
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
    return n;
}

void queues_put_during(const struct canvas *canvas, struct column *column, const char *series)
{
    (void)put_queues(canvas, column, series);
}

static void queue_take(struct app *app, const char *id, struct effects *effects)
{
    const struct queue *queue = catalogue_find_queue(app->setup.catalogue, id);
    struct intent intent = {.kind = OP_QUEUE};
    if (queue != NULL && is_open(app, queue)) {
        str_copy(intent.queue.id, sizeof intent.queue.id, id);
        app_send(app, &intent, effects);
    } else if (app_location(app)->screen != SCREEN_QUEUES) {
        app_go(app, SCREEN_QUEUES, "");
    }
}

static void body_queues(const struct canvas *canvas, struct column *column)
{
    column_title(column, T(canvas, MSG_QUEUE_TAKE), T(canvas, MSG_QUEUE_HINT));
    if (put_queues(canvas, column, NULL) == 0) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_QUEUE_CLOSED), NULL});
    }
}

static void view_queues(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    (void)app;
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.queues", T(canvas, MSG_QUEUE_TAKE), body_queues);
}

bool queue_act(struct app *app, const struct action *action, struct effects *effects)
{
    if (action->kind == ACT_QUEUE) {
        queue_take(app, action->ref, effects);
    }
    return action->kind == ACT_QUEUE;
}

const struct screen screen_queues = {
    .name = "queues", .load = queues_load, .view = view_queues, .act = queue_act};

/* ---- the number ---- */

/* NULL also for who comes back here after something else was sent. */
static const struct queue *queue_taken(const struct app *app)
{
    const struct intent *intent = &app->visit.submission.intent;
    return intent->kind == OP_QUEUE ? catalogue_find_queue(app->setup.catalogue, intent->queue.id)
                                    : NULL;
}

static const char *own_number(const struct canvas *canvas)
{
    const struct submission *submission = &canvas->app->visit.submission;
    struct queue_number own = {.number = submission->answer.verdict.rank};
    str_copy(own.letter, sizeof own.letter, submission->answer.verdict.next);
    str_copy(own.queue, sizeof own.queue, submission->intent.queue.id);
    return queue_number_words(canvas, &own);
}

/* The desk may not know the number, or this kiosk would not hear it called. */
static bool is_cut_off(const struct app *app)
{
    const struct submission *submission = &app->visit.submission;
    return app->link.state == LINK_OFFLINE ||
           (app->link.state != LINK_NONE && !submission->answer.hub_answered);
}

/* A stall at an event has its own people, and without a week the queue's hours are all that is
 * known. */
static bool is_unstaffed(const struct app *app)
{
    const struct queue *queue = queue_taken(app);
    return queue != NULL && queue->during[0] == '\0' && written_is_surely_empty(app);
}

static const char *ahead_words(const struct canvas *canvas)
{
    int32_t ahead = canvas->app->model.ahead;
    if (ahead >= 0 && is_cut_off(canvas->app)) {
        return NULL; /* other terminals give numbers, too */
    }
    if (ahead == 0 && is_unstaffed(canvas->app)) {
        return NULL;
    }
    return ahead < 0    ? T(canvas, MSG_QUEUE_NOW)
           : ahead == 0 ? T(canvas, MSG_QUEUE_NEXT)
                        : TF(canvas, MSG_QUEUE_AHEAD, TN(canvas, ahead));
}

static void load_number(struct app *app)
{
    app->model.ahead =
        app->setup.store ? queue_ahead(app->setup.store, &app->visit.submission.answer.op) : 0;
}

static void body_number(const struct canvas *canvas, struct column *column)
{
    const struct submission *submission = &canvas->app->visit.submission;
    if (!submission_gives_slip(submission)) {
        column_banner(column,
                      &(struct banner){TONE_YELLOW, "info", T(canvas, MSG_QUEUE_NONE), NULL});
        return;
    }
    column_figure(column, &(struct readout){.icon = "ticket",
                                            .label = T(canvas, MSG_QUEUE_YOURS),
                                            .side = ahead_words(canvas),
                                            .value = own_number(canvas),
                                            .type = TYPE_CLOCK});
    if (is_unstaffed(canvas->app)) {
        written_put_desk(canvas, column);
    }
    enum printer_job_state job = slip_state(canvas->app);
    enum msg paper = job == PRINTER_JOB_FAILED || job == PRINTER_JOB_WAITING ? MSG_QUEUE_NO_SLIP
                     : job == PRINTER_JOB_UNCONFIRMED ? MSG_PRINT_UNKNOWN_HINT
                                                      : MSG_QUEUE_SLIP;
    enum msg next = is_cut_off(canvas->app)        ? MSG_QUEUE_TELL_STAFF
                    : is_unstaffed(canvas->app)    ? MSG_QUEUE_TODAY
                    : canvas->app->setup.can_speak ? MSG_QUEUE_LISTEN
                                                   : MSG_QUEUE_WATCH;
    bool is_well = paper == MSG_QUEUE_SLIP && !is_cut_off(canvas->app);
    column_banner(column, &(struct banner){is_well ? TONE_GOOD : TONE_YELLOW, "print",
                                           T(canvas, paper), T(canvas, next)});
}

static void view_number(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    const struct queue *queue = queue_taken(app);
    if (queue == NULL) {
        chrome_gone(canvas, rest);
        return;
    }
    const struct button done = {
        .tap = {.id = "result.done", .action = {ACT_END, VISIT_END_ERRAND, NULL}},
        .label = T(canvas, MSG_NAV_DONE),
        .kind = BUTTON_FILLED};
    chrome_bottom(canvas, &rest, &done, 1);
    chrome_outcome(canvas, rest,
                   &(struct page_hero){.title = canvas_text(canvas, queue->name),
                                       .line = canvas_text(canvas, queue->line),
                                       .icon = queue->icon},
                   "list.number", body_number);
}

static struct awaited *awaited_of(struct app *app, const struct op_id *op)
{
    for (size_t i = 0; i < AWAITED_MAX && i < app->lasting.awaited_n; i++) {
        if (memcmp(&app->lasting.awaited[i].op, op, sizeof *op) == 0) {
            return &app->lasting.awaited[i];
        }
    }
    return NULL;
}

/* The number will be called in the language in which it was taken. */
static void follow_number(struct app *app, struct effects *effects)
{
    const struct submission *submission = &app->visit.submission;
    (void)effects;
    if (app->visit.lang != LANG_ZH && queue_taken(app) && submission_gives_slip(submission) &&
        !awaited_of(app, &submission->answer.op)) {
        app->lasting.awaited[app->lasting.awaited_n++ % AWAITED_MAX] =
            (struct awaited){submission->answer.op, app->visit.lang};
    }
}

static bool is_among(const struct queue_number *call, const struct queue_number *calls)
{
    for (size_t i = 0; i < QUEUE_CALLS_MAX; i++) {
        if (calls[i].called_at == call->called_at && op_id_equal(&calls[i].op, &call->op)) {
            return true;
        }
    }
    return false;
}

/* Returns the earliest call that this kiosk has yet to say, and notes it; NULL if there is none. */
static const struct queue_number *take_unsaid(struct app *app)
{
    struct queue_number said[QUEUE_CALLS_MAX] = {0};
    const struct queue_number *next = NULL;
    for (size_t i = QUEUE_CALLS_MAX; i-- > 0;) {
        const struct queue_number *call = &app->model.called[i];
        if (call->number == 0 || is_among(call, app->lasting.called) ||
            !queue_was_taken_here(app->setup.store, &call->op)) {
            said[i] = *call;
        } else if (next == NULL) {
            said[i] = *call;
            next = call;
        }
    }
    memcpy(app->lasting.called, said, sizeof said);
    return next;
}

/* Every kiosk of the station shows a call, and the one that gave out the number also says it. It
 * waits until it is neither reading aloud nor recording. */
void queue_follow(struct app *app, struct effects *effects)
{
    if (app->model.called[0].number == 0 || app->is_speaking ||
        app->visit.note.state == NOTE_LISTENS || listen_is_busy(app) || app->setup.store == NULL) {
        return;
    }
    const struct queue_number *called = take_unsaid(app);
    if (called == NULL) {
        return;
    }
    const struct awaited *awaited = awaited_of(app, &called->op);
    enum lang lang = awaited ? awaited->lang : LANG_ZH;
    struct arena arena = {0};
    const char *words =
        queue_say_calls(&(struct canvas){.app = app, .arena = &arena, .lang = lang}, called, 1);
    if (words) {
        speak_passing(app, arena_printf(&arena, "%s\n%s\n", words, words), lang, effects);
    }
    arena_fini(&arena);
}

const struct screen screen_number = {
    .name = "number", .load = load_number, .view = view_number, .follow = follow_number};

void queue_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out)
{
    const struct canvas canvas = {.app = app, .arena = arena, .lang = app->visit.lang};
    const struct queue *queue = queue_taken(app);
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    *out = (struct slip_data){
        .station = station ? slip_place_words(arena, canvas.lang, station->name) : NULL,
        .title = queue ? canvas_text(&canvas, queue->name) : T(&canvas, MSG_QUEUE_TAKE),
        .when = {T(&canvas, MSG_QUEUE_YOURS), own_number(&canvas)},
        .remark = is_cut_off(app) ? T(&canvas, MSG_QUEUE_TELL_STAFF) : ahead_words(&canvas),
        .where = {T(&canvas, MSG_FIELD_WHERE),
                  queue ? slip_place_words(arena, canvas.lang, queue->line) : NULL},
        .uses = {is_cut_off(app) ? NULL : T(&canvas, MSG_QUEUE_WATCH), T(&canvas, MSG_QUEUE_TODAY)},
        .printed_at = slip_printed_at(&canvas),
    };
    if (is_unstaffed(app)) {
        struct banner desk = written_tell_desk(&canvas);
        out->warning =
            arena_printf(arena, "%s\n%s", desk.title, desk.line != NULL ? desk.line : "");
    }
}

/* ---- 叫号 ---- */

/* They come below the queues, so that no button moves when a number is called. */
static void put_earlier_calls(const struct canvas *canvas, struct column *column)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    size_t n = 0, all = catalogue->queues_len * QUEUE_CALLS_MAX;
    struct row *rows = arena_array(canvas->arena, all + 1, sizeof *rows);
    for (size_t k = 0; k < all; k++) {
        size_t i = k / QUEUE_CALLS_MAX, nth = k % QUEUE_CALLS_MAX;
        const struct queue_number *number = &canvas->app->model.queues[i].called[nth];
        if (nth > 0 && number->number > 0 && is_here(canvas->app, &catalogue->queues[i])) {
            rows[n++] = (struct row){
                .tap = {.id = arena_printf(canvas->arena, "again.%s.%d", number->queue,
                                           (int)number->number),
                        .action = {ACT_REPRINT, (int64_t)k, NULL}},
                .icon = "speaker",
                .title = TF(canvas, MSG_QUEUE_CALL_AGAIN, queue_number_words(canvas, number))};
        }
    }
    if (n > 0) {
        column_rows(column, rows, n);
    }
}

static void body_calling(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct row *rows = arena_array(canvas->arena, catalogue->queues_len + 1, sizeof *rows);
    size_t n = 0;
    column_title(
        column, T(canvas, MSG_QUEUE_CALL),
        T(canvas, app->link.state == LINK_OFFLINE ? MSG_QUEUE_CALL_OFFLINE : MSG_QUEUE_CALL_HINT));
    for (size_t i = 0; i < catalogue->queues_len; i++) {
        const struct queue *queue = &catalogue->queues[i];
        const struct queue_state *state = &app->model.queues[i];
        bool is_used = state->waiting > 0 || state->called[0].number > 0;
        if (!is_here(app, queue) || (!is_open(app, queue) && !is_used)) {
            continue;
        }
        rows[n] = (struct row){.icon = queue->icon,
                               .title = canvas_text(canvas, queue->name),
                               .line = state_words(canvas, i)};
        if (state->called[0].number > 0) {
            rows[n].tap = (struct tap){.id = arena_printf(canvas->arena, "again.%s", queue->id),
                                       .action = {ACT_REPRINT, (int64_t)i * QUEUE_CALLS_MAX, NULL}};
        }
        if (state->next.number > 0) {
            rows[n].button =
                button_of(canvas, arena_printf(canvas->arena, "next.%s", queue->id),
                          (struct action){ACT_NEXT, (int64_t)i * QUEUE_CALLS_MAX, NULL},
                          TF(canvas, MSG_QUEUE_CALL_ONE, queue_number_words(canvas, &state->next)));
        }
        n++;
    }
    if (n > 0) {
        column_rows(column, rows, n);
    } else {
        column_banner(column,
                      &(struct banner){TONE_BLUE, "info", T(canvas, MSG_QUEUE_CLOSED), NULL});
    }
    work_put_news(canvas, column); /* below: the button stays under the finger */
    put_earlier_calls(canvas, column);
}

static void view_calling(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    (void)app;
    chrome_bottom(canvas, &rest, NULL, 0);
    chrome_column(canvas, rest, "list.calling", T(canvas, MSG_QUEUE_CALL), body_calling);
}

static bool act_calling(struct app *app, const struct action *action, struct effects *effects)
{
    struct intent intent = {.kind = OP_QUEUE_CALL, .is_signed = true};
    if ((action->kind != ACT_NEXT && action->kind != ACT_REPRINT) ||
        (size_t)action->arg / QUEUE_CALLS_MAX >= app->setup.catalogue->queues_len) {
        return false;
    }
    const struct queue_state *state = &app->model.queues[action->arg / QUEUE_CALLS_MAX];
    const struct queue_number *number =
        action->kind == ACT_NEXT ? &state->next : &state->called[action->arg % QUEUE_CALLS_MAX];
    hex_encode(number->op.bytes, sizeof number->op.bytes, intent.work.op);
    str_copy(intent.work.to, sizeof intent.work.to, action->kind == ACT_NEXT ? QUEUE_TO_NEXT : "");
    str_copy(intent.work.by, sizeof intent.work.by, app->visit.staff.clerk.member.id);
    staff_submit(app, &intent, effects);
    return true;
}

const struct screen screen_calling = {
    .name = "calling", .load = queues_load, .view = view_calling, .act = act_calling};
