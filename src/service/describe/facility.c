#include "service/describe/facility.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/say.h"
#include "features/riders/essentials.h"
#include "service/describe/elsewhere.h"
#include "service/describe/offer_entry.h"

const struct amenity_news *facility_find_news(const struct describer *by,
                                              const struct offer_news *news,
                                              const struct amenity *amenity)
{
    static const struct amenity_news nothing;
    return news->amenities != nullptr
               ? &news->amenities[amenity - catalogue_amenities(by->catalogue)]
               : &nothing;
}

const struct plan_point *facility_find_point(const struct describer *by,
                                             const struct amenity *amenity)
{
    const struct ground_plan *plan = catalogue_find_plan(by->catalogue, by->station->id);
    return plan != nullptr ? plan_find_point(plan, amenity->id) : nullptr;
}

/* ---- when it can be used ---- */

static bool is_outdoors(const struct plan_point *point)
{
    return point != nullptr && (point->kind == POINT_BATTERY || point->kind == POINT_PARKING ||
                                point->kind == POINT_REPAIR);
}

/* Returns how long a visitor must wait for the facility, by the opening hours on the site map. A
 * facility without its own point on the map is indoors, so the wait lasts until a door of the
 * station opens. */
static int32_t measure_wait(const struct describer *by, const struct plan_point *own)
{
    const struct ground_plan *plan = catalogue_find_plan(by->catalogue, by->station->id);
    int32_t now_s = second_of_instant(by->now), least_s = DAY_S;
    for (size_t i = 0; plan != nullptr && i < plan->points_len; i++) {
        const struct plan_point *point = &plan->points[i];
        if (own != nullptr ? point != own : point->kind != POINT_DOOR) {
            continue;
        }
        int32_t wait_s = point_is_open(point, now_s) ? 0 : (point->opens_s - now_s + DAY_S) % DAY_S;
        least_s = wait_s < least_s ? wait_s : least_s;
    }
    return least_s % DAY_S;
}

/* Returns when the facility can next be reached: now if it is open, and 0 if no opening is
 * planned. */
static instant find_opening(const struct describer *by, const struct amenity *amenity)
{
    if (by->has_lost_time) {
        return by->now;
    }
    const struct plan_point *own = facility_find_point(by, amenity);
    instant at = by->now + measure_wait(by, own);
    if (is_outdoors(own)) {
        return at;
    }
    /* A facility's own hours on the site map override the station's weekly hours, but not a
     * closure. */
    struct station_presence presence = presence_find(by->catalogue, by->station, at);
    return presence.door == STATION_DOOR_SHUT && (own == nullptr || presence.closure != nullptr)
               ? presence_find_change(by->catalogue, by->station, PRESENCE_OPEN, at)
               : at;
}

static struct description_tag say_state(const struct describer *by, const struct offer_news *news,
                                        const struct amenity *amenity, enum facility_words words)
{
    const struct amenity_state *state = &facility_find_news(by, news, amenity)->state;
    bool is_brief = words == FACILITY_BRIEF;
    if (state->is_out || amenity->broken_until >= day_of_instant(by->now)) {
        return (struct description_tag){say(by, MSG_AMENITY_BROKEN), MOOD_BAD};
    }
    if (by->read_on == READ_ON_PAPER) {
        return (struct description_tag){.mood = MOOD_GOOD};
    }
    if (amenity_is_doubted(&amenity->use, state)) {
        return (struct description_tag){
            say(by, is_brief ? MSG_AMENITY_REPORTED_BRIEF : MSG_AMENITY_REPORTED), MOOD_WARNING};
    }
    instant opens_at = find_opening(by, amenity);
    if (opens_at < by->now || opens_at >= by->now + DAY_S) {
        return (struct description_tag){say(by, MSG_AMENITY_CLOSED), MOOD_PLAIN};
    }
    if (opens_at > by->now) {
        const char *when = day_of_instant(opens_at) == day_of_instant(by->now)
                               ? text_clock(by->arena, opens_at)
                               : text_moment(by->arena, by->lang, opens_at, by->now);
        return (struct description_tag){
            say(by, is_brief ? MSG_AMENITY_OPENS : MSG_AMENITY_SHUT, when), MOOD_PLAIN};
    }
    if (state->is_full) {
        return (struct description_tag){say(by, MSG_AMENITY_FULL), MOOD_WARNING};
    }
    enum msg left = is_brief ? MSG_AMENITY_FREE_BRIEF : MSG_AMENITY_FREE;
    return (struct description_tag){state->free > 0 ? say(by, left, state->free) : nullptr,
                                    MOOD_GOOD};
}

/* ---- the list ---- */

static struct listed_facility list_present(const struct describer *by,
                                           const struct offer_news *news,
                                           const struct amenity *amenity, enum facility_words words)
{
    struct description_line entry = describe_offer_entry(by, news, CONTENT_AMENITY, amenity->id);
    entry.id = arena_printf(by->arena, "amenity.%s", amenity->id);
    entry.tag = say_state(by, news, amenity, words);
    return (struct listed_facility){
        entry, entry.tag.label != nullptr ? entry.tag.label : say(by, MSG_AMENITY_WORKS),
        .is_essential = amenity->essential != ESSENTIAL_COUNT,
        .is_outdoors = is_outdoors(facility_find_point(by, amenity))};
}

