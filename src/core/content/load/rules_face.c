/* What the tables cannot say of tiles, services, places, stations and notices. */
#include <string.h>

#include "base/printer_uri.h"
#include "core/content/catalogue/station_periods.h"
#include "core/content/load/check.h"
#include "core/content/load/rules_labels.h"
#include "core/content/load/schema_group.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/setup.h"

void check_unique(struct checker *checker, const struct node *map, const char *key)
{
    const struct node *list = yaml_get(map, key);
    if (list == NULL || list->kind != NODE_LIST) {
        return;
    }
    int n = 0;
    for (const struct node *child = list->first; child != NULL && n < 500; child = child->next) {
        n++;
        const char *id = node_word(child, "id");
        for (const struct node *before = list->first; id[0] != '\0' && before != child;
             before = before->next) {
            if (strcmp(node_word(before, "id"), id) == 0) {
                check_say(checker, yaml_get(child, "id")->at, MSG_FILE_ID_IN_LIST,
                          check_quote(checker, id), check_number(checker, before->at.line));
                break;
            }
        }
    }
}

enum ref_need { REF_NONE, REF_MAY, REF_MUST };

/* What ref names for each target; `of` for a category. */
struct target {
    const char *word;
    enum ref_need need;
    enum content_kind kind;
    const char *of;
};

static const struct target menu_targets[] = {
    {"services", REF_MAY, CONTENT_CATEGORY, "services"},
    {"service", REF_MUST, CONTENT_SERVICE, NULL},
    {"activities", REF_MAY, CONTENT_CATEGORY, "activities"},
    {"series", REF_MUST, CONTENT_SERIES, NULL},
    {"rooms", REF_NONE, CONTENT_KIND_COUNT, NULL},
    {"requests", REF_MAY, CONTENT_CATEGORY, "requests"},
    {"request", REF_MUST, CONTENT_REQUEST, NULL},
    {"tickets", REF_NONE, CONTENT_KIND_COUNT, NULL},
    {"page", REF_MUST, CONTENT_PAGE, NULL},
    {"plan", REF_MAY, CONTENT_PLAN, NULL},
    {"queue", REF_MAY, CONTENT_QUEUE, NULL},
    {"errands", REF_NONE, CONTENT_KIND_COUNT, NULL},
};

static const struct target service_targets[] = {
    {"none", REF_NONE, CONTENT_KIND_COUNT, NULL}, {"request", REF_MUST, CONTENT_REQUEST, NULL},
    {"series", REF_MUST, CONTENT_SERIES, NULL},   {"rooms", REF_NONE, CONTENT_KIND_COUNT, NULL},
    {"page", REF_MUST, CONTENT_PAGE, NULL},
};

static void check_target(struct checker *checker, const struct node *node,
                         const struct target *targets, size_t n)
{
    const char *word = node_word(node, "target");
    const struct node *ref = yaml_get(node, "ref");
    if (word[0] == '\0' && ref != NULL) {
        check_say(checker, ref->key_at, MSG_FILE_REF_ALONE);
    }
    for (size_t i = 0; i < n; i++) {
        const struct target *target = &targets[i];
        if (strcmp(target->word, word) != 0) {
            continue;
        }
        if (ref == NULL) {
            if (target->need == REF_MUST) {
                check_say(checker, node->at, MSG_FILE_REF_MISSING, word);
            }
        } else if (target->need == REF_NONE) {
            check_say(checker, ref->key_at, MSG_FILE_REF_UNUSED, word);
        } else if (target->kind == CONTENT_PLAN) {
            check_plan_ref(checker, ref);
        } else if (ref->kind == NODE_SCALAR && target->of != NULL) {
            check_refer_category(checker, ref, target->of);
        } else if (ref->kind == NODE_SCALAR) {
            check_refer(checker, ref, UINT64_C(1) << target->kind);
        }
    }
}

