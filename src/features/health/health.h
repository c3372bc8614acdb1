/* The one list of health checks. The start page, the alarm check, yizhanctl status and doctor,
 * /metrics and the hub's messages all show these findings. Judging only reads. Hub only. */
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

/* In place of a station, for a channel that carries only the hub's health. No station can have this
 * id, so the channel gets no alarms. */
#define HEALTH_TECHNICIAN_STATION "_tech"

struct health_words {
    const char *in[LANG_COUNT];
};

struct health_finding {
    enum health_check check;
    enum health_level level;
    const char *trouble; /* a word that says what is wrong; "" if nothing is */
    struct health_words says, remedy;
    const char *subject; /* a kiosk, a channel, a station or STATION/LINK; "" for the hub itself */
    const char *station; /* "": it concerns all stations */
    enum health_audience audience;
    instant patience_s;       /* how long it may last before a message; 0: a usual short while */
    bool stops_service;       /* Visitors' entries are refused or at risk. */
    bool is_for_all_staff;    /* Clerks must know it too. */
    struct health_words what; /* the sentence without the kiosk's name, or without `reason` */
    const char *reason;       /* a program's English words that the sentence quotes, or NULL */
    instant heard_at;         /* a kiosk's last contact */
    /* The word under which staff at kiosks see a trouble of the hub (core/fleet/trouble.h). */
    const char *kiosk_word;
    /* It is a warning that may not apply to a station, so a manager may dismiss it. A failure never
     * is. */
    bool is_advice;
    const char
        *variant; /* Advice returns when this changes. It is in no language, and may be NULL. */
    bool lacks_channels; /* It says that alarms have no channel at all. */
    bool is_event; /* It has happened and cannot pass by itself, so its message is sent at once. */
    const char *page;  /* The staff page on which a manager mends it, or NULL. */
    bool is_in_banner; /* The page that is being written has said it already. */
};

enum health_part {
    HEALTH_OF_HUB = 1,
    HEALTH_OF_CHANNELS = 2,
    HEALTH_OF_STATIONS = 4, /* alarms and kiosks */
    HEALTH_OF_FEATURES = 8, /* the hooks `check_health`, such as that of the alarm chain */
    HEALTH_OF_ALL = 15,
};

struct health {
    struct store *store; /* NULL if it cannot be opened or trusted; only files are judged then */
    const char *db;      /* NULL: the store's */
    struct arena *arena; /* for the findings */
    instant now;
    const char *station;   /* NULL or "": all */
    bool has_strays;       /* Also report other kiosks whose station is not in the content. */
    const enum lang *lang; /* The asker's only language, which saves work; NULL: both. */
    bool is_outside;       /* The asker is not the hub, which may therefore be stopped. */

    struct health_finding *findings;
    size_t n, room;
    unsigned parts; /* those that have been judged */
};

/* Adds the findings of these parts, also the good ones. */
void health_judge(struct health *health, unsigned parts);
/* Keeps the order of the checks. Texts that are NULL become "". A good finding gives way to a bad
 * one of the same check and subject. */
void health_add(struct health *health, struct health_finding finding);
/* The first finding of this check that is not good, or NULL. `trouble` may be NULL for any. */
const struct health_finding *health_find(const struct health *health, enum health_check check,
                                         const char *trouble);
size_t health_count(const struct health *health, enum health_level level);

const char *health_check_id(enum health_check check);
/* "good", "warning" or "problem". */
const char *health_level_name(enum health_level level);

/* A success that is older than this proves nothing any more. */
enum { HEALTH_PROOF_DAYS = 31 };
/* How a channel, or one of its ways, fares. A warning means that it has no recent success. */
enum health_level health_judge_sending(instant sent_at, instant failing_since, instant now);

/* The hub's troubles for the staff list at a kiosk, ended by NULL, in the arena. */
const char *const *health_list_kiosk_words(struct store *store, struct arena *arena, instant now);

/* ---- for those who add findings ---- */

struct health_words health_say(enum msg msg);
#define HEALTH_FILL(health, msg, ...)                                                              \
    ((struct health_words){{[LANG_ZH] = text_fmt((health)->arena, LANG_ZH, (msg), __VA_ARGS__),    \
                            [LANG_EN] = text_fmt((health)->arena, LANG_EN, (msg), __VA_ARGS__)}})
/* "2027-01-12 10:00", which stays true in a chat that is read days later. */
const char *health_format_time(struct arena *arena, instant at);
void health_add_good(struct health *health, enum health_check check, struct health_words says);

#endif
