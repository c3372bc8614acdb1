/* Walks pairs of moves on requests, with a hub and a kiosk in one process. From each start it makes
 * the moves A, B, A, B, as far as they are offered. A move that is offered must be accepted, the
 * text that was entered must be kept, and afterwards all surfaces must tell the same state. */
#ifndef SYSTEM_MOVES_WALK_H
#define SYSTEM_MOVES_WALK_H

#include "core/store/query.h"
#include "hub/public/ticket/phone.h"
#include "hub/web/browser.h"
#include "service/intent/intent.h"

enum { WALK_SLIPS_MAX = 4, WALK_MOVES_MAX = 100 };

enum walk_surface {
    ON_PHONE,       /* the resident's page of the slip */
    ON_WEB,         /* the manager's page of the request */
    ON_JOB_PAGE,    /* the outside party's link */
    ON_KIOSK,       /* the resident, while the kiosk is offline */
    ON_STAFF_KIOSK, /* the manager, while the kiosk is offline */
};

struct walk;

struct walk_move {
    const char *name; /* unique, and without a space */
    enum walk_surface surface;
    enum op_kind kind; /* the form's field `move` */
    /* The fields of the form, or NULL. The value "#" is a new text, "*" is the last choice on the
     * page, and "@N" is the ticket of slip N. A kiosk takes "rating=N", "note=#" and "to=ID". */
    const char *fields;
    const char *page; /* the name of its short page, if that is not the name of `kind` */
    /* A text that the page of `reader` shows more often afterwards. NULL: the new text, if any. */
    const char *kept;
    enum walk_surface reader;
    /* If set, it makes the move instead. It returns false, and changes nothing, if the move is not
     * offered. The hub must accept all the ops that it makes. */
    bool (*press)(struct walk *walk, const struct walk_move *move, int slip);
};

struct walk_table {
    const char *content;           /* rows for fixture_publish_changed, with a comma before each */
    const struct walk_move *moves; /* Each is tried on each slip. A row without a name ends them. */
    /* Each start is a list such as "take merge:1", where ":N" names another slip than 0. NULL ends
     * them. */
    const char *const *starts;
    /* If set, every button of the pages must be a move or in this list, such as " consent ". */
    const char *unwalked;
    void (*begin)(struct walk *walk);             /* files new slips */
    void (*compare)(struct walk *walk, int slip); /* may be NULL */
};

struct walk {
    const struct walk_table *table;
    struct counter_world home;
    struct store *hub;
    struct browser browser; /* The manager "wang" is signed in. "zhao" is a grid officer. */
    struct member manager;
    struct member_keys manager_keys;
    struct phone phone; /* Its arena lasts until the next `begin`. */
    char tickets[WALK_SLIPS_MAX][TICKET_SIZE];
    int slips;
    const char *pages[WALK_SLIPS_MAX][ON_KIOSK]; /* as read since the last move */
    const char *history;                         /* the moves since `begin` */
    int64_t presses[WALK_MOVES_MAX], steps, pairs;
};

/* Without arguments it walks a sample that has every start and every move. "all" walks all pairs,
 * "all N" those of one start. A number is the seed of longer, random histories. Any other argument
 * is a history to repeat. Returns the exit status. */
int walk_main(const struct walk_table *table, int argc, char **argv);

/* Files a request at the kiosk as the next slip. Its urgency is "urgent". `posting` may be "". */
void walk_file(struct walk *walk, const char *kind, const char *posting);
/* Counts a failure, and prints it with the history. */
void walk_fail(struct walk *walk, int slip, const char *what, const char *detail);

/* ---- press.c ---- */

/* The HTML of one of the first three surfaces. It is "" for a request that has no current job. */
const char *walk_read(struct walk *walk, enum walk_surface surface, int slip);
/* The slip and the staff's screen, as a kiosk gets them from this store. */
struct ticket_view walk_read_slip(struct walk *walk, struct store *store, int slip);
struct json_t *walk_read_matter(struct walk *walk, struct store *store, int slip);
/* Returns false if the move is not offered. */
bool walk_press(struct walk *walk, const struct walk_move *move, int slip);

/* ---- compare.c ---- */

void walk_compare(struct walk *walk);

#endif
