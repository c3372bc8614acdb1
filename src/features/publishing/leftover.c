#include "features/publishing/leftover.h"

#include "base/str.h"
#include "core/content/diff/edit_merge.h"

#define WORD(name, word) word,
static const char *const reason_words[] = {LEFTOVER_REASON_LIST(WORD)};
#undef WORD

void leftover_add(json_t *leftovers, const json_t *copy, const struct edit *edit,
                  enum leftover_reason reason)
{
    json_auto_t *current = copy_get(copy, &edit->thing);
    json_auto_t *wanted = edit_merge_value(
        &(struct merge){.rule = MERGE_PREVAIL, .is_for_editor = true}, edit, current);
    struct edit rest = *edit;
    if (reason != LEFTOVER_GONE && edit->thing.key[0] != '\0') {
        rest = (struct edit){edit->thing, current, reason == LEFTOVER_ENGLISH ? current : wanted};
    }
    if (reason == LEFTOVER_ENGLISH || !merge_is_same(rest.was, rest.now)) {
        json_array_remove(leftovers, edits_find(leftovers, &edit->thing));
        edit_append(leftovers, &rest);
        json_object_set_new(json_array_get(leftovers, json_array_size(leftovers) - 1), "why",
                            json_string(reason_words[reason]));
    }
}

void leftover_add_copies(json_t *leftovers, const json_t *copy, const json_t *undone,
                         day_number today)
{
    json_auto_t *seasons = copy_list(copy, "season");
    for (size_t s = 0; s < json_array_size(seasons); s++) {
        const json_t *season = json_array_get(seasons, s);
        for (size_t i = 0; i < json_array_size(undone); i++) {
            struct edit edit = edit_at(undone, i);
            const json_t *menu = thing_kind(&edit.thing) == CONTENT_MENU
                                     ? copy_object(copy, "menu", edit.thing.id)
                                     : nullptr;
            bool is_copy = json_day(json_object_get(season, "until")) >= today &&
                           str_equal(json_word(menu, "station"), json_word(season, "station")) &&
                           str_equal(json_word(menu, "audience"), json_word(season, "audience")) &&
                           edit.was != nullptr && !edit_is_order(&edit) &&
                           edits_tell_of(undone, &edit);
            edit.thing.kind = "season";
            edit.thing.id = json_word(season, "id");
            if (is_copy && edit_is_in(copy, &(struct edit){edit.thing, nullptr, edit.was})) {
                leftover_add(leftovers, copy, &edit, LEFTOVER_COPIED);
            }
        }
    }
}

enum leftover_reason leftover_read_reason(const json_t *leftovers, size_t i)
{
    for (size_t reason = 1; reason < sizeof reason_words / sizeof reason_words[0]; reason++) {
        if (str_equal(reason_words[reason], json_word(json_array_get(leftovers, i), "why"))) {
            return (enum leftover_reason)reason;
        }
    }
    return LEFTOVER_CLASH;
}

bool leftover_can_be_drafted(enum leftover_reason reason)
{
    return reason == LEFTOVER_CLASH || reason == LEFTOVER_ERROR || reason == LEFTOVER_TOGETHER ||
           reason == LEFTOVER_COPIED;
}

int leftovers_count(const json_t *leftovers)
{
    int n = 0;
    for (size_t i = 0; i < json_array_size(leftovers); i++) {
        n += leftover_read_reason(leftovers, i) != LEFTOVER_ENGLISH;
    }
    return n;
}

static bool is_done(const struct edit *edit, enum leftover_reason reason, const json_t *copy)
{
    json_auto_t *current = copy_get(copy, &edit->thing);
    /* An outdated English text is dealt with once it has changed. A list is never assumed to be,
     * because the change may concern another entry. */
    return reason == LEFTOVER_ENGLISH
               ? !json_is_array(current) &&
                     !str_equal(json_word(current, "en"), json_word(edit->now, "en"))
               : edit_is_merged(copy, edit);
}

bool leftovers_are_done(const json_t *leftovers, const json_t *copy)
{
    bool are = true;
    for (size_t i = 0; are && i < json_array_size(leftovers); i++) {
        struct edit edit = edit_at(leftovers, i);
        are = is_done(&edit, leftover_read_reason(leftovers, i), copy);
    }
    return are;
}
