/* Reads a government office's list of services ("errands") from a spreadsheet, without guessing. A
 * column or row that is not understood becomes a question for the user, and nothing is imported
 * until it is answered. A cell that does not fit its column flags its row as doubtful (decision.h).
 * A sheet that is no table of errands is refused. Does no I/O, and allocates everything in the
 * caller's arena. */
#ifndef FEATURES_ERRANDS_LIST_H
#define FEATURES_ERRANDS_LIST_H

#include <jansson.h>

#include "core/content/catalogue/pages.h"
#include "core/i18n/say.h"
#include "core/spreadsheet/spreadsheet.h"

enum { ERRAND_LIST_MAX = 1000 };

/* The text fields of an imported row: those of enum errand_fact, followed by these. */
enum { ERRAND_TOPIC = ERRAND_FACTS, ERRAND_NAME, ERRAND_FOUND_BY, ERRAND_FIELDS };

/* One imported errand (a government service), which can take several rows of its sheet. */
struct errand_row {
    const char *place; /* its sheet and row, in words */
    const char *key;   /* its sheet and row, in numbers */
    /* the errand's id if the spreadsheet was exported from this system; otherwise "" */
    const char *id;
    const char *cells; /* the row's cells as the sheet has them, one a line with its heading */
    /* Each field's text as the spreadsheet gives it: "" for a blank cell, and NULL if there is no
     * such column. */
    const char *listed[ERRAND_FIELDS];
    const char *fields[ERRAND_FIELDS]; /* the texts of `listed`, with the user's corrections */
    /* For each field, why its text is doubtful, or NULL. The last element is about the row as a
     * whole. */
    const char *doubts[ERRAND_FIELDS + 1];
    const char *faults[ERRAND_FIELDS]; /* why a text cannot be stored at all, or NULL */
    struct errand_mark *marks;         /* the footnote marks in the row's cells */
    bool is_corrected[ERRAND_FIELDS];
    bool is_withdrawn; /* The spreadsheet seems to say that the errand is no longer offered. */
    bool is_taken;     /* whether the row will be imported; set by errand_row_decide */
    int repetition;    /* how many rows above it have the same name */
};

struct errand_option {
    const char *value, *label;
};

/* A remark for the user, or a question if it has options. The first option applies when there is no
 * answer. */
struct errand_note {
    const char *text;
    const char *id, *answer;
    const char *memory; /* the key under which the answer is remembered, or NULL */
    const struct errand_option *options;
    size_t options_len;
    bool is_bad; /* The note reports that something is left out of the import. */
    struct errand_note *next;
};

struct errand_list {
    /* The caller sets the next four fields. `answers` and `remembered` may be NULL. */
    struct arena *arena;
    enum lang lang;
    /* the user's answers, keyed by question id or by the names in decision.h */
    const json_t *answers;
    const json_t *remembered; /* answers from earlier imports (memory.h) */
    struct errand_row *rows;
    size_t n;
    /* how many questions the user must still answer before anything is imported */
    size_t open;
    const char *columns; /* a text that says which headings were read, and as what */
    const char *failure; /* why nothing can be imported, or NULL */
    struct errand_note *notes, *last_note;
};

void errand_list_read(struct errand_list *list, const struct workbook *book);

/* ---- notes.c ---- */

#define ERRAND_SAY(list, ...) text_fmt((list)->arena, (list)->lang, __VA_ARGS__)
void errand_list_remark(struct errand_list *list, bool is_bad, const char *text);

struct list_question {
    const char *id, *text;
    /* If not NULL, the answer is remembered for later questions with the same `about`. */
    const char *about;
    bool is_required; /* The user must answer, because no option is a safe default. */
};
constexpr int ERRAND_UNANSWERED = -1;
/* Adds a question for the importing user, and returns the index of the chosen option, or
 * ERRAND_UNANSWERED. The options are copied. */
int errand_list_pose(struct errand_list *list, struct list_question question,
                     const struct errand_option *options, size_t n);
/* Like errand_list_pose with the options "no" and "yes". Returns 1 for yes. */
int errand_list_pose_whether(struct errand_list *list, struct list_question question, enum msg no,
                             enum msg yes);
/* The next two functions ask questions that are optional and whose answers are not remembered. */
size_t errand_list_ask(struct errand_list *list, const char *id, const char *text,
                       const struct errand_option *options, size_t n);
bool errand_list_ask_whether(struct errand_list *list, const char *id, const char *text,
                             enum msg no, enum msg yes);
const char *errand_list_label_field(int field, enum lang lang);

#endif
