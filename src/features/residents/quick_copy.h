/* Opening 60,000 envelopes takes seconds, so the hub keeps a second, symmetrically encrypted copy
 * of each resident's details, and erases it with the envelope. A resident who has no copy yet is
 * read from the envelope.
 *
 * Three short keyed hashes, the marks, stay for QUICK_COPY_MARK_DAYS after a resident who moved
 * away or died was erased. An import recognises such a person in an old table by them. They are too
 * short to give back a name. An old table may still have her name from before a correction or a
 * merge, so the marks of her former entries stay as long as her own.
 *
 * Each entry also has a mark of each value, by which an import tells an outdated cell from a new
 * one. Those go when the resident is erased. */
#ifndef FEATURES_RESIDENTS_QUICK_COPY_H
#define FEATURES_RESIDENTS_QUICK_COPY_H

#include "core/crypto/copy_key.h"
#include "features/residents/details.h"
#include "features/residents/lookup.h"
#include "features/residents/people.h"

enum { QUICK_COPY_MARK_DAYS = 3 * 365 };
#define QUICK_COPY_DUE "resident_marks"

struct due_row;

struct person_marks {
    uint32_t home;  /* a 16-bit hash of the name and the building */
    uint32_t birth; /* a hash of the name and the date of birth; 0 if that is unknown */
    uint32_t phone; /* a 16-bit hash of the name and the phone number; 0 if that is unknown */
};
/* Returns the marks (short keyed hashes) by which an import recognises a person. They are made from
 * the name's normal form; releases before 0.7 used the name as typed. */
struct person_marks quick_copy_make_marks(const struct copy_key *key, const char *estate,
                                          int32_t building, const struct person_details *details,
                                          bool is_as_typed);
bool quick_copy_find_marks(struct store *store, int64_t op, struct person_marks *out);

/* The indexes of a register entry's values: first those of enum detail, and then these. */
enum { ENTRY_BUILDING = DETAILS, ENTRY_UNIT, ENTRY_ROOM, ENTRY_VALUES };
struct value_marks {
    bool are_known; /* False for entries of releases up to 0.9, which kept no hashes of values. */
    uint16_t of[ENTRY_VALUES];
};
struct value_marks quick_copy_mark_values(const struct copy_key *key, const char *estate,
                                          int32_t building, const struct person_details *details);

struct former_marks {
    struct person_marks marks;
    struct value_marks values;
    const char *estate;
    int32_t building;
    bool is_first; /* The hashes are those of the first version of the resident's entry. */
    bool is_imported;
};
/* Returns the hashes of all former versions of register entries, each under the hash_part of its
 * resident's id. The latest comes first. */
struct lookup quick_copy_index_former(struct store *store, struct arena *arena);

/* Reads the details of many residents. */
struct quick_reader {
    struct store *store;
    const struct hub_keys *keys; /* NULL if nothing can be decrypted */
    struct copy_key key;
};
void quick_reader_init(struct quick_reader *reader, struct store *store,
                       const struct hub_keys *keys);
void quick_reader_fini(struct quick_reader *reader);
/* Reads the resident's details from this op, with texts in the arena. Returns false if the op's
 * envelope is erased. */
bool quick_reader_open(const struct quick_reader *reader, int64_t op, struct arena *arena,
                       struct person_details *out);
/* Like quick_reader_open, for a caller that has selected resident_copy.box itself. `box` may be
 * NULL. */
bool quick_reader_open_box(const struct quick_reader *reader, int64_t op, const unsigned char *box,
                           size_t len, struct arena *arena, struct person_details *out);

/* Stores a copy of the resident's current details, encrypted with `key`, which is faster to read
 * than the envelope. */
void quick_copy_put(struct store *store, const struct copy_key *key, const struct person *person,
                    const struct person_details *details);
/* Makes a few of the missing fast-to-decrypt copies of residents' details, within the caller's
 * transaction. Returns whether more may be missing. */
bool quick_copy_catch_up(struct store *store, const struct hub_keys *keys);

/* The feature's `heard` hook, which erases the copy of a resident's details when their envelope is
 * erased, and the timed job that deletes the hashes of former details. */
void quick_copy_hear(struct application *a);
void quick_copy_forget_marks(struct store *store, const struct due_row *due, instant now);

#endif
