/* Requests, walls, offers and alarms. */
#include "base/str.h"
#include "features/matching/content.h"
#include "features/requests/finding.h"
#include "features/wall/content.h"
#include "system/recount/story.h"

/* ---- requests ---- */

static bool move(struct life *life, struct story *story, enum op_kind kind)
{
    struct outcome outcome = STORY_DO(life, story, kind, "'ticket':'%s','note':'好'", story->id);
    story->due_at = outcome.due_at != 0 ? outcome.due_at : story->due_at;
    return outcome.is_done;
}

/* Often in the very second in which it is due, or the one after. */
static instant around_due(struct life *life, const struct story *story, int hours)
{
    instant left = story->due_at - life->clock.wall;
    if (left > 0 && story_chance(life, 60)) {
        return story_chance(life, 35) ? story->due_at + story_roll(life, 2)
                                      : life->clock.wall + story_roll(life, (size_t)left);
    }
    return story_within(life, hours);
}

static story_step attend, work, judge;
static void file(struct life *life, struct story *story, const struct request_kind *kind);

static instant go_to(struct story *story, story_step *step, instant at)
{
    story->step = step;
    return at;
}

/* A neighbour reports the same. The story goes on with whichever of the two leads. */
static void merge_duplicate(struct life *life, struct story *story)
{
    struct story twin = *story;
    file(life, &twin, story->subject);
    bool leads = story_chance(life, 50);
    if (STORY_DO(life, story, OP_MERGE, "'ticket':'%s','into':'%s'", leads ? twin.id : story->id,
                 leads ? story->id : twin.id)
            .is_done &&
        !leads) {
        *story = twin;
    }
}

static void reclassify(struct life *life, struct story *story)
{
    const struct request_kind *kind;
    STORY_PICK(life, story, kind, requests);
    if (STORY_DO(life, story, OP_RECLASSIFY, "'ticket':'%s','request':'%s','urgency':'%s'",
                 story->id, kind->id, STORY_ANY(life, kind->urgencies)->id)
            .is_done) {
        story->subject = kind;
    }
}

static instant attend(struct life *life, struct story *story)
{
    int what = story_roll(life, 20);
    if (story_chance(life, 10)) {
        merge_duplicate(life, story);
    } else if (story_chance(life, 10)) {
        reclassify(life, story);
    }
    if (what == 0 && move(life, story, OP_WITHDRAW)) {
        return 0;
    }
    if (what == 1) {
        move(life, story, OP_REFUSE);
        return go_to(story, judge, story_within(life, 10 * 24));
    }
    if (what < 6 && story->n != 0) {
        story_act(life, story, (struct act){.kind = OP_JOIN, .has_contact = true}, "'ticket':'%s'",
                  story->id);
    }
    move(life, story, OP_TAKE);
    if (story_chance(life, 30)) {
        return go_to(story, story_job,
                     story_chance(life, 85) ? life->clock.wall + 1 : around_due(life, story, 24));
    }
    return go_to(story, work, around_due(life, story, 12 * 24));
}

static void order(struct life *life, struct story *story)
{
    const struct partner *partner;
    do {
        STORY_PICK_OF(life, story, partner, catalogue_partners, CONTENT_PARTNER);
    } while (partner->offers_len == 0);
    STORY_DO(life, story, OP_NEED_ORDER, "'ticket':'%s','offer':'%s'", story->id,
             STORY_ANY(life, partner->offers)->id);
    if (story_chance(life, 25)) {
        STORY_DO(life, story, OP_NEED_RECALL, "'ticket':'%s'", story->id);
    }
}

static instant work(struct life *life, struct story *story)
{
    const struct request_kind *kind = story->subject;
    int what = story_roll(life, 20);
    if (catalogue_has_needs(life->catalogue, kind->id) && story_chance(life, 70)) {
        order(life, story);
    }
    if (what < 2) {
        story->due_at = story_within(life, 20 * 24);
        STORY_DO(life, story, OP_DELAY, "'ticket':'%s','note':'等材料','number':%lld", story->id,
                 (long long)story->due_at);
    } else if (what < 3) {
        move(life, story, OP_WORK);
    } else if (what < 4) {
        STORY_DO(life, story, OP_TRANSFER, "'ticket':'%s','note':'转给物业','to':''", story->id);
        return go_to(story, attend, story_within(life, 5 * 24));
    } else {
        move(life, story, what < 5 ? OP_REFUSE : OP_DONE);
        return go_to(story, judge, story_within(life, 10 * 24));
    }
    return around_due(life, story, 20 * 24);
}

