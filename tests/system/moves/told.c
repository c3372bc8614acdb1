/* walk_told FOLDER STATION FIRST_SEED COUNT plays a random sequence of booking actions for each of
 * these seeds, on the content in FOLDER, which test_told.py makes. Half as many sequences about
 * agreed home visits follow (told_visits.h), and with a further argument "visits" it plays only
 * these. With "news" it plays only those of told_news.h. */
#include "system/moves/told.h"

#include <assert.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/load/content.h"
#include "core/store/revision.h"
#include "features/notifications/channel.h"
#include "features/notifications/templates.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/moves/told_news.h"
#include "system/moves/told_visits.h"
#include "system/moves/told_wishes.h"

constexpr int HISTORIES_A_HUB = 20;
constexpr int MOVES = 30;
constexpr int TRIES = 200;
constexpr int TEMPLATES_MAX = 128;

/* The events to book: copies of the setup wizard's event `like`, with the JSON `changes` that a
 * manager might make. Each takes place every day. */
static const struct variant {
    const char *id, *like, *changes;
} variants[] = {
    {"default", "haircut-day", "{}"},
    {"short", "haircut-day",
     "{\"turn_minutes\":20,\"capacity\":8,\"party_max\":4,\"waiting_max\":8,\"kiosk_places\":2}"},
    {"lent", "haircut-day",
     "{\"turn_minutes\":15,\"capacity\":10,\"party_max\":3,\"waiting_max\":6,\"kiosk_places\":0}"},
    {"chairs", "haircut-day",
     "{\"turn_minutes\":40,\"capacity\":8,\"party_max\":3,\"answer_hours\":1,\"kiosk_places\":4}"},
    {"class", "micro-class",
     "{\"capacity\":8,\"kiosk_places\":3,\"no_show_minutes\":15,\"starts\":\"09:00\","
     "\"ends\":\"11:00\"}"},
};
enum { VARIANTS = sizeof variants / sizeof variants[0] };

struct content {
    struct arena arena;
    struct content_row *rows;
    size_t n;
};

static const char *rename_station(struct arena *arena, const char *text, const char *station)
{
    const char *at = strstr(text, station);
    return at == nullptr ? text
                         : arena_printf(arena, "%.*sdemo%s", (int)(at - text), text,
                                        rename_station(arena, at + strlen(station), station));
}

static void add_variant(struct content *content, const struct content_row *like,
                        const struct variant *variant)
{
    json_auto_t *object = json_loads(like->json, 0, nullptr);
    json_object_update_new(object, json_loads(variant->changes, 0, nullptr));
    json_object_update_new(object,
                           json_pack("{sss{ss}}", "id", variant->id, "repeat", "every", "day"));
    SCOPED_FREE char *text = json_dumps(object, JSON_COMPACT);
    content->rows[content->n++] =
        (struct content_row){like->kind, variant->id, arena_strdup(&content->arena, text)};
}

/* Reads the content in `folder`, and adds the `variants`. The wizard's station is renamed to
 * "demo", because the test's kiosk and staff belong to that station. */
static void read_content(struct content *content, const char *folder, const char *station)
{
    struct arena *arena = &content->arena;
    struct content_report report = {};
    const struct content_row *rows = nullptr;
    size_t n = 0;
    CHECK_INT(content_read(mechanisms, folder, day_of_instant(TEST_NOW), arena, &report, &rows, &n),
              OK);
    content->rows = arena_array(arena, n + VARIANTS, sizeof *rows);
    for (size_t i = 0; i < n; i++) {
        struct content_row row = {rows[i].kind, rename_station(arena, rows[i].id, station),
                                  rename_station(arena, rows[i].json, station)};
        content->rows[content->n++] = row;
        for (const struct variant *one = variants; one < variants + VARIANTS; one++) {
            if (str_equal(row.kind, "series") && strstr(row.id, one->like) != nullptr) {
                add_variant(content, &row, one);
            }
        }
    }
    CHECK_INT(content->n, n + VARIANTS);
}

/* Adds a provider of text messages. The test takes the messages from the outbox itself, so nothing
 * is sent to the provider's address. */
