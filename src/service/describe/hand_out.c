#include "service/describe/hand_out.h"

#include "core/i18n/msg/hand_outs.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/say.h"
#include "service/describe/hours.h"

constexpr int YEAR_DAYS = 366;
constexpr int OCCASION_DAYS_MAX = 31;
constexpr int MONTHS = 12;

struct hand_out_stock hand_out_read_stock(struct store *store, const struct supply *supply,
                                          const char *station, struct arena *arena)
{
    const struct article *article = &supply->article;
    struct hand_out_stock stock = {.left = article->count};
    if (store != nullptr) {
        stock.left = stock_left(store, article->station, article->group, article->count);
    }
    if (store != nullptr && stock.left < supply->terms.each) {
        stock.elsewhere_n = stock_elsewhere(store, station, article->group, supply->terms.each,
                                            arena, &stock.elsewhere);
    }
    return stock;
}

bool describe_is_handed_out(const struct describer *by, const struct supply *supply)
{
    return describer_is_at(by, supply->article.station) &&
           (by->has_lost_time || supply_is_in_season(&supply->terms, day_of_instant(by->now)));
}

const char *describe_amount(const struct describer *by, const struct article *article, int32_t n)
{
    const char *unit = article->unit[0] != '\0' ? article->unit : say(by, MSG_LEND_UNIT);
    return by->lang == LANG_ZH ? arena_printf(by->arena, "%d %s", (int)n, unit)
                               : text_number(by->arena, n);
}

const char *describe_quota(const struct describer *by, const struct supply *supply)
{
    static const enum msg quotas[PERIOD_COUNT] = {[PERIOD_DAY] = MSG_SUPPLY_A_DAY,
                                                  [PERIOD_WEEK] = MSG_SUPPLY_A_WEEK,
                                                  [PERIOD_SEASON] = MSG_SUPPLY_A_SEASON};
    const struct supply_terms *terms = &supply->terms;
    return terms->times == 0
               ? say(by, MSG_SUPPLY_NO_QUOTA)
               : say(by, quotas[terms->per],
                     describe_amount(by, &supply->article, terms->times * terms->each));
}

static struct description_tag make_tag(const struct describer *by, const struct supply *supply,
                                       int32_t left)
{
    if (left < supply->terms.each) {
        return (struct description_tag){say(by, MSG_SUPPLY_NONE), MOOD_PLAIN};
    }
    return (struct description_tag){
        say(by, MSG_LEND_LEFT, describe_amount(by, &supply->article, left)), MOOD_GOOD};
}

/* ---- dates ---- */

static const char *say_day(const struct describer *by, day_number day)
{
    return text_day(by->arena, by->lang, instant_of_day(day, 0));
}

/* Returns the hand-out's period in words, or NULL if it has neither a last day nor a first day that
 * is still to come. */
static const char *say_dates(const struct describer *by, const struct supply_terms *terms)
{
    if (terms->until == 0) {
        return terms->from > day_of_instant(by->now)
                   ? say(by, MSG_HAND_OUT_FROM, say_day(by, terms->from))
                   : nullptr;
    }
    if (terms->from == 0) {
        return say(by, MSG_HAND_OUT_UNTIL, say_day(by, terms->until));
    }
    return terms->from == terms->until
               ? say_day(by, terms->from)
               : say(by, MSG_CLOSURE_SPAN, say_day(by, terms->from), say_day(by, terms->until));
}

static bool has_month(uint32_t mask, int month)
{
    return (mask >> (month + MONTHS) % MONTHS & 1U) != 0;
}

/* Returns the months in `mask` as ranges, such as "Nov to Feb, Jun". Returns NULL for the whole
 * year. */
static const char *say_months(const struct describer *by, uint32_t mask)
{
    static const enum msg names[MONTHS] = {
        MSG_MONTH_JAN, MSG_MONTH_FEB, MSG_MONTH_MAR, MSG_MONTH_APR, MSG_MONTH_MAY, MSG_MONTH_JUN,
        MSG_MONTH_JUL, MSG_MONTH_AUG, MSG_MONTH_SEP, MSG_MONTH_OCT, MSG_MONTH_NOV, MSG_MONTH_DEC};
    const char *runs[MONTHS];
    size_t n = 0;
    for (int first = 0; first < MONTHS; first++) {
        if (!has_month(mask, first) || has_month(mask, first - 1)) {
            continue;
        }
        int last = first;
        while (has_month(mask, last + 1)) {
            last++;
        }
        runs[n++] = last == first ? say(by, names[first])
                                  : say(by, MSG_CLOSURE_SPAN, say(by, names[first]),
                                        say(by, names[last % MONTHS]));
    }
    return n > 0 ? text_join(by->arena, by->lang, runs, n) : nullptr;
}

static const char *say_when(const struct describer *by, const struct supply_terms *terms)
{
    const char *parts[] = {say_months(by, terms->month_mask), say_dates(by, terms)};
    if (parts[0] != nullptr && parts[1] != nullptr) {
        return text_join(by->arena, by->lang, parts, 2);
    }
    return parts[0] != nullptr ? parts[0] : parts[1];
}

/* Says when the supply is next handed out. Returns NULL if this station does not hand it out within
 * a year. */
static const char *say_next_season(const struct describer *by, const struct supply *supply)
{
    day_number today = day_of_instant(by->now);
    for (int ahead = 1; describer_is_at(by, supply->article.station) && ahead <= YEAR_DAYS;
         ahead++) {
        if (supply_is_in_season(&supply->terms, today + ahead)) {
            return say(by, MSG_SUPPLY_FROM, say_day(by, today + ahead));
        }
    }
    return nullptr;
}

/* ---- the page ---- */

