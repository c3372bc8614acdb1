/* The history's random numbers, and the invented people and times that come from them. The seed is
 * the history's first day, so the same moment always gives the same history. */
#include "core/content/catalogue/building.h"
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
    constexpr int TRIES = 60;
    constexpr int DAY_BEGINS_S = 7 * HOUR_S;
    constexpr int DAY_ENDS_S = 21 * HOUR_S;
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

static const struct text surnames[] = {
    {"王", "Wang"},  {"李", "Li"},    {"张", "Zhang"}, {"刘", "Liu"},  {"陈", "Chen"},
    {"杨", "Yang"},  {"黄", "Huang"}, {"赵", "Zhao"},  {"吴", "Wu"},   {"周", "Zhou"},
    {"徐", "Xu"},    {"孙", "Sun"},   {"马", "Ma"},    {"朱", "Zhu"},  {"胡", "Hu"},
    {"郭", "Guo"},   {"何", "He"},    {"高", "Gao"},   {"林", "Lin"},  {"罗", "Luo"},
    {"郑", "Zheng"}, {"梁", "Liang"}, {"谢", "Xie"},   {"宋", "Song"}, {"唐", "Tang"},
    {"许", "Xu"},    {"韩", "Han"},   {"冯", "Feng"},  {"邓", "Deng"}, {"曹", "Cao"},
    {"彭", "Peng"},  {"曾", "Zeng"},  {"田", "Tian"},  {"董", "Dong"}, {"袁", "Yuan"},
    {"潘", "Pan"},   {"于", "Yu"},    {"蒋", "Jiang"}, {"蔡", "Cai"},  {"余", "Yu"},
    {"杜", "Du"},    {"叶", "Ye"},    {"程", "Cheng"}, {"苏", "Su"},   {"魏", "Wei"},
    {"吕", "Lyu"},   {"丁", "Ding"},  {"任", "Ren"}};

/* A given name takes one character from each of two lists. The lists are indexed by generation
 * (old, middle, young), then by sex. */
constexpr int SYLLABLES = 8;
static const struct text given_names[3][2][2][SYLLABLES] = {
    {{{{"德", "De"},
       {"福", "Fu"},
       {"长", "Chang"},
       {"金", "Jin"},
       {"广", "Guang"},
       {"守", "Shou"},
       {"兆", "Zhao"},
       {"宝", "Bao"}},
      {{"贵", "gui"},
       {"生", "sheng"},
       {"山", "shan"},
       {"顺", "shun"},
       {"才", "cai"},
       {"祥", "xiang"},
       {"林", "lin"},
       {"根", "gen"}}},
     {{{"秀", "Xiu"},
       {"桂", "Gui"},
       {"玉", "Yu"},
       {"淑", "Shu"},
       {"凤", "Feng"},
       {"素", "Su"},
       {"月", "Yue"},
       {"翠", "Cui"}},
      {{"英", "ying"},
       {"兰", "lan"},
       {"珍", "zhen"},
       {"芳", "fang"},
       {"梅", "mei"},
       {"云", "yun"},
       {"琴", "qin"},
       {"荣", "rong"}}}},
    {{{{"志", "Zhi"},
       {"建", "Jian"},
       {"海", "Hai"},
       {"晓", "Xiao"},
       {"文", "Wen"},
       {"永", "Yong"},
       {"立", "Li"},
       {"振", "Zhen"}},
      {{"强", "qiang"},
       {"军", "jun"},
       {"涛", "tao"},
       {"峰", "feng"},
       {"斌", "bin"},
       {"刚", "gang"},
       {"辉", "hui"},
       {"东", "dong"}}},
     {{{"丽", "Li"},
       {"晓", "Xiao"},
       {"春", "Chun"},
       {"雪", "Xue"},
       {"慧", "Hui"},
       {"海", "Hai"},
       {"艳", "Yan"},
       {"小", "Xiao"}},
      {{"娟", "juan"},
       {"燕", "yan"},
       {"红", "hong"},
       {"霞", "xia"},
       {"敏", "min"},
       {"玲", "ling"},
       {"萍", "ping"},
       {"静", "jing"}}}},
    {{{{"子", "Zi"},
       {"浩", "Hao"},
       {"宇", "Yu"},
       {"俊", "Jun"},
       {"嘉", "Jia"},
       {"泽", "Ze"},
       {"一", "Yi"},
       {"明", "Ming"}},
      {{"轩", "xuan"},
       {"然", "ran"},
       {"航", "hang"},
       {"睿", "rui"},
       {"辰", "chen"},
       {"阳", "yang"},
       {"博", "bo"},
       {"诚", "cheng"}}},
     {{{"欣", "Xin"},
       {"雨", "Yu"},
       {"诗", "Shi"},
       {"思", "Si"},
       {"若", "Ruo"},
       {"语", "Yu"},
       {"佳", "Jia"},
       {"梓", "Zi"}},
      {{"怡", "yi"},
       {"桐", "tong"},
       {"涵", "han"},
       {"琪", "qi"},
       {"萱", "xuan"},
       {"彤", "tong"},
       {"悦", "yue"},
       {"宁", "ning"}}}},
};

static int find_generation(int age)
{
    if (age >= 60) {
        return 0;
    }
    return age >= 28 ? 1 : 2;
}

struct identity chance_person(struct history *history, int age, bool is_woman, const char *surname)
{
    const struct text(*given)[SYLLABLES] = given_names[find_generation(age)][is_woman];
    struct identity person = {
        .surname =
            surname != nullptr ? surname : text_in(CHANCE_PICK(history, surnames), history->lang),
        .is_woman = is_woman};
    const char *first = text_in(CHANCE_PICK(history, given[0]), history->lang);
    const char *second = text_in(CHANCE_PICK(history, given[1]), history->lang);
    person.name = arena_printf(&history->arena, "%s%s%s%s", person.surname,
                               history_say(history, "", " "), first, second);
    person.phone =
        arena_printf(&history->arena, "0100000%04d", chance_between(history, 1000, 9999));
    return person;
}

struct identity chance_adult(struct history *history)
{
    int age = chance_between(history, 22, 72);
    return chance_person(history, age, chance_percent(history, 50), nullptr);
}

struct home chance_home(struct history *history, const struct estate *estate, int building)
{
    const struct building_run *run = building_find_run(estate, building);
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
