/* Tests pairs of moves on tickets, with a hub and a kiosk in one process. A move is one user
 * action, such as pressing a button. From each starting state the test makes the moves A, B, A, B,
 * as far as they are offered. A move that is offered must be accepted, the text that was entered
 * must be kept, and afterwards kiosk, phone and staff pages must show the same state. */
#ifndef SYSTEM_MOVES_WALK_H
#define SYSTEM_MOVES_WALK_H

#include "core/store/records/query.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/browser.h"
#include "service/intent/intent.h"

/* Pairs of moves are walked on the first WALK_SLIPS_MAX slips. */
enum { WALK_SLIPS_MAX = 4, WALK_TICKETS_MAX = 8, WALK_MOVES_MAX = 100 };

enum walk_surface {
    ON_PHONE,       /* The resident uses her ticket's page on a phone. */
    ON_WEB,         /* The manager uses the staff web page of the request or booking. */
    ON_JOB_PAGE,    /* An outside repairer or office uses the page at its job's link. */
    ON_KIOSK,       /* The resident uses the kiosk while it is offline. */
    ON_STAFF_KIOSK, /* The manager uses the kiosk's staff screens while it is offline. */
};

struct walk;

struct walk_move {
    const char *name; /* The move's name, which is unique and has no space. */
    enum walk_surface surface;
    /* The kind of op that the move makes. Its name is also the value of the HTML form's field
     * `move`. */
    enum op_kind kind;
    /* The fields of the form, or NULL. The value "#" is a new text, "*" is the last choice on the
     * page, and "@N" is the ticket of slip N. A kiosk takes "rating=N", "note=#" and "to=ID". */
    const char *fields;
    const char *page; /* The name of the move's own form page, if that is not the name of `kind`. */
    /* A text that the page on the surface `reader` must show more often after the move than before.
     * If NULL, the newly entered text is used, if there is one. */
    const char *kept;
    enum walk_surface reader;
    /* If set, this function makes the move instead of the default code. It returns false, and
     * changes nothing, if the move is not offered. The hub must accept all the ops that it
     * makes. */
    bool (*press)(struct walk *walk, const struct walk_move *move, int slip);
    int value; /* A parameter for `press`. */
    /* The value of the HTML form's field `move`, if that is not the name of `kind`. */
    const char *button;
};

struct walk_table {
    /* The test's content rows as JSON for fixture_publish_changed, with a comma before each. */
    const char *content;
    /* Each move is tried on each slip. The list ends with a row that has no name. */
    const struct walk_move *moves;
    /* The starting states, ending with NULL. Each is a list of moves such as "take merge:1", where
     * ":N" names a slip other than 0. */
    const char *const *starts;
    /* Buttons that the test does not press, each between spaces, as in " consent ". If set, every
     * button of the pages must be in this list or in `moves`. */
    const char *unwalked;
    /* Creates new tickets for the next sequence of moves. */
    void (*begin)(struct walk *walk);
    /* Makes further checks after a move. It may be NULL. */
    void (*compare)(struct walk *walk, int slip);
    /* What the tickets are. Only requests get the comparisons of compare.c. OF_OTHERS is for queue
     * numbers and loans, which have no ticket page. */
    enum { OF_REQUESTS, OF_BOOKINGS, OF_OTHERS } subject;
    /* The days that pass before each `begin`, so that the earlier slips drop out of the lists. */
    int days;
    /* If set, this function returns further rows of content, which depend on walk->changes. */
    const char *(*vary)(struct walk *walk);
    const char *urgency; /* The urgency of the test's requests, in the words that staff read. */
    /* Whether the test's requests are filed with a promise that staff will come. */
    bool is_arrival;
};

struct walk {
    const struct walk_table *table;
    struct counter_world home;
    struct store *hub;
    struct browser browser; /* The manager "wang" is signed in. "zhao" is a grid officer. */
    struct member manager;
    struct member_keys manager_keys;
    char badge[BADGE_CODE_SIZE];
    /* Each bit of `changes` stands for one of the test's changes to the content, and is set while
     * that change is in force. */
    int revision, changes;
    struct phone phone; /* The phone's arena lasts until the next `begin`. */
    char tickets[WALK_TICKETS_MAX][TICKET_SIZE];
    int slips;
    /* Set while moves are repeated that were already checked when they were first made. */
    bool is_repeating;
    int64_t part, parts;
    /* A cache of the pages that were read since the last move. */
    const char *pages[WALK_TICKETS_MAX][ON_KIOSK];
    const char *history; /* the moves since `begin` */
    int64_t presses[WALK_MOVES_MAX], steps, pairs;
};

