#include "service/intent/compose.h"

#include <inttypes.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/wipe.h"
#include "core/content/catalogue/discreet.h"
#include "core/crypto/keys.h"
#include "core/i18n/msg/additions.h"
#include "features/booking/answers.h"
#include "features/contacts/rename.h"
#include "features/requests/additions.h"
#include "service/intent/answer_text.h"
#include "service/intent/by_service.h"

/* Begins a member of the object that is being written. */
static void put_member(const char *name, struct buf *out)
{
    buf_printf(out, "%s\"%s\":", out->data[out->len - 1] == '{' ? "" : ",", name);
}

static void put_word(const char *name, const char *word, struct buf *out)
{
    if (word[0] != '\0') {
        put_member(name, out);
        buf_put_json(out, word);
    }
}

static void put_count(const char *name, int32_t count, struct buf *out)
{
    if (count != 0) {
        put_member(name, out);
        buf_printf(out, "%" PRId32, count);
    }
}

/* The parts that were said. */
static void put_place_json(const struct draft_place *place, int32_t note_s, struct buf *out)
{
    buf_putc(out, '{');
    put_word("road", place->road, out);
    put_word("landmark", place->landmark, out);
    put_word("side", place->side, out);
    put_word("point", place->point, out);
    put_word("estate", place->estate, out);
    put_count("building", place->building, out);
    put_count("unit", place->unit, out);
    put_word("room", place->room, out);
    put_word("words", place->words, out);
    put_count("note_s", note_s, out);
    buf_putc(out, '}');
}

/* OPTION, or OPTION.DETAIL; ids need no escapes. */
static void put_option_json(const struct field *field, const struct draft_answer *answer,
                            size_t option, struct buf *out)
{
    const struct option *detail = draft_detail(answer, field, option);
    buf_printf(out, "\"%s%s%s\"", field->options[option].id, detail ? "." : "",
               detail ? detail->id : "");
}

static void put_day_json(day_number day, const char *suffix, struct buf *out)
{
    struct date date = date_of_day(day);
    buf_printf(out, "\"%04d-%02d-%02d%s\"", date.year, date.month, date.day, suffix);
}

static void put_chosen_json(const struct field *field, const struct draft_answer *answer,
                            day_number today, struct buf *out)
{
    bool is_first = true;
    buf_putc(out, '[');
    for (int bit = 0; bit < 64; bit++) {
        if (!(answer->chosen & (UINT64_C(1) << bit))) {
            continue;
        }
        if (!is_first) {
            buf_putc(out, ',');
        }
        is_first = false;
        if (field->kind == FIELD_HALFDAYS) {
            put_day_json(today + bit / 2, bit % 2 ? ".pm" : ".am", out);
        } else {
            put_option_json(field, answer, (size_t)bit, out);
        }
    }
    buf_putc(out, ']');
}

static void put_choice_json(const struct field *field, const struct draft_answer *answer,
                            struct buf *out)
{
    for (size_t i = 0; i < field->options_len && i < 64; i++) {
        if (answer->chosen & (UINT64_C(1) << i)) {
            put_option_json(field, answer, i, out);
            return;
        }
    }
    buf_puts(out, "null");
}

static void put_answer_json(const struct field *field, const struct draft_answer *answer,
                            day_number today, struct buf *out)
{
    switch (field->kind) {
    case FIELD_CHOICE:
        put_choice_json(field, answer, out);
        break;
    case FIELD_CHOICES:
    case FIELD_HALFDAYS:
        put_chosen_json(field, answer, today, out);
        break;
    case FIELD_TEXT:
        if (answer->note_s > 0) {
            buf_printf(out, "{\"note_s\":%" PRId32 "}", answer->note_s);
        } else {
            buf_put_json(out, answer->text);
        }
        break;
    case FIELD_NUMBER:
        buf_printf(out, "%" PRId32, answer->number);
        break;
    case FIELD_DATE:
        put_day_json(answer->day, "", out);
        break;
    case FIELD_PLACE:
        put_place_json(&answer->place, answer->note_s, out);
        break;
    case FIELD_KIND_COUNT:
        buf_puts(out, "null");
        break;
    }
}

