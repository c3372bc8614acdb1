/* For the request and booking forms that are filled in at the hub: which choices they offer, what
 * their inputs are named, and their errors. */
#include "base/str.h"
#include "core/content/catalogue/event_form.h"
#include "core/domain/passed.h"
#include "features/riders/content.h"
#include "service/intent/draft.h"
#include "service/intent/form_question.h"
#include "service/staff_api/session_offers.h"
#include "service/web_form/phone_in.h"

static bool may(const struct member *member, const char *station, bool is_confidential)
{
    struct right_matter matter = {.is_of_station = catalogue_is_for(member->station, station),
                                  .is_confidential = is_confidential};
    return member_may(member->role, RIGHT_JOT, &matter);
}

bool phone_in_may_file(const struct member *member, const char *station,
                       const struct request_kind *kind)
{
    return request_is_offered(kind, station) && may(member, station, kind->is_confidential);
}

/* Returns whether the event can be booked through this form. One that takes no bookings today may
 * still take some under a future timetable. */
bool phone_in_may_book(const struct phone_in *call, const struct series *series)
{
    struct session_offer *offers = nullptr;
    return catalogue_is_for(series->station, call->station) &&
           may(call->member, call->station, series->is_confidential) &&
           (series->bookable.capacity > 0 ||
            session_offers_list(call->store, series, call->now, call->arena, &offers) > 0);
}

/* Returns the name of the form input for a question, or for one `part` of its answer. The main text
 * of a note by staff is named "what", as in the forms and drafts of older releases. */
const char *phone_in_name(const struct phone_in *call, const struct field *field, const char *part)
{
    if (call->kind != nullptr && call->kind->visitors == 0 && field == jot_find_line(call->kind)) {
        return "what";
    }
    if (str_equal(field->id, EVENT_FORM_FIRST)) {
        return PHONE_IN_ANSWER;
    }
    return arena_printf(call->arena, "f.a.%s%s%s", field->id, part[0] != '\0' ? "." : "", part);
}

struct outside_readers phone_in_list_readers(const struct phone_in *call)
{
    struct outsiders outsiders = outsiders_read(call->store, call->station, call->arena);
    return consent_list_readers(store_catalogue(call->store), &outsiders, call->kind);
}

const char *phone_in_name_child(const struct phone_in *call, size_t child)
{
    return child == 0 ? PHONE_IN_CHILDREN
                      : arena_printf(call->arena, PHONE_IN_CHILDREN ".%zu", child + 1);
}

const char *phone_in_name_date(const struct phone_in *call, day_number day)
{
    return arena_printf(call->arena, PHONE_IN_DATES ".%d", (int)day);
}

const char *phone_in_name_reader(const struct phone_in *call, const struct outside_reader *reader)
{
    return arena_printf(call->arena, "f.reader.%s", reader->id);
}

static bool selects(const struct field *field, int32_t urgency)
{
    for (size_t i = 0; i < field->options_len; i++) {
        if (field->options[i].urgency == urgency) {
            return true;
        }
    }
    return false;
}

/* Returns whether `field` is the topic of a staff note and must be filled in. A clerk's note needs
 * a topic, because colleagues pick notes by topic. A problem that staff found in person needs none,
 * since it is taken on at once; nor does a note from an API client, for which the topic is
 * documented as optional. */
static bool requires_topic(const struct phone_in *call, const struct field *field)
{
    return field == jot_find_topic_field(call->kind) && call->member != nullptr &&
           !call->is_finding && passed_measure_system(call->member->id) == 0;
}

bool phone_in_requires(const struct phone_in *call, const struct field *field)
{
    if (call->is_reminder) {
        return field->is_required;
    }
    return field->is_required || requires_topic(call, field) ||
           (call->kind != nullptr && call->kind->visitors == 0 && field->kind == FIELD_CHOICE &&
            selects(field, 0));
}

struct form_question phone_in_describe(const struct phone_in *call, const struct field *field)
{
    struct form_setting setting = {
        {store_catalogue(call->store), call->arena, call->lang, call->now},
        call->station,
        call->kind};
    if (phone_in_requires(call, field) && !field->is_required) {
        struct field *required = arena_alloc(call->arena, sizeof *required);
        *required = *field;
        required->is_required = true;
        field = required;
    }
    return form_question_describe(&setting, field);
}

bool phone_in_offers_amenity(const struct phone_in *call, const struct amenity *amenity)
{
    return call->kind != nullptr && call->kind->is_for_amenities &&
           catalogue_is_for(amenity->station, call->station);
}

bool phone_in_takes_name(const struct phone_in *call)
{
    return call->kind == nullptr
               ? call->series->contact.name != NAME_NONE
               : call->kind->contact.name != NAME_NONE || call->kind->visitors == 0;
}

/* Returns whether staff may pick urgency level `index` by hand. Not offered are the last level, a
 * level that an answer in a staff form selects, and a same-day time limit, which stands for a time
 * that the telephone caller chose. */
bool phone_in_offers_urgency(const struct phone_in *call, size_t index)
{
    const struct request_kind *kind = call->kind;
    for (size_t i = 0; kind->visitors == 0 && i < kind->fields_len; i++) {
        if (selects(&kind->fields[i], (int32_t)index)) {
            return false;
        }
    }
    return index + 1 < kind->urgencies_len && kind->urgencies[index].term.unit != TERM_SAME_DAY;
}

const char *phone_in_find_error(const struct phone_in *call, const char *name)
{
    for (const struct phone_in_error *error = call->errors; error != nullptr; error = error->next) {
        if (str_equal(error->name, name)) {
            return error->text;
        }
    }
    return nullptr;
}

static void add_error(struct phone_in *call, const char *name, const char *text, enum msg msg)
{
    if (phone_in_find_error(call, name) == nullptr) {
        struct phone_in_error *error = arena_alloc(call->arena, sizeof *error);
        *error = (struct phone_in_error){name, text, msg, call->errors};
        call->errors = error;
    }
}

void phone_in_complain(struct phone_in *call, const char *name, const char *text)
{
    add_error(call, name, text, MSG_COUNT);
}

void phone_in_refuse(struct phone_in *call, const char *name, enum msg msg)
{
    add_error(call, name, text_get(call->lang, msg), msg);
}
