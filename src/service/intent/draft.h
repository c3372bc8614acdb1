/* What a visitor has entered and not sent yet. Plain bytes in one place, so that ending a visit is
 * one wipe. Nothing here is ever stored. */
#ifndef SERVICE_INTENT_DRAFT_H
#define SERVICE_INTENT_DRAFT_H

#include <stdbool.h>
#include <stdint.h>

#include "core/content/catalogue/catalogue.h"
#include "core/domain/calendar.h"
#include "core/domain/op.h"
#include "core/domain/phone.h"
#include "core/domain/text_limits.h"
#include "core/store/records/filing.h"
#include "features/consent/answers.h"
#include "features/consent/form.h"
#include "features/riders/sighting.h"
#include "features/wall/answered.h"

enum {
    DRAFT_ANSWERS_MAX = 16,
    DRAFT_TEXT_SIZE = 4 * MESSAGE_CHARACTERS + 1,
    DRAFT_NAME_SIZE = PERSON_NAME_SIZE,
    DRAFT_CHILDREN_MAX = 50, /* the largest party_max */
    DRAFT_CHILDREN_SIZE = DRAFT_CHILDREN_MAX * (DRAFT_NAME_SIZE + 3),
    DRAFT_PHONE_DIGITS = PHONE_DIGITS,
    DRAFT_ROOM_SIZE = 8,
    DRAFT_DOOR_DIGITS = 5,
    DRAFT_HALFDAYS_MAX = 64,
    DRAFT_OPTIONS_MAX = 64,
};

enum draft_kind {
    DRAFT_NONE,
    DRAFT_BOOKING,
    DRAFT_REQUEST,
    DRAFT_LOAN,
    DRAFT_NAMING,
    DRAFT_CARD,
    DRAFT_ADDITION /* Its ref is the ticket. */
};

enum place_way { PLACE_WAY_NONE, PLACE_WAY_HOME, PLACE_WAY_STREET, PLACE_WAY_PLAN };

/* A place as it was tapped, from the large to the small. */
struct draft_place {
    enum place_way way;
    char estate[CONTENT_ID_SIZE];
    int32_t building, unit; /* 0: not chosen yet */
    char room[DRAFT_ROOM_SIZE];
    bool has_no_unit;  /* The visitor has skipped the entrance. */
    bool is_house;     /* the building has one door */
    bool is_crossings; /* STREET: it is looked for among the crossings of all roads */
    char road[CONTENT_ID_SIZE];
    char landmark[CONTENT_ID_SIZE];
    char station[KIOSK_ID_SIZE], point[CONTENT_ID_SIZE]; /* on that station's plan */
    char side[8]; /* of the road: east, west, north, south, middle; "": not said */
    /* It is in no list: these words, or the answer's note, say what the taps above do not. Words
     * may hold anything, so such an answer is sealed whatever its class. */
    bool is_in_words;
    char words[4 * PLACE_WORDS_CHARACTERS + 1];
};

/* Whether it says as much as the scope asks for; a spoken note aside. */
bool place_is_complete(const struct draft_place *place, enum place_scope scope);
/* Whether the station has estates or roads to choose from. Otherwise a place is given in words. */
bool place_has_lists(const struct catalogue *catalogue, const char *station,
                     enum place_scope scope);

/* Of the plan; NULL: the place is on none. */
const struct plan_point *place_point(const struct draft_place *place,
                                     const struct catalogue *catalogue);
/* As the spot of a sighting, and back; false: the spot is none of these. */
void place_to_spot(const struct draft_place *place, char out[SPOT_SIZE]);
bool place_from_spot(const char *spot, struct draft_place *out);
/* The same, or so near that one thing may be reported at both: the next landmark along a road, the
 * next building, an eighth of the plan away. */
bool place_is_near(const struct draft_place *a, const struct draft_place *b,
                   const struct catalogue *catalogue);
/* A spot on a road, tapped: it says nothing of where anybody lives, and may be said aloud. */
bool place_is_public(const struct draft_place *place);

