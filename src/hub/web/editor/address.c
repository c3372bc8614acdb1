/* Finds the content editor's page for a URL, and checks that the staff member may open it. */
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/drafts.h"
#include "features/studio/object_batch.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/place.h"

constexpr int FORBIDDEN = 403;
constexpr int NOT_FOUND = 404;

static const char *next_step(const char **at, struct arena *arena)
{
    const char *step = *at;
    size_t len = strcspn(step, "/");
    *at += len + (step[len] == '/');
    return arena_strndup(arena, step, len);
}

static bool parse(struct editor_place *place)
{
    struct turn *turn = place->turn;
    const char *at = turn->rest;
    place->kind = thing_kind(&(struct thing){.kind = next_step(&at, turn->arena)});
    const char *word = next_step(&at, turn->arena);
    while (place->page < EDITOR_RETIRE && !str_equal(place_page_word(place->page), word)) {
        place->page++;
    }
    place->id = at;
    bool is_errand = place->kind == CONTENT_PAGE && place->page == EDITOR_NEW &&
                     str_equal(at, EDITOR_NEW_ERRAND);
    bool is_for_service = place->kind == CONTENT_REQUEST && place->page == EDITOR_NEW &&
                          str_starts(at, EDITOR_NEW_FOR_SERVICE) &&
                          id_is_valid(at + strlen(EDITOR_NEW_FOR_SERVICE));
    return place->kind < CONTENT_KIND_COUNT && str_equal(place_page_word(place->page), word) &&
           (place->page > EDITOR_NEW ? id_is_valid(at)
                                     : at[0] == '\0' || is_errand || is_for_service);
}

static bool is_allowed(const struct editor_place *place)
{
    const struct studio *studio = place->sitting->studio;
    switch (place->page) {
    case EDITOR_LIST:
        break;
    case EDITOR_NEW:
    case EDITOR_COPY:
        return objects_may_create(studio, place->kind);
    case EDITOR_EDIT:
        return place->is_found ? place->entry.may_edit : objects_may_create(studio, place->kind);
    case EDITOR_RETIRE:
        return !place->is_found || place->entry.may_retire;
    }
    return true;
}

/* Points `place` at the form for the station's look (its colours and logo). A station has at most
 * one look, so every editor URL of that kind leads to the same form. */
static void aim_at_look(struct editor_place *place)
{
    struct turn *turn = place->turn;
    const struct object_entry *all = nullptr;
    bool has_one =
        objects_list(place->sitting->studio, CONTENT_LOOK, turn->lang, turn->arena, &all) > 0;
    place->page = has_one ? EDITOR_EDIT : EDITOR_NEW;
    place->id = has_one ? all[0].id : "";
}

static void open_draft(const struct editor_place *place)
{
    const struct turn *turn = place->turn;
    struct studio *studio = place->sitting->studio;
    const char *form = turn->request->form, *kind = content_kind_word(place->kind);
    const char *address = arena_printf(turn->arena, COUNTER_CONTENT "/%s", turn->rest);
    bool is_new = place->page == EDITOR_NEW ||
                  (place->page == EDITOR_COPY &&
                   copy_object(objects_published_content(studio), kind, place->id) != nullptr);
    if (place->kind == CONTENT_LOOK) {
        studio_open_draft(studio, kind, &(struct thing){"", "", "", ""});
    } else if (place->page == EDITOR_LIST) {
        studio_show_drafts(studio);
    } else if (is_new && form != nullptr && hash_text(HASH_BEGIN, form) == place->sitting->form) {
        studio_open_last_draft(studio); /* A double click has sent the form twice. */
    } else {
        studio_open_draft(studio, address,
                          is_new ? nullptr : &(struct thing){kind, place->id, "", ""});
    }
}

void editor_open_object(struct editor_place *place)
{
    const struct turn *turn = place->turn;
    open_draft(place);
    if (place->kind == CONTENT_LOOK && place->page != EDITOR_RETIRE) {
        aim_at_look(place);
    }
    place->is_found =
        place->id[0] != '\0' && objects_find(place->sitting->studio, place->kind, place->id,
                                             turn->lang, turn->arena, &place->entry);
}

/* Resolves the editor URL to a station, a kind of content and an object. If that fails or is not
 * allowed, sets an error response and returns false. */
static bool find(struct turn *turn, struct editor_place *place)
{
    /* Keep the form's autosaved draft for now. It is discarded only once the edited object is
     * saved. */
    turn->job->uses_kept = false;
    if (!place_enter_station(turn, place)) {
        return false;
    }
    if (!parse(place)) {
        counter_refuse(turn, NOT_FOUND, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    if (place->kind == CONTENT_NOTICE && place->page == EDITOR_LIST) {
        /* Notices have no list page. Show the form for a new notice instead, which has the current
         * notices above it. */
        place->page = EDITOR_NEW;
    }
    editor_open_object(place);
    if (!objects_may_edit(place->sitting->studio, place->kind) || !is_allowed(place)) {
        counter_refuse(turn, FORBIDDEN,
                       place->is_found && place->entry.is_shared ? MSG_EDITOR_SHARED_NOT_YOURS
                                                                 : MSG_EDITOR_NOT_YOURS);
        return false;
    }
    return true;
}

enum counter_next editor_show(struct turn *turn)
{
    struct editor_place place;
    if (!find(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    switch (place.page) {
    case EDITOR_LIST:
        return editor_show_list(&place);
    case EDITOR_RETIRE:
        return editor_show_retire(&place);
    default:
        return editor_show_form(&place);
    }
}

enum counter_next editor_take(struct turn *turn)
{
    struct editor_place place;
    if (!find(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    switch (place.page) {
    case EDITOR_LIST:
        return turn_go(turn, place_link(&place, EDITOR_LIST, ""));
    case EDITOR_RETIRE:
        return editor_take_retire(&place);
    default:
        return editor_take_form(&place);
    }
}

enum counter_next editor_follow(struct turn *turn)
{
    struct editor_place place;
    return find(turn, &place) ? editor_follow_form(&place) : COUNTER_ANSWERS;
}
