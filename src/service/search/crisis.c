#include "service/search/crisis.h"

#include <assert.h>

#include "base/scope.h"
#include "core/i18n/msg/search.h"
#include "service/search/crisis_words.h"
#include "service/search/health_answer.h"
#include "service/search/transcript.h"

/* The most characters, syllables or English words between two parts of a rule that are joined with
 * ~ in crisis.txt. */
constexpr int NEAR_UNITS = 6;

struct reading {
    struct crisis_spans *spans;
    bool *has_set; /* for each set of words, whether one of them was found */
    /* a bit mask of the positions in the text that directly follow a word of SET_THING */
    uint64_t after_things;
};

static const uint16_t *sets_of(const struct crisis_word *word)
{
    return crisis_numbers + word->first + word->symbols_len;
}

static bool is_in_set(const struct crisis_span *span, size_t set)
{
    for (size_t i = 0; i < span->word->sets_len; i++) {
        if (sets_of(span->word)[i] == set) {
            return true;
        }
    }
    return false;
}

/* ---- words that do not count ---- */

static bool hides(const struct crisis_span *other, const struct crisis_span *span)
{
    bool overlaps = other->start < span->end && span->start < other->end;
    bool is_inside = span->start <= other->start && other->end <= span->end;
    bool is_guess = span->is_misheard || (span->is_faint && !span->is_spelt);
    if (overlaps && is_guess && !other->is_misheard && !other->is_spelt && !other->is_faint &&
        is_in_set(other, SET_PLAIN)) {
        return true;
    }
    return overlaps && !is_inside && (!other->is_misheard || span->is_misheard) &&
           !other->is_faint && is_in_set(other, SET_HARMLESS);
}

/* Returns whether `other` is a negation directly before `span`. An uncertain match counts only at
 * the start of the text, because elsewhere a syllable may end another word, as fang does in
 * chufang. */
static bool negates(const struct crisis_span *other, const struct crisis_span *span)
{
    return other->end == span->start && (!other->is_faint || other->start == 0) &&
           is_in_set(other, SET_NEGATION) && !is_in_set(span, SET_TALK) &&
           !is_in_set(span, SET_SETTLED);
}

/* Returns whether the certain match `other` covers `span`. For an uncertain `span` an overlap is
 * enough, because a word with a typo may reach one character beyond the phrase. */
static bool covers(const struct crisis_span *other, const struct crisis_span *span)
{
    bool overlaps = other->start < span->end && span->start < other->end;
    bool is_inside = other->start <= span->start && span->end <= other->end;
    return !other->is_faint && (is_inside || (overlaps && span->is_faint));
}

static bool is_standing(const struct crisis_span *other, const struct crisis_span *span)
{
    return other != span && is_in_set(other, SET_STANDING) && covers(other, span);
}

static bool is_symptom(const struct crisis_span *other, const struct crisis_span *span)
{
    return is_in_set(other, SET_SYMPTOM) && covers(other, span);
}

static bool is_done(const struct crisis_spans *spans, const struct crisis_span *span)
{
    for (size_t i = 0; i < spans->n; i++) {
        if (spans->all[i].start == span->end && is_in_set(&spans->all[i], SET_DONE)) {
            return true;
        }
    }
    return false;
}

static void drop_spans(struct crisis_spans *spans,
                       bool (*drops)(const struct crisis_span *, const struct crisis_span *))
{
    bool is_dropped[CRISIS_SPANS_MAX] = {};
    size_t kept = 0;
    for (size_t i = 0; i < spans->n; i++) {
        is_dropped[i] = spans->all[i].is_spelt && is_in_set(&spans->all[i], SET_WRITTEN);
        for (size_t k = 0; k < spans->n && !is_dropped[i]; k++) {
            is_dropped[i] = drops(&spans->all[k], &spans->all[i]);
        }
    }
    for (size_t i = 0; i < spans->n; i++) {
        if (!is_dropped[i]) {
            spans->all[kept++] = spans->all[i];
        }
    }
    spans->n = kept;
}

/* ---- rules ---- */

