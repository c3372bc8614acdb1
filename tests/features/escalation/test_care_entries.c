/* Tries every entry, by every role and way in, from each of the four whereabouts. Nobody does
 * anything afterwards, and three weeks of calls, curtains, sensors and questions are checked.
 *
 * On day 0 a resident goes away until day 5, goes to hospital or is evacuated. The entry is made on
 * day 1, and an absence that it records lasts until day 11. */
#include <stdlib.h>

#include "base/scope.h"
#include "core/pages/form.h"
#include "features/care/round.h"
#include "features/escalation/care_scene.h"
#include "features/sensors/source.h"
#include "support/steps.h"

#define TEXT(...) arena_printf(&scene->arena, __VA_ARGS__)

constexpr int PLACES = 4;
constexpr int DAYS = 22;
constexpr int FIRST_BACK = 5;
constexpr int NEW_BACK = 11;

/* `after` has a letter for each place before: at home, away, in hospital and evacuated.
 *   H A P E   she is now at home, away, in hospital or evacuated, as the button says
 *   =         nothing changes      !   the same, but staff must look for her
 *   M         her file ends        -   the button is not offered */
static const struct row {
    const char *way, *result, *after;
    bool is_for_task; /* A greeter who has been given a task may enter this result. */
} rows[] = {
    {"visit", "seen", "=HHH", true},      {"visit", "met", "-=P=", true},
    {"visit", "no_answer", "====", true}, {"visit", "phoned", "=HHH", true},
    {"visit", "later", "====", false},    {"visit", "away", "AAAA", true},
    {"visit", "hospital", "PPPP", true},  {"visit", "home", "--H-", false},
    {"visit", "moved", "MMMM", false},    {"patrol", "seen", "=HHH", true},
    {"call", "phoned", "=HHH", true},     {"call", "elsewhere", "-=P=", true},
    {"call", "unanswered", "!==!", true}, {"call", "planned", "==-=", true},
    {"curtain", "open", "====", false},   {"curtain", "shut", "====", false},
    {"curtain", "unseen", "====", false}, {"response", "reached", "==P=", false},
    {"response", "home", "-HHH", false},  {"response", "unreached", "!==!", false},
    {"response", "moved", "EEEE", false},
};
enum { ROWS = sizeof rows / sizeof rows[0] };

enum role { STEWARD, MANAGER, GREETER, WARDEN };
enum way_in { BROWSER, KIOSK, OFFLINE_KIOSK, PHONE };

struct trial {
    struct scene scene;
    enum role role;
    enum way_in way_in;
    struct clerk by;
    bool has_sensors;
    struct subject {
        const char *id;
        const struct row *row;
        enum care_place before, place;
        /* The day on which staff must be asked where the elder is, and the day on which an alert
         * must ring. asked_on is 0 if the elder is at home. */
        int asked_on, rings_on;
        bool is_sought;
    } all[ROWS * PLACES];
    size_t n;
};

static void expect(const struct trial *trial, const struct subject *one, bool holds,
                   const char *what)
{
    if (!holds) {
        check_fail("role %d, way in %d, %s %s from %s, day %d: %s", trial->role, trial->way_in,
                   one->row->way, one->row->result, care_place_word(one->before),
                   (int)(day_of_instant(now(&trial->scene)) - day_of_instant(TEST_NOW)), what);
    }
}

static bool is_possible(const struct trial *trial, const struct row *row)
{
    if (trial->role == WARDEN) {
        return str_equal(row->way, "visit") &&
               (str_equal(row->result, "seen") || str_equal(row->result, "met") ||
                str_equal(row->result, "no_answer"));
    }
    if (trial->role == GREETER && !row->is_for_task) {
        return false;
    }
    /* The phone page for a round of visits has no button for these results; it refers staff to the
     * full care pages. */
    if (trial->way_in == PHONE) {
        return !str_equal(row->way, "response") && !str_equal(row->result, "away") &&
               !str_equal(row->result, "planned") && !str_equal(row->result, "moved");
    }
    return true;
}

/* ---- before the entry ---- */

static void add_subject(struct trial *trial, const struct row *row, enum care_place before)
{
    struct scene *scene = &trial->scene;
    struct subject *one = &trial->all[trial->n++];
    *one = (struct subject){.id = add_elder(scene, "ring"), .row = row, .before = before};
    submit(scene, OP_CARE_BEGIN,
           json_pack("{ss ss ss}", "person", one->id, "care", "blue", "consent", "self"), nullptr);
    if (trial->has_sensors) {
        submit(scene, OP_SENSOR_ATTACH,
               json_pack("{ss ss ss ss ss}", "person", one->id, "station", "demo", "source", "aep",
                         "code", one->id, "type", "s"),
               nullptr);
    }
    if (before == CARE_IS_AWAY) {
        go_away(scene, FIRST_BACK);
    } else if (before == CARE_IN_HOSPITAL) {
        click(scene, &scene->stage.liu, "care/enter", "result.hospital");
    } else if (before == CARE_IS_EVACUATED) {
        click(scene, &scene->stage.liu, "response/one", "ward.moved");
    }
}

