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

/* The person to search for. Exactly one field is not "". */
struct rights_subject {
    const char *person; /* a resident's id */
    const char *phone;  /* a phone number, normalised by phone_dial */
    const char *ticket, *name;
};
/* Parses the search text as a phone number or a ticket number, or failing that as a name. */
struct rights_subject rights_subject_parse(const char *typed, struct arena *arena);

enum rights_whose { WHOSE_THEIRS, WHOSE_UNSURE, WHOSE_OTHERS };

/* One record that the search found. Its strings are allocated in the arena of the ledger_call, and
 * are "" if absent. */
struct rights_record {
    int64_t op;     /* the row of the op that began the record; 0 for a draft */
    const char *id; /* 32 hexadecimal digits; for a resident's record, the resident's id */
    /* "resident", "request", "booking", "loan", "draft", or the kind of its op. "former" is an
     * entry for the register that was refused. */
    const char *kind;
    const char *ticket, *title;
    const char *name, *salutation; /* as given in the record */
    const char *author, *form;     /* set only for a draft */
    instant at;
    enum rights_whose whose;
    enum rights_fate fate;
    /* also true if the record's kind only shares its title with a confidential kind */
    bool is_confidential;
    bool is_posted; /* Staff have posted the record on a public board. */
    /* Whether the record is ticked in the list of results. Initially, only records that are surely
     * the person's and not confidential are. */
    bool is_chosen;
    int64_t *envelopes; /* the op rows of the record's envelopes, ascending */
    size_t envelopes_len;
    struct rights_device *devices; /* set only for a resident's record */
    size_t devices_len;
    /* The remaining fields are private to the search. */
    /* the station that holds the record, if the staff member does not work there */
    const char *station;
    bool is_by_phone, is_relayed;
};

struct rights_resident {
    const char *id, *name;
    /* The searched phone number is that of this resident's emergency contact. */
    bool is_as_contact;
};

struct rights_found {
    const char *name, *phone;      /* of the person, as far as they are known */
    struct rights_record *records; /* the resident first, then the newest first */
    size_t n;
    bool is_shared; /* Somebody else may use the phone number. */
    /* Other residents with the same phone number or name, at the stations where the searching staff
     * member works. */
    struct rights_resident *residents;
    size_t residents_len;
    /* The names of other stations that hold records, apart from confidential ones. */
    const char *elsewhere;
};

/* Finds the person's records, by reading the ops of all envelopes that are not erased. The caller
 * has checked that the call's member manages the call's station. Unless the result is OK, records
 * may be missing. */
enum status rights_find(struct ledger_call *call, const struct contact_cost *cost,
                        const struct rights_subject *subject, struct rights_found *out) MUST_CHECK;
/* Returns whether the record that was created by the op in row `op` has free texts that are not
 * erased. Free texts stored by earlier releases have no envelope. */
bool rights_has_texts(struct store *store, int64_t op);
/* Returns the record's label, such as "Request · Home repair". */
const char *rights_record_label(struct ledger_call *call, const struct rights_record *record);

#endif
