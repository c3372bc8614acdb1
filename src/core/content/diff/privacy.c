#include "core/content/diff/privacy.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/hash.h"
#include "base/str.h"

#define KEY_CONFIDENTIAL "confidential"

enum level { LEVEL_OPEN, LEVEL_STAFF, LEVEL_PERSONAL };
constexpr int MARK_SIZE = 2 * CONTENT_NAME_MAX;

const char *privacy_class_of(const json_t *field)
{
    const char *kind = json_word(field, "kind"), *class = json_word(field, "class");
    if (class[0] != '\0') {
        return class;
    }
    return str_equal(kind, "text") || str_equal(kind, "place") ? "personal" : "open";
}

bool privacy_is_free(const json_t *field)
{
    const char *kind = json_word(field, "kind");
    return str_equal(kind, "text") ||
           (str_equal(kind, "place") && str_equal(json_word(field, "place"), "door"));
}

static json_int_t level_of(const json_t *field)
{
    const char *class = privacy_class_of(field);
    if (str_equal(class, "open")) {
        return LEVEL_OPEN;
    }
    return str_equal(class, "staff") ? LEVEL_STAFF : LEVEL_PERSONAL;
}

/* Returns the key under which a question's privacy is recorded. A question with a free answer has a
 * second key that includes its kind, so that a choice cannot be turned into unprotected free
 * text. */
static const char *name_mark(const json_t *field, bool with_kind, char out[MARK_SIZE])
{
    (void)snprintf(out, MARK_SIZE, "%.16s/%.40s", with_kind ? json_word(field, "kind") : "",
                   json_word(field, "id"));
    return out;
}

static const char *name_label_mark(const json_t *field, char out[MARK_SIZE])
{
    const char *label = json_text(json_object_get(field, "label"), LANG_ZH);
    (void)snprintf(out, MARK_SIZE, "?%016" PRIx64, hash_part(HASH_BEGIN, label));
    return out;
}

void privacy_add_marks(json_t *marks, const json_t *object)
{
    char name[MARK_SIZE];
    const json_t *fields = json_object_get(object, "fields");
    if (json_is_true(json_object_get(object, KEY_CONFIDENTIAL))) {
        json_object_set_new(marks, KEY_CONFIDENTIAL, json_true());
    } else if (object != nullptr) {
        json_object_del(marks, KEY_CONFIDENTIAL);
    }
    for (size_t i = 0; i < json_array_size(fields); i++) {
        const json_t *field = json_array_get(fields, i);
        json_object_set_new(marks, name_mark(field, false, name), json_integer(level_of(field)));
        json_object_set_new(marks, name_label_mark(field, name), json_integer(level_of(field)));
        if (privacy_is_free(field)) {
            json_object_set_new(marks, name_mark(field, true, name), json_integer(level_of(field)));
        }
    }
}

/* Returns the privacy level of an earlier form question with the same label as `field`, because a
 * question that is asked again in the same words must stay as private. */
static json_int_t level_of_namesake(const json_t *known, const json_t *before, const json_t *field)
{
    char name[MARK_SIZE], other_name[MARK_SIZE];
    const json_t *fields = json_object_get(before, "fields");
    (void)name_label_mark(field, name);
    for (size_t i = 0; i < json_array_size(fields); i++) {
        const json_t *other = json_array_get(fields, i);
        if (str_equal(json_word(other, "id"), json_word(field, "id")) &&
            str_equal(name_label_mark(other, other_name), name)) {
            return LEVEL_OPEN; /* this is the same question, which is checked by its own id */
        }
    }
    return json_integer_value(json_object_get(known, name));
}

static enum privacy_loss_kind judge_field(const json_t *known, const json_t *before,
                                          const json_t *field)
{
    char name[MARK_SIZE];
    const json_t *as_free = json_object_get(known, name_mark(field, true, name));
    const json_t *mark = json_object_get(known, name_mark(field, false, name));
    if (privacy_is_free(field) && as_free == nullptr && level_of(field) < LEVEL_PERSONAL) {
        return PRIVACY_FREE_TEXT;
    }
    bool is_lower = level_of(field) < json_integer_value(mark) ||
                    level_of(field) < level_of_namesake(known, before, field) ||
                    (privacy_is_free(field) && level_of(field) < json_integer_value(as_free));
    return is_lower ? PRIVACY_CLASS : PRIVACY_KEPT;
}

struct privacy_loss privacy_find_loss(const json_t *marks, const json_t *before,
                                      const json_t *after)
{
    struct privacy_loss loss = {PRIVACY_KEPT, 0};
    json_auto_t *known = json_is_object(marks) ? json_copy((json_t *)marks) : json_object();
    const json_t *fields = json_object_get(after, "fields");
    privacy_add_marks(known, before);
    if (after != nullptr && json_object_get(known, KEY_CONFIDENTIAL) != nullptr &&
        !json_is_true(json_object_get(after, KEY_CONFIDENTIAL))) {
        loss.kind = PRIVACY_CONFIDENTIAL;
    }
    for (size_t i = 0; loss.kind == PRIVACY_KEPT && i < json_array_size(fields); i++) {
        loss = (struct privacy_loss){judge_field(known, before, json_array_get(fields, i)), i};
    }
    return loss;
}

json_t *privacy_keep_classes(const json_t *before, const json_t *after)
{
    json_t *fields = json_deep_copy(after);
    for (size_t i = 0; i < json_array_size(fields); i++) {
        json_t *field = json_array_get(fields, i);
        for (size_t k = 0; k < json_array_size(before); k++) {
            const json_t *earlier = json_array_get(before, k);
            if (str_equal(json_word(earlier, "id"), json_word(field, "id")) &&
                level_of(field) < level_of(earlier)) {
                json_object_set_new(field, "class", json_string(privacy_class_of(earlier)));
            }
        }
    }
    return fields;
}
