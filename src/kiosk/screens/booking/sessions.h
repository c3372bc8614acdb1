/* What the pages of sessions add to each other's, and to those of services, tickets and results. */
#ifndef KIOSK_SCREENS_BOOKING_SESSIONS_H
#define KIOSK_SCREENS_BOOKING_SESSIONS_H

#include "features/teams/recap.h"
#include "features/tickets/description.h"
#include "kiosk/layout/chrome.h"
#include "service/staff_api/course.h"

/* ---- hours.c: a room, on its session's page. Needs the day's slots in model.agenda. ---- */
/* Keeps the draft within what is free. */
void hours_load(struct app *app);
void hours_put(const struct canvas *canvas, struct column *column);
/* What is still to be answered; NULL: nothing. */
const char *hours_missing(const struct canvas *canvas);
bool hours_act(struct app *app, const struct action *action);

/* ---- turns.c: the times within model.session ---- */
/* Asks the hub which are taken, when the page opens and when others have booked. */
void turns_follow(struct app *app, struct effects *effects);
/* Returns which are taken, or NULL if no choice can be offered. It may use `room`. */
const struct taken_turns *turns_find_taken(const struct app *app, struct taken_turns *room);
/* Keeps the draft's turn among those that are free for its party. False: the one that the visitor
 * has chosen is not. */
bool turns_settle(struct app *app);
/* Lowers the model's `party_most` to the largest party that finds turns in a row. */
void turns_limit_party(struct app *app);
/* Writes keys with the ids `turn.HHMM`, whose action is ACT_CHOOSE with the time and TURN_REF. */
#define TURN_REF "turn"
void turns_put_keys(const struct canvas *canvas, struct column *column, const char *title,
                    const instant *times, size_t n, instant chosen);
/* The question on the session's page. False: there is none. */
bool turns_put(const struct canvas *canvas, struct column *column);
/* Puts a key for every time, free or not, to measure the most room that turns_put can need. */
void turns_put_all(const struct canvas *canvas, struct column *column);
bool turns_act(struct app *app, const struct action *action);

/* ---- course.c: ways to several dates at once, of the series in model.agenda ---- */
/* From its own page; from that of the session `first`. */
void course_put_chips(const struct canvas *canvas, struct column *column);
void course_put_row(const struct canvas *canvas, struct column *column,
                    const struct session_info *first);

/* ---- limit.c: what one phone number may book ---- */
/* Asks the hub as soon as the number is whole, and shows what speaks against it. */
void limit_follow(struct app *app, struct effects *effects);
/* After every update: says a number that is called, if it was taken here with speech on. */
void queue_follow(struct app *app, struct effects *effects);
/* What can be done about such a refusal; nothing for any other. */
void limit_put_ways(const struct canvas *canvas, struct column *column, enum reason reason,
                    int32_t limit);
bool limit_act(struct app *app, const struct action *action);

/* ---- a booking's ticket ---- */
/* The booking that is looked at, for the table of moves (holder.c). */
struct ticket_reading holder_read(const struct app *app);
/* Whether the table offers the move, and this kiosk can send it now. */
bool holder_may(const struct app *app, enum holder_move move);
/* When and how many: “明天 9:00，2 位” (rebook.c). */
const char *rebook_words(const struct canvas *canvas);
/* The ways to change it, as far as there are any now. */
void rebook_put_ways(const struct canvas *canvas, struct column *column);
/* A slip that was just shown opens on its next date, and checks in if that is now (arrive.c). */
void arrive_follow(struct app *app, struct effects *effects);
/* That they have come, or have come too late; false: the last move was no check-in. */
bool arrive_put(const struct canvas *canvas, struct column *column);
/* Whether that puts the button with which she checks in. */
bool arrive_is_offered(const struct app *app);
/* Whether the last op only recorded a scan, which the hub will settle. */
bool arrive_is_recorded(const struct app *app);
/* Handles the actions about children on a ticket's page; false: it is another action. */
bool arrive_ticket_act(struct app *app, const struct action *action, struct effects *effects);
/* The ways to the slip's other dates (dates.c), and to who may collect its children (named.c). */
/* What a cancellation a moment ago means for the slip's other dates, or NULL. */
const char *dates_rest_words(const struct canvas *canvas);
void dates_put_row(const struct canvas *canvas, struct column *column);
/* Asks for the number that she meant. The booking that she has just made is being looked at. */
void named_correct_phone(struct app *app);
void named_put_row(const struct canvas *canvas, struct column *column);
/* Asks for the name of a child who was added to the booking a moment ago. */
void named_put_added(const struct canvas *canvas, struct column *column);
bool named_ticket_act(struct app *app, const struct action *action);

/* ---- told.c ---- */
/* What came of the last events, where anything is noted; a screen that puts it has loaded it. */
enum { LATELY_SHOWN = 3 };
void lately_load(struct app *app, enum recap_of of, const char *id);
void lately_put(const struct canvas *canvas, struct column *column, size_t most);
/* The ways to an activity's occasion and to its broadcast; session NULL: to all of its dates. */
void series_put_ways(const struct canvas *canvas, struct column *column, const char *series,
                     const char *session);

/* ---- queue.c ---- */
void queues_load(struct app *app);
/* Those that give numbers at this activity, with their buttons. */
void queues_put_during(const struct canvas *canvas, struct column *column, const char *series);
/* Takes ACT_QUEUE. */
bool queue_act(struct app *app, const struct action *action, struct effects *effects);
void queue_slip_fill(const struct app *app, struct arena *arena, struct slip_data *out);

#endif
