#include "features/posters/poster.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/content/catalogue/discreet.h"
#include "core/i18n/msg/forms.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

/* ---- reading ---- */

#define POSTER_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(POSTER_COLUMN_ID, "id")                                                                  \
    NEXT(POSTER_COLUMN_STATION, "station")                                                         \
    NEXT(POSTER_COLUMN_SPOT, "spot")                                                               \
    NEXT(POSTER_COLUMN_MADE_AT, "made_at")                                                         \
    NEXT(POSTER_COLUMN_REVOKED_AT, "revoked_at")
enum { COLUMNS_NUMBERED(POSTER_COLUMNS) };

#define SELECT_POSTERS "SELECT " COLUMNS_SQL(POSTER_COLUMNS) " FROM poster"

static bool read_next(struct query *query, struct poster *out)
{
    if (!query_next(query)) {
        return false;
    }
    *out = (struct poster){.made_at = query_int(query, POSTER_COLUMN_MADE_AT),
                           .revoked_at = query_int(query, POSTER_COLUMN_REVOKED_AT)};
    (void)str_copy(out->id, sizeof out->id, query_text(query, POSTER_COLUMN_ID));
    (void)str_copy(out->station, sizeof out->station, query_text(query, POSTER_COLUMN_STATION));
    (void)str_copy(out->spot, sizeof out->spot, query_text(query, POSTER_COLUMN_SPOT));
    return true;
}

static bool read_one(struct query *query, struct poster *out)
{
    bool is_found = read_next(query, out);
    query_end(query);
    return is_found;
}

bool poster_find(struct store *store, const char *id, struct poster *out)
{
    return read_one(db_query(store->db, SELECT_POSTERS " WHERE id = ?1", "s", id), out);
}

bool poster_find_at(struct store *store, const char *station, const char *spot, struct poster *out)
{
    return read_one(db_query(store->db,
                             SELECT_POSTERS " WHERE station = ?1 AND revoked_at = 0 AND spot = ?2",
                             "ss", station, spot),
                    out);
}

bool poster_was_ever_made(struct store *store, const char *station)
{
    return db_int(store->db, 0, "SELECT 1 FROM poster WHERE station = ?1 AND spot = '' LIMIT 1",
                  "s", station) != 0;
}

size_t poster_list(struct store *store, const char *station, struct arena *arena,
                   struct poster **out)
{
    size_t n = 0;
    size_t room = (size_t)db_int(
        store->db, 0, "SELECT count(*) FROM poster WHERE station = ?1 AND revoked_at = 0", "s",
        station);
    *out = arena_array(arena, room, sizeof **out);
    struct query *query =
        db_query(store->db, SELECT_POSTERS " WHERE station = ?1 AND revoked_at = 0 ORDER BY spot",
                 "s", station);
    while (n < room && read_next(query, &(*out)[n])) {
        n++;
    }
    query_end(query);
    return n;
}

/* ---- content ---- */

const char *poster_name_place(const struct catalogue *catalogue, const char *station,
                              const char *spot, enum lang lang, struct arena *arena)
{
    const struct station *own = catalogue_find_station(catalogue, station);
    const char *first = strchr(spot, '/'), *last = strrchr(spot, '/');
    if (own == nullptr || first == last) {
        return own != nullptr && spot[0] == '\0' ? text_in(own->name, lang) : nullptr;
    }
    const char *id = arena_strndup(arena, first + 1, (size_t)(last - first - 1));
    const struct road *road =
        str_starts(spot, "road/") ? catalogue_find_road(catalogue, id) : nullptr;
    const struct landmark *landmark =
        road != nullptr ? road_find_landmark(road, last + 1) : nullptr;
    if (landmark != nullptr && catalogue_is_for(road->station, station)) {
        return text_fmt(arena, lang, MSG_PLACE_NEAR, text_in(road->name, lang),
                        text_in(landmark->name, lang));
    }
    const struct estate *estate =
        str_starts(spot, "estate/") ? catalogue_find_estate(catalogue, id) : nullptr;
    int64_t building = 0;
    if (estate != nullptr && catalogue_is_for(estate->station, station) &&
        str_to_int(last + 1, 1, INT16_MAX, &building) &&
        building_find_run(estate, building) != nullptr) {
        return building_address(estate, building, BUILDING_USUAL, lang, arena);
    }
    return nullptr;
}

