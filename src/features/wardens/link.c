#include "features/wardens/link.h"

#include <jansson.h>

#include "base/str.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "core/store/vault.h"

/* ---- reading ---- */

enum {
    AT_ID,
    AT_STATION,
    AT_NAME,
    AT_IS_ACTIVE,
    AT_HAS_LEFT,
    AT_LINKED,
    AT_CARD_STATION,
    AT_NOTES,
    AT_ESTATE,
    AT_BUILDING
};

static struct warden_link read_link(struct query *row, struct arena *arena)
{
    json_auto_t *notes = json_loads(query_text(row, AT_NOTES), 0, nullptr);
    struct warden_link link = {
        .account = {.role = MEMBER_WARDEN, .is_active = query_int(row, AT_IS_ACTIVE) != 0},
        .has_left = query_int(row, AT_HAS_LEFT) > 0,
        .card = notes != nullptr ? arena_strdup(arena, query_text(row, AT_LINKED)) : "",
        .card_station = arena_strdup(arena, query_text(row, AT_CARD_STATION)),
        .card_post = arena_strdup(arena, row_text(notes, "post")),
        .card_estate = arena_strdup(arena, row_text(notes, "estate")),
        .card_building = (int32_t)row_int(notes, "building"),
        .estate = arena_strdup(arena, query_text(row, AT_ESTATE)),
        .building = (int32_t)query_int(row, AT_BUILDING)};
    (void)str_copy(link.account.id, sizeof link.account.id, query_text(row, AT_ID));
    (void)str_copy(link.account.station, sizeof link.account.station, query_text(row, AT_STATION));
    (void)str_copy(link.account.name, sizeof link.account.name, query_text(row, AT_NAME));
    link.is_answered = link.has_left || str_equal(link.card_station, link.account.station) ||
                       (query_int(row, AT_HAS_LEFT) == 0 && query_text(row, AT_LINKED)[0] == '\0');
    return link;
}

struct warden_links warden_list_links(struct store *store, struct arena *arena)
{
    size_t n = 0, most = member_list_wardens(store, "", nullptr, 0);
    struct warden_link *all = arena_array(arena, most + 1, sizeof *all);
    struct query *row =
        db_query(store->db,
                 "SELECT m.id, m.station, m.name, m.is_active, coalesce(l.has_left, -1),"
                 " coalesce(l.card, ''), coalesce(c.station, ''), coalesce(c.notes, ''),"
                 " coalesce(w.estate, ''), coalesce(w.building, 0) FROM member m"
                 " LEFT JOIN warden_card l ON l.member = m.id"
                 " LEFT JOIN roster_card c ON c.id = l.card AND c.pending = 0 AND c.ended_at = 0"
                 " LEFT JOIN warden w ON w.member = m.id"
                 " WHERE m.role = 'warden' ORDER BY m.name, m.id",
                 "");
    while (n < most && query_next(row)) {
        all[n++] = read_link(row, arena);
    }
    query_end(row);
    return (struct warden_links){all, n};
}

const struct warden_link *warden_find_by_card(struct warden_links links, const char *card)
{
    for (size_t i = 0; card[0] != '\0' && i < links.n; i++) {
        if (str_equal(links.all[i].card, card)) {
            return &links.all[i];
        }
    }
    return nullptr;
}

bool warden_is_in_post(const struct warden_link *link, const char *station)
{
    return link->account.is_active && !link->has_left && str_equal(link->account.station, station);
}

/* ---- judging ---- */

static const char *word(const struct application *a, const char *name)
{
    return row_text(a->body.json, name);
}

static bool find_at_station(const struct application *a, const char *id, struct member *out)
{
    return member_find_any(a->store, id, out) && out->role == MEMBER_WARDEN && out->is_active &&
           str_equal(out->station, a->body.station);
}

