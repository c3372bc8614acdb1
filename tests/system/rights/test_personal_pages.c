/* Follows the links of the staff pages as a kiosk gets them. A personal text must not appear where
 * the kiosk would read it aloud, and showing a page with one must be recorded in the access log. */
#include <ctype.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/pages/page.h"
#include "core/pages/steps.h"
#include "core/store/body.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "system/rights/story.h"

/* At most this many pages are checked among those whose paths begin alike and are equally long. */
constexpr int ALIKE_MAX = 3;

struct crawl {
    struct story *story;
    json_t *paths;  /* The paths that are still to be checked. */
    json_t *counts; /* How often each path and each shape of path has been seen. */
    char marks[32]; /* The letters of the personal test texts that were shown. */
};

/* Returns the letter of the first test markup <z:X> in the text that has a capital X, which denotes
 * personal data. Returns 0 if there is none. */
static char find_mark(const char *text)
{
    for (const char *at = text; at != nullptr && (at = strstr(at, "<z:")) != nullptr; at++) {
        if (isupper((unsigned char)at[3])) {
            return at[3];
        }
    }
    return '\0';
}

static json_int_t count(struct crawl *crawl, const char *key)
{
    json_int_t n = row_int(crawl->counts, key) + 1;
    json_object_set_new(crawl->counts, key, json_integer(n));
    return n;
}

static void add_path(struct crawl *crawl, const char *path)
{
    if (path == nullptr || str_starts(path, "out/") || strchr(path, '{') != nullptr ||
        count(crawl, path) > 1) {
        return;
    }
    char shape[LEDGER_PATH_SIZE] = "#";
    size_t len = 1, steps = 0;
    for (const char *at = path; *at != '\0'; at++) {
        steps += *at == '/';
        if (*at == '/' || (steps < 2 && !isdigit((unsigned char)*at))) {
            shape[len++] = *at;
        }
    }
    if (count(crawl, shape) <= ALIKE_MAX) {
        json_array_append_new(crawl->paths, json_string(path));
    }
}

static void check_silent(const char *path, const char *text)
{
    if (text != nullptr && find_mark(text) != '\0') {
        check_fail("%s: a kiosk would speak “%s”", path, text);
    }
}

/* Checks that this part of a staff page has no personal text where the kiosk would read it aloud.
 * Returns whether it shows any personal text. */
static bool check_part(struct crawl *crawl, const char *path, const struct outline_part *part)
{
    const struct ledger_deed *deed = part->deed;
    const char *const texts[] = {part->label, part->line, part->tag};
    bool is_hidden = part->is_personal && part->kind != OUTLINE_HEADING &&
                     part->kind != OUTLINE_NOTE && part->kind != OUTLINE_FACT;
    bool shows = false;
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        char mark = find_mark(texts[i]);
        if (!is_hidden && !(part->is_personal && part->kind == OUTLINE_FACT && i == 1)) {
            check_silent(path, texts[i]);
        }
        if (mark != '\0' && strchr(crawl->marks, mark) == nullptr) {
            crawl->marks[strlen(crawl->marks)] = mark;
        }
        shows = shows || mark != '\0';
    }
    check_silent(path, deed != nullptr ? deed->said : nullptr);
    add_path(crawl, deed != nullptr ? deed->then : part->go);
    return shows;
}

static void check_page(struct crawl *crawl, const char *path)
{
    SCOPED_ARENA arena = {};
    SCOPED_BUF text = {};
    static struct ledger_place place = {.station = "demo",
                                        .typed = {{"who", "<z:N"}, {"wish", "\"<z:J>"}}};
    str_copy(place.path, sizeof place.path, path);
    buf_puts(&text, "{\"what\":\"ledger\"");
    ledger_place_put(&place, &text);
    buf_putc(&text, '}');
    json_auto_t *answer = story_ask(crawl->story, 'h', json_loads(text.data, 0, nullptr));
    struct ledger_page page = ledger_page_take(json_object_get(answer, "page"), &arena);
    bool shows = find_mark(page.input.text) != '\0' && !page.keeps_typed;
    check_silent(path, page.outline.title);
    check_silent(path, page.outline.line);
    for (size_t i = 0; i < page.outline.n; i++) {
        shows = check_part(crawl, path, &page.outline.parts[i]) || shows;
    }
    add_path(crawl, page.input.kind != LEDGER_NO_INPUT ? page.input.then : nullptr);
    /* The access log stores the path only up to STEP_FORM, because the rest holds what the user has
     * chosen in a form. */
    const char *step = strstr(page.path, STEP_FORM);
    const char *recorded =
        step != nullptr ? arena_strndup(&arena, page.path, (size_t)(step - page.path)) : page.path;
    if (shows && !db_int(store_db(crawl->story->data.store), 0,
                         "SELECT 1 FROM report_access WHERE kind = 'read' AND staff = 'h'"
                         " AND subject = ?1",
                         "s", recorded)) {
        check_fail("%s: reading it is not recorded", path);
    }
}

/* Checks that the access log's entry for a search says who was found, and that repeating the search
 * within minutes adds no entry. */
static void check_search(struct crawl *crawl)
{
    check_page(crawl, "people/search/found");
    check_page(crawl, "people/search/found");
    CHECK_INT(db_int(store_db(crawl->story->data.store), 0,
                     "SELECT count(*) FROM report_access WHERE subject = 'people/search/found'"
                     " AND shown = ?1",
                     "s", row_text(crawl->story->names, "her")),
              1);
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 8];
    struct crawl crawl = {&story, json_pack("[s]", ""), json_object(), ""};
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/hub.db", folder);
    story_begin(&story, path, &contact_cost_least);
    story_play(&story, nullptr);
    for (size_t i = 0; i < json_array_size(crawl.paths); i++) {
        check_page(&crawl, json_string_value(json_array_get(crawl.paths, i)));
    }
    check_search(&crawl);
    for (const char *mark = "NKWVT"; *mark != '\0'; mark++) {
        if (strchr(crawl.marks, *mark) == nullptr) {
            check_fail("no page showed the text with the mark %c", *mark);
        }
    }
    printf("%zu pages\n", json_array_size(crawl.paths));
    json_decref(crawl.paths);
    json_decref(crawl.counts);
    story_end(&story);
    fixture_remove(folder);
    return check_done();
}
