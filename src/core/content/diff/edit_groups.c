#include "core/content/diff/edit_groups.h"

#include <string.h>

#include "base/str.h"
#include "core/content/diff/edit_merge.h"

/* Returns whether `word` refers to the object `id`. A reference is an id, "KIND/ID", or a session's
 * id, which begins with that of its activity. */
static bool is_reference(const char *word, const char *id)
{
    const char *slash = strchr(word, '/');
    return (slash != nullptr && str_equal(slash + 1, id)) ||
           (str_starts(word, id) && (word[strlen(id)] == '\0' || word[strlen(id)] == '.'));
}

static bool mentions(const json_t *value, const char *id)
{
    bool does = json_is_string(value) && is_reference(json_string_value(value), id);
    const char *key = nullptr;
    json_t *member = nullptr;
    for (size_t i = 0; !does && i < json_array_size(value); i++) {
        does = mentions(json_array_get(value, i), id);
    }
    json_object_foreach((json_t *)value, key, member)
    {
        does = does || (!str_equal(key, "id") && !str_equal(key, "icon") && mentions(member, id));
    }
    return does;
}

static bool are_partner_keys(const char *a, const char *b)
{
    static const char *const pairs[][2] = {
        {"from", "until"},     {"opens", "closes"},       {"picture", "width"},
        {"picture", "height"}, {"confidential", "shown"}, {KEY_TARGET, "name"},
        {KEY_TARGET, "line"},  {KEY_TARGET, "icon"},      {"pictures", "pictures_on_phone"},
    };
    size_t parent = strcspn(a, ".");
    bool are = a[parent] == '.' && strncmp(a, b, parent + 1) == 0;
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        are = are || (str_equal(a, pairs[i][0]) && str_equal(b, pairs[i][1]));
    }
    return are;
}

static bool needs(const struct edit *a, const struct edit *b)
{
    if (str_equal(a->thing.kind, "duty") && str_equal(b->thing.kind, "duty")) {
        /* All edits of duties belong together, because half a swap of shifts would leave a shift
         * with nobody, or with two people. */
        return true;
    }
    if (!str_equal(a->thing.kind, b->thing.kind) || !str_equal(a->thing.id, b->thing.id)) {
        return edit_is_whole(b) && !edit_is_order(a) &&
               mentions(b->now != nullptr ? a->now : a->was, b->thing.id);
    }
    if (!str_equal(a->thing.item, b->thing.item)) {
        return str_equal(a->thing.key, "size") && str_equal(b->thing.key, "size");
    }
    return are_partner_keys(a->thing.key, b->thing.key) ||
           (edit_is_of_timetable(a) && edit_is_of_timetable(b));
}

const size_t *edits_find_groups(const json_t *edits, struct arena *arena)
{
    size_t n = json_array_size(edits), *groups = arena_array(arena, n + 1, sizeof *groups);
    struct edit *all = arena_array(arena, n + 1, sizeof *all);
    for (size_t i = 0; i < n; i++) {
        all[i] = edit_at(edits, i);
        groups[i] = i;
        for (size_t k = 0; k < i; k++) {
            size_t low = groups[k] < groups[i] ? groups[k] : groups[i];
            size_t high = groups[k] + groups[i] - low;
            bool joins = low != high && (needs(&all[i], &all[k]) || needs(&all[k], &all[i]));
            for (size_t m = 0; joins && m <= i; m++) {
                groups[m] = groups[m] == high ? low : groups[m];
            }
        }
    }
    return groups;
}
