#include "features/register/selection.h"

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/pages/table.h"
#include "features/care/content.h"
#include "features/register/pages.h"
#include "features/residents/alike.h"
#include "features/residents/details.h"
#include "features/residents/pick.h"

constexpr int AGE_MOST = 150;
constexpr int ADULT_AGE = 18;

enum tab { HERE, NEEDS, FILED, UNFILED, PARTIAL, ALIKE, HOSPITAL, ENDED, TABS };
static const struct {
    const char *word;
    enum msg label;
} tabs[TABS] = {
    [HERE] = {"here", MSG_PEOPLE_HERE},
    [NEEDS] = {"needs", MSG_REGISTER_TAB_NEEDS},
    [FILED] = {"filed", MSG_RESIDENT_HAS_FILE},
    [UNFILED] = {"unfiled", MSG_REGISTER_NO_FILE},
    [PARTIAL] = {"partial", MSG_REGISTER_TAB_PARTIAL},
    [ALIKE] = {"alike", MSG_REGISTER_TAB_ALIKE},
    [HOSPITAL] = {"hospital", MSG_PEOPLE_IN_HOSPITAL},
    [ENDED] = {"ended", MSG_PEOPLE_END},
};

/* Returns a bit set of the page's tabs that list this resident. */
static unsigned find_tabs(const struct listing_row *row, bool is_alike)
{
    if ((row->flags & LISTING_HAS_ENDED) != 0) {
        return 1U << ENDED;
    }
    return 1U << HERE | (row->classes[0] != '\0' ? 1U << NEEDS : 0) |
           1U << ((row->flags & LISTING_HAS_FILE) != 0 ? FILED : UNFILED) |
           ((row->flags & LISTING_IS_PARTIAL) != 0 ? 1U << PARTIAL : 0) |
           (is_alike ? 1U << ALIKE : 0) |
           ((row->flags & LISTING_IS_IN_HOSPITAL) != 0 ? 1U << HOSPITAL : 0);
}

/* ---- filters ---- */

struct filters {
    struct listing_words words;
    const char *grid, *class; /* "": any */
    const struct estate *estate;
    int32_t building;
    int youngest, oldest; /* -1 and AGE_MOST mean any age, including an unknown one */
    struct date today;
};

static const char *ask_grid(struct ledger_call *call)
{
    const struct catalogue *catalogue = call->catalogue;
    struct ledger_option *options = arena_array(call->arena, catalogue->grids_len, sizeof *options);
    size_t n = 0;
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        if (str_equal(grid->station, call->station) && people_may(call, grid->id)) {
            options[n++] =
                (struct ledger_option){.id = grid->id, .label = text_in(grid->name, call->lang)};
        }
    }
    return n > 1 ? ledger_filter(call, "grid", say(call, MSG_COUNTER_GRID),
                                 say(call, MSG_REGISTER_ALL_GRIDS), options, n)
                 : "";
}

static void ask_age(struct ledger_call *call, struct filters *filters)
{
    static const int ages[] = {60, 65, 70, 75, 80, 85, 90, 100};
    struct ledger_option options[1 + sizeof ages / sizeof ages[0]] = {
        {.id = "child", .label = say(call, MSG_REGISTER_AGE_UNDER, ADULT_AGE)}};
    for (size_t i = 0; i < sizeof ages / sizeof ages[0]; i++) {
        options[1 + i].id = LN(call, ages[i]);
        options[1 + i].label = say(call, MSG_FILES_AGE_FROM, options[1 + i].id);
    }
    const char *chosen =
        ledger_filter(call, "age", say(call, MSG_FILES_AGE), say(call, MSG_REGISTER_ALL_AGES),
                      options, sizeof options / sizeof options[0]);
    int64_t youngest = chosen[0] != '\0' ? 0 : -1;
    (void)str_to_int(chosen, 0, AGE_MOST, &youngest);
    filters->youngest = (int)youngest;
    filters->oldest = youngest == 0 ? ADULT_AGE - 1 : AGE_MOST;
}

static struct filters ask_filters(struct ledger_call *call)
{
    struct filters filters = {.class = "", .today = date_of_day(day_of_instant(call->now))};
    size_t n = 0;
    filters.words =
        listing_parse_words(ledger_search(call, say(call, MSG_REGISTER_FIND)), call->arena);
    filters.grid = ask_grid(call);
    const struct ledger_option *options = pick_estate_options(call, &n);
    filters.estate =
        pick_estate(call, ledger_filter(call, "estate", say(call, MSG_FILES_ESTATE),
                                        say(call, MSG_REGISTER_ALL_ESTATES), options, n));
    if (filters.estate != nullptr) {
        options = pick_building_options(call, filters.estate, &n);
        filters.building =
            pick_building(call, filters.estate,
                          ledger_filter(call, "building", say(call, MSG_REGISTER_BUILDING),
                                        say(call, MSG_REGISTER_ALL_BUILDINGS), options, n));
    }
    ask_age(call, &filters);
    options = pick_class_options_with(call, nullptr, &n);
    if (n > 0) {
        filters.class = ledger_filter(call, "class", say(call, MSG_PEOPLE_CLASSES),
                                      say(call, MSG_REGISTER_ALL_CLASSES), options, n);
    }
    return filters;
}

static bool fits_building(const struct filters *filters, const struct listing_building *building)
{
    return (filters->grid[0] == '\0' || str_equal(filters->grid, building->grid)) &&
           (filters->estate == nullptr || str_equal(filters->estate->id, building->estate)) &&
           (filters->building == 0 || filters->building == building->number);
}

static int find_age(const struct filters *filters, const struct listing_row *row)
{
    int age = details_find_age(row->born, filters->today);
    return age < AGE_MOST ? age : AGE_MOST;
}

