#include "service/describe/search_results.h"

#include <math.h>

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/public_board.h"
#include "core/content/catalogue/services.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/elsewhere.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/public_board.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/say.h"
#include "features/lending/content.h"
#include "service/describe/elsewhere.h"
#include "service/describe/offer_entry.h"

/* Factors that lower a hit's score: for an event without free places, and for an item that leads to
 * the same form, page or dates as a better hit. */
constexpr float CLOSED_SHARE = 0.7F;
constexpr float REPEATED_SHARE = 0.6F;
/* One variant (way) of a service is listed separately only if it scores this many times as high as
 * the service. */
constexpr float WAY_LEAD = 1.1F;

/* ---- describing one hit ---- */

#define FUNCTION_FACE(name, id, title, icon) [FUNCTION_##name] = {title, icon},
static const struct {
    enum msg title;
    const char *icon;
} faces[FUNCTION_COUNT] = {FUNCTION_LIST(FUNCTION_FACE)};
#undef FUNCTION_FACE

static const enum msg kind_labels[CONTENT_KIND_COUNT] = {
    [CONTENT_SERVICE] = MSG_SEARCH_KIND_SERVICE, [CONTENT_SERIES] = MSG_SEARCH_KIND_SERIES,
    [CONTENT_ROOM] = MSG_SEARCH_KIND_ROOM,       [CONTENT_REQUEST] = MSG_SEARCH_KIND_REQUEST,
    [CONTENT_SUPPLY] = MSG_SUPPLY_TITLE,         [CONTENT_LENDABLE] = MSG_SEARCH_KIND_THING,
    [CONTENT_AMENITY] = MSG_SEARCH_KIND_AMENITY, [CONTENT_PAGE] = MSG_SEARCH_KIND_PAGE,
    [CONTENT_PLAN] = MSG_SEARCH_KIND_PAGE,       [CONTENT_TEAM] = MSG_SEARCH_KIND_TEAM,
    [CONTENT_QUEUE] = MSG_SEARCH_KIND_QUEUE,     [CONTENT_NOTICE] = MSG_SEARCH_KIND_NOTICE,
};

/* Returns the list entry for a search hit at a neighbouring station. It has no label if that offer
 * has ended. */
static struct description_line describe_hit_elsewhere(const struct describer *by,
                                                      const struct search_hit *hit)
{
    const struct elsewhere_offer *offer = elsewhere_find(elsewhere_list(by), hit->id);
    if (offer == nullptr) {
        return (struct description_line){.role = SAYS_ENTRY};
    }
    struct description_line entry = describe_elsewhere_entry(by, offer);
    entry.tag.label = say(by, MSG_ELSEWHERE_TAG);
    return entry;
}

const char *search_results_name(const struct describer *by, const struct search_hit *hit)
{
    if (hit->kind == CONTENT_STATION) {
        const char *label = describe_hit_elsewhere(by, hit).label;
        return label != nullptr ? label : "";
    }
    if (hit->function == FUNCTION_NONE) {
        return offer_entry_name(by, hit->kind, hit->id);
    }
    bool is_own_list = hit->function == FUNCTION_TICKETS && by->read_on == READ_ON_PHONE;
    return say(by, is_own_list ? MSG_MINE_TITLE : faces[hit->function].title);
}

/* Returns the hours for a search result. An entry has room for either the exceptions or the usual
 * hours, so exceptions win; the page shows both. */
static const char *say_hours(const struct describer *by)
{
    const struct station *station = by->station;
    const char *text =
        station_say_closures(station, by->now, CLOSURE_NOTICE_DAYS, by->lang, by->arena);
    text = text != nullptr ? text : station_say_planned(station, by->now, by->lang, by->arena);
    if (text != nullptr) {
        return text;
    }
    text = station_say_hours(station, by->now, CLOSURE_DAYS_MAX, by->lang, by->arena);
    return on_offer_add_duties(by->catalogue, station, by->now, text, by->lang, by->arena);
}

static const char *say_night_phone(const struct describer *by)
{
    const char *number = by->station->night_phone;
    return number[0] != '\0'
               ? arena_printf(by->arena, "%s %s", say(by, MSG_OPENING_AFTER_HOURS), number)
               : nullptr;
}

struct description_line describe_search_result(const struct describer *by,
                                               const struct offer_news *news,
                                               const struct search_hit *hit)
{
    struct description_line entry;
    if (hit->kind == CONTENT_STATION) {
        entry = describe_hit_elsewhere(by, hit);
    } else if (hit->function == FUNCTION_NONE) {
        entry = describe_offer_entry(by, news, hit->kind, hit->id);
        entry.tag.label = say(by, kind_labels[hit->kind]);
    } else {
        entry = (struct description_line){SAYS_ENTRY, .icon = faces[hit->function].icon,
                                          .label = search_results_name(by, hit),
                                          .to = {LEADS_TO_FUNCTION, .function = hit->function}};
    }
    if (hit->function == FUNCTION_HOURS) {
        entry.value = say_hours(by);
        entry.note = say_night_phone(by);
    }
    entry.id = arena_printf(by->arena, "found.%s.%s", search_hit_kind(hit), hit->id);
    return entry;
}

