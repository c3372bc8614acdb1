/* Tests the duty rota's week view, and changing it from a kiosk. Today is Tuesday, 24 November
 * 2026. */
#include <string.h>

#include "core/i18n/msg/teams.h"
#include "features/escalation/on_duty.h"
#include "features/rota/week.h"
#include "support/hire.h"
#include "support/steps.h"

#define LIUS_MOBILE "13800000001"
#define DUTY(id, members)                                                                          \
    ",[\"duty\",\"" id "\",{\"id\":\"" id "\",\"station\":\"demo\"," members "}]"

static const char content[] = DUTY(
    "day", "\"name\":\"Chen\",\"phone\":\"000-0101\",\"starts\":\"08:00\",\"ends\":\"20:00\","
           "\"weekdays\":[\"mon\",\"tue\",\"wed\",\"thu\",\"fri\"]")
    DUTY(
        "night",
        "\"name\":\"Liu\",\"member\":\"liu\",\"phone\":\"" LIUS_MOBILE "\","
        "\"starts\":\"22:00\",\"ends\":\"08:00\",\"overnight\":true,"
        "\"weekdays\":[\"mon\",\"wed\",\"fri\"]") ",[\"calendar\",\"2026\",{\"id\":\"2026\",\"year\":2026,\"holidays\":"
                                                  "[{\"name\":\"H\",\"from\":\"2026-12-04\",\"until\":\"2026-12-04\"}]}]";

enum { DAY_ROW, EVENING_ROW, NIGHT_ROW };

struct stage {
    struct world world;
    struct arena arena;
    struct clerk head, liu, sun, greeter;
};

static void begin(struct stage *stage)
{
    stage->arena = (struct arena){};
    world_start(&stage->world, 1);
    fixture_publish_changed(stage->world.hub.store, 2, nullptr, nullptr, content);
    hire(&stage->world, "head", MEMBER_HEAD, "demo", &stage->head);
    hire(&stage->world, "liu", MEMBER_OFFICER, "demo", &stage->liu);
    hire(&stage->world, "sun", MEMBER_OFFICER, "demo", &stage->sun);
    hire(&stage->world, "greeter", MEMBER_GREETER, "demo", &stage->greeter);
}

static void end(struct stage *stage)
{
    world_stop(&stage->world);
    arena_fini(&stage->arena);
}

static day_number in_days(const struct stage *stage, int days)
{
    return day_of_instant(stage->world.clock.wall) + days;
}

static struct ledger_page walk(struct stage *stage, const struct clerk *by,
                               const char *const *steps)
{
    struct ledger_asker asker = {stage->world.hub.store, &stage->world.hub.keys, &by->member,
                                 stage->world.clock.wall, LANG_EN};
    return steps_walk(&asker, "rota", steps, &stage->arena);
}

static enum reason save(struct stage *stage, struct ledger_page page)
{
    const struct outline_part *part = ledger_page_part(&page, "rota.save");
    if (part == nullptr || part->deed == nullptr) {
        return REASON_COUNT;
    }
    const struct ledger_deed *deed = part->deed;
    struct intent *intent = arena_alloc(&stage->arena, sizeof *intent);
    struct op_maker maker = maker_of(&stage->world.kiosks[0]);
    struct intent_answer answer;
    intent->kind = deed->kind;
    intent->is_whole = intent->is_signed = true;
    intent->signer = stage->head.keys;
    CHECK(str_copy(intent->whole.by, sizeof intent->whole.by, "head"));
    CHECK(str_copy(intent->whole.body, sizeof intent->whole.body, deed->body));
    intent_submit(&maker, intent, &answer);
    CHECK_INT(answer.status, OK);
    world_settle(&stage->world);
    return answer.verdict.code == VERDICT_REFUSED ? answer.verdict.reason
                                                  : work_verdict(&stage->world, &answer.op).reason;
}

#define CHANGE(stage, ...)                                                                         \
    CHECK_INT(save((stage), walk((stage), &(stage)->head, STEPS(__VA_ARGS__))), REASON_NONE)

