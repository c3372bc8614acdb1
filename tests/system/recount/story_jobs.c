/* Simulates a request that is passed on to an outside repairer or office. story->ref is the id of
 * its current job. */
#include "base/str.h"
#include "features/matching/content.h"
#include "system/recount/story.h"

/* Only a few partners are used, so that each has several jobs in a month. */
constexpr int PARTNERS_USED = 3;

static story_step answer, mend, confirm;

static instant go_to(struct story *story, story_step *step, instant at)
{
    story->step = step;
    return at;
}

static bool take_step(struct life *life, struct story *story, enum op_kind kind)
{
    return STORY_DO(life, story, kind, "'ticket':'%s','op':'%s'%s", story->id, story->ref,
                    kind == OP_JOB_DECLINE ? ",'note':'没空'" : "")
        .is_done;
}

/* Passes the request to a partner. The new job replaces the one in story->ref, unless that is
 * "". */
static instant pass_on(struct life *life, struct story *story)
{
    size_t n = catalogue_len(life->catalogue, CONTENT_PARTNER);
    size_t which = (size_t)story_roll(life, PARTNERS_USED + 1);
    char to[200] = "'desk':'自来水公司'", replaced[100] = "";
    if (which < n && which < PARTNERS_USED) {
        const struct partner *partner = &catalogue_partners(life->catalogue)[which];
        snprintf(to, sizeof to, "'party':'%s','name':'%s'", partner->id, partner->name.zh);
    }
    if (story->ref[0] != '\0') {
        snprintf(replaced, sizeof replaced, ",'op':'%s'", story->ref);
    }
    struct outcome outcome =
        STORY_DO(life, story, OP_JOB_PASS, "'ticket':'%s',%s%s", story->id, to, replaced);
    if (!outcome.is_done) {
        return go_to(story, story_work, story_within(life, 2));
    }
    str_copy(story->ref, sizeof story->ref, outcome.id);
    return go_to(story, answer, story_within(life, story_chance(life, 85) ? 2 : 10 * 24));
}

static instant take_back(struct life *life, struct story *story)
{
    if (story_chance(life, 50)) {
        return pass_on(life, story);
    }
    if (story_chance(life, 30)) {
        STORY_DO(life, story, OP_DONE, "'ticket':'%s','note':'好'", story->id);
        return go_to(story, story_judge, story_within(life, 5 * 24));
    }
    take_step(life, story, OP_JOB_RECALL);
    return go_to(story, story_work, story_within(life, 48));
}

static instant answer(struct life *life, struct story *story)
{
    /* Chooses the partner's reaction at random. With 0 it declines, with 1 it stays silent, with 2
     * it finishes without having accepted, and otherwise it accepts. */
    int what = story_roll(life, 10);
    if (what == 0) {
        take_step(life, story, OP_JOB_DECLINE);
    } else if (what > 2) {
        take_step(life, story, OP_JOB_ACCEPT);
    }
    return what < 2 ? go_to(story, take_back, story_within(life, 3 * 24))
                    : go_to(story, mend, story_around_due(life, story, 8 * 24));
}

static instant mend(struct life *life, struct story *story)
{
    if (story_chance(life, 10)) {
        return take_back(life, story);
    }
    take_step(life, story, OP_JOB_FINISH);
    return story_chance(life, 8) ? 0 : go_to(story, confirm, story_within(life, 12 * 24));
}

static instant confirm(struct life *life, struct story *story)
{
    int what = story_roll(life, 10);
    if (what == 0) {
        return take_back(life, story);
    }
    if (what < 3) {
        STORY_DO(life, story, what == 1 ? OP_REOPEN : OP_REDO, "'ticket':'%s','note':'还漏'",
                 story->id);
        return go_to(story, answer, story_within(life, 24));
    }
    if (what < 6) {
        STORY_DO(life, story, OP_CONFIRM, "'ticket':'%s','rating':%d", story->id,
                 1 + story_roll(life, 5));
    } else {
        STORY_DO(life, story, OP_DONE, "'ticket':'%s','note':'好'", story->id);
    }
    return go_to(story, story_judge, story_within(life, 5 * 24));
}

instant story_job(struct life *life, struct story *story)
{
    story->ref[0] = '\0';
    if (story_chance(life, 80)) {
        return pass_on(life, story);
    }
    STORY_DO(life, story, OP_REFUSE, "'ticket':'%s','note':'请找供电所','referred':1", story->id);
    return go_to(story, story_judge, story_within(life, 10 * 24));
}
