#include "service/describe/elsewhere.h"

#include "core/content/catalogue/on_offer.h"
#include "core/i18n/msg/elsewhere.h"
#include "core/i18n/say.h"
#include "features/elsewhere/digest.h"
#include "features/elsewhere/offer_days.h"

struct elsewhere elsewhere_list(const struct describer *by)
{
    const struct elsewhere all =
        by->read_on == READ_ON_PHONE
            ? digest_list(by->catalogue, by->station->id, by->now, by->arena)
            : elsewhere_get(by->catalogue);
    struct elsewhere_offer *shown = arena_array(by->arena, all.n, sizeof *shown);
    size_t n = 0;
    for (size_t i = 0; i < all.n; i++) {
        const struct elsewhere_offer *offer = &all.offers[i];
        if (by->now >= offer->from && (offer->until == 0 || by->now < offer->until) &&
            !(offer->is_off_phone && by->read_on == READ_ON_PHONE)) {
            shown[n++] = *offer;
        }
    }
    return (struct elsewhere){.offers = shown, .n = n};
}

/* Describes a change to a session at another station. Returns NULL if the change is over or still
 * far off. */
static const char *say_change(const struct describer *by, const struct elsewhere_change *change)
{
    instant first = change->moved_to != 0 && change->moved_to < change->usual_at ? change->moved_to
                                                                                 : change->usual_at;
    if (change->until <= by->now || first >= by->now + (instant)ELSEWHERE_CHANGE_DAYS * DAY_S) {
        return nullptr;
    }
    const char *usual = text_moment(by->arena, by->lang, change->usual_at, by->now);
    return change->moved_to == 0 ? say(by, MSG_ELSEWHERE_CALLED_OFF, usual)
                                 : say(by, MSG_ELSEWHERE_MOVED, usual,
                                       text_moment(by->arena, by->lang, change->moved_to, by->now));
}

/* Returns the note of an offer's row. A coming change is preferred to the usual time, because a
 * visitor may set off after reading only the row. */
static const char *say_note(const struct describer *by, const struct elsewhere_offer *offer)
{
    const struct elsewhere_change *next = nullptr;
    for (size_t i = 0; i < offer->changes_len; i++) {
        const struct elsewhere_change *change = &offer->changes[i];
        if ((next == nullptr || change->usual_at < next->usual_at) &&
            say_change(by, change) != nullptr) {
            next = change;
        }
    }
    if (next != nullptr) {
        return say_change(by, next);
    }
    if (offer->is_facility) {
        return say(by, MSG_ELSEWHERE_MAY_BE_BROKEN);
    }
    const char *when = offer_days_say(offer, by->now, by->lang, by->arena);
    return offer->is_event && when[0] != '\0' ? when : nullptr;
}

/* Returns the list entry for another station's offer. The label itself names that station, because
 * a narrow row drops its tag and its subtitles. */
struct description_line describe_elsewhere_entry(const struct describer *by,
                                                 const struct elsewhere_offer *offer)
{
    return (struct description_line){
        .role = SAYS_ENTRY,
        .id = arena_printf(by->arena, "elsewhere.%s", offer->id),
        .icon = offer->icon,
        .label = say(by, MSG_ELSEWHERE_ENTRY, describe_text(by, offer->name),
                     describe_text(by, offer->station->name)),
        .value = describe_text(by, offer->station->address),
        .note = say_note(by, offer),
        .to = {.kind = LEADS_TO_OBJECT, .of = CONTENT_STATION, .id = offer->id}};
}

/* ---- an offer's page ---- */

static void add_closures(const struct describer *by, const struct elsewhere_station *station,
                         struct description *out)
{
    for (size_t i = 0; i < station->closures_len; i++) {
        const struct closure *closure = &station->closures[i];
        if (closure->until <= by->now ||
            closure->from >= by->now + (instant)CLOSURE_NOTICE_DAYS * DAY_S) {
            continue;
        }
        enum msg words = closure->is_shut ? MSG_ELSEWHERE_SHUT : MSG_ELSEWHERE_UNSTAFFED;
        description_add(by, out,
                        (struct description_line){
                            .role = SAYS_STATE,
                            .icon = "calendar",
                            .label = say(by, words, closure_say_time(closure, by->lang, by->arena)),
                            .mood = MOOD_WARNING});
    }
}

/* Adds the offer's changed sessions. Only the first few are named and the rest are counted, because
 * a long break would fill the page. */
static void add_changes(const struct describer *by, const struct elsewhere_offer *offer,
                        struct description *out)
{
    constexpr int64_t NAMED_MAX = 3;
    struct description_line line = {.role = SAYS_STATE, .icon = "calendar", .mood = MOOD_WARNING};
    int64_t n = 0;
    for (size_t i = 0; i < offer->changes_len; i++) {
        line.label = say_change(by, &offer->changes[i]);
        if (line.label != nullptr && n++ < NAMED_MAX) {
            description_add(by, out, line);
        }
    }
    if (n > NAMED_MAX) {
        line.label = say(by, MSG_ELSEWHERE_MORE_CHANGES, text_number(by->arena, n - NAMED_MAX));
        description_add(by, out, line);
    }
}

