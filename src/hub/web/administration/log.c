/* The page 谁看过什么 (who saw what), which shows the audit log of core/staff/audit.h. It names a
 * resident only when it is filtered by one, and only that view is itself logged. */
#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/setup.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/msg/timetable.h"
#include "core/staff/access.h"
#include "core/staff/audit.h"
#include "core/staff/member.h"
#include "core/store/envelopes/typed.h"
#include "features/residents/merged.h"
#include "hub/html/moment_field.h"
#include "hub/web/administration/parts.h"
#include "hub/web/ledger/ledger_private.h"
#include "service/public/job_sheet.h"
#include "service/staff_api/resident_history.h"

constexpr int LOG_PAGE_ROWS = 50;
constexpr int LOG_USUAL_DAYS = 30;
constexpr int RECORD_ID_LEN = 2 * OP_ID_SIZE;

struct log_view {
    const char *day_problem; /* why a typed date could not be parsed, or NULL */
    struct audit_filter filter;
    char from[DATE_TEXT_SIZE], until[DATE_TEXT_SIZE];
    const char *typed_subject;
    const char *query; /* the current filters as a query string, for links */
    bool is_bad;
    bool is_of_record; /* whether the filter's subject is a record's id, which nobody types */
    /* the resident's name, if the subject is a resident whom the manager may see */
    const char *resident;
    bool lacks_tickets; /* the resident's tickets could not be looked up */
};

void admin_put_log_item(const struct turn *turn, struct html *html, const char *station,
                        const char *subject, instant since)
{
    char from[DATE_TEXT_SIZE] = "";
    if (!admin_may(&turn->member, station)) {
        return;
    }
    if (since != 0) {
        date_write(day_of_instant(since), from);
    }
    const char *path = arena_printf(turn->arena, ADMIN_ROOT "/log?about=%s&from=%s", subject, from);
    admin_put_item(html, admin_link(turn, path, station),
                   strlen(subject) == RECORD_ID_LEN ? MSG_LOOKS_OF_RESIDENT : MSG_LOOKS_OF_TICKET);
}

/* ---- the address ---- */

static const char *query_or(const struct turn *turn, const char *name, const char *otherwise)
{
    const char *value = turn_query(turn, name);
    return value != nullptr ? value : otherwise;
}

static day_number take_day(const struct turn *turn, const char *name, day_number otherwise,
                           struct log_view *view)
{
    const struct env *env = turn->counter->env;
    const char *text = query_or(turn, name, "");
    day_number day = otherwise, today = day_of_instant(env->wall(env->ctx));
    const char *problem = text[0] != '\0' ? moment_read_day(text, moment_look_back(today),
                                                            turn->lang, turn->arena, &day)
                                          : nullptr;
    if (problem != nullptr) {
        view->is_bad = true;
        view->day_problem = problem;
    }
    return day;
}

static bool is_record_id(const char *text)
{
    return strspn(text, "0123456789abcdef") == RECORD_ID_LEN;
}

/* Extends the audit log's filter from a resident to that resident's tickets, as listed on the
 * resident's page. The ids of duplicate residents that were merged into this one are searched for
 * too. */
static void take_resident(struct turn *turn, struct log_view *view)
{
    const struct env *env = turn->counter->env;
    const struct desk desk = {.store = turn->store,
                              .env = env,
                              .now = env->wall(env->ctx),
                              .keys = turn->counter->keys,
                              .member = turn->member,
                              .access = &turn->job->access};
    struct resident resident;
    struct resident_history history;
    if (resident_open(&desk, view->filter.subject, turn->lang, turn->arena, &resident) != OK) {
        return;
    }
    view->resident = resident.care.label;
    view->lacks_tickets =
        resident_history_read(&resident, turn->counter->costs->phone, &history) != OK;
    struct former_entries former =
        merged_list(turn->store, nullptr, view->filter.subject, turn->arena);
    const char **tickets = arena_array(turn->arena, history.n + former.n + 1, sizeof *tickets);
    for (size_t i = 0; i < former.n; i++) {
        tickets[view->filter.tickets_len++] = former.all[i].duplicate;
    }
    for (size_t i = 0; i < history.n; i++) {
        if (history.all[i].ticket[0] != '\0') {
            tickets[view->filter.tickets_len++] = history.all[i].ticket;
        }
    }
    view->filter.tickets = tickets;
    resident_describe_reading(&desk, &resident);
}

