#include "core/content/catalogue/search_items.h"

#include <assert.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/part.h"
#include "core/content/catalogue/services.h"

const char *search_text_of(const struct search_list *items, struct text text)
{
    return text_in(text, items->lang);
}

const char *search_join(const struct search_list *items, const char *a, const char *b)
{
    return b[0] == '\0' ? a : a[0] == '\0' ? b : arena_printf(items->arena, "%s\n%s", a, b);
}

/* The words that it is found by count as its title, though not as how that begins: what is called
 * so comes first. */
const char *search_title(const struct search_list *items, struct text name, struct text found_by)
{
    return search_join(items, search_text_of(items, name), search_text_of(items, found_by));
}

static const char *facts_of(const struct search_list *items, const struct facts *facts)
{
    const struct listed_facts list = fact_table_list(facts, FACT_ON_PAGE);
    const char *all = "";
    for (size_t i = 0; i < list.n; i++) {
        if ((list.all[i].row->surfaces & FACT_IS_DERIVED) == 0) {
            all = search_join(items, all, search_text_of(items, list.all[i].text));
        }
    }
    return all;
}

static const char *line_of(const struct search_list *items, struct text line, const char *category)
{
    const struct category *found = catalogue_find_category(items->catalogue, category);
    return search_join(items, search_text_of(items, line),
                       found != NULL ? search_text_of(items, found->name) : "");
}

static bool holds(const struct menu_item *tile, const struct search_item *item)
{
    for (size_t i = 0; i < tile->holds_len; i++) {
        if (tile->holds[i].kind == item->kind && str_equal(tile->holds[i].id, item->id)) {
            return true;
        }
    }
    return false;
}

/* The name of a tile's group finds the things in it, as their own search words do. */
static const char *add_groups(const struct search_list *items, const struct search_item *item)
{
    const char *title = item->title;
    for (size_t i = 0; i < items->catalogue->menus_len; i++) {
        const struct menu *menu = &items->catalogue->menus[i];
        for (size_t k = 0; k < menu->items_len; k++) {
            const struct menu_item *tile = &menu->items[k];
            if (holds(tile, item) && !tile->is_hidden &&
                catalogue_is_for(menu->station, items->station)) {
                title = search_join(items, title, search_text_of(items, tile->name));
            }
        }
    }
    return title;
}

void search_add(struct search_list *items, const char *station, const struct search_item *item)
{
    if (catalogue_is_for(station, items->station) && item->title[0] != '\0') {
        assert(items->n < items->room);
        items->list[items->n] = *item;
        items->list[items->n++].title = add_groups(items, item);
    }
}

static void add_bookables(struct search_list *items, enum content_kind kind,
                          const struct series *list, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct series *series = &list[i];

        search_add(
            items, series->station,
            &(struct search_item){.kind = kind,
                                  .id = series->id,
                                  .title = search_title(items, series->name, series->found_by),
                                  .line = line_of(items, series->line, series->category),
                                  .more = facts_of(items, &series->facts)});
    }
}

static void add_services(struct search_list *items)
{
    for (size_t i = 0; i < items->catalogue->services_len; i++) {
        const struct service *service = &items->catalogue->services[i];
        if (!services_is_offered(items->catalogue, service, items->station)) {
            continue;
        }
        search_add(items, service->station,
                   &(struct search_item){
                       .kind = CONTENT_SERVICE,
                       .id = service->id,
                       .title = search_title(items, service->name, service->found_by),
                       .line = line_of(
                           items, services_read_line(items->catalogue, service, items->station),
                           service->category),
                       .more = facts_of(items, &service->facts)});
    }
}

/* The first question with answers to tap says what a request is for. */
static const char *choices_of(const struct search_list *items, const struct request_kind *kind)
{
    const char *all = "";
    for (size_t i = 0; i < kind->fields_len && all[0] == '\0'; i++) {
        for (size_t k = 0; k < kind->fields[i].options_len; k++) {
            all = search_join(items, all, search_text_of(items, kind->fields[i].options[k].name));
        }
    }
    return all;
}

static void add_requests(struct search_list *items)
{
    for (size_t i = 0; i < items->catalogue->requests_len; i++) {
        const struct request_kind *kind = &items->catalogue->requests[i];
        if (kind->visitors == 0 || !request_is_offered(kind, items->station)) {
            continue;
        }
        search_add(items, kind->station,
                   &(struct search_item){.kind = CONTENT_REQUEST,
                                         .id = kind->id,
                                         .title = search_title(items, kind->name, kind->found_by),
                                         .line = line_of(items, kind->line, kind->category),
                                         .choices = choices_of(items, kind),
                                         .more = facts_of(items, &kind->facts)});
    }
}

