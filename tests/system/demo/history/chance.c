/* The history's dice, and the invented people and times that come from them. The dice are seeded
 * by the history's first day, so the same moment always gives the same history. */
#include "features/roster/content.h"
#include "system/demo/history/history.h"

size_t chance_index(struct history *history, size_t n)
{
    history->dice = history->dice * 6364136223846793005U + 1442695040888963407U;
    return n > 0 ? (size_t)(history->dice >> 33) % n : 0;
}

int chance_between(struct history *history, int low, int high)
{
    return high > low ? low + (int)chance_index(history, (size_t)(high - low) + 1) : low;
}

bool chance_percent(struct history *history, int percent)
{
    return chance_between(history, 0, 99) < percent;
}

int chance_trend(const struct history *history, int first, int last)
{
    return first + (int)((last - first) * (history->now - history->start) /
                         (history->end - history->start + 1));
}

int chance_count(struct history *history, int per_hundred_days)
{
    int varied = per_hundred_days * chance_between(history, 70, 130) / 100;
    return (varied + chance_between(history, 0, 99)) / 100;
}

instant chance_today(struct history *history, int from_hour, int to_hour)
{
    return instant_of_day(history_today(history),
                          chance_between(history, from_hour * HOUR_S, to_hour * HOUR_S - 1));
}

instant chance_at_work(struct history *history, instant from, instant until)
{
    enum { TRIES = 60, DAY_BEGINS_S = 7 * HOUR_S, DAY_ENDS_S = 21 * HOUR_S };
    const struct desk_hours *desk = &history->station->desk;
    instant by_day = 0, at = from;
    for (int i = 0; i < TRIES; i++) {
        at = from + chance_between(history, 0, (int)(until - from));
        int32_t second = second_of_instant(at);
        if (second >= desk->opens_s && second < desk->closes_s &&
            history_is_working_day(history, day_of_instant(at))) {
            return at;
        }
        by_day = second >= DAY_BEGINS_S && second < DAY_ENDS_S ? at : by_day;
    }
    return by_day != 0 ? by_day : at;
}

/* ---- people ---- */

static const char *const surnames[] = {
    "王", "李", "张", "刘", "陈", "杨", "黄", "赵", "吴", "周", "徐", "孙", "马", "朱", "胡", "郭",
    "何", "高", "林", "罗", "郑", "梁", "谢", "宋", "唐", "许", "韩", "冯", "邓", "曹", "彭", "曾",
    "田", "董", "袁", "潘", "于", "蒋", "蔡", "余", "杜", "叶", "程", "苏", "魏", "吕", "丁", "任"};

/* A given name is one character of each list. By generation (old, middle, young), then by sex. */
enum { SYLLABLES = 8 };
static const char *const given_names[3][2][2][SYLLABLES] = {
    {{{"德", "福", "长", "金", "广", "守", "兆", "宝"},
      {"贵", "生", "山", "顺", "才", "祥", "林", "根"}},
     {{"秀", "桂", "玉", "淑", "凤", "素", "月", "翠"},
      {"英", "兰", "珍", "芳", "梅", "云", "琴", "荣"}}},
    {{{"志", "建", "海", "晓", "文", "永", "立", "振"},
      {"强", "军", "涛", "峰", "斌", "刚", "辉", "东"}},
     {{"丽", "晓", "春", "雪", "慧", "海", "艳", "小"},
      {"娟", "燕", "红", "霞", "敏", "玲", "萍", "静"}}},
    {{{"子", "浩", "宇", "俊", "嘉", "泽", "一", "明"},
      {"轩", "然", "航", "睿", "辰", "阳", "博", "诚"}},
     {{"欣", "雨", "诗", "思", "若", "语", "佳", "梓"},
      {"怡", "桐", "涵", "琪", "萱", "彤", "悦", "宁"}}},
};

struct identity chance_person(struct history *history, int age, bool is_woman, const char *surname)
{
    const char *const(*given)[SYLLABLES] = given_names[age >= 60 ? 0 : age >= 28 ? 1 : 2][is_woman];
    struct identity person = {.surname = surname != NULL ? surname : CHANCE_PICK(history, surnames),
                              .is_woman = is_woman};
    const char *first = CHANCE_PICK(history, given[0]), *second = CHANCE_PICK(history, given[1]);
    person.name = arena_printf(&history->arena, "%s%s%s", person.surname, first, second);
    person.phone =
        arena_printf(&history->arena, "0100000%04d", chance_between(history, 1000, 9999));
    return person;
}

struct identity chance_adult(struct history *history)
{
    int age = chance_between(history, 22, 72);
    return chance_person(history, age, chance_percent(history, 50), NULL);
}

struct home chance_home(struct history *history, const struct estate *estate, int building)
{
    const struct building_run *run = roster_find_run(estate, building);
    struct home home = {.estate = estate, .building = building};
    if (run->units > 0) {
        home.unit = chance_between(history, 1, run->units);
    }
    if (run->floors > 0 && run->rooms > 0) {
        home.room = 100 * chance_between(history, 1, run->floors);
        home.room += chance_between(history, 1, run->rooms);
    }
    return home;
}
