#include "hub/web/requests/choice.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/calendar.h"
#include "core/parse/moment.h"
#include "features/record_search/find.h"
#include "hub/web/counter_private.h"
#include "hub/web/forms/typed.h"

constexpr int WEEK_DAYS = 7;
constexpr int QUARTER_DAYS = 92;

const char *const request_choice_dates[] = {"today",   "week", "month", "last_month",
                                            "quarter", "own",  nullptr};

/* Returns an id from the address's query. A valid id needs no escaping, so a value with any other
 * character is rejected. */
static const char *take_word(struct turn *turn, const char *name, struct request_choice *choice)
{
    static const char letters[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    const char *value = turn_query(turn, name);
    if (value == nullptr) {
        return "";
    }
    bool is_word = strlen(value) < CONTENT_ID_SIZE && value[strspn(value, letters)] == '\0';
    choice->is_wrong = choice->is_wrong || !is_word;
    return is_word ? value : "";
}

/* Parses the URL's date parameter `name`, returns the start of that day and sets *text to the date.
 * Without a valid date, it returns 0 and sets "". */
static instant take_day(struct turn *turn, const char *name, day_number today,
                        struct request_choice *choice, const char **text)
{
    const char *typed = turn_query(turn, name);
    day_number day = 0;
    *text = "";
    if (typed == nullptr || typed[0] == '\0') {
        return 0;
    }
    const char *problem =
        moment_read_day(typed, moment_look_back(today), turn->lang, turn->arena, &day);
    if (problem != nullptr) {
        choice->is_wrong = true;
        choice->day_problem = problem;
        return 0;
    }
    *text = moment_write_day(day, turn->arena);
    return instant_of_day(day, 0);
}

static day_number first_of_month(day_number day)
{
    return day - date_of_day(day).day + 1;
}

static void take_dates(struct turn *turn, instant now, struct request_choice *choice)
{
    struct request_filter *filter = &choice->filter;
    day_number today = day_of_instant(now), month = first_of_month(today);
    const char *date = choice->date = take_word(turn, "date", choice);
    if (str_equal(date, "own")) {
        filter->filed_from = take_day(turn, "from", today, choice, &choice->from);
        instant last = take_day(turn, "to", today, choice, &choice->to);
        filter->filed_before = last != 0 ? last + DAY_S : 0;
    } else if (str_equal(date, "last_month")) {
        filter->filed_from = instant_of_day(first_of_month(month - 1), 0);
        filter->filed_before = instant_of_day(month, 0);
    } else if (str_equal(date, "month")) {
        filter->filed_from = instant_of_day(month, 0);
    } else if (str_equal(date, "today")) {
        filter->filed_from = instant_of_day(today, 0);
    } else if (str_equal(date, "week") || str_equal(date, "quarter")) {
        int days = str_equal(date, "week") ? WEEK_DAYS : QUARTER_DAYS;
        filter->filed_from = instant_of_day(today - days + 1, 0);
    } else {
        choice->is_wrong = choice->is_wrong || date[0] != '\0';
        choice->date = "";
    }
}

static void take_search(struct turn *turn, instant now, struct request_choice *choice)
{
    const char *encrypted = turn_query(turn, "q");
    const char *words = encrypted != nullptr ? typed_decrypt(turn, encrypted) : nullptr;
    choice->encrypted = words != nullptr ? encrypted : "";
    choice->words = words != nullptr ? words : "";
    if (words == nullptr) {
        choice->is_wrong = choice->is_wrong || encrypted != nullptr;
        return;
    }
    struct record_search search = {turn->store,   turn->counter->keys,
                                   &turn->member, now,
                                   turn->arena,   {[RECORD_REQUEST] = REQUEST_COUNT_MAX}};
    struct record_results results = record_search_run(&search, words);
    const struct record_hits *hits = &results.of[RECORD_REQUEST];
    const char **tickets = arena_array(turn->arena, hits->n, sizeof *tickets);
    for (size_t i = 0; i < hits->n; i++) {
        tickets[i] = hits->all[i].id;
    }
    choice->filter.tickets = tickets;
    choice->filter.tickets_len = hits->n;
    choice->lacks_older = hits->has_more || !results.is_whole;
}

struct request_choice request_choice_read(struct turn *turn, instant now)
{
    struct request_choice choice = {.from = "", .to = ""};
    struct request_filter *filter = &choice.filter;
    const char *view = take_word(turn, "view", &choice), *page = take_word(turn, "page", &choice);
    int tab = view[0] == '\0' ? REQUEST_TAB_OPEN : request_tab_parse(view);
    int64_t number = 1;
    if (tab < 0 || (page[0] != '\0' && !str_to_int(page, 1, REQUEST_CHOICE_PAGE_MAX, &number))) {
        choice.is_wrong = true;
        number = 1;
    }
    choice.tab = tab >= 0 ? (enum request_tab)tab : REQUEST_TAB_OPEN;
    choice.page = (size_t)number;
    filter->station = turn->member.station[0] == '\0' ? take_word(turn, "station", &choice) : "";
    filter->grid = take_word(turn, "grid", &choice);
    filter->kind = take_word(turn, "kind", &choice);
    filter->handler = take_word(turn, "who", &choice);
    filter->source = take_word(turn, "source", &choice);
    take_dates(turn, now, &choice);
    take_search(turn, now, &choice);
    choice.is_filtered = filter->tickets != nullptr || filter->grid[0] != '\0' ||
                         filter->kind[0] != '\0' || filter->handler[0] != '\0' ||
                         choice.date[0] != '\0' || filter->station[0] != '\0' ||
                         filter->source[0] != '\0';
    return choice;
}

const char *request_choice_query(struct arena *arena, const struct request_choice *choice,
                                 enum request_tab tab, size_t page)
{
    const char *const parts[][2] = {
        {"q", choice->encrypted},
        {"station", choice->filter.station},
        {"grid", choice->filter.grid},
        {"kind", choice->filter.kind},
        {"who", choice->filter.handler},
        {"source", choice->filter.source != nullptr ? choice->filter.source : ""},
        {"date", choice->date},
        {"from", choice->from},
        {"to", choice->to},
        {"page", page > 1 ? arena_printf(arena, "%zu", page) : ""}};
    const char *query = arena_printf(arena, "?view=%s", request_tab_word(tab));
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i][1][0] != '\0') {
            query = arena_printf(arena, "%s&%s=%s", query, parts[i][0], parts[i][1]);
        }
    }
    return query;
}
