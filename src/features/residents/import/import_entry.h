/* A person of an imported file or of the register, and the tests by which two such entries are the
 * same person. Private to this folder. */
#ifndef FEATURES_RESIDENTS_IMPORT_IMPORT_ENTRY_H
#define FEATURES_RESIDENTS_IMPORT_IMPORT_ENTRY_H

#include "features/residents/details.h"
#include "features/residents/import/sheet.h"
#include "features/residents/lookup.h"
#include "features/residents/people.h"

/* A person, either from the imported file or from the register of residents. */
struct import_entry {
    const struct estate *estate;
    int32_t building;
    struct person_details details;
    const char *household; /* the id of the person's household, or NULL if not known yet */
    /* for a person from the file: the last row that lists the person */
    const struct sheet_row *row;
    int name_column;
    const char *doubt;
    /* the person's checksum (left_out.h), if staff left them out of an earlier import; else NULL */
    const char *left_out;
    const struct person *person; /* set only for a person from the register */
    uint64_t name_hash;
    bool is_unsure;             /* Several other entries match this person equally well. */
    bool has_duplicates;        /* The equally good matches are registered at one address. */
    struct import_entry *match; /* this person's entry on the other side (file or register) */
    const struct import_entry
        *twin; /* an earlier row of the sheet with the same name and address */
};

uint64_t entry_make_building_key(const struct estate *estate, int32_t building);
uint64_t entry_make_namesake_key(const struct import_entry *one);
uint64_t entry_make_room_key(const struct import_entry *one, const char *room);
/* Adds the person to the lookup by name and building, by name and birth date, and by name and
 * phone. */
void entry_add_identity(struct lookup *lookup, struct import_entry *one);
void entry_add_details(struct import *import, struct person_details *to,
                       const struct person_details *more);

/* An empty value agrees with any other. */
bool entry_values_agree(const char *a, const char *b);
/* Returns whether two birth dates are compatible. Either may lack the day, or be empty. */
bool entry_births_agree(const struct import_entry *a, const struct import_entry *b);
bool entry_shares_building(const struct import_entry *a, const struct import_entry *b);
/* These two return whether both entries have the same name and the same address; the second also
 * compares the birth dates. */
bool entry_is_at_door(const struct import_entry *a, const struct import_entry *b);
bool entry_is_alike_at_door(const struct import_entry *a, const struct import_entry *b);
/* Returns whether the names agree, and so does the date of birth or the phone number, whatever the
 * addresses are. */
bool entry_has_moved(const struct import_entry *a, const struct import_entry *b);

/* The number of tests for whether two entries are the same person. The most reliable has the rank
 * 0. Only the last, entry_has_moved, looks beyond the building. */
constexpr size_t ENTRY_LIKENESSES = 6;
/* Returns the person in `among` who passes the test of this rank and best matches `one`. People who
 * are already matched or come from the same worksheet are skipped. Returns NULL if there is none,
 * or if two match equally well, which also sets `one->is_unsure`. */
struct import_entry *entry_find_like(struct import_entry *one, const struct lookup *among,
                                     size_t rank);

#endif
