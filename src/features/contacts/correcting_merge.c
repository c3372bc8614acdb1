#include "features/contacts/correcting_merge.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/say.h"
#include "core/store/internal.h"
#include "core/store/records/retired.h"
#include "features/booking/answers.h"
#include "features/contacts/amendment.h"
#include "features/contacts/booking_marks.h"
#include "features/contacts/correcting.h"

/* The state while one correction is merged into a ticket's personal data. The texts that the merge
 * stores are Chinese, like everything that staff read. */
struct merging {
    struct arena *arena;
    enum lang lang;
    instant at;
    json_t *person;
    const struct request_kind *form; /* the request's form, or NULL for a booking */
};

static json_t *find_in(const json_t *part, const char *name, const char *id)
{
    return json_object_get(json_object_get(part, name), id);
}

static void put_in(json_t *part, const char *name, const char *id, json_t *value)
{
    if (value == nullptr) {
        return;
    }
    if (json_object_get(part, name) == nullptr) {
        json_object_set_new(part, name, json_object());
    }
    json_object_set_new(json_object_get(part, name), id, json_deep_copy(value));
}

static void copy_answer(const json_t *from, const char *id, json_t *to)
{
    put_in(to, "fields", id, find_in(from, "fields", id));
    put_in(to, "shown", id, find_in(from, "shown", id));
}

/* Returns the earlier text followed by the new `words`, which are marked with their date. Returns
 * `earlier` alone if it already has them. */
static const char *append(const struct merging *merging, const char *earlier, const char *words)
{
    const char *added = say(merging, MSG_CORRECTING_LATER,
                            text_date(merging->arena, merging->lang, merging->at), words);
    if (str_equal(earlier, words) || strstr(earlier, added) != nullptr) {
        return earlier;
    }
    return earlier[0] != '\0' ? say(merging, MSG_CORRECTING_JOINED, earlier, added) : added;
}

/* Returns where the last addition that `append` made in this language is joined on, or NULL. */
static const char *find_last_joint(struct arena *arena, enum lang lang, const char *answer)
{
    constexpr size_t DATE_BYTES_MAX = 16;
    const char *pattern = text_fmt(arena, lang, MSG_CORRECTING_JOINED, "",
                                   text_fmt(arena, lang, MSG_CORRECTING_LATER, "\n", ""));
    const char *before_date = arena_strndup(arena, pattern, strcspn(pattern, "\n"));
    const char *after_date = pattern + strlen(before_date) + 1, *last = nullptr;
    for (const char *at = answer; (at = strstr(at, before_date)) != nullptr; at++) {
        const char *date = at + strlen(before_date), *end = strstr(date, after_date);
        last = end != nullptr && (size_t)(end - date) <= DATE_BYTES_MAX ? at : last;
    }
    return last;
}

const char *correcting_lead_with_latest(struct arena *arena, const char *answer)
{
    const char *last = answer, *joint = nullptr;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *at = find_last_joint(arena, lang, answer);
        if (at != nullptr && at > last) {
            last = at;
            joint = text_fmt(arena, lang, MSG_CORRECTING_JOINED, "", "");
        }
    }
    return joint == nullptr ? answer
                            : arena_printf(arena, "%s%s%.*s", last + strlen(joint), joint,
                                           (int)(last - answer), answer);
}

static bool has_element(const json_t *list, const json_t *element)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (json_equal(json_array_get(list, i), element)) {
            return true;
        }
    }
    return false;
}

/* Makes the new answer in `changes` include the earlier one, for a text or a list of options. A
 * text answer is recognised by its entry in "shown", which has the question's label but no
 * displayed value. */
static void keep_earlier(const struct merging *merging, const char *id, json_t *changes)
{
    json_t *earlier = find_in(merging->person, "fields", id);
    json_t *value = find_in(changes, "fields", id), *pair = find_in(changes, "shown", id);
    if (json_is_string(value) && json_array_size(pair) < 2 && earlier != nullptr) {
        /* A spoken answer has no text to keep, and its recording stays in any case. */
        const char *words = json_is_string(earlier) ? json_string_value(earlier) : "";
        json_string_set(value, append(merging, words, json_string_value(value)));
    } else if (json_is_array(value) && json_is_array(earlier)) {
        const char *words =
            json_string_value(json_array_get(find_in(merging->person, "shown", id), 1));
        json_t *shown = json_array_get(pair, 1);
        /* The earlier options come first, as their names do in the displayed text. */
        json_t *all = json_deep_copy(earlier);
        for (size_t i = 0; i < json_array_size(value); i++) {
            if (!has_element(all, json_array_get(value, i))) {
                json_array_append(all, json_array_get(value, i));
            }
        }
        json_object_set_new(json_object_get(changes, "fields"), id, all);
        if (words != nullptr && shown != nullptr) {
            json_string_set(shown, append(merging, words, json_string_value(shown)));
        }
    }
}