static instant judge(struct life *life, struct story *story)
{
    static const int ratings[] = {1, 2, 3, 3, 4, 4, 5, 5, 5, 5};
    int what = story_roll(life, 20), rating = ratings[story_roll(life, 10)];
    if (what < 9) {
        STORY_DO(life, story, what < 6 ? OP_RATE : OP_CONFIRM, "'ticket':'%s','rating':%d",
                 story->id, rating);
    }
    if (what == 8 && move(life, story, OP_REDO)) {
        return go_to(story, attend, story_within(life, 48));
    }
    bool is_reopened = (what == 0 || what == 9) && move(life, story, OP_REOPEN);
    is_reopened = is_reopened || (what == 10 && move(life, story, OP_REDO));
    return is_reopened ? go_to(story, attend, story_within(life, 48)) : 0;
}

instant story_work(struct life *life, struct story *story)
{
    story->step = work;
    return work(life, story);
}

instant story_judge(struct life *life, struct story *story)
{
    return judge(life, story);
}

instant story_around_due(struct life *life, const struct story *story, int hours)
{
    return around_due(life, story, hours);
}

/* Kinds that are needs whatever is answered. */
static const struct request_kind *pick_need(struct life *life)
{
    for (;;) {
        const struct help *help = STORY_ANY_OF(life, catalogue_helps, CONTENT_HELP);
        const struct help_form *form = STORY_ANY(life, help->needs);
        if (form->answers_len == 0) {
            return catalogue_find_request(life->catalogue, form->request);
        }
    }
}

/* Now and then about a grid of another station. */
static void file(struct life *life, struct story *story, const struct request_kind *kind)
{
    const char *grid = story_chance(life, 8) ? STORY_ANY(life, life->catalogue->grids)->id
                                             : story_grid(life, story);
    bool is_noted = kind->visitors == 0 || story_chance(life, 15);
    char more[200] = "";
    story->subject = kind;
    story->n = kind->is_on_the_way && !is_noted;
    if (is_noted && finding_fits(life->catalogue, kind) && story_chance(life, 50)) {
        snprintf(more, sizeof more, ",'kiosk':'%s','helper':'%s','found':%lld",
                 story->scene->kiosks[0].id, story->scene->head.id,
                 story_chance(life, 50) ? (long long)story_within(life, 10 * 24) : 0);
    } else if (is_noted) {
        snprintf(more, sizeof more, ",'kiosk':'%s'", story->scene->kiosks[0].id);
    } else if (story->n != 0) {
        snprintf(more, sizeof more, ",'spot':'road/corner','what':'other'");
    }
    story_take_ticket(life, story);
    struct act act = {.kind = OP_FILE, .has_contact = true, .is_at_counter = is_noted};
    story->due_at =
        story_act(life, story, act, "'ticket':'%s','request':'%s','grid':'%s','urgency':'%s'%s",
                  story->id, kind->id, grid, STORY_ANY(life, kind->urgencies)->id, more)
            .due_at;
}

static bool answers_a_wall(const struct catalogue *catalogue, const struct request_kind *kind)
{
    bool does = false;
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_WALL); i++) {
        does = does || str_equal(catalogue_walls(catalogue)[i].answers, kind->id) ||
               str_equal(catalogue_walls(catalogue)[i].follows, kind->id);
    }
    return does;
}

instant story_request(struct life *life, struct story *story)
{
    const struct request_kind *kind;
    do {
        STORY_PICK(life, story, kind, requests);
    } while (answers_a_wall(life->catalogue, kind));
    file(life, story, story_chance(life, 12) ? pick_need(life) : kind);
    bool is_forgotten = story_chance(life, 6);
    return go_to(story, attend, story_within(life, is_forgotten ? 40 * 24 : 2));
}

/* ---- walls ---- */

/* story->ref is the posting, story->id the request that proposed it, or "". */
static instant go_on_posting(struct life *life, struct story *story)
{
    const struct wall *wall = story->subject;
    const char *last = wall->steps[wall->steps_len - 1].id;
    int what = story_roll(life, 10);
    if (what == 0) {
        STORY_DO(life, story, OP_POSTING_REMOVE, "'posting':'%s','zh':'写错了'", story->ref);
        return 0;
    }
    if (story->n != 0) {
        STORY_DO(life, story, OP_POSTING_STEP, "'posting':'%s','step':'%s','undo':1", story->ref,
                 last);
        story->n = 0;
    } else if (what == 1 && story->id[0] != '\0') {
        move(life, story, story_chance(life, 50) ? OP_REFUSE : OP_DONE);
        story->id[0] = '\0';
        return 0;
    } else {
        instant at = life->clock.wall - (what < 4 ? story_roll(life, 20 * DAY_S) : 0);
        STORY_DO(life, story, OP_POSTING_STEP, "'posting':'%s','step':'%s','at':%lld", story->ref,
                 last, (long long)at);
        story->n = 1;
        if (story->id[0] != '\0' || story_chance(life, 70)) {
            return 0;
        }
    }
    return story_within(life, 20 * 24);
}

