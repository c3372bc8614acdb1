#include "core/staff/audit.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "lib/db/columns.h"

/* ---- the last use of each account ---- */

void audit_note_use(struct store *store, const char *member, instant at)
{
    db_run(store->db,
           "INSERT INTO account_use(member, badge_at, used_at) VALUES(?1, 0, ?2)"
           " ON CONFLICT(member) DO UPDATE SET used_at = ?2 WHERE account_use.used_at < ?2",
           "si", member, at);
}

struct account_use audit_find_use(struct store *store, const char *member)
{
    struct account_use use = {};
    struct query *query = db_query(
        store->db, "SELECT used_at, badge_at FROM account_use WHERE member = ?1", "s", member);
    if (query_next(query)) {
        use.used_at = query_int(query, 0);
        use.is_badge_unused = use.used_at < query_int(query, 1);
        query_end(query);
    }
    return use;
}

/* ---- recording ---- */

/* Logs that a member looked at personal data. The entry belongs to the member's station, or else to
 * the station of the data. */
static void add_look(struct application *a)
{
    db_run(a->store->db,
           "INSERT INTO audit(op, at, member, station) VALUES(?1, ?2, ?3, coalesce("
           " (SELECT nullif(station, '') FROM member WHERE id = ?3), nullif(nullif(?4, ''), 'all'),"
           " (SELECT k.station FROM ticket t JOIN kiosk k ON k.id = t.kiosk WHERE t.number = ?5"
           " ORDER BY t.op LIMIT 1),"
           " (SELECT station FROM resident WHERE id = ?6),"
           " (SELECT station FROM offer WHERE id = ?7), '')) ON CONFLICT DO NOTHING",
           "iisssss", a->n, a->judged_at, a->body.by[0] != '\0' ? a->body.by : a->body.helper,
           a->body.station, a->body.ticket, row_text(a->body.json, "person"),
           row_text(a->body.json, "op"));
}

static void add_change(struct application *a)
{
    db_run(a->store->db,
           "INSERT INTO audit(op, at, member, station) VALUES(?1, ?2, ?3, coalesce("
           " (SELECT station FROM member WHERE id = ?4),"
           " (SELECT station FROM kiosk WHERE id = ?5), '')) ON CONFLICT DO NOTHING",
           "iisss", a->n, a->judged_at, a->body.by, a->body.member, a->body.kiosk);
    if (a->kind == OP_MEMBER && !str_equal(row_text(a->body.json, "how"), "changed")) {
        db_run(a->store->db,
               "INSERT INTO account_use(member, badge_at, used_at) VALUES(?1, ?2, 0)"
               " ON CONFLICT(member) DO UPDATE SET badge_at = ?2",
               "si", a->body.member, a->judged_at);
    }
}

static bool is_look(enum op_kind kind)
{
    return kind == OP_OPEN || kind == OP_READ || kind == OP_REPRINT || kind == OP_CARE_LOOK ||
           kind == OP_OFFER_LOOK || kind == OP_LOAN_LOOK || kind == OP_JOB_LOOK;
}

/* Logs a refused look at personal data. The entry belongs to the data's station, because its
 * manager must learn of it even if another station's member tried. */
void audit_hear_refusal(struct application *a)
{
    if (!is_look(a->kind) || a->verdict.reason != REASON_NO_RIGHT) {
        return;
    }
    const char *last = strrchr(row_text(a->body.json, "path"), '/');
    db_run(a->store->db,
           "INSERT INTO audit(op, at, member, station) VALUES(?1, ?2, ?3, coalesce("
           " (SELECT k.station FROM ticket t JOIN kiosk k ON k.id = t.kiosk"
           " WHERE t.number IN(?4, ?6) ORDER BY t.op LIMIT 1),"
           " (SELECT station FROM resident WHERE id IN(?5, ?6) LIMIT 1),"
           " (SELECT station FROM member WHERE id = ?3), '')) ON CONFLICT DO NOTHING",
           "iissss", a->n, a->judged_at, a->body.by, a->body.ticket,
           row_text(a->body.json, "person"), last != nullptr ? last + 1 : "");
}

void audit_hear(struct application *a)
{
    if (is_look(a->kind)) {
        add_look(a);
    }
    switch (a->kind) {
    case OP_MEMBER:
    case OP_MEMBER_END:
    case OP_ENROLL:
    case OP_RETIRE:
    case OP_KIOSK_NAME:
    case OP_REMOTE_ASK:
        add_change(a);
        break;
    case OP_CONTACT:
    case OP_WARNING_DISMISS:
    case OP_WARNING_RESTORE:
        add_look(a);
        break;
    default:
        break;
    }
    const char *user = a->context->member;
    if (user == nullptr) {
        user = a->kind == OP_READ ? a->body.by : a->body.helper;
    }
    if (user[0] != '\0') {
        audit_note_use(a->store, user, a->judged_at);
    }
}

/* ---- reading ---- */

/* Returns the index of the first of these field names that the body has, or else that of the last
 * name. */
static size_t find_field(const json_t *body, const char *const *names)
{
    size_t i = 0;
    while (names[i + 1] != nullptr && row_text(body, names[i])[0] == '\0') {
        i++;
    }
    return i;
}

