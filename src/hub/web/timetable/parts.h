/* The definitions shared by the files of the staff's list of sessions. */
#ifndef HUB_WEB_TIMETABLE_PARTS_H
#define HUB_WEB_TIMETABLE_PARTS_H

#include "features/booking/guest.h"
#include "hub/web/counter_private.h"
#include "service/staff_api/participants.h"

/* The maximum lengths, in characters, of the reason for moving a session and of its new place. The
 * content format allows no longer reason. */
enum { MOVE_WHY_MAX = 28, MOVE_PLACE_MAX = 20 };
/* The special values of the field `place`, which otherwise holds a room's id. */
#define PLACE_USUAL "_usual"
#define PLACE_NOW "_now"
#define PLACE_TYPED "_typed"

enum timetable_sheet {
    SHEET_NONE,
    SHEET_MOVE,
    SHEET_PLACE,
    SHEET_OFF,
    SHEET_TELL,
    SHEET_ON,
    SHEETS
};

/* The submitted values of a form that is shown again. */
struct move_form {
    day_number day;
    int32_t starts_s;
    const char *unread_day; /* a date that could not be parsed, as it was typed; or NULL */
    const char *place;
    const char *own_place, *why;
    const char *error;
    const char *clash; /* A warning about a clash, which the member may overrule. */
};

struct timetable {
    struct turn *turn;
    struct html html;
    const struct catalogue *catalogue;
    const char *station;
    const char *filters; /* the list's filters as a link's query: "" or "?…" */
    enum timetable_sheet sheet;
    const char *opened; /* the session whose form is open in its row, or "" */
    /* the posted values of a move form that is shown again, or NULL */
    const struct move_form *sent;
    struct concerned_row *changed;
    size_t changed_n;
};

/* Writes the list of sessions, with the form `sheet` open in the row of `session`, and sets it as
 * the HTTP response (list.c). */
enum counter_next timetable_answer(struct turn *turn, enum timetable_sheet sheet,
                                   const char *session, const struct move_form *sent);
/* Like timetable_answer for SHEET_OFF or SHEET_TELL, with the reason why a form was not saved. */
enum counter_next timetable_refuse(struct turn *turn, enum timetable_sheet sheet,
                                   const struct listed_session *session, enum msg why);

/* Defined in sheet_move.c, the form that gives a session another time or place. */
bool timetable_may_move(const struct turn *turn, const struct listed_session *session);
/* Returns a version string that changes whenever the session's time or place does. */
const char *timetable_make_version(struct arena *arena, const struct session_plan *plan);
void timetable_put_move(struct timetable *page, const struct listed_session *session);

/* How many people have and have not been told of a session's change (sheet_tell.c). */
struct told_count {
    int32_t told, untold;
    bool is_pending; /* The hub has not yet worked out who is affected. */
};
struct told_count timetable_count_told(const struct timetable *page, const char *session);
/* Says, before a change, how the bookings' holders would learn of it, given the text message
 * template `template_name`. */
void timetable_put_reach(struct timetable *page, const struct listed_session *session,
                         const char *template_name);
void timetable_put_call_off(struct timetable *page, const struct listed_session *session);
void timetable_put_call_on(struct html *html, const char *session);
/* Asks for confirmation before restoring a session whose room has been taken meanwhile. Returns
 * false if there is nothing to ask. */
bool timetable_put_question_on(struct timetable *page, const struct listed_session *session);
void timetable_put_calls(struct timetable *page, const struct listed_session *session);
/* Shows a printable notice of the change, for the door. */
enum counter_next timetable_show_notice(struct turn *turn, const struct listed_session *session);
/* Returns the link that closes the form in the session's row. */
struct markup timetable_markup_close(struct timetable *page, enum msg label);

#endif
