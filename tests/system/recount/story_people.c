/* The register, care files and the roster. */
#include <assert.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "features/care/standing.h"
#include "features/residents/content.h"
#include "features/roster/content.h"
#include "system/recount/story.h"

/* ---- the register ---- */

/* Many come of age, or turn 60 or 80, on a month's last or first day within the coming year. */
static void put_born(struct life *life, struct buf *out)
{
    static const int ages[] = {18, 60, 80};
    char text[DATE_TEXT_SIZE] = "";
    day_number today = day_of_instant(life->clock.wall);
    int how = story_roll(life, 20);
    if (how < 6) {
        struct date date = date_of_day(today + story_roll(life, 400));
        date = (struct date){date.year - ages[story_roll(life, 3)], date.month, 1};
        date_write(day_of_date(date) - story_roll(life, 2), text);
    } else if (how < 19) {
        date_write(today - story_roll(life, 95 * 365), text);
    }
    buf_printf(out, ",\"born\":\"%.*s\"", story_chance(life, 15) ? 7 : 10, text);
}

static void put_details(struct life *life, const struct story *story, struct buf *out)
{
    static const char *const sexes[] = {"f", "m", "f", "m", ""};
    const char *space = "";
    buf_printf(out, "{\"name\":\"王秀英\",\"phone\":\"138%08d\",\"sex\":\"%s\"",
               story_roll(life, 100000000), sexes[story_roll(life, 5)]);
    put_born(life, out);
    buf_puts(out, ",\"classes\":\"");
    bool is_in_need = story_chance(life, 30);
    for (size_t i = 0; is_in_need && i < catalogue_len(life->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *hardship = &catalogue_hardships(life->catalogue)[i];
        if (catalogue_is_for(hardship->station, story->scene->station) && story_chance(life, 25)) {
            buf_printf(out, "%s%s", space, hardship->id);
            space = " ";
        }
    }
    buf_puts(out, "\"}");
}

/* Enters them as they stand, or corrects their entry; all that is sealed is said anew. */
static void enter(struct life *life, struct story *story, struct inhabitant *one)
{
    struct buf sealed = {0}, more = {0};
    put_details(life, story, &sealed);
    buf_printf(&more, "'building':%d", one->building);
    if (one->household[0] != '\0') {
        buf_printf(&more, ",'household':'%s'", one->household);
    }
    if (one->version > 0) {
        buf_printf(&more, ",'person':'%s','version':%d", one->id, one->version);
    }
    struct outcome outcome =
        story_act(life, story, (struct act){.kind = OP_RESIDENT, .sealed = sealed.data},
                  "'station':'%s','estate':'%s',%s", story->scene->station, one->estate, more.data);
    assert(outcome.is_done);
    if (one->version++ == 0) {
        str_copy(one->id, sizeof one->id, outcome.id);
    }
    if (one->household[0] == '\0') {
        str_copy(one->household, sizeof one->household, outcome.id);
    }
    buf_fini(&more);
    buf_fini(&sealed);
}

instant story_household(struct life *life, struct story *story)
{
    struct scene *scene = story->scene;
    struct inhabitant one = {0};
    one.estate = story_building(life, story, &one.building)->id;
    for (int n = 1 + story_roll(life, 4); n > 0; n--) {
        if (scene->people_n == scene->people_room) {
            scene->people_room = 2 * scene->people_room + 64;
            scene->people = realloc(scene->people, scene->people_room * sizeof *scene->people);
            assert(scene->people != NULL);
        }
        one.version = 0;
        enter(life, story, &one);
        scene->people[scene->people_n++] = one;
    }
    return 0;
}

/* Somebody who is there and in no other story becomes this one's, as story->n. */
static struct inhabitant *engage(struct life *life, struct story *story)
{
    story->n = story_roll(life, story->scene->people_n);
    struct inhabitant *one = &story->scene->people[story->n];
    if (one->is_gone || one->is_in_story) {
        return NULL;
    }
    one->is_in_story = true;
    return one;
}

static struct inhabitant *engaged(const struct story *story)
{
    return &story->scene->people[story->n];
}

static instant release(const struct story *story)
{
    engaged(story)->is_in_story = false;
    return 0;
}

static void set_state(struct life *life, struct story *story, enum person_state state)
{
    STORY_DO(life, story, OP_RESIDENT_STATE, "'person':'%s','state':'%s'", engaged(story)->id,
             person_state_word(state));
    engaged(story)->is_gone = state == PERSON_MOVED || state == PERSON_DIED;
}

static instant come_back(struct life *life, struct story *story)
{
    set_state(life, story, PERSON_HERE);
    return release(story);
}

instant story_resident(struct life *life, struct story *story)
{
    struct inhabitant *one = engage(life, story);
    int what = story_roll(life, 10);
    if (one == NULL) {
        return 0;
    }
    if (what < 2) { /* into a flat of their own */
        one->estate = story_building(life, story, &one->building)->id;
        one->household[0] = '\0';
    }
    if (what < 4) {
        enter(life, story, one);
    } else if (what < 7) {
        set_state(life, story, what < 6 ? PERSON_MOVED : PERSON_DIED);
    } else {
        set_state(life, story, what < 9 ? PERSON_IN_HOSPITAL : PERSON_MOVED);
        story->step = come_back;
        return story_within(life, 25 * 24);
    }
    return release(story);
}

instant story_lift(struct life *life, struct story *story)
{
    int building;
    const struct estate *estate = story_building(life, story, &building);
    STORY_DO(life, story, OP_BUILDING,
             "'station':'%s','estate':'%s','building':%d,'lift':%d,'floors':6,'households':36",
             story->scene->station, estate->id, building,
             story_chance(life, 50) ? LIFT_NONE : story_roll(life, LIFT_THERE + 1));
    return 0;
}

/* ---- care ---- */

static void enter_care(struct life *life, struct story *story, const struct care_kind *kind)
{
    static const enum care_result results[] = {
        CARE_SEEN,      CARE_SEEN,       CARE_SEEN,  CARE_SEEN, CARE_PHONED, CARE_PHONED,
        CARE_NO_ANSWER, CARE_UNANSWERED, CARE_LATER, CARE_OPEN, CARE_SHUT};
    enum care_way way = story_chance(life, 15) ? CARE_BY_CALL : kind->way;
    enum care_result result;
    do {
        result = results[story_roll(life, sizeof results / sizeof results[0])];
    } while (!care_result_fits(result, way));
    int late = story_chance(life, 25) ? story_roll(life, 20) : 0;
    struct outcome outcome =
        STORY_DO(life, story, OP_CARE_ENTER, "'person':'%s','way':'%s','result':'%s','day':%d",
                 engaged(story)->id, care_way_word(way), care_result_word(result),
                 day_of_instant(life->clock.wall) - late);
    str_copy(story->id, sizeof story->id, outcome.is_done ? outcome.id : "");
}

static void note_wish(struct life *life, struct story *story)
{
    const struct request_kind *jot = catalogue_find_jot(life->catalogue, story->scene->station);
    bool is_next_visit = day_of_instant(life->clock.wall) % 2 == 0;
    char more[40] = "";
    if (is_next_visit) {
        snprintf(more, sizeof more, ",'found':%lld", (long long)life->clock.wall + 3 * DAY_S);
    }
    /* The hub gives it a number that nobody here learns, so it stays open. */
    struct act act = {.kind = OP_CARE_WISH, .has_contact = true, .is_at_counter = is_next_visit};
    story_act(life, story, act, "'person':'%s','request':'%s','urgency':'%s','kiosk':'%s'%s",
              engaged(story)->id, jot->id, jot->urgencies[0].id, story->scene->kiosks[0].id, more);
}

static instant go_on_caring(struct life *life, struct story *story)
{
    const char *person = engaged(story)->id;
    int what = story_roll(life, 200);
    if (what < 7) {
        STORY_DO(life, story, OP_CARE_CLOSE, "'person':'%s'", person);
        return release(story);
    }
    if (what < 10) {
        set_state(life, story, what < 9 ? PERSON_DIED : PERSON_MOVED);
        return release(story);
    }
    if (what < 11) {
        note_wish(life, story);
    } else if (what < 26 && story->id[0] != '\0') {
        STORY_DO(life, story, OP_CARE_UNDO, "'person':'%s','op':'%s'", person, story->id);
    } else {
        enter_care(life, story, story->subject);
    }
    return story_within(life, 11 * 24);
}

instant story_care(struct life *life, struct story *story)
{
    const struct care_plan *plan = catalogue_find_care(life->catalogue, story->scene->station);
    const struct inhabitant *one = engage(life, story);
    if (one == NULL) {
        return 0;
    }
    STORY_DO(life, story, OP_CARE_OPEN, "'person':'%s'", one->id);
    for (int n = 1 + story_roll(life, 2); n > 0; n--) {
        const struct care_kind *kind = STORY_ANY(life, plan->kinds);
        STORY_DO(life, story, OP_CARE_BEGIN, "'person':'%s','care':'%s','consent':'self'", one->id,
                 kind->id);
        story->subject = kind;
    }
    story->step = go_on_caring;
    return story_within(life, 72);
}

/* ---- the roster ---- */

/* A post with what its level needs, as members of a body. */
static void put_post(struct life *life, const struct story *story, struct buf *out)
{
    const struct roster *roster = catalogue_find_roster(life->catalogue, story->scene->station);
    const struct roster_term *post = &roster->posts.at[story_roll(life, roster->posts.n)];
    int building;
    const struct estate *estate = story_building(life, story, &building);
    buf_printf(out, "'station':'%s','post':'%s','background':'%s'", story->scene->station, post->id,
               roster->backgrounds.at[0].id);
    if (post->post_level >= POST_OF_GRID) {
        buf_printf(out, ",'grid':'%s'", estate->grid);
    }
    if (post->post_level >= POST_OF_BUILDING) {
        buf_printf(out, ",'estate':'%s','building':%d", estate->id, building);
    }
    if (post->post_level == POST_OF_UNIT && building_find_run(estate, building)->units > 0) {
        buf_puts(out, ",'unit':1");
    }
}

static instant change_post(struct life *life, struct story *story)
{
    struct buf post = {0};
    if (story_chance(life, 60)) {
        STORY_DO(life, story, OP_ROSTER_END, "'station':'%s','person':'%s'", story->scene->station,
                 story->id);
        return 0;
    }
    put_post(life, story, &post);
    STORY_DO(life, story, OP_ROSTER_CHANGE, "%s,'person':'%s'", post.data, story->id);
    buf_fini(&post);
    return story_within(life, 200 * 24);
}

instant story_post(struct life *life, struct story *story)
{
    struct buf post = {0};
    put_post(life, story, &post);
    struct outcome outcome =
        story_act(life, story, (struct act){.kind = OP_ROSTER_ADD, .has_contact = true},
                  "%s,'way':'self'", post.data);
    buf_fini(&post);
    str_copy(story->id, sizeof story->id, outcome.id);
    story->step = change_post;
    return story_within(life, 200 * 24);
}

instant story_look_in(struct life *life, struct story *story)
{
    struct store *store = life->hub.store;
    struct care_files files = care_files_of(store, story->scene->station, false, &life->arena);
    for (size_t i = 0; i < files.n; i++) {
        struct care_standing standing;
        care_stand(store, &files.all[i], life->clock.wall, &standing);
        if (standing.alert != CARE_CALM) {
            STORY_DO(life, story, OP_CARE_ENTER,
                     "'person':'%s','way':'visit','result':'seen','day':%d", files.all[i].person.id,
                     day_of_instant(life->clock.wall));
        }
    }
    return 0;
}
