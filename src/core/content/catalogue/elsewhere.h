/* What a station's neighbours offer to the public. A kiosk holds no content of other stations, so
 * the hub sends it this digest instead (features/elsewhere/digest.h). It names no person, and knows
 * nothing of bookings or free places. */
#ifndef CORE_CONTENT_CATALOGUE_ELSEWHERE_H
#define CORE_CONTENT_CATALOGUE_ELSEWHERE_H

#include "core/content/catalogue/station_periods.h"

/* The feed's table of digests, and the key in the table `meta` under which a kiosk keeps its own.
 */
#define ELSEWHERE_TABLE "elsewhere"

constexpr int ELSEWHERE_STATIONS_MAX = 8;
/* A changed session is announced so long before it. */
constexpr int ELSEWHERE_CHANGE_DAYS = 31;

/* How a visitor gets it there. */
#define ELSEWHERE_WAY_LIST(X) X(COME, "come") X(BOOK, "book") X(ASK, "ask")
#define X(name, word) ELSEWHERE_##name,
enum elsewhere_way { ELSEWHERE_WAY_LIST(X) ELSEWHERE_WAY_COUNT };
#undef X

struct elsewhere_station {
    struct text name, address, hours;
    const char *phone;
    const struct closure *closures; /* without their exceptions */
    size_t closures_len;
};

/* A session that does not take place at its usual time. */
struct elsewhere_change {
    instant usual_at;
    instant moved_to; /* 0: it is called off */
    instant until;    /* It is worth telling until then. */
};

/* One of the single dates on which an event takes place. */
struct elsewhere_date {
    day_number day;
    const char *hours; /* "14:00–16:00" */
};

struct elsewhere_offer {
    const char *id; /* KIND.ID, such as "service.law-advice" */
    const struct elsewhere_station *station;
    const char *icon;
    struct text name, line, found_by;
    struct facts facts;
    const char *const *subjects;
    size_t subjects_len;
    enum elsewhere_way way;
    enum essential essential; /* ESSENTIAL_COUNT: it is none of them */
    instant from, until;      /* It is on offer in this time. 0 means no limit. */
    const struct elsewhere_change *changes;
    size_t changes_len;
    const struct elsewhere_date *dates; /* in their order; `facts.when` does not name them */
    size_t dates_len;
    bool is_event;
    bool is_facility;  /* Reports that it is broken do not travel, so nothing says that it works. */
    bool is_private;   /* Bystanders must not hear that a visitor asks for it. */
    bool is_off_phone; /* Its station keeps such things off its pages for phones. */
};

struct elsewhere {
    const struct elsewhere_offer *offers; /* station by station */
    size_t n;
};

/* Returns the offers that the hub has sent to this kiosk. */
struct elsewhere elsewhere_get(const struct catalogue *catalogue);
/* Returns NULL if the list has no such offer. */
const struct elsewhere_offer *elsewhere_find(struct elsewhere list, const char *id);
/* Whether this kiosk has such an offer, and it is private. */
bool elsewhere_is_private(const struct catalogue *catalogue, const char *id);

/* Reads a digest into the arena. One that cannot be read is logged, and has no offers. */
struct elsewhere elsewhere_read(const struct json_t *digest, struct arena *arena);

#endif
