/* Interprets the rows of an imported sheet that are not errands. Section titles, totals,
 * signatures, page numbers and opening hours are recognised. Any other line may qualify the
 * errands, so the user is asked about it. */
#include <string.h>

#include "base/ascii.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/i18n/msg/errand_import.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/reading.h"
#include "features/errands/shape.h"

#define DIGITS "0123456789"

/* ---- kinds of lines ---- */

/* Returns whether `word` consists only of digits, the signs /-,() and entries of the word list
 * `words`. */
static bool consists_of(enum msg words, const char *word)
{
    for (size_t len = 1; len > 0; word += len) {
        len = strspn(word, DIGITS "/-,()") + word_list_measure_start(words, word);
    }
    return *word == '\0';
}

static size_t measure_numeral(const char *text)
{
    size_t len = 0;
    for (size_t step = 1; step > 0; len += step) {
        step = word_list_measure_start(MSG_ERRAND_SIGNS_NUMERALS, text + len);
    }
    return len;
}

/* Returns the length of 一、 or （二） at the start of the text, or 0. */
static size_t measure_ordinal(const char *text)
{
    size_t open = word_list_measure_start(MSG_ERRAND_SIGNS_BRACKETS, text);
    size_t end = open + measure_numeral(text + open);
    size_t sign = word_list_measure_start(MSG_ERRAND_SIGNS_ORDINAL_ENDS, text + end);
    return end > open && sign > 0 ? end + sign : 0;
}

static bool is_foot(const char *text, struct arena *arena)
{
    const char *word = errand_cell_fold(text, arena);
    return word_list_has(MSG_ERRAND_WORDS_FOOT,
                         arena_strndup(arena, word, strcspn(word, ":(" DIGITS)));
}

static bool speaks_of_change(const char *word)
{
    return word_list_find(MSG_ERRAND_SIGNS_WITHDRAWN, word) != nullptr ||
           word_list_find(MSG_ERRAND_SIGNS_STOPS, word) != nullptr ||
           word_list_find(MSG_ERRAND_SIGNS_UNSETTLED, word) != nullptr;
}

/* Returns whether the text is only a caption, which names something but states no fact. */
static bool is_caption(const char *text, struct arena *arena)
{
    const char *word = errand_cell_fold(text, arena);
    return strpbrk(word, ":,*") == nullptr && !speaks_of_change(word) &&
           word_list_find(MSG_ERRAND_SIGNS_PROSE, word) == nullptr &&
           errand_shape_check(ERRAND_TOPIC, text, arena) != SHAPE_SEVERAL;
}

/* Returns a section's title without its ordinal and its count of entries. */
static const char *shorten_title(const char *text, struct arena *arena)
{
    text = errand_cell_join(text + measure_ordinal(text), arena);
    const char *open = word_list_find(MSG_ERRAND_SIGNS_BRACKETS, text);
    return open != nullptr && consists_of(MSG_ERRAND_SIGNS_COUNTS, errand_cell_fold(open, arena))
               ? arena_strndup(arena, text, (size_t)(open - text))
               : text;
}

static bool is_marked_title(const char *text, struct arena *arena)
{
    return measure_ordinal(text) > 0 ||
           word_list_measure_end(MSG_ERRAND_SIGNS_TOPIC_ENDS, shorten_title(text, arena)) > 0;
}

bool errand_lines_has_row(const struct errand_reading *reading)
{
    struct arena *arena = reading->list->arena;
    const struct sheet *sheet = reading->header->sheet;
    size_t first = 0, n = errand_header_count_texts(sheet, reading->row, &first, arena);
    const char *text = sheet_cell(sheet, reading->row, first).text;
    int role = reading->header->columns[first].role;
    bool is_wide = sheet_cell(sheet, reading->row, first + 2).text == text;
    if (is_foot(text, arena) || word_list_measure_start(MSG_ERRAND_SIGNS_NOTES, text) > 0) {
        return true;
    }
    if (n == 2) {
        return role == COLUMN_SERIAL && text[measure_numeral(text)] == '\0';
    }
    return n == 1 &&
           (is_wide || errand_role_find_field(role) == ERRAND_FIELDS || role == ERRAND_TOPIC ||
            (role == ERRAND_NAME && is_marked_title(text, arena)));
}

