#include "hub/web/residents/participants_chat.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/discreet.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/timetable.h"
#include "core/parse/sign.h"
#include "hub/web/counter.h"
#include "hub/web/shell/chat_text.h"
#include "service/staff_api/session_offers.h"

static bool is_offered(const struct html *html, const struct participants *list)
{
    const struct session_plan *plan = &list->session.plan;
    return list->n > 0 && !plan->series->is_room && !plan->is_withdrawn &&
           plan->ends_at > html->now &&
           !series_is_discreet(store_catalogue(html->store), plan->series);
}

struct markup participants_chat_format_link(struct html *html, const struct participants *list)
{
    if (!is_offered(html, list)) {
        return MARKUP("");
    }
    const char *href = html_address(
        html->arena, COUNTER_ROOT "/participants/%s?" PARTICIPANTS_CHAT "=1", list->session.id);
    return markup_button(html, (struct web_button){.label = html_say(html, MSG_CHAT_TEXT_COPY_LIST),
                                                   .classes = "little on-screen",
                                                   .href = href});
}

/* People type phone numbers and doors into their names. */
static const char *drop_digits(struct arena *arena, const char *name)
{
    char *kept = arena_strdup(arena, name), *end = kept;
    for (size_t len = 0; *name != '\0'; name += len) {
        uint32_t point = sign_meant(utf8_next(name, strlen(name), &len));
        if (point < '0' || point > '9') {
            end = (char *)memcpy(end, name, len) + len;
        }
    }
    while (end > kept && strchr(" -", end[-1]) != nullptr) {
        end--;
    }
    *end = '\0';
    return kept;
}

/* Of a child's name, the group gets only the first character. */
static const char *say_name(const struct html *html, const struct participant *one)
{
    const char *name = drop_digits(html->arena, one->name);
    size_t len = 0;
    if (name[0] != '\0') {
        return name;
    }
    if (one->children[0] == '\0') {
        return html_say(html, MSG_PARTICIPANTS_NO_NAME);
    }
    (void)utf8_next(one->children, strlen(one->children), &len);
    return html_say(html, MSG_CHAT_TEXT_PARENT, arena_strndup(html->arena, one->children, len));
}

static const char *say_row(const struct html *html, const struct participant *one, size_t nth)
{
    const char *row = arena_printf(html->arena, "%zu. %s %s", nth, say_name(html, one),
                                   html_say(html, MSG_SESSION_PARTY_COUNT, one->people));
    return booking_has_place(one->status)
               ? row
               : arena_printf(html->arena, "%s · %s", row,
                              booking_say_to_staff(html->lang, one->status));
}

/* Returns NULL if the session takes no bookings now. */
static const char *say_places(const struct html *html, const struct listed_session *session)
{
    struct session_offer *offers = nullptr;
    size_t n =
        session_offers_list(html->store, session->plan.series, html->now, html->arena, &offers);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(offers[i].id, session->id)) {
            return chat_text_say_places(html, &offers[i]);
        }
    }
    return nullptr;
}

void participants_chat_put(struct html *html, const struct participants *list)
{
    const struct session_plan *plan = &list->session.plan;
    if (!is_offered(html, list)) {
        return;
    }
    const char *text =
        chat_text_begin(html, plan->series->station, text_in(plan->series->name, html->lang));
    text = chat_text_add(html, text,
                         arena_printf(html->arena, "%s %s",
                                      text_day(html->arena, html->lang, plan->starts_at),
                                      text_span(html->arena, plan->starts_at, plan->ends_at)));
    text = chat_text_add(html, text, text_in(plan->where, html->lang));
    for (size_t i = 0; i < list->n; i++) {
        text = chat_text_add(html, text, say_row(html, &list->all[i], i + 1));
    }
    text = chat_text_add(html, text, say_places(html, &list->session));
    chat_text_put(html, (struct chat_text){.title = MSG_CHAT_TEXT_FOR_GROUP,
                                           .id = "chat-list",
                                           .text = text,
                                           .hint = html_say(html, MSG_CHAT_TEXT_LIST_HINT),
                                           .is_live = true});
}
