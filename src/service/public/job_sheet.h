/* The details of a job, which is a request passed to an outside party such as a repairer, that this
 * party may know. They are shown on the job's page and slip. Hub only. */
#ifndef SERVICE_PUBLIC_JOB_SHEET_H
#define SERVICE_PUBLIC_JOB_SHEET_H

#include "core/content/catalogue/catalogue.h"
#include "features/jobs/link.h"

struct job_reader {
    struct store *store;
    const struct hub_keys *keys;
    struct arena *arena; /* It receives what is decrypted, so its owner must wipe it. */
    enum lang lang;
    instant now;
};

struct job_answer {
    const char *question, *answer;
};

/* The details that may be shown without the resident's consent. They include no typed text. A text
 * is "" if there is nothing to say. */
struct job_sheet {
    const char *kind, *party;
    /* the last digits of the ticket number; the whole ticket number would open the resident's
     * ticket */
    const char *tail;
    /* the estate; also the building or landmark, if that answer is not personal or staff picked
     * it */
    const char *place;
    /* The form asks for a place, but the answer was typed, spoken or left out. */
    bool lacks_place;
    /* Staff could make the place more exact by picking a building or landmark. */
    bool is_vague;
    struct job_answer *answers;
    size_t answers_len;
};
struct job_sheet job_sheet_read(const struct job_reader *reader, const struct job *job);

/* job_sheet_list_times lists, in order, the times by which a party can promise to come: the first
 * `usual` of a fixed series, and the ends of the days or half days that the resident chose. It
 * returns their number. */
enum { JOB_TIMES_USUAL = 8, JOB_TIMES_MAX = 24 };
struct job_time {
    instant until;
    const char *label;
};
size_t job_sheet_list_times(const struct job_reader *reader, const char *ticket, size_t usual,
                            struct job_time out[JOB_TIMES_MAX]);

/* Whether a restore from backup may have lost the op that ended this job. The outside party's link
 * to the job then shows nothing, until a member of staff takes any action on the job. */
bool job_sheet_is_held(struct store *store, const struct job *job, instant now);

struct job_contact {
    const char *name, *phone; /* may be "" */
    const char *advice;       /* how to use the phone, or NULL */
    struct job_answer *doors;
    size_t doors_len;
};
/* Reads the resident's contact details for the outside party. The caller must have recorded the
 * access with the op job_look. Returns false if the party may not see them. */
bool job_sheet_read_contact(const struct job_reader *reader, const struct job *job,
                            struct job_contact *out);

/* Whether the outside party itself, rather than staff, sent the latest report that the job is
 * finished (the op job_finish), so that its text is the party's. */
bool job_sheet_is_own_report(struct store *store, const struct job *job);
/* Returns whether the photo in this row of the table `op` came with the party's own report of
 * finishing. */
bool job_sheet_is_own_photo(struct store *store, const struct job *job, int64_t photo_op);
/* Returns the name of the outside party that took the job step in row `step_op` of the table `op`,
 * or "". */
const char *job_sheet_name_party(struct store *store, int64_t step_op, enum lang lang,
                                 struct arena *arena);

#endif
