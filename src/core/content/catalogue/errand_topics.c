/* Groups a station's errands (guides to official procedures) into the topics that the kiosk and the
 * phone page list. */
#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/groups.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/text.h"

/* Two errand names count as similar only if they share a word of at least LEAST_BYTES, which is
 * three Chinese characters in UTF-8. CHAINS is the number of hash buckets for looking names up. */
constexpr int LEAST_BYTES = 9;
constexpr int CHAINS = 1024;

/* An errand (a guide to an official procedure) with its own topic and, in `also`, an optional
 * second topic. Imported errands are grouped by government department, where residents would not
 * look, so each is also listed in the topic of the built-in errand that it replaces or
 * resembles. */
struct placed_errand {
    const struct page *page;
    struct errand_topic *own, *also;
    struct placed_errand *next; /* the next errand in the same hash bucket */
};

struct grouping {
    struct errand_topic *topics, rest;
    size_t topics_len;
    struct placed_errand *places; /* one for each page of the catalogue */
    /* Hash buckets of the errands that staff have confirmed, keyed by the start of the name. */
    struct placed_errand **confirmed;
    bool has_confirmed;
};

static struct errand_topic *enter_topic(struct grouping *grouping, const struct page *page)
{
    struct text name = page->card.topic;
    struct errand_topic *topic = grouping->topics, *end = topic + grouping->topics_len;
    if (text_is_empty(name) || str_equal(name.zh, grouping->rest.name.zh)) {
        topic = &grouping->rest;
    } else {
        while (topic < end && !str_equal(topic->name.zh, name.zh)) {
            topic++;
        }
        grouping->topics_len += topic == end;
        topic->name = topic == end || topic->name.en[0] == '\0' ? name : topic->name;
    }
    topic->lead = topic->lead != nullptr ? topic->lead : page;
    return topic;
}

static void list_also(struct placed_errand *place, struct errand_topic *topic)
{
    if (place->also == nullptr && place->own != topic) {
        place->also = topic;
    }
}

static const char *get_name(const struct placed_errand *place)
{
    return text_in(place->page->name, LANG_ZH);
}

/* Returns the hash bucket of the staff-confirmed errands whose names begin with the same
 * LEAST_BYTES bytes as `text`. The text must be at least that long. */
static struct placed_errand **find_chain(struct grouping *grouping, const char *text)
{
    return &grouping->confirmed[hash_words(HASH_BEGIN, text, LEAST_BYTES) % CHAINS];
}

static size_t measure_chinese(const char *text, size_t most)
{
    size_t len = 0, bytes = 0;
    while (len < most && utf8_is_chinese(utf8_next(text + len, most - len, &bytes))) {
        len += bytes;
    }
    return len;
}

/* Looks at each run of Chinese characters in `words`. Every staff-confirmed errand whose name
 * begins with that run gets `topic` as its second topic, unless it already has one. */
static void list_similar(struct grouping *grouping, const char *words, struct errand_topic *topic)
{
    const char *end = words + strlen(words);
    for (size_t len = 0; words < end; words += len > 0 ? len : 1) {
        len = measure_chinese(words, (size_t)(end - words));
        if (len < LEAST_BYTES) {
            continue;
        }
        for (struct placed_errand *place = *find_chain(grouping, words); place != nullptr;
             place = place->next) {
            if (strncmp(get_name(place), words, len) == 0) {
                list_also(place, topic);
            }
        }
    }
}

static void place_errands(struct grouping *grouping, const struct catalogue *catalogue,
                          const char *station, struct arena *arena)
{
    const struct page *pages = catalogue->pages;
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        struct placed_errand *place = &grouping->places[i];
        if (pages[i].is_errand && catalogue_is_for(pages[i].station, station)) {
            place->own = enter_topic(grouping, &pages[i]);
            place->page = errands_is_shown(&pages[i], station) ? &pages[i] : nullptr;
        }
        if (place->page != nullptr && pages[i].card.checked != 0 &&
            strnlen(get_name(place), LEAST_BYTES) == LEAST_BYTES) {
            struct placed_errand **chain = find_chain(grouping, get_name(place));
            place->next = *chain;
            *chain = place;
            grouping->has_confirmed = true;
        }
    }
    /* An errand keeps the first extra topic that it is given. The first pass gives it the topic of
     * an errand that it replaces, which is more reliable than the second pass's match by name. */
    for (int by_name = 0; by_name <= 1; by_name++) {
        for (size_t i = 0; i < catalogue->pages_len; i++) {
            struct errand_topic *topic = grouping->places[i].own;
            if (topic == nullptr || topic == &grouping->rest || pages[i].card.checked != 0) {
                continue;
            }
            if (!by_name) {
                list_also(&grouping->places[errands_resolve(&pages[i], station) - pages], topic);
            } else if (grouping->has_confirmed) {
                const char *name = text_in(pages[i].name, LANG_ZH);
                list_similar(grouping, errands_shorten_name(name, arena), topic);
                list_similar(grouping, text_in(pages[i].found_by, LANG_ZH), topic);
            }
        }
    }
}

static void add_errand(struct errand_topic *topic, const struct page *page)
{
    if (topic != nullptr && topic->errands != nullptr) {
        topic->errands[topic->n++] = page;
    }
}

