#include "features/escalation/stage.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "features/notifications/notification.h"
#include "features/residents/enter.h"
#include "lib/sqlite/db.h"
#include "support/check.h"

constexpr int DELIVERIES_MAX = 16;
constexpr int CLAIMS_MAX = 100;
constexpr int TICK_S = 30;
constexpr int ROUTES_MAX = 2000;

/* Single quotes stand for double ones. */
#define URGENCIES                                                                                  \
    "'urgencies':[{'id':'now','name':'N','within':{'unit':'minutes','n':30}},"                     \
    "{'id':'usual','name':'U','within':{'unit':'hours','n':8}}],"                                  \
    "'contact':{'phone':'optional','name':'surname'},"                                             \
    "'fields':[{'id':'what','kind':'choice','label':'W','class':'open',"                           \
    "'options':[{'id':'deep','name':'Deep'},{'id':'low','name':'Low'}]}]"
static const char content[] =
    "['station','next',{'id':'next','name':'Next','phone':'000',"
    "'desk':{'opens':'08:30','closes':'17:30'}}],"
    "['emergency','e',{'id':'e','station':'demo','neighbours':['next'],"
    "'responses':[{'id':'cold','name':'Cold','steps':['Keep warm']}]}],"
    "['calendar','2026',{'id':'2026','holidays':"
    "[{'name':'H','from':'2026-11-26','until':'2026-11-26'}]}],"
    "['duty','eve',{'id':'eve','station':'demo','name':'Evening','phone':'010-65529988',"
    "'weekdays':['tue','thu'],'starts':'18:00','ends':'22:00'}],"
    "['duty','night',{'id':'night','station':'demo','name':'Night','phone':'" DUTY_MOBILE "',"
    "'member':'liu','weekdays':['tue'],'starts':'22:00','ends':'06:00','overnight':true}],"
    "['duty','noon',{'id':'noon','station':'demo','name':'Noon','phone':'" DUTY_MOBILE "',"
    "'member':'liu','weekdays':['thu'],'starts':'13:00','ends':'14:00'}],"
    "['duty','door',{'id':'door','station':'next','name':'Next door','phone':'" NEXT_MOBILE "',"
    "'weekdays':['mon','tue','wed','thu','fri','sat','sun'],'starts':'00:00','ends':'24:00'}],"
    "['grid','g1',{'id':'g1','station':'demo','name':'North'}],"
    "['road','r',{'id':'r','station':'demo','name':'High Road',"
    "'landmarks':[{'id':'bank','grid':'g1','name':'Bank'}]}],"
    "['estate','e',{'id':'e','station':'demo','grid':'g1','name':'Elms',"
    "'buildings':[{'first':77,'last':77,'units':1,'floors':1,'rooms':1}]}],"
    "['request','flood',{'id':'flood','station':'demo','name':'Flood'," URGENCIES "}],"
    "['request','stairs',{'id':'stairs','station':'demo','name':'Stairs',"
    "'urgencies':[{'id':'now','name':'N','within':{'unit':'hours','n':2}}],"
    "'contact':{'phone':'optional','name':'surname'},"
    "'fields':[{'id':'what','kind':'choice','label':'W','class':'open','options':["
    "{'id':'clutter','name':'Clutter'},{'id':'smoke','name':'Smoke','warning':'Leave'}]}]}],"
    "['request','voice',{'id':'voice','station':'demo','name':'Voice',"
    "'in_public':{'answer_hours':2}," URGENCIES "}],"
    "['request','talk',{'id':'talk','station':'demo','name':'" MARKER " talk',"
    "'confidential':true,'shown':'Appointment'," URGENCIES "}]";
static const char care[] =
    ",['care','c',{'id':'c','station':'demo','erase_days':10,'kinds':["
    "{'id':'week','name':'W','way':'visit','every_days':7},"
    "{'id':'blue','name':'B','way':'curtain','every_days':1,'until':'10:00','consent':true},"
    "{'id':'ring','name':'C','way':'call','every_days':1,'until':'10:00'}]}]";

