#include "features/contacts/rename.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/booking_sql.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/advice.h"
#include "features/booking/collect.h"
#include "features/booking/party.h"

constexpr int NAMES_SIZE = 4096;

/* ---- the rule ---- */

bool rename_is_for_children(struct store *store, const char *ticket)
{
    SCOPED_ARENA arena = {};
    struct query *query =
        db_query(store->db, "SELECT programme FROM booking WHERE op IN " SLIP_OPS_SQL " LIMIT 1",
                 "s", ticket);
    const char *programme = arena_strdup(&arena, query_next(query) ? query_text(query, 0) : "");
    query_end(query);
    const struct series *series = retired_find_bookable(store, programme, &arena);
    return series != nullptr && series->is_collected;
}

bool rename_may_correct_phone(struct store *store, const char *ticket, const char *kiosk,
                              instant now)
{
    return db_int(store->db, 0,
                  "SELECT 1 FROM booking b JOIN op o ON o.n = b.op JOIN envelope e ON e.op = b.op"
                  " WHERE b.op IN " SLIP_OPS_SQL " AND " BOOKING_IS_CURRENT
                  " AND e.contact IS NOT NULL AND b.created_at >= ?3"
                  " AND ?2 = CASE WHEN o.body ->> 'via' = 'phone' THEN '' ELSE b.kiosk END LIMIT 1",
                  "ssi", ticket, kiosk != nullptr ? kiosk : "", now - RENAME_VISIT_S) != 0 &&
           !rename_is_for_children(store, ticket);
}

static enum reason check_phone(struct application *a, bool is_by_phone)
{
    if (a->envelope == nullptr || !a->envelope->has_contact) {
        return REASON_BAD_BODY;
    }
    return rename_may_correct_phone(a->store, a->body.ticket, is_by_phone ? nullptr : a->op->kiosk,
                                    a->judged_at)
               ? advice_check_contact(a, a->envelope->contact)
               : REASON_NOT_ALLOWED_NOW;
}

static enum reason find_objection(struct application *a)
{
    const char *who = row_text(a->body.json, "who");
    int64_t names = row_int(a->body.json, "names");
    bool is_holder = str_equal(who, RENAME_HOLDER);
    if (a->context->proof != PROOF_GENUINE) {
        return REASON_NOT_PROVEN;
    }
    bool is_by_phone = str_equal(row_text(a->body.json, "via"), "phone");
    if (str_equal(who, RENAME_PHONE)) {
        return check_phone(a, is_by_phone);
    }
    if (!is_holder && (!str_equal(who, RENAME_CHILDREN) || names < 1 || names > PARTY_BOOKED_MAX)) {
        return REASON_BAD_BODY;
    }
    /* The holder of a booking for children is the adult who collects them, and cannot be replaced
     * from a phone. */
    if (rename_is_for_children(a->store, a->body.ticket) ? is_holder && is_by_phone : !is_holder) {
        return REASON_NO_RIGHT;
    }
    return collect_check_holder(a);
}

void rename_decide(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? find_objection(a) : REASON_NONE);
}

/* ---- writing the names ---- */

static bool has_name(const char *names, const char *name, size_t len)
{
    while (*names != '\0') {
        const char *one = names;
        if (party_split_name(one, &names) == len && memcmp(one, name, len) == 0) {
            return true;
        }
    }
    return false;
}

/* Appends those of `names` that are neither in `others` nor in `out` yet. */
static void add_missing(const char *names, const char *others, char out[NAMES_SIZE])
{
    while (*names != '\0') {
        const char *name = names;
        size_t len = party_split_name(name, &names);
        if (!has_name(others, name, len) && !has_name(out, name, len) &&
            strlen(out) + len + sizeof "\xe3\x80\x81" <= NAMES_SIZE) {
            party_append_name(out, NAMES_SIZE, name, len);
        }
    }
}

/* Orders the corrected names so that an unchanged name keeps its position and a new name takes the
 * position of a removed one. Check-ins refer to children by position (party.h). */
static void arrange(const char *stored, const char *given, char out[NAMES_SIZE])
{
    char fresh[NAMES_SIZE] = "";
    SCOPED_WIPE(fresh);
    const char *next = fresh;
    add_missing(given, stored, fresh);
    while (*stored != '\0') {
        const char *name = stored;
        size_t len = party_split_name(name, &stored);
        if (!has_name(given, name, len)) {
            name = next;
            len = party_split_name(name, &next);
        }
        party_append_name(out, NAMES_SIZE, name, len);
    }
    add_missing(next, "", out);
}

static void merge_children(struct store *store, const struct hub_keys *keys, const char *ticket,
                           const char *given, json_t *person)
{
    char children[NAMES_SIZE] = "", former[NAMES_SIZE] = "";
    SCOPED_WIPE(children);
    SCOPED_WIPE(former);
    SCOPED_ARENA arena = {};
    struct named_row replaced[NAMED_MAX];
    add_missing(row_text(person, RENAME_FORMER), given, former);
    add_missing(row_text(person, "children"), given, former);
    size_t n = collect_list_replaced(store, ticket, &arena, replaced);
    for (size_t i = 0; i < n; i++) {
        json_auto_t *child = envelope_open_box(keys, replaced[i].box, replaced[i].box_len);
        add_missing(row_text(child, "name"), given, former);
    }
    arrange(row_text(person, "children"), given, children);
    json_object_set_new(person, "children", json_string(children));
    if (former[0] != '\0') {
        json_object_set_new(person, RENAME_FORMER, json_string(former));
    } else {
        json_object_del(person, RENAME_FORMER);
    }
}

void rename_merge(struct store *store, const struct hub_keys *keys, const json_t *body,
                  const json_t *given, json_t *person)
{
    bool is_holder = str_equal(row_text(body, "who"), RENAME_HOLDER);
    if (str_equal(row_text(body, "who"), RENAME_PHONE) && row_text(given, "phone")[0] != '\0') {
        json_object_set(person, "phone", json_object_get(given, "phone"));
    } else if (!is_holder && row_text(given, "children")[0] != '\0') {
        merge_children(store, keys, row_text(body, "ticket"), row_text(given, "children"), person);
    } else if (is_holder && row_text(given, "name")[0] != '\0') {
        json_object_set(person, "name", json_object_get(given, "name"));
        /* "address" is the form of address, such as Mr or Ms, and the old one may not suit the new
         * name. */
        json_object_del(person, "address");
        if (row_text(given, "address")[0] != '\0') {
            json_object_set(person, "address", json_object_get(given, "address"));
        }
    }
}
