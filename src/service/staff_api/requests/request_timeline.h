/* Everything that has happened to a request, with who did each step. Hub only. */
#ifndef SERVICE_STAFF_API_REQUESTS_REQUEST_TIMELINE_H
#define SERVICE_STAFF_API_REQUESTS_REQUEST_TIMELINE_H

#include "features/requests/words.h"
#include "service/staff_api/requests/request_summary.h"

/* The step in which staff have corrected the phone number. It has neither the old nor the new one.
 */
#define REQUEST_STEP_DETAILS "contact_details"

/* Texts are in the reader's arena, and "" where there is none. */
struct request_step {
    instant at;
    int64_t op; /* the row of its op, or 0 */
    /* The kind of the ticket's event, or "file", "jot", "redo", "release", "request_note",
     * "call_back", "call_back_unreachable", "visitor_photo", "void_slip" or "posting_lapse". A step
     * of a job has the kind of its op, and a try to tell the resident begins with HEARD_STEP. */
    const char *kind;
    const char *staff;          /* the name of the staff member who did it */
    const char *helper;         /* the name of the staff member who did it for the resident */
    const char *to;             /* to whom the request was passed, or the job's party */
    const char *kiosk;          /* the name of the kiosk at which the resident filed it */
    const char *via;            /* as in service/intent/outside.h, if it came from outside */
    struct request_words words; /* what the resident can read or has said */
    const char *note;           /* the internal note */
    const char *corrected;      /* the old and new answers that are not personal, or NULL */
    enum step_note { NOTE_NONE, NOTE_SHOWN, NOTE_HIDDEN, NOTE_ERASED } note_state;
    instant until;        /* by when the party will have come, or 0 */
    instant confirmed_at; /* of a `done` that confirms a job; `at` is when that was finished */
    bool is_referral;
    bool is_by_reprint; /* It was made with a slip or short code that came from staff. */
    bool is_to_typed;   /* `to` is an office that staff have typed, so it is personal. */
    bool is_implied;    /* It only repeats that the job was finished. */
    int rating;         /* 0: none was given with this step */
};

/* The latest step comes first. The words of a confidential request, typed words and internal notes
 * are there only for those who may read the request's personal part; a note's author also reads it.
 * Returns how many steps there are, which is 0 if the member may not list the request. */
size_t request_timeline_read(const struct request_reader *reader, const char *ticket,
                             struct request_step **out);

#endif
