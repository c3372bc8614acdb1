/* Generates the demo history's rarer events: offers of help and job adverts, alarms, checks of the
 * emergency stock, posters, and figures that staff enter by hand. */
#include "base/str.h"
#include "features/emergency/content.h"
#include "features/stats/indicators/content.h"
#include "system/demo/history/history.h"

/* An event that happens `days_ago` days before the history ends, with these JSON members in its
 * op's body. */
struct dated {
    int days_ago;
    const char *members;
    /* Further JSON members, given for each language. Only those of the history's language are
     * used. */
    struct text more;
};

static const struct dated offers[] = {
    {115,
     "'sort':'skill','what':'退休电工，能修灯和插座','what_en':'Retired electrician','kinds':'mending'",
     {nullptr, nullptr}},
    {96,
     "'sort':'resource','what':'一辆三轮车，可以帮忙拉东西','what_en':'A cargo tricycle','kinds':'carrying'",
     {nullptr, nullptr}},
    {71,
     "'sort':'skill','what':'会理发，周末有空','what_en':'Haircuts at weekends','kinds':'grooming'",
     {nullptr, nullptr}},
    {44,
     "'sort':'skill','what':'退休教师，能辅导作业','what_en':'Help with homework','kinds':'childcare'",
     {nullptr, nullptr}},
    {19,
     "'sort':'resource','what':'人字梯和电钻','what_en':'A stepladder and a drill','kinds':'equipment'",
     {nullptr, nullptr}},
    {100,
     "'sort':'job','what':'保洁员','what_en':'Cleaner'",
     {"'employer':'学府苑物业','place':'学府苑','pay':'每月 3200 元'",
      "'employer':'Xuefu Property','place':'Xuefu Garden','pay':'3200 yuan a month'"}},
    {65,
     "'sort':'job','what':'收银员','what_en':'Cashier'",
     {"'employer':'商街超市','place':'梧桐商街','pay':'每月 3600 元'",
      "'employer':'Arcade Market','place':'Wutong Arcade','pay':'3600 yuan a month'"}},
    {37,
     "'sort':'job','what':'面点师','what_en':'Pastry cook'",
     {"'employer':'巷口早点铺','place':'剧团巷','pay':'每月 5000 元'",
      "'employer':'Lane Breakfast','place':'Theatre Lane','pay':'5000 yuan a month'"}},
    {8,
     "'sort':'job','what':'理货员','what_en':'Shelf stacker'",
     {"'employer':'商街超市','place':'梧桐商街','pay':'每月 3800 元'",
      "'employer':'Arcade Market','place':'Wutong Arcade','pay':'3800 yuan a month'"}},
    {5,
     "'sort':'job','what':'养老护理员','what_en':'Care worker'",
     {"'employer':'安和养老服务中心','place':'梧桐路','pay':'每月 4500 元'",
      "'employer':'Anhe Care Centre','place':'Wutong Road','pay':'4500 yuan a month'"}},
    {2,
     "'sort':'job','what':'快递分拣员','what_en':'Parcel sorter'",
     {"'employer':'迅达快递','place':'望河路','pay':'每小时 22 元'",
      "'employer':'Xunda Express','place':'Wanghe Road','pay':'22 yuan an hour'"}},
};

/* An entry without JSON members is a visitor's press of the emergency button. */
static const struct dated alarms[] = {
    {103, nullptr, {nullptr, nullptr}},
    {69,
     "'kind':'water','minutes':30,'what_zh':'水管爆了','what_en':'Burst pipe','where_zh':'梧桐路公交站','where_en':'Wutong Road bus stop'",
     {nullptr, nullptr}},
    {41, nullptr, {nullptr, nullptr}},
    {17, nullptr, {nullptr, nullptr}},
};

/* The middle of each estate on the picture of the whole community, in thousandths. */
static const struct {
    const char *estate;
    int x, y;
} pins[] = {{"wutong-1", 132, 152}, {"wutong-yard", 132, 362}, {"fangji", 361, 282},
            {"wutong-2", 647, 148}, {"theatre", 879, 125},     {"lane-houses", 807, 362},
            {"arcade", 318, 581},   {"wanghe", 158, 790},      {"xuefu", 654, 630},
            {"rainbow", 882, 790}};

