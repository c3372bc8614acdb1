#include "kiosk/link/link.h"

#include <pthread.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/crash.h"
#include "base/file.h"
#include "base/str.h"
#include "core/store/records/query.h"
#include "features/backup_copies/handover.h"
#include "features/backup_copies/holder.h"
#include "features/updates/fetcher.h"
#include "features/updates/security_updates.h"
#include "kiosk/link/link_distance.h"
#include "kiosk/link/link_line.h"
#include "kiosk/link/link_route.h"
#include "lib/transport/link_curl.h"
#include "service/staff_api/clerk.h"
#include "service/sync/client.h"

enum {
    ANSWER_MAX = 8 * 1024 * 1024,
    CONNECT_MS = 10000,
    MAC_TEXT_SIZE = 80,
    QUESTION_MAX = CLERK_QUESTION_SIZE
};
/* An answer that has begun may take any time as long as this much comes in every span. */
enum { PROGRESS_BYTES = 4096, PROGRESS_MS = 15000 };

struct link {
    pthread_t thread;
    pthread_mutex_t mutex;
    struct link_setup setup;
    struct link_calls calls;
    struct link_curl lib;
    CURLM *multi; /* only multi_wakeup is called from other threads */
    /* ---- the thread's ---- */
    CURL *curl;
    struct sync_client *client;
    struct update_fetcher *fetcher; /* NULL: the kiosk takes no updates */
    struct backup_holder *holder;
    struct backup_handover *handover;
    enum link_distance distance;
    struct link_route route;
    struct link_line line;
    enum sync_problem stranger; /* SYNC_NO_HUB after a request that another one has answered */
    struct buf answer;
    bool is_answer_too_long;
    size_t answer_seen; /* its length when give_up_ms was set; 0: it has not begun */
    int64_t give_up_ms;
    char mac[MAC_TEXT_SIZE];
    int retry_after_s;
    int busy_n;                /* answers in a row that said so */
    CURLcode result;           /* of the last request */
    char why[CURL_ERROR_SIZE]; /* the library's words for it */
    struct link_news told;
    bool has_told;
    int64_t data_version;
    int64_t open_ask; /* id of the question that the hub has not answered; 0: none */
    /* ---- protected by mutex ---- */
    bool is_stopping, is_kicked, is_retrying, has_moved;
    bool has_code; /* to be followed */
    struct enrol_code code;
    struct vitals vitals;
    char question[QUESTION_MAX]; /* "": none waits */
    int64_t ask_id;              /* its id */
};

static int64_t now_ms(const struct link *self)
{
    return self->setup.env->mono_ms(self->setup.env->ctx);
}

/* ---- what the others are told ---- */

static bool has_content(struct link *self)
{
    char revision[META_VALUE_MAX];
    return store_setting_get(self->setup.store, "revision", revision, sizeof revision);
}

/* Why a hub refuses outlasts a line that is bad for a while. */
static enum sync_problem problem_now(const struct link *self)
{
    enum sync_problem of_line = self->line.problem != SYNC_OK ? self->line.problem : self->stranger;
    bool is_of_line = of_line != SYNC_OK && sync_client_state(self->client) != SYNC_REFUSED;
    return is_of_line ? of_line : sync_client_problem(self->client);
}

static struct link_news news_now(struct link *self, bool is_under_way)
{
    enum sync_state state = sync_client_state(self->client);
    struct link_news news = {
        .state = state == SYNC_ONLINE ? LINK_ONLINE : LINK_OFFLINE,
        .problem = (int)problem_now(self),
        .has_token = self->route.token != NULL,
        .is_token_refused = sync_client_is_token_refused(self->client),
        .is_refused = state == SYNC_REFUSED,
        .is_enrolled = state != SYNC_ENROLLING,
        .has_content = has_content(self),
        .failure = self->route.failure,
        .is_hub_local = link_route_is_local(&self->route),
        .pending = query_outbox_len(self->setup.store),
    };
    news.is_busy = is_under_way && (!news.is_enrolled || !news.has_content);
    if (news.problem != SYNC_OK) {
        (void)str_copy(news.address, sizeof news.address, self->route.url);
    }
    return news;
}

