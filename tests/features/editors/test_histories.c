/* A randomised test of content editing: a manager at the hub and a community worker at a kiosk that
 * is often offline publish, schedule, translate and undo. The reference model keeps a stack of
 * versions for each text, and shares no code with the product's merge. Usage:
 * test_editors_histories [SEED [COUNT]] */
#include <inttypes.h>
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/diff/edit.h"
#include "features/objects/office.h"
#include "features/publishing/publication.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/sim/rng.h"

constexpr int STEPS = 50;
constexpr int SLOTS = 11;
constexpr int FACE_SLOTS = 5;

/* The texts that the editors change. A kiosk shows its own edits of the first FACE_SLOTS of them at
 * once, without waiting for the hub. */
static const struct slot {
    const char *object, *list, *id_key, *id, *key;
} slots[SLOTS] = {
    {"menu/resident", "items", "id", "rooms", "name"},
    {"menu/resident", "items", "id", "rooms", "line"},
    {"menu/resident", "items", "id", "about", "name"},
    {"season/spring", "items", "id", "a", "name"},
    {"season/spring", "items", "id", "b", "name"},
    {"page/yard", "sections", "heading", "a", "body"},
    {"page/yard", "sections", "heading", "b", "body"},
    {"page/yard", "sections", "heading", "c", "body"},
    {"request/ladder", "fields", "id", "a", "label"},
    {"request/ladder", "fields", "id", "b", "label"},
    {"request/ladder", "fields", "id", "c", "label"},
};

enum stage { UNSENT, PLANNED, IN_FORCE, ENDED };

/* One publication in the model. Publication n writes the word "wn" into the texts that it changes.
 * Number 0 stands for the initial content. */
struct entry {
    enum stage stage;
    instant at, starts_at, ends_at;
    int began; /* the order in which the publications came into force */
    int base[SLOTS];
    bool sets[SLOTS];
    bool adds_paragraph, is_private, is_reported, is_from_home;
    struct editor *author;
};

struct history {
    struct office office;
    struct editor kiosk;
    struct rng rng;
    struct entry all[STEPS + 1];
    int n, starts, reports;
    bool is_offline, is_private;
};

/* ---- the model ---- */

static int shown(const struct history *h, int slot)
{
    int top = 0;
    for (int i = 1; i < h->n; i++) {
        const struct entry *one = &h->all[i];
        top = one->stage == IN_FORCE && one->sets[slot] && one->began > h->all[top].began ? i : top;
    }
    return top;
}

static void drop_clashes(struct history *h, struct entry *one)
{
    for (int s = 0; s < SLOTS; s++) {
        if (one->sets[s] && one->base[s] != shown(h, s)) {
            one->sets[s] = false;
            one->is_reported = true;
        }
    }
}

static void turn(struct history *h, int number, enum stage to, bool is_scheduled)
{
    struct entry *one = &h->all[number];
    int before[SLOTS];
    one->is_reported &= to == IN_FORCE;
    for (int s = 0; s < SLOTS; s++) {
        before[s] = shown(h, s);
        one->is_reported |=
            one->stage == IN_FORCE && (one->is_private || (one->sets[s] && before[s] != number));
    }
    if (to == IN_FORCE) {
        drop_clashes(h, one);
        one->began = ++h->starts;
        h->is_private |= one->is_private;
    }
    one->stage = to;
    /* Later scheduled publications were drafted knowing that this one would start or end, so what
     * it changes becomes part of the base that their edits are compared with. */
    for (int i = number + 1; is_scheduled && i < h->n; i++) {
        for (int s = 0; h->all[i].stage == PLANNED && s < SLOTS; s++) {
            h->all[i].base[s] = shown(h, s) != before[s] ? shown(h, s) : h->all[i].base[s];
        }
    }
}

static void arrive(struct history *h, int number)
{
    struct entry *one = &h->all[number];
    instant now = h->office.world.clock.wall;
    drop_clashes(h, one);
    one->stage = PLANNED;
    if (one->ends_at != 0 && one->ends_at <= now) {
        turn(h, number, ENDED, false);
    } else if (one->starts_at <= now) {
        turn(h, number, IN_FORCE, one->starts_at != 0);
    }
}

