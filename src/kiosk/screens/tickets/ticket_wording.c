#include "kiosk/screens/tickets/ticket_wording.h"

#include "base/str.h"
#include "core/i18n/passed_words.h"
#include "features/wall/content.h"
#include "features/wall/course.h"
#include "kiosk/screens/tickets/ticket_asked.h"

struct request_limit ticket_find_limit(const struct lookup_ticket *ticket)
{
    struct request_limit limit = {.began_at = ticket->view.created_at};
    for (int i = 0; i < ticket->events_n; i++) {
        request_limit_follow(&limit, ticket->events[i].kind, ticket->events[i].at);
        limit.is_posted &= !course_is_removal(ticket->events[i].kind, ticket->events[i].note);
    }
    return limit;
}

const struct request_wording *ticket_find_wording(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct catalogue *catalogue = app->setup.catalogue;
    bool is_known = ticket->kind == TICKET_REQUEST && !ticket->is_state_only;
    return wording_of(catalogue,
                      is_known ? catalogue_find_request(catalogue, ticket->view.programme) : NULL);
}

bool ticket_is_timed(const struct app *app)
{
    return !ticket_find_wording(app)->is_untimed &&
           !ticket_find_limit(&app->visit.lookup.ticket).is_open_ended;
}

struct request_status ticket_find_status(const struct app *app)
{
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct request_status status = ticket->view.status;
    bool is_known = ticket->kind == TICKET_REQUEST && ticket->view.programme[0] != '\0';
    for (size_t i = 0; is_known && i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        status.is_following |=
            str_equal(catalogue_walls(catalogue)[i].follows, ticket->view.programme);
    }
    status.is_unrated |= ticket_find_wording(app)->is_unrated;
    return status;
}

const char *ticket_say(const struct canvas *canvas, enum msg usual)
{
    enum msg own = usual == MSG_TICKET_WITHDRAW || usual == MSG_TICKET_DO_WITHDRAW
                       ? MSG_WALL_UNFOLLOW
                   : usual == MSG_TICKET_SURE_WITHDRAW ? MSG_WALL_UNFOLLOW_SURE
                   : usual == MSG_TICKET_WITHDRAWN     ? MSG_WALL_UNFOLLOWED
                                                       : usual;
    return T(canvas, ticket_find_status(canvas->app).is_following ? own : usual);
}

static enum wording_stage find_stage(const struct app *app, const char *state)
{
    return wording_stage_of(state, ticket_find_limit(&app->visit.lookup.ticket).is_posted);
}

static const char *name_of(const struct canvas *canvas, const struct wording_step *step)
{
    return step != NULL ? canvas_text(canvas, step->name) : NULL;
}

const char *ticket_name_step(const struct canvas *canvas)
{
    struct request_status status = ticket_find_status(canvas->app);
    enum wording_stage stage = find_stage(canvas->app, request_told_word(&status));
    const char *own = name_of(canvas, wording_find(ticket_find_wording(canvas->app), stage));
    return own != NULL ? own : request_say(canvas->lang, &status, TOLD_RESIDENT);
}

const char *ticket_name_event(const struct canvas *canvas, const char *event)
{
    return name_of(canvas, wording_find_event(ticket_find_wording(canvas->app), event));
}

void ticket_put_wording(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct lookup_ticket *ticket = &app->visit.lookup.ticket;
    const char *state = request_told_word(&ticket->view.status);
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
