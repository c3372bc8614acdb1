/* Simulates 3 February to 5 March 2027 with a rota of whole and half days, hand-overs, absences, a
 * cold spell and a month in hospital. The model says which member owes each call; that member must
 * have had a text and be able to make the call. An elder at home who was not reached must raise an
 * alert at 16:00 sharp, as in versions 0.6 and 0.7. No other elder may, except on the day on which
 * a hospital stay is not confirmed. */
#include "features/care/months/festival.h"

#include "features/escalation/care_scene.h"
#include "system/sim/rng.h"

#define TEXT(...) arena_printf(&play->scene.arena, __VA_ARGS__)

/* These are days of February. The test fixture counts its days from 24 November, so JANUARY_31 is
 * added to convert them. */
enum {
    JANUARY_31 = 68,
    FIRST = 3,
    HOLIDAY = 5,
    LAST_HOLIDAY = 12,
    LAST_OFF = 14,
    LAST = 15,
    COLD = 7,
    THAW = 9,
    DISCHARGE = FIRST + 30, /* 5 March */
    FORGOTTEN = FIRST + 21  /* On this day no member confirms the hospital stay. */
};
enum { LIU, SUN, GAO, HE, STAFF, ELDERS = 5 };
static const char *const names[STAFF] = {"liu", "sun", "gao", "he"};

struct play {
    struct scene scene;
    struct rng rng;
    struct clerk staff[STAFF];
    int64_t seed;
    int day, steward, half_days, duty[LAST + 1];
    bool is_morning_only[LAST + 1];
    bool has_duty_calls, was_reminded[STAFF];
    const char *patient;
    struct ward {
        const char *id;
        int free_until; /* the last day on which the elder needs no call */
    } elders[ELDERS];
};

static void expect(const struct play *play, bool holds, const char *what)
{
    if (!holds) {
        check_fail("festival, seed %d, %d February: %s", (int)play->seed, play->day, what);
    }
}

static bool is_duty_day(const struct play *play)
{
    return play->has_duty_calls && play->day >= HOLIDAY && play->day <= LAST_HOLIDAY;
}

/* Returns the staff member whose duty today ends at noon, or -1 if there is none. */
static int find_morning_caller(const struct play *play)
{
    return is_duty_day(play) && play->is_morning_only[play->day] ? play->duty[play->day] : -1;
}

/* Returns the staff member who must make the daily calls to the elders this afternoon. */
static int find_caller(const struct play *play)
{
    return is_duty_day(play) && !play->is_morning_only[play->day] ? play->duty[play->day]
                                                                  : play->steward;
}

static void begin(struct play *play)
{
    struct scene *scene = &play->scene;
    struct buf more = {};
    buf_printf(&more,

               ",['calendar','2027',{'id':'2027','holidays':"
               "[{'name':'Spring','from':'2027-02-05','until':'2027-02-12'}]}],"
               "['care','c',{'id':'c','station':'demo','erase_days':10,'duty_calls':%s,'kinds':["
               "{'id':'ring','name':'C','way':'call','every_days':1,'until':'16:00'}]}]",
               play->has_duty_calls ? "true" : "false");
    for (int day = HOLIDAY; day <= LAST_HOLIDAY; day++) {
        play->duty[day] = rng_chance(&play->rng, 250) ? SUN : GAO + day % 2;
        play->is_morning_only[day] = play->duty[day] >= GAO && (day + play->seed) % 2 == 0;
        buf_printf(
            &more,
            ",['duty','d%d',{'id':'d%d','station':'demo','name':'D','member':'%s',"
            "'phone':'" DUTY_LANDLINE "','starts':'08:30','ends':'%s','dates':['2027-02-%02d']}]",
            day, day, names[play->duty[day]], play->is_morning_only[day] ? "12:00" : "17:30", day);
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
                nullptr);
        }
    }
    play->patient = add_elder(scene, "ring");
}

static void hand_over(struct play *play)
{
    int from = play->steward;
    play->steward = from == LIU ? SUN : LIU;
    CHECK_INT(submit_as(&play->scene, &play->staff[from], OP_HAND_OVER,
                        TEXT("{\"by\":\"%s\",\"to\":\"%s\"}", names[from], names[play->steward])),
              REASON_NONE);
}

