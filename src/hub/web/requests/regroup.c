#include "hub/web/requests/regroup.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/work_orders.h"
#include "core/staff/member.h"
#include "core/staff/unconfirmed.h"
#include "features/duplicates/merged.h"
#include "features/duplicates/reclassify.h"
#include "features/duplicates/ties.h"
#include "hub/form/form.h"
#include "hub/web/requests/amend_link.h"
#include "hub/web/requests/following.h"
#include "hub/web/requests/merged_orders.h"
#include "hub/web/requests/reply_sheet_links.h"
#include "hub/web/requests/rows.h"
#include "lib/db/db.h"

constexpr int CANDIDATES_MAX = 40;
constexpr int COMPARED_MAX = 120;
/* A suffix on a request kind's value in the form. It means that choosing this kind also confirms
 * the request's location. */
#define PICKED " picked"
/* Names of the query parameters that say why nothing was merged: no request was ticked, or none can
 * take in all the others. */
#define NONE_CHOSEN "none_chosen"
#define NO_LEAD "no_lead"

bool regroup_is_move(int kind)
{
    return kind == OP_RECLASSIFY || kind == OP_MERGE;
}

/* Returns whether to offer the pages for changing the request's kind and merging it. Staff who may
 * not read a discreet request are not offered them, because the choices would reveal its kind. Nor
 * is an account that awaits confirmation after a restore from backup, which must not read the other
 * requests listed there. */
bool regroup_is_offered(const struct request_view *view)
{
    struct request_ties ties;
    enum member_role role = view->turn->member.role;
    return member_may(role, RIGHT_PASS, &view->rights) &&
           (!view->summary.is_discreet || member_may(role, RIGHT_OPEN_REQUEST, &view->rights)) &&
           request_ties_read(view->reader.store, view->summary.ticket, &ties) && ties.is_open &&
           str_equal(ties.lead, view->summary.ticket) &&
           !unconfirmed_is(view->reader.store, &view->turn->member);
}

static const char *show_number(struct html *html, const char *ticket)
{
    char *number = arena_alloc(html->arena, NUMBER_SHOWN_SIZE);
    number_show(ticket, number);
    return number;
}

/* ---- the forms ---- */

static void put_choice(struct html *html, const char *value, const char *label)
{
    html_choose(html, (struct web_choice){label, "result", value, .is_required = true});
}

/* Returns whether changing the request to `kind` would make its location public, although it was
 * recorded for staff only. */
static bool opens_place(const struct request_view *view, const struct request_kind *kind)
{
    const struct field *place = view->summary.place;
    return place != nullptr && place->class == FIELD_CLASS_STAFF &&
           view->summary.where[0] != '\0' &&
           request_first_field(kind, FIELD_PLACE, FIELD_CLASS_OPEN) != nullptr;
}

static size_t put_kinds(const struct request_view *view, bool is_picked)
{
    struct html *html = view->html;
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (opens_place(view, kind) != is_picked ||
            reclassify_find_objection(html->store, view->summary.ticket, kind, is_picked) !=
                REASON_NONE) {
            continue;
        }
        const char *name = text_in(kind->name, html->lang);
        name = kind->is_confidential
                   ? text_fmt(html->arena, html->lang, MSG_REGROUP_CONFIDENTIAL, name)
                   : name;
        for (size_t k = 0; k < kind->urgencies_len; k++, n++) {
            const struct urgency *urgency = &kind->urgencies[k];
            put_choice(html,
                       arena_printf(html->arena, "%s %s%s", kind->id, urgency->id,
                                    is_picked ? PICKED : ""),
                       kind->urgencies_len == 1 ? name
                                                : arena_printf(html->arena, "%s · %s", name,
                                                               text_in(urgency->name, html->lang)));
        }
    }
    return n;
}

struct candidate {
    const char *ticket;
    /* the length of the prefix that the candidate's place shares with the duplicate's */
    size_t nearness;
};

/* Finds the requests to offer for merging, with the most similar place first. Among equals, the
 * same kind and grid come first, and then those filed closest in time. */
