/* The way back from rows to files: into nothing, and into files that people have kept. */
#include "support/check.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/str.h"
#include "core/content/export/export.h"
#include "core/content/load/check.h"
#include "service/registry/features.h"

#define LEN(array) (sizeof(array) / sizeof(array)[0])
enum { FILES_MAX = 128, TODAY = 20779 };

struct folder {
    struct content_file files[FILES_MAX];
    size_t len;
};

struct rows {
    struct content_row *list;
    size_t len;
};

static int compare_files(const void *a, const void *b)
{
    const struct content_file *left = a, *right = b;
    int sign = strcmp(left->station, right->station);
    return sign != 0 ? sign : strcmp(left->path, right->path);
}

static const char *text_of(const struct folder *folder, const char *path)
{
    for (size_t i = 0; i < folder->len; i++) {
        if (str_equal(folder->files[i].path, path)) {
            return folder->files[i].text;
        }
    }
    return NULL;
}

/* text NULL: the file goes. */
static void put(struct folder *folder, const char *path, const char *station, const char *text)
{
    size_t n = 0;
    for (size_t i = 0; i < folder->len; i++) {
        if (!str_equal(folder->files[i].path, path)) {
            folder->files[n++] = folder->files[i];
        }
    }
    if (text != NULL) {
        folder->files[n++] = (struct content_file){path, station, text, strlen(text)};
    }
    folder->len = n;
    qsort(folder->files, n, sizeof *folder->files, compare_files);
}

static struct rows rows_of(struct arena *arena, const struct folder *folder)
{
    struct content_report report;
    const struct content_row *rows = NULL;
    size_t n = 0;
    if (content_read_files(mechanisms, folder->files, folder->len, TODAY, arena, &report, &rows,
                           &n) != OK) {
        for (size_t i = 0; i < report.notes_len; i++) {
            if (report.notes[i].severity == CONTENT_ERROR) {
                check_fail("%s", content_note_line(arena, &report.notes[i]));
            }
        }
    }
    struct rows copy = {arena_array(arena, n + 1, sizeof *rows), n};
    for (size_t i = 0; i < n; i++) {
        copy.list[i] = rows[i];
    }
    return copy;
}

/* Returns how many files changed. */
static size_t export_into(struct arena *arena, struct folder *folder, struct rows rows)
{
    struct export_result result;
    CHECK_INT(export_prepare_files(mechanisms, folder->files, folder->len, rows.list, rows.len,
                                   TODAY, arena, &result),
              OK);
    for (size_t i = 0; i < result.problems.len; i++) {
        check_fail("%s", result.problems.list[i]);
    }
    for (size_t i = 0; i < result.changes_len; i++) {
        put(folder, result.changes[i].path, result.changes[i].station, result.changes[i].text);
    }
    return result.changes_len;
}

#define STATION                                                                                    \
    "station: {id: s, name: A, area: B, address: C, hours: D, phone: 000-1,\n"                     \
    "          desk: {opens: 09:00, closes: 18:00}}\n"
#define TILE(id, name) "{id: " id ", icon: map, name: " name ", target: tickets}"
#define MENU "menus:\n  - id: m\n    audience: rider\n    items:"
#define NOTICE(id)                                                                                 \
    "  - id: " id "\n    kind: news\n    title: T\n    from: 2026-11-01\n    until: 2026-12-01\n"
#define YEAR "calendar:\n  id: 2026\n  announced: true\n"
#define DAY(name, day) "{name: " name ", from: 2026-05-0" day ", until: 2026-05-0" day "}"

static struct folder least(void)
{
    struct folder folder = {0};
    put(&folder, "./s/station.yaml", "s", STATION);
    put(&folder, "./s/menus.yaml", "s", MENU "\n      - " TILE("a", "A") "\n");
    return folder;
}

/* ---- into nothing ---- */

static void check_round_trip(struct arena *arena, struct rows rows, struct folder *folder)
{
    CHECK(export_into(arena, folder, rows) > 0);
    struct rows again = rows_of(arena, folder);
    CHECK_INT(again.len, rows.len);
    for (size_t i = 0; i < rows.len && i < again.len; i++) {
        CHECK_STR(again.list[i].kind, rows.list[i].kind);
        CHECK_STR(again.list[i].json, rows.list[i].json);
    }
    CHECK_INT(export_into(arena, folder, rows), 0);
}

