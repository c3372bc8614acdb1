#include "service/describe/session.h"

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/event_picture.h"
#include "core/i18n/msg/events.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/say.h"
#include "service/describe/notice.h"

constexpr int FEW_LEFT = 3;
constexpr int SOON_MINUTES = 90;

static bool can_book(const struct describer *by, const struct session_info *info)
{
    return session_is_bookable(info) &&
           (by->read_on != READ_ON_PHONE || info->series->bookable.is_by_phone);
}

/* ---- places ---- */

/* Says when booking opens. If that is at midnight, as it usually is, the day alone is clearer. */
static const char *say_opening(const struct describer *by, instant at)
{
    return day_of_instant(at - 1) != day_of_instant(at)
               ? text_day_near(by->arena, by->lang, at, by->now)
               : text_moment(by->arena, by->lang, at, by->now);
}

static const char *say_left(const struct describer *by, const struct session_info *info)
{
    if (info->reserved > 0) {
        return say(by, MSG_PHONE_PLACES_LEFT, info->left);
    }
    return say(by, info->facts.is_drawn_on_hub ? MSG_SESSION_LEFT : MSG_SESSION_LEFT_HERE,
               info->left);
}

const char *describe_places(const struct describer *by, const struct session_info *info)
{
    if (info->user != nullptr) {
        return say(by, MSG_ROOMS_USED, describe_text(by, info->user->name));
    }
    switch (info->mark) {
    case SESSION_FREE_ENTRY:
        return say(by, MSG_SESSION_FREE_ENTRY);
    case SESSION_OPEN:
        return say_left(by, info);
    case SESSION_WAITING:
        return info->facts.waiting_parties > 0
                   ? say(by, MSG_SESSION_WAITING, info->facts.waiting_seats)
                   : say(by, MSG_SESSION_FULL_WAIT);
    case SESSION_NOTED:
        return say(by, MSG_SESSION_NOTED);
    case SESSION_FULL:
        return say(by, session_has_only_reserved(info) ? MSG_STATION_PAGE_ONLY_RESERVED
                                                       : MSG_SESSION_FULL);
    case SESSION_NOT_YET:
        return say(by, MSG_SESSION_NOT_OPEN, say_opening(by, info->facts.opens_at));
    case SESSION_CLOSED:
        return say(by, by->now >= info->starts_at ? MSG_SESSION_RUNNING : MSG_SESSION_CLOSED);
    case SESSION_OVER:
        return say(by, MSG_SESSION_OVER);
    case SESSION_WITHDRAWN:
        return say(by, MSG_SESSION_WITHDRAWN);
    }
    return "";
}

/* Returns the short tag about a session's free places. The offline tag is never longer than the
 * online one, because a row that grew would move what the visitor is about to tap. An offline kiosk
 * counts only the places reserved for it, so it never says "only N left". */
struct description_tag describe_places_briefly(const struct describer *by,
                                               const struct session_info *info)
{
    switch (info->mark) {
    case SESSION_FREE_ENTRY:
        return (struct description_tag){say(by, MSG_SESSION_FREE_SHORT), MOOD_PLAIN};
    case SESSION_OPEN:
        if (info->reserved > 0) {
            return (struct description_tag){say_left(by, info), MOOD_GOOD};
        }
        return info->facts.is_drawn_on_hub && info->left <= FEW_LEFT
                   ? (struct description_tag){say(by, MSG_SESSION_FEW, info->left), MOOD_WARNING}
                   : (struct description_tag){say(by, MSG_SESSION_LEFT, info->left), MOOD_GOOD};
    case SESSION_WAITING:
        return (struct description_tag){say(by, MSG_SESSION_FULL_WAIT), MOOD_WARNING};
    case SESSION_NOTED:
        return (struct description_tag){say(by, MSG_SESSION_NOTED_TAG), MOOD_PLAIN};
    case SESSION_WITHDRAWN:
        return (struct description_tag){say(by, MSG_SESSION_WITHDRAWN), MOOD_BAD};
    default:
        return (struct description_tag){describe_places(by, info), MOOD_PLAIN};
    }
}

static enum mood find_mood(const struct session_info *info)
{
    return info->mark == SESSION_OPEN || info->mark == SESSION_FREE_ENTRY ? MOOD_GOOD
                                                                          : MOOD_WARNING;
}

/* Returns the sentence with the position that a new booking would get on the waiting list. The
 * position counts parties, whereas places count people, so the wording says so if the two
 * differ. */
static const char *say_rank(const struct describer *by, const struct booking_facts *facts)
{
    bool has_parties = facts->waiting_seats > facts->waiting_parties;
    return say(by, has_parties ? MSG_SESSION_RANK_OF_PARTIES : MSG_SESSION_RANK,
               facts->waiting_parties + 1);
}

/* Makes the line about free places. It names no total, because an offline kiosk counts only the
 * places that are reserved for it. */
