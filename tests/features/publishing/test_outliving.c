/* Every section of the content, when an object is retired and when its last date has passed. The
 * hub has the example content and the records that tests/system/rights/ops.txt leaves open.
 *
 * A section needs a row in `retirements`, and one in `endings` if any of its keys is a date. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/ended.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/presence.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/copy_catalogue.h"
#include "core/pages/ledger.h"
#include "core/store/records/reference.h"
#include "core/store/revision.h"
#include "features/lending/receipts.h"
#include "features/lending/thing.h"
#include "features/publishing/live_guard.h"
#include "features/publishing/section_list.h"
#include "features/riders/amenity.h"
#include "features/teams/content.h"
#include "lib/db/db.h"
#include "service/registry/features.h"
#include "support/check.h"
#include "system/rights/story.h"

/* ---- what staff and visitors get ---- */

static const char *keep_text(struct story *story, struct buf *text)
{
    const char *kept = arena_strdup(&story->arena, text->data != nullptr ? text->data : "");
    buf_fini(text);
    return kept;
}

static const char *ask(struct story *story, json_t *question)
{
    json_auto_t *answer = story_ask(story, 'h', question);
    SCOPED_FREE char *text = json_dumps(answer, JSON_COMPACT);
    return arena_strdup(&story->arena, text != nullptr ? text : "");
}

static const char *read_list(struct story *story, const char *what)
{
    return ask(story, json_pack("{ss}", "what", what));
}

static const char *read_matter(struct story *story, const char *letter)
{
    char ticket[TICKET_SIZE];
    story_ticket(letter[0], ticket);
    return ask(story, json_pack("{ss ss}", "what", "matter", "ticket", ticket));
}

static struct ledger_asker make_asker(struct story *story)
{
    return (struct ledger_asker){story->data.store, &story->data.keys,
                                 &story_actor(story, 'h')->member, story->clock.wall, LANG_ZH};
}

static const char *read_page(struct story *story, const char *path)
{
    struct buf text = {};
    struct ledger_place place = {.station = "demo"};
    struct ledger_asker asker = make_asker(story);
    (void)str_copy(place.path, sizeof place.path, path);
    struct ledger_page page = ledger_make(&asker, &place, &story->arena);
    for (size_t i = 0; str_equal(page.path, path) && i < page.outline.n; i++) {
        const struct outline_part *part = &page.outline.parts[i];
        buf_printf(&text, "%s\n%s\n", part->label != nullptr ? part->label : "",
                   part->line != nullptr ? part->line : "");
    }
    return keep_text(story, &text);
}

/* Returns the name that the hub gives kiosks for a stock group of items. */
static const char *read_stock(struct story *story, const char *group)
{
    struct stock_row row;
    stock_read(story->data.store, "demo", group, 0, &row);
    return arena_strdup(&story->arena, row.zh);
}

static const char *read_sheets(struct story *story, const char *station)
{
    struct buf text = {};
    struct ledger_asker asker = make_asker(story);
    const struct supply *all = nullptr;
    size_t n = receipts_list_supplies(asker.store, station, asker.now, &story->arena, &all);
    for (size_t i = 0; i < n; i++) {
        receipts_put(&asker, all[i].article.id, &text);
    }
    return keep_text(story, &text);
}

/* ---- retiring ---- */

/* Further ops, made by the manager or a visitor, whose records refer to the objects that will be
 * retired. */
