#include "core/store/records/filing.h"

#include <jansson.h>

#include "core/store/internal.h"
#include "core/store/records/query.h"

void filing_add_posting(struct store *store, json_t *part)
{
    json_t *pair = json_object_get(json_object_get(part, "shown"), QUERY_SHOWN_POSTING);
    if (pair == NULL) {
        return;
    }
    struct query *row = db_query(store->db, "SELECT said FROM posting WHERE id = ?1", "s",
                                 row_text(part, "posting"));
    json_t *said = query_next(row) ? json_loads(query_text(row, 0), 0, NULL) : NULL;
    query_end(row);
    if (said != NULL) {
        json_array_set_new(pair, 1, json_string(row_text(json_object_get(said, "words"), "zh")));
    }
    json_decref(said);
}