/* Returns whether the earlier and the new answer are to the same question. Labels in two languages
 * count as equal, because a request stores a question in the language in which it was read. */
static bool is_same_question(const struct merging *merging, const char *id, const json_t *changes)
{
    const char *earlier = booking_answers_get_label(merging->person, id);
    const char *later = booking_answers_get_label(changes, id);
    const struct field *field =
        merging->form != nullptr ? request_find_field(merging->form, id) : nullptr;
    bool has_same_words =
        str_equal(earlier, later) || (field != nullptr && correcting_is_label(field, earlier) &&
                                      correcting_is_label(field, later));
    return has_same_words &&
           booking_answers_is_text(merging->person, id) == booking_answers_is_text(changes, id) &&
           json_typeof(find_in(merging->person, "fields", id)) ==
               json_typeof(find_in(changes, "fields", id));
}

/* Keeps each answer under the question that it answered. If the question has been reworded since
 * the earlier answer, both answers become one text under the earlier question, in which the new
 * answer is preceded by the new question. Returns the added text, or NULL if the question is the
 * same. */
static const char *keep_earlier_question(const struct merging *merging, const char *id,
                                         json_t *changes)
{
    const char *earlier = booking_answers_get_words(merging->person, id);
    if (earlier[0] == '\0' || is_same_question(merging, id, changes)) {
        return nullptr;
    }
    const char *words =
        arena_printf(merging->arena, "%s %s", booking_answers_get_label(changes, id),
                     booking_answers_get_words(changes, id));
    json_object_set_new(json_object_get(changes, "fields"), id,
                        json_string(append(merging, earlier, words)));
    json_object_set_new(json_object_get(changes, "shown"), id,
                        json_pack("[s]", booking_answers_get_label(merging->person, id)));
    return words;
}

static void merge_answers(const struct merging *merging, const json_t *body, const json_t *given,
                          bool is_hidden)
{
    const char *corrected = row_text(body, "corrects"), *id = nullptr;
    json_t *value = nullptr;
    json_auto_t *changes = json_object();
    json_auto_t *drops = json_array();
    json_object_foreach(json_object_get(given, "fields"), id, value)
    {
        copy_answer(given, id, changes);
        bool grows = (json_is_array(value) ||
                      (json_is_string(value) && booking_answers_is_text(given, id))) &&
                     !correcting_lists(body, "replaces", id);
        if (grows && keep_earlier_question(merging, id, changes) == nullptr) {
            keep_earlier(merging, id, changes);
        }
    }
    json_array_extend(drops, json_object_get(body, "replaces"));
    if (is_hidden) {
        copy_answer(body, corrected, changes);
    }
    /* A place that is now given unencrypted replaces the personal text in which it was given
     * before. */
    json_object_foreach(json_object_get(body, "fields"), id, value)
    {
        if (json_is_object(value) && find_in(changes, "fields", id) == nullptr) {
            json_array_append_new(drops, json_string(id));
        }
    }
    amendment_merge(merging->person, changes, drops);
}

/* Returns whether the stored text is `words`, alone or followed by a note that names the earlier
 * answer which `words` replaced. */
static bool reads_as(const struct merging *merging, const char *stored, const char *words)
{
    const char *pattern = say(merging, MSG_CORRECTING_INSTEAD_OF, words, "|");
    return str_equal(stored, words) ||
           strncmp(stored, pattern, (size_t)(strrchr(pattern, '|') - pattern)) == 0;
}

/* Merges the holder's correction of a booking's answer without removing anything, because the
 * answer may be about health. A choice or a numeric answer is replaced, but its displayed text
 * still names the earlier one. Returns the record that shows staff the correction. */
