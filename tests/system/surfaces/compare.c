/* compare_surfaces FOLDER STATION: a kiosk, an offline kiosk and a phone must say the same.
 *
 * It plans a marker for each text of each kind of content, and notices of each sort, and cuts one
 * kiosk off. It then steps through their days, and reads home, lists, pages and search on all
 * three. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/log.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/catalogue/subjects.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/editable.h"
#include "core/content/load/check.h"
#include "core/content/load/content.h"
#include "core/i18n/msg/search.h"
#include "core/store/revision.h"
#include "features/studio/editor.h"
#include "hub/public/ticket/phone.h"
#include "lib/ui/text.h"
#include "service/public/switch.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/surfaces/kiosk.h"

#define TEXT(...) arena_printf(&s->arena, __VA_ARGS__)
#define HAS(page, words) (strstr(page, words) != nullptr)

enum surface { KIOSK, OFFLINE, PHONE, SURFACES };
static const char *const names[SURFACES] = {"the kiosk", "the offline kiosk", "the phone"};
constexpr int MARKERS_MAX = 400;
constexpr int PATHS_MAX = 1500;
constexpr int WORDS = 12;
/* Days of the test, counted from its first: when the planned texts begin and end, when searches are
 * compared, and when the comparison of home screens begins. */
constexpr int TEXTS_FROM = 2;
constexpr int TEXTS_UNTIL = 4;
constexpr int WORDS_DAY = 5;
constexpr int HOMES_FROM = 7;

/* These lists name texts as KIND or KIND.KEY. This first list has the texts that only the kiosk
 * shows, because phones have no place for them. */
static const char kiosk_only[] = " partner help team.works duty photo request.urgencies.promise ";
/* An offline kiosk shows an offline notice in place of these texts. */
static const char online_only[] = " station.name request.urgencies.promise ";
/* Planned changes to these texts may show before they take effect, because a timetable describes
 * its sessions in advance. */
static const char told_early[] = " series.when series.where series.who series.cost "
                                 " room.when room.where room.who room.cost ";

struct marker {
    const char *text, *kind, *key;
    bool is_name;
};

struct scene {
    struct world world;
    struct clerk clerk;
    struct editor editor;
    struct phone phone;
    struct kiosk_reader *kiosks[PHONE];
    struct arena arena;
    day_number first;
    struct marker markers[MARKERS_MAX];
    size_t markers_n;
    int notices;
};

/* ---- the station ---- */

static const char *rename_station(struct scene *s, const char *text, const char *station)
{
    const char *at = strstr(text, station);
    return at == nullptr ? text
                         : TEXT("%.*sdemo%s", (int)(at - text), text,
                                rename_station(s, at + strlen(station), station));
}

/* Starts a hub and two kiosks with the content in `folder`. The station is renamed to "demo", to
 * which the test's kiosks belong, and its notices are left out, because the test posts its own. */
static void open_station(struct scene *s, const char *folder, const char *station)
{
    struct content_report report = {};
    const struct content_row *rows = nullptr;
    size_t n = 0, kept = 0;
    int64_t revision = 0;
    world_start(&s->world, 2);
    s->first = day_of_instant(s->world.clock.wall);
    CHECK_INT(content_read(mechanisms, folder, s->first, &s->arena, &report, &rows, &n), OK);
    struct content_row *own = arena_array(&s->arena, n, sizeof *own);
    for (size_t i = 0; i < n; i++) {
        own[kept] = (struct content_row){rows[i].kind, rename_station(s, rows[i].id, station),
                                         rename_station(s, rows[i].json, station)};
        kept += !str_equal(rows[i].kind, "notice");
    }
    struct test_hub *hub = &s->world.hub;
    CHECK_INT(revision_publish(hub->store, own, kept, nullptr, &revision), OK);
    CHECK_INT(public_switch_set(hub->store, true), OK);
    hire(&s->world, "zhao", MEMBER_HEAD, "", &s->clerk);
    editor_open(&s->editor, &s->world, &s->clerk, AT_HUB);
    phone_open(&s->phone, hub->store, &hub->env, &hub->keys);
}

/* Publishes the edits, and takes ownership of them. They apply from day `from` until before day
 * `until`, or permanently if both are 0. */
static bool publish(struct scene *s, json_t *edits, int from, int until)
{
    SCOPED_FREE char *text = json_dumps(edits, JSON_COMPACT);
    const char *days = until == 0 ? ""
                                  : TEXT(",\"starts_at\":%lld,\"ends_at\":%lld",
                                         (long long)instant_of_day(s->first + from, 0),
                                         (long long)instant_of_day(s->first + until, 0));
    struct verdict verdict =
        editor_send(&s->editor, OP_EDIT, TEXT("\"station\":\"demo\",\"edits\":%s%s", text, days));
    json_decref(edits);
    return verdict.code == VERDICT_ACCEPTED;
}

