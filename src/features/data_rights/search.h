/* The state of one search for a person's records. Private to this folder. */
#ifndef FEATURES_DATA_RIGHTS_SEARCH_H
#define FEATURES_DATA_RIGHTS_SEARCH_H

#include "features/data_rights/records.h"
#include "features/residents/merged.h"

struct rights_search {
    struct ledger_call *call;
    const struct rights_subject *subject;
    struct rights_found *found;
    const char *sex, *household; /* of the resident searched for, or "" */
    struct buf records;          /* of struct rights_record */
    /* Maps each id or ticket number to the index, in `records`, of the record that it belongs
     * to. */
    struct json_t *owners;
    struct former_entries former; /* the resident's register entries from before merges */
};

static inline size_t rights_count(const struct rights_search *search)
{
    return search->records.len / sizeof(struct rights_record);
}

/* Returns the record at index `i`. The pointer is valid until the next record is added. */
static inline struct rights_record *rights_at(const struct rights_search *search, size_t i)
{
    return (struct rights_record *)(void *)search->records.data + i;
}

/* records.c: adds a record whose other texts are empty. */
struct rights_record *rights_add(struct rights_search *search, const char *kind, const char *id);
/* records.c: adds the record that the op in row `op` began. If `id` is NULL, the record gets the
 * op's id. */
struct rights_record *rights_add_op(struct rights_search *search, int64_t op, const char *id);
/* records.c: notes that every op which mentions `key`, an id or ticket number, belongs to the
 * record at index `record`. */
void rights_own(struct rights_search *search, const char *key, size_t record);

/* records.c: returns whether the text has the resident's id, or that of a duplicate which was
 * merged into the resident. */
bool rights_names_resident(const struct rights_search *search, const char *text);

/* envelopes.c: finds the person's envelopes. `relative` is the phone number of the resident's
 * emergency contact, or "". */
enum status rights_find_envelopes(struct rights_search *search, const struct contact_cost *cost,
                                  const char *relative) MUST_CHECK;
/* drafts.c: finds the unfinished web forms that mention the person. */
void rights_find_drafts(struct rights_search *search);

#endif