static void answer_posting(struct life *life, const struct story *story, const char *request)
{
    struct story follower = *story;
    const struct request_kind *kind = catalogue_find_request(life->catalogue, request);
    story_take_ticket(life, &follower);
    story_act(life, &follower, (struct act){.kind = OP_FILE, .has_contact = true},
              "'ticket':'%s','request':'%s','grid':'','urgency':'%s','posting':'%s'", follower.id,
              kind->id, kind->urgencies[0].id, story->ref);
}

instant story_posting(struct life *life, struct story *story)
{
    const struct wall *wall;
    STORY_PICK_OF(life, story, wall, catalogue_walls, CONTENT_WALL);
    if (story_chance(life, 50)) {
        file(life, story, catalogue_find_request(life->catalogue, wall->request));
        move(life, story, OP_TAKE);
    }
    struct outcome outcome = STORY_DO(life, story, OP_POST, "'wall':'%s','zh':'%s','source':'%s'",
                                      wall->id, wall->phrases.list[0].zh, story->id);
    str_copy(story->ref, sizeof story->ref, outcome.id);
    if (wall->follows[0] != '\0') {
        answer_posting(life, story, wall->follows);
    } else if (wall->manner == WALL_CLAIM) {
        answer_posting(life, story, wall->answers);
    }
    story->subject = wall;
    story->n = 0;
    return go_to(story, go_on_posting, story_within(life, 40 * 24));
}

/* ---- offers ---- */

static instant go_on_offering(struct life *life, struct story *story)
{
    int what = story_roll(life, 3); /* the third lapses */
    if (what < 2) {
        STORY_DO(life, story, what == 0 ? OP_OFFER_RENEW : OP_OFFER_END, "'op':'%s'", story->id);
    }
    return what == 0 ? story_within(life, 60 * 24) : 0;
}

instant story_offer(struct life *life, struct story *story)
{
    const struct help *help;
    struct outcome outcome;
    struct act act = {.kind = OP_OFFER_ENTER, .has_contact = true};
    STORY_PICK_OF(life, story, help, catalogue_helps, CONTENT_HELP);
    if (story_chance(life, 50)) {
        outcome = story_act(life, story, act,
                            "'station':'%s','sort':'job','what':'理货员','employer':'商街超市',"
                            "'place':'梧桐商街','pay':'面议'",
                            story->scene->station);
    } else {
        outcome = story_act(life, story, act,
                            "'station':'%s','sort':'%s','what':'搭把手','kinds':'%s','grids':'%s'",
                            story->scene->station, story_chance(life, 50) ? "skill" : "resource",
                            help->id, story_grid(life, story));
    }
    str_copy(story->id, sizeof story->id, outcome.id);
    return go_to(story, go_on_offering, story_within(life, 25 * 24));
}

/* ---- alarms ---- */

static instant close_alarm(struct life *life, struct story *story)
{
    static const char *const results[] = {"settled", "settled", "settled", "passed", "false"};
    STORY_DO(life, story, OP_ALARM_CLOSE, "'op':'%s','result':'%s'", story->id,
             results[story_roll(life, 5)]);
    return 0;
}

static instant answer_alarm(struct life *life, struct story *story)
{
    if (story_chance(life, 20)) {
        return close_alarm(life, story);
    }
    STORY_DO(life, story, story_chance(life, 20) ? OP_ALARM_TAKE : OP_ALARM_ARRIVE, "'op':'%s'",
             story->id);
    return go_to(story, close_alarm, story_within(life, 3));
}

instant story_alarm(struct life *life, struct story *story)
{
    bool is_visitors = story_chance(life, 50);
    struct outcome outcome =
        is_visitors ? STORY_DO(life, story, OP_SOS, "'screen':'home'")
                    : STORY_DO(life, story, OP_WHISTLE,
                               "'station':'%s','kind':'water','minutes':30,'what_zh':'积水',"
                               "'what_en':'Flooding','where_zh':'梧桐路','where_en':'Wutong Road'",
                               story->scene->station);
    str_copy(story->id, sizeof story->id, outcome.id);
    story->due_at = life->clock.wall + (is_visitors ? 10 : 30) * MINUTE_S;
    return go_to(story, answer_alarm, around_due(life, story, 1));
}