static enum reason judge_link(struct application *a)
{
    struct member warden;
    const char *card = word(a, "card");
    if (!find_at_station(a, a->body.member, &warden)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (card[0] == '\0') {
        return REASON_NONE;
    }
    if (json_object_get(a->body.json, "left") != nullptr) {
        return REASON_BAD_BODY;
    }
    return db_int(a->store->db, 0,
                  "SELECT 1 FROM roster_card WHERE id = ?1 AND station = ?2 AND ended_at = 0"
                  " AND notes ->> 'post' IS NOT NULL",
                  "ss", card, a->body.station) != 0
               ? REASON_NONE
               : REASON_NOT_ON_ROSTER;
}

static bool has_room(const struct warden_charge *charge, const struct warden_charge *given,
                     const char *person)
{
    if (person[0] != '\0') {
        return charge->elders_len < WARDEN_ELDERS_MAX ||
               warden_find_elder(charge, person) != nullptr;
    }
    return charge->estate == nullptr || (str_equal(charge->estate->id, given->estate->id) &&
                                         charge->building == given->building);
}

static enum reason judge_pass(struct application *a)
{
    struct member from = {.role = MEMBER_WARDEN}, to;
    struct warden_charge given, charge;
    const char *person = word(a, "person");
    (void)str_copy(from.id, sizeof from.id, a->body.member);
    (void)str_copy(from.station, sizeof from.station, a->body.station);
    warden_find_kept(a->store, &from, &given);
    if (person[0] != '\0' ? warden_find_elder(&given, person) == nullptr
                          : given.estate == nullptr) {
        return REASON_NOT_ALLOWED_NOW;
    }
    if (a->body.to[0] == '\0') {
        return REASON_NONE;
    }
    if (!find_at_station(a, a->body.to, &to) || str_equal(to.id, from.id) ||
        warden_has_left(a->store, to.id)) {
        return REASON_NOT_ALLOWED_NOW;
    }
    warden_find_charge(a->store, &to, &charge);
    return has_room(&charge, &given, person) ? REASON_NONE : REASON_NOT_ALLOWED_NOW;
}

/* Decides the verdict of an op that links a warden (building rep) to a roster entry. A kiosk has no
 * data on wardens, so it checks only the signer's right. */
static void judge(struct application *a)
{
    struct member by;
    bool may =
        a->context->member == nullptr || (right_signer(a, &by) && admin_may(&by, a->body.station));
    enum reason reason = REASON_NONE;
    if (!may) {
        reason = REASON_NO_RIGHT;
    } else if (is_hub(a->store)) {
        reason = a->kind == OP_WARDEN_LINK ? judge_link(a) : judge_pass(a);
    }
    verdict_set_by_hub(a, reason);
}

/* ---- effects ---- */

static void write_link(struct db *db, const char *member, const char *card, bool has_left)
{
    db_run(db,
           "INSERT INTO warden_card(member, card, has_left) VALUES(?1, ?2, ?3) ON CONFLICT(member)"
           " DO UPDATE SET card = excluded.card, has_left = excluded.has_left",
           "ssi", member, card, (int64_t)has_left);
}

/* Links a roster entry (card) to a warden's account. An entry belongs to one account, so its link
 * to any other account is deleted, and managers are asked again which entry that account has. */
static void link_effect(struct application *a)
{
    if (is_hub(a->store)) {
        db_run(a->store->db, "DELETE FROM warden_card WHERE card = ?1 AND card <> ''", "s",
               word(a, "card"));
        write_link(a->store->db, a->body.member, word(a, "card"),
                   json_is_true(json_object_get(a->body.json, "left")));
    }
}

static void pass_effect(struct application *a)
{
    struct db *db = a->store->db;
    const char *from = a->body.member, *to = a->body.to, *person = word(a, "person");
    if (!is_hub(a->store)) {
        return;
    }
    if (person[0] != '\0') {
        if (to[0] != '\0') {
            db_run(db,
                   "INSERT INTO warden_elder(member, person) VALUES(?1, ?2) ON CONFLICT DO NOTHING",
                   "ss", to, person);
        }
        db_run(db, "DELETE FROM warden_elder WHERE member = ?1 AND person = ?2", "ss", from,
               person);
        return;
    }
    if (to[0] != '\0') {
        db_run(db, "DELETE FROM warden WHERE member = ?1", "s", to);
        db_run(db, "UPDATE warden SET member = ?2 WHERE member = ?1", "ss", from, to);
    }
    db_run(db, "DELETE FROM warden WHERE member = ?1", "s", from);
}

/* ---- reacting to other features' ops ---- */

/* Refuses an op that ends a roster entry (card) if the warden account that the op names belongs to
 * another entry or station. Community workers may end entries, and must not affect unrelated
 * accounts that way. */
static void vet(struct application *a)
{
    struct member warden;
    if (a->kind != OP_ROSTER_END || !is_hub(a->store) || word(a, "warden")[0] == '\0') {
        return;
    }
    if (!find_at_station(a, word(a, "warden"), &warden) ||
        db_int(a->store->db, 0,
               "SELECT 1 FROM warden_card l JOIN roster_card c ON c.id = l.card WHERE l.member = ?1"
               " AND l.card <> ?2 AND c.station = ?3 AND c.ended_at = 0",
               "sss", warden.id, word(a, "person"), a->body.station) != 0) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    }
}

static void attend(struct application *a)
{
    struct db *db = a->store->db;
    if (a->kind == OP_ROSTER_END) {
        /* Mark the warden as having left only if the account is still at this station. A warden who
         * has moved keeps the post at the new station. */
        db_run(db,
               "UPDATE warden_card SET has_left = 1 WHERE card = ?1 AND EXISTS (SELECT 1"
               " FROM member m WHERE m.id = warden_card.member AND m.station = ?2)",
               "ss", word(a, "person"), a->body.station);
        if (word(a, "warden")[0] != '\0') {
            write_link(db, word(a, "warden"), word(a, "person"), true);
        }
    } else if (a->kind == OP_WARDEN_ASSIGN || a->kind == OP_MEMBER_END) {
        db_run(db, "DELETE FROM warden_card WHERE member = ?1 AND has_left = 1", "s",
               a->body.member);
    }
}

static const struct op_row ops[] = {
    {OP_WARDEN_LINK, BY_STAFF | RIGHT_ALWAYS, "station by member", judge, link_effect},
    {OP_WARDEN_PASS, BY_STAFF | RIGHT_ALWAYS, "station by member", judge, pass_effect},
    {0},
};
static const struct derived_row derived[] = {{"warden_card", "member, card, has_left"}, {0}};
static const enum op_kind vault_ops[] = {OP_WARDEN_PASS, OP_KIND_COUNT};
static const struct vault_table vault_tables[] = {{0}};
static const struct vault_part vault = {vault_ops, vault_tables, nullptr};
const struct mechanism mechanism_warden_links = {
    .ops = ops, .derived = derived, .vault = &vault, .vet = vet, .attend = attend};