/* Returns a bit mask of the positions in the text at which a word of `set` ends, counting only
 * words that begin at a position in the mask `starts`. Uncertain matches count only if
 * `may_be_faint`. */
static uint64_t follow_set(const struct reading *reading, size_t set, uint64_t starts,
                           bool may_be_faint)
{
    uint64_t ends = 0;
    for (size_t i = 0; reading->has_set[set] && i < reading->spans->n; i++) {
        const struct crisis_span *span = &reading->spans->all[i];
        if ((starts & position_bit(span->start)) != 0 && (may_be_faint || !span->is_faint) &&
            is_in_set(span, set)) {
            ends |= position_bit(span->end);
        }
    }
    return ends;
}

static uint64_t skip_fillers(const struct reading *reading, uint64_t positions)
{
    for (uint64_t before = 0; before != positions;) {
        before = positions;
        positions |= follow_set(reading, SET_FILLER, positions, true);
    }
    return positions;
}

static uint64_t skip_units(const struct crisis_spans *spans, uint64_t positions)
{
    uint64_t near = 0;
    int limit = -1;
    for (size_t at = 0; at <= spans->len; at++) {
        limit = (positions & position_bit(at)) != 0 ? spans->units_before[at] + NEAR_UNITS : limit;
        near |= spans->units_before[at] <= limit ? position_bit(at) : 0;
    }
    return near;
}

/* Returns a bit mask of the positions at which a word of `set` was matched only as a single
 * uncertain pinyin syllable, with no word of SET_DONE after it. */
static uint64_t find_bare_syllables(const struct reading *reading, size_t set)
{
    uint64_t bare = 0, other = 0;
    for (size_t i = 0; i < reading->spans->n; i++) {
        const struct crisis_span *span = &reading->spans->all[i];
        if (is_in_set(span, set)) {
            bool is_bare = span->is_faint && span->word->symbols_len == 1 &&
                           follow_set(reading, SET_DONE, position_bit(span->end), true) == 0;
            *(is_bare ? &bare : &other) |= position_bit(span->start);
        }
    }
    return bare & ~other;
}

/* Returns the positions at which a chain of a rule's words ends. An uncertain word never vetoes a
 * rule. A lone syllable says too little to end a chain, unless it directly follows the word before
 * it. */
static uint64_t follow_chain(const struct reading *reading, const struct crisis_rule *rule,
                             const struct crisis_slot *chain, size_t len)
{
    bool is_whole = chain->join == JOIN_WHOLE, is_veto = chain->join == JOIN_UNLESS;
    uint64_t allowed = rule->is_of_people && !is_veto ? ~reading->after_things : UINT64_MAX;
    uint64_t at = is_whole ? position_bit(0) : UINT64_MAX;
    for (size_t i = 0; i < len && at != 0; i++) {
        if (!reading->has_set[chain[i].set]) {
            return 0;
        }
        at = i > 0 ? skip_fillers(reading, at) : at;
        at = chain[i].join == JOIN_NEAR ? skip_units(reading->spans, at) : at;
        if (i + 1 == len && chain[i].join != JOIN_NEXT) {
            at &= ~find_bare_syllables(reading, chain[i].set);
        }
        at = follow_set(reading, chain[i].set, at & allowed, !is_veto && !rule->is_loose);
    }
    return is_whole ? at & position_bit(reading->spans->len) : at;
}

static bool has_word(const struct reading *reading, size_t set)
{
    return follow_set(reading, set, UINT64_MAX, false) != 0;
}

/* Returns whether the text merely mentions the crisis as a topic, instead of reporting one. `ends`
 * are the positions at which the crisis's words end. */
static bool is_only_subject(const struct reading *reading, uint64_t ends)
{
    bool has_happened = follow_set(reading, SET_DONE, ends, true) != 0 ||
                        (follow_set(reading, SET_DONE, UINT64_MAX, true) & ends) != 0;
    return !has_word(reading, SET_NOW) &&
           (has_word(reading, SET_SETTLED) || (has_word(reading, SET_TALK) && !has_happened));
}

