#include "hub/web/editor/place.h"
#include "hub/form/form.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "features/studio/drafts.h"
#include "hub/web/editor/editor.h"
#include "hub/web/page_studio.h"
#include "hub/web/station.h"

static const char *const page_words[] = {[EDITOR_LIST] = "",
                                         [EDITOR_NEW] = "new",
                                         [EDITOR_COPY] = "copy",
                                         [EDITOR_EDIT] = "edit",
                                         [EDITOR_RETIRE] = "retire"};

const char *place_page_word(enum editor_page page)
{
    return page_words[page];
}

const char *place_find_station(const struct turn *turn)
{
    /* Return the requested station even if it is unknown. The editor then refuses the request,
     * rather than editing another station instead. */
    return turn->station[0] != '\0' ? turn->station : turn_station(turn);
}

bool place_enter_station(struct turn *turn, struct editor_place *out)
{
    *out = (struct editor_place){turn, editing_enter(turn, place_find_station(turn)), .id = ""};
    return out->sitting != nullptr;
}

bool place_enter(struct turn *turn, struct editor_place *out)
{
    const char *path = turn->request->path;
    if (!place_enter_station(turn, out)) {
        return false;
    }
    if (str_equal(path, COUNTER_CONTENT) || str_equal(path, EDITOR_SETTINGS)) {
        studio_show_drafts(out->sitting->studio);
    } else {
        studio_open_draft(out->sitting->studio, path, &(struct thing){"", "", "", ""});
    }
    return true;
}

/* ---- links and headings ---- */

static const char *add_station(const struct editor_place *place, const char *link)
{
    const struct turn *turn = place->turn;
    return turn->member.station[0] == '\0'
               ? arena_printf(turn->arena, "%s?station=%s", link, place->sitting->station)
               : link;
}

const char *place_start(const struct editor_place *place)
{
    return add_station(place, COUNTER_CONTENT);
}

const char *place_link(const struct editor_place *place, enum editor_page page, const char *id)
{
    return add_station(place,
                       arena_printf(place->turn->arena, COUNTER_CONTENT "/%s%s%s%s%s",
                                    content_kind_word(place->kind), page != EDITOR_LIST ? "/" : "",
                                    page_words[page], id[0] != '\0' ? "/" : "", id));
}

const char *place_address(const struct editor_place *place, enum editor_page page, const char *id)
{
    return arena_printf(place->turn->arena, COUNTER_ROOT "%s", place_link(place, page, id));
}

const char *place_edit_address(struct arena *arena, const char *station, enum content_kind kind,
                               const char *id)
{
    return arena_printf(arena, COUNTER_ROOT COUNTER_CONTENT "/%s/%s/%s?station=%s",
                        content_kind_word(kind), page_words[EDITOR_EDIT], id, station);
}

const char *place_review_link(const struct editor_place *place)
{
    return studio_link(place->turn->arena, place->sitting->station, STUDIO_REVIEW) +
           strlen(COUNTER_ROOT);
}

const char *place_kind_title(const struct editor_place *place)
{
    const char *word = content_kind_word(place->kind);
    const char *title = text_word(place->turn->lang, "editor_kind", word);
    return title != nullptr ? title : text_word(place->turn->lang, "file_kind", word);
}

const char *place_say_new(const struct editor_place *place, enum lang lang)
{
    const char *own = text_word(lang, "editor_new", content_kind_word(place->kind));
    return own != nullptr ? own : text_get(lang, MSG_EDITOR_ADD_ONE);
}

void place_begin_head(const struct editor_place *place, struct html *html, const char *up,
                      const char *up_label, const char *title)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station = catalogue_find_station(catalogue, place->sitting->station);
    bool names_station =
        html->station != nullptr && !str_equal(title, text_in(station->name, html->lang));
    html_write(html, "<div class=\"head\"><div class=\"grow text\">%s<h1>%s%s</h1></div>",
               html_some(html, "<a class=\"crumb\" href=\"" COUNTER_ROOT "%s\">%s %s</a>",
                         ENCODED(up), markup_icon_as(html, "back", "i caret"), up_label),
               title,
               names_station ? html_some(html, " <small>%s</small>", station->name) : MARKUP(""));
}

const char *place_find_onward(const struct editor_place *place)
{
    const struct turn *turn = place->turn;
    const char *link = form_take_pasted(turn->request->form, "then", false, turn->arena);
    return str_starts(link, COUNTER_ROOT "/") &&
                   link[strspn(link, "abcdefghijklmnopqrstuvwxyz0123456789-_/?=")] == '\0'
               ? link + strlen(COUNTER_ROOT)
               : nullptr;
}

static enum counter_next leave(const struct editor_place *place, const char *link)
{
    struct turn *turn = place->turn;
    struct sitting *sitting = place->sitting;
    /* Count this edit of the draft, so that a review page that is open in another tab becomes
     * outdated and cannot publish the edit unseen. */
    sitting->steps++;
    sitting->form = hash_text(HASH_BEGIN, turn->request->form);
    (void)str_copy(sitting->shown, sizeof sitting->shown, STUDIO_REVIEW);
    return editing_go_to(turn, sitting, arena_printf(turn->arena, COUNTER_ROOT "%s", link));
}

enum counter_next place_continue_at(const struct editor_place *place, const char *link)
{
    studio_extend_draft(place->sitting->studio,
                        arena_strndup(place->turn->arena, link, strcspn(link, "?")));
    return leave(place, link);
}

enum counter_next place_go_on(const struct editor_place *place, bool is_to_review)
{
    const char *onward = place_find_onward(place);
    if (onward != nullptr) {
        return place_continue_at(place, onward);
    }
    return leave(place, is_to_review
                            ? place_review_link(place)
                            : counter_add_query(place->turn->arena,
                                                place_link(place, EDITOR_LIST, ""), "saved=1"));
}

enum counter_next place_publish(const struct editor_place *place, struct object_sentences known)
{
    struct turn *turn = place->turn;
    const char *body = studio_publish_unless_warned(place->sitting->studio, known, turn->lang);
    if (body == nullptr) {
        return place_go_on(place, true);
    }
    signed_whole(turn, OP_EDIT, body);
    return leave(place, arena_printf(turn->arena, COUNTER_STUDIO "/%s/" STUDIO_AFTER,
                                     place->sitting->station));
}
