/* What of a catalogue can be found, and by which texts. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/matching.h"
#include "core/content/catalogue/search_text.h"
#include "core/content/catalogue/teams.h"

struct items {
    struct arena *arena;
    const struct catalogue *catalogue;
    const char *station;
    enum lang lang;
    struct search_item *list;
    size_t n;
};

static const char *of(const struct items *items, struct text text)
{
    return text_in(text, items->lang);
}

static const char *joined(const struct items *items, const char *a, const char *b)
{
    return b[0] == '\0' ? a : a[0] == '\0' ? b : arena_printf(items->arena, "%s\n%s", a, b);
}

/* The words that it is found by count as its title, though not as how that begins: what is called
 * so comes first. */
static const char *title_of(const struct items *items, struct text name, struct text found_by)
{
    return joined(items, of(items, name), of(items, found_by));
}

static const char *facts_of(const struct items *items, const struct facts *facts)
{
    const struct text texts[] = {facts->whom, facts->when,  facts->where,   facts->cost,
                                 facts->who,  facts->bring, facts->not_done};
    const char *all = "";
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        all = joined(items, all, of(items, texts[i]));
    }
    return all;
}

static const char *line_of(const struct items *items, struct text line, const char *category)
{
    const struct category *found = catalogue_find_category(items->catalogue, category);
    return joined(items, of(items, line), found != NULL ? of(items, found->name) : "");
}

static void add(struct items *items, const char *station, const struct search_item *item)
{
    if (catalogue_is_for(station, items->station) && item->title[0] != '\0') {
        items->list[items->n++] = *item;
    }
}

static void add_bookables(struct items *items, enum content_kind kind, const struct series *list,
                          size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct series *series = &list[i];

        add(items, series->station,
            &(struct search_item){.kind = kind,
                                  .id = series->id,
                                  .title = title_of(items, series->name, series->found_by),
                                  .line = line_of(items, series->line, series->category),
                                  .more = facts_of(items, &series->facts)});
    }
}

static void add_services(struct items *items)
{
    for (size_t i = 0; i < items->catalogue->services_len; i++) {
        const struct service *service = &items->catalogue->services[i];
        add(items, service->station,
            &(struct search_item){.kind = CONTENT_SERVICE,
                                  .id = service->id,
                                  .title = title_of(items, service->name, service->found_by),
                                  .line = line_of(items, service->line, service->category),
                                  .more = facts_of(items, &service->facts)});
    }
}

/* What a page lists counts as its line. */
static const char *listed(const struct items *items, const struct page *page)
{
    const struct catalogue *catalogue = items->catalogue;
    const char *all = of(items, page->line);
    for (size_t i = 0; page->lists == PAGE_LIST_AMENITIES && i < catalogue->amenities_len; i++) {
        if (catalogue_is_for(catalogue->amenities[i].station, items->station)) {
            all = joined(items, all, of(items, catalogue->amenities[i].name));
        }
    }
    for (size_t i = 0; page->lists == PAGE_LIST_GRIDS && i < catalogue->grids_len; i++) {
        if (catalogue_is_for(catalogue->grids[i].station, items->station)) {
            all = joined(items, all, of(items, catalogue->grids[i].name));
        }
    }
    return all;
}

static void add_articles(struct items *items)
{
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(items->catalogue, i)) != NULL; i++) {
        bool is_supply = catalogue_supply_of(items->catalogue, article) != NULL;
        add(items, article->station,
            &(struct search_item){.kind = is_supply ? CONTENT_SUPPLY : CONTENT_LENDABLE,
                                  .id = article->id,
                                  .title = title_of(items, article->name, article->found_by),
                                  .line = of(items, article->line),
                                  .more = of(items, article->instead)});
    }
}

