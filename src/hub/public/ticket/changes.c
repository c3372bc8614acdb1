/* Changes a booking's time (改时间) or number of people (改人数) from a phone. Each button changes
 * one thing, and leaves the rest of the booking as it is when the form arrives. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "hub/public/ticket/parts.h"
#include "service/staff_api/held.h"

/* A button sends only one value, so this character joins two: a time slot on another date is
 * SESSION@TURN_AT, and a time slot for more people is SEATS@TURN_AT. TURN_AT is the slot's
 * start. */
constexpr int TURN_MARK = '@';

static const char *get_posted(const struct ticket_work *work, const char *name)
{
    return public_posted_text(&work->visit.form, name, work->visit.html.arena);
}

bool ticket_take_change(struct ticket_work *work, struct intent *intent)
{
    const struct ticket_view *view = &work->ticket.view;
    const char *session = get_posted(work, "session"), *seats = get_posted(work, "seats");
    const char *turn = get_posted(work, "turn");
    int64_t count = view->seats;
    int said = (session[0] != '\0') + (seats[0] != '\0') + (turn[0] != '\0');
    const char **value = session[0] != '\0' ? &session : &seats;
    const char *mark = strchr(*value, TURN_MARK);
    if (mark != nullptr) {
        turn = mark + 1;
        *value = arena_strndup(work->visit.html.arena, *value, (size_t)(mark - *value));
    }
    if (work->reading.series == nullptr || work->reading.series->is_room || said != 1 ||
        (seats[0] != '\0' && !str_to_int(seats, 1, INT16_MAX, &count)) ||
        (turn[0] != '\0' && !str_to_int(turn, 1, INT64_MAX, &work->wanted.turn_at)) ||
        !str_copy(work->wanted.session, sizeof work->wanted.session,
                  session[0] != '\0' ? session : view->session)) {
        return false;
    }
    str_copy(intent->move.session, sizeof intent->move.session, work->wanted.session);
    intent->move.seats = work->wanted.seats = (int32_t)count;
    intent->move.turn_at = work->wanted.turn_at;
    return true;
}

bool ticket_is_as_changed(const struct ticket_work *work)
{
    const struct ticket_view *view = &work->ticket.view;
    return str_equal(view->session, work->wanted.session) && view->seats == work->wanted.seats &&
           (work->wanted.turn_at == 0 || view->turn_at == work->wanted.turn_at) &&
           public_ticket_is_open(&work->ticket, work->visit.html.now);
}

static struct markup make_button(struct html *html, const char *label, const char *name,
                                 const char *value, const char *about)
{
    return markup_button(
        html,
        (struct web_button){label, .classes = "little", .name = name, .value = value,
                            .after = html_some(html, "<span class=\"unseen\"> %s</span>", about)});
}

static struct markup make_tag(struct html *html, enum msg words)
{
    return html_format(html, "<small>%s</small>", html_say(html, words));
}

static void put_turns(struct html *html, const struct held_choices *choices)
{
    html_write(html, "<p><b>%s</b></p><div class=\"times\">",
               html_say(html, choices->turns_n > 0 ? MSG_TURN_CHANGE : MSG_TURN_NONE));
    for (size_t i = 0; i < choices->turns_n; i++) {
        html_write(html, "%s",
                   make_button(html, text_clock(html->arena, choices->turns[i]), "turn",
                               text_number(html->arena, choices->turns[i]), nullptr));
    }
    html_write(html, "</div>");
}

/* Returns a button for each time slot, which sends `name`=`value`@TURN_AT. */
static struct markup make_times(struct html *html, const char *name, const char *value,
                                const instant *turns, size_t n, const char *about)
{
    size_t mark = html_mark(html);
    html_write(
        html,
        "<details><summary class=\"btn little\">%s<span class=\"unseen\"> %s</span></summary><div class=\"times\">",
        html_say(html, MSG_TURN_CHOOSE), about);
    for (size_t i = 0; i < n; i++) {
        const char *both =
            arena_printf(html->arena, "%s%c%lld", value, TURN_MARK, (long long)turns[i]);
        html_write(html, "%s",
                   make_button(html, text_clock(html->arena, turns[i]), name, both, about));
    }
    html_write(html, "</div></details>");
    return html_cut(html, mark);
}

