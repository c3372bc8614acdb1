/* Checks each warning of the editor's review about what visitors will see or get against the
 * kiosk's real screens. Each test case provokes a warning at the hub, publishes the draft and then
 * visits the kiosk. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/msg/timetable.h"
#include "core/i18n/text.h"
#include "core/staff/member.h"
#include "features/studio/objects.h"
#include "features/studio/state.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/dump.h"
#include "kiosk/screens/world.h"
#include "support/check.h"

/* It begins on Tuesday, 24 November 2026, at 14:32. Steps end with ";", and JSON has ' for ".
 *
 *   set KIND ID MEMBERS   changes an object in the draft, or adds it
 *   retire KIND ID        removes it in the draft
 *   off SESSION           staff call it off
 *   days FIRST LAST       of the publication, from today; 0: none
 *   warned                the form or the review has the row's warning
 *   publish, wait DAYS    each ends the visit
 *   refused               the hub does not let the draft be published
 *   tap WHAT, type TEXT   as in screens/player.h
 *   slip                  scans the slip of the last result
 *   sees TEXT, lacks TEXT on any page of the screen */
struct claim {
    enum msg warning;
    const char *steps;
};

#define PUBLISH "warned;publish;"
#define TEA_ID "rider-tea.2026-11-25"
#define TOMORROW "tap #menu.book;tap #day.1;"
#define TEA TOMORROW "tap #session." TEA_ID ";"
#define BOOK_TEA TEA "tap #session.book;tap #contact.none;tap #submit;wait 0;"
#define MOVE_TEA "set change moved 'session':'" TEA_ID "','why':'下雨',"
#define TEA_ON(day)                                                                                \
    "set series rider-tea 'when':null,'repeat':{'every':'week','weekdays':['" day "']};"
#define TEA_FOR(n) "set series rider-tea 'party_max':1,'capacity':" n ";"
#define SEASON                                                                                     \
    "set season winter 'name':'冬天','audience':'resident','until':'2026-12-20','items':[{'id':"   \
    "'book','icon':'calendar','name':'冬天的活动','target':'activities'}],"
#define GREETING "set menu resident 'greeting':'天冷加衣';"
#define NOTICE "set notice - 'kind':'news','title':'周五停水','body':'请存水',"
#define SHORT_WEEK                                                                                 \
    "set station demo 'night_phone':null,'hours':null,'week':{'tue':{'open':'8:30-20:00'},"        \
    "'wed':{'open':'8:30-12:00','staffed':'8:30-12:00'}};"
#define URGENCY "set request property 'urgencies':[{'id':'usual','name':'一般',"
#define PROPERTY "tap #menu.report;tap #item.property;"
#define REPORT                                                                                     \
    PROPERTY                                                                                       \
    "tap #item.go;tap 剧团巷平房;tap #place.1;tap 楼道灯不亮;tap #contact.none;tap #submit;wait 0;"