enum answers_part { ANSWERS_OPEN, ANSWERS_PERSONAL };

/* Appends the answers that are (or are not) sealed as one JSON object. */
static void put_answers(const struct draft *draft, const struct request_kind *kind,
                        enum answers_part part, day_number today, struct buf *out)
{
    bool is_first = true;
    buf_putc(out, '{');
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        if (draft_is_sealed(draft, kind, i) != (part == ANSWERS_PERSONAL) ||
            !draft_is_answered(draft, kind, i)) {
            continue;
        }
        if (!is_first) {
            buf_putc(out, ',');
        }
        is_first = false;
        buf_put_json(out, field->id);
        buf_putc(out, ':');
        put_answer_json(field, &draft->answers[i], today, out);
    }
    if (part == ANSWERS_PERSONAL && draft_has_addition(draft)) {
        put_member(ADDITION_FIELD, out);
        put_answer_json(&(struct field){.kind = FIELD_TEXT}, &draft->addition, today, out);
    }
    buf_putc(out, '}');
}

static bool has_sealed(const struct draft *draft, const struct request_kind *kind)
{
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (draft_is_sealed(draft, kind, i)) {
            return true;
        }
    }
    return draft_has_addition(draft);
}

static void put_shown(const struct draft *draft, const struct request_kind *kind,
                      enum answers_part part, const struct draft_words *words, struct buf *out)
{
    buf_putc(out, '{');
    if (part == ANSWERS_OPEN) {
        answered_put_shown(&draft->posting, out);
        by_service_put_shown(draft, kind, out);
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (draft_is_sealed(draft, kind, i) != (part == ANSWERS_PERSONAL) ||
            !draft_is_answered(draft, kind, i)) {
            continue;
        }
        buf_puts(out, out->data[out->len - 1] == '{' ? "" : ",");
        buf_put_json(out, kind->fields[i].id);
        buf_puts(out, ":[");
        buf_put_json(out, words[i].question);
        /* Their own words are the answer already. */
        if (kind->fields[i].kind != FIELD_TEXT) {
            buf_putc(out, ',');
            buf_put_json(out, words[i].answer);
        }
        buf_putc(out, ']');
    }
    if (part == ANSWERS_PERSONAL && draft_has_addition(draft)) {
        put_member(ADDITION_FIELD, out);
        buf_putc(out, '[');
        buf_put_json(out, text_get(LANG_ZH, MSG_ADDITION_LABEL));
        buf_putc(out, ']');
    }
    buf_putc(out, '}');
}

/* Appends the members that features/booking/answers.h describes. */
static void put_event_answers(const struct draft *draft, const struct request_kind *form,
                              const struct catalogue *catalogue, day_number today, struct buf *out)
{
    SCOPED_SECRET_ARENA arena = {};
    const struct phrasing as = {catalogue, &arena, LANG_ZH, instant_of_day(today, 0)};
    struct draft_words words[DRAFT_ANSWERS_MAX];
    put_member(BOOKING_ANSWERS_ASKED, out);
    for (size_t i = 0; i < form->fields_len; i++) {
        words[i] = (struct draft_words){text_in(form->fields[i].label, LANG_ZH),
                                        answer_text(&as, draft, form, i)};
        buf_putc(out, i == 0 ? '[' : ',');
        buf_put_json(out, words[i].question);
    }
    buf_putc(out, ']');
    if (draft_has_sealed(draft, form)) {
        put_member("fields", out);
        put_answers(draft, form, ANSWERS_PERSONAL, today, out);
        put_member("shown", out);
        put_shown(draft, form, ANSWERS_PERSONAL, words, out);
    }
}

