#include "features/lending/content.h"

#include <string.h>

#include "core/content/catalogue/part.h"
#include "core/domain/code.h"

#define WORD(name, word) word,
static const char *const lent_list[] = {LENT_LIST(WORD)};
static const char *const period_list[] = {PERIOD_LIST(WORD)};
#undef WORD
static const struct words words_lent = {lent_list, LENT_COUNT};
static const struct words words_period = {period_list, PERIOD_COUNT};

static struct article read_article(struct reader *reader, const json_t *row)
{
    constexpr int COUNT_MAX = 100000;
    return (struct article){
        .id = read_string(reader, row, "id"),
        .station = read_string(reader, row, "station"),
        .icon = read_string(reader, row, "icon"),
        .group = read_string(reader, row, "group"),
        .name = read_text(reader, row, "name"),
        .line = read_text(reader, row, "line"),
        .found_by = read_text(reader, row, "found_by"),
        .instead = read_text(reader, row, "instead"),
        .unit = read_string(reader, row, "unit"),
        .count = read_int(reader, row, "count", 0, 0, COUNT_MAX),
    };
}

static void read_supply(struct reader *reader, const json_t *row, void *out)
{
    constexpr int FEW = 99;
    constexpr int MONTHS = 12;
    struct supply *supply = out;
    const json_t *quota = json_object_get(row, "quota");
    supply->article = read_article(reader, row);
    supply->whom = read_text(reader, row, "whom");
    supply->is_signed = read_bool(reader, row, "signed");
    supply->terms = (struct supply_terms){
        .from = read_day(reader, row, "from"),
        .until = read_day(reader, row, "until"),
        .each = read_int(reader, row, "each", 1, 1, FEW),
        .times = read_int(reader, quota, "times", 0, 0, FEW),
        .per = (enum period)read_word(reader, quota, "per", words_period, PERIOD_DAY),
    };
    size_t len;
    const json_t *months = read_array(reader, row, "months", &len);
    for (size_t i = 0; i < len; i++) {
        json_int_t month = json_integer_value(json_array_get(months, i));
        if (month < 1 || month > MONTHS) {
            read_fail(reader, "months", "a list of 1 … 12");
            return;
        }
        supply->terms.month_mask |= 1U << (month - 1);
    }
}

static void read_lendable(struct reader *reader, const json_t *row, void *out)
{
    constexpr int HOURS_MAX = 24 * 30;
    constexpr int DAYS_MAX = 365;
    struct lendable *lendable = out;
    lendable->article = read_article(reader, row);
    lendable->lent = (enum lent)read_word(reader, row, "lent", words_lent, LENT_COUNTED);
    lendable->term = (struct loan_term){
        .hours = read_int(reader, row, "hours", 0, 0, HOURS_MAX),
        .days = read_int(reader, row, "days", 0, 0, DAYS_MAX),
        .pause_after_days = read_int(reader, row, "pause_after_days", 0, 0, DAYS_MAX),
        .pause_days = read_int(reader, row, "pause_days", 0, 0, DAYS_MAX),
    };
    lendable->contact = read_contact(reader, row);
    if (json_object_get(row, "contact") == nullptr) {
        lendable->contact.phone = PHONE_NONE;
        lendable->contact.name = NAME_NONE;
    }
}

const struct lendable *catalogue_find_lendable(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        if (strcmp(catalogue_lendables(catalogue)[i].article.id, id) == 0) {
            return &catalogue_lendables(catalogue)[i];
        }
    }
    return nullptr;
}

const struct lendable *catalogue_find_group(const struct catalogue *catalogue, const char *station,
                                            const char *group)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        if (strcmp(catalogue_lendables(catalogue)[i].article.group, group) == 0 &&
            strcmp(catalogue_lendables(catalogue)[i].article.station, station) == 0) {
            return &catalogue_lendables(catalogue)[i];
        }
    }
    return nullptr;
}

const struct lendable *catalogue_find_scanned(const struct catalogue *catalogue,
                                              const char *station, const char *body)
{
    const struct lendable *found = nullptr;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        const struct lendable *lendable = &catalogue_lendables(catalogue)[i];
        if (catalogue_is_for(lendable->article.station, station) &&
            code_is_of_group(body, lendable->article.group) &&
            (!found || strlen(lendable->article.group) > strlen(found->article.group))) {
            found = lendable;
        }
    }
    return found;
}

const struct supply *catalogue_find_supply(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        if (strcmp(catalogue_supplies(catalogue)[i].article.id, id) == 0) {
            return &catalogue_supplies(catalogue)[i];
        }
    }
    return nullptr;
}

const struct article *catalogue_article(const struct catalogue *catalogue, size_t n)
{
    if (n < catalogue_len(catalogue, CONTENT_LENDABLE)) {
        return &catalogue_lendables(catalogue)[n].article;
    }
    n -= catalogue_len(catalogue, CONTENT_LENDABLE);
    return n < catalogue_len(catalogue, CONTENT_SUPPLY) ? &catalogue_supplies(catalogue)[n].article
                                                        : nullptr;
}

const struct article *catalogue_find_article(const struct catalogue *catalogue, const char *station,
                                             const char *group)
{
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(catalogue, i)) != nullptr; i++) {
        if (strcmp(article->group, group) == 0 && strcmp(article->station, station) == 0) {
            break;
        }
    }
    return article;
}

const struct supply *catalogue_supply_of(const struct catalogue *catalogue,
                                         const struct article *article)
{
    const struct supply *supply = catalogue_find_supply(catalogue, article->id);
    return supply != nullptr && &supply->article == article ? supply : nullptr;
}

bool catalogue_has_stock(const struct catalogue *catalogue, const char *station)
{
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(catalogue, i)) != nullptr; i++) {
        if (catalogue_is_for(article->station, station)) {
            return true;
        }
    }
    return false;
}

bool catalogue_lends(const struct catalogue *catalogue, const char *station)
{
    size_t i = 0;
    while (i < catalogue_len(catalogue, CONTENT_LENDABLE) &&
           !catalogue_is_for(catalogue_lendables(catalogue)[i].article.station, station)) {
        i++;
    }
    return i < catalogue_len(catalogue, CONTENT_LENDABLE);
}

static void add_articles(struct search_list *items)
{
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(items->catalogue, i)) != nullptr; i++) {
        bool is_supply = catalogue_supply_of(items->catalogue, article) != nullptr;
        search_add(
            items, article->station,
            &(struct search_item){.kind = is_supply ? CONTENT_SUPPLY : CONTENT_LENDABLE,
                                  .id = article->id,
                                  .title = search_title(items, article->name, article->found_by),
                                  .line = search_text_of(items, article->line),
                                  .more = search_text_of(items, article->instead)});
    }
}

static bool has_ended(const struct catalogue *catalogue, enum content_kind kind, const char *id,
                      instant now)
{
    const struct supply *supply =
        kind == CONTENT_SUPPLY ? catalogue_find_supply(catalogue, id) : nullptr;
    return supply != nullptr && supply->terms.until != 0 &&
           day_of_instant(now) > supply->terms.until;
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_LENDABLE, sizeof(struct lendable), read_lendable},
    {CONTENT_SUPPLY, sizeof(struct supply), read_supply},
    {0},
};
const struct catalogue_part lending_catalogue = {.kinds = kinds,
                                                 .add_to_search = add_articles,
                                                 .search_place = SEARCH_BEFORE_PAGES,
                                                 .has_ended = has_ended};
