/* Every shipped form that a phone may file is filled in at the kiosk. The same answers are then
 * sent from a phone, by way of the form's page, and must give the same request. */
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/phone.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "features/requests/additions.h"
#include "features/requests/phone_visit.h"
#include "hub/public/ticket/phone.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/screens.h"
#include "kiosk/transcripts/visitor.h"
#include "lib/db/columns.h"
#include "service/public/report_code.h"
#include "service/public/switch.h"
#include "support/check.h"

static struct world world;
static struct paper paper;
static struct visitor_at_kiosk her = {.walk = {.world = &world, .is_direct = true},
                                      .paper = &paper};
static struct phone phone;

#define TEXT(...) arena_printf(&paper.arena, __VA_ARGS__)

struct filed {
    const char *ticket;
    /* The request's stored data, which must be the same whether it came from the kiosk or from a
     * phone. */
    json_t *facts;
};

#define FILED_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(FILED_COLUMN_TICKET, "r.ticket")                                                         \
    NEXT(FILED_COLUMN_OP, "r.op")                                                                  \
    NEXT(FILED_COLUMN_BODY, "o.body")                                                              \
    NEXT(FILED_COLUMN_KIND, "r.kind")                                                              \
    NEXT(FILED_COLUMN_URGENCY, "r.urgency")                                                        \
    NEXT(FILED_COLUMN_GRID, "r.grid")                                                              \
    NEXT(FILED_COLUMN_DUE_AT, "r.due_at")
enum { COLUMNS_NUMBERED(FILED_COLUMNS) };
#define FILED_SELECT "SELECT " COLUMNS_SQL(FILED_COLUMNS)

static struct filed read_last(void)
{
    struct query *row =
        db_query(world.store->db,
                 FILED_SELECT " FROM request r JOIN op o ON o.n = r.op ORDER BY r.op DESC", "");
    if (!query_next(row)) {
        return (struct filed){"", nullptr};
    }
    struct ledger_call call = {
        .store = world.store, .keys = &world.hub_keys, .arena = &paper.arena};
    int64_t op = query_int(row, FILED_COLUMN_OP);
    json_auto_t *body = json_loads(query_text(row, FILED_COLUMN_BODY), 0, nullptr);
    struct filed filed = {TEXT("%s", query_text(row, FILED_COLUMN_TICKET)),
                          json_pack("{ss ss ss sI sO?}", "kind", query_text(row, FILED_COLUMN_KIND),
                                    "urgency", query_text(row, FILED_COLUMN_URGENCY), "grid",
                                    query_text(row, FILED_COLUMN_GRID), "due_minute",
                                    (json_int_t)(query_int(row, FILED_COLUMN_DUE_AT) / MINUTE_S),
                                    "fields", json_object_get(body, "fields"))};
    query_end(row);
    json_object_set_new(filed.facts, "person", ledger_open(&call, op));
    return filed;
}

/* ---- stored answers as the values of a form ---- */

static int read_asked_day(const char *text)
{
    struct date date = {};
    CHECK(date_parse(TEXT("%.10s", text), &date));
    return (int)day_of_date(date);
}

static void put_option(struct buf *out, const struct field *field, const char *chosen)
{
    const char *id = TEXT("%.*s", (int)strcspn(chosen, "."), chosen), *detail = strchr(chosen, '.');
    if (field->kind == FIELD_CHOICE) {
        buf_printf(out, "&f.a.%s=%s", field->id, id);
    } else {
        buf_printf(out, "&f.a.%s.o.%s=1", field->id, id);
    }
    if (detail != nullptr) {
        buf_printf(out, "&f.a.%s.d.%s=%s", field->id, id, detail + 1);
    }
}

/* Appends the phone form's fields for the address `place`. The unit and the room are typed with
 * their Chinese suffixes, 单元 and 室, as a resident might. */
static void put_place(struct buf *out, const char *id, const json_t *place)
{
    if (row_text(place, "estate")[0] != '\0') {
        buf_printf(out, "&f.a.%s.at=estate/%s&f.a.%s.building=%d", id, row_text(place, "estate"),
                   id, (int)row_int(place, "building"));
    } else {
        buf_printf(out, "&f.a.%s.at=road/%s/%s&f.a.%s.side=%s", id, row_text(place, "road"),
                   row_text(place, "landmark"), id, row_text(place, "side"));
    }
    if (row_int(place, "unit") != 0) {
        buf_printf(out, "&f.a.%s.unit=%d单元", id, (int)row_int(place, "unit"));
    }
    if (row_text(place, "room")[0] != '\0') {
        buf_printf(out, "&f.a.%s.room=%s室", id, row_text(place, "room"));
    }
}

