#include "kiosk/app/detour.h"

#include "base/str.h"
#include "features/teams/content.h"
#include "features/wall/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/screen.h"
#include "service/intent/by_service.h"

/* Opens the screen. A request form without questions goes straight to its next step. */
static void go_directly(struct app *app, enum screen_id screen, const char *ref)
{
    const struct request_kind *kind =
        screen == SCREEN_FORM && ref != nullptr && app->setup.catalogue != nullptr
            ? catalogue_find_request(app->setup.catalogue, ref)
            : nullptr;
    if (kind != nullptr && kind->fields_len == 0) {
        draft_begin_request(&app->visit.draft, kind);
        by_service_note(&app->visit.draft, app->setup.catalogue, app->setup.station,
                        app_location(app)->screen == SCREEN_SERVICE ? app_location(app)->ref : "");
        card_fill_draft(app);
        screen = contact_is_asked(&kind->contact) ? SCREEN_CONTACT : SCREEN_REVIEW;
    }
    app_go(app, screen, ref);
}

/* Returns whether the request's opening page has something to read before the form. Who may apply
 * (`whom`) does not count for a report that others can join, because anybody may make one. */
static bool needs_opening(const struct catalogue *catalogue, const struct request_kind *kind)
{
    const struct facts *facts = &kind->facts;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OCCASION); i++) {
        if (str_equal(catalogue_occasions(catalogue)[i].request, kind->id)) {
            return true;
        }
    }
    return !text_is_empty(facts->cost) || !text_is_empty(facts->bring) ||
           !text_is_empty(facts->not_done) || !text_is_empty(facts->where) ||
           (!text_is_empty(facts->whom) && !kind->is_joinable) || kind->is_confidential ||
           kind->answer_hours > 0 || kind->fields_len == 0;
}

enum screen_id detour_skip_opening(const struct app *app, enum screen_id screen, const char *ref)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct request_kind *kind =
        screen == SCREEN_REQUEST && ref != nullptr
            ? catalogue_find_offered(catalogue, ref, app->setup.station)
            : nullptr;
    return kind != nullptr && !needs_opening(catalogue, kind) ? SCREEN_FORM : screen;
}

void detour_go(struct app *app, enum screen_id screen, const char *ref)
{
    bool begins_request = screen == SCREEN_REQUEST ||
                          (screen == SCREEN_FORM && app_location(app)->screen == SCREEN_SERVICE);
    const struct wall *wall =
        begins_request && ref != nullptr
            ? catalogue_wall_answered_by(app->setup.catalogue, app->setup.station, ref)
            : nullptr;
    if (wall == nullptr) {
        go_directly(app, detour_skip_opening(app, screen, ref), ref);
        return;
    }
    app_go(app, SCREEN_PAGE, wall->page);
    app_location_mutable(app)->arg = DETOUR_TO_ANSWER;
}
