#include "features/wardens/warden.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "core/store/database/colleagues.h"
#include "core/store/internal.h"
#include "features/residents/merged.h"

/* ---- a warden's building and elders ---- */

static const struct estate *find_estate(struct store *store, const struct member *warden,
                                        const char *id, int64_t building)
{
    const struct catalogue *catalogue = store_catalogue(store);
    const struct estate *estate =
        catalogue != nullptr ? catalogue_find_estate(catalogue, id) : nullptr;
    for (size_t i = 0; estate != nullptr && i < estate->buildings_len; i++) {
        if (estate->buildings[i].first <= building && building <= estate->buildings[i].last) {
            return catalogue_is_for(estate->station, warden->station) ? estate : nullptr;
        }
    }
    return nullptr;
}

static bool find_open_file(struct store *store, const struct member *warden, const char *person,
                           struct care_file *out)
{
    return person != nullptr && care_file_find(store, person, out) && !out->is_over &&
           str_equal(out->person.station, warden->station);
}

void warden_find_kept(struct store *store, const struct member *warden, struct warden_charge *out)
{
    char estate[CONTENT_ID_SIZE] = "";
    *out = (struct warden_charge){.estate = nullptr};
    struct query *query = db_query(
        store->db, "SELECT estate, building FROM warden WHERE member = ?1", "s", warden->id);
    if (query_next(query)) {
        str_copy(estate, sizeof estate, query_text(query, 0));
        out->building = (int32_t)query_int(query, 1);
        query_end(query);
    }
    out->estate = find_estate(store, warden, estate, out->building);
    query = db_query(store->db,
                     "SELECT e.person FROM warden_elder e JOIN resident r ON r.id = e.person"
                     " WHERE e.member = ?1 ORDER BY r.estate, r.building, r.number, r.id",
                     "s", warden->id);
    while (out->elders_len < WARDEN_ELDERS_MAX && query_next(query)) {
        out->elders_len +=
            find_open_file(store, warden, query_text(query, 0), &out->elders[out->elders_len]);
    }
    query_end(query);
}

bool warden_has_left(struct store *store, const char *id)
{
    return db_int(store->db, 0, "SELECT has_left FROM warden_card WHERE member = ?1", "s", id) != 0;
}

void warden_find_charge(struct store *store, const struct member *warden, struct warden_charge *out)
{
    if (warden_has_left(store, warden->id)) {
        *out = (struct warden_charge){.estate = nullptr};
    } else {
        warden_find_kept(store, warden, out);
    }
}

const struct care_file *warden_find_elder(const struct warden_charge *charge, const char *person)
{
    for (size_t i = 0; i < charge->elders_len; i++) {
        if (str_equal(charge->elders[i].person.id, person)) {
            return &charge->elders[i];
        }
    }
    return nullptr;
}

/* ---- assigning ---- */

static bool is_good_charge(struct store *store, const struct member *warden, const json_t *wanted)
{
    struct care_file file;
    const json_t *people = json_object_get(wanted, "people");
    bool is_good = json_is_array(people) && json_array_size(people) <= WARDEN_ELDERS_MAX &&
                   find_estate(store, warden, row_text(wanted, "estate"),
                               row_int(wanted, "building")) != nullptr;
    for (size_t i = 0; is_good && i < json_array_size(people); i++) {
        is_good =
            find_open_file(store, warden, json_string_value(json_array_get(people, i)), &file);
    }
    return is_good;
}

static bool find_warden(struct store *store, const char *id, struct member *out)
{
    return id != nullptr && member_find_any(store, id, out) && out->role == MEMBER_WARDEN &&
           out->is_active;
}

enum status warden_assign(struct store *store, const struct member *by, const char *warden,
                          const char *wanted, enum admin_refusal *refusal)
{
    struct member account;
    struct buf body = {};
    json_auto_t *json = json_loads(wanted, 0, nullptr);
    if (!find_warden(store, warden, &account)) {
        *refusal = ADMIN_ENDED;
    } else if (!admin_may_now(store, by, account.station)) {
        *refusal = ADMIN_NO_RIGHT;
    } else if (!is_good_charge(store, &account, json)) {
        *refusal = ADMIN_WARDEN_CHARGE;
    } else {
        *refusal = ADMIN_ALLOWED;
    }
    if (*refusal != ADMIN_ALLOWED) {
        return db_status(store->db);
    }
    buf_append(&body, wanted, (size_t)(strrchr(wanted, '}') - wanted));
    put_text(&body, "member", warden);
    return admin_submit(store, by, OP_WARDEN_ASSIGN, &body);
}

