/* A fact that the editor changes follows everywhere, or the review quotes the sentence that has it.
 */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/rhythm_words.h"
#include "core/content/facts/stale.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/text.h"
#include "features/objects/office.h"
#include "support/check.h"

#define FORMAT(...) arena_printf(&office->arena, __VA_ARGS__)
#define STALE "这句话还对吗？"
#define TUESDAYS "'repeat':{'every':'week','weekdays':['tue']}"
#define LIMIT(n)                                                                                   \
    "'urgencies':[{'id':'usual','name':'一般','within':{'unit':'working-days','n':" #n "},"        \
    "'promise':{'zh':'1 个工作日内联系','en':'Contact within 1 working day'}}]"

static const struct catalogue *read_kiosk(struct office *office)
{
    return store_catalogue(office->world.kiosks[0].store);
}

static bool review_says(struct editor *editor, const char *words)
{
    editor_do(editor, "@review");
    CHECK(editor_can(editor, "drop-all"));
    return editor_reads(editor, words);
}

static const char *add_service(struct office *office, const char *kind, const char *id,
                               const char *more)
{
    return office_create(
        office, &office->head, CONTENT_SERVICE,
        FORMAT("{" SERVICE ",'line':'来试试','target':'%s','ref':'%s'%s}", kind, id, more));
}

static void test_an_event_and_its_service(struct office *office)
{
    struct editor *head = &office->head;
    const char *event = office_create(office, head, CONTENT_SERIES, "{" CLASS ",'where':'东屋'}");
    const char *service = add_service(office, "series", event, "");
    office_change(office, head, CONTENT_SERIES, event, TUESDAYS ",'where':'西屋','cost':'5 元'");
    CHECK(!review_says(head, STALE));
    const char *publication = office_publish(office, head);
    struct facts facts = catalogue_find_service(read_kiosk(office), service)->facts;
    CHECK_STR(facts.when.zh, "每周二 9:00–10:00");
    CHECK_STR(facts.when.en, "Tuesdays, 9:00–10:00");
    CHECK_STR(facts.where.zh, "西屋");
    CHECK_STR(facts.cost.zh, "5 元");

    (void)office_take_back(office, head, publication);
    facts = catalogue_find_service(read_kiosk(office), service)->facts;
    CHECK_STR(facts.when.zh, "每周三 9:00–10:00");
    CHECK_STR(facts.cost.zh, "免费");

    office_change(office, head, CONTENT_SERVICE, service, "'cost':'8 元','when':'周五上午'");
    CHECK(
        review_says(head, text_fmt(&office->arena, LANG_ZH, MSG_ON_SCREEN_OTHER_DAYS, "周五上午")));
    (void)office_publish(office, head);
    CHECK_STR(catalogue_find_series(read_kiosk(office), event)->facts.cost.zh, "8 元");

    struct bookable once = catalogue_find_series(read_kiosk(office), event)->bookable;
    once.recurrence.from = day_of_date((struct date){2027, 1, 12});
    once.recurrence.until = once.recurrence.from + 3;
    CHECK(str_starts(rhythm_say(&office->arena, nullptr, &once).zh, "1月13日"));
    once.recurrence.until += 7;
    CHECK(str_starts(rhythm_say(&office->arena, nullptr, &once).en, "Wednesdays"));
}

static void test_the_first_day_is_a_session(struct office *office)
{
    const day_number monday = day_of_date((struct date){2027, 1, 11}), holiday = monday + 4;
    const struct calendar calendar = {.holidays = &holiday, .holidays_len = 1};
    for (int weekday = MONDAY; weekday <= SUNDAY; weekday++) {
        for (day_number from = monday; from < monday + 7; from++) {
            const struct bookable event = {.recurrence = {.kind = RECUR_WEEKLY,
                                                          .weekday_mask = (uint8_t)(1U << weekday),
                                                          .from = from,
                                                          .until = from + 60,
                                                          .skips_holidays = true}};
            day_number first = monday + weekday;
            first += first < from || first == holiday ? 7 : 0;
            CHECK(strstr(rhythm_say(&office->arena, &calendar, &event).zh,
                         FORMAT("，1月%d日起", date_of_day(first).day)) != nullptr);
        }
    }
}

/* The first Wednesday of this term is in the Spring Festival. */
#define TERM                                                                                       \
    "'repeat':{'every':'week','weekdays':['wed'],'from':'2027-02-08','until':'2027-04-30',"        \
    "'skip_holidays':true}"