static bool news_equal(const struct link_news *a, const struct link_news *b)
{
    return a->state == b->state && a->problem == b->problem && a->is_refused == b->is_refused &&
           a->is_enrolled == b->is_enrolled && a->has_content == b->has_content &&
           a->is_busy == b->is_busy && a->pending == b->pending && a->has_token == b->has_token &&
           a->is_token_refused == b->is_token_refused && a->failure == b->failure &&
           str_equal(a->address, b->address);
}

static void tell(struct link *self, bool is_under_way)
{
    struct link_news news = news_now(self, is_under_way);
    if (!self->has_told || !news_equal(&news, &self->told)) {
        self->told = news;
        self->has_told = true;
        self->calls.news(self->calls.ctx, &news);
    }
}

static void tell_outcome(struct link *self)
{
    int64_t version = store_data_version(self->setup.store);
    if (version != self->data_version) {
        self->calls.merged(self->calls.ctx);
    }
    self->data_version = version;
    const char *asked = sync_client_ask_answer(self->client);
    if (self->open_ask != 0 && asked) {
        int64_t ask_id = self->open_ask;
        self->open_ask = 0;
        self->calls.asked(self->calls.ctx, ask_id, asked);
    }
}

/* ---- HTTP ---- */

static size_t on_body(char *data, size_t size, size_t n, void *ctx)
{
    struct link *self = ctx;
    if (self->answer.len + size * n > ANSWER_MAX) {
        self->is_answer_too_long = true;
        return 0;
    }
    buf_append(&self->answer, data, size * n);
    if (self->answer_seen == 0 || self->answer.len - self->answer_seen >= PROGRESS_BYTES) {
        self->answer_seen = self->answer.len;
        self->give_up_ms = now_ms(self) + PROGRESS_MS;
    }
    return size * n;
}

/* The value of the header called name (with its colon), into out. */
static bool header_value(const char *data, size_t len, const char *name, char *out, size_t size)
{
    size_t name_len = strlen(name);
    if (len < name_len || strncasecmp(data, name, name_len) != 0) {
        return false;
    }
    const char *from = data + name_len, *to = data + len;
    while (from < to && *from == ' ') {
        from++;
    }
    while (to > from && (to[-1] == '\r' || to[-1] == '\n' || to[-1] == ' ')) {
        to--;
    }
    if ((size_t)(to - from) >= size) {
        return false;
    }
    memcpy(out, from, (size_t)(to - from));
    out[to - from] = '\0';
    return true;
}

static size_t on_header(char *data, size_t size, size_t n, void *ctx)
{
    struct link *self = ctx;
    char value[MAC_TEXT_SIZE];
    int64_t seconds = 0;
    if (header_value(data, size * n, "Yizhan-Mac:", value, sizeof value)) {
        (void)str_copy(self->mac, sizeof self->mac, value);
    } else if (header_value(data, size * n, "Retry-After:", value, sizeof value) &&
               str_to_int(value, 0, 24 * HOUR_S, &seconds)) {
        self->retry_after_s = (int)seconds;
    }
    return size * n;
}

static struct curl_slist *add_header(const struct link *self, struct curl_slist *list,
                                     const char *name, const char *value)
{
    char line[512];
    if (!value) {
        return list;
    }
    (void)snprintf(line, sizeof line, "%s: %s", name, value);
    struct curl_slist *longer = self->lib.slist_append(list, line);
    return longer ? longer : list;
}