/* ---- reading a line ---- */

/* Returns the texts of the row in one line, without signatures, dates and totals. */
static const char *join_row(const struct errand_reading *reading, size_t row)
{
    struct arena *arena = reading->list->arena;
    const struct sheet *sheet = reading->header->sheet;
    const char *line = "";
    bool follows_label = false;
    for (size_t at = 0; at < sheet->columns; at++) {
        struct cell cell = sheet_cell(sheet, row, at);
        if (cell.is_merged || errand_cell_is_unstated(cell.text, arena)) {
            continue;
        }
        const char *word = errand_cell_fold(cell.text, arena);
        bool is_label = is_foot(cell.text, arena);
        if ((!is_label && !follows_label) || speaks_of_change(word) ||
            word_list_find(MSG_ERRAND_SIGNS_PROSE, word) != nullptr) {
            line = arena_printf(arena, "%s%s%s", line, line[0] != '\0' ? " " : "", cell.text);
        }
        follows_label = is_label && word[strcspn(word, ":" DIGITS)] == '\0';
        follows_label |= is_label && word[strlen(word) - 1] == ':';
    }
    return line;
}

/* Returns the opening hours that a note gives, or "" if it only says where to complain. Returns
 * NULL if it says anything else. */
static const char *read_hours(const char *text, struct arena *arena)
{
    const char *hours = "";
    text += word_list_measure_start(MSG_ERRAND_SIGNS_NOTES, text);
    while (*(text += strspn(text, " \n")) != '\0') {
        const char *end = word_list_find(MSG_ERRAND_SIGNS_SENTENCE_ENDS, text);
        size_t len = end != nullptr ? (size_t)(end - text) : strlen(text);
        const char *sentence = arena_strndup(arena, text, len);
        size_t label = word_list_measure_start(MSG_ERRAND_WORDS_HOURS, sentence);
        const char *rest = sentence + label + strspn(sentence + label, " ");
        size_t complaint = word_list_measure_start(MSG_ERRAND_WORDS_UNUSED, sentence);
        if (label > 0 && hours[0] == '\0' && rest[0] != '\0' &&
            errand_shape_check(ERRAND_WHEN, rest, arena) == SHAPE_FITS) {
            hours = rest;
        } else if (complaint == 0 ||
                   errand_shape_check(ERRAND_PHONE, sentence + complaint, arena) != SHAPE_FITS) {
            return nullptr;
        }
        text += len + word_list_measure_start(MSG_ERRAND_SIGNS_SENTENCE_ENDS, text + len);
    }
    return hours;
}

static void note_hours(struct errand_reading *reading, const char *hours)
{
    struct errand_lines *lines = &reading->lines;
    const struct sheet *sheet = reading->header->sheet;
    size_t below = 0;
    for (size_t row = reading->row + 1; row < sheet->rows && below < 2; row++) {
        size_t n = errand_header_count_texts(sheet, row, &(size_t){}, reading->list->arena);
        below += n > 1 && join_row(reading, row)[0] != '\0';
    }
    /* Opening hours that stand between the errands may apply to one section only, so they are not
     * trusted for the whole sheet. */
    lines->hours_differ |= (reading->row > reading->header->row && below > 0) ||
                           (lines->hours != nullptr && !str_equal(lines->hours, hours));
    lines->hours = hours;
}

static void set_topic(struct errand_reading *reading, const char *text)
{
    reading->lines.topic = shorten_title(text, reading->list->arena);
    reading->lines.topic_row = reading->row;
}

/* Returns the length of the "2." with which an item of a note begins, or 0. */
static size_t measure_item_number(const char *text)
{
    size_t digits = ascii_count_digits(text);
    size_t len = digits + word_list_measure_start(MSG_ERRAND_SIGNS_ORDINAL_ENDS, text + digits);
    return digits > 0 && len > digits && text[digits] != ' ' && !ascii_is_digit(text[len])
               ? len + strspn(text + len, " ")
               : 0;
}

