/* Extracts a booking's status, times and seats from the text of its page, slip or SMS, as its
 * holder would read them. */
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/tickets.h"
#include "features/notifications/notification.h"
#include "support/check.h"
#include "system/moves/told.h"

constexpr int NEAR_BYTES = 60;
constexpr int DELIVERIES_MAX = 16;

static const char *strip_markup(struct told *told, const char *html)
{
    char *words = arena_alloc(&told->walk.phone.arena, strlen(html) + 1), *to = words;
    for (const char *at = html; *at != '\0'; at++) {
        if (*at == '<') {
            at += strcspn(at, ">");
        } else {
            *to++ = *at;
        }
    }
    *to = '\0';
    return words;
}

/* Returns the first clock time (H:MM) within NEAR_BYTES of the text position `at`, as an instant on
 * the session's day, or 0 if there is none. */
static instant read_clock(const struct told *told, const char *at)
{
    const char *colon = at != nullptr ? strchr(at, ':') : nullptr, *hour = colon;
    if (colon == nullptr || colon - at > NEAR_BYTES) {
        return 0;
    }
    while (hour > at && hour[-1] >= '0' && hour[-1] <= '9') {
        hour--;
    }
    long minutes = strtol(hour, nullptr, 10) * 60 + strtol(colon + 1, nullptr, 10);
    return hour == colon
               ? 0
               : instant_of_day(day_of_instant(told->starts_at), (int32_t)minutes * MINUTE_S);
}

/* Returns where the translated `message` occurs in `words`, or NULL. Only its text before the first
 * placeholder is searched for. */
static const char *find_message(struct told *told, const char *words, enum msg message)
{
    const char *text = text_get(LANG_ZH, message);
    return strstr(words, FORMAT("%.*s", (int)strcspn(text, "{"), text));
}

struct terms told_read_words(struct told *told, const char *words)
{
    const char *seats = find_message(told, words, MSG_PAGE_SEATS);
    struct terms terms = {
        .comes_at = read_clock(told, find_message(told, words, MSG_BOOKED_TURN)),
        .limit_at = read_clock(told, find_message(told, words, MSG_BOOKED_CHECK_IN_BY)),
        .seats = seats != nullptr
                     ? (int32_t)strtol(seats + strcspn(seats, "123456789"), nullptr, 10)
                     : 0};
    terms.is_own_time = terms.comes_at != 0;
    const enum msg others[] = {MSG_TICKET_STEP_COME, MSG_RESULT_STARTS, MSG_FIELD_WHEN};
    for (size_t i = 0; terms.comes_at == 0 && i < sizeof others / sizeof others[0]; i++) {
        terms.comes_at = read_clock(told, find_message(told, words, others[i]));
    }
    return terms;
}

static instant find_earlier(instant one, instant other)
{
    return one == 0 || (other != 0 && other < one) ? other : one;
}

void told_show(struct told *told, int slip, const struct terms *terms)
{
    struct holder *holder = &told->holders[slip];
    if (!terms->is_own_time) {
        holder->early_time = find_earlier(holder->early_time, terms->comes_at);
        holder->early_limit = find_earlier(holder->early_limit, terms->limit_at);
    }
}

static struct terms read_page(struct told *told, int slip)
{
    const char *html = walk_read(&told->walk, ON_PHONE, slip);
    const char *heading = walk_find_text(&told->walk, html, "<h1");
    struct terms terms = told_read_words(told, strip_markup(told, strstr(html, "<h1")));
    while (terms.status < BOOKING_STATUS_UNKNOWN &&
           !str_equal(booking_say(LANG_ZH, terms.status), heading)) {
        terms.status++;
    }
    terms.offers_cancel = strstr(html, "value=\"cancel\"") != nullptr;
    return terms;
}

/* Reads a text message as its holder does. The last digit of her phone number is the index of her
 * slip. */
static void read_text(struct told *told, const struct messaging_message *message)
{
    int slip = message->phone[strlen(message->phone) - 1] - '0';
    for (size_t i = 0; slip < told->walk.slips && i < message->variables_len; i++) {
        const struct terms *page = &told->holders[slip].page;
        struct terms terms = {.comes_at = read_clock(told, message->variables[i].value)};
        if (str_equal(message->variables[i].name, "time") && booking_is_open(page->status)) {
            terms.is_own_time = page->is_own_time && terms.comes_at == page->comes_at;
            told_show(told, slip, &terms);
        }
    }
}

static void deliver_texts(struct told *told)
{
    struct walk *walk = &told->walk;
    struct delivery out[DELIVERIES_MAX];
    size_t n = notification_claim(walk->hub, &walk->home.world.hub.keys, &walk->phone.arena, NOW,
                                  out, DELIVERIES_MAX);
    for (size_t i = 0; i < n; i++) {
        read_text(told, &out[i].message);
        notification_settle(walk->hub, out[i].row,
                            &(struct messaging_result){.outcome = MESSAGING_SENT}, NOW);
    }
}

void told_read_all(struct told *told)
{
    for (int slip = 0; slip < told->walk.slips; slip++) {
        struct holder *holder = &told->holders[slip];
        holder->page_before = holder->page;
        holder->is_unsent &= told->is_offline;
        if (holder->is_unsent) {
            continue;
        }
        if (world_state(told->walk.hub, told->walk.tickets[slip])[0] == '\0') {
            holder->page = (struct terms){.status = BOOKING_STATUS_REFUSED};
            continue;
        }
        holder->page = read_page(told, slip);
        holder->is_outdated =
            told->is_offline &&
            (holder->is_outdated || holder->page.comes_at != holder->page_before.comes_at);
        if (booking_is_open(holder->page.status)) {
            told_show(told, slip, &holder->page);
        }
    }
    if (told->has_texts) {
        deliver_texts(told);
    }
}
