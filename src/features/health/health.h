/* The one list of health checks. The start page, the alarm check, yizhanctl status and doctor,
 * /metrics and the hub's messages all show their findings. Running the checks changes nothing. Hub
 * only. */
#ifndef FEATURES_HEALTH_HEALTH_H
#define FEATURES_HEALTH_HEALTH_H

#include <stddef.h>

#include "base/arena.h"
#include "base/instant.h"
#include "base/lang.h"
#include "core/i18n/text.h"
#include "core/store/store.h"

/* Findings are listed in this order. The ids are in assets/manual/technicians/operate.md, and never
 * change. */
#define HEALTH_CHECK_LIST(X)                                                                       \
    X(DATABASE, "database")                                                                        \
    X(DISK, "disk")                                                                                \
    X(RESERVE, "reserve")                                                                          \
    X(HUB, "hub")                                                                                  \
    X(JOURNAL, "journal")                                                                          \
    X(OUTAGE, "outage")                                                                            \
    X(CRASH, "crash")                                                                              \
    X(RESTORE, "restore")                                                                          \
    X(CLOCK, "clock")                                                                              \
    X(KEYS, "keys")                                                                                \
    X(UNITS, "units")                                                                              \
    X(STANDBY_HUB, "standby_hub")                                                                  \
    X(STANDBY_SERVER, "standby_server")                                                            \
    X(PG_DUMP, "pg_dump")                                                                          \
    X(RECOVERY_CODE, "recovery_code")                                                              \
    X(BACKUP, "backup")                                                                            \
    X(OFFSITE, "offsite")                                                                          \
    X(OFFSITE_JOURNAL, "offsite_journal")                                                          \
    X(ADDRESS, "address")                                                                          \
    X(STAFF_PAGE, "staff_page")                                                                    \
    X(PUBLIC_URL, "public_url")                                                                    \
    X(CONTENT, "content")                                                                          \
    X(CHANNEL, "channel")                                                                          \
    X(ALARM_CHAIN, "alarm_chain")                                                                  \
    X(TECHNICIAN, "technician")                                                                    \
    X(HEARTBEAT, "heartbeat")                                                                      \
    X(ALARM, "alarm")                                                                              \
    X(KIOSK, "kiosk")

#define HEALTH_CHECK_ENUM(name, id) HEALTH_##name,
enum health_check { HEALTH_CHECK_LIST(HEALTH_CHECK_ENUM) HEALTH_CHECKS };
#undef HEALTH_CHECK_ENUM

/* Every trouble, apart from the faults that a kiosk reports of itself (core/fleet/trouble.h).
 * tests/ctl/test_health.py fails unless a test causes and cures each of them. */
#define HEALTH_TROUBLE_LIST(X)                                                                     \
    X(DATABASE, "damaged")                                                                         \
    X(DATABASE, "no_server")                                                                       \
    X(DATABASE, "closed")                                                                          \
    X(DATABASE, "unreadable")                                                                      \
    X(DISK, "full")                                                                                \
    X(DISK, "low")                                                                                 \
    X(RESERVE, "in_use")                                                                           \
    X(RESERVE, "none")                                                                             \
    X(HUB, "stopped")                                                                              \
    X(HUB, "writes_fail")                                                                          \
    X(HUB, "stalled")                                                                              \
    X(JOURNAL, "unwritten")                                                                        \
    X(JOURNAL, "set_aside")                                                                        \
    X(OUTAGE, "ended")                                                                             \
    X(CRASH, "recent")                                                                             \
    X(RESTORE, "loss")                                                                             \
    X(CLOCK, "behind")                                                                             \
    X(CLOCK, "doubted")                                                                            \
    X(STANDBY_HUB, "none")                                                                         \
    X(STANDBY_SERVER, "none")                                                                      \
    X(PG_DUMP, "failing")                                                                          \
    X(PG_DUMP, "newer")                                                                            \
    X(RECOVERY_CODE, "none")                                                                       \
    X(RECOVERY_CODE, "untyped")                                                                    \
    X(BACKUP, "none")                                                                              \
    X(BACKUP, "old")                                                                               \
    X(BACKUP, "keyless")                                                                           \
    X(OFFSITE, "none")                                                                             \
    X(OFFSITE, "too_large")                                                                        \
    X(OFFSITE, "failed")                                                                           \
    X(OFFSITE, "old")                                                                              \
    X(OFFSITE, "restored")                                                                         \
    X(OFFSITE_JOURNAL, "failed")                                                                   \
    X(OFFSITE_JOURNAL, "old")                                                                      \
    X(STAFF_PAGE, "off")                                                                           \
    X(CONTENT, "none")                                                                             \
    X(CHANNEL, "none")                                                                             \
    X(CHANNEL, "failing")                                                                          \
    X(CHANNEL, "untried")                                                                          \
    X(CHANNEL, "unconfirmed")                                                                      \
    X(ALARM_CHAIN, "broken")                                                                       \
    X(ALARM_CHAIN, "doubtful")                                                                     \
    X(TECHNICIAN, "none")                                                                          \
    X(HEARTBEAT, "failing")                                                                        \
    X(ALARM, "untaken")                                                                            \
    X(KIOSK, "silent")                                                                             \
    X(KIOSK, "no_station")                                                                         \
    X(KIOSK, "paused")                                                                             \
    X(KIOSK, "unused")

