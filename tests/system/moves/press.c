/* Performs a test move (one user action) by finding its button on the kiosk, the phone page or the
 * staff page, and pressing it. */
#include <assert.h>
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/i18n/msg/requests.h"
#include "features/jobs/link.h"
#include "features/requests/matter.h"
#include "lib/db/db.h"
#include "service/intent/addition.h"
#include "service/staff_api/token.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)

constexpr int SHOWN = 200;
constexpr int REDIRECTED = 303;

static const char *find_lead(struct walk *walk, int slip)
{
    return walk_select(walk, slip, "SELECT lead FROM ticket WHERE number = ?1");
}

const char *walk_make_token(struct walk *walk, int slip)
{
    struct ticket said = {.kind =
                              walk->table->subject == OF_BOOKINGS ? TICKET_BOOKING : TICKET_REQUEST,
                          .issued_at = TEST_NOW,
                          .verdict = VERDICT_ACCEPTED};
    char *token = arena_alloc(&walk->phone.arena, TOKEN_TEXT_SIZE);
    str_copy(said.number, sizeof said.number, find_lead(walk, slip));
    if (number_enrolment(said.number) == NUMBER_OF_HUB) {
        const struct desk desk = {.store = walk->hub, .keys = &walk->home.world.hub.keys};
        CHECK(token_make(&desk, &said, token));
    } else {
        ticket_sign(&said, &walk->home.world.kiosks[0].keys, token);
    }
    return token;
}

const char *walk_look(struct walk *walk, const char *path)
{
    look(&walk->browser, path);

    walk_expect_int(walk, 0, path, walk->browser.status, SHOWN);
    return arena_strdup(&walk->phone.arena, walk->browser.html);
}

static const char *open_page(struct walk *walk, enum walk_surface surface, int slip,
                             const char *suffix)
{
    struct phone *phone = &walk->phone;
    const char *ticket = walk->tickets[slip];
    bool is_booking = walk->table->subject == OF_BOOKINGS;
    struct job job;
    /* Each HTTP request comes from a new client address, because a single one would reach its rate
     * limit. */
    phone->client++;
    if (surface == ON_WEB) {
        return walk_look(walk, FORMAT("/%s/%s%s", is_booking ? "slip" : "matter", ticket, suffix));
    }
    if (surface == ON_PHONE) {
        phone_get(phone, FORMAT("/T/%s.%s%s", find_lead(walk, slip), walk_make_token(walk, slip),
                                is_booking ? FORMAT("?date=%s", ticket) : ""));
        CHECK_INT(phone->status, SHOWN);
    } else if (job_find_current(walk->hub, ticket, &phone->arena, &job)) {
        phone_get(phone, FORMAT("%s%s", job_link_make_path(phone->host.keys, job.id, &phone->arena),
                                suffix));
    } else {
        return "";
    }
    return phone->body;
}

const char *walk_read(struct walk *walk, enum walk_surface surface, int slip)
{
    assert(surface < ON_KIOSK);
    if (walk->pages[slip][surface] == nullptr) {
        walk->pages[slip][surface] = open_page(walk, surface, slip, "");
    }
    return walk->pages[slip][surface];
}

struct ticket_view walk_read_slip(struct walk *walk, struct store *store, int slip)
{
    SCOPED_BUF json = {};
    struct ticket_view view = {};
    const struct hub_keys *keys = store == walk->hub ? walk->phone.host.keys : nullptr;
    CHECK(query_ticket_opened_json(store, keys, walk->tickets[slip], &json, nullptr) &&
          ticket_view_parse(json.data, &walk->phone.arena, &view) == OK);
    return view;
}

json_t *walk_read_matter(struct walk *walk, struct store *store, int slip)
{
    SCOPED_BUF text = {};
    CHECK(matter_put(store, &walk->manager, walk->tickets[slip], &text));
    json_t *matter = json_loadb(text.data, text.len, JSON_REJECT_DUPLICATES, nullptr);
    CHECK(matter != nullptr);
    return matter;
}

static const char *make_new_text(struct walk *walk)
{
    return FORMAT("typed%lldhere", (long long)walk->steps);
}

/* ---- pages ---- */

/* Returns the value to send for the form field `name`, or NULL if the page lacks the field or that
 * choice. In `value`, "#" stands for a new text, "@N" for the ticket number of slip N, and "*" for
 * the last value that the page offers. */
static const char *fill_field(struct walk *walk, const char *html, const char *name,
                              const char *value)
{
    const char *mark = FORMAT("name=\"%s\" value=\"", name), *last = nullptr;
    if (value[0] == '#') {
        return strstr(html, FORMAT("name=\"%s\"", name)) != nullptr ? make_new_text(walk) : nullptr;
    }
    if (value[0] != '*') {
        value = value[0] == '@' ? walk->tickets[value[1] - '0'] : value;
        return strstr(html, FORMAT("%s%s\"", mark, value)) != nullptr ? value : nullptr;
    }
    for (const char *at = strstr(html, mark); at != nullptr; at = strstr(at + 1, mark)) {
        last = at + strlen(mark);
    }
    return last != nullptr ? FORMAT("%.*s", (int)strcspn(last, "\""), last) : nullptr;
}