static struct curl_slist *request_set(struct link *self, const struct sync_request *request)
{
    char url[512];
    (void)snprintf(url, sizeof url, "%s%s", self->route.url, request->path);
    struct curl_slist *headers = add_header(self, NULL, "Content-Type", "application/json");
    headers = add_header(self, headers, "Expect", "");
    headers = add_header(self, headers, "Yizhan-Session", request->session);
    headers = add_header(self, headers, "Yizhan-Counter", request->counter);
    headers = add_header(self, headers, "Yizhan-Mac", request->mac);
    buf_clear(&self->answer);
    self->is_answer_too_long = false;
    self->answer_seen = 0;
    self->give_up_ms = now_ms(self) + request->timeout_ms;
    self->mac[0] = '\0';
    self->retry_after_s = 0;
    self->result = CURLE_OPERATION_TIMEDOUT; /* unless it comes to another end */
    self->why[0] = '\0';
    self->lib.easy_reset(self->curl);
    self->lib.easy_setopt(self->curl, CURLOPT_ERRORBUFFER, self->why);
    self->lib.easy_setopt(self->curl, CURLOPT_URL, url);
    self->lib.easy_setopt(self->curl, CURLOPT_NOSIGNAL, 1L);
    self->lib.easy_setopt(self->curl, CURLOPT_NOPROXY, "*");
    self->lib.easy_setopt(self->curl, CURLOPT_HTTPHEADER, headers);
    self->lib.easy_setopt(self->curl, CURLOPT_ACCEPT_ENCODING, "gzip");
    self->lib.easy_setopt(self->curl, CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body_len);
    self->lib.easy_setopt(self->curl, CURLOPT_POSTFIELDS, request->body);
    self->lib.easy_setopt(self->curl, CURLOPT_CONNECTTIMEOUT_MS, (long)CONNECT_MS);
    self->lib.easy_setopt(self->curl, CURLOPT_WRITEFUNCTION, on_body);
    self->lib.easy_setopt(self->curl, CURLOPT_WRITEDATA, self);
    self->lib.easy_setopt(self->curl, CURLOPT_HEADERFUNCTION, on_header);
    self->lib.easy_setopt(self->curl, CURLOPT_HEADERDATA, self);
    link_line_demand(&self->line, &self->lib, self->curl, request->body == NULL);
    return headers;
}

/* ---- calls from other threads ---- */

enum giving_way { GIVES_NOTHING, GIVES_POLL, GIVES_ALL }; /* what is under way and must give way */

/* Takes over what was asked of the thread, but for a code. */
static enum giving_way take_calls(struct link *self, bool *is_stopping)
{
    char question[QUESTION_MAX] = "";
    pthread_mutex_lock(&self->mutex);
    bool has_moved = self->has_moved, has_code = self->has_code;
    bool is_kicked = self->is_kicked || has_moved, is_retrying = self->is_retrying || has_moved;
    bool is_asking = self->question[0] != '\0' && self->open_ask == 0;
    self->is_kicked = self->is_retrying = self->has_moved = false;
    if (is_asking) {
        memcpy(question, self->question, sizeof question);
        self->question[0] = '\0';
        self->open_ask = self->ask_id;
    }
    *is_stopping = self->is_stopping;
    pthread_mutex_unlock(&self->mutex);
    if (is_kicked) {
        sync_client_kick(self->client);
    }
    if (is_retrying) {
        (has_moved ? sync_client_doubt : sync_client_retry_now)(self->client);
    }
    if (is_asking && !sync_client_ask(self->client, question)) {
        int64_t ask_id = self->open_ask;
        self->open_ask = 0;
        self->calls.asked(self->calls.ctx, ask_id, "");
    }
    return has_code ? GIVES_ALL : is_kicked || is_asking ? GIVES_POLL : GIVES_NOTHING;
}

/* Between requests. A new token is a new beginning for the client. */
static void take_code_and_vitals(struct link *self)
{
    struct sync_client *client = NULL;
    const struct link_setup *setup = &self->setup;
    pthread_mutex_lock(&self->mutex);
    struct enrol_code code = self->code;
    struct vitals vitals = self->vitals;
    bool has_code = self->has_code;
    self->has_code = false;
    pthread_mutex_unlock(&self->mutex);
    self->has_told = self->has_told && !has_code; /* whatever comes of it is news */
    if (has_code && enrol_code_is_for(&code, setup->store) &&
        sync_client_open(setup->store, setup->keys, setup->env, code.token, &client) == OK) {
        sync_client_close(self->client);
        self->client = client;
        self->stranger = self->line.problem = SYNC_OK;
        link_route_follow(&self->route, setup, &code);
        if (self->open_ask != 0) {
            self->calls.asked(self->calls.ctx, self->open_ask, "");
        }
        self->open_ask = 0;
    }
    vitals.disk_free = file_disk_free(setup->dir);
    vitals.lacks_security_updates =
        security_updates_are_overdue("", setup->env->wall(setup->env->ctx));
    memcpy(vitals.address, self->route.own_address, sizeof vitals.address);
    sync_client_set_vitals(self->client, &vitals);
    sync_client_set_remote(self->client, setup->remote);
    sync_client_set_fetcher(self->client, self->fetcher);
    backup_holder_tidy(self->holder, setup->store,
                       sync_client_problem(self->client) == SYNC_RETIRED);
    bool holds = self->distance == DISTANCE_LOCAL ||
                 (self->distance == DISTANCE_FAR && setup->holds_backup_anywhere);
    sync_client_set_own_clock(self->client, self->distance != DISTANCE_NONE);
    sync_client_set_holder(self->client, holds ? self->holder : NULL);
}

