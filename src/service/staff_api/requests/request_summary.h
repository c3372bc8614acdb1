/* Summarises one request for its page's heading, a row of a list and the export: what exactly,
 * where, who has it and when it is due. Hub only. A confidential request, and an ordinary one that
 * shares its title, shows every reader only that neutral title, without place, area or urgency. */
#ifndef SERVICE_STAFF_API_REQUESTS_REQUEST_SUMMARY_H
#define SERVICE_STAFF_API_REQUESTS_REQUEST_SUMMARY_H

#include "base/arena.h"
#include "base/lang.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/domain/member.h"
#include "core/i18n/passed_words.h"
#include "core/staff/access.h"
#include "core/store/store.h"
#include "features/jobs/job.h"
#include "features/requests/work_order.h"
#include "features/tickets/timeliness.h"

/* The staff member who reads requests, and what the reading needs. */
struct request_reader {
    struct store *store;
    const struct member *member;
    struct arena *arena; /* It receives decrypted words, so its owner must wipe it. */
    enum lang lang;
    instant now;
    const struct hub_keys *keys; /* NULL: nothing is decrypted */
    /* These keys are used only to decrypt the parts of a place that were chosen from lists, when
     * the whole place was encrypted because it has typed words too. Those parts are not personal,
     * so no access is logged. May be NULL. */
    const struct hub_keys *place_keys;
    /* Collects each ticket of which something was decrypted; the caller must log them
     * (core/staff/access.h). Once it is full, nothing more is decrypted. */
    struct access_shown *shown;
};

/* How urgent a request is by its nature. That has nothing to do with being late. */
enum request_urgency { URGENCY_USUAL, URGENCY_SOON, URGENCY_URGENT };

/* The summary of one request. Texts are in the reader's language and arena, and "" where there is
 * nothing to say. */
struct request_summary {
    const char *ticket, *station;
    int64_t op; /* the row of the op that filed it */
    /* the request's title: the chosen option or the first typed words, or else the name of its
     * kind */
    const char *what;
    const char *typed; /* all free text that the reader may see */
    /* The automatic transcript of a voice note suggests a crisis. Set only if the reader may hear
     * that note. */
    bool has_spoken_crisis;
    const char *kind, *where, *grid;
    const struct field *place; /* the question that `where` answers, or NULL */
    /* The place is not classed as personal, but at least its typed words are encrypted. */
    bool is_place_typed;
    const char *awaited; /* for whom an untaken request waits, as a sentence */
    /* the note that a colleague left when passing the request to the reader */
    const char *hand_over_note;
    /* the name of the staff member or outside office that handles the request */
    const char *handler;
    struct request_status status;
    struct work_order order;
    /* the partner organisation to which the work is passed (its current job), or the outside system
     * that has taken it */
    const char *party;
    /* the office to which the work is passed, if that is not a registered partner */
    const char *desk;
    /* why the work passed to an outside party needs the responsible staff member's attention now */
    enum job_why back;
    enum request_urgency urgency;
    instant filed_at, closed_at;
    /* the start and end of the current time limit; due_at is 0 if none was promised yet */
    instant began_at, due_at;
    /* the visits agreed with the resident of this request or of a merged one */
    const struct job_visit *visits;
    /* the due time by which the request counts as on time or late; 0 if it counts as neither */
    instant first_due_at;
    instant came_at; /* when staff first came or answered, if that was the promise; otherwise 0 */
    bool has_come;   /* Staff have come or answered within the current time limit. */
    bool is_arrival; /* The promise is that staff come in person. */
    /* the promised urgency; NULL if the request is discreet or the urgency unknown */
    const struct urgency *promised;
    struct timeliness time;
    enum op_kind
        /* the action of the request's main button, unless a step on another staff page must come
         * first (features/tickets/staff.h) */
        main_move;
    /* is_duplicate: it was merged into another request. is_reported: a person reported it, unlike a
     * planned next visit or a sensor's notice (core/domain/request_sql.h). */
    bool is_duplicate, is_reported;
    /* the number of events in its history, which tells a repeated action from a new one */
    int64_t events;
    /* the number of requests that were merged into it and have not been withdrawn */
    int duplicates;
    int rating; /* the resident's rating; 0 if there is none */
    bool is_own, is_reopened, is_discreet;
    /* A staff member noted it down as a reminder (features/requests/finding.h). */
    bool is_reminder;
    /* The request may really be due earlier than is shown (core/staff/twin.h). */
    bool is_due_covered;
    /* The resident has added a remark that no staff member has read. */
    bool has_new_words;
    /* The resident has added a photo since the last event. */
    bool has_new_photo;
    bool needs_call_back, was_called_back; /* the call to the resident after a bad rating */
};

/* Reads one request's summary. Returns false if there is no such request, or if the member may not
 * list it. */
bool request_summary_read(const struct request_reader *reader, const char *ticket,
                          struct request_summary *out);
/* Prefetches the rows of several summaries in a batch (lib/db/rehearsal.h). Call it before reading
 * them. It decrypts and records nothing. */
void request_summary_rehearse(const struct request_reader *reader, const char *const *tickets,
                              size_t n);

/* Returns whether requests of this kind are discreet: confidential, or sharing a confidential
 * kind's title. `kind` is NULL if the content no longer has it, and such a request counts as
 * discreet. */
bool request_kind_is_discreet(const struct catalogue *catalogue, const struct request_kind *kind);
enum request_urgency request_urgency_of(const struct catalogue *catalogue,
                                        const struct request_kind *kind,
                                        const struct urgency *urgency, const char *station);
/* Decrypts the personal data (envelope) of an op about this ticket, and adds the ticket to
 * reader->shown. The caller must have checked the right to read it, and releases the result.
 * Returns NULL if there is none, or if it was erased. */
struct json_t *request_reader_open(const struct request_reader *reader, const char *ticket,
                                   int64_t op);

#endif
