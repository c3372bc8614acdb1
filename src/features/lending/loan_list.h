/* A station's loans and stock as the hub knows them, for the staff's PC. Nothing here is personal.
 */
#ifndef FEATURES_LENDING_LOAN_LIST_H
#define FEATURES_LENDING_LOAN_LIST_H

#include "features/lending/thing.h"

struct loan_row {
    int64_t op;
    char ticket[TICKET_SIZE], station[KIOSK_ID_SIZE], group[GROUP_SIZE];
    char code[THING_SIZE]; /* "" if the item has no code and is only counted */
    instant lent_at, due_at, returned_at;
    bool is_lost, is_forgiven, has_phone;
    int64_t n; /* how many loans the row stands for; it describes the one that is due first */
};

bool loan_list_find(struct store *store, const char *ticket, struct loan_row *out);
/* Finds the open loan of the item with this label code, even if the item was reported lost. */
bool loan_list_find_code(struct store *store, const char *code, struct loan_row *out);
/* Finds the oldest loan of an unlabelled item of this kind that any station still expects back. */
bool loan_list_find_counted(struct store *store, const char *group, struct loan_row *out);
/* Lists the open loans by due time. For each kind of unlabelled item there is one row for its
 * overdue loans and one for the others; loans that were due before its last stock count are left
 * out. */
size_t loan_list_open(struct store *store, const char *station, instant now, struct arena *arena,
                      struct loan_row **out);

struct loan_event {
    char group[GROUP_SIZE], code[THING_SIZE];
    instant at;
    int64_t n;
};
struct loan_day {
    int64_t lent, returned;
    struct loan_event *returns; /* the latest first */
    size_t returns_len;
};
struct loan_day loan_list_today(struct store *store, const char *station, instant now,
                                struct arena *arena);

/* Returns how many of a supply are handed out per week, at the last week's rate. If handing out
 * began in that week, or began again after a long pause, only the days since then count. */
int64_t loan_list_estimate_week(struct store *store, const struct article *article, instant now);
/* Returns the time of the station's last stock count, or 0. */
instant loan_list_last_count(struct store *store, const char *station);

/* Returns the display name of a kind of item, even if only another station lends it or it was
 * removed from the content. */
struct text loan_list_name_group(struct store *store, const char *station, const char *group,
                                 struct arena *arena);

#endif
