#include "features/elsewhere/digest.h"

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/timetable.h"
#include "features/elsewhere/offer_days.h"
#include "features/emergency/content.h"
#include "features/lending/content.h"
#include "features/riders/essentials.h"

#define X(name, word) word,
static const char *const way_words[] = {ELSEWHERE_WAY_LIST(X)};
#undef X

/* One neighbour, while its offers are gathered. */
struct neighbour_digest {
    const struct catalogue *catalogue;
    const struct station *station;
    instant now;
    int days_ahead; /* changed sessions are listed for this many days */
    struct arena *arena;
    json_t *offers;
};

/* ---- writing ---- */

static void set_text(json_t *object, const char *key, struct text text)
{
    if (!text_is_empty(text)) {
        json_object_set_new(object, key, json_pack("{s:s, s:s*}", "zh", text.zh, "en", text.en));
    }
}

static void set_instant(json_t *object, const char *key, instant at)
{
    if (at != 0) {
        json_object_set_new(object, key, json_integer(at));
    }
}

static void set_flag(json_t *object, const char *key, bool is_set)
{
    if (is_set) {
        json_object_set_new(object, key, json_true());
    }
}

static json_t *list_subjects(const struct catalogue *catalogue, enum content_kind kind,
                             const char *id)
{
    json_t *subjects = json_array();
    for (size_t i = 0; i < catalogue->subject_references_len; i++) {
        const struct subject_reference *reference = &catalogue->subject_references[i];
        if (reference->kind == kind && str_equal(reference->id, id)) {
            json_array_append_new(subjects, json_string(reference->subject));
        }
    }
    return subjects;
}

/* Adds the event's changed sessions to `row`, its entry in the digest for neighbouring stations.
 * Only the times are sent, because the reason for a change may say why somebody is away. */
static void set_changes(const struct neighbour_digest *digest, json_t *row,
                        const struct series *event)
{
    json_auto_t *changes = json_array();
    day_number today = day_of_instant(digest->now);
    struct session_walk walk =
        timetable_walk(digest->catalogue, event, today - 1, today + digest->days_ahead);
    while (timetable_next(&walk)) {
        const struct session_plan *plan = &walk.plan;
        instant usual_at = plan->was_at != 0 ? plan->was_at : plan->starts_at;
        instant until =
            plan->ends_at + (usual_at > plan->starts_at ? usual_at - plan->starts_at : 0);
        if ((plan->is_withdrawn || usual_at != plan->starts_at) && until > digest->now) {
            json_t *change = json_object();
            set_instant(change, "usual", usual_at);
            set_instant(change, "moved", plan->is_withdrawn ? 0 : plan->starts_at);
            set_instant(change, "until", until);
            json_array_append_new(changes, change);
        }
    }
    if (json_array_size(changes) > 0) {
        json_object_set(row, "changes", changes);
    }
}

static void set_dates(json_t *row, const struct elsewhere_offer *offer)
{
    json_auto_t *dates = json_array();
    for (size_t i = 0; i < offer->dates_len; i++) {
        json_array_append_new(dates, json_pack("{s:I, s:s}", "day",
                                               (json_int_t)instant_of_day(offer->dates[i].day, 0),
                                               "hours", offer->dates[i].hours));
    }
    if (offer->dates_len > 0) {
        json_object_set(row, "dates", dates);
    }
}

/* Adds one offer to the digest. `offer->id` is the id of its content object. The detail `who` is
 * left out, because it may name a person. `event` supplies the offer's sessions, and may be
 * NULL. */
static void add_offer(const struct neighbour_digest *digest, enum content_kind kind,
                      const struct series *event, const struct elsewhere_offer *offer)
{
    enum station_page page = offer->is_event ? STATION_PAGE_ACTIVITIES : STATION_PAGE_SERVICES;
    json_t *row = json_pack("{s:s++, s:s, s:s, s:o}", "id", content_kind_word(kind), ".", offer->id,
                            "icon", offer->icon, "way", way_words[offer->way], "subjects",
                            list_subjects(digest->catalogue, kind, offer->id));
    set_text(row, "name", offer->name);
    set_text(row, "line", offer->line);
    set_text(row, "found_by", offer->found_by);
    set_text(row, "whom", offer->facts.whom);
    set_text(row, "when", offer->facts.when);
    set_text(row, "where", offer->facts.where);
    set_text(row, "cost", offer->facts.cost);
    set_text(row, "bring", offer->facts.bring);
    if (offer->essential != ESSENTIAL_COUNT) {
        json_object_set_new(row, "essential", json_string(essentials_get_word(offer->essential)));
    }
    set_dates(row, offer);
    set_instant(row, "from", offer->from);
    set_instant(row, "until", offer->until);
    if (event != nullptr) {
        set_changes(digest, row, event);
    }
    set_flag(row, "event", offer->is_event);
    set_flag(row, "facility", kind == CONTENT_AMENITY);
    set_flag(row, "private", offer->is_private);
    set_flag(row, "off_phone", (digest->station->not_on_phone & 1U << page) != 0);
    json_array_append_new(digest->offers, row);
}

