/* The card of requests on the staff's start page 今天 (Today). It lists those that are urgent, not
 * yet taken, due soon or late, and then those of the signed-in staff member. Home visits that are
 * on hold come first, and none of this member's own home visits is left out. The member's requests
 * marked 有补充 (the resident has added something) have a separate row limit. */
#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/i18n/msg/counter.h"
#include "hub/web/requests/rows.h"
#include "hub/web/today/today.h"
#include "service/staff_api/marked.h"
#include "service/staff_api/requests/coming_visits.h"
#include "service/staff_api/requests/request_list.h"

constexpr int PRESSING_MAX = 5;

struct pressing {
    struct request_reader reader;
    struct coming_visits visits;
    const char *tickets[PRESSING_MAX + COMING_VISITS_MAX + MARKED_REQUESTS_MAX];
    size_t n;
};

static bool is_undone(const struct request_summary *summary, [[maybe_unused]] instant now)
{
    return request_is_open(summary->status.state);
}

/* Returns whether the request has the urgency "soon" and no colleague has taken it, or is a home
 * visit of the signed-in staff member that is due by today. */
static bool is_wanted_soon(const struct request_summary *summary, instant now)
{
    if (summary->is_own && summary->status.role == REQUEST_ROLE_NEXT_VISIT &&
        day_of_instant(summary->due_at) <= day_of_instant(now)) {
        return is_undone(summary, now);
    }
    return is_undone(summary, now) && summary->urgency == URGENCY_SOON && !summary->has_come &&
           (summary->is_own || summary->status.state == REQUEST_FILED);
}

/* Adds requests from the list to the card, up to `most` in all, if `fits` accepts them or is NULL.
 * Nothing is decrypted here, because most candidates are not shown. */
static void choose(struct pressing *pressing, const struct request_list *list, size_t most,
                   bool (*fits)(const struct request_summary *summary, instant now))
{
    struct request_reader reader = pressing->reader;
    reader.keys = reader.place_keys = nullptr;
    for (size_t i = 0; i < list->n && pressing->n < most; i++) {
        struct request_summary summary;
        bool is_new = !visit_tickets_have(&pressing->visits.held, list->tickets[i]);
        for (size_t k = 0; k < pressing->n; k++) {
            is_new = is_new && !str_equal(pressing->tickets[k], list->tickets[i]);
        }
        if (is_new &&
            (fits == nullptr || (request_summary_read(&reader, list->tickets[i], &summary) &&
                                 fits(&summary, reader.now)))) {
            pressing->tickets[pressing->n++] = list->tickets[i];
        }
    }
}

static void choose_urgent(struct pressing *pressing, struct request_list list, size_t most)
{
    list.n = list.urgent_n;
    choose(pressing, &list, most, is_undone);
}

static struct request_list list_open(const struct pressing *pressing,
                                     const struct request_list *open, enum request_tab tab,
                                     bool is_own)
{
    struct request_list list =
        request_list_choose(&pressing->reader, open, tab, is_own, PRESSING_MAX);
    request_summary_rehearse(&pressing->reader, list.tickets, list.n);
    return list;
}

/* Adds the requests that an outside party has handed back, the member's own first. */
static void choose_jobs(struct pressing *pressing, const struct request_list *open, size_t most)
{
    for (size_t i = 0; i < 2 && open->counts[REQUEST_TAB_BACK].n > 0 && pressing->n < most; i++) {
        struct request_list back = list_open(pressing, open, REQUEST_TAB_BACK, i == 0);
        choose(pressing, &back, most, nullptr);
    }
}

static void choose_marked(struct pressing *pressing, const struct turn *turn)
{
    const struct desk desk = {.store = turn->store, .member = turn->member};
    const char *tickets[MARKED_REQUESTS_MAX];
    size_t n = marked_list_requests(&desk, turn->arena, tickets);
    choose(pressing, &(struct request_list){.tickets = tickets, .n = n}, pressing->n + n, nullptr);
}

