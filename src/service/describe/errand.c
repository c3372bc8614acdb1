#include "service/describe/errand.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/notices.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/say.h"
#include "service/describe/hours.h"
#include "service/describe/offer_entry.h"

/* ---- the guide's lists ---- */

static struct description_line describe_topic(const struct describer *by,
                                              const struct errand_topic *topic)
{
    return (struct description_line){
        SAYS_ENTRY,
        .id = arena_printf(by->arena, "topic.%s", topic->lead->id),
        .icon = topic->lead->icon,
        .label = describe_text(by, topic->name),
        .value = errands_summarise(topic, by->lang, by->arena),
        .to = {LEADS_TO_FUNCTION, .function = FUNCTION_ERRANDS, .id = topic->lead->id}};
}

struct errand_guide describe_errand_guide(const struct describer *by, const char *topic,
                                          size_t first, size_t most)
{
    constexpr size_t FEW_ERRANDS = 8;
    size_t topics_n = 0;
    const struct errand_topic *topics =
        errands_group(by->catalogue, by->station->id, by->arena, &topics_n);
    const struct errand_topic *chosen = errands_find_topic(topics, topics_n, topic);
    struct errand_guide guide = {.is_of_topic = chosen != nullptr};
    struct errand_topic shown = {};
    if (chosen != nullptr) {
        shown = *chosen;
        guide.description.title = describe_text(by, chosen->name);
    } else {
        shown.errands = errands_list(by->catalogue, by->station->id, by->arena, &shown.n);
        guide.description.title = say(by, MSG_ERRANDS_TITLE);
    }
    guide.description.line = say(by, MSG_ERRANDS_LINE);
    bool shows_topics = chosen == nullptr && topics_n > 1 && shown.n > FEW_ERRANDS;
    size_t all = shows_topics ? topics_n : shown.n, at = first < all ? first : 0;
    guide.left = all - at > most && all - at - most > 1 ? all - at - most : 0;
    for (guide.end = all - guide.left; at < guide.end; at++) {
        description_add(by, &guide.description,
                        shows_topics ? describe_topic(by, &topics[at])
                                     : describe_offer_entry(by, &(struct offer_news){},
                                                            CONTENT_PAGE, shown.errands[at]->id));
    }
    return guide;
}

/* ---- an errand's facts ---- */

#define X(name, key, icon, label) icon,
static const char *const icons[ERRAND_FACTS] = {ERRAND_FACT_LIST(X)};
#undef X

/* Returns whether the guide's entry has no facts beyond whom to ask. The phone never counts. The
 * place counts only if staff have confirmed the entry, because it is then an address, and otherwise
 * only the kind of office to ask. */
bool errand_only_refers(const struct page *errand)
{
    const struct policy_card *card = &errand->card;
    for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
        bool is_referral = fact == ERRAND_PHONE || (fact == ERRAND_WHERE && card->checked == 0);
        if (!is_referral && !text_is_empty(card->facts[fact])) {
            return false;
        }
    }
    return errand->is_errand && errand->sections_len == 0 && card->questions_len == 0 &&
           errand->lists == PAGE_LIST_NONE && errand->photo[0] == '\0';
}

static enum description_role find_role(enum errand_fact fact, const char *value)
{
    constexpr size_t BRIEF_BYTES = 120;
    if (fact == ERRAND_BRING || fact == ERRAND_WHERE) {
        return SAYS_ANSWER;
    }
    if (strlen(value) > BRIEF_BYTES || strchr(value, '\n') != nullptr) {
        return SAYS_PASSAGE;
    }
    switch (fact) {
    case ERRAND_WHEN:
        return SAYS_TIME;
    case ERRAND_PHONE:
        return SAYS_CONTACT;
    case ERRAND_WHOM:
        return SAYS_WHOM;
    case ERRAND_COST:
        return SAYS_COST;
    default:
        return SAYS_FACT;
    }
}

