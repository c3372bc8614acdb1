/* The status of a request, from which every screen and page takes its words and its buttons. It
 * includes how far an outside party is with its job (features/jobs/job.h). Pure. */
#ifndef CORE_DOMAIN_PASSED_H
#define CORE_DOMAIN_PASSED_H

#include "core/domain/request.h"

/* The kinds of event in a request's history that concern its job with an outside party. For
 * JOB_EVENT_PASSED and JOB_EVENT_ACCEPTED, the event's note is that party's Chinese name. */
#define JOB_EVENT_START "job_"
#define JOB_EVENT_PASSED "job_passed"
#define JOB_EVENT_ACCEPTED "job_accepted"
#define JOB_EVENT_TIMED "job_timed"
#define JOB_EVENT_BACK "job_back" /* the job was declined, taken back or stopped */
#define JOB_EVENT_FINISHED "job_finished"
#define JOB_EVENT_NOT_MENDED "job_not_mended"

/* The event for a request that was referred to another office, as it is shown and as kiosks store
 * it. The hub stores it as a refusal. */
#define EVENT_REFERRAL "refer"

/* A request that was passed to another system has that system's name, with this ending, as its
 * owner. */
#define PASSED_SYSTEM_ENDING " (API)"

enum passed { PASSED_NO, PASSED_ON, PASSED_ACCEPTED, PASSED_FINISHED };

/* Where a request comes from. Only a resident's request has promised time limits, a password for
 * the home visit, and a rating. */
enum request_role {
    REQUEST_ROLE_RESIDENT,
    /* A neighbour has offered to fulfil a posted wish, so the time limit applies to that
     * neighbour. */
    REQUEST_ROLE_CLAIM,
    /* Staff file requests of this role and of REQUEST_ROLE_NEXT_VISIT themselves
     * (features/requests/finding.h). */
    REQUEST_ROLE_FINDING,
    REQUEST_ROLE_NEXT_VISIT,
    REQUEST_ROLE_SENSOR, /* A device needs attention. */
};
/* These convert a role to and from its word in the column request.role. An unknown word gives
 * REQUEST_ROLE_RESIDENT. */
const char *request_role_word(enum request_role role);
enum request_role request_role_of(const char *word);
/* Returns whether a request of this role was filed by a person outside the staff, to whom staff can
 * reply. */
bool request_role_has_holder(enum request_role role);

/* The facts that make up a request's displayed status. core/store/records/request_status.h reads
 * them, and core/i18n/passed_words.h turns them into text. */
struct request_status {
    enum request_state state; /* REQUEST_STATE_COUNT if a newer hub has sent an unknown state */
    enum passed passed;
    enum request_role role;
    /* The request was passed to another computer system through the API, so it has no job for an
     * outside party. */
    bool has_system;
    bool is_referred; /* The request was refused because another office is responsible. */
    /* The request exists only to give a ticket to a resident who follows the progress of a public
     * posting (see REQUEST_IS_WORK). */
    bool is_following;
    bool is_unrated; /* Nobody is asked to confirm, rate or reopen the request. */
    /* Other residents' reports of the same problem were merged into this request. */
    bool is_joined;
    /* The request was a neighbour's offer to fulfil a public posting, and that offer no longer
     * holds. */
    bool is_claim_over;
    /* The request is a wish, and a neighbour's gift for it waits to be passed on. */
    bool has_gift;
    bool is_rated;    /* The resident has rated the request directly. */
    bool is_assigned; /* The request was passed to a colleague, who has yet to take it. */
    /* Staff have recorded the resident's confirmation, and the rating below, from a phone call. If
     * the resident later confirms or rates directly, that replaces them. */
    bool is_confirmation_noted;
    int32_t noted_rating; /* 0 if staff have noted no rating */
    /* True if the confirmation or the rating was made with a slip or short code that staff gave
     * out. Only the hub knows that. */
    bool is_confirmed_by_reprint, is_rated_by_reprint;
};

/* The values of request.is_confirmation_noted and request.is_rating_noted. */
enum request_source { SOURCE_RESIDENT, SOURCE_STAFF, SOURCE_REPRINT };

/* These convert an outside party's progress to and from its value in the column request.passed: "",
 * "passed", "accepted" or "finished". */
const char *passed_word(enum passed passed);
enum passed passed_of(const char *word);
/* Returns the length of the external system's name in a request's `owner`, without
 * PASSED_SYSTEM_ENDING, or 0 if the owner is not such a system. */
size_t passed_measure_system(const char *owner);
/* Returns the request state against which an op of this kind is judged, which may differ from the
 * stored state. Once an outside party reports its job as finished, the request counts as done for
 * an op that confirms it or says that it is not mended. The same holds once staff have recorded a
 * confirmation from a phone call. A request that only follows a public posting can only be
 * withdrawn. */
enum request_state request_state_for(const struct request_status *status, enum op_kind kind);
/* Returns whether the request's page shows a button for this kind of op to `by`. Staff must also
 * have the right to make the op. */
bool request_offers(const struct request_status *status, enum op_kind kind, enum request_mover by);
/* Returns whether this kind of op would end an outside party's job. While the lead request of a
 * merged group has such a job, staff must make the op on the lead and not on a duplicate. */
bool request_move_ends_job(enum op_kind kind);
/* Returns the key of the messages that describe this status, which is more detailed than the stored
 * state. It is "" for an unknown state. */
const char *request_told_word(const struct request_status *status);

#endif
