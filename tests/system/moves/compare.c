/* Compares what the kiosk, the phone page and the staff pages say about each ticket, and which
 * buttons they offer. */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/passed_words.h"
#include "core/spreadsheet/spreadsheet.h"
#include "features/data_rights/copy.h"
#include "lib/db/db.h"
#include "service/api/request.h"
#include "service/public/ticket.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)

void walk_expect(struct walk *walk, int slip, const char *surface, const char *got,
                 const char *expected)
{
    if (!str_equal(got, expected)) {
        walk_fail(walk, slip, surface, FORMAT("it says “%s” and not “%s”", got, expected));
    }
}

void walk_expect_int(struct walk *walk, int slip, const char *surface, int64_t got,
                     int64_t expected)
{
    walk_expect(walk, slip, surface, FORMAT("%lld", (long long)got),
                FORMAT("%lld", (long long)expected));
}

void walk_expect_in(struct walk *walk, int slip, const char *surface, const char *html,
                    const char *text)
{
    if (strstr(html, text) == nullptr) {
        walk_fail(walk, slip, surface, FORMAT("it lacks “%s”", text));
    }
}

const char *walk_find_element(struct walk *walk, const char *html, const char *name,
                              const char *text)
{
    const char *start = FORMAT("<%s", name), *stop = FORMAT("</%s>", name), *end = nullptr;
    for (const char *at = strstr(html, "<main");
         at != nullptr && (at = strstr(at, start)) != nullptr &&
         (end = strstr(at, stop)) != nullptr;
         at = end) {
        const char *element = FORMAT("%.*s", (int)(end - at), at);
        if (strstr(element, text) != nullptr) {
            return element;
        }
    }
    return "";
}

const char *walk_select(struct walk *walk, int slip, const char *sql)
{
    struct query *row = db_query(store_db(walk->hub), sql, "s", walk->tickets[slip]);
    const char *value = query_next(row) ? FORMAT("%s", query_text(row, 0)) : "";
    query_end(row);
    return value;
}

const char *walk_read_copy(struct walk *walk, int slip, const char *kind)
{
    struct ledger_call call = {.store = walk->hub,
                               .keys = walk->phone.host.keys,
                               .member = &walk->manager,
                               .now = walk->home.world.clock.wall,
                               .arena = &walk->phone.arena,
                               .catalogue = store_catalogue(walk->hub),
                               .station = "demo"};
    struct rights_record record = {.op = db_int(store_db(walk->hub), 0,
                                                "SELECT op FROM ticket WHERE number = ?1", "s",
                                                walk->tickets[slip]),
                                   .id = "",
                                   .kind = kind,
                                   .ticket = walk->tickets[slip],
                                   .title = ""};
    struct rights_line *lines = nullptr;
    size_t n = rights_copy_record(&call, &record, &lines);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(lines[i].label, text_get(LANG_ZH, MSG_RIGHTS_STATE))) {
            return lines[i].text;
        }
    }
    return "";
}

const char *walk_find_text(struct walk *walk, const char *html, const char *mark)
{
    const char *at = strstr(html, mark);
    at = at != nullptr ? strchr(at, '>') : nullptr;
    return at != nullptr ? FORMAT("%.*s", (int)strcspn(at + 1, "<"), at + 1) : "";
}

static const struct ticket_description *describe(struct walk *walk, int slip, struct store *store)
{
    struct ticket_view view = walk_read_slip(walk, store, slip);
    struct ticket_reading *reading = arena_alloc(&walk->phone.arena, sizeof *reading);
    *reading =
        public_ticket_read(store, &view, LANG_ZH, walk->home.world.clock.wall, &walk->phone.arena);

    return ticket_describe(reading);
}

static const char *list_times(struct walk *walk, const struct ticket_description *description)
{
    const char *all = description->state;
    for (const struct ticket_line *line = description->lines;
         line < description->lines + description->lines_n; line++) {
        all = line->role == LINE_TIME ? FORMAT("%s, %s %s", all, line->label, line->value) : all;
    }
    return all;
}