/* The answer to one field; which member counts is the field's kind. */
struct draft_answer {
    uint64_t chosen; /* CHOICE, CHOICES: bit i is option i; HALFDAYS: bit 2 * day + afternoon */
    uint8_t details[DRAFT_OPTIONS_MAX]; /* of each chosen option: which one, from 1; 0: none */
    bool is_settled;                    /* by the way to the form: it is not asked */
    bool has_number;
    int32_t number; /* NUMBER */
    day_number day; /* DATE; 0: none */
    char text[DRAFT_TEXT_SIZE];
    int32_t note_s; /* instead of words, a spoken note that long; 0: none (note.h) */
    struct draft_place place;
};

/* Whether it answers the question, be it within its limits or not. */
bool draft_answer_is_given(const struct draft_answer *answer, const struct field *field);
/* Whether a given answer has as many options, as high a number and as short a text as is allowed.
 */
bool draft_answer_keeps_limits(const struct draft_answer *answer, const struct field *field);

/* A question as the visitor was asked it; ids are hashed. Content may change meanwhile, and nothing
 * of the old one holds then. */
struct draft_question {
    uint64_t id;            /* 0: there is none */
    uint64_t terms;         /* what an answer to it must not outlive */
    enum field_class class; /* the strictest that it had since the form was opened */
    uint64_t options[DRAFT_OPTIONS_MAX];
};

enum phone_choice { PHONE_CHOICE_OPEN, PHONE_CHOICE_GIVEN, PHONE_CHOICE_NONE, PHONE_CHOICE_CARD };

/* How word gets to them. OWN: by their phone, or, where they leave none, they look themselves.
 * FAMILY: the phone is a relative's. NEIGHBOUR: the head of their building tells them; no phone.
 * TEXT: their own phone, but they cannot hear. All but OWN are sealed as "notify": "family", "text"
 * or "neighbour", that one with "home". */
enum notify_way { NOTIFY_OWN, NOTIFY_FAMILY, NOTIFY_NEIGHBOUR, NOTIFY_TEXT };
enum { DRAFT_HOME_SIZE = 400 };

struct draft_contact {
    char phone[PHONE_SIZE]; /* as typed */
    enum notify_way way;
    char home[DRAFT_HOME_SIZE]; /* NEIGHBOUR: where they live, in words for staff */
    char name[DRAFT_NAME_SIZE]; /* surname or, where a kind asks for it, the full name */
    int address;                /* index of the form of address, -1: none (draft_set_address) */
    uint64_t addressed;         /* its words, hashed */
    enum phone_choice choice;
    int card_name;  /* the enum card_part that serves as the name, or 0 */
    bool is_shared; /* Another visitor has booked the session with this phone. */
    bool has_agreed;
};

struct draft {
    enum draft_kind kind;
    char ref[CONTENT_ID_SIZE]; /* session, request kind, thing to borrow, or whom they name */
    /* ---- REQUEST, BOOKING: the form that the answers are to ---- */
    uint64_t questions; /* draft_questions */
    struct draft_question asked[DRAFT_ANSWERS_MAX];
    int32_t erase_days;    /* as they were told */
    int resume;            /* 1 + the field that the form goes on with; 0: where it stands */
    bool has_declined;     /* to answer what is personal, which is not asked then */
    bool allows_sensitive; /* She has agreed on the consent page, for which no card stands in. */
    struct answered_posting posting;
    struct draft_service { /* that led to the form (service/intent/by_service.h); id "": none */
        char id[CONTENT_ID_SIZE], settles[2 * CONTENT_ID_SIZE];
        char name[FILING_NAME_SIZE], cost[FILING_COST_SIZE]; /* in Chinese */
    } service;
    struct consent_answers readers;
    /* ---- BOOKING ---- */
    int32_t seats;
    struct booking_extras extras;
    /* One name for each place, where children are signed in and out. */
    char children[DRAFT_CHILDREN_MAX][DRAFT_NAME_SIZE];
    bool is_holders;      /* a sharer's booking is for the holder of the card in use */
    bool has_chosen_turn; /* Otherwise extras.turn_at follows the earliest free one. */
    bool was_open;        /* the visitor has read that there is room for them */
    bool has_shrunk;      /* places or hours that they had chosen are gone */
    bool shrank_offline;  /* They went with the network, and to no other booking. */
    uint64_t advised;     /* phone number and session that the hub was asked about, hashed */
    /* ---- NAMING, where it corrects a name: the booking's programme ---- */
    char renamed_in[CONTENT_ID_SIZE];
    /* ---- */
    struct draft_answer answers[DRAFT_ANSWERS_MAX];
    struct draft_answer addition; /* free words beside the answers, or for a filed request */
    struct draft_contact contact;
    /* What the hub will fill in (service/intent/by_card.h). */
    struct draft_card {
        bool is_used, has_children;
        size_t door; /* 1 + that field; 0: none */
    } card;
    struct draft_place home; /* as it is tapped, until it stands in contact.home */
};

