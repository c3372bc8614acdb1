#include "service/public/job_sheet.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/domain/calendar.h"
#include "core/fleet/safekeeping.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "core/store/open_envelope.h"
#include "core/store/retired.h"
#include "features/riders/amenity.h"
#include "features/riders/content.h"

enum { TAIL_LEN = 3 };

/* ---- the filing ---- */

static json_t *load_filing(struct store *store, const char *ticket)
{
    struct query *row = db_query(
        store->db, "SELECT o.body FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1", "s",
        ticket);
    json_t *body = query_next(row) ? json_loads(query_text(row, 0), 0, NULL) : NULL;
    query_end(row);
    return body;
}

/* NULL: there is none, or it is erased. */
static json_t *open_personal(const struct job_reader *reader, const char *ticket)
{
    int64_t op =
        db_int(reader->store->db, 0, "SELECT op FROM request WHERE ticket = ?1", "s", ticket);
    return envelope_open(reader->store, reader->keys, op, NULL);
}

static const json_t *find_value(const json_t *part, const char *id)
{
    return json_object_get(json_object_get(part, "fields"), id);
}

/* The answer as the visitor read it, or NULL. */
static const char *find_shown(const json_t *part, const char *id)
{
    return json_string_value(
        json_array_get(json_object_get(json_object_get(part, "shown"), id), 1));
}

/* ---- answers ---- */

/* The visitor may have read "tomorrow", which is not true for long. */
static const char *say_day(const struct job_reader *reader, const char *value)
{
    struct date date;
    size_t len = strcspn(value, ".");
    if (!date_parse(arena_strndup(reader->arena, value, len), &date)) {
        return "";
    }
    const char *day = text_day(reader->arena, reader->lang, instant_of_day(day_of_date(date), 0));
    enum msg half = str_equal(value + len, ".am") ? MSG_JOB_PAGE_MORNING : MSG_JOB_PAGE_AFTERNOON;
    return value[len] == '\0' ? day : text_fmt(reader->arena, reader->lang, half, day);
}

/* Every word comes from the content or the calendar, so nothing typed can get through. */
static const char *say_one(const struct job_reader *reader, const struct field *field,
                           const json_t *value)
{
    const char *id = json_is_string(value) ? json_string_value(value) : "";
    if (field->kind == FIELD_NUMBER) {
        return json_is_integer(value) ? text_number(reader->arena, json_integer_value(value)) : "";
    }
    if (field->kind == FIELD_DATE || field->kind == FIELD_HALFDAYS) {
        return say_day(reader, id);
    }
    size_t len = strcspn(id, ".");
    const struct option *option = field_find_option(field, arena_strndup(reader->arena, id, len));
    const char *name = option != NULL ? text_in(option->name, reader->lang) : "";
    for (size_t i = 0; option != NULL && id[len] != '\0' && i < option->details_len; i++) {
        if (str_equal(option->details[i].id, id + len + 1)) {
            return text_fmt(reader->arena, reader->lang, MSG_REQUESTS_PAIR, name,
                            text_in(option->details[i].name, reader->lang));
        }
    }
    return name;
}

static const char *say_answer(const struct job_reader *reader, const struct field *field,
                              const json_t *value)
{
    size_t n = 0;
    const char **parts = arena_array(reader->arena, json_array_size(value) + 1, sizeof *parts);
    for (size_t i = 0; i < json_array_size(value); i++) {
        parts[n] = say_one(reader, field, json_array_get(value, i));
        n += parts[n][0] != '\0';
    }
    return n > 0 ? text_join(reader->arena, reader->lang, parts, n) : say_one(reader, field, value);
}

static const char *name_place(const struct job_reader *reader, const json_t *place, bool is_open)
{
    const struct catalogue *catalogue = store_catalogue(reader->store);
    const struct estate *estate = catalogue_recall_estate(catalogue, row_text(place, "estate"));
    const struct road *road = catalogue_find_road(catalogue, row_text(place, "road"));
    int64_t building = is_open ? row_int(place, "building") : 0;
    if (estate != NULL) {
        return building_address(estate, building, BUILDING_USUAL, reader->lang, reader->arena);
    }
    const struct landmark *landmark =
        road != NULL && is_open ? road_find_landmark(road, row_text(place, "landmark")) : NULL;
    const char *name = road != NULL ? text_in(road->name, reader->lang) : "";
    return landmark == NULL
               ? name
               : arena_printf(reader->arena, "%s %s", name, text_in(landmark->name, reader->lang));
}

static const char *say_place(const struct job_reader *reader, const char *ticket,
                             const json_t *filing, const struct field *field)
{
    const json_t *place = find_value(filing, field->id);
    if (place != NULL) {
        return name_place(reader, place, field->class == FIELD_CLASS_OPEN);
    }
    json_t *personal = open_personal(reader, ticket);
    const char *name = name_place(reader, find_value(personal, field->id), false);
    json_decref(personal);
    return name;
}

static void add_answers(const struct job_reader *reader, const char *ticket, const json_t *filing,
                        const struct request_kind *kind, struct job_sheet *sheet)
{
    sheet->answers = arena_array(reader->arena, kind->fields_len + 1, sizeof *sheet->answers);
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        if (field->kind == FIELD_PLACE && sheet->place[0] == '\0') {
            sheet->place = say_place(reader, ticket, filing, field);
            sheet->lacks_place = sheet->place[0] == '\0';
        }
        bool is_fixed = field->class == FIELD_CLASS_OPEN && field->kind != FIELD_TEXT &&
                        field->kind != FIELD_PLACE;
        const char *answer =
            is_fixed ? say_answer(reader, field, find_value(filing, field->id)) : "";
        if (answer[0] != '\0') {
            sheet->answers[sheet->answers_len++] =
                (struct job_answer){text_in(field->label, reader->lang), answer};
        }
    }
}

