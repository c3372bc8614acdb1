#include "service/staff_api/requests/filed_answers.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/field_range.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/records/filing.h"
#include "features/contacts/correcting_merge.h"
#include "features/requests/answers.h"
#include "features/requests/jot.h"
#include "features/wall/answered.h"
#include "features/wall/content.h"

/* Lengths are in Chinese characters. A chosen answer of up to SHORT_OPTION_MAX, such as "灯"
 * (lamp), means little alone, so a request's title then also names the kind of request. */
constexpr int FIRST_WORDS_MAX = 24;
constexpr int SHORT_OPTION_MAX = 3;

static const json_t *find_personal(struct filed_answers *answers, const struct field *field)
{
    if (answers->may_decrypt) {
        answers->may_decrypt = false;
        answers->personal = request_reader_open(answers->reader, answers->ticket, answers->op);
    }
    return json_object_get(json_object_get(answers->personal, "fields"), field->id);
}

static const json_t *find_answer(struct filed_answers *answers, const struct field *field)
{
    const json_t *value = json_object_get(json_object_get(answers->open, "fields"), field->id);
    return value != nullptr || field->class != FIELD_CLASS_PERSONAL ? value
                                                                    : find_personal(answers, field);
}

static const char *cut_first_words(struct arena *arena, const char *text)
{
    size_t len = strcspn(text, "\n"), at = 0, bytes = 0;
    /* Two Latin letters are as wide as one Chinese character. */
    for (size_t width = 0; width < 2 * (size_t)FIRST_WORDS_MAX && at < len; at += bytes) {
        (void)utf8_next(text + at, len - at, &bytes);
        width += bytes == 1 ? 1 : 2;
    }
    return arena_printf(arena, "%.*s%s", (int)at, text, text[at] != '\0' ? "…" : "");
}

/* Returns the name of the chosen option; an answer is OPTION or OPTION.DETAIL. The name at the time
 * of filing is used, because an editor may have renamed the option since. */
static struct text name_choice(const struct filed_answers *answers, const struct field *field,
                               const json_t *value)
{
    const char *id = json_string_value(json_is_array(value) ? json_array_get(value, 0) : value);
    if (id == nullptr) {
        return (struct text){"", ""};
    }
    const struct option *option =
        field_find_option(field, arena_strndup(answers->reader->arena, id, strcspn(id, ".")));
    const json_t *part =
        json_object_get(json_object_get(answers->open, "fields"), field->id) != nullptr
            ? answers->open
            : answers->personal;
    const char *shown = answers_say_filed(&answers->words, field, part, field->id);
    if (option == nullptr) {
        return (struct text){shown, shown};
    }
    bool is_single = strchr(id, '.') == nullptr && json_array_size(value) <= 1;
    if (shown[0] == '\0' || str_equal(shown, option->name.zh) ||
        str_equal(shown, option->name.en)) {
        return option->name;
    }
    bool is_unchanged = !is_single && strstr(shown, option->name.zh) != nullptr;
    return (struct text){shown, is_unchanged ? text_in(option->name, LANG_EN) : shown};
}

const char *filed_answers_join_typed(struct filed_answers *answers, const struct request_kind *form)
{
    const char *all = "";
    for (size_t i = 0; i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        const json_t *value = field->kind == FIELD_TEXT || field->kind == FIELD_PLACE
                                  ? find_answer(answers, field)
                                  : nullptr;
        /* After staff have corrected a location, the part chosen from a list can be unencrypted
         * while the typed words are encrypted. So the encrypted answers are tried too. */
        bool is_elsewhere =
            value == nullptr || (answers->is_corrected && row_text(value, "words")[0] == '\0');
        value = is_elsewhere && field->kind == FIELD_PLACE ? find_personal(answers, field) : value;
        const char *words =
            json_is_string(value) ? json_string_value(value) : row_text(value, "words");
        all = words[0] != '\0' ? arena_printf(answers->reader->arena, "%s%s\n", all, words) : all;
    }
    return all;
}