static const struct claim rows[] = {
    /* clang-format off */
    {MSG_STUDIO_REVIEW_LINE, GREETING "warned;lacks 天冷加衣;publish;sees 天冷加衣;"},
    {MSG_STUDIO_SEASON_IS_ON, SEASON "'from':'2026-11-20';publish;" GREETING PUBLISH
     "lacks 天冷加衣;wait 26;sees 冬天的活动;wait 1;sees 天冷加衣;"},
    {MSG_COPIES_SEASON, SEASON "'from':'2026-11-26';publish;" GREETING PUBLISH
     "sees 天冷加衣;wait 2;lacks 天冷加衣;"},
    {MSG_STUDIO_OVER_BEFORE, NOTICE "'from':'2026-11-24','until':'2026-11-25';days 2 0;" PUBLISH
     "lacks 周五停水;wait 2;lacks 周五停水;"},
    {MSG_STUDIO_BEGINS_AFTER, NOTICE "'from':'2026-11-27','until':'2026-11-28';days 0 1;" PUBLISH
     "lacks 周五停水;wait 3;lacks 周五停水;"},
    {MSG_ON_SCREEN_ALL_PAST, "set series fair-25 'repeat':{'every':'date','dates':['2026-11-02']};"
     PUBLISH "tap #visitor.elder;lacks 医养大集;tap #home.search;type 医养;lacks 22 个摊位;"},

    {MSG_TIMETABLE_STARTS_AFTER, MOVE_TEA "'starts':'16:00','ends':'16:30';days 2 0;" PUBLISH
     TEA "sees 14:30;lacks 16:00;"},
    {MSG_TIMETABLE_ENDS_BEFORE, "set change moved 'session':'rider-tea.2026-12-02','why':'下雨',"
     "'starts':'16:00','ends':'16:30';days 0 1;" PUBLISH
     "wait 7;" TOMORROW "sees 14:30;lacks 16:00;"},
    {MSG_STUDIO_SAME_TIME, MOVE_TEA "'starts':'14:30','ends':'15:00';" PUBLISH TEA "sees 14:30;"},
    {MSG_SESSIONS_TWICE, MOVE_TEA "'date':'2026-12-02','starts':'14:30','ends':'15:00';" PUBLISH
     "wait 7;" TOMORROW "sees #session." TEA_ID ";sees #session.rider-tea.2026-12-02;"},
    {MSG_SESSIONS_SHUT, SHORT_WEEK "publish;" MOVE_TEA "'starts':'21:00','ends':'21:30';" PUBLISH
     BOOK_TEA "slip;sees 21:00;"},
    {MSG_HOURS_SHUT_SESSIONS_LINE, SHORT_WEEK PUBLISH BOOK_TEA "slip;sees #ticket.cancel;"},
    {MSG_STUDIO_HOURS_KEPT, MOVE_TEA "'starts':'14:30','ends':'15:00','where':'二楼';publish;"
     "set series rider-tea 'starts':'16:00','ends':'16:30','when':null;" PUBLISH
     TOMORROW "sees \"明天 14:30;lacks \"明天 16:00;wait 7;" TOMORROW "sees \"明天 16:00;"},
    {MSG_OBJECTS_OLD_WHEN, "set series rider-tea 'starts':'16:00','ends':'16:30','when':'下午茶时间';"
     "publish;set series rider-tea 'starts':'17:00','ends':'17:30';" PUBLISH TEA "sees 下午茶时间;"
     "set series rider-tea 'when':null;publish;" TEA "lacks 下午茶时间;sees 17:00;"},
    {MSG_ON_SCREEN_OTHER_HOURS, "set series rider-tea 'when':'每周三 16:00–16:30';" PUBLISH
     TEA "sees 14:30;sees 16:00;"},
    {MSG_ON_SCREEN_SHORT_MONTHS, "set series rider-tea 'when':null,"
     "'repeat':{'every':'month-day','day':31};" PUBLISH
     "wait 5;" TOMORROW "lacks 骑手茶话会;wait 31;" TOMORROW "sees 骑手茶话会;"},
    {MSG_ON_SCREEN_FREE_AND_PRICED, "set series rider-tea 'line':'免费喝茶','cost':'10 元';" PUBLISH
     TEA "sees 10 元;tap #nav.home;tap #home.search;type 茶话会;sees 免费喝茶;"},

    {MSG_AFFECTED_CANCELLED, BOOK_TEA TEA_ON("fri") PUBLISH
     "slip;sees 这一场取消了;lacks #ticket.cancel;"},
    {MSG_AFFECTED_MOVED, BOOK_TEA MOVE_TEA "'starts':'16:00','ends':'16:30';" PUBLISH
     "slip;sees 16:00;sees #ticket.cancel;"},
    {MSG_TIMETABLE_LOSES_TURN, "set series rider-tea 'when':null,'starts':'14:00','ends':'16:00',"
     "'party_max':1,'capacity':2,'turn_minutes':60;publish;" BOOK_TEA BOOK_TEA
     "set series rider-tea 'ends':'15:00','capacity':1;" PUBLISH "slip;sees 原定 明天 15:00;"},
    {MSG_AFFECTED_RELOCATED, BOOK_TEA "set series rider-tea 'where':'二楼露台';" PUBLISH
     "slip;sees 二楼露台;"},
    {MSG_AFFECTED_MISINFORMED, BOOK_TEA "set series rider-tea 'cost':'10 元';" PUBLISH
     "slip;sees #ticket.cancel;"},
    {MSG_AFFECTED_OVERFULL, BOOK_TEA BOOK_TEA TEA_FOR("1")
     PUBLISH "slip;sees #ticket.cancel;lacks 候补;"},
    {MSG_AFFECTED_RESTORED, BOOK_TEA TEA_ON("fri") "publish;" TEA_ON("wed") PUBLISH
     "slip;sees #ticket.cancel;"},
    {MSG_AFFECTED_WAITING, TEA_FOR("1") "publish;" BOOK_TEA BOOK_TEA TEA_ON("fri") PUBLISH
     "slip;sees 这一场取消了;"},
    {MSG_AFFECTED_PROMOTED, TEA_FOR("1") "publish;" BOOK_TEA BOOK_TEA "slip;sees 候补;" TEA_FOR("2")
     PUBLISH "slip;sees 约好了;"},
    {MSG_TIMETABLE_STAYS_OFF, "off " TEA_ID ";" MOVE_TEA "'starts':'16:00','ends':'16:30';" PUBLISH
     TEA "lacks #session.book;"},

    {MSG_HOURS_UNKEPT, SHORT_WEEK PUBLISH
     "tap #menu.report;tap #item.fire-risk;sees 没人值班;lacks 2 小时内整改到位;"},
    {MSG_OBJECTS_OTHER_PROMISE, URGENCY "'promise':'5 天内办好','within':{'unit':'hours','n':4}}];"
     PUBLISH PROPERTY "sees 5 天内办好;"},
    {MSG_SHARED_TILE_STILL_SAYS, "set request errand-shop 'urgencies':[{'id':'morning','name':'早',"
     "'promise':'两天内送到','within':{'unit':'hours','n':48}},{'id':'usual','name':'晚',"
     "'promise':'两天内送到','within':{'unit':'hours','n':48}}];" PUBLISH "tap #visitor.elder;sees 跑腿免费;"},
    {MSG_SHARED_SILENT_LINE, URGENCY "'promise':'马上来','danger_to_life':true,'within':{'unit':'hours','n':1}}];"
     "publish;" URGENCY "'promise':'两天内','within':{'unit':'hours','n':48}}];" PUBLISH
     "sees 紧急;" PROPERTY "lacks 马上来;"},
    {MSG_ON_SCREEN_SAME_NAME, "set request street-light 'name':'楼院问题';" PUBLISH
     "tap #menu.report;sees 楼院问题;lacks 路灯坏了;"},
    {MSG_BUILDING_RENAMED, "set estate lane-houses "
     "'labels':[{'number':1,'name':'东院'}];" PUBLISH PROPERTY "tap #item.go;tap 剧团巷平房;sees 东院;"},
    {MSG_OBJECTS_NO_WAY, "set page - 'icon':'doc','name':'养犬须知','line':'请牵绳',"
     "'sections':[{'heading':'出门','body':'请牵绳'}];" PUBLISH
     "lacks 养犬须知;tap #menu.services;lacks 养犬须知;"},
    {MSG_DANGLING_QUEUE_LETTER, "tap #visitor.elder;tap #menu.queue;sees A1;"
     "set queue counter 'letter':'C';warned;refused;wait 0;tap #visitor.elder;tap #menu.queue;sees A2;"},
    {MSG_OBJECTS_NO_WAY, "set queue - 'icon':'doc','name':'领米面','line':'在大厅',"
     "'repeat':{'every':'day'},'starts':'08:30','ends':'17:00';" PUBLISH
     "lacks 领米面;tap #menu.services;lacks 领米面;"},
    {MSG_ON_SCREEN_NO_HOLIDAYS, "set calendar - 'id':'2027','announced':true;" PUBLISH
     "wait 76;sees 2月8日;tap #visitor.elder;tap #menu.queue;sees A1;"},
    {MSG_ON_SCREEN_SWAPPED, "set request property 'name':{'zh':'Stair trouble','en':'楼院问题'};"
     PUBLISH "tap #menu.report;sees Stair trouble;"},
    {MSG_ON_SCREEN_OTHER_TERM, URGENCY "'promise':'2 个工作日内办好',"
     "'within':{'unit':'working-days','n':1}}];" PUBLISH REPORT "slip;sees 明天;"},
    {MSG_HOURS_STRANDED_LINE, REPORT "slip;sees 11月27日;set station demo 'hours':null,"
     "'week':{'mon':{'open':'8:30-20:00','staffed':'8:30-12:00'}};" PUBLISH "slip;lacks 11月27日;sees 还没人接;"},
    {MSG_DANGLING_REQUESTS, REPORT "retire request property;" PUBLISH "slip;sees 11月27日;"},
    /* clang-format on */
};

