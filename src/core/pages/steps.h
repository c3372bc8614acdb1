/* The suffixes of a staff page's path that hold its filters, form state and page number, and that
 * features do not see. They come in this order:
 *
 *     /_estate.east          a filter's choice; there may be several
 *     /_Cestate or /_S       a kiosk shows the options of a filter, or asks for words to search
 *     /_Fe-phone-TOKENS      a kiosk is in a form: how it came there, the field, and the choices
 *     /_p1                   a later page of a long list
 *
 * Private to this folder. */
#ifndef CORE_PAGES_STEPS_H
#define CORE_PAGES_STEPS_H

#include "core/pages/form.h"

#define STEP_CHOOSE "/_C"
#define STEP_SEARCH "/_S"
#define STEP_FORM "/_F"
#define STEP_PAGE "/_p"

enum { STEPS_FILTERS_MAX = 12 };

enum form_move {
    FORM_NEXT = 'n',    /* to the first field that needs an answer, or else to the answers */
    FORM_EDIT = 'e',    /* from the answers to a field */
    FORM_BACK = 'b',    /* to a field that was asked for before */
    FORM_ANSWERS = 'a', /* to the answers, even if some are wrong */
};

struct ledger_steps {
    struct step_filter {
        const char *name, *id;
        bool is_used; /* the page has this filter and this option */
    } filters[STEPS_FILTERS_MAX];
    size_t filters_len;
    const char *chosen_filter; /* of STEP_CHOOSE; "" for STEP_SEARCH; else NULL */
    enum form_move move;
    const char *field, *tokens; /* never NULL */
    size_t page;
    bool has_window; /* the feature has selected the rows of the page */
};

/* Cuts the steps off the path. They point into it. */
struct ledger_steps steps_take(char *path);
struct ledger_steps steps_none(void);
/* After the feature has made the page: puts its filters into its path, and into the links that
 * keep them. */
void steps_keep_filters(struct ledger_call *call);
/* Replaces the page's parts with none, and returns the former ones. */
struct outline steps_restart(struct ledger_call *call);

/* ---- what a kiosk has kept ---- */

/* The name under which a kiosk keeps a text. It differs between forms and between records, so that
 * one form never begins with the answers to another. */
const char *kept_name(struct ledger_call *call, const char *name);
/* NULL: nothing was typed under that name, not even an empty text. */
const char *kept_text(struct ledger_call *call, const char *name);
/* Whether the kiosk can keep, and send, a text of `most` characters under that name. */
bool kept_has_room(struct ledger_call *call, const char *name, int most);
/* The answer to a field, from the typed texts or the path; NULL: it has none. */
const char *kept_answer(struct ledger_call *call, const struct ledger_field *field);
/* The path of a step of the page's form, with all choices so far. `changed` has `value` there. It
 * may be NULL, and so may `to`. */
const char *kept_path(struct ledger_call *call, const struct outline *form, const char *base,
                      enum form_move move, const struct ledger_field *to,
                      const struct ledger_field *changed, const char *value);

/* ---- for a kiosk ---- */

/* questions.c: turns the page into one question, if one is due. */
bool questions_ask(struct ledger_call *call);
/* … and else turns its fields and filters into rows and tools. */
void questions_sum_up(struct ledger_call *call);
/* rows.c: turns tables into plain rows, and leaves out what only a browser shows. */
void rows_flatten(struct ledger_call *call);

#endif
