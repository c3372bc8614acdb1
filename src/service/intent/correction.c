#include "service/intent/correction.h"

#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/phrase.h"
#include "core/store/envelopes/typed.h"
#include "features/contacts/rename.h"
#include "service/intent/addition.h"
#include "service/intent/answer_text.h"
#include "service/intent/compose.h"

/* ---- what is offered ---- */

const struct request_kind *correction_find_form(const struct ticket_reading *reading)
{
    if (reading->view.is_request) {
        return reading->kind;
    }
    return reading->series != nullptr ? reading->series->form : nullptr;
}

static bool is_changeable(const struct ticket_reading *reading)
{
    if (reading->view.is_request) {
        return ticket_describe_move(reading, OP_ADD_WORDS).is_offered;
    }
    return reading->audience == READER_SLIP && reading->may_move && !reading->is_pending &&
           ticket_is_ahead(reading);
}

/* Returns whether the form's answers may be corrected. They may not if the questions would
 * distinguish a confidential form from the ordinary one that disguises it. Nor may they after staff
 * have changed the request's kind, because its original form is then unknown. */
static bool offers_questions(const struct ticket_reading *reading)
{
    const struct ticket_view *view = &reading->view;
    for (size_t i = 0; i < view->events_len; i++) {
        if (op_kind_parse(view->events[i].kind) == OP_RECLASSIFY) {
            return false;
        }
    }
    return ticket_shows_programme(reading) && reading->station != nullptr &&
           (!view->is_request ||
            (reading->kind->visitors != 0 && view->status.role == REQUEST_ROLE_RESIDENT));
}

static const char *choose_icon(const struct field *field)
{
    switch (field->kind) {
    case FIELD_PLACE:
        return "pin";
    case FIELD_DATE:
    case FIELD_HALFDAYS:
        return "calendar";
    default:
        return "list";
    }
}

static size_t list_questions(const struct ticket_reading *reading, struct correction_item *out)
{
    const struct request_kind *form = correction_find_form(reading);
    size_t n = 0;
    for (size_t i = 0; form != nullptr && i < form->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &form->fields[i];
        const struct field *asked = field;
        while (asked->condition.kind == CONDITION_UNLESS) {
            asked = &form->fields[asked->condition.field];
        }
        if (asked->condition.kind == CONDITION_NONE) {
            out[n++] = (struct correction_item){field->id, text_in(field->label, reading->lang),
                                                choose_icon(field), field};
        }
    }
    return n;
}

size_t correction_list(const struct ticket_reading *reading,
                       struct correction_item out[CORRECTION_ITEMS_MAX])
{
    if (!is_changeable(reading)) {
        return 0;
    }
    size_t n = offers_questions(reading) ? list_questions(reading, out) : 0;
    bool is_for_children =
        !reading->view.is_request && reading->series != nullptr && reading->series->is_collected;
    if (reading->view.has_phone && !is_for_children) {
        out[n++] = (struct correction_item){
            CORRECTING_PHONE, text_get(reading->lang, MSG_CORRECTING_PHONE), .icon = "phone"};
    }
    return n;
}

bool correction_is_only_phone(const struct ticket_reading *reading)
{
    struct correction_item items[CORRECTION_ITEMS_MAX];
    return correction_list(reading, items) == 1 && str_equal(items[0].id, CORRECTING_PHONE);
}

bool correction_find(const struct ticket_reading *reading, const char *id,
                     struct correction_item *out)
{
    struct correction_item items[CORRECTION_ITEMS_MAX];
    for (size_t i = correction_list(reading, items); i-- > 0;) {
        if (str_equal(items[i].id, id)) {
            *out = items[i];
            return true;
        }
    }
    return false;
}

/* ---- the draft ---- */

static size_t get_index(const struct ticket_reading *reading, const struct field *field)
{
    return (size_t)(field - correction_find_form(reading)->fields);
}

void correction_begin(const struct ticket_reading *reading, const struct correction_item *item,
                      struct draft *draft)
{
    const struct request_kind *kind = correction_find_form(reading);
    if (reading->view.is_request) {
        draft_begin_request(draft, kind);
    } else {
        draft_begin(draft, DRAFT_BOOKING, reading->view.session);
        draft_note_questions(draft, kind);
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        draft->answers[i].is_settled = !correcting_includes(kind, item->field, &kind->fields[i]);
    }
    /* This also keeps a station card from filling in an address. */
    draft->contact.choice = PHONE_CHOICE_NONE;
}

