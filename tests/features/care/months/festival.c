/* Plays 3 to 15 February 2027 with a rota, hand-overs, absences and a cold spell. The model says
 * who owes each call. She must have had a text and be able to make the call. An elder at home who
 * was not reached must ring at 16:00 sharp, as in version 0.6, and nobody else may. */
#include "features/care/months/festival.h"

#include "features/escalation/care_scene.h"
#include "system/sim/rng.h"

#define TEXT(...) arena_printf(&play->scene.arena, __VA_ARGS__)

/* Days are those of February, and the stage counts from 24 November. */
enum {
    JANUARY_31 = 68,
    FIRST = 3,
    HOLIDAY = 5,
    LAST_HOLIDAY = 12,
    LAST_OFF = 14,
    LAST = 15,
    COLD = 7,
    THAW = 9
};
enum { LIU, SUN, GAO, HE, STAFF, ELDERS = 5 };
static const char *const names[STAFF] = {"liu", "sun", "gao", "he"};

struct play {
    struct scene scene;
    struct rng rng;
    struct clerk staff[STAFF];
    int64_t seed;
    int day, steward, duty[LAST + 1];
    bool has_duty_calls, was_reminded[STAFF];
    struct ward {
        const char *id;
        int free_until; /* the last day on which she needs no call */
    } elders[ELDERS];
};

static void expect(const struct play *play, bool holds, const char *what)
{
    if (!holds) {
        check_fail("festival, seed %d, %d February: %s", (int)play->seed, play->day, what);
    }
}

static int find_caller(const struct play *play)
{
    bool is_holiday = play->day >= HOLIDAY && play->day <= LAST_HOLIDAY;
    return play->has_duty_calls && is_holiday ? play->duty[play->day] : play->steward;
}

static void begin(struct play *play)
{
    struct scene *scene = &play->scene;
    struct buf more = {0};
    buf_printf(&more,

               ",['calendar','2027',{'id':'2027','holidays':"
               "[{'name':'Spring','from':'2027-02-05','until':'2027-02-12'}]}],"
               "['care','c',{'id':'c','station':'demo','erase_days':10,'duty_calls':%s,'kinds':["
               "{'id':'ring','name':'C','way':'call','every_days':1,'until':'16:00'}]}]",
               play->has_duty_calls ? "true" : "false");
    for (int day = HOLIDAY; day <= LAST_HOLIDAY; day++) {
        play->duty[day] = rng_chance(&play->rng, 250) ? SUN : GAO + day % 2;
        buf_printf(&more,
                   ",['duty','d%d',{'id':'d%d','station':'demo','name':'D','member':'%s',"
                   "'phone':'" DUTY_LANDLINE
                   "','starts':'08:30','ends':'17:30','dates':['2027-02-%02d']}]",
                   day, day, names[play->duty[day]], day);
    }
    start_with(scene, more.data);
    buf_fini(&more);
    play->staff[LIU] = scene->stage.liu;
    for (int who = 0; who < STAFF; who++) {
        if (who != LIU) {
            hire(&scene->stage.world, names[who], who == SUN ? MEMBER_OFFICER : MEMBER_GREETER,
                 "demo", &play->staff[who]);
        }
        stage_set_phone(&scene->stage, names[who], TEXT("1370000000%d", who));
    }
    (void)leap(scene, JANUARY_31 + FIRST - 1, 10);
    for (int i = 0; i < ELDERS; i++) {
        play->elders[i].id = add_elder(scene, "ring");
        if (i % 2 == 0) {
            submit(
                scene, OP_CARE_BEGIN,
                json_pack("{ss ss ss}", "person", scene->person, "care", "ring", "caller", "liu"),
                NULL);
        }
    }
}

static void hand_over(struct play *play)
{
    int from = play->steward;
    play->steward = from == LIU ? SUN : LIU;
    CHECK_INT(submit_as(&play->scene, &play->staff[from], OP_HAND_OVER,
                        TEXT("{\"by\":\"%s\",\"to\":\"%s\"}", names[from], names[play->steward])),
              REASON_NONE);
}

/* Elder 0 is away, 1 is evacuated, and 2 and 3 get a result by mistake. */
static void begin_cold_spell(struct play *play)
{
    static const char *const buttons[] = {"ward.reached", "ward.moved", "ward.reached",
                                          "ward.moved"};
    struct scene *scene = &play->scene;
    respond(scene, "cold");
    for (int i = 0; i < 4; i++) {
        scene->person = play->elders[i].id;
        click(scene, &scene->stage.head, "response/one", buttons[i]);
        if (i >= 2) {
            click(scene, &scene->stage.head, "response/one", "undo.1");
        }
    }
    play->elders[1].free_until = THAW;
}

