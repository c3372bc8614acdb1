/* Which page a browser gets. */
#include <inttypes.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/spreadsheet/spreadsheet.h"
#include "core/staff/member.h"
#include "features/lending/pages_html.h"
#include "features/residents/import.h"
#include "features/residents/pages.h"
#include "features/residents/upload.h"
#include "hub/web/counter_private.h"
#include "hub/web/form.h"
#include "hub/web/html.h"
#include "hub/web/import_job.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"
#include "service/staff_api/noted.h"

#define FOUND_GUESTS "/guests/found"
#define FOUND_LOST "/lost/found"

/* The address that was asked for, after COUNTER_ROOT; "": the list. */
static const char *onward_of(struct turn *turn)
{
    const struct counter_request *request = turn->request;
    const char *query = "";
    if (turn->station[0] != '\0') {
        query = arena_printf(turn->arena, "?station=%s", turn->station);
    }
    if (request->tab != NULL) {
        query =
            counter_add_query(turn->arena, query, arena_printf(turn->arena, "tab=%s", turn->tab));
    }
    const char *link = arena_printf(turn->arena, "%s%s", request->path, query);
    if (!draft_link_is_good(link)) {
        return "";
    }
    turn->query = query;
    return link;
}

/* Pages with forms keep their address while the member signs in again. A file is no page. */
static bool has_forms(const char *path)
{
    return (str_starts(path, COUNTER_LEDGER "/") && !ledger_is_file(path)) ||
           str_starts(path, COUNTER_STUDIO "/") || str_equal(path, "/jot") ||
           str_equal(path, "/sessions");
}

static void show_sign_in(struct turn *turn, const char *ticket)
{
    static const struct {
        const char *word;
        enum sign_in_why why;
    } words[] = {
        {"wrong", WHY_WRONG}, {"busy", WHY_BUSY}, {"out", WHY_OUT}, {"station", WHY_STATION}};
    struct html html;
    const char *said = turn->request->why != NULL ? turn->request->why : "";
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        turn->why = str_equal(words[i].word, said) ? words[i].why : turn->why;
    }
    const char *onward = has_forms(turn->request->path) ? onward_of(turn) : "";
    counter_begin_page(turn, &html);
    page_sign_in(&html, turn->why, ticket, onward, str_equal(said, "kept"));
    counter_answer_page(turn->answer, 200, html_end(&html));
}

static void show_guests(struct turn *turn)
{
    struct html html;
    const char *find = turn->session->guest;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *guests = counter_ask_desk(turn, "guests", "", find);
    json_t *there = find[0] == '\0' ? counter_ask_desk(turn, "there", "", "") : NULL;
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, turn->session, list, "");
    page_guests(&html, turn->session, guests, find, there, turn->member.station);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(guests);
    json_decref(there);
    if (!turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
}

static void show_lost(struct turn *turn)
{
    struct html html;
    const char *find = turn->session->guest;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *guests = find[0] != '\0' ? counter_ask_desk(turn, "guests", "", find) : NULL;
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, turn->session, list, "");
    page_lost(&html, turn->session, guests, find);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(guests);
}

static void show_slip(struct turn *turn, const char *ticket)
{
    struct html html;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *guest = counter_ask_desk(turn, "guest", ticket, "");
    json_t *slip = counter_ask_desk(turn, "slip", ticket, "");
    json_t *matter = counter_ask_desk(turn, "matter", ticket, "");
    json_t *held = counter_ask_desk(turn, "held", ticket, "");
    struct slip_answers answers = {.guest = json_object_get(guest, "guest"),
                                   .slip = json_object_get(slip, "slip"),
                                   .matter = json_object_get(matter, "matter"),
                                   .held = json_object_get(held, "held")};
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk at-slip\">\n");
    page_overview(&html, turn->session, list, ticket);
    page_slip(&html, turn->session, &turn->member, &answers, ticket);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(guest);
    json_decref(slip);
    json_decref(matter);
    json_decref(held);
    if (!turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
}