static void put_answer(struct buf *out, const struct field *field, const json_t *answer)
{
    const char *text = json_string_value(answer);
    for (size_t i = 0; i < json_array_size(answer); i++) {
        const char *one = json_string_value(json_array_get(answer, i));
        if (field->kind == FIELD_HALFDAYS) {
            buf_printf(out, "&f.a.%s.h.%d.%d=1", field->id, read_asked_day(one),
                       strstr(one, ".pm") != nullptr);
        } else {
            put_option(out, field, one);
        }
    }
    if (json_is_object(answer)) {
        put_place(out, field->id, answer);
    } else if (json_is_integer(answer)) {
        buf_printf(out, "&f.a.%s=%d", field->id, (int)json_integer_value(answer));
    } else if (text != nullptr && field->kind == FIELD_CHOICE) {
        put_option(out, field, text);
    } else if (text != nullptr) {
        buf_printf(out, "&f.a.%s=%s", field->id,
                   field->kind == FIELD_DATE ? TEXT("%d", read_asked_day(text)) : text);
    }
}

static const char *write_form(const struct request_kind *kind, const json_t *facts)
{
    const json_t *person = json_object_get(facts, "person");
    SCOPED_BUF out = {};
    buf_printf(&out, "join=own&f.consent=1&phone=%s&f.name=%s&f.address=%s",
               row_text(person, "phone"), row_text(person, "name"), row_text(person, "address"));
    for (const struct field *field = kind->fields; field < kind->fields + kind->fields_len;
         field++) {
        put_answer(&out, field, json_object_get(json_object_get(facts, "fields"), field->id));
        put_answer(&out, field, json_object_get(json_object_get(person, "fields"), field->id));
    }
    return TEXT("%s", out.data);
}

/* ---- the test ---- */

static bool is_linked(const struct request_kind *kind)
{
    phone.client++;
    phone_get(&phone, TEXT("/S/demo/services/request/%s", kind->id));
    return phone_shows(&phone, TEXT("R/demo/%s\"", kind->id));
}

static void send_shown_form(const char *values)
{
    /* Like the visitor at the kiosk, the phone's user consents to every outside system that may
     * read the request. */
    for (const char *at = phone.body; (at = strstr(at + 1, "name=\"f.reader.")) != nullptr;) {
        at += strlen("name=\"");
        values = TEXT("%s&%.*s=" CONSENT_YES, values, (int)strcspn(at, "\""), at);
    }
    phone_send(&phone, phone_find_form(&phone, "class=\"ask"), values);
}

static void send_form(const char *kind, const char *values)
{
    phone_get(&phone, TEXT("/R/demo/%s", kind));
    send_shown_form(values);
}

static struct slip_held file_at_kiosk(const struct request_kind *kind)
{
    struct slip_held slip = {};
    her.now = world.now + HOUR_S / 6;
    her.errand = (struct errand){.screen = SCREEN_REQUEST,
                                 .ref = kind->id,
                                 .first = "#item.go",
                                 .transcript = paper_begin(&paper, VOLUME_BOOKINGS, kind->id)};
    CHECK(visitor_repeat(&her, &slip));
    return slip;
}

/* Checks that a scanned slip's phone page offers to remember the ticket, unless its form is
 * confidential or shares a confidential form's title. */
static void check_keeping(const struct request_kind *kind)
{
    struct slip_held slip = file_at_kiosk(kind);
    const char *code = strstr(slip.qr, slip.number);
    phone.now = 0;
    phone_get(&phone, TEXT("/T/%s", code != nullptr ? code : ""));
    CHECK(phone.status == 200 && phone_shows(&phone, "id=\"code\""));
    CHECK(phone_shows(&phone, "id=\"keep\"") !=
          request_is_discreet(world.app.setup.catalogue, kind));
    CHECK(phone_shows(&phone, "id=\"remove\""));
}

