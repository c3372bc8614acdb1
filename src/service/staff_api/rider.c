#include "service/staff_api/rider.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/request_sql.h"
#include "core/store/body.h"
#include "core/store/query.h"
#include "core/store/retired.h"
#include "features/riders/card.h"
#include "lib/db/db.h"

struct report {
    char programme[CONTENT_ID_SIZE], what[CONTENT_ID_SIZE], state[24];
    int64_t turn; /* when something happened to it last */
    instant at;
    bool is_referred;
};

struct told {
    struct report reports[RIDER_REPORTS_MAX + 1]; /* by falling turn; the last place is scratch */
    size_t n;
    int64_t more, accepted;
};

static void insert(struct told *told, const struct report *report)
{
    size_t i = told->n;
    for (; i > 0 && told->reports[i - 1].turn < report->turn; i--) {
        told->reports[i] = told->reports[i - 1];
    }
    told->reports[i] = *report;
    if (told->n < RIDER_REPORTS_MAX) {
        told->n++;
    } else {
        told->more++;
    }
}

static void gather(struct store *store, const unsigned char key[HASH_SIZE], struct told *told)
{
    struct query *query = db_query(
        store_db(store),
        "SELECT r.kind, r.state, coalesce((SELECT max(v.turn) FROM ticket_event v"
        "  WHERE v.ticket = r.ticket), max(o.turn)),"
        " (" REQUEST_IS_IN_HAND " OR " REQUEST_IS_COMPLETED ")"
        "  AND EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op),"
        " min(o.judged_at), coalesce((SELECT s.what FROM sighting s WHERE s.op = r.op), ''),"
        " r.is_referred"
        " FROM envelope e JOIN op o ON o.n = e.op JOIN request r ON r.ticket = o.ticket"
        " WHERE e.contact = ?1 AND o.kind IN('file','join') AND o.code = 'accepted' GROUP BY r.op",
        "b", key, (size_t)HASH_SIZE);
    while (query_next(query)) {
        struct report report = {.turn = query_int(query, 2),
                                .at = query_int(query, 4),
                                .is_referred = query_int(query, 6) != 0};
        told->accepted += query_int(query, 3);
        if (!retired_is_discreet(store, true, query_text(query, 0))) {
            (void)str_copy(report.programme, sizeof report.programme, query_text(query, 0));
            (void)str_copy(report.state, sizeof report.state, query_text(query, 1));
            (void)str_copy(report.what, sizeof report.what, query_text(query, 5));
            insert(told, &report);
        }
    }
    query_end(query);
}

static void put_members(struct store *store, const struct report *report, struct buf *out)
{
    buf_puts(out, "\"title\":");
    query_title_json(store, report->programme, true, out);
    put_text(out, "programme", report->programme);
    put_text(out, "state", report->state);
    if (report->is_referred) {
        put_int(out, "is_referred", 1);
    }
}

void rider_put_reports(struct store *store, const char *card, struct buf *out)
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
    if (told.n > 0) {
        put_members(store, &told.reports[0], out);
        put_int(out, "accepted", told.accepted);
        put_int(out, "more", told.more);
        for (size_t i = 0; i < told.n; i++) {
            buf_puts(out, i == 0 ? ",\"reports\":[{" : ",{");
            put_members(store, &told.reports[i], out);
            put_text(out, "what", told.reports[i].what);
            put_int(out, "at", told.reports[i].at);
            buf_puts(out, "}");
        }
        buf_puts(out, "]");
    }
    buf_puts(out, "}");
}