void draft_begin(struct draft *draft, enum draft_kind kind, const char *ref);
void draft_begin_request(struct draft *draft, const struct request_kind *kind);
/* Begins the correction of the holder's name or of so many children's (features/contacts/rename.h).
 * The name of a single child is typed like the holder's, into `contact`. */
void draft_begin_renaming(struct draft *draft, const char *who, const char *programme,
                          int32_t children);
bool draft_is_renaming(const struct draft *draft);
/* Whether it asks for several children's names, each on a page of its own. */
bool draft_renames_several(const struct draft *draft);
void draft_wipe(struct draft *draft);
/* Returns the form of the request or of the booked event, or NULL if there is none. */
const struct request_kind *draft_find_form(const struct draft *draft,
                                           const struct catalogue *catalogue);
/* Tells forms apart that ask something else, or in another order. */
uint64_t draft_questions(const struct request_kind *kind);
/* Notes in the draft what is asked. */
void draft_note_questions(struct draft *draft, const struct request_kind *kind);
/* The form asks otherwise by now: answers go along by the ids of questions and options, and what
 * does not fit is forgotten. Returns the first field that has to be asked, -1: none. */
int draft_renew(struct draft *draft, const struct request_kind *kind,
                const struct catalogue *catalogue);
/* Half-days are counted from today, which is another day now, so many later: they stay the days
 * that were chosen. Returns a field that has none left, -1: none. */
int draft_turn_day(struct draft *draft, const struct request_kind *kind, int32_t days);
/* Sr, Mrs …: chosen from the catalogue's list, and found again in another one's. */
void draft_set_address(struct draft *draft, const struct catalogue *catalogue, int index);
void draft_renew_address(struct draft *draft, const struct catalogue *catalogue);

/* Answers FIELD.OPTION, so that it is not asked; what was settled before is forgotten. */
void draft_settle(struct draft *draft, const struct request_kind *kind, const char *answer);
/* Whether the question counts, by the answers before it. One that does not has no answer. */
bool draft_applies(const struct draft *draft, const struct request_kind *kind, size_t field);
/* It counts, and is required and has no answer, or has one beyond its limits. A number starts at
 * its least, so it is never missing. */
bool draft_is_missing(const struct draft *draft, const struct request_kind *kind, size_t field);
/* Whether an answer is there that is sealed, and so needs a consent. */
bool draft_has_sealed(const struct draft *draft, const struct request_kind *kind);
bool draft_has_addition(const struct draft *draft);
/* Returns whether the visitor has given a phone number, herself or by her card. */
bool draft_has_phone(const struct draft *draft);
/* NULL: none is chosen of this option. */
const struct option *draft_detail(const struct draft_answer *answer, const struct field *field,
                                  size_t option);
/* Whether anything was answered, if only in part. */
bool draft_has_begun(const struct draft_answer *answer);
/* Whether the answer is sealed: it is personal, or was when it was asked, or is a place in words.
 */