bool poster_accepts(const struct request_kind *kind, const char *station)
{
    return kind->is_by_phone && kind->visitors != 0 && request_is_offered(kind, station);
}

bool poster_is_too_private(const struct catalogue *catalogue, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        if (field->class == FIELD_CLASS_PERSONAL &&
            (field->kind == FIELD_CHOICE || field->kind == FIELD_CHOICES)) {
            return true;
        }
    }
    return request_is_discreet(catalogue, kind);
}

bool poster_offers(const struct catalogue *catalogue, const struct request_kind *kind,
                   const char *station)
{
    return poster_accepts(kind, station) && !poster_is_too_private(catalogue, kind);
}

bool poster_is_report(const struct request_kind *kind)
{
    return kind->is_joinable || kind->is_on_the_way || kind->is_for_amenities;
}

bool poster_offers_any(const struct catalogue *catalogue, const char *station)
{
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        if (poster_offers(catalogue, &catalogue->requests[i], station)) {
            return true;
        }
    }
    return false;
}

/* ---- the ops ---- */

bool poster_may_manage(const struct member *member, const char *station)
{
    struct right_matter matter = {.is_of_station = catalogue_is_for(member->station, station)};
    return member_may(member->role, RIGHT_EDIT, &matter);
}

static bool has_right(struct application *a, const char *station)
{
    struct member member;
    return a->context->member == nullptr ||
           (right_signer(a, &member) && poster_may_manage(&member, station));
}

static enum reason object_to_add(struct application *a)
{
    struct poster poster, other;
    if (!take_text(a->body.json, "station", poster.station, sizeof poster.station) ||
        !take_text(a->body.json, "spot", poster.spot, sizeof poster.spot)) {
        return REASON_BAD_BODY;
    }
    if (!has_right(a, poster.station)) {
        return REASON_NO_RIGHT;
    }
    SCOPED_ARENA arena = {};
    bool is_known = poster_name_place(store_catalogue(a->store), poster.station, poster.spot,
                                      LANG_ZH, &arena) != nullptr;
    return is_known && !poster_find_at(a->store, poster.station, poster.spot, &other)
               ? REASON_NONE
               : REASON_NOT_ALLOWED_NOW;
}

static void decide_add(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? object_to_add(a) : REASON_NONE);
}

static void apply_add(struct application *a)
{
    char id[POSTER_ID_SIZE];
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
    if (is_hub(a->store)) {
        db_run(a->store->db,
               "INSERT INTO poster(id, station, spot, made_at, revoked_at)"
               " VALUES(?1, ?2, ?3, ?4, 0)",
               "sssi", id, row_text(a->body.json, "station"), row_text(a->body.json, "spot"),
               a->judged_at);
    }
}

static enum reason object_to_revoke(struct application *a)
{
    struct poster poster;
    if (!poster_find(a->store, row_text(a->body.json, "op"), &poster)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (!has_right(a, poster.station)) {
        return REASON_NO_RIGHT;
    }
    return poster.revoked_at != 0 ? REASON_NOT_ALLOWED_NOW : REASON_NONE;
}

static void decide_revoke(struct application *a)
{
    verdict_set_by_hub(a, is_hub(a->store) ? object_to_revoke(a) : REASON_NONE);
}

static void apply_revoke(struct application *a)
{
    db_run(a->store->db, "UPDATE poster SET revoked_at = ?2 WHERE id = ?1", "si",
           row_text(a->body.json, "op"), a->judged_at);
}

static const struct op_row ops[] = {
    {OP_POSTER_ADD, BY_STAFF, "station by", decide_add, apply_add},
    {OP_POSTER_REVOKE, BY_STAFF, "op by", decide_revoke, apply_revoke},
    {0},
};
static const struct derived_row derived[] = {{"poster", "id, station, spot, made_at, revoked_at"},
                                             {0}};
const struct mechanism mechanism_posters = {
    .ops = ops, .derived = derived, .ledger = &poster_ledger};
