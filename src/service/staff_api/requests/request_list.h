/* The staff's list of requests, open and settled: filtered, counted and cut into pages. Hub only.
 * No filter and no count tells a confidential request from the ordinary one that shares its title:
 * the kind filter goes by title, and the grid filter finds neither of them. */
#ifndef SERVICE_STAFF_API_REQUESTS_REQUEST_LIST_H
#define SERVICE_STAFF_API_REQUESTS_REQUEST_LIST_H

#include "service/staff_api/requests/request_summary.h"

/* Open requests are sorted with the urgent ones first, and then by due time. Settled ones are
 * sorted with the latest first. */
#define REQUEST_TAB_LIST(X)                                                                        \
    X(OPEN, "open")                                                                                \
    X(WAITING, "waiting") /* nobody has taken them */                                              \
    X(OVERDUE, "overdue")                                                                          \
    X(BACK, "back") /* Their job needs the responsible member. */                                  \
    X(MINE, "mine")                                                                                \
    X(UNCONFIRMED, "unconfirmed") /* done, and the resident has not confirmed it */                \
    X(CALL, "call")               /* this member may ring: bad ratings first, then follow-ups */   \
    X(SETTLED, "settled")                                                                          \
    X(ALL, "all") /* the open ones, and then the settled ones */

#define REQUEST_TAB_ENUM(name, word) REQUEST_TAB_##name,
enum request_tab { REQUEST_TAB_LIST(REQUEST_TAB_ENUM) REQUEST_TAB_COUNT };
#undef REQUEST_TAB_ENUM

/* Settled requests pile up for years, so counting them stops at this number. */
enum { REQUEST_COUNT_MAX = 999 };

/* A zeroed filter finds every request of the member's station. */
struct request_filter {
    const char *station;        /* only for a member of all stations; NULL or "": any */
    const char *kind, *handler; /* ids; NULL or "": any */
    /* an area's id, or several with spaces between them; NULL or "": any */
    const char *grid;
    const char *source;               /* the source of a work order; NULL or "": any request */
    instant filed_from, filed_before; /* 0: no limit */
    /* What a search has found, at most REQUEST_COUNT_MAX tickets. NULL: any request. */
    const char *const *tickets;
    size_t tickets_len;
    bool skips_settled; /* set by a caller that does not show settled requests */
};

struct request_count {
    size_t n;
    size_t merged; /* How many of them are merged duplicates; set only for SETTLED and ALL. */
    bool is_more;  /* The real count is higher than n. */
};

struct request_list {
    struct request_count counts[REQUEST_TAB_COUNT];
    const char **tickets; /* the ticket numbers of the listed requests, for request_summary_read */
    size_t n;
    /* The number of urgent open requests at the start of the list. */
    size_t urgent_n;
    bool has_next; /* The tab has more after these. */
    /* the requests that were read, which request_list_choose reuses */
    const struct request_entries *entries;
};

/* Counts every tab, and lists at most `limit` requests of one, after the first `offset`. */
struct request_list request_list_find(const struct request_reader *reader,
                                      const struct request_filter *filter, enum request_tab tab,
                                      size_t offset, size_t limit);

/* Returns the first requests of another tab of open requests, reusing `found` instead of reading
 * them again. With `is_own` it lists only the member's own. Nothing is counted. */
struct request_list request_list_choose(const struct request_reader *reader,
                                        const struct request_list *found, enum request_tab tab,
                                        bool is_own, size_t limit);

/* The number of overdue requests, and the age of the oldest. */
struct request_overdue {
    size_t n;
    instant first_filed; /* when the oldest of them was filed */
};
struct request_overdue request_list_find_overdue(const struct request_reader *reader,
                                                 const struct request_filter *filter);

/* How many requests of the member's station were filed, and how many were done, since a given
 * time. */
struct request_news {
    int64_t filed, done;
};
struct request_news request_list_count_since(const struct request_reader *reader, instant since);

/* The kinds that the member can filter by, one for each title. Returns how many there are. */
size_t request_list_kinds(const struct request_reader *reader, const struct request_kind ***out);

const char *request_tab_word(enum request_tab tab);
/* Returns the tab with this name, or -1 if there is none. */
int request_tab_parse(const char *word);

#endif
