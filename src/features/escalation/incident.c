#include "features/escalation/incident.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/domain/request_sql.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/staff/complaint.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "core/store/records/retired.h"
#include "features/care/standing.h"
#include "features/emergency/alarm.h"
#include "features/emergency/cry.h"
#include "features/emergency/life.h"
#include "features/emergency/press.h"
#include "features/escalation/content.h"
#include "features/escalation/job_standing.h"
#include "features/escalation/reach.h"
#include "features/escalation/request_gist.h"

static struct text text_of_message(enum msg msg)
{
    return (struct text){text_get(LANG_ZH, msg), text_get(LANG_EN, msg)};
}

static struct text join(struct arena *arena, struct text first, struct text second)
{
    if (text_is_empty(second)) {
        return first;
    }
    return (struct text){
        arena_printf(arena, "%s %s", text_in(first, LANG_ZH), text_in(second, LANG_ZH)),
        arena_printf(arena, "%s, %s", text_in(first, LANG_EN), text_in(second, LANG_EN))};
}

static struct incident make_empty(const char *topic, const char *ref)
{
    return (struct incident){.topic = topic,
                             .ref = ref,
                             .station = "",
                             .kind = "",
                             .title = {"", ""},
                             .place = {"", ""},
                             .number = "",
                             .staff = "",
                             .result = "",
                             .owner = "",
                             .grid = ""};
}

/* ---- alarms ---- */

static struct text place_of_kiosk(struct store *store, const struct alarm *alarm,
                                  struct arena *arena)
{
    const struct station *station =
        catalogue_find_station(store_catalogue_locked(store), alarm->station);
    struct text at = station != nullptr ? station->address : (struct text){alarm->station, ""};
    return (struct text){kiosk_name_at(arena, LANG_ZH, text_in(at, LANG_ZH),
                                       kiosk_name(store, arena, LANG_ZH, alarm->kiosk)),
                         kiosk_name_at(arena, LANG_EN, text_in(at, LANG_EN),
                                       kiosk_name(store, arena, LANG_EN, alarm->kiosk))};
}

static enum incident_state find_alarm_state(const struct alarm *alarm)
{
    if (alarm->closed_at != 0) {
        return INCIDENT_CLOSED;
    }
    if (alarm->taken_at == 0) {
        return INCIDENT_WAITING;
    }
    return alarm->is_by_link ? INCIDENT_UNCONFIRMED : INCIDENT_TAKEN;
}

static bool read_alarm(struct store *store, struct arena *arena, struct incident *out)
{
    struct alarm *alarm = arena_alloc(arena, sizeof *alarm);
    if (!alarm_find(store, out->ref, alarm)) {
        return false;
    }
    alarm->arrived_at = alarm_find_arrival(store, alarm);
    bool is_sos = alarm->kind[0] == '\0';
    out->station = alarm->station;
    out->state = find_alarm_state(alarm);
    out->is_urgent = true;
    out->kind = is_sos ? "sos" : alarm->kind;
    out->title = is_sos ? text_of_message(MSG_ESCALATION_SOS)
                        : (struct text){alarm->what[LANG_ZH], alarm->what[LANG_EN]};
    out->place = is_sos ? place_of_kiosk(store, alarm, arena)
                        : (struct text){alarm->where[LANG_ZH], alarm->where[LANG_EN]};
    out->number = alarm->id;
    out->raised_at = alarm->raised_at;
    out->due_at = alarm->due_at;
    out->moved_at = alarm->lapsed_at != 0 ? alarm->lapsed_at : alarm->raised_at;
    out->moved_at = alarm->dropped_at > out->moved_at ? alarm->dropped_at : out->moved_at;
    instant pressed_at = press_find_last(store, alarm);
    out->moved_at = pressed_at > out->moved_at ? pressed_at : out->moved_at;
    out->alarm = alarm;
    out->staff = alarm->taken_by;
    out->result = alarm->result;
    return true;
}

/* ---- requests ---- */

/* Returns the display name of a location given as road/ROAD/LANDMARK/SIDE or
 * estate/ESTATE/BUILDING. Only names from the content are used, and the building is left out
 * because the reporter may live there. */