static void play_morning(struct play *play)
{
    for (int i = 0; i < ELDERS; i++) {
        struct ward *elder = &play->elders[i];
        bool leaves = i == 0 ? play->day == COLD - 1 : rng_chance(&play->rng, 80);
        if (leaves && elder->free_until < play->day) {
            elder->free_until = play->day + 2 + rng_chance(&play->rng, 500);
            play->scene.person = elder->id;
            go_away(&play->scene, elder->free_until - play->day);
        }
    }
    if (play->day == COLD) {
        begin_cold_spell(play);
    } else if (play->day == THAW) {
        respond(&play->scene, "");
    }
}

static void wait_calmly(struct play *play, int hour, int minutes)
{
    struct stage *stage = &play->scene.stage;
    stage_leap(stage, JANUARY_31 + play->day, hour);
    stage_pass(stage, minutes * MINUTE_S);
    const char *routes = stage_take_routes(stage);
    expect(play, strstr(routes, "call ") == NULL, "somebody was rung before the deadline");
    for (int who = 0; who < STAFF; who++) {
        play->was_reminded[who] =
            hour > 12 &&
            (play->was_reminded[who] || strstr(routes, TEXT("text 1370000000%d", who)) != NULL);
    }
}

static void make_call(struct play *play, struct ward *elder)
{
    struct scene *scene = &play->scene;
    int caller = find_caller(play);
    scene->person = elder->id;
    expect(play, play->was_reminded[caller], "the member who owes a call got no reminder");
    for (int who = 0; who < STAFF; who++) {
        struct ledger_page page =
            browse(scene, &play->staff[who], TEXT("care/enter/%s/call", elder->id));
        bool can_call = strstr(page.outline.title, MARKER) != NULL && says(page, "139 0000 5678");
        expect(play, who == caller ? can_call : who < GAO || !can_call,
               "the wrong members see the name and the number");
        bool is_told = says(read_reminders(scene, &play->staff[who].member), "by 16:00 today");
        expect(play, play->day < HOLIDAY || play->day > LAST_OFF || is_told == (who == caller),
               "the wrong members are shown today's deadline");
    }
    if (rng_chance(&play->rng, 800)) {
        click(scene, &play->staff[caller], "care/enter", "result.phoned");
        elder->free_until = play->day;
    }
}

/* Returns whether a call was missed. */
static bool pass_deadline(struct play *play)
{
    struct scene *scene = &play->scene;
    const char *routes = TEXT("%s", leap(scene, JANUARY_31 + play->day, 16));
    bool has_missed = false;
    for (const struct ward *elder = play->elders; elder < play->elders + ELDERS; elder++) {
        bool is_missed = elder->free_until < play->day;
        scene->person = elder->id;
        expect(play, (stand(scene).alert != CARE_CALM) == is_missed,
               is_missed ? "an alert is late" : "there is an alert without reason");
        if (is_missed) {
            click(scene, &play->staff[find_caller(play)], "care/enter", "result.seen");
        }
        has_missed = has_missed || is_missed;
    }
    expect(play,
           (strstr(routes, TEXT("call 1370000000%d", find_caller(play))) != NULL) == has_missed,
           "the phones disagree with the pages");
    stage_pass(&scene->stage, 1);
    return has_missed;
}

void festival_play(int64_t seed)
{
    struct play play = {.seed = seed, .steward = LIU, .has_duty_calls = seed % 3 != 0};
    int missed = 0;
    rng_init(&play.rng, (uint64_t)seed);
    begin(&play);
    for (play.day = FIRST; play.day <= LAST; play.day++) {
        wait_calmly(&play, 9, 0);
        play_morning(&play);
        wait_calmly(&play, 10, 0);
        wait_calmly(&play, 13, 0);
        if (play.day == HOLIDAY - 1 || rng_chance(&play.rng, 200)) {
            hand_over(&play);
        }
        wait_calmly(&play, 15, 35);
        for (struct ward *elder = play.elders; elder < play.elders + ELDERS; elder++) {
            if (elder->free_until < play.day) {
                make_call(&play, elder);
            }
        }
        missed += pass_deadline(&play);
    }
    expect(&play, missed > 0, "no call was missed");
    stop(&play.scene);
}