static size_t find_candidates(const struct request_view *view, struct candidate *out)
{
    struct html *html = view->html;
    struct request_reader reader = view->reader;
    const char *ticket = view->summary.ticket, *where = view->summary.where;
    size_t n = 0;
    struct query *row = db_query(
        store_db(html->store),
        "SELECT r.ticket FROM request s JOIN request r ON r.op <> s.op"
        " JOIN kiosk k ON k.id = r.kiosk WHERE s.ticket = ?1 AND k.station = ?2 AND " REQUEST_IS_OPEN
        " ORDER BY r.grid <> s.grid, r.kind <> s.kind, abs(r.filed_at - s.filed_at), r.op LIMIT ?3",
        "ssi", ticket, view->summary.station, (int64_t)COMPARED_MAX);
    reader.keys = nullptr;
    while (query_next(row)) {
        struct candidate one = {arena_strdup(html->arena, query_text(row, 0)), 0};
        struct right_matter rights;
        struct request_summary other;
        if (!member_matter(html->store, &view->turn->member, one.ticket, &rights) ||
            !member_may(view->turn->member.role, RIGHT_PASS, &rights) ||
            (merged_find_objection(html->store, ticket, one.ticket, html->now) != REASON_NONE &&
             merged_find_objection(html->store, one.ticket, ticket, html->now) != REASON_NONE) ||
            !request_summary_read(&reader, one.ticket, &other)) {
            continue;
        }
        while (where[one.nearness] != '\0' && where[one.nearness] == other.where[one.nearness]) {
            one.nearness++;
        }
        size_t at = n++;
        for (; at > 0 && out[at - 1].nearness < one.nearness; at--) {
            out[at] = out[at - 1];
        }
        out[at] = one;
    }
    return n < CANDIDATES_MAX ? n : CANDIDATES_MAX;
}

static size_t put_candidates(const struct request_view *view)
{
    struct html *html = view->html;
    struct candidate *all = arena_array(html->arena, COMPARED_MAX, sizeof *all);
    size_t n = find_candidates(view, all);
    for (const struct candidate *one = all; one < all + n; one++) {
        struct request_summary other;
        if (request_summary_read(&view->reader, one->ticket, &other)) {
            const char *label = arena_printf(html->arena, "%s · %s%s%s · %s", other.what,
                                             other.where, other.where[0] != '\0' ? " · " : "",
                                             request_row_say_time(html, other.filed_at),
                                             show_number(html, one->ticket));
            html_write(html,
                       "<label class=\"check same\"><input type=\"checkbox\" name=\"result\""
                       " value=\"%s\">%s</label>\n",
                       one->ticket, label);
        }
    }
    return n;
}

static size_t put_group(struct html *html, size_t mark, struct markup legend, size_t n)
{
    struct markup choices = html_cut(html, mark);
    if (n > 0) {
        html_write(html,
                   "<fieldset><legend>%s</legend><div class=\"choices\">\n%s</div></fieldset>",
                   legend, choices);
    }
    return n;
}

static size_t put_choices(const struct request_view *view, enum op_kind kind)
{
    struct html *html = view->html;
    size_t n = 0, mark = html_mark(html);
    if (kind == OP_RECLASSIFY) {
        struct markup legend = html_format(
            html, "%s %s", html_say(html, MSG_REGROUP_CONFIRM_PLACE, view->summary.where),
            request_format_amend_link(view->turn, html, view->summary.ticket,
                                      MSG_REGROUP_WRONG_PLACE));
        n = put_group(html, mark, legend, put_kinds(view, true));
        mark = html_mark(html);
    }
    const char *legend = n > 0 ? html_say(html, MSG_REGROUP_OTHER_KINDS)
                               : html_say_word(html, "regroup_choose", op_kind_word(kind));
    return n + put_group(html, mark, html_format(html, "%s", legend),
                         kind == OP_MERGE ? put_candidates(view) : put_kinds(view, false));
}

void regroup_put_form(const struct request_view *view, enum op_kind kind)
{
    struct html *html = view->html;
    const char *ticket = view->summary.ticket, *move = op_kind_word(kind);
    bool is_merge = kind == OP_MERGE;
    enum reason reason = is_merge ? merged_find_objection(html->store, ticket, nullptr, html->now)
                                  : reclassify_find_objection(html->store, ticket, nullptr, false);
    size_t mark = html_mark(html);
    /* For a merge, list the candidates even if this request cannot be merged into another, because
     * others may still be merged into it. */
    size_t n = reason != REASON_NONE && !is_merge ? 0 : put_choices(view, kind);
    struct markup choices = html_cut(html, mark);
    if (n == 0) {
        html_notice(html, "",
                    reason != REASON_NONE ? html_say_word(html, "reason", reason_word(reason))
                                          : html_say_word(html, "regroup_none", move));
        return;
    }
    if (turn_query(view->turn, NONE_CHOSEN) != nullptr) {
        html_outcome(html, "bad", html_say(html, MSG_GROUP_WORK_NONE_CHOSEN));
    } else if (turn_query(view->turn, NO_LEAD) != nullptr) {
        html_outcome(html, "bad", html_say(html, MSG_GROUP_WORK_NO_LEAD));
    }
    request_view_begin_form(view, kind, "stack");
    html_write(
        html,
        "<div class=\"card\"><div class=\"body stack\">%s<p class=\"small\">%s</p></div></div>\n",
        choices, html_say_word(html, "regroup_hint", move));
    struct web_button button = {html_say_word(html, "requests_do", move),
                                .classes = "primary large"};
    html_write(html, "<div class=\"dock\">%s</div></form>\n", markup_button(html, button));
}

