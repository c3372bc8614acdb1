#include "features/contacts/correcting_words.h"

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/answers.h"
#include "features/contacts/amendment.h"
#include "features/contacts/correcting.h"
#include "features/contacts/correcting_merge.h"
#include "features/requests/answers.h"

/* A ticket's form answers as they were before, or after, a holder's correction. */
struct correcting_side {
    const json_t *open, *personal;
};

struct correcting_story {
    const struct correcting_reader *reader;
    struct correcting_side before, after;
    bool shows_personal, waits;
};

static const json_t *find_value(const json_t *part, const struct field *field)
{
    return json_object_get(json_object_get(part, "fields"), field->id);
}

static const char *say_words(const struct correcting_story *story, const struct field *field,
                             struct correcting_side side)
{
    const struct correcting_reader *reader = story->reader;
    struct answer_reader words = {store_catalogue(reader->store), reader->lang, reader->arena};
    bool is_personal = find_value(side.personal, field) != nullptr;
    const json_t *part = is_personal ? side.personal : side.open;
    const json_t *value = find_value(part, field);
    if (value == nullptr) {
        return say(reader, MSG_CORRECTING_NONE);
    }
    if (json_is_string(value) &&
        (field->kind == FIELD_TEXT ||
         (story->shows_personal && booking_answers_is_text(part, field->id)))) {
        return arena_strdup(reader->arena, json_string_value(value));
    }
    if (is_personal && !story->shows_personal) {
        const char *building =
            field->kind == FIELD_PLACE
                ? answers_say_place(&words, field, side.open, part, PLACE_SHOWS_BUILDING)
                : "";
        return arena_printf(reader->arena, "%s%s", building, say(reader, MSG_CORRECTING_HIDDEN));
    }
    return field->kind == FIELD_PLACE
               ? answers_say_place(&words, field, side.open, side.personal, PLACE_SHOWS_ALL)
               : answers_say_filed(&words, field, part, field->id);
}

/* Returns the answer before or after the correction, in words. The text names the question too, if
 * staff have reworded the question since. */
static const char *say_side(const struct correcting_story *story, const struct field *field,
                            struct correcting_side side)
{
    const char *words = say_words(story, field, side);
    const char *asked = booking_answers_get_label(
        find_value(side.personal, field) != nullptr ? side.personal : side.open, field->id);
    return asked[0] == '\0' || correcting_is_label(field, asked)
               ? words
               : say(story->reader, MSG_OWN_QUESTION_EARLIER, words, asked);
}

static const char *say_answer(const struct correcting_story *story, const struct field *field)
{
    bool is_added = find_value(story->after.personal, field) != nullptr &&
                    (field->kind == FIELD_TEXT || field->kind == FIELD_CHOICES) &&
                    !correcting_lists(story->after.open, "replaces", field->id);
    enum msg sentence = is_added ? MSG_CORRECTING_WAS_ADDED : MSG_CORRECTING_WAS_REPLACED;
    return say(story->reader, story->waits ? MSG_CORRECTING_WAS_ASKED : sentence,
               text_in(field->label, story->reader->lang), say_side(story, field, story->before),
               say_side(story, field, story->after));
}

/* Returns whether the correction removes this answer. That happens when a corrected answer no
 * longer leads to this follow-up question. */
static bool is_withdrawn(const struct correcting_story *story, const struct field *field)
{
    return (find_value(story->before.personal, field) != nullptr &&
            correcting_lists(story->after.open, "replaces", field->id)) ||
           (find_value(story->before.open, field) != nullptr &&
            correcting_lists(story->after.open, "drops", field->id));
}

static bool is_touched(const struct correcting_story *story, const struct field *field)
{
    return find_value(story->after.open, field) != nullptr ||
           find_value(story->after.personal, field) != nullptr || is_withdrawn(story, field);
}

/* Returns whether the correction repeats the stored answer to this question unchanged. That happens
 * because, to correct a follow-up question, the resident must first choose the same option
 * again. */
static bool is_repeated(const struct correcting_story *story, const struct field *field)
{
    const json_t *before = find_value(story->before.personal, field);
    return field->kind != FIELD_PLACE &&
           json_equal(before != nullptr ? before : find_value(story->before.open, field),
                      find_value(story->after.open, field));
}

static const char *say_answers(const struct correcting_story *story, bool skips_repeated)
{
    const struct correcting_reader *reader = story->reader;
    const struct request_kind *form =
        retired_find_request(reader->store, row_text(story->after.open, "request"), reader->arena);
    const char *lines = "";
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        if (is_touched(story, field) && !(skips_repeated && is_repeated(story, field))) {
            lines = arena_printf(reader->arena, "%s%s%s", lines, lines[0] != '\0' ? "\n" : "",
                                 say_answer(story, field));
        }
    }
    return lines;
}

static const char *say_phone(const struct correcting_story *story, const json_t *person)
{
    return story->shows_personal ? text_phone(story->reader->arena, row_text(person, "phone"))
                                 : say(story->reader, MSG_CORRECTING_HIDDEN);
}

static bool shows_personal(const struct correcting_reader *reader, const char *ticket)
{
    struct right_matter rights;
    return reader->has_opened ||
           (member_matter(reader->store, reader->member, ticket, &rights) &&
            (rights.is_own || rights.is_answering) && !rights.is_confidential);
}

const char *correcting_say(const struct correcting_reader *reader, const struct addition *addition)
{
    enum { ID, BODY, TURN, WAITS, RECORD };
    if (!addition->is_correction) {
        return text_said(reader->lang, addition->text);
    }
    struct store *store = reader->store;
    struct query *row =
        db_query(store->db,
                 "SELECT lower(hex(o.id)), o.body, o.turn, o.data ->> 'others', r.op"
                 " FROM op o JOIN request r ON r.ticket = o.ticket WHERE o.n = ?1",
                 "i", addition->op);
    if (!query_next(row)) {
        return addition->text;
    }
    json_auto_t *body = json_loads(query_text(row, BODY), 0, nullptr);
    json_auto_t *filing = amendment_read_filing(store, addition->ticket, query_int(row, TURN));
    json_auto_t *person = envelope_open(store, reader->keys, query_int(row, RECORD), nullptr);
    json_auto_t *given = envelope_open(store, reader->keys, addition->op, nullptr);
    const json_t *former =
        json_object_get(json_object_get(person, CORRECTING_FORMER), query_text(row, ID));
    struct correcting_story story = {.reader = reader,
                                     .before = {filing, former},
                                     .after = {body, given},
                                     .shows_personal = shows_personal(reader, addition->ticket),
                                     .waits = !query_is_null(row, WAITS)};
    query_end(row);
    if (str_equal(row_text(body, "corrects"), CORRECTING_PHONE)) {
        return say(reader, MSG_CORRECTING_WAS_REPLACED, say(reader, MSG_CORRECTING_PHONE),
                   say_phone(&story, former), say_phone(&story, given));
    }
    const char *lines = say_answers(&story, true);
    lines = lines[0] != '\0' ? lines : say_answers(&story, false);
    return lines[0] != '\0' ? lines : addition->text;
}
