#include "hub/web/requests/rows.h"

#include "core/domain/agreed_visit.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/work_orders.h"
#include "hub/web/counter_private.h"
#include "hub/web/requests/merged_orders.h"
#include "service/search/crisis_form.h"

constexpr int NEAR_S = HOUR_S;
constexpr int HOURS_SAID_MAX = 48;
constexpr int RECENT_DAYS = 180;

struct request_reader request_rows_begin(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    return (struct request_reader){.store = turn->store,
                                   .member = &turn->member,
                                   .arena = turn->arena,
                                   .lang = turn->lang,
                                   .now = env->wall(env->ctx),
                                   .keys = turn->counter->keys,
                                   .place_keys = turn->counter->keys,
                                   .shown =
                                       arena_array(turn->arena, 1, sizeof(struct access_shown))};
}

void request_rows_record(struct turn *turn, const struct request_reader *reader, const char *path)
{
    const char *station = turn->member.station;
    if (reader->shown->n > 0) {
        access_describe_reading(turn->member.id, station[0] != '\0' ? station : "all", path,
                                reader->shown, &turn->job->access);
    }
}

/* ---- words ---- */

const char *request_row_say_urgency(enum lang lang, enum request_urgency urgency)
{
    switch (urgency) {
    case URGENCY_URGENT:
        return text_get(lang, MSG_REQUESTS_URGENT);
    case URGENCY_SOON:
        return text_get(lang, MSG_REQUESTS_SOON);
    default:
        return text_get(lang, MSG_REQUESTS_USUAL);
    }
}

static const char *say_duration(struct arena *arena, enum lang lang, instant seconds)
{
    if (seconds < HOUR_S) {
        int64_t minutes = seconds < MINUTE_S ? 1 : seconds / MINUTE_S;
        return text_fmt(arena, lang, MSG_REQUESTS_MINUTES, text_number(arena, minutes));
    }
    return seconds < HOURS_SAID_MAX * (instant)HOUR_S
               ? text_fmt(arena, lang, MSG_REQUESTS_HOURS, text_number(arena, seconds / HOUR_S))
               : text_fmt(arena, lang, MSG_REQUESTS_DAYS, text_number(arena, seconds / DAY_S));
}

static const char *say_has_come(enum lang lang, const struct request_summary *summary)
{
    return text_get(lang, summary->is_arrival ? MSG_RECOUNT_HAS_COME : MSG_RECOUNT_HAS_REPLIED);
}

const char *request_row_say_kept(struct arena *arena, enum lang lang,
                                 const struct request_summary *summary)
{
    if (summary->time.is_late) {
        return text_fmt(arena, lang, MSG_REQUESTS_WAS_LATE,
                        say_duration(arena, lang, summary->time.judged_at - summary->first_due_at));
    }
    if (summary->has_come && request_is_open(summary->status.state)) {
        return say_has_come(lang, summary);
    }
    return summary->time.is_on_time ? text_get(lang, MSG_REQUESTS_IN_TIME) : "";
}

const char *request_row_say_rating(struct arena *arena, enum lang lang,
                                   const struct request_summary *summary)
{
    const char *word = text_word(lang, "rating", text_number(arena, summary->rating));
    if (word == nullptr) {
        return "";
    }
    if (summary->needs_call_back) {
        return text_fmt(arena, lang, MSG_REQUESTS_RATING_TO_CALL, word);
    }
    if (summary->was_called_back) {
        return text_fmt(arena, lang, MSG_REQUESTS_RATING_CALLED, word);
    }
    return word;
}

static bool needs_year(const struct html *html, instant at)
{
    return date_of_day(day_of_instant(at)).year != date_of_day(day_of_instant(html->now)).year &&
           at < html->now - RECENT_DAYS * (instant)DAY_S;
}

const char *request_row_say_day(const struct html *html, instant at)
{
    return (needs_year(html, at) ? text_date_year : text_date)(html->arena, html->lang, at);
}

const char *request_row_say_time(const struct html *html, instant at)
{
    if (!needs_year(html, at)) {
        return text_moment(html->arena, html->lang, at, html->now);
    }
    return arena_printf(html->arena, "%s %s", text_date_year(html->arena, html->lang, at),
                        text_clock(html->arena, at));
}

/* ---- parts ---- */

