#include "features/remote_help/agent.h"

#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/body.h"

#define LOG_MODULE "remote"
#include "base/log.h"

enum {
    RECORDS_MAX = 256,
    /* This many stored outcomes are reported again at the start, because the previous run may have
     * ended before it could report them. */
    RECORDS_REPORTED_AT_START = REMOTE_KIND_COUNT,
    TASKS_MAX = 4 * REMOTE_KIND_COUNT,
    /* A log or screenshot is given up after this many tries, so that it cannot keep the sync
     * failing. */
    RESULT_TRIES_MAX = 5,
    FILE_MAX = 64 * RECORDS_MAX,
    FILE_MODE = 0600,
};

/* One command's id and state, as stored in a line of the agent's file. */
struct record {
    char id[REMOTE_ID_SIZE];
    enum remote_state state;
};

/* A command that is open, or whose outcome the hub does not know yet. */
struct task {
    char id[REMOTE_ID_SIZE];
    enum remote_kind kind; /* REMOTE_KIND_COUNT if the kind is unknown */
    enum remote_state state, state_at_hub;
    int64_t until_ms;
    bool is_under_way, is_listed;
    int tries;
    struct buf result;
};

struct remote_agent {
    struct remote_agent_setup setup;
    char path[PATH_MAX];
    pthread_mutex_t mutex;              /* protects what follows */
    struct record records[RECORDS_MAX]; /* the oldest comes first, as in `tasks` */
    size_t records_len;
    struct task tasks[TASKS_MAX];
    size_t tasks_len;
    struct record sent; /* the command and state that remote_agent_put_report last reported */
};

static int64_t now_ms(const struct remote_agent *agent)
{
    return agent->setup.env->mono_ms(agent->setup.env->ctx);
}

/* ---- the file ---- */

static struct record *find_record(struct remote_agent *agent, const char *id)
{
    for (size_t i = 0; i < agent->records_len; i++) {
        if (str_equal(agent->records[i].id, id)) {
            return &agent->records[i];
        }
    }
    return nullptr;
}

static void set_record(struct remote_agent *agent, const char *id, enum remote_state state)
{
    struct record *record = find_record(agent, id);
    if (record == nullptr && agent->records_len == RECORDS_MAX) {
        memmove(agent->records, agent->records + 1, --agent->records_len * sizeof *record);
    }
    record = record != nullptr ? record : &agent->records[agent->records_len++];
    (void)str_copy(record->id, sizeof record->id, id);
    record->state = state;
}

static bool save_record(struct remote_agent *agent, const char *id, enum remote_state state)
{
    SCOPED_BUF text = {};
    set_record(agent, id, state);
    for (size_t i = 0; i < agent->records_len; i++) {
        buf_printf(&text, "%s %s\n", agent->records[i].id,
                   remote_state_name(agent->records[i].state));
    }
    enum status status = file_replace(agent->path, text.data, text.len, FILE_MODE);
    if (status != OK) {
        LOG_ERR("cannot write %s: %s", agent->path, status_text(status));
    }
    return status == OK;
}

static void load_records(struct remote_agent *agent)
{
    SCOPED_ARENA arena = {};
    char *text = nullptr, *rest = nullptr;
    size_t len = 0;
    enum status status = file_read(&arena, agent->path, FILE_MAX, &text, &len);
    if (status != OK && status != ERR_NOT_FOUND) {
        LOG_ERR("cannot read %s: %s", agent->path, status_text(status));
    }
    for (char *line = status == OK ? strtok_r(text, "\n", &rest) : nullptr; line != nullptr;
         line = strtok_r(nullptr, "\n", &rest)) {
        char *name = line + strcspn(line, " ");
        if (*name != '\0') {
            *name++ = '\0';
        }
        enum remote_state state = remote_state_parse(name);
        bool is_outcome = remote_state_is_from_kiosk(state) && !remote_state_is_open(state);
        if (remote_id_is_valid(line)) {
            set_record(agent, line, is_outcome ? state : REMOTE_INTERRUPTED);
        }
    }
}

/* ---- tasks ---- */

static struct task *find_task(struct remote_agent *agent, const char *id)
{
    for (size_t i = 0; i < agent->tasks_len; i++) {
        if (str_equal(agent->tasks[i].id, id)) {
            return &agent->tasks[i];
        }
    }
    return nullptr;
}

/* Adds a task for a command, or returns NULL if there is no room. The hub then lists the command
 * again in its next sync response. */
