#include "kiosk/worker.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/str.h"
#include "base/thread.h"
#include "base/wipe.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/ops/replica.h"
#include "core/store/vault.h"
#include "features/missed_words/missed_words.h"
#include "features/publishing/publication.h"
#include "features/publishing/unpublished.h"
#include "features/stats/snapshots/census.h"
#include "service/staff_api/desk.h"

#define LOG_MODULE "worker"
#include "base/log.h"

enum { QUEUE_MAX = 5, SLIPS_MAX = 16, USES_MAX = 8 };
/* What is due goes by the wall clock, which may be set meanwhile: it is looked at again within a
 * minute. */
enum { DUE_SLEEP_MAX_MS = 60 * 1000 };

/* Whose open tickets are asked for. */
struct asked_phone {
    int64_t ask_id;
    char digits[PHONE_SIZE]; /* "": nobody's */
};

/* What staff ask. */
struct asked_desk {
    int64_t ask_id; /* 0: nothing */
    char question[CLERK_QUESTION_SIZE];
    struct member_keys keys;
};

struct settled_slip {
    struct desk_slip slip;
    instant at;
};

struct worker {
    struct thread thread;
    struct op_maker maker; /* the thread's */
    struct worker_calls calls;
    struct sign_in_unwritten unwritten; /* likewise */
    struct census_pace census;          /* likewise */
    /* ---- protected by the thread's mutex ---- */
    bool is_poked;
    struct intent queue[QUEUE_MAX];
    int queue_n;
    struct asked_phone phone;
    struct asked_desk desk;
    struct sign_in try; /* id 0: none */
    int64_t try_at_ms;  /* not before; 0: it was not looked at yet */
    struct settled_slip slips[SLIPS_MAX];
    int slips_n;
    struct use_entry uses[USES_MAX];
    int uses_n;
    char *draft; /* NULL: none */
    int64_t draft_id;
    int64_t shown;    /* a revision; 0: nothing new */
    bool is_settling; /* some that were taken from there */
};

static int64_t now_ms(struct worker *self)
{
    return self->maker.env->mono_ms(self->maker.env->ctx);
}

static instant now(struct worker *self)
{
    return self->maker.env->wall(self->maker.env->ctx);
}

/* With the mutex held; below 0 ms: until woken. */
static void sleep_for(struct worker *self, int64_t ms)
{
    if (ms < 0) {
        thread_sleep(&self->thread);
    } else {
        (void)thread_sleep_ms(&self->thread, ms);
    }
}

static void carry_out(struct worker *self, const struct intent *intent)
{
    struct intent_answer answer;
    intent_submit(&self->maker, intent, &answer);
    if (answer.status != OK) {
        LOG_ERR("intent %" PRId64 " (%s) was not stored: %s", intent->id,
                op_kind_word(intent->kind), status_text(answer.status));
    }
    /* The link sends it on at once; its verdict is looked for whenever something was merged. */
    self->calls.changed(self->calls.ctx);
    while (!intent_check(&self->maker, &answer)) {
        thread_lock(&self->thread);
        int64_t left_ms = answer.wait_until_ms - now_ms(self);
        if (!self->is_poked && !self->thread.is_stopping && left_ms > 0) {
            sleep_for(self, left_ms);
        }
        self->is_poked = false;
        if (self->thread.is_stopping) {
            answer.wait_until_ms = 0;
        }
        thread_unlock(&self->thread);
    }
    self->calls.answered(self->calls.ctx, &answer);
    keys_wipe(&answer, sizeof answer);
}

/* Nothing of the number stays behind. */
static void make_contact(struct worker *self, struct asked_phone *phone)
{
    unsigned char key[HASH_SIZE];
    enum status status = intent_contact(&self->maker, phone->digits, key);
    keys_wipe(phone->digits, sizeof phone->digits);
    self->calls.contact(self->calls.ctx, phone->ask_id, status == OK ? key : NULL);
    keys_wipe(key, sizeof key);
}