static void add_fact(const struct describer *by, struct description *description,
                     const struct policy_card *card, enum errand_fact fact)
{
    const char *own_phone = describe_text(by, card->facts[ERRAND_PHONE]);
    const char *phone = own_phone[0] != '\0' ? own_phone : by->station->phone;
    const char *label = errands_label_fact(fact, by->lang);
    const char *value = describe_text(by, card->facts[fact]);
    bool is_blank = value[0] == '\0';
    if (fact == ERRAND_BRING && is_blank) {
        value = say(by, MSG_ERRANDS_NO_PAPERS, phone);
    } else if (fact == ERRAND_BRING && card->checked == 0) {
        label = say(by, MSG_ERRANDS_BRING_AT_LEAST);
        value = arena_printf(by->arena, "%s\n%s", value, say(by, MSG_ERRANDS_MORE_PAPERS, phone));
    } else if (is_blank && (fact == ERRAND_WHERE || fact == ERRAND_COST)) {
        value = say(by, MSG_ERRANDS_UNSTATED);
    } else if (is_blank && fact == ERRAND_PHONE) {
        label = say(by, MSG_ERRANDS_ASK_US);
        value = phone;
    } else if (fact == ERRAND_WHERE) {
        value = describe_place(by, card->facts[fact]);
    }
    description_add(by, description,
                    (struct description_line){find_role(fact, value), .icon = icons[fact],
                                              .label = label, .value = value});
}

/* Adds the phone number to ask about an official errand. If the guide's entry has none, the
 * station's phone is given. Outside its hours the label says to call later, because the bare phone
 * number would suggest that a call is answered. */
static void add_referral_phone(const struct describer *by, struct description *description,
                               const struct policy_card *card)
{
    struct desk_phone now = describe_find_phone(by);
    if (!text_is_empty(card->facts[ERRAND_PHONE]) || by->read_on == READ_ON_PAPER ||
        (!now.is_unanswered && str_equal(now.number, by->station->phone))) {
        add_fact(by, description, card, ERRAND_PHONE);
        return;
    }
    description_add(
        by, description,
        (struct description_line){
            SAYS_FACT, .icon = icons[ERRAND_PHONE],
            .label = say(by, now.is_unanswered ? MSG_HOURS_PHONE_LATER : MSG_ERRANDS_ASK_US),
            .value = now.number});
}

void errand_add_facts(const struct describer *by, struct description *description,
                      const struct page *errand)
{
    const struct policy_card *card = &errand->card;
    if (errand_only_refers(errand)) {
        add_fact(by, description, card, ERRAND_WHERE);
        add_referral_phone(by, description, card);
        return;
    }
    if (card->checked == 0) {
        description_add(by, description,
                        (struct description_line){SAYS_STATE, .label = say(by, MSG_ERRANDS_GENERAL),
                                                  .mood = MOOD_WARNING});
    }
    if (by->read_on != READ_ON_PAPER &&
        notices_is_untranslated(card->facts[ERRAND_BRING], by->lang)) {
        description_add(by, description,
                        (struct description_line){SAYS_STATE, .icon = "globe",
                                                  .label = say(by, MSG_NOTICES_ONLY_CHINESE),
                                                  .mood = MOOD_INFO});
    }
    for (enum errand_fact fact = 0; fact < ERRAND_FACTS; fact++) {
        add_fact(by, description, card, fact);
    }
    if (card->checked != 0) {
        description_add(
            by, description,
            (struct description_line){
                SAYS_FACT, .icon = "check", .label = say(by, MSG_POLICY_CHECKED_ON),
                .value = text_date_year(by->arena, by->lang, instant_of_day(card->checked, 0))});
    }
}

/* ---- its questions ---- */