/* ---- the product ---- */

static json_t *find_holder(const json_t *copy, struct slot slot)
{
    const json_t *list = json_object_get(json_object_get(copy, slot.object), slot.list);
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (str_equal(json_word(json_array_get(list, i), slot.id_key), slot.id)) {
            return json_array_get(list, i);
        }
    }
    return nullptr;
}

static int read_word(const json_t *copy, int slot, const char *lang)
{
    const char *word =
        json_word(json_object_get(find_holder(copy, slots[slot]), slots[slot].key), lang);
    return word[0] != '\0' ? (int)strtol(word + 1, nullptr, 10) : -1;
}

static void write_word(json_t *copy, int slot, int number, char english)
{
    json_object_set_new(find_holder(copy, slots[slot]), slots[slot].key,
                        json_pack("{s:o, s:o}", "zh", json_sprintf("w%d%c", number, 'a' + slot),
                                  "en", json_sprintf("%c%d", english, number)));
}

/* Sends the edits between two copies of the content, and takes ownership of both. */
static void send_edits(struct history *h, const struct entry *one, json_t *before, json_t *after)
{
    json_t *edits = edits_between(mechanisms, before, after);
    SCOPED_FREE char *text = json_dumps(edits, JSON_COMPACT);
    const char *members = arena_printf(&h->office.arena,
                                       "\"station\":\"demo\",\"starts_at\":%" PRId64
                                       ",\"ends_at\":%" PRId64 ",\"edits\":%s",
                                       one->starts_at, one->ends_at, text);
    CHECK(editor_send(one->author, OP_EDIT, members).code != VERDICT_REFUSED);
    json_decref(json_pack("[ooo]", edits, before, after));
}

static const char *name_of(struct history *h, const char *prefix, int number)
{
    return arena_printf(&h->office.arena, "%s%d", prefix, number);
}

/* Makes a random publication by `author`. It also adds a notice, so it always has one edit that
 * conflicts with nothing. */
static void publish(struct history *h, struct editor *author)
{
    struct world *world = &h->office.world;
    int number = h->n++, first = rng_chance(&h->rng, 350) ? (int)rng_range(&h->rng, 1, 2) : 0;
    day_number start = day_of_instant(world->clock.wall) + first;
    struct entry *one = &h->all[number];
    bool is_head = author->at == AT_HUB;
    *one = (struct entry){.at = world->clock.wall,
                          .author = author,
                          .starts_at = first > 0 ? instant_of_day(start, 0) : 0};
    one->ends_at =
        rng_chance(&h->rng, 500) ? instant_of_day(start + (int)rng_range(&h->rng, 1, 3), 0) : 0;
    json_t *before = station_content(world, author->at, "demo"), *after = json_deep_copy(before);
    for (int64_t i = rng_range(&h->rng, 1, 3); i > 0; i--) {
        int slot = (int)rng_range(&h->rng, 0, is_head ? SLOTS - 1 : SLOTS - 4);
        one->sets[slot] = true;
        one->base[slot] = read_word(before, slot, "zh");
        write_word(after, slot, number, 'E');
    }
    one->adds_paragraph = rng_chance(&h->rng, 250);
    if (one->adds_paragraph) {
        json_array_insert_new(json_object_get(json_object_get(after, "page/yard"), "sections"),
                              (size_t)rng_range(&h->rng, 0, 3),
                              json_pack("{s:s, s:s}", "heading", name_of(h, "p", number), "body",
                                        name_of(h, "b", number)));
    }
    one->is_private = is_head && first == 0 && !h->is_private && rng_chance(&h->rng, 200);
    if (one->is_private) {
        json_object_set_new(find_holder(after, slots[SLOTS - 1]), "class", json_string("personal"));
    }
    json_object_set_new(after, name_of(h, "notice/n", number),
                        json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "id", name_of(h, "n", number),
                                  "station", "demo", "kind", "news", "title", "明天停水", "from",
                                  "2026-11-01", "until", "2027-02-01"));
    send_edits(h, one, before, after);
    json_auto_t *seen = station_content(world, author->at, "demo");
    for (int s = 0; first == 0 && s < FACE_SLOTS; s++) {
        CHECK(!one->sets[s] || read_word(seen, s, "zh") == number);
    }
    if (is_head) {
        arrive(h, number);
    }
}

