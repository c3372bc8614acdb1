/* Simulates changes of staff members' posts, and hand-overs of care files between them. */
#include "base/scope.h"
#include "base/str.h"
#include "core/staff/member.h"
#include "features/care/months/run.h"
#include "support/check.h"

/* Submits a change of a staff member's post. Earlier releases made this op without `narrows`, so
 * the member kept the care files of an area (grid) that the new post does not cover. */
static void submit_post(struct run *run, int who, struct post post, bool narrows)
{
    static const enum member_role roles[] = {MEMBER_GREETER, MEMBER_OFFICER, MEMBER_HEAD};
    struct member *member = &run->clerks[who].member;
    SCOPED_BUF body = {};
    struct verdict verdict;
    const char *grids = "";
    for (int grid = 0; grid < GRIDS; grid++) {
        if ((post.grids >> grid & 1U) != 0) {
            grids = TEXT(run, "%s%s%s", grids, grids[0] != '\0' ? " " : "", grid_ids[grid]);
        }
    }
    member->role = roles[post.role];
    CHECK(str_copy(member->grids, sizeof member->grids, grids) &&
          str_copy(member->station, sizeof member->station,
                   post.station == EVERYWHERE ? "" : station_ids[post.station]));
    member_put_body(member, &body);
    json_auto_t *fields = json_loads(body.data, 0, nullptr);
    if (!narrows) {
        json_object_del(fields, "narrows");
    }
    char text[2000] = "";
    CHECK(json_dumpb(fields, text, sizeof text - 1, JSON_COMPACT) < sizeof text);
    struct apply_context context = {.arrived_at = now_of(run), .by_staff = true};
    CHECK_INT(store_submit(hub_of(run), OP_MEMBER, text, nullptr, &context, nullptr, &verdict), OK);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
}

void staff_hire(struct run *run, struct post post)
{
    int who = run->staff_len++;
    const char *id = TEXT(run, "staff%d", who);
    hire_alone(&run->stage.world, id, MEMBER_GREETER, "demo", &run->clerks[who]);
    submit_post(run, who, post, true);
    stage_set_phone(&run->stage, id, TEXT(run, "137000000%02d", who));
    run->posts[who] = post;
}

int staff_pick(struct run *run, int station)
{
    int who = FIXED_STAFF + pick(run, run->staff_len - FIXED_STAFF);
    for (int i = 0; i < 3 && !model_is_in_post(run->posts[who], station); i++) {
        who = FIXED_STAFF + pick(run, run->staff_len - FIXED_STAFF);
    }
    return model_is_in_post(run->posts[who], station) ? who : station;
}

/* Changes a staff member's post at the hub and in the model. The member loses the care files that
 * the new post does not allow, and, if the op has `narrows`, those of areas that the post no longer
 * covers. */
static void change_post(struct run *run, int who, struct post post, enum situation situation)
{
    bool narrows = pick(run, 5) != 0;
    if (run->is_verbose) {
        printf("staff %d: role %d, station %d, grids %u\n", who, post.role, post.station,
               post.grids);
    }
    if (post.role == ENDED) {
        hire_end(&run->stage.world, run->clerks[who].member.id);
    } else {
        submit_post(run, who, post, narrows);
    }
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        bool has_lost_grid =
            model_covers(run->posts[who], elder->grid) && !model_covers(post, elder->grid);
        if (elder->steward == who &&
            (!model_is_in_post(post, station_of_grid(elder->grid)) || (narrows && has_lost_grid))) {
            elder->steward = NOBODY;
        }
    }
    run->posts[who] = post;
    run->met[situation]++;
}

static void give(struct run *run, struct elder *elder, int to)
{
    run_act(run, station_of_grid(elder->grid), OP_CARE_STEWARD, elder,
            TEXT(run, "'to':'%s'", run->clerks[to].member.id));
    elder->steward = to;
}

/* Begins or ends a staff member's leave. Care files that the member has lent to a stand-in come
 * back; otherwise the member lends most of them. The stand-in's own files are not affected. */
static void take_leave(struct run *run, int who)
{
    int station = run->posts[who].station, other = staff_pick(run, station);
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (elder->is_gone || station_of_grid(elder->grid) != station) {
            continue;
        }
        if (elder->stands_in_for == who) {
            give(run, elder, who);
            elder->stands_in_for = NOBODY;
            run->met[MET_HAND_BACK]++;
        } else if (elder->steward == who && other != who && pick(run, 4) != 0) {
            give(run, elder, other);
            elder->stands_in_for = who;
            run->met[MET_LEAVE]++;
        }
    }
}

static void hand_over(struct run *run, int who)
{
    int to = staff_pick(run, run->posts[who].station);
    if (to == who) {
        return;
    }
    run_act(run, who, OP_HAND_OVER, nullptr, TEXT(run, "'to':'%s'", run->clerks[to].member.id));
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        elder->steward = elder->steward == who ? to : elder->steward;
    }
    run->met[MET_HAND_OVER]++;
}

static void fill_gaps(struct run *run)
{
    for (struct elder *elder = run->elders; elder < run->elders + run->elders_len; elder++) {
        if (!elder->is_gone && elder->steward == NOBODY && pick(run, 3) == 0) {
            give(run, elder, staff_pick(run, station_of_grid(elder->grid)));
        }
    }
}

static unsigned pick_grids(struct run *run, int station)
{
    return (unsigned)pick(run, 4) << (unsigned)(station * GRIDS / STATIONS);
}

void staff_change(struct run *run)
{
    int who = FIXED_STAFF + pick(run, run->staff_len - FIXED_STAFF), choice = pick(run, 13);
    struct post post = run->posts[who];
    fill_gaps(run);
    if (post.role == ENDED) {
        return;
    }
    if (choice < 2 || post.role == GREETER) {
        if (post.role != OFFICER) {
            post.role = OFFICER;
        } else {
            post.role = pick(run, 2) == 0 ? GREETER : MANAGER;
        }
        change_post(run, who, post, MET_OTHER_ROLE);
    } else if (choice < 4) {
        post.grids = pick_grids(run, post.station);
        change_post(run, who, post, MET_OTHER_GRID);
    } else if (choice < 6) {
        post.station = (post.station + 1) % STATIONS;
        post.grids = pick_grids(run, post.station);
        change_post(run, who, post, MET_OTHER_STATION);
    } else if (choice == 6 && run->staff_len < STAFF_MAX) {
        change_post(run, who, (struct post){ENDED, post.station, 0}, MET_END);
        staff_hire(run, post);
    } else if (choice == 7 || choice == 8) {
        hand_over(run, who);
    } else {
        take_leave(run, who);
        if (choice <= 10) { /* A second call of take_leave cancels the leave. */
            take_leave(run, who);
        }
    }
}