static void answer_desk(struct worker *self, struct asked_desk *asked)
{
    struct desk desk = {.store = self->maker.store,
                        .env = self->maker.env,
                        .keys = self->maker.hub_keys,
                        .own_keys = self->maker.keys,
                        .member_keys = &asked->keys};
    struct buf answer = {0};
    /* The question was signed by the time that the terminal shows. */
    int64_t measured_s = 0;
    int64_t offset_s = replica_offset(self->maker.store, &measured_s) ? measured_s : 0;
    desk_answer_own(&desk, asked->question, now(self) + offset_s, &answer);
    keys_wipe(&asked->keys, sizeof asked->keys);
    self->calls.asked(self->calls.ctx, asked->ask_id, answer.data != NULL ? answer.data : "");
    if (answer.data != NULL) {
        keys_wipe(answer.data, answer.len);
    }
    buf_fini(&answer);
}

/* Once its waiting time is over. */
static void look_at_try(struct worker *self, const struct sign_in *try)
{
    struct signed_in found = {.id = try->id};
    found.result = sign_in_end(self->maker.store, &self->unwritten, try, &member_cost_real,
                               &found.member, &found.keys);
    self->calls.signed_in(self->calls.ctx, &found);
    keys_wipe(&found, sizeof found);
}

/* With the mutex held: a try that was not noted yet. */
static bool has_new_try(const struct worker *self)
{
    return self->try.id != 0 && self->try_at_ms == 0;
}

/* Takes a try whose time has come; *sleep_ms is no longer than until then. */
static bool take_try(struct worker *self, struct sign_in *try, int64_t *sleep_ms)
{
    thread_lock(&self->thread);
    *try = self->try;
    bool is_new = has_new_try(self);
    thread_unlock(&self->thread);
    int64_t wait_ms = is_new ? sign_in_begin(self->maker.store, &self->unwritten, try) : 0;
    bool is_due = false;
    thread_lock(&self->thread);
    if (is_new && self->try.id == try->id) {
        self->try_at_ms = now_ms(self) + wait_ms + 1;
    }
    if (try->id != 0 && self->try.id == try->id) {
        int64_t left_ms = self->try_at_ms - now_ms(self);
        is_due = left_ms <= 1;
        *sleep_ms = *sleep_ms < 0 || left_ms < *sleep_ms ? left_ms : *sleep_ms;
    }
    if (is_due) {
        keys_wipe(&self->try, sizeof self->try);
    }
    thread_unlock(&self->thread);
    return is_due;
}

/* Returns how long until something is due again, in ms; below 0: nothing. */
static int64_t run_due(struct worker *self)
{
    instant next_at = 0, at = now(self);
    store_cut_log(self->maker.store); /* the link fills it while nobody comes */
    int64_t before = store_data_version(self->maker.store);
    if (store_run_due(self->maker.store, at, &next_at) != OK) {
        return DUE_SLEEP_MAX_MS;
    }
    if (self->maker.hub_keys != NULL) {
        census_run(self->maker.store, self->maker.hub_keys, &self->census, at, &next_at);
    }
    if (store_data_version(self->maker.store) != before) {
        self->calls.changed(self->calls.ctx);
    }
    missed_words_erase_unsent(self->maker.store, at, &next_at);
    vault_close_idle(self->maker.store, &next_at);
    erasure_empty_log(self->maker.store, &next_at);
    if (next_at == 0) {
        return -1;
    }
    int64_t left_ms = next_at > at ? (next_at - at) * 1000 : 0;
    return left_ms < DUE_SLEEP_MAX_MS ? left_ms : DUE_SLEEP_MAX_MS;
}

/* One that cannot be noted comes out again after the next start. */
static void settle_slips(struct worker *self)
{
    struct settled_slip slips[SLIPS_MAX];
    thread_lock(&self->thread);
    int n = self->slips_n;
    memcpy(slips, self->slips, sizeof slips);
    self->slips_n = 0;
    self->is_settling = n > 0;
    thread_unlock(&self->thread);
    for (int i = 0; i < n; i++) {
        enum status status = desk_slip_settle(self->maker.store, &slips[i].slip, slips[i].at);
        if (status != OK) {
            LOG_ERR("cannot save the print state of order slip %s: %s", slips[i].slip.ticket,
                    status_text(status));
        }
    }
    thread_lock(&self->thread);
    self->is_settling = false;
    thread_unlock(&self->thread);
}