static void take_subject(struct turn *turn, struct log_view *view)
{
    char ticket[TICKET_SIZE];
    const char *typed = view->typed_subject = query_or(turn, "about", "");
    if (number_parse(typed, ticket)) {
        view->filter.subject = arena_strdup(turn->arena, ticket);
    } else if (is_record_id(typed) && typed[RECORD_ID_LEN] == '\0') {
        view->filter.subject = typed;
        view->is_of_record = true;
        take_resident(turn, view);
    } else {
        view->is_bad = view->is_bad || typed[0] != '\0';
    }
}

static struct log_view take_view(struct turn *turn, instant now)
{
    struct member who;
    int64_t at = 0, op = 0;
    struct log_view view = {
        .filter = {.station = admin_station(turn), .member = "", .subject = ""}};
    struct audit_filter *filter = &view.filter;
    day_number until = take_day(turn, "until", day_of_instant(now), &view);
    day_number from =
        take_day(turn, "from", day_of_instant(instant_of_day(until - LOG_USUAL_DAYS, 0)), &view);
    view.is_bad = view.is_bad || from > until;
    date_write(from, view.from);
    date_write(until, view.until);
    filter->from = instant_of_day(from, 0);
    filter->before_at = instant_of_day(until, DAY_S);
    if (str_to_int(query_or(turn, "at", ""), 0, filter->before_at, &at) &&
        str_to_int(query_or(turn, "op", ""), 0, INT64_MAX, &op)) {
        filter->before_at = at;
        filter->before_op = op;
    }
    if (member_find_any(turn->store, query_or(turn, "who", ""), &who)) {
        filter->member = arena_strdup(turn->arena, who.id);
    }
    take_subject(turn, &view);
    filter->is_refused_only = str_equal(query_or(turn, "outcome", ""), "refused");
    view.query = admin_link(turn,
                            arena_printf(turn->arena, "?who=%s&from=%s&until=%s&about=%s%s",
                                         filter->member, view.from, view.until, filter->subject,
                                         filter->is_refused_only ? "&outcome=refused" : ""),
                            filter->station);
    return view;
}

/* ---- the filters ---- */

static void put_who(const struct turn *turn, struct html *html, const struct audit_filter *filter)
{
    size_t room = member_list(turn->store, filter->station, nullptr, 0);
    struct member *members = arena_array(turn->arena, room + 1, sizeof *members);
    size_t n = member_list(turn->store, filter->station, members, room);
    bool is_listed = filter->member[0] == '\0';
    const struct web_field field = {html_say(html, MSG_ADMIN_LOG_WHO), "who",
                                    .more =
                                        html_attribute(html, "class", is_listed ? nullptr : "set")};
    html_select_begin(html, &field);
    html_option(html, "", html_say(html, MSG_ADMIN_LOG_ANYBODY), false);
    for (size_t i = 0; i < n && i < room; i++) {
        bool is_chosen = str_equal(members[i].id, filter->member);
        is_listed = is_listed || is_chosen;
        html_option(html, members[i].id, members[i].name, is_chosen);
    }
    /* The colleague in the filter is not in the list, having moved to another station. */
    if (!is_listed) {
        html_option(html, filter->member, admin_name_member(turn, filter->member), true);
    }
    html_select_end(html, &field);
}

static void put_outcome(struct html *html, bool is_refused_only)
{
    const struct web_field field = {
        html_say(html, MSG_LOOKS_OUTCOME), "outcome",
        .more = html_attribute(html, "class", is_refused_only ? "set" : nullptr)};
    html_select_begin(html, &field);
    html_option(html, "", html_say(html, MSG_LOOKS_ANY_OUTCOME), false);
    html_option(html, "refused", html_say(html, MSG_LOOKS_ONLY_REFUSED), is_refused_only);
    html_select_end(html, &field);
}