static bool rule_holds(const struct reading *reading, const struct crisis_rule *rule)
{
    const struct crisis_slot *slots = crisis_slots + rule->first;
    uint64_t all_ends = 0;
    for (size_t first = 0, last = 1; first < rule->len; first = last++) {
        while (last < rule->len && slots[last].join >= JOIN_NEXT) {
            last++;
        }
        uint64_t ends = follow_chain(reading, rule, slots + first, last - first);
        if ((ends != 0) == (slots[first].join == JOIN_UNLESS)) {
            return false;
        }
        all_ends |= ends;
    }
    return rule->is_sure || !is_only_subject(reading, all_ends);
}

/* The kinds of text to check. The last three are answers about health (health_answer.h). */
enum text_sort {
    TEXT_TYPED,
    TEXT_HEARD,
    TEXT_HAPPENING,
    TEXT_STANDING,
    TEXT_STANDING_WITH_OCCASION
};

static enum crisis find_crisis(const char *text, enum text_sort sort)
{
    const bool is_of_condition = sort == TEXT_STANDING || sort == TEXT_STANDING_WITH_OCCASION;
    SCOPED_SECRET_ARENA arena = {};
    struct reading reading = {crisis_words_find(&arena, text, sort == TEXT_HEARD),
                              arena_array(&arena, crisis_sets_len, sizeof(bool)), 0};
    enum crisis crisis = CRISIS_NONE;
    drop_spans(reading.spans, hides);
    drop_spans(reading.spans, negates);
    if (sort == TEXT_STANDING_WITH_OCCASION) {
        drop_spans(reading.spans, is_symptom);
    }
    if (is_of_condition) {
        drop_spans(reading.spans, is_standing);
    }
    for (size_t i = 0; i < reading.spans->n; i++) {
        const struct crisis_word *word = reading.spans->all[i].word;
        for (size_t k = 0; k < word->sets_len; k++) {
            reading.has_set[sets_of(word)[k]] = true;
        }
    }
    /* In a health answer about something that is happening, a word such as "risk" describes the
     * condition. It must not turn the text into a mere mention of a topic. */
    reading.has_set[SET_TALK] &= sort != TEXT_HAPPENING;
    reading.after_things =
        skip_fillers(&reading, follow_set(&reading, SET_THING, UINT64_MAX, false));
    /* Once a fraud is found, only self-harm overrides it, because a fraudster's story often has an
     * accident in it. */
    for (size_t i = 0; i < crisis_rules_len && !crisis_is_danger(crisis); i++) {
        const struct crisis_rule *rule = &crisis_rules[i];
        bool counts = (crisis == CRISIS_NONE || rule->crisis == CRISIS_SELF_HARM) &&
                      !(is_of_condition && rule->may_be_standing);
        crisis = counts && rule_holds(&reading, rule) ? rule->crisis : crisis;
    }
    return crisis;
}

enum crisis crisis_find(const char *typed)
{
    return find_crisis(typed, TEXT_TYPED);
}

void crisis_add_health_signs(const char *typed, struct health_signs *signs)
{
    SCOPED_SECRET_ARENA arena = {};
    struct crisis_spans *spans = crisis_words_find(&arena, typed, false);
    drop_spans(spans, hides);
    drop_spans(spans, negates);
    for (const struct crisis_span *span = spans->all; span < spans->all + spans->n; span++) {
        bool can_happen = is_in_set(span, SET_STANDING) || is_in_set(span, SET_SYMPTOM);
        signs->is_happening |= is_in_set(span, SET_NOW) || (can_happen && is_done(spans, span)) ||
                               (is_in_set(span, SET_HAPPENING) && !span->is_faint);
        signs->has_occasion |= is_in_set(span, SET_OCCASION) && !span->is_faint;
    }
}

enum crisis crisis_find_in_health_answer(const char *typed, struct health_signs signs)
{
    if (signs.is_happening) {
        return find_crisis(typed, TEXT_HAPPENING);
    }
    return find_crisis(typed, signs.has_occasion ? TEXT_STANDING_WITH_OCCASION : TEXT_STANDING);
}

