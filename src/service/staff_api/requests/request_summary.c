#include "service/staff_api/requests/request_summary.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/agreed_visit.h"
#include "core/domain/charge.h"
#include "core/domain/member_sql.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/staff/twin.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/envelopes/typed.h"
#include "core/store/records/promised.h"
#include "core/store/records/request_status.h"
#include "core/store/records/retired.h"
#include "features/emergency/life.h"
#include "features/escalation/content.h"
#include "features/requests/additions.h"
#include "features/requests/answers.h"
#include "features/requests/finding.h"
#include "features/requests/jot.h"
#include "features/requests/order_deadline.h"
#include "features/tickets/claim_due.h"
#include "features/tickets/staff.h"
#include "lib/db/db.h"
#include "lib/db/rehearsal.h"
#include "service/search/crisis_form.h"
#include "service/staff_api/requests/filed_answers.h"

constexpr int DAY_HOURS = 24;

bool request_kind_is_discreet(const struct catalogue *catalogue, const struct request_kind *kind)
{
    return kind == nullptr || request_is_discreet(catalogue, kind);
}

static bool ends_within_day(const struct term *term)
{
    switch (term->unit) {
    case TERM_MINUTES:
        return term->n < DAY_HOURS * 60;
    case TERM_HOURS:
        return term->n < DAY_HOURS;
    case TERM_WORKING_DAYS:
        return term->n == 0;
    default:
        return true;
    }
}

enum request_urgency request_urgency_of(const struct catalogue *catalogue,
                                        const struct request_kind *kind,
                                        const struct urgency *urgency, const char *station)
{
    if (urgency == nullptr || (kind != nullptr && request_is_discreet(catalogue, kind))) {
        return URGENCY_USUAL;
    }
    if (escalation_is_urgent(catalogue_find_escalation(catalogue, station), urgency)) {
        return URGENCY_URGENT;
    }
    return ends_within_day(&urgency->term) ? URGENCY_SOON : URGENCY_USUAL;
}

json_t *request_reader_open(const struct request_reader *reader, const char *ticket, int64_t op)
{
    if (reader->keys == nullptr) {
        return nullptr;
    }
    bool is_listed = strstr(reader->shown->ids, ticket) != nullptr;
    if (!is_listed && reader->shown->n == ACCESS_SHOWN_MAX) {
        return nullptr;
    }
    json_t *opened = envelope_open(reader->store, reader->keys, op, nullptr);
    if (opened != nullptr && !is_listed) {
        access_add_shown(reader->shown, ticket);
    }
    return opened;
}

static const char *join_unread(const struct request_reader *reader, struct request_summary *summary)
{
    const char *ticket = summary->ticket;
    bool is_listed = reader->keys != nullptr && strstr(reader->shown->ids, ticket) != nullptr;
    if (reader->keys == nullptr || (!is_listed && reader->shown->n == ACCESS_SHOWN_MAX)) {
        return "";
    }
    const struct addition *list =
        additions_list(reader->store, reader->keys, reader->member, ticket, reader->arena);
    if (list != nullptr && !is_listed) {
        access_add_shown(reader->shown, ticket);
    }
    for (const struct addition *one = list; one != nullptr; one = one->next) {
        if (!one->is_read && one->draft[0] != '\0' &&
            crisis_form_find_in_addition(one) != CRISIS_NONE) {
            summary->has_spoken_crisis = true;
        }
    }
    return additions_join_unread(list, reader->arena);
}

enum {
    AT_OP,
    AT_KIND,
    AT_URGENCY,
    AT_GRID,
    AT_OWNER,
    AT_HANDLER,
    AT_FILED,
    AT_DUE,
    AT_CLOSED,
    AT_RATING,
    AT_CALLED_BACK,
    AT_REOPENED,
    AT_STATION,
    AT_BODY,
    AT_HAS_PERSON,
    AT_HAS_VISIT,
    AT_DUPLICATES,
    AT_EVENTS,
    AT_HAS_NEW_PHOTO,
    AT_HAS_JOB,
    AT_FIRST_KIND,
    AT_PARTY,
    AT_PARTY_EN,
    AT_PROMISED,
    AT_FIRST_DUE,
    AT_OP_KIND,
    AT_HAS_NEW_WORDS,
    AT_HAS_BEGUN,
    AT_IS_UNMERGED,
    AT_IS_REPORTED,
    AT_IS_CORRECTED,
    AT_BOX,
    AT_HAS_ORDER,
    AT_STATUS
};