/* The manager renames a tile on today's home screen, even if that conflicts with planned
 * publications. */
static void rename_on_home(struct history *h)
{
    struct editor *head = &h->office.head;
    int number = h->n++;
    editor_do(head, "@home");
    int slot = editor_can(head, "tile.a") ? 3 : 0;
    struct entry *one = &h->all[number];
    *one = (struct entry){.at = h->office.world.clock.wall, .author = head, .is_from_home = true};
    one->sets[slot] = true;
    one->base[slot] = shown(h, slot);
    editor_do(head, arena_printf(&h->office.arena, "tile.%s name =w%d%c|E%d release",
                                 slots[slot].id, number, 'a' + slot, number));
    if (editor_can(head, "publish")) {
        editor_do(head, "publish");
    }
    arrive(h, number);
}

static void translate(struct history *h)
{
    json_t *before = station_content(&h->office.world, AT_HUB, "demo"),
           *after = json_deep_copy(before);
    int slot = (int)rng_range(&h->rng, 0, SLOTS - 1);
    write_word(after, slot, shown(h, slot), (char)rng_range(&h->rng, 'F', 'Z'));
    send_edits(h, &(struct entry){.author = &h->office.head}, before, after);
}

static struct publication find_record(struct history *h, const struct entry *one)
{
    const struct publication *list = nullptr;
    for (size_t i =
             publication_list(h->office.world.hub.store, "demo", STEPS, &h->office.arena, &list);
         i-- > 0;) {
        if (llabs(list[i].at - one->at) < 10) {
            return list[i];
        }
    }
    check_fail("a publication has no record");
    return (struct publication){.id = "", .leftovers = ""};
}

static void take_back(struct history *h)
{
    int number = (int)rng_range(&h->rng, 0, h->n - 1);
    const struct entry *one = &h->all[number];
    if (number > 0 && (one->stage == PLANNED || one->stage == IN_FORCE)) {
        const char *members = arena_printf(&h->office.arena, "\"station\":\"demo\",\"op\":\"%s\"",
                                           find_record(h, one).id);
        CHECK_INT(editor_send(&h->office.head, OP_EDIT_BACK, members).reason, REASON_NONE);
        turn(h, number, ENDED, false);
    }
}

static void pass_day(struct history *h)
{
    station_wait(&h->office.world, 1);
    world_hub_time(&h->office.world);
    for (int stage = IN_FORCE; stage >= PLANNED; stage--) {
        for (int i = 1; i < h->n; i++) {
            instant at = stage == PLANNED ? h->all[i].starts_at : h->all[i].ends_at;
            if ((int)h->all[i].stage == stage && at != 0 && at <= h->office.world.clock.wall) {
                turn(h, i, (enum stage)(stage + 1), true);
            }
        }
    }
}

static void compare(struct history *h, const enum stage *earlier)
{
    struct store *hub = h->office.world.hub.store;
    json_auto_t *copy = station_content(&h->office.world, AT_HUB, "demo");
    for (int s = 0; s < SLOTS; s++) {
        CHECK_INT(read_word(copy, s, "zh"), shown(h, s));
        CHECK_INT(read_word(copy, s, "en"), shown(h, s));
    }
    CHECK_STR(json_word(find_holder(copy, slots[SLOTS - 1]), "class"),
              h->is_private ? "personal" : "");
    for (int i = 1; i < h->n; i++) {
        const struct entry *one = &h->all[i];
        struct slot added = {"page/yard", "sections", "heading", name_of(h, "p", i), ""};
        CHECK_INT(find_holder(copy, added) != nullptr,
                  one->stage == IN_FORCE && one->adds_paragraph);
        CHECK_INT(copy_object(copy, "notice", name_of(h, "n", i)) != nullptr,
                  one->stage == IN_FORCE && !one->is_from_home);
        if (one->stage != earlier[i]) {
            struct publication record = find_record(h, one);
            if ((record.left_out > 0) != one->is_reported) {
                check_fail("publication %d in stage %d has the leftovers %s", i, one->stage,
                           record.leftovers);
            }
            /* An ended publication that could not be fully reverted may still need no attention
             * from staff, because another one that ended on the same day may have reverted the
             * rest. */
            CHECK(record.needs_attention || !one->is_reported || one->stage == ENDED);
            CHECK(!record.needs_attention ||
                  studio_reminder(hub, &one->author->clerk->member, "demo", LANG_ZH,
                                  &h->office.arena) != nullptr);
            h->reports += one->is_reported;
        }
    }
}