/* Returns whether an offline kiosk hides details of this request that the hub shows. A kiosk does
 * not keep a form that was removed from the content, so offline it treats that form's requests as
 * confidential, and shows no outside repairer, agreed visit, staff arrival or reply. */
static bool hides_details(struct walk *walk, int slip)
{
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    bool has_reply = false;
    for (size_t i = 0; i < view.events_len; i++) {
        has_reply = has_reply || str_equal(view.events[i].kind, "reply");
    }
    return view.is_request &&
           (view.status.passed != PASSED_NO || view.party[0] != '\0' || view.agreed_at != 0 ||
            view.came_at != 0 || (has_reply && view.status.state == REQUEST_FILED)) &&
           catalogue_find_request(store_catalogue(walk->hub), view.programme) == nullptr;
}

/* Checks the progress list on the phone's page: each step that has not happened yet must have an
 * empty ring. */
static void compare_progress(struct walk *walk, int slip)
{
    const struct ticket_description *told = describe(walk, slip, walk->hub);
    const char *steps =
        walk_find_element(walk, walk_read(walk, ON_PHONE, slip), "ol", "class=\"steps\"");
    for (size_t i = 0; told->reached > 0 && i < told->progress_n; i++) {
        const char *name = told->progress[i].name;
        walk_expect_in(walk, slip, "the phone's progress", steps, name);
        walk_expect_int(walk, slip, FORMAT("the ring before %s", name),
                        strstr(steps, FORMAT("\"ring\"></span>%s<", name)) != nullptr,
                        i >= told->reached);
    }
}

const char *walk_predict_heading(struct walk *walk, int slip, const char *state)
{
    bool is_just_sent = db_int(store_db(walk->hub), 0,
                               "SELECT 1 FROM request WHERE ticket = ?1 AND filed_at > ?2 UNION"
                               " SELECT 1 FROM ticket_event WHERE ticket = ?1 AND at > ?2"
                               " AND kind = 'reopen'",
                               "si", walk->tickets[slip], walk->home.world.clock.wall - HOUR_S);
    return is_just_sent && str_equal(state, "还没人接") ? "收到了" : state;
}

static void compare_descriptions(struct walk *walk, int slip)
{
    compare_progress(walk, slip);
    walk_expect(walk, slip, "the phone",
                walk_find_text(walk, walk_read(walk, ON_PHONE, slip), "<h1"),
                walk_predict_heading(walk, slip, describe(walk, slip, walk->hub)->state));
    if (hides_details(walk, slip)) {
        return;
    }
    walk_expect(walk, slip, "the offline kiosk",
                list_times(walk, describe(walk, slip, walk->home.world.kiosks[0].store)),
                list_times(walk, describe(walk, slip, walk->hub)));
}

static void compare_residents(struct walk *walk, int slip)
{
    static const enum op_kind kinds[] = {OP_WITHDRAW, OP_CONFIRM, OP_REOPEN};
    struct ticket_view online = walk_read_slip(walk, walk->hub, slip);
    struct ticket_view offline = walk_read_slip(walk, walk->home.world.kiosks[0].store, slip);
    const char *html = walk_read(walk, ON_PHONE, slip);

    if (hides_details(walk, slip)) {
        walk_expect(walk, slip, "the offline slip", FORMAT("%s%s", offline.state, offline.party),
                    online.state);
        walk_expect_int(walk, slip, "the offline slip's visit", offline.agreed_at, 0);
        return;
    }
    walk_expect(walk, slip, "the offline slip", request_told_word(&offline.status),
                request_told_word(&online.status));
    walk_expect(walk, slip, "the offline slip's party", offline.party, online.party);
    walk_expect(walk, slip, "the offline slip's kind", offline.programme, online.programme);

    if (offline.due_at != online.due_at || offline.agreed_at != online.agreed_at ||
        offline.party_comes_at != online.party_comes_at || offline.rating != online.rating ||
        offline.status.noted_rating != online.status.noted_rating ||
        offline.status.is_confirmation_noted != online.status.is_confirmation_noted ||
        offline.events_len != online.events_len) {
        walk_fail(walk, slip, "the offline slip", "its times, rating or history differ");
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        bool has_button =
            strstr(html, FORMAT("name=\"move\" value=\"%s\"", op_kind_word(kinds[i]))) != nullptr;
        if (has_button != request_offers(&online.status, kinds[i], MOVER_VISITOR)) {
            walk_fail(walk, slip, "phone and kiosk offer different moves", op_kind_word(kinds[i]));
        }
    }
}

