#include "core/content/catalogue/groups.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue_read.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/id_index.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/text.h"

#define X(name, word) CONTENT_##name,
static const enum content_kind kinds[] = {GROUP_KIND_LIST(X)};
#undef X
enum { KINDS = sizeof kinds / sizeof kinds[0] };

bool groups_read_groupable(struct reader *reader, enum content_kind kind, const json_t *row,
                           struct groupable *out)
{
    size_t at = 0;
    while (at < KINDS && kinds[at] != kind) {
        at++;
    }
    if (at == KINDS) {
        return false;
    }
    *out = (struct groupable){.kind = kind, .id = read_string(reader, row, "id")};
    reader->kind = content_kind_word(kind);
    reader->id = out->id;
    out->station = read_string(reader, row, "station");
    out->icon = read_string(reader, row, "icon");
    out->name = read_text(reader, row, "name");
    out->line = read_text(reader, row, "line");
    out->visitors = read_visitors(reader, row);
    out->category = read_string(reader, row, "category");
    out->also_in = read_strings(reader, row, KEY_ALSO_IN, &out->also_in_len);
    return true;
}

struct group_member groups_parse_member(const json_t *entry)
{
    struct group_member member = {};
    for (size_t i = 0; member.id == nullptr && i < KINDS; i++) {
        member.kind = kinds[i];
        member.id = json_string_value(json_object_get(entry, content_kind_word(kinds[i])));
    }
    return member;
}

void groups_read_tile(struct reader *reader, const json_t *row, struct menu_item *tile)
{
    size_t n = 0;
    const json_t *entries = read_array(reader, row, KEY_HOLDS, &n);
    if (n == 0) {
        return;
    }
    struct group_member *members = arena_array(reader->arena, n, sizeof *members);
    for (size_t i = 0; i < n; i++) {
        struct group_member member = groups_parse_member(json_array_get(entries, i));
        if (member.id != nullptr) {
            member.id = arena_strdup(reader->arena, member.id);
            members[tile->holds_len++] = member;
        }
    }
    tile->holds = members;
    tile->ref = tile->id;
}

const struct groupable *groups_find(const struct catalogue *catalogue, enum content_kind kind,
                                    const char *id)
{
    for (size_t i = 0;
         (i = id_index_next(catalogue, INDEXED_GROUPABLES, id, i)) < catalogue->groupables_len;
         i++) {
        if (catalogue->groupables[i].kind == kind && str_equal(catalogue->groupables[i].id, id)) {
            return &catalogue->groupables[i];
        }
    }
    return nullptr;
}

bool groups_is_in(const struct groupable *thing, const char *category)
{
    for (size_t i = 0; thing != nullptr && i < thing->also_in_len; i++) {
        if (str_equal(thing->also_in[i], category)) {
            return true;
        }
    }
    return thing != nullptr && str_equal(thing->category, category);
}

const struct category *groups_find_namesake(const struct catalogue *catalogue,
                                            const struct category *category)
{
    if (category == nullptr || category->of == CATEGORY_OF_ACTIVITIES) {
        return nullptr;
    }
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        const struct category *other = &catalogue->categories[i];
        if (other->of != category->of && other->of != CATEGORY_OF_ACTIVITIES &&
            str_equal(other->name.zh, category->name.zh)) {
            return other;
        }
    }
    return nullptr;
}

bool groups_is_among_services(const struct catalogue *catalogue, const struct groupable *thing)
{
    for (size_t i = 0; i < thing->also_in_len; i++) {
        const struct category *category = catalogue_find_category(catalogue, thing->also_in[i]);
        if (category != nullptr && category->of != CATEGORY_OF_ACTIVITIES) {
            return true;
        }
    }
    /* A service that is one option of another service is not listed, because visitors reach it from
     * the other service's page. */
    return thing->kind == CONTENT_REQUEST ||
           (thing->kind == CONTENT_SERVICE &&
            catalogue_find_need(catalogue, thing->id, false) == nullptr);
}

bool groups_is_offered(const struct catalogue *catalogue, const struct groupable *thing,
                       const char *station, instant now)
{
    if (!catalogue_is_for(thing->station, station)) {
        return false;
    }
    if (thing->kind == CONTENT_SERVICE) {
        return services_is_offered(catalogue, catalogue_find_service(catalogue, thing->id),
                                   station);
    }
    if (thing->kind == CONTENT_REQUEST) {
        const struct request_kind *form = catalogue_find_request(catalogue, thing->id);
        return form->visitors != 0 && request_is_offered(form, station);
    }
    return !ended_is_object(catalogue, thing->kind, thing->id, now);
}

/* Returns the object that a group's entry names, as this station offers it. The station may have
 * its own version of a shared form. */
static const struct groupable *find_offered(const struct catalogue *catalogue,
                                            struct group_member member, const char *station,
                                            instant now)
{
    const struct request_kind *form = member.kind == CONTENT_REQUEST
                                          ? catalogue_find_offered(catalogue, member.id, station)
                                          : nullptr;
    const struct groupable *thing =
        groups_find(catalogue, member.kind, form != nullptr ? form->id : member.id);
    return thing != nullptr && groups_is_offered(catalogue, thing, station, now) ? thing : nullptr;
}

size_t groups_list_held(const struct catalogue *catalogue, const struct menu_item *tile,
                        const char *station, instant now,
                        const struct groupable *out[GROUP_HOLDS_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < tile->holds_len && n < GROUP_HOLDS_MAX; i++) {
        size_t first = 0;
        out[n] = find_offered(catalogue, tile->holds[i], station, now);
        while (out[first] != out[n]) {
            first++;
        }
        n += out[n] != nullptr && first == n;
    }
    return n;
}

const char *groups_say_held(const struct catalogue *catalogue, const struct menu_item *tile,
                            const char *station, instant now, enum lang lang, struct arena *arena)
{
    constexpr int CHINESE_MOST = 14;
    constexpr int ENGLISH_MOST = 28;
    const struct groupable *held[GROUP_HOLDS_MAX];
    const char *names[GROUP_HOLDS_MAX], *line = nullptr;
    size_t n = groups_list_held(catalogue, tile, station, now, held), named = 0;
    for (size_t i = 0; i < n; i++) {
        names[named] = text_in(held[i]->name, lang);
        const char *longer = text_join(arena, lang, names, named + 1);
        if (utf8_count(longer) <= CHINESE_MOST || strlen(longer) <= ENGLISH_MOST) {
            line = longer;
            named++;
        }
    }
    return line;
}