static struct listed_facility list_lacking(const struct describer *by,
                                           const struct lacking_amenity *lacking,
                                           enum facility_words words)
{
    const char *state =
        say(by, words == FACILITY_BRIEF ? MSG_AMENITY_NONE_BRIEF : MSG_AMENITY_NONE);
    const char *nearest = describe_place(by, lacking->nearest);
    const struct description_line entry = {
        SAYS_ENTRY,
        .id = arena_printf(by->arena, "amenity.%s", lacking->id),
        .icon = lacking->icon,
        .label = describe_text(by, lacking->name),
        .value = nearest[0] != '\0' ? say(by, MSG_AMENITY_NEAREST, nearest) : nullptr,
        .note = words == FACILITY_WHOLE ? elsewhere_say_essential(by, lacking->essential) : nullptr,
        .tag = {state, MOOD_PLAIN},
        .to = {LEADS_TO_OBJECT, CONTENT_AMENITY, .id = lacking->id}};
    return (struct listed_facility){entry, state, .is_essential = true, .is_lacking = true,
                                    .lacks = lacking->essential};
}

const struct listed_facility *facility_list(const struct describer *by,
                                            const struct offer_news *news,
                                            enum facility_words words, size_t *n)
{
    struct lacking_amenity lacking[ESSENTIAL_COUNT];
    size_t len = catalogue_len(by->catalogue, CONTENT_AMENITY);
    size_t lacking_len = essentials_list_lacking(by->catalogue, by->station->id, lacking);
    struct listed_facility *all = arena_array(by->arena, len + ESSENTIAL_COUNT, sizeof *all);
    *n = 0;
    for (size_t i = 0; i < len; i++) {
        const struct amenity *amenity = &catalogue_amenities(by->catalogue)[i];
        if (catalogue_is_for(amenity->station, by->station->id)) {
            all[(*n)++] = list_present(by, news, amenity, words);
        }
    }
    for (size_t i = 0; i < lacking_len; i++) {
        all[(*n)++] = list_lacking(by, &lacking[i], words);
    }
    return all;
}

/* ---- its page ---- */

/* Returns what is being done about a fault, or NULL. */
static const char *say_repair(const struct describer *by, const struct amenity_news *news,
                              const struct amenity *amenity)
{
    if (news->state.is_out) {
        instant last = instant_of_day(amenity->broken_until, 0);
        return say(by, MSG_AMENITY_OUT_UNTIL, text_day_near(by->arena, by->lang, last, by->now));
    }
    if (!news->state.is_broken) {
        return nullptr;
    }
    if (news->ticket[0] == '\0') {
        return say(by, MSG_AMENITY_UNMENDED);
    }
    return say(by, amenity->use.places > 1 ? MSG_AMENITY_ONE_FILED : MSG_AMENITY_FILED);
}

/* Adds a link to the repair form, on which visitors report a lack of a facility's supplies, such as
 * cups. The entry quotes the form's ready-made phrases. */
static void add_form(const struct describer *by, const struct offer_news *news,
                     struct description *description)
{
    constexpr size_t PHRASES_MAX = 3;
    const struct request_kind *form = catalogue_find_repair(by->catalogue, by->station->id);
    if (form == nullptr || form->visitors == 0 || form->fields_len == 0 ||
        form->fields[0].options_len == 0) {
        return;
    }
    const char *phrases[PHRASES_MAX];
    size_t n = 0;
    for (; n < PHRASES_MAX && n < form->fields[0].options_len; n++) {
        phrases[n] = describe_text(by, form->fields[0].options[n].name);
    }
    struct description_line entry = describe_offer_entry(by, news, CONTENT_REQUEST, form->id);
    entry.id = "amenity.form";
    entry.value = text_join(by->arena, by->lang, phrases, n);
    description_add(by, description, entry);
}

static struct description describe_listed(const struct describer *by, const struct offer_news *news,
                                          const struct listed_facility *facility)
{
    const struct description_line *entry = &facility->entry;
    struct description description = {.title = entry->label, .icon = entry->icon};
    if (facility->is_lacking) {
        description.line = facility->state;
        description_add(by, &description,
                        (struct description_line){SAYS_ANSWER, .value = entry->value});
        describe_essential_elsewhere(by, facility->lacks, &description);
        return description;
    }
    const struct amenity *amenity = catalogue_find_amenity(by->catalogue, entry->to.id);
    description.line = entry->value;
    description_add(by, &description,
                    (struct description_line){
                        SAYS_FACT, .label = say(by, MSG_AMENITY_NOW), .value = facility->state,
                        .note = say_repair(by, facility_find_news(by, news, amenity), amenity)});
    add_form(by, news, &description);
    return description;
}

bool describe_facility(const struct describer *by, const struct offer_news *news, const char *id,
                       struct description *out)
{
    size_t n = 0;
    const struct listed_facility *all = facility_list(by, news, FACILITY_WHOLE, &n);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].entry.to.id, id)) {
            *out = describe_listed(by, news, &all[i]);
            return true;
        }
    }
    return false;
}
