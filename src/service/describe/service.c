#include "service/describe/service.h"

#include "base/str.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "service/describe/event.h"
#include "service/describe/hours.h"
#include "service/describe/offer_entry.h"
#include "service/describe/session.h"
#include "service/describe/time_limit.h"

constexpr size_t DATES_SHOWN = 3;
constexpr size_t DATES_OF_WAY = 2;
constexpr size_t DATES_READ_FOR_WAY = 4;

struct agenda service_load_dates(const struct agenda_source *source, const struct service *service,
                                 struct arena *arena)
{
    if (service->ways_len == 0 && service->action == SERVICE_ACTION_SERIES) {
        return agenda_next(source, service->action_ref, DATES_SHOWN, arena);
    }
    struct agenda all = {};
    for (size_t i = 0; i < service->ways_len; i++) {
        for (size_t k = 0; k < service->ways[i].series_len; k++) {
            all = agenda_join(
                all, agenda_next(source, service->ways[i].series[k], DATES_READ_FOR_WAY, arena),
                arena);
        }
    }
    return all;
}

/* Returns whether the description shows event dates. A station may choose not to show its events on
 * phones. */
static bool tells_dates(const struct describer *by)
{
    return by->read_on == READ_ON_KIOSK ||
           (by->read_on == READ_ON_PHONE && describer_has_phone_page(by, STATION_PAGE_ACTIVITIES));
}

/* Tells the visitor why the next pages and the slip of a confidential service have a neutral
 * title. */
static void add_disguise(const struct describer *by, struct description *out, struct text neutral)
{
    if (by->read_on == READ_ON_KIOSK) {
        description_add(by, out,
                        (struct description_line){
                            SAYS_STATE, .icon = "lock",
                            .label = say(by, MSG_REVIEW_STEP_DISGUISED, describe_text(by, neutral)),
                            .mood = MOOD_INFO});
    }
}

static void add_desk(const struct describer *by, struct description *out)
{
    const struct desk_phone phone = by->read_on != READ_ON_PAPER
                                        ? describe_find_phone(by)
                                        : (struct desk_phone){.number = by->station->phone};
    if (phone.number[0] != '\0') {
        description_add(by, out,
                        (struct description_line){
                            SAYS_STATE, .icon = "phone",
                            .label = say(by, MSG_ITEM_ASK_DESK, phone.number),
                            .value = phone.is_unanswered ? say(by, MSG_CALL_EMPTY) : nullptr,
                            .mood = MOOD_INFO});
    }
}

/* ---- one need with several ways, such as at the station or at home ---- */

static bool is_of_way(const struct service_way *way, const struct session_info *info)
{
    for (size_t i = 0; i < way->series_len; i++) {
        if (str_equal(way->series[i], info->series->id)) {
            return info->mark != SESSION_WITHDRAWN && info->mark != SESSION_CLOSED;
        }
    }
    return false;
}

static void add_dates_of_way(const struct describer *by, struct description *out,
                             const struct service_way *way, const struct agenda *dates)
{
    for (size_t i = 0, n = 0; i < dates->n && n < DATES_OF_WAY; i++) {
        const struct session_info *info = &dates->items[i];
        if (is_of_way(way, info)) {
            description_add(by, out,
                            (struct description_line){
                                SAYS_ENTRY, .id = arena_printf(by->arena, "session.%s", info->id),
                                .label = text_moment(by->arena, by->lang, info->starts_at, by->now),
                                .value = describe_places(by, info),
                                .to = {LEADS_TO_SESSION, .id = info->id}});
            n++;
        }
    }
}

/* Adds the entry for one variant (way) of a service. It gives the ordinary time limit without a
 * date, which visitors would read as the last day to apply. */
static void add_service_of_way(const struct describer *by, const struct offer_news *news,
                               struct description *out, const struct service_way *way)
{
    const struct service *service = catalogue_find_service(by->catalogue, way->service);
    if (service == nullptr || !services_is_offered(by->catalogue, service, by->station->id)) {
        return;
    }
    const struct request_kind *form = services_find_form(by->catalogue, service, by->station->id);
    const struct urgency *usual =
        form != nullptr ? &form->urgencies[form->urgencies_len - 1] : nullptr;
    const char *promise = promise_words_say(by->station, usual, by->now, by->lang, by->arena);
    struct description_line entry = describe_offer_entry(by, news, CONTENT_SERVICE, service->id);
    if (promise[0] != '\0' && !promise_words_ask_to_ring(usual)) {
        entry.label = promise;
    } else if (entry.value != nullptr) {
        entry.label = entry.value;
    }
    entry.icon = nullptr;
    entry.value =
        describe_text(by, services_read_facts(by->catalogue, service, by->station->id).whom);
    description_add(by, out, entry);
}

static void add_way(const struct describer *by, const struct offer_news *news,
                    struct description *out, const struct service_way *way,
                    const struct agenda *dates)
{
    description_add(by, out,
                    (struct description_line){SAYS_HEADING, .label = describe_text(by, way->name)});
    size_t before = out->n;
    if (way->series_len == 0) {
        add_service_of_way(by, news, out, way);
    } else if (tells_dates(by)) {
        add_dates_of_way(by, out, way, dates);
    } else {
        add_desk(by, out);
    }
    if (out->n == before) {
        description_add(by, out,
                        (struct description_line){SAYS_NOTHING_LISTED,
                                                  .label = say(by, MSG_NEED_NO_DATES),
                                                  .mood = MOOD_INFO});
    }
}