bool correction_is_answered(const struct ticket_reading *reading,
                            const struct correction_item *item, const struct draft *draft)
{
    return draft_is_answered(draft, correction_find_form(reading), get_index(reading, item->field));
}

static bool is_spoken(const struct ticket_reading *reading, const struct correction_item *item,
                      const struct draft *draft)
{
    return draft->answers[get_index(reading, item->field)].note_s > 0;
}

/* ---- what the visitor is told ---- */

static enum correcting_effect find_effect(const struct ticket_reading *reading,
                                          const struct field *field)
{
    const struct ticket_view *view = &reading->view;
    return correcting_find_effect(
        &(struct correcting_request){reading->catalogue, reading->kind, reading->station->id,
                                     view->urgency, view->status,
                                     .has_visit = view->agreed_until > reading->now},
        field);
}

const char *correction_foretell(const struct ticket_reading *reading,
                                const struct correction_item *item, const struct draft *draft)
{
    static const enum msg sentences[] = {[CORRECTING_REPLACES] = MSG_CORRECTING_WILL_REPLACE,
                                         [CORRECTING_ADDS] = MSG_CORRECTING_WILL_ADD,
                                         [CORRECTING_WAITS] = MSG_CORRECTING_WILL_WAIT};
    if (!reading->view.is_request) {
        return text_get(reading->lang, correcting_only_adds(item->field)
                                           ? MSG_CORRECTING_WILL_ADD
                                           : MSG_CORRECTING_WILL_SHOW_BOTH);
    }
    bool has_note = draft != nullptr && draft_sends_note(draft, reading->kind);
    return text_get(reading->lang,
                    sentences[has_note ? CORRECTING_WAITS : find_effect(reading, item->field)]);
}

const char *correction_say_outcome(const struct ticket_reading *reading, const char *id, bool waits)
{
    const struct request_kind *form = correction_find_form(reading);
    const struct field *field = form != nullptr ? request_find_field(form, id) : nullptr;
    bool is_added = field != nullptr && correcting_only_adds(field);
    enum msg done = is_added ? MSG_CORRECTING_ADDED : MSG_CORRECTING_REPLACED;
    return text_get(reading->lang, waits ? MSG_CORRECTING_WAITS : done);
}

const char *correction_say_refusal(enum lang lang, enum reason reason)
{
    if (reason == REASON_OTHER_PHONE) {
        return text_get(lang, MSG_CORRECTING_OTHER_PHONE);
    }
    return reason == REASON_WORDS_ENOUGH ? text_word(lang, "reason", reason_word(reason))
                                         : text_get(lang, MSG_CORRECTING_ASK_STAFF);
}

/* ---- the intent ---- */

static bool dump(const json_t *object, char *out, size_t size)
{
    size_t len = json_dumpb(object, out, size - 1, JSON_COMPACT);
    bool fits = len > 0 && len < size;
    out[fits ? len : 0] = '\0';
    return fits;
}

/* Completes the correction's intent. For a booking it adds the station, which an alarm about the
 * typed words needs and which a booking from a phone does not have. */
static bool finish(const struct ticket_reading *reading, json_t *body, json_t *person,
                   const char *typed, struct intent *out)
{
    out->kind = OP_ADD_WORDS;
    out->person.erase_days = TYPED_KEPT_DAYS;
    if (!reading->view.is_request) {
        json_object_set_new(body, "for_booking", json_integer(1));
    }
    if (!reading->view.is_request && reading->series != nullptr && reading->station != nullptr) {
        json_object_set_new(body, "station", json_string(reading->station->id));
        out->person.erase_days = reading->series->contact.erase_days;
    }
    json_object_set_new(person, TYPED_IN_ENVELOPE, json_pack("{ss}", "note", typed));
    return dump(body, out->move.correction, sizeof out->move.correction) &&
           dump(person, out->person.json, sizeof out->person.json);
}

