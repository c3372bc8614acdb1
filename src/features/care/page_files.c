/* The page care/files/WHICH/GRID, which lists all care files. */
#include "features/care/page.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/say.h"
#include "core/pages/row.h"
#include "features/residents/pages.h"

static void put_columns(struct ledger_call *call, const struct care_case *one,
                        struct outline_part row)
{
    const char *names[CARE_KINDS_MAX];
    for (size_t i = 0; i < one->standing.dues_len; i++) {
        names[i] = text_in(one->standing.dues[i].kind->name, call->lang);
    }
    const char *steward = "";
    if (!one->file.is_over) {
        steward = one->file.steward[0] != '\0' ? ledger_member_name(call, one->file.steward)
                                               : say(call, MSG_CARE_NO_STEWARD);
    }
    care_table_add(call, one, row, (struct outline_part){.label = steward},
                   text_join(call->arena, call->lang, names, one->standing.dues_len));
    if (!one->file.is_over) {
        row_add_opener(call, &row, "steward", say(call, MSG_CARE_CHANGE_STEWARD),
                       care_path(call, "steward", one));
        care_table_add_actions(call, one, row.id, CARE_BY_VISIT, false);
    }
}

static void put_file(struct ledger_call *call, const struct care_case *one, const char **building)
{
    const struct person *person = &one->file.person;
    struct outline_part row = {
        .kind = OUTLINE_ROW,
        .id = LP(call, "file.%d", person->number),
        .label = one->label,
        .line = care_join(call, one->door,
                          one->file.is_over ? "" : care_steward_words(call, &one->file)),
        .tag = person->state != PERSON_HERE ? people_say_state(call->store, person, call->lang)
                                            : nullptr,
        .is_personal = true};
    care_lead_to_file(call, one, &row);
    if (call->is_browser) {
        put_columns(call, one, row);
    } else {
        care_head_building(call, one, building);
        ledger_add(call, row);
    }
}

static void put_tabs(struct ledger_call *call, const char *which, bool has_grids)
{
    static const char *const tabs[] = {"all", "mine", "without", "over"};
    for (size_t i = 0; i < sizeof tabs / sizeof tabs[0]; i++) {
        care_tab(call, LP(call, "files.%s", tabs[i]), text_word(call->lang, "care_files", tabs[i]),
                 str_equal(which, tabs[i]), LP(call, "care/files/%s", tabs[i]));
    }
    if (str_equal(which, "lost")) {
        care_tab(call, "files.lost", say(call, MSG_CARE_FILES_LOST), true, "care/files/lost");
    }
    for (size_t i = 0; has_grids && i < call->catalogue->grids_len; i++) {
        const struct grid *one = &call->catalogue->grids[i];
        if (str_equal(one->station, call->station)) {
            care_tab(call, LP(call, "grid.%zu", i + 1), text_in(one->name, call->lang),
                     str_equal(call->args[2], one->id),
                     LP(call, "care/files/%s/%s", which, one->id));
        }
    }
}

static bool is_of_tab(const struct ledger_call *call, const struct care_case *one,
                      const char *which)
{
    const char *grid = call->args[2];
    bool is_kept = true;
    if (str_equal(which, "mine")) {
        is_kept = care_is_mine(call, one);
    } else if (str_equal(which, "without")) {
        is_kept = one->file.steward[0] == '\0';
    } else if (str_equal(which, "lost")) {
        is_kept = one->standing.lost[0] != '\0';
    }
    return one->may && is_kept && (grid[0] == '\0' || str_equal(grid, one->file.person.grid));
}

bool care_page_files(struct ledger_call *call)
{
    const char *which = call->args[1][0] != '\0' ? call->args[1] : "all", *building = "";
    struct care_cases cases = care_cases_of(call, str_equal(which, "over"));
    ledger_title(call, say(call, MSG_CARE_FILES), nullptr);
    call->page.up = "care";
    put_tabs(call, which,
             call->is_browser ? call->args[2][0] != '\0' : cases.n > LEDGER_PARTS_MAX / 4);
    const char *words = call->is_browser ? ledger_search(call, say(call, MSG_VOLUNTEER_FIND)) : "";
    const char *estate = call->is_browser ? care_table_filter_estate(call) : "";
    size_t n = 0;
    for (struct care_case *one = cases.all; one < cases.all + cases.n; one++) {
        if (!is_of_tab(call, one, which) ||
            (estate[0] != '\0' && !str_equal(estate, one->file.person.estate))) {
            continue;
        }
        care_case_open(call, one);
        if (strstr(one->label, words) != nullptr) {
            if (n++ == 0) {
                care_table_begin(call, MSG_CARE_STEWARD, MSG_CARE_KINDS);
            }
            put_file(call, one, &building);
        }
    }
    if (n == 0) {
        bool is_filtered = words[0] != '\0' || estate[0] != '\0';
        ledger_note(call, OUTLINE_INFO,
                    say(call, is_filtered ? MSG_TABLE_NO_MATCH : MSG_CARE_NO_FILES), nullptr);
    }
    if (call->is_browser && people_may_any(call)) {
        care_tool(call, "care.many", "users", say(call, MSG_FILES_TITLE),
                  LP(call, PEOPLE_TO_NEW_FILES "%s", call->station));
    }
    care_put_new(call);
    return true;
}