static const struct story_row records[] = {
    {0, OP_LEND, "v", "'ticket':'@A','item':'umbrellas','group':'umbr'", nullptr},
    {0, OP_HAND_OUT, "v", "'item':'winter-parcels','group':'parcel','n':1", "'phone':'1'"},
    {0, OP_FILE, "v",
     "'ticket':'@B','request':'home-repair','grid':'g1','urgency':'usual','fields':{},"
     "'spot':'amenity/microwave','what':'broken'",
     nullptr},
    {0, OP_FILE, "v",
     "'ticket':'@C','request':'home-repair','grid':'g1','urgency':'usual','fields':{}", nullptr},
    {0, OP_TAKE, "h", "'ticket':'@C'", nullptr},
    {0, OP_TRANSFER, "h", "'ticket':'@C','note':'给你','to':'desk'", nullptr},
    {0, OP_BOOK, "v", "'ticket':'@D','session':'meeting.2027-01-14.1000','seats':1,'pool':'hub'",
     "'name':'王','phone':'1'"},
    {0, OP_POSTER_ADD, "h", "'station':'demo','spot':'road/wutong-road/bus-stop'", nullptr},
    {0, OP_POSTER_ADD, "h", "'station':'demo','spot':'estate/fangji/2'", nullptr},
    {0, OP_SENSOR_ATTACH, "h",
     "'station':'demo','source':'aep','code':'7','type':'smoke-detector','estate':'fangji',"
     "'building':4",
     nullptr},
    {0, OP_POSTING_CHANGE, "h", "'posting':'$posting','what':'photo','photo':'lane-lamp'", nullptr},
    {0, OP_OFFER_ENTER, "h",
     "'station':'demo','sort':'resource','what':'梯子','kinds':'venue.equipment',"
     "'partner':'xunda'",
     nullptr},
    {0, OP_RECAP, "h",
     "'station':'demo','event':'guest-show.2027-01-11.1000','date':'2027-01-11','version':1,"
     "'came':5,'minutes':60,'words':'','teams':['choir-group']",
     nullptr},
};

static const struct retirement {
    const char *section;
    /* the object to retire; NULL if no record names this section, and `warns` then says why */
    const char *id;
    /* parts of the warnings that are expected before publishing, with | between them */
    const char *warns;
    /* After the retirement is published, read(argument) must still contain the words in `keeps`. */
    const char *(*read)(struct story *story, const char *argument);
    const char *argument, *keeps;
} retirements[] = {
    {"station", "demo", .warns = "这里的工作人员|这里还在用的驿站机"},
    {"grids", "g1", .warns = "管这个网格的工作人员|这个网格还有|队伍名册里还有"},
    {"series", "calligraphy", "", read_list, "concerned", "1800667800,\"is_called_off\":1"},
    {"series", "half-past-four", "", read_page, "events/month", "四点半课堂"},
    {"rooms", "meeting", "", read_list, "concerned", "共享会议室"},
    {"queues", "counter", .warns = "1 个号没叫到"},
    {"requests", "home-repair", "件没办完", read_matter, "C", "\"may_open\":1"},
    {"estates", "fangji", .warns = "位居民住在那里|1 张海报|楼栋长|1 台设备"},
    {"roads", "wutong-road", .warns = "1 张海报"},
    /* Only a past year's calendar can be retired. test_consequences checks the warnings about new
     * days off. */
    {"calendar", "2026", "", read_matter, "1", "\"due_at\":1800000000"},
    {"staff", "desk", .warns = "1 件事在这位同事手里"},
    {"photos", "lane-lamp", .warns = "墙上还有 1 条用着它"},
    {"amenities", "microwave", .warns = "1 条报修没办完"},
    {"lendables", "umbrellas", "1 件借出去没还", read_list, "shelf", "雨伞"},
    {"lendables", "power-banks", "1 件借出去没还", read_list, "shelf", "充电宝"},
    {"lendables", "power-banks", "", read_stock, "powr", "充电宝"},
    {"supplies", "winter-parcels", "", read_sheets, "demo", "\"n\":1"},
    {"emergency", "demo-emergency", "正开着它", read_list, "list", "alarm/one/"},
    {"hardships", "old-alone", "记着这一类的", read_page, "people/needs", "独居老人"},
    {"care", "demo-care", .warns = "1 份关爱档案"},
    {"walls", "works-wall", "墙上还有 1 条没办完", read_page, "", "微实事"},
    {"pages", "works", "", read_page, "", "微实事"},
    {"helps", "mending", "", read_page, "matching/list/needs", "漏水"},
    {"requests", "home-repair", "", read_page, "matching/list/needs", "漏水"},
    {"helps", "equipment", "1 条资源或岗位", read_page, "matching/council", "设备工具"},
    {"partners", "anhe-care", "派给它的事没办完", read_page, "matching/list/partners", "安和养老"},
    {"partners", "xunda", "1 条资源或岗位", read_page, "matching/list/resource", "迅达快递"},
    {"matching", "demo-matching", "2 条资源或岗位|1 条资源或岗位", read_page,
     "matching/list/resource", "梯子"},
    {"matching", "demo-matching", "", read_page, "matching/list/needs", "漏水"},
    {"matching", "demo-matching", "", read_page, "matching/council", "维修"},
    {"matching", "demo-matching", "", read_page, "", "已撤下"},
    {"teams", "choir-group", "", read_page, "events/one/guest-show.2027-01-11.1000", "合唱队"},
    {"occasions", "guest-show", "", read_page, "events/month", "送演出上门"},
    {"roster", "demo-roster", .warns = "队伍名册里还有 1 人"},
    {"figures", "leaflets", .warns = "条补录和月底数"},
    {"maps", "whole-map", .warns = "1 个位置"},
    {"sensors", "smoke-detector", .warns = "1 台设备用着它"},
    {"categories", .warns = "No record names one, and the check refuses content that does."},
    {"services", .warns = "A request names its form, and figures count the services in force."},
    {"menus", .warns = "They only lead somewhere."},
    {"seasons", .warns = "The usual menu returns."},
    {"plans", .warns = "A request keeps the words of its place."},
    {"notices", .warns = "The session is on offer again; cancelled bookings stay so."},
    {"changes", .warns = "Bookings follow their session back, as with any other move."},
    {"gifts", .warns = "A check-in and a rider's card name no gift."},
    {"broadcasts", .warns = "They only add addresses to an activity."},
    {"duties", .warns = "The station's own phone is shown instead."},
    {"escalation", .warns = "Running alarms go on with the default settings."},
    {"overviews", .warns = "They only arrange figures."},
    {"reports", .warns = "They only arrange figures."},
    {"vocabulary", .warns = "It only adds words to the search."},
    {"origins", .warns = "No record names them."},
    {"look", .warns = "The station is green again, and has no logo."},
    {"limits", .warns = "Verdicts keep the numbers that they were given."},
    {"names", .warns = "An envelope has the name itself."},
    {"readings", .warns = "They only change pinyin."},
    {"sounds", .warns = "The voice speaks instead."},
    {"texts", .warns = "No record names one."},
};