/* ---- one neighbour's offers ---- */

static enum elsewhere_way find_way(const struct series *series)
{
    return series->bookable.capacity > 0 ? ELSEWHERE_BOOK : ELSEWHERE_COME;
}

/* Adds a service under its own public name. For example, legal advice is named, but the
 * confidential event or form that it opens is not, and neither is the neutral title that hides it
 * on slips. */
static void add_service(const struct neighbour_digest *digest, const struct service *service)
{
    const struct catalogue *catalogue = digest->catalogue;
    const char *there = digest->station->id;
    const struct series *series = service->action == SERVICE_ACTION_SERIES
                                      ? catalogue_find_bookable(catalogue, service->action_ref)
                                      : nullptr;
    if (!services_is_offered(catalogue, service, there) ||
        (series != nullptr &&
         ended_is_object(catalogue, CONTENT_SERIES, series->id, digest->now))) {
        return;
    }
    struct facts facts = services_read_facts(catalogue, service, there);
    if (service->action == SERVICE_ACTION_REQUEST) {
        facts = services_word_facts(digest->station, facts, digest->now, digest->arena);
    }
    struct elsewhere_offer offer = {
        .id = service->id,
        .icon = service->icon,
        .name = service->name,
        .line = services_read_line(catalogue, service, there),
        .found_by = service->found_by,
        .facts = facts,
        .way = series != nullptr ? find_way(series) : ELSEWHERE_ASK,
        .essential = ESSENTIAL_COUNT,
        .until = series != nullptr ? ended_find_end(catalogue, series, digest->now) : 0,
        .is_private = disguise_find_for_service(catalogue, service, there) != nullptr};
    if (series != nullptr) {
        offer_days_add(catalogue, series, digest->now, digest->arena, &offer);
    }
    add_offer(digest, CONTENT_SERVICE,
              series != nullptr ? catalogue_find_series(catalogue, series->id) : nullptr, &offer);
}

static void add_bookables(const struct neighbour_digest *digest, enum content_kind kind,
                          const struct series *all, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        const struct series *series = &all[i];
        if (!str_equal(series->station, digest->station->id) ||
            series_is_discreet(digest->catalogue, series) ||
            ended_is_object(digest->catalogue, kind, series->id, digest->now)) {
            continue;
        }
        struct elsewhere_offer offer = {.id = series->id,
                                        .icon = series->icon,
                                        .name = series->name,
                                        .line = series->line,
                                        .found_by = series->found_by,
                                        .facts = series->facts,
                                        .way = find_way(series),
                                        .essential = ESSENTIAL_COUNT,
                                        .until =
                                            ended_find_end(digest->catalogue, series, digest->now),
                                        .is_event = kind == CONTENT_SERIES};
        offer_days_add(digest->catalogue, series, digest->now, digest->arena, &offer);
        add_offer(digest, kind, offer.is_event ? series : nullptr, &offer);
    }
}

/* Adds a facility without its line of description, which may hold the Wi-Fi password. */
static void add_amenity(const struct neighbour_digest *digest, const struct amenity *amenity)
{
    instant mended_at =
        amenity->broken_until != 0 ? instant_of_day(amenity->broken_until + 1, 0) : 0;
    add_offer(digest, CONTENT_AMENITY, nullptr,
              &(struct elsewhere_offer){.id = amenity->id,
                                        .icon = amenity->icon,
                                        .name = amenity->name,
                                        .found_by = amenity->found_by,
                                        .way = ELSEWHERE_COME,
                                        .essential = amenity->essential,
                                        .from = mended_at});
}

/* Adds an item that can be borrowed, without its line of description and without its stock, which
 * changes with every loan. */
static void add_lendable(const struct neighbour_digest *digest, const struct article *article)
{
    add_offer(digest, CONTENT_LENDABLE, nullptr,
              &(struct elsewhere_offer){.id = article->id,
                                        .icon = article->icon,
                                        .name = article->name,
                                        .found_by = article->found_by,
                                        .way = ELSEWHERE_ASK,
                                        .essential = ESSENTIAL_COUNT});
}

/* Adds the neighbour's own offers. Content that all stations share is left out, because visitors
 * have it at their own station. */
