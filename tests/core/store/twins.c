#include "twins.h"

#include <limits.h>
#include <stdlib.h>

#include <sqlite3.h>

#include "base/scope.h"
#include "base/str.h"
#include "features/care/standing.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int STRIDE_HOURS = 2;
constexpr int SEED_STEP = 1000003;
constexpr int LINES_MAX = 2000;

static const char always_allowed[] =
    /* The op log, references to positions in it, and the counts of each account's ops. */
    "op audit account_use counted_change ticket_event.turn care_entry.turn care_event.turn"
    /* The tables that carry out replication to kiosks. They need no comparing, because the kiosks'
     * own tables are compared. */
    " feed meta run holder_terms former_terms telling vault_row vault_key vault_reader"
    " kiosk.incarnation kiosk.last_seq kiosk.chain kiosk.last_contact"
    /* A rota that was in force for a while stays on record. */
    " rota_version"
    /* The table of timed jobs may differ, because the jobs are compared by their effects. */
    " due"
    /* Extra envelopes are allowed, because test_erasure.c checks their erasure. Those of other ops
     * must stay as they were. */
    " +envelope +typed_text"
    /* The counters of a pool of bookable places only ever rise, so its balance is compared
     * instead. */
    " pool.granted pool.returned pool.drawn";
/* Queries that every comparison includes: the places left in each pool, and the envelopes of
 * personal data that have no erasure time. */
#define ALWAYS_COMPARED                                                                            \
    "SELECT session, owner, granted - returned - drawn AS places FROM pool;"                       \
    "SELECT op FROM envelope WHERE box IS NOT NULL AND erase_at IS NULL AND contact IS NOT NULL;"

static const char *const node_names[1 + WORLD_KIOSKS_MAX] = {"hub", "k0", "k1", "k2"};

/* These columns hold an op's position in the log, which differs between the worlds, so the op's id
 * is compared instead. */
static const char op_columns[] = "op own_op sealed counted_op envelope_op lead";

