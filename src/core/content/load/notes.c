/* What is said about content: each thing once, and with what would fit. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/load/check.h"
#include "core/content/load/on_screen.h"
#include "core/i18n/msg/content_checks.h"

enum { NOTES_MAX = 1000, ARGUMENTS_MAX = 9 };

/* False: it has not been said of this file. */
static bool note_again(struct checker *checker, struct place at, const char *text)
{
    struct note *note = checker->is_edit ? NULL : checker->notes;
    while (note != NULL &&
           !(str_equal(note->note.text, text) && str_equal(note->note.file, checker->file))) {
        note = note->next;
    }
    if (note == NULL) {
        return false;
    }
    struct place later = at;
    if (at.line < note->note.line) {
        later.line = note->note.line;
        note->note.line = at.line;
        note->note.column = at.column;
    }
    if (note->again < NOTE_LINES_MAX) {
        note->lines[note->again] = later.line;
    }
    note->again += later.line != note->note.line;
    return true;
}

void check_note(struct checker *checker, enum content_severity severity, struct place at,
                const char *text)
{
    size_t *kept = &checker->notes_kept[severity];
    checker->errors += severity == CONTENT_ERROR;
    checker->notes_left_out += *kept == NOTES_MAX;
    if (*kept == NOTES_MAX || note_again(checker, at, text)) {
        return;
    }
    struct note *note = arena_alloc(checker->arena, sizeof *note);
    note->note =
        (struct content_note){severity, checker->file, at.line, at.column, text, checker->lang};
    note->next = checker->notes;
    checker->notes = note;
    *kept += 1;
}

void check_tell(struct checker *checker, enum content_severity severity, struct place at, int msg,
                ...)
{
    const char *arguments[ARGUMENTS_MAX + 1];
    size_t n = 0;
    va_list args;
    const struct screen_wording *wording = checker->is_edit ? on_screen_find((enum msg)msg) : NULL;
    if (checker->is_edit && severity == CONTENT_WARNING && wording == NULL) {
        return;
    }
    va_start(args, msg);
    while ((arguments[n] = va_arg(args, const char *)) != NULL && n < ARGUMENTS_MAX) {
        n++;
    }
    va_end(args);
    if (wording != NULL) {
        msg = (int)wording->on_screen;
        n = wording->arguments;
    }
    check_note(checker, severity, at,
               text_fill(checker->arena, checker->lang, (enum msg)msg, arguments, n));
}

void check_note_missing(struct checker *checker, const char *key)
{
    if (checker->is_edit) {
        checker->notes->missing = key;
    }
}

const char *check_quote(struct checker *checker, const char *text)
{
    enum { QUOTE_MAX = 24 };
    char *copy = arena_strdup(checker->arena, text);
    utf8_strip_controls(copy, false);
    size_t end = 0, len = strlen(copy);
    for (size_t n = 0, bytes = 0; n < QUOTE_MAX && end < len; n++, end += bytes) {
        (void)utf8_next(copy + end, len - end, &bytes);
    }
    return end == len ? copy : arena_printf(checker->arena, "%.*s…", (int)end, copy);
}

const char *check_number(const struct checker *checker, int64_t number)
{
    return text_number(checker->arena, number);
}

const char *check_join(const struct checker *checker, const char *list, const char *word)
{
    return arena_printf(checker->arena, "%s%s%s", list, list[0] == '\0' ? "" : ", ", word);
}

/* Letters added, left out, changed, or changed round with the next. */
static size_t count_slips(const char *a, const char *b, size_t most)
{
    while (*a != '\0' && *a == *b) {
        a++;
        b++;
    }
    if (*a == *b || most == 0) {
        return *a != *b;
    }
    size_t ways[] = {
        *a != '\0' ? count_slips(a + 1, b, most - 1) : most,
        *b != '\0' ? count_slips(a, b + 1, most - 1) : most,
        *a != '\0' && *b != '\0' ? count_slips(a + 1, b + 1, most - 1) : most,
        a[0] != '\0' && b[0] != '\0' && a[0] == b[1] && a[1] == b[0]
            ? count_slips(a + 2, b + 2, most - 1)
            : most,
    };
    size_t least = most;
    for (size_t i = 0; i < sizeof ways / sizeof ways[0]; i++) {
        least = ways[i] < least ? ways[i] : least;
    }
    return least + 1;
}

void near_offer(struct near *near, const char *word)
{
    enum { SHORT = 5 };
    size_t len = strlen(word), most = len <= 2 ? 0 : len <= SHORT ? 1 : 2;
    size_t slips = count_slips(near->typed, word, most);
    if (slips <= most && (near->word == NULL || slips < near->slips)) {
        near->word = word;
        near->slips = slips;
    }
}

/* ---- the report ---- */

const char *content_note_line(struct arena *arena, const struct content_note *note)
{
    return arena_printf(arena, "%s:%d:%d: %s", note->file, note->line, note->column,
                        note->severity == CONTENT_WARNING
                            ? text_fmt(arena, note->lang, MSG_FILE_WARNING, note->text)
                            : note->text);
}

static int compare_notes(const void *a, const void *b)
{
    const struct content_note *left = a;
    const struct content_note *right = b;
    int order = strcmp(left->file, right->file);
    if (order != 0) {
        return order;
    }
    if (left->line != right->line) {
        return left->line < right->line ? -1 : 1;
    }
    if (left->column != right->column) {
        return left->column < right->column ? -1 : 1;
    }
    return strcmp(left->text, right->text);
}

static int compare_lines(const void *a, const void *b)
{
    return *(const int *)a - *(const int *)b;
}

static const char *with_other_lines(const struct checker *checker, struct note *note)
{
    size_t n = note->again < NOTE_LINES_MAX ? note->again : NOTE_LINES_MAX;
    const char *lines = "";
    qsort(note->lines, n, sizeof *note->lines, compare_lines);
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || note->lines[i] != note->lines[i - 1]) {
            lines = check_join(checker, lines, check_number(checker, note->lines[i]));
        }
    }
    return text_fmt(checker->arena, checker->lang, MSG_FILE_ALSO, note->note.text,
                    n < note->again ? check_join(checker, lines, "…") : lines);
}

void check_report(const struct checker *checker, struct content_report *report)
{
    struct content_note *notes = arena_array(
        checker->arena, checker->notes_kept[CONTENT_ERROR] + checker->notes_kept[CONTENT_WARNING],
        sizeof *notes);
    *report = (struct content_report){.notes = notes, .notes_left_out = checker->notes_left_out};
    for (struct note *note = checker->notes; note != NULL; note = note->next) {
        notes[report->notes_len] = note->note;
        notes[report->notes_len++].text =
            note->again > 0 ? with_other_lines(checker, note) : note->note.text;
        *(note->note.severity == CONTENT_ERROR ? &report->errors : &report->warnings) += 1;
    }
    qsort(notes, report->notes_len, sizeof *notes, compare_notes);
}