static struct text place_of_spot(const struct catalogue *catalogue, const char *spot,
                                 struct arena *arena)
{
    char *id = strchr(arena_strdup(arena, spot), '/');
    char *rest = id != nullptr ? strchr(id + 1, '/') : nullptr;
    if (rest == nullptr) {
        return (struct text){"", ""};
    }
    id++;
    *rest++ = '\0';
    rest[strcspn(rest, "/")] = '\0';
    const struct road *road =
        str_starts(spot, "road/") ? catalogue_find_road(catalogue, id) : nullptr;
    for (size_t i = 0; road != nullptr && i < road->landmarks_len; i++) {
        if (str_equal(road->landmarks[i].id, rest)) {
            return join(arena, road->name, road->landmarks[i].name);
        }
    }
    const struct estate *estate =
        str_starts(spot, "estate/") ? catalogue_find_estate(catalogue, id) : nullptr;
    return estate != nullptr ? estate->name : (struct text){"", ""};
}

/* Returns the name of the reported hazard. It is not personal data, because it is a fixed option
 * that kiosks show to every visitor. */
static struct text name_of_sight(const struct request_kind *kind, const char *what,
                                 const char *body, struct arena *arena)
{
    struct text name = {"", ""};
    json_auto_t *filing = what[0] != '\0' ? json_loads(body, 0, nullptr) : nullptr;
    for (size_t i = 0; i < kind->fields_len && text_is_empty(name); i++) {
        const struct field *field = &kind->fields[i];
        if (field->class == FIELD_CLASS_OPEN && field_find_option(field, what) != nullptr) {
            name = filed_option_name(filing, field, what, arena);
        }
    }
    return name;
}

enum {
    AT_KIND,
    AT_URGENCY,
    AT_STATE,
    AT_OWNER,
    AT_GRID,
    AT_FILED,
    AT_DUE,
    AT_STATION,
    AT_SPOT,
    AT_WHAT,
    AT_PROMISED,
    AT_BODY
};

static void describe_request(const struct catalogue *catalogue, const struct request_kind *kind,
                             struct query *row, struct arena *arena, struct incident *out)
{
    char number[NUMBER_SHOWN_SIZE];
    number_show(out->ref, number);
    out->kind = kind->id;
    out->title =
        join(arena, kind->name,
             name_of_sight(kind, query_text(row, AT_WHAT), query_text(row, AT_BODY), arena));
    out->place = place_of_spot(catalogue, query_text(row, AT_SPOT), arena);
    for (size_t i = 0; text_is_empty(out->place) && i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, out->grid)) {
            out->place = catalogue->grids[i].name;
        }
    }
    out->number = arena_strdup(arena, number);
    out->raised_at = query_int(row, AT_FILED);
    out->due_at = query_int(row, AT_DUE);
    out->staff = out->owner;
    out->result =
        out->state == INCIDENT_CLOSED ? arena_strdup(arena, query_text(row, AT_STATE)) : "";
}

/* Sets the title of a building rep's or a sensor's report. Both are filed on the staff's general
 * form, whose name says nothing. What was found is encrypted, so the title can name it only for an
 * unanswered door. */
static void name_report(struct store *store, const struct request_kind *kind, struct incident *out)
{
    if (kind != catalogue_find_jot(store_catalogue_locked(store), out->station)) {
        return;
    }
    static const enum msg titles[] = {MSG_WARDEN_ANNOUNCE, MSG_WARDEN_ANNOUNCE_DOOR,
                                      MSG_SENSOR_ANNOUNCE};
    int64_t title = db_int(store->db, -1,
                           "SELECT CASE w.is_door WHEN 0 THEN 0 ELSE 1 END"
                           " FROM warden_report w JOIN request r ON r.op = w.op"
                           " WHERE r.ticket = ?1"
                           " UNION ALL SELECT 2 FROM sensor_task WHERE ticket = ?1",
                           "s", out->ref);
    if (title >= 0) {
        out->title = text_of_message(titles[title]);
    }
}

static enum incident_state state_of_request(struct store *store, const char *state,
                                            const char *owner)
{
    struct member member;
    if (request_is_untaken(request_state_of(state))) {
        /* An owner who is not a staff member is an outside office, so the request counts as
         * taken. */
        return owner[0] == '\0' || member_find(store, owner, &member) ? INCIDENT_WAITING
                                                                      : INCIDENT_TAKEN;
    }
    return request_is_in_hand(request_state_of(state)) ? INCIDENT_TAKEN : INCIDENT_CLOSED;
}

/* Returns whether the urgency promises neither a visit nor anything within the hour. */
static bool is_leisurely(const struct urgency *urgency)
{
    const struct term *term = &urgency->term;
    return !urgency->is_arrival && term->n > (term->unit == TERM_MINUTES ? HOUR_S / MINUTE_S : 1);
}

/* Sets the incident's `is_urgent` and `can_wait`. A request is urgent, whatever its time limit, if
 * the quiet hours would otherwise use that limit up. */
