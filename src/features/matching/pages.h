/* What the pages of the ledger share. Its paths, behind "matching/"; "-" stands for none, or all:
 *
 *   list/WHICH   needs, resource, skill or partners
 *   need/TICKET   offer/ID[/end, /look/OP]   partner/ID   pair/TICKET/ID[/last]
 *   enter/SORT/SOURCE/KINDS/GRIDS/TIMES/PARTNER   SOURCE: a ticket, or an offer to correct
 *   incoming   jobs   confirm   council   delivery/WHICH */
#ifndef FEATURES_MATCHING_PAGES_H
#define FEATURES_MATCHING_PAGES_H

#include "core/pages/row.h"
#include "features/matching/need.h"

extern const struct ledger matching_ledger;

#define MATCHING_HOME "matching/list/needs"
#define MATCHING_JOBS "matching/jobs"

/* ---- rows.c ---- */
/* The i-th step of the path, "" for "-"; and back. */
const char *matching_arg(const struct ledger_call *call, int i);
const char *matching_step(const char *text);
struct need_reader matching_reader(const struct ledger_call *call);
bool matching_may_edit(const struct ledger_call *call);
/* The words with which a need was closed or put off last, as this member may read them, or "". */
const char *matching_measure(struct ledger_call *call, const char *ticket);
/* With a dot between those that say something. */
const char *matching_line(struct ledger_call *call, const char *one, const char *other);
/* A row that leads somewhere. */
void matching_add_link(struct ledger_call *call, const char *id, const char *icon,
                       const char *label, const char *line, const char *go);

/* All that can be chosen of "kind", "grid", "time" or "partner". */
struct matching_options {
    struct ledger_option *all;
    size_t n;
};
struct matching_options matching_list_options(struct ledger_call *call, const char *of);
/* A set of kinds, grids or times. */
const char *matching_set_words(struct ledger_call *call, const char *of, const char *set);

struct offers {
    const struct offer *all;
    size_t len;
};
/* The station's that had not lapsed then, jobs among them. */
struct offers matching_offers(struct ledger_call *call, instant since);
/* The list that one of this sort stands in. */
const char *matching_list_path(struct ledger_call *call, enum offer_sort sort);
/* Where one like this is entered: its id is the source. */
const char *matching_entry_path(struct ledger_call *call, const struct offer *like);
bool matching_is_of_kind(struct ledger_call *call, const struct need *need,
                         const struct offer *offer);
/* By kind, grid and time. */
bool matching_fits(struct ledger_call *call, const struct need *need, const struct offer *offer);

/* What is wanted, and where and when, as far as that is said. Nothing personal. */
const char *matching_need_title(struct ledger_call *call, const struct need *need);
const char *matching_terms(struct ledger_call *call, const char *grids, const char *times);
/* The same with the ticket's number; with who offers it. */
const char *matching_need_terms(struct ledger_call *call, const struct need *need);
const char *matching_offer_terms(struct ledger_call *call, const struct offer *offer);
/* In the member's language; "": none. */
const char *matching_taker(struct ledger_call *call, const struct need *need);
/* Says why staff must ring the helper who has an order for it, or returns NULL. */
const char *matching_warn_of_order(struct ledger_call *call, const struct need *need);
/* The n-th of their lists, from 1; they lead to its page. */
struct outline_part matching_need_row(struct ledger_call *call, const struct need *need, size_t n);
struct outline_part matching_offer_row(struct ledger_call *call, const struct offer *offer,
                                       size_t n);

/* Add such a row with its columns, and the heads before the first of a table. */
void matching_add_need(struct ledger_call *call, const struct need *need, struct outline_part row,
                       bool is_first);
void matching_add_offer(struct ledger_call *call, const struct offer *offer,
                        struct outline_part row, bool is_first);
/* Says how much of a donation is left, and returns that as need_count_left does. */
int64_t matching_add_left(struct ledger_call *call, const struct offer *offer);
/* The buttons of an offer's row in a list of offers. */
void matching_add_offer_actions(struct ledger_call *call, const struct offer *offer,
                                const struct outline_part *row);

/* ---- the pages; false as of struct ledger's show ---- */
bool matching_show_list(struct ledger_call *call);
bool matching_show_incoming(struct ledger_call *call);
bool matching_show_jobs(struct ledger_call *call);
bool matching_show_confirm(struct ledger_call *call);
bool matching_show_need(struct ledger_call *call);
bool matching_show_pair(struct ledger_call *call);
bool matching_show_offer(struct ledger_call *call);
bool matching_show_partner(struct ledger_call *call);
bool matching_show_entry(struct ledger_call *call);
bool matching_show_council(struct ledger_call *call);
bool matching_show_delivery(struct ledger_call *call);

#endif
