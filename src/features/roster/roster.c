/* The ops of features/roster/card.h. */
#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "core/store/internal.h"
#include "features/roster/card.h"
#include "features/roster/content.h"
#include "features/roster/pages.h"

/* ---- bodies ---- */

static bool has(const struct application *a, const char *name)
{
    return json_object_get(a->body.json, name) != NULL;
}

static const char *word(const struct application *a, const char *name)
{
    return row_text(a->body.json, name);
}

static bool is_undo(const struct application *a)
{
    return json_is_true(json_object_get(a->body.json, "undo"));
}

/* 0: it is none. */
static day_number day_of_body(const struct application *a)
{
    struct date date;
    return date_parse(word(a, "day"), &date) ? day_of_date(date) : 0;
}

/* ---- judging ---- */

static bool is_past(const struct application *a)
{
    return day_of_body(a) > 0 && day_of_body(a) <= day_of_instant(a->judged_at);
}

static bool is_term(const struct application *a, const char *name, struct roster_terms terms)
{
    return !has(a, name) || roster_find_term(terms, word(a, name)) != NULL;
}

static bool is_way(const char *way)
{
#define X(name, text) str_equal(way, text) ||
    return ROSTER_WAY_LIST(X) false;
#undef X
}

static bool is_grid(struct application *a, bool is_needed)
{
    return is_needed ? roster_find_grid(store_catalogue_locked(a->store), a->body.station,
                                        a->body.grid) != NULL
                     : !has(a, "grid");
}

static bool is_place(struct application *a, enum post_level level)
{
    if (level < POST_OF_BUILDING) {
        return is_grid(a, level == POST_OF_GRID) && !has(a, "estate") && !has(a, "building") &&
               !has(a, "unit");
    }
    const struct estate *estate =
        catalogue_find_estate(store_catalogue_locked(a->store), word(a, "estate"));
    const struct building_run *run =
        estate != NULL ? building_find_run(estate, row_int(a->body.json, "building")) : NULL;
    int64_t unit = row_int(a->body.json, "unit");
    return run != NULL && is_grid(a, true) && str_equal(estate->grid, a->body.grid) &&
           (level == POST_OF_UNIT
                ? unit >= 1 &&
                      (unit <= run->units || (run->has_typed_doors && unit <= BUILDING_UNITS_MAX))
                : !has(a, "unit"));
}

static enum reason judge_notes(struct application *a, const struct roster *roster)
{
    struct member member;
    const struct roster_term *post = roster_find_term(roster->posts, word(a, "post"));
    if (!is_term(a, "post", roster->posts) || !is_term(a, "background", roster->backgrounds) ||
        !is_term(a, "able", roster->abilities) || !is_term(a, "unable", roster->abilities)) {
        return REASON_UNKNOWN_KIND;
    }
    bool is_good = is_place(a, post != NULL ? post->post_level : POST_OF_COMMUNITY) &&
                   (!has(a, "way") || is_way(word(a, "way"))) &&
                   (a->body.member[0] == '\0' || member_find(a->store, a->body.member, &member));
    return is_good ? REASON_NONE : REASON_BAD_BODY;
}

static enum reason judge_offer(struct application *a)
{
    struct arena arena = {0};
    struct roster_people people = roster_people_read(a->store, a->body.station, &arena);
    bool is_there = roster_people_came_by(people, word(a, "from"));
    roster_people_fini(&people);
    arena_fini(&arena);
    return !ticket_is_known(a->store, word(a, "from")) ? REASON_UNKNOWN_TICKET
           : is_there                                  ? REASON_NOT_ALLOWED_NOW
                                                       : REASON_NONE;
}

static enum reason judge_add(struct application *a, const struct roster *roster)
{
    enum reason reason = judge_notes(a, roster);
    if (reason == REASON_NONE && a->envelope == NULL && a->body.member[0] == '\0') {
        return REASON_BAD_BODY;
    }
    return reason == REASON_NONE && has(a, "from") ? judge_offer(a) : reason;
}

enum standing { NEVER_THERE, HAS_LEFT, IS_THERE };

