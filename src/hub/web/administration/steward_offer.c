#include "hub/web/administration/steward_offer.h"

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/i18n/msg/setup.h"
#include "core/staff/member.h"
#include "features/studio/object_batch.h"
#include "hub/form/form.h"
#include "hub/web/editor/place.h"

static bool is_offered(const struct member *account, const struct grid *grid)
{
    return account->is_active && account->role != MEMBER_GREETER &&
           member_has_grid(account, grid->id) &&
           catalogue_is_for(account->station, grid->station) &&
           !str_equal(grid->steward.zh, grid->written.steward.zh);
}

void steward_offer_put(struct html *html, const struct member *account)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (is_offered(account, grid)) {
            html_form(html, STEWARD_OFFER, "card");
            html_hidden(html, "station", grid->station);
            html_hidden(html, "steward_of", grid->id);
            html_hidden(html, "account", account->id);
            html_write(
                html,
                "<div class=\"body line\"><span class=\"grow text\">%s</span>%s</div></form>\n",
                html_say(html, MSG_NEARBY_NO_STEWARD, grid->name),
                markup_button(html, (struct web_button){
                                        html_say(html, MSG_NEARBY_NAME_STEWARD, account->name),
                                        .classes = "little"}));
        }
    }
}

/* Sets the community worker's name on the area (grid) in the content draft. A predecessor's phone
 * number and hours are removed along with the old name. */
static bool name_steward(const struct editor_place *place, const struct grid *grid,
                         const char *name)
{
    struct studio *studio = place->sitting->studio;
    json_t *after = json_copy((json_t *)objects_content(studio)), *text = json_string(name);
    (void)copy_set(after, &(struct thing){"grid", grid->id, "", "steward"}, text);
    if (!text_is_empty(grid->written.steward)) {
        (void)copy_set(after, &(struct thing){"grid", grid->id, "", "steward_phone"}, nullptr);
        (void)copy_set(after, &(struct thing){"grid", grid->id, "", "steward_hours"}, nullptr);
    }
    bool is_named = json_equal(after, objects_content(studio)) ||
                    objects_put_batch(studio, after, place->turn->lang, place->turn->arena);
    json_decref(text);
    json_decref(after);
    return is_named;
}

enum counter_next steward_offer_take(struct turn *turn)
{
    struct editor_place place;
    struct member account;
    if (!place_enter(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *form = turn->request->form,
               *id = form_take_pasted(form, "steward_of", false, turn->arena);
    bool is_known =
        member_find(turn->store, form_take_pasted(form, "account", false, turn->arena), &account);
    for (size_t i = 0; is_known && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->id, id) && str_equal(grid->station, turn->station) &&
            is_offered(&account, grid) && name_steward(&place, grid, account.name)) {
            return place_go_on(&place, true);
        }
    }
    /* The offer to publish the name no longer applies, so redirect to the editor's list of areas
     * (grids). */
    place.kind = CONTENT_GRID;
    return turn_go(turn, place_link(&place, EDITOR_LIST, ""));
}