static struct markup format_tab_link(struct html *html, const struct request_list *list,
                                     enum request_tab tab)
{
    const char *word = request_tab_word(tab);
    return html_some(html, "<a href=\"" COUNTER_ROOT "/requests?view=%s\">%s <b>%d</b></a>",
                     list->counts[tab].n > 0 ? word : nullptr,
                     html_say_word(html, "requests_tab", word), list->counts[tab].n);
}

static void put_header(struct html *html, const struct request_list *open)
{
    struct markup links = html_format(
        html, "<p class=\"counts small\">%s%s%s%s</p><a href=\"" COUNTER_ROOT "/requests\">%s</a>",
        format_tab_link(html, open, REQUEST_TAB_WAITING),
        format_tab_link(html, open, REQUEST_TAB_OVERDUE),
        format_tab_link(html, open, REQUEST_TAB_BACK),
        format_tab_link(html, open, REQUEST_TAB_MINE),
        html_say(html, MSG_WEB_PRESSING_ALL, open->counts[REQUEST_TAB_OPEN].n));
    html_card_begin(html, (struct web_card){html_say(html, MSG_WEB_PRESSING), "pressing",
                                            .beside = links, .is_live = true});
}

static void put_rows(struct html *html, const struct request_reader *reader,
                     const char *const *tickets, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        struct request_summary summary;
        if (request_summary_read(reader, tickets[i], &summary)) {
            request_row_put_to_take(html, &summary);
        }
    }
}

size_t today_put_pressing(struct turn *turn, struct html *html)
{
    static const struct request_filter any = {.skips_settled = true};
    struct pressing pressing = {.reader = request_rows_begin(turn)};
    pressing.visits = coming_visits_find(&pressing.reader);
    struct request_list open =
        request_list_find(&pressing.reader, &any, REQUEST_TAB_OPEN, 0, (size_t)3 * PRESSING_MAX);
    request_summary_rehearse(&pressing.reader, open.tickets, open.n);
    struct request_list waiting = {.n = 0};
    if (open.counts[REQUEST_TAB_WAITING].n > 0) {
        waiting = list_open(&pressing, &open, REQUEST_TAB_WAITING, false);
    }
    /* Keep a row free for a waiting request, so that old ones that colleagues have taken cannot
     * push every new one off the card. */
    choose_urgent(&pressing, waiting, PRESSING_MAX);
    choose_urgent(&pressing, open, PRESSING_MAX - (waiting.n > pressing.n ? 1 : 0));
    choose_jobs(&pressing, &open, PRESSING_MAX - 2);
    choose(&pressing, &open, waiting.n > 0 ? PRESSING_MAX - 2 : PRESSING_MAX,
           request_row_is_pressing);
    choose(&pressing, &open, waiting.n > 0 ? PRESSING_MAX - 2 : PRESSING_MAX, is_wanted_soon);
    choose(&pressing, &waiting, PRESSING_MAX, nullptr);
    choose(&pressing, &open, PRESSING_MAX, request_row_is_pressing);
    choose_jobs(&pressing, &open, PRESSING_MAX);
    if (pressing.n < PRESSING_MAX && open.counts[REQUEST_TAB_MINE].n > 0) {
        struct request_list own = list_open(&pressing, &open, REQUEST_TAB_MINE, false);
        choose(&pressing, &own, PRESSING_MAX, is_undone);
    }
    choose(&pressing,
           &(struct request_list){.tickets = pressing.visits.own.all, .n = pressing.visits.own.n},
           PRESSING_MAX + COMING_VISITS_MAX, nullptr);
    if (open.counts[REQUEST_TAB_MINE].n > 0) {
        choose_marked(&pressing, turn);
    }
    put_header(html, &open);
    size_t mark = html_mark(html);
    put_rows(html, &pressing.reader, pressing.visits.held.all, pressing.visits.held.n);
    put_rows(html, &pressing.reader, pressing.tickets, pressing.n);
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(html, "<ul class=\"rows wraps\">\n%s</ul>", rows);
    } else {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_WEB_PRESSING_NONE));
    }
    html_card_end(html);
    request_rows_record(turn, &pressing.reader, "today");
    return open.counts[REQUEST_TAB_CALL].n;
}
