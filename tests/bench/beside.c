/* How long kiosks wait for a sync while staff do slow work at the same hub (beside.py). Syncs are
 * due at a fixed rate, and each is timed from when it was due, so a stall counts for every sync
 * that it delays. Every fifth timed sync carries a visitor's request, which the hub must accept. */
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/str.h"
#include "core/crypto/env_real.h"
#include "core/domain/number.h"
#include "core/store/fleet.h"
#include "core/store/replica.h"
#include "hub/client.h"
#include "hub/process.h"
#include "lib/sqlite/db.h"
#include "system/recount/life.h"

#include "speaker.h"

enum { SPEAKERS = 4, PER_SECOND = 100, SAMPLES_MAX = 600 * PER_SECOND, PHASES = 5 };
enum { SYNCS_PER_OP = 5, SYNCS_MAX = 3600 * PER_SECOND };

static const char phase_letters[PHASES + 1] = "apics";
static const char *const phase_names[PHASES] = {"alone", "a year's PDFs", "an import", "the census",
                                                "a name search"};

struct beside {
    struct world world;
    struct speaker speakers[SPEAKERS];
    struct load_chain chains[SPEAKERS];
    struct client line;
    struct reply reply;
    struct phase {
        double ms[SAMPLES_MAX];
        size_t n;
    } phases[PHASES];
};

