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

/* The booking's terms as one page, slip or text message states them. A time of 0 means that it
 * names none. */
struct terms {
    enum booking_status status;
    instant comes_at, limit_at;
    /* Whether comes_at is presented as the holder's own time, rather than the session's start. */
    bool is_own_time;
    int32_t seats;
    bool offers_cancel;
};

struct holder {
    struct terms page, page_before; /* The holder's ticket page after and before the last move. */
    /* The earliest arrival time and deadline that the holder was shown while she had no time slot,
     * or 0. */
    instant early_time, early_limit;
    bool is_by_phone; /* Whether the holder booked on a phone. */
    /* The smallest party size that the holder has changed on a phone, or 0. */
    int32_t resized_from;
    /* Whether the holder has changed her booking since the kiosk went offline. */
    bool is_outdated;
    bool was_promised; /* Whether an offline kiosk confirmed the holder's place. */
    bool is_unsent;    /* Whether the booking has not reached the hub yet. */
    int32_t came;      /* How many people came, if staff have counted fewer than were booked. */
};

/* What the simulated user asked for in the last move. */
struct wish {
    int slip;      /* The slip concerned, or -1 if the move concerned no slip or was refused. */
    int32_t seats; /* The number of seats that a new visitor asked for. */
    /* Whether the new visitor got neither a place nor a spot on the waiting list. */
    bool is_refused;
    bool is_by_phone, is_there;
    bool keeps_start; /* Whether the holder changed the number of people without choosing a time. */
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
    /* How many of the session's places the kiosk held for offline booking before the last move. */
    int32_t lent;
    struct wish wish;
    struct holder holders[WALK_TICKETS_MAX];
    /* How many home visits staff have agreed with residents in the random sequences of
     * told_news.h. */
    int64_t agreements;
    /* One bit for each rule of told_rules.c that the current sequence of moves has broken. */
    unsigned broken;
};

struct told_move {
    const char *name;
    int weight;
    /* Returns false, and changes nothing, if the move is not offered. */
    bool (*make)(struct told *told, int slip);
};
/* The list of moves ends with a row that has no name. */
extern const struct told_move told_moves[];

/* ---- told.c ---- */

int32_t told_pick(struct told *told, int32_t least, int32_t most);
/* Advances the clock. The hub's timers run, and the kiosk syncs unless it is offline. */
void told_pass(struct told *told, instant seconds);

/* ---- told_reading.c ---- */

struct terms told_read_words(struct told *told, const char *words);
/* Notes what the holder has just been shown. */
void told_show(struct told *told, int slip, const struct terms *terms);
/* Reads every holder's ticket page, and delivers the SMS messages that are due. */
void told_read_all(struct told *told);

/* ---- told_rules.c ---- */

/* Checks all rules. The first time that each is broken, prints the sequence of moves that led
 * there. */
void told_check(struct told *told);

#endif