static void compare(const struct request_kind *kind)
{
    (void)file_at_kiosk(kind);
    struct filed first = read_last();
    /* The phone files its request at the same time as the kiosk did, because a time limit in hours
     * runs from the filing. */
    phone.now = db_int(world.store->db, 0, "SELECT filed_at FROM request WHERE ticket = ?1", "s",
                       first.ticket);
    send_form(kind->id, write_form(kind, first.facts));
    struct filed second = read_last();
    if (!is_linked(kind) || str_equal(first.ticket, second.ticket) ||
        !json_equal(first.facts, second.facts)) {
        char *a = json_dumps(first.facts, 0), *b = json_dumps(second.facts, 0);
        check_fail("%s has no link, or is not the same request:\n%s\n%s", kind->id, a, b);
        free(a);
        free(b);
    }
    CHECK(!phone_visit_is_unconfirmed(world.store, first.ticket));
    json_decref(first.facts);
    json_decref(second.facts);
}

static void test_every_form(void)
{
    /* These forms respond to an entry on a public board, so they are offered on that entry's page
     * or not at all. */
    static const char on_walls[] = " topic-opinion topic-follow wish-claim ";
    const struct catalogue *catalogue = world.app.setup.catalogue;
    int compared = 0, kept_off = 0;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (kind->visitors == 0 || !request_is_offered(kind, "demo") ||
            strstr(on_walls, TEXT(" %s ", kind->id)) != nullptr) {
            continue;
        }
        if (poster_is_too_private(catalogue, kind)) {
            CHECK(!kind->is_by_phone && !is_linked(kind) && phone.status == 200);
            check_keeping(kind);
            kept_off++;
        } else {
            compare(kind);
            compared++;
        }
    }
    CHECK_INT(compared, 34);
    CHECK_INT(kept_off, 8);
}

/* ---- headings and fees ---- */

struct subject {
    const char *id, *heading;
    const char *fee;    /* The expected fee, or NULL for any. */
    const char *hidden; /* A text that no screen or slip may show, or NULL. */
};

static void check_says(const struct subject *subject, const char *surface, const char *text,
                       bool has_fee)
{
    if (strstr(text, subject->heading) == nullptr ||
        (has_fee && subject->fee != nullptr && strstr(text, subject->fee) == nullptr) ||
        (subject->hidden != nullptr && strstr(text, subject->hidden) != nullptr)) {
        check_fail("%s: %s lacks %s or its fee, or says too much", subject->id, surface,
                   subject->heading);
    }
}

static const char *read_title(void)
{
    SCOPED_BUF text = {};
    dump_page(nullptr, app_frame(&world.app), &text);
    const char *title = strstr(text.data, "  title ");
    title = title != nullptr ? TEXT("%.*s", (int)strcspn(title, "\n"), title) : "";
    return title;
}

/* Checks the heading and the fee on the slip and the ticket's pages, for the request that the
 * visitor has just filed at the kiosk. */
static void check_receipts(const struct subject *subject, const struct slip_held *held)
{
    struct slip_data slip;
    CHECK(submission_slip(&world.app, &paper.arena, &slip));
    const char *paid = slip.cost.text != nullptr ? slip.cost.text : "";
    check_says(subject, "the slip", TEXT("%s %s", slip.title, paid), true);
    visitor_arrive(&her);
    visitor_scan(&her, held->qr);
    check_says(subject, "her page at the kiosk", read_title(), false);
    phone.now = 0;
    phone.client++;
    phone_get(&phone, TEXT("/T/%s", strstr(held->qr, held->number)));
    check_says(subject, "her page on a phone", phone.body, true);
}

static void check_service_on_phone(const struct subject *subject, const struct request_kind *form)
{
    struct filed filed = read_last();
    phone_get(&phone, TEXT("/S/demo/services/service/%s", subject->id));
    const char *link = strstr(phone.body, TEXT("R/demo/%s", form->id));
    if (link != nullptr) {
        char *address = arena_printf(&paper.arena, "/%.*s", (int)strcspn(link, "\""), link);
        char *joint = strstr(address, "&amp;");
        phone_get(&phone, joint != nullptr
                              ? TEXT("%.*s&%s", (int)(joint - address), address, joint + 5)
                              : address);
        check_says(subject, "the form on a phone", phone.body, true);
        send_shown_form(write_form(form, filed.facts));
        phone_follow(&phone);
        check_says(subject, "the receipt on a phone", phone.body, true);
    }
    json_decref(filed.facts);
}

