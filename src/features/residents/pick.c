/* People on the pages of ledgers, and the pages on which one is picked. */
#include "features/residents/pick.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/listing.h"
#include "features/residents/pages.h"
#include "features/residents/quick_copy.h"

enum { FOUND_MOST = 40, PAGE_ROWS = 100, PAGES_AROUND = 5 };

bool people_may(const struct ledger_call *call, const char *grid)
{
    return ledger_may(call, RIGHT_CARE, grid);
}

static bool is_seen(const struct ledger_call *call, const struct estate *estate)
{
    return str_equal(estate->station, call->station) && people_may(call, estate->grid);
}

bool people_may_any(const struct ledger_call *call)
{
    for (size_t i = 0; i < call->catalogue->estates_len; i++) {
        if (is_seen(call, &call->catalogue->estates[i])) {
            return true;
        }
    }
    return false;
}

bool people_find_for(struct ledger_call *call, const char *id, struct person *out)
{
    return people_find(call->store, id, out) && str_equal(out->station, call->station) &&
           people_may(call, out->grid);
}

const struct person_details *people_open(struct ledger_call *call, const struct person *person)
{
    bool may = str_equal(person->station, call->station) && people_may(call, person->grid);
    json_t *sealed = may ? ledger_open(call, person->op) : NULL;
    if (sealed == NULL) {
        return NULL;
    }
    struct person_details *details = arena_alloc(call->arena, sizeof *details);
    *details = person_details_take(sealed, call->arena);
    json_decref(sealed);
    return details;
}

const char *people_label(struct ledger_call *call, const struct person *person)
{
    const struct person_details *details = people_open(call, person);
    return details != NULL ? details->name : people_number_words(person, call->lang, call->arena);
}

const char *pick_address(struct ledger_call *call, const struct entry *entry)
{
    const char *building = people_building_words(call->catalogue, call->lang, entry->person->estate,
                                                 entry->person->building, call->arena);
    const char *door =
        entry->details != NULL ? people_door_words(entry->details, call->lang, call->arena) : "";
    return door[0] != '\0' ? LP(call, "%s %s", building, door) : building;
}

const char *people_address(struct ledger_call *call, const struct person *person)
{
    return pick_address(call, &(struct entry){person, people_open(call, person)});
}

/* ---- rows ---- */

static int by_door(const void *one, const void *other)
{
    const struct entry *a = one, *b = other;
    int order = (a->details == NULL) - (b->details == NULL);
    if (a->details != NULL && b->details != NULL) {
        order = details_compare_doors(a->details, b->details);
    }
    order = order != 0 ? order : strcmp(a->person->household, b->person->household);
    return order != 0 ? order : a->person->number - b->person->number;
}

struct selection {
    struct ledger_call *call;
    struct buf entries;
};

static void select_entry(void *ctx, const struct person *person,
                         const struct person_details *details)
{
    struct selection *selection = ctx;
    struct arena *arena = selection->call->arena;
    struct entry entry = {person, details};
    if (!people_may(selection->call, person->grid)) {
        return;
    }
    entry.person = memcpy(arena_alloc(arena, sizeof *person), person, sizeof *person);
    if (details != NULL) {
        struct person_details *copy = arena_alloc(arena, sizeof *copy);
        *copy = person_details_copy(details, arena);
        entry.details = copy;
    }
    buf_append(&selection->entries, &entry, sizeof entry);
}

static struct entries end_selection(struct selection *selection)
{
    struct ledger_call *call = selection->call;
    size_t n = selection->entries.len / sizeof(struct entry);
    call->page.has_opened |= call->keys != NULL && n > 0;
    struct entries entries = {arena_array(call->arena, n + 1, sizeof *entries.all), n};
    if (n > 0) {
        memcpy(entries.all, selection->entries.data, selection->entries.len);
    }
    buf_fini(&selection->entries);
    return entries;
}

struct entries pick_entries(struct ledger_call *call, struct people_filter filter)
{
    struct selection selection = {.call = call};
    filter.station = call->station;
    people_each(call->store, call->keys, &filter, select_entry, &selection);
    struct entries entries = end_selection(&selection);
    if (filter.building != 0) {
        qsort(entries.all, entries.n, sizeof *entries.all, by_door);
    }
    return entries;
}