static void show_hand_over(struct turn *turn)
{
    struct html html;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *answer = counter_ask_desk(turn, "hand_over", "", turn->session->receiver);
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, turn->session, list, "");
    page_hand_over(&html, turn->session, &turn->member, answer);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(answer);
    if (!turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
}

/* What begins with who somebody is. False: the path is none of these. */
static bool show_who(struct turn *turn)
{
    static const char slip[] = "/slip/";
    const char *path = turn->request->path;
    char ticket[TICKET_SIZE];
    bool is_today = str_equal(path, "/guests"), is_lost = str_equal(path, "/lost");
    if ((is_today || is_lost) && !turn->request->is_by_itself) {
        keys_wipe(turn->session->guest, sizeof turn->session->guest);
    }
    if (is_today || str_equal(path, FOUND_GUESTS)) {
        show_guests(turn);
    } else if (is_lost || str_equal(path, FOUND_LOST)) {
        show_lost(turn);
    } else if (str_starts(path, slip) && number_parse(path + strlen(slip), ticket)) {
        show_slip(turn, ticket);
    } else if (str_equal(path, "/hand_over") || str_equal(path, COUNTER_RECEIVES)) {
        if (!str_equal(path, COUNTER_RECEIVES) && !turn->request->is_by_itself) {
            turn->session->receiver[0] = '\0';
        }
        show_hand_over(turn);
    } else {
        return false;
    }
    return true;
}

static void show_desk(struct turn *turn, const char *ticket)
{
    struct html html;
    struct session *session = turn->session;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    json_t *matter = ticket[0] != '\0' ? counter_ask_desk(turn, "matter", ticket, "") : NULL;
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, session, list, ticket);
    if (ticket[0] != '\0') {
        page_matter(&html, session, &turn->member, json_object_get(matter, "matter"), ticket);
    } else {
        page_nothing_chosen(&html, session);
    }
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(matter);
    if (!turn->request->is_by_itself) {
        session->outcome = OUTCOME_NOTHING;
    }
}

/* A page of its own beside the list: what the desk says of it. */
static void show_beside(struct turn *turn, const char *what, const char *text,
                        void (*put)(struct html *, const struct session *, const json_t *))
{
    struct html html;
    json_t *list = counter_ask_desk(turn, "list", "", ""),
           *answer = counter_ask_desk(turn, what, "", text);
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, turn->session, list, "");
    put(&html, turn->session, answer);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    json_decref(answer);
    if (!turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
}

/* Each call that is noted has a draft of its own, which the tab in the address names. */
static void show_jot(struct turn *turn)
{
    struct html html;
    json_t *list = counter_ask_desk(turn, "list", "", "");
    turn->query = arena_printf(turn->arena, "?tab=%s", turn->tab);
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"desk\">\n");
    page_overview(&html, turn->session, list, "");
    page_jot(&html, turn->session, turn->tab);
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
    json_decref(list);
    if (!turn->request->is_by_itself) {
        turn->session->outcome = OUTCOME_NOTHING;
    }
}

static void put_shelf(struct html *html, const struct session *session, const json_t *answer)
{
    (void)session;
    page_shelf(html, answer);
}

static void put_receipts(struct html *html, const struct session *session, const json_t *answer)
{
    if (!page_receipts(html, answer)) {
        page_nothing_chosen(html, session);
    }
}

static void show_found(struct turn *turn, const char *find, const char *page)
{
    str_copy(turn->session->guest, sizeof turn->session->guest, find);
    counter_go_to(turn->arena, turn->answer, "", page);
}

