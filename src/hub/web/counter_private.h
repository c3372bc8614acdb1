/* What counter.c, which takes requests, and jobs.c, which carries out what takes time, share. */
#ifndef HUB_WEB_COUNTER_PRIVATE_H
#define HUB_WEB_COUNTER_PRIVATE_H

#include <pthread.h>

#include "features/stats/writers/paper.h"
#include "hub/web/attempts.h"
#include "hub/web/counter.h"
#include "hub/web/html.h"
#include "hub/web/session.h"

#define SESSION_COOKIE "yizhan_counter"
/* Apart from the other, so that a link from elsewhere, which browsers send no cookies with, does
 * not end a session. */
#define GUEST_COOKIE "yizhan_door"

/* The page of 交接班 with the colleague who is chosen. */
#define COUNTER_RECEIVES "/hand_over/to"

/* Under whose name staff's questions of this page stand. */
#define COUNTER_ASKS_AS "hub"

struct counter {
    const struct env *env;
    const struct hub_keys *keys;
    const struct contact_cost *cost;
    struct press press; /* counter_write's */
    /* Protects what follows. A signed-in member's turn runs without it, on a session that is marked
     * `is_in_use`, and must take it to touch anything else here or to end that session. */
    pthread_mutex_t mutex;
    struct sessions sessions;
    struct attempts attempts;
    uint64_t sittings_opened;
};

/* One request on its way. */
struct turn {
    struct counter *counter;
    struct store *store;
    struct arena *arena;
    const struct counter_request *request;
    struct counter_job *job;
    struct counter_answer *answer;
    char cookie[COOKIE_SIZE];
    enum session_found found;
    struct session *session; /* SESSION_IN */
    struct member member;    /* likewise */
    enum sign_in_why why;    /* else */
    enum lang lang;
};

/* limits.c: calls `route`, unless the request is none that a browser would send. If the page
 * outgrows its memory, a refusal takes the place of the answer and of the job. */
enum counter_next turn_run(struct turn *turn, enum counter_next (*route)(struct turn *turn));

/* What a form of this browser's has to bear. */
void counter_make_token(const struct turn *turn, char out[COUNTER_TOKEN_SIZE]);

/* Of the form, as it was typed; false: it is too long, or none. */
bool counter_take_typed(const struct turn *turn, const char *name, char *out, size_t size);

/* What the desk says of it to who is signed in (service/staff_api/desk.h); the caller's to give
 * back. */
struct json_t *counter_ask_desk(const struct turn *turn, const char *what, const char *ticket,
                                const char *find);

/* show.c: the page that is asked for. */
void counter_show(struct turn *turn);
/* 导入表格: its page, and its forms, which bear their token in a way of their own. */
void counter_import_show(struct turn *turn);
enum counter_next counter_import_take(struct turn *turn);
/* What somebody looks for, and where the answer is. */
void counter_search(struct turn *turn);
/* A page's beginning, and the whole as the answer. */
void counter_begin_page(const struct turn *turn, struct html *html);
void counter_answer_page(struct counter_answer *answer, int status, const char *text);

/* A page that only says why not. */
void counter_refuse(struct turn *turn, int status, enum msg msg);

/* editing.c: what is asked for under COUNTER_STUDIO by somebody who is signed in; a form of those
 * pages; and what the studio would have against its text, as JSON. */
enum counter_next editing_show(struct turn *turn);
enum counter_next editing_take(struct turn *turn);
enum counter_next editing_try(struct turn *turn);

/* ledger.c: the same under COUNTER_LEDGER; and the two further steps of a job that is a deed. */
void ledger_show(struct turn *turn);
enum counter_next ledger_take(struct turn *turn);
void ledger_change(struct counter_job *job, struct store *store);
void ledger_finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer);
/* … the page that the ledgers have for this member at a path, which becomes the session's place. */
struct ledger_page ledger_page_at(struct turn *turn, const char *path);
/* … whether the path is of a paper's file; and that paper, for somebody who is signed in. */
bool ledger_is_file(const char *path);
enum counter_next ledger_make_file(struct turn *turn);

/* signed.c: what the form of this turn, whose sender is signed in, asks for. The op of a matter;
 * call: the one that it answers, or "". */
void signed_move(struct turn *turn, const struct draft *draft, const char *call);
/* … to read whom a matter is about. */
void signed_question(struct turn *turn, const struct draft *draft);
/* … calls off a session, with a ready sentence or the member's own, or takes that back. False: the
 * form is none of this page's. */
bool signed_session(struct turn *turn);

/* … notes down what somebody wants who rang. False: something is missing; the session's outcome and
 * draft tell what, and what was typed. */
bool signed_jot(struct turn *turn, const struct jot_form *form, const struct draft *typed);

/* … gives places to who stands there without a booking. False: nobody is let in there now. */
bool signed_there(struct turn *turn);

/* … cancels the job's ticket for who holds it. False: this member gives nobody its slip either. */
bool signed_cancel(struct turn *turn);

/* … changes the job's booking to another date or number of people, likewise. */
bool signed_rebook(struct turn *turn);

/* … gives all of the member's matters to the colleague who is chosen, whose keys are to come. */
void signed_hand_over(struct turn *turn);

/* … does what the studio or a ledger has made the body of. */
void signed_whole(struct turn *turn, enum op_kind kind, const char *body);

/* jobs.c: frees what a job holds, and zeroes it. */
void counter_job_wipe(struct counter_job *job);

/* The location outlasts the answer. */
void counter_redirect(struct counter_answer *answer, const char *location);
/* A redirect to the matter, or to the list where ticket is "". query: "", "?…", or of a page of its
 * own "/…". */
void counter_go_to(struct arena *arena, struct counter_answer *answer, const char *ticket,
                   const char *query);
/* The header's text; value "": the browser forgets it. */
const char *counter_set_cookie(struct arena *arena, const char *name, const char *value,
                               bool is_secure);

#endif
