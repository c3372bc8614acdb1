#include "core/store/records/request_status.h"

#include "core/store/internal.h"
#include "core/store/records/retired.h"

#define FLAGS(X)                                                                                   \
    X(is_referred)                                                                                 \
    X(has_system)                                                                                  \
    X(is_following)                                                                                \
    X(is_unrated) X(is_joined) X(is_claim_over) X(is_confirmation_noted) X(is_assigned) X(has_gift)

struct request_status request_status_read(struct store *store, struct query *row, int first)
{
    enum { STATE, PASSED, OWNER, KIND, IS_REFERRED, RATING, IS_WORK, SIGHTINGS, CLAIMS };
    enum { IS_CONFIRMATION_NOTED = CLAIMS + 1, IS_RATING_NOTED, IS_ASSIGNED, ROLE, HAS_GIFT };
    struct arena arena = {};
    const struct request_kind *kind =
        retired_find_request(store, query_text(row, first + KIND), &arena);
    enum request_role role = request_role_of(query_text(row, first + ROLE));
    struct request_status status = {
        .role = role,
        .has_gift = query_int(row, first + HAS_GIFT) != 0,
        .state = request_state_of(query_text(row, first + STATE)),
        .passed = passed_of(query_text(row, first + PASSED)),
        .is_referred = query_int(row, first + IS_REFERRED) != 0,
        .is_rated = !query_is_null(row, first + RATING),
        .is_following = query_int(row, first + IS_WORK) == 0,
        .is_unrated = wording_of(store_catalogue_locked(store), kind)->is_unrated ||
                      role != REQUEST_ROLE_RESIDENT,
        .is_assigned = query_int(row, first + IS_ASSIGNED) != 0,
        .is_claim_over = query_int(row, first + CLAIMS) != 0,
        .is_joined = query_int(row, first + SIGHTINGS) > 1};
    arena_fini(&arena);
    int64_t confirmer = status.state == REQUEST_CONFIRMED
                            ? query_int(row, first + IS_CONFIRMATION_NOTED)
                            : SOURCE_RESIDENT;
    int64_t rater = query_int(row, first + IS_RATING_NOTED);
    status.is_confirmation_noted = confirmer == SOURCE_STAFF;
    status.is_confirmed_by_reprint = confirmer == SOURCE_REPRINT;
    status.is_rated_by_reprint = status.is_rated && rater == SOURCE_REPRINT;
    if (rater == SOURCE_STAFF) {
        status.noted_rating = (int32_t)query_int(row, first + RATING);
        status.is_rated = false;
    }
    if (request_is_open(status.state) && status.passed != PASSED_FINISHED &&
        passed_measure_system(query_text(row, first + OWNER)) > 0) {
        status.has_system = true;
        status.passed = request_is_in_hand(status.state) ? PASSED_ACCEPTED : PASSED_ON;
    }
    return status;
}

void request_status_put(const struct request_status *status, struct buf *out)
{
    put_text(out, "state", request_state_word(status->state));
    if (status->passed != PASSED_NO) {
        put_text(out, "passed", passed_word(status->passed));
    }
    if (status->role != REQUEST_ROLE_RESIDENT) {
        put_text(out, "role", request_role_word(status->role));
    }
    if (status->noted_rating != 0) {
        put_int(out, "noted_rating", status->noted_rating);
    }
#define PUT(flag) buf_puts(out, status->flag ? ",\"" #flag "\":1" : "");
    FLAGS(PUT)
}

struct request_status request_status_parse(const struct json_t *object)
{
    int32_t noted = (int32_t)row_int(object, "noted_rating");
#define PARSE(flag) .flag = row_int(object, #flag) != 0,
    return (struct request_status){.state = request_state_of(row_text(object, "state")),
                                   .passed = passed_of(row_text(object, "passed")),
                                   .role = request_role_of(row_text(object, "role")),
                                   .is_rated = row_int(object, "rating") != 0 && noted == 0,
                                   .noted_rating = noted,
                                   FLAGS(PARSE)};
}