/* Runs the test and returns the exit status. Without arguments it runs a sample that has every
 * starting state and every move, and a few pairs that YIZHAN_TURN chooses. "all" tries all pairs of
 * moves, "all N" those from starting state N, and "all K/N" the K-th of N parts. A number is the
 * seed of longer, random sequences. Any other argument is a sequence of move names to repeat. */
int walk_main(const struct walk_table *table, int argc, char **argv);

/* These set up and shut down the hub and the kiosk for a test that makes its own sequences of
 * moves. walk_close checks that replaying the ops gives the same tables. */
void walk_open(struct walk *walk);
void walk_close(struct walk *walk);

/* Files an urgent request of this kind at the kiosk, as the test's next slip. `posting` is the id
 * of the public board's entry that the request refers to, or "". */
void walk_file(struct walk *walk, const char *kind, const char *posting);
void walk_file_intent(struct walk *walk, struct intent *intent, const char *kind);
/* A `press` function that toggles the content change whose bit in walk->changes is move->value. */
bool walk_change_content(struct walk *walk, const struct walk_move *move, int slip);
/* A `press` function that lets move->value minutes pass. */
bool walk_wait(struct walk *walk, const struct walk_move *move, int slip);
/* Returns a new intent (a user's input for an op of this kind) in the test's arena. `person`
 * selects one of the test's phone numbers, and -1 gives none. */
struct intent *walk_make_intent(struct walk *walk, enum op_kind kind, int person);
/* Makes the op at the kiosk, and does not send it yet. */
struct intent_answer walk_submit(struct walk *walk, const struct intent *intent);
/* Counts a failure, and prints it with the moves that led to it. */
void walk_fail(struct walk *walk, int slip, const char *what, const char *detail);

/* ---- press.c ---- */

/* Returns the HTML of the ticket's page on a phone, on the staff web page or at the partner
 * organisation's link. The partner's page is "" for a request that has no current job. */
const char *walk_read(struct walk *walk, enum walk_surface surface, int slip);
const char *walk_make_token(struct walk *walk, int slip);
/* The HTML of any staff page. */
const char *walk_look(struct walk *walk, const char *path);
/* These return the data of the resident's ticket screen and of the staff's request screen, as a
 * kiosk gets them from this store. */
struct ticket_view walk_read_slip(struct walk *walk, struct store *store, int slip);
struct json_t *walk_read_matter(struct walk *walk, struct store *store, int slip);
/* Returns the value that the move's button sends in the HTML form's field `move`. */
const char *walk_name_button(const struct walk_move *move);
/* Makes the move on this slip's ticket. Returns false if the move is not offered. */
bool walk_press(struct walk *walk, const struct walk_move *move, int slip);

/* ---- compare.c ---- */

/* An SQL condition that is true if staff began work on `request r`, or on a request merged with it,
 * by the due time of its `request_promise p`. */
#define WALK_CAME_IN_TIME                                                                                                                   \
    "EXISTS (SELECT 1 FROM ticket_event came JOIN request one ON one.ticket = came.ticket WHERE came.kind = 'work' AND came.at <= p.due_at" \
    " AND " MERGED_LEAD " IN(one.ticket, one.merged_into))"

void walk_compare(struct walk *walk);
void walk_expect(struct walk *walk, int slip, const char *surface, const char *got,
                 const char *expected);
void walk_expect_int(struct walk *walk, int slip, const char *surface, int64_t got,
                     int64_t expected);
void walk_expect_in(struct walk *walk, int slip, const char *surface, const char *html,
                    const char *text);
/* The text of the first element whose tag contains `mark`. */
const char *walk_find_text(struct walk *walk, const char *html, const char *mark);
/* The first element, such as "li", that contains `text`; or "". */
const char *walk_find_element(struct walk *walk, const char *html, const char *name,
                              const char *text);
/* Runs `sql` at the hub with the slip's ticket number as ?1. Returns the first value, or "" if
 * there is none. */
const char *walk_select(struct walk *walk, int slip, const char *sql);
/* Returns the heading that the ticket's phone page should show for this state. For an hour after a
 * request was sent or reopened, the page says that it was received instead of that nobody has taken
 * it. */
const char *walk_predict_heading(struct walk *walk, int slip, const char *state);
/* Returns the ticket's state as given in the export of her personal data that a resident can ask
 * for. */
const char *walk_read_copy(struct walk *walk, int slip, const char *kind);

#endif