void check_menu_item(struct checker *checker, const struct node *node)
{
    const struct tile_target *added =
        tile_target_find(checker->features, node_word(node, "target"));
    if (added != NULL) {
        check_target(checker, node, &(struct target){added->word, REF_MAY, added->kind, NULL}, 1);
    } else {
        check_target(checker, node, menu_targets, sizeof menu_targets / sizeof menu_targets[0]);
    }
    check_holds(checker, node);
    check_dates(checker, node);
    const char *opens = node_word(node, "opens");
    if (opens[0] != '\0' && strcmp(opens, node_word(node, "closes")) == 0) {
        check_say(checker, yaml_get(node, "closes")->at, MSG_CHECK_NO_HOURS, opens);
    }
    const char *target = node_word(node, "target");
    if (node_flag(node, "quick") && strcmp(target, "request") != 0 &&
        strcmp(target, "requests") != 0) {
        check_say(checker, yaml_get(node, "quick")->key_at, MSG_FILE_QUICK);
    }
}

void check_service(struct checker *checker, const struct node *node)
{
    check_refer_category(checker, yaml_get(node, "category"), "services");
    check_target(checker, node, service_targets,
                 sizeof service_targets / sizeof service_targets[0]);
}

void check_way(struct checker *checker, const struct node *node)
{
    if ((yaml_get(node, "series") == NULL) == (yaml_get(node, "service") == NULL)) {
        check_say(checker, node->at, MSG_FILE_WAY);
    }
}

/* Slips are laid out for these two rolls. */
static void check_paper(struct checker *checker, const struct node *node)
{
    int32_t width;
    if (node_int(node, "paper_mm", &width) && width != 58 && width != 80) {
        check_say(checker, yaml_get(node, "paper_mm")->at, MSG_FILE_PAPER);
    }
}

static void check_dots(struct checker *checker, const struct node *printer, int32_t paper_mm)
{
    enum { DOTS_A_MM = 8 };
    int32_t dots;
    if (node_int(printer, "dots", &dots) && (dots % 8 != 0 || dots > paper_mm * DOTS_A_MM)) {
        check_say(checker, yaml_get(printer, "dots")->at, MSG_FILE_DOTS,
                  check_number(checker, dots), check_number(checker, paper_mm),
                  check_number(checker, paper_mm * DOTS_A_MM));
    }
}

/* The width may stand in the station, as it did before there was more to say of its printers. */
static void check_printer(struct checker *checker, const struct node *station)
{
    const struct node *printer = yaml_get(station, "printer");
    int32_t paper_mm = 58;
    check_paper(checker, station);
    check_paper(checker, printer);
    if (yaml_get(printer, "paper_mm") != NULL && yaml_get(station, "paper_mm") != NULL) {
        check_say(checker, yaml_get(printer, "paper_mm")->at, MSG_FILE_PAPER_TWICE);
    }
    (void)(node_int(printer, "paper_mm", &paper_mm) || node_int(station, "paper_mm", &paper_mm));
    check_dots(checker, printer, paper_mm);
}

/* All terminals of the station read this, so that it must be in reach of each: no file or device of
 * one of them. */
void check_desk_printer(struct checker *checker, const struct node *node)
{
    const char *text = node_word(node, "uri");
    char why[PRINTER_WHY_SIZE];
    struct printer_uri uri;
    int32_t paper_mm = 58;
    if (yaml_get(node, "uri") == NULL) {
        check_say(checker, node->at, MSG_FILE_NO_URI);
    } else if (printer_uri_parse(text, why, &uri) != OK || uri.target != PRINTER_AT_TCP) {
        check_say(checker, yaml_get(node, "uri")->at, MSG_FILE_URI, check_quote(checker, text));
    }
    check_paper(checker, node);
    (void)node_int(node, "paper_mm", &paper_mm);
    check_dots(checker, node, paper_mm);
}

/* What a QR code holds is counted in bytes. */
void check_platform(struct checker *checker, const struct node *node)
{
    enum { CODE_BYTES_MAX = 150 };
    if (strlen(node_word(node, "code")) > CODE_BYTES_MAX) {
        check_say(checker, yaml_get(node, "code")->at, MSG_FILE_CODE_LONG,
                  check_number(checker, CODE_BYTES_MAX));
    }
}