static void add_offers(const struct neighbour_digest *digest)
{
    const struct catalogue *catalogue = digest->catalogue;
    for (size_t i = 0; i < catalogue->services_len; i++) {
        if (str_equal(catalogue->services[i].station, digest->station->id)) {
            add_service(digest, &catalogue->services[i]);
        }
    }
    add_bookables(digest, CONTENT_SERIES, catalogue->series, catalogue->series_len);
    add_bookables(digest, CONTENT_ROOM, catalogue->rooms, catalogue->rooms_len);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        if (str_equal(catalogue_amenities(catalogue)[i].station, digest->station->id)) {
            add_amenity(digest, &catalogue_amenities(catalogue)[i]);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_LENDABLE); i++) {
        const struct article *article = &catalogue_lendables(catalogue)[i].article;
        if (str_equal(article->station, digest->station->id)) {
            add_lendable(digest, article);
        }
    }
}

/* Lists the times of the station's closures. The notices' texts are left out, because they may say
 * why somebody is away. */
static json_t *list_closures(const struct station *station, instant now, struct arena *arena)
{
    json_t *closures = json_array();
    const struct notice **all =
        station_list_closures(station, now, now + (instant)CLOSURE_DAYS_MAX * DAY_S, arena);
    for (size_t i = 0; all[i] != nullptr; i++) {
        const struct closure *closure = all[i]->closure;
        json_array_append_new(
            closures, json_pack("{s:I, s:I, s:b}", "from", (json_int_t)closure->from, "until",
                                (json_int_t)closure->until, "shut", closure->is_shut));
    }
    return closures;
}

static json_t *make_neighbour(const struct catalogue *catalogue, const struct station *station,
                              instant now, int days_ahead)
{
    SCOPED_ARENA arena = {};
    const struct neighbour_digest digest = {.catalogue = catalogue,
                                            .station = station,
                                            .now = now,
                                            .days_ahead = days_ahead,
                                            .arena = &arena,
                                            .offers = json_array()};
    add_offers(&digest);
    json_t *row = json_pack("{s:s, s:o, s:o}", "phone", station->phone, "closures",
                            list_closures(station, now, &arena), "offers", digest.offers);
    set_text(row, "name", station->name);
    set_text(row, "address", station->address);
    set_text(row, "hours",
             (struct text){.zh = station_say_usual(station, now, LANG_ZH, &arena),
                           .en = station_say_usual(station, now, LANG_EN, &arena)});
    return row;
}

/* ---- the neighbours ---- */

static bool is_among(const char *const *ids, size_t n, const char *id)
{
    for (size_t i = 0; i < n; i++) {
        if (str_equal(ids[i], id)) {
            return true;
        }
    }
    return false;
}

static bool is_neighbour(const struct catalogue *catalogue, const struct station *own,
                         const struct station *other)
{
    if (other == own) {
        return false;
    }
    if (own->neighbours_len > 0) {
        return is_among(own->neighbours, own->neighbours_len, other->id);
    }
    if (own - catalogue->stations <= ELSEWHERE_STATIONS_MAX &&
        other - catalogue->stations <= ELSEWHERE_STATIONS_MAX) {
        return true;
    }
    const struct emergency *emergency = catalogue_find_emergency(catalogue, own->id);
    return emergency != nullptr &&
           is_among(emergency->neighbours, emergency->neighbours_len, other->id);
}

static json_t *make_digest(const struct catalogue *catalogue, const char *station, instant now,
                           int days_ahead)
{
    const struct station *own = catalogue_find_station(catalogue, station);
    json_auto_t *stations = json_array();
    for (size_t i = 0; own != nullptr && i < catalogue->stations_len; i++) {
        if (is_neighbour(catalogue, own, &catalogue->stations[i])) {
            json_array_append_new(
                stations, make_neighbour(catalogue, &catalogue->stations[i], now, days_ahead));
        }
    }
    return json_array_size(stations) > 0 ? json_pack("{s:O}", "stations", stations) : nullptr;
}

/* A kiosk keeps its digest until the content changes, so the digest also lists changes that lie far
 * ahead. */
json_t *elsewhere_make_digest(const struct catalogue *catalogue, const char *station, instant now)
{
    return make_digest(catalogue, station, now, CLOSURE_DAYS_MAX);
}

struct elsewhere digest_list(const struct catalogue *catalogue, const char *station, instant now,
                             struct arena *arena)
{
    json_auto_t *digest = make_digest(catalogue, station, now, ELSEWHERE_CHANGE_DAYS);
    return digest != nullptr ? elsewhere_read(digest, arena) : (struct elsewhere){};
}
