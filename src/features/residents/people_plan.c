/* A listed person is the resident who has that name behind that door. Failing that, it is the
 * resident with that name and the same date of birth or phone number, who has moved. The import
 * never guesses between namesakes. A table only adds: an empty cell keeps what is known, classes
 * are added to the existing ones, and a resident who is missing from the table stays. */
#include "features/residents/people_plan.h"

#include <string.h>

#include <jansson.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/residents/content.h"
#include "features/residents/details.h"

/* Somebody of the file, or of the register. */
struct one {
    const struct estate *estate;
    int32_t building;
    struct person_details details;
    const char *household;       /* NULL: not known yet */
    const struct sheet_row *row; /* of the file: the last that has them */
    int name_column;
    const struct person *person; /* of the register */
    uint64_t name_hash;
    bool is_unsure;    /* several could be meant */
    struct one *match; /* the same in the other */
};
struct ones {
    struct one *all;
    size_t n;
};

/* ---- the file ---- */

static void add_details(struct import *import, struct person_details *to,
                        const struct person_details *more)
{
    const char *classes = to->classes, *born = to->born;
    for (enum detail detail = 0; detail < DETAILS; detail++) {
        if (detail_get(more, detail)[0] != '\0') {
            detail_set(to, detail, detail_get(more, detail));
        }
    }
    for (size_t i = 0; i < catalogue_len(import->catalogue, CONTENT_HARDSHIP); i++) {
        const char *id = catalogue_hardships(import->catalogue)[i].id;
        classes = classes_have(more->classes, id) ? classes_with(classes, id, true, import->arena)
                                                  : classes;
    }
    to->classes = classes;
    to->born = str_starts(born, to->born) ? born : to->born;
    to->unit = more->unit[0] != '\0' ? more->unit : to->unit;
    to->room = more->room[0] != '\0' ? more->room : to->room;
}

static bool shares_building(const struct one *a, const struct one *b)
{
    return a->building == b->building && a->estate == b->estate;
}

static bool is_at_door(const struct one *a, const struct one *b)
{
    return shares_building(a, b) && str_equal(a->details.name, b->details.name) &&
           str_equal(a->details.room, b->details.room) &&
           str_equal(a->details.unit, b->details.unit);
}

static bool agree(const char *a, const char *b)
{
    return a[0] == '\0' || b[0] == '\0' || str_equal(a, b);
}

/* One may lack the day, or all of it. */
static bool births_agree(const struct one *a, const struct one *b)
{
    return str_starts(a->details.born, b->details.born) ||
           str_starts(b->details.born, a->details.born);
}

static bool is_alike_at_door(const struct one *a, const struct one *b)
{
    return is_at_door(a, b) && births_agree(a, b);
}

static bool share(const char *a, const char *b)
{
    return a[0] != '\0' && str_equal(a, b);
}

/* Another date of birth puts the old one right only where more than a building is the same. */
static bool is_corrected(const struct one *a, const struct one *b)
{
    return is_at_door(a, b) &&
           (a->details.room[0] != '\0' || share(a->details.phone, b->details.phone));
}

/* One of the two does not say which door. */
static bool is_in_building(const struct one *a, const struct one *b)
{
    return shares_building(a, b) && str_equal(a->details.name, b->details.name) &&
           agree(a->details.room, b->details.room) && agree(a->details.unit, b->details.unit) &&
           births_agree(a, b);
}

static bool has_moved(const struct one *a, const struct one *b)
{
    const struct person_details *x = &a->details, *y = &b->details;
    return str_equal(x->name, y->name) &&
           ((strlen(x->born) == DATE_TEXT_SIZE - 1 && str_equal(x->born, y->born)) ||
            (share(x->phone, y->phone) && births_agree(a, b)));
}

enum { FOR_LIVING = 1, FOR_PHONE = 2, FOR_BIRTH = 4 };

/* What speaks for `other` among namesakes. */
static int weigh(const struct one *one, const struct one *other)
{
    return FOR_BIRTH *
               (one->details.born[0] && other->details.born[0] && births_agree(one, other)) +
           FOR_PHONE * share(one->details.phone, other->details.phone) +
           FOR_LIVING * (other->person == NULL || !person_has_ended(other->person));
}

/* The surest first. */
static const struct likeness {
    bool (*holds)(const struct one *, const struct one *);
    int least; /* of weigh */
} likenesses[] = {{is_alike_at_door, FOR_PHONE}, {is_alike_at_door, 0},
                  {is_in_building, FOR_PHONE},   {is_corrected, 0},
                  {is_in_building, 0},           {has_moved, 0}};