static void close_kiosks(struct scene *s)
{
    for (int i = 0; i < PHONE && s->kiosks[i] != nullptr; i++) {
        kiosk_close(s->kiosks[i]);
        s->kiosks[i] = nullptr;
    }
}

/* Advances the clock to this day of the test, and syncs the first kiosk. The second kiosk stays
 * offline. */
static void go_to_day(struct scene *s, int day)
{
    struct world *world = &s->world;
    close_kiosks(s);
    station_wait(world, s->first + day - day_of_instant(world->clock.wall));
    world_hub_time(world);
    world->kiosks_len = 1;
    world_settle(world);
    world->kiosks_len = 2;
    for (int i = 0; i < PHONE; i++) {
        s->kiosks[i] =
            kiosk_open(world->kiosks[i].store, world->clock.wall, i == OFFLINE, &s->arena);
    }
}

/* ---- reading ---- */

static const char *find_link_end(const char *link, bool *has_words)
{
    const char *end = strstr(link, "</a>");
    int depth = 0;
    *has_words = false;
    for (const char *at = link; at < end; at++) {
        *has_words |= (depth == 0 && *at != '<' && *at != ' ') || str_starts(at, " aria-label=") ||
                      str_starts(at, " alt=");
        depth += (*at == '<') - (*at == '>');
    }
    return end;
}

static const char *get(struct scene *s, const char *path)
{
    s->phone.client++;
    s->world.clock.mono_ms += 1000;
    phone_get(&s->phone, path);
    CHECK_STR(s->phone.status < 400 ? path : "a page", path);
    bool has_words = true;
    for (const char *at = s->phone.body; (at = strstr(at, "<a ")) != nullptr;) {
        const char *end = find_link_end(at, &has_words);
        if (!has_words && strstr(TEXT("%.*s", (int)(end - at), at), " href=") != nullptr) {
            check_fail("%s has a link without text: %.*s", path, (int)(end - at), at);
        }
        at = end;
    }
    return s->phone.body;
}

/* Returns the link as an absolute path without its query, or NULL unless it leads to one of the
 * station's pages for phones. */
static const char *resolve(struct scene *s, const char *link)
{
    const char *path = link + strspn(link, "./");
    path = TEXT("/%.*s", (int)strcspn(path, "\"#?"), path);
    bool is_page = str_starts(path, "/S/demo") || str_starts(path, "/R/demo");
    return is_page && !HAS(path, "/picture/") ? path : nullptr;
}

static const char *find_item_path(struct scene *s, const struct search_item *item)
{
    switch (item->kind) {
    case CONTENT_NOTICE:
        return "/S/demo/notices";
    case CONTENT_SERIES:
        return TEXT("/S/demo/activities/%s", item->id);
    default:
        return TEXT("/S/demo/services/%s/%s", content_kind_word(item->kind), item->id);
    }
}

/* Returns the text of all of the station's pages for phones. All sessions of an event count as one
 * page. */
static const char *read_phone(struct scene *s)
{
    const char **paths = arena_array(&s->arena, PATHS_MAX, sizeof *paths);
    SCOPED_BUF text = {};
    size_t n = 0;
    const struct search_item *items =
        search_items(&s->arena, store_catalogue(s->world.hub.store), "demo", LANG_ZH, &n);
    /* The crawl also starts at the page of each searchable item, because only the search leads to
     * some of these pages. */
    for (size_t i = 0; i < n; i++) {
        paths[i] = find_item_path(s, &items[i]);
    }
    paths[n++] = "/S/demo";
    for (size_t i = 0; i < n; i++) {
        const char *page = get(s, paths[i]);
        buf_puts(&text, page);
        for (const char *at = page; (at = strstr(at, " href=\"")) != nullptr; at++) {
            const char *path = resolve(s, at + strlen(" href=\""));
            size_t k = 0;
            while (path != nullptr && k < n &&
                   strncmp(paths[k], path, strcspn(path, ".") + 1) != 0) {
                k++;
            }
            if (path != nullptr && k == n && n < PATHS_MAX) {
                paths[n++] = path;
            }
        }
    }
    CHECK(n > 10);
    return arena_strdup(&s->arena, text.data);
}

static const char *search(struct scene *s, enum surface surface, const char *words)
{
    if (surface != PHONE) {
        return kiosk_search(s->kiosks[surface], words);
    }
    const char *page = get(s, TEXT("/S/demo/services?q=%s", words));
    return strstr(strstr(page, "role=\"search\""), "</form>");
}

