/* A request or a booking that is entered in a form at the hub: by staff for a caller, or by
 * visitors on their own phones. The typed values go through the same draft, checks and op as at a
 * kiosk. If staff enter it, the op names the staff member as its helper. */
#ifndef SERVICE_WEB_FORM_PHONE_IN_H
#define SERVICE_WEB_FORM_PHONE_IN_H

#include "base/arena.h"
#include "core/i18n/text.h"
#include "features/consent/answers.h"
#include "features/requests/jot.h"

/* The names of the web form's inputs, except those for the answers to its questions, which
 * phone_in_name makes. */
#define PHONE_IN_PHONE "phone"
#define PHONE_IN_NAME "f.name"
/* how to address the person, as the Chinese words for that title */
#define PHONE_IN_ADDRESS "f.address"
#define PHONE_IN_NOTIFY "f.notify" /* "", "family" or "text" */
#define PHONE_IN_URGENCY "f.urgency"
#define PHONE_IN_ADDITION "f.addition" /* free text that is added to the answers */
#define PHONE_IN_AMENITY "f.amenity"   /* the id of the amenity that is broken */
/* the day by which a problem that staff found must be put right */
#define PHONE_IN_UNTIL "f.until"
#define PHONE_IN_SESSION "f.session"
#define PHONE_IN_SEATS "f.seats"
#define PHONE_IN_MINUTES "f.minutes"
/* Forms of releases up to 110ee341 send this number of time slots instead of PHONE_IN_MINUTES. */
#define PHONE_IN_SLOTS "f.slots"
#define PHONE_IN_GUESTS "f.guests"
#define PHONE_IN_PURPOSE "f.purpose"
#define PHONE_IN_CHILDREN "f.children" /* the first child; see phone_in_name_child */
#define PHONE_IN_SHARER "f.sharer"
#define PHONE_IN_SHARER_NAME "f.sharer_name" /* takes the place of PHONE_IN_NAME */
#define PHONE_IN_TURN "f.turn"               /* the chosen time, in seconds since 1970 */
#define PHONE_IN_DATES "f.date"              /* further dates; see phone_in_name_date */
#define PHONE_IN_COLLECTOR "f.collector"
#define PHONE_IN_ANSWER "f.answer" /* the answer to an event's `question` */
#define PHONE_IN_ANSWER_CONSENT "f.may_answer"
#define PHONE_IN_WITHHELD "f.withheld" /* a checkbox: the caller asks for confidentiality */
/* The input name under which an error of the whole form is recorded. */
#define PHONE_IN_WHOLE "form"

struct answered_posting;
struct draft_answer;
struct form_question;

struct phone_in_error {
    const char *name, *text;
    /* the message that `text` came from; MSG_COUNT if the text was given to phone_in_complain
     * ready-made */
    enum msg msg;
    struct phone_in_error *next;
};

struct phone_in {
    struct store *store;
    struct arena *arena;
    const struct member *member; /* the staff member who enters the form, or NULL */
    /* if `member` is NULL, the channel that the form came through: one of OUTSIDE_VIA_…
     * (service/intent/outside.h) */
    const char *via;
    const char *station;
    enum lang lang;
    instant now;
    /* Either `kind` is set, for a request, or `series`, for booking an event. */
    const struct request_kind *kind;
    const struct series *series;
    /* the entry of a public board that this request responds to; may be NULL */
    const struct answered_posting *posting;
    /* The staff member found the problem in person (features/requests/finding.h). */
    bool is_finding;
    /* What the staff member found is only a reminder to that same person, with just a line of text
     * and a due day. */
    bool is_reminder;
    /* returns the form's value with this name, or "" if it was not given */
    const char *(*get)(const struct phone_in *call, const char *name);
    /* the submitted values, for `get` to read */
    const char *typed;
    struct phone_in_error *errors;
    /* set by phone_in_compose if the report must not join a similar one (service/intent/alike.h) */
    bool cannot_join;
};

bool phone_in_may_file(const struct member *member, const char *station,
                       const struct request_kind *kind);
bool phone_in_may_book(const struct phone_in *call, const struct series *series);

/* The name of an answer if `part` is "", and else of one of its parts:
 *   o.OPTION       an option of several
 *   d.OPTION       the detail of an option
 *   h.DAY.HALF     a half day, by its day number and 0 or 1
 *   at             a place: estate/ID, road/ID/LANDMARK or plan/POINT
 *   building, unit, room, side, words */
const char *phone_in_name(const struct phone_in *call, const struct field *field, const char *part);
/* Returns the name of the form input for the child with this index, counted from 0. */
const char *phone_in_name_child(const struct phone_in *call, size_t child);
/* Returns the name of the checkbox that adds a further session to a booking. `day` is the date in
 * that session's id. */
const char *phone_in_name_date(const struct phone_in *call, day_number day);
/* phone_in_list_readers lists the outside parties that may read the request only with the consent
 * that the form asks for. phone_in_name_reader returns the name of the input that holds the consent
 * for one of them. */
struct outside_readers phone_in_list_readers(const struct phone_in *call);
const char *phone_in_name_reader(const struct phone_in *call, const struct outside_reader *reader);
/* Returns whether this question must be answered. Staff must say how urgent their own note is,
 * although the form's definition leaves that optional. */
bool phone_in_requires(const struct phone_in *call, const struct field *field);
/* Returns the description of the question as this web form shows it. `call->kind` may be NULL for a
 * question that is asked outside a request form. */
struct form_question phone_in_describe(const struct phone_in *call, const struct field *field);
/* Reads the submitted answer to one question into the zeroed `answer`. Any problem with it is added
 * to `call->errors`. */
void phone_in_read_answer(struct phone_in *call, const struct field *field,
                          struct draft_answer *answer);
/* Whether the form lets the caller say that this amenity is broken. */
struct amenity;
bool phone_in_offers_amenity(const struct phone_in *call, const struct amenity *amenity);
/* Returns whether the form has an input for the telephone caller's name. A form that only staff
 * fill in always has, even if its definition asks for no name. */
bool phone_in_takes_name(const struct phone_in *call);
/* Returns whether staff may pick the form's urgency level `index` by hand, regardless of the
 * answers to the form's questions. */
bool phone_in_offers_urgency(const struct phone_in *call, size_t index);

/* Records `text` as the error of the input `name`, unless that input already has an error. */
void phone_in_complain(struct phone_in *call, const char *name, const char *text);
/* Works like phone_in_complain, with a message that has no placeholder. */
void phone_in_refuse(struct phone_in *call, const char *name, enum msg msg);
/* Returns the error of the value with this name, or NULL if it has none. */
const char *phone_in_find_error(const struct phone_in *call, const char *name);

/* Checks the submitted values and fills the zeroed intent, which the caller must wipe afterwards.
 * Returns false if a value is invalid, with the reasons in call->errors. The caller must have
 * checked that this form is on offer. */
struct intent;
bool phone_in_compose(struct phone_in *call, struct intent *out);
/* Checks the submitted values and builds the op, to be passed to stead_submit. Returns ERR_PARSE if
 * a value is invalid, with the reasons in call->errors. `seed` is a secret that stays the same for
 * one filled-in form, so that submitting it twice gives the same op. This writes nothing to the
 * database, and takes tens of milliseconds if the form has a phone number. */
enum status phone_in_make(struct phone_in *call, const struct env *env,
                          const struct contact_cost *cost, const char *seed,
                          struct jot *out) MUST_CHECK;

#endif
