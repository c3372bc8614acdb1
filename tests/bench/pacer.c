#include "pacer.h"

#include <assert.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "hub/client.h"
#include "hub/process.h"

#include "speaker.h"

constexpr int SAMPLES_MAX = 600 * PACER_PER_SECOND;
constexpr int SYNCS_MAX = 3600 * PACER_PER_SECOND;

struct pacer {
    const struct pacer_plan *plan;
    struct speaker speakers[KIOSKS_MAX];
    struct load_chain chains[KIOSKS_MAX];
    struct client line;
    struct reply reply;
    struct phase {
        double ms[SAMPLES_MAX];
        size_t n;
    } phases[PACER_PHASES_MAX];
};

/* Starts the script. *letters receives the reading end of a pipe from its stdout. */
static pid_t start_script(const char *const *words, int *letters)
{
    const char *arguments[WORDS_MAX] = {BENCH_PYTHON, "-B"};
    for (size_t i = 0; words[i] != nullptr && i + 3 < WORDS_MAX; i++) {
        arguments[i + 2] = words[i];
    }
    int ends[2];
    pid_t pid = pipe(ends) == 0 ? fork() : -1;
    if (pid < 0) {
        bench_fail("%s cannot be started", words[0]);
    }
    if (pid == 0) {
        dup2(ends[1], STDOUT_FILENO);
        execvp(BENCH_PYTHON, (char *const *)arguments);
        _exit(EXIT_FAILURE);
    }
    close(ends[1]);
    *letters = ends[0];
    return pid;
}

static bool end_script(pid_t pid, int letters)
{
    int status = -1;
    waitpid(pid, &status, 0);
    close(letters);
    return status == 0;
}

bool pacer_run_script(const char *const *words)
{
    int letters = -1;
    pid_t pid = start_script(words, &letters);
    return end_script(pid, letters);
}

static char *make_request_op(struct pacer *run, size_t kiosk)
{
    char ticket[TICKET_SIZE], body[200];
    number_make(run->plan->world->kiosks[kiosk].number, (uint32_t)run->chains[kiosk].seq, ticket);
    snprintf(body, sizeof body, "{\"ticket\":\"%s\",\"request\":\"%s\",\"urgency\":\"usual\"}",
             ticket, run->plan->request);
    return chain_add_op(run->plan->world, &run->plan->world->kiosks[kiosk], &run->chains[kiosk],
                        "file", body);
}

/* Sends one kiosk's hello or sync. Returns false if the hub did not answer with 200. */
static bool exchange_once(struct pacer *run, size_t kiosk, bool has_op)
{
    struct speaker *speaker = &run->speakers[kiosk];
    struct buf request = {};
    if (speaker->stage == STAGE_HELLO) {
        speaker_put_hello(run->plan->world, speaker, &request);
    } else {
        SCOPED_FREE char *ops = has_op ? make_request_op(run, kiosk) : nullptr;
        speaker_put_sync(&(struct plan){.incarnation = INCARNATION}, speaker,
                         has_op ? ops : SPEAKER_NO_OPS, 0, &request);
    }
    client_send(&run->line, request.data, request.len);
    buf_fini(&request);
    client_receive(&run->line, &run->reply);
    if (run->reply.status != 200) {
        return false;
    }
    if (has_op && strstr(run->reply.body, "\"code\":\"accepted\"") == nullptr) {
        bench_fail("a request was not accepted: %.300s", run->reply.body);
    }
    json_auto_t *answer = json_loadb(run->reply.body, run->reply.body_len, 0, nullptr);
    const json_t *cursor = json_object_get(answer, "cursor");
    if (speaker->stage == STAGE_HELLO) {
        speaker_take_hello(speaker, answer);
    } else {
        str_copy(speaker->cursor.run, sizeof speaker->cursor.run, wire_text(cursor, "run"));
        speaker->cursor.seq = wire_int(cursor, "seq", 0);
    }
    return true;
}