bool draft_is_sealed(const struct draft *draft, const struct request_kind *kind, size_t field);
/* Whether the field has what it needs. */
bool draft_is_answered(const struct draft *draft, const struct request_kind *kind, size_t field);
/* Whether something is entered that says who or where the visitor is, or what they would not tell
 * everybody: a name, a whole phone number, a place, words of their own. */
bool draft_is_personal(const struct draft *draft, const struct catalogue *catalogue);
/* Whether a spoken note is held, be it for a question that counts no more. */
bool draft_has_note(const struct draft *draft);
/* Whether one of the answers that are sent is a spoken note; kind may be NULL. */
bool draft_sends_note(const struct draft *draft, const struct request_kind *kind);
/* What was seen where, of a kind that can be joined; false: it is another, or one of both
 * is not answered. */
struct draft_sighting {
    const struct option *what;
    const struct draft_place *place;
};
bool draft_sighting(const struct draft *draft, const struct request_kind *kind,
                    struct draft_sighting *out);
/* Answers where it was seen; nothing if the kind asks that no more. */
void draft_set_place(struct draft *draft, const struct catalogue *catalogue,
                     const struct draft_place *place);
/* The grid the request belongs to: the kind's, else the place's, else "". */
const char *draft_grid(const struct draft *draft, const struct request_kind *kind,
                       const struct catalogue *catalogue);
const struct urgency *draft_urgency(const struct draft *draft, const struct request_kind *kind);
/* When the request would be due if it were filed now. */
instant draft_due(const struct draft *draft, const struct request_kind *kind,
                  const struct catalogue *catalogue, const struct station *station, instant now);
/* The first chosen option among so many questions from `first` on that tells what has to be done at
 * once; false: none. */
struct draft_warning {
    const struct field *field;
    const struct option *option;
};
bool draft_warning(const struct draft *draft, const struct request_kind *kind, size_t first,
                   size_t fields, struct draft_warning *out);
/* Whether it is for a request or series that is confidential. */
bool draft_is_confidential(const struct draft *draft, const struct catalogue *catalogue);
/* Whether it books places for children who are signed in and out, and so needs their names. */
bool draft_is_for_children(const struct draft *draft, const struct catalogue *catalogue);
/* How many names that takes. */
size_t draft_count_children(const struct draft *draft);
bool draft_child_has_name(const struct draft *draft, size_t child);
/* Whether an earlier child has the same name. */
bool draft_child_is_repeated(const struct draft *draft, size_t child);
/* The first child whose name is missing or repeated; -1: there is none. */
int draft_find_unnamed_child(const struct draft *draft);
/* The names as one text. The caller wipes it. */
void draft_join_children(const struct draft *draft, char out[DRAFT_CHILDREN_SIZE]);
/* What the draft's series or request kind asks of the visitor; never NULL. */
const struct contact_policy *draft_asks(const struct draft *draft,
                                        const struct catalogue *catalogue);
/* The facts for its consent. */
struct consent_facts draft_describe_consent(const struct draft *draft,
                                            const struct catalogue *catalogue,
                                            const struct outsiders *outsiders);
/* The outside readers to ask about. There are none if nothing personal would be sent. */
struct outside_readers draft_list_readers(const struct draft *draft,
                                          const struct catalogue *catalogue,
                                          const struct outsiders *outsiders);
/* Of any kind (core/domain/phone.h). */
bool draft_phone_is_whole(const char *phone);
/* Whether there is a contact step at all. */
bool contact_is_asked(const struct contact_policy *policy);
bool draft_name_is_complete(const struct draft_contact *contact,
                            const struct contact_policy *policy);
/* Whether the contact step has what the policy asks for, the consent included. */
/* They ask for a text message and have typed a landline. */
bool draft_cannot_be_texted(const struct draft_contact *contact);
bool draft_contact_is_complete(const struct draft_contact *contact,
                               const struct contact_policy *policy);

#endif