void describe_none_left(const struct describer *by, const struct article *article,
                        const struct hand_out_stock *stock, struct description *out)
{
    bool is_supply = catalogue_supply_of(by->catalogue, article) != nullptr;
    description_add(by, out,
                    (struct description_line){
                        SAYS_STATE,
                        .label = say(by, is_supply ? MSG_SUPPLY_NONE_HERE : MSG_LEND_NONE_HERE),
                        .value = describe_text(by, article->instead), .mood = MOOD_WARNING});
    if (stock->elsewhere_n > 0) {
        description_add(
            by, out, (struct description_line){SAYS_HEADING, .label = say(by, MSG_LEND_ELSEWHERE)});
    }
    for (size_t i = 0; i < stock->elsewhere_n; i++) {
        const struct stock_row *row = &stock->elsewhere[i];
        description_add(by, out,
                        (struct description_line){
                            SAYS_ENTRY, .icon = "pin",
                            .label = describe_text(by, (struct text){row->place_zh, row->place_en}),
                            .tag = {say(by, MSG_LEND_LEFT, describe_amount(by, article, row->left)),
                                    MOOD_GOOD}});
    }
}

void describe_empty_desk(const struct describer *by, const struct supply *supply,
                         struct description *out)
{
    if (supply->is_signed && by->station != nullptr && !by->has_lost_time) {
        const struct description_line desk = describe_presence(by);
        if (desk.mood == MOOD_WARNING) {
            description_add(by, out, desk);
        }
    }
}

static void add_facts(const struct describer *by, const struct supply *supply,
                      struct description *out)
{
    const struct description_line facts[] = {
        {SAYS_TIME, .icon = "calendar", .label = say(by, MSG_HAND_OUT_DAYS),
         .value = say_when(by, &supply->terms)},
        {SAYS_PLACE, .icon = "pin", .label = say(by, MSG_LEND_WHERE),
         .value = describe_place(by, supply->article.line)},
        {SAYS_FACT, .icon = "gift", .label = say(by, MSG_SUPPLY_HOW_MANY),
         .value = describe_quota(by, supply)},
        {SAYS_WHOM, .icon = "user", .label = say(by, MSG_SUPPLY_WHOM),
         .value = describe_text(by, supply->whom)},
    };
    for (size_t i = 0; i < sizeof facts / sizeof facts[0]; i++) {
        description_add(by, out, facts[i]);
    }
}

struct description describe_hand_out(const struct describer *by, const struct supply *supply,
                                     const struct hand_out_stock *stock)
{
    const struct article *article = &supply->article;
    struct description out = {.title = describe_text(by, article->name), .icon = article->icon};
    if (!describe_is_handed_out(by, supply)) {
        const char *next = say_next_season(by, supply);
        description_add(by, &out,
                        (struct description_line){SAYS_STATE, .icon = "calendar",
                                                  .label = say(by, MSG_SUPPLY_NOT_NOW),
                                                  .value = next, .mood = MOOD_INFO});
        if (next != nullptr) {
            add_facts(by, supply, &out);
        }
        return out;
    }
    out.line = make_tag(by, supply, stock->left).label;
    if (stock->left < supply->terms.each) {
        describe_none_left(by, article, stock, &out);
        return out;
    }
    describe_empty_desk(by, supply, &out);
    add_facts(by, supply, &out);
    if (by->read_on == READ_ON_KIOSK) {
        const char *take = say(by, supply->is_signed ? MSG_SUPPLY_TAKE : MSG_SUPPLY_TAKE_NOW,
                               describe_amount(by, article, supply->terms.each));
        description_add_action(
            &out, (struct description_action){"submit", take, "check", {.kind = LEADS_ON}, true});
    } else {
        description_add(by, &out,
                        (struct description_line){SAYS_STATE,
                                                  .label = say(by, MSG_HAND_OUT_AT_KIOSK),
                                                  .mood = MOOD_INFO});
    }
    return out;
}

/* ---- in a list ---- */

static struct description_line make_entry(const struct describer *by, const struct supply *supply)
{
    const struct article *article = &supply->article;
    return (struct description_line){
        SAYS_ENTRY, .id = arena_printf(by->arena, "item.%s", article->id), .icon = article->icon,
        .label = describe_text(by, article->name),
        .to = {LEADS_TO_OBJECT, CONTENT_SUPPLY, .id = article->id}};
}

struct description_line describe_hand_out_entry(const struct describer *by,
                                                const struct supply *supply, int32_t left)
{
    struct description_line entry = make_entry(by, supply);
    entry.value = describe_quota(by, supply);
    entry.tag = make_tag(by, supply, left);
    return entry;
}

struct description_line describe_collection(const struct describer *by, const struct supply *supply)
{
    struct description_line entry = make_entry(by, supply);
    entry.value = describe_place(by, supply->article.line);
    return entry;
}

static bool is_occasion_on(const struct supply_terms *terms, day_number first, day_number last)
{
    bool is_occasion =
        terms->from != 0 && terms->until != 0 && terms->until - terms->from < OCCASION_DAYS_MAX;
    for (day_number day = first; is_occasion && day <= last; day++) {
        if (supply_is_in_season(terms, day)) {
            return true;
        }
    }
    return false;
}

void describe_hand_outs_on(const struct describer *by, day_number first, day_number last,
                           struct description *out)
{
    for (size_t i = 0; i < catalogue_len(by->catalogue, CONTENT_SUPPLY); i++) {
        const struct supply *supply = &catalogue_supplies(by->catalogue)[i];
        if (describer_is_at(by, supply->article.station) &&
            is_occasion_on(&supply->terms, first, last)) {
            struct description_line entry = make_entry(by, supply);
            entry.value = say_dates(by, &supply->terms);
            entry.note = describe_text(by, supply->article.line);
            description_add(by, out, entry);
        }
    }
}