static const char *fill_form(struct walk *walk, const char *html, const char *fields)
{
    const char *all = "";
    for (const char *at = fields; at != nullptr && *at != '\0'; at += *at == '&') {
        int len = (int)strcspn(at, "&"), name_len = (int)strcspn(at, "=");
        const char *name = FORMAT("%.*s", name_len, at);
        const char *value =
            fill_field(walk, html, name, FORMAT("%.*s", len - name_len - 1, at + name_len + 1));
        if (value == nullptr) {
            return nullptr;
        }
        all = FORMAT("%s%s=%s&", all, name, value);
        at += len;
    }
    return all;
}

const char *walk_name_button(const struct walk_move *move)
{
    return move->button != nullptr ? move->button : op_kind_word(move->kind);
}

static bool press_on_page(struct walk *walk, const struct walk_move *move, int slip)
{
    bool is_web = move->surface == ON_WEB;
    const char *word = walk_name_button(move), *mark = FORMAT("name=\"move\" value=\"%s\"", word);
    const char *suffix =
        FORMAT("%s%s", is_web ? "/" : "?do=", move->page != nullptr ? move->page : word);
    const char *html = walk_read(walk, move->surface, slip);
    if (strstr(html,
               FORMAT("%s%s\"", is_web ? FORMAT("/counter/matter/%s", walk->tickets[slip]) : "",
                      suffix)) != nullptr) {
        html = open_page(walk, move->surface, slip, suffix);
        if (strstr(html, text_get(LANG_ZH, MSG_REQUESTS_NOT_NOW)) != nullptr) {
            walk_fail(walk, slip, "a link leads to a move that is not possible", word);
        }
    }
    const char *fields =
        strstr(html, mark) != nullptr ? fill_form(walk, html, move->fields) : nullptr;
    if (fields == nullptr) {
        return false;
    }
    if (strstr(html, FORMAT("type=\"hidden\" %s", mark)) == nullptr) {
        fields = FORMAT("%smove=%s", fields, word);
    }
    if (is_web) {
        free(walk->browser.html);
        walk->browser.html = memcpy(xalloc(strlen(html) + 1), html, strlen(html) + 1);
        submit(&walk->browser, mark, fields);
    } else {
        walk->phone.body = html;
        phone_send(&walk->phone, phone_find_form(&walk->phone, mark), fields);
    }
    int status = is_web ? walk->browser.status : walk->phone.status;
    if (status != REDIRECTED && status != SHOWN) {
        walk_fail(walk, slip, "the form came back", FORMAT("status %d", status));
    }
    return true;
}

/* ---- the kiosk ---- */

static const char *find_value(const struct walk_move *move, const char *start)
{
    const char *at = move->fields != nullptr ? strstr(move->fields, start) : nullptr;
    return at != nullptr ? at + strlen(start) : "";
}

static bool is_offered_to_staff(struct walk *walk, enum op_kind kind, int slip)
{
    json_t *matter = walk_read_matter(walk, walk->hub, slip),
           *moves = json_object_get(matter, "moves");
    bool is_offered = false;
    for (size_t i = 0; i < json_array_size(moves); i++) {
        is_offered |= str_equal(json_string_value(json_array_get(moves, i)), op_kind_word(kind));
    }
    json_decref(matter);
    return is_offered;
}

static const char *read_told_word(struct walk *walk, struct store *store, int slip)
{
    json_auto_t *matter = walk_read_matter(walk, store, slip);
    struct request_status status = request_status_parse(matter);
    return request_told_word(&status);
}

static int64_t count_stopped_jobs(const struct walk *walk)
{
    return db_int(store_db(walk->hub), 0, "SELECT count(*) FROM op WHERE kind = ?1", "s",
                  op_kind_word(OP_JOB_STOP));
}

/* Submits an op at the kiosk and syncs. The ticket's state that the kiosk shows before syncing must
 * be the one that the hub then gives, unless the hub goes on to stop a job whose partner
 * organisation is no longer in the content. */
static void send_from_kiosk(struct walk *walk, struct intent *intent, int slip)
{
    struct test_kiosk *kiosk = &walk->home.world.kiosks[0];
    struct intent_answer answer = walk_submit(walk, intent);
    if (answer.verdict.code != VERDICT_PROVISIONAL) {
        walk_fail(walk, slip, "the kiosk refused an offered move",
                  reason_word(answer.verdict.reason));
    }
    const char *foreseen = read_told_word(walk, kiosk->store, slip);
    int64_t stopped = count_stopped_jobs(walk);
    world_settle(&walk->home.world);
    if (stopped == count_stopped_jobs(walk) &&
        !str_equal(foreseen, read_told_word(walk, kiosk->store, slip))) {
        walk_fail(walk, slip, "the offline kiosk foresaw another state", foreseen);
    }
}