/* Returns the note that the resident typed on the form's last page, and sets `has_spoken_crisis` if
 * a voice note's transcript suggests a crisis. Request lists only scan these texts and never show
 * them, so decrypting them is not logged as an access. */
static const char *read_review_note(const struct filed_answers *answers, struct query *row,
                                    struct request_summary *summary)
{
    const struct request_reader *reader = answers->reader;
    json_auto_t *person = json_incref(answers->personal);
    if (person == nullptr && reader->keys != nullptr && !query_is_null(row, AT_BOX)) {
        size_t len = 0;
        const unsigned char *box = query_blob(row, AT_BOX, &len);
        person = envelope_open_box(reader->keys, box, len);
    }
    const char *note =
        arena_strdup(reader->arena, row_text(json_object_get(person, "fields"), ADDITION_FIELD));
    summary->has_spoken_crisis =
        request_is_open(summary->status.state) && crisis_form_find_in_draft(person) != CRISIS_NONE;
    return note;
}

static const char *read_hand_over_note(const struct request_reader *reader, const char *ticket)
{
    int64_t op = db_int(
        store_db(reader->store), 0,
        "SELECT n.op FROM request_note n WHERE n.ticket = ?1 AND n.turn = (SELECT max(e.turn)"
        " FROM ticket_event e WHERE e.ticket = ?1 AND e.kind = 'transfer') LIMIT 1",
        "s", ticket);
    json_auto_t *opened = op != 0 ? request_reader_open(reader, ticket, op) : nullptr;
    return arena_strdup(reader->arena, row_text(opened, "note"));
}

/* Returns a phrase saying which staff members the request is waiting for: those assigned to its
 * grid (area), or "" if there are none. They are expected to take it, although other staff may. */
static const char *say_awaited(const struct request_reader *reader, const char *grid,
                               const char *station)
{
    const char *words = "";
    struct query *row =
        db_query(store_db(reader->store),
                 "SELECT min(name), count(*) FROM member WHERE instr(grids, ?1) > 0"
                 " AND is_active <> 0 AND " MEMBER_IS_STAFF_SQL
                 " AND station IN('', ?2) AND instr(' ' || grids || ' ', ' ' || ?1 || ' ') > 0",
                 "ss", grid, station);
    while (query_next(row)) {
        int64_t n = query_int(row, 1);
        if (n == 0) {
            words = "";
        } else if (n == 1) {
            words = text_fmt(reader->arena, reader->lang, MSG_SHIFT_AWAITS_ONE, query_text(row, 0));
        } else {
            words = text_fmt(reader->arena, reader->lang, MSG_SHIFT_AWAITS_SEVERAL,
                             query_text(row, 0), text_number(reader->arena, n));
        }
    }
    return words;
}

/* Fills in the request's area, the staff who are expected to take it, and the note that a colleague
 * wrote when handing it over to the reader. */
static void describe_course(const struct request_reader *reader, struct query *row, bool may_open,
                            struct request_summary *out)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, query_text(row, AT_GRID))) {
            out->grid = text_in(catalogue->grids[i].name, reader->lang);
        }
    }
    if (out->status.state == REQUEST_FILED && out->handler[0] == '\0' && out->grid[0] != '\0') {
        out->awaited = say_awaited(reader, query_text(row, AT_GRID), out->station);
    }
    if (out->status.is_assigned && out->is_own && may_open) {
        out->hand_over_note = read_hand_over_note(reader, out->ticket);
    }
}

/* Fills in the kind shown for a request that staff noted down. The name of the staff's form says
 * nothing about the note, so its topic is shown instead. */
static void describe_note(const struct request_reader *reader, const json_t *filing,
                          struct request_summary *out)
{
    const char *topic = text_in(jot_find_topic(reader->store, filing, reader->arena), reader->lang);
    out->is_reminder = row_int(filing, FINDING_REMINDER) == 1;
    enum msg usual = out->is_reminder ? MSG_OWN_REMINDER_KIND : MSG_NOTED_CALL_KIND;
    out->kind = topic[0] != '\0' ? topic : text_get(reader->lang, usual);
}