struct errand_question describe_errand_question(const struct describer *by,
                                                const struct page *errand, size_t at)
{
    const struct policy_question *question = &errand->card.questions[at];
    struct errand_answer *answers =
        arena_array(by->arena, question->answers_len + 3, sizeof *answers);
    size_t n = 0;
    for (; n < question->answers_len; n++) {
        const struct policy_answer *answer = &question->answers[n];
        answers[n] = (struct errand_answer){
            text_number(by->arena, (int64_t)n + 1), describe_text(by, answer->name),
            answer->is_unlikely ? OUTLOOK_UNLIKELY : OUTLOOK_LIKELY};
    }
    if (n == 0) {
        answers[n++] = (struct errand_answer){"yes", say(by, MSG_POLICY_YES), OUTLOOK_LIKELY};
        answers[n++] = (struct errand_answer){"no", say(by, MSG_POLICY_NO), OUTLOOK_UNLIKELY};
    }
    answers[n++] = (struct errand_answer){"unsure", say(by, MSG_POLICY_UNSURE), OUTLOOK_UNSURE};
    const char *name = describe_text(by, errand->name), *hint = describe_text(by, question->hint);
    return (struct errand_question){
        name, describe_text(by, question->label),
        arena_printf(by->arena, "%s%s%s", hint, hint[0] != '\0' ? "\n" : "",
                     say(by, MSG_POLICY_COUNT, name, at + 1, errand->card.questions_len)),
        answers, n};
}

static const char *say_needed(const struct describer *by, const struct errand_question *question)
{
    const char *names = "";
    for (size_t i = 0; i < question->n; i++) {
        if (question->answers[i].outlook == OUTLOOK_LIKELY) {
            names = arena_printf(by->arena, "%s%s%s", names, names[0] != '\0' ? " / " : "",
                                 question->answers[i].label);
        }
    }
    return say(by, MSG_POLICY_NEEDED, names[0] != '\0' ? names : say(by, MSG_POLICY_YES));
}

void errand_add_conditions(const struct describer *by, struct description *description,
                           const struct page *errand)
{
    for (size_t i = 0; i < errand->card.questions_len; i++) {
        const struct errand_question question = describe_errand_question(by, errand, i);
        description_add(
            by, description,
            (struct description_line){SAYS_PASSAGE, .label = question.label,
                                      .value = say_needed(by, &question),
                                      .note = describe_text(by, errand->card.questions[i].hint)});
    }
}

struct description describe_errand_outlook(const struct describer *by, const struct page *errand,
                                           size_t at, enum outlook outlook)
{
    static const struct {
        enum msg title, next, line;
    } words[OUTLOOK_COUNT] = {
        [OUTLOOK_LIKELY] = {MSG_POLICY_LIKELY, MSG_POLICY_LIKELY_NEXT, MSG_POLICY_LIKELY_LINE},
        [OUTLOOK_UNSURE] = {MSG_POLICY_OPEN, MSG_POLICY_LIKELY_NEXT, MSG_POLICY_OPEN_LINE},
        [OUTLOOK_UNLIKELY] = {MSG_POLICY_UNLIKELY, MSG_POLICY_UNLIKELY_NEXT,
                              MSG_POLICY_UNLIKELY_LINE},
    };
    /* A question's specific advice is not printed, because it would reveal the visitor's answers to
     * a finder of the slip. */
    const char *advice = outlook == OUTLOOK_UNLIKELY && by->read_on != READ_ON_PAPER
                             ? describe_text(by, errand->card.questions[at].otherwise)
                             : "";
    struct description description = {.title = say(by, words[outlook].title),
                                      .line = describe_text(by, errand->name),
                                      .icon = errand->icon};
    description_add(by, &description,
                    (struct description_line){
                        SAYS_STATE, .icon = "talk", .label = say(by, words[outlook].next),
                        .value = advice[0] != '\0' ? advice : say(by, words[outlook].line),
                        .mood = outlook == OUTLOOK_LIKELY ? MOOD_GOOD : MOOD_INFO});
    errand_add_facts(by, &description, errand);
    return description;
}
