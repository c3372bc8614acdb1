#include "features/contacts/booking_marks.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "features/contacts/correcting.h"

/* The text from before the correction is stored like any former text answer, so that the copy of
 * personal data that the holder can request lists it. */
void booking_marks_add(json_t *person, const char *id, const struct booking_mark *mark)
{
    if (json_object_get(person, CORRECTING_FORMER) == nullptr) {
        json_object_set_new(person, CORRECTING_FORMER, json_object());
    }
    json_t *all = json_object_get(person, CORRECTING_FORMER);
    if (json_object_get(all, mark->op) == nullptr) {
        json_object_set_new(all, mark->op,
                            json_pack("{s{ss} s{s[s]} ss ss ss sb}", "fields", id, mark->before,
                                      "shown", id, mark->label, "corrects", id, "label",
                                      mark->label, "after", mark->after, "adds", mark->is_added));
    }
}

void booking_marks_remove(json_t *person, const json_t *body)
{
    const json_t *seen = json_object_get(body, BOOKING_MARKS_SEEN);
    for (size_t i = 0; i < json_array_size(seen); i++) {
        json_object_del(json_object_get(person, CORRECTING_FORMER),
                        json_string_value(json_array_get(seen, i)));
    }
}

struct booking_marks booking_marks_read(const json_t *person, struct arena *arena)
{
    json_t *formers = json_object_get(person, CORRECTING_FORMER), *former = nullptr;
    struct booking_mark *all = arena_array(arena, json_object_size(formers) + 1, sizeof *all);
    const char *op = nullptr;
    size_t n = 0;
    json_object_foreach(formers, op, former)
    {
        const char *id = row_text(former, "corrects");
        /* A correction of the phone number has no question id, and is skipped. */
        if (id[0] != '\0') {
            all[n++] = (struct booking_mark){
                .op = arena_strdup(arena, op),
                .label = arena_strdup(arena, row_text(former, "label")),
                .before = arena_strdup(arena, row_text(json_object_get(former, "fields"), id)),
                .after = arena_strdup(arena, row_text(former, "after")),
                .is_added = json_is_true(json_object_get(former, "adds"))};
        }
    }
    return (struct booking_marks){all, n};
}

/* Returns the label without its question mark, because a colon will follow it. */
static const char *drop_question_mark(const char *label, struct arena *arena)
{
    static const char *const marks[] = {"?", "\uFF1F"};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++) {
        const char *mark = strstr(label, marks[i]);
        if (mark != nullptr && str_equal(mark, marks[i])) {
            return arena_strndup(arena, label, (size_t)(mark - label));
        }
    }
    return label;
}

const char *booking_mark_say(const struct booking_mark *mark, enum lang lang, struct arena *arena)
{
    return text_fmt(
        arena, lang, mark->is_added ? MSG_CORRECTING_WAS_ADDED : MSG_CORRECTING_WAS_REPLACED,
        drop_question_mark(mark->label, arena),
        mark->before[0] != '\0' ? mark->before : text_get(lang, MSG_CORRECTING_NONE), mark->after);
}
