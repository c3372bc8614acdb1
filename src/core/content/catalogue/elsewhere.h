/* What neighbouring stations offer to the public. A kiosk holds no content of other stations, so
 * the hub sends it this digest instead (features/elsewhere/digest.h). The digest names no person,
 * and has no bookings or free places. */
#ifndef CORE_CONTENT_CATALOGUE_ELSEWHERE_H
#define CORE_CONTENT_CATALOGUE_ELSEWHERE_H

#include "core/content/catalogue/station_periods.h"

/* The name of the feed's table of digests of other stations' offers. It is also the key in the
 * table `meta` under which a kiosk stores its digest. */
#define ELSEWHERE_TABLE "elsewhere"

constexpr int ELSEWHERE_STATIONS_MAX = 8;
/* A moved or cancelled session is announced to other stations this many days ahead. */
constexpr int ELSEWHERE_CHANGE_DAYS = 31;

/* The ways in which a visitor gets an offer at the other station: by coming, booking or asking. */
#define ELSEWHERE_WAY_LIST(X) X(COME, "come") X(BOOK, "book") X(ASK, "ask")
#define X(name, word) ELSEWHERE_##name,
enum elsewhere_way { ELSEWHERE_WAY_LIST(X) ELSEWHERE_WAY_COUNT };
#undef X

struct elsewhere_station {
    struct text name, address, hours;
    const char *phone;
    /* the station's closures, without their lists of excepted events */
    const struct closure *closures;
    size_t closures_len;
};

/* A session that does not take place at its usual time. */
struct elsewhere_change {
    instant usual_at;
    instant moved_to; /* the new start, or 0 if the session is cancelled */
    instant until;    /* Visitors are told of the change until this time. */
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
    /* which basic amenity for riders this is, such as water or a toilet; ESSENTIAL_COUNT if none */
    enum essential essential;
    instant from, until; /* The offer is available between these times. 0 means no limit. */
    const struct elsewhere_change *changes;
    size_t changes_len;
    /* the event's single dates, earliest first; the text `facts.when` does not repeat them */
    const struct elsewhere_date *dates;
    size_t dates_len;
    bool is_event;
    /* True for a facility. The kiosk does not get other stations' fault reports, so no text may
     * claim that the facility is working. */
    bool is_facility;
    bool is_private; /* True if bystanders must not hear that a visitor asks for this offer. */
    /* True if the offering station keeps this kind of offer off its pages for phones. */
    bool is_off_phone;
};

struct elsewhere {
    const struct elsewhere_offer *offers; /* grouped by station */
    size_t n;
};

/* Returns the other stations' offers that the hub has sent to this kiosk. */
struct elsewhere elsewhere_get(const struct catalogue *catalogue);
/* Returns the other station's offer with this id, or NULL if the list has none. */
const struct elsewhere_offer *elsewhere_find(struct elsewhere list, const char *id);
/* Returns whether this kiosk knows another station's offer with this id, and that offer is
 * private. */
bool elsewhere_is_private(const struct catalogue *catalogue, const char *id);

/* Parses the hub's digest of other stations' offers into the arena. An unreadable digest is logged,
 * and gives no offers. */
struct elsewhere elsewhere_read(const struct json_t *digest, struct arena *arena);

#endif
