#include "features/requests/jot.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/field_range.h"
#include "core/content/catalogue/filed_option.h"
#include "core/domain/member.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "lib/db/db.h"

bool jot_find_kiosk(struct store *store, const char *station, char id[KIOSK_ID_SIZE])
{
    struct query *query = db_query(store_db(store),
                                   "SELECT id FROM kiosk WHERE ?1 IN ('', station)"
                                   " ORDER BY CAST(state <> 'active' AS INTEGER), number LIMIT 1",
                                   "s", station);
    if (!query_next(query)) {
        return false;
    }
    str_copy(id, KIOSK_ID_SIZE, query_text(query, 0));
    query_end(query);
    return true;
}

const struct field *jot_find_line(const struct request_kind *kind)
{
    const struct field *line = NULL;
    for (size_t i = 0; i < kind->fields_len; i++) {
        if (line == NULL && kind->fields[i].kind == FIELD_TEXT) {
            line = &kind->fields[i];
        } else if (kind->fields[i].is_required) {
            return NULL;
        }
    }
    return line;
}

bool jot_find_at(struct store *store, const struct member *member, const char *station,
                 struct jot_form *out)
{
    struct kiosk_row kiosk;
    struct right_matter matter = {.is_of_station = true};
    if (!jot_find_kiosk(store, station, out->kiosk) || !query_kiosk(store, out->kiosk, &kiosk)) {
        return false;
    }
    out->kind = catalogue_find_jot(store_catalogue(store), kiosk.station);
    out->what = out->kind != NULL ? jot_find_line(out->kind) : NULL;
    matter.is_confidential = out->kind != NULL && out->kind->is_confidential;
    return out->what != NULL && member_may(member->role, RIGHT_JOT, &matter);
}

void jot_fini(struct jot *jot)
{
    buf_fini(&jot->body);
    free(jot->box);
    *jot = (struct jot){.box = NULL};
}

const char *jot_cut_words(const json_t *person, struct arena *arena)
{
    enum { WORDS_POINTS = 24 };
    void *first = json_object_iter(json_object_get(person, "fields"));
    const char *text = json_string_value(json_object_iter_value(first));
    if (text == NULL) {
        return "";
    }
    size_t len = strlen(text), at = 0, bytes = 0;
    for (int i = 0; i < WORDS_POINTS && at < len; i++) {
        (void)utf8_next(text + at, len - at, &bytes);
        at += bytes;
    }
    return arena_printf(arena, "%.*s%s", (int)at, text, at < len ? "…" : "");
}

const struct field *jot_find_topic_field(const struct request_kind *form)
{
    for (size_t i = 0; form != NULL && form->visitors == 0 && i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (field->kind == FIELD_CHOICE && field->class != FIELD_CLASS_PERSONAL &&
            !form->is_confidential && !field_is_only_urgency(form, field)) {
            return field;
        }
    }
    return NULL;
}

static struct text name_topic(const struct request_kind *form, const json_t *filing,
                              struct arena *arena)
{
    const struct field *field = jot_find_topic_field(form);
    const char *id = field != NULL ? row_text(json_object_get(filing, "fields"), field->id) : "";
    return id[0] == '\0' || str_equal(id, "other") ? (struct text){"", ""}
                                                   : filed_option_name(filing, field, id, arena);
}

struct text jot_find_topic(struct store *store, const json_t *filing, struct arena *arena)
{
    return name_topic(retired_find_request(store, row_text(filing, "request"), arena), filing,
                      arena);
}

struct filing_subject jot_read_subject(const struct catalogue *catalogue,
                                       const struct request_kind *form, const json_t *filing)
{
    SCOPED_ARENA arena = {};
    struct filing_subject subject = filing_read_subject(catalogue, form, filing);
    bool is_noted = form != nullptr && form->visitors == 0 && !request_is_discreet(catalogue, form);
    for (enum lang lang = 0; is_noted && lang < LANG_COUNT; lang++) {
        const char *topic = text_in(name_topic(form, filing, &arena), lang);
        (void)str_copy(subject.heading[lang], FILING_NAME_SIZE,
                       topic[0] != '\0' ? topic : text_get(lang, MSG_NOTED_CALL_HEADING));
    }
    return subject;
}

const char *jot_say_author(struct store *store, const json_t *filing, instant filed_at,
                           enum lang lang, struct arena *arena)
{
    struct member author;
    bool is_known = member_find(store, row_text(filing, "helper"), &author);
    const char *topic = text_in(jot_find_topic(store, filing, arena), lang);
    const char *title =
        text_fmt(arena, lang, MSG_READ_OUT_NOTE_TITLE,
                 is_known ? author.name : text_get(lang, MSG_READ_OUT_SOME_COLLEAGUE),
                 text_date(arena, lang, filed_at), text_clock(arena, filed_at));
    return topic[0] != '\0' ? arena_printf(arena, "%s · %s", topic, title) : title;
}