/* A slip that is scanned into the search opens its matter; true: so it is. */
static bool look_for(struct turn *turn, const char *find)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    struct session *session = turn->session;
    session->find[0] = '\0';
    if (ticket_parse_scan(find, number, token)) {
        struct right_matter matter;
        if (member_matter(turn->store, &turn->member, number, &matter) && matter.is_booking) {
            show_found(turn, number, FOUND_GUESTS);
        } else {
            counter_go_to(turn->arena, turn->answer, number, "");
        }
        return true;
    }
    if (str_copy(session->find, sizeof session->find, find)) {
        utf8_strip_controls(session->find, false);
    }
    return false;
}

/* What is chosen of the list stays so while matters are opened. True: the answer is made. */
static bool take_query(struct turn *turn)
{
    const char *view = turn->request->view, *find = turn->request->find;
    struct session *session = turn->session;
    if (view != NULL) {
        str_copy(session->view, sizeof session->view, str_equal(view, "all") ? "" : view);
    }
    if (find == NULL) {
        return false;
    }
    char *typed = arena_strdup(turn->arena, utf8_is_valid(find, strlen(find)) ? find : "");
    utf8_tidy_typed(typed);
    return look_for(turn, typed);
}

void counter_show(struct turn *turn)
{
    static const char matter[] = "/matter/", receipts[] = "/receipts/";
    const char *path = turn->request->path;
    char ticket[TICKET_SIZE] = "";
    if (str_equal(path, "/here")) {
        /* Whoever is about to send something asks whether it would arrive, and in whose name. */
        const char *who =
            turn->found == SESSION_IN ? arena_printf(turn->arena, "in %s", turn->member.id) : "out";
        *turn->answer = (struct counter_answer){
            .status = 200, .type = "text/plain", .body = who, .body_len = strlen(who)};
        return;
    }
    if (str_equal(path, "/sessions") && turn->found == SESSION_IN &&
        page_has_sessions(&turn->member)) {
        show_beside(turn, "sessions", "all", page_sessions);
        return;
    }
    if (str_starts(path, COUNTER_LEDGER "/") && turn->found == SESSION_IN) {
        (str_starts(path, COUNTER_LEDGER "/" PEOPLE_IMPORT_PATH) ? counter_import_show
                                                                 : ledger_show)(turn);
        return;
    }
    struct jot_form form;
    if (str_equal(path, "/jot") && turn->found == SESSION_IN &&
        jot_find(turn->store, turn->member.id, &form)) {
        show_jot(turn);
        return;
    }
    if (str_equal(path, "/tell") && turn->found == SESSION_IN) {
        show_beside(turn, "concerned", "", page_tell);
        return;
    }
    if (str_equal(path, "/shelf") && turn->found == SESSION_IN) {
        show_beside(turn, "shelf", "all", put_shelf);
        return;
    }
    if (str_starts(path, receipts) && turn->found == SESSION_IN) {
        show_beside(turn, "receipts", path + strlen(receipts), put_receipts);
        return;
    }
    bool is_matter = str_starts(path, matter) && number_parse(path + strlen(matter), ticket);
    if (turn->found == SESSION_IN && show_who(turn)) {
        return;
    }
    bool waits = turn->found != SESSION_IN && has_forms(path);
    if (!is_matter && !waits && path[0] != '\0' && !str_equal(path, "/")) {
        counter_go_to(turn->arena, turn->answer, "", "");
    } else if (turn->found != SESSION_IN) {
        show_sign_in(turn, ticket);
    } else if (!take_query(turn)) {
        show_desk(turn, ticket);
    }
}

/* By a form, as an address with somebody's name or number in it stays in browsers and logs. */
void counter_search(struct turn *turn)
{
    char typed[FIND_TYPED_SIZE];
    bool is_guest = str_equal(turn->request->path, "/guests");
    bool is_lost = str_equal(turn->request->path, "/lost");
    if (turn->found != SESSION_IN) {
        counter_go_to(turn->arena, turn->answer, "", "");
        return;
    }
    counter_take_typed(turn, "find", typed, sizeof typed);
    if (is_guest || is_lost) {
        show_found(turn, typed, is_lost ? FOUND_LOST : FOUND_GUESTS);
    } else if (!look_for(turn, typed)) {
        counter_go_to(turn->arena, turn->answer, "", "");
    }
    keys_wipe(typed, sizeof typed);
}