struct scene {
    struct world world;
    const struct claim *row;
    struct member head;
    struct studio *studio;
    struct arena arena;
    struct buf warnings; /* the warnings of the forms that were saved */
    char qr[QR_TEXT_MAX + 1];
};

static struct studio *follow(struct scene *scene)
{
    const struct studio_world around = {scene->world.store, .now = scene->world.now};
    if (scene->studio == nullptr) {
        studio_open(&around, &scene->head, "demo", &scene->studio);
    }
    studio_follow(scene->studio, &around);
    studio_reset_seats(scene->studio, store_catalogue(scene->world.store));
    return scene->studio;
}

static const char *take_word(struct scene *scene, const char **text)
{
    const char *word = arena_strndup(&scene->arena, *text, strcspn(*text, " "));
    *text += strlen(word);
    *text += strspn(*text, " ");
    return word;
}

static void set_members(struct scene *scene, json_t *object, const char *members)
{
    char *text = arena_printf(&scene->arena, "{%s}", members);
    const char *key;
    for (char *at = text; (at = strchr(at, '\'')) != nullptr;) {
        *at = '"';
    }
    json_t *changes = json_loads(text, 0, nullptr), *value;
    CHECK(changes != nullptr);
    json_object_foreach(changes, key, value)
    {
        (void)(json_is_null(value) ? json_object_del(object, key)
                                   : json_object_set(object, key, value));
    }
    json_decref(changes);
}

