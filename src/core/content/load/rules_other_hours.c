#include "core/content/load/rules_other_hours.h"

#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/other_hours.h"

void check_day_hours(struct checker *checker, const struct node *entry)
{
    int32_t starts = 0, ends = 0;
    if (yaml_get(entry, "dates") == nullptr && yaml_get(entry, "weekdays") == nullptr) {
        check_say(checker, entry->at, MSG_OTHER_HOURS_NO_DAYS);
    }
    if (node_clock(entry, "starts", &starts) && node_clock(entry, "ends", &ends) &&
        ends <= starts) {
        check_say(checker, yaml_get(entry, "ends")->at, MSG_CHECK_ENDS, node_word(entry, "starts"),
                  "");
    }
}

static bool lists(const struct node *map, const char *key, const char *word)
{
    const struct node *one = yaml_first(map, key);
    while (one != nullptr && (one->kind != NODE_SCALAR || !str_equal(one->text, word))) {
        one = one->next;
    }
    return one != nullptr;
}

/* judge_date and judge_weekday set `*is_held` to whether the event takes place on the date or
 * weekday `word`, and return that day as text for a message. They return NULL for an unreadable
 * day, which the schema check reports. */
static const char *judge_date(struct checker *checker, const struct node *event, const char *word,
                              bool *is_held)
{
    struct date date;
    struct session_ref ref = {.start_s = -1};
    if (!date_parse(word, &date)) {
        return nullptr;
    }
    ref.day = day_of_date(date);
    /* A date that staff have only skipped (`repeat.except`) counts as a day of the event, so that
     * it keeps its special hours in case they restore it. */
    *is_held =
        lists(yaml_get(event, "repeat"), "except", word) || session_is_held(checker, event, &ref);
    return text_day(checker->arena, checker->lang, instant_of_day(ref.day, 0));
}

static const char *judge_weekday(struct checker *checker, const struct node *event,
                                 const char *word, bool *is_held)
{
    const struct node *repeat = yaml_get(event, "repeat");
    *is_held = !str_equal(node_word(repeat, "every"), "week") || lists(repeat, "weekdays", word);
    return text_word(checker->lang, "key_word.weekdays", word);
}

static void check_days(struct checker *checker, const struct node *event, const struct node *entry,
                       const char *key)
{
    for (const struct node *day = yaml_first(entry, key); day != nullptr; day = day->next) {
        bool is_held = true;
        const char *word = day->kind == NODE_SCALAR ? day->text : "";
        const char *name = str_equal(key, "dates") ? judge_date(checker, event, word, &is_held)
                                                   : judge_weekday(checker, event, word, &is_held);
        if (name == nullptr) {
            continue;
        }
        const struct node *first = yaml_first(event, "other_hours");
        while (!lists(first, key, word)) {
            first = first->next;
        }
        if (!is_held) {
            check_say(checker, day->at, MSG_OTHER_HOURS_NOT_HELD, name);
        } else if (first != entry) {
            check_say(checker, day->at, MSG_OTHER_HOURS_TWICE, name);
        }
    }
}

void check_other_hours(struct checker *checker, const struct node *event)
{
    for (const struct node *entry = yaml_first(event, "other_hours"); entry != nullptr;
         entry = entry->next) {
        check_days(checker, event, entry, "dates");
        check_days(checker, event, entry, "weekdays");
    }
}