static void put_record(const struct turn *turn, struct html *html, const struct log_view *view)
{
    const char *only = view->resident != nullptr
                           ? html_say(html, MSG_LOOKS_ONLY_RESIDENT, view->resident)
                           : html_say(html, MSG_LOOKS_ONLY_RECORD);
    html_write(html, "<p class=\"body line\"><b>%s</b> %s</p>", only,
               admin_markup_link(html, admin_link(turn, ADMIN_ROOT "/log", view->filter.station),
                                 MSG_LOOKS_EVERYBODY));
    html_notice(html, "warn", view->lacks_tickets ? html_say(html, MSG_LOOKS_NO_TICKETS) : nullptr);
}

static void put_filters(const struct turn *turn, struct html *html, const struct log_view *view)
{
    html_write(html, "<form class=\"filters\" action=\"" COUNTER_ROOT ADMIN_ROOT "/log\">");
    if (turn->member.station[0] == '\0') {
        html_hidden(html, "station", view->filter.station);
    }
    put_who(turn, html, &view->filter);
    struct attributes date = html_moment(html, MOMENT_DAY);
    struct attributes about = html_attributes(
        html, " data-limit=\"40\" autocomplete=\"off\"%a",
        html_attribute(html, "class", view->typed_subject[0] != '\0' ? "set" : nullptr));
    html_input(html, (struct web_field){html_say(html, MSG_ADMIN_LOG_FROM), "from", view->from,
                                        .more = date});
    html_input(html, (struct web_field){html_say(html, MSG_ADMIN_LOG_UNTIL), "until", view->until,
                                        .more = date});
    if (view->is_of_record) {
        html_hidden(html, "about", view->filter.subject);
    } else {
        html_input(html, (struct web_field){html_say(html, MSG_ADMIN_LOG_ABOUT), "about",
                                            view->typed_subject, .more = about});
    }
    put_outcome(html, view->filter.is_refused_only);
    html_submit(html, html_say(html, MSG_ADMIN_SHOW), "primary");
}

/* ---- the entries ---- */

static struct markup markup_ticket(struct html *html, const char *ticket, bool is_request)
{
    char shown[NUMBER_SHOWN_SIZE];
    number_show(ticket, shown);
    return is_request
               ? html_format(html, "<a href=\"" COUNTER_ROOT "/matter/%s\">%s</a>", ticket, shown)
               : html_format(html, "%s", shown);
}

/* Returns the title to show for a path in the audit log. A refused request may have any path, so
 * one without a known title gets the general name of the staff web page. */
static const char *name_page(struct html *html, const char *path)
{
    static const struct {
        const char *step;
        enum msg title;
    } titles[] = {
        {"requests.xlsx", MSG_ADMIN_LOG_EXPORT},
        {"participants.xlsx", MSG_PARTICIPANTS_EXPORTED},
        {"slip", MSG_ADMIN_PAGE_GUEST},
        {"moves", MSG_MOVE_TITLE},
        {"corrections", MSG_CORRECTION_TITLE},
        {"check-ins", MSG_CHECK_INS_TITLE},
        {"reports", MSG_PAPER_TITLE},
        {"content", MSG_EDITOR_TITLE},
        {"programmes", MSG_EDITOR_TITLE},
        {"settings", MSG_PROGRAMMES_SETTINGS},
        {"updates", MSG_CONTENT_UPDATE_TITLE},
        {"sessions", MSG_PARTICIPANTS_TITLE},
        {"events", MSG_RECAP_TITLE},
        {"signups", MSG_PARTICIPANTS_TITLE},
        {"tell", MSG_STAFF_TELL},
        {"new", MSG_WEB_INTAKE},
    };
    path += str_starts(path, "ledger/") ? strlen("ledger/") : 0;
    const char *step = arena_strndup(html->arena, path, strcspn(path, "/?"));
    for (size_t i = 0; i < sizeof titles / sizeof titles[0]; i++) {
        if (str_equal(step, titles[i].step)) {
            return html_say(html, titles[i].title);
        }
    }
    const char *title = text_word(html->lang, "admin_page", step);
    title = title != nullptr ? title : text_word(html->lang, step, "title");
    return title != nullptr ? title : html_say(html, MSG_COUNTER_TITLE);
}