static struct task *add_task(struct remote_agent *agent, const char *id, enum remote_kind kind)
{
    const struct record *record = find_record(agent, id);
    if (agent->tasks_len == TASKS_MAX) {
        return nullptr;
    }
    struct task *task = &agent->tasks[agent->tasks_len++];
    *task = (struct task){.kind = kind, .state = REMOTE_ASKED};
    if (record != nullptr) {
        task->state = record->state;
    } else if (kind == REMOTE_KIND_COUNT) {
        task->state = REMOTE_UNSUPPORTED;
    }
    (void)str_copy(task->id, sizeof task->id, id);
    return task;
}

static bool is_pending(const struct task *task)
{
    return remote_state_is_open(task->state) && !task->is_under_way;
}

static void drop_ended_tasks(struct remote_agent *agent)
{
    size_t kept = 0;
    for (size_t i = 0; i < agent->tasks_len; i++) {
        struct task *task = &agent->tasks[i];
        bool is_ended = is_pending(task) ? !task->is_listed || now_ms(agent) >= task->until_ms
                                         : !task->is_under_way && task->state == task->state_at_hub;
        if (is_ended) {
            buf_fini(&task->result);
        } else {
            agent->tasks[kept++] = *task;
        }
    }
    agent->tasks_len = kept;
}

struct remote_agent *remote_agent_open(const struct remote_agent_setup *setup)
{
    struct remote_agent *agent = xalloc(sizeof *agent);
    memset(agent, 0, sizeof *agent);
    agent->setup = *setup;
    pthread_mutex_init(&agent->mutex, nullptr);
    (void)snprintf(agent->path, sizeof agent->path, "%s/commands", setup->dir);
    load_records(agent);
    for (size_t i = 0; i < agent->records_len; i++) {
        if (agent->records_len - i <= RECORDS_REPORTED_AT_START) {
            (void)add_task(agent, agent->records[i].id, REMOTE_KIND_COUNT);
        }
    }
    return agent;
}

void remote_agent_close(struct remote_agent *agent)
{
    if (agent == nullptr) {
        return;
    }
    for (size_t i = 0; i < agent->tasks_len; i++) {
        buf_fini(&agent->tasks[i].result);
    }
    pthread_mutex_destroy(&agent->mutex);
    free(agent);
}

/* ---- the link's thread ---- */

/* Adds or updates the task for one command from the hub. Returns whether the command is new. */
static bool take_command(struct remote_agent *agent, const json_t *command)
{
    const char *id = row_text(command, "id");
    int64_t left_s = row_int(command, "left");
    if (!remote_id_is_valid(id) || left_s <= 0) {
        return false;
    }
    struct task *known = find_task(agent, id);
    struct task *task = known != nullptr
                            ? known
                            : add_task(agent, id, remote_kind_parse(row_text(command, "command")));
    if (task == nullptr) {
        return false;
    }
    enum remote_state state = remote_state_parse(row_text(command, "state"));
    task->state_at_hub = remote_state_is_open(state) ? state : REMOTE_ASKED;
    task->until_ms = now_ms(agent) + 1000 * (left_s < REMOTE_LIFE_S ? left_s : REMOTE_LIFE_S);
    task->is_listed = true;
    return known == nullptr;
}

void remote_agent_take_commands(struct remote_agent *agent, const json_t *commands)
{
    bool has_new = false;
    pthread_mutex_lock(&agent->mutex);
    for (size_t i = 0; i < agent->tasks_len; i++) {
        agent->tasks[i].is_listed = false;
    }
    for (size_t i = 0; i < json_array_size(commands); i++) {
        has_new = take_command(agent, json_array_get(commands, i)) || has_new;
    }
    drop_ended_tasks(agent);
    pthread_mutex_unlock(&agent->mutex);
    if (has_new) {
        agent->setup.wake(agent->setup.ctx);
    }
}

static void put_report(struct remote_agent *agent, struct task *task, struct buf *out)
{
    if (task->result.len > 0 && ++task->tries > RESULT_TRIES_MAX) {
        buf_fini(&task->result);
        task->state = REMOTE_NOT_SENT;
    }
    buf_clear(out);
    buf_printf(out, "{\"ask\":\"remote\",\"id\":\"%s\"", task->id);
    put_text(out, "state", remote_state_name(task->state));
    if (task->result.len > 0) {
        buf_puts(out, ",\"result\":");
        buf_put_json_hex(out, task->result.data, task->result.len);
    }
    buf_putc(out, '}');
    memcpy(agent->sent.id, task->id, sizeof task->id);
    agent->sent.state = task->state;
}