bool pick_by_number(struct ledger_call *call, int32_t number, struct entry *out)
{
    struct person *person = arena_alloc(call->arena, sizeof *person);
    struct person_details *details = arena_alloc(call->arena, sizeof *details);
    if (!people_find_number(call->store, call->station, number, person) ||
        !people_may(call, person->grid)) {
        return false;
    }
    struct quick_reader reader;
    quick_reader_init(&reader, call->store, call->keys);
    bool is_open = quick_reader_open(&reader, person->op, call->arena, details);
    quick_reader_fini(&reader);
    call->page.has_opened |= is_open;
    *out = (struct entry){person, is_open ? details : NULL};
    return true;
}

struct ledger_deed *pick_save(struct ledger_call *call, json_t *body,
                              const struct person_details *details, const char *then,
                              const char *said)
{
    struct ledger_deed *deed =
        ledger_deed(call, OP_RESIDENT, body, person_details_json(details), then, said);
    deed->erase_days = PEOPLE_ERASE_DAYS;
    return deed;
}

void pick_row(struct ledger_call *call, const struct entry *entry, const char *then)
{
    const struct person *person = entry->person;
    if (call->is_browser && str_equal(then, PEOPLE_PERSON)) {
        then = PEOPLE_TO_RESIDENT;
    }
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = person->number != 0 ? LP(call, "person.%d", (int)person->number)
                                                   : LP(call, "person.%s", person->id),
                         .label = entry->details != NULL
                                      ? entry->details->name
                                      : people_number_words(person, call->lang, call->arena),
                         .line = pick_address(call, entry),
                         .tag = person->state != PERSON_HERE
                                    ? people_say_state(call->store, person, call->lang)
                                    : NULL,
                         .tone = OUTLINE_CAUTION,
                         .go = LP(call, "%s/%s", then, person->id),
                         .is_personal = true});
}

struct slice pick_slice(struct ledger_call *call, size_t n, const char *base, const char *step)
{
    int64_t page = 1, pages = ((int64_t)n + PAGE_ROWS - 1) / PAGE_ROWS;
    (void)str_to_int(step, 1, pages, &page);
    for (int64_t i = 1; pages > 1 && i <= pages; i++) {
        /* Of many pages, those nearby and about ten others have a button. */
        if (llabs(i - page) > PAGES_AROUND && i < pages && (i - 1) % (pages / 10 + 1) != 0) {
            continue;
        }
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = LP(call, "rows.%d", (int)i),
                                         .label = LP(call, "%d–%d", (int)(i - 1) * PAGE_ROWS + 1,
                                                     i < pages ? (int)i * PAGE_ROWS : (int)n),
                                         .state = i == page ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .go = LP(call, "%s/%d", base, (int)i)});
    }
    call->page.up = arena_strndup(call->arena, base, (size_t)(strrchr(base, '/') - base));
    return (struct slice){(size_t)(page - 1) * PAGE_ROWS,
                          page < pages ? (size_t)page * PAGE_ROWS : n};
}

struct slice people_slice(struct ledger_call *call, const struct person *const *all, size_t n,
                          const char *base, const char *step)
{
    enum { MOST = LEDGER_PAPER_LINES_MAX }; /* each may live in another building */
    struct slice chosen = {0, n < MOST ? n : MOST};
    int64_t number = 0;
    size_t at = 0;
    (void)str_to_int(step, 1, INT32_MAX, &number);
    for (size_t i = 0; i < n; i++) {
        at = all[i]->number == number ? i : at;
    }
    for (size_t from = 0; n > MOST && from < n; from += MOST) {
        size_t to = from + MOST < n ? from + MOST : n;
        bool is_chosen = from <= at && at < to;
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_TOOL,
                                         .id = LP(call, "part.%zu", from / MOST + 1),
                                         .label = LP(call, "%zu–%zu", from + 1, to),
                                         .state = is_chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                         .go = LP(call, "%s/%d", base, (int)all[from]->number)});
        if (is_chosen) {
            chosen = (struct slice){from, to};
            call->page.paper.remark = LF(call, MSG_PEOPLE_SLICE, LN(call, (int64_t)n),
                                         LN(call, (int64_t)from + 1), LN(call, (int64_t)to));
        }
    }
    return chosen;
}

static const char *count_words(struct ledger_call *call, const char *estate, int32_t building)
{
    int64_t n = people_count(call->store, call->station, estate, building);
    return n > 0 ? LF(call, MSG_PEOPLE_COUNT, LN(call, n)) : NULL;
}