/* Returns the length in bytes of the first sentence of `text`. A footnote counts as one sentence up
 * to the next footnote mark, item number or line break. */
static size_t measure_sentence(const struct errand_reading *reading, const char *text)
{
    const char *start = text + word_list_measure_start(MSG_ERRAND_SIGNS_NOTES, text), *end = text;
    start += measure_item_number(start);
    bool is_footnote = errand_mark_take_explained(reading->header, reading->row, &start,
                                                  reading->list->arena) != nullptr;
    while ((end = word_list_find(MSG_ERRAND_SIGNS_SENTENCE_ENDS, end)) != nullptr) {
        end += word_list_measure_start(MSG_ERRAND_SIGNS_SENTENCE_ENDS, end);
        if (!is_footnote || *end == '\n' || measure_item_number(end) > 0 ||
            word_list_measure_start(MSG_ERRAND_SIGNS_MARKS, end + strspn(end, " ")) > 0) {
            return (size_t)(end - text);
        }
    }
    return strlen(text);
}

/* A question for the importing user about a spreadsheet row that is not an errand, or about one of
 * its sentences. */
struct line_question {
    const char *id, *text;
    size_t at;
    bool may_be_topic;
};

static int pose(struct errand_reading *reading, struct line_question line,
                const struct errand_option *options, size_t n)
{
    constexpr int QUOTED_MOST = 200;
    struct errand_list *list = reading->list;
    const char *quoted = utf8_count(line.text) <= QUOTED_MOST
                             ? line.text
                             : errand_cell_quote(line.text, list->arena);
    const struct list_question question = {
        .id = line.id,
        .text = errand_header_say_place(list, reading->header,
                                        say(list, MSG_ERRAND_ASK_LINE,
                                            sheet_cell_name(reading->row, line.at, list->arena),
                                            quoted)),
        .is_required = true};
    return errand_list_pose(list, question, options, n);
}

/* Asks the user which detail of the errands, such as place, hours or fee, a sentence of a note in
 * the sheet gives. A footnote can apply only to the errands that have its footnote mark. */
static void ask_about_sentence(struct errand_reading *reading, struct line_question line)
{
    static const enum errand_fact facts[] = {ERRAND_NOTE, ERRAND_WHERE, ERRAND_WHEN, ERRAND_COST};
    constexpr int TOPIC = 1 + sizeof facts / sizeof facts[0];
    struct errand_list *list = reading->list;
    struct errand_lines *lines = &reading->lines;
    struct errand_option options[TOPIC + 1] = {
        {"ignore", say(list, MSG_ERRAND_ASK_IGNORE)},
        [TOPIC] = {"topic", say(list, MSG_ERRAND_ASK_TOPIC)}};
    const char *text = line.text + word_list_measure_start(MSG_ERRAND_SIGNS_NOTES, line.text);
    text += measure_item_number(text);
    const char *sign =
        errand_mark_take_explained(reading->header, reading->row, &text, list->arena);
    if (sign != nullptr) {
        options[1] = (struct errand_option){"marked", say(list, MSG_ERRAND_ASK_MARKED, sign)};
        text = pose(reading, line, options, 2) == 1 ? text : "";
        lines->footnotes = errand_mark_add(lines->footnotes, sign, text, list->arena);
        return;
    }
    for (int i = 1; i < TOPIC; i++) {
        options[i] = (struct errand_option){
            errands_name_key(facts[i - 1]),
            say(list, MSG_ERRAND_ASK_NOTE, errands_label_fact(facts[i - 1], list->lang))};
    }
    int chosen = pose(reading, line, options, line.may_be_topic ? TOPIC + 1 : TOPIC);
    if (chosen == TOPIC) {
        set_topic(reading, line.text);
    } else if (chosen > 0) {
        const char **fact = &lines->facts[facts[chosen - 1]];
        *fact = errand_cell_append(*fact, text, list->arena);
    }
}