static void describe(const struct request_reader *reader, const struct request_kind *kind,
                     struct query *row, const struct right_matter *rights,
                     struct request_summary *out)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    bool may_open = member_may(reader->member->role, RIGHT_OPEN_REQUEST, rights);
    struct filed_answers answers = {.reader = reader,
                                    .words = {catalogue, reader->lang, reader->arena},
                                    .ticket = out->ticket,
                                    .is_corrected = query_int(row, AT_IS_CORRECTED) != 0,
                                    .op = query_int(row, AT_OP),
                                    .open = json_loads(query_text(row, AT_BODY), 0, nullptr)};
    const struct request_kind *form =
        retired_find_request(reader->store, query_text(row, AT_FIRST_KIND), reader->arena);
    form = form != nullptr ? form : kind;
    /* A staff member may always read a request that they noted down themselves. */
    bool is_author =
        form->visitors == 0 && str_equal(row_text(answers.open, "helper"), reader->member->id);
    answers.may_decrypt = may_open || is_author;
    /* Only a request that was made at the hub has a kiosk in its body. */
    bool has_typed_it = row_text(answers.open, "kiosk")[0] != '\0' &&
                        str_equal(row_text(answers.open, "helper"), reader->member->id);
    answers.hides_door = !is_author && !(has_typed_it && may_open) &&
                         !charge_allows(reader->member->role, RIGHT_OPEN_REQUEST, rights);
    out->what = filed_answers_say_title(&answers, kind, form, out->filed_at);
    /* A building rep's report gets the generic title that is also sent to the staff's group chat,
     * if its encrypted text was not opened for this reader. It also does if flat numbers are hidden
     * from the reader, because the report's own title names one. */
    if (str_equal(query_text(row, AT_OP_KIND), op_kind_word(OP_WARDEN_REPORT)) &&
        (answers.personal == nullptr || answers.hides_door)) {
        out->what =
            text_get(reader->lang, row_int(answers.open, "door") != 0 ? MSG_WARDEN_ANNOUNCE_DOOR
                                                                      : MSG_WARDEN_ANNOUNCE);
    }
    out->typed = filed_answers_join_typed(&answers, form);
    if (may_open || is_author) {
        out->typed =
            arena_printf(reader->arena, "%s%s", out->typed, read_review_note(&answers, row, out));
    }
    if (out->has_new_words) {
        out->typed = arena_printf(reader->arena, "%s%s", join_unread(reader, out), out->typed);
    }
    /* An urgency level that means danger is added to the title. The level may come from a duplicate
     * request that was merged into this one, so the answers in the title may not show it. */
    const struct urgency *urgency = request_find_urgency(kind, query_text(row, AT_URGENCY));
    if (urgency != nullptr && urgency->is_danger && kind->visitors != 0) {
        out->what =
            arena_printf(reader->arena, "%s · %s", out->what, text_in(urgency->name, reader->lang));
    }
    out->where = answers_name_amenity(&answers.words, row_text(answers.open, "spot"));
    for (size_t i = 0; i < form->fields_len && out->where[0] == '\0'; i++) {
        if (form->fields[i].kind == FIELD_PLACE) {
            out->place = &form->fields[i];
            out->where = filed_answers_say_place(&answers, out->place,
                                                 query_int(row, AT_HAS_PERSON) != 0, out);
        }
    }
    describe_course(reader, row, may_open, out);
    if (kind == catalogue_find_jot(catalogue, out->station)) {
        describe_note(reader, answers.open, out);
    }
    json_decref(answers.open);
    json_decref(answers.personal);
}