static const char *list_warnings(struct story *story, enum content_kind kind, const json_t *after)
{
    struct store *store = story->data.store;
    struct catalogue next;
    struct buf text = {};
    CHECK_INT(copy_load_catalogue(mechanisms, after, 0, &story->arena, &next), OK);
    for (const struct reference *one =
             references_read(store, UINT64_C(1) << kind, story->clock.wall, &story->arena);
         one != nullptr; one = one->next) {
        const char *sentence =
            reference_describe_dangling(one, store_catalogue(store), &next, LANG_ZH, &story->arena);
        buf_puts(&text, sentence != nullptr ? sentence : "");
    }
    return keep_text(story, &text);
}

static void check_has(const char *section, const char *text, const char *words)
{
    if (strstr(text, words) == nullptr) {
        check_fail("%s: no \"%s\" in: %.900s", section, words, text);
    }
}

static void publish_without(struct story *story, const char *kind, const char *id)
{
    struct store *store = story->data.store;
    const struct content_row *rows = nullptr;
    size_t n = 0, kept = 0;
    int64_t revision = 0;
    CHECK_INT(revision_read(store, &story->arena, &rows, &n), OK);
    struct content_row *rest = arena_array(&story->arena, n, sizeof *rest);
    for (size_t i = 0; i < n; i++) {
        rest[kept] = rows[i];
        kept += !str_equal(rows[i].kind, kind) || !str_equal(rows[i].id, id);
    }
    CHECK_INT(kept + 1, n);
    CHECK_INT(revision_submit(store, rest, kept, &(struct revision_source){.by = "h"}, &revision),
              OK);
    CHECK_INT(revision_follow(store), OK);
}

static bool is_referred_to(enum content_kind kind)
{
    for (const struct mechanism *const *one = mechanisms; *one != nullptr; one++) {
        for (const struct reference_row *row = (*one)->references;
             row != nullptr && row->sql != nullptr; row++) {
            if ((row->kinds >> kind & 1U) != 0) {
                return true;
            }
        }
    }
    return false;
}

