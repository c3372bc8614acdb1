/* Builds the description of a request or a booking for each kind of reader. Screens, slips and
 * pages only lay the description out. These functions are pure, so an offline kiosk says the same
 * as the hub. */
#ifndef FEATURES_TICKETS_DESCRIPTION_H
#define FEATURES_TICKETS_DESCRIPTION_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/consent.h"
#include "core/i18n/text.h"
#include "core/store/records/query.h"

/* The kinds of reader of a ticket. Each kind sees everything that the previous one sees, and
 * more. */
enum ticket_audience {
    /* someone who typed the ticket number, which can be guessed: sees only the state and times */
    READER_NUMBER,
    /* someone who showed a card: also sees the programme's texts and facts, unless confidential */
    READER_CARD,
    /* someone who has the receipt: also sees the history, staff replies and the home visit
     * password */
    READER_SLIP,
    /* a staff member: also sees further facts, which staff.h merges with the staff-only lines */
    READER_STAFF,
};

enum way_in { WAY_KIOSK, WAY_PHONE, WAY_DESK };

struct ticket_reading {
    struct ticket_view view;
    const struct catalogue *catalogue;
    /* Each of these pointers is NULL if the object is unknown here. Callers pass confidential
     * programmes too, and the description hides them. */
    const struct request_kind *kind;
    const struct series *series;
    const struct station *station;
    bool has_dates; /* The ticket's slip has several dates. */
    /* The hub has not yet answered an action on the ticket that was made at this kiosk. */
    bool is_pending;
    bool is_unheard; /* Staff cannot know of the request yet, so no time is promised. */

    enum ticket_audience audience;
    bool may_move;
    /* The channel (kiosk, phone or desk) in use. Only ticket_offers reads this and the next two
     * fields. */
    enum way_in way;
    bool is_by_staff; /* Staff act for the holder, as they always do at the desk. */
    /* The session has room, so a holder who was marked absent or is on the waiting list may still
     * get a place. */
    bool has_room;
    const struct slip_date *dates; /* the dates on the ticket's slip, as far as they are known */
    size_t dates_n;

    /* The description is read on paper or a phone, where others may see it later. It then never
     * says "today", and has no confidential reply. */
    bool is_kept;
    enum lang lang;
    instant now;
    struct arena *arena;
};

enum ticket_tone { TICKET_PLAIN, TICKET_GOOD, TICKET_INFO, TICKET_WARNING, TICKET_BAD };

/* The role of a line in a ticket's description. Screens, slips and pages lay a line out by its
 * role, so a new line needs no change in any of them. */
enum ticket_role {
    /* A notice: the label is its first sentence, and the value is a second one or NULL. */
    LINE_NOTICE,
    LINE_TIME,   /* A time. The first line with this role is the time that matters next. */
    LINE_SECRET, /* A secret, which is never read aloud. */
    LINE_FACT,   /* Any other fact of this ticket. */
    /* A fact that repeats part of the ticket's history, and is left out where the whole history is
     * shown. */
    LINE_SUMMARY,
    LINE_GUIDE, /* A fact of the programme, such as its cost. */
};

struct ticket_line {
    enum ticket_role role;
    const char *icon, *label, *value;
    enum ticket_tone tone;
    /* For a line with a due time: the wording of the promised time limit, or NULL. */
    const char *promise;
    const char *left; /* The time remaining, such as "in 3 hours", or NULL. */
};

struct ticket_step {
    const char *name, *note; /* The note may be "". */
    instant at;              /* When the step happened, or 0 if that is not known. */
    /* in a history: the step still matters, so it stays visible when the history is collapsed */
    bool is_news;
    bool is_reply; /* in a history: the step is a reply from staff to the visitor */
    bool is_done;  /* in a history: the step says that staff have finished the work */
    bool is_stock; /* in a history: the step's note says only that the work is finished */
    /* the step's name comes from the programme's content, and is worded as if the step had
     * happened */
    bool is_own;
    bool is_state; /* in the progress list: the step only repeats the ticket's state */
};