/* Sends syncs at a fixed rate until the script ends. Returns false if a sync failed. */
static bool sync_beside(struct pacer *run, int letters)
{
    const size_t kiosks = run->plan->kiosks;
    assert(kiosks > 0);
    struct phase *phase = nullptr;
    char letter = '\0'; /* the letter of the next phase; '.' means that the script has ended */
    fcntl(letters, F_SETFL, O_NONBLOCK);
    double began = seconds_now(), next_at = 0;
    for (size_t i = 0; i < SYNCS_MAX; i++) {
        double due = began + (double)i / PACER_PER_SECOND;
        if (letter == '\0') {
            if (read(letters, &letter, 1) == 0) {
                letter = '.';
            }
            next_at = seconds_now();
        }
        /* switch phases only once the delayed syncs are done */
        if (letter != '\0' && due >= next_at) {
            if (letter == '.') {
                return true;
            }
            const char *at = strchr(run->plan->letters, letter);
            phase = at != nullptr ? &run->phases[at - run->plan->letters] : nullptr;
            letter = '\0';
        }
        double early = due - seconds_now();
        if (early > 0) {
            sleep_for_ms((int)(1000 * early) + 1);
            due = seconds_now();
        }
        bool has_op = phase != nullptr && i >= kiosks && run->plan->has_op(i);
        if (!exchange_once(run, i % kiosks, has_op)) {
            return false;
        }
        if (phase != nullptr && phase->n < SAMPLES_MAX) {
            phase->ms[phase->n++] = 1000 * (seconds_now() - due);
        }
    }
    return false;
}

static int compare(const void *a, const void *b)
{
    const double *x = a, *y = b;
    return (*x > *y) - (*x < *y);
}

static json_t *report(struct pacer *run)
{
    json_t *figures = json_object();
    double alone = 0;
    printf("\n### Kiosk sync beside the staff's work\n\n"
           "| during | syncs | median ms | p99 ms | longest ms | p99 / alone | "
           "at most 2 times, or under 100 ms |\n|---|--:|--:|--:|--:|--:|---|\n");
    for (size_t i = 0; i < strlen(run->plan->letters); i++) {
        struct phase *phase = &run->phases[i];
        if (phase->n == 0) {
            bench_fail("no sync was timed during %s", run->plan->names[i]);
        }
        qsort(phase->ms, phase->n, sizeof phase->ms[0], compare);
        double p99 = phase->ms[phase->n * 99 / 100], longest = phase->ms[phase->n - 1];
        alone = i == 0 ? p99 : alone;
        printf("| %s | %zu | %.1f | %.1f | %.1f | %.1f | %s |\n", run->plan->names[i], phase->n,
               phase->ms[phase->n / 2], p99, longest, p99 / alone,
               p99 <= 2 * alone || p99 < 100 ? "yes" : "no");
        json_object_set_new(
            figures, run->plan->names[i],
            json_pack("{s:f,s:f,s:f}", "p99_ms", p99, "longest_ms", longest, "ratio", p99 / alone));
    }
    return figures;
}

json_t *pacer_run(const struct pacer_plan *plan, unsigned port, const char *const *words)
{
    assert(strlen(plan->letters) <= PACER_PHASES_MAX);
    SCOPED_FREE struct pacer *run = xalloc(sizeof *run);
    int letters = -1;
    run->plan = plan;
    for (size_t i = 0; i < plan->kiosks; i++) {
        run->speakers[i].kiosk = &plan->world->kiosks[i];
    }
    pid_t script = start_script(words, &letters);
    bool is_synced = client_open(&run->line, port) && sync_beside(run, letters);
    bool is_done = end_script(script, letters);
    client_close(&run->line);
    if (!is_synced || !is_done) {
        bench_say("%s failed", is_synced ? "the staff's work" : "a sync");
    }
    json_t *figures = is_synced && is_done ? report(run) : nullptr;
    for (size_t i = 0; i < plan->kiosks; i++) {
        buf_fini(&run->speakers[i].body);
    }
    return figures;
}