static bool take_use(struct worker *self, struct use_entry *entry)
{
    thread_lock(&self->thread);
    bool has_one = self->uses_n > 0;
    if (has_one) {
        *entry = self->uses[0];
        self->uses_n--;
        memmove(self->uses, self->uses + 1, (size_t)self->uses_n * sizeof *entry);
        wipe_memory(&self->uses[self->uses_n], sizeof *entry);
    }
    thread_unlock(&self->thread);
    return has_one;
}

static void record_uses(struct worker *self)
{
    struct use_entry entry;
    while (take_use(self, &entry)) {
        bool has_ops = false;
        enum status status = use_record(self->maker.store, &entry, &has_ops);
        wipe_memory(&entry, sizeof entry);
        if (status != OK) {
            LOG_WARN("cannot save the daily totals: %s", status_text(status));
        } else if (has_ops) {
            self->calls.changed(self->calls.ctx);
        }
    }
}

/* Before any intent: a draft that came after its publication would be one again. */
static void follow_studio(struct worker *self)
{
    struct store *store = self->maker.store;
    thread_lock(&self->thread);
    char *draft = self->draft;
    int64_t draft_id = self->draft_id, shown = self->shown;
    self->draft = NULL;
    self->shown = 0;
    thread_unlock(&self->thread);
    if (draft == NULL && shown == 0) {
        return;
    }
    int64_t before = store_data_version(store);
    if (draft != NULL) {
        self->calls.asked(self->calls.ctx, draft_id,
                          unpublished_keep(store, draft) == OK ? "{}" : "");
        free(draft);
    }
    enum status status = shown != 0 ? publication_answer(store, shown) : OK;
    status = status == OK ? unpublished_tell(store) : status;
    if (status != OK) {
        LOG_WARN("cannot report this kiosk's publications and drafts to the hub: %s",
                 status_text(status));
    }
    if (store_data_version(store) != before) {
        self->calls.changed(self->calls.ctx);
    }
}

/* Takes what is next; false: nothing to do. */
static bool take(struct worker *self, struct intent *intent, struct asked_phone *phone,
                 struct asked_desk *desk)
{
    phone->digits[0] = '\0';
    desk->ask_id = 0;
    intent->id = 0;
    if (self->queue_n > 0) {
        *intent = self->queue[0];
        self->queue_n--;
        memmove(self->queue, self->queue + 1, (size_t)self->queue_n * sizeof self->queue[0]);
        wipe_memory(&self->queue[self->queue_n], sizeof self->queue[0]);
        return true;
    }
    if (self->phone.digits[0] != '\0') {
        *phone = self->phone;
        wipe_memory(&self->phone, sizeof self->phone);
        return true;
    }
    if (self->desk.ask_id != 0) {
        *desk = self->desk;
        self->desk.ask_id = 0;
        keys_wipe(&self->desk.keys, sizeof self->desk.keys);
        return true;
    }
    return false;
}

/* With the copy of its note that worker_submit made. */
static void forget(struct intent *intent)
{
    void *note = NULL;
    memcpy(&note, &intent->person.note, sizeof note);
    if (note) {
        keys_wipe(note, intent->person.note_len);
    }
    free(note);
    keys_wipe(intent, sizeof *intent);
}