/* The answers belong to the form that was filed, also if staff have changed the kind since. */
struct job_sheet job_sheet_read(const struct job_reader *reader, const struct job *job)
{
    struct store *store = reader->store;
    json_t *filing = load_filing(store, job->ticket);
    const char *form = row_text(filing, "request"), *spot = row_text(filing, "spot");
    const struct amenity *amenity =
        str_starts(spot, AMENITY_SPOT)
            ? catalogue_find_amenity(store_catalogue(store), spot + strlen(AMENITY_SPOT))
            : NULL;
    struct job_sheet sheet = {
        .kind = text_in(retired_find_title(store, true, job->kind, reader->arena), reader->lang),
        .party = text_in(job->name, reader->lang),
        .tail = job->ticket + strlen(job->ticket) - TAIL_LEN,
        .place = amenity != NULL ? text_in(amenity->name, reader->lang) : ""};
    if (!retired_is_discreet(store, true, form)) {
        add_answers(reader, job->ticket, filing, retired_find_request(store, form, reader->arena),
                    &sheet);
    }
    json_decref(filing);
    return sheet;
}

/* ---- after a restore ---- */

bool job_sheet_is_held(struct store *store, const struct job *job, instant now)
{
    struct restore_loss loss;
    (void)restore_loss_read(store, now, &loss); /* A loss that is too old to be shown counts too. */
    return loss.restored_at != 0 && (!loss.is_counted || loss.others > 0) &&
           job->passed_at <= loss.to &&
           db_int(store->db, 0,
                  "SELECT 1 FROM job_step WHERE job = ?1 AND member <> '' AND at >= ?2 LIMIT 1",
                  "ii", job->op, loss.restored_at) == 0;
}

/* ---- the resident ---- */

static void add_doors(const struct job_reader *reader, const struct request_kind *kind,
                      const json_t *part, struct job_contact *out)
{
    for (size_t i = 0; i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        const json_t *place = field->kind == FIELD_PLACE ? find_value(part, field->id) : NULL;
        const char *shown = find_shown(part, field->id);
        if (place == NULL) {
            continue;
        }
        if (shown == NULL) { /* Kiosks of the first release send only the parts. */
            int64_t unit = row_int(place, "unit");
            shown =
                arena_printf(reader->arena, "%s %s%s%s %s", name_place(reader, place, true),
                             unit > 0 ? text_number(reader->arena, unit) : "", unit > 0 ? "-" : "",
                             row_text(place, "room"), row_text(place, "words"));
        } else {
            shown = building_update_shown(store_catalogue(reader->store), place, shown,
                                          reader->lang, reader->arena);
        }
        out->doors[out->doors_len++] = (struct job_answer){text_in(field->label, reader->lang),
                                                           arena_strdup(reader->arena, shown)};
    }
}

bool job_sheet_read_contact(const struct job_reader *reader, const struct job *job,
                            struct job_contact *out)
{
    struct arena *arena = reader->arena;
    json_t *personal =
        job_may_see_contact(reader->store, job) ? open_personal(reader, job->ticket) : NULL;
    if (personal == NULL) {
        return false;
    }
    json_t *filing = load_filing(reader->store, job->ticket);
    const struct request_kind *kind =
        retired_find_request(reader->store, row_text(filing, "request"), arena);
    const char *name = row_text(personal, "name"), *way = row_text(personal, "notify");
    *out = (struct job_contact){
        .name =
            arena_printf(arena, "%s%s", name, name[0] != '\0' ? row_text(personal, "address") : ""),
        .phone = arena_strdup(arena, row_text(personal, "phone")),
        .advice =
            str_equal(way, "neighbour") ? NULL : text_word(reader->lang, "notify_staff", way)};
    if (kind != NULL) {
        out->doors = arena_array(arena, 2 * kind->fields_len + 1, sizeof *out->doors);
        add_doors(reader, kind, filing, out);
        add_doors(reader, kind, personal, out);
    }
    json_decref(filing);
    json_decref(personal);
    return true;
}

/* ---- the party's own steps ---- */

bool job_sheet_is_own_report(struct store *store, const struct job *job)
{
    return job->state == JOB_FINISHED &&
           db_int(store->db, 0, "SELECT 1 FROM job_step WHERE op = ?1 AND member = ''", "i",
                  job->finish_op) != 0;
}

bool job_sheet_is_own_photo(struct store *store, const struct job *job, int64_t photo_op)
{
    return job_sheet_is_own_report(store, job) &&
           db_int(store->db, 0,
                  "SELECT 1 FROM request_photo p JOIN op o ON o.n = p.op WHERE p.ticket = ?1"
                  " AND p.op = ?2 AND p.step = ?3 AND o.kind = 'job_photo'",
                  "sii", job->ticket, photo_op, job->finish_op) != 0;
}

const char *job_sheet_name_party(struct store *store, int64_t step_op, enum lang lang,
                                 struct arena *arena)
{
    const char *name = "";
    struct query *row = db_query(
        store->db,
        "SELECT j.name, j.name_en FROM job_step s JOIN job j ON j.op = s.job WHERE s.op = ?1", "i",
        step_op);
    if (query_next(row)) {
        name = arena_strdup(arena,
                            text_in((struct text){query_text(row, 0), query_text(row, 1)}, lang));
        query_end(row);
    }
    return name;
}
