#include "core/domain/terms.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"

static bool is_request(const struct ticket_terms *terms)
{
    return terms->state >= TERMS_OPEN;
}

/* Returns whether a booked session's end time is news in itself, comparing what the resident was
 * told (`known`) with the current facts (`truth`). It is not if the end is unchanged, if the whole
 * session has only shifted, or if the resident has an individual time slot. */
static bool has_other_end(const struct ticket_terms *known, const struct ticket_terms *truth)
{
    return !truth->has_turns && known->ends_at != truth->ends_at &&
           known->ends_at - known->starts_at != truth->ends_at - truth->starts_at;
}

/* Returns whether the time at which the resident should arrive (`truth`) differs from the time that
 * the resident was told (`known`). For a resident without a confirmed place or an assigned arrival
 * time, the session's start is compared. */
static bool has_other_time(const struct ticket_terms *known, const struct ticket_terms *truth)
{
    bool has_place = truth->state == TERMS_PLACE;
    return (has_place && known->comes_at != truth->comes_at) ||
           ((!has_place || truth->comes_at == 0) && known->starts_at != truth->starts_at);
}

static unsigned compare_bookings(const struct ticket_terms *known, const struct ticket_terms *truth)
{
    if (truth->off == TERMS_OFF) {
        return known->off != TERMS_OFF ? TERM_OFF : 0;
    }
    return (known->off != TERMS_ON ? TERM_OFF : 0U) |
           (known->state != truth->state ? TERM_STATE : 0U) |
           (has_other_time(known, truth) ? TERM_TIME : 0U) |
           (has_other_end(known, truth) ? TERM_END : 0U) |
           (!str_equal(known->place, truth->place) ? TERM_PLACE : 0U);
}

static unsigned compare_requests(const struct ticket_terms *known, const struct ticket_terms *truth)
{
    bool is_open = truth->state == TERMS_OPEN, has_visit = truth->visit_at != 0;
    bool has_result = !is_open && known->state != truth->state &&
                      (known->state != TERMS_FINISHED || truth->state != TERMS_DONE);
    bool is_reopened = is_open && (known->state == TERMS_DONE || known->state == TERMS_UNDONE);
    bool is_later = is_open && !has_visit && known->due_at != 0 &&
                    day_of_instant(truth->due_at - 1) > day_of_instant(known->due_at - 1);
    bool has_other_visit =
        known->visit_at != truth->visit_at || known->visit_until != truth->visit_until;
    return (has_result || is_reopened ? TERM_STATE : 0U) | (is_later ? TERM_DUE : 0U) |
           (has_other_visit ? TERM_VISIT : 0U) |
           (has_visit && known->passwords != truth->passwords ? TERM_PASSWORD : 0U) |
           (known->replies < truth->replies ? TERM_REPLIES : 0U);
}

unsigned terms_find_news(const struct ticket_terms *known, const struct ticket_terms *truth)
{
    if (truth->state == TERMS_GONE) {
        return 0;
    }
    return is_request(truth) ? compare_requests(known, truth) : compare_bookings(known, truth);
}

bool terms_are_urgent(unsigned news, const struct ticket_terms *truth)
{
    return (news & (is_request(truth) ? TERM_VISIT | TERM_PASSWORD : TERMS_ALL)) != 0;
}

void terms_learn(struct ticket_terms *known, const struct ticket_terms *shown, unsigned which)
{
    if (shown->state == TERMS_GONE) {
        return;
    }
    which &= shown->off == TERMS_OFF ? TERM_OFF : TERMS_ALL;
    if ((which & TERM_TIME) != 0) {
        known->ends_at = has_other_end(known, shown)
                             ? known->ends_at + shown->starts_at - known->starts_at
                             : shown->ends_at;
        known->starts_at = shown->starts_at;
        known->comes_at = shown->comes_at;
        known->has_turns = shown->has_turns;
    }
    if ((which & TERM_VISIT) != 0) {
        known->visit_at = shown->visit_at;
        known->visit_until = shown->visit_until;
    }
    if ((which & TERM_PLACE) != 0) {
        memcpy(known->place, shown->place, sizeof known->place);
    }
    known->off = (which & TERM_OFF) != 0 ? shown->off : known->off;
    known->state = (which & TERM_STATE) != 0 ? shown->state : known->state;
    known->ends_at = (which & TERM_END) != 0 ? shown->ends_at : known->ends_at;
    known->passwords = (which & TERM_PASSWORD) != 0 ? shown->passwords : known->passwords;
    known->due_at = (which & TERM_DUE) != 0 ? shown->due_at : known->due_at;
    known->replies = (which & TERM_REPLIES) != 0 ? shown->replies : known->replies;
}

void terms_set_place(struct ticket_terms *terms, const char *place)
{
    size_t len = strnlen(place, sizeof terms->place - 1);
    while (len > 0 && ((unsigned char)place[len] & 0xC0) == 0x80) {
        len--;
    }
    memcpy(terms->place, place, len);
    terms->place[len] = '\0';
}

void terms_write(const struct ticket_terms *terms, char out[TERMS_TEXT_SIZE])
{
    (void)snprintf(out, TERMS_TEXT_SIZE,
                   "%d %d %" PRId64 " %" PRId64 " %" PRId64 " %d %" PRId64 " %" PRId64 " %" PRId64
                   " %d %d %s",
                   (int)terms->state, (int)terms->off, terms->starts_at, terms->ends_at,
                   terms->comes_at, (int)terms->has_turns, terms->due_at, terms->visit_at,
                   terms->visit_until, (int)terms->passwords, (int)terms->replies, terms->place);
}

static int64_t read_number(const char **text)
{
    char *end = nullptr;
    int64_t number = strtoll(*text, &end, 10);
    *text = end + (*end == ' ');
    return number;
}

struct ticket_terms terms_read(const char *text)
{
    struct ticket_terms terms = {.state = (enum terms_state)read_number(&text)};
    terms.off = (enum terms_off)read_number(&text);
    terms.starts_at = read_number(&text);
    terms.ends_at = read_number(&text);
    terms.comes_at = read_number(&text);
    terms.has_turns = read_number(&text) != 0;
    terms.due_at = read_number(&text);
    terms.visit_at = read_number(&text);
    terms.visit_until = read_number(&text);
    terms.passwords = (int32_t)read_number(&text);
    terms.replies = (int32_t)read_number(&text);
    terms_set_place(&terms, text);
    return terms;
}
