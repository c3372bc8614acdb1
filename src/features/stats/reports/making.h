/* What the files of this folder share while a document is made. */
#ifndef FEATURES_STATS_REPORTS_MAKING_H
#define FEATURES_STATS_REPORTS_MAKING_H

#include "core/i18n/text.h"
#include "features/stats/indicators/count.h"
#include "features/stats/reports/order.h"

struct making {
    const struct paper_order *order;
    const struct catalogue *catalogue;
    struct count *count;
    enum lang lang;
    struct arena *arena; /* the document's */
    struct document *document;
    bool has_supplement, has_unknown, has_attention; /* in a cell: a note explains it */
};

#define MT(making, msg) text_get((making)->lang, (msg))
#define MF(making, msg, ...) text_fmt((making)->arena, (making)->lang, (msg), __VA_ARGS__)
#define MN(making, number) text_number((making)->arena, (number))

/* Widths of columns. */
#define EM_CODE 3.0
#define EM_UNIT 3.8
#define EM_NUMBER 5.4
#define EM_NAME 11.0

/* Begins the document, whose author the caller sets. */
struct making making_begin(const struct paper_order *order, struct arena *arena,
                           struct document *document);

/* ---- making.c: texts are taken as they are, so content's go through making_copy ---- */
const char *making_copy(struct making *making, struct text text);
const char *making_date(struct making *making, day_number day);
/* NULL, "": content has none with this id. */
const struct grid *making_grid(const struct making *making, const char *id);
const char *making_grid_name(struct making *making, const char *id);
/* The document's title: station, what and when. */
void making_title(struct making *making, const char *what, const char *when);
struct paper_sheet *making_sheet(struct making *making, const char *title);
/* … with the order's station and months above its tables. */
struct paper_sheet *making_sheet_of_months(struct making *making, const char *title);
/* These go to the end of the last sheet. */
void making_words(struct making *making, enum paper_block_kind kind, const char *const *words,
                  size_t n);
void making_note(struct making *making, const char *text);
void making_heading(struct making *making, const char *text, const char *remark);
struct paper_table *making_table(struct making *making, size_t columns);
/* A note that names the station's silent kiosks and the days that the figures lack, if any. */
void making_note_silence(struct making *making, const char *station);
/* That note for the order's station, and the notes that the cells need. */
void making_legend(struct making *making);

struct paper_cell *making_row(struct making *making, struct paper_table *table);
/* Begins a table with one row of these heads. */
struct paper_head {
    enum msg name;
    struct paper_column column;
};
void making_heads(struct making *making, struct paper_table *table, const struct paper_head *heads,
                  size_t n);
struct paper_cell making_label(const char *text);
struct paper_cell making_number(struct making *making, int64_t n);
struct paper_cell making_amount(struct making *making, const struct figure *figure,
                                struct amount amount);
/* cells[0] reaches over n columns. */
void making_join(struct paper_cell *cells, size_t n);

/* ---- each makes one kind; ERR_NOT_FOUND, ERR_LIMIT ---- */
enum status form_make(struct making *making);
/* The sheet of form_make, for a form that the caller has found, and its lines to sign on. */
void form_add(struct making *making, const struct report *report);
void form_add_signs(struct making *making, const struct report *report);
/* Returns the period of a column of the order's form. */
struct months form_find_months(const struct paper_order *order, enum report_span span);
enum status overview_make(struct making *making);
enum status events_make(struct making *making);
enum status event_make(struct making *making);
enum status rows_make(struct making *making);
enum status outcomes_make(struct making *making);
/* Adds that paper as a sheet, unless nothing was passed on or referred in the order's months. */
void outcomes_append(struct making *making);

#endif
