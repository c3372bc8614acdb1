#include "kiosk/app/promise.h"

#include "base/str.h"
#include "core/content/catalogue/promise_words.h"
#include "core/domain/request.h"
#include "features/escalation/promise.h"
#include "features/escalation/reach.h"
#include "kiosk/app/screen.h"
#include "service/describe/time_limit.h"

void promise_load(struct app *app)
{
    app->model.can_reach_staff =
        app->link.state == LINK_ONLINE &&
        reach_is_possible(app->setup.store, app->setup.station, app->setup.now);
}

struct offer_news promise_read_news(const struct app *app)
{
    return (struct offer_news){.amenities = app->model.boards.amenities,
                               .is_offline = app->link.state == LINK_OFFLINE,
                               .can_reach_staff = app->model.can_reach_staff,
                               .has_other_station = app->model.lending.has_other_station};
}

bool promise_holds(const struct app *app, const struct urgency *urgency)
{
    const struct app_setup *setup = &app->setup;
    const struct offer_news news = promise_read_news(app);
    const struct describer by = {.catalogue = setup->catalogue,
                                 .station =
                                     catalogue_find_station(setup->catalogue, setup->station),
                                 .now = setup->now,
                                 .has_lost_time = setup->has_lost_time};
    return by.station != nullptr && time_limit_holds(&by, &news, urgency);
}

bool promise_holds_for_kind(const struct app *app, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        if (!promise_holds(app, &kind->urgencies[i])) {
            return false;
        }
    }
    return true;
}

/* Returns the station whose hours apply to the promise, or NULL for another station's ticket,
 * because a kiosk has no content of other stations. */
static const struct station *find_promiser(const struct app *app)
{
    return app_location(app)->screen == SCREEN_TICKET && app->visit.lookup.home.is_elsewhere
               ? nullptr
               : catalogue_find_station(app->setup.catalogue, app->setup.station);
}

const char *promise_say(const struct app *app, const struct urgency *urgency, enum lang lang,
                        struct arena *arena)
{
    instant filed_at =
        app_location(app)->screen == SCREEN_TICKET ? app->visit.lookup.ticket.view.created_at : 0;
    return promise_words_say(find_promiser(app), urgency, filed_at != 0 ? filed_at : app->setup.now,
                             lang, arena);
}

const char *promise_fit(const struct app *app, const char *text, struct arena *arena)
{
    return promise_words_fit(find_promiser(app), text, app->setup.now, arena);
}

static bool is_unreached(const struct app *app, const struct untaken_request *request)
{
    return app->setup.store != nullptr &&
           promise_find_unreached(app->setup.store, app->setup.catalogue, request,
                                  app->setup.now) != nullptr;
}

void promise_check_ticket(const struct app *app, struct lookup_ticket *ticket)
{
    struct untaken_request request = {.number = ticket->number,
                                      .since = ticket->view.waits_since,
                                      .due_at = ticket->view.due_at,
                                      .kind = ticket->view.programme};
    ticket->is_unreached = ticket->kind == TICKET_REQUEST &&
                           str_equal(ticket->state, request_state_word(REQUEST_FILED)) &&
                           is_unreached(app, &request);
}

void promise_check_submission(struct app *app)
{
    struct submission *submission = &app->visit.submission;
    const struct intent_answer *answer = &submission->answer;
    if (submission->is_recalled || submission->intent.kind != OP_FILE) {
        return;
    }
    struct untaken_request request = {answer->ticket, submission->answered_at,
                                      answer->verdict.due_at, submission->intent.file.request};
    submission->is_unreached =
        answer->status == OK && answer->hub_answered && is_unreached(app, &request);
}
