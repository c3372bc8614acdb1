#include "core/i18n/consent.h"

#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/riders.h"

constexpr int YEAR_DAYS = 365;

/* For each subject, the messages on who reads the data and how long it is kept. Each `who` must
 * match the rights in core/domain/member.c and core/staff/complaint.c. */
static const struct {
    enum msg who, kept;
    bool is_in_years;
} subjects[CONSENT_SUBJECT_COUNT] = {
    [CONSENT_REQUEST] = {MSG_CONSENT_WHO_REQUEST, MSG_CONSENT_KEPT_CLOSED, false},
    [CONSENT_CONFIDENTIAL_REQUEST] = {MSG_CONSENT_WHO_HANDLER, MSG_CONSENT_KEPT_CLOSED, false},
    [CONSENT_COMPLAINT] = {MSG_CONSENT_WHO_COMPLAINT, MSG_CONSENT_KEPT_CLOSED, false},
    [CONSENT_REPORT] = {MSG_CONSENT_WHO_REPORT, MSG_CONSENT_KEPT_CLOSED, false},
    [CONSENT_OFFERING] = {MSG_CONSENT_WHO_STAFF, MSG_CONSENT_KEPT_OFFERING, false},
    [CONSENT_OFFER] = {MSG_CONSENT_WHO_OFFICERS, MSG_CONSENT_KEPT_OFFER, false},
    [CONSENT_BOOKING] = {MSG_CONSENT_WHO_STAFF, MSG_CONSENT_KEPT_BOOKING, false},
    [CONSENT_CONFIDENTIAL_BOOKING] = {MSG_CONSENT_WHO_MANAGER, MSG_CONSENT_KEPT_BOOKING, false},
    [CONSENT_CHILDREN] = {MSG_CONSENT_WHO_CHILDREN, MSG_CONSENT_KEPT_BOOKING, false},
    [CONSENT_COLLECTOR] = {MSG_CONSENT_WHO_STAFF, MSG_CONSENT_KEPT_LAST_DATE, false},
    [CONSENT_LOAN] = {MSG_CONSENT_WHO_STAFF, MSG_CONSENT_KEPT_LOAN, false},
    [CONSENT_CARD] = {MSG_CONSENT_WHO_CARD, MSG_CONSENT_KEPT_CARD, true},
    [CONSENT_SAVED_CARD] = {MSG_CONSENT_WHO_STAFF, MSG_CONSENT_KEPT_CARD, true},
    [CONSENT_HAND_OUT] = {MSG_CONSENT_WHO_HAND_OUT, MSG_CONSENT_KEPT_DAYS, false},
    [CONSENT_VOLUNTEER] = {MSG_CONSENT_WHO_OFFICERS, MSG_CONSENT_KEPT_VOLUNTEER, true},
    [CONSENT_RIDERS_REQUEST] = {MSG_PRESENT_READERS, MSG_CONSENT_KEPT_CLOSED, false},
};

static enum msg name_providers(unsigned providers)
{
    switch (providers) {
    case CONSENT_BY_ALIYUN:
        return MSG_CONSENT_ALIYUN;
    case CONSENT_BY_TENCENT:
        return MSG_CONSENT_TENCENT;
    default:
        return MSG_CONSENT_BOTH_PROVIDERS;
    }
}

static const char *word_provider(unsigned providers, enum lang lang, struct arena *arena)
{
    enum msg name = name_providers(providers);
    return providers != 0 ? text_fmt(arena, lang, MSG_CONSENT_PROVIDER, text_get(lang, name))
                          : nullptr;
}

struct consent_words consent_word(const struct consent_facts *facts, enum lang lang,
                                  struct arena *arena)
{
    int32_t time = subjects[facts->subject].is_in_years
                       ? (facts->erase_days + YEAR_DAYS - 1) / YEAR_DAYS
                       : facts->erase_days;
    return (struct consent_words){
        .who = text_get(lang, subjects[facts->subject].who),
        .kept = text_fmt(arena, lang, subjects[facts->subject].kept, text_number(arena, time)),
        .withdrawal = text_get(lang, MSG_CONSENT_WITHDRAWAL),
        .provider = word_provider(facts->providers, lang, arena),
        .readers = facts->has_readers ? text_get(lang, MSG_CONSENT_READERS) : nullptr};
}

const char *consent_join(const char *const *sentences, size_t n, enum lang lang,
                         struct arena *arena)
{
    const char *all = "";
    for (size_t i = 0; i < n; i++) {
        if (sentences[i] != nullptr) {
            const char *space = lang == LANG_EN && all[0] != '\0' ? " " : "";
            all = arena_printf(arena, "%s%s%s", all, space, sentences[i]);
        }
    }
    return all;
}

const char *consent_word_paragraph(const struct consent_facts *facts, enum lang lang,
                                   struct arena *arena)
{
    struct consent_words words = consent_word(facts, lang, arena);
    const char *const all[] = {words.who, words.readers, words.provider, words.kept,
                               words.withdrawal};
    return consent_join(all, sizeof all / sizeof all[0], lang, arena);
}
