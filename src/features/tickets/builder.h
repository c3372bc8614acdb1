/* The builder and helpers shared by the files that build a ticket's description. */
#ifndef FEATURES_TICKETS_BUILDER_H
#define FEATURES_TICKETS_BUILDER_H

#include <assert.h>

#include "core/domain/booking_status.h"
#include "core/i18n/say.h"
#include "features/tickets/description.h"

struct ticket_builder {
    const struct ticket_reading *reading;
    const struct ticket_view *view;
    struct ticket_description *out;
    enum lang lang;
    instant now;
    struct arena *arena;
    bool shows_programme, shows_history;
    /* The request form's custom wording; empty unless the reader may know which programme the
     * ticket is for. */
    const struct request_wording *wording;
    struct request_limit limit;
    /* time of staff's first reply since the time limit last began, if a reply was promised; else
     * 0 */
    instant answered_at;
    /* time of staff's first reply since the time limit last began, while nobody has taken the
     * request; else 0 */
    instant replied_at;
    bool had_job;
    enum booking_status booking;
};

static inline void ticket_add_line(struct ticket_builder *b, struct ticket_line line)
{
    assert(b->out->lines_n < TICKET_LINES_MAX);
    b->out->lines[b->out->lines_n++] = line;
}

static inline void ticket_add_fact(struct ticket_builder *b, enum ticket_role role,
                                   const char *icon, enum msg label, const char *value)
{
    if (value != nullptr && value[0] != '\0') {
        ticket_add_line(b, (struct ticket_line){role, icon, say(b, label), .value = value});
    }
}

static inline void ticket_add_notice(struct ticket_builder *b, enum ticket_tone tone,
                                     const char *icon, const char *title, const char *more)
{
    ticket_add_line(b, (struct ticket_line){LINE_NOTICE, icon, title, more, .tone = tone});
}

/* Formats the span from `at` to `until`, or a single moment if `until` is 0. */
static inline const char *ticket_say_time(const struct ticket_builder *b, instant at, instant until)
{
    if (until == 0 && !b->reading->is_kept) {
        return text_moment(b->arena, b->lang, at, b->now);
    }
    return arena_printf(b->arena, "%s %s",
                        b->reading->is_kept ? text_day(b->arena, b->lang, at)
                                            : text_day_near(b->arena, b->lang, at, b->now),
                        until != 0 ? text_span(b->arena, at, until) : text_clock(b->arena, at));
}

/* ticket_build_request and ticket_build_booking set the description's state and add its lines. */
void ticket_build_request(struct ticket_builder *b);
void ticket_build_booking(struct ticket_builder *b);
void ticket_build_history(struct ticket_builder *b);
void ticket_build_progress(struct ticket_builder *b, const char *where);

#endif