/* Finds a crisis in a speech transcript. Each part is matched by its characters first and by their
 * sound second, so that a harmless word that only sounds alike hides no crisis. */
enum crisis crisis_find_heard(const char *transcript)
{
    constexpr int PARTS_MAX = 33;
    enum crisis crisis = CRISIS_NONE;
    for (int i = 0; i < PARTS_MAX && transcript != nullptr && !crisis_is_danger(crisis); i++) {
        enum crisis part = find_crisis(transcript, TEXT_TYPED);
        crisis =
            crisis_pick(crisis, part != CRISIS_NONE ? part : find_crisis(transcript, TEXT_HEARD));
        transcript = typed_find_next_part(transcript);
    }
    return crisis;
}

/* ---- the help ---- */

/* The help for each kind of crisis. Only the emergency numbers 110, 119 and 120 are answered at all
 * hours, so every crisis has one of them. */
static const struct crisis_help helps[CRISIS_COUNT] = {
    [CRISIS_SELF_HARM] = {"self_harm",
                          MSG_CRISIS_NOT_ALONE,
                          {{"12356", MSG_CRISIS_COUNSELLING}, {"120", MSG_CRISIS_LIFE}},
                          2,
                          MSG_CRISIS_ALSO_DUTY,
                          false},
    [CRISIS_ABUSE] = {"abuse",
                      MSG_CRISIS_NOT_YOUR_FAULT,
                      {{"110", MSG_CRISIS_DANGER}, {"12338", MSG_CRISIS_WOMEN}},
                      2,
                      MSG_CRISIS_BY_TEXT,
                      false},
    [CRISIS_CHILD_ABUSE] = {"child_abuse",
                            MSG_CRISIS_NOT_YOUR_FAULT,
                            {{"110", MSG_CRISIS_DANGER}, {"12355", MSG_CRISIS_YOUTH}},
                            2,
                            MSG_CRISIS_BY_TEXT,
                            false},
    [CRISIS_ATTACK] = {"attack",
                       MSG_CRISIS_GET_SAFE,
                       {{"110", MSG_CRISIS_POLICE}, {"120", MSG_CRISIS_AMBULANCE}},
                       2,
                       MSG_CRISIS_BY_TEXT,
                       false},
    [CRISIS_ILLNESS] =
        {"illness", MSG_CRISIS_CALL_NOW, {{"120", MSG_CRISIS_AMBULANCE}}, 1, MSG_CRISIS_HERE, true},
    [CRISIS_ACCIDENT] = {"accident",
                         MSG_CRISIS_CALL_NOW,
                         {{"120", MSG_CRISIS_AMBULANCE}, {"110", MSG_CRISIS_POLICE}},
                         2,
                         MSG_CRISIS_HERE,
                         true},
    [CRISIS_RESCUE] = {"rescue",
                       MSG_CRISIS_CALL_NOW,
                       {{"119", MSG_CRISIS_RESCUE}, {"120", MSG_CRISIS_AMBULANCE}},
                       2,
                       MSG_CRISIS_HERE,
                       true},
    [CRISIS_FUMES] =
        {"fumes", MSG_CRISIS_GET_AIR, {{"120", MSG_CRISIS_AMBULANCE}}, 1, MSG_CRISIS_HERE, true},
    [CRISIS_MISSING] = {"missing",
                        MSG_CRISIS_REPORT_MISSING,
                        {{"110", MSG_CRISIS_POLICE}},
                        1,
                        MSG_CRISIS_DESCRIBE,
                        false},
    [CRISIS_FRAUD] = {"fraud",
                      MSG_CRISIS_DO_NOT_PAY,
                      {{"110", MSG_CRISIS_PAID}, {"96110", MSG_CRISIS_FRAUD_ADVICE}},
                      2,
                      MSG_CRISIS_BANK,
                      false},
};

const struct crisis_help *crisis_find_help(enum crisis crisis)
{
    assert(crisis > CRISIS_NONE && crisis < CRISIS_COUNT);
    return &helps[crisis];
}