bool remote_agent_put_report(struct remote_agent *agent, struct buf *out)
{
    bool has_report = false;
    pthread_mutex_lock(&agent->mutex);
    for (size_t i = 0; i < agent->tasks_len && !has_report; i++) {
        struct task *task = &agent->tasks[i];
        has_report = task->state != REMOTE_ASKED && task->state != task->state_at_hub;
        if (has_report) {
            put_report(agent, task, out);
        }
    }
    pthread_mutex_unlock(&agent->mutex);
    return has_report;
}

void remote_agent_confirm_report(struct remote_agent *agent)
{
    pthread_mutex_lock(&agent->mutex);
    struct task *task = find_task(agent, agent->sent.id);
    if (task != nullptr) {
        task->state_at_hub = agent->sent.state;
    }
    drop_ended_tasks(agent);
    pthread_mutex_unlock(&agent->mutex);
}

/* ---- the main thread ---- */

bool remote_agent_has_work(struct remote_agent *agent)
{
    bool has_work = false;
    pthread_mutex_lock(&agent->mutex);
    for (size_t i = 0; i < agent->tasks_len; i++) {
        has_work = has_work || is_pending(&agent->tasks[i]);
    }
    pthread_mutex_unlock(&agent->mutex);
    return has_work;
}

static struct task *find_under_way(struct remote_agent *agent)
{
    for (size_t i = 0; i < agent->tasks_len; i++) {
        if (agent->tasks[i].is_under_way) {
            return &agent->tasks[i];
        }
    }
    return nullptr;
}

static void end_task(struct remote_agent *agent, struct task *task, enum remote_state state)
{
    task->state = state;
    task->is_under_way = false;
    if (!remote_kind_has_result(task->kind)) {
        /* A failure to save is harmless, because the record saved at the command's start already
         * prevents a repeat. */
        (void)save_record(agent, task->id, state);
    }
    LOG_INFO("the hub's command “%s” has ended: %s", remote_kind_name(task->kind),
             remote_state_name(state));
}

static void start_task(struct remote_agent *agent, struct task *task)
{
    bool is_restart = task->kind == REMOTE_RESTART;
    if (!remote_kind_has_result(task->kind) &&
        !save_record(agent, task->id, is_restart ? REMOTE_DONE : REMOTE_INTERRUPTED)) {
        end_task(agent, task, REMOTE_DISK_FAILED);
        return;
    }
    enum remote_state state = agent->setup.run(agent->setup.ctx, task->kind, &task->result);
    if (is_restart || state == REMOTE_ASKED) {
        task->is_under_way = true;
    } else {
        end_task(agent, task, state);
    }
}

static void run_task(struct remote_agent *agent, struct task *task, enum remote_use use)
{
    static const enum remote_state waits[] = {[REMOTE_USE_VISIT] = REMOTE_WAITS_VISIT,
                                              [REMOTE_USE_STAFF] = REMOTE_WAITS_STAFF,
                                              [REMOTE_USE_ALARM] = REMOTE_WAITS_ALARM};
    static const enum remote_state declined[] = {[REMOTE_USE_VISIT] = REMOTE_DECLINED_VISIT,
                                                 [REMOTE_USE_STAFF] = REMOTE_DECLINED_STAFF,
                                                 [REMOTE_USE_ALARM] = REMOTE_DECLINED_ALARM};
    if (use == REMOTE_USE_NONE || task->kind == REMOTE_LOG) {
        if (remote_kind_has_result(task->kind) || find_under_way(agent) == nullptr) {
            start_task(agent, task);
        }
    } else if (task->kind == REMOTE_SCREENSHOT) {
        end_task(agent, task, declined[use]);
    } else {
        task->state = waits[use];
    }
}

bool remote_agent_run(struct remote_agent *agent, enum remote_use use)
{
    bool has_report = false;
    pthread_mutex_lock(&agent->mutex);
    drop_ended_tasks(agent);
    for (size_t i = 0; i < agent->tasks_len; i++) {
        struct task *task = &agent->tasks[i];
        enum remote_state before = task->state;
        if (is_pending(task)) {
            run_task(agent, task, use);
        }
        has_report = has_report || task->state != before;
    }
    pthread_mutex_unlock(&agent->mutex);
    return has_report;
}

void remote_agent_finish(struct remote_agent *agent, enum remote_state state)
{
    pthread_mutex_lock(&agent->mutex);
    struct task *task = find_under_way(agent);
    if (task != nullptr) {
        end_task(agent, task, state);
    }
    pthread_mutex_unlock(&agent->mutex);
}