static bool denies(const char *results)
{
    return HAS(results, text_get(LANG_ZH, MSG_SEARCH_NONE));
}

/* ---- texts that are planned ---- */

/* Returns a new marker, by which a text is recognised on a page: a pair of rare Chinese characters
 * that no other marker has. */
static const char *make_marker(struct scene *s, const char *kind, const char *key)
{
    static const char *const firsts[] = {"鲲", "麒", "貔", "鸾", "麝", "獬", "鲛",
                                         "螭", "鹄", "鳌", "蟠", "鹳", "鹭", "貂",
                                         "獾", "鲟", "鳜", "鲈", "鸢", "隼"};
    static const char *const seconds[] = {"琥", "珀", "瑙", "翡", "玳", "瑁", "珊",
                                          "瑚", "璞", "瑾", "璜", "琮", "珏", "璋",
                                          "珩", "珞", "璎", "琉", "璃", "珂"};
    size_t n = s->markers_n++, row = sizeof firsts / sizeof firsts[0];
    CHECK(n < MARKERS_MAX);
    s->markers[n] = (struct marker){TEXT("%s%s", firsts[n % row], seconds[(n / row + n) % row]),
                                    kind, arena_strdup(&s->arena, key),
                                    str_equal(key, "name") && !str_equal(kind, "station")};
    return s->markers[n].text;
}

static json_t *make_text(const char *words)
{
    return json_pack("{ss ss}", "zh", words, "en", "Marked");
}

/* Returns a copy of the value with markers in it. The value may be a text, or a list whose first
 * entry has texts. Returns NULL for any other. */
static json_t *mark_value(struct scene *s, const char *kind, const struct editable_key *key,
                          const json_t *was)
{
    const struct rule *rule = key->rule;
    const struct shape *inner = rule->item != nullptr ? rule->item->shape : nullptr;
    if (rule->type == VALUE_TEXT || rule->type == VALUE_BODY) {
        return make_text(make_marker(s, kind, key->name));
    }
    json_t *now = json_deep_copy(was), *entry = json_array_get(now, 0);
    for (size_t i = 0; inner != nullptr && i < inner->len; i++) {
        const struct rule *part = &inner->rules[i];
        if ((part->type == VALUE_TEXT || part->type == VALUE_BODY) &&
            json_object_get(entry, part->key) != nullptr) {
            const char *marker = make_marker(s, kind, TEXT("%s.%s", key->name, part->key));
            json_object_set_new(entry, part->key, make_text(marker));
        }
    }
    if (json_equal(now, was)) {
        json_decref(now);
        return nullptr;
    }
    return now;
}

/* Returns the first object of this kind whose name the kiosk shows. */
static const json_t *choose_object(json_t *copy, const char *kind, const char *shown)
{
    const char *name;
    json_t *object;
    json_object_foreach(copy, name, object)
    {
        if (str_starts(name, kind) && name[strlen(kind)] == '/' &&
            json_text(json_object_get(object, "name"), LANG_ZH)[0] != '\0' &&
            HAS(shown, json_text(json_object_get(object, "name"), LANG_ZH)) &&
            !json_is_true(json_object_get(object, "confidential"))) {
            return object;
        }
    }
    return nullptr;
}

static void plan_texts(struct scene *s, int from, int until)
{
    json_auto_t *copy = station_content(&s->world, AT_HUB, "demo");
    const char *shown = kiosk_read_all(s->kiosks[KIOSK]);
    for (size_t i = 0; editable_at(i) != nullptr; i++) {
        struct editable_key keys[EDITABLE_KEYS_MAX];
        const char *kind = content_kind_word(editable_at(i)->kind);
        const json_t *object = choose_object(copy, kind, shown);
        size_t n = object != nullptr ? editable_keys(mechanisms, editable_at(i)->kind, keys) : 0;
        json_t *edits = json_array();
        for (const struct editable_key *key = keys; key < keys + n; key++) {
            const json_t *was = json_object_get(object, key->name);
            json_t *now = was != nullptr ? mark_value(s, kind, key, was) : nullptr;
            if (now != nullptr) {
                json_array_append_new(edits, json_pack("{ss ss ss sO so}", "kind", kind, "id",
                                                       json_word(object, "id"), "key", key->name,
                                                       "was", was, "now", now));
            }
        }
        if (json_array_size(edits) == 0) {
            json_decref(edits);
        } else if (!publish(s, edits, from, until)) {
            check_fail("the texts of the %s %s are refused", kind, json_word(object, "id"));
        }
    }
}