enum outcome {
    OUTCOME_ANSWERED,
    OUTCOME_FAILED,
    OUTCOME_UNPROVED, /* not sent: the line's proof failed */
    OUTCOME_ABANDONED,
    OUTCOME_STOPPED,
};

static bool is_done(struct link *self)
{
    int left = 0;
    CURLMsg *message = self->lib.multi_info_read(self->multi, &left);
    if (!message || message->msg != CURLMSG_DONE) {
        return false;
    }
    self->result = message->data.result;
    return true;
}

static int wait_ms(int64_t left_ms)
{
    enum { LONGEST_MS = 60 * 1000 };
    return left_ms > LONGEST_MS ? LONGEST_MS : (int)left_ms;
}

static enum outcome carry(struct link *self, bool is_poll)
{
    for (;;) {
        int running = 0;
        if (self->lib.multi_perform(self->multi, &running) != CURLM_OK) {
            return OUTCOME_FAILED;
        }
        if (is_done(self)) {
            return link_line_is_unproved(self->result)                     ? OUTCOME_UNPROVED
                   : self->result == CURLE_OK && !self->is_answer_too_long ? OUTCOME_ANSWERED
                                                                           : OUTCOME_FAILED;
        }
        bool is_stopping = false;
        enum giving_way giving_way = take_calls(self, &is_stopping);
        if (is_stopping) {
            return OUTCOME_STOPPED;
        }
        if (giving_way == GIVES_ALL || (giving_way == GIVES_POLL && is_poll)) {
            return OUTCOME_ABANDONED;
        }
        int64_t left_ms = self->give_up_ms - now_ms(self);
        if (left_ms <= 0 ||
            self->lib.multi_poll(self->multi, NULL, 0, wait_ms(left_ms), NULL) != CURLM_OK) {
            return OUTCOME_FAILED;
        }
    }
}

static enum outcome send_request(struct link *self, const struct sync_request *request,
                                 long *http_status)
{
    struct curl_slist *headers = request_set(self, request);
    self->lib.multi_add_handle(self->multi, self->curl);
    enum outcome outcome = carry(self, request->is_poll);
    self->lib.easy_getinfo(self->curl, CURLINFO_RESPONSE_CODE, http_status);
    self->lib.multi_remove_handle(self->multi, self->curl);
    self->lib.slist_free_all(headers);
    if (outcome == OUTCOME_UNPROVED) {
        (void)str_copy(self->line.why, sizeof self->line.why, self->why);
    }
    return outcome;
}

/* Asks whoever is there for the hub's word; answered: another proof may hold now. */
static enum outcome ask_for_word(struct link *self)
{
    static const struct sync_request word = {.path = LINE_PATH, .timeout_ms = 10000};
    long http_status = 0;
    enum outcome outcome = send_request(self, &word, &http_status);
    if (outcome != OUTCOME_ANSWERED) {
        return outcome;
    }
    bool is_word = http_status == 200 && self->answer.len > 0;
    return link_line_hear(&self->line, self->setup.store, is_word ? self->answer.data : "",
                          is_word ? self->answer.len : 0)
               ? OUTCOME_ANSWERED
               : OUTCOME_UNPROVED;
}