static void compare_staff(struct walk *walk, int slip)
{
    const char *on_web = walk_find_text(walk, walk_read(walk, ON_WEB, slip), "class=\"tag state");
    struct store *const stores[] = {walk->hub, walk->home.world.kiosks[0].store};
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    for (size_t i = 0; i < 2; i++) {
        json_auto_t *matter = walk_read_matter(walk, stores[i], slip);
        struct request_status status = request_status_parse(matter);
        walk_expect(walk, slip, i == 0 ? "the staff's kiosk" : "the staff's offline kiosk",
                    request_say(LANG_ZH, &status, TOLD_STAFF), on_web);
        walk_expect(walk, slip, "the staff's state", request_state_word(status.state), view.state);
    }
}

static void compare_api(struct walk *walk, int slip)
{
    struct api_call call = {
        .store = walk->hub, .arena = &walk->phone.arena, .now = walk->home.world.clock.wall};
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    json_auto_t *request = api_request_json(&call, walk->tickets[slip]);
    walk_expect(walk, slip, "the API's state", row_text(request, "state"), view.state);
    walk_expect(walk, slip, "the API's job", row_text(request, "passed_on"),
                passed_word(view.status.passed));
    walk_expect(walk, slip, "the API's party", row_text(json_object_get(request, "party"), "zh"),
                view.party);
    if (json_is_true(json_object_get(request, "referred")) != view.status.is_referred ||
        row_int(request, "rating") != view.rating + view.status.noted_rating) {
        walk_fail(walk, slip, "the API", "its referral or rating differs");
    }
}

/* ---- exports ---- */

static struct sheet read_export(struct walk *walk)
{
    struct workbook book = {};
    look(&walk->browser, "/requests.xlsx?view=all&date=today");
    if (walk->browser.location[0] != '\0') {
        follow(&walk->browser);
    }
    CHECK_INT(spreadsheet_read(&walk->phone.env, walk->browser.html, walk->browser.body_len,
                               &walk->phone.arena, &book),
              SPREADSHEET_READ);
    return book.n > 0 ? book.sheets[0] : (struct sheet){};
}

/* An SQL query for whether a request was settled in time, where the condition `came` also counts as
 * in time. It is a macro because the database layer caches a statement by the address of its
 * string, which must be static. */
#define JUDGE_TIME(came)                                                                           \
    "SELECT CASE WHEN r.closed_at <= p.due_at OR " came " THEN '按时' ELSE '晚了' END"             \
    " FROM request r JOIN request_promise p ON p.op = r.op WHERE r.ticket = ?1"

static const char *find_cell(const struct sheet *sheet, const char *ticket, enum msg head)
{
    char number[NUMBER_SHOWN_SIZE];
    size_t row = sheet->rows, column = sheet->columns;
    number_show(ticket, number);
    for (size_t i = 0; i < sheet->rows * sheet->columns; i++) {
        const char *text = sheet_cell(sheet, i / sheet->columns, i % sheet->columns).text;
        row = str_equal(text, number) ? i / sheet->columns : row;
        column = str_equal(text, text_get(LANG_ZH, head)) ? i % sheet->columns : column;
    }
    return sheet_cell(sheet, row, column).text;
}

