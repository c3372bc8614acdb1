/* Asks the manager which card on the public roster belongs to a warden (楼栋长). Names can be
 * alike, so no card is preselected. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/store/body.h"
#include "features/posts/pages.h"
#include "features/roster/pages.h"
#include "features/wardens/link.h"

#define NO_CARD "none"
#define HAS_LEFT "left"

/* Lists the roster cards to choose from, those of the warden's own building first. Cards of staff
 * and of other wardens are left out. */
static size_t list_cards(const struct roster_view *view, struct warden_links wardens,
                         const struct warden_link *link, struct ledger_option *out)
{
    size_t n = 0;
    for (int is_near = 1; is_near >= 0; is_near--) {
        for (size_t i = 0; i < view->people.n; i++) {
            const struct roster_card *card = &view->people.at[i];
            const struct warden_link *owner = warden_find_by_card(wardens, card->id);
            bool is_of_building = link->estate[0] != '\0' &&
                                  str_equal(row_text(card->notes, "estate"), link->estate) &&
                                  row_int(card->notes, "building") == link->building;
            if (is_of_building == is_near && row_text(card->notes, "member")[0] == '\0' &&
                (owner == nullptr || owner == link || !owner->account.is_active)) {
                const char *post = row_text(card->notes, "post");
                out[n++] = (struct ledger_option){
                    .id = arena_strdup(view->call->arena, card->id),
                    .label = LP(view->call, "%s · %s · %s", roster_name(view, card),
                                roster_term_name(view, view->roster->posts, post),
                                roster_place_name(view, card->notes))};
            }
        }
    }
    return n;
}

static const char *find_stored_answer(const struct warden_link *link)
{
    if (!link->is_answered) {
        return nullptr;
    }
    if (link->has_left) {
        return HAS_LEFT;
    }
    return link->card[0] != '\0' ? link->card : NO_CARD;
}

static void put_form(const struct roster_view *view, struct warden_links wardens,
                     const struct warden_link *link)
{
    struct ledger_call *call = view->call;
    struct ledger_option *options = arena_array(call->arena, view->people.n + 2, sizeof *options);
    size_t n = list_cards(view, wardens, link, options);
    options[n++] = (struct ledger_option){.id = NO_CARD, .label = say(call, MSG_POSTS_LINK_NONE)};
    options[n++] = (struct ledger_option){.id = HAS_LEFT, .label = say(call, MSG_POSTS_LINK_LEFT)};
    const char *stored = find_stored_answer(link);
    ledger_form(call, MSG_POSTS_LINK, call->page.path);
    const char *card = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = "card",
                                    .label = say(call, MSG_POSTS_LINK_WHICH, link->account.name),
                                    .hint = say(call, MSG_POSTS_LINK_HINT),
                                    .stored = stored,
                                    .width = 4,
                                    .options = options,
                                    .options_len = n});
    json_t *body = json_pack("{ss}", "member", link->account.id);
    if (str_equal(card, HAS_LEFT)) {
        json_object_set_new(body, "left", json_true());
    } else if (!str_equal(card, NO_CARD)) {
        json_object_set_new(body, "card", json_string(card));
    }
    ledger_submit(call, "posts.save", say(call, MSG_ROSTER_SAVE),
                  roster_deed(view, OP_WARDEN_LINK, body, "posts", MSG_POSTS_LINKED));
}

bool posts_show_link(struct ledger_call *call)
{
    struct warden_links wardens = warden_list_links(call->store, call->arena);
    struct roster_view view = {.call = call,
                               .roster = catalogue_find_roster(call->catalogue, call->station)};
    for (const struct warden_link *link = wardens.all; link < wardens.all + wardens.n; link++) {
        if (view.roster != nullptr && str_equal(link->account.id, call->args[1]) &&
            link->account.is_active && str_equal(link->account.station, call->station)) {
            ledger_title(call, say(call, MSG_POSTS_LINK),
                         link->estate[0] == '\0'
                             ? nullptr
                             : people_building_words(call->catalogue, call->lang, link->estate,
                                                     link->building, call->arena));
            call->page.up = "posts";
            view.people = roster_people_read(call->store, call->station, call->arena);
            put_form(&view, wardens, link);
            roster_people_fini(&view.people);
            return true;
        }
    }
    return false;
}