static void check_retirement(struct story *story, const json_t *copy, enum content_kind kind,
                             const struct retirement *row)
{
    const char *word = content_kind_word(kind);
    if (row->id == nullptr) {
        CHECK_STR(is_referred_to(kind) ? "a section without records" : row->section, row->section);
        return;
    }
    json_t *after = json_copy((json_t *)copy);
    CHECK_INT(json_object_del(after, arena_printf(&story->arena, "%s/%s", word, row->id)), 0);
    const char *warnings = row->warns[0] != '\0' ? list_warnings(story, kind, after) : "";
    json_decref(after);
    for (const char *at = row->warns; *at != '\0'; at += *at == '|') {
        size_t len = strcspn(at, "|");
        check_has(row->section, warnings, arena_strndup(&story->arena, at, len));
        at += len;
    }
    if (row->read != nullptr) {
        story_mark(story);
        publish_without(story, word, row->id);
        check_has(row->section, row->read(story, row->argument), row->keeps);
        story_undo(story);
    }
}

static void check_new_letter(struct story *story, const json_t *copy)
{
    json_auto_t *after = json_deep_copy(copy);
    CHECK_STR(list_warnings(story, CONTENT_QUEUE, after), "");
    json_t *queue = json_object_get(after, "queue/counter");
    CHECK_INT(json_object_set_new(queue, "letter", json_string("Z")), 0);
    check_has("queues", list_warnings(story, CONTENT_QUEUE, after), "1 个号没叫到，小票上");
    struct store *store = story->data.store;
    json_auto_t *edits = edits_between(mechanisms, copy, after);
    instant now = db_int(store_db(store), 0, "SELECT max(at) FROM queue_number", "");
    CHECK_INT(live_guard_judge(store, edits, now), REASON_OTHERS_WAIT);
    CHECK_INT(live_guard_judge(store, edits, now + DAY_S), REASON_NONE);
}

/* ---- the last date ---- */

struct look {
    struct story *story;
    const struct catalogue *catalogue;
    enum content_kind kind;
    const char *id;
    instant now;
};

static bool is_found(const struct look *look)
{
    return !ended_is_object(look->catalogue, look->kind, look->id, look->now);
}

static enum menu_target find_target(enum content_kind kind)
{
    switch (kind) {
    case CONTENT_SERIES:
        return MENU_SERIES;
    case CONTENT_QUEUE:
        return MENU_QUEUE;
    default:
        return MENU_SUPPLIES;
    }
}

/* Returns whether the object is on offer, and checks that the search and its tile agree on that. */
static bool is_offered(const struct look *look)
{
    struct menu_item tile = {.ref = look->id, .target = find_target(look->kind)};
    CHECK_INT(ended_find_offer(look->catalogue, "demo", &tile, look->now) == TILE_ENDED,
              !is_found(look));
    return is_found(look);
}

static bool has_tile(const struct look *look)
{
    const struct menu *menu = catalogue_find_menu(look->catalogue, "demo", VISITOR_RESIDENT);
    return menu_item_is_shown(&menu->items[0], look->now);
}

static bool is_in_season(const struct look *look)
{
    return catalogue_menu_of_day(look->catalogue, "demo", VISITOR_RESIDENT,
                                 day_of_instant(look->now)) !=
           catalogue_find_menu(look->catalogue, "demo", VISITOR_RESIDENT);
}

static bool is_notice_shown(const struct look *look)
{
    const struct notice *notice = nullptr;
    size_t i = 0;
    do {
        notice = notices_find_shown(look->catalogue, "demo", day_of_instant(look->now), i++);
    } while (notice != nullptr && !str_equal(notice->id, look->id));
    CHECK_INT(is_found(look), notice != nullptr);
    return notice != nullptr;
}

static bool keeps_its_activity(const struct look *look)
{
    return !ended_is_object(look->catalogue, CONTENT_SERIES, "holiday-care", look->now);
}

static bool is_gift_shown(const struct look *look)
{
    const struct gift *gift = catalogue_gift(look->catalogue, "demo", look->now, 0);
    return gift != nullptr && str_equal(gift->id, look->id);
}

static bool is_out_of_order(const struct look *look)
{
    const struct amenity_news *news = amenity_read(look->story->data.store, look->catalogue, "demo",
                                                   look->now, &look->story->arena);
    return news[catalogue_find_amenity(look->catalogue, look->id) -
                catalogue_amenities(look->catalogue)]
        .state.is_out;
}