static void add_amenities(struct items *items)
{
    for (size_t i = 0; i < items->catalogue->amenities_len; i++) {
        const struct amenity *amenity = &items->catalogue->amenities[i];
        add(items, amenity->station,
            &(struct search_item){.kind = CONTENT_AMENITY,
                                  .id = amenity->id,
                                  .title = title_of(items, amenity->name, amenity->found_by),
                                  .line = "",
                                  .more = ""});
    }
}

/* The page of offers is found by the partners, and by what they offer. */
static const char *offered(const struct items *items, const struct page *page)
{
    const struct catalogue *catalogue = items->catalogue;
    const struct matching *matching = catalogue_find_matching(catalogue, items->station);
    bool is_of_offers = matching != NULL && str_equal(matching->page, page->id);
    const char *all = "";
    for (size_t i = 0; is_of_offers && i < catalogue->partners_len; i++) {
        const struct partner *partner = &catalogue->partners[i];
        if (!catalogue_is_for(partner->station, items->station)) {
            continue;
        }
        all = joined(items, all, of(items, partner->name));
        for (size_t k = 0; k < partner->offers_len; k++) {
            all = joined(items, all, of(items, partner->offers[k].name));
        }
    }
    return all;
}

static void add_teams(struct items *items)
{
    for (size_t i = 0; i < items->catalogue->teams_len; i++) {
        const struct team *team = &items->catalogue->teams[i];
        add(items, team->station,
            &(struct search_item){.kind = CONTENT_TEAM,
                                  .id = team->id,
                                  .title = of(items, team->name),
                                  .line =
                                      joined(items, of(items, team->line), of(items, team->works)),
                                  .more = ""});
    }
}

static void add_pages(struct items *items)
{
    for (size_t i = 0; i < items->catalogue->pages_len; i++) {
        const struct page *page = &items->catalogue->pages[i];
        const char *headings = "";
        for (size_t k = 0; k < page->sections_len; k++) {
            headings = joined(items, headings, of(items, page->sections[k].heading));
        }
        add(items, page->station,
            &(struct search_item){.kind = CONTENT_PAGE,
                                  .id = page->id,
                                  .title = title_of(items, page->name, page->found_by),
                                  .line = listed(items, page),
                                  .more = joined(items, headings, offered(items, page))});
    }
}

static void add_plan(struct items *items)
{
    const struct ground_plan *plan = catalogue_find_plan(items->catalogue, items->station);
    if (plan != NULL) {
        add(items, plan->station,
            &(struct search_item){.kind = CONTENT_PLAN,
                                  .id = plan->id,
                                  .title = title_of(items, plan->name, plan->found_by),
                                  .line = "",
                                  .more = ""});
    }
}

struct search_item *search_items(struct arena *arena, const struct catalogue *catalogue,
                                 const char *station, enum lang lang, size_t *n)
{
    size_t most = catalogue->services_len + catalogue->series_len + catalogue->rooms_len +
                  catalogue->requests_len + catalogue->lendables_len + catalogue->supplies_len +
                  catalogue->pages_len + catalogue->amenities_len + catalogue->plans_len +
                  catalogue->teams_len;
    struct items items = {.arena = arena,
                          .catalogue = catalogue,
                          .station = station,
                          .lang = lang,
                          .list = arena_array(arena, most, sizeof(struct search_item))};
    add_services(&items);
    add_bookables(&items, CONTENT_SERIES, catalogue->series, catalogue->series_len);
    add_bookables(&items, CONTENT_ROOM, catalogue->rooms, catalogue->rooms_len);
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->visitors == 0) {
            continue; /* staff's */
        }
        add(&items, kind->station,
            &(struct search_item){.kind = CONTENT_REQUEST,
                                  .id = kind->id,
                                  .title = title_of(&items, kind->name, kind->found_by),
                                  .line = line_of(&items, kind->line, kind->category),
                                  .more = facts_of(&items, &kind->facts)});
    }
    add_articles(&items);
    add_pages(&items);
    add_amenities(&items);
    add_plan(&items);
    add_teams(&items);
    *n = items.n;
    return items.list;
}