/* Returns the people whom an alarm at the kiosk is certain to call, each as "NAME PHONE;". */
static const char *called(struct stage *stage, int days, int hour)
{
    struct on_duty all[ON_DUTY_MAX];
    const char *text = "";
    size_t n = on_duty_list(store_catalogue(stage->world.kiosks[0].store), "demo",
                            instant_of_day(in_days(stage, days), hour * HOUR_S), all);
    for (size_t i = 0; i < n; i++) {
        if (all[i].is_certain && all[i].duty != nullptr) {
            text = arena_printf(&stage->arena, "%s%s %s;", text,
                                all[i].member[0] != '\0' ? all[i].member : all[i].duty->name.zh,
                                all[i].phone);
        }
    }
    return text;
}

static enum week_state state(struct stage *stage, size_t row, int days)
{
    const struct catalogue *catalogue = store_catalogue(stage->world.hub.store);
    struct week week = week_make(catalogue, catalogue_find_station(catalogue, "demo"),
                                 in_days(stage, days), stage->world.clock.wall, &stage->arena);
    CHECK_INT(week.n, 3);
    return week.rows[row].cells[in_days(stage, days) - week.monday].state;
}

static const char *read_cell(struct stage *stage, const char *const *steps, const char *id)
{
    struct ledger_page page = walk(stage, &stage->greeter, steps);
    for (size_t i = 0; i < page.outline.n; i++) {
        if (page.outline.parts[i].id != nullptr && strcmp(page.outline.parts[i].id, id) == 0) {
            return page.outline.parts[i].label;
        }
    }
    return "";
}

static void test_the_past_keeps_its_names(void)
{
    struct stage stage;
    begin(&stage);
    stage.world.clock.wall += 7 * DAY_S;
    CHANGE(&stage, "shift.3.2200", "who.sun", "field.scope", "scope.once");
    stage.world.clock.wall += 7 * DAY_S;
    hire_end(&stage.world, "liu");
    hire_end(&stage.world, "sun");
    stage.world.clock.wall += 3 * DAY_S;
    CHECK_STR(read_cell(&stage, STEPS("rota.before"), "over.3.2200"), stage.sun.member.name);
    CHECK_STR(read_cell(&stage, STEPS("rota.before"), "over.1.2200"), "Liu");
    /* These past shifts show no name. The first lies before the rota's first stored version, and
     * Liu had left before the second, this Wednesday's. */
    const char *over = text_get(LANG_EN, MSG_ROTA_OVER);
    CHECK_STR(read_cell(&stage, STEPS("rota.before", "rota.before"), "over.1.0800"), over);
    CHECK_STR(read_cell(&stage, STEPS("rota.before", "rota.after"), "over.3.2200"), over);
    end(&stage);
}

static void test_gaps(void)
{
    struct stage stage;
    begin(&stage);
    CHECK_INT(state(&stage, DAY_ROW, -1), WEEK_OVER);
    CHECK_INT(state(&stage, DAY_ROW, 0), WEEK_MANNED);
    CHECK_INT(state(&stage, EVENING_ROW, 0), WEEK_GAP);
    CHECK_INT(state(&stage, NIGHT_ROW, 0), WEEK_GAP);
    /* The day's other shifts stay, and so does the next week. */
    CHANGE(&stage, "shift.2.2200", "who.sun", "field.scope", "scope.once");
    CHECK_STR(called(&stage, 1, 3), "sun 000;");
    CHECK_STR(called(&stage, 0, 19), "Chen 000-0101;");
    CHECK_STR(called(&stage, 8, 3), "");
    CHANGE(&stage, "rota.repeat");
    CHECK_STR(called(&stage, 8, 3), "sun 000;");
    CHECK_STR(called(&stage, 7, 19), "Chen 000-0101;");
    CHANGE(&stage, "rota.after", "shift.2.2200", "who.head", "rota.usual");
    CHECK_STR(called(&stage, 8, 3), "");
    CHECK_STR(called(&stage, 1, 3), "sun 000;");
    CHANGE(&stage, "shift.6.0800", "who.of.day", "field.scope", "scope.weekly");
    CHECK_STR(called(&stage, 11, 9), "Chen 000;");
    CHECK_INT(state(&stage, DAY_ROW, 5), WEEK_GAP);
    end(&stage);
}

