#include "features/wardens/view.h"

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/text.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/promised.h"
#include "features/care/concern.h"
#include "lib/db/columns.h"

constexpr int CLOSED_SHOWN_S = 7 * DAY_S;

/* ---- elders ---- */

struct warden_elder warden_open_elder(const struct warden_reader *reader,
                                      const struct care_file *file, struct access_shown *shown)
{
    const struct person *person = &file->person;
    json_auto_t *sealed = envelope_open(reader->store, reader->keys, person->op, nullptr);
    struct person_details details = person_details_take(sealed, reader->arena);
    access_add_shown(shown, person->id);
    return (struct warden_elder){
        .file = file,
        .name = details.name[0] != '\0' ? details.name
                                        : people_number_words(person, reader->lang, reader->arena),
        .building = people_building_words(store_catalogue(reader->store), reader->lang,
                                          person->estate, person->building, reader->arena),
        .door = people_door_words(&details, reader->lang, reader->arena),
        .phone = details.phone};
}

#define VISIT_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(VISIT_COLUMN_ID, "id")                                                                   \
    NEXT(VISIT_COLUMN_RESULT, "result")                                                            \
    NEXT(VISIT_COLUMN_AT, "at")                                                                    \
    NEXT(VISIT_COLUMN_DAY, "day")                                                                  \
    NEXT(VISIT_COLUMN_MEMBER, "member")
enum { COLUMNS_NUMBERED(VISIT_COLUMNS) };
#define SELECT_VISIT_COLUMNS "SELECT " COLUMNS_SQL(VISIT_COLUMNS)

struct warden_visits warden_find_visits(const struct warden_reader *reader, const char *warden,
                                        const struct care_file *file)
{
    struct care_standing standing;
    day_number today = day_of_instant(reader->now);
    care_stand(reader->store, file, reader->now, &standing);
    const struct care_due *due = care_due_by(&standing, CARE_BY_VISIT);
    unsigned questions = CARE_CONCERN_HOSPITAL | CARE_CONCERN_RETURN;
    struct warden_visits visits = {
        .has_alert = standing.alert != CARE_CALM,
        .place = standing.place,
        .is_away = standing.place != CARE_AT_HOME && standing.alert == CARE_CALM &&
                   (care_find_follow_ups(&standing, reader->now) & questions) == 0,
        .next_on = due != nullptr ? due->day : 0};
    struct query *last = db_query(
        reader->store->db,
        SELECT_VISIT_COLUMNS
        " FROM care_entry WHERE person = ?1"
        " AND undone = '' AND result NOT IN('open', 'shut', 'unseen', 'unanswered', 'later',"
        " 'unreached', 'going', 'planned')"
        " ORDER BY day DESC, at DESC, turn DESC LIMIT 1",
        "s", file->person.id);
    if (query_next(last)) {
        int result = care_result_parse(query_text(last, VISIT_COLUMN_RESULT));
        if (result == CARE_NO_ANSWER) {
            day_number day = (day_number)query_int(last, VISIT_COLUMN_DAY);
            visits.has_only_day = day_of_instant(query_int(last, VISIT_COLUMN_AT)) != day;
            visits.knocked_at =
                visits.has_only_day ? instant_of_day(day, 0) : query_int(last, VISIT_COLUMN_AT);
        } else if (result == CARE_SEEN && query_int(last, VISIT_COLUMN_DAY) == today &&
                   !visits.has_alert) {
            visits.seen_at = query_int(last, VISIT_COLUMN_AT);
            str_copy(visits.own_entry, sizeof visits.own_entry,
                     str_equal(query_text(last, VISIT_COLUMN_MEMBER), warden)
                         ? query_text(last, VISIT_COLUMN_ID)
                         : "");
        }
        query_end(last);
    }
    visits.is_due = visits.has_alert ||
                    (visits.seen_at == 0 && !visits.is_away && file->person.state == PERSON_HERE &&
                     (visits.knocked_at != 0 || (due != nullptr && due->day <= today)));
    return visits;
}

/* ---- requests ---- */

#define MATTER_COLUMNS                                                                             \
    "SELECT r.state, r.filed_at, CASE WHEN " PROMISED_HAS_COME                                     \
    " THEN 0 ELSE r.due_at END, r.op, r.kind, "