static void add_queues(struct search_list *items)
{
    for (size_t i = 0; i < items->catalogue->queues_len; i++) {
        const struct queue *queue = &items->catalogue->queues[i];
        search_add(items, queue->station,
                   &(struct search_item){.kind = CONTENT_QUEUE,
                                         .id = queue->id,
                                         .title = search_text_of(items, queue->name),
                                         .line = "",
                                         .more = search_text_of(items, queue->line)});
    }
}

/* A notice's title is a sentence and not a name, so it counts as a line. */
static void add_notices(struct search_list *items)
{
    for (size_t i = 0; i < items->catalogue->notices_len; i++) {
        const struct notice *notice = &items->catalogue->notices[i];
        if (catalogue_is_for(notice->station, items->station) && !notice->is_poster) {
            assert(items->n < items->room);
            items->list[items->n++] =
                (struct search_item){.kind = CONTENT_NOTICE,
                                     .id = notice->id,
                                     .title = "",
                                     .line = search_text_of(items, notice->title),
                                     .more = search_text_of(items, notice->body)};
        }
    }
}

/* What a page lists, and an errand's topic, count as its line. */
static const char *listed(const struct search_list *items, const struct page *page)
{
    const struct catalogue *catalogue = items->catalogue;
    const char *all = search_join(items, search_text_of(items, page->line),
                                  search_text_of(items, page->card.topic));
    for (size_t i = 0; page->lists == PAGE_LIST_GRIDS && i < catalogue->grids_len; i++) {
        if (catalogue_is_for(catalogue->grids[i].station, items->station)) {
            all = search_join(items, all, search_text_of(items, catalogue->grids[i].name));
        }
    }
    return all;
}

static void add_pages(struct search_list *items)
{
    for (size_t i = 0; i < items->catalogue->pages_len; i++) {
        const struct page *page = &items->catalogue->pages[i];
        const char *headings = "", *bodies = "";
        if (page->is_errand && !errands_is_shown(page, items->station)) {
            continue;
        }
        for (size_t k = 0; k < page->sections_len; k++) {
            headings =
                search_join(items, headings, search_text_of(items, page->sections[k].heading));
            bodies = search_join(items, bodies, search_text_of(items, page->sections[k].body));
        }
        struct search_item item = {.kind = CONTENT_PAGE,
                                   .id = page->id,
                                   .title = search_title(items, page->name, page->found_by),
                                   .line = listed(items, page),
                                   .choices = headings,
                                   .more = bodies};
        for (const struct mechanism *const *one = items->catalogue->features; *one != NULL; one++) {
            if ((*one)->catalogue != NULL && (*one)->catalogue->describe_page != NULL) {
                (*one)->catalogue->describe_page(items, page, &item);
            }
        }
        search_add(items, page->station, &item);
    }
}

static void add_plan(struct search_list *items)
{
    const struct ground_plan *plan = catalogue_find_plan(items->catalogue, items->station);
    if (plan != NULL) {
        search_add(items, plan->station,
                   &(struct search_item){.kind = CONTENT_PLAN,
                                         .id = plan->id,
                                         .title = search_title(items, plan->name, plan->found_by),
                                         .line = "",
                                         .more = ""});
    }
}

static void add_features(struct search_list *items, enum search_place place)
{
    for (const struct mechanism *const *one = items->catalogue->features; *one != NULL; one++) {
        const struct catalogue_part *part = (*one)->catalogue;
        if (part != NULL && part->add_to_search != NULL && part->search_place == place) {
            part->add_to_search(items);
        }
    }
}

struct search_item *search_items(struct arena *arena, const struct catalogue *catalogue,
                                 const char *station, enum lang lang, size_t *n)
{
    size_t most = catalogue->services_len + catalogue->series_len + catalogue->rooms_len +
                  catalogue->requests_len + catalogue->pages_len + catalogue->plans_len +
                  catalogue->queues_len + catalogue->notices_len;
    for (int kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        most += catalogue_len(catalogue, (enum content_kind)kind);
    }
    struct search_list items = {.arena = arena,
                                .catalogue = catalogue,
                                .station = station,
                                .lang = lang,
                                .room = most,
                                .list = arena_array(arena, most, sizeof(struct search_item))};
    add_services(&items);
    add_bookables(&items, CONTENT_SERIES, catalogue->series, catalogue->series_len);
    add_bookables(&items, CONTENT_ROOM, catalogue->rooms, catalogue->rooms_len);
    add_requests(&items);
    add_features(&items, SEARCH_BEFORE_PAGES);
    add_pages(&items);
    add_features(&items, SEARCH_AFTER_PAGES);
    add_plan(&items);
    add_features(&items, SEARCH_LAST);
    add_queues(&items);
    add_notices(&items);
    *n = items.n;
    return items.list;
}
