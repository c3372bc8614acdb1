#include "kiosk/screens/tickets/ticket_wording.h"

#include "base/str.h"
#include "core/domain/passed.h"
#include "features/wall/content.h"
#include "kiosk/screens/tickets/ticket_asked.h"

struct request_limit ticket_find_limit(const struct lookup_ticket *ticket)
{
    struct request_limit limit = {.began_at = ticket->created_at};
    for (int i = 0; i < ticket->events_n; i++) {
        request_limit_follow(&limit, ticket->events[i].kind, ticket->events[i].at);
    }
    return limit;
}

const struct request_wording *ticket_find_wording(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct catalogue *catalogue = app->setup.catalogue;
    bool is_known = ticket->kind == TICKET_REQUEST && !ticket->is_state_only;
    return wording_of(catalogue,
                      is_known ? catalogue_find_request(catalogue, ticket->programme) : NULL);
}

bool ticket_is_timed(const struct app *app)
{
    return !ticket_find_wording(app)->is_untimed &&
           !ticket_find_limit(&app->visit.lookup.ticket).is_open_ended;
}

static bool is_following(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct catalogue *catalogue = app->setup.catalogue;
    bool is_known = ticket->kind == TICKET_REQUEST && ticket->programme[0] != '\0';
    for (size_t i = 0; is_known && i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        if (str_equal(catalogue_walls(catalogue)[i].follows, ticket->programme)) {
            return true;
        }
    }
    return is_known && request_is_following(ticket->created_at, ticket->due_at, ticket->closed_at);
}

enum request_state ticket_state_for(const struct app *app, enum request_state state,
                                    enum op_kind kind)
{
    return is_following(app) && !request_is_open(state)
               ? request_following_state_for(state, kind)
               : passed_state_for(state, app->visit.lookup.ticket.passed, kind);
}

const char *ticket_say(const struct canvas *canvas, enum msg usual)
{
    enum msg own = usual == MSG_TICKET_WITHDRAW || usual == MSG_TICKET_DO_WITHDRAW
                       ? MSG_WALL_UNFOLLOW
                   : usual == MSG_TICKET_SURE_WITHDRAW ? MSG_WALL_UNFOLLOW_SURE
                   : usual == MSG_TICKET_WITHDRAWN     ? MSG_WALL_UNFOLLOWED
                                                       : usual;
    return T(canvas, is_following(canvas->app) ? own : usual);
}

static enum wording_stage find_stage(const struct app *app, const char *state)
{
    return wording_stage_of(state, ticket_find_limit(&app->visit.lookup.ticket).is_posted);
}

static const char *name_of(const struct canvas *canvas, const struct wording_step *step)
{
    return step != NULL ? canvas_text(canvas, step->name) : NULL;
}

const char *ticket_name_step(const struct canvas *canvas, const char *state)
{
    const struct app *app = canvas->app;
    if (request_state_of(state) == REQUEST_WITHDRAWN && is_following(app)) {
        return T(canvas, MSG_WALL_UNFOLLOWED);
    }
    const char *own =
        name_of(canvas, wording_find(ticket_find_wording(app), find_stage(app, state)));
    if (own != NULL || request_state_of(state) != REQUEST_DONE) {
        return own;
    }
    /* The usual name says that a confirmation is awaited. */
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct request_kind *kind =
        catalogue_find_request(catalogue, app->visit.lookup.ticket.programme);
    return is_following(app)                         ? T(canvas, MSG_WALL_FOLLOWING)
           : wording_of(catalogue, kind)->is_unrated ? T(canvas, MSG_PHONES_STEP_DONE)
                                                     : NULL;
}

const char *ticket_name_event(const struct canvas *canvas, const char *event)
{
    return name_of(canvas, wording_find_event(ticket_find_wording(canvas->app), event));
}

void ticket_put_wording(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const char *state = passed_told_state(ticket->state, ticket->passed, ticket->is_referred);
    const struct wording_step *step =
        wording_find(ticket_find_wording(app), find_stage(app, state));
    const char *about = asked_find_posting(canvas, ticket->shown);
    const char *line =
        step != NULL && !text_is_empty(step->line) ? canvas_text(canvas, step->line) : NULL;
    if (about != NULL || line != NULL) {
        column_banner(column,
                      &(struct banner){TONE_BLUE, about != NULL ? "board" : "info",
                                       about != NULL ? about : line, about != NULL ? line : NULL});
    }
}

size_t ticket_list_steps_ahead(const struct canvas *canvas, struct moment *out)
{
    const struct app *app = canvas->app;
    const struct request_wording *wording = ticket_find_wording(app);
    size_t n = 0;
    if (wording_find(wording, WORDING_DONE) == NULL) {
        return 0;
    }
    enum wording_stage now = find_stage(app, app->visit.lookup.ticket.state);
    for (int stage = now == WORDING_STAGES ? WORDING_TAKEN : (int)now + 1; stage <= WORDING_DONE;
         stage++) {
        const char *name = name_of(canvas, wording_find(wording, (enum wording_stage)stage));
        if (name != NULL) {
            out[n++] = (struct moment){
                .when = T(canvas, MSG_WALL_NOT_YET), .title = name, .state = MOMENT_NEXT};
        }
    }
    return n;
}