static void judge_urgency(struct store *store, const struct urgency *urgency, instant filed_at,
                          instant due_at, struct incident *out)
{
    const struct escalation *settings =
        catalogue_find_escalation(store_catalogue_locked(store), out->station);
    instant now = store->env->wall(store->env->ctx);
    /* If the urgency is no longer in the content, the promised time limit decides instead. */
    struct urgency promised = {
        .term = {.unit = TERM_MINUTES, .n = (int32_t)((due_at - filed_at) / MINUTE_S)}};
    out->is_urgent =
        escalation_is_urgent(settings, urgency != nullptr ? urgency : &promised) ||
        (urgency != nullptr && escalation_is_due_early(settings, urgency, filed_at, due_at));
    out->can_wait = out->is_urgent && !out->is_confidential && urgency != nullptr &&
                    !urgency->is_danger && is_leisurely(urgency) &&
                    !escalation_is_morning_late(settings, now, due_at);
}

/* Updates a request's incident from the danger alarms of its merged group. Once those are closed,
 * the remaining work on the request is not urgent enough to wake anybody. */
static void follow_alarms(struct store *store, struct arena *arena, struct incident *out)
{
    struct alarm *alarms = nullptr;
    size_t n = life_list(store, out->ticket, arena, &alarms);
    for (size_t i = 0; i < n && alarms[i].closed_at == 0; i++) {
        out->is_owner_going = out->is_owner_going || (str_equal(alarms[i].ticket, out->ticket) &&
                                                      str_equal(alarms[i].taken_by, out->owner));
    }
    if (n > 0) {
        out->has_alarm = out->is_urgent = alarms[0].closed_at == 0;
        out->can_wait = false;
    }
}

static void follow_job(struct store *store, struct incident *out)
{
    instant since = out->is_urgent && out->state == INCIDENT_TAKEN
                        ? job_back_find_waiting(store, out->ref, store->env->wall(store->env->ctx))
                        : 0;
    if (since != 0) {
        out->state = INCIDENT_WAITING;
        out->is_job_back = true;
        out->moved_at = since > out->moved_at ? since : out->moved_at;
    }
}

static bool read_request(struct store *store, struct arena *arena, struct incident *out)
{
    const struct catalogue *catalogue = store_catalogue_locked(store);
    struct query *row =
        db_query(store->db,
                 "SELECT r.kind, r.urgency, CASE WHEN " REQUEST_IS_COUNTED " THEN r.state END,"
                 " r.owner, r.grid, r.filed_at, " REQUEST_NEXT_DUE ", k.station,"
                 " coalesce(s.spot, ''), coalesce(s.what, ''), " PROMISED_URGENCY
                 ", (SELECT " REQUEST_BODY " FROM op o WHERE o.n = s.op)"
                 " FROM request r JOIN kiosk k ON k.id = r.kiosk"
                 " LEFT JOIN sighting s ON s.op = r.op WHERE r.ticket = ?1",
                 "s", out->ref);
    if (!query_next(row)) {
        return false;
    }
    const struct request_kind *kind = retired_find_request(store, query_text(row, AT_KIND), arena);
    const struct urgency *urgency =
        promised_read(kind, query_text(row, AT_URGENCY), query_text(row, AT_PROMISED), arena);
    out->station = arena_strdup(arena, query_text(row, AT_STATION));
    out->owner = arena_strdup(arena, query_text(row, AT_OWNER));
    out->grid = arena_strdup(arena, query_text(row, AT_GRID));
    out->moved_at = db_int(
        store->db, query_int(row, AT_FILED),
        "SELECT at FROM ticket_event WHERE ticket = ?1 AND kind NOT IN('reply', 'add_words', 'contact')"
        " ORDER BY turn DESC LIMIT 1",
        "s", out->ref);
    out->state = state_of_request(store, query_text(row, AT_STATE), out->owner);
    /* A kind that is no longer in the content is treated as confidential, because it may have
     * been. */
    out->is_confidential = kind == nullptr || request_is_discreet(catalogue, kind) ||
                           complaint_is_about_staff(store, out->ref);
    if (out->is_confidential) {
        out->title = kind != nullptr ? kind->shown : text_of_message(MSG_ESCALATION_REQUEST);
    } else {
        describe_request(catalogue, kind, row, arena, out);
        name_report(store, kind, out);
    }
    judge_urgency(store, urgency, query_int(row, AT_FILED), query_int(row, AT_DUE), out);
    query_end(row);
    out->ticket = out->ref;
    out->can_wait = out->can_wait && !request_gist_tells_of_danger(store, out, kind, arena);
    follow_alarms(store, arena, out);
    follow_job(store, out);
    return true;
}

/* Returns the request's state if it is closed, or "". This also works for a merged duplicate, which
 * is closed with its lead. */