enum { LIKENESSES = sizeof likenesses / sizeof likenesses[0] };

/* Among those who are not taken, and not of its sheet. NULL: none, or two as likely. */
static struct one *find_like(struct one *one, struct ones among, const struct likeness *likeness)
{
    struct one *best = NULL;
    int most = -1;
    bool is_tied = false;
    for (struct one *other = among.all; other < among.all + among.n; other++) {
        if (other->name_hash == one->name_hash && other->match == NULL &&
            (other->row == NULL || other->row->sheet != one->row->sheet) &&
            likeness->holds(one, other)) {
            int weight = weigh(one, other);
            is_tied = weight == most || (weight < most && is_tied);
            best = weight > most ? other : best;
            most = weight > most ? weight : most;
        }
    }
    is_tied = is_tied && (most & FOR_LIVING) != 0;
    one->is_unsure = one->is_unsure || (is_tied && most >= likeness->least);
    return most >= likeness->least && !is_tied ? best : NULL;
}

static void tell_unsure(const struct one *one)
{
    row_mistake(one->row, one->name_column, IT(one->row->import, MSG_CELL_NAMESAKES));
}

/* Who stands on several sheets is one. */
static void add_to_file(struct import *import, struct ones *file, struct one one)
{
    struct one *same = NULL;
    for (const struct one *first = file->all; first < file->all + file->n; first++) {
        if (first->name_hash == one.name_hash && first->row->sheet == one.row->sheet &&
            is_alike_at_door(first, &one)) {
            row_mistake(one.row, one.name_column,
                        IF(import, MSG_CELL_TWICE,
                           text_number(import->arena, (int64_t)first->row->row + 1)));
            return;
        }
    }
    for (size_t i = 0; same == NULL && i < LIKENESSES && likenesses[i].holds != has_moved; i++) {
        same = find_like(&one, *file, &likenesses[i]);
    }
    if (same != NULL) {
        add_details(import, &same->details, &one.details);
        same->row = one.row;
        same->name_column = one.name_column;
    } else if (one.is_unsure) {
        tell_unsure(&one);
    } else {
        file->all[file->n++] = one;
    }
}

/* Those without a door come last, when all are there who could be meant. */
static struct ones merge_listed(struct import *import, const struct listed_person *listed, size_t n)
{
    struct ones file = {arena_array(import->arena, n, sizeof *file.all), 0};
    struct ones later = {arena_array(import->arena, n, sizeof *later.all), 0};
    size_t i = 0;
    for (; i < n && !import_gives_up(import); i++) {
        struct one one = {listed[i].estate,
                          listed[i].building,
                          listed[i].details,
                          .row = listed[i].row,
                          .name_column = listed[i].name_column,
                          .name_hash = hash_part(HASH_BEGIN, listed[i].details.name)};
        if (one.details.room[0] == '\0') {
            later.all[later.n++] = one;
        } else {
            add_to_file(import, &file, one);
        }
    }
    for (size_t k = 0; i == n && k < later.n && !import_gives_up(import); k++) {
        add_to_file(import, &file, later.all[k]);
    }
    return file;
}

/* ---- the register ---- */

/* Those of the importer's grids, as far as it is still known who they are. */
static struct ones read_register(struct import *import)
{
    const struct import_request *request = import->request;
    struct ledger_call call = {
        .store = request->store, .keys = request->keys, .arena = import->arena};
    struct people people = people_list(
        request->store, &(struct people_filter){.station = request->station, .has_ended = true},
        import->arena);
    struct ones known = {arena_array(import->arena, people.n, sizeof *known.all), 0};
    for (size_t i = 0; i < people.n; i++) {
        const struct person *person = &people.all[i];
        json_t *sealed = import_may(import, person->grid) ? ledger_open(&call, person->op) : NULL;
        if (sealed != NULL) {
            known.all[known.n++] = (struct one){
                catalogue_find_estate(import->catalogue, person->estate), person->building,
                person_details_take(sealed, import->arena), person->household, .person = person};
            known.all[known.n - 1].name_hash = hash_part(HASH_BEGIN, row_text(sealed, "name"));
        }
        json_decref(sealed);
    }
    return known;
}

static void match(struct ones file, struct ones known)
{
    for (size_t i = 0; i < LIKENESSES; i++) {
        for (struct one *one = file.all; one < file.all + file.n; one++) {
            if (one->match == NULL && (one->match = find_like(one, known, &likenesses[i]))) {
                one->match->match = one;
            }
        }
    }
}

