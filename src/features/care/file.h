/* The care file of somebody of the register. It is over when it is closed, or when they
 * have moved away or died. Only the hub changes files; terminals hear of it.
 *
 * Ops, each with `by` and `person`, of the steward or of who has RIGHT_CARE in the grid:
 *   care_open               who makes it is the steward; also of a file that was closed
 *   care_close              ends all kinds of care, and the agreement
 *   care_look               the record that somebody read it
 *   care_assess  carried    true or false. Envelope: {ability: ID, needs: [ID…]}
 *   care_sign               the agreement was signed
 *   care_steward to
 *   care_begin   care [consent]   a kind of care, and one of care_consents
 *   care_begin   care caller      only says who calls on days off (task.h)
 *   care_stop    care       with it its consent is withdrawn
 *
 * During an alert, a file cannot be closed, and its calls and its curtain cannot be stopped. */
#ifndef FEATURES_CARE_FILE_H
#define FEATURES_CARE_FILE_H

#include "core/domain/calendar.h"
#include "core/domain/member.h"
#include "core/store/mechanism.h"
#include "features/care/content.h"
#include "features/residents/people.h"

/* The kind of the care_event whose `ref` is that caller. */
#define CARE_EVENT_CALLER "care_caller"

enum { CARE_CONSENT_SIZE = 12, CARE_CONSENTS = 4 };
/* Who may agree. */
extern const char *const care_consents[CARE_CONSENTS];

struct care_file {
    struct person person;
    char steward[CONTENT_ID_SIZE]; /* "": nobody, or somebody who is no longer in post */
    bool is_carried, is_over;
    int64_t sealed; /* hub: the op whose envelope has needs and ability; 0: none */
    instant opened_at, signed_at, closed_at;
};

/* False: they never had one; out->person is there if they are known, else zeroed. */
bool care_file_find(struct store *store, const char *person, struct care_file *out);

struct care_files {
    struct care_file *all; /* by estate, building and number */
    size_t n;
};
/* Those that are over, or the others. */
struct care_files care_files_of(struct store *store, const char *station, bool is_over,
                                struct arena *arena);

bool care_works_at(const struct member *member, const char *station);
bool care_may(const struct member *member, const struct care_file *file);
bool care_may_be_steward(const struct member *member, const char *station);

/* ---- for the mechanism ---- */

/* Of the file that the op's body names; why the op cannot be, whoever signed it. */
enum reason care_file_named(struct application *a, struct care_file *out);
/* Whether who signed the op may; the hub's operator does. */
bool care_right_holds(struct application *a, const struct care_file *file);
void care_event_add(struct application *a, const char *person, enum op_kind kind, const char *ref);

void care_file_judge(struct application *a);
void care_file_effect(struct application *a);
void care_file_heard(struct application *a);
void care_file_put(struct store *store, const char *person);
void care_file_merge(struct store *store, const char *person, const char *text,
                     const struct json_t *body);
void care_erase_findings(struct application *a);
/* merge.c: two entries of the register become one (features/residents/merged.h). */
void care_merge_vet(struct application *a);
void care_merge_follow(struct application *a);
extern const struct charge_row care_charges;

#endif