/* ---- choosing the hits ---- */

static bool has_supplies(const struct describer *by)
{
    for (size_t i = 0; i < catalogue_len(by->catalogue, CONTENT_SUPPLY); i++) {
        if (catalogue_is_for(catalogue_supplies(by->catalogue)[i].article.station,
                             by->station->id)) {
            return true;
        }
    }
    return false;
}

static bool is_offered(const struct describer *by, const struct search_hit *hit)
{
    switch (hit->function) {
    case FUNCTION_NONE:
        return on_offer_is_current(by->catalogue, hit->kind, hit->id, by->now);
    case FUNCTION_ACTIVITIES:
        return on_offer_has_events(by->catalogue, by->station->id, by->now);
    case FUNCTION_SUPPLIES:
        return has_supplies(by);
    case FUNCTION_PUBLIC_BOARD:
        return public_board_has_any(by->catalogue, by->station->id, day_of_instant(by->now));
    case FUNCTION_ERRANDS:
        return errands_exist(by->catalogue, by->station->id);
    default:
        return true;
    }
}

/* Returns whether the hit is an event that a visitor cannot join, because it has no next session or
 * that session accepts no more bookings. */
static bool is_closed(const struct results_reader *reader, const struct search_hit *hit)
{
    if (hit->kind != CONTENT_SERIES) {
        return false;
    }
    struct agenda next = agenda_next(&reader->sessions, hit->id, 1, reader->by->arena);
    if (next.n == 0) {
        return true;
    }
    enum session_mark mark = next.items[0].mark;
    return mark == SESSION_FULL || mark == SESSION_CLOSED || mark == SESSION_WITHDRAWN;
}

static bool is_covered(const struct describer *by, const struct search_hit *hit,
                       const struct search_hit *hits, size_t n)
{
    bool is_series = hit->kind == CONTENT_SERIES;
    const struct service *need = is_series || hit->kind == CONTENT_SERVICE
                                     ? catalogue_find_need(by->catalogue, hit->id, is_series)
                                     : nullptr;
    for (size_t i = 0; need != nullptr && i < n; i++) {
        if (hits[i].kind == CONTENT_SERVICE && str_equal(hits[i].id, need->id)) {
            return hit->score < WAY_LEAD * hits[i].score;
        }
    }
    return false;
}

static bool leads_to(const struct describer *by, const struct search_hit *from,
                     const struct search_hit *to)
{
    const struct service *service =
        from->kind == CONTENT_SERVICE ? catalogue_find_service(by->catalogue, from->id) : nullptr;
    if (service == nullptr) {
        return false;
    }
    const struct request_kind *form = services_find_form(by->catalogue, service, by->station->id);
    return str_equal(form != nullptr ? form->id : service->action_ref, to->id) &&
           ((service->action == SERVICE_ACTION_REQUEST && to->kind == CONTENT_REQUEST) ||
            (service->action == SERVICE_ACTION_SERIES && to->kind == CONTENT_SERIES) ||
            (service->action == SERVICE_ACTION_PAGE && to->kind == CONTENT_PAGE));
}

/* Returns whether an earlier result already leads to this hit. A service is more specific than the
 * general form that it shares with other services. */
static bool is_repeated(const struct describer *by, const struct search_results *results,
                        const struct search_hit *hit)
{
    for (size_t i = 0; i < results->n; i++) {
        if (leads_to(by, &results->hits[i], hit)) {
            return true;
        }
    }
    return false;
}

/* Returns whether an equivalent result is already listed. Two results are equivalent if they have
 * the same name, or if one is a service and the other is its own form, page or dates. */
static bool is_listed(const struct describer *by, const struct search_results *results,
                      const struct search_hit *hit)
{
    const char *name = search_results_name(by, hit);
    for (size_t i = 0; i < results->n; i++) {
        const struct search_hit *other = &results->hits[i];
        if ((name[0] != '\0' && str_equal(name, search_results_name(by, other)) &&
             !namesakes_differ(by->catalogue, hit->kind, hit->id, other->kind, other->id)) ||
            namesakes_are_one(by->catalogue, by->station->id,
                              (struct group_member){hit->kind, hit->id},
                              (struct group_member){other->kind, other->id})) {
            return true;
        }
    }
    return false;
}

/* Inserts a hit after all hits that score at least as high. The list must have room for it. */
static void insert(struct search_results *results, struct search_hit hit)
{
    size_t at = results->n++;
    for (; at > 0 && results->hits[at - 1].score < hit.score; at--) {
        results->hits[at] = results->hits[at - 1];
    }
    results->hits[at] = hit;
}