static bool fits_person(const struct filters *filters, const struct listing_row *row)
{
    int age = filters->youngest >= 0 ? find_age(filters, row) : -1;
    return age >= filters->youngest && age <= filters->oldest &&
           (filters->class[0] == '\0' || classes_have(row->classes, filters->class)) &&
           (filters->words.name[0] == '\0' || listing_has_words(row, &filters->words));
}

/* ---- the rows ---- */

static void find_rows(struct register_selection *selection, const struct filters *filters,
                      enum tab tab, size_t counts[TABS], struct arena *arena)
{
    const struct listing_building *building = nullptr;
    uint32_t *found = arena_array(arena, selection->listing.n, sizeof *found);
    size_t by_tabs[1U << TABS] = {};
    bool fits = false;
    for (uint32_t i = 0; i < selection->listing.n; i++) {
        const struct listing_row *row = &selection->listing.rows[i];
        selection->residents += (row->flags & LISTING_HAS_ENDED) == 0;
        selection->households += (row->flags & LISTING_BEGINS_HOME) != 0;
        if (row->building != building) {
            building = row->building;
            fits = fits_building(filters, building);
        }
        unsigned bits =
            fits && fits_person(filters, row) ? find_tabs(row, selection->older[i] != 0) : 0;
        by_tabs[bits]++;
        if ((bits & 1U << tab) != 0) {
            found[selection->n++] = i;
        }
    }
    for (unsigned bits = 0; bits < 1U << TABS; bits++) {
        for (unsigned k = 0; k < TABS; k++) {
            counts[k] += (bits & 1U << k) != 0 ? by_tabs[bits] : 0;
        }
    }
    selection->found = found;
}

/* Sorts the selected residents by age, the oldest first. It is a counting sort, so those of one age
 * stay in the order of their addresses. */
static void sort_by_age(struct register_selection *selection, const struct filters *filters,
                        struct arena *arena)
{
    size_t starts[AGE_MOST + 3] = {};
    uint32_t *sorted = arena_array(arena, selection->n, sizeof *sorted);
    const struct listing_row *rows = selection->listing.rows;
    for (size_t i = 0; i < selection->n; i++) {
        starts[1 + AGE_MOST - find_age(filters, &rows[selection->found[i]])]++;
    }
    for (size_t i = 1; i < sizeof starts / sizeof starts[0]; i++) {
        starts[i] += starts[i - 1];
    }
    for (size_t i = 0; i < selection->n; i++) {
        uint32_t row = selection->found[i];
        sorted[starts[AGE_MOST - find_age(filters, &rows[row])]++] = row;
    }
    selection->found = sorted;
}

static void add_tabs(struct ledger_call *call, const struct register_selection *selection,
                     const size_t counts[TABS])
{
    bool has_care = catalogue_find_care(call->catalogue, call->station) != nullptr;
    for (enum tab tab = 0; tab < TABS; tab++) {
        if (has_care || (tab != FILED && tab != UNFILED)) {
            ledger_add(
                call,
                (struct outline_part){
                    .kind = OUTLINE_TAB,
                    .id = LP(call, "list.%s", tabs[tab].word),
                    .label = say(call, tabs[tab].label),
                    .tag = LN(call, (int64_t)counts[tab]),
                    .tone = tab == ALIKE && counts[tab] > 0 ? OUTLINE_CAUTION : OUTLINE_INFO,
                    .state = tabs[tab].word == selection->tab ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                    .go = LP(call, REGISTER_LIST "/%s%s", tabs[tab].word,
                             selection->is_by_age ? "/age" : "")});
        }
    }
}

bool register_select(struct ledger_call *call, struct register_selection *out)
{
    enum tab tab = HERE;
    size_t counts[TABS] = {};
    while (call->args[0][0] != '\0' && tab < TABS && !str_equal(call->args[1], tabs[tab].word)) {
        tab++;
    }
    *out = (struct register_selection){.is_by_age = str_equal(call->args[2], "age")};
    if (tab == TABS || call->args[out->is_by_age ? 3 : 2][0] != '\0') {
        return false;
    }
    struct filters filters = ask_filters(call);
    out->tab = tabs[tab].word;
    out->estate = filters.estate;
    out->building = filters.building;
    out->listing = listing_read(call);
    out->older = alike_find_all(call, out->listing);
    find_rows(out, &filters, tab, counts, call->arena);
    if (out->is_by_age) {
        sort_by_age(out, &filters, call->arena);
    }
    /* Rebuilds the page: the tabs go above the filters, but their counts needed the filters' values
     * first. */
    ledger_clear(call);
    add_tabs(call, out, counts);
    (void)ask_filters(call);
    return true;
}

/* Selects the ticked residents, at most LEDGER_WINDOW_ROWS. One page has no more rows to tick, and
 * the access log's entry for an export can name that many. */
void register_select_ticked(struct ledger_call *call, struct register_selection *out)
{
    struct ledger_ticks ticks = ledger_ticks(call);
    int32_t numbers[LEDGER_WINDOW_ROWS];
    size_t n = 0;
    for (size_t i = 0; i < ticks.n && n < LEDGER_WINDOW_ROWS; i++) {
        struct person person;
        if (people_find_for(call, ticks.ids[i], &person)) {
            numbers[n++] = person.number;
        }
    }
    uint32_t *found = arena_array(call->arena, n, sizeof *found);
    *out = (struct register_selection){.listing = listing_read(call), .found = found};
    for (uint32_t row = 0; row < out->listing.n && out->n < n; row++) {
        bool is_ticked = false;
        for (size_t i = 0; i < n; i++) {
            is_ticked = is_ticked || numbers[i] == out->listing.rows[row].number;
        }
        if (is_ticked) {
            found[out->n++] = row;
        }
    }
}