/* Checks what a request for this service is called on its slip and pages. The service's name must
 * not be shown if it would reveal a personal answer, or a form that must stay discreet. */
static void check_service(const struct service *service, const struct request_kind *form)
{
    size_t field = 0, option = 0;
    bool is_hidden = request_is_discreet(world.app.setup.catalogue, form) ||
                     (request_find_answer(form, service->settles, &field, &option) &&
                      form->fields[field].class != FIELD_CLASS_OPEN);
    bool is_own = strstr(form->shown.zh, service->name.zh) == nullptr;
    const struct subject subject = {service->id, is_hidden ? form->shown.zh : service->name.zh,
                                    is_hidden ? nullptr : service->facts.cost.zh,
                                    is_hidden && is_own ? service->name.zh : nullptr};
    struct slip_held slip = {};
    her.now = world.now + HOUR_S / 6;
    her.errand = (struct errand){.screen = SCREEN_SERVICE,
                                 .ref = service->id,
                                 .first = "#item.go",
                                 .transcript = paper_begin(&paper, VOLUME_BOOKINGS, service->id)};
    CHECK(visitor_repeat(&her, &slip));
    check_receipts(&subject, &slip);
    CHECK(!is_hidden || !is_own ||
          db_int(world.store->db, 0, "SELECT 1 FROM op WHERE ticket = ?1 AND instr(body, ?2) > 0",
                 "ss", slip.number, service->name.zh) == 0);
    if (!is_hidden) {
        check_service_on_phone(&subject, form);
    }
}

static void test_every_service(void)
{
    world_publish_changed(&world, SHIPPED_CONTENT, "service", "lend-a-hand",
                          "{\"name\":{\"zh\":\"助餐送餐\"},\"cost\":{\"zh\":\"一份 10 元\"}}");
    const struct catalogue *catalogue = world.app.setup.catalogue;
    int checked = 0;
    for (size_t i = 0; i < catalogue->services_len; i++) {
        const struct service *service = &catalogue->services[i];
        const struct request_kind *form = services_find_form(catalogue, service, "demo");
        if (form != nullptr && service->ways_len == 0 &&
            catalogue_is_for(service->station, "demo")) {
            check_service(service, form);
            checked++;
        }
    }
    CHECK(checked >= 15);
}

static void test_a_report_is_headed_by_her_choice(void)
{
    const struct request_kind *form = catalogue_find_request(world.app.setup.catalogue, "property");
    struct slip_held slip = file_at_kiosk(form);
    check_receipts(&(struct subject){"property", "楼道灯不亮", nullptr, nullptr}, &slip);
    CHECK(phone_shows(&phone, "楼道灯不亮 · <span"));
    CHECK(phone_shows(&phone, "data-title=\"楼道灯不亮\""));
}