/* As above, and over a line that was not proved only once it is. */
static enum outcome send_proved(struct link *self, const struct sync_request *request,
                                long *http_status)
{
    enum outcome outcome = link_line_needs_word(&self->line)
                               ? OUTCOME_UNPROVED
                               : send_request(self, request, http_status);
    if (outcome == OUTCOME_UNPROVED) {
        outcome = ask_for_word(self);
        if (outcome == OUTCOME_UNPROVED) {
            return outcome; /* and the line has said why */
        }
        if (outcome == OUTCOME_ANSWERED) {
            outcome = send_request(self, request, http_status);
        }
    }
    link_line_end(&self->line, outcome == OUTCOME_UNPROVED ? SYNC_UNPROVED : SYNC_OK);
    return outcome;
}

/* A hub that has forgotten a session or is too busy is still the hub; of a greeting the signature
 * tells. A proxy before a hub that is gone calls itself busy, too, but for ever. */
static bool has_found_hub(const struct link *self, const struct sync_request *request)
{
    enum { BUSY_BELIEVED = 2 };
    enum sync_problem problem = sync_client_problem(self->client);
    if (self->busy_n > 0) {
        return self->busy_n <= BUSY_BELIEVED;
    }
    return request->session != NULL || (problem != SYNC_UNREACHABLE && problem != SYNC_OTHER_HUB);
}

/* If something other than the hub has accepted the connection, it may be yizhanctl fetch. */
static void note_other_end(struct link *self, const struct sync_request *request,
                           const struct link_try *try, bool has_turned)
{
    char *hub = NULL, kiosk[META_VALUE_MAX];
    if (try->has_found_hub && (request->session == NULL || has_turned)) {
        self->lib.easy_getinfo(self->curl, CURLINFO_PRIMARY_IP, &hub);
        self->distance = link_distance_between(self->route.own_address, hub != NULL ? hub : "");
    } else if (try->result != CURLE_OK && try->result != CURLE_COULDNT_CONNECT &&
               try->result != CURLE_COULDNT_RESOLVE_HOST &&
               try->result != CURLE_OPERATION_TIMEDOUT &&
               store_meta_get(self->setup.store, "kiosk", kiosk, sizeof kiosk)) {
        backup_handover_offer(self->handover, self->route.url, kiosk);
    }
}

static enum outcome exchange(struct link *self, const struct sync_request *request)
{
    long http_status = 0;
    link_route_choose(&self->route, &self->setup, &self->line);
    if (self->fetcher != NULL) {
        update_fetcher_set_hub(self->fetcher, self->route.url);
    }
    struct link_try try = {.is_enrolling = sync_client_state(self->client) == SYNC_ENROLLING};
    enum outcome outcome = send_proved(self, request, &http_status);
    bool is_given_up = outcome == OUTCOME_ABANDONED || outcome == OUTCOME_STOPPED;
    self->busy_n = http_status == 503 || http_status == 429 ? self->busy_n + 1 : 0;
    if (outcome == OUTCOME_ANSWERED) {
        sync_client_answer(self->client, (int)http_status, self->mac[0] ? self->mac : NULL,
                           self->retry_after_s, self->answer.data ? self->answer.data : "",
                           self->answer.len);
        try.has_found_hub = has_found_hub(self, request);
        self->lib.easy_getinfo(self->curl, CURLINFO_LOCAL_IP, &try.own_address);
    } else {
        sync_client_failed(self->client, is_given_up);
        try.result = self->result;
        self->lib.easy_getinfo(self->curl, CURLINFO_OS_ERRNO, &try.os_error);
        try.why = self->is_answer_too_long ? "the response is too long"
                  : self->why[0] != '\0'   ? self->why
                                           : "the request timed out";
    }
    if (!is_given_up) {
        bool has_turned = self->route.has_turned;
        self->stranger = link_route_end(&self->route, &self->line, &try);
        note_other_end(self, request, &try, has_turned);
    }
    /* A proxy whose hub is away says 5xx; a portal says that all is well, or leads on. */
    if (outcome == OUTCOME_ANSWERED && !try.has_found_hub && http_status < 500 &&
        self->busy_n == 0 && sync_client_problem(self->client) == SYNC_UNREACHABLE) {
        self->stranger = SYNC_NO_HUB;
    }
    return outcome;
}