static void use_double_quotes(char *text)
{
    for (char *at = strchr(text, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
}

static void hire_named(struct stage *stage, const char *id, const char *name, enum member_role role,
                       struct clerk *out)
{
    SCOPED_BUF body = {};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = stage->world.clock.wall, .by_staff = true};
    hire_alone(&stage->world, id, role, "demo", out);
    str_copy(out->member.name, sizeof out->member.name, name);
    str_copy(out->member.grids, sizeof out->member.grids, role == MEMBER_OFFICER ? "g1" : "");
    member_put_body(&out->member, &body);
    CHECK_INT(store_submit(stage->world.hub.store, OP_MEMBER, body.data, nullptr, &context, nullptr,
                           &verdict),
              OK);
}

void stage_start(struct stage *stage, const char *settings)
{
    stage_start_with(stage, settings, "");
}

void stage_start_with(struct stage *stage, const char *settings, const char *more)
{
    SCOPED_BUF objects = {};
    *stage = (struct stage){.failing = nullptr};
    buf_puts(&objects, content);
    buf_puts(&objects, strstr(more, "['care','c',") == nullptr ? care : "");
    buf_puts(&objects, more);
    if (settings != nullptr) {
        buf_printf(&objects, ",['escalation','x',{'id':'x','station':'demo'%s}]", settings);
    }
    use_double_quotes(objects.data);
    world_start_with(&stage->world, 1, objects.data);
    hire_named(stage, "head", "Boss", MEMBER_HEAD, &stage->head);
    hire_named(stage, "liu", "Liu", MEMBER_OFFICER, &stage->liu);
    world_settle(&stage->world);
    stage_clear(stage);
}

void stage_stop(struct stage *stage)
{
    /* Whatever a test has done, no message may have contained personal data. */
    CHECK(!stage_has_said(stage, MARKER) && !stage_has_said(stage, "13900005678"));
    world_stop(&stage->world);
    buf_fini(&stage->routes);
    buf_fini(&stage->words);
}

void stage_add_channel(struct stage *stage, const char *id, enum messaging_kind kind,
                       const char *station)
{
    static const struct channel_template templates[] = {{MESSAGING_TEXT, "staff_alarm", "T1"},
                                                        {MESSAGING_CALL, "staff_alarm_call", "T2"},
                                                        {MESSAGING_TEXT, "staff_news", "T3"}};
    struct verdict verdict;
    struct channel_setup setup = {.id = id,
                                  .station = station,
                                  .account = {.kind = kind, .url = "http://127.0.0.1/x"},
                                  .templates = templates,
                                  .templates_len = messaging_kind_is_provider(kind) ? 3 : 0};
    CHECK_INT(channel_add(stage->world.hub.store, &setup, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

void stage_set_phone(struct stage *stage, const char *member, const char *phone)
{
    struct verdict verdict;
    CHECK_INT(staff_phone_set(stage->world.hub.store, member, phone, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

/* ---- time and messages ---- */

static void deliver(struct stage *stage, const struct delivery *delivery)
{
    const struct messaging_message *message = &delivery->message;
    size_t start = stage->routes.len;
    if (message->call_id != nullptr) {
        bool is_asleep = str_equal(message->call_id, stage->asleep);
        enum messaging_pickup missed =
            stage->reply != MESSAGING_PICKUP_UNKNOWN ? stage->reply : MESSAGING_UNANSWERED;
        struct messaging_result reply = {.pickup = is_asleep ? missed : MESSAGING_ANSWERED};
        reply.pickup = message->way == MESSAGING_TEXT ? stage->receipt : reply.pickup;
        stage->questions++;
        notification_settle(stage->world.hub.store, delivery->row, &reply, stage->world.clock.wall);
        return;
    }
    if (!stage->hears_chain &&
        db_int(store_db(stage->world.hub.store), 0,
               "SELECT 1 FROM notification WHERE id = ?1 AND topic = 'chain'", "i",
               delivery->row) != 0) {
        notification_settle(stage->world.hub.store, delivery->row,
                            &(struct messaging_result){.outcome = MESSAGING_SENT},
                            stage->world.clock.wall);
        return;
    }
    if (message->way != MESSAGING_POST) {
        buf_printf(&stage->routes, "%s %s\n", notification_way_name(message->way), message->phone);
    } else {
        buf_printf(&stage->routes, "%s %s\n", delivery->channel,
                   message->type[0] != '\0' ? message->type : "bundle");
    }
    /* Record only the part that this kind of channel would send. */
    bool is_webhook = delivery->account.kind == MESSAGING_WEBHOOK;
    buf_printf(&stage->words, "%s\n", is_webhook ? message->data_json : message->text);
    for (size_t i = 0; i < message->variables_len; i++) {
        buf_printf(&stage->words, "%s=%s\n", message->variables[i].name,
                   message->variables[i].value);
    }
    if (getenv("SHOW_MESSAGES") != nullptr && message->way == MESSAGING_POST) {
        printf("%s\n\n", is_webhook ? message->data_json : message->text);
    }
    bool fails =
        stage->failing != nullptr && str_starts(stage->routes.data + start, stage->failing);
    struct messaging_result result = {.outcome = MESSAGING_SENT};
    if (fails) {
        result = (struct messaging_result){
            .outcome = stage->is_unreachable ? MESSAGING_RETRY : MESSAGING_REJECTED, .code = "no"};
    }
    if (fails && stage->refusal != nullptr) {
        result = *stage->refusal;
    } else if (!fails &&
               ((stage->asleep != nullptr && message->way == MESSAGING_CALL) ||
                (stage->receipt != MESSAGING_PICKUP_UNKNOWN && message->way == MESSAGING_TEXT))) {
        str_copy(result.call_id, sizeof result.call_id, message->phone);
    }
    notification_settle(stage->world.hub.store, delivery->row, &result, stage->world.clock.wall);
}

static void send_due(struct stage *stage)
{
    struct world *world = &stage->world;
    size_t n = 1;
    for (int i = 0; i < CLAIMS_MAX && n > 0; i++) {
        SCOPED_ARENA arena = {};
        struct delivery out[DELIVERIES_MAX];
        world_hub_time(world);
        n = notification_claim(world->hub.store, &world->hub.keys, &arena, world->clock.wall, out,
                               DELIVERIES_MAX);
        for (size_t k = 0; k < n; k++) {
            deliver(stage, &out[k]);
        }
    }
}

static void set_clock(struct stage *stage, instant at)
{
    stage->world.clock.mono_ms += (at - stage->world.clock.wall) * 1000;
    stage->world.clock.wall = at;
}

void stage_leap(struct stage *stage, int day, int hour)
{
    set_clock(stage, instant_of_day(day_of_instant(TEST_NOW) + day, hour * HOUR_S));
    stage_sync(stage);
}

void stage_pass(struct stage *stage, int seconds)
{
    for (int left = seconds; left > 0; left -= TICK_S) {
        set_clock(stage, stage->world.clock.wall + (left < TICK_S ? left : TICK_S));
        send_due(stage);
    }
}

void stage_sync(struct stage *stage)
{
    world_settle(&stage->world);
    send_due(stage);
    world_settle(&stage->world);
}

void stage_clear(struct stage *stage)
{
    CHECK(stage->words.data == nullptr || !stage_has_said(stage, MARKER));
    buf_clear(&stage->routes);
    buf_clear(&stage->words);
    buf_reserve(&stage->routes, 1);
    buf_reserve(&stage->words, 1);
    stage->routes.data[0] = stage->words.data[0] = '\0';
}

static int compare_lines(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

const char *stage_take_routes(struct stage *stage)
{
    static char joined[ROUTES_MAX * 32];
    const char *lines[ROUTES_MAX];
    size_t n = 0, len = 0;
    for (char *at = stage->routes.data; *at != '\0' && n < ROUTES_MAX;) {
        lines[n++] = at;
        at = strchr(at, '\n');
        *at++ = '\0';
    }
    qsort(lines, n, sizeof lines[0], compare_lines);
    joined[0] = '\0';
    for (size_t i = 0; i < n; i++) {
        len += (size_t)snprintf(joined + len, sizeof joined - len, "%s%.29s", i > 0 ? ", " : "",
                                lines[i]);
    }
    buf_clear(&stage->routes);
    return joined;
}

bool stage_has_said(const struct stage *stage, const char *text)
{
    return strstr(stage->words.data, text) != nullptr;
}

void stage_restore(struct stage *stage)
{
    struct world *world = &stage->world;
    link_hub_stop(&world->hub);
    world_put_back(world, "hub");
    link_hub_start(&world->hub, world->folder, &world->clock);
    CHECK_INT(notification_note_restore(world->hub.store, world->clock.wall), OK);
    notification_recover(world->hub.store, world->clock.wall);
}

/* ---- what people do ---- */

static struct intent_answer submit(struct stage *stage, struct intent *intent)
{
    struct intent_answer answer;
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    CHECK(answer.verdict.code != VERDICT_REFUSED);
    free(intent);
    return answer;
}

void stage_make(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *body,
                char id[ALARM_ID_SIZE])
{
    struct intent *intent = xalloc(sizeof *intent);
    intent->kind = kind;
    intent->is_whole = true;
    intent->is_signed = by != nullptr;
    str_copy(intent->whole.body, sizeof intent->whole.body, body);
    use_double_quotes(intent->whole.body);
    if (by != nullptr) {
        intent->signer = by->keys;
        str_copy(intent->whole.by, sizeof intent->whole.by, by->member.id);
    }
    struct intent_answer answer = submit(stage, intent);
    hex_encode(answer.op.bytes, sizeof answer.op.bytes, id);
}

void stage_move(struct stage *stage, const struct clerk *by, enum op_kind kind, const char *alarm)
{
    char body[200], id[ALARM_ID_SIZE];
    snprintf(body, sizeof body, "{'op':'%s','by':'%s','result':'settled'}", alarm,
             by != nullptr ? by->member.id : "nobody");
    stage_make(stage, by, kind, body, id);
}

void stage_file(struct stage *stage, const char *kind, const char *urgency, const char *spot,
                char ticket[TICKET_SIZE])
{
    struct intent *intent = xalloc(sizeof *intent);
    intent->kind = OP_FILE;
    str_copy(intent->file.request, sizeof intent->file.request, kind);
    str_copy(intent->file.grid, sizeof intent->file.grid, "g1");
    str_copy(intent->file.urgency, sizeof intent->file.urgency, urgency);
    str_copy(intent->file.spot, sizeof intent->file.spot, spot);
    str_copy(intent->file.what, sizeof intent->file.what, spot[0] != '\0' ? "deep" : "");
    str_copy(intent->file.fields, sizeof intent->file.fields, "{\"words\":\"" MARKER " <@all>\"}");
    str_copy(intent->file.shown, sizeof intent->file.shown,
             "{\"words\":[\"" MARKER "?\",\"" MARKER "\"]}");
    str_copy(intent->person.json, sizeof intent->person.json,
             "{\"name\":\"" MARKER "\",\"phone\":\"13900005678\",\"fields\":{\"door\":\"" MARKER
             "\"}}");
    str_copy(intent->person.phone, sizeof intent->person.phone, "13900005678");
    intent->person.erase_days = 30;
    struct intent_answer answer = submit(stage, intent);
    str_copy(ticket, TICKET_SIZE, answer.ticket);
}

void stage_report_stairs(struct stage *stage, const char *what, char ticket[TICKET_SIZE])
{
    struct intent *intent = xalloc(sizeof *intent);
    intent->kind = OP_FILE;
    str_copy(intent->file.request, sizeof intent->file.request, "stairs");
    str_copy(intent->file.grid, sizeof intent->file.grid, "g1");
    str_copy(intent->file.urgency, sizeof intent->file.urgency, "now");
    snprintf(intent->file.fields, sizeof intent->file.fields, "{\"what\":\"%s\"}", what);
    struct intent_answer answer = submit(stage, intent);
    str_copy(ticket, TICKET_SIZE, answer.ticket);
}

static void change_care(struct stage *stage, enum op_kind kind, const char *person,
                        const char *more)
{
    char body[300], id[ALARM_ID_SIZE];
    snprintf(body, sizeof body, "{'by':'liu','person':'%s'%s}", person, more);
    stage_make(stage, &stage->liu, kind, body, id);
    stage_sync(stage);
}

void stage_add_resident(struct stage *stage, char person[PERSON_ID_SIZE])
{
    struct verdict verdict;
    struct store *hub = stage->world.hub.store;
    CHECK_INT(
        people_enter(hub, nullptr, OP_RESIDENT,
                     json_pack("{sssssi}", "station", "demo", "estate", "e", "building", 77),
                     json_pack("{ssssss}", "name", MARKER, "phone", "13900005678", "room", MARKER),
                     nullptr, &verdict),
        OK);
    struct query *query =
        db_query(store_db(hub), "SELECT id FROM resident ORDER BY number DESC", "");
    CHECK(query_next(query) && str_copy(person, PERSON_ID_SIZE, query_text(query, 0)));
    query_end(query);
    world_settle(&stage->world);
    change_care(stage, OP_CARE_OPEN, person, "");
    change_care(stage, OP_CARE_BEGIN, person, ",'care':'ring'");
    change_care(stage, OP_CARE_BEGIN, person, ",'care':'blue','consent':'self'");
}

void stage_enter_care(struct stage *stage, const char *person, const char *way, const char *result)
{
    char more[128];
    snprintf(more, sizeof more, ",'way':'%s','result':'%s','day':%d", way, result,
             (int)day_of_instant(stage->world.clock.wall));
    change_care(stage, OP_CARE_ENTER, person, more);
}
