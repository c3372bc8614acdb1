#include "service/describe/page.h"

#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/grid_worker.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/on_offer.h"
#include "core/content/catalogue/station_periods.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/lending.h"
#include "core/i18n/say.h"
#include "features/lending/content.h"
#include "service/describe/errand.h"
#include "service/describe/facility.h"
#include "service/describe/hand_out.h"
#include "service/describe/hours.h"
#include "service/describe/offer_entry.h"

/* ---- the facilities ---- */

static bool hands_out(const struct describer *by)
{
    for (size_t i = 0; i < catalogue_len(by->catalogue, CONTENT_SUPPLY); i++) {
        if (describe_is_handed_out(by, &catalogue_supplies(by->catalogue)[i])) {
            return true;
        }
    }
    return false;
}

static void add_stock(const struct describer *by, const struct offer_news *news,
                      struct description *description)
{
    if (catalogue_lends(by->catalogue, by->station->id)) {
        description_add(
            by, description,
            (struct description_line){
                SAYS_ENTRY, .id = "item.lending", .icon = "umbrella",
                .label = say(by, MSG_LEND_TITLE),
                .value = say(by, news->has_other_station ? MSG_LEND_LINE : MSG_LEND_LINE_HERE),
                .to = {LEADS_TO_FUNCTION, .function = FUNCTION_LENDING}});
    }
    if (hands_out(by)) {
        description_add(by, description,
                        (struct description_line){
                            SAYS_ENTRY, .id = "item.supplies", .icon = "gift",
                            .label = say(by, MSG_SUPPLY_TITLE), .value = say(by, MSG_SUPPLY_LINE),
                            .to = {LEADS_TO_FUNCTION, .function = FUNCTION_SUPPLIES}});
    }
}

static void add_facilities(const struct describer *by, const struct offer_news *news,
                           struct description *description)
{
    size_t n = 0;
    const struct listed_facility *all = facility_list(by, news, FACILITY_WHOLE, &n);
    if (by->read_on != READ_ON_PAPER) {
        add_stock(by, news, description);
    }
    for (size_t i = 0; i < n; i++) {
        description_add(by, description, all[i].entry);
    }
}

/* ---- the community workers ---- */

static const char *say_desk_phone(const struct describer *by, struct desk_phone desk)
{
    if (by->read_on == READ_ON_PAPER) {
        return desk.number;
    }
    return desk.is_unanswered
               ? arena_printf(by->arena, "%s %s", say(by, MSG_HOURS_PHONE_LATER), desk.number)
               : describe_phone(by);
}

static void add_workers(const struct describer *by, struct description *description)
{
    size_t n = 0;
    const struct grid_worker *workers =
        grid_worker_list(by->catalogue, by->station, by->lang, by->arena, &n);
    const struct desk_phone desk = by->read_on != READ_ON_PAPER
                                       ? describe_find_phone(by)
                                       : (struct desk_phone){.number = by->station->phone};
    if (n == 0) {
        description_add(by, description,
                        (struct description_line){SAYS_STATE, .label = say(by, MSG_STEWARD_UNNAMED),
                                                  .value = say_desk_phone(by, desk),
                                                  .mood = MOOD_INFO});
    }
    for (const struct grid_worker *one = workers; one < workers + n; one++) {
        bool is_unanswered =
            desk.is_unanswered && one->hours[0] == '\0' && str_equal(one->phone, desk.number);
        /* The station's own number is shown everywhere as its manager wrote it. */
        const char *phone = str_equal(one->phone, by->station->phone)
                                ? one->phone
                                : text_phone_written(by->arena, one->phone);
        description_add(by, description,
                        (struct description_line){
                            SAYS_ANSWER, .label = one->estates,
                            .value = arena_printf(by->arena, "%s\n%s", one->name, phone),
                            .note = is_unanswered ? say(by, MSG_HOURS_PHONE_LATER) : one->hours,
                            .to = {LEADS_TO_CALL, .id = one->phone}});
    }
}

static void add_grids(const struct describer *by, struct description *description)
{
    for (size_t i = 0; i < by->catalogue->grids_len; i++) {
        const struct grid *grid = &by->catalogue->grids[i];
        if (catalogue_is_for(grid->station, by->station->id) && grid_worker_has_words(grid)) {
            description_add(by, description,
                            (struct description_line){SAYS_PASSAGE,
                                                      .label = describe_text(by, grid->name),
                                                      .value = describe_text(by, grid->portrait),
                                                      .note = describe_text(by, grid->plan)});
        }
    }
}

/* ---- the sections ---- */

static const struct request_kind *find_form(const struct describer *by, const char *id)
{
    const struct request_kind *form = catalogue_find_offered(by->catalogue, id, by->station->id);
    return form != nullptr && form->visitors != 0 ? form : nullptr;
}

/* Returns the page that a section links to, or NULL. It is always NULL on paper, where links cannot
 * be followed and the section's text is printed. */
static const struct page *find_linked(const struct describer *by,
                                      const struct page_section *section)
{
    const struct page *page =
        errands_resolve(catalogue_find_page(by->catalogue, section->ref), by->station->id);
    return by->read_on != READ_ON_PAPER && page != nullptr &&
                   catalogue_is_for(page->station, by->station->id)
               ? page
               : nullptr;
}