static void test_no_text_begins_an_event_on_a_holiday(struct office *office)
{
    struct editor *head = &office->head;
    (void)office_create(office, &office->chief, CONTENT_CALENDAR,
                        "{'id':'2027','announced':true,'holidays':[{'name':'春节',"
                        "'from':'2027-02-05','until':'2027-02-13'}]}");
    const char *event = office_create(office, head, CONTENT_SERIES, "{" CLASS "}");
    const char *service = add_service(office, "series", event, ",'when':'每周三 9:00–10:00'");
    office_change(office, head, CONTENT_SERIES, event, TERM);
    (void)office_publish(office, head);
    const char *when = catalogue_find_service(read_kiosk(office), service)->facts.when.zh;
    CHECK(strstr(when, "2月17日起") != nullptr);
    CHECK_STR(when, catalogue_find_series(read_kiosk(office), event)->facts.when.zh);

    json_t *made = office_json(office, "{" CLASS "}");
    json_object_update(made, office_json(office, "{" TERM "}"));
    (void)office_put(office, head, (struct object_change){.kind = CONTENT_SERIES, .object = made});
    CHECK(review_says(head, "2月17日起"));
    (void)office_publish(office, head);

    /* A holiday that is announced later moves the first day too. */
    office_change(office, &office->chief, CONTENT_CALENDAR, "2027",
                  "'holidays':[{'name':'春节','from':'2027-02-05','until':'2027-02-18'}]");
    (void)office_publish(office, &office->chief);
    when = catalogue_find_service(read_kiosk(office), service)->facts.when.zh;
    CHECK(strstr(when, "2月24日起") != nullptr);
    office_change(office, head, CONTENT_SERIES, event, "'starts':'08:00'");
    (void)office_publish(office, head);
    when = catalogue_find_service(read_kiosk(office), service)->facts.when.zh;
    CHECK(strstr(when, "8:00–10:00，2月24日起") != nullptr);
}

static void test_sentences_of_her_own(struct office *office)
{
    struct editor *head = &office->head;
    const char *event =
        office_create(office, head, CONTENT_SERIES,
                      "{" CLASS ",'name':'棋社','where':'东屋','not_done':'东屋不能吸烟'}");
    const char *service =
        add_service(office, "series", event,
                    ",'when':'周三 9:00–10:00','line':{'zh':'周三见','en':'On Wednesdays'}");
    (void)office_create(
        office, head, CONTENT_PAGE,
        "{'icon':'doc','name':'须知','sections':[{'heading':'下棋','body':'棋社 9:00 开门'},"
        "{'heading':'打扫','body':'周三 9:00 大扫除'}]}");
    office_change(office, head, CONTENT_SERIES, event, TUESDAYS ",'starts':'08:00','where':'西屋'");
    CHECK(review_says(head, STALE "“周三见”") && review_says(head, STALE "“东屋不能吸烟”"));
    CHECK(review_says(head, STALE "“棋社 9:00 开门”") && !review_says(head, "大扫除"));
    office_change(office, head, CONTENT_SERVICE, service,
                  "'line':{'zh':'周二见','en':'On Wednesdays'}");
    CHECK(!review_says(head, STALE "“周三见”") && !review_says(head, STALE "“On Wednesdays”"));
    (void)office_publish(office, head);
    CHECK_STR(text_in(catalogue_find_service(read_kiosk(office), service)->line, LANG_EN),
              "周二见");
    CHECK_STR(catalogue_find_service(read_kiosk(office), service)->facts.when.zh,
              "每周二 8:00–10:00");
}

static void test_a_form_and_its_service(struct office *office)
{
    struct editor *head = &office->head, *officer = &office->officer;
    const char *form = office_create(
        office, head, CONTENT_REQUEST,
        "{" FORM ",'line':'只要 1 个工作日','when':'11 个工作日内办完'," LIMIT(1) "}");
    const char *service = add_service(office, "request", form, ",'when':'1 个工作日内回话'");
    office_change(office, head, CONTENT_REQUEST, form, LIMIT(3));
    CHECK(review_says(head, STALE "“只要 1 个工作日”"));
    (void)office_publish(office, head);
    const struct request_kind *kind = catalogue_find_request(read_kiosk(office), form);
    CHECK_STR(promise_words_say(nullptr, kind->urgencies, 0, LANG_EN, &office->arena),
              "Contact within 3 working days");
    CHECK_STR(kind->facts.when.zh, "11 个工作日内办完");
    CHECK_STR(catalogue_find_service(read_kiosk(office), service)->facts.when.zh,
              "3 个工作日内回话");

    /* A community worker may not edit the service's form, so the form keeps the old fee and the
     * review warns of that. */
    office_change(office, officer, CONTENT_SERVICE, service, "'cost':'8 元'");
    CHECK(review_says(officer, STALE "“免费”"));
    (void)office_publish(office, officer);
    CHECK_STR(catalogue_find_request(read_kiosk(office), form)->facts.cost.zh, "免费");
}

static void test_a_team_and_its_form(struct office *office)
{
    struct editor *head = &office->head;
    const char *form =
        office_create(office, head, CONTENT_REQUEST, "{" FORM ",'name':'请秧歌队来演'}");
    const char *team = office_create(
        office, head, CONTENT_TEAM,
        FORMAT("{'icon':'doc','page':'policies','name':'秧歌队','line':'常来演出','request':'%s'}",
               form));
    office_change(office, head, CONTENT_TEAM, team, "'name':'彩绸队'");
    CHECK(review_says(head, STALE "“请秧歌队来演”"));
    editor_do(head, "drop-all");
}

