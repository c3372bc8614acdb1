/* Describes 办事指南, the guide to official errands such as applying for a benefit: its lists, and
 * each errand's facts and eligibility questions. page.h describes an errand's whole page. */
#ifndef SERVICE_DESCRIBE_ERRAND_H
#define SERVICE_DESCRIBE_ERRAND_H

#include "service/describe/description.h"

struct errand_guide {
    /* An entry for a topic leads to FUNCTION_ERRANDS, and has the topic's id. */
    struct description description;
    bool is_of_topic;
    size_t end, left; /* the index after the listed entries, and how many entries follow them */
};
/* Lists the errands of the topic with this id. If there is no such topic, it lists the topics, or
 * all errands if they are few. It gives `most` entries from `first` on, and never leaves just one
 * for the next page. */
struct errand_guide describe_errand_guide(const struct describer *by, const char *topic,
                                          size_t first, size_t most);

/* Whether this entry of the guide to official errands only says whom to ask, so that nothing is
 * worth printing. */
bool errand_only_refers(const struct page *errand);
/* Adds an official errand's caveat and facts, with the required documents and the place first. If
 * the documents, the place or the fee are not known, that is stated, so that a blank never reads as
 * "none". */
void errand_add_facts(const struct describer *by, struct description *description,
                      const struct page *errand);
/* Adds each eligibility question with the answers that qualify, for a phone or paper, where the
 * questions are not asked one by one. */
void errand_add_conditions(const struct describer *by, struct description *description,
                           const struct page *errand);

/* How likely the visitor is to qualify for a benefit. Only the responsible office decides, so none
 * of these is a refusal or a promise. */
enum outlook { OUTLOOK_LIKELY, OUTLOOK_UNSURE, OUTLOOK_UNLIKELY, OUTLOOK_COUNT };

struct errand_question {
    const char *errand, *label, *hint; /* The hint also says how many questions there are. */
    const struct errand_answer {
        const char *id, *label;
        enum outlook outlook;
    } *answers;
    size_t n;
};
struct errand_question describe_errand_question(const struct describer *by,
                                                const struct page *errand, size_t at);
/* Describes how likely the visitor is to qualify, after answering the eligibility question at index
 * `at`. The first line says what to do next, and the errand's facts follow. */
struct description describe_errand_outlook(const struct describer *by, const struct page *errand,
                                           size_t at, enum outlook outlook);

#endif
