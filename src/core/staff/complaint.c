#include "core/staff/complaint.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/privacy.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "lib/db/columns.h"

#define ANSWER_COMPLAINT "complaint"
#define ANSWER_MANAGER "head"
#define ANSWER_KIOSK "terminal"

enum subject { ABOUT_NO_STAFF, ABOUT_STAFF, ABOUT_MANAGER };

static const struct field *find_question(const struct request_kind *form, const char *answer)
{
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (field->kind != FIELD_TEXT && field_find_option(field, answer) != nullptr) {
            return field;
        }
    }
    return nullptr;
}

bool complaint_is_offered(const struct request_kind *form)
{
    return find_question(form, ANSWER_COMPLAINT) != nullptr;
}

/* Returns whether `value`, the answer to a form's question written as OPTION or OPTION.DETAIL,
 * chooses this option. */
static bool is_option(const json_t *value, const char *option)
{
    const char *id = json_string_value(value);
    return id != nullptr && strcspn(id, ".") == strlen(option) && str_starts(id, option);
}

/* Returns whether any answer in the request's body chooses this option. If the form's question with
 * that option is personal, its answer is encrypted and unreadable here, so true is returned to be
 * safe. */
static bool may_have_answer(const struct request_kind *form, const json_t *body, const char *option)
{
    const struct field *question = find_question(form, option);
    bool has = question != nullptr && question->class == FIELD_CLASS_PERSONAL;
    const char *id;
    json_t *value;
    json_object_foreach(json_object_get(body, "fields"), id, value)
    {
        has = has || is_option(value, option);
        for (size_t i = 0; i < json_array_size(value); i++) {
            has = has || is_option(json_array_get(value, i), option);
        }
    }
    return has;
}

static enum subject read_subject(const struct request_kind *form, const char *text)
{
    if (text[0] == '\0' ||
        (!complaint_is_offered(form) && strstr(text, "\"" ANSWER_COMPLAINT) == nullptr)) {
        return ABOUT_NO_STAFF;
    }
    json_auto_t *body = json_loads(text, 0, nullptr);
    const struct field *whom = find_question(form, ANSWER_KIOSK);
    bool is_about_kiosk =
        whom != nullptr &&
        is_option(json_object_get(json_object_get(body, "fields"), whom->id), ANSWER_KIOSK);
    enum subject subject = ABOUT_NO_STAFF;
    if (may_have_answer(form, body, ANSWER_COMPLAINT) && !is_about_kiosk) {
        subject = may_have_answer(form, body, ANSWER_MANAGER) ? ABOUT_MANAGER : ABOUT_STAFF;
    }
    return subject;
}

struct complaint {
    enum subject subject;
    char station[KIOSK_ID_SIZE];
    instant filed_at;
};

#define FILING_COLUMNS(FIRST, NEXT)                                                                \
    FIRST(FILING_COLUMN_KIND, REQUEST_FIRST_KIND)                                                  \
    NEXT(FILING_COLUMN_BODY, "o.body")                                                             \
    NEXT(FILING_COLUMN_CORRECTED_BODY, "r.corrected_body")                                         \
    NEXT(FILING_COLUMN_STATION, "k.station")                                                       \
    NEXT(FILING_COLUMN_FILED_AT, "r.filed_at")
enum { COLUMNS_NUMBERED(FILING_COLUMNS) };
#define SELECT_FILING_COLUMNS "SELECT " COLUMNS_SQL(FILING_COLUMNS)

/* Returns whether the request complains about staff or the manager, with its station and filing
 * time. Both the original and the corrected answers are read and the more restricted result is
 * kept, so that editing a complaint cannot reveal it to the person it is about. */
static struct complaint read_complaint(struct store *store, const char *ticket)
{
    struct complaint found = {.subject = ABOUT_NO_STAFF};
    struct query *row =
        db_query(store->db,
                 SELECT_FILING_COLUMNS " FROM request r JOIN op o ON o.n = r.op"
                                       " LEFT JOIN kiosk k ON k.id = r.kiosk WHERE r.ticket = ?1",
                 "s", ticket);
    if (!query_next(row)) {
        return found;
    }
    SCOPED_ARENA arena = {};
    const struct request_kind *form =
        retired_find_request(store, query_text(row, FILING_COLUMN_KIND), &arena);
    enum subject filed = read_subject(form, query_text(row, FILING_COLUMN_BODY)),
                 corrected = read_subject(form, query_text(row, FILING_COLUMN_CORRECTED_BODY));
    found.subject = filed > corrected ? filed : corrected;
    (void)str_copy(found.station, sizeof found.station, query_text(row, FILING_COLUMN_STATION));
    found.filed_at = query_int(row, FILING_COLUMN_FILED_AT);
    query_end(row);
    return found;
}

bool complaint_is_about_staff(struct store *store, const char *ticket)
{
    return read_complaint(store, ticket).subject != ABOUT_NO_STAFF;
}

/* Queries the id and name of the managers who may read a complaint about this station's own
 * manager: the other managers who are responsible for all stations. A manager whose account ended
 * after `promised_at` is still listed, because with an empty list the accused manager could read
 * the complaint. */
static struct query *list_others(struct store *store, const char *station, instant promised_at)
{
    return db_query(
        store->db,
        "SELECT m.id, m.name FROM member m WHERE m.role = 'head' AND m.station = ''"
        " AND (m.is_active <> 0 OR EXISTS (SELECT 1 FROM member_key k WHERE k.member = m.id"
        "  AND k.is_ended <> 0 AND k.until > ?2))"
        " AND EXISTS (SELECT 1 FROM member own WHERE own.role = 'head' AND own.is_active <> 0"
        "  AND own.id <> m.id AND (own.station = ?1 OR (own.station = '' AND own.id = ?3)))"
        " ORDER BY m.name, m.id",
        "sis", station, promised_at, MEMBER_FIRST_MANAGER);
}

bool complaint_bars(struct store *store, const struct member *member, const char *ticket)
{
    struct complaint complaint = read_complaint(store, ticket);
    if (complaint.subject != ABOUT_MANAGER || member->role != MEMBER_HEAD) {
        return complaint.subject != ABOUT_NO_STAFF && member->role != MEMBER_HEAD;
    }
    bool has_others = false, is_other = false;
    struct query *row = list_others(store, complaint.station, complaint.filed_at);
    while (query_next(row)) {
        has_others = true;
        is_other = is_other || str_equal(query_text(row, 0), member->id);
    }
    return has_others && !is_other;
}

const char *complaint_say_readers(struct store *store, const struct request_kind *form,
                                  const char *station, enum lang lang, struct arena *arena)
{
    constexpr int NAMES_MAX = 3;
    if (store == nullptr || !complaint_is_offered(form)) {
        return nullptr;
    }
    const char *names[NAMES_MAX];
    size_t n = 0;
    struct query *row = list_others(store, station, INT64_MAX);
    for (; query_next(row); n++) {
        if (n < NAMES_MAX) {
            names[n] = arena_strdup(arena, query_text(row, 1));
        }
    }
    if (n == 0) {
        return text_get(lang, MSG_COMPLAINT_NO_OTHER);
    }
    return text_fmt(arena, lang, MSG_COMPLAINT_TO_OTHER,
                    n > NAMES_MAX ? text_get(lang, MSG_COMPLAINT_OTHERS)
                                  : text_join(arena, lang, names, n));
}