/* Returns the buttons that choose this date, or a tag that says why it cannot be chosen. */
static struct markup make_date_choice(struct html *html, const struct held_date *date,
                                      const char *day)
{
    const struct session_info *info = date->info;
    if (date->turns_n > 0) {
        return make_times(html, "session", info->id, date->turns, date->turns_n, day);
    }
    if (date->is_free) {
        return make_button(html, html_say(html, MSG_REBOOK_TO_DATE), "session", info->id, day);
    }
    return make_tag(html,
                    info->mark == SESSION_WITHDRAWN ? MSG_SESSION_WITHDRAWN : MSG_REBOOK_NO_ROOM);
}

static void put_dates(struct ticket_work *work, const struct held_choices *choices)
{
    struct html *html = &work->visit.html;
    html_write(
        html, "<p><b>%s</b></p><ul class=\"rows\">",
        html_say(html, choices->turns != nullptr ? MSG_TURN_OTHER_DAYS : MSG_REBOOK_WHICH_DATE));
    for (const struct held_date *date = choices->dates; date < choices->dates + choices->dates_n;
         date++) {
        const struct session_info *info = date->info;
        const char *day = text_day(html->arena, html->lang, info->starts_at);
        bool is_other = !str_equal(info->series->id, work->ticket.view.programme);
        html_write(
            html, "<li><span class=\"grow\">%s<small>%s%s</small></span>%s</li>", day,
            text_span(html->arena, info->starts_at, info->ends_at),
            html_some(html, " · %s", is_other ? text_in(info->series->shown, html->lang) : nullptr),
            make_date_choice(html, date, day));
    }
    html_write(html, "</ul>");
}

/* Returns the buttons that choose this number of people, or a tag that says why it is refused. */
static struct markup make_party_choice(struct html *html, const struct held_party *party,
                                       const char *number, const char *people)
{
    if (party->turns_n > 0) {
        return make_times(html, "seats", number, party->turns, party->turns_n, people);
    }
    if (party->reason != REASON_NONE) {
        return make_tag(html, held_say_refusal(party->reason));
    }
    return make_button(html, html_say(html, MSG_REBOOK_TO_PARTY, number), "seats", number, nullptr);
}

static void put_parties(struct ticket_work *work, const struct held_choices *choices)
{
    struct html *html = &work->visit.html;
    html_write(html, "<ul class=\"rows\">");
    for (int32_t seats = 1; seats <= choices->parties_n; seats++) {
        const char *number = text_number(html->arena, seats);
        const struct held_party *party = &choices->parties[seats - 1];
        const char *people = html_say(html, MSG_SESSION_PARTY_COUNT, number);
        html_write(html, "<li><span class=\"grow\">%s%s</span>%s</li>", people,
                   party->turns_n > 0 ? make_tag(html, MSG_OWN_TIME_TOO_SHORT) : MARKUP(""),
                   seats == work->ticket.view.seats
                       ? make_tag(html, MSG_REBOOK_AS_NOW)
                       : make_party_choice(html, party, number, people));
    }
    html_write(html, "</ul>");
}

void ticket_put_changes(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    const struct held_choices choices = held_list_choices(html->store, &work->reading);
    const char *only = work->ticket.dates_n > 1 ? html_say(html, MSG_DATES_ONLY_THIS) : nullptr;
    bool was_refused = work->error != nullptr && work->kind == OP_REBOOK;
    bool was_party = was_refused && get_posted(work, "seats")[0] != '\0';
    if (choices.offers_time) {
        ticket_begin_ask(html, "change_time", "calendar", MSG_REBOOK_DATE,
                         work->has_lost_turn || (was_refused && !was_party));
        ticket_begin_form(work, op_kind_word(OP_REBOOK), "card stack change", false);
        if (choices.turns != nullptr) {
            put_turns(html, &choices);
        }
        if (choices.dates_n > 0) {
            put_dates(work, &choices);
        }
        html_write(html, "<p class=\"small\">%s</p>%s</form></details>\n",
                   html_say(html, MSG_REBOOK_GIVES),
                   html_some(html, "<p class=\"small\">%s</p>", only));
    }
    if (choices.parties_n > 0) {
        ticket_begin_ask(html, "change_party", "users", MSG_REBOOK_PARTY, was_party);
        ticket_begin_form(work, op_kind_word(OP_REBOOK), "card stack change", false);
        put_parties(work, &choices);
        html_write(html, "%s</form></details>\n",
                   html_some(html, "<p class=\"small\">%s</p>", only));
    }
}