static void plan_page(struct scene *s, int from, int until)
{
    json_t *page =
        json_pack("{ss ss ss so s[{so so}]}", "id", "planned", "station", "demo", "icon", "doc",
                  "name", make_text(make_marker(s, "new page", "name")), "sections", "heading",
                  make_text("办法"), "body", make_text("请到前台。"));
    CHECK(publish(s, json_pack("[{ss ss so}]", "kind", "page", "id", "planned", "now", page), from,
                  until));
}

static bool is_listed(struct scene *s, const char *list, const struct marker *marker)
{
    return HAS(list, TEXT(" %s ", marker->kind)) ||
           HAS(list, TEXT(" %s.%s ", marker->kind, marker->key));
}

static void compare_marker(struct scene *s, const struct marker *marker, const char *where,
                           const char *const texts[SURFACES], bool is_due)
{
    bool shows[SURFACES], is_early = day_of_instant(s->world.clock.wall) < s->first + TEXTS_FROM;
    for (int i = 0; i < SURFACES; i++) {
        shows[i] = HAS(texts[i], marker->text);
        bool may_differ =
            shows[KIOSK] && is_listed(s, i == PHONE ? kiosk_only : online_only, marker);
        if (is_due ? shows[i] != shows[KIOSK] && !may_differ
                   : shows[i] && !(is_early && is_listed(s, told_early, marker))) {
            check_fail("day %d, %s: %s %s %s.%s", day_of_instant(s->world.clock.wall) - s->first,
                       where, names[i], shows[i] ? "shows" : "lacks", marker->kind, marker->key);
        }
    }
}

static void compare_texts(struct scene *s, bool is_due)
{
    const struct marker *end = s->markers + s->markers_n;
    for (const struct marker *one = s->markers; one < end; one++) {
        if (one->is_name) {
            const char *const found[] = {search(s, KIOSK, one->text), search(s, OFFLINE, one->text),
                                         search(s, PHONE, one->text)};
            compare_marker(s, one, "search", found, is_due);
        }
    }
    const char *const pages[] = {kiosk_read_all(s->kiosks[KIOSK]),
                                 kiosk_read_all(s->kiosks[OFFLINE]), read_phone(s)};
    size_t shown = 0;
    for (const struct marker *one = s->markers; one < end; one++) {
        compare_marker(s, one, "pages", pages, is_due);
        shown += HAS(pages[KIOSK], one->text);
    }
    /* Checks that enough markers were seen for the comparison to mean something. Not all can be: a
     * small station has few texts, and no page shows search words or the questions of a form. */
    CHECK(!is_due || (shown >= 10 && shown > s->markers_n / 2));
}

/* ---- notices ---- */

static json_t *make_day(struct scene *s, int day)
{
    struct date date = date_of_day(s->first + day);
    return json_string(TEXT("%d-%02d-%02d", date.year, date.month, date.day));
}

static void post(struct scene *s, const char *title, const char *kind, int from, int until)
{
    const char *id = TEXT("n-%d", s->notices++);
    json_t *notice =
        json_pack("{ss ss ss so so so}", "id", id, "station", "demo", "kind", kind, "title",
                  make_text(title), "from", make_day(s, from), "until", make_day(s, until));
    if (str_equal(kind, "closed")) {
        json_object_set_new(notice, "closure",
                            json_pack("{so sb}", "first", make_day(s, until), "shut", true));
    }
    CHECK(publish(s, json_pack("[{ss ss so}]", "kind", "notice", "id", id, "now", notice), 0, 0));
}

/* The test's notices. Each combination of them is posted for some days of its own. A notice with
 * `is_pressing` must be on every home screen. */
static const struct sort {
    const char *title, *kind;
    int days;
    bool is_pressing;
} sorts[] = {{"本站暂停一天", "closed", 4, true},
             {"全楼停水", "change", 3, true},
             {"失物招领", "news", 2, false},
             {"欢迎来借书", "news", 5, false}};
enum { SORTS = sizeof sorts / sizeof sorts[0], CHOICES = 1 << SORTS, CHOICE_DAYS = 5 };

