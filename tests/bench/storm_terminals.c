#include "storm_terminals.h"

#include <stdlib.h>
#include <string.h>

#include <zlib.h>

#include "base/arena.h"
#include "base/str.h"
#include "hub/client.h"

#include "load.h"
#include "speaker.h"
#include "tls_line.h"

enum { LOSES_EVERY = 10, ANSWER_MAX = 1 << 20, BACKOFF_MS = 500, BACKOFF_MAX_MS = 30000 };

struct terminal {
    struct speaker speaker;
    struct tls_line line, cut; /* the hub still holds a poll on the one that was cut */
    const char *ops;           /* not answered yet; NULL: none */
    bool loses_answer, is_asking;
    size_t asked_len;
    double since, next_try;
    int backoff_ms;
};

struct terminals {
    const struct world *world;
    const struct plan *plan;
    unsigned port;
    bool is_echo;
    size_t len;
    struct terminal each[KIOSKS_MAX];
    struct buf latencies; /* doubles */
    size_t turned_away;
    double since, drained_at;
    char plain[ANSWER_MAX];
};

static void ask(struct terminals *all, struct terminal *terminal)
{
    struct speaker *speaker = &terminal->speaker;
    struct buf request = {0}, *out = &terminal->line.out;
    if (speaker->stage == STAGE_HELLO) {
        speaker_put_hello(all->world, speaker, &request);
    } else {
        speaker_put_sync(all->plan, speaker, terminal->ops != NULL ? terminal->ops : SPEAKER_NO_OPS,
                         speaker->stage == STAGE_READY ? POLL_MS : 0, &request);
    }
    if (terminal->line.session == NULL) {
        tls_line_open(&terminal->line, all->port);
    }
    size_t first_line = strcspn(request.data, "\n") + 1;
    buf_append(out, request.data, first_line);
    buf_puts(out, "Accept-Encoding: gzip\r\n");
    buf_puts(out, request.data + first_line);
    buf_fini(&request);
    terminal->asked_len = out->len;
    terminal->is_asking = true;
    /* From when it wanted to ask: who waits for this thread is not taken out of the figures. */
    terminal->since = terminal->next_try;
    if (!tls_line_move(&terminal->line)) {
        bench_fail("%s: the connection ended", speaker->kiosk->id);
    }
}

static const char *header(const struct buf *in, const struct load_answer *answer, const char *name)
{
    const char *at = strstr(in->data, name);
    return at != NULL && at < answer->body ? at + strlen(name) : NULL;
}

/* As service/sync/client.c does. */
static void turn_back(struct terminals *all, struct terminal *terminal,
                      const struct load_answer *answer)
{
    uint32_t random = 0;
    const char *after = header(&terminal->line.in, answer, "Retry-After: ");
    long after_s = after != NULL ? strtol(after, NULL, 10) : 0;
    if (answer->status != 503 || after_s < 1) {
        bench_fail("the hub answered %d and not when to come back: %s", answer->status,
                   answer->body);
    }
    all->turned_away++;
    all->world->env.random(all->world->env.ctx, &random, sizeof random);
    int limit = terminal->backoff_ms == 0 ? BACKOFF_MS : 2 * terminal->backoff_ms;
    terminal->backoff_ms = limit < BACKOFF_MAX_MS ? limit : BACKOFF_MAX_MS;
    terminal->next_try += (double)after_s + random % (uint32_t)terminal->backoff_ms / 1000.0;
    if (header(&terminal->line.in, answer, "Connection: close") != NULL) {
        tls_line_close(&terminal->line);
    }
}

static const char *unpack(struct terminals *all, const struct buf *in,
                          const struct load_answer *answer)
{
    if (header(in, answer, "Content-Encoding: gzip") == NULL) {
        return answer->body;
    }
    z_stream stream = {.next_in = (unsigned char *)answer->body,
                       .avail_in = (unsigned)answer->body_len,
                       .next_out = (unsigned char *)all->plain,
                       .avail_out = ANSWER_MAX - 1};
    if (inflateInit2(&stream, 16 + MAX_WBITS) != Z_OK ||
        inflate(&stream, Z_FINISH) != Z_STREAM_END) {
        bench_fail("an answer cannot be unpacked");
    }
    all->plain[stream.total_out] = '\0';
    inflateEnd(&stream);
    return all->plain;
}

static void take_verdicts(struct terminals *all, struct terminal *terminal, const char *text)
{
    static const char mark[] = "\"code\":\"accepted\"";
    const char *rows = strstr(text, "],\"rows\":");
    int accepted = 0;
    for (const char *at = strstr(text, mark); at != NULL && at < rows; at = strstr(at + 1, mark)) {
        accepted++;
    }
    if (accepted != all->plan->per_request) {
        bench_fail("%s: %d bookings were accepted", terminal->speaker.kiosk->id, accepted);
    }
    terminal->ops = NULL;
    all->drained_at = seconds_now();
}

/* Rows are not read, so that the load stays light. */
static void take_page(struct speaker *speaker, const char *text)
{
    struct buf tail = {0};
    const char *at = strstr(text, "],\"snapshot\":");
    buf_printf(&tail, "{%s", at != NULL ? at + 2 : "");
    json_t *json = json_loads(tail.data, 0, NULL);
    const json_t *cursor = json_object_get(json, "cursor");
    if (cursor == NULL) {
        bench_fail("an answer without a cursor");
    }
    str_copy(speaker->cursor.run, sizeof speaker->cursor.run, wire_text(cursor, "run"));
    speaker->cursor.seq = wire_int(cursor, "seq", 0);
    speaker->stage = json_is_true(json_object_get(json, "more")) ? STAGE_CATCH_UP : STAGE_READY;
    json_decref(json);
    buf_fini(&tail);
}

