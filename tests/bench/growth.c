/* A year of thirty busy stations: how large the databases get, and what that costs who starts or
 * joins. One terminal speaks to the hub as terminals do; what the others do is applied at the hub.
 */
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/session.h"
#include "core/store/database/feed.h"
#include "core/store/ops/fleet.h"
#include "core/store/records/query.h"
#include "hub/process.h"
#include "lib/sqlite/db.h"
#include "support/link.h"

#include "bench.h"

enum {
    YEAR_STATIONS = 30,
    YEAR_DAYS = 365,
    QUARTER_DAYS = 73, /* a fifth: how often the table has a row */
    SERIES_EACH = 6,
    /* 200 ops of visitors a station and day */
    BOOKED = 100,
    CHECKED_IN = 60,
    CANCELLED = 20,
    FILED = 20,
    BOX_SIZE = 300, /* a name, a phone number, some answers, sealed */
    OPENS_S = 9 * HOUR_S + 30 * MINUTE_S,
};

struct year_station {
    char id[16];
    char kiosk[KIOSK_ID_SIZE];
    uint32_t number;
    int64_t seq;
    uint32_t tickets;
    char today[BOOKED][TICKET_SIZE]; /* booked yesterday */
    char filed[FILED][TICKET_SIZE];
};

struct growth {
    char folder[BENCH_PATH_SIZE];
    struct test_clock clock;
    struct test_hub hub;
    struct test_kiosk kiosk; /* of the first station */
    struct year_station stations[YEAR_STATIONS];
    json_t *rows;
};

static void must(enum status status, const char *what)
{
    if (status != OK) {
        bench_fail("%s: %s", what, status_text(status));
    }
}

/* ---- content ---- */

static void put_station(struct buf *out, const char *id)
{
    buf_printf(out,
               ",[\"station\",\"%s\",{\"id\":\"%s\",\"name\":\"S\",\"phone\":\"000\","
               "\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}}]"
               ",[\"request\",\"%s-r\",{\"id\":\"%s-r\",\"station\":\"%s\",\"name\":\"R\","
               "\"fields\":[],\"contact\":{\"phone\":\"optional\"},\"urgencies\":[{\"id\":"
               "\"urgent\",\"name\":\"U\",\"within\":{\"unit\":\"hours\",\"n\":48}}]}]",
               id, id, id, id, id);
    for (int i = 0; i < SERIES_EACH; i++) {
        buf_printf(out,
                   ",[\"series\",\"%s-%d\",{\"id\":\"%s-%d\",\"station\":\"%s\",\"name\":\"C\","
                   "\"capacity\":40,\"repeat\":{\"every\":\"day\"},\"starts\":\"10:00\","
                   "\"ends\":\"11:00\",\"opens_days\":14,\"party_max\":4,\"waiting_max\":6,"
                   "\"no_show_minutes\":15,\"contact\":{\"phone\":\"optional\"}}]",
                   id, i, id, i, id);
    }
}

static void publish(struct growth *g)
{
    struct buf body = {0};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = g->clock.wall, .by_staff = true};
    buf_puts(&body, "{\"revision\":1,\"objects\":[[\"limits\",\"limits\",{\"id\":\"limits\","
                    "\"open_per_contact\":3,\"per_kiosk_10_min\":6}]");
    for (int i = 0; i < YEAR_STATIONS; i++) {
        put_station(&body, g->stations[i].id);
    }
    buf_puts(&body, "]}");
    must(store_submit(g->hub.store, OP_PUBLISH, body.data, NULL, &context, NULL, &verdict),
         "publish");
    if (verdict.code != VERDICT_ACCEPTED) {
        bench_fail("the content was refused");
    }
    buf_fini(&body);
}

/* ---- what visitors do ---- */

static void make_envelope(struct growth *g, unsigned char box[BOX_SIZE], struct envelope *out)
{
    *out = (struct envelope){.key_id = "0123456789abcdef",
                             .box = box,
                             .box_len = BOX_SIZE,
                             .has_contact = true,
                             .erase_days = 90};
    g->hub.env.random(&g->clock, box, BOX_SIZE);
    g->hub.env.random(&g->clock, out->contact, sizeof out->contact);
}