#define AUDIT_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(AUDIT_COLUMN_OP, "a.op")                                                                 \
    NEXT(AUDIT_COLUMN_AT, "a.at")                                                                  \
    NEXT(AUDIT_COLUMN_MEMBER, "a.member")                                                          \
    NEXT(AUDIT_COLUMN_STATION, "a.station")                                                        \
    NEXT(AUDIT_COLUMN_KIND, "o.kind")                                                              \
    NEXT(AUDIT_COLUMN_BODY, "o.body")                                                              \
    NEXT(AUDIT_COLUMN_IS_REQUEST, "EXISTS (SELECT 1 FROM request r WHERE r.ticket = o.ticket)")    \
    NEXT(AUDIT_COLUMN_IS_REFUSED, "o.code = 'refused'")
enum { COLUMNS_NUMBERED(AUDIT_COLUMNS) };
#define SELECT_AUDIT_COLUMNS "SELECT " COLUMNS_SQL(AUDIT_COLUMNS)

static void read_entry(struct query *query, struct arena *arena, struct audit_entry *out)
{
    static const char *const subjects[] = {[AUDIT_TICKET] = "ticket", [AUDIT_RESIDENT] = "person",
                                           [AUDIT_PAGE] = "path",     [AUDIT_ACCOUNT] = "member",
                                           [AUDIT_KIOSK] = "kiosk",   [AUDIT_WARNING] = "says",
                                           [AUDIT_OFFER] = "op",      nullptr};
    static const char *const notes[] = {"note", "role", "name", nullptr};
    json_auto_t *body = json_loads(query_text(query, AUDIT_COLUMN_BODY), 0, nullptr);
    const char *kind = query_text(query, AUDIT_COLUMN_KIND), *shown = row_text(body, "shown");
    if (str_equal(kind, op_kind_word(OP_MEMBER)) && row_text(body, "how")[0] != '\0') {
        kind = row_text(body, "how");
    }
    /* For a strike op, by which staff strike out a published step or concern, the entry's subject
     * is the ticket. */
    bool is_strike = str_equal(kind, op_kind_word(OP_STRIKE));
    size_t about = is_strike ? AUDIT_TICKET : find_field(body, subjects);
    *out = (struct audit_entry){
        .op = query_int(query, AUDIT_COLUMN_OP),
        .at = query_int(query, AUDIT_COLUMN_AT),
        .member = arena_strdup(arena, query_text(query, AUDIT_COLUMN_MEMBER)),
        .is_of_all = query_text(query, AUDIT_COLUMN_STATION)[0] == '\0',
        .kind = arena_strdup(arena, kind),
        .about = (enum audit_about)about,
        .subject = arena_strdup(arena, row_text(body, is_strike ? "ref" : subjects[about])),
        .note = arena_strdup(arena, row_text(body, notes[find_field(body, notes)])),
        .denied = arena_strdup(
            arena, query_int(query, AUDIT_COLUMN_IS_REFUSED) == 0 ? row_text(body, "denied") : ""),
        .is_refused = query_int(query, AUDIT_COLUMN_IS_REFUSED) != 0,
        .is_request = query_int(query, AUDIT_COLUMN_IS_REQUEST) != 0};
    for (shown += strspn(shown, " "); *shown != '\0'; shown += strspn(shown, " ")) {
        shown += strcspn(shown, " ");
        out->shown++;
    }
}

static bool is_about(const struct audit_filter *filter, const char *body)
{
    bool is = strstr(body, filter->subject) != nullptr;
    for (size_t i = 0; !is && i < filter->tickets_len; i++) {
        is = strstr(body, filter->tickets[i]) != nullptr;
    }
    return is;
}

/* audit_list uses this query twice, for one station's entries and for those of all stations. Each
 * is read backwards along the index, so the two are merged without sorting. */
#define AUDIT_ROWS                                                                                 \
    SELECT_AUDIT_COLUMNS " FROM audit a JOIN op o ON o.n = a.op WHERE a.at >= ?2 AND a.at <= ?3"   \
                         " AND (a.at < ?3 OR a.op < ?4) AND (?5 = '' OR a.member = ?5)"            \
                         " AND (?6 = '' OR instr(o.body, ?6) > 0)"                                 \
                         " AND (?8 = 0 OR o.code = 'refused' OR instr(o.body, '\"denied\":') > 0)"

size_t audit_list(struct store *store, const struct audit_filter *filter, struct arena *arena,
                  struct audit_entry *out, size_t max)
{
    size_t n = 0;
    bool has_tickets = filter->tickets_len > 0;
    struct query *query =
        db_scan(store->db,
                AUDIT_ROWS " AND a.station = ?1 UNION ALL " AUDIT_ROWS
                           " AND a.station = '' AND ?1 <> '' ORDER BY 2 DESC, 1 DESC LIMIT ?7",
                "siiissii", filter->station, filter->from, filter->before_at, filter->before_op,
                filter->member, has_tickets ? "" : filter->subject,
                has_tickets ? INT32_MAX : (int64_t)max, (int64_t)filter->is_refused_only);
    while (n < max && query_next(query)) {
        if (is_about(filter, query_text(query, AUDIT_COLUMN_BODY))) {
            read_entry(query, arena, &out[n++]);
        }
    }
    query_end(query);
    return n;
}