static void take_answer(struct terminals *all, struct terminal *terminal, const char *text)
{
    struct speaker *speaker = &terminal->speaker;
    if (speaker->stage == STAGE_HELLO) {
        json_t *json = json_loads(text, 0, NULL);
        speaker_take_hello(speaker, json);
        json_decref(json);
    } else if (terminal->loses_answer) {
        terminal->loses_answer = false;
        tls_line_close(&terminal->line);
    } else {
        if (terminal->ops != NULL) {
            take_verdicts(all, terminal, text);
        }
        take_page(speaker, text);
    }
}

static void take_echo(struct terminals *all, struct terminal *terminal)
{
    if (terminal->speaker.stage == STAGE_HELLO) {
        terminal->speaker.stage = STAGE_CATCH_UP;
    } else {
        terminal->speaker.stage = STAGE_READY;
        all->drained_at = seconds_now();
    }
}

static void hear(struct terminals *all, struct terminal *terminal)
{
    struct load_answer answer = {.status = 200};
    struct buf *in = &terminal->line.in;
    size_t total = 0;
    if (all->is_echo ? in->len < terminal->asked_len : !load_parse(in, &answer, &total)) {
        return;
    }
    terminal->is_asking = false;
    terminal->next_try = seconds_now();
    double took = terminal->next_try - terminal->since;
    if (answer.status == 200 && terminal->speaker.stage != STAGE_READY) {
        buf_append(&all->latencies, &took, sizeof took);
    }
    if (all->is_echo) {
        take_echo(all, terminal);
    } else if (answer.status != 200) {
        turn_back(all, terminal, &answer);
    } else {
        terminal->backoff_ms = 0;
        take_answer(all, terminal, unpack(all, in, &answer));
    }
    buf_clear(in);
}

/* Returns whether it has nothing to do but to wait for news. */
static bool tend(struct terminals *all, struct terminal *terminal, bool is_stirred)
{
    if (is_stirred) {
        bool is_open = tls_line_move(&terminal->line);
        hear(all, terminal);
        if (!is_open && terminal->is_asking) {
            bench_fail("%s: the hub hung up", terminal->speaker.kiosk->id);
        } else if (!is_open) {
            tls_line_close(&terminal->line);
        }
    }
    bool is_ready = terminal->speaker.stage == STAGE_READY;
    if (is_ready && all->is_echo) {
        return true;
    }
    if (!terminal->is_asking && seconds_now() >= terminal->next_try) {
        ask(all, terminal);
        hear(all, terminal);
    }
    return terminal->speaker.stage == STAGE_READY && terminal->is_asking &&
           tls_line_is_sent(&terminal->line);
}

void terminals_settle(struct terminals *all)
{
    enum { TICK_MS = 10 };
    struct pollfd wishes[KIOSKS_MAX];
    int64_t until = clock_ms() + 3 * PATIENCE_MS;
    for (;;) {
        size_t settled = 0;
        for (size_t i = 0; i < all->len; i++) {
            wishes[i] = tls_line_wish(&all->each[i].line);
        }
        poll(wishes, all->len, TICK_MS);
        for (size_t i = 0; i < all->len; i++) {
            settled += tend(all, &all->each[i], wishes[i].revents != 0);
        }
        if (settled == all->len) {
            return;
        }
        if (clock_ms() > until) {
            bench_fail("%zu of %zu terminals got through; %zu requests were turned away", settled,
                       all->len, all->turned_away);
        }
    }
}

static int compare(const void *a, const void *b)
{
    const double *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

void terminals_come_back(struct terminals *all)
{
    all->since = seconds_now();
    buf_clear(&all->latencies);
    all->turned_away = 0;
    for (size_t i = 0; i < all->len; i++) {
        struct terminal *terminal = &all->each[i];
        *terminal = (struct terminal){.speaker = terminal->speaker,
                                      .cut = terminal->line,
                                      .ops = all->plan->requests[i],
                                      .loses_answer = i % LOSES_EVERY == 0,
                                      .next_try = all->since};
        terminal->speaker.stage = STAGE_HELLO;
    }
    terminals_settle(all);
}

void terminals_sum_up(struct terminals *all, struct storm_result *out)
{
    double *latencies = (void *)all->latencies.data;
    size_t n = all->latencies.len / sizeof *latencies;
    qsort(latencies, n, sizeof *latencies, compare);
    *out = (struct storm_result){.drained_s = all->drained_at - all->since,
                                 .settled_s = seconds_now() - all->since,
                                 .p50_s = latencies[n / 2],
                                 .p99_s = latencies[n * 99 / 100],
                                 .most_s = latencies[n - 1],
                                 .taken = n,
                                 .turned_away = all->turned_away};
}

struct terminals *terminals_make(const struct world *world, const struct plan *plan, unsigned port,
                                 bool is_echo)
{
    struct terminals *all = xalloc(sizeof *all);
    all->world = world;
    all->plan = plan;
    all->port = port;
    all->is_echo = is_echo;
    all->len = (size_t)plan->kiosks;
    for (size_t i = 0; i < all->len; i++) {
        all->each[i].speaker.kiosk = &world->kiosks[i];
    }
    return all;
}

void terminals_free(struct terminals *all)
{
    for (size_t i = 0; i < all->len; i++) {
        tls_line_close(&all->each[i].line);
        tls_line_close(&all->each[i].cut);
        buf_fini(&all->each[i].speaker.body);
    }
    buf_fini(&all->latencies);
    free(all);
}