static bool set_object(struct scene *scene, const char *text)
{
    struct studio *studio = follow(scene);
    struct thing thing = {.kind = take_word(scene, &text), .item = "", .key = ""};
    thing.id = take_word(scene, &text);
    struct object_change change = {.kind = thing_kind(&thing)};
    const json_t *was = copy_holder(studio->copy, &thing);
    if (!objects_may_edit(studio, change.kind)) {
        json_t *after = json_copy(studio->copy);
        json_auto_t *object = was != nullptr
                                  ? json_deep_copy(was)
                                  : json_pack("{ss ss}", "id", thing.id, "station", "demo");
        set_members(scene, object, text);
        (void)copy_set(after, &thing, object);
        return studio_step(studio, after, STEP_STRICT, LANG_ZH);
    }
    json_auto_t *object =
        was != nullptr ? objects_get(studio, change.kind, thing.id) : json_object();
    set_members(scene, object, text);
    change.id = was != nullptr ? thing.id : nullptr;
    change.object = object;
    struct object_result result = objects_put(studio, &change, LANG_ZH, &scene->arena);
    for (size_t i = 0; i < result.n; i++) {
        buf_printf(&scene->warnings, "%s\n", result.problems[i].text);
    }
    return result.is_step;
}

/* Returns whether `text` contains the message template, with anything in place of its placeholders
 * such as {1}. */
static bool has_message(struct scene *scene, const char *text, const char *message)
{
    while (text != nullptr && *message != '\0') {
        size_t len = strcspn(message, "{");
        text = strstr(text, arena_strndup(&scene->arena, message, len));
        message += len + (message[len] == '{' ? strlen("{1}") : 0);
    }
    return text != nullptr;
}

static bool is_warned(struct scene *scene, [[maybe_unused]] const char *text)
{
    struct studio_page page = studio_page(follow(scene), STUDIO_REVIEW, LANG_ZH, &scene->arena);
    buf_printf(&scene->warnings, "%s\n", page.line);
    for (const struct outline_part *part = page.parts; part < page.parts + page.n; part++) {
        if (part->kind == OUTLINE_NOTE) {
            buf_printf(&scene->warnings, "%s %s\n", part->label,
                       part->line != nullptr ? part->line : "");
        }
    }
    return has_message(scene, scene->warnings.data, text_get(LANG_ZH, scene->row->warning));
}

/* Ends the visit, lets the hub do what is due, and begins another visit on the home screen. */
static bool go_on(struct scene *scene)
{
    struct world *world = &scene->world;
    const struct intent_answer *answer = &world->app.visit.submission.answer;
    if (answer->qr[0] != '\0') {
        (void)str_copy(scene->qr, sizeof scene->qr, answer->qr);
    }
    (void)world_end(world);
    bool changed;
    instant due;
    hub_step(world->hub, &scene->arena, nullptr, 0, nullptr, &changed, &due);
    world_event(world, (struct event){.kind = EVENT_TIME});
    world_event(world,
                (struct event){.kind = EVENT_CONTENT, .catalogue = store_catalogue(world->reader)});
    (void)world_tap(world, "#attract.start");
    return true;
}

static bool submit(struct scene *scene, enum op_kind kind, const char *body)
{
    const struct apply_context context = {.arrived_at = scene->world.now, .by_staff = true};
    struct verdict verdict;
    return store_submit(scene->world.store, kind, body, nullptr, &context, nullptr, &verdict) ==
               OK &&
           verdict.code == VERDICT_ACCEPTED;
}

static bool call_off(struct scene *scene, const char *session)
{
    return submit(scene, OP_SESSION_OFF,
                  arena_printf(&scene->arena,
                               "{\"session\":\"%s\",\"by\":\"li\",\"note\":\"下雨\"}", session));
}