/* Starts the emergency response to a cold spell, and records a check on four elders: 0 is reached
 * and 1 is evacuated. Elders 2 and 3 get the same results by mistake, which are undone. */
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
    expect(play, strstr(routes, "call ") == nullptr, "somebody was rung before the deadline");
    for (int who = 0; who < STAFF; who++) {
        play->was_reminded[who] = ((hour != 9 && hour != 12 && play->was_reminded[who]) ||
                                   strstr(routes, TEXT("text 1370000000%d", who)) != nullptr);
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
        bool can_call =
            strstr(page.outline.title, MARKER) != nullptr && says(page, "139 0000 5678");
        expect(play,
               who == caller || who == find_morning_caller(play) ? can_call
                                                                 : who < GAO || !can_call,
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

/* Plays noon of a day whose duty may end then, which makes noon the deadline for its calls. The
 * member on duty can still record a call afterwards, and the elders' regular worker (steward) is
 * told at once of the calls that are left. */
static void pass_noon(struct play *play)
{
    struct scene *scene = &play->scene;
    int early = find_morning_caller(play);
    struct ward *first = nullptr;
    for (struct ward *elder = play->elders; early >= 0 && elder < play->elders + ELDERS; elder++) {
        first = first == nullptr && elder->free_until < play->day ? elder : first;
    }
    if (first != nullptr) {
        expect(play, play->was_reminded[early],
               "the member on duty in the morning got no reminder");
        expect(play, says(read_reminders(scene, &play->staff[early].member), "by 12:00 today"),
               "a duty that ends at noon is shown another deadline");
    }
    wait_calmly(play, 12, 5);
    if (first != nullptr) {
        expect(play, play->was_reminded[play->steward], "the calls were passed on silently");
        expect(play, is_reminded(scene, &play->staff[early], "care.passed"),
               "she is not told that her calls were passed on");
        scene->person = first->id;
        click(scene, &play->staff[early], "care/enter", "result.phoned");
        first->free_until = play->day;
        play->half_days++;
    }
}

/* Plays one day of the patient's hospital stay. An elder in hospital is never listed for a call.
 * Every week the responsible worker is asked about the stay, and visits. */
static void keep_stay(struct play *play)
{
    struct scene *scene = &play->scene;
    const struct clerk *steward = &play->staff[play->steward];
    bool is_asked = play->day > FIRST && (play->day - FIRST) % CARE_STAY_DAYS == 0;
    scene->person = play->patient;
    if (play->day == FIRST) {
        click(scene, steward, "care/enter", "result.hospital");
    }
    expect(play, stand(scene).dues[0].day > day_of_instant(now(scene)),
           "a patient's call is listed");
    expect(play, is_reminded(scene, steward, "care.hospital") == is_asked,
           "the steward is asked about the hospital on the wrong day");
    if (is_asked && play->day != FORGOTTEN) {
        click(scene, steward, "care/enter", "result.met");
    } else if (play->day == DISCHARGE) {
        click(scene, steward, "care/enter", "result.home");
    }
}

/* Plays the rest of the hospital stay after the festival, with the other elders marked as away. */
static void finish_stay(struct play *play)
{
    struct scene *scene = &play->scene;
    for (const struct ward *elder = play->elders; elder < play->elders + ELDERS; elder++) {
        scene->person = elder->id;
        go_away(scene, 60);
    }
    for (; play->day <= DISCHARGE + 1; play->day++) {
        wait_calmly(play, 9, 0);
        if (play->day <= DISCHARGE) {
            keep_stay(play);
        }
        bool must_ring = play->day == FORGOTTEN || play->day > DISCHARGE;
        expect(play,
               (strstr(leap(scene, JANUARY_31 + play->day, 16), "call ") != nullptr) == must_ring,
               must_ring ? "nobody is rung about the patient" : "staff are rung for an empty flat");
        if (play->day == FORGOTTEN) {
            click(scene, &play->staff[play->steward], "care/enter", "result.hospital");
            stage_pass(&scene->stage, 1);
        }
    }
}

/* Moves the clock to 16:00, the deadline for daily calls, and checks that exactly the elders who
 * were not reached have an alert. Returns whether there was such an elder. */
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
           (strstr(routes, TEXT("call 1370000000%d", find_caller(play))) != nullptr) == has_missed,
           "the phones disagree with the pages");
    stage_pass(&scene->stage, 1);
    return has_missed;
}

int festival_play(int64_t seed)
{
    struct play play = {.seed = seed, .steward = LIU, .has_duty_calls = seed % 3 != 0};
    int missed = 0;
    rng_init(&play.rng, (uint64_t)seed);
    begin(&play);
    for (play.day = FIRST; play.day <= LAST; play.day++) {
        wait_calmly(&play, 9, 0);
        play_morning(&play);
        keep_stay(&play);
        wait_calmly(&play, 10, 0);
        pass_noon(&play);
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
    finish_stay(&play);
    stop(&play.scene);
    return play.half_days;
}
