/* Generates the demo history's care files of older residents who live alone, with visits, calls and
 * checks that their curtains have been opened. */
#include "base/str.h"
#include "features/care/content.h"
#include "features/care/standing.h"
#include "system/demo/history/history.h"

constexpr int FIRST_FILES = 12;
constexpr int CARED_FOR_FROM_AGE = 70;
/* The visits of this many care files are timed to be due on the day when the demo opens, whichever
 * that is. The manager looks after half of these, because the demo signs in as the manager. */
constexpr int TIMED_FILES = 8;

static const struct text remarks[] = {
    {"精神不错，聊了半个钟头。", "In good spirits. We talked for half an hour."},
    {"量了血压，和上次差不多。", "Blood pressure is much the same as last time."},
    {"女儿周末来过，冰箱里菜够吃。", "The daughter came at the weekend, and the fridge is full."},
    {"帮着把手机字调大了。", "Made the type on the phone larger."},
    {"刚从菜市场回来，腿脚还利索。", "Just back from the market, and walking well."},
    {"看了燃气灶和插座，都没问题。", "Checked the gas stove and the sockets. All is well."},
    {"想去听戏，告诉了下一场的时间。", "Would like to hear an opera. Gave the next date."},
    {"帮着把药按早晚分好了。", "Sorted the pills into morning and evening."},
    {"", ""},
    {"", ""},
    {"", ""}};

/* Returns the options that a community worker ticked on the form for a care visit, chosen at
 * random. Mostly that is each question's first option, which says that all is well. */
static const char *visit_notes(struct history *history, const struct care_plan *plan)
{
    struct buf zh = {}, en = {}, out = {};
    for (size_t i = 0; i < plan->notes_len; i++) {
        const struct care_note *note = &plan->notes[i];
        struct text answer =
            note->options[chance_percent(history, 90) ? 0
                                                      : chance_index(history, note->options_len)]
                .name;
        buf_printf(&zh, "%s%s：%s", i > 0 ? " · " : "", note->name.zh, answer.zh);
        buf_printf(&en, "%s%s: %s", i > 0 ? " · " : "", text_in(note->name, LANG_EN),
                   text_in(answer, LANG_EN));
    }
    buf_puts(&out, "{\"notes\":{\"zh\":");
    buf_put_json(&out, zh.len > 0 ? zh.data : "");
    buf_puts(&out, ",\"en\":");
    buf_put_json(&out, en.len > 0 ? en.data : "");
    buf_printf(&out, "},\"words\":\"%s\"}", text_in(CHANCE_PICK(history, remarks), history->lang));
    const char *kept = arena_strdup(&history->arena, out.data);
    buf_fini(&zh);
    buf_fini(&en);
    buf_fini(&out);
    return kept;
}

static const struct care_plan *plan_of(const struct history *history)
{
    return catalogue_find_care(history->catalogue, HISTORY_STATION);
}

static enum care_result result_of(struct history *history, const struct care_kind *kind,
                                  bool is_timed)
{
    if (kind->way == CARE_BY_CURTAIN) {
        return CARE_OPEN;
    }
    if (kind->way == CARE_BY_CALL) {
        return CARE_PHONED;
    }
    bool is_recent = history->now > history->end - 3 * (instant)DAY_S;
    return !is_timed && !is_recent && chance_percent(history, 4) ? CARE_NO_ANSWER : CARE_SEEN;
}

static void look_in(struct history *history, struct event *event)
{
    const struct resident *one = event->subject;
    const struct care_kind *kind = event->detail;
    if (kind->way == CARE_BY_VISIT && history_today(history) == day_of_instant(history->end)) {
        return; /* Today's visits are left to whoever tries the demo. */
    }
    bool is_timed = kind->way == CARE_BY_VISIT && event->n < TIMED_FILES;
    enum care_result result = result_of(history, kind, is_timed);
    struct act act = {.kind = OP_CARE_ENTER,
                      .by = &history->staff[event->by],
                      .erase_days = plan_of(history)->erase_days};
    if (kind->is_noted && result == CARE_SEEN) {
        act.sealed = visit_notes(history, plan_of(history));
    }
    act_format(history, act, "'person':'%s','way':'%s','result':'%s','day':%d", one->id,
               care_way_word(kind->way), care_result_word(result), history_today(history));
    int days = result == CARE_NO_ANSWER ? 1 : kind->every_days;
    /* A visit that would fall on a day off is moved to an earlier working day, if there is one in
     * between. */
    for (int earlier = days; earlier > 0 && earlier > days - 4; earlier--) {
        if (history_is_working_day(history, history_today(history) + earlier)) {
            days = earlier;
            break;
        }
    }
    if (is_timed) {
        days = 1 + (day_of_instant(history->end) - history_today(history) - 1) % kind->every_days;
    }
    instant at = kind->until_s > 0 ? chance_today(history, 8, 9) : chance_today(history, 9, 17);
    history_schedule(history, event, look_in, at + days * (instant)DAY_S);
}

