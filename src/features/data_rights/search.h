/* The state of one search for a person's records. Private to this folder. */
#ifndef FEATURES_DATA_RIGHTS_SEARCH_H
#define FEATURES_DATA_RIGHTS_SEARCH_H

#include "features/data_rights/records.h"
#include "features/residents/merged.h"

struct rights_search {
    struct ledger_call *call;
    const struct rights_subject *subject;
    struct rights_found *found;
    const char *sex, *household; /* of the resident, or "" */
    struct buf records;          /* of struct rights_record */
    /* The index of the record that each id or ticket belongs to. */
    struct json_t *owners;
    struct former_entries former; /* of the resident, before merges */
};

static inline size_t rights_count(const struct rights_search *search)
{
    return search->records.len / sizeof(struct rights_record);
}

/* Valid until the next record is added. */
static inline struct rights_record *rights_at(const struct rights_search *search, size_t i)
{
    return (struct rights_record *)(void *)search->records.data + i;
}

/* records.c: adds a record whose other texts are empty. */
struct rights_record *rights_add(struct rights_search *search, const char *kind, const char *id);
/* … adds the record that the op in this row began. `id` is NULL for the op's own. */
struct rights_record *rights_add_op(struct rights_search *search, int64_t op, const char *id);
/* … lets whatever names this id or ticket belong to a record. */
void rights_own(struct rights_search *search, const char *key, size_t record);

/* … whether the text has the resident's id, or that of a duplicate which was merged into it. */
bool rights_names_resident(const struct rights_search *search, const char *text);

/* envelopes.c: `relative` is the number of the resident's emergency contact, or "". */
enum status rights_find_envelopes(struct rights_search *search, const struct contact_cost *cost,
                                  const char *relative) MUST_CHECK;
/* drafts.c */
void rights_find_drafts(struct rights_search *search);

#endif