static void work(enum op_kind kind, const char *ticket, const char *more)
{
    struct verdict verdict;
    CHECK_INT(store_submit(world.store, kind,
                           TEXT("{\"ticket\":\"%s\",\"by\":\"head\"%s}", ticket, more), nullptr,
                           &(struct apply_context){.arrived_at = world.now, .by_staff = true},
                           nullptr, &verdict),
              OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

static const char *order_repair(const char *what)
{
    phone.client++;
    send_form(
        "home-repair",
        TEXT("f.a.what=%s&f.a.door.at=estate/fangji&f.a.door.building=1&f.a.door.unit=Unit 1"
             "&f.a.door.room=201&phone=13900001234&f.name=Wang&f.consent=1&f.addition=Knock loudly",
             what));
    CHECK_INT(phone.status, 303);
    struct filed filed = read_last();
    const json_t *person = json_object_get(filed.facts, "person");
    CHECK_STR(row_text(json_object_get(person, "fields"), ADDITION_FIELD), "Knock loudly");
    json_decref(filed.facts);
    return filed.ticket;
}

static const char *repeat(const char *piece, int times)
{
    SCOPED_BUF text = {};
    for (int i = 0; i < times; i++) {
        buf_puts(&text, piece);
    }
    return TEXT("%s", text.data);
}

/* The form's question about the flat takes 60 Chinese characters, or 120 Latin ones, which count as
 * half as wide. */
static void test_free_text_is_limited_by_width(void)
{
    static const struct {
        const char *piece;
        int times, fitting; /* `fitting` is the number of characters that fit, or 0 if all do. */
    } cases[] = {{"a", 120, 0},   {"a", 121, 120},  {"冷", 60, 0},   {"冷", 61, 60},
                 {"冷ab", 30, 0}, {"冷ab", 31, 90}, {"it’s", 25, 96} /* a wide apostrophe */};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        phone.client++;
        send_form("property",
                  TEXT("f.a.place.at=estate/fangji&f.a.place.building=2&f.a.what=heating"
                       "&join=own&f.consent=1&f.a.flat=%s",
                       repeat(cases[i].piece, cases[i].times)));
        CHECK_INT(phone.status, cases[i].fitting > 0 ? 422 : 303);
        CHECK(cases[i].fitting == 0 || phone_shows(&phone, TEXT("最多 %d 个，", cases[i].fitting)));
    }
}

static int send_message(const char *words, const char *name)
{
    phone.client++;
    send_form("message", TEXT("f.a.words=%s&f.name=%s&phone=139000%05d&f.consent=1", words, name,
                              (int)phone.client));
    return phone.status;
}

/* Texts of the maximum length are stored whole. Longer ones are refused, and come back whole in the
 * form. */
static void test_no_text_is_cut(void)
{
    static const char *const pieces[] = {"a", "\"", "冷", "𠮷"};
    for (size_t i = 0; i < sizeof pieces / sizeof pieces[0]; i++) {
        const char *words = repeat(pieces[i], 500), *name = repeat(pieces[i], 60);
        CHECK_INT(send_message(words, name), 303);
        json_auto_t *facts = read_last().facts;
        const json_t *person = json_object_get(facts, "person");
        CHECK_STR(row_text(json_object_get(person, "fields"), "words"), words);
        CHECK_STR(row_text(person, "name"), name);
    }
    const char *words = repeat("冷", 501), *name = repeat("n", 61);
    CHECK_INT(send_message(words, name), 422);
    CHECK(phone_shows(&phone, TEXT(">%s</textarea>", words)) &&
          phone_shows(&phone, "写了 501 个字，最多 500 个"));
    CHECK(phone_shows(&phone, TEXT("value=\"%s\"", name)) &&
          phone_shows(&phone, "写了 61 个字，最多 60 个"));
}

/* Every phone form shows each question's hint, and has no text box whose limit would make a browser
 * cut off a text. */
static void test_every_form_has_its_hints(void)
{
    const struct catalogue *catalogue = world.app.setup.catalogue;
    int choices = 0;
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        const struct request_kind *kind = &catalogue->requests[i];
        if (!is_linked(kind)) {
            continue;
        }
        phone_get(&phone, TEXT("/R/demo/%s", kind->id));
        CHECK(!phone_shows(&phone, " maxlength=") && !phone_shows(&phone, "扫小票"));
        for (const struct field *one = kind->fields; one < kind->fields + kind->fields_len; one++) {
            if (!text_is_empty(one->hint) && !phone_shows(&phone, one->hint.zh)) {
                check_fail("%s lacks the hint of %s", kind->id, one->id);
            }
            choices += one->kind == FIELD_CHOICE && !text_is_empty(one->hint);
        }
    }
    CHECK(choices > 0);
}

/* If the address's last box has free text, every mixture of listed and unlisted building, unit and
 * room is accepted. Each part must be stored, either in its own field or in that text. */
