/* Each row of spellings.txt is read as it says, or told as it says in both languages. What is read
 * can also be exported into. */
#include "support/check.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/str.h"
#include "core/content/export/export.h"
#include "core/content/load/content.h"
#include "service/registry/features.h"

#define ARROW " ⇒ "
#define TODAY day_of_date((struct date){2026, 10, 1})

static const char *const paths[] = {"categories.yaml",  "hill/notices.yaml",  "hill/rooms.yaml",
                                    "hill/series.yaml", "hill/services.yaml", "hill/station.yaml"};
enum { FILES = sizeof paths / sizeof paths[0], ROWS_LEAST = 150 };

struct office {
    struct content_file files[FILES];
    const char *changed; /* its path */
    int line;
};

struct reading {
    struct content_report report;
    const struct content_row *rows;
    size_t rows_len;
    const char *all; /* the rows as one text; NULL: refused */
};

static char *text_of(struct arena *arena, const char *path)
{
    char *text = NULL;
    size_t len = 0;
    CHECK_INT(
        file_read(arena, arena_printf(arena, "tests/core/content/%s", path), 1 << 20, &text, &len),
        OK);
    return text != NULL ? text : arena_strdup(arena, "");
}

static const char *unescaped(struct arena *arena, const char *text)
{
    static const char letters[] = "ntswbzLD";
    static const char *const signs[] = {"\n",     "\t",     " ",      "\u3000",
                                        "\u00a0", "\u200b", "\u2028", "\u200e"};
    const char *out = "";
    for (; *text != '\0'; text++) {
        const char *letter = text[0] == '\\' && text[1] != '\0' ? strchr(letters, text[1]) : NULL;
        out = letter != NULL ? arena_printf(arena, "%s%s", out, signs[letter - letters])
                             : arena_printf(arena, "%s%c", out, *text);
        text += letter != NULL;
    }
    return out;
}

static struct office office_with(struct arena *arena, const char *right, const char *typed)
{
    struct office office = {.line = 1};
    for (size_t i = 0; i < FILES; i++) {
        const char *text = text_of(arena, arena_printf(arena, "office/%s", paths[i]));
        const char *at = office.changed == NULL ? strstr(text, right) : NULL;
        if (at != NULL) {
            office.changed = paths[i];
            for (const char *before = text; before < at; before++) {
                office.line += *before == '\n';
            }
            text =
                arena_printf(arena, "%.*s%s%s", (int)(at - text), text, typed, at + strlen(right));
        }
        office.files[i] = (struct content_file){paths[i], i > 0 ? "hill" : "", text, strlen(text)};
    }
    return office;
}

static struct reading read_office(struct arena *arena, const struct office *office, enum lang lang)
{
    struct reading reading = {0};
    struct content_source source = {.features = mechanisms,
                                    .files = office->files,
                                    .files_len = FILES,
                                    .today = TODAY,
                                    .lang = lang};
    if (content_read_source(&source, arena, &reading.report, &reading.rows, &reading.rows_len) ==
        OK) {
        reading.all = "";
        for (size_t i = 0; i < reading.rows_len; i++) {
            reading.all = arena_printf(arena, "%s%s\n", reading.all, reading.rows[i].json);
        }
    }
    return reading;
}

static const char *all_said(struct arena *arena, const struct reading *reading)
{
    const char *said = "";
    for (size_t i = 0; i < reading->report.notes_len; i++) {
        said = arena_printf(arena, "%s\n  %s", said,
                            content_note_line(arena, &reading->report.notes[i]));
    }
    return said;
}

static bool is_same(const struct reading *a, const struct reading *b)
{
    return a->all != NULL && b->all != NULL && str_equal(a->all, b->all);
}

/* Export proves by itself that its files read back as the rows. */
static bool is_exported(struct arena *arena, const struct office *into, const struct reading *what)
{
    struct export_result result;
    return export_prepare_files(mechanisms, into->files, FILES, what->rows, what->rows_len, TODAY,
                                arena, &result) == OK;
}

