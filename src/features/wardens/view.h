/* Gathers all the data that a warden (a building head or volunteer) is shown. Hub only; the arena
 * receives personal data. */
#ifndef FEATURES_WARDENS_VIEW_H
#define FEATURES_WARDENS_VIEW_H

#include "core/domain/request.h"
#include "core/staff/access.h"
#include "features/wardens/warden.h"

struct warden_reader {
    struct store *store;
    const struct hub_keys *keys;
    struct arena *arena;
    enum lang lang;
    instant now;
};

struct warden_elder {
    const struct care_file *file;
    const char *name, *building, *door;
    const char *phone; /* only for the request that staff read; never shown to the warden */
};
/* Decrypts an elder's details for the warden, and adds the elder to `shown`, which the caller
 * writes to the access log. */
struct warden_elder warden_open_elder(const struct warden_reader *reader,
                                      const struct care_file *file, struct access_shown *shown);

struct warden_visits {
    bool has_alert, is_due;
    enum care_place place;
    bool is_away;       /* The elder is not expected at home today. */
    day_number next_on; /* the day of the next visit, or 0 if no visits are agreed */
    /* when anybody saw the elder today, unless nobody answered the door at a later visit; else 0 */
    instant seen_at;
    instant knocked_at; /* the time of the last visit, if nobody answered the door; else 0 */
    bool has_only_day;  /* The last visit was entered on a later day, so its hour is unknown. */
    /* the id of the visit record that gave seen_at, if this warden made it; else "" */
    char own_entry[2 * OP_ID_SIZE + 1];
};
struct warden_visits warden_find_visits(const struct warden_reader *reader, const char *warden,
                                        const struct care_file *file);

/* A request as a warden (building rep) sees it. It is open, or was closed in the last few days. */
struct warden_matter {
    const char *title;
    const char *person; /* the elder, if the request is a report about one; else "" */
    enum request_state state;
    instant filed_at, due_at; /* due_at is 0 once staff have come as promised. */
};
enum { WARDEN_MATTERS_MAX = 20 };
struct warden_matters {
    struct warden_matter all[WARDEN_MATTERS_MAX]; /* the open ones first, and then the newest */
    size_t n;
};
void warden_list_reports(const struct warden_reader *reader, const char *warden,
                         struct warden_matters *out);
/* Lists the requests about the warden's building whose form asks for the building in a question of
 * the privacy class `open`. Their titles use only words from the content, never typed text. */
void warden_list_public(const struct warden_reader *reader, const struct warden_charge *charge,
                        struct warden_matters *out);
/* Returns whether the warden has already reported today that this elder did not answer the door,
 * and that request is still open. */
bool warden_has_reported_door(const struct warden_reader *reader, const char *warden,
                              const char *person);

#endif