/* ---- a service ---- */

static struct description_action make_action(const struct describer *by,
                                             const struct service *service, bool is_confidential)
{
    struct description_action action = {.id = "item.go", .is_main = true};
    const struct request_kind *form = services_find_form(by->catalogue, service, by->station->id);
    if (form != nullptr) {
        action.label = is_confidential ? say(by, MSG_ITEM_APPLY_BRIEF)
                                       : say(by, MSG_ITEM_APPLY, describe_text(by, service->name));
        action.icon = "pen";
        action.to = (struct destination){LEADS_TO_FORM, .id = form->id, .service = service};
    } else if (service->action == SERVICE_ACTION_PAGE) {
        action.label = say(by, MSG_SESSION_LOOK);
        action.icon = "doc";
        action.to = (struct destination){LEADS_TO_OBJECT, CONTENT_PAGE, .id = service->action_ref};
    } else if (service->action == SERVICE_ACTION_SERIES) {
        action.label = say(by, MSG_ITEM_BOOK);
        action.icon = "calendar";
        action.to =
            (struct destination){LEADS_TO_OBJECT, CONTENT_SERIES, .id = service->action_ref};
    } else {
        action.label = say(by, MSG_ITEM_BOOK);
        action.icon = "room";
        action.to.kind = LEADS_ON;
    }
    return action;
}

struct description describe_service(const struct describer *by, const struct offer_news *news,
                                    const struct service *service, const struct agenda *dates)
{
    const char *station = by->station->id;
    struct description out = {
        .title = describe_text(by, service->name),
        .line = describe_text(by, services_read_line(by->catalogue, service, station)),
        .icon = service->icon};
    struct facts facts = services_read_facts(by->catalogue, service, station);
    if (service->action == SERVICE_ACTION_REQUEST) {
        facts = services_word_facts(by->station, facts, by->now, by->arena);
    }
    for (size_t i = 0; i < service->ways_len; i++) {
        add_way(by, news, &out, &service->ways[i], dates);
    }
    description_add_facts(by, &out, &facts, FACT_ON_PAGE);
    if (service->ways_len > 0) {
        return out;
    }
    if (service->action == SERVICE_ACTION_NONE) {
        add_desk(by, &out);
        return out;
    }
    const struct text *neutral = disguise_find_for_service(by->catalogue, service, station);
    if (neutral != nullptr) {
        add_disguise(by, &out, *neutral);
    }
    if (service->action == SERVICE_ACTION_SERIES && tells_dates(by)) {
        describe_dates(by, say(by, MSG_ITEM_NEXT_TIMES), dates, &out);
    }
    description_add_action(&out, make_action(by, service, neutral != nullptr));
    return out;
}

/* ---- a form ---- */

/* Adds the form's time limits, one for each urgency. If there is only one urgency, its name is left
 * out. */
static void add_promises(const struct describer *by, const struct offer_news *news,
                         struct description *out, const struct request_kind *form)
{
    const char *heading = say(by, MSG_REQUESTS_PROMISE);
    bool is_single = form->urgencies_len == 1, needs_heading = !is_single;
    for (size_t i = 0; i < form->urgencies_len; i++) {
        const struct urgency *urgency = &form->urgencies[i];
        const char *promise = promise_words_say(by->station, urgency, by->now, by->lang, by->arena);
        if (promise[0] == '\0' || !time_limit_holds(by, news, urgency)) {
            continue;
        }
        if (needs_heading) {
            description_add(by, out, (struct description_line){SAYS_HEADING, .label = heading});
            needs_heading = false;
        }
        description_add(by, out,
                        (struct description_line){
                            SAYS_FACT, .icon = "clock",
                            .label = is_single ? heading : describe_text(by, urgency->name),
                            .value = promise});
    }
}

void describe_form_facts(const struct describer *by, const struct request_kind *form,
                         struct description *out)
{
    const struct facts facts = services_word_facts(by->station, form->facts, by->now, by->arena);
    description_add_facts(by, out, &facts, FACT_ON_PAGE);
}

struct description describe_form_page(const struct describer *by, const struct offer_news *news,
                                      const struct request_kind *form)
{
    /* The form's subtitle often names a time limit, so a warning replaces it if that limit cannot
     * be promised now. */
    bool warns = by->read_on != READ_ON_PAPER && !time_limit_holds_for_form(by, news, form);
    struct description out = {.title = describe_text(by, form->name),
                              .line = warns ? time_limit_say_warning(by)
                                            : promise_words_fit(by->station,
                                                                describe_text(by, form->line),
                                                                by->now, by->arena),
                              .icon = form->icon};
    const char *hours =
        time_limit_say_call_hours(by, form, &form->urgencies[form->urgencies_len - 1]);
    describe_form_facts(by, form, &out);
    if (hours != nullptr && text_is_empty(form->facts.when)) {
        description_add(by, &out,
                        (struct description_line){SAYS_FACT, .icon = "phone",
                                                  .label = say(by, MSG_REVIEW_CALL_WHEN),
                                                  .value = say(by, MSG_REVIEW_CALL_HOURS, hours)});
    }
    add_promises(by, news, &out, form);
    if (form->is_confidential) {
        add_disguise(by, &out, form->shown);
    }
    description_add_action(&out, (struct description_action){"item.go",
                                                             say(by, MSG_REQUESTS_START),
                                                             "pen",
                                                             {LEADS_TO_FORM, .id = form->id},
                                                             .is_main = true});
    return out;
}