void regroup_sign_kind(struct turn *turn, const char *choice)
{
    SCOPED_BUF body = {};
    size_t len = strcspn(choice, " ");
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->ticket);
    put_text(&body, "by", turn->member.id);
    /* An unknown kind needs no check here, because the op's rule refuses it and it is not
     * stored. */
    const struct request_kind *to = catalogue_find_request(store_catalogue(turn->store),
                                                           arena_strndup(turn->arena, choice, len));
    const char *id = choice + len + (choice[len] == ' '), *rest = id + strcspn(id, " ");
    const struct urgency *urgency =
        to != nullptr
            ? request_find_urgency(to, arena_strndup(turn->arena, id, (size_t)(rest - id)))
            : nullptr;
    if (str_equal(rest, PICKED)) {
        put_int(&body, "picked", 1);
    }
    put_text(&body, "request", urgency != nullptr ? to->id : "none");
    put_text(&body, "urgency", urgency != nullptr ? urgency->id : "none");
    buf_putc(&body, '}');
    signed_whole(turn, OP_RECLASSIFY, body.data);
}

/* ---- merging several ---- */

/* The ticket numbers of the requests to merge: the ticked ones, and last the one whose page has the
 * form. */
struct merging {
    char tickets[CANDIDATES_MAX + 1][TICKET_SIZE];
    size_t n;
};

static bool has_ticket(const struct merging *merging, const char *ticket)
{
    for (size_t i = 0; i < merging->n; i++) {
        if (str_equal(merging->tickets[i], ticket)) {
            return true;
        }
    }
    return false;
}

static struct merging read_ticks(const struct turn *turn)
{
    struct merging merging = {};
    size_t len = 0;
    const char *value = form_find(turn->request->form, "result", &len);
    for (; value != nullptr && merging.n < CANDIDATES_MAX;
         value = form_find(value + len, "result", &len)) {
        char ticket[TICKET_SIZE];
        if (number_parse(arena_strndup(turn->arena, value, len), ticket) &&
            !has_ticket(&merging, ticket)) {
            (void)str_copy(merging.tickets[merging.n++], TICKET_SIZE, ticket);
        }
    }
    (void)str_copy(merging.tickets[merging.n++], TICKET_SIZE, turn->job->ticket);
    return merging;
}

static bool can_lead(const struct turn *turn, const struct merging *merging, size_t lead)
{
    instant now = turn->counter->env->wall(turn->counter->env->ctx);
    for (size_t i = 0; i < merging->n; i++) {
        if (i != lead && merged_find_objection(turn->store, merging->tickets[i],
                                               merging->tickets[lead], now) != REASON_NONE) {
            return false;
        }
    }
    return true;
}

static const char *make_merge(struct turn *turn, const char *ticket, const char *into)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", ticket);
    put_text(&body, "by", turn->member.id);
    put_text(&body, "into", into);
    buf_putc(&body, '}');
    return arena_strdup(turn->arena, body.data);
}

/* Signs the ops that merge the chosen requests into one of them, the lead, which is the first that
 * all others can join. If only two are chosen and neither can lead, the op is still made, so that
 * its rule says why it fails. */