/* Returns how many of the first hits are worth showing below "nothing was found". */
static size_t count_related(const struct search_results *results)
{
    constexpr size_t RELATED_MAX = 2;
    constexpr float SCORE_LEAST = 0.2F;
    size_t n = 0;
    while (n < results->n && n < RELATED_MAX && results->hits[n].score >= SCORE_LEAST) {
        n++;
    }
    return n;
}

struct search_results search_results_choose(const struct results_reader *reader,
                                            const struct search_hit *hits, size_t n)
{
    const struct describer *by = reader->by;
    struct search_results results = {.hits = arena_array(by->arena, reader->most, sizeof *hits)};
    for (size_t i = 0; i < n; i++) {
        struct search_hit hit = hits[i];
        if (!is_offered(by, &hit) || !reader->can_open(reader->ctx, &hit) ||
            is_covered(by, &hit, hits, n) || is_listed(by, &results, &hit)) {
            continue;
        }
        if (results.n == reader->most) {
            results.more++;
            continue;
        }
        hit.score *= is_closed(reader, &hit) ? CLOSED_SHARE : 1;
        hit.score *= is_repeated(by, &results, &hit) ? REPEATED_SHARE : 1;
        insert(&results, hit);
    }
    results.is_found = results.n > 0 && !hits[0].is_only_related;
    if (!results.is_found) {
        results.n = count_related(&results);
        results.more = 0;
    }
    return results;
}

/* ---- the neighbours' offers ---- */

constexpr size_t ELSEWHERE_HITS_MAX = 4;
/* The least score at which a hit may send a visitor to another station. */
constexpr float ELSEWHERE_SCORE_LEAST = 0.55F;
/* A result with at least this share of another's score counts as about equally good. */
constexpr float ALIKE_SHARE = 0.62F;

/* Returns whether this station has its own result that is about as good as the hit. Pages and
 * notices do not count, because they may well say that the station lacks the thing. */
static bool is_had_here(const struct search_results *results, const struct search_hit *hit)
{
    for (size_t i = 0; results->is_found && i < results->n; i++) {
        const struct search_hit *own = &results->hits[i];
        if (own->kind != CONTENT_PAGE && own->kind != CONTENT_NOTICE &&
            own->score >= ALIKE_SHARE * hit->score) {
            return true;
        }
    }
    return false;
}

/* The neighbours' offers that were chosen so far. */
struct chosen_offers {
    const struct elsewhere_offer *offers[ELSEWHERE_HITS_MAX];
    float scores[ELSEWHERE_HITS_MAX];
    size_t n;
};

/* Adds an offer, unless one of the same station and name is already chosen. A service and its event
 * often have the same name. */
static void choose_offer(struct chosen_offers *chosen, const struct elsewhere_offer *offer,
                         float score)
{
    for (size_t i = 0; i < chosen->n; i++) {
        if (chosen->offers[i]->station == offer->station &&
            str_equal(chosen->offers[i]->name.zh, offer->name.zh)) {
            return;
        }
    }
    if (chosen->n < ELSEWHERE_HITS_MAX) {
        chosen->offers[chosen->n] = offer;
        chosen->scores[chosen->n++] = score;
    }
}

/* Chooses the neighbouring stations' offers to show. A search for events in general gets their
 * first events. */
static struct chosen_offers choose_offers(const struct describer *by, const struct search_hit *hits,
                                          size_t n, float least)
{
    const struct elsewhere list = elsewhere_list(by);
    struct chosen_offers chosen = {};
    for (size_t i = 0; i < n && hits[i].score >= least; i++) {
        for (size_t k = 0; k < list.n; k++) {
            const struct elsewhere_offer *offer = &list.offers[k];
            if (hits[i].function == FUNCTION_ACTIVITIES ? i == 0 && offer->is_event
                                                        : str_equal(offer->id, hits[i].id)) {
                choose_offer(&chosen, offer, hits[i].score);
            }
        }
    }
    return chosen;
}

void search_results_add_elsewhere(const struct results_reader *reader,
                                  struct search_results *results, const struct search_hit *hits,
                                  size_t n)
{
    if (n == 0 || hits[0].is_only_related || is_had_here(results, &hits[0])) {
        return;
    }
    float own_best = results->is_found ? results->hits[0].score : 0;
    float least = fmaxf(ELSEWHERE_SCORE_LEAST, ALIKE_SHARE * fmaxf(hits[0].score, own_best));
    const struct chosen_offers chosen = choose_offers(reader->by, hits, n, least);
    if (chosen.n > 0 && !results->is_found) {
        *results = (struct search_results){.hits = results->hits, .is_found = true};
    }
    for (size_t i = 0; i < chosen.n; i++) {
        /* The station's own best result stays first, because it may be the emergency page. */
        struct search_hit hit = {.kind = CONTENT_STATION,
                                 .score = own_best > 0 ? fminf(chosen.scores[i], own_best)
                                                       : chosen.scores[i]};
        (void)str_copy(hit.id, sizeof hit.id, chosen.offers[i]->id);
        if (results->n == reader->most) {
            results->n--;
            results->more++;
        }
        insert(results, hit);
    }
}
