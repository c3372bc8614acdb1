#include "service/describe/hall.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/look.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/shown_posters.h"
#include "core/i18n/msg/hall.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/television.h"
#include "core/i18n/say.h"
#include "features/sensors/evacuation.h"
#include "service/describe/notice.h"
#include "service/describe/scene.h"
#include "service/describe/session.h"

/* ---- what the public television must not reveal ---- */

/* Returns whether the event with this id is confidential. The id may be NULL or "". */
static bool is_discreet_event(const struct describer *by, const char *id)
{
    const struct series *event =
        id != nullptr ? catalogue_find_bookable(by->catalogue, id) : nullptr;
    return event != nullptr && series_is_discreet(by->catalogue, event);
}

/* Returns whether a notice concerns a confidential session. A closure never counts, because its
 * text names no session although it cancels them all. */
static bool is_discreet_notice(const struct describer *by, const struct notice *notice)
{
    for (size_t i = 0; notice->closure == nullptr && i < notice->sessions_len; i++) {
        struct session_plan plan;
        if (catalogue_find_session(by->catalogue, notice->sessions[i], &plan) &&
            series_is_discreet(by->catalogue, plan.series)) {
            return true;
        }
    }
    return is_discreet_event(by, notice->series);
}

/* Returns the queue with this id, or NULL if the television leaves it out: it is unknown, belongs
 * to another station, or runs during a confidential event. */
static const struct queue *find_queue(const struct describer *by, const char *id)
{
    const struct queue *queue = catalogue_find_queue(by->catalogue, id);
    return queue != nullptr && describer_is_at(by, queue->station) &&
                   !is_discreet_event(by, queue->during)
               ? queue
               : nullptr;
}

/* ---- events, notices and posters ---- */

static struct description list_events(const struct describer *by, struct store *store)
{
    const struct agenda_source source = {
        .catalogue = by->catalogue, .station = by->station->id, .store = store, .now = by->now};
    const struct agenda_range range = {
        .of = AGENDA_ACTIVITIES, .from = day_of_instant(by->now), .days = 1};
    const struct agenda today = agenda_load(&source, &range, by->arena);
    struct description list = {.title = say(by, MSG_TELEVISION_EVENTS)};
    for (const struct session_info *one = today.items; one < today.items + today.n; one++) {
        if (one->ends_at > by->now && !series_is_discreet(by->catalogue, one->series)) {
            description_add(by, &list, describe_session_entry(by, one, LISTED_IN_BRIEF));
        }
    }
    return list;
}

static struct description list_notices(const struct describer *by)
{
    struct description list = {.title = ""};
    for (size_t i = 0;; i++) {
        const struct notice *notice =
            notices_find_shown(by->catalogue, by->station->id, day_of_instant(by->now), i);
        if (notice == nullptr) {
            return list;
        }
        if (!is_discreet_notice(by, notice)) {
            description_add(by, &list, describe_notice_state(by, notice));
        }
    }
}

static struct description list_posters(const struct describer *by)
{
    struct description list = {.title = ""};
    for (size_t i = 0; i < by->catalogue->notices_len; i++) {
        const struct notice *notice = &by->catalogue->notices[i];
        const struct photo *photo =
            shown_posters_find_photo(by->catalogue, notice, by->station->id, by->now);
        if (photo != nullptr && !is_discreet_notice(by, notice)) {
            description_add(by, &list,
                            (struct description_line){.role = SAYS_PICTURE,
                                                      .value = describe_poster(by, notice).title,
                                                      .photo = photo});
        }
    }
    return list;
}

/* ---- the number that is called ---- */

/* Finds the queue number that was called most recently in any queue that is still in use, so that
 * the television shows the queue's progress between two calls. */
static struct queue_number find_earlier_call(const struct describer *by, struct store *store)
{
    struct queue_number latest = {};
    for (size_t i = 0; i < by->catalogue->queues_len; i++) {
        const struct queue *queue = find_queue(by, by->catalogue->queues[i].id);
        if (queue == nullptr) {
            continue;
        }
        struct queue_state state;
        queue_read(store, queue->id, by->now, &state);
        if (state.called[0].called_at > latest.called_at &&
            (state.waiting > 0 || catalogue_queue_is_open(by->catalogue, queue, by->now))) {
            latest = state.called[0];
        }
    }
    return latest;
}

static struct hall_call describe_call(const struct describer *by, struct store *store,
                                      const struct queue_number *number, bool is_fresh)
{
    const struct queue *queue = find_queue(by, number->queue);
    const char *name = describe_text(by, queue->name);
    struct hall_call call = {.title =
                                 say(by, is_fresh ? MSG_TELEVISION_CALLING : MSG_TELEVISION_CALLED),
                             .number = queue_name_number(number, queue->letter, by->arena),
                             .where = is_fresh ? say(by, MSG_TELEVISION_GO_TO, name) : name,
                             .is_fresh = is_fresh};
    struct queue_number next[HALL_NEXT_NUMBERS];
    queue_list_waiting(store, queue->id, by->now, next, HALL_NEXT_NUMBERS);
    for (size_t i = 0; i < HALL_NEXT_NUMBERS && next[i].number > 0; i++) {
        call.next[call.next_n++] = queue_name_number(&next[i], queue->letter, by->arena);
    }
    return call;
}

static struct hall_call find_call(const struct describer *by, struct store *store)
{
    struct hall_call call = {};
    struct queue_number fresh[QUEUE_CALLS_MAX];
    queue_just_called(store, by->station->id, by->now, fresh);
    for (size_t i = 0; i < QUEUE_CALLS_MAX && fresh[i].number > 0; i++) {
        const struct queue *queue = find_queue(by, fresh[i].queue);
        if (queue != nullptr && call.number == nullptr) {
            call = describe_call(by, store, &fresh[i], true);
        } else if (queue != nullptr) {
            call.others[call.others_n++] =
                say(by, MSG_QUEUE_COME, queue_name_number(&fresh[i], queue->letter, by->arena),
                    describe_text(by, queue->name));
        }
    }
    if (call.number != nullptr) {
        return call;
    }
    const struct queue_number earlier = find_earlier_call(by, store);
    return earlier.number > 0 ? describe_call(by, store, &earlier, false) : call;
}

/* ---- the whole ---- */

static const char *say_date(const struct describer *by)
{
    const char *day = text_day(by->arena, by->lang, by->now);
    const char *lunar = describe_lunar_date(by);
    return lunar != nullptr ? arena_printf(by->arena, "%s %s", day, lunar) : day;
}

struct described_hall describe_hall(const struct describer *by, struct store *store)
{
    const char *station = by->station->id;
    struct described_hall hall = {.station = describe_text(by, by->station->name),
                                  .date = say_date(by),
                                  .clock = text_clock(by->arena, by->now),
                                  .logo = look_find_logo(by->catalogue, station)};
    const struct alarm *alarm = evacuation_find(
        by->catalogue, alarm_list_current(store, station, by->now, by->arena), station, by->now);
    if (alarm != nullptr) {
        hall.evacuation =
            (struct description_line){.role = SAYS_STATE,
                                      .icon = "alert",
                                      .label = say(by, MSG_DANGER_LEAVE),
                                      .value = evacuation_say_how(alarm, by->lang, by->arena),
                                      .mood = MOOD_BAD};
        return hall;
    }
    hall.events = list_events(by, store);
    hall.notices = list_notices(by);
    hall.posters = list_posters(by);
    hall.call = find_call(by, store);
    return hall;
}