static const char *read_result(struct store *store, const char *ticket, struct arena *arena)
{
    struct query *row = db_query(
        store->db, "SELECT state FROM request r WHERE ticket = ?1 AND NOT " REQUEST_IS_AWAITED, "s",
        ticket);
    const char *result = query_next(row) ? arena_strdup(arena, query_text(row, 0)) : "";
    query_end(row);
    return result;
}

/* Adds the details of the request that raised this alarm. The alarm says how far staff have got,
 * and the request decides what messages may reveal. The request may be missing, because a kiosk can
 * send the alarm first. */
static void add_request(struct store *store, struct arena *arena, struct incident *out)
{
    char number[NUMBER_SHOWN_SIZE];
    const struct alarm *alarm = out->alarm;
    struct incident request = make_empty(REACH_REQUEST, alarm->ticket);
    number_show(alarm->ticket, number);
    out->ticket = alarm->ticket;
    out->number = arena_strdup(arena, number);
    out->request_result = "";
    out->is_repeat = life_is_repeat(store, alarm);
    if (read_request(store, arena, &request)) {
        out->is_confidential = request.is_confidential;
        out->kind = request.kind;
        out->title = request.title;
        out->place = request.place;
        out->number = request.number;
        out->owner = request.owner;
        out->grid = request.grid;
        out->promised_at = request.due_at;
        out->request_result =
            request.is_confidential ? "" : read_result(store, alarm->ticket, arena);
    }
    if (out->is_confidential) {
        out->raised_at = out->due_at = 0;
        out->staff = out->result = "";
    }
}

/* Fills in the incident for an alarm raised by a cry for help in a resident's text. It is always
 * confidential, because the group chat must not learn who wrote the text. */
static void add_cry(struct store *store, struct arena *arena, struct incident *out)
{
    struct incident request = make_empty(REACH_REQUEST, out->alarm->ticket);
    out->needs_manager = !read_request(store, arena, &request) || request.is_confidential;
    out->state = out->alarm->taken_at != 0 ? INCIDENT_TAKEN : out->state;
    out->ticket = out->alarm->ticket;
    out->owner = request.owner;
    out->is_confidential = true;
    out->kind = out->number = out->staff = out->result = out->request_result = "";
    out->raised_at = out->due_at = 0;
}

/* ---- care alerts ---- */

static void read_care(struct store *store, struct arena *arena, struct incident *out)
{
    struct query *query =
        db_query(store->db,
                 "SELECT taker, is_attended, knocked_at, is_dropped FROM care_alert"
                 " WHERE station = ?1 ORDER BY knocked_at",
                 "s", out->ref);
    while (query_next(query)) {
        const char *taker = query_text(query, 0);
        /* A member is named only if that one member has taken all the alerts. */
        out->staff =
            out->count++ == 0 || str_equal(out->staff, taker) ? arena_strdup(arena, taker) : "";
        out->untaken += taker[0] == '\0';
        out->is_dropped = out->is_dropped || query_int(query, 3) != 0;
        if (taker[0] == '\0' && query_int(query, 1) != 0 && out->doors++ == 0) {
            out->due_at = query_int(query, 2) + CARE_DOOR_MINUTES * (instant)MINUTE_S;
        }
    }
    out->station = out->ref;
    out->is_urgent = true;
    out->kind = INCIDENT_CARE;
    out->title = text_of_message(out->doors > 0 ? MSG_FOLLOW_DOOR_TITLE : MSG_ESCALATION_CARE);
    if (out->untaken > 0) {
        out->state = INCIDENT_WAITING;
    } else {
        out->state = out->count > 0 ? INCIDENT_TAKEN : INCIDENT_CLOSED;
    }
}

enum notification_priority incident_priority(const struct incident *incident)
{
    return str_equal(incident->topic, REACH_ALARM) && !incident->is_repeat ? NOTIFICATION_ALARM
                                                                           : NOTIFICATION_URGENT;
}

bool incident_read(struct store *store, const char *topic, const char *ref, struct arena *arena,
                   struct incident *out)
{
    *out = make_empty(topic, ref);
    if (str_equal(topic, INCIDENT_CARE)) {
        read_care(store, arena, out);
        return true;
    }
    if (!str_equal(topic, REACH_ALARM)) {
        return str_equal(topic, REACH_REQUEST) && read_request(store, arena, out);
    }
    bool is_found = read_alarm(store, arena, out);
    if (is_found && out->alarm->ticket[0] != '\0') {
        (cry_is(out->alarm) ? add_cry : add_request)(store, arena, out);
    }
    return is_found;
}