/* Adds the facts of another station's offer. The address comes first, so that a wide screen has it
 * on its first page. */
static void add_facts(const struct describer *by, const struct elsewhere_offer *offer,
                      struct description *out)
{
    const struct elsewhere_station *station = offer->station;
    description_add(by, out,
                    (struct description_line){.role = SAYS_FACT,
                                              .icon = "pin",
                                              .label = say(by, MSG_ELSEWHERE_ADDRESS),
                                              .value = describe_place(by, station->address)});
    struct facts facts = offer->facts;
    const char *when = offer_days_say(offer, by->now, by->lang, by->arena);
    facts.when = (struct text){.zh = when, .en = when};
    description_add_facts(by, out, &facts, FACT_ON_PAGE);
    const struct description_line lines[] = {
        {.role = SAYS_FACT,
         .icon = "clock",
         .label = say(by, MSG_ELSEWHERE_HOURS),
         .value = describe_text(by, station->hours)},
        {.role = SAYS_CONTACT,
         .icon = "phone",
         .label = say(by, MSG_ELSEWHERE_PHONE),
         .value = station->phone,
         .to = {.kind = LEADS_TO_CALL, .id = station->phone}},
    };
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        description_add(by, out, lines[i]);
    }
}

bool describe_elsewhere(const struct describer *by, const char *id, struct description *out)
{
    static const enum msg ways[ELSEWHERE_WAY_COUNT] = {[ELSEWHERE_COME] = MSG_ELSEWHERE_COME,
                                                       [ELSEWHERE_BOOK] = MSG_ELSEWHERE_BOOK,
                                                       [ELSEWHERE_ASK] = MSG_ELSEWHERE_ASK};
    const struct elsewhere_offer *offer = elsewhere_find(elsewhere_list(by), id);
    if (offer == nullptr) {
        return false;
    }
    const char *line = describe_text(by, offer->line);
    *out = (struct description){.title = describe_text(by, offer->name),
                                .line = line[0] != '\0' ? line : nullptr,
                                .icon = offer->icon};
    description_add(
        by, out,
        (struct description_line){
            .role = SAYS_STATE,
            .icon = "pin",
            .label = say(by, MSG_ELSEWHERE_AT, describe_text(by, offer->station->name)),
            .value = say(by, offer->is_facility ? MSG_ELSEWHERE_MAY_BE_BROKEN : ways[offer->way]),
            .mood = MOOD_INFO});
    add_changes(by, offer, out);
    add_closures(by, offer->station, out);
    add_facts(by, offer, out);
    description_add(
        by, out,
        (struct description_line){.role = SAYS_REMARK, .value = say(by, MSG_ELSEWHERE_MAY_CHANGE)});
    return true;
}

/* ---- for pages that would be empty ---- */

static void add_entry(const struct describer *by, const struct elsewhere_offer *offer,
                      bool is_first, struct description *out)
{
    if (is_first) {
        description_add(by, out,
                        (struct description_line){.role = SAYS_HEADING,
                                                  .label = say(by, MSG_ELSEWHERE_HEADING)});
    }
    description_add(by, out, describe_elsewhere_entry(by, offer));
}

void describe_essential_elsewhere(const struct describer *by, enum essential essential,
                                  struct description *out)
{
    const struct elsewhere list = elsewhere_list(by);
    for (size_t i = 0, added = 0; i < list.n; i++) {
        if (list.offers[i].essential == essential) {
            add_entry(by, &list.offers[i], added++ == 0, out);
        }
    }
}

void describe_events_elsewhere(const struct describer *by, struct description *out)
{
    if (on_offer_has_events(by->catalogue, by->station->id, by->now)) {
        return;
    }
    const struct elsewhere list = elsewhere_list(by);
    for (size_t i = 0, added = 0; i < list.n; i++) {
        if (list.offers[i].is_event) {
            add_entry(by, &list.offers[i], added++ == 0, out);
        }
    }
}

void describe_facilities_elsewhere(const struct describer *by, struct description *out)
{
    const struct elsewhere list = elsewhere_list(by);
    for (size_t i = 0, added = 0; i < list.n; i++) {
        if (list.offers[i].is_facility) {
            add_entry(by, &list.offers[i], added++ == 0, out);
        }
    }
}

const char *elsewhere_say_essential(const struct describer *by, enum essential essential)
{
    constexpr size_t NAMES_MAX = 2;
    const struct elsewhere list = elsewhere_list(by);
    const struct elsewhere_station *last = nullptr;
    const char *names[NAMES_MAX];
    size_t n = 0;
    for (size_t i = 0; i < list.n && n < NAMES_MAX; i++) {
        if (list.offers[i].essential == essential && list.offers[i].station != last) {
            last = list.offers[i].station;
            names[n++] = describe_text(by, last->name);
        }
    }
    return n > 0 ? say(by, MSG_ELSEWHERE_HAS, text_join(by->arena, by->lang, names, n)) : nullptr;
}