static void assign_judge(struct application *a)
{
    struct member warden;
    bool is_good = find_warden(a->store, a->body.member, &warden) &&
                   is_good_charge(a->store, &warden, a->body.json);
    verdict_set_by_hub(a, is_good ? REASON_NONE : REASON_BAD_BODY);
}

static void clear_charge(struct application *a)
{
    db_run(a->store->db, "DELETE FROM warden WHERE member = ?1", "s", a->body.member);
    db_run(a->store->db, "DELETE FROM warden_elder WHERE member = ?1", "s", a->body.member);
}

static void assign_effect(struct application *a)
{
    const json_t *people = json_object_get(a->body.json, "people");
    clear_charge(a);
    db_run(a->store->db, "INSERT INTO warden(member, estate, building) VALUES(?1, ?2, ?3)", "ssi",
           a->body.member, row_text(a->body.json, "estate"), row_int(a->body.json, "building"));
    for (size_t i = 0; i < json_array_size(people); i++) {
        db_run(a->store->db,
               "INSERT INTO warden_elder(member, person) VALUES(?1, ?2) ON CONFLICT DO NOTHING",
               "ss", a->body.member, json_string_value(json_array_get(people, i)));
    }
}

static void follow_merge(struct db *db, const char *duplicate, const char *person)
{
    db_run(db,
           "INSERT INTO warden_elder(member, person) SELECT member, ?2 FROM warden_elder"
           " WHERE person = ?1 ON CONFLICT DO NOTHING",
           "ss", duplicate, person);
    db_run(db, "DELETE FROM warden_elder WHERE person = ?1", "s", duplicate);
    db_run(db, "UPDATE warden_report SET person = ?2 WHERE person = ?1", "ss", duplicate, person);
}

/* Updates the wardens' tables after another feature's op. Closing an account clears its
 * assignments, so that a reopened account starts empty. Merging two residents moves the duplicate's
 * rows, and erasing a resident removes the wardens' reports about that resident. */
static void attend(struct application *a)
{
    struct person erased;
    const char *duplicate = merged_find_duplicate(a);
    if (a->kind == OP_MEMBER_END) {
        clear_charge(a);
    } else if (duplicate != nullptr) {
        follow_merge(a->store->db, duplicate, row_text(a->body.json, "person"));
    } else if (people_find_erased(a, &erased)) {
        db_run(a->store->db, "DELETE FROM warden_elder WHERE person = ?1", "s", erased.id);
        db_run(a->store->db, "DELETE FROM warden_report WHERE person = ?1", "s", erased.id);
    }
}

/* ---- what a warden may do ---- */

static bool may_enter(const struct application *a)
{
    const json_t *body = a->body.json;
    int result = care_result_parse(row_text(body, "result"));
    /* A warden may enter only today's visits. One minute of slack allows for a form sent just
     * before midnight. */
    return care_way_parse(row_text(body, "way")) == CARE_BY_VISIT &&
           (result == CARE_SEEN || result == CARE_NO_ANSWER) &&
           row_int(body, "day") >= day_of_instant(a->judged_at - MINUTE_S);
}

static bool may_undo(const struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    hex_encode(a->body.op.bytes, OP_ID_SIZE, id);
    return db_int(
               a->store->db, 0,
               "SELECT 1 FROM care_entry WHERE id = ?1 AND member = ?2 AND result = 'seen' AND day = ?3",
               "ssi", id, a->context->member, (int64_t)day_of_instant(a->judged_at)) != 0;
}

/* Decides the op's verdict with the rule for ops of `kind`. The warden's right has been checked
 * already, so the rule runs without a signer, as if the hub's administrator had made the op. */
static void judge_as(struct application *a, enum op_kind kind)
{
    const struct apply_context *own = a->context;
    struct apply_context unsigned_context = *own;
    unsigned_context.member = nullptr;
    a->context = &unsigned_context;
    op_row_of(a->store, kind)->judge(a);
    a->context = own;
}

static void judge_report(struct application *a, const struct member *warden)
{
    const struct request_kind *jot =
        catalogue_find_jot(store_catalogue_locked(a->store), warden->station);
    const struct chain_head *at = head_find(a->store, a->body.kiosk);
    if (!a->op->has_envelope || a->body.ticket[0] != '\0' || jot == nullptr ||
        !str_equal(jot->id, a->body.request) || at == nullptr ||
        !str_equal(at->station, warden->station)) {
        verdict_set(a, VERDICT_REFUSED, REASON_BAD_BODY);
        return;
    }
    judge_as(a, OP_FILE);
    if (row_int(a->body.json, "soon") != 0 && a->verdict.due_at > a->judged_at + WARDEN_SOON_S) {
        a->verdict.due_at = a->judged_at + WARDEN_SOON_S;
    }
}