static const char *list_choices(struct office *office, const char *form)
{
    const struct field *field = &catalogue_find_request(read_kiosk(office), form)->fields[0];
    const char *names = "";
    for (size_t i = 0; i < field->options_len; i++) {
        names = FORMAT("%s[%s]", names, field->options[i].name.zh);
    }
    return names;
}

static void test_the_choice_of_a_team(struct office *office)
{
    struct editor *head = &office->head;
    const char *form =
        office_create(office, head, CONTENT_REQUEST,
                      "{" FORM ",'fields':[{'id':'team','kind':'choice','label':'哪支',"
                      "'options':[{'id':'a','name':'合唱队'}]}]}");
    const char *keys = FORMAT("'icon':'doc','page':'policies','request':'%s'", form);
    const char *first = office_create(office, head, CONTENT_TEAM,
                                      FORMAT("{%s,'name':'合唱队','settles':'team.a'}", keys));
    const char *last =
        office_create(office, head, CONTENT_TEAM, FORMAT("{%s,'name':'腰鼓队'}", keys));
    office_change(office, head, CONTENT_TEAM, first, "'name':'晚霞合唱团'");
    (void)office_publish(office, head);
    CHECK_STR(list_choices(office, form), "[晚霞合唱团][腰鼓队]");
    CHECK_INT(office_retire(office, &office->officer, CONTENT_TEAM, first).obstacles.n, 0);
    CHECK(review_says(&office->officer, "“借梯子”里能选的，还是原来那些队伍"));
    editor_do(&office->officer, "drop-all");
    CHECK_INT(office_retire(office, head, CONTENT_TEAM, first).obstacles.n, 0);
    CHECK(!review_says(head, "还是原来那些队伍"));
    (void)office_publish(office, head);
    CHECK_STR(list_choices(office, form), "[腰鼓队]");
    CHECK_INT(office_retire(office, head, CONTENT_TEAM, last).obstacles.n, 0);
    (void)office_publish(office, head);
    CHECK_STR(list_choices(office, form), "[请驿站安排]");
}

/* When an object is renamed, its old English name, used as an ordinary word in an unrelated
 * sentence, must not count as a mention of it. Updates of the shipped content make such renamings
 * too. */
static void test_an_english_word_is_no_mention(struct office *office)
{
    struct editor *head = &office->head;
    const char *amenity =
        office_create(office, head, CONTENT_AMENITY,
                      "{'icon':'cup','name':{'zh':'茶水','en':'Water'},'line':'在门口'}");
    (void)office_create(
        office, head, CONTENT_PAGE,
        "{'icon':'doc','name':'下雨天','sections':["
        "{'heading':'路上','body':{'zh':'路上积水','en':'Water in a road or yard'}},"
        "{'heading':'屋里','body':{'zh':'茶水自己接','en':'Water is by the door'}}]}");
    office_change(office, head, CONTENT_AMENITY, amenity, "'name':{'zh':'热饮','en':'Hot drinks'}");
    CHECK(review_says(head, "茶水自己接") && !editor_reads(head, "Water in a road"));
    (void)office_publish(office, head);
}

/* Tests that texts follow a change of phone number, address and hours at a station that was loaded
 * from files, and so has `desk` and no weekly hours. Its new address contains the old one. */
static void test_details_of_a_station_from_files(struct office *office)
{
    static const char *const cases[][2] = {
        {"请打 6688 1234", "请打 020-33334444"},
        {"在梧桐路18号一层，或梧桐路 18 号门口", "在梧桐路 18 号一层东门，或梧桐路 18 号门口"},
        {"8:30~17:30 有人", "9:00–17:00 有人"}};
    json_auto_t *before =
        json_pack("{s{ss ss ss s{ss ss}}}", "station/s", "id", "s", "phone", "010-66881234",
                  "address", "梧桐路 18 号一层", "desk", "opens", "08:30", "closes", "17:30");
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        json_auto_t *after =
            json_pack("{s{ss ss ss s{ss ss}} s{ss ss ss}}", "station/s", "id", "s", "phone",
                      "020-33334444", "address", "梧桐路 18 号一层东门", "desk", "opens", "09:00",
                      "closes", "17:00", "page/p", "id", "p", "station", "s", "line", cases[i][0]);
        const struct stale_detail *found =
            stale_find_details(before, after, "s", 0, &office->arena);
        CHECK_STR(found != nullptr && found->next == nullptr ? found->mended : "", cases[i][1]);
        stale_replace_details(before, after, "s", &(struct thing){"page", "p", "", ""},
                              &office->arena);
        CHECK(stale_find_details(before, after, "s", 0, &office->arena) == nullptr);
    }
}

int main(void)
{
    struct office office;
    office_open(&office);
    test_an_event_and_its_service(&office);
    test_the_first_day_is_a_session(&office);
    test_no_text_begins_an_event_on_a_holiday(&office);
    test_sentences_of_her_own(&office);
    test_a_form_and_its_service(&office);
    test_the_choice_of_a_team(&office);
    test_a_team_and_its_form(&office);
    test_an_english_word_is_no_mention(&office);
    test_details_of_a_station_from_files(&office);
    office_close(&office);
    return check_done();
}
