#include "kiosk/app/own_lookup.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"

constexpr int AGAIN_AFTER_MS = MINUTE_S * 1000;

bool own_lookup_is_set_up(const struct app *app)
{
    return app->model.outsiders.sends_codes && app->link.state != LINK_NONE;
}

void own_lookup_load(struct app *app)
{
    if (app->setup.store != nullptr) {
        app->model.outsiders =
            outsiders_read(app->setup.store, app->setup.station, &app->model.arena);
    }
}

enum own_ask own_lookup_purpose(const struct app *app)
{
    return str_equal(app_location(app)->ref, own_ask_word(OWN_ASK_CARD)) ? OWN_ASK_CARD
                                                                         : OWN_ASK_BOOKINGS;
}

void own_lookup_ask(struct app *app, enum own_ask ask, struct effects *effects)
{
    struct lookup *lookup = &app->visit.lookup;
    struct own_lookup *own = &lookup->own;
    SCOPED_BUF question = {};
    if (own->ask_id != 0 || app->link.state != LINK_ONLINE || app->setup.store == nullptr) {
        return;
    }
    if (ask == OWN_ASK_ANOTHER_CODE && app->setup.at_ms - own->sent_ms < AGAIN_AFTER_MS) {
        own->trouble = OWN_TOO_SOON;
        return;
    }
    if (ask == OWN_ASK_CODE || ask == OWN_ASK_ANOTHER_CODE) {
        wipe_memory(own->typed.code, sizeof own->typed.code);
    }
    own->trouble = OWN_NO_ANSWER;
    if (own_question_put(app->setup.store, ask, &own->typed, app->visit.rider.card, &question) &&
        str_copy(lookup->question, sizeof lookup->question, question.data)) {
        own->trouble = OWN_FINE;
        own->asked = ask;
        own->ask_id = app_number(app);
        effects_add(effects, &(struct effect){
                                 .kind = EFFECT_ASK, .arg = own->ask_id, .text = lookup->question});
    }
}

static void take_dates(struct own_lookup *own, const json_t *answer)
{
    const json_t *rows = json_object_get(answer, "bookings");
    own->dates_n = own->opened = 0;
    own->more = (int)row_int(answer, "more");
    for (size_t i = 0; i < json_array_size(rows) && i < OWN_BOOKINGS_MAX; i++) {
        const json_t *row = json_array_get(rows, i);
        struct own_date *date = &own->dates[own->dates_n++];
        *date = (struct own_date){.starts_at = row_int(row, "starts_at"),
                                  .ends_at = row_int(row, "ends_at"),
                                  .turn_at = row_int(row, "turn_at")};
        (void)str_copy(date->ticket, sizeof date->ticket, row_text(row, "ticket"));
        (void)str_copy(date->session, sizeof date->session, row_text(row, "session"));
        (void)str_copy(date->lead, sizeof date->lead, row_text(row, "lead"));
        (void)str_copy(date->state, sizeof date->state, row_text(row, "state"));
        lookup_take_title(row, &date->title);
    }
}

static void take_requests(struct own_lookup *own, const json_t *rows)
{
    own->requests_n = 0;
    for (size_t i = 0; i < json_array_size(rows) && i < OWN_REQUESTS_MAX; i++) {
        const json_t *row = json_array_get(rows, i);
        struct own_request *request = &own->requests[own->requests_n++];
        request->status = request_status_parse(row);
        lookup_take_title(json_object_get(row, "title"), &request->title);
    }
    own->more += (int)json_array_size(rows) - own->requests_n;
}

static enum own_trouble trouble_of(const char *refused)
{
    if (str_equal(refused, "cannot_send")) {
        return OWN_CANNOT_SEND;
    }
    if (str_equal(refused, "too_often")) {
        return OWN_TOO_OFTEN;
    }
    if (str_equal(refused, "wrong_code")) {
        return OWN_WRONG;
    }
    if (str_equal(refused, "other_number")) {
        return OWN_OTHER_NUMBER;
    }
    return OWN_NO_ANSWER;
}

/* Shows the result, and removes the phone number and code screens from the history so that Back
 * skips them. */
static void show_result(struct app *app, enum screen_id screen)
{
    app_forget(app, SCREEN_OWN_CODE);
    app_forget(app, SCREEN_OWN_PHONE);
    app_forget(app, screen);
    app_go(app, screen, "");
}

static void take_answer(struct app *app, const json_t *answer)
{
    struct own_lookup *own = &app->visit.lookup.own;
    if (json_is_true(json_object_get(answer, "sent"))) {
        own->sent_ms = app->setup.at_ms;
        if (own->asked == OWN_ASK_CODE) {
            app_go(app, SCREEN_OWN_CODE, own_ask_word(own_lookup_purpose(app)));
        }
    } else if (json_is_array(json_object_get(answer, "bookings"))) {
        take_dates(own, answer);
        take_requests(own, json_object_get(answer, "requests"));
        wipe_memory(&own->typed, sizeof own->typed);
        show_result(app, SCREEN_OWN_LIST);
    } else if (json_is_true(json_object_get(answer, "confirmed"))) {
        wipe_memory(&own->typed, sizeof own->typed);
        show_result(app, SCREEN_REPORTS);
    } else {
        own->trouble = trouble_of(row_text(answer, "refused"));
        own->wait_s = (int)row_int(answer, "wait_s");
        if (own->trouble == OWN_WRONG) {
            wipe_memory(own->typed.code, sizeof own->typed.code);
        }
    }
}

bool own_lookup_answered(struct app *app, const struct event *event)
{
    struct own_lookup *own = &app->visit.lookup.own;
    if (own->ask_id == 0 || event->ask_id != own->ask_id) {
        return false;
    }
    own->ask_id = 0;
    app->is_stale = true;
    /* Drop the hub's response if the visitor has left the screen that asked for it. */
    if (app_location(app)->screen ==
        (own->asked == OWN_ASK_CODE ? SCREEN_OWN_PHONE : SCREEN_OWN_CODE)) {
        json_auto_t *answer = json_loads(event->text, JSON_REJECT_DUPLICATES, nullptr);
        take_answer(app, answer);
    }
    return true;
}