void pick_estates(struct ledger_call *call, const char *base)
{
    for (size_t i = 0, n = 0; i < call->catalogue->estates_len; i++) {
        const struct estate *estate = &call->catalogue->estates[i];
        if (is_seen(call, estate)) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "estate.%zu", ++n),
                                                   .label = text_in(estate->name, call->lang),
                                                   .tag = count_words(call, estate->id, 0),
                                                   .go = LP(call, "%s/%s", base, estate->id)});
        }
    }
}

const struct estate *pick_estate(struct ledger_call *call, const char *id)
{
    const struct estate *estate = catalogue_find_estate(call->catalogue, id);
    return estate != NULL && is_seen(call, estate) ? estate : NULL;
}

int32_t pick_building(struct ledger_call *call, const struct estate *estate, const char *step)
{
    int64_t number = 0;
    struct building building;
    return estate != NULL && str_to_int(step, 1, INT32_MAX, &number) &&
                   people_building(call->store, estate->id, (int32_t)number, &building)
               ? (int32_t)number
               : 0;
}

void pick_buildings(struct ledger_call *call, const struct estate *estate, const char *base)
{
    ledger_title(call, text_in(estate->name, call->lang), LT(call, MSG_PEOPLE_WHICH_BUILDING));
    for (size_t i = 0; i < estate->buildings_len; i++) {
        for (int32_t n = estate->buildings[i].first; n <= estate->buildings[i].last; n++) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_ROW,
                                             .id = LP(call, "building.%d", (int)n),
                                             .label = building_name(estate, n, BUILDING_USUAL,
                                                                    call->lang, call->arena),
                                             .tag = count_words(call, estate->id, n),
                                             .go = LP(call, "%s/%s/%d", base, estate->id, (int)n)});
        }
    }
}

/* ---- options ---- */

const struct ledger_option *pick_estate_options(struct ledger_call *call, size_t *n)
{
    const struct catalogue *catalogue = call->catalogue;
    struct ledger_option *options =
        arena_array(call->arena, catalogue->estates_len, sizeof *options);
    *n = 0;
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (is_seen(call, estate)) {
            options[(*n)++] = (struct ledger_option){.id = estate->id,
                                                     .label = text_in(estate->name, call->lang)};
        }
    }
    return options;
}

const struct ledger_option *pick_building_options(struct ledger_call *call,
                                                  const struct estate *estate, size_t *n)
{
    size_t runs = estate != NULL ? estate->buildings_len : 0, most = 0;
    for (size_t i = 0; i < runs; i++) {
        most += (size_t)(estate->buildings[i].last - estate->buildings[i].first) + 1;
    }
    struct ledger_option *options = arena_array(call->arena, most, sizeof *options);
    *n = 0;
    for (size_t i = 0; i < runs; i++) {
        for (int32_t k = estate->buildings[i].first; k <= estate->buildings[i].last; k++) {
            const char *id = LP(call, "%d", (int)k);
            options[(*n)++] = (struct ledger_option){
                .id = id,
                .label = building_name(estate, k, BUILDING_USUAL, call->lang, call->arena)};
        }
    }
    return options;
}

const struct ledger_option *pick_class_options(struct ledger_call *call, size_t *n)
{
    return pick_class_options_with(call, "", n);
}

const struct ledger_option *pick_class_options_with(struct ledger_call *call, const char *held,
                                                    size_t *n)
{
    size_t most = catalogue_len_ever(call->catalogue, CONTENT_HARDSHIP);
    struct ledger_option *options = arena_array(call->arena, most, sizeof *options);
    *n = 0;
    for (size_t i = 0; i < most; i++) {
        const struct hardship *one = catalogue_hardship_ever(call->catalogue, i);
        bool is_offered = i < catalogue_len(call->catalogue, CONTENT_HARDSHIP) || held == NULL ||
                          classes_have(held, one->id);
        if (is_offered && catalogue_is_for(one->station, call->station)) {
            options[(*n)++] =
                (struct ledger_option){.id = one->id, .label = text_in(one->name, call->lang)};
        }
    }
    return options;
}

/* ---- searching ---- */

void pick_search_tool(struct ledger_call *call, const char *base)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "people.search",
                                           .icon = "search",
                                           .label = LT(call, MSG_PEOPLE_SEARCH),
                                           .go = LP(call, "%s/search", base)});
}