/* ---- 导入表格 (features/residents/import.h): a file is sent and previewed, and waits in the
 * session, never on a disk, until it is confirmed or the session ends. Both forms are
 * multipart/form-data. ---- */

enum { IMPORT_ROWS_SHOWN = 100 };

static const char *take_word(const struct turn *turn, const char *name)
{
    struct upload field = upload_field(turn->request->form, turn->request->form_len, name);
    return arena_strndup(turn->arena, field.data, field.len < CONTENT_ID_SIZE ? field.len : 0);
}

/* The ledger says who has this page, at which station, and what is above it. */
static bool find_page(struct turn *turn, const char *path, struct ledger_page *page)
{
    *page =
        ledger_page_at(turn, str_starts(path, PEOPLE_IMPORT_PATH) ? arena_strdup(turn->arena, path)
                                                                  : PEOPLE_IMPORT_PATH);
    return str_starts(page->path, PEOPLE_IMPORT_PATH);
}

static void begin_upload(struct html *html, const char *link)
{
    html_wrap(html,
              "<form method=\"post\" action=\"" COUNTER_ROOT COUNTER_IMPORT "\" class=\"write\""
              " enctype=\"multipart/form-data\" data-page=\"",
              link, "\">");
    html_hidden(html, "token", html->token);
}

static void end_upload(struct html *html, enum msg label)
{
    html_put(html, "<button class=\"chip large filled\">");
    html_msg(html, label);
    html_put(html, "</button></form>\n");
}

static void put_show_all(struct html *html, const struct ledger_page *page)
{
    begin_upload(html, ledger_link(html->arena, page->path));
    html_hidden(html, "at", page->path);
    html_hidden(html, "station", page->station);
    html_hidden(html, "rows", "all");
    html_put(html, "<button class=\"chip\">");
    html_msg(html, MSG_IMPORT_SHOW_ALL);
    html_put(html, "</button></form>\n");
}

/* plan: NULL before a file is chosen. */
static void show_import(struct turn *turn, const struct ledger_page *page,
                        const struct import_plan *plan, size_t most)
{
    struct html html;
    struct studio_view view = {.root = COUNTER_LEDGER, .path = PEOPLE_IMPORT_PATH};
    const char *name = text_in(
        catalogue_find_station(store_catalogue(turn->store), page->station)->name, turn->lang);
    bool is_due = plan != NULL && import_is_due(plan);
    counter_begin_page(turn, &html);
    html_put(&html, "<main class=\"studio ledger\">\n");
    page_put_top(&html, ledger_link(turn->arena, page->up), text_get(turn->lang, MSG_IMPORT_TITLE),
                 name);
    html_put(&html, "</div>\n");
    if (plan != NULL) {
        view.outline = import_outline(plan, turn->lang, most, turn->arena);
    } else {
        view.outline = import_help(turn->store, turn->lang, turn->arena);
    }
    parts_put(&html, &view, 1U << OUTLINE_NOTE);
    if (plan == NULL) {
        html_wrap(&html, "<p class=\"hint\">", text_get(turn->lang, MSG_IMPORT_RULES), "</p>");
    }
    if (is_due) { /* The clerk comes to the doubtful rows before the button that imports them. */
        parts_put(&html, &view, ~(1U << OUTLINE_NOTE));
    }
    begin_upload(&html, ledger_link(turn->arena, page->path));
    html_hidden(&html, "at", page->path);
    html_hidden(&html, "station", page->station);
    if (is_due) {
        html_hidden(&html, "plan", arena_printf(turn->arena, "%" PRIx64, plan->digest));
    } else {
        buf_printf(&html.out, "<input type=\"file\" name=\"table\" required data-most=\"%d\"",
                   SPREADSHEET_FILE_MAX);
        html_wrap(&html, " data-large=\"", text_get(turn->lang, MSG_IMPORT_TOO_LARGE), "\"");
        html_wrap(&html, " aria-label=\"", text_get(turn->lang, MSG_IMPORT_FILE), "\">");
        html_wrap(&html, "<p class=\"hint\">", text_get(turn->lang, MSG_IMPORT_FILE), "</p>");
    }
    end_upload(&html, is_due ? MSG_IMPORT_CONFIRM : MSG_IMPORT_PREVIEW);
    if (!is_due) {
        parts_put(&html, &view, ~(1U << OUTLINE_NOTE));
    }
    if (plan != NULL && import_hides_rows(plan, most)) {
        put_show_all(&html, page);
    }
    html_put(&html, "</main>\n");
    counter_answer_page(turn->answer, 200, html_end(&html));
}