const char *regroup_sign_merges(struct turn *turn)
{
    const struct merging merging = read_ticks(turn);
    size_t lead = 0;
    if (merging.n < 2) {
        return NONE_CHOSEN;
    }
    /* If several requests are ticked, prefer the request whose page this is as the one to merge
     * into, because the staff member is gathering them there. */
    if (merging.n > 2 && can_lead(turn, &merging, merging.n - 1)) {
        lead = merging.n - 1;
    }
    while (lead < merging.n && !can_lead(turn, &merging, lead)) {
        lead++;
    }
    if (lead == merging.n && merging.n > 2) {
        return NO_LEAD;
    }
    bool has_lead = lead < merging.n;
    lead = has_lead ? lead : 0;
    const char *into = merging.tickets[lead];
    size_t first = lead == 0 ? 1 : 0;
    for (size_t i = first + 1; i < merging.n; i++) {
        if (i != lead) {
            following_sign(turn, OP_MERGE, make_merge(turn, merging.tickets[i], into));
        }
    }
    signed_whole(turn, OP_MERGE, make_merge(turn, merging.tickets[first], into));
    if (has_lead) {
        (void)str_copy(turn->job->ticket, sizeof turn->job->ticket, into);
    }
    return nullptr;
}

int64_t regroup_count_reporters(const struct request_view *view)
{
    if (view->summary.duplicates == 0 && !view->summary.is_duplicate) {
        return 1;
    }
    return db_int(store_db(view->html->store), 0,
                  "SELECT count(*) FROM request WHERE ticket IN (" REQUEST_GROUP_TICKETS ")"
                  " AND state <> 'withdrawn' AND role = 'resident'",
                  "s", view->summary.ticket);
}

/* ---- the card ---- */

static void put_other(const struct request_view *view, const char *ticket, bool is_lead,
                      int64_t photos)
{
    struct html *html = view->html;
    struct request_summary other;
    if (!request_summary_read(&view->reader, ticket, &other)) {
        return;
    }
    html_write(
        html,
        "<li><span class=\"grow\"><a href=\"" COUNTER_ROOT "/matter/%s\">%s</a>"
        "<small>%s%s%s</small>%s%s%s</span>%s</li>",
        ticket, other.what, show_number(html, ticket), html_some(html, " · %s", other.where),
        html_some(html, " · %s", photos > 0 ? html_say(html, MSG_REGROUP_HAS_PHOTOS) : nullptr),
        html_some(html, "<span class=\"tag blue order\">%s</span> ",
                  merged_orders_say(html, &other.order)),
        request_row_format_visits(html, &other), reply_sheet_format_other_link(view, &other),
        is_lead ? html_format(html, "<span class=\"tag blue\">%s</span>",
                              html_say(html, MSG_REGROUP_LEAD))
                : html_format(html, "<span>%s</span>",
                              request_say(html->lang, &other.status, TOLD_STAFF)));
}

/* Writes the checkbox that sends the closing message to the residents of all merged requests. It is
 * ticked by default for a referral, because every resident needs to know where to go instead. */
void regroup_put_sharing(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    struct request_ties ties;
    if (!request_ties_read(html->store, view->summary.ticket, &ties) || !ties.is_merged) {
        return;
    }
    bool has_draft = draft_field(draft, "why", html->arena)[0] != '\0';
    bool is_chosen = has_draft ? draft_field(draft, MERGED_FOR_GROUP, html->arena)[0] != '\0'
                               : view->is_referral;
    html_notice(html, "", html_say(html, MSG_REGROUP_CLOSES_ALL));
    html_write(html,
               "<label class=\"check\"><input type=\"checkbox\" name=\"" MERGED_FOR_GROUP
               "\" value=\"1\"%a>%s</label>",
               html_flag(is_chosen, "checked"), html_say(html, MSG_REGROUP_FOR_GROUP));
}

void regroup_put_card(const struct request_view *view)
{
    struct html *html = view->html;
    struct request_ties ties;
    if (!request_ties_read(html->store, view->summary.ticket, &ties) || !ties.is_merged) {
        return;
    }
    html_card_begin(html, (struct web_card){html_say(html, MSG_REGROUP_GROUP), .id = "merged"});
    html_write(html, "<ul class=\"rows\">");
    struct query *row = db_query(
        store_db(html->store),
        "SELECT r.ticket, (SELECT count(*) FROM request_photo p JOIN envelope e ON e.op = p.op"
        " WHERE p.ticket = r.ticket AND e.box IS NOT NULL) FROM request r"
        " WHERE " MERGED_GROUP("?1") " AND r.op <> ?2 ORDER BY r.merged_into, r.op",
        "si", ties.lead, ties.op);
    while (query_next(row)) {
        const char *ticket = arena_strdup(html->arena, query_text(row, 0));
        put_other(view, ticket, str_equal(ticket, ties.lead), query_int(row, 1));
    }
    html_write(html, "</ul><p class=\"body small\">%s</p>", html_say(html, MSG_REGROUP_GROUP_HINT));
    html_card_end(html);
}