#define TILE(id) "{'id':'" id "','icon':'doc','target':'requests'}"
#define QUESTION(id) "{'id':'" id "','kind':'number','min':1,'max':9}"

static void begin(struct history *h)
{
    static const char objects[] =
        "{'season/spring':{'id':'spring','station':'demo','audience':'resident','name':'春节',"
        "'from':'2026-11-28','until':'2027-01-20','items':[" TILE("a") "," TILE(
            "b") "]},"
                 "'page/yard':{'id':'yard','station':'demo','icon':'doc','name':'院子','line':'院子',"
                 "'sections':[{'heading':'a'},{'heading':'b'},{'heading':'c'}]},"
                 "'request/ladder':{'id':'ladder','station':'demo'," FORM
                 ",'fields':[" QUESTION("a") "," QUESTION("b") "," QUESTION("c") "]}}";
    office_open(&h->office);
    editor_open(&h->kiosk, &h->office.world, &h->office.clerks[0], 0);
    json_t *before = station_content(&h->office.world, AT_HUB, "demo"),
           *after = json_deep_copy(before);
    json_object_update(after, office_json(&h->office, objects));
    for (int s = 0; s < SLOTS; s++) {
        write_word(after, s, 0, 'E');
    }
    h->all[h->n++] = (struct entry){.stage = IN_FORCE, .author = &h->office.head};
    send_edits(h, &h->all[0], before, after);
    station_settle(&h->office.world);
}

static void step(struct history *h)
{
    enum stage earlier[STEPS + 1];
    int64_t choice = rng_range(&h->rng, 0, 99);
    for (int i = 0; i <= STEPS; i++) {
        earlier[i] = h->all[i].stage;
    }
    h->office.world.clock.wall += 60;
    h->office.world.clock.mono_ms += 60000;
    if (choice < 7) {
        rename_on_home(h);
    } else if (choice < 50) {
        publish(h, choice < 28 ? &h->office.head : &h->kiosk);
    } else if (choice < 60) {
        translate(h);
    } else if (choice < 72) {
        take_back(h);
    } else if (choice < 88) {
        pass_day(h);
    } else {
        h->is_offline = !h->is_offline;
    }
    for (int i = 1; !h->is_offline && i < h->n; i++) {
        if (h->all[i].stage == UNSENT) {
            arrive(h, i);
        }
    }
    if (!h->is_offline) {
        CHECK(link_settle(&h->office.world.kiosks[0], &h->office.world.hub));
    }
    compare(h, earlier);
}

int main(int argc, char **argv)
{
    int64_t first = 1, count = 3, publications = 0, reports = 0;
    CHECK(argc < 2 || str_to_int(argv[1], 0, INT32_MAX, &first));
    CHECK(argc < 3 || str_to_int(argv[2], 1, INT32_MAX, &count));
    for (int64_t seed = first; seed < first + count && check_failures == 0; seed++) {
        struct history history = {.n = 0};
        rng_init(&history.rng, (uint64_t)seed);
        begin(&history);
        for (int i = 0; i < STEPS && check_failures == 0; i++) {
            step(&history);
            if (check_failures > 0) {
                check_fail("at step %d of seed %" PRId64, i, seed);
            }
        }
        publications += history.n;
        reports += history.reports;
        editor_close(&history.kiosk);
        office_close(&history.office);
    }
    CHECK(reports > 0);
    printf("%" PRId64 " publications, %" PRId64 " reports of leftovers\n", publications, reports);
    return check_done();
}