static bool retire(struct scene *scene, const char *text)
{
    enum content_kind kind = thing_kind(&(struct thing){.kind = take_word(scene, &text)});
    return objects_retire(follow(scene), kind, text, LANG_ZH, &scene->arena).obstacles.n == 0;
}

static bool publish(struct scene *scene, [[maybe_unused]] const char *text)
{
    struct studio_next next = objects_publish(follow(scene), LANG_ZH);
    bool is_taken = next.body != nullptr && submit(scene, next.kind, next.body);
    studio_close(scene->studio);
    scene->studio = nullptr;
    buf_fini(&scene->warnings);
    return is_taken && go_on(scene);
}

static bool is_refused(struct scene *scene, const char *text)
{
    return !publish(scene, text);
}

static bool set_days(struct scene *scene, const char *text)
{
    char *rest = nullptr;
    day_number today = day_of_instant(scene->world.now);
    day_number first = (day_number)strtol(text, &rest, 10),
               last = (day_number)strtol(rest, nullptr, 10);
    studio_set_days(follow(scene), first != 0 ? today + first : 0, last != 0 ? today + last : 0);
    return true;
}

static bool wait_days(struct scene *scene, const char *text)
{
    scene->world.now += strtol(text, nullptr, 10) * DAY_S;
    return go_on(scene);
}

static bool turn(struct world *world, const char *button)
{
    const struct draw_cmd *cmd = draw_find_id(app_frame(&world->app), button + 1);
    return cmd != nullptr && cmd->node.enabled != NODE_DISABLED && world_tap(world, button);
}

constexpr int PAGES_MAX = 10;

static bool sees(struct scene *scene, const char *text)
{
    SCOPED_BUF shown = {};
    int page = 0;
    do {
        dump_page(nullptr, app_frame(&scene->world.app), &shown);
    } while (++page < PAGES_MAX && turn(&scene->world, "#nav.next"));
    while (--page > 0) {
        CHECK(turn(&scene->world, "#nav.previous"));
    }
    return strstr(shown.data, text) != nullptr;
}

static bool lacks(struct scene *scene, const char *text)
{
    return !sees(scene, text);
}

static bool tap(struct scene *scene, const char *what)
{
    for (int page = 0; page < PAGES_MAX; page++) {
        if (world_tap(&scene->world, what)) {
            return true;
        }
        (void)turn(&scene->world, "#nav.next");
    }
    return false;
}

static bool type(struct scene *scene, const char *text)
{
    world_type(&scene->world, text, 200);
    return true;
}

static bool scan_slip(struct scene *scene, [[maybe_unused]] const char *text)
{
    world_type(&scene->world, scene->qr, 3);
    world_event(&scene->world, (struct event){.kind = EVENT_KEY, .key = EVENT_KEY_ENTER});
    return scene->qr[0] != '\0';
}

static bool take_step(struct scene *scene, const char *step)
{
    static const struct {
        const char *word;
        bool (*run)(struct scene *scene, const char *text);
    } commands[] = {{"set", set_object},     {"retire", retire},  {"off", call_off},
                    {"refused", is_refused}, {"days", set_days},  {"warned", is_warned},
                    {"publish", publish},    {"wait", wait_days}, {"tap", tap},
                    {"type", type},          {"slip", scan_slip}, {"sees", sees},
                    {"lacks", lacks}};
    const char *word = take_word(scene, &step);
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (str_equal(word, commands[i].word)) {
            return commands[i].run(scene, step);
        }
    }
    return false;
}

static void check_row(const struct claim *row)
{
    SCOPED_FREE struct scene *scene = xalloc(sizeof *scene);
    *scene = (struct scene){.row = row};
    world_open(&scene->world, "tests/support/station", &world_measure, 1080, 1920);
    world_hire(&scene->world, "li", "李姐", MEMBER_HEAD);
    bool holds = member_find(scene->world.store, "li", &scene->head) && go_on(scene);
    for (const char *at = row->steps; holds && *at != '\0'; at = strchr(at, ';') + 1) {
        const char *step = arena_strndup(&scene->arena, at, strcspn(at, ";"));
        holds = take_step(scene, step);
        if (!holds) {
            dump_page(nullptr, app_frame(&scene->world.app), &scene->warnings);
            (void)fprintf(stderr, "%s“%s” fails at: %s\n\n", scene->warnings.data,
                          text_get(LANG_ZH, row->warning), step);
        }
    }
    CHECK(holds);
    studio_close(scene->studio);
    buf_fini(&scene->warnings);
    arena_fini(&scene->arena);
    world_close(&scene->world);
}

int main(void)
{
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        check_row(&rows[i]);
    }
    return check_done();
}
