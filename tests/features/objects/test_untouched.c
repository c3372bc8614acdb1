/* Validating a content edit reads the objects that it does not touch only where it needs them. This
 * tests that it still finds what the edit breaks in them. The cases are edits of the example
 * content, with ' for ". */
#include <string.h>

#include "base/str.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/offer.h"
#include "core/content/diff/words.h"
#include "service/registry/features.h"
#include "support/check.h"

#define SEASON(id)                                                                                 \
    "{'id':'" id "','station':'demo','audience':'resident','name':'春节','from':'2027-02-01',"     \
    "'until':'2027-02-20','items':[{'id':'ask','icon':'doc','name':'办事','target':'requests'}]}"
#define MOVE(id)                                                                                   \
    "{'id':'" id "','station':'demo','session':'choir.2026-12-22','starts':'18:30',"               \
    "'ends':'20:00','why':'有演出'}"
#define QUESTION "{'id':'other','kind':'text','label':'别的','max':20}"
#define OTHER_QUESTION "{'fields':[" QUESTION "]}"

static struct arena arena;
static day_number today;

/* Sets these JSON members on the object `name` in the content, creating the object if necessary. If
 * `members` is NULL, the object is removed. */
static void put(json_t *copy, const char *name, const char *members)
{
    if (members == nullptr) {
        CHECK_INT(json_object_del(copy, name), 0);
        return;
    }
    char *text = arena_strdup(&arena, members);
    for (char *at = text; (at = strchr(at, '\'')) != nullptr;) {
        *at = '"';
    }
    json_t *object = json_copy(json_object_get(copy, name));
    object = object != nullptr ? object : json_object();
    CHECK_INT(json_object_update_new(object, json_loads(text, 0, nullptr)), 0);
    json_object_set_new(copy, name, object);
}

/* Returns the errors, each in a line of its own as KIND/ID KEY: TEXT. */
static const char *list_errors(const json_t *copy, const char *name)
{
    json_auto_t *touched = json_pack("{s:b}", name, true);
    struct content_problems problems =
        content_check_copy(mechanisms, copy, touched, today, LANG_EN, &arena);
    const char *lines = "";
    for (size_t i = 0; i < problems.errors; i++) {
        const struct content_problem *one = &problems.all[i];
        lines = arena_printf(&arena, "%s%s/%s %s: %s\n", lines, one->kind, one->id, one->key,
                             one->text);
    }
    return lines;
}

static const struct {
    const char *name, *members, *error;
} cases[] = {
    {"page/together", nullptr, "menu/demo-resident ref: The page chosen here has been retired"},
    {"page/together", "{'station':'riverside'}", "menu/demo-resident ref: the page"},
    {"category/arts", "{'of':'services'}", "series/choir category: The category “Arts” is for"},
    {"series/choir", "{'category':'health'}",
     "series/choir category: The category “Health” is for another kind"},
    {"series/choir", "{'repeat':{'every':'week','weekdays':['wed']}}",
     "notice/choir-away sessions: \"Choir\" has no session"},
    {"request/home-service", OTHER_QUESTION, "service/bp-sugar settles: The form"},
    {"request/invite-show", OTHER_QUESTION, " settles: The form"},
    {"request/resource-offer", OTHER_QUESTION, "help/equipment answers: The form does not have"},
    {"lendable/crutches", "{'group':'umbr'}", "lendable/umbrellas group: Another item"},
    {"lendable/wheelchairs", "{'group':'umbr'}", "lendable/wheelchairs group: Another item"},
    {"figure/settled", "{'counts':'residents'}",
     "figure/in-time share_of: Please choose an indicator"},
    {"figure/living-alone", "{'counts':'care-files'}", " figures: This indicator is about care"},
    {"menu/demo-resident", nullptr, "season/spring : its audience has no regular menu"},
    {"season/second", SEASON("second"), "season/second from: its dates overlap with \"春节\""},
    {"change/again", MOVE("again"), "change/earlier session: This session has been moved already."},
    {"request/donate", "{'fields':[" QUESTION "," QUESTION "]}",
     "request/donate id: “other” is in this list twice."},
};