static void put_page(struct html *html, const struct audit_entry *entry)
{
    char ticket[TICKET_SIZE];
    const char *path = entry->subject;
    if (str_starts(path, LEDGER_EXPORTED)) {
        path += strlen(LEDGER_EXPORTED);
        html_write(html, "<span class=\"tag yellow\">%s</span> ", html_say(html, MSG_TABLE_EXPORT));
    }
    const char *last = strrchr(path, '/');
    const char *first = arena_strndup(html->arena, path, strcspn(path, "/?"));
    const char *label = name_page(html, path);
    bool is_register = str_equal(first, "people") || str_equal(first, "care");
    if (!entry->is_of_all && (is_register || str_equal(first, "resident"))) {
        html_write(html, "<a href=\"" COUNTER_ROOT "%s/%s\">%s</a>",
                   is_register ? COUNTER_LEDGER : "", ENCODED(path), label);
    } else {
        html_write(html, "%s", label);
    }
    if (!entry->is_of_all && last != nullptr && number_parse(last + 1, ticket)) {
        html_write(html, " %s",
                   markup_ticket(html, ticket,
                                 str_equal(first, "matter") || str_equal(first, "job_slip")));
    }
    /* Show how many records were seen, except on the page of a single record. */
    if (entry->shown > (last != nullptr ? 1 : 0)) {
        /* Log entries written by older releases counted at most this many records, so this count
         * may be too low. */
        constexpr int EARLIER_SHOWN_MAX = 48;
        bool may_be_cut = entry->shown >= ACCESS_SHOWN_MAX || entry->shown == EARLIER_SHOWN_MAX;
        enum msg count = may_be_cut ? MSG_ADMIN_LOG_SHOWN_MANY : MSG_ADMIN_LOG_SHOWN;
        html_write(html, " <small>%s</small>", html_say(html, count, entry->shown));
    }
}

static void put_subject(const struct turn *turn, struct html *html, const struct audit_entry *entry)
{
    char ticket[TICKET_SIZE];
    const char *note = entry->note[0] != '\0'
                           ? typed_say(html->lang, typed_read_op(turn->store, turn->counter->keys,
                                                                 entry->op, "note", turn->arena))
                           : nullptr;
    if (entry->about == AUDIT_PAGE) {
        put_page(html, entry);
    } else if (entry->about == AUDIT_TICKET && number_parse(entry->subject, ticket)) {
        html_write(html, "%s", markup_ticket(html, ticket, entry->is_request));
    } else if (entry->about == AUDIT_RESIDENT) {
        const char *path =
            arena_printf(html->arena, "/resident/%.*s", RECORD_ID_LEN, entry->subject);
        html_write(html, "%s", admin_markup_link(html, path, MSG_ADMIN_LOG_RESIDENT));
    } else if (entry->about == AUDIT_ACCOUNT) {
        html_write(html, "%s", admin_name_member(turn, entry->subject));
        note = text_word(html->lang, "counter_role", entry->note);
    } else if (entry->about == AUDIT_WARNING) {
        html_write(html, "%s", entry->subject);
    } else if (entry->about == AUDIT_KIOSK) {
        html_write(html, "%s",
                   entry->note[0] != '\0'
                       ? entry->note
                       : kiosk_name(turn->store, turn->arena, html->lang, entry->subject));
        note = entry->subject;
    }
    html_write(html, "%s", html_some(html, " <small>%s</small>", note));
}

/* Adds a note if the audit entry says that the staff member asked for a page without having the
 * right to it, and was shown the entry's page instead. */
static void put_denied(struct html *html, const struct audit_entry *entry)
{
    if (entry->denied[0] != '\0') {
        html_write(html, "<br><span class=\"tag red\">%s</span> ",
                   html_say(html, MSG_LOOKS_REFUSED));
        put_page(html,
                 &(struct audit_entry){.subject = entry->denied, .is_of_all = entry->is_of_all});
    }
}