/* Gives the greeter a task about the elder: nobody answers the elder's door, an alarm is raised,
 * and the greeter takes it. */
static void give_task(struct trial *trial)
{
    struct scene *scene = &trial->scene;
    struct op_id id;
    struct verdict verdict;
    char alarm[ALARM_ID_SIZE];
    click(scene, &scene->stage.liu, "care/enter", "result.no_answer");
    CHECK_INT(people_enter(scene->hub, "liu", OP_WHISTLE,
                           json_pack("{ss ss ss si}", "station", "demo", "resident", scene->person,
                                     "kind", "care", "minutes", 30),
                           nullptr, &id, &verdict),
              OK);
    hex_encode(id.bytes, sizeof id.bytes, alarm);
    CHECK_INT(
        submit_as(scene, &trial->by, OP_ALARM_TAKE, TEXT("{\"by\":\"gao\",\"op\":\"%s\"}", alarm)),
        REASON_NONE);
}

/* ---- the entry ---- */

static const char *answer(void *ctx, [[maybe_unused]] const char *subject,
                          const struct ledger_field *field)
{
    const char *name = field->name;
    const struct row *row = ctx;
    if (str_equal(name, "back")) {
        return "2026-12-05";
    }
    if (str_equal(name, "leaves") && str_equal(row->result, "planned")) {
        return "2026-12-04";
    }
    return nullptr;
}

static struct ledger_page read_page(struct trial *trial, const struct row *row, const char *path,
                                    const char *const *steps)
{
    struct scene *scene = &trial->scene;
    struct ledger_asker asker = ask_as(scene, &trial->by.member);
    if (trial->way_in == OFFLINE_KIOSK) {
        asker.store = scene->stage.world.kiosks[0].store;
        asker.keys = nullptr;
    }
    if (trial->way_in == KIOSK || trial->way_in == OFFLINE_KIOSK) {
        return steps_walk(&asker, path, steps, &scene->arena);
    }
    struct row answers = *row;
    struct ledger_memory memory = {.recall = recall_nothing, .ctx = &answers, .answer = answer};
    struct ledger_place *place = arena_alloc(&scene->arena, sizeof *place);
    CHECK(str_copy(place->station, sizeof place->station, "demo") &&
          str_copy(place->path, sizeof place->path, path));
    return ledger_make_with(&asker, place, &memory, &scene->arena);
}

static const char *find_place_word(const char *label, char after)
{
    switch (after) {
    case 'H':
        return "ome";
    case 'A':
        return "way";
    case 'P':
        return "hospital";
    case 'E':
        return strstr(label, "Discharged") != nullptr ? "evacuated" : "Moved";
    default:
        return "";
    }
}

static bool names_place(const char *label, char after)
{
    return strstr(label, find_place_word(label, after)) != nullptr;
}

/* Returns the action of the staff page's button that records this test row's result, or NULL if
 * there is no such button. */
static const struct ledger_deed *find_deed(struct trial *trial, const struct subject *one)
{
    struct scene *scene = &trial->scene;
    const struct row *row = one->row;
    bool is_check = str_equal(row->way, "response");
    struct ledger_page page = read_page(trial, row,
                                        is_check ? TEXT("response/one/%s", one->id)
                                                 : TEXT("care/enter/%s/%s", one->id, row->way),
                                        nullptr);
    const struct outline_part *part =
        ledger_page_part(&page, TEXT("%s.%s", is_check ? "ward" : "result", row->result));
    if (part == nullptr) {
        expect(trial, one,
               ledger_page_part(&page, is_check ? "ward.moved" : "result.hospital") != nullptr,
               "the page does not work");
        return nullptr;
    }
    expect(trial, one, names_place(part->label, row->after[one->before]),
           "the button does not say where she is");
    if (part->deed == nullptr) {
        bool is_move = str_equal(row->result, "moved");
        const char *const *dates =
            str_equal(row->result, "away") ? STEPS("back.10") : STEPS("1204", "1205");
        page = read_page(trial, row, part->go, is_move ? nullptr : dates);
        part = ledger_page_part(&page, is_move ? "move.end" : "care.save");
    }
    return part != nullptr ? part->deed : nullptr;
}

/* Records the test row's result as the phone pages for a round of visits and for a building rep do.
 * They send it together with the elder's whereabouts that the page showed. */