static struct request_summary take_facts(const struct request_reader *reader, struct query *row)
{
    int rating = (int)query_int(row, AT_RATING);
    bool is_reopened = !query_is_null(row, AT_REOPENED);
    bool was_called_back = query_int(row, AT_CALLED_BACK) != 0;
    return (struct request_summary){
        .station = arena_strdup(reader->arena, query_text(row, AT_STATION)),
        .op = query_int(row, AT_OP),
        .typed = "",
        .where = "",
        .desk = "",
        .awaited = "",
        .hand_over_note = "",
        .grid = "",
        .handler = arena_strdup(reader->arena, query_text(row, AT_HANDLER)),
        .status = request_status_read(reader->store, row, AT_STATUS),
        .filed_at = query_int(row, AT_FILED),
        .closed_at = query_int(row, AT_CLOSED),
        .began_at = query_int(row, is_reopened ? AT_REOPENED : AT_FILED),
        .events = query_int(row, AT_EVENTS),
        .duplicates = (int)query_int(row, AT_DUPLICATES),
        .rating = rating,
        .is_own = str_equal(query_text(row, AT_OWNER), reader->member->id),
        .is_reopened = is_reopened,
        .is_duplicate = query_int(row, AT_IS_UNMERGED) == 0,
        .is_reported = query_int(row, AT_IS_REPORTED) != 0,
        .has_new_words = query_int(row, AT_HAS_NEW_WORDS) != 0,
        .has_new_photo = query_int(row, AT_HAS_NEW_PHOTO) != 0,
        .needs_call_back = rating > 0 && rating <= BAD_RATING_MAX && !was_called_back &&
                           query_int(row, AT_HAS_PERSON) != 0,
        .was_called_back = was_called_back};
}

/* Returns the name of the office that a job was passed to, if that is not a registered partner, or
 * else "". Staff have typed the name, so it is treated as personal data: it is decrypted only if
 * the access can be logged. */
static const char *read_desk(const struct request_reader *reader, const struct job *job)
{
    bool is_listed = reader->keys != nullptr && strstr(reader->shown->ids, job->ticket) != nullptr;
    if (job->party[0] != '\0' || reader->keys == nullptr ||
        (!is_listed && reader->shown->n == ACCESS_SHOWN_MAX)) {
        return "";
    }
    const char *desk = typed_read(reader->store, reader->keys, job->desk, reader->arena).text;
    if (desk[0] != '\0' && !is_listed) {
        access_add_shown(reader->shown, job->ticket);
    }
    return desk;
}

/* Fills in the outside party that handles the request. A partner's name is withheld for a
 * confidential request, as it could reveal the subject. */
static void read_party(const struct request_reader *reader, struct query *row,
                       const struct right_matter *rights, struct request_summary *out)
{
    struct job job;
    const char *owner = query_text(row, AT_OWNER);
    struct text name = {query_text(row, AT_PARTY), query_text(row, AT_PARTY_EN)};
    if (query_int(row, AT_HAS_JOB) != 0 &&
        job_find_current(reader->store, out->ticket, reader->arena, &job)) {
        name = job.name;
        out->back = job_find_why(&job, reader->now);
        if (!out->is_discreet && member_may(reader->member->role, RIGHT_OPEN_REQUEST, rights)) {
            out->desk = read_desk(reader, &job);
        }
    }
    if (out->status.has_system) {
        out->party = arena_strndup(reader->arena, owner, passed_measure_system(owner));
    } else if (out->is_discreet) {
        out->party = "";
    } else {
        out->party = arena_strdup(reader->arena, text_in(name, reader->lang));
    }
}

/* Fills in the appointments that were agreed with the resident. Those of a confidential request are
 * shown only to its handler, and to a manager while the appointment is on hold. */
static void read_visits(const struct request_reader *reader, const struct right_matter *rights,
                        struct request_summary *out)
{
    if (!out->is_discreet || (member_may(reader->member->role, RIGHT_OPEN_REQUEST, rights) &&
                              (out->is_own || (reader->member->role == MEMBER_HEAD &&
                                               agreed_visit_is_on_hold(&out->status))))) {
        out->visits =
            job_list_visits(reader->store, &(struct job){.ticket = out->ticket}, reader->arena);
    }
}

static void read_arrival(const struct request_reader *reader, struct request_summary *out)
{
    struct query *row = db_query(store_db(reader->store),
                                 "SELECT " ORDER_OR_PROMISED_CAME_AT ", " PROMISED_HAS_COME
                                 " FROM request r WHERE r.op = ?1",
                                 "i", out->op);
    while (query_next(row)) {
        out->came_at = query_int(row, 0);
        out->has_come = query_int(row, 1) != 0;
    }
}

/* For a request whose promised response was given in time, returns true if staff came in person and
 * false if they replied. The events are checked because the request's kind may have changed since,
 * so that `is_arrival_promised` no longer says what happened. */
