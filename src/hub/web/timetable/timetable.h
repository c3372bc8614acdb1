/* The page 活动和预约 (activities and bookings), which lists the sessions. The forms for moving a
 * session, calling it off and telling its participants open in the session's row. */
#ifndef HUB_WEB_TIMETABLE_TIMETABLE_H
#define HUB_WEB_TIMETABLE_TIMETABLE_H

#include "hub/web/counter_private.h"

/* The query may have `from` (a date), `of` (an activity) or `untold`. The rest of the path is "" or
 * WHAT/SESSION, where WHAT is move, place, off, on, tell or notice. */
turn_handler timetable_show;
/* Publishes another time or place for one session, as a change of the content. */
turn_handler timetable_take_move;
/* Calls a session off or restores it. If its room is taken by now, the member is asked first. */
turn_handler timetable_take_session;

#endif