/* As it comes from a kiosk that is not there. The chain is checked by sync, not by the store. */
static enum status apply(struct growth *g, struct year_station *station, enum op_kind kind,
                         const char *body, const struct envelope *envelope, struct verdict *verdict)
{
    struct apply_context context = {.arrived_at = g->clock.wall, .proof = PROOF_GENUINE};
    struct op op = {.incarnation = 77,
                    .seq = ++station->seq,
                    .wall = g->clock.wall,
                    .has_offset = true,
                    .revision = 1,
                    .body = body,
                    .has_envelope = envelope != NULL};
    g->hub.env.random(&g->clock, op.id.bytes, sizeof op.id.bytes);
    g->hub.env.random(&g->clock, op.chain, sizeof op.chain);
    g->hub.env.random(&g->clock, op.envelope_hash, sizeof op.envelope_hash);
    str_copy(op.kind, sizeof op.kind, op_kind_word(kind));
    str_copy(op.kiosk, sizeof op.kiosk, station->kiosk);
    return store_apply(g->hub.store, &op, envelope, &context, verdict);
}

static void act(struct growth *g, struct year_station *station, enum op_kind kind, const char *body,
                bool is_personal)
{
    unsigned char box[BOX_SIZE];
    struct envelope envelope;
    struct verdict verdict = {0};
    enum status status;
    make_envelope(g, box, &envelope);
    const struct envelope *sealed = is_personal ? &envelope : NULL;
    if (station == g->stations) {
        struct apply_context context = {.arrived_at = g->clock.wall, .proof = PROOF_GENUINE};
        status = store_submit(g->kiosk.store, kind, body, sealed, &context, NULL, &verdict);
    } else {
        status = apply(g, station, kind, body, sealed, &verdict);
    }
    must(status, op_kind_word(kind));
    if (verdict.code == VERDICT_REFUSED || verdict.code == VERDICT_PARKED) {
        bench_fail("%s is refused: %s", op_kind_word(kind), reason_word(verdict.reason));
    }
}

static void move(struct growth *g, struct year_station *station, enum op_kind kind,
                 const char *ticket)
{
    char body[64];
    snprintf(body, sizeof body, "{\"ticket\":\"%s\"}", ticket);
    act(g, station, kind, body, false);
}

static void cancel_some(struct growth *g, struct year_station *station)
{
    for (int i = 0; i < CANCELLED; i++) {
        move(g, station, OP_CANCEL, station->today[BOOKED - 1 - i]);
    }
}

static void use_station(struct growth *g, struct year_station *station)
{
    char body[256], session[CONTENT_ID_SIZE], series[32];
    day_number tomorrow = day_of_instant(g->clock.wall) + 1;
    for (int i = 0; i < CHECKED_IN && station->today[0][0] != '\0'; i++) {
        move(g, station, OP_CHECK_IN, station->today[i]);
    }
    for (int i = 0; i < BOOKED; i++) {
        char *ticket = station->today[i];
        number_make(station->number, ++station->tickets, ticket);
        snprintf(series, sizeof series, "%s-%d", station->id, i % SERIES_EACH);
        session_id_make(series, tomorrow, -1, session);
        snprintf(body, sizeof body,
                 "{\"ticket\":\"%s\",\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\"}", ticket,
                 session);
        act(g, station, OP_BOOK, body, true);
    }
    for (int i = 0; i < FILED; i++) {
        number_make(station->number, ++station->tickets, station->filed[i]);
        snprintf(body, sizeof body,
                 "{\"ticket\":\"%s\",\"request\":\"%s-r\",\"grid\":\"\",\"urgency\":\"urgent\"}",
                 station->filed[i], station->id);
        act(g, station, OP_FILE, body, true);
    }
}

static void use_terminal(struct growth *g, void (*use)(struct growth *, struct year_station *))
{
    must(store_begin(g->kiosk.store), "begin");
    use(g, &g->stations[0]);
    must(store_commit(g->kiosk.store), "commit");
    if (!link_settle(&g->kiosk, &g->hub)) {
        bench_fail("the terminal does not get through to the hub");
    }
}

/* What was filed is settled the same day. */
static void settle_requests(struct growth *g, const struct year_station *station)
{
    struct apply_context context = {.arrived_at = g->clock.wall, .by_staff = true};
    char body[96];
    for (int i = 0; i < FILED; i++) {
        struct verdict verdict;
        snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"by\":\"s1\",\"note\":\"N\"}",
                 station->filed[i]);
        must(store_submit(g->hub.store, OP_REFUSE, body, NULL, &context, NULL, &verdict), "settle");
        if (verdict.code != VERDICT_ACCEPTED) {
            bench_fail("a request cannot be settled");
        }
    }
}