bool correction_compose_phone(const struct ticket_reading *reading, const char *former,
                              const char *wanted, struct intent *out)
{
    char dialled[PHONE_SIZE];
    SCOPED_WIPE(dialled);
    if (!phone_dial(wanted, dialled) ||
        (former != nullptr && !phone_dial(former, out->person.phone))) {
        return false;
    }
    json_auto_t *body = json_pack("{ss}", "corrects", CORRECTING_PHONE);
    json_auto_t *person = json_pack("{ss}", "phone", dialled);
    if (former == nullptr) {
        json_object_set_new(body, "same_visit", json_integer(1));
    }
    /* This marker tells the desk's list of a booking's changes that the phone number was
     * changed. */
    (void)str_copy(out->move.who, sizeof out->move.who, RENAME_PHONE);
    return finish(reading, body, person, "", out);
}

/* Keeps only the answers that belong to the correction and were not spoken. */
static void copy_answers(const struct ticket_reading *reading, const struct correction_item *item,
                         const struct draft *from, struct draft *to)
{
    const struct request_kind *kind = correction_find_form(reading);
    correction_begin(reading, item, to);
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (correcting_includes(kind, item->field, &kind->fields[i]) &&
            from->answers[i].note_s == 0) {
            to->answers[i] = from->answers[i];
            to->asked[i].class = from->asked[i].class;
        }
    }
}

/* Joins the texts that the visitor typed, for the crisis check and the staff's lists. */
static const char *join_typed(const struct ticket_reading *reading, const struct draft *draft)
{
    const struct request_kind *form = correction_find_form(reading);
    const char *parts[DRAFT_ANSWERS_MAX];
    size_t n = 0;
    for (size_t i = 0; i < form->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        parts[n] = answer->text[0] != '\0' ? answer->text : answer->place.words;
        n += parts[n][0] != '\0' && draft_is_answered(draft, form, i);
    }
    return text_join(reading->arena, reading->lang, parts, n);
}

/* Lists the answers to remove from the request's unencrypted part: those whose new value is
 * personal, and those whose question no longer applies. The latter are kept if the corrected answer
 * is personal, because removing them would reveal it. */
static json_t *list_drops(const struct ticket_reading *reading, const struct correction_item *item,
                          const struct draft *draft)
{
    const struct request_kind *kind = reading->kind;
    bool is_secret = draft_is_sealed(draft, kind, get_index(reading, item->field));
    json_t *drops = json_array();
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const struct field *field = &kind->fields[i];
        bool is_gone = draft_is_answered(draft, kind, i)
                           ? draft_is_sealed(draft, kind, i)
                           : !is_secret && !draft_applies(draft, kind, i);
        if (is_gone && correcting_includes(kind, item->field, field) &&
            (field == item->field || field->class != FIELD_CLASS_PERSONAL)) {
            json_array_append_new(drops, json_string(field->id));
        }
    }
    return drops;
}

/* Lists the answers that the correction replaces. A follow-up question that is asked again and left
 * empty keeps its earlier answer. */
static json_t *list_replaced(const struct ticket_reading *reading,
                             const struct correction_item *item, const struct draft *draft)
{
    const struct request_kind *kind = reading->kind;
    bool is_secret = draft_is_sealed(draft, kind, get_index(reading, item->field));
    json_t *ids = json_array();
    for (size_t i = 0; !is_secret && i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        if (correcting_is_follow_up(kind, item->field, &kind->fields[i]) &&
            (draft_is_answered(draft, kind, i) || !draft_applies(draft, kind, i))) {
            json_array_append_new(ids, json_string(kind->fields[i].id));
        }
    }
    return ids;
}

/* Adds to the op's body the values that filing a request derives from its answers, such as the area
 * (grid) and the chosen problem. */
static void put_headings(const struct ticket_reading *reading, const struct draft *draft,
                         json_t *body)
{
    const struct request_kind *kind = reading->kind;
    const json_t *open = json_object_get(body, "fields");
    const struct field *what = request_first_field(kind, FIELD_CHOICE, FIELD_CLASS_OPEN);
    const struct field *where = request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN);
    const char *heading = what != nullptr ? row_text(open, what->id) : "";
    size_t first = 0;
    while (first < kind->fields_len && kind->fields[first].kind != FIELD_PLACE) {
        first++;
    }
    const char *grid = draft_grid(draft, kind, reading->catalogue);
    if (first < kind->fields_len && first < DRAFT_ANSWERS_MAX && grid[0] != '\0' &&
        draft_is_answered(draft, kind, first)) {
        json_object_set_new(body, "grid", json_string(grid));
    }
    if (heading[0] != '\0' && kind->is_joinable) {
        json_object_set_new(body, "what", json_stringn(heading, strcspn(heading, ".")));
    }
    if (heading[0] != '\0' && kind->answer_hours > 0) {
        json_object_set_new(body, "listed", json_stringn(heading, strcspn(heading, ".")));
    }
    if (where != nullptr && kind->is_joinable && json_object_get(open, where->id) != nullptr) {
        char spot[SPOT_SIZE];
        place_to_spot(&draft->answers[get_index(reading, where)].place, spot);
        json_object_set_new(body, "spot", json_string(spot));
    }
}

