#include "features/care/months/model.h"

#include <assert.h>

constexpr int WEEK = 7;
constexpr int ABSENCE_DAYS = 3;
constexpr int ANSWER_DAYS = 2;

struct story {
    day_number failed_on, away_on, absent_until, told_on, looked_on, visited_on;
    instant told_at, sign_at, news_at, unreached_at;
    bool is_in_hospital, has_knocked;
    int shut;
};

void model_add_fact(struct elder *elder, struct fact fact)
{
    size_t i = elder->n++;
    assert(elder->n <= FACTS_MAX);
    for (; i > 0; i--) {
        const struct fact *before = &elder->facts[i - 1];
        if (before->day < fact.day || (before->day == fact.day && before->at <= fact.at)) {
            break;
        }
        elder->facts[i] = *before;
    }
    elder->facts[i] = fact;
}

bool model_is_in_post(struct post post, int station)
{
    return (post.role == OFFICER || post.role == MANAGER) &&
           (post.station == station || post.station == EVERYWHERE);
}

bool model_covers(struct post post, int grid)
{
    return model_is_in_post(post, station_of_grid(grid)) &&
           (post.role == MANAGER || (post.grids >> grid & 1U) != 0);
}

/* Updates the model of an elder with a fact that says how or where the elder is. Reaching the elder
 * ends the follow-up of a failed visit, and so does learning where the elder is. */
static void hear_news(struct story *story, const struct fact *fact)
{
    story->away_on = fact->day < story->absent_until ? story->away_on : fact->day;
    story->failed_on = story->absent_until = 0;
    story->has_knocked = false;
    story->unreached_at = 0;
    story->news_at = fact->at;
    if (fact->kind == AWAY) {
        story->absent_until = fact->back_on != 0 ? fact->back_on + 1 : fact->day + ABSENCE_DAYS;
    } else if (fact->kind == HOSPITAL || fact->kind == SAID_HOSPITAL) {
        story->is_in_hospital = true;
        story->told_on = fact->day;
        story->told_at = fact->at;
        story->sign_at = 0;
        /* A phone call does not end a hospital stay, because it can reach the elder on the ward. */
    } else if (fact->kind != PHONED && fact->kind != REACHED) {
        story->is_in_hospital = false;
    }
    story->looked_on = story->absent_until != 0 ? story->absent_until : day_of_instant(fact->at);
    story->visited_on = fact->kind == SEEN ? fact->day : story->visited_on;
    story->shut = fact->kind == SEEN ? 0 : story->shut;
}

static void hear(struct story *story, const struct fact *fact)
{
    bool is_sign = fact->kind == PHONED || fact->kind == REACHED || fact->kind == OPEN ||
                   (fact->kind == DOOR_OPENED && fact->at > story->told_at);
    if (is_sign && (story->sign_at == 0 || fact->at < story->sign_at)) {
        story->sign_at = fact->at;
    }
    switch (fact->kind) {
    case NO_ANSWER:
    case UNANSWERED:
    case UNREACHED:
        if (story->failed_on == 0 && !story->is_in_hospital && fact->day >= story->absent_until) {
            story->failed_on = fact->day;
        }
        if (fact->kind == UNREACHED && story->failed_on != 0 && story->unreached_at == 0) {
            story->unreached_at = fact->at;
        }
        story->has_knocked =
            story->failed_on != 0 && (story->has_knocked || fact->kind == NO_ANSWER);
        break;
    case OPEN:
    case SHUT:
        story->shut += fact->kind == SHUT;
        story->looked_on = fact->day > story->looked_on ? fact->day : story->looked_on;
        break;
    case SAID_HOSPITAL:
    case SAID_HOME:
        if (story->is_in_hospital != (fact->kind == SAID_HOSPITAL)) {
            hear_news(story, fact);
            /* This fact no longer changes whether the elder is in hospital, but it did in one of
             * two care files that have since been merged, so it still ends a failed visit. */
        } else if (fact->is_fixed) {
            story->failed_on = 0;
        }
        break;
    case GOING:
    case LATER:
    case UNSEEN:
    case DOOR_OPENED:
        break;
    default:
        hear_news(story, fact);
    }
}

struct expectation model_expect(const struct elder *elder, instant now)
{
    struct story story = {.looked_on = elder->since, .visited_on = elder->since - WEEK};
    day_number today = day_of_instant(now);
    for (size_t i = 0; i < elder->n; i++) {
        if (!elder->facts[i].is_undone) {
            hear(&story, &elder->facts[i]);
        }
    }
    instant asked_at = instant_of_day(story.told_on + WEEK, 0);
    asked_at = story.sign_at != 0 && story.sign_at < asked_at ? story.sign_at : asked_at;
    instant waits_from = asked_at > elder->opened_at ? asked_at : elder->opened_at;
    bool must_ring = story.unreached_at != 0 && now >= story.unreached_at + 2 * (instant)HOUR_S;
    day_number confirm_on =
        story.told_on + WEEK > elder->since ? story.told_on + WEEK : elder->since + 1;
    bool is_unconfirmed = story.is_in_hospital &&
                          (elder->watch == CURTAIN || elder->watch == DAILY_CALL) &&
                          now >= instant_of_day(confirm_on, 16 * HOUR_S);
    return (struct expectation){
        .is_unconfirmed = is_unconfirmed,
        .failed_on = story.failed_on,
        .away_on = story.away_on,
        .absent_until = story.absent_until,
        .has_failed = story.failed_on != 0,
        .is_failure_late = story.failed_on != 0 && today > story.failed_on + 1,
        .is_failure_open = story.news_at < elder->merged_at,
        .is_visit_due = story.failed_on != 0 && story.has_knocked,
        .is_unreached = story.unreached_at != 0,
        .must_ring = must_ring,
        .is_in_hospital = story.is_in_hospital,
        .has_sign = story.is_in_hospital && story.sign_at != 0,
        .is_asked = story.is_in_hospital && now >= asked_at,
        .is_answer_late = story.is_in_hospital && now >= waits_from + ANSWER_DAYS * (instant)DAY_S,
        .is_curtain_unkept =
            elder->watch == CURTAIN && !story.is_in_hospital && today > story.looked_on + 1,
        .may_be_unkept =
            !story.is_in_hospital && (elder->watch == CURTAIN || today > story.visited_on + WEEK),
        .may_have_alert = elder->watch == DAILY_CALL || elder->watch == LIFE_SENSOR ||
                          story.shut >= 2 || must_ring || is_unconfirmed};
}