/* Who to call, and the personal answers: what is sealed. "" when there is nothing of the kind. */
static void put_personal(const struct draft *draft, const struct request_kind *kind,
                         const struct catalogue *catalogue, day_number today, const char *phone,
                         struct buf *out)
{
    const struct draft_contact *contact = &draft->contact;
    bool has_phone = draft_has_phone(draft);
    bool has_fields = kind && has_sealed(draft, kind);
    char children[DRAFT_CHILDREN_SIZE] = "";
    const char *name = contact->name;
    if (draft_is_for_children(draft, catalogue) || draft_renames_several(draft)) {
        draft_join_children(draft, children);
    } else if (draft_is_renaming(draft) && str_equal(draft->ref, RENAME_CHILDREN)) {
        str_copy(children, sizeof children, name);
        name = "";
    }
    const struct request_kind *event_form =
        kind == nullptr ? draft_find_form(draft, catalogue) : nullptr;
    if (!has_phone && contact->name[0] == '\0' && !has_fields && event_form == nullptr &&
        children[0] == '\0' && contact->way != NOTIFY_NEIGHBOUR) {
        return;
    }
    buf_puts(out, "{\"name\":");
    buf_put_json(out, name);
    if (contact->address >= 0 && (size_t)contact->address < catalogue->addresses_len) {
        buf_puts(out, ",\"address\":");
        buf_put_json(out, catalogue->addresses[contact->address].zh);
    }
    buf_puts(out, ",\"phone\":");
    buf_put_json(out, phone);
    put_word("children", children, out);
    wipe_memory(children, sizeof children);
    if (event_form != nullptr) {
        put_event_answers(draft, event_form, catalogue, today, out);
    }
    if (contact->way != NOTIFY_OWN) {
        static const char *const words[] = {
            [NOTIFY_FAMILY] = "family", [NOTIFY_NEIGHBOUR] = "neighbour", [NOTIFY_TEXT] = "text"};
        put_word("notify", words[contact->way], out);
        put_word("home", contact->home, out);
    }
    if (has_fields) {
        buf_puts(out, ",\"fields\":");
        put_answers(draft, kind, ANSWERS_PERSONAL, today, out);
    }
    buf_putc(out, '}');
}

static bool fill_request(const struct draft *draft, const struct request_kind *kind,
                         const struct catalogue *catalogue, day_number today, struct intent *out)
{
    out->kind = OP_FILE;
    str_copy(out->file.request, sizeof out->file.request, kind->id);
    str_copy(out->file.grid, sizeof out->file.grid, draft_grid(draft, kind, catalogue));
    str_copy(out->file.urgency, sizeof out->file.urgency, draft_urgency(draft, kind)->id);
    str_copy(out->file.posting, sizeof out->file.posting, draft->posting.id);
    out->file.readers = draft->readers;
    struct draft_sighting sighting;
    if (draft_sighting(draft, kind, &sighting)) {
        place_to_spot(sighting.place, out->file.spot);
        str_copy(out->file.what, sizeof out->file.what, sighting.what->id);
    }
    struct buf fields = {0};
    put_answers(draft, kind, ANSWERS_OPEN, today, &fields);
    bool fits = str_copy(out->file.fields, sizeof out->file.fields, fields.data);
    buf_fini(&fields);
    return fits;
}

/* ---- what the visitor read ---- */

bool intent_show(const struct draft *draft, const struct request_kind *kind,
                 const struct draft_words words[DRAFT_ANSWERS_MAX], struct intent *intent)
{
    struct buf open = {0}, sealed = {0};
    put_shown(draft, kind, ANSWERS_OPEN, words, &open);
    bool fits = str_copy(intent->file.shown, sizeof intent->file.shown, open.data);
    if (intent->person.json[0] != '\0' && has_sealed(draft, kind)) {
        buf_append(&sealed, intent->person.json, strlen(intent->person.json) - 1);
        buf_puts(&sealed, ",\"shown\":");
        put_shown(draft, kind, ANSWERS_PERSONAL, words, &sealed);
        buf_putc(&sealed, '}');
        fits = fits && str_copy(intent->person.json, sizeof intent->person.json, sealed.data);
        keys_wipe(sealed.data, sealed.len);
    }
    buf_fini(&open);
    buf_fini(&sealed);
    return fits;
}