#define IS_RECENT "(" REQUEST_IS_AWAITED " OR r.closed_at > ?2) AND r.state <> 'withdrawn'"
#define MATTER_ORDER " ORDER BY r.closed_at DESC NULLS FIRST, r.op DESC"
enum { AT_STATE, AT_FILED, AT_DUE, AT_OP, AT_KIND, AT_MORE };

static void add_matter(struct query *row, const char *title, const char *person,
                       struct warden_matters *out)
{
    out->all[out->n++] =
        (struct warden_matter){title, person, request_state_of(query_text(row, AT_STATE)),
                               query_int(row, AT_FILED), query_int(row, AT_DUE)};
}

void warden_list_reports(const struct warden_reader *reader, const char *warden,
                         struct warden_matters *out)
{
    struct query *row =
        db_query(reader->store->db,
                 MATTER_COLUMNS "w.person FROM warden_report w JOIN request r ON r.op = w.op"
                                " WHERE w.member = ?1 AND " IS_RECENT MATTER_ORDER " LIMIT ?3",
                 "sii", warden, reader->now - CLOSED_SHOWN_S, (int64_t)WARDEN_MATTERS_MAX);
    out->n = 0;
    while (query_next(row)) {
        json_auto_t *sealed =
            envelope_open(reader->store, reader->keys, query_int(row, AT_OP), nullptr);
        const char *finding =
            text_word(reader->lang, "warden_finding", row_text(sealed, "finding"));
        add_matter(row,
                   finding != nullptr ? finding : text_get(reader->lang, MSG_WARDEN_FINDING_OTHER),
                   arena_strdup(reader->arena, query_text(row, AT_MORE)), out);
    }
}

/* Returns the title that a warden may see, or NULL if the request is not public or not about the
 * warden's building. */
static const char *find_public_title(const struct warden_reader *reader,
                                     const struct warden_charge *charge,
                                     const struct request_kind *kind, const json_t *filing)
{
    const json_t *fields = json_object_get(filing, "fields");
    const struct field *where = request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN);
    const struct field *what = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    const json_t *place = where != nullptr ? json_object_get(fields, where->id) : nullptr;
    if (!str_equal(row_text(place, "estate"), charge->estate->id) ||
        row_int(place, "building") != charge->building || row_text(place, "room")[0] != '\0') {
        return nullptr;
    }
    const char *answer = what != nullptr ? row_text(fields, what->id) : "";
    struct text chosen = filed_option_name(filing, what, answer, reader->arena);
    const char *name = text_in(kind->name, reader->lang);
    return !text_is_empty(chosen)
               ? arena_printf(reader->arena, "%s · %s", name, text_in(chosen, reader->lang))
               : name;
}

void warden_list_public(const struct warden_reader *reader, const struct warden_charge *charge,
                        struct warden_matters *out)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    out->n = 0;
    if (charge->estate == nullptr) {
        return;
    }
    struct query *row =
        db_query(reader->store->db,
                 MATTER_COLUMNS REQUEST_BODY " FROM request r JOIN op o ON o.n = r.op"
                                             " WHERE " IS_RECENT " AND " REQUEST_IS_COUNTED
                                             " AND instr(" REQUEST_BODY ", ?1) > 0" MATTER_ORDER,
                 "si", charge->estate->id, reader->now - CLOSED_SHOWN_S);
    while (out->n < WARDEN_MATTERS_MAX && query_next(row)) {
        const struct request_kind *kind =
            catalogue_find_request(catalogue, query_text(row, AT_KIND));
        json_auto_t *body = json_loads(query_text(row, AT_MORE), 0, nullptr);
        const char *title = kind == nullptr || request_is_discreet(catalogue, kind)
                                ? nullptr
                                : find_public_title(reader, charge, kind, body);
        if (title != nullptr) {
            add_matter(row, title, "", out);
        }
    }
    query_end(row);
}

bool warden_has_reported_door(const struct warden_reader *reader, const char *warden,
                              const char *person)
{
    return db_int(
               reader->store->db, 0,
               "SELECT 1 FROM warden_report w JOIN request r ON r.op = w.op WHERE w.member = ?1"
               " AND w.person = ?2 AND w.is_door = 1 AND r.filed_at >= ?3 AND " REQUEST_IS_AWAITED
               " LIMIT 1",
               "ssi", warden, person, instant_of_day(day_of_instant(reader->now), 0)) != 0;
}
