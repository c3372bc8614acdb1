/* What a terminal keeps of the ledgers for who is signed in (service/staff_api/clerk.h). Plain
 * bytes. */
#ifndef CORE_PAGES_CLERK_H
#define CORE_PAGES_CLERK_H

#include "core/pages/page.h"

enum { LEDGER_REMINDERS_MAX = 16 };

struct ledger_clerk {
    struct ledger_place place; /* that is asked for */
    bool has_come;             /* `page` is that one; else it is the one before, or "" */
    char page[LEDGER_PAGE_SIZE];
    char shown[LEDGER_PATH_SIZE]; /* its path */
    enum ledger_input_kind input; /* … and what it asks for */
    int most;
    uint64_t place_hash;            /* the screen's own; 0: it has not looked at this page yet */
    bool lacks_picture;             /* its map's is not on this terminal yet */
    char entered[LEDGER_TEXT_SIZE]; /* there, so far */
    bool is_untouched;              /* a number: the first digit takes its place */
    bool is_missing;                /* … was nothing, and something is needed */
    /* Of the deed that is under way, or the last one. */
    char then[LEDGER_PATH_SIZE], said[LEDGER_SAID_SIZE];
    struct ledger_reminder {
        char id[CONTENT_ID_SIZE], path[LEDGER_PATH_SIZE], icon[24], label[200], line[200];
        bool is_urgent;
    } reminders[LEDGER_REMINDERS_MAX];
    int reminders_n;
};

/* The answers' members "page" and "reminders". */
void ledger_clerk_take(struct ledger_clerk *clerk, const struct json_t *page);
void ledger_clerk_remind(struct ledger_clerk *clerk, const struct json_t *reminders);
/* The page that is shown, in the arena. */
struct ledger_page ledger_clerk_page(const struct ledger_clerk *clerk, struct arena *arena);

#endif