/* Those who did not come, envelopes whose day has come, places lent; and what is tidied in rounds,
 * a second from one to the next. */
static void run_due(struct growth *g)
{
    instant next = g->clock.wall;
    while (next != 0 && next <= g->clock.wall + 1) {
        g->clock.wall = next > g->clock.wall ? next : g->clock.wall;
        must(store_run_due(g->hub.store, g->clock.wall, &next), "due");
    }
}

static void live_a_day(struct growth *g)
{
    run_due(g);
    for (int i = 1; i < YEAR_STATIONS; i++) {
        must(store_begin(g->hub.store), "begin");
        use_station(g, &g->stations[i]);
        cancel_some(g, &g->stations[i]);
        settle_requests(g, &g->stations[i]);
        fleet_contact(g->hub.store, g->stations[i].kiosk, g->clock.wall); /* all has been sent */
        must(store_commit(g->hub.store), "commit");
    }
    use_terminal(g, use_station);
    use_terminal(g, cancel_some);
    settle_requests(g, &g->stations[0]);
    g->clock.wall += DAY_S;
}

/* ---- figures ---- */

static double megabytes(const struct growth *g, const char *name)
{
    char path[BENCH_PATH_SIZE + 32];
    struct stat info;
    snprintf(path, sizeof path, "%s/%s", g->folder, name);
    return stat(path, &info) == 0 ? (double)info.st_size / 1e6 : 0;
}

static void note_sizes(struct growth *g, int day)
{
    struct db *db = store_db(g->hub.store);
    int64_t ops = db_int(db, 0, "SELECT count(*) FROM op", "");
    int64_t feed = db_int(db, 0, "SELECT count(*) FROM feed", "");
    printf("| %d | %lld | %.0f | %lld | %.1f |\n", day, (long long)ops, megabytes(g, "hub.db"),
           (long long)feed, megabytes(g, "kiosk.db"));
    fflush(stdout);
    json_array_append_new(g->rows,
                          json_pack("{s:i, s:I, s:f, s:I, s:f}", "day", day, "ops", (json_int_t)ops,
                                    "hub_mb", megabytes(g, "hub.db"), "feed_rows", (json_int_t)feed,
                                    "kiosk_mb", megabytes(g, "kiosk.db")));
}

/* A year at the pace of syncs would take hours, and sizes are the same without. The next to open it
 * makes it what it is in life. */
static void hurry(struct store *store)
{
    db_script(store_db(store), "PRAGMA locking_mode=EXCLUSIVE; PRAGMA journal_mode=MEMORY;"
                               "PRAGMA synchronous=OFF; PRAGMA cache_size=-1000000");
}

static void begin_year(struct growth *g)
{
    char token[96];
    g->clock = (struct test_clock){.random = 11};
    g->clock.wall = instant_of_day(day_of_instant(time(NULL)) - YEAR_DAYS, OPENS_S);
    bench_folder_make(g->folder);
    link_hub_start(&g->hub, g->folder, &g->clock);
    for (int i = 0; i < YEAR_STATIONS; i++) {
        struct year_station *station = &g->stations[i];
        snprintf(station->id, sizeof station->id, i == 0 ? "demo" : "s%d", i);
    }
    publish(g);
    link_token(&g->hub, token);
    link_kiosk_start(&g->kiosk, g->folder, "kiosk.db", &g->clock, token);
    if (!link_exchange(&g->kiosk, &g->hub, false) || !link_settle(&g->kiosk, &g->hub)) {
        bench_fail("the terminal is not enrolled");
    }
    hurry(g->hub.store);
    hurry(g->kiosk.store);
    for (int i = 0; i < YEAR_STATIONS; i++) {
        struct year_station *station = &g->stations[i];
        unsigned char key[HASH_SIZE];
        struct kiosk_row row;
        g->hub.env.random(&g->clock, key, sizeof key);
        if (i == 0) {
            str_copy(station->kiosk, sizeof station->kiosk, "demo-1");
        } else {
            must(fleet_enroll_key(g->hub.store, station->id, key, g->clock.wall, station->kiosk),
                 "enroll");
        }
        if (!query_kiosk(g->hub.store, station->kiosk, &row)) {
            bench_fail("kiosk %s is not there", station->kiosk);
        }
        station->number = (uint32_t)row.number;
    }
}

