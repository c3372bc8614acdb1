/* Lists the services, events and forms that staff can tick for a group tile. A kiosk's page has
 * room for only a few, so its first tab shows those that the group's name suggests. */
#include "features/studio/group_choices.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/namesakes.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"

#define X(name, word) word,
static const char *const tabs[] = {GROUP_TAB_LIKELY, GROUP_KIND_LIST(X)};
#undef X
enum { TABS = sizeof tabs / sizeof tabs[0] };

size_t group_find_held(const json_t *holds, const char *kind, const char *id)
{
    size_t at = 0;
    while (at < json_array_size(holds) &&
           !str_equal(json_word(json_array_get(holds, at), kind), id)) {
        at++;
    }
    return at;
}

static bool is_held(const json_t *tile, const struct groupable *thing)
{
    const json_t *holds = json_object_get(tile, KEY_HOLDS);
    return group_find_held(holds, content_kind_word(thing->kind), thing->id) <
           json_array_size(holds);
}

/* Returns the category whose name shares the most Chinese characters with the group's, or NULL. */
static const struct category *find_similar(const struct catalogue *catalogue, const json_t *answers)
{
    const char *name = json_text(json_object_get(answers, "name"), LANG_ZH);
    const struct category *best = nullptr;
    size_t len = strlen(name), most = 0;
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        size_t shared = 0;
        for (size_t at = 0, bytes = 0; at < len; at += bytes) {
            char letter[5] = "";
            (void)utf8_next(name + at, len - at, &bytes);
            memcpy(letter, name + at, bytes);
            shared += bytes > 1 && strstr(catalogue->categories[i].name.zh, letter) != nullptr;
        }
        if (shared > most) {
            most = shared;
            best = &catalogue->categories[i];
        }
    }
    return best;
}

struct candidate {
    const struct groupable *thing;
    bool is_likely, has_namesake;
};

struct candidates {
    const struct catalogue *catalogue;
    const json_t *answers;
    struct candidate *all;
    size_t n;
};

static struct candidates list_candidates(const struct maker *maker,
                                         const struct catalogue *catalogue, const json_t *answers)
{
    const struct studio *studio = maker->studio;
    const json_t *tile = copy_holder(studio->copy, &maker->place.thing);
    const struct category *similar = find_similar(catalogue, answers);
    const struct category *namesake = groups_find_namesake(catalogue, similar);
    struct candidates list = {
        catalogue, answers, arena_array(maker->arena, catalogue->groupables_len, sizeof *list.all),
        0};
    size_t n = catalogue->groupables_len;
    const struct groupable **offered = arena_array(maker->arena, n + 1, sizeof(void *));
    for (size_t i = 0; i < n; i++) {
        const struct groupable *thing = &catalogue->groupables[i];
        offered[i] =
            groups_is_offered(catalogue, thing, studio->station, studio->now) ? thing : nullptr;
    }
    const bool *is_paired = namesakes_pair(catalogue, studio->station, offered, n, maker->arena);
    for (size_t i = 0; i < n; i++) {
        const struct groupable *thing = &catalogue->groupables[i];
        if (!is_held(answers, thing) && !is_held(tile, thing) &&
            (offered[i] == nullptr || (is_paired[i] && thing->kind != CONTENT_SERVICE))) {
            continue;
        }
        struct candidate one = {
            thing, .is_likely = is_held(tile, thing) ||
                                (similar != nullptr && groups_is_in(thing, similar->id)) ||
                                (namesake != nullptr && groups_is_in(thing, namesake->id))};
        for (size_t k = 0; k < list.n; k++) {
            if (str_equal(text_in(list.all[k].thing->name, maker->lang),
                          text_in(thing->name, maker->lang))) {
                one.has_namesake = list.all[k].has_namesake = true;
            }
        }
        list.all[list.n++] = one;
    }
    return list;
}

static bool is_on_tab(const struct candidate *one, const char *tab)
{
    return str_equal(tab, GROUP_TAB_LIKELY) ? one->is_likely
                                            : str_equal(tab, content_kind_word(one->thing->kind));
}

static bool has_tab(const struct candidates *list, const char *tab)
{
    for (size_t i = 0; i < list->n; i++) {
        if (is_on_tab(&list->all[i], tab)) {
            return true;
        }
    }
    return false;
}

