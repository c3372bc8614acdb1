/* Generates the names that staff never type: ids, stock groups and the letters of queues. Old
 * records keep the id of a removed object, question or option, so a new one never gets an id that
 * was used before. */
#include <inttypes.h>
#include <stdio.h>

#include "base/hash.h"
#include "base/str.h"
#include "features/studio/objects_private.h"

/* Returns a hash for generating a name. It differs for each staff member, moment, draft step, label
 * and attempt. */
static uint64_t draw(const struct studio *studio, const json_t *object, uint64_t attempt)
{
    uint64_t hash = hash_part(hash_part(HASH_BEGIN, studio->station), studio->member.id);
    hash = hash_part(hash, json_text(json_object_get(object, "name"), LANG_ZH));
    hash = hash_part(hash, json_text(json_object_get(object, "label"), LANG_ZH));
    hash = hash_word(hash_word(hash, (uint64_t)studio->now), (uint64_t)studio->revision);
    return hash_word(hash_word(hash, studio->step), attempt);
}

static bool has_word(const json_t *list, const char *key, const char *word)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (str_equal(json_word(json_array_get(list, i), key), word)) {
            return true;
        }
    }
    return false;
}

static void name_entry(const void *studio, const char *shape, const json_t *list, json_t *entry)
{
    char id[CONTENT_NAME_MAX + 1];
    uint64_t attempt = 0;
    do {
        (void)snprintf(id, sizeof id, "%c%06x", shape[0],
                       (unsigned)(draw(studio, entry, attempt++) >> 40));
    } while (has_word(list, "id", id));
    json_object_set_new(entry, "id", json_string(id));
}

void objects_name_entries(const struct studio *studio, enum content_kind kind, json_t *object)
{
    editable_name_entries(studio->features, kind, object,
                          (struct editable_namer){name_entry, studio});
}

/* Returns whether any object in the draft or in the published content has the string `word` in its
 * field `key`. */
static bool is_taken(const struct studio *studio, const char *key, const char *word)
{
    const json_t *copies[] = {studio->copy, studio->base};
    const char *name;
    json_t *object;
    for (size_t i = 0; i < 2; i++) {
        json_object_foreach((json_t *)copies[i], name, object)
        {
            if (str_equal(json_word(object, key), word)) {
                return true;
            }
        }
    }
    return false;
}

/* Gives a stock item an unused random group code. Staff may have to type the code from the item's
 * label, so it has no letters that look alike. */
static void name_group(const struct studio *studio, json_t *object)
{
    static const char letters[] = "abcdefghjkmnpqrstuvwxyz";
    char group[6] = "";
    uint64_t attempt = 0;
    do {
        uint64_t number = draw(studio, object, attempt++) >> 16;
        for (size_t i = 0; i + 1 < sizeof group; i++, number /= sizeof letters - 1) {
            group[i] = letters[number % (sizeof letters - 1)];
        }
    } while (is_taken(studio, "group", group));
    json_object_set_new(object, "group", json_string(group));
}

void objects_name_new(const struct studio *studio, enum content_kind kind, json_t *object)
{
    char id[CONTENT_NAME_MAX + 1], letter[] = "A";
    uint64_t attempt = 0;
    do {
        (void)snprintf(id, sizeof id, "%.12s-%010" PRIx64, content_kind_word(kind),
                       draw(studio, object, attempt++) >> 24);
    } while (is_taken(studio, "id", id));
    if (!editable_has_chosen_id(kind)) {
        json_object_set_new(object, "id", json_string(id));
    }
    if (kind == CONTENT_LENDABLE || kind == CONTENT_SUPPLY) {
        name_group(studio, object);
    }
    if (kind == CONTENT_QUEUE && json_object_get(object, "letter") == nullptr) {
        while (letter[0] < 'Z' && is_taken(studio, "letter", letter)) {
            letter[0]++;
        }
        json_object_set_new(object, "letter", json_string(letter));
    }
}