static void test_a_swap(void)
{
    struct stage stage;
    begin(&stage);
    struct ledger_page older =
        walk(&stage, &stage.head, STEPS("shift.3.2200", "who.head", "field.scope", "scope.weekly"));
    CHANGE(&stage, "shift.5.2200", "who.sun", "field.scope", "scope.weekly");
    CHECK_INT(save(&stage, older), REASON_EDITED_MEANWHILE);
    CHECK_STR(called(&stage, 3, 23), "sun 000;");
    CHECK_STR(called(&stage, 1, 23), "liu " LIUS_MOBILE ";");
    /* Change the same shift twice, so that the second change meets a day that already has duties of
     * its own. */
    CHANGE(&stage, "shift.3.0800", "who.sun");
    CHANGE(&stage, "shift.3.0800", "who.liu");
    /* Liu's mobile number is used for another shift only if it is typed there. */
    CHECK_STR(called(&stage, 1, 9), "liu 000-0101;");
    CHANGE(&stage, "shift.3.0800", "who.liu", "field.phone", LIUS_MOBILE);
    CHECK_STR(called(&stage, 1, 9), "liu " LIUS_MOBILE ";");
    CHECK_STR(called(&stage, 1, 23), "liu " LIUS_MOBILE ";");
    CHECK_STR(called(&stage, 8, 9), "Chen 000-0101;");
    end(&stage);
}

/* A member's mobile number must not stay on the shifts after that member has left. */
static void test_a_colleague_has_left(void)
{
    struct stage stage;
    begin(&stage);
    CHANGE(&stage, "shift.5.0800", "who.sun");
    hire_end(&stage.world, "liu");
    world_settle(&stage.world);
    CHECK_INT(state(&stage, NIGHT_ROW, 1), WEEK_LEFT);
    CHECK_INT(state(&stage, NIGHT_ROW, 3), WEEK_LEFT);
    struct ledger_page choice = walk(&stage, &stage.head, STEPS("shift.3.2200"));
    CHECK(ledger_page_part(&choice, "who.sun") != nullptr);
    CHECK(ledger_page_part(&choice, "who.liu") == nullptr);
    CHANGE(&stage, "shift.3.2200", "who.sun");
    for (int days = 1; days <= 3; days += 2) {
        CHECK_STR(called(&stage, days, 23), "sun 000;");
        CHECK_INT(state(&stage, NIGHT_ROW, days), WEEK_MANNED);
    }
    CHECK_STR(called(&stage, 13, 23), "sun 000;");
    end(&stage);
}

/* Filling one shift of a holiday does not staff its other shifts. */
static void test_a_holiday(void)
{
    struct stage stage;
    begin(&stage);
    CHECK_INT(state(&stage, DAY_ROW, 10), WEEK_HOLIDAY);
    CHANGE(&stage, "rota.after", "shift.5.0800", "who.of.day");
    CHECK_STR(called(&stage, 10, 9), "Chen 000-0101;");
    CHECK_STR(called(&stage, 10, 23), "");
    CHECK_INT(state(&stage, NIGHT_ROW, 10), WEEK_GAP);
    end(&stage);
}

static void test_who_may_change_it(void)
{
    struct stage stage;
    begin(&stage);
    struct ledger_asker offline = {stage.world.kiosks[0].store, nullptr, &stage.head.member,
                                   stage.world.clock.wall, LANG_EN};
    struct ledger_page pages[] = {
        walk(&stage, &stage.greeter, nullptr),
        steps_walk(&offline, "rota/2026-11-25/480", nullptr, &stage.arena)};
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        CHECK_STR(pages[i].outline.title, "Rota");
        CHECK(ledger_page_part(&pages[i], "shift.3.0800") == nullptr);
    }
    struct ledger_page own = walk(&stage, &stage.sun, nullptr);
    CHECK(ledger_page_part(&own, "shift.3.0800") != nullptr);
    CHECK(ledger_page_part(&own, "shift.1.0800") == nullptr);
    end(&stage);
}

int main(void)
{
    test_gaps();
    test_the_past_keeps_its_names();
    test_a_swap();
    test_a_colleague_has_left();
    test_a_holiday();
    test_who_may_change_it();
    return check_done();
}