struct markup request_row_format_visits(struct html *html, const struct request_summary *summary)
{
    struct arena *arena = html->arena;
    struct markup all = MARKUP("");
    bool is_held = agreed_visit_is_on_hold(&summary->status);
    for (const struct job_visit *visit = summary->visits; visit != nullptr; visit = visit->next) {
        const char *when =
            arena_printf(arena, "%s %s", text_day_near(arena, html->lang, visit->from, html->now),
                         text_span(arena, visit->from, visit->until));
        if (!summary->is_duplicate || !visit->is_neighbours) {
            all = html_format(
                html, "%s<span class=\"tag %s visit\">%s</span> ", all, is_held ? "red" : "blue",
                html_say(html, is_held ? MSG_PHONE_VISIT_HELD : MSG_PHONE_AGREED, when));
        }
    }
    return all;
}

static struct markup format_orders(struct html *html, const struct request_summary *summary)
{
    struct markup all = html_some(html, " <span class=\"tag blue order\">%s</span>",
                                  work_order_say(&summary->order, html->lang, html->arena));
    for (const struct merged_order *one = merged_orders_list(html, summary); one != nullptr;
         one = one->next) {
        all = html_format(html, "%s <span class=\"tag blue order\">%s</span>", all,
                          merged_orders_say(html, &one->order));
    }
    return all;
}

struct markup request_row_format_link(struct html *html, const struct request_summary *summary)
{
    bool is_reopened = summary->is_reopened && request_is_open(summary->status.state);
    const char *reopened = is_reopened ? html_say(html, MSG_REQUESTS_REOPENED) : nullptr;
    const char *back =
        summary->back != JOB_WHY_NONE
            ? html_say(html, MSG_PASSED_WHY_SILENT + (summary->back - JOB_WHY_SILENT))
            : nullptr;
    const char *photo = summary->has_new_photo ? html_say(html, MSG_REQUESTS_NEW_PHOTO) : nullptr;
    const char *words = summary->has_new_words ? html_say(html, MSG_ADDITION_MARK) : nullptr;
    bool is_crisis =
        request_is_open(summary->status.state) &&
        (summary->has_spoken_crisis || crisis_form_find(summary->typed) != CRISIS_NONE);
    const char *merged = summary->is_duplicate ? html_say(html, MSG_GROUP_WORK_MERGED) : nullptr;
    const struct station *station =
        html->station != nullptr && summary->station != nullptr
            ? catalogue_find_station(store_catalogue(html->store), summary->station)
            : nullptr;
    return html_format(
        html, "<a class=\"open\" href=\"" COUNTER_ROOT "/matter/%s\">%s</a>%s%s%s%s%s%s%s%s",
        summary->ticket, summary->what, format_orders(html, summary),
        html_some(html, " <span class=\"tag\">%s</span>",
                  station != nullptr ? text_in(station->name, html->lang) : nullptr),
        html_some(html, " <span class=\"tag\">%s</span>",
                  summary->duplicates > 0
                      ? html_say(html, MSG_PHONE_REPORTED_BY, (int64_t)summary->duplicates + 1)
                      : merged),
        html_some(html, " <span class=\"tag red\">%s</span>",
                  is_crisis ? html_say(html, MSG_CRISIS_MARK) : nullptr),
        html_some(html, " <span class=\"tag yellow\">%s</span>", back),
        html_some(html, " <span class=\"tag red\">%s</span>", reopened),
        html_some(html, " <span class=\"tag yellow\">%s</span>", photo),
        html_some(html, " <span class=\"tag yellow\">%s</span>", words));
}

struct markup request_row_format_urgency(struct html *html, const struct request_summary *summary)
{
    const char *tone = "yellow", *icon = "mark-yellow";
    if (summary->urgency == URGENCY_USUAL) {
        tone = "usual";
        icon = nullptr;
    } else if (summary->urgency == URGENCY_URGENT) {
        tone = "red";
        icon = "mark-red";
    }
    return html_format(html, "<span class=\"mark %s\">%s%s</span>", tone, markup_icon(html, icon),
                       request_row_say_urgency(html->lang, summary->urgency));
}

/* Names the staff member who has the request, and the outside party that does the work, if any. */
static const char *name_handlers(const struct html *html, const struct request_summary *summary)
{
    const char *party = summary->party[0] != '\0' ? summary->party : summary->desk;
    return summary->status.passed == PASSED_NO || summary->status.has_system || party[0] == '\0'
               ? summary->handler
               : arena_printf(html->arena, "%s → %s", summary->handler, party);
}

static const char *say_state(const struct html *html, const struct request_summary *summary)
{
    return summary->awaited[0] != '\0' ? summary->awaited
                                       : request_say(html->lang, &summary->status, TOLD_STAFF);
}

struct markup request_row_format_note(struct html *html, const struct request_summary *summary)
{
    const char *note = summary->hand_over_note;
    return html_some(html, "<small class=\"typed hand-over\">%s</small>",
                     note[0] != '\0' ? html_say(html, MSG_SHIFT_NOTE_IS, note) : nullptr);
}

