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
    /* go to the first field that needs an answer, or else to the list of answers */
    FORM_NEXT = 'n',
    FORM_EDIT = 'e',    /* go from the list of answers to a field */
    FORM_BACK = 'b',    /* go back to a field that was asked for before */
    FORM_ANSWERS = 'a', /* go to the list of answers, even if some are wrong */
};

struct ledger_steps {
    struct step_filter {
        const char *name, *id;
        bool is_used; /* true if the page has this filter and this option */
    } filters[STEPS_FILTERS_MAX];
    size_t filters_len;
    /* The filter that STEP_CHOOSE names in the path, "" for STEP_SEARCH, or else NULL. */
    const char *chosen_filter;
    enum form_move move;
    /* the form field that the path names, and the tokens that encode the options chosen so far;
     * never NULL */
    const char *field, *tokens;
    size_t page;
    bool has_window; /* true if the feature itself has selected the rows of the page */
};

/* Cuts the trailing segments for filters, forms and paging off a staff page's path, and returns
 * them parsed. The result points into `path`. */
struct ledger_steps steps_take(char *path);
struct ledger_steps steps_none(void);
/* Puts the page's filters into its path, and into the links that keep them. Call it after the
 * feature has built the page. */
void steps_keep_filters(struct ledger_call *call);
/* Empties the page's list of parts, and returns the former parts. */
struct outline steps_restart(struct ledger_call *call);

/* ---- form answers that a kiosk has kept ---- */

/* Returns the name under which a kiosk keeps a typed text. It differs between forms and between
 * records, so that one form never begins with the answers to another. */
const char *kept_name(struct ledger_call *call, const char *name);
/* Returns the text that the kiosk has kept under this name, or NULL if nothing was typed, not even
 * an empty text. */
const char *kept_text(struct ledger_call *call, const char *name);
/* Whether the kiosk can keep, and send, a text of `most` characters under that name. */
bool kept_has_room(struct ledger_call *call, const char *name, int most);
/* Returns the answer to a field, from the kiosk's typed texts or the path, or NULL if it has
 * none. */
const char *kept_answer(struct ledger_call *call, const struct ledger_field *field);
/* Returns the path, under `base`, that makes the form do `move` towards the field `to`. The path
 * encodes all options chosen so far, with the field `changed` set to `value`. `changed` and `to`
 * may be NULL. */
const char *kept_path(struct ledger_call *call, const struct outline *form, const char *base,
                      enum form_move move, const struct ledger_field *to,
                      const struct ledger_field *changed, const char *value);

/* ---- for a kiosk ---- */

/* If a field of the page's form must be asked for now, turns the page into that single question and
 * returns true. Defined in questions.c. */
bool questions_ask(struct ledger_call *call);
/* Turns the page's form fields into summary rows, and its filters into tool buttons, for a kiosk.
 * This is for a page on which questions_ask found nothing to ask. */
void questions_sum_up(struct ledger_call *call);
/* rows.c: turns tables into plain rows, and leaves out what only a browser shows. */
void rows_flatten(struct ledger_call *call);

#endif
