/* Makes a request's title and location from the answers with which it was filed. */
#ifndef SERVICE_STAFF_API_REQUESTS_FILED_ANSWERS_H
#define SERVICE_STAFF_API_REQUESTS_FILED_ANSWERS_H

#include <jansson.h>

#include "features/requests/answers.h"
#include "service/staff_api/requests/request_summary.h"

/* The form answers of one request. The encrypted ones (`personal`) are decrypted only when the
 * request's summary first needs one of them. */
struct filed_answers {
    const struct request_reader *reader;
    const char *ticket;
    int64_t op;
    struct answer_reader words;
    json_t *open, *personal;
    bool may_decrypt, is_corrected;
    /* Whether the typed words of a location are left out, because they may give a home's flat
     * number. */
    bool hides_door;
};

/* Returns all the text that the visitor typed into the form, with one answer on each line. */
const char *filed_answers_join_typed(struct filed_answers *answers,
                                     const struct request_kind *form);
/* Returns a short title for the request, made of its first choice and the start of the visitor's
 * own words. */
const char *filed_answers_say_title(struct filed_answers *answers, const struct request_kind *kind,
                                    const struct request_kind *form, instant filed_at);
/* Returns the request's location for a list. Of a home, only the building is named. Other places
 * are given in full, as far as the reader may see them. */
const char *filed_answers_say_place(struct filed_answers *answers, const struct field *field,
                                    bool has_box, struct request_summary *out);

#endif