static void add_provider(struct store *hub)
{
    struct channel_template chosen[TEMPLATES_MAX];
    const struct message_template *template = nullptr;
    struct verdict verdict;
    struct channel_setup setup = {.id = "sms",
                                  .account = {.kind = MESSAGING_ALIYUN,
                                              .url = "http://127.0.0.1/",
                                              .key_id = "id",
                                              .secret = "secret",
                                              .sign_name = "sign"},
                                  .templates = chosen};
    for (size_t i = 0; i < TEMPLATES_MAX && (template = template_at(i)) != nullptr; i++) {
        if (template_way(template) == MESSAGING_TEXT) {
            chosen[setup.templates_len++] =
                (struct channel_template){MESSAGING_TEXT, template->name, template->name};
        }
    }
    CHECK_INT(channel_add(hub, &setup, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static void open_station(struct told *told, const struct content *content)
{
    int64_t revision = 0;
    walk_open(&told->walk);
    CHECK_INT(revision_publish(told->walk.hub, content->rows, content->n, nullptr, &revision), OK);
    told->has_texts = told->seed / HISTORIES_A_HUB % 2 == 1;
    if (told->has_texts) {
        add_provider(told->walk.hub);
    }
}

int32_t told_pick(struct told *told, int32_t least, int32_t most)
{
    assert(least <= most);
    told->random = told->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return least + (int32_t)((told->random >> 33) % (uint64_t)(most - least + 1));
}

void told_pass(struct told *told, instant seconds)
{
    struct walk *walk = &told->walk;
    pass(&walk->home, seconds * 1000);
    world_hub_time(&walk->home.world);
    if (!told->is_offline) {
        world_settle(&walk->home.world);
    }
    if (seconds > MINUTE_S) {
        close_browser(&walk->browser);
        walk->browser = (struct browser){.home = &walk->home};
        sign_in(&walk->browser, walk->badge, pin);
    }
    memset(walk->pages, 0, sizeof walk->pages);
}

/* Resets the test for a new sequence of moves. Each sequence has a day of its own, and begins
 * ninety minutes before its session. */
static void begin(struct told *told)
{
    struct walk *walk = &told->walk;
    struct session_plan plan;
    char session[CONTENT_ID_SIZE];
    arena_fini(&walk->phone.arena);
    memset(told->holders, 0, sizeof told->holders);
    walk->history = "";
    walk->slips = 0;
    told->broken = 0;
    told->is_offline = false;
    told->random = (uint64_t)told->seed * UINT64_C(0x9E3779B97F4A7C15);
    session_id_make(variants[told->seed % VARIANTS].id, day_of_instant(NOW) + 1, -1, session);
    told->session = FORMAT("%s", session);
    if (!catalogue_find_session(store_catalogue(walk->hub), session, &plan)) {
        check_fail("the station has no session %s", session);
        exit(check_done());
    }
    told->series = plan.series;
    told->starts_at = plan.starts_at;
    told->ends_at = plan.ends_at;
    told_pass(told, plan.starts_at - 90 * MINUTE_S - NOW);
}

static const struct told_move *pick_move(struct told *told)
{
    const struct told_move *move = told_moves;
    int total = 0;
    for (const struct told_move *one = told_moves; one->name != nullptr; one++) {
        total += one->weight;
    }
    for (int left = told_pick(told, 0, total - 1); left >= move->weight; move++) {
        left -= move->weight;
    }
    return move;
}

static void play(struct told *told)
{
    struct walk *walk = &told->walk;
    begin(told);
    for (int made = 0, tries = 0; made < MOVES && tries < TRIES && NOW < told->ends_at; tries++) {
        const struct told_move *move = pick_move(told);
        int slip = told_pick(told, 0, walk->slips > 0 ? walk->slips - 1 : 0);
        const char *before = walk->history;
        told->wish = (struct wish){.slip = -1};
        told->lent = (int32_t)db_int(store_db(walk->hub), 0,
                                     "SELECT sum(granted - returned - drawn) FROM pool"
                                     " WHERE session = ?1 AND owner <> 'hub'",
                                     "s", told->session);
        walk->history = FORMAT("%s %s", before, move->name);
        if (!move->make(told, slip)) {
            walk->history = before;
            continue;
        }
        /* Time passes in two steps, because the hub gives away the places of no-shows only some
         * seconds after the kiosk has synced. */
        told_pass(told, 1);
        told_pass(told, NOW > told->starts_at ? 21 : 1);
        told_read_all(told);
        told_check(told);
        walk->presses[move - told_moves]++;
        walk->steps++;
        made++;
    }
    told->is_offline = false;
    told_pass(told, 1);
}

static void play_all(struct told *told, const struct content *content, int64_t first, int64_t count,
                     void (*play_one)(struct told *told))
{
    for (told->seed = first; told->seed < first + count;) {
        open_station(told, content);
        do {
            play_one(told);
        } while (++told->seed < first + count && told->seed % HISTORIES_A_HUB != 0);
        walk_close(&told->walk);
    }
}

int main(int argc, char **argv)
{
    static const struct walk_table table = {"", .subject = OF_BOOKINGS};
    static struct told told = {.walk.table = &table};
    struct content content = {};
    int64_t first = 0, count = 0;
    bool is_news = argc > 5 && str_equal(argv[5], "news");
    bool skips_bookings = is_news || (argc > 5 && str_equal(argv[5], "visits"));
    if (argc != 5 + skips_bookings || !str_to_int(argv[3], 0, INT32_MAX, &first) ||
        !str_to_int(argv[4], 1, INT32_MAX, &count)) {
        fprintf(stderr, "usage: walk_told FOLDER STATION FIRST_SEED COUNT [visits|news]\n");
        return 2;
    }
    read_content(&content, argv[1], argv[2]);
    play_all(&told, &content, first, skips_bookings ? 0 : count, play);
    printf("%lld histories", (long long)count);
    for (const struct told_move *move = told_moves; !skips_bookings && move->name != nullptr;
         move++) {
        int64_t presses = told.walk.presses[move - told_moves];
        printf(", %s %lld", move->name, (long long)presses);
        CHECK(presses > 0 || count < HISTORIES_A_HUB);
    }
    printf("\n");
    play_all(&told, &content, first, is_news || !skips_bookings ? count : 0, told_news_play);
    CHECK(told.agreements > 0 || count < HISTORIES_A_HUB || (skips_bookings && !is_news));
    count = is_news ? 0 : count;
    play_all(&told, &content, first, skips_bookings ? count : (count + 1) / 2, told_visits_play);
    play_all(&told, &content, first, skips_bookings ? count : (count + 3) / 4, told_wishes_play);
    arena_fini(&content.arena);
    return check_done();
}
