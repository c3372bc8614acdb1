#include "features/booking/answers.h"

#include "base/str.h"
#include "core/content/catalogue/event_form.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "features/booking/pasted.h"

void booking_answers_upgrade(json_t *person)
{
    json_t *label = json_object_get(person, BOOKING_ANSWERS_ASKED);
    json_t *text = json_object_get(person, BOOKING_ANSWERS_OLD_TEXT);
    if (!json_is_string(label)) {
        return;
    }
    if (json_string_length(text) > 0) {
        json_object_set_new(person, "fields", json_pack("{sO}", EVENT_FORM_FIRST, text));
        json_object_set_new(person, "shown", json_pack("{s[O]}", EVENT_FORM_FIRST, label));
    }
    json_object_del(person, BOOKING_ANSWERS_OLD_TEXT);
    json_object_set_new(person, BOOKING_ANSWERS_ASKED, json_pack("[O]", label));
}

static const json_t *find_pair(const json_t *person, const char *id)
{
    return json_object_get(json_object_get(person, "shown"), id);
}

static const char *get_string(const json_t *value)
{
    return json_is_string(value) ? json_string_value(value) : "";
}

const char *booking_answers_get_label(const json_t *person, const char *id)
{
    return get_string(json_array_get(find_pair(person, id), 0));
}

bool booking_answers_is_text(const json_t *person, const char *id)
{
    return json_array_size(find_pair(person, id)) == 1;
}

const char *booking_answers_get_words(const json_t *person, const char *id)
{
    return get_string(booking_answers_is_text(person, id)
                          ? json_object_get(json_object_get(person, "fields"), id)
                          : json_array_get(find_pair(person, id), 1));
}

static bool was_asked(const json_t *person, const struct field *field)
{
    const json_t *labels = json_object_get(person, BOOKING_ANSWERS_ASKED);
    for (size_t i = 0; i < json_array_size(labels); i++) {
        if (str_equal(get_string(json_array_get(labels, i)), text_in(field->label, LANG_ZH))) {
            return true;
        }
    }
    return false;
}

static struct booking_answer read_answer(const json_t *person, const char *id,
                                         const struct field *field, struct arena *arena)
{
    struct booking_answer answer = {
        .id = arena_strdup(arena, id),
        .field = field,
        .state = BOOKING_ANSWER_REWORDED,
        .asked = arena_strdup(arena, booking_answers_get_label(person, id)),
        .words = arena_strdup(arena, booking_answers_get_words(person, id))};
    if (field != nullptr && answer.words[0] == '\0') {
        answer.state = was_asked(person, field) ? BOOKING_ANSWER_SKIPPED : BOOKING_ANSWER_NOT_ASKED;
    } else if (field != nullptr && str_equal(answer.asked, text_in(field->label, LANG_ZH))) {
        answer.state = BOOKING_ANSWER_GIVEN;
    }
    return answer;
}

struct booking_answers booking_answers_read(const struct request_kind *form, json_t *person,
                                            bool is_erased, struct arena *arena)
{
    booking_answers_upgrade(person);
    json_t *shown = json_object_get(person, "shown"), *pair = nullptr;
    const char *id = nullptr;
    size_t n = 0, asked = form != nullptr ? form->fields_len : 0;
    struct booking_answer *all =
        arena_array(arena, asked + json_object_size(shown) + 1, sizeof *all);
    for (; n < asked; n++) {
        all[n] = read_answer(person, form->fields[n].id, &form->fields[n], arena);
        all[n].state = is_erased ? BOOKING_ANSWER_ERASED : all[n].state;
    }
    json_object_foreach(shown, id, pair)
    {
        if (form == nullptr || request_find_field(form, id) == nullptr) {
            all[n++] = read_answer(person, id, nullptr, arena);
        }
    }
    return (struct booking_answers){all, n};
}

const char *booking_answer_say(const struct booking_answer *answer, enum lang lang,
                               struct arena *arena)
{
    switch (answer->state) {
    case BOOKING_ANSWER_GIVEN:
        break;
    case BOOKING_ANSWER_REWORDED:
        if (str_equal(answer->id, PASTED_REMARK)) {
            /* A remark from a pasted list of sign-ups is stored like an answer, but belongs to no
             * question. */
            break;
        }
        return text_fmt(arena, lang, MSG_OWN_QUESTION_EARLIER, answer->words, answer->asked);
    case BOOKING_ANSWER_SKIPPED:
        return text_get(lang, MSG_OWN_QUESTION_UNANSWERED);
    case BOOKING_ANSWER_NOT_ASKED:
        return text_get(lang, MSG_OWN_QUESTION_NOT_ASKED);
    case BOOKING_ANSWER_ERASED:
        return text_get(lang, MSG_OWN_QUESTION_UNREADABLE);
    }
    return answer->words;
}

const char *booking_answers_say(struct booking_answers answers, enum lang lang, struct arena *arena)
{
    const char *line = nullptr;
    for (const struct booking_answer *one = answers.all; one < answers.all + answers.n; one++) {
        const char *words = booking_answer_say(one, lang, arena);
        if (answers.n > 1 && one->field != nullptr) {
            words = arena_printf(arena, "%s %s", text_in(one->field->label, lang), words);
        }
        line = line != nullptr ? arena_printf(arena, "%s · %s", line, words) : words;
    }
    return line;
}