/* The numbers are the values of the metric yizhan_health. */
enum health_level { HEALTH_GOOD, HEALTH_WARNING, HEALTH_PROBLEM };

/* The people who get a message about a finding. Each value includes those before it. */
enum health_audience { HEALTH_NOBODY, HEALTH_TECHNICIANS, HEALTH_MANAGERS };

/* Used in place of a station id for a channel that carries only the hub's health. No station can
 * have this id, so the channel gets no alarms. */
#define HEALTH_TECHNICIAN_STATION "_tech"

struct health_words {
    const char *in[LANG_COUNT];
};

struct health_finding {
    enum health_check check;
    enum health_level level;
    /* the identifier of the fault, such as "damaged"; "" if nothing is wrong */
    const char *trouble;
    struct health_words says, remedy;
    const char *subject; /* a kiosk, a channel, a station or STATION/LINK; "" for the hub itself */
    const char *station; /* "" if the finding concerns all stations */
    enum health_audience audience;
    /* how long the trouble may last before a message is sent; 0 for the short default */
    instant patience_s;
    bool stops_service;       /* Visitors' entries are refused or at risk. */
    bool is_for_all_staff;    /* All staff must know of the trouble, not only managers. */
    struct health_words what; /* `says` without the kiosk's name, or without `reason` */
    /* an English error message from a program that `says` quotes, or NULL */
    const char *reason;
    instant heard_at; /* a kiosk's last contact */
    /* The identifier under which kiosks show this fault of the hub to staff
     * (core/fleet/trouble.h). */
    const char *kiosk_word;
    /* The finding is a warning that may not apply to a station, so a manager may dismiss it. This
     * is never set for a failure. */
    bool is_advice;
    const char
        /* A dismissed warning is shown again when this value changes. It is independent of the
         * language, and may be NULL. */
        *variant;
    bool lacks_channels; /* The finding says that alarms have no channel at all. */
    /* The finding is about something that has happened and cannot pass by itself, so its message is
     * sent at once. */
    bool is_event;
    const char *page;  /* The staff page on which a manager can fix the trouble, or NULL. */
    bool is_in_banner; /* The page that is being written already shows the finding in its banner. */
};

enum health_part {
    HEALTH_OF_HUB = 1,
    HEALTH_OF_CHANNELS = 2,
    HEALTH_OF_STATIONS = 4, /* alarms and kiosks */
    /* the features' `check_health` hooks, such as the check that alarms can reach staff */
    HEALTH_OF_FEATURES = 8,
    HEALTH_OF_ALL = 15,
};

struct health {
    /* NULL if the database cannot be opened or trusted; only files are checked then */
    struct store *store;
    const char *db;      /* the database's path; NULL for that of the store */
    struct arena *arena; /* for the findings */
    instant now;
    const char *station; /* NULL or "" for all stations */
    bool has_strays;     /* Also report other kiosks whose station is not in the content. */
    /* The only language that the caller needs, which saves work. NULL means both. */
    const enum lang *lang;
    bool is_outside; /* The caller is not the hub's process, so the hub may be stopped. */

    struct health_finding *findings;
    size_t n, room;
    unsigned parts; /* the groups of checks (enum health_part) that have been run */
};

/* Runs these groups of checks and adds their findings, including the good ones. */
void health_judge(struct health *health, unsigned parts);
/* Adds a finding, keeping the list in the order of the checks. Texts that are NULL become "". A bad
 * finding replaces a good one of the same check and subject. */
void health_add(struct health *health, struct health_finding finding);
/* The first finding of this check that is not good, or NULL. `trouble` may be NULL for any. */
const struct health_finding *health_find(const struct health *health, enum health_check check,
                                         const char *trouble);
size_t health_count(const struct health *health, enum health_level level);

const char *health_check_id(enum health_check check);
/* "good", "warning" or "problem". */
const char *health_level_name(enum health_level level);

/* A successful message older than this no longer shows that a channel works. */
enum { HEALTH_PROOF_DAYS = 31 };
/* Returns the health of a channel, or of one of its ways of sending. A warning means that it has no
 * recent success. */
enum health_level health_judge_sending(instant sent_at, instant failing_since, instant now);

/* Returns the identifiers of the hub's current faults that kiosks show to staff, as a
 * NULL-terminated array in the arena. */
const char *const *health_list_kiosk_words(struct store *store, struct arena *arena, instant now);

/* ---- for those who add findings ---- */

struct health_words health_say(enum msg msg);
#define HEALTH_FILL(health, msg, ...)                                                              \
    ((struct health_words){{[LANG_ZH] = text_fmt((health)->arena, LANG_ZH, (msg), __VA_ARGS__),    \
                            [LANG_EN] = text_fmt((health)->arena, LANG_EN, (msg), __VA_ARGS__)}})
/* Formats a time as "2027-01-12 10:00", which stays true in a chat that is read days later. */
const char *health_format_time(struct arena *arena, instant at);
void health_add_good(struct health *health, enum health_check check, struct health_words says);

#endif