enum {
    TICKET_LINES_MAX = 24,
    TICKET_PROGRESS_MAX = 5,
    TICKET_RATINGS = 5,
    TICKET_REOPEN_REASONS = 5
};

struct ticket_description {
    const char *state, *icon;
    enum ticket_tone tone;
    const char *remark; /* "Due soon", the rank on a waiting list, or NULL */
    const char *next;   /* What happens next, or NULL. */
    bool is_open;       /* Staff or the holder still have something to do. */
    bool is_answered;   /* The state only says that staff have replied. */
    bool is_reworded;   /* The state is named in the form's own words. */
    bool is_timed;      /* The holder was promised a time that still counts. */
    struct ticket_line lines[TICKET_LINES_MAX];
    size_t lines_n;
    /* The ticket's history, which is empty if the reader may not see it. */
    struct ticket_step *history;
    size_t history_n;
    /* The ticket's stages from start to end, for a progress display. The first `reached` of them
     * have happened. */
    struct ticket_step progress[TICKET_PROGRESS_MAX];
    size_t progress_n, reached;
};

/* Builds the ticket's description. The result is allocated in `reading->arena`, and points into the
 * data of `reading`. */
const struct ticket_description *ticket_describe(const struct ticket_reading *reading);

/* ---- single parts of the description, for callers that need no more ---- */

/* The name of the icon for a rating from 1 to TICKET_RATINGS. */
const char *ticket_find_face(int rating);

/* An action that a ticket's holder can take, with its wording. `question` and `answer` are the
 * confirmation for cancelling and withdrawing. */
struct ticket_move {
    bool is_offered;
    enum msg label, question, answer;
    /* The message after the action, or MSG_COUNT if the holder has no such action. */
    enum msg done;
    /* True for the action of adding a message to a request, if staff have replied and the holder
     * has not answered yet. */
    bool is_main;
};
struct ticket_move ticket_describe_move(const struct ticket_reading *reading, enum op_kind kind);

/* The actions that a booking's holder can take. */
enum holder_move {
    HOLDER_CANCEL,
    HOLDER_ACCEPT, /* accept a place offered from the waiting list */
    HOLDER_CHANGE_DATE,
    HOLDER_CHANGE_TURN,
    HOLDER_CHANGE_HOURS, /* change the time or length of a room booking */
    HOLDER_CHANGE_PARTY,
    HOLDER_RENAME, /* change the name of the person who booked */
    HOLDER_RENAME_CHILDREN,
    HOLDER_NAME_CHILD, /* give the child's name for a place that has none yet */
    HOLDER_NAME_COLLECTORS,
    HOLDER_ARRIVE,
    HOLDER_MOVE_COUNT,
};
/* Returns whether the holder is now offered the action `move` through the channel `reading->way`
 * (kiosk, phone or staff desk). It needs no arena, and does not know whether places are free or
 * whether a kiosk can reach its hub. */
bool ticket_offers(const struct ticket_reading *reading, enum holder_move move);
/* Returns whether any date on the booking's receipt is still to come or in progress. All dates
 * count, because the names and form answers of a booking apply to all of them. */
bool ticket_is_ahead(const struct ticket_reading *reading);
/* Returns how many children's names the holder must give: one for each place on the slip's date
 * with the most places. */
int32_t ticket_count_children(const struct ticket_reading *reading);
/* Returns the privacy terms that the holder must accept before adding a message to a request that
 * has no consent yet. */
struct consent_words ticket_word_consent(const struct ticket_reading *reading);
/* Whether the reader may learn which programme the ticket is for. */
bool ticket_shows_programme(const struct ticket_reading *reading);
/* Returns the request's own heading, as shown to the holder of its slip, or `title` if it has none.
 * The result points into the view. */
struct text ticket_find_heading(const struct ticket_view *view, struct text title);
/* Returns the programme's facts, such as its place and cost, as far as the ticket's reader may know
 * them. */
struct facts ticket_find_guide(const struct ticket_reading *reading);
/* Says how many people use a room and for what, or returns NULL. */
const char *ticket_say_use(struct arena *arena, enum lang lang, const struct series *room,
                           int32_t guests, const char *purpose);

#endif