static void test_errors_are_found(const json_t *content)
{
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_auto_t *copy = json_copy((json_t *)content);
        CHECK_STR(list_errors(copy, cases[i].name), "");
        put(copy, cases[i].name, cases[i].members);
        const char *errors = list_errors(copy, cases[i].name);
        CHECK_STR(strstr(errors, cases[i].error) != nullptr ? cases[i].error : errors,
                  cases[i].error);
    }
}

/* The editor lists the destinations (offers) that a tile can open. Each one that leads to a content
 * object or to the rooms must also be found by a single look-up, without building its list. */
static void test_single_offers_are_those_of_the_lists(const json_t *content)
{
    size_t found = 0;
    const char *group;
    for (size_t g = 0; (group = offer_group_at(mechanisms, g)) != nullptr; g++) {
        json_auto_t *offers = offer_list(mechanisms, content, group);
        for (size_t i = 0; i < json_array_size(offers); i++) {
            const json_t *offer = json_array_get(offers, i);
            const char *ref = json_word(offer, "ref");
            bool is_rooms = str_equal(json_word(offer, "target"), "rooms");
            const char *kind = group;
            if (g == 0) {
                kind = is_rooms ? "room" : "category";
            }
            json_auto_t *single = offer_for(mechanisms, content, kind, ref);
            CHECK(ref[0] != '\0' || is_rooms ? json_equal(single, offer) : single == nullptr);
            found += single != nullptr;
        }
    }
    CHECK(found > 100);
    json_auto_t *copy = json_copy((json_t *)content);
    put(copy, "category/empty", "{'id':'empty','of':'services','icon':'doc','name':'空'}");
    CHECK(offer_for(mechanisms, copy, "category", "empty") == nullptr);
    CHECK(offer_for(mechanisms, copy, "grid", "g1") == nullptr);
}

#define LIMIT(promise, within)                                                                     \
    "{'when':'随时','urgencies':[{'id':'u','name':'一般','promise':" promise ",'within':" within   \
    "}]}"
#define ASKING(when, field) "{'when':'" when "','fields':[{'id':'q','label':'问'," field "}]}"
#define HOURS(n) "{'unit':'hours','n':" n "}"

