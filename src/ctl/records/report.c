/* report. */
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/file.h"
#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "core/i18n/text.h"
#include "ctl/common/ctl.h"
#include "ctl/common/sealed.h"
#include "features/stats/indicators/content.h"
#include "features/stats/writers/paper.h"

enum { DB, STATION, MONTHS, KEY, LANG, LEN };

static const struct program_option options[LEN] = {
    {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    {"--station", "ID", "the station to report on", OPTION_REQUIRED},
    {"--months", "2026-11|2026-q4|2026", "the month, quarter or year (default: this month)",
     OPTION_OPTIONAL},
    {"--key", "FILE", "the hub's key file (default: PATH.key)", OPTION_OPTIONAL},
    {"--lang", "zh|en", "the language of the report (default: Chinese)", OPTION_OPTIONAL}};
static const struct program program = {
    .name = "yizhanctl report",
    .translate = ctl_translate,
    .purpose =
        "Writes the report PAPER to FILE, which must end in .pdf, .xlsx or .csv. Without PAPER "
        "and FILE,\n"
        "lists the available reports.",
    .options = options,
    .options_len = LEN,
    .arguments = "[PAPER FILE]",
    .arguments_max = 2};

static void print_paper(enum paper_kind kind, const char *id, const char *name)
{
    enum { WIDTH = 40 };
    int len = printf("%s%s%s", paper_kind_word(kind), id[0] != '\0' ? "/" : "", id);
    printf("%*s", len < WIDTH ? WIDTH - len : 1, "");
    for (enum paper_format format = 0; format < PAPER_FORMATS; format++) {
        printf("%-5s", paper_kind_has(kind, format) ? paper_format_word(format) : "");
    }
    printf("%s\n", name);
}

static void print_papers(const struct paper_order *order, struct arena *arena)
{
    const struct catalogue *catalogue = store_catalogue(order->store);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_REPORT); i++) {
        const struct report *report = &catalogue_reports(catalogue)[i];
        if (catalogue_is_for(report->station, order->station)) {
            print_paper(PAPER_FORM, report->id, text_in(report->name, order->lang));
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_OVERVIEW); i++) {
        const struct overview *overview = &catalogue_overviews(catalogue)[i];
        if (catalogue_is_for(overview->station, order->station)) {
            print_paper(PAPER_OVERVIEW, overview->id, text_in(overview->name, order->lang));
        }
    }
    print_paper(PAPER_OUTCOMES, "", text_get(order->lang, MSG_OUTCOMES_TITLE));
    print_paper(PAPER_EVENTS, "", text_get(order->lang, MSG_PAPER_EVENTS));
    struct event_list lists[] = {events_noted(order, arena), events_coming(order, arena)};
    for (size_t k = 0; k < sizeof lists / sizeof lists[0]; k++) {
        for (size_t i = 0; i < lists[k].n; i++) {
            print_paper(PAPER_EVENT, lists[k].all[i].id, lists[k].all[i].name);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_FIGURE); i++) {
        const struct figure *figure = &catalogue_figures(catalogue)[i];
        if (catalogue_is_for(figure->station, order->station) && paper_has_rows(order, figure)) {
            print_paper(PAPER_ROWS, figure->id, text_in(figure->name, order->lang));
        }
    }
}

static int open_keys(struct ctl *ctl, const char *const *values, struct hub_keys *out)
{
    char recorded[META_VALUE_MAX], beside[PATH_MAX], why[CTL_WHY_SIZE];
    place_name_file(beside, values[DB], ".key");
    if (!store_meta_get(ctl->store, "hub_key", recorded, sizeof recorded)) {
        return ctl_fail(&program, "%s has no keys yet: start its hub once", values[DB]);
    }
    return hub_data_keys(values[KEY] != NULL ? values[KEY] : beside, recorded, &ctl->env, out, why,
                         sizeof why) == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "%s", why);
}

