/* Plays random histories of one session's bookings, on a station that the wizard has made, with and
 * without texts. The test learns what a holder knows only from her pages, slips and texts.
 *
 * A new move is a row of `told_moves`, and a new invariant is a row of `rules` in told_rules.c. */
#ifndef SYSTEM_MOVES_TOLD_H
#define SYSTEM_MOVES_TOLD_H

#include "core/domain/booking_status.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&told->walk.phone.arena, __VA_ARGS__)
#define NOW (told->walk.home.world.clock.wall)

/* What one page, slip or text says. A time of 0 means that it names none. */
struct terms {
    enum booking_status status;
    instant comes_at, limit_at;
    bool is_own_time; /* comes_at is called her own time, and not the session's. */
    int32_t seats;
    bool offers_cancel;
};

struct holder {
    struct terms page, page_before; /* her page after and before the last move */
    /* The earliest time and limit that she was shown while she had no turn, or 0. */
    instant early_time, early_limit;
    bool is_by_phone;     /* She has booked on a phone. */
    int32_t resized_from; /* the smallest party that she has changed on a phone, or 0 */
    bool is_outdated;     /* She has changed her booking since the kiosk went offline. */
    bool was_promised;    /* An offline kiosk gave her the place. */
    bool is_unsent;       /* The hub has not heard of her. */
    int32_t came;         /* if staff have counted fewer people than she booked for */
};

/* What the last move asked for. */
struct wish {
    int slip;        /* -1: it concerned no slip, or was refused */
    int32_t seats;   /* of a newcomer */
    bool is_refused; /* The newcomer got no place, and does not wait for one. */
    bool is_by_phone, is_there;
    bool keeps_start; /* She changed the number of people, and chose no time. */
    bool is_scan, scan_offers_cancel;
};

struct told {
    struct walk walk;
    const struct series *series;
    const char *session;
    instant starts_at, ends_at;
    bool has_texts, is_offline;
    uint64_t random;
    int64_t seed;
    int32_t lent; /* places that the kiosk held before the last move */
    struct wish wish;
    struct holder holders[WALK_TICKETS_MAX];
    int64_t agreements; /* visits that were agreed in the histories of news */
    unsigned broken;    /* one bit for each rule that the history has broken */
};

struct told_move {
    const char *name;
    int weight;
    /* Returns false, and changes nothing, if the move is not offered. */
    bool (*make)(struct told *told, int slip);
};
/* A row without a name ends them. */
extern const struct told_move told_moves[];

/* ---- told.c ---- */

int32_t told_pick(struct told *told, int32_t least, int32_t most);
/* Timers run, and the kiosk syncs unless it is offline. */
void told_pass(struct told *told, instant seconds);

/* ---- told_reading.c ---- */

struct terms told_read_words(struct told *told, const char *words);
/* Notes what the holder has just been shown. */
void told_show(struct told *told, int slip, const struct terms *terms);
/* Reads every holder's page, and delivers the texts that are due. */
void told_read_all(struct told *told);

/* ---- told_rules.c ---- */

/* Prints the history the first time that it breaks a rule. */
void told_check(struct told *told);

#endif
