/* What the tables cannot say of a year's calendar. */
#include <string.h>

#include "base/ascii.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"

void check_span(struct checker *checker, const struct node *node)
{
    enum { SPAN_DAYS_MAX = 300 };
    day_number from;
    day_number until;
    if (!node_day(node, "from", &from) || !node_day(node, "until", &until)) {
        return;
    }
    if (until < from || until - from > SPAN_DAYS_MAX) {
        check_say(checker, yaml_get(node, "until")->at, MSG_CHECK_SPAN,
                  text_number(checker->arena, SPAN_DAYS_MAX), node_word(node, "from"));
    }
}

static bool is_in_year(const char *date, const char *year)
{
    return strncmp(date, year, 4) == 0;
}

static bool is_holiday(const struct node *calendar, day_number day)
{
    for (const struct node *holiday = yaml_first(calendar, "holidays"); holiday != NULL;
         holiday = holiday->next) {
        day_number from;
        day_number until;
        if (node_day(holiday, "from", &from) && node_day(holiday, "until", &until) && from <= day &&
            day <= until) {
            return true;
        }
    }
    return false;
}

static void check_workday(struct checker *checker, const struct node *calendar,
                          const struct node *workday, const char *year)
{
    struct date date;
    if (workday->kind != NODE_SCALAR || !date_parse(workday->text, &date)) {
        return;
    }
    day_number day = day_of_date(date);
    if (!is_in_year(workday->text, year)) {
        check_say(checker, workday->at, MSG_CHECK_YEAR, workday->text, year);
    } else if (weekday_of_day(day) < SATURDAY) {
        check_say(checker, workday->at, MSG_CHECK_WEEKDAY, workday->text);
    } else if (is_holiday(calendar, day)) {
        check_say(checker, workday->at, MSG_CHECK_HOLIDAY, workday->text);
    }
}

void check_calendar(struct checker *checker, const struct node *node)
{
    const char *year = node_word(node, "id");
    if (yaml_get(node, "id") == NULL) {
        return;
    }
    if (strlen(year) != 4 || ascii_count_digits(year) != 4) {
        check_say(checker, yaml_get(node, "id")->at, MSG_FILE_NO_YEAR);
        return;
    }
    for (const struct node *day = yaml_first(node, "workdays"); day != NULL; day = day->next) {
        check_workday(checker, node, day, year);
    }
    for (const struct node *holiday = yaml_first(node, "holidays"); holiday != NULL;
         holiday = holiday->next) {
        const char *from = node_word(holiday, "from");
        if (from[0] != '\0' && !is_in_year(from, year)) {
            check_say(checker, yaml_get(holiday, "from")->at, MSG_CHECK_YEAR,
                      check_quote(checker, from), year);
        }
    }
    /* The feast days stand in the law; which weekends are worked for them only in the notice. */
    if (!node_flag(node, "announced") && yaml_get(node, "workdays") != NULL) {
        check_note(checker, CONTENT_ERROR, node->at,
                   text_get(checker->lang, MSG_CHECK_UNANNOUNCED));
    }
}