static void enter_offer(struct history *history, struct event *event)
{
    struct identity person = chance_adult(history);
    struct act act = {.kind = OP_OFFER_ENTER,
                      .by = &history->staff[MEMBER_HEAD],
                      .sealed = act_contact(history, person.name, person.phone),
                      .erase_days = 30};
    const struct dated *offer = event->detail;
    const char *more = offer->more.zh != nullptr ? text_in(offer->more, history->lang) : "";
    act_format(history, act, "'station':'" HISTORY_STATION "',%s%s%s", offer->members,
               more[0] != '\0' ? "," : "", more);
}

static void answer_alarm(struct history *history, struct event *event)
{
    ACT_STAFF(history, MEMBER_OFFICER, OP_ALARM_ARRIVE, "'op':'%s'", event->id);
}

static void close_alarm(struct history *history, struct event *event)
{
    ACT_STAFF(history, MEMBER_OFFICER, OP_ALARM_CLOSE, "'op':'%s','result':'settled'", event->id);
}

static void raise_alarm(struct history *history, struct event *event)
{
    const char *members = ((const struct dated *)event->detail)->members;
    struct outcome outcome = members == nullptr
                                 ? ACT_VISITOR(history, OP_SOS, "'screen':'home'")
                                 : ACT_STAFF(history, MEMBER_HEAD, OP_WHISTLE,
                                             "'station':'" HISTORY_STATION "',%s", members);
    if (outcome.is_done) {
        str_copy(event->id, sizeof event->id, outcome.id);
        history_schedule(history, event, answer_alarm,
                         history->now + chance_between(history, 90, 300));
        history_schedule(history, event, close_alarm,
                         history->now + chance_between(history, 1200, 3000));
    }
}

static void inspect_stock(struct history *history, [[maybe_unused]] struct event *event)
{
    const struct emergency *emergency =
        catalogue_find_emergency(history->catalogue, HISTORY_STATION);
    for (size_t i = 0; emergency != nullptr && i < emergency->stock_len; i++) {
        ACT_STAFF(history, MEMBER_HEAD, OP_INSPECT,
                  "'station':'" HISTORY_STATION "','ref':'%s','word':'good'",
                  emergency->stock[i].id);
    }
}

static void enter_amounts(struct history *history, [[maybe_unused]] struct event *event)
{
    char day[DATE_TEXT_SIZE];
    date_write(history_today(history), day);
    for (size_t i = 0; i < catalogue_len(history->catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(history->catalogue)[i];
        if (history_is_here(figure->station) && figure->measure == MEASURE_ENTERED) {
            ACT_STAFF(history, MEMBER_HEAD, OP_SUPPLEMENT,
                      "'station':'" HISTORY_STATION "','figure':'%s','grid':'','first':'%s',"
                      "'last':'%s','n':%d,'words':'%s'",
                      figure->id, day, day, 10 * chance_between(history, 6, 15),
                      history_say(history, "广场宣传，按领用单登记",
                                  "Leaflets handed out on the square"));
        }
    }
}

static void plan_dated(struct history *history, const struct dated *all, size_t n, event_step *step)
{
    for (size_t i = 0; i < n; i++) {
        if (history_today(history) + all[i].days_ago == day_of_instant(history->end)) {
            history_schedule(history, &(struct event){.detail = &all[i]}, step,
                             chance_today(history, 9, 16));
        }
    }
}

/* Creates two posters. The first opens the station's forms to residents' phones, and the demo page
 * scans the second. */
static void make_posters(struct history *history)
{
    ACT_STAFF(history, MEMBER_HEAD, OP_POSTER_ADD, "'station':'" HISTORY_STATION "'");
    ACT_STAFF(history, MEMBER_HEAD, OP_POSTER_ADD,
              "'station':'" HISTORY_STATION "','spot':'estate/%s/1'", pins[0].estate);
}

void community_plan_day(struct history *history)
{
    if (history->now == history->start) {
        make_posters(history);
    }
    for (size_t i = 0; history->now == history->start && i < LENGTH(pins); i++) {
        ACT_STAFF(history, MEMBER_HEAD, OP_MAP_PIN,
                  "'station':'" HISTORY_STATION "','map':'whole-map','thing':'%s','x':%d,'y':%d",
                  pins[i].estate, pins[i].x, pins[i].y);
    }
    plan_dated(history, offers, LENGTH(offers), enter_offer);
    plan_dated(history, alarms, LENGTH(alarms), raise_alarm);
    if (history_today(history) % 14 == 0) {
        history_schedule(history, nullptr, inspect_stock, chance_today(history, 9, 11));
    }
    if (weekday_of_day(history_today(history)) == THURSDAY) {
        history_schedule(history, nullptr, enter_amounts, chance_today(history, 15, 17));
    }
}
