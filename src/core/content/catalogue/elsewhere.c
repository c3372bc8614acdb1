#include "core/content/catalogue/elsewhere.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue_read.h"

#define LOG_MODULE "content"
#include "base/log.h"

#define X(name, word) word,
static const char *const way_words[] = {ELSEWHERE_WAY_LIST(X)};
static const char *const essential_words[] = {ESSENTIAL_LIST(X)};
#undef X

struct elsewhere elsewhere_get(const struct catalogue *catalogue)
{
    return (struct elsewhere){.offers = catalogue->elsewhere, .n = catalogue->elsewhere_len};
}

const struct elsewhere_offer *elsewhere_find(struct elsewhere list, const char *id)
{
    for (size_t i = 0; i < list.n; i++) {
        if (str_equal(list.offers[i].id, id)) {
            return &list.offers[i];
        }
    }
    return nullptr;
}

bool elsewhere_is_private(const struct catalogue *catalogue, const char *id)
{
    const struct elsewhere_offer *offer = elsewhere_find(elsewhere_get(catalogue), id);
    return offer != nullptr && offer->is_private;
}

/* ---- reading a digest ---- */

static instant read_instant(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

static const struct elsewhere_station *read_neighbour(struct reader *reader, const json_t *row)
{
    size_t n = 0;
    const json_t *listed = read_array(reader, row, "closures", &n);
    struct closure *closures = arena_array(reader->arena, n, sizeof *closures);
    for (size_t i = 0; i < n; i++) {
        const json_t *one = json_array_get(listed, i);
        closures[i] = (struct closure){.from = read_instant(one, "from"),
                                       .until = read_instant(one, "until"),
                                       .is_shut = read_bool(reader, one, "shut")};
    }
    struct elsewhere_station *station = arena_alloc(reader->arena, sizeof *station);
    *station = (struct elsewhere_station){.name = read_text(reader, row, "name"),
                                          .address = read_text(reader, row, "address"),
                                          .hours = read_text(reader, row, "hours"),
                                          .phone = read_string(reader, row, "phone"),
                                          .closures = closures,
                                          .closures_len = n};
    return station;
}

static void read_changes(struct reader *reader, const json_t *row, struct elsewhere_offer *offer)
{
    const json_t *listed = read_array(reader, row, "changes", &offer->changes_len);
    struct elsewhere_change *all = arena_array(reader->arena, offer->changes_len, sizeof *all);
    for (size_t i = 0; i < offer->changes_len; i++) {
        const json_t *one = json_array_get(listed, i);
        all[i] = (struct elsewhere_change){.usual_at = read_instant(one, "usual"),
                                           .moved_to = read_instant(one, "moved"),
                                           .until = read_instant(one, "until")};
    }
    offer->changes = all;
}

static void read_single_dates(struct reader *reader, const json_t *row,
                              struct elsewhere_offer *offer)
{
    const json_t *listed = read_array(reader, row, "dates", &offer->dates_len);
    struct elsewhere_date *all = arena_array(reader->arena, offer->dates_len, sizeof *all);
    for (size_t i = 0; i < offer->dates_len; i++) {
        const json_t *one = json_array_get(listed, i);
        all[i] = (struct elsewhere_date){.day = day_of_instant(read_instant(one, "day")),
                                         .hours = read_string(reader, one, "hours")};
    }
    offer->dates = all;
}

static struct elsewhere_offer read_offer(struct reader *reader, const json_t *row)
{
    struct elsewhere_offer offer = {
        .id = read_string(reader, row, "id"),
        .icon = read_string(reader, row, "icon"),
        .name = read_text(reader, row, "name"),
        .line = read_text(reader, row, "line"),
        .found_by = read_text(reader, row, "found_by"),
        .facts = {.whom = read_text(reader, row, "whom"),
                  .when = read_text(reader, row, "when"),
                  .where = read_text(reader, row, "where"),
                  .cost = read_text(reader, row, "cost"),
                  .bring = read_text(reader, row, "bring")},
        .way = (enum elsewhere_way)read_word(
            reader, row, "way", (struct words){way_words, ELSEWHERE_WAY_COUNT}, ELSEWHERE_ASK),
        .essential = (enum essential)read_word(reader, row, "essential",
                                               (struct words){essential_words, ESSENTIAL_COUNT},
                                               ESSENTIAL_COUNT),
        .from = read_instant(row, "from"),
        .until = read_instant(row, "until"),
        .is_event = read_bool(reader, row, "event"),
        .is_facility = read_bool(reader, row, "facility"),
        .is_private = read_bool(reader, row, "private"),
        .is_off_phone = read_bool(reader, row, "off_phone")};
    offer.subjects = read_strings(reader, row, "subjects", &offer.subjects_len);
    read_changes(reader, row, &offer);
    read_single_dates(reader, row, &offer);
    return offer;
}

struct elsewhere elsewhere_read(const json_t *digest, struct arena *arena)
{
    char why[256] = "";
    struct reader reader = {
        .arena = arena, .kind = ELSEWHERE_TABLE, .id = "", .why = why, .why_size = sizeof why};
    size_t stations_n = 0, room = 0, n = 0;
    const json_t *stations = read_array(&reader, digest, "stations", &stations_n);
    for (size_t i = 0; i < stations_n; i++) {
        room += json_array_size(json_object_get(json_array_get(stations, i), "offers"));
    }
    struct elsewhere_offer *offers = arena_array(arena, room, sizeof *offers);
    for (size_t i = 0; i < stations_n; i++) {
        const json_t *row = json_array_get(stations, i), *listed = json_object_get(row, "offers");
        const struct elsewhere_station *station = read_neighbour(&reader, row);
        for (size_t k = 0; k < json_array_size(listed); k++) {
            offers[n] = read_offer(&reader, json_array_get(listed, k));
            offers[n++].station = station;
        }
    }
    if (reader.has_failed) {
        LOG_ERR("skipped the neighbouring stations' offers, which cannot be read: %s", why);
        return (struct elsewhere){};
    }
    return (struct elsewhere){.offers = offers, .n = n};
}