/* Asks the importing user about a spreadsheet row that is no errand and was not understood. Each
 * sentence gets its own question, because one note often holds unrelated things, such as a colour
 * key and the office's address. */
static void ask_about(struct errand_reading *reading, const char *text, size_t at)
{
    constexpr int SENTENCES_MOST = 6;
    struct arena *arena = reading->list->arena;
    struct errand_lines *lines = &reading->lines;
    if (lines->unexplained++ == 0) {
        lines->first_row = reading->row;
        lines->first_at = at;
    }
    const char *id = arena_printf(arena, "line.%zu.%zu", reading->header->number, reading->row);
    for (int n = 1; *text != '\0' && lines->unexplained <= ERRAND_LINES_MOST; n++) {
        size_t len = n < SENTENCES_MOST ? measure_sentence(reading, text) : strlen(text);
        const char *sentence = arena_strndup(arena, text, len);
        const char *hours = read_hours(sentence, arena);
        text += len + strspn(text + len, " \n");
        if (hours == nullptr || hours[0] != '\0') {
            ask_about_sentence(reading,
                               (struct line_question){
                                   n > 1 ? arena_printf(arena, "%s.%d", id, n) : id, sentence, at,
                                   .may_be_topic = n == 1 && *text == '\0' &&
                                                   utf8_count(sentence) <= ERRAND_TOPIC_MAX});
        }
    }
}

static bool repeats_title(const struct errand_reading *reading, const char *text)
{
    constexpr int TITLES_MOST = 5;
    for (size_t row = 0; row < reading->row && row < reading->header->row && row < TITLES_MOST;
         row++) {
        if (str_equal(join_row(reading, row), text)) {
            return true;
        }
    }
    return false;
}

void errand_lines_read(struct errand_reading *reading)
{
    constexpr int PLAIN_TITLE_MOST = 8;
    struct arena *arena = reading->list->arena;
    const struct errand_header *header = reading->header;
    size_t first = 0, n = errand_header_count_texts(header->sheet, reading->row, &first, arena);
    const char *text = join_row(reading, reading->row), *hours = read_hours(text, arena);
    bool is_export = errand_header_find_column(header, COLUMN_ID) < header->sheet->columns;
    if (is_export || consists_of(MSG_ERRAND_SIGNS_PAGES, errand_cell_fold(text, arena)) ||
        repeats_title(reading, text)) {
        return;
    }
    if (hours != nullptr) {
        if (hours[0] != '\0') {
            note_hours(reading, hours);
        }
        return;
    }
    const char *title = shorten_title(text, arena);
    bool is_above = reading->row < header->row;
    bool is_section = is_marked_title(text, arena) ||
                      (!is_above && n == 1 && utf8_count(title) <= PLAIN_TITLE_MOST &&
                       strpbrk(title, DIGITS) == nullptr);
    if (n > 2 || !is_caption(text, arena) || (!is_section && !is_above)) {
        ask_about(reading, text, first);
    } else if (is_section) {
        set_topic(reading, text);
    }
}

void errand_lines_finish(struct errand_reading *reading)
{
    struct errand_list *list = reading->list;
    const struct errand_lines *lines = &reading->lines;
    bool has_given = false;
    for (size_t i = reading->first_errand; i < list->n; i++) {
        const char **listed = list->rows[i].listed;
        if (listed[ERRAND_WHEN] == nullptr && lines->hours != nullptr && !lines->hours_differ) {
            listed[ERRAND_WHEN] = lines->hours;
            has_given = true;
        }
        errand_mark_explain(list, &list->rows[i], lines->footnotes);
        for (int fact = 0; fact < ERRAND_FACTS; fact++) {
            if (lines->facts[fact] != nullptr) {
                listed[fact] = errand_cell_append(listed[fact], lines->facts[fact], list->arena);
            }
        }
    }
    if (lines->hours != nullptr) {
        errand_list_remark(
            list, false,
            say(list, has_given ? MSG_ERRAND_LIST_HOURS_FROM_NOTE : MSG_ERRAND_ASK_HOURS_UNUSED,
                lines->hours));
    }
}