static bool is_on_duty(const struct look *look)
{
    const struct station *station = catalogue_find_station(look->catalogue, "demo");
    const struct duty *duty = presence_find(look->catalogue, station, look->now).phone.duty;
    return duty != nullptr && str_equal(duty->id, look->id);
}

static bool has_its_subject(const struct look *look)
{
    const struct broadcast *broadcast = catalogue_broadcast_of(look->catalogue, "live-friday");
    return !text_is_empty(broadcast_on(broadcast, day_of_instant(look->now)).name);
}

static const struct ending {
    const char *section;
    /* the id of the object to test; NULL if no date in this section makes an object expire, and
     * `members` then says why */
    const char *id;
    /* JSON members that are given to the object, which is made if it is missing */
    const char *members;
    const char *last; /* The object is shown at noon of this day, and no longer a day later. */
    bool (*is_shown)(const struct look *look);
} endings[] = {
    {"series", "holiday-care", "{}", "2027-07-30", is_offered},
    {"series", "fair-25", "{'repeat':{'every':'date','dates':['2027-01-05','2027-01-20']}}",
     "2027-01-20", is_offered},
    {"series", "fair-25", "{'repeat':{'every':'day','until':'2027-01-20','also':['2027-02-03']}}",
     "2027-02-03", is_offered},
    {"rooms", "meeting", "{'repeat':{'every':'day','until':'2027-01-20'}}", "2027-01-20", is_found},
    {"queues", "counter", "{'repeat':{'every':'day','until':'2027-01-20'}}", "2027-01-20",
     is_offered},
    {"queues", "knives", "{'during':'holiday-care'}", "2027-07-30", is_offered},
    {"supplies", "masks", "{'until':'2027-01-20'}", "2027-01-20", is_offered},
    {"menus", "demo-resident",
     "{'items':[],'later':[],'latest':[],'timed':[{'id':'a','icon':'doc','name':'事','place':0,"
     "'target':'tickets','until':'2027-01-20'}]}",
     "2027-01-20", has_tile},
    {"seasons", "spring",
     "{'name':'春','audience':'resident','from':'2027-01-13','until':'2027-01-20','items':[]}",
     "2027-01-20", is_in_season},
    {"notices", "icy-roads", "{}", "2027-02-15", is_notice_shown},
    {"changes", "late",
     "{'session':'holiday-care.2027-07-30','date':'2027-08-05','starts':'09:00','ends':'17:00',"
     "'why':'雨'}",
     "2027-08-05", keeps_its_activity},
    {"gifts", "ginger-tea", "{}", "2027-02-28", is_gift_shown},
    {"amenities", "fridge", "{'broken_until':'2027-01-20'}", "2027-01-20", is_out_of_order},
    {"duties", "new-year", "{}", "2027-01-01", is_on_duty},
    {"broadcasts", "studio", "{}", "2026-12-25", has_its_subject},
    {"calendar", .members = "Staff are warned before it ends; test_consequences checks that."},
    {"origins", .members = "Its date says when the programme was stopped."},
    {"pages", .members = "Its date says when the text was last checked."},
};