static bool is_kept_by_arrival(const struct request_reader *reader, int64_t op,
                               bool is_arrival_promised)
{
    bool has_that_event =
        db_int(store_db(reader->store), 0,
               "SELECT 1 FROM request r WHERE r.op = ?1 AND EXISTS (SELECT 1 FROM ticket_event w"
               " WHERE w.ticket IN " MERGED_TICKETS " AND w.kind = ?2 AND w.at <= r.due_at)",
               "is", op, op_kind_word(is_arrival_promised ? OP_WORK : OP_REPLY)) != 0;
    return has_that_event ? is_arrival_promised : !is_arrival_promised;
}

static bool may_move(const struct request_reader *reader, const struct right_matter *rights,
                     const struct request_status *status, enum op_kind kind)
{
    return request_offers(status, kind, MOVER_STAFF) &&
           charge_allows(reader->member->role, right_of_move(kind), rights);
}

/* Returns whether the request's alarm is still ringing. Every staff page then shows the alarm's
 * button, which also takes the request, so the request's list entry needs no "take" button. */
static bool is_ringing(const struct request_reader *reader, const struct request_summary *summary)
{
    struct alarm *alarms = nullptr;
    return summary->urgency == URGENCY_URGENT &&
           life_list(reader->store, summary->ticket, reader->arena, &alarms) > 0 &&
           alarms[0].closed_at == 0 && !alarms[0].is_discreet &&
           (alarms[0].taken_at == 0 || alarms[0].is_by_link);
}

/* Fills in whether the request is on time, and which action its main button offers. The rules are
 * those of the request's own page, so that lists and that page agree. */
static void judge(const struct request_reader *reader, const struct right_matter *rights,
                  const struct urgency *urgency, struct request_summary *out)
{
    struct timeliness_facts facts = {out->status.state, out->due_at,  out->first_due_at,
                                     out->closed_at,    out->came_at, out->has_come};
    out->time = timeliness_judge(&facts, reader->now);
    out->main_move =
        ticket_choose_main_move(&out->status, may_move(reader, rights, &out->status, OP_TAKE),
                                may_move(reader, rights, &out->status, OP_DONE));
    if (out->main_move == OP_TAKE && is_ringing(reader, out)) {
        out->main_move = OP_KIND_COUNT;
    }
    out->is_arrival = urgency != nullptr && urgency->is_arrival;
    if (out->has_come) {
        out->is_arrival = is_kept_by_arrival(reader, out->op, out->is_arrival);
    }
}

/* Reads the request's work order from an outside office. The order's deadline replaces the time
 * limit of the request's urgency. If a group of merged requests has an earlier limit, that is shown
 * only on the request that the others were merged into, and only while it is open. */
static void read_order(const struct request_reader *reader, struct request_summary *out)
{
    out->order = work_order_read(reader->store, out->ticket);
    if (out->order.due_at != 0 && out->order.due_at == out->first_due_at) {
        out->promised = nullptr;
        if ((out->is_duplicate || !request_is_open(out->status.state)) &&
            out->due_at < out->order.due_at) {
            out->due_at = out->order.due_at;
        }
    }
}

