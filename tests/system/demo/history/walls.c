/* Generates the demo history's entries on the public boards (walls): wishes, small works and topics
 * for discussion. The latest of each are still under way. */
#include "base/str.h"
#include "features/wall/content.h"
#include "features/wall/posting.h"
#include "system/demo/history/history.h"

struct posting_case {
    const char *wall, *zh, *en;
    int days_ago;
    /* How many progress steps the entry reaches after the first, which it has as soon as it is
     * posted. */
    int steps_taken;
};

static const struct posting_case cases[] = {
    {"wish-wall", "一副老花镜", "A pair of reading glasses", 112, 2},
    {"wish-wall", "给孩子一盏护眼台灯", "A desk lamp for a child", 101, 2},
    {"wish-wall", "一台能听戏的收音机", "A radio for listening to opera", 88, 2},
    {"wish-wall", "一条防滑垫", "A non-slip mat", 76, 2},
    {"wish-wall", "想拍一张全家福", "A family photograph", 67, 2},
    {"wish-wall", "一个买菜的小拉车", "A shopping trolley", 55, 2},
    {"wish-wall", "一套儿童百科全书", "An encyclopedia for children", 47, 2},
    {"wish-wall", "一个带提醒的药盒", "A pill box with a reminder", 38, 2},
    {"wish-wall", "想学会用手机挂号", "To learn to book a doctor by phone", 30, 2},
    {"wish-wall", "一个保温饭盒", "An insulated lunch box", 22, 2},
    {"wish-wall", "一辆二手助行车", "A second-hand walking frame", 12, 0},
    {"wish-wall", "想有人陪下一盘象棋", "Someone to play chess with", 8, 0},
    {"wish-wall", "给孩子一副羽毛球拍", "Badminton rackets for a child", 5, 0},
    {"wish-wall", "一盆好养的绿植", "A plant that is easy to keep", 2, 0},
    {"works-wall", "小巷加太阳能灯", "Solar lamps in the lane", 110, 3},
    {"works-wall", "楼道装扶手", "Handrails on the stairs", 84, 3},
    {"works-wall", "充电棚加灭火器", "Extinguishers in the charging shed", 58, 3},
    {"works-wall", "门口加一条长椅", "A bench by the entrance", 26, 2},
    {"works-wall", "广场台阶改成坡道", "A ramp at the steps to the square", 15, 1},
    {"works-wall", "车棚加个雨檐", "A rain canopy for the bicycle shed", 4, 0},
    {"topics-wall", "广场舞几点收", "When square dancing should end", 104, 3},
    {"topics-wall", "晾衣杆放哪儿", "Where to put the drying racks", 72, 3},
    {"topics-wall", "车位晚上怎么错时用", "Sharing parking spaces at night", 35, 2},
    {"topics-wall", "遛狗怎么管", "Rules for walking dogs", 9, 0},
};

static void back(struct history *history, struct event *event)
{
    const struct wall *wall = event->subject;
    const char *opinion = "";
    if (wall->manner == WALL_OPINION) {
        size_t i = chance_percent(history, 55) ? 0 : chance_index(history, wall->opinions_len);
        opinion = arena_printf(&history->arena, ",'opinion':'%s'", wall->opinions[i].id);
    }
    ACT_VISITOR(history, OP_POSTING_BACK, "'posting':'%s'%s", event->id, opinion);
}

static void take_step(struct history *history, struct event *event)
{
    const struct wall *wall = event->subject;
    const struct wall_step *step = &wall->steps[event->n];
    struct text words = step->phrases.len > 0 ? step->phrases.list[0] : (struct text){};
    json_auto_t *body = json_pack("{ssssssss*ss*}", "by", history->staff[MEMBER_HEAD].id, "posting",
                                  event->id, "step", step->id, "zh", words.zh, "en", words.en);
    char text[1024] = "";
    (void)json_dumpb(body, text, sizeof text - 1, JSON_COMPACT);
    act_submit(history, (struct act){.kind = OP_POSTING_STEP, .by = &history->staff[MEMBER_HEAD]},
               text);
}

static void post(struct history *history, struct event *event)
{
    const struct posting_case *one = event->detail;
    const struct wall *wall = event->subject;
    struct outcome outcome =
        ACT_STAFF(history, MEMBER_HEAD, OP_POST, "'wall':'%s','zh':'%s','en':'%s'", wall->id,
                  one->zh, one->en);
    if (!outcome.is_done) {
        return;
    }
    str_copy(event->id, sizeof event->id, outcome.id);
    for (int n = wall->manner != WALL_CLAIM ? chance_between(history, 6, POSTING_TOUCHES_MAX) : 0;
         n > 0; n--) {
        history_schedule(history, event, back,
                         chance_at_work(history, history->now, history->now + 5 * (instant)DAY_S));
    }
    for (event->n = 1; event->n <= one->steps_taken && (size_t)event->n < wall->steps_len;
         event->n++) {
        /* An entry on a board of wishes (WALL_CLAIM) skips straight to its last progress step. The
         * steps between need a neighbour's offer to fulfil it, and these wishes were met without
         * one. */
        instant from = history->now + event->n * 8 * (instant)DAY_S;
        if (wall->manner != WALL_CLAIM || (size_t)event->n + 1 == wall->steps_len) {
            history_schedule(history, event, take_step,
                             chance_at_work(history, from, from + 4 * (instant)DAY_S));
        }
    }
}

void walls_plan_day(struct history *history)
{
    for (size_t i = 0; i < LENGTH(cases); i++) {
        if (history_today(history) + cases[i].days_ago != day_of_instant(history->end)) {
            continue;
        }
        struct event event = {.subject = catalogue_find_wall(history->catalogue, cases[i].wall),
                              .detail = &cases[i]};
        if (event.subject == nullptr) {
            history_warn("left out a posting on %s, which the content does not have",
                         cases[i].wall);
        } else {
            history_schedule(history, &event, post, chance_today(history, 9, 17));
        }
    }
}