static const char *tell_apart(struct maker *maker, const struct catalogue *catalogue,
                              const struct groupable *thing)
{
    const struct studio *studio = maker->studio;
    instant start = thing->kind == CONTENT_SERIES
                        ? namesakes_find_start(catalogue, studio->station, thing->id, studio->now)
                        : 0;
    return start != 0 ? text_moment(maker->arena, maker->lang, start, studio->now)
                      : maker_keep(maker, text_in(thing->line, maker->lang));
}

static void put_ticks(struct maker *maker, const struct candidates *list, const char *tab,
                      struct studio_deed deed)
{
    for (const struct candidate *one = list->all; one < list->all + list->n; one++) {
        if (!is_on_tab(one, tab)) {
            continue;
        }
        deed.thing = (struct thing){content_kind_word(one->thing->kind), one->thing->id, "", ""};
        const char *id = FORMAT(maker, "%s.%s", deed.thing.kind, deed.thing.id);
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_CHOICE,
                      .state = is_held(list->answers, one->thing) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                      .id = id,
                      .tick = id,
                      .label = maker_keep(maker, text_in(one->thing->name, maker->lang)),
                      .line = one->has_namesake ? tell_apart(maker, list->catalogue, one->thing)
                                                : nullptr,
                      .deed = deed.run != nullptr ? maker_keep_deed(maker, deed) : nullptr});
    }
}

void group_put_all(struct maker *maker, const struct catalogue *catalogue, const json_t *answers)
{
    const struct candidates list = list_candidates(maker, catalogue, answers);
    for (size_t i = 1; i < TABS; i++) {
        if (has_tab(&list, tabs[i])) {
            maker_put_heading(maker, text_word(maker->lang, "offer_group", tabs[i]));
            put_ticks(maker, &list, tabs[i], (struct studio_deed){});
        }
    }
}

void group_put_tab(struct maker *maker, const json_t *answers, struct studio_deed deed)
{
    const struct candidates list = list_candidates(maker, &maker->studio->catalogue, answers);
    const char *shown = maker->place.more;
    for (size_t i = 0; i < TABS; i++) {
        shown = has_tab(&list, shown) ? shown : tabs[i];
        if (has_tab(&list, tabs[i])) {
            maker_put(maker,
                      (struct outline_part){
                          .kind = OUTLINE_TAB,
                          .state = str_equal(shown, tabs[i]) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                          .id = FORMAT(maker, "group.%s", tabs[i]),
                          .label = text_word(maker->lang, "offer_group", tabs[i]),
                          .go = path_make(maker->arena, "group", &maker->place.thing, tabs[i])});
        }
    }
    put_ticks(maker, &list, shown, deed);
}

static bool has_icon(const json_t *menu, const char *icon)
{
    const json_t *tiles = json_object_get(menu, KEY_ORDER);
    for (size_t i = 0; i < json_array_size(tiles); i++) {
        if (str_equal(json_word(json_array_get(tiles, i), "icon"), icon)) {
            return true;
        }
    }
    return false;
}

const char *group_choose_icon(const struct catalogue *catalogue, const json_t *menu,
                              const json_t *answers)
{
    const struct category *similar = find_similar(catalogue, answers);
    const char *icon = nullptr;
    for (size_t i = 0; i < catalogue->groupables_len; i++) {
        const struct groupable *thing = &catalogue->groupables[i];
        if (!is_held(answers, thing)) {
            continue;
        }
        if (similar != nullptr && groups_is_in(thing, similar->id) &&
            !has_icon(menu, similar->icon)) {
            return similar->icon;
        }
        icon = icon == nullptr && !has_icon(menu, thing->icon) ? thing->icon : icon;
    }
    return icon != nullptr ? icon : "star";
}

void group_put_link(struct maker *maker)
{
    const struct thing menu = {maker->place.thing.kind, maker->place.thing.id, "", ""};
    maker_put(maker, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = "compose",
                                           .icon = "plus",
                                           .label = say(maker, MSG_GROUP_NEW),
                                           .line = say(maker, MSG_GROUP_LINE),
                                           .go = path_make(maker->arena, "group", &menu, "")});
}