static void put_entry(const struct turn *turn, struct html *html, const struct audit_entry *entry)
{
    struct remote_command command;
    bool is_command = entry->about == AUDIT_KIOSK && remote_find(turn->store, entry->op, &command);
    const char *did;
    if (is_command) {
        did = html_say(html, MSG_REMOTE_DID,
                       html_say_word(html, "remote_kind", remote_kind_name(command.kind)));
    } else if (entry->is_refused) {
        did = html_say(html, MSG_LOOKS_TRIED);
    } else {
        did = html_say_word(html, "admin_did", entry->kind);
    }
    struct markup refused =
        html_some(html, "<span class=\"tag red\">%s</span> ",
                  entry->is_refused ? html_say(html, MSG_LOOKS_REFUSED) : nullptr);
    struct markup state = is_command ? admin_markup_command_state(html, &command) : MARKUP("");
    size_t mark = html_mark(html);
    put_subject(turn, html, entry);
    put_denied(html, entry);
    struct markup subject = html_cut(html, mark);
    const char *who = str_equal(entry->kind, op_kind_word(OP_JOB_LOOK))
                          ? job_sheet_name_party(turn->store, entry->op, html->lang, html->arena)
                          : admin_name_member(turn, entry->member);
    html_write(html,
               "<tr><td class=\"whole\">%s</td><th scope=\"row\"><b>%s</b></th>"
               "<td>%s%s</td><td>%s%s</td></tr>\n",
               markup_time(html, entry->at), who, refused, did, subject,
               html_some(html, "<br>%s", state));
}

static void put_entries(const struct turn *turn, struct html *html, const struct log_view *view)
{
    static const enum msg columns[] = {MSG_ADMIN_LOG_WHEN, MSG_ADMIN_LOG_WHO, MSG_ADMIN_LOG_DID,
                                       MSG_ADMIN_LOG_WHAT};
    struct audit_entry *entries = arena_array(turn->arena, LOG_PAGE_ROWS + 1, sizeof *entries);
    size_t n = audit_list(turn->store, &view->filter, turn->arena, entries, LOG_PAGE_ROWS + 1);
    if (n == 0) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_ADMIN_LOG_NONE));
        return;
    }
    html_table_begin(html, (struct web_table){"stacks", .columns = columns,
                                              .n = sizeof columns / sizeof columns[0]});
    for (size_t i = 0; i < n && i < LOG_PAGE_ROWS; i++) {
        put_entry(turn, html, &entries[i]);
    }
    html_table_end(html);
    struct markup older = {};
    if (n > LOG_PAGE_ROWS) {
        const struct audit_entry *last = &entries[LOG_PAGE_ROWS - 1];
        const char *path = html_address(turn->arena, ADMIN_ROOT "/log%s&at=%d&op=%d",
                                        ENCODED(view->query), last->at, last->op);
        older = admin_markup_button(html, "older", path, MSG_ADMIN_LOG_OLDER);
    }
    html_write(html, "<footer><small class=\"grow text\">%s %s</small>%s</footer>",
               html_say(html, MSG_ADMIN_LOG_HINT),
               view->is_of_record ? "" : html_say(html, MSG_LOOKS_HOW_RESIDENT), older);
}

enum counter_next admin_show_log(struct turn *turn)
{
    struct html html;
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    struct log_view view = take_view(turn, turn->counter->env->wall(turn->counter->env->ctx));
    turn->query = view.query;
    admin_begin_page(turn, &html, text_get(turn->lang, MSG_ADMIN_LOG), view.filter.station, "log");
    html_write(&html, "<div class=\"card\">");
    put_filters(turn, &html, &view);
    if (view.is_of_record) {
        put_record(turn, &html, &view);
    }
    if (view.is_bad) {
        html_write(&html, "<p class=\"body error\" role=\"alert\">%s</p>",
                   view.day_problem != nullptr ? view.day_problem
                                               : html_say(&html, MSG_ADMIN_LOG_BAD));
    } else {
        put_entries(turn, &html, &view);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