struct markup request_row_format_handler(struct html *html, const struct request_summary *summary)
{
    const char *state = say_state(html, summary);
    struct markup handler = html_some(html, "%s ", name_handlers(html, summary));
    if (summary->status.state == REQUEST_FILED) {
        return html_format(html, "%s<span class=\"tag yellow\">%s</span>", handler, state);
    }
    if (summary->status.state != REQUEST_CONFIRMED) {
        return html_format(html, "%s<small>%s</small>", handler, state);
    }
    return handler;
}

bool request_row_is_pressing(const struct request_summary *summary, instant now)
{
    return summary->time.deadline != 0 && summary->time.deadline - now < NEAR_S;
}

struct markup request_row_format_due(struct html *html, const struct request_summary *summary)
{
    instant left = summary->due_at - html->now;
    if (!request_is_open(summary->status.state)) {
        const char *kept = request_row_say_kept(html->arena, html->lang, summary);
        return summary->time.is_late
                   ? html_some(html, "<b class=\"red whole\">%s</b>", kept)
                   : html_some(html, "<span class=\"green whole\">%s</span>", kept);
    }
    if (summary->has_come) {
        return html_format(html, "<span class=\"green whole\">%s</span>",
                           say_has_come(html->lang, summary));
    }
    if (summary->due_at == 0) {
        return html_format(html, "%s", html_say(html, MSG_COUNTER_NO_DUE));
    }
    if (request_row_is_pressing(summary, html->now)) {
        const char *span = say_duration(html->arena, html->lang, left < 0 ? -left : left);
        return html_format(html, "<b class=\"red whole\">%s</b>",
                           html_say(html,
                                    request_is_late(summary->due_at, html->now)
                                        ? MSG_REQUESTS_OVERDUE
                                        : MSG_REQUESTS_LEFT,
                                    span));
    }
    return html_format(html, "<time class=\"whole\">%s</time>",
                       request_row_say_time(html, summary->due_at));
}

struct markup request_row_format_rating(struct html *html, const struct request_summary *summary)
{
    const char *words = request_row_say_rating(html->arena, html->lang, summary);
    return summary->rating <= BAD_RATING_MAX
               ? html_some(html, "<span class=\"tag red\">%s</span>", words)
               : html_some(html, "<span>%s</span>", words);
}

/* Says when the request arrived, but only until somebody takes it, because the wait matters only
 * until then. */
static struct markup format_arrival(struct html *html, const struct request_summary *summary)
{
    if (!request_is_untaken(summary->status.state)) {
        return MARKUP("");
    }
    return html_format(html, " · <span class=\"whole\">%s %s</span>",
                       html_say(html, MSG_NOTED_CALL_ARRIVED),
                       request_row_say_time(html, summary->filed_at));
}

static struct markup format_cells(struct html *html, const struct request_summary *summary)
{
    const char *words = say_state(html, summary);
    struct markup lead =
        request_is_open(summary->status.state)
            ? request_row_format_urgency(html, summary)
            : html_format(html, "<small>%s</small>", request_row_say_day(html, summary->closed_at));
    struct markup state = summary->status.state == REQUEST_FILED
                              ? html_format(html, "<b class=\"yellow\">%s</b>", words)
                              : html_format(html, "%s", words);
    struct markup trail = summary->rating != 0 ? request_row_format_rating(html, summary)
                                               : request_row_format_due(html, summary);
    return html_format(
        html,
        "<span class=\"lead\">%s</span><span class=\"grow\">%s<small>%s%s%s%s</small>%s%s</span>"
        "<span class=\"trail\">%s</span>",
        lead, request_row_format_link(html, summary),
        html_some(html, "%s · ", summary->where[0] != '\0' ? summary->where : summary->grid),
        html_some(html, "%s ", name_handlers(html, summary)), state, format_arrival(html, summary),
        request_row_format_visits(html, summary), request_row_format_note(html, summary), trail);
}

void request_row_put_to_take(struct html *html, const struct request_summary *summary)
{
    html_write(html, "<li>%s", format_cells(html, summary));
    if (summary->main_move == OP_TAKE) {
        struct markup what = html_some(html, "<span class=\"unseen\"> %s</span>", summary->what);
        html_form(html, "/move", "");
        html_hidden(html, "ticket", summary->ticket);
        html_hidden(html, "move", op_kind_word(OP_TAKE));
        html_hidden(html, "turn", text_number(html->arena, summary->events));
        html_button(html, (struct web_button){html_say(html, MSG_STAFF_MOVE_TAKE),
                                              .classes = "little act", .after = what});
        html_write(html, "</form>");
    }
    html_write(html, "</li>\n");
}