static void add_files(struct arena *arena, struct folder *folder, const char *from,
                      const char *station)
{
    glob_t found;
    CHECK_INT(glob(arena_printf(arena, "%s/*.yaml", from), 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        const char *name = found.gl_pathv[i] + strlen(from) + 1;
        char *text;
        size_t len;
        CHECK_INT(file_read(arena, found.gl_pathv[i], YAML_BYTES_MAX, &text, &len), OK);
        put(folder, arena_printf(arena, "./%s%s%s", station, station[0] != '\0' ? "/" : "", name),
            station, text);
    }
    globfree(&found);
}

static void test_shipped(struct arena *arena)
{
    struct folder kept = {0}, made = {0};
    add_files(arena, &kept, "kiosk-config", "");
    add_files(arena, &kept, "kiosk-config/demo", "demo");
    add_files(arena, &kept, "tests/system/e2e/hill", "hill");
    add_files(arena, &kept, "kiosk-config/riverside", "riverside");
    struct rows rows = rows_of(arena, &kept);
    CHECK(rows.len > 100);
    CHECK_INT(export_into(arena, &kept, rows), 0);
    check_round_trip(arena, rows, &made);
    CHECK(text_of(&made, "./calendar-2026.yaml") != NULL);
    CHECK_STR(
        text_of(&made, "./hill/station.yaml"),
        "station:\n  id: hill\n  name: {zh: 山坡驿站, en: Hill}\n  area: 山\n  address: 山路1号\n"
        "  hours: 全天\n  phone: 000-1\n  desk: {opens: 09:00, closes: 18:00}\n"
        "  microphone: true\n  check_in: {hours: 3}\n");
    CHECK_STR(
        text_of(&made, "./hill/menus.yaml"),
        "menus:\n  - id: hill-r\n    audience: rider\n    items:\n"
        "      - {id: plan, icon: map, name: {zh: 地图, en: Map}, target: plan, size: large}\n"
        "      - {id: lend, icon: umbrella, name: {zh: 借雨衣, en: Lend}, target: lend, size: large}\n"
        "      - {id: sup, icon: gift, name: {zh: 领口罩, en: Masks}, target: supplies}\n");
}

/* ---- in place ---- */

/* What is made of `before`, given the rows of `after`, is `after` itself. NULL: no such file. */
static const struct change {
    const char *path, *before, *after;
} changes[] = {
    /* a tile renamed */
    {"./s/menus.yaml",
     "# 首页\n" MENU "  # 这些\n      - " TILE("a", "{zh: '甲',  en: A}") " # 一\n",
     "# 首页\n" MENU "  # 这些\n      - " TILE("a", "{zh: '甲',  en: \"B, C\"}") " # 一\n"},
    /* tiles move with their comments; what stands alone stays */
    {"./s/menus.yaml",
     MENU "\n    # a\n    - " TILE("a", "A") " # 1\n\n    # alone\n\n    - " TILE(
         "b", "B") "\n      # b\n# end\n",
     MENU "\n    - " TILE("b", "B") "\n      # b\n\n    # alone\n\n    # a\n    - " TILE(
         "a", "A") " # 1\n# end\n"},
    /* one goes, one comes, and one that terminals keep apart stands between */
    {"./s/menus.yaml",
     MENU "\n      # a\n      - " TILE("a", "A") "\n      - " TILE("b", "B") " # b\n",
     MENU
     "\n      - " TILE("b", "B") " # b\n      - {id: l, icon: map, name: L, target: lend}\n      - " TILE(
         "c", "\"true\"") "\n"},
    /* in brackets */
    {"./s/menus.yaml",
     MENU " [ # all\n      " TILE("a", "A") ", # a\n      # b\n      " TILE("b", "B") "\n    ]\n",
     MENU " [ # all\n      # b\n      " TILE("b", "B") ",\n      " TILE(
         "a", "A") ", # a\n      " TILE("c", "C") "\n    ]\n"},
    /* the key beside the dash goes; a new one looks like its neighbour */
    {"./s/menus.yaml",
     MENU
     "\n      - size: bar\n        id: a # a\n        icon: map\n        name: A\n        target: tickets\n",
     MENU
     "\n      - id: a # a\n        icon: map\n        name: A\n        line: L\n        target: tickets\n"
     "      - id: b\n        icon: map\n        name: B\n        target: tickets\n"},
    {"./s/notices.yaml", "# head\nnotices:\n" NOTICE("a"),
     "# head\nnotices:\n" NOTICE("a") NOTICE("b")},
    {"./s/notices.yaml", "notices:\n" NOTICE("a") "\n" NOTICE("b") "# end\n",
     "notices:\n" NOTICE("b") "\n" NOTICE("c") "# end\n"},
    {"./s/notices.yaml", "notices:\n" NOTICE("a") "\n" NOTICE("b"),
     "notices:\n" NOTICE("c") "\n" NOTICE("a") "\n" NOTICE("b")},
    /* the last of a list, and the first again */
    {"./s/notices.yaml", "# head\nnotices: # all\n" NOTICE("a") "texts:\n",
     "# head\nnotices: # all\ntexts:\n"},
    {"./s/x.yaml", "texts: # all\n# end\n", "texts: # all\n  - {id: a, text: A}\n# end\n"},
    {"./s/x.yaml", "texts: []\n", "texts:\n  - {id: a, text: A}\n"},
    {"./s/texts.yaml", "# none yet\n", "# none yet\ntexts:\n  - {id: a, text: A}\n"},
    {"./s/texts.yaml", NULL, "texts:\n  - id: a\n    text: |\n      A\n\n      # B\n"},
    {"./s/texts.yaml", "texts:\n- id: a\n  text: | # c\n     A\n     B\n\n# end\n",
     "texts:\n- id: a\n  text: | # c\n     A\n     C\n\n# end\n"},
    {"./s/texts.yaml", "texts:\n- id: a\n  text: > # c\n     A\n     B\n\n# end\n",
     "texts:\n- id: a\n  text: C # c\n\n# end\n"},
    {"./s/texts.yaml", "texts:\n- id: a\n  text:\n    zh: A # c\n    en: B\n",
     "texts:\n- id: a\n  text:\n    zh: C # c\n"},
    {"./s/texts.yaml", "texts:\n- {id: a, text: {zh: {zh: B}, en: [C]}}\n",
     "texts:\n- {id: a, text: {zh: A, en: C}}\n"},
    /* a block would swallow the comment */
    {"./s/notices.yaml", "notices:\n" NOTICE("a") "\n        # far\n",
     "notices:\n" NOTICE(
         "a") "  - id: b\n    kind: news\n    title: T\n    body: |\n      A\n      B\n"
              "    from: 2026-11-01\n    until: 2026-12-01\n\n        # far\n"},
    {"./s/texts.yaml", "texts:\n- id: a\n  text: A\n\n      # far\n",
     "texts:\n- id: a\n  text: A\n- id: b\n  text: \"A\\nB\"\n\n      # far\n"},
    /* nested values; numbers keep their spelling */
    {"./s/station.yaml",
     "station:\n  screen: {diagonal_inch: 21.0}\n  id: s\n  name: A\n  area: B\n  address: C\n  hours: D\n"
     "  phone: \"000-1\"\n  desk:\n    closes: 18:00 # late\n    opens: 09:00\n  printer:\n    cutter: true\n",
     "station:\n  screen: {diagonal_inch: 21.0}\n  id: s\n  name: A\n  area: B\n  address: C\n  hours: D\n"
     "  phone: \"000-1\"\n  night_phone: 000-2\n  desk:\n    closes: 19:30 # late\n    opens: 09:00\n  printer: {}\n"},
    /* lists without ids */
    {"./calendar-2026.yaml",
     YEAR "  holidays:\n    - " DAY("A", "1") " # a\n    - " DAY("B", "2") " # b\n    - " DAY(
         "C", "3") " # c\n"
                   "  workdays: [ 2026-01-04,2026-02-14,\n    2026-02-28 ] # w\n",
     YEAR "  holidays:\n    - " DAY("B", "2") " # b\n    - " DAY(
         "C", "4") " # c\n"
                   "  workdays: [ 2026-02-14,\n    2026-02-28, 2026-05-09 ] # w\n"},
    {"./calendar-2026.yaml", YEAR "  holidays: # h\n    - " DAY("A", "1") "\n",
     YEAR "  holidays: [] # h\n"},
    {"./calendar-2026.yaml", NULL, YEAR},
    {"./calendar-2026.yaml", "# 2026\n" YEAR, NULL},
    {"./x.yaml", "# head\n" YEAR "texts:\n", "# head\ntexts:\n"},
};

enum manner { PLAIN, WINDOWS, UNENDED, MANNERS };

static const char *saved_as(struct arena *arena, const char *text, enum manner manner)
{
    if (text == NULL || manner == PLAIN) {
        return text;
    }
    if (manner == UNENDED) {
        return arena_strndup(arena, text, strlen(text) - 1);
    }
    struct buf out = {0};
    buf_puts(&out, "\xef\xbb\xbf");
    for (; *text != '\0'; text++) {
        buf_puts(&out, *text == '\n' ? "\r" : "");
        buf_putc(&out, *text);
    }
    const char *saved = arena_strdup(arena, out.data);
    buf_fini(&out);
    return saved;
}

static void test_changes(struct arena *arena)
{
    for (size_t i = 0; i < LEN(changes); i++) {
        const struct change *change = &changes[i];
        const char *station = str_starts(change->path, "./s/") ? "s" : "";
        for (enum manner manner = PLAIN; manner < (change->before != NULL ? MANNERS : 1);
             manner++) {
            struct folder folder = least(), after = least();
            put(&folder, change->path, station, saved_as(arena, change->before, manner));
            put(&after, change->path, station, saved_as(arena, change->after, manner));
            CHECK_INT(export_into(arena, &folder, rows_of(arena, &after)), 1);
            CHECK_STR(text_of(&folder, change->path), text_of(&after, change->path));
        }
    }
}

/* The order in force counts also where a section stands in two files. */
static void test_two_files(struct arena *arena)
{
    struct folder folder = least(), after = least();
    put(&folder, "./s/a.yaml", "s", "notices:\n" NOTICE("a") NOTICE("b"));
    put(&folder, "./s/b.yaml", "s", "notices:\n" NOTICE("c"));
    put(&after, "./s/a.yaml", "s", "notices:\n" NOTICE("a") NOTICE("c") NOTICE("b") NOTICE("d"));
    CHECK_INT(export_into(arena, &folder, rows_of(arena, &after)), 2);
    CHECK_STR(text_of(&folder, "./s/a.yaml"), "notices:\n" NOTICE("a"));
    CHECK_STR(text_of(&folder, "./s/b.yaml"), "notices:\n" NOTICE("c") NOTICE("b") NOTICE("d"));
}

static void check_refused(struct arena *arena, const struct folder *folder, struct rows rows,
                          const char *words)
{
    struct export_result result;
    CHECK_INT(export_prepare_files(mechanisms, folder->files, folder->len, rows.list, rows.len,
                                   TODAY, arena, &result),
              ERR_PARSE);
    CHECK_INT(result.changes_len, 0);
    const char *said = result.problems.len > 0 ? result.problems.list[result.problems.len - 1] : "";
    CHECK_STR(strstr(said, words) != NULL ? words : said, words);
}

static void test_refusals(struct arena *arena)
{
    static const char *const broken[] = {"texts:\n  - {id: a]\n", "texts:\nnotes: 1\n",
                                         "\ntexts: 1\n", "\n- a\n", "texts:\ntexts:\n"};
    struct folder folder = least();
    struct rows rows = rows_of(arena, &folder);
    for (size_t i = 0; i < LEN(broken); i++) {
        put(&folder, "./x.yaml", "", broken[i]);
        check_refused(arena, &folder, rows, "./x.yaml:2:");
    }
    folder = least();
    struct content_row *more = &rows.list[rows.len++];
    *more = (struct content_row){"text", "t",
                                 "{\"id\":\"t\",\"new\":1,\"station\":\"\",\"text\":\"A\"}"};
    check_refused(arena, &folder, rows, "“t” cannot be exported");
    more->json = "{\"id\":\"t\",\"station\":\"\"}";
    check_refused(arena, &folder, rows, "\"text\" is missing");
    more->json = "{\"id\":\"t\",\"station\":\"../s\",\"text\":\"A\"}";
    check_refused(arena, &folder, rows, "this release cannot export");
}

/* ---- whatever is edited ---- */

static size_t pick(uint64_t *seed, size_t n)
{
    *seed = *seed * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (size_t)(*seed >> 33) % n;
}

static json_t *awkward(uint64_t *seed, bool has_lines)
{
    static const char *const bits[] = {
        "a",        "甲",          "😀", " ",  ":",  ": ",   "#",   " #",
        "\"",       "'",           ",", "\\", "[",  "]",    "{",   "}",
        "-",        "- ",          "?", "|",  ">",  "*",    "&",   "!",
        "%",        "@",           "`", "~",  "12", "true", "---", "\xe2\x80\xa8",
        "\xc2\xa0", "\xe3\x80\x80"};
    char text[2][32] = {"", ""};
    for (size_t i = 0; i < 2; i++) {
        for (size_t n = 1 + pick(seed, has_lines ? 6 : 2); n > 0; n--) {
            size_t len = strlen(text[i]);
            snprintf(text[i] + len, sizeof text[i] - len, "%s",
                     has_lines && pick(seed, 3) == 0 ? "\n" : bits[pick(seed, LEN(bits))]);
        }
    }
    return pick(seed, 3) == 0 ? json_string(text[0])
                              : json_pack("{s:s, s:s}", "zh", text[0], "en", text[1]);
}

/* Of a list that keeps `fewest`: one is changed, moved, removed or added. fresh: taken. */
static void edit_list(uint64_t *seed, json_t *list, size_t fewest, json_t *fresh,
                      const char *const keys[2])
{
    size_t n = json_array_size(list), at = pick(seed, n + (n == 0));
    json_t *one = json_incref(json_array_get(list, at));
    size_t what = n == 0 ? 0 : pick(seed, 6);
    if (what == 0 && n < 8) {
        json_object_set_new(fresh, keys[0], awkward(seed, false));
        json_object_set_new(fresh, keys[1], awkward(seed, str_equal(keys[1], "body")));
        json_array_insert(list, pick(seed, n + 1), fresh);
    } else if (what == 1 && n > fewest) {
        json_array_remove(list, at);
    } else if (what == 2) {
        json_array_remove(list, at);
        json_array_insert(list, pick(seed, n), one);
    } else if (what == 3) {
        json_object_del(one, keys[1]);
    } else {
        json_object_set_new(one, keys[what % 2], awkward(seed, str_equal(keys[what % 2], "body")));
    }
    json_decref(one);
    json_decref(fresh);
}

static const char *dump(struct arena *arena, const json_t *json)
{
    char *text = json_dumps(json, JSON_COMPACT | JSON_SORT_KEYS);
    const char *copy = arena_strdup(arena, text);
    free(text);
    return copy;
}

static struct rows edit(struct arena *arena, uint64_t *seed, struct rows rows, int round)
{
    struct rows edited = {arena_array(arena, rows.len + 8, sizeof *rows.list), 0};
    json_t *notices = json_array();
    for (size_t i = 0; i < 2 * rows.len; i++) {
        struct content_row row = rows.list[i % rows.len];
        json_t *json = json_loads(row.json, 0, NULL);
        size_t order = (size_t)json_integer_value(json_object_get(json, "order"));
        if (str_equal(row.kind, "notice") && i < rows.len) {
            json_array_append_new(notices, json_null());
        } else if (str_equal(row.kind, "notice")) {
            json_array_set(notices, order, json);
        } else if (i < rows.len) {
            menu_gather(json);
            for (int k = 0; k < 2 && str_equal(row.kind, "menu"); k++) {
                edit_list(seed, json_object_get(json, "items"), 1,
                          json_pack("{s:o, s:s, s:s}", "id", json_sprintf("t%d-%d", round, k),
                                    "icon", "map", "target", k == 0 ? "lend" : "tickets"),
                          (const char *const[]){"name", "line"});
            }
            menu_finish(json);
            row.json = dump(arena, json);
            edited.list[edited.len++] = row;
        }
        json_decref(json);
    }
    edit_list(seed, notices, 0,
              json_pack("{s:o, s:s, s:s, s:s, s:s}", "id", json_sprintf("n%d", round), "kind",
                        "news", "from", "2026-11-01", "until", "2026-12-01", "station", "s"),
              (const char *const[]){"title", "body"});
    for (size_t i = 0; i < json_array_size(notices); i++) {
        json_t *json = json_array_get(notices, i);
        json_object_set_new(json, "order", json_integer((json_int_t)i));
        edited.list[edited.len++] = (struct content_row){
            "notice", arena_strdup(arena, json_string_value(json_object_get(json, "id"))),
            dump(arena, json)};
    }
    json_decref(notices);
    return edited;
}

static const char *const styles[] = {
    "# head\n" MENU
    "\n      # above a\n      - " TILE("a", "A") " # beside a\n\n      # above b\n      - " TILE(
        "b", "B") " # beside b\n\nnotices:\n" NOTICE("x") "\n" NOTICE("y") "# end\n",
    "# head\nnotices:\n- body: >-\n    A\n    B\n  id: x\n  kind: news\n  title:\n    zh: T\n    en: 'U\n      V'\n"
    "  from: 2026-11-01\n  until: 2026-12-01\n\n        # far\n" MENU
    "\n    # above a\n    - line: L\n      id: a # beside a\n      icon: map\n"
    "      name: A\n      target: tickets\n    # above b\n    -\n      id: b # beside b\n      name:\n        B\n      icon: map\n"
    "      target: tickets\n# end\n",
    "# head\n{menus: [{id: m, audience: rider, items: [\n  # above a\n  " TILE(
        "a",
        "A") " # beside a\n  ,\n  # above b\n  "
             "{ \"id\": \"b\", icon: map,\n name: {zh: B, en: C,}, target: tickets }, # beside b\n]}], notices: [ ]}\n# end\n",
};

static void check_comments(struct arena *arena, const char *text, const char *menu,
                           enum manner manner)
{
    CHECK(strstr(text, "# head") != NULL && strstr(text, "# end") != NULL);
    for (const char *id = "ab"; *id != '\0'; id++) {
        bool is_there = strstr(menu, arena_printf(arena, "\"id\":\"%c\"", *id)) != NULL;
        CHECK_INT(strstr(text, arena_printf(arena, "# above %c", *id)) != NULL, is_there);
        CHECK_INT(strstr(text, arena_printf(arena, "# beside %c", *id)) != NULL, is_there);
    }
    for (const char *end = strchr(text, '\n'); end != NULL; end = strchr(end + 1, '\n')) {
        CHECK_INT(end[-1] == '\r', manner == WINDOWS);
    }
}

static void test_edits(uint64_t first)
{
    struct arena arena = {0};
    uint64_t seed = first;
    enum manner manner = (enum manner)(first / LEN(styles) % MANNERS);
    struct folder folder = least();
    put(&folder, "./s/menus.yaml", "s", saved_as(&arena, styles[first % LEN(styles)], manner));
    struct rows read = rows_of(&arena, &folder);
    for (int round = 0; round < 10 && check_failures == 0; round++) {
        const char *before = text_of(&folder, "./s/menus.yaml");
        struct rows rows = edit(&arena, &seed, read, round);
        CHECK(export_into(&arena, &folder, rows) <= 1);
        read = rows_of(&arena, &folder);
        size_t same = 0;
        for (size_t i = 0; i < rows.len * read.len; i++) {
            same += str_equal(rows.list[i / read.len].json, read.list[i % read.len].json);
        }
        CHECK(same == rows.len && same == read.len);
        check_comments(&arena, text_of(&folder, "./s/menus.yaml"), rows.list[1].json, manner);
        if (check_failures > 0) {
            fprintf(stderr, "seed %d, round %d, from:\n%s\n", (int)first, round, before);
        }
    }
    arena_fini(&arena);
}

/* test_content_export [SEEDS] */
int main(int argc, char **argv)
{
    struct arena arena = {0};
    int64_t seeds = 90;
    CHECK(argc < 2 || str_to_int(argv[1], 0, INT32_MAX, &seeds));
    test_shipped(&arena);
    test_changes(&arena);
    test_two_files(&arena);
    test_refusals(&arena);
    arena_fini(&arena);
    for (int64_t seed = 0; seed < seeds && check_failures == 0; seed++) {
        test_edits((uint64_t)seed);
    }
    return check_done();
}