static void send_form(struct trial *trial, const struct subject *one)
{
    struct scene *scene = &trial->scene;
    struct ledger_asker asker = ask_as(scene, &trial->by.member);
    struct care_round_entry entry = {.person = one->id,
                                     .words = "",
                                     .way = (enum care_way)care_way_parse(one->row->way),
                                     .result =
                                         (enum care_result)care_result_parse(one->row->result),
                                     .place = (int)one->before,
                                     .at = now(scene)};
    const struct ledger_deed *deed = care_round_enter(&asker, &entry, &scene->arena);
    if (trial->role == WARDEN) {
        submit(scene, OP_WARDEN_ASSIGN,
               json_pack("{ss ss si s[s]}", "member", "zhou", "estate", "e", "building", 77,
                         "people", one->id),
               nullptr);
    }
    expect(trial, one,
           deed != nullptr && submit_as(scene, &trial->by, deed->kind, deed->body) == REASON_NONE,
           "the entry is refused");
}

static void make_entry(struct trial *trial, const struct subject *one)
{
    struct scene *scene = &trial->scene;
    bool is_offered = one->row->after[one->before] != '-';
    char op[ALARM_ID_SIZE];
    scene->person = one->id;
    if (trial->role == GREETER) {
        give_task(trial);
    }
    if (trial->way_in == PHONE) {
        if (is_offered) {
            send_form(trial, one);
        }
        return;
    }
    const struct ledger_deed *deed = find_deed(trial, one);
    expect(trial, one, (deed != nullptr) == is_offered, "the wrong buttons are offered");
    if (deed != nullptr && trial->way_in == BROWSER) {
        expect(trial, one, submit_as(scene, &trial->by, deed->kind, deed->body) == REASON_NONE,
               "the entry is refused");
    } else if (deed != nullptr) {
        stage_make(&scene->stage, &trial->by, deed->kind, deed->body, op);
    }
}

static void foresee(struct subject *one)
{
    static const char letters[] = "HAPE";
    char after = one->row->after[one->before];
    const char *letter = strchr(letters, after);
    int said_on = letter != nullptr;
    one->place = letter != nullptr ? (enum care_place)(letter - letters) : one->before;
    one->is_sought = after == '!';
    if (one->place == CARE_AT_HOME) {
        one->asked_on = 0;
        one->rings_on = 2;
        return;
    }
    if (one->place == CARE_IS_AWAY) {
        one->asked_on = said_on == 1 ? NEW_BACK : FIRST_BACK;
    } else {
        one->asked_on = said_on + 7;
    }
    one->rings_on = one->place == CARE_IN_HOSPITAL ? one->asked_on : one->asked_on + 1;
}

/* ---- afterwards ---- */

static bool stand_at(struct trial *trial, struct store *store, const struct subject *one,
                     struct care_standing *out)
{
    struct care_file file;
    CHECK(care_file_find(store, one->id, &file));
    care_stand(store, &file, now(&trial->scene), out);
    return !file.is_over;
}

static void check_place(struct trial *trial, struct store *store, const struct subject *one)
{
    struct care_standing standing;
    struct person person;
    bool has_moved = one->row->after[one->before] == 'M';
    bool is_open = stand_at(trial, store, one, &standing);
    expect(trial, one, has_moved || (is_open && standing.place == one->place), "she is elsewhere");
    if (store == trial->scene.hub) {
        CHECK(people_find(store, one->id, &person));
        enum person_state expected = PERSON_HERE;
        if (has_moved) {
            expected = PERSON_MOVED;
        } else if (one->place == CARE_IN_HOSPITAL) {
            expected = PERSON_IN_HOSPITAL;
        }
        expect(trial, one, person.state == expected, "the register disagrees");
    }
}

static void check_day(struct trial *trial, struct store *store, const struct subject *one, int day,
                      int hour)
{
    struct care_standing standing;
    if (!stand_at(trial, store, one, &standing)) {
        return;
    }
    day_number today = day_of_instant(now(&trial->scene));
    bool is_cared_for = one->place != CARE_IN_HOSPITAL && day >= one->rings_on;
    bool must_ring = one->is_sought || day > one->rings_on || (day == one->rings_on && hour > 16);
    expect(trial, one, (care_due_by(&standing, CARE_BY_CALL)->day <= today) == is_cared_for,
           "her call is listed wrongly");
    expect(trial, one, (care_due_by(&standing, CARE_BY_CURTAIN)->day <= today) == is_cared_for,
           "her curtain is listed wrongly");
    expect(trial, one, standing.place == (is_cared_for ? CARE_AT_HOME : one->place),
           "she is elsewhere");
    if (one->place != CARE_AT_HOME && day < one->rings_on) {
        expect(trial, one, (standing.causes >> CARE_NO_SIGN & 1U) == 0, "her sensor rings");
    } else if (trial->has_sensors && store == trial->scene.hub && day > one->rings_on + 1) {
        expect(trial, one, (standing.causes >> CARE_NO_SIGN & 1U) != 0, "her sensor does not ring");
    }
    /* Check the alert only when the expectation is certain. Before the hour of the daily call, a
     * sensor or the previous day may or may not have raised it. */
    if (must_ring || day < one->rings_on) {
        expect(trial, one, (standing.alert != CARE_CALM) == must_ring,
               must_ring ? "nobody is rung" : "staff are rung without reason");
    }
    bool has_sign = one->place == CARE_IN_HOSPITAL && str_equal(one->row->result, "open");
    unsigned asked = care_find_follow_ups(&standing, now(&trial->scene)) &
                     (CARE_CONCERN_HOSPITAL | CARE_CONCERN_RETURN);
    if (!must_ring && day <= one->asked_on) {
        expect(trial, one, (asked != 0) == (day == one->asked_on || has_sign),
               "the steward is asked on the wrong day");
    }
}

