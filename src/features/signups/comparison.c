#include "features/signups/comparison.h"

#include <stdlib.h>
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "features/signups/meaning.h"
#include "features/signups/words.h"

static bool share(const char *a, const char *b)
{
    return a[0] != '\0' && str_equal(a, b);
}

static bool contains(const char *text, const char *part)
{
    return part[0] != '\0' && strstr(text, part) != nullptr;
}

/* Returns whether a line repeats an earlier one. That needs the same phone number, because two
 * lines with only 王阿姨 (Auntie Wang) may be two people. */
static bool repeats(const struct signup *line, const struct signup *earlier)
{
    bool are_clear = line->doubt == SIGNUP_CLEAR && earlier->doubt == SIGNUP_CLEAR;
    return share(line->phone, earlier->phone) &&
           (str_equal(line->text, earlier->text) ||
            (are_clear && str_equal(line->name, earlier->name) && line->party == earlier->party &&
             str_equal(line->children, earlier->children) &&
             str_equal(line->remark, earlier->remark)));
}

/* Returns whether the text mentions the line with this list number, as in 3号不去了 (no. 3 is not
 * coming). */
static bool has_number(const char *text, int number)
{
    for (const char *at = text; *at != '\0' && number > 0;) {
        size_t digits = ascii_count_digits(at);
        if (digits > 0 && digits <= 3 && strtol(at, nullptr, 10) == number) {
            return true;
        }
        at += digits > 0 ? digits : 1;
    }
    return false;
}

static bool names(const char *text, const struct signup *line)
{
    return contains(text, line->name) || contains(text, line->children) ||
           contains(text, line->phone);
}

/* Flags `line` as doubtful if the different line `other` mentions it or may be the same person.
 * `other` has only the doubt from its own text, if any. */
static void compare(struct signup *line, const struct signup *other, bool is_later)
{
    bool is_note =
        other->doubt == SIGNUP_WITHDRAWN ||
        (other->doubt != SIGNUP_CLEAR && signup_words_occur(other->text, MSG_SIGNUP_WORD_CHANGES));
    bool is_same = share(line->name, other->name) || share(line->children, other->children) ||
                   (is_later && share(line->phone, other->phone));
    bool is_mentioned = (other->doubt != SIGNUP_CLEAR && names(other->text, line)) ||
                        (is_note && has_number(other->text, line->number));
    if (is_mentioned && !is_same) {
        signup_doubt(line, SIGNUP_MENTIONED, other->text);
    } else if (is_same || contains(other->text, line->name) || contains(line->text, other->name)) {
        /* For example, one line is 王芳 and another 李明+王芳. */
        signup_doubt(line, SIGNUP_ALIKE, other->text);
    }
}

void signups_compare(struct signups *list, const char *heading, struct arena *arena)
{
    struct signup *alone = arena_array(arena, list->n + 1, sizeof *alone);
    for (size_t i = 0; i < list->n; i++) {
        for (size_t k = 0; k < i && !list->all[i].is_repeat; k++) {
            list->all[i].is_repeat = repeats(&list->all[i], &list->all[k]);
        }
        alone[i] = list->all[i];
    }
    bool heading_withdraws = signup_words_occur(heading, MSG_SIGNUP_WORD_WITHDRAWN);
    for (size_t i = 0; i < list->n; i++) {
        struct signup *line = &list->all[i];
        for (size_t k = 0; k < list->n && !line->is_repeat && !line->has_more_doubts; k++) {
            if (k != i && !alone[k].is_repeat) {
                compare(line, &alone[k], k < i);
            }
        }
        if (heading_withdraws && names(heading, line)) {
            signup_doubt(line, SIGNUP_MENTIONED, heading);
        }
    }
}