static struct description_line make_places(const struct describer *by,
                                           const struct session_info *info)
{
    struct description_line line = {SAYS_PLACES_LEFT, .label = describe_places(by, info),
                                    .mood = find_mood(info)};
    const struct notice *notice = catalogue_find_session_notice(by->catalogue, info->id);
    if (info->mark == SESSION_OPEN && info->reserved > 0) {
        line.label = say(by, MSG_PHONE_PLACES_RESERVED, info->left, info->reserved);
    } else if (info->mark == SESSION_OPEN && !info->facts.is_drawn_on_hub) {
        line.label = say(by, MSG_SESSION_SEATS_HERE, info->left);
        line.value = say(by, MSG_SESSION_SEATS_HERE_HINT);
    } else if (info->mark == SESSION_OPEN) {
        line.label = say(by, MSG_SESSION_SEATS, info->left);
    } else if (session_has_only_reserved(info)) {
        line.label = say(by, MSG_STATION_PAGE_ONLY_RESERVED_HINT);
    } else if (info->mark == SESSION_NOTED) {
        line.value = say(by, MSG_SESSION_NOTED_HINT);
    } else if (info->mark == SESSION_WAITING) {
        line.icon = "users";
        line.value = say_rank(by, &info->facts);
    } else if (notice != nullptr) {
        line.icon = "alert";
        line.value = describe_call_off(by, notice);
    }
    return line;
}

/* ---- the page ---- */

static const char *say_when(const struct describer *by, const struct session_info *info,
                            int32_t slots)
{
    instant ends_at =
        info->ends_at + (slots > 1 ? slots - 1 : 0) * (instant)info->series->bookable.slot_s;
    /* Only a kiosk uses words such as "tomorrow", because a phone's page may still be open on
     * another day. */
    const char *day = by->read_on == READ_ON_KIOSK
                          ? text_day_near(by->arena, by->lang, info->starts_at, by->now)
                          : text_day(by->arena, by->lang, info->starts_at);
    const char *when =
        arena_printf(by->arena, "%s %s", day, text_span(by->arena, info->starts_at, ends_at));
    int64_t minutes = (info->starts_at - by->now) / MINUTE_S;
    if (minutes <= 0 || minutes > SOON_MINUTES || by->read_on != READ_ON_KIOSK) {
        return when;
    }
    return text_join(by->arena, by->lang,
                     (const char *[]){when, say(by, MSG_SESSION_SOON, minutes)}, 2);
}

struct text describe_deadline(const struct describer *by, const struct bookable *rules,
                              instant starts_at)
{
    const struct text usual = rhythm_say_deadline(by->arena, rules, second_of_instant(starts_at));
    if (text_is_empty(usual)) {
        return usual;
    }
    instant at = session_closes_at(rules, starts_at);
    const char *words = say(by, MSG_EVENT_PICTURE_DEADLINE, text_day(by->arena, by->lang, at),
                            text_clock(by->arena, at));
    return (struct text){words, words};
}

/* Returns the booking deadline. It names the date unless the deadline is "on the day" or "the day
 * before", which are clear without one. */
static struct text say_deadline(const struct describer *by, const struct session_info *info)
{
    const struct bookable *rules = &info->series->bookable;
    day_number closes_on = day_of_instant(session_closes_at(rules, info->starts_at));
    return day_of_instant(info->starts_at) - closes_on > 1
               ? describe_deadline(by, rules, info->starts_at)
               : rhythm_say_deadline(by->arena, rules, second_of_instant(info->starts_at));
}

static void add_changes(const struct describer *by, const struct session_info *info,
                        struct description *session)
{
    if (info->mark == SESSION_WITHDRAWN || (info->was_at == 0 && !info->is_elsewhere)) {
        return;
    }
    const char *why = describe_text(by, catalogue_session_why(by->catalogue, info->id));
    if (info->was_at != 0) {
        const char *was = text_moment(by->arena, by->lang, info->was_at, by->now);
        description_add(by, session,
                        (struct description_line){SAYS_STATE, .icon = "alert",
                                                  .label = say(by, MSG_TICKET_MOVED, was),
                                                  .value = why, .mood = MOOD_WARNING});
    }
    if (info->is_elsewhere) {
        const char *label = say(by, MSG_SESSIONS_RELOCATED, describe_place(by, info->where));
        description_add(by, session,
                        (struct description_line){SAYS_STATE, .icon = "pin", .label = label,
                                                  .value = info->was_at == 0 ? why : nullptr,
                                                  .mood = MOOD_WARNING});
    }
}