static void compare_homes(struct scene *s, int choice, int day)
{
    const char *homes[SURFACES + 3] = {[PHONE] = get(s, "/S/demo")};
    for (int look = 3; look >= 0; look--) {
        homes[look == 0 ? KIOSK : PHONE + look] =
            kiosk_read_home(s->kiosks[KIOSK], (look & 1) != 0, (look & 2) != 0);
    }
    homes[OFFLINE] = kiosk_read_home(s->kiosks[OFFLINE], false, false);
    for (int k = 0; k < SORTS; k++) {
        bool runs = (choice >> k & 1) != 0 && day < sorts[k].days;
        /* The last three entries of `homes` are kiosk layouts with less room. They need to show a
         * notice only if it is pressing or the only one posted. */
        for (int i = 0; i < SURFACES + 3; i++) {
            bool shows = HAS(homes[i], sorts[k].title);
            bool must = runs && (sorts[k].is_pressing || choice == 1 << k ||
                                 (i < SURFACES && HAS(homes[KIOSK], sorts[k].title)));
            if (shows ? !runs : must) {
                check_fail("notices %x, day %d: home %d (%s) %s %s", choice, day, i,
                           names[i < SURFACES ? i : KIOSK], shows ? "shows" : "lacks",
                           sorts[k].title);
            }
        }
    }
    /* With a closure and a news notice both posted (choice 5), the closure must not hide the news,
     * which is current today, on the home screen of the kiosk. */
    if (choice == 5 && day < sorts[2].days) {
        CHECK(HAS(homes[KIOSK], sorts[2].title));
    }
}

/* Fills `words` with queries to test: 鸡蛋, and words from subjects of the search vocabulary, for
 * which the station may have no service. */
static void choose_words(struct scene *s, const char *words[WORDS])
{
    size_t n = 0;
    const struct subject *subjects =
        subjects_read(store_catalogue(s->world.hub.store), "demo", &s->arena, &n);
    words[0] = "鸡蛋";
    for (size_t i = 1; i < WORDS; i++) {
        const char *all = subjects[i * n / WORDS].words.zh;
        words[i] = arena_strndup(&s->arena, all, strcspn(all, " "));
    }
}

static void compare_search(struct scene *s, const char *word, bool runs, bool was_denied)
{
    for (int i = 0; i < SURFACES; i++) {
        const char *results = search(s, (enum surface)i, word);
        bool shows = HAS(results, TEXT("本周%s", word));
        if (shows != runs ||
            (runs ? denies(results) : i != PHONE && denies(results) != was_denied)) {
            check_fail("%s, for %s while its notice %s: it %s the notice and %s", names[i], word,
                       runs ? "runs" : "does not run", shows ? "shows" : "lacks",
                       denies(results) ? "denies the thing" : "denies nothing");
        }
    }
}

int main(int argc, char **argv)
{
    static struct scene scene;
    struct scene *s = &scene;
    const char *words[WORDS];
    bool was_denied[WORDS];
    if (argc != 3) {
        fprintf(stderr, "usage: compare_surfaces FOLDER STATION\n");
        return 2;
    }
    log_set_level(LOG_LEVEL_WARN);
    text_init();
    open_station(s, argv[1], argv[2]);
    station_settle(&s->world);
    go_to_day(s, 0);
    choose_words(s, words);
    for (size_t i = 0; i < WORDS; i++) {
        was_denied[i] = denies(search(s, KIOSK, words[i]));
    }
    plan_texts(s, TEXTS_FROM, TEXTS_UNTIL);
    close_kiosks(s);
    plan_page(s, TEXTS_FROM, TEXTS_UNTIL);
    for (size_t i = 0; i < WORDS; i++) {
        post(s, TEXT("本周%s的安排", words[i]), "news", WORDS_DAY, WORDS_DAY);
    }
    station_settle(&s->world);
    for (int day = TEXTS_FROM - 1; day <= TEXTS_UNTIL; day += day == TEXTS_FROM ? 2 : 1) {
        go_to_day(s, day);
        compare_texts(s, day == TEXTS_FROM);
    }
    for (int day = WORDS_DAY - 1; day <= WORDS_DAY + 1; day++) {
        go_to_day(s, day);
        for (size_t i = 0; i < WORDS; i++) {
            compare_search(s, words[i], day == WORDS_DAY, was_denied[i]);
        }
    }
    for (int choice = 1; choice < CHOICES; choice++) {
        int from = HOMES_FROM + (choice - 1) * CHOICE_DAYS;
        close_kiosks(s);
        for (int k = 0; k < SORTS; k++) {
            if ((choice >> k & 1) != 0) {
                post(s, sorts[k].title, sorts[k].kind, from, from + sorts[k].days - 1);
            }
        }
        station_settle(&s->world);
        for (int day = 0; day < CHOICE_DAYS; day += 2) {
            go_to_day(s, from + day);
            compare_homes(s, choice, day);
        }
    }
    printf("%s: %zu texts were planned\n", argv[2], s->markers_n);
    close_kiosks(s);
    phone_close(&s->phone);
    editor_close(&s->editor);
    world_stop(&s->world);
    arena_fini(&s->arena);
    return check_done();
}