static enum standing standing_of(struct application *a, const char *id)
{
    struct roster_card card;
    bool is_known = roster_card_read(a->store, id, &card) &&
                    str_equal(card.station, a->body.station) &&
                    json_object_get(card.notes, "since") != NULL;
    json_decref(card.notes);
    return !is_known ? NEVER_THERE : card.ended_at != 0 ? HAS_LEFT : IS_THERE;
}

/* One who has left meanwhile does not cost the others their course. */
static enum reason judge_train(struct application *a, const struct roster *roster)
{
    const json_t *people = json_object_get(a->body.json, "people");
    size_t n = json_array_size(people);
    bool is_anybody = false;
    if (!is_term(a, "course", roster->courses)) {
        return REASON_UNKNOWN_KIND;
    }
    if (n == 0 || n > ROSTER_AT_ONCE || !is_past(a)) {
        return REASON_BAD_BODY;
    }
    for (size_t i = 0; i < n; i++) {
        const char *id = json_string_value(json_array_get(people, i));
        enum standing standing = id != NULL ? standing_of(a, id) : NEVER_THERE;
        if (standing == NEVER_THERE) {
            return REASON_NOT_ON_ROSTER;
        }
        is_anybody = is_anybody || standing == IS_THERE;
    }
    return is_anybody ? REASON_NONE : REASON_NOT_ON_ROSTER;
}

static enum reason judge_done(struct application *a, const struct roster *roster)
{
    const struct roster_term *routine = roster_find_term(roster->routines, word(a, "routine"));
    return routine == NULL                                  ? REASON_UNKNOWN_KIND
           : is_grid(a, routine->is_of_grids) && is_past(a) ? REASON_NONE
                                                            : REASON_BAD_BODY;
}

static bool has_right(struct application *a)
{
    struct member member;
    return a->context->member == NULL ||
           (right_signer(a, &member) &&
            member_may(member.role, RIGHT_EDIT,
                       &(struct right_matter){.is_of_station =
                                                  member.station[0] == '\0' ||
                                                  str_equal(member.station, a->body.station)}));
}

static enum reason find_fault(struct application *a)
{
    const struct roster *roster =
        catalogue_find_roster(store_catalogue_locked(a->store), a->body.station);
    if (!has_right(a)) {
        return REASON_NO_RIGHT;
    }
    if (roster == NULL) {
        return REASON_UNKNOWN_KIND;
    }
    if (has(a, "undo") && !is_undo(a)) {
        return REASON_BAD_BODY;
    }
    switch (a->kind) {
    case OP_ROSTER_ADD:
        return judge_add(a, roster);
    case OP_ROSTER_TRAIN:
        return judge_train(a, roster);
    case OP_ROSTER_DONE:
        return judge_done(a, roster);
    default:
        return standing_of(a, word(a, "person")) != IS_THERE ? REASON_NOT_ON_ROSTER
                                                             : judge_notes(a, roster);
    }
}

static void judge(struct application *a)
{
    enum reason reason = find_fault(a);
    verdict_set_by_hub(a, reason);
}

/* ---- effects. A restored hub may hear of a person before it hears again that they were added. */

static json_t *object_in(json_t *notes, const char *key)
{
    if (json_object_get(notes, key) == NULL) {
        json_object_set_new(notes, key, json_object());
    }
    return json_object_get(notes, key);
}

/* Each as the body has it, or lacks it. */
static void copy_members(struct application *a, json_t *notes, const char *const *names)
{
    for (; *names != NULL; names++) {
        json_object_del(notes, *names);
        if (has(a, *names)) {
            json_object_set(notes, *names, json_object_get(a->body.json, *names));
        }
    }
}

/* Each group goes with its first member. */
static void note(struct application *a, json_t *notes, bool is_newer)
{
    static const char *const groups[][6] = {
        {"post", "grid", "estate", "building", "unit"}, {"background"}, {"way"}, {"member"}};
    for (size_t i = 0; i < sizeof groups / sizeof groups[0]; i++) {
        if (has(a, groups[i][0]) && (is_newer || json_object_get(notes, groups[i][0]) == NULL)) {
            copy_members(a, notes, groups[i]);
        }
    }
    if (has(a, "able")) {
        json_object_set_new(object_in(notes, "abilities"), word(a, "able"), json_true());
    }
    json_object_del(json_object_get(notes, "abilities"), word(a, "unable"));
}