/* The op says which hours and place the visitor read, so that the hub can tell them of a change. */
static void note_as_read(const struct catalogue *catalogue, struct intent *out)
{
    const struct booking_extras *extras = &out->book.extras;
    struct session_plan plan;
    if (!catalogue_find_session(catalogue, out->book.session, &plan)) {
        return;
    }
    instant more_s = extras->slots > 1 ? (extras->slots - 1) * (plan.ends_at - plan.starts_at) : 0;
    out->book.starts_at = plan.starts_at;
    out->book.ends_at = plan.ends_at + more_s;
    (void)str_copy(out->book.where, sizeof out->book.where, text_in(plan.where, LANG_ZH));
    for (int32_t i = 0; i < extras->dates_n; i++) {
        char id[CONTENT_ID_SIZE];
        session_id_make(plan.series->id, extras->dates[i].day, -1, id);
        /* A confidential booking shows no place but the first. */
        struct text where = plan.series->is_confidential
                                ? plan.where
                                : catalogue_session_where(catalogue, plan.series, id);
        (void)str_copy(out->book.further_where[i], INTENT_WHERE_SIZE, text_in(where, LANG_ZH));
    }
}

bool intent_compose(const struct draft *draft, const struct catalogue *catalogue, day_number today,
                    const struct buf *note, struct intent *out)
{
    const struct request_kind *kind =
        draft->kind == DRAFT_REQUEST ? catalogue_find_request(catalogue, draft->ref) : NULL;
    memset(out, 0, sizeof *out);
    if (draft->kind == DRAFT_REQUEST && !kind) {
        return false;
    }
    out->revision = catalogue->revision;
    bool fits = true;
    if (kind) {
        fits = fill_request(draft, kind, catalogue, today, out);
    } else if (draft->kind == DRAFT_NAMING) {
        out->kind = draft_is_renaming(draft) ? OP_RENAME : OP_ENTRUST;
        out->move.names =
            str_equal(draft->ref, RENAME_CHILDREN) ? (int32_t)draft_count_children(draft) : 0;
        fits = str_copy(out->move.who, sizeof out->move.who, draft->ref);
    } else {
        out->kind = OP_BOOK;
        out->book.extras = draft->extras;
        out->book.was_open = draft->was_open;
        str_copy(out->book.session, sizeof out->book.session, draft->ref);
        out->book.seats = draft->seats;
        note_as_read(catalogue, out);
    }
    struct buf personal = {0};
    if (draft->contact.choice == PHONE_CHOICE_GIVEN) {
        (void)phone_dial(draft->contact.phone, out->person.phone);
    }
    put_personal(draft, kind, catalogue, today, out->person.phone, &personal);
    if (personal.len > 0) {
        fits = fits && str_copy(out->person.json, sizeof out->person.json, personal.data);
        if (draft_sends_note(draft, kind)) {
            out->person.note = note->data;
            out->person.note_len = note->len;
        }
    }
    if (personal.data) {
        wipe_memory(personal.data, personal.len);
    }
    buf_fini(&personal);

    out->person.erase_days = draft_asks(draft, catalogue)->erase_days;
    return fits;
}

void intent_note_language(struct intent *intent, const struct catalogue *catalogue, enum lang lang)
{
    static const char ending[] = ",\"lang\":\"en\"}";
    if (lang != LANG_EN) {
        return;
    }
    const struct request_kind *kind =
        intent->kind == OP_FILE ? catalogue_find_request(catalogue, intent->file.request) : nullptr;
    intent->is_in_english = kind != nullptr && !request_is_discreet(catalogue, kind);
    char *json = intent->person.json;
    size_t len = strlen(json);
    /* The answers matter more, so a personal part that is full goes without it. */
    if (len > strlen("{}") && len - 1 + sizeof ending <= sizeof intent->person.json) {
        memcpy(json + len - 1, ending, sizeof ending);
    }
}