static void judge_warden(struct application *a)
{
    struct member warden;
    struct warden_charge charge;
    const char *person = row_text(a->body.json, "person");
    if (!find_warden(a->store, a->context->member, &warden)) {
        return;
    }
    warden_find_charge(a->store, &warden, &charge);
    bool is_own = warden_find_elder(&charge, person) != nullptr;
    if (is_own &&
        ((a->kind == OP_CARE_ENTER && may_enter(a)) || (a->kind == OP_CARE_UNDO && may_undo(a)))) {
        judge_as(a, a->kind);
    } else if (a->kind == OP_WARDEN_REPORT &&
               (person[0] != '\0' ? is_own : charge.estate != nullptr)) {
        judge_report(a, &warden);
    }
}

/* Refuses to transfer a request to an account that is not a colleague's. The transfer would
 * otherwise treat the name as an outside office. */
static void vet(struct application *a)
{
    if (a->kind == OP_TRANSFER && colleagues_is_outsider(a->store, a->body.to)) {
        verdict_set(a, VERDICT_REFUSED, REASON_NOT_ALLOWED_NOW);
    }
}

/* ---- reports ---- */

/* Refuses a warden's (building rep's) report. This rule runs only if no warden has signed the
 * op. */
static void refuse_report(struct application *a)
{
    verdict_set(a, VERDICT_REFUSED, REASON_NO_RIGHT);
}

/* Assigns the request to the community worker `steward`, or else to the first community worker of
 * the area `grid`. Without either, it stays unassigned for any staff member to take. */
static void pass_to_officer(struct application *a, const char *station, const char *grid,
                            const char *steward)
{
    SCOPED_ARENA arena = {};
    size_t n = member_list(a->store, station, nullptr, 0);
    struct member *staff = arena_array(&arena, n + 1, sizeof *staff);
    const char *owner = "";
    member_list(a->store, station, staff, n);
    for (const struct member *one = staff; one < staff + n; one++) {
        bool is_first =
            owner[0] == '\0' && one->role == MEMBER_OFFICER && member_has_grid(one, grid);
        if (care_may_be_steward(one, station) && (is_first || str_equal(one->id, steward))) {
            owner = one->id;
        }
    }
    db_run(a->store->db, "UPDATE request SET owner = ?2 WHERE op = ?1", "is", a->n, owner);
}

static void make_number(const struct application *a, char out[TICKET_SIZE])
{
    uint32_t random = 0;
    for (size_t i = 0; i < sizeof random; i++) {
        random = random << 8 | a->op->id.bytes[i];
    }
    do {
        number_make(NUMBER_OF_HUB, random++ & ((UINT32_C(1) << 30) - 1), out);
    } while (ticket_is_known(a->store, out));
}

static void report_effect(struct application *a)
{
    struct application filed = *a;
    struct member warden = {.id = ""};
    struct warden_charge charge;
    struct care_file file;
    const char *person = row_text(a->body.json, "person");
    (void)member_find_any(a->store, a->body.by, &warden);
    warden_find_charge(a->store, &warden, &charge);
    bool has_file = care_file_find(a->store, person, &file);
    const char *grid = "";
    if (has_file) {
        grid = file.person.grid;
    } else if (charge.estate != nullptr) {
        grid = charge.estate->grid;
    }
    filed.kind = OP_FILE;
    str_copy(filed.body.grid, sizeof filed.body.grid, grid);
    make_number(a, filed.body.ticket);
    ticket_add(a->store, a->op, OP_FILE, a->n, filed.body.ticket);
    op_row_of(a->store, OP_FILE)->effect(&filed);
    a->stays_open = filed.stays_open;
    pass_to_officer(a, warden.station, filed.body.grid, file.steward);
    feed_mark_ticket(a->store, filed.body.ticket);
    db_run(a->store->db,
           "INSERT INTO warden_report(member, op, person, is_door) VALUES(?1, ?2, ?3, ?4)", "sisi",
           a->body.by, a->n, person, (int64_t)(row_int(a->body.json, "door") != 0));
    /* Record the report in the elder's care file, so that the file and its page list it. */
    if (has_file) {
        care_event_add(a, person, OP_CARE_WISH, filed.body.ticket);
    }
}

static const struct op_row ops[] = {
    {OP_WARDEN_ASSIGN, BY_HUB, "member estate building people", assign_judge, assign_effect},
    {OP_WARDEN_REPORT, BY_STAFF, "by request urgency kiosk", refuse_report, report_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"warden", "member, estate, building"},
    {"warden_elder", "member, person"},
    {"warden_report", "member, op, person, is_door"},
    {0},
};
const struct mechanism mechanism_wardens = {
    .ops = ops, .derived = derived, .vet = vet, .judge_warden = judge_warden, .attend = attend};
