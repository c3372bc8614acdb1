#include "service/staff_api/rider.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/store/body.h"
#include "core/store/query.h"
#include "features/riders/card.h"
#include "lib/sqlite/db.h"

/* Of what content has lost nobody knows whether it was confidential. */
static bool may_tell(struct store *store, const char *programme)
{
    const struct request_kind *kind = catalogue_find_request(store_catalogue(store), programme);
    return kind != NULL && !kind->is_confidential;
}

struct told {
    char programme[CONTENT_ID_SIZE], state[24];
    int64_t turn; /* when something happened to it last */
    int64_t accepted;
};

static void gather(struct store *store, const unsigned char key[HASH_SIZE], struct told *told)
{
    struct query *query = db_query(
        store_db(store),
        "SELECT r.kind, r.state, coalesce((SELECT max(v.turn) FROM ticket_event v"
        "  WHERE v.ticket = r.ticket), max(o.turn)),"
        " r.state IN('taken','working','done','confirmed')"
        "  AND EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op)"
        " FROM envelope e JOIN op o ON o.n = e.op JOIN request r ON r.ticket = o.ticket"
        " WHERE e.contact = ?1 AND o.kind IN('file','join') AND o.code = 'accepted' GROUP BY r.op",
        "b", key, (size_t)HASH_SIZE);
    while (query_next(query)) {
        told->accepted += query_int(query, 3);
        if (query_int(query, 2) > told->turn && may_tell(store, query_text(query, 0))) {
            (void)str_copy(told->programme, sizeof told->programme, query_text(query, 0));
            (void)str_copy(told->state, sizeof told->state, query_text(query, 1));
            told->turn = query_int(query, 2);
        }
    }
    query_end(query);
}

void rider_put_last(struct store *store, const char *card, struct buf *out)
{
    struct told told = {0};
    struct holder holder = {0};
    if (strlen(card) == HASH_SIZE &&
        db_int(store_db(store), 0, "SELECT 1 FROM card WHERE id = ?1 AND ended_at IS NULL", "s",
               card) != 0) {
        card_find_holder(store, (const unsigned char *)card, &holder);
    }
    for (size_t i = 0; i < holder.n; i++) {
        gather(store, holder.keys[i], &told);
    }
    buf_puts(out, "{");
    if (told.programme[0] != '\0') {
        buf_puts(out, "\"title\":");
        query_title_json(store, told.programme, true, out);
        put_text(out, "programme", told.programme);
        put_text(out, "state", told.state);
        put_int(out, "accepted", told.accepted);
    }
    buf_puts(out, "}");
}