static void compare_exports(struct walk *walk, int slip, const struct sheet *sheet)
{
    const char *ticket = walk->tickets[slip];
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    walk_expect(
        walk, slip, "report_request",
        walk_select(
            walk, slip,
            "SELECT state || coalesce(passed_on, '') FROM report_request WHERE ticket = ?1"),
        FORMAT("%s%s", view.state, passed_word(view.status.passed)));
    walk_expect(walk, slip, "the resident's copy", walk_read_copy(walk, slip, "request"),
                request_say(LANG_ZH, &view.status, TOLD_RESIDENT));
    if (walk_select(walk, slip, "SELECT merged_into FROM request WHERE ticket = ?1")[0] != '\0') {
        return; /* A request that was merged as a duplicate does not count as separate work. */
    }
    char due[MINUTE_TEXT_SIZE] = "";
    if (view.due_at != 0) {
        minute_write(view.due_at, due);
    }
    walk_expect(walk, slip, "the workbook's state", find_cell(sheet, ticket, MSG_REQUESTS_STATE),
                request_say(LANG_ZH, &view.status, TOLD_STAFF));
    walk_expect(walk, slip, "the workbook's due time", find_cell(sheet, ticket, MSG_REQUESTS_DUE),
                due);
    /* A request's urgency stays the same whatever the content says later. It is not checked after a
     * reopening or a reclassification, which set a new time limit. */
    if (walk_select(
            walk, slip,
            "SELECT kind FROM ticket_event WHERE ticket = ?1 AND kind IN('reopen', 'reclassify')")
            [0] == '\0') {
        walk_expect(walk, slip, "the workbook's urgency",
                    find_cell(sheet, ticket, MSG_REQUESTS_HOW_URGENT), walk->table->urgency);
    }
    if (request_is_completed(view.status.state) && view.status.role != REQUEST_ROLE_CLAIM) {
        const char *kept = find_cell(sheet, ticket, MSG_REQUESTS_KEPT);
        const char *counted = walk_select(walk, slip,
                                          walk->table->is_arrival ? JUDGE_TIME(WALK_CAME_IN_TIME)
                                                                  : JUDGE_TIME("FALSE"));
        walk_expect_in(walk, slip, "the workbook, unlike the reports", kept, counted);
        walk_expect_in(walk, slip, "the staff web page", walk_read(walk, ON_WEB, slip),
                       FORMAT(">%s<", kept));
    }
}

/* Checks that the test's table of moves has every button that this surface shows for the ticket. In
 * the markup, a button's name follows the text `mark`. */
static void check_all_walked(struct walk *walk, int slip, enum walk_surface surface,
                             const char *mark)
{
    for (const char *at = strstr(walk_read(walk, surface, slip), mark); at != nullptr;
         at = strstr(at, mark)) {
        at += strlen(mark);
        const char *name = FORMAT("%.*s", (int)strcspn(at, "\""), at);
        /* The button 知道了 ("seen") does not change the ticket, and told_news.c tests it. */
        bool is_known = str_equal(name, "seen") ||
                        strstr(walk->table->unwalked, FORMAT(" %s ", name)) != nullptr;
        for (const struct walk_move *move = walk->table->moves; move->name != nullptr; move++) {
            is_known |=
                move->surface == surface &&
                str_equal(move->page != nullptr ? move->page : walk_name_button(move), name);
        }
        if (!is_known) {
            walk_fail(walk, slip, "the table of moves lacks a button", name);
        }
    }
}

void walk_compare(struct walk *walk)
{
    bool has_requests = walk->table->subject == OF_REQUESTS;
    struct sheet sheet = has_requests ? read_export(walk) : (struct sheet){};
    for (int slip = 0; slip < walk->slips; slip++) {
        if (walk->table->subject != OF_OTHERS) {
            compare_descriptions(walk, slip);
        }
        if (has_requests) {
            compare_residents(walk, slip);
            compare_staff(walk, slip);
            compare_api(walk, slip);
            compare_exports(walk, slip, &sheet);
        }
        for (enum walk_surface on = ON_PHONE; walk->table->unwalked != nullptr && on < ON_KIOSK;
             on++) {
            check_all_walked(walk, slip, on, "name=\"move\" value=\"");
            check_all_walked(
                walk, slip, on,
                on == ON_WEB ? FORMAT("href=\"/counter/matter/%s/", walk->tickets[slip]) : "?do=");
        }
        if (walk->table->compare != nullptr) {
            walk->table->compare(walk, slip);
        }
    }
}