static double time_new_terminal(struct growth *g)
{
    struct test_kiosk fresh = {0};
    char token[96];
    link_token(&g->hub, token);
    double since = seconds_now();
    link_kiosk_start(&fresh, g->folder, "fresh.db", &g->clock, token);
    if (!link_exchange(&fresh, &g->hub, false) || !link_settle(&fresh, &g->hub)) {
        bench_fail("a new terminal does not get through to the hub");
    }
    double took = seconds_now() - since;
    link_kiosk_stop(&fresh);
    return took;
}

/* All that a terminal without a cursor is sent. */
static size_t snapshot_bytes(struct growth *g)
{
    struct feed_cursor none = {0};
    struct feed_page page;
    struct buf rows = {0};
    must(feed_page(g->hub.store, "demo-99", "demo", &none, SIZE_MAX, &rows, &page), "snapshot");
    size_t len = rows.len;
    buf_fini(&rows);
    return len;
}

static double time_hub_start(struct growth *g)
{
    char path[BENCH_PATH_SIZE + 16], key[BENCH_PATH_SIZE + 32];
    double took = 0;
    snprintf(path, sizeof path, "%s/hub.db", g->folder);
    snprintf(key, sizeof key, "%s.key", path);
    must(hub_keys_save(key, &g->hub.keys), "keys");
    const char *words[] = {BENCH_HUB,     "--db",      path,          "--listen",
                           "127.0.0.1:0", "--content", BENCH_CONTENT, NULL};
    for (int i = 0; i < 2; i++) { /* the first one publishes the content */
        struct process hub = {0};
        double since = seconds_now();
        if (!hub_start(&hub, g->folder, words)) {
            bench_fail("the hub did not start");
        }
        took = seconds_now() - since;
        if (process_end(&hub, SIGTERM) != 0) {
            bench_fail("the hub did not end well");
        }
    }
    return took;
}

static double time_kiosk_open(struct growth *g)
{
    double since = seconds_now();
    struct store *store = fixture_open(g->folder, "kiosk.db", STORE_KIOSK, &g->kiosk.env);
    if (store_catalogue(store) == NULL) {
        bench_fail("the terminal has no content");
    }
    double took = seconds_now() - since;
    store_close(store);
    return took;
}

json_t *bench_growth(void)
{
    struct growth *g = calloc(1, sizeof *g);
    if (g == NULL) {
        bench_fail("no memory");
    }
    g->rows = json_array();
    bench_say("growth: a year of %d stations with %d ops a day each", (int)YEAR_STATIONS,
              BOOKED + CHECKED_IN + CANCELLED + FILED);
    begin_year(g);
    printf("\n## Growth: %d stations, %d ops of visitors a day in each\n\n"
           "| day | ops at the hub | hub MB | feed rows | terminal MB |\n"
           "|---:|---:|---:|---:|---:|\n",
           (int)YEAR_STATIONS, BOOKED + CHECKED_IN + CANCELLED + FILED);
    for (int day = 1; day <= YEAR_DAYS; day++) {
        live_a_day(g);
        if (day % QUARTER_DAYS == 0) {
            note_sizes(g, day);
        }
    }
    double fresh_s = time_new_terminal(g);
    size_t bytes = snapshot_bytes(g);
    link_kiosk_stop(&g->kiosk);
    link_hub_stop(&g->hub);
    double kiosk_s = time_kiosk_open(g);
    double hub_s = time_hub_start(g);
    printf("\n| after the year | |\n|---|---:|\n| the hub starts and answers | %.2f s |\n"
           "| a terminal opens its database and content | %.3f s |\n"
           "| a new terminal has everything, but for the line | %.2f s |\n"
           "| what it is sent | %.2f MB |\n",
           hub_s, kiosk_s, fresh_s, (double)bytes / 1e6);
    json_t *figures = json_pack("{s:o, s:f, s:f, s:f, s:I}", "sizes", g->rows, "hub_start_s", hub_s,
                                "kiosk_open_s", kiosk_s, "new_terminal_s", fresh_s,
                                "new_terminal_bytes", (json_int_t)bytes);
    bench_folder_remove(g->folder);
    free(g);
    json_object_set_new(figures, "figures", bench_figures());
    return figures;
}