/* Adds the first rows, and returns how many there are. Offline, a kiosk knows only the numbers. */
static size_t add_found(struct ledger_call *call, const char *who, const char *then, bool has_ended)
{
    struct listing_words words = listing_parse_words(who, call->arena);
    struct listing listing = listing_read(call);
    struct entry entry;
    size_t n = 0;
    if (call->keys == NULL && words.number != 0 &&
        pick_by_number(call, (int32_t)words.number, &entry) &&
        (has_ended || !person_has_ended(entry.person))) {
        pick_row(call, &entry, then);
        return 1;
    }
    for (const struct listing_row *row = listing.rows; row < listing.rows + listing.n; row++) {
        if ((has_ended || (row->flags & LISTING_HAS_ENDED) == 0) &&
            listing_has_words(row, &words) && n++ < FOUND_MOST &&
            pick_by_number(call, row->number, &entry)) {
            pick_row(call, &entry, then);
        }
    }
    return n;
}

bool pick_search(struct ledger_call *call, const char *base, const char *step, const char *then,
                 bool has_ended)
{
    ledger_title(call, LT(call, MSG_PEOPLE_SEARCH),
                 LT(call, call->keys != NULL ? MSG_PEOPLE_SEARCH_LINE : MSG_PEOPLE_SEARCH_OFFLINE));
    if (step[0] == '\0') {
        ledger_ask(call, (struct ledger_input){.kind = call->keys ? LEDGER_TEXT : LEDGER_NUMBER,
                                               .name = "who",
                                               .most = 20,
                                               .then = LP(call, "%s/search/found", base)});
        return true;
    }
    const char *who = ledger_typed(call, "who");
    if (who[0] == '\0') {
        return false;
    }
    size_t n = add_found(call, who, then, has_ended);
    ledger_title(call, LT(call, MSG_PEOPLE_SEARCH), NULL);
    if (n == 0 || n > FOUND_MOST) {
        ledger_note(call, OUTLINE_INFO,
                    LT(call, n == 0 ? MSG_PEOPLE_FOUND_NONE : MSG_PEOPLE_FOUND_MANY), NULL);
    }
    return true;
}

/* ---- the pages ---- */

static bool has_estates(const struct ledger_call *call)
{
    for (size_t i = 0; i < call->catalogue->estates_len; i++) {
        if (str_equal(call->catalogue->estates[i].station, call->station)) {
            return true;
        }
    }
    return false;
}

bool people_pick(struct ledger_call *call, const char *base, size_t first, const char *then)
{
    const char *const *args = call->args + first;
    if (!people_may_any(call)) {
        ledger_title(call, LT(call, MSG_PEOPLE_PICK), NULL);
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARE_NO_ESTATE),
                    LT(call, has_estates(call) ? MSG_CARE_NO_ESTATE_TICK : MSG_CARE_NO_ESTATE_DO));
        return args[0][0] == '\0';
    }
    if (args[0][0] == '\0') {
        ledger_title(call, LT(call, MSG_PEOPLE_PICK), LT(call, MSG_PEOPLE_PICK_LINE));
        pick_search_tool(call, base);
        pick_estates(call, base);
        return true;
    }
    if (str_equal(args[0], "search")) {
        return pick_search(call, base, args[1], then, false);
    }
    const struct estate *estate = pick_estate(call, args[0]);
    if (estate != NULL && args[1][0] == '\0') {
        pick_buildings(call, estate, base);
        return true;
    }
    int32_t building = pick_building(call, estate, args[1]);
    if (building == 0) {
        return false;
    }
    struct entries entries =
        pick_entries(call, (struct people_filter){.estate = estate->id, .building = building});
    ledger_title(
        call, people_building_words(call->catalogue, call->lang, estate->id, building, call->arena),
        LT(call, MSG_PEOPLE_PICK));
    struct slice slice =
        pick_slice(call, entries.n, LP(call, "%s/%s/%s", base, args[0], args[1]), args[2]);
    for (size_t i = slice.from; i < slice.to; i++) {
        pick_row(call, &entries.all[i], then);
    }
    if (entries.n == 0) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_PEOPLE_NOBODY),
                    LT(call, MSG_PEOPLE_NOBODY_LINE));
    }
    return true;
}