static struct query *select_row(const struct request_reader *reader, const char *ticket)
{
    return db_query(
        store_db(reader->store),
        "SELECT r.op, r.kind, r.urgency, r.grid, r.owner, coalesce(m.name, r.owner),"
        " r.filed_at, " REQUEST_NEXT_DUE
        ", r.closed_at, r.rating, r.called_back, " REQUEST_REOPENED_AT ", k.station, " REQUEST_BODY
        ", e.box IS NOT NULL, r.agreed_at <> 0 OR EXISTS (SELECT 1 FROM request g"
        "  WHERE g.merged_into = r.ticket AND g.merged_into <> '' AND g.agreed_at <> 0),"
        " (SELECT count(*) FROM request g WHERE g.merged_into = r.ticket AND g.merged_into <> ''"
        "  AND g.state <> 'withdrawn'),"
        " (SELECT count(*) FROM ticket_event v WHERE v.ticket = r.ticket),"
        " EXISTS (SELECT 1 FROM request_photo p JOIN envelope kept ON kept.op = p.op"
        "  WHERE p.ticket = r.ticket AND p.step = 0 AND kept.box IS NOT NULL AND"
        "  p.op > (SELECT max(v.turn) / 1024 FROM ticket_event v WHERE v.ticket = r.ticket)),"
        " EXISTS (SELECT 1 FROM job j WHERE j.ticket = r.ticket AND j.is_current = 1)"
        ", " REQUEST_FIRST_KIND ", r.party_name, r.party_name_en, " PROMISED_URGENCY
        ", " ORDER_OR_PROMISED_DUE ", o.kind, " ADDITIONS_AWAIT_STAFF
        ", EXISTS (SELECT 1 FROM ticket_event v WHERE v.ticket = r.ticket AND v.kind IN('work', 'reply', 'merge'))"
        ", " REQUEST_IS_UNMERGED ", " REQUEST_IS_REPORTED ", r.corrected_body <> ''"
        ", CASE WHEN " REQUEST_IS_AWAITED " THEN e.box END, r.order_source <> ''"
        ", " REQUEST_STATUS_COLUMNS
        " FROM request r JOIN op o ON o.n = r.op LEFT JOIN kiosk k ON k.id = r.kiosk"
        " LEFT JOIN member m ON m.id = r.owner LEFT JOIN envelope e ON e.op = r.op"
        " WHERE r.ticket = ?1",
        "s", ticket);
}

bool request_summary_read(const struct request_reader *reader, const char *ticket,
                          struct request_summary *out)
{
    struct right_matter rights;
    const struct catalogue *catalogue = store_catalogue(reader->store);
    if (!member_matter(reader->store, reader->member, ticket, &rights) ||
        !member_may(reader->member->role, RIGHT_LIST, &rights)) {
        return false;
    }
    struct query *row = select_row(reader, ticket);
    if (!query_next(row)) {
        return false;
    }
    const struct request_kind *kind =
        retired_find_request(reader->store, query_text(row, AT_KIND), reader->arena);
    *out = take_facts(reader, row);
    out->ticket = arena_strdup(reader->arena, ticket);
    out->due_at = query_int(row, AT_DUE);
    if (out->status.role == REQUEST_ROLE_CLAIM) {
        out->due_at = claim_find_due(catalogue, catalogue_find_station(catalogue, out->station),
                                     out->filed_at, out->due_at, reader->arena);
    }
    out->is_due_covered = twin_covers_due(reader->store, reader->member, query_text(row, AT_KIND));
    if (out->is_due_covered) {
        out->due_at = twin_cover_due(reader->store, reader->member, out->op, out->due_at);
    } else if (query_int(row, AT_HAS_BEGUN) != 0) {
        read_arrival(reader, out);
    }
    out->first_due_at = out->is_due_covered || out->status.state == REQUEST_PROVISIONAL
                            ? 0
                            : query_int(row, AT_FIRST_DUE);
    const struct urgency *urgency = promised_read(kind, query_text(row, AT_URGENCY),
                                                  query_text(row, AT_PROMISED), reader->arena);
    out->urgency = request_urgency_of(catalogue, kind, urgency, out->station);
    out->is_discreet = rights.is_barred || request_kind_is_discreet(catalogue, kind);
    out->promised = out->is_discreet ? nullptr : urgency;
    if (query_int(row, AT_HAS_ORDER) != 0) {
        read_order(reader, out);
    }
    judge(reader, &rights, urgency, out);
    read_party(reader, row, &rights, out);
    if (query_int(row, AT_HAS_VISIT) != 0) {
        read_visits(reader, &rights, out);
    }
    out->kind = out->what = kind != nullptr ? text_in(kind->shown, reader->lang)
                                            : text_get(reader->lang, MSG_TICKET_UNLISTED);
    if (kind != nullptr && !out->is_discreet) {
        describe(reader, kind, row, &rights, out);
    }
    query_end(row);
    return true;
}

void request_summary_rehearse(const struct request_reader *reader, const char *const *tickets,
                              size_t n)
{
    for (struct rehearsal r = db_rehearse(store_db(reader->store), n); rehearsal_next(&r);) {
        struct request_summary summary;
        (void)request_summary_read(reader, tickets[r.i], &summary);
    }
}