void counter_import_show(struct turn *turn)
{
    struct ledger_page page;
    if (find_page(turn, turn->request->path + strlen(COUNTER_LEDGER "/"), &page)) {
        show_import(turn, &page, NULL, 0);
    } else {
        ledger_show(turn);
    }
}

/* Of the file that the session holds. A large plan needs an arena of its own. */
static void preview(struct turn *turn, const struct ledger_page *page, size_t most)
{
    struct buf *table = &turn->session->table;
    struct arena arena = {0};
    struct import_plan plan =
        import_plan(&(struct import_request){turn->store, turn->counter->keys, &turn->member,
                                             page->station, turn->lang, table->data, table->len},
                    &arena);
    if (!import_is_due(&plan) && !import_hides_rows(&plan, most)) {
        buf_wipe(table);
    }
    /* The plan's hash tells previews apart. A preview also shows what the register had before. */
    struct access_shown shown = {.n = 0};
    access_add_shown(&shown, arena_printf(&arena, "%" PRIx64, plan.digest));
    access_describe_reading(turn->member.id, page->station, page->path, &shown, &turn->job->access);
    show_import(turn, page, &plan, most);
    arena_wipe(&arena);
    arena_fini(&arena);
}

enum counter_next counter_import_take(struct turn *turn)
{
    char token[COUNTER_TOKEN_SIZE];
    struct counter_job *job = turn->job;
    counter_make_token(turn, token);
    if (!str_equal(take_word(turn, "token"), token)) {
        counter_refuse(turn, 403, MSG_COUNTER_OLD_PAGE);
        return COUNTER_ANSWERS;
    }
    struct ledger_page page = {0};
    (void)str_copy(turn->station, sizeof turn->station, take_word(turn, "station"));
    bool may = turn->found == SESSION_IN && find_page(turn, take_word(turn, "at"), &page);
    struct upload file = upload_field(turn->request->form, turn->request->form_len, "table");
    if (may && file.data != NULL) {
        buf_wipe(&turn->session->table);
        buf_append(&turn->session->table, file.data, file.len);
        preview(turn, &page, IMPORT_ROWS_SHOWN);
        return COUNTER_ANSWERS;
    }
    /* Confirmed twice, or too late: the page above shows how it stands. */
    if (!may || turn->session->table.len == 0) {
        counter_redirect(turn->answer, may ? ledger_link(turn->arena, page.up) : COUNTER_ROOT);
        return COUNTER_ANSWERS;
    }
    if (str_equal(take_word(turn, "rows"), "all")) {
        preview(turn, &page, SIZE_MAX);
        return COUNTER_ANSWERS;
    }
    job->is_import = true;
    job->member = turn->member;
    job->personal = turn->session->table;
    turn->session->table = (struct buf){0};
    buf_puts(&job->said, take_word(turn, "plan"));
    (void)str_copy(job->origin, sizeof job->origin, page.station);
    job->read = import_job_read;
    return COUNTER_READS;
}