static void erase_in(struct application *a, int64_t op, int64_t days)
{
    if (is_hub(a->store)) {
        db_run(a->store->db,
               "UPDATE envelope SET erase_at = ?2 WHERE op = ?1 AND box IS NOT NULL"
               " AND erase_at IS NULL",
               "ii", op, a->judged_at + days * DAY_S);
    }
}

static void seal(struct application *a, struct roster_card *card)
{
    if (a->envelope != NULL) {
        erase_in(a, card->sealed, 0);
        card->sealed = a->n;
        a->stays_open = card->ended_at == 0;
    }
}

static void add_effect(struct application *a)
{
    char id[2 * OP_ID_SIZE + 1];
    struct roster_card card;
    hex_encode(a->op->id.bytes, sizeof a->op->id.bytes, id);
    roster_card_read(a->store, id, &card);
    note(a, card.notes, false);
    copy_members(a, card.notes, (const char *const[]){"from", NULL});
    json_object_set_new(card.notes, "since", json_integer(day_of_instant(a->judged_at)));
    if (card.sealed == 0) {
        seal(a, &card);
    }
    roster_card_write(a, &card);
}

static void change_effect(struct application *a)
{
    struct roster_card card;
    roster_card_read(a->store, word(a, "person"), &card);
    note(a, card.notes, true);
    seal(a, &card);
    roster_card_write(a, &card);
}

static void end_effect(struct application *a)
{
    struct roster_card card;
    roster_card_read(a->store, word(a, "person"), &card);
    card.ended_at = a->judged_at;
    erase_in(a, card.sealed, ROSTER_ERASE_DAYS);
    roster_card_write(a, &card);
}

static void train_effect(struct application *a)
{
    const json_t *people = json_object_get(a->body.json, "people");
    for (size_t i = 0; i < json_array_size(people); i++) {
        struct roster_card card;
        const char *id = json_string_value(json_array_get(people, i));
        roster_card_read(a->store, id != NULL ? id : "", &card);
        roster_days_set(object_in(card.notes, "courses"), word(a, "course"), day_of_body(a),
                        !is_undo(a));
        roster_card_write(a, &card);
    }
}

static void done_effect(struct application *a)
{
    char id[ROSTER_CARD_ID_SIZE];
    struct roster_card card;
    roster_routine_id(a->body.station, word(a, "routine"), a->body.grid, id);
    roster_card_read(a->store, id, &card);
    roster_days_set(card.notes, "days", day_of_body(a), !is_undo(a));
    roster_card_write(a, &card);
}

/* ---- the mechanism ---- */

static const struct op_row ops[] = {
    {OP_ROSTER_ADD, BY_STAFF | RIGHT_ALWAYS, "station by post background way", judge, add_effect},
    {OP_ROSTER_CHANGE, BY_STAFF | RIGHT_ALWAYS, "station by person", judge, change_effect},
    {OP_ROSTER_END, BY_STAFF | RIGHT_ALWAYS, "station by person", judge, end_effect},
    {OP_ROSTER_TRAIN, BY_STAFF | RIGHT_ALWAYS, "station by course day people", judge, train_effect},
    {OP_ROSTER_DONE, BY_STAFF | RIGHT_ALWAYS, "station by routine day", judge, done_effect},
    {0},
};
static const struct derived_row derived[] = {
    {"roster_card", "id, pending, station, notes, sealed, ended_at"},
    {0},
};
const struct mechanism mechanism_roster = {.schema = &roster_schema,
                                           .catalogue = &roster_catalogue,
                                           .ops = ops,
                                           .rows = roster_card_rows,
                                           .derived = derived,
                                           .ledger = &roster_ledger,
                                           .follow = roster_card_follow};