/* Fills each topic's array of errands, putting those that staff have confirmed first. A topic whose
 * errands all appear in a second topic too gets no array, and errands_group() omits it. */
static void fill_topics(struct grouping *grouping, size_t len, struct arena *arena)
{
    const struct placed_errand *places = grouping->places;
    for (size_t i = 0; i < len; i++) {
        if (places[i].page != nullptr) {
            places[i].own->n++;
        }
        if (places[i].page != nullptr && places[i].also != nullptr) {
            places[i].also->n++;
        }
    }
    for (size_t i = 0; i < len; i++) {
        struct errand_topic *topic = places[i].also != nullptr ? places[i].also : places[i].own;
        if (places[i].page != nullptr && topic->errands == nullptr) {
            topic->errands = arena_array(arena, topic->n, sizeof(const struct page *));
            topic->n = 0;
        }
    }
    for (int is_confirmed = 1; is_confirmed >= 0; is_confirmed--) {
        for (size_t i = 0; i < len; i++) {
            if (places[i].page != nullptr && (places[i].page->card.checked != 0) == is_confirmed) {
                add_errand(places[i].own, places[i].page);
                add_errand(places[i].also, places[i].page);
            }
        }
    }
}

/* Inserts the errand page into the topic, unless it is there already. An errand that staff have
 * confirmed goes after the other confirmed ones, and an unconfirmed one goes last. */
static void insert_errand(struct errand_topic *topic, const struct page *page, struct arena *arena)
{
    size_t at = 0;
    for (size_t i = 0; i < topic->n; i++) {
        if (topic->errands[i] == page) {
            return;
        }
        at += topic->errands[i]->card.checked != 0 || page->card.checked == 0;
    }
    const struct page **all = (const struct page **)arena_array(arena, topic->n + 1, sizeof *all);
    for (size_t i = 0; i < topic->n; i++) {
        all[i + (i >= at)] = topic->errands[i];
    }
    all[at] = page;
    topic->errands = all;
    topic->n++;
}

/* Adds each errand page to every topic that has the same name as a category in the page's
 * `also_in`. If another errand replaces the page at this station, that one is added instead. */
static void add_by_category(struct errand_topic *topics, size_t n,
                            const struct catalogue *catalogue, const char *station,
                            struct arena *arena)
{
    for (const struct groupable *thing = catalogue->groupables;
         thing < catalogue->groupables + catalogue->groupables_len; thing++) {
        for (size_t i = 0; thing->kind == CONTENT_PAGE && i < thing->also_in_len; i++) {
            const struct category *category = catalogue_find_category(catalogue, thing->also_in[i]);
            const struct page *page =
                errands_resolve(catalogue_find_page(catalogue, thing->id), station);
            bool is_listed = category != nullptr && catalogue_is_for(thing->station, station) &&
                             errands_is_shown(page, station);
            for (size_t k = 0; is_listed && k < n; k++) {
                if (str_equal(topics[k].name.zh, category->name.zh)) {
                    insert_errand(&topics[k], page, arena);
                }
            }
        }
    }
}

const struct errand_topic *errands_group(const struct catalogue *catalogue, const char *station,
                                         struct arena *arena, size_t *n)
{
    size_t len = catalogue->pages_len;
    struct grouping grouping = {
        .topics = arena_array(arena, len + 1, sizeof(struct errand_topic)),
        .rest.name = {text_get(LANG_ZH, MSG_ERRANDS_OTHER), text_get(LANG_EN, MSG_ERRANDS_OTHER)},
        .places = arena_array(arena, len + 1, sizeof(struct placed_errand)),
        .confirmed = arena_array(arena, CHAINS, sizeof(struct placed_errand *))};
    place_errands(&grouping, catalogue, station, arena);
    fill_topics(&grouping, len, arena);
    grouping.topics[grouping.topics_len] = grouping.rest;
    *n = 0;
    for (size_t i = 0; i <= grouping.topics_len; i++) {
        if (grouping.topics[i].errands != nullptr) {
            grouping.topics[(*n)++] = grouping.topics[i];
        }
    }
    add_by_category(grouping.topics, *n, catalogue, station, arena);
    return grouping.topics;
}

const struct errand_topic *errands_find_topic(const struct errand_topic *topics, size_t n,
                                              const char *id)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(topics[i].lead->id, id)) {
            return &topics[i];
        }
    }
    return nullptr;
}

const char *errands_summarise(const struct errand_topic *topic, enum lang lang, struct arena *arena)
{
    constexpr int NAMES_MAX = 3;
    constexpr int CHINESE_MOST = 18;
    constexpr int ENGLISH_MOST = 40;
    const char *names[NAMES_MAX], *line = nullptr;
    size_t named = 0;
    for (size_t i = 0; i < topic->n && i < NAMES_MAX; i++) {
        names[named] = text_in(topic->errands[i]->name, lang);
        const char *longer = text_join(arena, lang, names, named + 1);
        if (utf8_count(longer) <= CHINESE_MOST || strlen(longer) <= ENGLISH_MOST) {
            line = longer;
            named++;
        }
    }
    const char *count = text_number(arena, (int64_t)topic->n);
    if (named == topic->n) {
        return line;
    }
    return line != nullptr ? text_fmt(arena, lang, MSG_ERRANDS_AND_MORE, line, count)
                           : text_fmt(arena, lang, MSG_ERRANDS_COUNT, count);
}