/* From now on `one` is all that will be known of them. */
static void complete(struct import *import, struct one *one)
{
    const struct one *was = one->match;
    struct person_details details = was->details;
    if (!shares_building(one, was)) {
        details.unit = details.room = "";
    }
    add_details(import, &details, &one->details);
    one->details = details;
    one->household = is_at_door(one, was) ? was->household : NULL;
}

static const char *find_household(struct import *import, const struct one *one, struct ones file,
                                  struct ones known)
{
    const struct env *env = import->request->store->env;
    for (size_t i = 0; i < file.n + known.n; i++) {
        const struct one *other = i < file.n ? &file.all[i] : &known.all[i - file.n];
        if (shares_building(one, other) && other->household != NULL &&
            details_share_door(&one->details, &other->details) &&
            (i < file.n ? other->match == NULL || !person_has_ended(other->match->person)
                        : other->match == NULL && !person_has_ended(other->person))) {
            return other->household;
        }
    }
    struct op_id id;
    char *household = arena_alloc(import->arena, PERSON_ID_SIZE);
    env->random(env->ctx, id.bytes, sizeof id.bytes);
    hex_encode(id.bytes, sizeof id.bytes, household);
    return household;
}

/* ---- the plan ---- */

static const char *address_words(struct import *import, const struct one *one)
{
    const char *estate = one->estate != NULL ? one->estate->id : one->person->estate;
    const char *door = people_door_words(&one->details, import->lang, import->arena);
    return arena_printf(import->arena, "%s%s%s",
                        people_building_words(import->catalogue, import->lang, estate,
                                              one->building, import->arena),
                        door[0] != '\0' ? " " : "", door);
}

/* Of somebody new, all that is known; "": nothing changes. */
static const char *changes_of(struct import *import, const struct one *one)
{
    const struct one *was = one->match;
    const char *parts[DETAILS + 1];
    size_t n = 0;
    if (was == NULL) {
        parts[n++] = address_words(import, one);
    } else if (!is_at_door(one, was)) {
        parts[n++] = IF(import, MSG_IMPORT_CHANGE, IT(import, MSG_PEOPLE_ADDRESS),
                        address_words(import, was), address_words(import, one));
    }
    for (enum detail detail = DETAIL_PHONE; detail < DETAILS; detail++) {
        const struct person_details *before = was != NULL ? &was->details : &details_none;
        const char *old =
            detail_words(before, detail, import->catalogue, import->lang, import->arena);
        const char *now =
            detail_words(&one->details, detail, import->catalogue, import->lang, import->arena);
        const char *label = detail_label(detail, import->lang);
        if (!str_equal(old, now)) {
            parts[n++] = old[0] != '\0' ? IF(import, MSG_IMPORT_CHANGE, label, old, now)
                                        : arena_printf(import->arena, "%s %s", label, now);
        }
    }
    const char *text = n > 0 ? parts[0] : "";
    for (size_t i = 1; i < n; i++) {
        text = arena_printf(import->arena, "%s · %s", text, parts[i]);
    }
    return text;
}

void people_plan(struct import *import, const struct listed_person *listed, size_t n)
{
    struct ones file = merge_listed(import, listed, n), known = read_register(import);
    match(file, known);
    for (struct one *one = file.all; one < file.all + file.n; one++) {
        if (one->match != NULL) {
            complete(import, one);
        } else if (one->is_unsure) {
            tell_unsure(one);
        }
    }
    for (struct one *one = file.all; one < file.all + file.n; one++) {
        const struct person *was = one->match != NULL ? one->match->person : NULL;
        const char *changes = changes_of(import, one);
        if (was != NULL && person_has_ended(was)) {
            import_tell(import, IMPORT_REMARK, row_place(one->row, one->name_column),
                        IF(import, MSG_IMPORT_ENDED, one->details.name,
                           people_state_words(was->state, import->lang)));
        } else if (changes[0] == '\0') {
            import->plan.same++;
        } else {
            one->household =
                one->household != NULL ? one->household : find_household(import, one, file, known);
            import_tell(import, was != NULL ? IMPORT_CHANGED : IMPORT_NEW, one->details.name,
                        changes);
            import_step(import, OP_RESIDENT,
                        resident_body(one->estate, one->building, one->household, was),
                        person_details_json(&one->details));
        }
    }
}
