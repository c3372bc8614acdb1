/* Everything that has happened to a request, with who did each step. Hub only. */
#ifndef SERVICE_STAFF_API_REQUESTS_REQUEST_TIMELINE_H
#define SERVICE_STAFF_API_REQUESTS_REQUEST_TIMELINE_H

#include "features/requests/words.h"
#include "service/staff_api/requests/request_summary.h"

/* The kind of the step in which staff corrected the resident's phone number. It has neither the old
 * nor the new phone number. */
#define REQUEST_STEP_DETAILS "contact_details"

/* One step in a request's history. Texts are in the reader's arena, and "" where there is none. */
struct request_step {
    instant at;
    int64_t op; /* the row of its op, or 0 */
    /* The kind of the ticket's event, or "file", "jot", "redo", "release", "request_note",
     * "call_back", "call_back_unreachable", "visitor_photo", "void_slip" or "posting_lapse". A step
     * of a job has the kind of its op. The kind of an attempt to notify the resident begins with
     * HEARD_STEP. */
    const char *kind;
    const char *staff;  /* the name of the staff member who did it */
    const char *helper; /* the name of the staff member who did it for the resident */
    const char *to;     /* the colleague or outside party to whom the request was passed */
    const char *kiosk;  /* the name of the kiosk at which the resident filed it */
    /* how it came in, an OUTSIDE_VIA_ value (service/intent/outside.h), if not from a kiosk or
     * staff */
    const char *via;
    struct request_words words; /* what the resident can read or has said */
    const char *note;           /* the internal note */
    const char *corrected;      /* the old and new answers that are not personal, or NULL */
    enum step_note { NOTE_NONE, NOTE_SHOWN, NOTE_HIDDEN, NOTE_ERASED } note_state;
    instant until; /* the time by which the outside party has promised to come, or 0 */
    /* for a `done` that confirms a job, the time of confirming; `at` is then when the job was
     * finished */
    instant confirmed_at;
    bool is_referral;
    bool is_by_reprint; /* The step was made with a slip or short code that staff had issued. */
    bool is_to_typed;   /* `to` is an office that staff have typed, so it is personal. */
    bool is_implied;    /* The step only repeats that the job was finished. */
    int rating;         /* the resident's rating, or 0 if none was given with this step */
};

/* Reads a request's history, with the latest step first. The texts of a confidential request, typed
 * words and internal notes are included only for those who may read the request's personal data; a
 * note's author also sees it. Returns how many steps there are, which is 0 if the staff member may
 * not list the request. */
size_t request_timeline_read(const struct request_reader *reader, const char *ticket,
                             struct request_step **out);

#endif