const char *filed_answers_say_title(struct filed_answers *answers, const struct request_kind *kind,
                                    const struct request_kind *form, instant filed_at)
{
    struct arena *arena = answers->reader->arena;
    enum lang lang = answers->reader->lang;
    struct text choice = {"", ""};
    const char *words = "";
    if (wall_is_claimed_by(answers->words.catalogue, form->id)) {
        filing_add_posting(answers->reader->store, answers->open);
        const char *wish = answered_get_words(json_object_get(answers->open, "shown"));
        if (wish != nullptr && wish[0] != '\0') {
            return cut_first_words(
                arena, text_fmt(arena, lang, MSG_REQUESTS_PAIR, text_in(kind->name, lang),
                                wall_translate(answers->words.catalogue, arena, lang, wish)));
        }
    }
    for (size_t i = 0; i < form->fields_len && words[0] == '\0'; i++) {
        const struct field *field = &form->fields[i];
        bool is_choice = (field->kind == FIELD_CHOICE || field->kind == FIELD_CHOICES) &&
                         !field_is_only_urgency(form, field);
        if (is_choice && text_is_empty(choice) && field != jot_find_topic_field(form)) {
            choice = name_choice(answers, field, find_answer(answers, field));
        } else if (field->kind == FIELD_TEXT) {
            const char *typed = json_string_value(find_answer(answers, field));
            words = typed != nullptr ? correcting_lead_with_latest(arena, typed) : "";
        }
    }
    struct text topic = jot_find_topic(answers->reader->store, answers->open, arena);
    /* A request that staff noted down is titled with its topic and text. If the text is
     * unavailable, the topic is dropped too, and the code below names the author instead. */
    if (!text_is_empty(topic)) {
        choice = words[0] != '\0' ? topic : (struct text){"", ""};
    }
    if (text_is_empty(choice)) {
        if (words[0] != '\0') {
            return cut_first_words(arena, words);
        }
        return kind->visitors == 0
                   ? jot_say_author(answers->reader->store, answers->open, filed_at, lang, arena)
                   : text_in(kind->name, lang);
    }
    const char *chosen = text_in(choice, lang);
    if (words[0] != '\0') {
        chosen = text_fmt(arena, lang, MSG_REQUESTS_PAIR, chosen, words);
    } else if (utf8_count(choice.zh) <= SHORT_OPTION_MAX) {
        chosen = text_fmt(arena, lang, MSG_REQUESTS_PAIR, text_in(kind->name, lang), chosen);
    }
    return cut_first_words(arena, chosen);
}

const char *filed_answers_say_place(struct filed_answers *answers, const struct field *field,
                                    bool has_box, struct request_summary *out)
{
    const struct request_reader *reader = answers->reader;
    bool is_open = json_object_get(json_object_get(answers->open, "fields"), field->id) != nullptr;
    if (!is_open || answers->is_corrected) {
        (void)find_personal(answers, field);
    }
    json_auto_t *personal = json_incref(answers->personal);
    if (personal == nullptr && !is_open && field->class != FIELD_CLASS_PERSONAL &&
        reader->place_keys != nullptr && has_box) {
        personal = envelope_open(reader->store, reader->place_keys, answers->op, nullptr);
    }
    out->is_place_typed = answers_place_is_typed(field, personal);
    enum place_detail detail = PLACE_SHOWS_BUILDING;
    if ((answers->personal == nullptr && !is_open) ||
        (answers->hides_door && out->is_place_typed)) {
        detail = PLACE_SHOWS_CHOSEN;
    } else if (is_open || out->is_place_typed) {
        detail = PLACE_SHOWS_ALL;
    }
    bool may_see = out->is_place_typed || (answers->personal != nullptr && !is_open);
    return answers_say_place(&answers->words, field, answers->open, may_see ? personal : nullptr,
                             detail);
}