static void *run(void *arg)
{
    struct worker *self = arg;
    struct intent *intent = xalloc(sizeof *intent);
    struct asked_phone phone;
    struct asked_desk desk;
    struct sign_in try;
    int64_t due_ms = run_due(self);
    for (;;) {
        if (take_try(self, &try, &due_ms)) {
            look_at_try(self, &try);
        }
        keys_wipe(&try, sizeof try);
        thread_lock(&self->thread);
        bool has_work = take(self, intent, &phone, &desk);
        bool has_chores =
            self->slips_n > 0 || self->uses_n > 0 || self->draft != NULL || self->shown != 0;
        if (!has_work && !has_chores && !self->thread.is_stopping && !has_new_try(self)) {
            sleep_for(self, due_ms);
        }
        self->is_poked = false;
        bool is_over = self->thread.is_stopping && !has_work;
        if (!has_work) {
            has_work = take(self, intent, &phone, &desk);
        }
        thread_unlock(&self->thread);
        settle_slips(self);
        follow_studio(self);
        if (is_over && !has_work) {
            record_uses(self);
            break;
        }
        if (intent->id != 0) {
            carry_out(self, intent);
        } else if (phone.digits[0] != '\0') {
            make_contact(self, &phone);
        } else if (desk.ask_id != 0) {
            answer_desk(self, &desk);
        }
        forget(intent);
        record_uses(self);
        due_ms = run_due(self);
    }
    free(intent);
    return NULL;
}

enum status worker_start(const struct op_maker *maker, const struct worker_calls *calls,
                         struct worker **out)
{
    struct worker *self = xalloc(sizeof *self);
    self->maker = *maker;
    self->calls = *calls;
    thread_init(&self->thread);
    enum status status = thread_start(&self->thread, run, self);
    if (status != OK) {
        thread_fini(&self->thread);
        free(self);
        return status;
    }
    *out = self;
    return OK;
}

void worker_submit(struct worker *self, const struct intent *intent)
{
    thread_lock(&self->thread);
    /* The screen sends one intent at a time, so the queue cannot fill. */
    if (self->queue_n < QUEUE_MAX) {
        struct intent *kept = &self->queue[self->queue_n++];
        *kept = *intent;
        if (intent->person.note) {
            void *note = xalloc(intent->person.note_len);
            memcpy(note, intent->person.note, intent->person.note_len);
            kept->person.note = note;
        }
    }
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_make_contact(struct worker *self, int64_t ask_id, const char *phone)
{
    thread_lock(&self->thread);
    self->phone.ask_id = ask_id;
    (void)str_copy(self->phone.digits, sizeof self->phone.digits, phone);
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_ask(struct worker *self, int64_t ask_id, const char *question,
                const struct member_keys *keys)
{
    thread_lock(&self->thread);
    self->desk.keys = *keys;
    self->desk.ask_id = ask_id;
    (void)str_copy(self->desk.question, sizeof self->desk.question, question);
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_keep_draft(struct worker *self, int64_t ask_id, const char *draft)
{
    thread_lock(&self->thread);
    free(self->draft);
    self->draft = xstrdup(draft);
    self->draft_id = ask_id;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_note_shown(struct worker *self, int64_t revision)
{
    thread_lock(&self->thread);
    self->shown = revision;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_record_use(struct worker *self, const struct use_entry *entry)
{
    thread_lock(&self->thread);
    if (self->uses_n < USES_MAX) {
        self->uses[self->uses_n++] = *entry;
    } else {
        LOG_WARN("a visit is missing from the daily totals, because the disk is too slow");
    }
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_settle_slip(struct worker *self, const struct desk_slip *slip, instant at)
{
    thread_lock(&self->thread);
    if (self->slips_n < SLIPS_MAX) {
        self->slips[self->slips_n++] = (struct settled_slip){*slip, at};
    }
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_sign_in(struct worker *self, const struct sign_in *try)
{
    thread_lock(&self->thread);
    self->try = *try;
    self->try_at_ms = 0;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

bool worker_has_slips(struct worker *self)
{
    thread_lock(&self->thread);
    bool has_slips = self->slips_n > 0 || self->is_settling;
    thread_unlock(&self->thread);
    return has_slips;
}

void worker_poke(struct worker *self)
{
    thread_lock(&self->thread);
    self->is_poked = true;
    thread_wake(&self->thread);
    thread_unlock(&self->thread);
}

void worker_stop(struct worker *self)
{
    if (self) {
        thread_stop(&self->thread);
    }
}

void worker_join(struct worker *self)
{
    if (!self) {
        return;
    }
    thread_join(&self->thread);
    thread_fini(&self->thread);
    free(self->draft);
    keys_wipe(self, sizeof *self);
    free(self);
}