static bool is_told(struct arena *arena, const struct office *office, const char *expected)
{
    struct reading english = read_office(arena, office, LANG_EN);
    struct reading chinese = read_office(arena, office, LANG_ZH);
    if (english.report.notes_len != 1 || chinese.report.notes_len != 1) {
        return false;
    }
    const struct content_note *note = english.report.notes, *zh = chinese.report.notes;
    return (note->severity == CONTENT_ERROR) == (expected[0] == '!') &&
           str_equal(note->file, office->changed) &&
           note->line == office->line + (expected[1] == '+') &&
           strstr(note->text, strchr(expected, ' ') + 1) != NULL &&
           strstr(note->text, "; expected ") != NULL && zh->line == note->line &&
           strstr(zh->text, "expected") == NULL && !str_equal(zh->text, note->text);
}

static void try_row(struct arena *arena, const char *row, const char *const parts[3])
{
    const char *expected = parts[2];
    struct office office = office_with(arena, parts[0], parts[1]);
    struct office plain = office_with(arena, "", "");
    struct office meant =
        str_starts(expected, "= ") ? office_with(arena, parts[0], expected + 2) : plain;
    struct reading got = read_office(arena, &office, LANG_EN);
    struct reading before = read_office(arena, &plain, LANG_EN);
    struct reading wanted = read_office(arena, &meant, LANG_EN);
    if (office.changed == NULL) {
        check_fail("%s: no file has that", row);
    } else if (expected[0] == '=' ? got.report.notes_len > 0 : !is_told(arena, &office, expected)) {
        check_fail("%s: in line %d; said was%s", row, office.line, all_said(arena, &got));
    } else if ((expected[0] == '=' || expected[1] == '=') && !is_same(&got, &wanted)) {
        check_fail("%s: read as\n%s", row, got.all);
    } else if (got.all != NULL &&
               !(is_exported(arena, &office, &got) && is_exported(arena, &office, &before) &&
                 is_exported(arena, &plain, &got))) {
        check_fail("%s: cannot be exported", row);
    }
}

static void test_table(void)
{
    struct arena table = {0}, arena = {0};
    char *rest = NULL;
    size_t rows = 0;
    for (const char *row = strtok_r(text_of(&table, "spellings.txt"), "\n", &rest); row != NULL;
         row = strtok_r(NULL, "\n", &rest)) {
        const char *typed = strstr(row, ARROW), *parts[3];
        const char *expected = typed != NULL ? strstr(typed + 1, ARROW) : NULL;
        if (expected == NULL || str_starts(row, "#  ")) {
            CHECK(row[0] == '#');
            continue;
        }
        parts[0] = unescaped(&arena, arena_strndup(&arena, row, (size_t)(typed - row)));
        typed += strlen(ARROW);
        parts[1] = unescaped(&arena, arena_strndup(&arena, typed, (size_t)(expected - typed)));
        parts[2] = unescaped(&arena, expected + strlen(ARROW));
        try_row(&arena, row, parts);
        rows++;
        arena_reset(&arena);
    }
    printf("%zu rows\n", rows);
    CHECK(rows >= ROWS_LEAST);
    arena_fini(&arena);
    arena_fini(&table);
}

/* Signs that were put in or taken out before it do not move a mistake's column. */
static void test_column(void)
{
    struct arena arena = {0};
    struct office office = office_with(&arena, "  desk: {opens: 08:30, closes: 17:30}",
                                       "\u3000desk：{opens：8点，closes：几点}");
    struct reading reading = read_office(&arena, &office, LANG_EN);
    CHECK_STR(all_said(&arena, &reading),
              "\n"
              "  hill/station.yaml:12:24: \"几点\" is not valid; expected a time of day HH:MM");
    arena_fini(&arena);
}

int main(void)
{
    test_table();
    test_column();
    return check_done();
}
