#include "service/staff_api/rider.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/request_sql.h"
#include "core/store/body.h"
#include "core/store/open_envelope.h"
#include "core/store/query.h"
#include "core/store/retired.h"
#include "features/riders/card.h"
#include "features/riders/confirmation.h"
#include "lib/db/db.h"

struct report {
    char programme[CONTENT_ID_SIZE], what[CONTENT_ID_SIZE];
    int64_t turn; /* when something happened to it last */
    instant at;
    struct request_status status;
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

/* The card that asks, and the other keys of its phone number. */
struct asker {
    const struct hub_keys *keys;
    const char *card;
    struct holder holder;
    bool is_confirmed;
};

static bool may_list(const struct asker *asker, const void *card)
{
    bool is_own = memcmp(asker->card, card, HASH_SIZE) == 0;
    for (size_t i = 0; asker->is_confirmed && i < asker->holder.n; i++) {
        is_own = is_own || memcmp(asker->holder.keys[i], card, HASH_SIZE) == 0;
    }
    return is_own;
}

/* A request with a phone number names its card inside the envelope (intent_add_card). */
static bool names_listed_card(struct store *store, const struct asker *asker, int64_t op)
{
    json_t *person = envelope_open(store, asker->keys, op, NULL);
    const char *card = row_text(person, "card");
    bool is_listed = strlen(card) == HASH_SIZE && may_list(asker, card);
    json_decref(person);
    return is_listed;
}

static void gather(struct store *store, const struct asker *asker,
                   const unsigned char key[HASH_SIZE], struct told *told)
{
    bool is_phone = !card_is_key(key);
    if (!is_phone && !may_list(asker, key)) {
        return;
    }
    struct query *query = db_query(
        store_db(store),
        "SELECT r.kind, min(e.op), coalesce((SELECT max(v.turn) FROM ticket_event v"
        "  WHERE v.ticket = r.ticket), max(o.turn)),"
        " (" REQUEST_IS_IN_HAND " OR " REQUEST_IS_COMPLETED ")"
        "  AND EXISTS (SELECT 1 FROM sighting s WHERE s.op = r.op),"
        " min(o.judged_at), coalesce((SELECT s.what FROM sighting s WHERE s.op = r.op), ''),"
        " " REQUEST_STATUS_COLUMNS
        " FROM envelope e JOIN op o ON o.n = e.op JOIN request r ON r.ticket = o.ticket"
        " WHERE e.contact = ?1 AND o.kind IN('file','join') AND o.code = 'accepted' GROUP BY r.op",
        "b", key, (size_t)HASH_SIZE);
    while (query_next(query)) {
        if (is_phone && !names_listed_card(store, asker, query_int(query, 1))) {
            continue;
        }
        struct report report = {.turn = query_int(query, 2),
                                .at = query_int(query, 4),
                                .status = request_status_read(store, query, 6)};
        told->accepted += query_int(query, 3);
        if (!retired_is_discreet(store, true, query_text(query, 0))) {
            (void)str_copy(report.programme, sizeof report.programme, query_text(query, 0));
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
    request_status_put(&report->status, out);
}

void rider_put_reports(struct store *store, const struct hub_keys *keys, const char *card,
                       instant now, struct buf *out)
{
    struct told told = {0};
    struct asker asker = {.keys = keys, .card = card};
    if (strlen(card) != HASH_SIZE || card_find(store, card, now) != CARD_IN_FORCE) {
        buf_puts(out, "{}");
        return;
    }
    card_find_holder(store, (const unsigned char *)card, &asker.holder);
    asker.is_confirmed = card_is_confirmed(store, (const unsigned char *)card);
    for (size_t i = 0; i < asker.holder.n; i++) {
        gather(store, &asker, asker.holder.keys[i], &told);
    }
    buf_printf(out, "{\"confirmed\":%s", asker.is_confirmed ? "true" : "false");
    if (told.n > 0) {
        buf_putc(out, ',');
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