bool twins_has_word(const char *words, const char *word)
{
    size_t len = strlen(word);
    for (const char *at = words; (at = strstr(at, word)) != nullptr; at++) {
        if ((at == words || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0')) {
            return true;
        }
    }
    return false;
}

static const char *get_text(sqlite3_stmt *row, int column)
{
    const char *text = (const char *)sqlite3_column_text(row, column);
    return text != nullptr ? text : "NULL";
}

/* ---- playing ---- */

static struct twins_node open_node(const struct script *script, struct store *store,
                                   const char *name)
{
    char path[PATH_MAX];
    struct twins_node node = {.store = store};
    sqlite3_stmt *sql = nullptr;
    (void)snprintf(path, sizeof path, "%s/%s.db", script->world.folder, name);
    if (str_equal(name, "hub")) {
        CHECK_INT(sqlite3_open_v2(path, &node.reader, SQLITE_OPEN_READONLY, nullptr), SQLITE_OK);
    } else {
        /* Use the kiosk's own connection, because only it has decrypted the encrypted rows. */
        node.reader = db_handle(store_db(store));
    }
    sqlite3_prepare_v2(node.reader,
                       "SELECT group_concat(format('SELECT %Q WHERE EXISTS (SELECT 1 FROM %s)',"
                       " name, name), ' UNION ALL ') FROM sqlite_master WHERE type = 'table'",
                       -1, &sql, nullptr);
    CHECK_INT(sqlite3_step(sql), SQLITE_ROW);
    CHECK_INT(sqlite3_prepare_v2(node.reader, get_text(sql, 0), -1, &node.tables, nullptr),
              SQLITE_OK);
    sqlite3_finalize(sql);
    return node;
}

static void close_node(struct twins_node *node, bool is_hub)
{
    sqlite3_finalize(node->tables);
    CHECK_INT(is_hub ? sqlite3_close(node->reader) : SQLITE_OK, SQLITE_OK);
}

void twins_start(struct twins *twins, int kiosks)
{
    struct script *scripts[] = {&twins->real, &twins->twin};
    fixture_insist_on_sqlite(true);
    twins->nodes_len = 1 + (size_t)kiosks;
    for (size_t i = 0; i < 2; i++) {
        const struct world *world = &scripts[i]->world;
        script_start_with(scripts[i], kiosks);
        for (size_t n = 0; n < twins->nodes_len; n++) {
            struct store *store = n == 0 ? world->hub.store : world->kiosks[n - 1].store;
            twins->nodes[n][i] = open_node(scripts[i], store, node_names[n]);
        }
    }
}

void twins_stop(struct twins *twins)
{
    for (size_t n = 0; n < twins->nodes_len; n++) {
        close_node(&twins->nodes[n][0], n == 0);
        close_node(&twins->nodes[n][1], n == 0);
    }
    CHECK(world_agrees(&twins->real.world, 0));
    world_stop(&twins->real.world);
    /* Stopping the twin world's hub first makes world_stop skip its check of rebuilding the tables
     * from the op log, which the twin does not need. */
    link_hub_stop(&twins->twin.world.hub);
    world_stop(&twins->twin.world);
}

static void play(struct script *script, size_t i, const struct step *step)
{
    script->world.clock.random = SEED_STEP * (i + 1);
    script->tickets_made = (uint32_t)i;
    script_expect(script, i, step);
}

void twins_play(struct twins *twins, size_t i, const struct step *step, bool is_in_twin)
{
    play(&twins->real, i, step);
    if (is_in_twin) {
        play(&twins->twin, i, step);
    } else {
        script_wait_until(&twins->twin, twins->real.world.clock.wall);
    }
}

static void wait_in_strides(struct script *script, int hours, int stride_hours)
{
    struct test_clock *clock = &script->world.clock;
    clock->random = (uint64_t)clock->wall;
    for (; hours > 0; hours -= stride_hours) {
        instant stride_s = (hours < stride_hours ? hours : stride_hours) * (instant)HOUR_S;
        clock->wall += stride_s;
        clock->mono_ms += stride_s * 1000;
        world_hub_time(&script->world);
    }
    world_settle(&script->world);
}

void twins_wait(struct twins *twins, int hours)
{
    wait_in_strides(&twins->real, hours, STRIDE_HOURS);
    wait_in_strides(&twins->twin, hours, STRIDE_HOURS);
}

/* ---- reading a store as sorted lines ---- */

struct state {
    struct twins_node node;
    struct arena *arena;
    const char *allowed;
    const char *lines[LINES_MAX]; /* Each line begins with its table's name and a space. */
    size_t len;
};

static void add_line(struct state *state, const char *line)
{
    CHECK(state->len < LINES_MAX);
    if (state->len < LINES_MAX) {
        state->lines[state->len++] = arena_strdup(state->arena, line);
    }
}

static sqlite3_stmt *prepare(const struct state *state, const char *sql, const char **rest)
{
    sqlite3_stmt *statement = nullptr;
    if (sqlite3_prepare_v2(state->node.reader, sql, -1, &statement, rest) != SQLITE_OK) {
        check_fail("%s: %s", sql, sqlite3_errmsg(state->node.reader));
        exit(check_done());
    }
    return statement;
}

static void put_value(const struct state *state, sqlite3_stmt *row, int column, struct buf *out)
{
    int type = sqlite3_column_type(row, column);
    if (type == SQLITE_BLOB) {
        size_t len = (size_t)sqlite3_column_bytes(row, column);
        char *hex = arena_alloc(state->arena, 2 * len + 1);
        hex_encode(sqlite3_column_blob(row, column), len, hex);
        buf_puts(out, hex);
    } else if (type == SQLITE_INTEGER &&
               twins_has_word(op_columns, sqlite3_column_name(row, column))) {
        sqlite3_stmt *op = prepare(state, "SELECT hex(id) FROM op WHERE n = ?1", nullptr);
        sqlite3_bind_int64(op, 1, sqlite3_column_int64(row, column));
        buf_puts(out, sqlite3_step(op) == SQLITE_ROW ? get_text(op, 0) : "none");
        sqlite3_finalize(op);
    } else {
        buf_puts(out, get_text(row, column));
    }
}

static bool is_allowed(const struct state *state, const char *table, char sign, const char *part)
{
    return strstr(state->allowed, table) != nullptr &&
           twins_has_word(state->allowed, arena_printf(state->arena, "%s%c%s", table, sign, part));
}

static void add_rows(struct state *state, const char *table, const char *sql)
{
    SCOPED_BUF line = {};
    sqlite3_stmt *row = nullptr;
    while ((row = prepare(state, sql, &sql)) != nullptr) {
        while (sqlite3_step(row) == SQLITE_ROW) {
            if (is_allowed(state, table, ':',
                           sqlite3_column_type(row, 0) == SQLITE_TEXT ? get_text(row, 0) : "")) {
                continue;
            }
            line.len = 0;
            buf_puts(&line, table);
            for (int i = 0; i < sqlite3_column_count(row); i++) {
                const char *name = sqlite3_column_name(row, i);
                if (!is_allowed(state, table, '.', name)) {
                    buf_printf(&line, " %s=", name);
                    put_value(state, row, i, &line);
                }
            }
            add_line(state, line.data);
        }
        sqlite3_finalize(row);
    }
}

/* Adds to the compared state which visits and calls are due for each care file. No table stores
 * that, because it is computed on demand. */
static void add_care_standings(struct state *state, instant now)
{
    struct care_file file;
    struct care_standing standing;
    sqlite3_stmt *row = prepare(state, "SELECT person FROM care_file", nullptr);
    CHECK(store_catalogue(state->node.store) != nullptr);
    while (sqlite3_step(row) == SQLITE_ROW) {
        if (!care_file_find(state->node.store, get_text(row, 0), &file) || file.is_over) {
            continue;
        }
        care_stand(state->node.store, &file, now, &standing);
        const char *line = arena_printf(state->arena, "standing person=%s alert=%d is_unseen=%d",
                                        file.person.id, (int)standing.alert, standing.is_unseen);
        for (size_t i = 0; i < standing.dues_len; i++) {
            line = arena_printf(state->arena, "%s %s=%d", line, standing.dues[i].kind->id,
                                (int)standing.dues[i].day);
        }
        add_line(state, line);
    }
    sqlite3_finalize(row);
}

static int compare_lines(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void read_state(struct state *state, const char *sql, instant now)
{
    sqlite3_stmt *row = state->node.tables;
    while (sqlite3_step(row) == SQLITE_ROW) {
        const char *table = get_text(row, 0);
        if (!twins_has_word(state->allowed, table)) {
            add_rows(state, table, arena_printf(state->arena, "SELECT * FROM %s", table));
        }
    }
    sqlite3_reset(row);
    add_rows(state, "query", arena_printf(state->arena, ALWAYS_COMPARED "%s", sql));
    add_care_standings(state, now);
    qsort((void *)state->lines, state->len, sizeof state->lines[0], compare_lines);
}

/* ---- comparing ---- */

/* Appends to `out` the rows that differ between the two worlds' copies of one hub or kiosk
 * database. */
static void put_differences(const struct twins_node nodes[2], const char *name,
                            struct likeness likeness, instant now, struct buf *out)
{
    SCOPED_ARENA arena = {};
    const char *allowed = arena_printf(&arena, "%s %s", always_allowed, likeness.allowed);
    struct state *states = arena_array(&arena, 2, sizeof *states);
    for (size_t i = 0; i < 2; i++) {
        states[i] = (struct state){.node = nodes[i], .arena = &arena, .allowed = allowed};
        read_state(&states[i], likeness.sql, now);
    }
    for (size_t r = 0, t = 0; r < states[0].len || t < states[1].len;) {
        int order;
        if (r == states[0].len) {
            order = 1;
        } else if (t == states[1].len) {
            order = -1;
        } else {
            order = strcmp(states[0].lines[r], states[1].lines[t]);
        }
        const char *line = order <= 0 ? states[0].lines[r] : states[1].lines[t];
        if (order > 0 ||
            (order < 0 && !twins_has_word(allowed, arena_printf(&arena, "+%.*s",
                                                                (int)strcspn(line, " "), line)))) {
            buf_printf(out, "  %s, %s: %s\n", name, order < 0 ? "real" : "twin", line);
        }
        r += order <= 0;
        t += order >= 0;
    }
}

static bool differ(const struct twins *twins, struct likeness likeness, FILE *report)
{
    SCOPED_BUF lines = {};
    instant now = twins->real.world.clock.wall;
    CHECK_INT(twins->twin.world.clock.wall, now);
    for (size_t n = 0; n < twins->nodes_len && (report != nullptr || lines.len == 0); n++) {
        put_differences(twins->nodes[n], node_names[n], likeness, now, &lines);
    }
    bool is_different = lines.len > 0;
    if (is_different && report != nullptr) {
        (void)fputs(lines.data, report);
    }
    return is_different;
}

void twins_expect_different(const struct twins *twins, struct likeness likeness, const char *name)
{
    if (!differ(twins, likeness, nullptr)) {
        check_fail("%s: nothing that is compared had changed", name);
    }
}

void twins_expect_same(struct twins *twins, struct likeness likeness, const char *name)
{
    /* Compare three times: now, after tomorrow's sessions have passed, and after most personal data
     * is due for erasure. */
    static const struct {
        int hours, stride_hours;
    } waits[] = {{0, 1}, {28, STRIDE_HOURS}, {12 * 24, 12 * 24}};
    for (size_t i = 0; i < sizeof waits / sizeof waits[0]; i++) {
        wait_in_strides(&twins->real, waits[i].hours, waits[i].stride_hours);
        wait_in_strides(&twins->twin, waits[i].hours, waits[i].stride_hours);
        if (differ(twins, likeness, stderr)) {
            check_fail("%s: the rows above differ after a wait of %d hours", name, waits[i].hours);
            return;
        }
    }
}