static int write_paper(const struct paper_order *order, const char *paper, const char *path,
                       struct arena *arena)
{
    struct document document;
    struct press press = {0};
    struct buf bytes = {0};
    store_hold(order->store);
    enum status status = paper_make(order, arena, &document);
    store_let_go(order->store);
    if (status == ERR_NOT_FOUND) {
        return options_complain(&program,
                                "%s has no report “%s” for these months; omit PAPER and FILE to "
                                "list the available reports",
                                order->station, paper);
    }
    if (status != OK) {
        return ctl_fail(&program, "%s", paper_why_not(order, status, arena));
    }
    int wrong = EXIT_SUCCESS;
    if (paper_write(&press, &document, order->format, &bytes) != OK) {
        wrong = ctl_fail(&program, "%s", text_get(order->lang, MSG_PAPER_UNWRITTEN));
    } else if ((status = file_replace(path, bytes.data, bytes.len, 0644)) != OK) {
        wrong = ctl_fail(&program, "%s cannot be written: %s", path, status_text(status));
    }
    press_fini(&press);
    buf_fini(&bytes);
    return wrong;
}

static int take_paper(const char *const *arguments, struct paper_order *order)
{
    if (!paper_order_parse(arguments[0], order)) {
        return options_complain(&program,
                                "“%s” is not a report; expected form/ID, overview/ID, events, "
                                "event/ID, outcomes or rows/FIGURE",
                                arguments[0]);
    }
    if (arguments[1] == NULL || !paper_format_of(arguments[1], &order->format) ||
        !paper_kind_has(order->kind, order->format)) {
        return options_complain(&program, "after %s expected a FILE that ends in %s", arguments[0],
                                order->kind == PAPER_EVENT  ? ".pdf"
                                : order->kind == PAPER_ROWS ? ".xlsx or .csv"
                                                            : ".pdf, .xlsx or .csv");
    }
    return EXIT_SUCCESS;
}

static int take_place(struct ctl *ctl, const char *const *values, struct paper_order *order)
{
    const struct catalogue *catalogue = store_catalogue(ctl->store);
    order->store = ctl->store;
    order->station = values[STATION];
    order->now = ctl->env.wall(ctl->env.ctx);
    order->months = months_around(day_of_instant(order->now), A_MONTH);
    if (catalogue == NULL || catalogue_find_station(catalogue, order->station) == NULL) {
        return options_complain(&program, "--station %s: there is no such station", order->station);
    }
    if (values[MONTHS] != NULL && !months_parse(values[MONTHS], &order->months)) {
        return options_complain(&program, "--months “%s”: expected 2026-11, 2026-q4 or 2026",
                                values[MONTHS]);
    }
    if (order->months.first > day_of_instant(order->now)) {
        return options_complain(&program, "--months %s: that period has not started yet",
                                values[MONTHS]);
    }
    return EXIT_SUCCESS;
}

int ctl_report(int argc, char **argv)
{
    const char *values[LEN] = {NULL}, *arguments[3] = {NULL};
    struct ctl ctl = {0};
    struct arena arena = {0};
    struct hub_keys keys;
    struct paper_order order = {.keys = &keys};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    int wrong = ctl_take_lang(&program, values[LANG] != NULL ? values[LANG] : "zh", &order.lang);
    wrong = wrong != EXIT_SUCCESS || arguments[0] == NULL ? wrong : take_paper(arguments, &order);
    wrong = wrong != EXIT_SUCCESS
                ? wrong
                : ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_ONLY);
    wrong = wrong != EXIT_SUCCESS ? wrong : take_place(&ctl, values, &order);
    if (wrong == EXIT_SUCCESS && arguments[0] == NULL) {
        store_hold(ctl.store); /* new content would free the catalogue that is being listed */
        print_papers(&order, &arena);
        store_let_go(ctl.store);
    } else if (wrong == EXIT_SUCCESS && (wrong = open_keys(&ctl, values, &keys)) == EXIT_SUCCESS) {
        wrong = write_paper(&order, arguments[0], arguments[1], &arena);
    }
    keys_wipe(&keys, sizeof keys);
    arena_fini(&arena);
    ctl_close(&ctl);
    return wrong;
}
