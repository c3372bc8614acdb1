#include "features/riders/content.h"

#include <string.h>

#include "core/content/catalogue/part.h"
#include "features/riders/essentials.h"

static void read_amenity(struct reader *reader, const json_t *row, void *out)
{
    struct amenity *amenity = out;
    amenity->id = read_string(reader, row, "id");
    amenity->station = read_string(reader, row, "station");
    amenity->icon = read_string(reader, row, "icon");
    amenity->name = read_text(reader, row, "name");
    amenity->line = read_text(reader, row, "line");
    amenity->found_by = read_text(reader, row, "found_by");
    amenity->essential = essentials_read(reader, row);
    if (amenity->essential != ESSENTIAL_COUNT && strcmp(amenity->icon, "wrench") == 0) {
        /* "wrench" is only the editor form's default, so use the essential's own icon. */
        amenity->icon = essentials_get_icon(amenity->essential);
    }
    amenity->things = read_string(reader, row, "things");
    amenity->broken_until = read_day(reader, row, "broken_until");
    amenity->use = (struct amenity_use){
        .places = read_int(reader, row, "places", 0, 0, INT16_MAX),
        .minutes = read_int(reader, row, "minutes", AMENITY_MINUTES_USUAL, 1, AMENITY_MINUTES_MAX),
        .percent = read_int(reader, row, "percent", 100, 0, 100),
    };
}

static void read_gift(struct reader *reader, const json_t *row, void *out)
{
    struct gift *gift = out;
    gift->id = read_string(reader, row, "id");
    gift->station = read_string(reader, row, "station");
    gift->icon = read_string(reader, row, "icon");
    gift->name = read_text(reader, row, "name");
    gift->line = read_text(reader, row, "line");
    gift->from = read_day(reader, row, "from");
    gift->until = read_day(reader, row, "until");
    gift->closes_s = read_clock(reader, row, "closes");
    uint32_t days = read_word_set(reader, row, "weekdays", words_weekday, "a list of mon … sun");
    gift->weekday_mask = days != 0 ? days : (1U << words_weekday.len) - 1;
}

const struct amenity *catalogue_find_amenity(const struct catalogue *catalogue, const char *id)
{
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        if (strcmp(catalogue_amenities(catalogue)[i].id, id) == 0) {
            return &catalogue_amenities(catalogue)[i];
        }
    }
    return nullptr;
}

const struct gift *catalogue_gift(const struct catalogue *catalogue, const char *station,
                                  instant now, size_t n)
{
    day_number day = day_of_instant(now);
    uint32_t weekday = 1U << (unsigned)weekday_of_day(day);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_GIFT); i++) {
        const struct gift *gift = &catalogue_gifts(catalogue)[i];
        bool is_there = strcmp(gift->station, station) == 0 && day >= gift->from &&
                        (gift->until == 0 || day <= gift->until) &&
                        (gift->weekday_mask & weekday) != 0 &&
                        (gift->closes_s == 0 || second_of_instant(now) < gift->closes_s);
        if (is_there && n-- == 0) {
            return gift;
        }
    }
    return nullptr;
}

static void add_amenities(struct search_list *items)
{
    for (size_t i = 0; i < catalogue_len(items->catalogue, CONTENT_AMENITY); i++) {
        const struct amenity *amenity = &catalogue_amenities(items->catalogue)[i];
        search_add(
            items, amenity->station,
            &(struct search_item){.kind = CONTENT_AMENITY,
                                  .id = amenity->id,
                                  .title = search_title(items, amenity->name, amenity->found_by),
                                  .line = "",
                                  .more = search_text_of(items, amenity->line)});
    }
}

/* Makes a page that lists amenities searchable by their names. It is also the only search result
 * for an essential amenity that the station lacks. */
static void describe_page(const struct search_list *items, const struct page *page,
                          struct search_item *item)
{
    const struct catalogue *catalogue = items->catalogue;
    for (size_t i = 0;
         page->lists == PAGE_LIST_AMENITIES && i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        if (catalogue_is_for(catalogue_amenities(catalogue)[i].station, items->station)) {
            item->line = search_join(items, item->line,
                                     search_text_of(items, catalogue_amenities(catalogue)[i].name));
        }
    }
    struct lacking_amenity lacking[ESSENTIAL_COUNT];
    size_t n = page->lists == PAGE_LIST_AMENITIES
                   ? essentials_list_lacking(catalogue, items->station, lacking)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        item->title = search_join(items, item->title, search_text_of(items, lacking[i].name));
    }
}

static const struct catalogue_kind kinds[] = {
    {CONTENT_AMENITY, sizeof(struct amenity), read_amenity},
    {CONTENT_GIFT, sizeof(struct gift), read_gift},
    {0},
};
const struct catalogue_part riders_catalogue = {.kinds = kinds,
                                                .add_to_search = add_amenities,
                                                .search_place = SEARCH_AFTER_PAGES,
                                                .describe_page = describe_page};