static json_t *change_copy(struct story *story, const json_t *copy, const char *kind,
                           const char *id, const char *members)
{
    char *text = arena_strdup(&story->arena, members);
    for (char *at = strchr(text, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    const json_t *old = copy_object(copy, kind, id);
    json_t *object = old != nullptr ? json_copy((json_t *)old)
                                    : json_pack("{ss ss}", "id", id, "station", "demo");
    json_t *after = json_copy((json_t *)copy);
    CHECK_INT(json_object_update_new(object, json_loads(text, 0, nullptr)), 0);
    json_object_set_new(after, arena_printf(&story->arena, "%s/%s", kind, id), object);
    return after;
}

static instant noon_of(const char *day)
{
    struct date date = {};
    CHECK(date_parse(day, &date));
    return instant_of_day(day_of_date(date), 12 * HOUR_S);
}

static void check_ending(struct story *story, const json_t *copy, enum content_kind kind,
                         const struct ending *row)
{
    struct catalogue catalogue;
    json_t *after = change_copy(story, copy, content_kind_word(kind), row->id, row->members);
    enum status status = copy_load_catalogue(mechanisms, after, 0, &story->arena, &catalogue);
    json_decref(after);
    CHECK_STR(status == OK ? row->section : "content that loads", row->section);
    for (int day = 0; status == OK && day < 2; day++) {
        struct look look = {story, &catalogue, kind, row->id,
                            noon_of(row->last) + day * (instant)DAY_S};
        if (row->is_shown(&look) != (day == 0)) {
            check_fail("%s: %s %s", row->section, row->id, day == 0 ? "ends early" : "outlives");
        }
    }
}

/* ---- all sections ---- */

static void check_section(struct story *story, const json_t *copy,
                          const struct listed_section *section)
{
    size_t rows = 0, dated_rows = 0;
    if (section->kind == CONTENT_QUEUE) {
        check_new_letter(story, copy);
    }
    for (size_t i = 0; i < sizeof retirements / sizeof retirements[0]; i++) {
        if (str_equal(retirements[i].section, section->key)) {
            check_retirement(story, copy, section->kind, &retirements[i]);
            rows++;
        }
    }
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        bool is_its = str_equal(endings[i].section, section->key);
        if (is_its && endings[i].id != nullptr) {
            check_ending(story, copy, section->kind, &endings[i]);
        }
        dated_rows += is_its;
    }
    if (rows == 0) {
        check_fail("the section %s has no row in retirements", section->key);
    }
    if (dated_rows == 0 && section->has_date) {
        check_fail("the section %s has a date, but no row in endings", section->key);
    }
}

static void test_service_of_an_ended_activity(struct story *story, const json_t *copy)
{
    int64_t revision = 0;
    size_t n = 0;
    json_auto_t *after = change_copy(story, copy, "series", "fair-25",
                                     "{'repeat':{'every':'date','dates':['2027-01-13']}}");
    const struct content_row *rows = copy_to_rows(after, &story->arena, &n);
    CHECK_INT(revision_add_pictures(story->data.store, &story->arena, &rows, &n), OK);
    CHECK_INT(revision_submit(story->data.store, rows, n, &(struct revision_source){.by = "h"},
                              &revision),
              OK);
    check_has("services", read_page(story, "ended"), "没有服务");
    story->clock.wall += 2 * (instant)DAY_S;
    check_has("services", read_page(story, "ended"), "已经结束的“医养大集”");
    check_has("services", read_list(story, "list"), "已经结束的“医养大集”");
}

static const char *act(struct story *story, enum op_kind kind, char actor, const char *fields)
{
    struct verdict verdict = story_submit(story, &(struct story_row){0, kind, "", fields, nullptr},
                                          actor, STORY_AT_KIOSK);
    return verdict.code == VERDICT_ACCEPTED ? "accepted" : reason_word(verdict.reason);
}

static const char *last_op(struct story *story)
{
    char *id = arena_alloc(&story->arena, 2 * OP_ID_SIZE + 1);
    hex_encode(story->last_op.bytes, OP_ID_SIZE, id);
    return id;
}

static const char *claim(struct story *story, char ticket, const char *wish)
{
    static const char fields[] = "'ticket':'@%c','request':'wish-claim','grid':'g1',"
                                 "'urgency':'usual','fields':{},'posting':'%s'";
    return act(story, OP_FILE, 'v', arena_printf(&story->arena, fields, ticket, wish));
}

static void test_a_retired_wall_is_finished_and_gains_nothing(struct story *story)
{
    struct db *db = store_db(story->data.store);
    story_mark(story);
    CHECK_STR(act(story, OP_POST, 'h', "'wall':'wish-wall','zh':'一盏台灯'"), "accepted");
    const char *wish = last_op(story);
    CHECK_STR(claim(story, 'E', wish), "accepted");
    (void)act(story, OP_FILE, 'v', "'ticket':'@G','request':'small-wish','urgency':'usual'");
    publish_without(story, "wall", "wish-wall");
    publish_without(story, "page", "wishes");
    check_has("walls", read_page(story, "walls/wish-wall"), "一盏台灯");
    check_has("walls", read_page(story, "walls/wish-wall"), "不能再上墙");
    CHECK_STR(act(story, OP_POST, 'h', "'wall':'wish-wall','zh':'一把椅子'"), "unknown_kind");
    CHECK_STR(act(story, OP_WITHDRAW, 'v', "'ticket':'@E'"), "accepted");
    CHECK_INT(db_int(db, 0, "SELECT 1 FROM posting WHERE id = ?1 AND claim = ''", "s", wish), 1);
    CHECK_STR(claim(story, 'F', wish), "posting_over");
    const char *step = arena_printf(&story->arena, "'posting':'%s','step':'delivered'", wish);
    CHECK_STR(act(story, OP_POSTING_STEP, 'h', step), "accepted");
    CHECK(db_int(db, 0, "SELECT ended_at FROM posting WHERE id = ?1", "s", wish) != 0);
    story_undo(story);
}

static void check_rebuild(struct story *story)
{
    char difference[400] = "";
    bool is_same = false;
    CHECK_INT(store_commit(story->data.store), OK);
    CHECK_INT(store_rebuild(story->data.store, &is_same, difference, sizeof difference), OK);
    CHECK_STR(is_same ? "" : difference, "");
    CHECK_INT(store_begin(story->data.store), OK);
}

#define OCCASION(id, side)                                                                         \
    "'station':'demo','edits':[{'kind':'occasion','id':'" id "','" side "':{'id':'" id             \
    "','station':'demo','order':99,'icon':'stage','name':{'zh':'" id "','en':'" id "'}}}]"
#define RECORD(id)                                                                                 \
    "'station':'demo','event':'" id                                                                \
    ".2027-01-11.1000','date':'2027-01-11','version':1,'came':5,'minutes':60,'words':'','teams':[]"

static void test_publications_keep_what_they_remove(struct story *story)
{
    struct db *db = store_db(story->data.store);
    CHECK_STR(act(story, OP_EDIT, 'h', OCCASION("picnic", "now")), "accepted");
    const char *back = arena_printf(&story->arena, "'station':'demo','op':'%s'", last_op(story));
    CHECK_STR(act(story, OP_EDIT, 'h', OCCASION("parade", "now")), "accepted");
    CHECK_STR(act(story, OP_RECAP, 'h', RECORD("picnic")), "accepted");
    CHECK_STR(act(story, OP_RECAP, 'h', RECORD("parade")), "accepted");
    CHECK_STR(act(story, OP_EDIT_BACK, 'h', back), "accepted");
    CHECK_STR(act(story, OP_EDIT, 'h', OCCASION("parade", "was")), "accepted");
    CHECK_INT(db_int(db, 0, "SELECT count(*) FROM content WHERE id IN('picnic', 'parade')", ""), 0);
    check_has("occasions", read_page(story, "events/month"), "picnic");
    check_has("occasions", read_page(story, "events/month"), "parade");
    check_rebuild(story);

    /* Change the database to what an earlier release would have stored for the same ops. */
    db_run(
        db,
        "UPDATE op SET data = replace(data, ',\"limit\":3', '') WHERE kind IN('edit', 'edit_back')",
        "");
    db_run(db, "DELETE FROM retired_content WHERE kind = 'occasion'", "");
    check_rebuild(story);
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE];
    struct content_row *rows = nullptr;
    struct listed_section sections[CONTENT_KIND_COUNT];
    SCOPED_ARENA arena = {};
    folder_make(folder);
    story_begin(&story, arena_printf(&arena, "%s/hub.db", folder), &contact_cost_least);
    story_play(&story, nullptr);
    for (size_t i = 0; i < sizeof records / sizeof records[0]; i++) {
        struct verdict verdict =
            story_submit(&story, &records[i], records[i].who[0], STORY_AT_KIOSK);
        CHECK_STR(verdict.code == VERDICT_ACCEPTED ? records[i].fields
                                                   : reason_word(verdict.reason),
                  records[i].fields);
    }
    size_t n = store_content(story.data.store, "", &arena, &rows);
    json_auto_t *copy = copy_of_rows(rows, n);
    for (size_t i = 0, len = section_list_gather(sections); i < len; i++) {
        check_section(&story, copy, &sections[i]);
    }
    test_a_retired_wall_is_finished_and_gains_nothing(&story);
    test_publications_keep_what_they_remove(&story);
    test_service_of_an_ended_activity(&story, copy);
    story_end(&story);
    fixture_remove(folder);
    return check_done();
}