/* Starts beside.py; *letters is the end of a pipe from its stdout. */
static pid_t start_script(const char *const words[4], int *letters)
{
    int ends[2];
    pid_t pid = pipe(ends) == 0 ? fork() : -1;
    if (pid < 0) {
        bench_fail("beside.py cannot be started");
    }
    if (pid == 0) {
        dup2(ends[1], STDOUT_FILENO);
        execlp("python3", "python3", "-B", BENCH_BESIDE, words[0], words[1], words[2], words[3],
               (char *)NULL);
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

/* The last year of a station. Half of the kiosks are its own, and so fetch what is imported. */
static void make_year(const char *folder, const char *content, struct world *world)
{
    int letters = -1;
    pid_t pid = start_script((const char *[]){"content", BENCH_CONTENT, content, NULL}, &letters);
    if (!end_script(pid, letters) || env_real_init(&world->env) != OK) {
        bench_fail("the content cannot be written");
    }
    instant now = world->env.wall(world->env.ctx), first = now - 365 * (instant)DAY_S;
    first = first > EARLIEST_CLOCK ? first : EARLIEST_CLOCK;
    struct life *life =
        life_begin(&(struct life_plan){.folder = folder,
                                       .content = content,
                                       .seed = 1,
                                       .first = date_of_day(day_of_instant(first) + 1),
                                       .own = {.residents = 500, .pace = 40},
                                       .other = {.residents = 10, .pace = 1}});
    life_live(life, now);
    for (int i = 0; i < SPEAKERS; i++) {
        struct world_kiosk *kiosk = &world->kiosks[i];
        kiosk_keys_make(&world->env, &kiosk->keys);
        if (fleet_enroll_key(life_hub(life)->store, i % 2 ? LIFE_STATION : LIFE_OTHER_STATION,
                             kiosk->keys.sign_public, now, kiosk->id) != OK) {
            bench_fail("a kiosk cannot be enrolled");
        }
        kiosk->number = (uint32_t)db_int(store_db(life_hub(life)->store), 0,
                                         "SELECT number FROM kiosk WHERE id = ?1", "s", kiosk->id);
    }
    world->keys = life_hub(life)->keys;
    life_end(life);
}

static char *make_request_op(struct beside *run, size_t kiosk)
{
    char ticket[TICKET_SIZE], body[200];
    number_make(run->world.kiosks[kiosk].number, (uint32_t)run->chains[kiosk].seq, ticket);
    snprintf(body, sizeof body,
             "{\"ticket\":\"%s\",\"request\":\"steward-call\",\"urgency\":\"usual\"}", ticket);
    return chain_add_op(&run->world, &run->world.kiosks[kiosk], &run->chains[kiosk], "file", body);
}

/* A hello, or a sync. False: the hub did not answer with 200. */
static bool exchange_once(struct beside *run, size_t kiosk, bool has_op)
{
    struct speaker *speaker = &run->speakers[kiosk];
    struct buf request = {0};
    if (speaker->stage == STAGE_HELLO) {
        speaker_put_hello(&run->world, speaker, &request);
    } else {
        char *ops = has_op ? make_request_op(run, kiosk) : NULL;
        speaker_put_sync(&(struct plan){.incarnation = INCARNATION}, speaker,
                         has_op ? ops : SPEAKER_NO_OPS, 0, &request);
        free(ops);
    }
    client_send(&run->line, request.data, request.len);
    buf_fini(&request);
    client_receive(&run->line, &run->reply);
    if (run->reply.status != 200) {
        return false;
    }
    if (has_op && strstr(run->reply.body, "\"code\":\"accepted\"") == NULL) {
        bench_fail("a request was not accepted: %.300s", run->reply.body);
    }
    json_t *answer = json_loadb(run->reply.body, run->reply.body_len, 0, NULL);
    const json_t *cursor = json_object_get(answer, "cursor");
    if (speaker->stage == STAGE_HELLO) {
        speaker_take_hello(speaker, answer);
    } else {
        str_copy(speaker->cursor.run, sizeof speaker->cursor.run, wire_text(cursor, "run"));
        speaker->cursor.seq = wire_int(cursor, "seq", 0);
    }
    json_decref(answer);
    return true;
}

/* Until the script ends. False: a sync failed. */
static bool sync_beside(struct beside *run, int letters)
{
    struct phase *phase = NULL;
    char letter = '\0'; /* of the phase that is next; '.': the script has ended */
    fcntl(letters, F_SETFL, O_NONBLOCK);
    double began = seconds_now(), next_at = 0;
    for (size_t i = 0; i < SYNCS_MAX; i++) {
        double due = began + (double)i / PER_SECOND;
        if (letter == '\0') {
            if (read(letters, &letter, 1) == 0) {
                letter = '.';
            }
            next_at = seconds_now();
        }
        if (letter != '\0' && due >= next_at) { /* the syncs that were delayed are done */
            if (letter == '.') {
                return true;
            }
            const char *at = strchr(phase_letters, letter);
            phase = at != NULL ? &run->phases[at - phase_letters] : NULL;
            letter = '\0';
        }
        double early = due - seconds_now();
        if (early > 0) {
            sleep_for_ms((int)(1000 * early) + 1);
            due = seconds_now();
        }
        /* Only the kiosks with odd numbers belong to the station that takes the request. */
        bool has_op = phase != NULL && i >= SPEAKERS && i % 2 == 1 && i / 2 % SYNCS_PER_OP < 2;
        if (!exchange_once(run, i % SPEAKERS, has_op)) {
            return false;
        }
        if (phase != NULL && phase->n < SAMPLES_MAX) {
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

static json_t *report(struct beside *run)
{
    json_t *figures = json_object();
    double alone = 0;
    printf("\n### Kiosk sync beside slow staff work\n\n"
           "| during | syncs | median ms | p99 ms | longest ms | p99 / alone | "
           "at most 2 times, or under 100 ms |\n|---|--:|--:|--:|--:|--:|---|\n");
    for (size_t i = 0; i < PHASES; i++) {
        struct phase *phase = &run->phases[i];
        if (phase->n == 0) {
            bench_fail("no sync was timed during %s", phase_names[i]);
        }
        qsort(phase->ms, phase->n, sizeof phase->ms[0], compare);
        double p99 = phase->ms[phase->n * 99 / 100], longest = phase->ms[phase->n - 1];
        alone = i == 0 ? p99 : alone;
        printf("| %s | %zu | %.1f | %.1f | %.1f | %.1f | %s |\n", phase_names[i], phase->n,
               phase->ms[phase->n / 2], p99, longest, p99 / alone,
               p99 <= 2 * alone || p99 < 100 ? "yes" : "no");
        json_object_set_new(
            figures, phase_names[i],
            json_pack("{s:f,s:f,s:f}", "p99_ms", p99, "longest_ms", longest, "ratio", p99 / alone));
    }
    return figures;
}

json_t *bench_beside(void)
{
    char folder[BENCH_PATH_SIZE], content[BENCH_PATH_SIZE + 16], port[16];
    struct beside *run = xalloc(sizeof *run);
    struct process hub = {0};
    int letters = -1;
    bench_folder_make(folder);
    snprintf(content, sizeof content, "%s/content", folder);
    snprintf(run->world.db, sizeof run->world.db, "%s/hub.db", folder);
    bench_say("making a year of a station");
    make_year(folder, content, &run->world);
    const char *words[] = {BENCH_HUB,     "--db",      run->world.db, "--listen",
                           "127.0.0.1:0", "--content", content,       NULL};
    if (!hub_start(&hub, folder, words)) {
        bench_fail("the hub did not start");
    }
    for (int i = 0; i < SPEAKERS; i++) {
        run->speakers[i].kiosk = &run->world.kiosks[i];
    }
    snprintf(port, sizeof port, "%u", hub.port);
    pid_t script = start_script(
        (const char *[]){"work", BENCH_PROGRAMS "/yizhanctl", run->world.db, port}, &letters);
    bool is_synced = client_open(&run->line, hub.port) && sync_beside(run, letters);
    bool is_done = end_script(script, letters);
    client_close(&run->line);
    if (process_end(&hub, SIGTERM) != 0 || !is_synced || !is_done) {
        bench_fail("%s failed; the hub's log is in %s",
                   !is_synced ? "a sync"
                   : !is_done ? "the staff's work"
                              : "the hub",
                   folder);
    }
    json_t *figures = report(run);
    for (int i = 0; i < SPEAKERS; i++) {
        buf_fini(&run->speakers[i].body);
    }
    free(run);
    bench_folder_remove(folder);
    return figures;
}