static struct booking_mark keep_earlier_of_booking(const struct merging *merging, const char *id,
                                                   json_t *changes)
{
    const json_t *person = merging->person;
    json_t *value = find_in(changes, "fields", id), *pair = find_in(changes, "shown", id);
    const char *asked = booking_answers_get_label(person, id);
    const bool is_text = booking_answers_is_text(changes, id);
    struct booking_mark mark = {
        .label = arena_strdup(merging->arena, booking_answers_get_label(changes, id)),
        .before = arena_strdup(merging->arena, booking_answers_get_words(person, id)),
        .after = arena_strdup(merging->arena, booking_answers_get_words(changes, id)),
        .is_added = is_text || json_is_array(value)};
    const json_t *earlier = find_in(person, "fields", id);
    const char *words = keep_earlier_question(merging, id, changes);
    if (mark.before[0] == '\0') {
        if (is_text) {
            json_string_set(value, append(merging, "", mark.after));
        }
    } else if (words != nullptr) {
        mark.label = arena_strdup(merging->arena, asked);
        mark.after = words;
        mark.is_added = true;
    } else if (mark.is_added) {
        keep_earlier(merging, id, changes);
    } else {
        json_string_set(json_array_get(pair, 1),
                        json_equal(earlier, value) && reads_as(merging, mark.before, mark.after)
                            ? mark.before
                            : say(merging, MSG_CORRECTING_INSTEAD_OF, mark.after, mark.before));
    }
    return mark;
}

static void merge_event_answer(const struct merging *merging, const char *op, const char *id,
                               const json_t *given)
{
    json_auto_t *upgraded = json_deep_copy(given);
    json_auto_t *changes = json_object();
    booking_answers_upgrade(upgraded);
    booking_answers_upgrade(merging->person);
    if (booking_answers_get_words(upgraded, id)[0] == '\0') {
        return;
    }
    copy_answer(upgraded, id, changes);
    struct booking_mark mark = keep_earlier_of_booking(merging, id, changes);
    amendment_merge(merging->person, changes, nullptr);
    if (!str_equal(mark.before, booking_answers_get_words(merging->person, id))) {
        mark.op = op;
        booking_marks_add(merging->person, id, &mark);
    }
}

static void keep_former(json_t *person, const char *op, const json_t *body, const json_t *given)
{
    if (find_in(person, CORRECTING_FORMER, op) != nullptr) {
        return;
    }
    const json_t *const parts[] = {body, given};
    const char *id = nullptr;
    json_t *value = nullptr;
    json_auto_t *former = json_object();
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        json_object_foreach(json_object_get(parts[i], "fields"), id, value)
        {
            copy_answer(person, id, former);
        }
    }
    json_object_foreach(json_object_get(person, "fields"), id, value)
    {
        if (correcting_lists(body, "replaces", id)) {
            copy_answer(person, id, former);
        }
    }
    if (str_equal(row_text(body, "corrects"), CORRECTING_PHONE)) {
        json_object_set(former, "phone", json_object_get(person, "phone"));
    }
    put_in(person, CORRECTING_FORMER, op, former);
}

bool correcting_merge(struct store *store, int64_t correction, const json_t *given, json_t *person)
{
    enum { ID, BODY, AT, WAITS };
    SCOPED_SECRET_ARENA arena = {};
    struct query *row = db_query(
        store->db, "SELECT lower(hex(id)), body, judged_at, data ->> 'others' FROM op WHERE n = ?1",
        "i", correction);
    if (!query_next(row)) {
        return false;
    }
    json_auto_t *body = json_loads(query_text(row, BODY), 0, nullptr);
    json_auto_t *before = json_deep_copy(person);
    struct merging merging = {
        .arena = &arena, .lang = LANG_ZH, .at = query_int(row, AT), .person = person};
    const char *corrected = row_text(body, "corrects");
    bool waits = !query_is_null(row, WAITS);
    const char *op = arena_strdup(&arena, query_text(row, ID));
    query_end(row);
    bool is_phone = str_equal(corrected, CORRECTING_PHONE);
    bool is_event_answer = !is_phone && row_int(body, "for_booking") != 0;
    if (!is_event_answer) {
        keep_former(person, op, body, given);
    }
    if (is_phone) {
        json_object_set(person, "phone", json_object_get(given, "phone"));
    } else if (is_event_answer) {
        merge_event_answer(&merging, op, corrected, given);
    } else if (!waits) {
        merging.form = retired_find_request(store, row_text(body, "request"), &arena);
        merge_answers(&merging, body, given,
                      amendment_hides(store, row_text(body, "ticket"), corrected));
    }
    return !json_equal(before, person);
}

const char *correcting_find_former_phone(const json_t *person)
{
    const char *op = nullptr;
    json_t *former = nullptr;
    json_object_foreach(json_object_get(person, CORRECTING_FORMER), op, former)
    {
        if (row_text(former, "phone")[0] != '\0') {
            return row_text(former, "phone");
        }
    }
    return "";
}