static void *run(void *arg)
{
    struct link *self = arg;
    bool is_stopping = false;
    while (!is_stopping) {
        struct sync_request request;
        int64_t wait_until_ms = 0;
        (void)take_calls(self, &is_stopping);
        take_code_and_vitals(self);
        if (sync_client_next(self->client, &request, &wait_until_ms)) {
            tell(self, !request.is_poll);
            is_stopping = exchange(self, &request) == OUTCOME_STOPPED;
            tell_outcome(self);
            continue;
        }
        tell(self, false);
        int64_t left_ms = wait_until_ms - now_ms(self);
        if (left_ms > 0 && !is_stopping) {
            self->lib.multi_poll(self->multi, NULL, 0, wait_ms(left_ms), NULL);
        }
    }
    return NULL;
}

static void destroy(struct link *self)
{
    sync_client_close(self->client);
    update_fetcher_close(self->fetcher);
    backup_holder_close(self->holder);
    backup_handover_close(self->handover);
    if (self->curl) {
        self->lib.easy_cleanup(self->curl);
    }
    if (self->multi) {
        self->lib.multi_cleanup(self->multi);
    }
    link_curl_close(&self->lib);
    buf_fini(&self->answer);
    pthread_mutex_destroy(&self->mutex);
    free(self);
}

enum status link_start(const struct link_setup *setup, const struct link_calls *calls,
                       struct link **out)
{
    struct link *self = xalloc(sizeof *self);
    memset(self, 0, sizeof *self);
    pthread_mutex_init(&self->mutex, NULL);
    self->setup = *setup;
    self->calls = *calls;
    self->vitals = setup->vitals;
    self->fetcher = update_fetcher_open(setup->dir, setup->updates, setup->env);
    self->holder = backup_holder_open(setup->dir, setup->env);
    self->handover = backup_handover_open(setup->dir);
    link_route_open(setup, &self->route);
    enum status status =
        sync_client_open(setup->store, setup->keys, setup->env, self->route.token, &self->client);
    if (status == OK) {
        status = link_curl_open(&self->lib);
    }
    if (status == OK) {
        self->multi = self->lib.multi_init();
        self->curl = self->lib.easy_init();
        if (!self->multi || !self->curl || crash_start_thread(&self->thread, run, self) != 0) {
            status = ERR_IO;
        }
    }
    if (status != OK) {
        destroy(self);
        return status;
    }
    *out = self;
    return OK;
}

static void call(struct link *self, bool *flag)
{
    pthread_mutex_lock(&self->mutex);
    *flag = true;
    pthread_mutex_unlock(&self->mutex);
    self->lib.multi_wakeup(self->multi);
}

void link_kick(struct link *self)
{
    call(self, &self->is_kicked);
}

void link_set_vitals(struct link *self, const struct vitals *vitals)
{
    pthread_mutex_lock(&self->mutex);
    instant touched_at = self->vitals.touched_at;
    self->vitals = *vitals;
    self->vitals.touched_at = touched_at;
    pthread_mutex_unlock(&self->mutex);
    link_kick(self);
}

void link_note_touch(struct link *self)
{
    pthread_mutex_lock(&self->mutex);
    self->vitals.touched_at = self->setup.env->wall(self->setup.env->ctx);
    pthread_mutex_unlock(&self->mutex);
}

void link_follow(struct link *self, const struct enrol_code *code)
{
    pthread_mutex_lock(&self->mutex);
    self->code = *code;
    pthread_mutex_unlock(&self->mutex);
    call(self, &self->has_code);
}

void link_retry(struct link *self, bool has_moved)
{
    call(self, has_moved ? &self->has_moved : &self->is_retrying);
}

void link_ask(struct link *self, int64_t ask_id, const char *question)
{
    pthread_mutex_lock(&self->mutex);
    int64_t replaced = self->question[0] != '\0' ? self->ask_id : 0;
    self->ask_id = ask_id;
    (void)str_copy(self->question, sizeof self->question, question);
    pthread_mutex_unlock(&self->mutex);
    if (replaced != 0) {
        self->calls.asked(self->calls.ctx, replaced, "");
    }
    self->lib.multi_wakeup(self->multi);
}

void link_stop(struct link *self)
{
    if (self) {
        call(self, &self->is_stopping);
    }
}

void link_join(struct link *self)
{
    if (!self) {
        return;
    }
    pthread_join(self->thread, NULL);
    destroy(self);
}