/* Composes the corrected answers exactly as a new request would, so that the same ones are
 * encrypted. */
static bool compose_answers(const struct ticket_reading *reading,
                            const struct correction_item *item, const struct draft *draft,
                            const char *typed, bool has_recording, struct intent *out)
{
    const struct request_kind *kind = reading->kind;
    struct phrasing as = {reading->catalogue, reading->arena, reading->lang, reading->now};
    struct intent filing;
    SCOPED_WIPE(filing);
    if (!intent_compose(draft, reading->catalogue, day_of_instant(reading->now), nullptr,
                        &filing) ||
        !answer_text_attach(&as, draft, kind, &filing)) {
        return false;
    }
    json_auto_t *open = json_loads(filing.file.fields, 0, nullptr);
    json_auto_t *all_shown = json_loads(filing.file.shown, 0, nullptr);
    json_auto_t *personal = json_loads(filing.person.json, 0, nullptr);
    json_auto_t *person = json_object();
    json_t *shown = json_object();
    json_auto_t *body = json_pack("{ss ss ss sO so so}", "corrects", item->id, "request", kind->id,
                                  "urgency", filing.file.urgency, "fields", open, "shown", shown,
                                  "drops", list_drops(reading, item, draft));
    const char *id = nullptr;
    json_t *value = nullptr;
    json_object_foreach(open, id, value)
    {
        json_object_set(shown, id, json_object_get(all_shown, id));
    }
    if (draft_has_sealed(draft, kind)) {
        json_object_set(person, "fields", json_object_get(personal, "fields"));
        json_object_set(person, "shown", json_object_get(personal, "shown"));
        json_object_set_new(body, "sealed", json_integer(1));
    }
    json_object_set_new(body, "replaces", list_replaced(reading, item, draft));
    if (has_recording) {
        json_object_set_new(body, "spoken", json_integer(1));
    }
    put_headings(reading, draft, body);
    out->revision = filing.revision;
    return finish(reading, body, person, typed, out);
}

/* Composes the correction of an answer on a booking's form. All of a booking's answers are personal
 * and so encrypted, and the op's body only names the question. */
static bool compose_event_answer(const struct ticket_reading *reading,
                                 const struct correction_item *item, const struct draft *draft,
                                 const char *typed, struct intent *out)
{
    struct intent booking;
    SCOPED_WIPE(booking);
    if (!intent_compose(draft, reading->catalogue, day_of_instant(reading->now), nullptr,
                        &booking)) {
        return false;
    }
    json_auto_t *all = json_loads(booking.person.json, 0, nullptr);
    json_auto_t *body = json_pack("{ss}", "corrects", item->id);
    json_auto_t *person = json_pack("{sO sO}", "fields", json_object_get(all, "fields"), "shown",
                                    json_object_get(all, "shown"));
    return person != nullptr && finish(reading, body, person, typed, out);
}

bool correction_compose(const struct ticket_reading *reading, const struct correction_item *item,
                        const struct draft *draft, struct intent *out)
{
    if (is_spoken(reading, item, draft)) {
        struct phrasing as = {reading->catalogue, reading->arena, LANG_ZH, reading->now};
        const char *words = answer_text(&as, draft, reading->kind, get_index(reading, item->field));
        return intent_compose_addition(
            arena_printf(reading->arena, "%s %s", item->field->label.zh, words), out);
    }
    struct draft *own = arena_alloc(reading->arena, sizeof *own);
    copy_answers(reading, item, draft, own);
    const char *typed = join_typed(reading, own);
    bool has_recording = draft_sends_note(draft, correction_find_form(reading));
    if (typed[0] == '\0' && has_recording) {
        typed = phrase_get(LANG_ZH, MSG_ADDITION_SPOKEN);
    }
    bool fits = reading->view.is_request
                    ? compose_answers(reading, item, own, typed, has_recording, out)
                    : compose_event_answer(reading, item, own, typed, out);
    draft_wipe(own);
    return fits;
}
