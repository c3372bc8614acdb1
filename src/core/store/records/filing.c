#include "core/store/records/filing.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/filed_option.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"

void filing_add_posting(struct store *store, json_t *part)
{
    json_t *pair = json_object_get(json_object_get(part, "shown"), QUERY_SHOWN_POSTING);
    if (pair == nullptr) {
        return;
    }
    struct query *row = db_query(store->db, "SELECT said FROM posting WHERE id = ?1", "s",
                                 row_text(part, "posting"));
    json_auto_t *said = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    if (said != nullptr) {
        json_array_set_new(pair, 1, json_string(row_text(json_object_get(said, "words"), "zh")));
    }
}

/* ---- the heading and fee shown for a request ---- */

/* A chosen option of at most this many characters, such as “灯” (lamp), is too vague to be a
 * request's heading by itself, so the form's name is put before it. */
constexpr int SHORT_OPTION_MAX = 3;

static const char *read_pair(const json_t *pair, size_t at)
{
    const char *words = json_string_value(json_array_get(pair, at));
    return words != nullptr ? words : "";
}

/* `pair` holds the Chinese wording that was stored when a request was filed. Returns the current
 * bilingual text `today` if its Chinese is still the same. Otherwise the English may no longer
 * match, so the stored Chinese is returned for both languages. */
static struct text translate(const json_t *pair, struct text today)
{
    const char *filed = read_pair(pair, 1);
    return str_equal(text_in(today, LANG_ZH), filed) ? today : (struct text){filed, filed};
}

/* Returns whether the option is a catch-all such as "something else", which would make a useless
 * heading. That is so if its id is "other", or if choosing it reveals a free-text question. */
static bool says_nothing(const struct request_kind *form, const struct field *field, const char *id)
{
    for (const struct field *one = form->fields; one < form->fields + form->fields_len; one++) {
        if (one->kind == FIELD_TEXT && one->condition.kind == CONDITION_IF &&
            &form->fields[one->condition.field] == field &&
            str_equal(field->options[one->condition.option].id, id)) {
            return true;
        }
    }
    return str_equal(id, "other");
}

/* Returns a heading for a request, made from the answer to its first multiple-choice question, or
 * an empty text. A fault report that other residents can join (`is_joinable`) uses the answer
 * alone, unless it is very short. Other forms use the answer only if that question comes first, and
 * put the form's name before it. */
static struct text name_choice(const struct request_kind *form, const json_t *filing,
                               struct arena *arena)
{
    const struct field *field = request_first_field(form, FIELD_CHOICE, FIELD_CLASS_OPEN);
    const char *id = field != nullptr ? row_text(json_object_get(filing, "fields"), field->id) : "";
    if (id[0] == '\0' || (!form->is_joinable && field != form->fields) ||
        row_text(filing, "posting")[0] != '\0' || says_nothing(form, field, id)) {
        return (struct text){"", ""};
    }
    struct text choice = filed_option_name(filing, field, id, arena);
    if (text_is_empty(choice) || (form->is_joinable && utf8_count(choice.zh) > SHORT_OPTION_MAX)) {
        return choice;
    }
    return (struct text){text_fmt(arena, LANG_ZH, MSG_REQUESTS_PAIR, form->name.zh, choice.zh),
                         text_fmt(arena, LANG_EN, MSG_REQUESTS_PAIR, text_in(form->name, LANG_EN),
                                  text_in(choice, LANG_EN))};
}

static struct filing_subject make_subject(struct text heading, struct text cost, bool has_own_cost)
{
    struct filing_subject subject = {.has_own_cost = has_own_cost};
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        (void)str_copy(subject.heading[lang], FILING_NAME_SIZE, text_in(heading, lang));
        (void)str_copy(subject.cost[lang], FILING_COST_SIZE, text_in(cost, lang));
    }
    return subject;
}

struct filing_subject filing_read_subject(const struct catalogue *catalogue,
                                          const struct request_kind *form, const json_t *filing)
{
    if (form == nullptr || request_is_discreet(catalogue, form)) {
        return (struct filing_subject){.has_own_cost = false};
    }
    SCOPED_ARENA arena = {};
    const json_t *name = json_object_get(json_object_get(filing, "shown"), FILING_SERVICE);
    const json_t *cost = json_object_get(json_object_get(filing, "shown"), FILING_COST);
    const struct service *found =
        catalogue_find_service(catalogue, read_pair(name != nullptr ? name : cost, 2));
    const struct service service = found != nullptr ? *found : (struct service){.id = ""};
    return make_subject(name != nullptr ? translate(name, service.name)
                                        : name_choice(form, filing, &arena),
                        translate(cost, service.facts.cost), cost != nullptr);
}

void filing_put_subject(const struct filing_subject *subject, struct buf *out)
{
    if (subject->heading[LANG_ZH][0] != '\0') {
        put_text(out, "heading", subject->heading[LANG_ZH]);
        put_text(out, "heading_en", subject->heading[LANG_EN]);
    }
    if (subject->has_own_cost) {
        put_text(out, "cost", subject->cost[LANG_ZH]);
        put_text(out, "cost_en", subject->cost[LANG_EN]);
    }
}

struct filing_subject filing_parse_subject(const json_t *ticket)
{
    return make_subject((struct text){row_text(ticket, "heading"), row_text(ticket, "heading_en")},
                        (struct text){row_text(ticket, "cost"), row_text(ticket, "cost_en")},
                        json_object_get(ticket, "cost") != nullptr);
}