static void assess(struct history *history, const struct care_plan *plan,
                   const struct resident *one, enum member_role by)
{
    constexpr int FRAIL_FROM_AGE = 85;
    if (plan->abilities_len < 3 || plan->needs_len < 2) {
        return;
    }
    const struct care_ability *ability = &plan->abilities[one->age >= FRAIL_FROM_AGE ? 2 : 1];
    size_t need = chance_index(history, plan->needs_len - 1);
    struct act act = {
        .kind = OP_CARE_ASSESS, .by = &history->staff[by], .erase_days = plan->erase_days};
    act.sealed = arena_printf(&history->arena, "{\"ability\":\"%s\",\"needs\":[\"%s\",\"%s\"]}",
                              ability->id, plan->needs[need].id, plan->needs[need + 1].id);
    act_format(history, act, "'person':'%s','carried':%s", one->id,
               ability->is_carried ? "true" : "false");
}

static void begin_kind(struct history *history, struct event *event, const struct care_kind *kind)
{
    const struct resident *one = event->subject;
    event->detail = kind;
    ACT_STAFF(history, event->by, OP_CARE_BEGIN, "'person':'%s','care':'%s'%s", one->id, kind->id,
              kind->needs_consent ? ",'consent':'self'" : "");
    history_schedule(history, event, look_in, history->now + MINUTE_S);
}

/* Opens a care file. Every file has visits, and every third has one of the other kinds of care as
 * well. */
static void open_file(struct history *history, struct event *event)
{
    const struct care_plan *plan = plan_of(history);
    const struct resident *one = event->subject;
    size_t visits = 0, n = (size_t)event->n;
    while (visits < plan->kinds_len && plan->kinds[visits].way == CARE_BY_VISIT) {
        visits++;
    }
    event->by = n < TIMED_FILES && n % 2 == 0 ? MEMBER_HEAD : MEMBER_OFFICER;
    ACT_STAFF(history, event->by, OP_CARE_OPEN, "'person':'%s'", one->id);
    assess(history, plan, one, event->by);
    ACT_STAFF(history, event->by, OP_CARE_SIGN, "'person':'%s'", one->id);
    if (visits > 0) {
        begin_kind(history, event, &plan->kinds[n % 4 == 3 ? visits - 1 : 0]);
    }
    if (n % 3 == 0 && visits < plan->kinds_len) {
        begin_kind(history, event, &plan->kinds[visits + n / 3 % (plan->kinds_len - visits)]);
    }
}

static void plan_file(struct history *history)
{
    struct event event = {};
    struct resident *chosen = nullptr;
    for (size_t i = 0; i < history->residents_n; i++) {
        event.n += history->residents[i].has_care_file;
    }
    for (size_t tries = 0; chosen == nullptr && tries < history->residents_n; tries++) {
        struct resident *one = residents_pick(history, CARED_FOR_FROM_AGE, 120);
        /* Three care files in four go to residents of the area HISTORY_SENIORS_GRID, as long as it
         * has suitable people without a file. */
        bool is_anywhere = event.n % 4 == 1 || tries > history->residents_n / 2;
        if (one != nullptr && one->lives_alone && !one->has_care_file &&
            (is_anywhere || str_equal(one->home.estate->grid, HISTORY_SENIORS_GRID))) {
            chosen = one;
        }
    }
    if (chosen != nullptr) {
        chosen->has_care_file = true;
        event.subject = chosen;
        history_schedule(history, &event, open_file, chance_today(history, 9, 10));
    }
}

void care_plan_day(struct history *history)
{
    day_number age = history_today(history) - day_of_instant(history->start);
    if (plan_of(history) != nullptr && (age < FIRST_FILES || age % 13 == 0)) {
        plan_file(history);
    }
}
