/* Builds the copy of their records that a person can ask for. The copy shows every JSON member of
 * every encrypted envelope, labelled with the message `rights_field.MEMBER` if there is one, so a
 * new feature's data is never left out. */
#ifndef FEATURES_DATA_RIGHTS_COPY_H
#define FEATURES_DATA_RIGHTS_COPY_H

#include "features/data_rights/records.h"

struct rights_line {
    /* How a line of the copy is stored. MEDIUM_DRAFT is the draft transcript of a voice recording,
     * so a copy that omits the recording omits it too. */
    enum rights_medium { MEDIUM_TEXT, MEDIUM_JPEG, MEDIUM_OGG, MEDIUM_DRAFT } medium;
    const char *label;
    const char *text; /* A photo or a recording is in base64. */
};

/* Stores the record's lines in *out, allocated in the call's arena, and returns their number. */
size_t rights_copy_record(struct ledger_call *call, const struct rights_record *record,
                          struct rights_line **out);
/* Returns the heading that says who issues the copy, and when. */
const char *rights_copy_heading(struct ledger_call *call);

/* Appends the bodies of the `read` ops that log that a copy of the chosen records was made, each
 * followed by a NUL. No op names both a resident and a ticket, because that link would outlast an
 * erasure. */
void rights_put_readings(const struct ledger_call *call, const struct rights_found *found,
                         struct buf *out);
/* Writes the `read` ops from rights_put_readings. Call it inside a batch of the hub's writer
 * thread. */
enum status rights_record_readings(struct store *store, const struct buf *readings) MUST_CHECK;

#endif