static bool press_as_staff(struct walk *walk, const struct walk_move *move, int slip)
{
    if (!is_offered_to_staff(walk, move->kind, slip)) {
        return false;
    }
    struct intent *intent = arena_array(&walk->phone.arena, 1, sizeof *intent);
    intent->kind = move->kind;
    intent->is_signed = true;
    intent->signer = walk->manager_keys;
    str_copy(intent->work.ticket, sizeof intent->work.ticket, walk->tickets[slip]);
    str_copy(intent->work.by, sizeof intent->work.by, walk->manager.id);
    str_copy(intent->work.to, sizeof intent->work.to, find_value(move, "to="));
    str_copy(intent->work.note, sizeof intent->work.note,
             find_value(move, "note=")[0] != '\0' ? make_new_text(walk) : "");
    send_from_kiosk(walk, intent, slip);
    return true;
}

static bool press_as_resident(struct walk *walk, const struct walk_move *move, int slip)
{
    struct request_status status = walk_read_slip(walk, walk->hub, slip).status;
    const char *rating = find_value(move, "rating=");
    bool may_rate = request_offers(&status, status.passed == PASSED_FINISHED ? OP_CONFIRM : OP_RATE,
                                   MOVER_VISITOR);
    bool has_words = move->kind == OP_ADD_WORDS;
    bool is_offered = has_words
                          ? strstr(walk_read(walk, ON_PHONE, slip), "id=\"add_words\"") != nullptr
                          : request_offers(&status, move->kind, MOVER_VISITOR);
    if (!is_offered || (rating[0] != '\0' && !may_rate)) {
        return false;
    }
    struct intent *intent = arena_array(&walk->phone.arena, 1, sizeof *intent);
    intent->kind = move->kind;
    CHECK(!has_words || intent_compose_addition(make_new_text(walk), intent));
    intent->move.rating = rating[0] != '\0' ? rating[0] - '0' : 0;
    str_copy(intent->move.ticket, sizeof intent->move.ticket, walk->tickets[slip]);
    str_copy(intent->move.token, sizeof intent->move.token, walk_make_token(walk, slip));
    send_from_kiosk(walk, intent, slip);
    return true;
}

/* ---- any move ---- */

static int count_in(const char *html, const char *text)
{
    int n = 0;
    for (const char *at = strstr(html, text); at != nullptr; at = strstr(at + 1, text)) {
        n++;
    }
    return n;
}

static void check_accepted(struct walk *walk, int slip, int64_t last_op)
{
    /* `promote` ops are not counted: the hub tries to promote a waiting visitor after every change,
     * and refuses that if no place is free. */
    int ops = 0;
    struct query *row = db_query(
        store_db(walk->hub),
        "SELECT kind, code FROM op WHERE n > ?1 AND kind NOT IN('open', 'read', 'promote')", "i",
        last_op);
    for (; query_next(row); ops++) {
        if (!str_equal(query_text(row, 1), "accepted")) {
            walk_fail(walk, slip, "the hub refused an offered move", query_text(row, 0));
        }
    }
    if (ops == 0) {
        walk_fail(walk, slip, "an offered move did nothing", "no op");
    }
}

static bool press_on_surface(struct walk *walk, const struct walk_move *move, int slip)
{
    if (move->press != nullptr) {
        return move->press(walk, move, slip);
    }
    if (move->surface == ON_KIOSK) {
        return press_as_resident(walk, move, slip);
    }
    if (move->surface == ON_STAFF_KIOSK) {
        return press_as_staff(walk, move, slip);
    }
    return press_on_page(walk, move, slip);
}

bool walk_press(struct walk *walk, const struct walk_move *move, int slip)
{
    const char *before = walk->history;
    bool has_text = move->fields != nullptr && strchr(move->fields, '#') != nullptr;
    const char *kept = move->kept;
    if (kept == nullptr && has_text) {
        kept = make_new_text(walk);
    }
    kept = walk->is_repeating ? nullptr : kept;
    int shown = kept != nullptr && move->kept != nullptr
                    ? count_in(walk_read(walk, move->reader, slip), kept)
                    : 0;
    int64_t last_op = world_int(walk->hub, "SELECT max(n) FROM op");
    walk->history = FORMAT("%s%s%s:%d", before, before[0] != '\0' ? " " : "", move->name, slip);
    if (!press_on_surface(walk, move, slip)) {
        walk->history = before;
        return false;
    }
    pass(&walk->home, 1000);
    world_hub_time(&walk->home.world);
    world_settle(&walk->home.world);
    memset(walk->pages, 0, sizeof walk->pages);
    walk->presses[move - walk->table->moves]++;
    walk->steps++;
    if (move->press != walk_wait) {
        check_accepted(walk, slip, last_op);
    }
    if (kept != nullptr && count_in(walk_read(walk, move->reader, slip), kept) <= shown) {
        walk_fail(walk, slip, "the entry was not kept", move->name);
    }
    return true;
}