void check_station(struct checker *checker, const struct node *node)
{
    enum { STATION_ID_MAX = 10 };
    check_printer(checker, node);
    const char *id = node_word(node, "id");
    if (id[0] == '\0') {
        return;
    }
    struct place at = yaml_get(node, "id")->at;
    if (strlen(id) > STATION_ID_MAX) {
        check_say(checker, at, MSG_FILE_STATION_LONG, check_number(checker, STATION_ID_MAX));
    }
    if (checker->station[0] != '\0' && strcmp(id, checker->station) != 0) {
        check_say(checker, at, MSG_FILE_OTHER_FOLDER, check_quote(checker, id), checker->station);
        checker->has_unread = true; /* the folder's station is missing for this alone */
    }
}

void check_desk(struct checker *checker, const struct node *node)
{
    int32_t opens;
    int32_t closes;
    if (node_clock(node, "opens", &opens) && node_clock(node, "closes", &closes) &&
        closes <= opens) {
        check_say(checker, yaml_get(node, "closes")->at, MSG_CHECK_CLOSES,
                  node_word(node, "opens"));
    }
}

void check_run(struct checker *checker, const struct node *node)
{
    int32_t first;
    int32_t last;
    if (node_int(node, "first", &first) && node_int(node, "last", &last) && last < first) {
        check_say(checker, yaml_get(node, "last")->at, MSG_FILE_LAST_BUILDING,
                  check_number(checker, first));
    }
    if (node_flag(node, "typed_doors") &&
        (yaml_get(node, "units") != NULL || yaml_get(node, "floors") != NULL ||
         yaml_get(node, "rooms") != NULL)) {
        check_say(checker, yaml_get(node, "typed_doors")->at, MSG_NEARBY_TYPED_OR_COUNTED);
    }
}

void check_estate(struct checker *checker, const struct node *node)
{
    const struct node *runs = yaml_get(node, "buildings");
    if (runs == NULL || runs->kind != NODE_LIST) {
        return;
    }
    int32_t after = 0;
    int n = 0;
    for (const struct node *run = runs->first; run != NULL && n < 100; run = run->next) {
        n++;
        int32_t first;
        if (!node_int(run, "first", &first)) {
            continue;
        }
        if (first <= after) {
            check_say(checker, run->at, MSG_FILE_BUILDING_ORDER, check_number(checker, first),
                      check_number(checker, after));
        }
        int32_t last = first;
        (void)node_int(run, "last", &last);
        after = first > after ? first : after;
        after = last > after ? last : after;
    }
    check_labels(checker, node);
}

void check_road(struct checker *checker, const struct node *node)
{
    check_unique(checker, node, "landmarks");
}

void check_dates(struct checker *checker, const struct node *node)
{
    day_number from;
    day_number until;
    if (node_day(node, "from", &from) && node_day(node, "until", &until) && until < from) {
        check_say(checker, yaml_get(node, "until")->at, MSG_CHECK_UNTIL, node_word(node, "from"));
    }
}

static void check_closure(struct checker *checker, const struct node *notice)
{
    const struct node *node = yaml_get(notice, "closure");
    day_number first, last;
    int32_t starts_s = 0, ends_s = DAY_S;
    if (node == NULL || !node_day(node, "first", &first) || !node_day(notice, "until", &last)) {
        return;
    }
    (void)clock_parse(node_word(node, "starts"), &starts_s);
    (void)clock_parse(node_word(node, "ends"), &ends_s);
    if (instant_of_day(last, ends_s) <= instant_of_day(first, starts_s)) {
        check_say(checker, node->at, MSG_CLOSURE_BACKWARDS);
    } else if (last - first > CLOSURE_DAYS_MAX) {
        check_say(checker, node->at, MSG_CLOSURE_TOO_FAR);
    } else if (checker->station[0] == '\0') {
        check_say(checker, node->at, MSG_CLOSURE_NO_STATION);
    } else if (yaml_get(node, node_flag(node, "shut") ? "calls_off" : "keeps") != NULL) {
        check_say(checker, node->at, MSG_CLOSURE_WRONG_LIST);
    }
}

void check_notice(struct checker *checker, const struct node *node)
{
    check_dates(checker, node);
    check_closure(checker, node);
    const struct node *sessions = yaml_get(node, "sessions");
    if (sessions == NULL || sessions->kind != NODE_LIST) {
        return;
    }
    for (const struct node *session = sessions->first; session != NULL; session = session->next) {
        check_refer_session(checker, session);
    }
}
