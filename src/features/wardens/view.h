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
    const char *phone; /* for the request that staff read; a warden is not shown it */
};
/* It adds the elder to `shown`, which the caller records. */
struct warden_elder warden_open_elder(const struct warden_reader *reader,
                                      const struct care_file *file, struct access_shown *shown);

struct warden_visits {
    bool has_alert, is_due;
    enum care_place place;
    bool is_away;       /* She is not expected at home today. */
    day_number next_on; /* 0: no visits are agreed */
    instant seen_at;    /* today, by anybody, and with no unanswered door since; else 0 */
    instant knocked_at; /* 0 unless the last visit found the door shut */
    bool has_only_day;  /* That visit was entered on a later day, so its hour is unknown. */
    char own_entry[2 * OP_ID_SIZE + 1]; /* that of seen_at, if it is the warden's; else "" */
};
struct warden_visits warden_find_visits(const struct warden_reader *reader, const char *warden,
                                        const struct care_file *file);

/* A request that is open, or was closed in the last days. */
struct warden_matter {
    const char *title;
    const char *person; /* of a report about an elder; else "" */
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
/* The requests whose form asks for the building in a question of the class `open`. Their titles
 * have only the content's words. */
void warden_list_public(const struct warden_reader *reader, const struct warden_charge *charge,
                        struct warden_matters *out);
/* Whether the warden has reported this door today, and that request is still open. */
bool warden_has_reported_door(const struct warden_reader *reader, const char *warden,
                              const char *person);

#endif