static const struct {
    const char *name, *members;
    /* `warning` is a part of the expected message, or NULL if the edit is valid */
    const char *key, *warning;
} sayings[] = {
    {"request/moving-lounge", LIMIT("'2 天内办好'", HOURS("48")), nullptr, nullptr},
    {"request/moving-lounge", LIMIT("'2 小时内回话，2天内办好'", HOURS("48")), nullptr, nullptr},
    {"request/moving-lounge", LIMIT("'12 小时内办好'", HOURS("2")), "promise",
     "not the time limit"},
    {"request/moving-lounge", LIMIT("'2 个工作日内办好'", HOURS("48")), "promise",
     "not the time limit"},
    {"request/moving-lounge", LIMIT("{'zh':'2 小时内','en':'Within 3 hours'}", HOURS("2")),
     "promise", "\"Within 3 hours\""},
    {"request/moving-lounge", "{'line':'5 个工作日内办好'}", "line", "not the time limit"},
    {"request/moving-lounge", "{'line':'请提前 5 个工作日说'}", nullptr, nullptr},
    {"request/moving-lounge",
     ASKING("周二、周六上门", "'kind':'date','max':9,'weekdays':['tue','sat']"), nullptr, nullptr},
    {"request/moving-lounge", ASKING("周二、周六上门", "'kind':'date','max':9,'weekdays':['tue']"),
     "when", "other days"},
    {"request/moving-lounge", ASKING("周二、周六上门", "'kind':'halfdays','max':5"), "when",
     "other days"},
    {"request/moving-lounge", ASKING("周一至周五", "'kind':'date','max':9,'working':true"), nullptr,
     nullptr},
    {"request/moving-lounge", ASKING("周一休息", "'kind':'date','max':9,'weekdays':['tue']"),
     nullptr, nullptr},
    {"request/moving-lounge", ASKING("随时", "'kind':'number','required':true,'min':1,'max':1"),
     "label", "only one possible answer"},
    {"request/moving-lounge",
     ASKING("随时", "'kind':'choice','required':true,'options':[{'id':'a','name':'灯'}]"), "label",
     "only one possible answer"},
    {"request/moving-lounge",
     ASKING("随时", "'kind':'choice','options':[{'id':'a','name':'灯'},{'id':'b','name':'灯'}]"),
     "name", "Two entries"},
    {"request/moving-lounge", "{'name':'消防隐患'}", "name", "Two entries"},
    {"series/choir", "{'when':'每周三 19:00–20:30'}", "when", "other days"},
    {"series/choir", "{'when':{'zh':'每周二','en':'Mondays'}}", "when", "\"Mondays\""},
    {"series/choir", "{'when':{'zh':'每周一次','en':'Every month, sunny or not'}}", nullptr,
     nullptr},
    {"series/choir", "{'when':'每周二晚上 7:00–8:30'}", nullptr, nullptr},
    {"series/choir", "{'when':'每周二 19:00–21:00'}", "when", "than 19:00 to 20:30"},
    {"series/fair-25", "{'when':'每月 5 日'}", "when", "other days"},
    {"series/choir", "{'line':'每次 5 元'}", "line", "whether it is free"},
    {"series/choir", "{'line':'免费学','cost':'每次 5 元'}", "line", "whether it is free"},
    {"series/choir", "{'line':'免费学','cost':'免费；歌本 5 元'}", nullptr, nullptr},
};

static void test_senseless_edits_get_a_warning(const json_t *content)
{
    for (size_t i = 0; i < sizeof sayings / sizeof sayings[0]; i++) {
        json_auto_t *copy = json_copy((json_t *)content);
        json_auto_t *touched = json_pack("{s:b}", sayings[i].name, true);
        put(copy, sayings[i].name, sayings[i].members);
        struct content_problems problems =
            content_check_copy(mechanisms, copy, touched, today, LANG_EN, &arena);
        const char *said = "";
        for (size_t k = 0; k < problems.n; k++) {
            said =
                arena_printf(&arena, "%s%s: %s\n", said, problems.all[k].key, problems.all[k].text);
        }
        bool is_expected = sayings[i].warning == nullptr
                               ? problems.n == 0
                               : problems.n == 1 && strstr(said, sayings[i].key) != nullptr &&
                                     strstr(said, sayings[i].warning) != nullptr;
        CHECK_INT(problems.errors, 0);
        CHECK_STR(is_expected ? "" : arena_printf(&arena, "%s got %s", sayings[i].members, said),
                  "");
    }
}

static void test_long_names_are_cut(void)
{
    const struct wording wording = {.arena = &arena};
    CHECK_STR(words_brief(&wording, "一二\n四", 4), "一二 四");
    CHECK_STR(words_brief(&wording, "一\n三四五", 4), "一 三…");
    CHECK_STR(words_brief(&wording, "", 4), "");
}

int main(void)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    size_t n = 0;
    today = day_of_date((struct date){2026, 12, 1});
    CHECK_INT(content_read(mechanisms, "kiosk-config", today, &arena, &report, &rows, &n), OK);
    json_auto_t *content = copy_of_rows(rows, n);
    put(content, "season/spring", SEASON("spring"));
    put(content, "change/earlier", MOVE("earlier"));

    test_errors_are_found(content);
    test_single_offers_are_those_of_the_lists(content);
    test_senseless_edits_get_a_warning(content);
    test_long_names_are_cut();

    arena_fini(&arena);
    return check_done();
}
