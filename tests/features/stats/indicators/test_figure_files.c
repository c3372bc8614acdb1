/* Figures, overviews, reports and maps that would count nothing, or tell too much: each is refused
 * at its line. */
#include "support/check.h"

#include "core/content/load/content.h"
#include "service/registry/features.h"

static const char top[] =
    "calendar: {id: 2026, announced: true, holidays: {name: N, from: 2026-10-01, until: 2026-10-01}}\n";
static const char base[] =
    "station: {id: s, name: S, area: A, address: B, hours: H, phone: 000-1, desk: {opens: 08:30, closes: 17:30}}\n"
    "grids: [{id: g, name: G, portrait: P, plan: P, steward: S, steward_hours: H}]\n"
    "menus: [{id: m, audience: resident, items: [{id: t, icon: ticket, name: T, target: tickets}]}]\n"
    "estates: [{id: e, grid: g, name: E, buildings: [{first: 1, last: 2, units: 1, floors: 2, rooms: 2}]}]\n"
    "hardships: [{id: old, name: O, in_public: true}, {id: kept, name: K}]\n"
    "figures: [{id: all, name: A, counts: residents}, {id: done, name: D, counts: settled},\n"
    "  {id: part, name: P, counts: rated, share_of: done}, {id: any, name: N, counts: in-need},\n"
    "  {id: old, name: O, counts: in-need, of: [old]}, {id: kept, name: K, counts: households, of: [old, kept]},\n"
    "  {id: seen, name: S, counts: visits}]\n";

#define FIGURE(rest) "figures:\n- {id: x, name: X, " rest "}\n"
#define OVERVIEW(rest, figures)                                                                    \
    "overviews:\n- {id: o, name: O, icon: chart, " rest                                            \
    "tables: [{id: t, name: T, figures: [" figures "]}]}\n"
#define REPORT(column, row)                                                                        \
    "reports:\n- {id: r, name: R, columns: [{" column "}], rows: [{" row "}]}\n"

static const struct {
    const char *snippet, *says; /* of the one error; "": there is none */
} cases[] = {
    {FIGURE("counts: residents, age_from: 60, sex: f, of: [old], red: {from: 3}"), ""},
    {FIGURE("counts: resident"), "\"resident\""},
    {FIGURE("counts: filed, age_from: 60"), "age_from has no effect when counting filed"},
    {FIGURE("counts: visits, of: [old]"), "of has no effect when counting visits"},
    {FIGURE("counts: filed, of: [old]"), "\"old\""},
    {FIGURE("counts: residents, age_from: 60, age_to: 59"), "age_to is less"},
    {FIGURE("counts: open, red: {from: 1, below: 2}"), "the rule needs exactly one limit"},
    {FIGURE("counts: filed, share_of: all"), "cannot divide by all"},
    {FIGURE("counts: filed, share_of: part"), "cannot divide by part"},
    {FIGURE("counts: filed, share_of: x"), "cannot divide by x"},
    {FIGURE("counts: volunteer-hours, share_of: done"), "cannot divide by done"},
    {OVERVIEW("in_public: true, ", "all, old"), ""},
    {OVERVIEW("in_public: true, ", "any"), "any cannot be public"},
    {OVERVIEW("in_public: true, ", "kept"), "kept cannot be public"},
    {OVERVIEW("in_public: true, ", "seen"), "seen cannot be public"},
    {OVERVIEW("", "any, kept, seen"), ""},
    {OVERVIEW("", "all, all"), "all appears twice in this table"},
    {OVERVIEW("ranked_by: [done], ", "all"), "only a contest can be ranked"},
    {OVERVIEW("contest: true, in_public: true, ", "all"), "a contest is for staff"},
    {REPORT("grid: g", "figure: all"), ""},
    {REPORT("span: before", "figure: all"), "the column is ambiguous"},
    {REPORT("grid: g, each_grid: true", "figure: all"), "the column is ambiguous"},
    {REPORT("name: N", "code: \"1\""), "the row is empty"},
    {"maps:\n- {id: p, name: P, estates: [e]}\n", "the map needs exactly one picture"},
};

int main(void)
{
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct arena arena = {0};
        const struct content_file files[] = {
            {"top.yaml", "", top, strlen(top)},
            {"s/base.yaml", "s", base, strlen(base)},
            {"s/x.yaml", "s", cases[i].snippet, strlen(cases[i].snippet)},
        };
        struct content_report report;
        const struct content_row *rows = NULL;
        size_t n = 0, errors = 0;
        bool is_good = cases[i].says[0] == '\0';
        enum status status =
            content_read_files(mechanisms, files, 3, day_of_date((struct date){2026, 1, 1}), &arena,
                               &report, &rows, &n);
        for (size_t k = 0; k < report.notes_len; k++) {
            const struct content_note *note = &report.notes[k];
            if (note->severity == CONTENT_ERROR && (errors++ > 0 || is_good || note->line != 2 ||
                                                    strstr(note->text, cases[i].says) == NULL)) {
                check_fail("%s%s:%d: %s", cases[i].snippet, note->file, note->line, note->text);
            }
        }
        if ((status == OK) != is_good) {
            check_fail("%sis %s", cases[i].snippet, is_good ? "refused" : "taken");
        }
        arena_fini(&arena);
    }
    return check_done();
}