static const char *say_button(const struct describer *by, const struct session_info *info,
                              int32_t seats)
{
    bool has_party = seats > 0 && !session_is_whole(info);
    if (!can_book(by, info)) {
        return say(by, MSG_SESSION_LOOK);
    }
    if (info->mark == SESSION_WAITING) {
        return has_party ? say(by, MSG_SESSION_WAIT_SEATS, seats) : say(by, MSG_SESSION_WAIT);
    }
    if (info->mark == SESSION_NOTED) {
        return has_party ? say(by, MSG_SESSION_NOTE_SEATS, seats) : say(by, MSG_SESSION_NOTE);
    }
    return has_party ? say(by, MSG_SESSION_BOOK_SEATS, seats) : say(by, MSG_SESSION_BOOK);
}

struct description describe_session(const struct describer *by, const struct session_info *info,
                                    struct session_choice choice)
{
    const struct series *series = info->series;
    struct description session = {
        .title = describe_text(by, choice.is_personal ? series->shown : series->name),
        .line = choice.is_personal ? nullptr : describe_text(by, series->line),
        .when = say_when(by, info, choice.slots)};
    if (!choice.is_personal) {
        session.cover = cover_find(by->catalogue, series);
    }
    struct facts facts = series->facts;
    facts.where = info->where;
    facts.deadline = say_deadline(by, info);
    /* Leave out the event's usual time if this session has moved, or if the description is
     * brief. */
    if (info->was_at != 0 || choice.is_brief) {
        facts.when = (struct text){};
    }
    add_changes(by, info, &session);
    description_add(by, &session, make_places(by, info));
    if (can_book(by, info)) {
        description_add_action(&session,
                               (struct description_action){"session.book",
                                                           say_button(by, info, choice.seats),
                                                           "check",
                                                           {.kind = LEADS_ON},
                                                           .is_main = true});
    } else if (session_is_bookable(info)) {
        description_add(by, &session,
                        (struct description_line){SAYS_STATE,
                                                  .label = say(by, MSG_STATION_PAGE_BOOK_THERE),
                                                  .mood = MOOD_INFO});
    }
    description_add_facts(by, &session, &facts, FACT_ON_PAGE);
    return session;
}

/* ---- in a list ---- */

/* Names the event's audience in the entry, but only if the event is for exactly one of these
 * groups, with or without residents in general. */
static void name_audience(const struct describer *by, const struct series *series,
                          struct description_line *entry)
{
    static const struct {
        enum visitor visitor;
        enum msg words;
    } audiences[] = {{VISITOR_ELDER, MSG_ACTIVITIES_FOR_ELDER},
                     {VISITOR_FAMILY, MSG_ACTIVITIES_FOR_FAMILY},
                     {VISITOR_RIDER, MSG_ACTIVITIES_FOR_RIDER}};
    uint32_t visitors = series->visitors & ~(1U << VISITOR_RESIDENT);
    for (size_t i = 0; i < sizeof audiences / sizeof audiences[0]; i++) {
        if (visitors == 1U << audiences[i].visitor) {
            entry->audience = say(by, audiences[i].words);
            entry->visitor = audiences[i].visitor;
        }
    }
}

struct description_line describe_session_entry(const struct describer *by,
                                               const struct session_info *info,
                                               enum session_listing listing)
{
    struct description_line entry = {
        SAYS_ENTRY,
        .id = arena_printf(by->arena, "session.%s", info->id),
        .lead = text_clock(by->arena, info->starts_at),
        .label = describe_text(by, info->series->name),
        .value = describe_text(by, info->where),
        .cover = cover_find(by->catalogue, info->series),
        .to = {LEADS_TO_SESSION, .id = arena_strdup(by->arena, info->id)}};
    if (listing == LISTED_IN_BRIEF) {
        entry.tag = describe_places_briefly(by, info);
        return entry;
    }
    entry.tag = (struct description_tag){describe_places(by, info), find_mood(info)};
    entry.tag.mood = info->mark == SESSION_WITHDRAWN ? MOOD_BAD : entry.tag.mood;
    entry.button = say_button(by, info, 0);
    entry.is_main = can_book(by, info) && info->mark == SESSION_OPEN;
    if (listing == LISTED_BY_DAY) {
        entry.sentence = arena_printf(by->arena, "%s, %s",
                                      text_moment(by->arena, by->lang, info->starts_at, by->now),
                                      entry.tag.label);
        name_audience(by, info->series, &entry);
        return entry;
    }
    const struct series *usual = catalogue_find_bookable(by->catalogue, info->series->id);
    bool is_elsewhere = info->mark != SESSION_WITHDRAWN && !text_is_empty(info->where) &&
                        (usual == nullptr || !str_equal(info->where.zh, usual->facts.where.zh));
    entry.lead = text_weekday(by->lang, info->starts_at);
    entry.label = arena_printf(by->arena, "%s %s", text_date(by->arena, by->lang, info->starts_at),
                               text_span(by->arena, info->starts_at, info->ends_at));
    entry.value = is_elsewhere ? say(by, MSG_SESSIONS_RELOCATED, entry.value) : nullptr;
    return entry;
}