/* Lets the weeks pass. With sensors it steps through every hour, because their timers restart after
 * a leap of several hours. */
static void pass_weeks(struct trial *trial)
{
    struct stage *stage = &trial->scene.stage;
    for (int at = 24 + 10; at < DAYS * 24; at++) {
        int day = at / 24, hour = at % 24;
        bool is_checked = day >= 2 && (hour == 9 || hour == 17);
        if (is_checked || (trial->has_sensors && day <= NEW_BACK + 3)) {
            stage_leap(stage, day, hour);
        }
        for (size_t i = 0; is_checked && i < trial->n; i++) {
            check_day(trial, stage->world.hub.store, &trial->all[i], day, hour);
            if (trial->way_in == OFFLINE_KIOSK) {
                check_day(trial, stage->world.kiosks[0].store, &trial->all[i], day, hour);
            }
        }
    }
}

static void begin(struct trial *trial)
{
    struct scene *scene = &trial->scene;
    char secret[SENSOR_SECRET_SIZE];
    stage_start_with(&scene->stage, nullptr,
                     ",['sensor','s',{'id':'s','station':'','name':'S','life_hours':36,"
                     "'events':[{'id':'d','name':'Door','field':'door','means':'life'}]}]");
    scene->hub = scene->stage.world.hub.store;
    CHECK_INT(sensor_source_add(
                  scene->hub, &(struct sensor_source){.name = "aep", .format = SENSOR_AEP}, secret),
              OK);
    trial->by = trial->role == MANAGER ? scene->stage.head : scene->stage.liu;
    if (trial->role == GREETER) {
        hire(&scene->stage.world, "gao", MEMBER_GREETER, "demo", &trial->by);
    } else if (trial->role == WARDEN) {
        hire_alone(&scene->stage.world, "zhou", MEMBER_WARDEN, "demo", &trial->by);
    }
    respond(scene, "cold");
    for (const struct row *row = rows; row < rows + ROWS; row++) {
        for (enum care_place before = 0; is_possible(trial, row) && before <= CARE_IS_EVACUATED;
             before++) {
            add_subject(trial, row, before);
        }
    }
}

static void try_all(enum role role, enum way_in way_in)
{
    SCOPED_FREE struct trial *trial = xalloc(sizeof *trial);
    struct stage *stage = &trial->scene.stage;
    trial->role = role;
    trial->way_in = way_in;
    trial->has_sensors = role == STEWARD && way_in == BROWSER;
    begin(trial);
    stage_leap(stage, 1, 9);
    world_settle(&stage->world);
    for (struct subject *one = trial->all; one < trial->all + trial->n; one++) {
        make_entry(trial, one);
        foresee(one);
        if (way_in == OFFLINE_KIOSK) {
            check_place(trial, stage->world.kiosks[0].store, one);
        }
    }
    world_settle(&stage->world);
    for (const struct subject *one = trial->all; one < trial->all + trial->n; one++) {
        check_place(trial, stage->world.hub.store, one);
        check_place(trial, stage->world.kiosks[0].store, one);
    }
    pass_weeks(trial);
    stop(&trial->scene);
}

/* A greeter's task exists only at the hub, and a building rep has only her phone, so those roles
 * are not tried with every way of entering a result. */
int main(int argc, char **argv)
{
    bool is_all = argc > 1 && str_equal(argv[1], "--all");
    for (enum way_in way_in = BROWSER; way_in <= PHONE; way_in++) {
        if (is_all || way_in != KIOSK) {
            try_all(STEWARD, way_in);
        }
        if (is_all) {
            try_all(MANAGER, way_in);
        }
    }
    try_all(GREETER, BROWSER);
    if (is_all) {
        try_all(GREETER, PHONE);
    }
    try_all(WARDEN, PHONE);
    return check_done();
}