static void add_section(const struct describer *by, const struct offer_news *news,
                        struct description *description, const struct page *page, size_t at)
{
    const struct page_section *section = &page->sections[at];
    const struct page *linked = find_linked(by, section);
    const struct request_kind *form = find_form(by, section->request);
    struct description_line line = {SAYS_PASSAGE, .id = arena_printf(by->arena, "part-%zu", at + 1),
                                    .value = describe_text(by, section->body)};
    if (linked != nullptr) {
        line = describe_offer_entry(by, news, CONTENT_PAGE, linked->id);
    } else if (by->read_on != READ_ON_PAPER && notices_is_untranslated(section->body, by->lang)) {
        line.value =
            arena_printf(by->arena, "%s\n%s", say(by, MSG_NOTICES_ONLY_CHINESE), line.value);
    }
    line.label = describe_text(by, section->heading);
    description_add(by, description, line);
    if (form != nullptr && by->read_on != READ_ON_PAPER) {
        line = describe_offer_entry(by, news, CONTENT_REQUEST, form->id);
        line.id = arena_printf(by->arena, "ask.%s", form->id);
        description_add(by, description, line);
    }
}

/* ---- the page ---- */

static struct destination find_appointment(const struct describer *by, const struct page *page)
{
    const struct groupable *event = groups_find(by->catalogue, CONTENT_SERIES, page->appointment);
    if (event != nullptr && groups_is_offered(by->catalogue, event, by->station->id, by->now)) {
        return (struct destination){LEADS_TO_OBJECT, CONTENT_SERIES, .id = event->id};
    }
    const struct request_kind *form = find_form(by, page->appointment);
    return form != nullptr ? (struct destination){LEADS_TO_OBJECT, CONTENT_REQUEST, .id = form->id}
                           : (struct destination){};
}

/* Adds the page's actions. Only a kiosk asks an official errand's eligibility questions; elsewhere
 * they are listed as conditions. */
static void add_actions(const struct describer *by, struct description *description,
                        const struct page *page)
{
    const struct destination appointment = find_appointment(by, page);
    bool can_book = appointment.kind != LEADS_NOWHERE;
    if (by->read_on != READ_ON_KIOSK) {
        errand_add_conditions(by, description, page);
    } else if (page->card.questions_len > 0) {
        description_add_action(description, (struct description_action){"policy.start",
                                                                        say(by, MSG_POLICY_START),
                                                                        "check",
                                                                        {.kind = LEADS_ON},
                                                                        .is_main = !can_book});
    }
    if (can_book) {
        description_add_action(description,
                               (struct description_action){"page.book", say(by, MSG_ERRANDS_BOOK),
                                                           "calendar", appointment, true});
    }
}

struct described_page describe_page(const struct describer *by, const struct offer_news *news,
                                    const struct page *page)
{
    size_t *starts = arena_array(by->arena, page->sections_len + 1, sizeof *starts);
    struct described_page described = {
        .whole = {.title = describe_text(by, page->name),
                  .line = describe_text(by, page->line),
                  .icon = page->icon},
        .section_starts = starts,
        .sections_n = page->sections_len,
        .may_print = !errand_only_refers(page),
        .names_hours = page->is_errand && !text_is_empty(page->card.facts[ERRAND_WHEN])};
    struct description *whole = &described.whole;
    if (page->is_errand) {
        errand_add_facts(by, whole, page);
        described.facts_n = whole->n;
    }
    if (page->lists == PAGE_LIST_AMENITIES) {
        add_facilities(by, news, whole);
    } else if (page->lists == PAGE_LIST_GRIDS) {
        add_workers(by, whole);
        add_grids(by, whole);
    }
    description_add_picture(by, whole, catalogue_find_photo(by->catalogue, page->photo));
    for (size_t i = 0; i < page->sections_len; i++) {
        starts[i] = whole->n;
        add_section(by, news, whole, page, i);
        described.is_index = described.is_index || find_linked(by, &page->sections[i]) != nullptr;
    }
    starts[page->sections_len] = whole->n;
    add_actions(by, whole, page);
    described.is_plain = !described.is_index && !page->is_errand && page->lists == PAGE_LIST_NONE;
    return described;
}

struct description page_get_top(const struct described_page *page)
{
    struct description top = page->whole;
    top.n = top.room = page->section_starts[0];
    return top;
}

struct description page_get_section(const struct described_page *page, size_t at)
{
    struct description_line *first = &page->whole.lines[page->section_starts[at]];
    size_t n = page->section_starts[at + 1] - page->section_starts[at];
    return (struct description){.title = first->label, .lines = first, .n = n, .room = n};
}

/* ---- the desk ---- */

const char *describe_desk_hours(const struct describer *by)
{
    const char *hours = on_offer_add_duties(
        by->catalogue, by->station, by->now,
        station_say_kind(by->station, OPENING_STAFFED, by->now, by->lang, by->arena), by->lang,
        by->arena);
    const char *closures =
        station_say_closures(by->station, by->now, CLOSURE_NOTICE_DAYS, by->lang, by->arena);
    if (closures == nullptr) {
        return hours;
    }
    return hours[0] == '\0' ? closures : arena_printf(by->arena, "%s\n%s", hours, closures);
}

/* Returns a status line that refers the reader to the station's desk. The text may be read later,
 * so it gives the desk's own phone number and not that of the person now on duty. */
struct description_line describe_desk(const struct describer *by)
{
    const char *hours = describe_desk_hours(by), *phone = by->station->phone;
    return (struct description_line){
        SAYS_STATE, .icon = "clock", .label = say(by, MSG_SHARE_DESK_KNOWS),
        .value = hours[0] != '\0' ? say(by, MSG_SHARE_DESK_LINE, hours, phone)
                                  : say(by, MSG_OPENING_PHONE, phone),
        .mood = MOOD_INFO};
}
