/* Everything that the hub holds about one person, as records that a manager can copy or erase.
 *
 * Records are found from the envelopes, so a new feature is covered without being listed here. An
 * envelope begins a record if it has the person's contact key, or has no key and holds their
 * "phone" or "name". It belongs to a record if its op names that record as "ticket", "person",
 * "ref" or "op", or if its typed texts do (core/store/envelopes/typed.h). Hub only. */
#ifndef FEATURES_DATA_RIGHTS_RECORDS_H
#define FEATURES_DATA_RIGHTS_RECORDS_H

#include "core/crypto/personal.h"
#include "core/pages/ledger.h"
#include "features/data_rights/devices.h"
#include "features/data_rights/fate.h"

/* Exactly one member is not "". */
struct rights_subject {
    const char *person; /* a resident's id */
    const char *phone;  /* as it is dialled */
    const char *ticket, *name;
};
/* Reads a phone number or a ticket number, and takes anything else for a name. */
struct rights_subject rights_subject_parse(const char *typed, struct arena *arena);

enum rights_whose { WHOSE_THEIRS, WHOSE_UNSURE, WHOSE_OTHERS };

/* Texts are in the call's arena, and "" where there is none. */
struct rights_record {
    int64_t op;     /* the row of the op that began it; 0 for a draft */
    const char *id; /* 32 hexadecimal digits; a resident's is their own */
    /* "resident", "request", "booking", "loan", "draft", or the kind of its op. "former" is an
     * entry for the register that was refused. */
    const char *kind;
    const char *ticket, *title;
    const char *name, *salutation; /* as given in the record */
    const char *author, *form;     /* of a draft */
    instant at;
    enum rights_whose whose;
    enum rights_fate fate;
    bool is_confidential; /* also if it only shares a confidential kind's title */
    bool is_posted;       /* Staff made a public posting of it. */
    bool is_chosen;       /* At first, only what is surely theirs and not confidential is. */
    int64_t *envelopes;   /* the rows of their ops, ascending */
    size_t envelopes_len;
    struct rights_device *devices; /* of a resident */
    size_t devices_len;
    /* private */
    const char *station; /* that holds it, if the member does not work there */
    bool is_by_phone, is_relayed;
};

struct rights_resident {
    const char *id, *name;
    bool is_as_contact; /* The number is that of their emergency contact. */
};

struct rights_found {
    const char *name, *phone;      /* of the person, as far as they are known */
    struct rights_record *records; /* the resident first, then the newest first */
    size_t n;
    bool is_shared; /* Somebody else may use the phone number. */
    /* Other residents with this number or name, at the member's stations. */
    struct rights_resident *residents;
    size_t residents_len;
    /* The names of other stations that hold records, apart from confidential ones. */
    const char *elsewhere;
};

/* The caller has checked that the call's member manages the call's station. It reads the ops of all
 * envelopes that are kept. Unless it returns OK, records may be missing. */
enum status rights_find(struct ledger_call *call, const struct contact_cost *cost,
                        const struct rights_subject *subject, struct rights_found *out) MUST_CHECK;
/* Whether the record that the op in this row began has typed texts that are not erased. Those of
 * earlier releases have no envelope. */
bool rights_has_texts(struct store *store, int64_t op);
/* "Request · Home repair". */
const char *rights_record_label(struct ledger_call *call, const struct rights_record *record);

#endif
