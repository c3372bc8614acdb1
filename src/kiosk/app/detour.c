#include "kiosk/app/detour.h"

#include "features/wall/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/screen.h"

/* A request without questions begins with its next step. */
static void go_directly(struct app *app, enum screen_id screen, const char *ref)
{
    const struct request_kind *kind =
        screen == SCREEN_FORM && ref != NULL && app->setup.catalogue != NULL
            ? catalogue_find_request(app->setup.catalogue, ref)
            : NULL;
    if (kind != NULL && kind->fields_len == 0) {
        draft_begin_request(&app->visit.draft, kind);
        card_fill_draft(app);
        screen = contact_is_asked(&kind->contact) ? SCREEN_CONTACT : SCREEN_REVIEW;
    }
    app_go(app, screen, ref);
}

void detour_go(struct app *app, enum screen_id screen, const char *ref)
{
    bool begins_request = screen == SCREEN_REQUEST ||
                          (screen == SCREEN_FORM && app_location(app)->screen == SCREEN_SERVICE);
    const struct wall *wall =
        begins_request && ref != NULL
            ? catalogue_wall_answered_by(app->setup.catalogue, app->setup.station, ref)
            : NULL;
    if (wall == NULL) {
        go_directly(app, screen, ref);
        return;
    }
    app_go(app, SCREEN_PAGE, wall->page);
    app_location_mutable(app)->arg = DETOUR_TO_ANSWER;
}