static void test_no_part_of_an_address_is_lost(void)
{
    static const char *const estates[] = {"estate/fangji", ""};
    static const char *const parts[] = {"building", "unit", "room"};
    static const char *const typed[][4] = {
        {"", "7", "88", "东楼"}, {"", "3", "9", "西门"}, {"", "602", "1545", "地下室"}};
    for (unsigned n = 0; n < 2 * 4 * 4 * 4; n++) {
        const char *given[] = {typed[0][n & 3], typed[1][n >> 2 & 3], typed[2][n >> 4 & 3]};
        phone.client++;
        send_form("home-repair",
                  TEXT("f.a.what=light&f.a.door.at=%s&f.a.door.building=%s&f.a.door.unit=%s"
                       "&f.a.door.room=%s&f.a.door.words=车棚旁&phone=139000%05d&f.name=Li"
                       "&f.consent=1",
                       estates[n >> 6], given[0], given[1], given[2], (int)phone.client));
        CHECK_INT(phone.status, 303);
        json_auto_t *facts = read_last().facts;
        const json_t *door =
            json_object_get(json_object_get(json_object_get(facts, "person"), "fields"), "door");
        CHECK(strstr(row_text(door, "words"), "车棚旁") != nullptr);
        for (size_t i = 0; i < 3; i++) {
            const char *own =
                i < 2 ? TEXT("%d", (int)row_int(door, parts[i])) : row_text(door, parts[i]);
            if (!str_equal(own, given[i]) && strstr(row_text(door, "words"), given[i]) == nullptr) {
                check_fail("case %u has lost its %s", n, parts[i]);
            }
        }
        phone.now = (phone.now != 0 ? phone.now : world.now) + MINUTE_S;
    }
}

static void test_a_visit_is_confirmed_and_can_be_reopened_with_words(void)
{
    phone.now = 0;
    CHECK(!phone_visit_is_unconfirmed(world.store, order_repair("leak")));
    const char *ticket = order_repair("light"), *page = phone.location;
    CHECK(phone_visit_is_unconfirmed(world.store, ticket));
    work(OP_TAKE, ticket, "");
    CHECK(phone_visit_is_unconfirmed(world.store, ticket));
    work(OP_AGREE, ticket,
         TEXT(",\"number\":%lld,\"until\":%lld,\"word\":\"pear\"", (long long)world.now + HOUR_S,
              (long long)world.now + 2 * HOUR_S));
    CHECK(!phone_visit_is_unconfirmed(world.store, ticket));

    work(OP_DONE, ticket, ",\"note\":\"Fixed\"");
    phone_get(&phone, page);
    struct phone_form form = phone_find_form(&phone, "name=\"why\"");
    phone_send(&phone, form, "move=confirm&words=Still dark");
    CHECK(phone.status == 400 && phone_shows(&phone, "Still dark"));
    phone_send(&phone, form, "move=reopen&why=1&rating=3&words=Still dark");
    CHECK_INT(phone.status, 303);
    phone_follow(&phone);
    CHECK(phone_shows(&phone, text_get(LANG_ZH, MSG_PHONES_RATED_REOPENED)));
    CHECK(phone_shows(&phone, TEXT("<h1>%s", text_get(LANG_ZH, MSG_PHONES_STEP_RECEIVED))));
    struct member head;
    CHECK(member_find(world.store, "head", &head));
    const struct addition *words =
        additions_list(world.store, &world.hub_keys, &head, ticket, &paper.arena);
    CHECK(words != nullptr && str_equal(words->text, "Still dark"));
    CHECK_INT(db_int(world.store->db, 0,
                     "SELECT count(*) FROM ticket_event WHERE ticket = ?1 AND kind = 'reopen'", "s",
                     ticket),
              1);
}

int main(void)
{
    struct verdict verdict;
    text_init();
    world_open(&world, SHIPPED_CONTENT, &world_measure, 1080, 1920);
    world_hire(&world, "head", "Li", MEMBER_HEAD);
    world.maker.hub_keys = &world.hub_keys;
    CHECK_INT(public_switch_set(world.store, true), OK);
    phone_open(&phone, world.store, &world.env, &world.hub_keys);
    /* A form that the content allows on phones is not offered there until the station also has a
     * poster. */
    CHECK(!is_linked(catalogue_find_request(world.app.setup.catalogue, "message")) &&
          phone.status == 200);
    CHECK_INT(store_submit(world.store, OP_POSTER_ADD, "{\"station\":\"demo\",\"by\":\"head\"}",
                           nullptr,
                           &(struct apply_context){.arrived_at = world.now, .by_staff = true},
                           nullptr, &verdict),
              OK);
    test_every_form();
    test_every_form_has_its_hints();
    test_free_text_is_limited_by_width();
    test_no_text_is_cut();
    test_a_visit_is_confirmed_and_can_be_reopened_with_words();
    test_a_report_is_headed_by_her_choice();
    test_every_service();
    test_no_part_of_an_address_is_lost();
    CHECK_INT(her.walk.problems, 0);
    phone_close(&phone);
    world_close(&world);
    arena_fini(&paper.arena);
    return check_done();
}
