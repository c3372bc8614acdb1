#include "core/spreadsheet/shown.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* A smaller number is no day of the last hundred years, and a larger one no length of time. */
enum { DAYS_LEAST = 10000 };

/* ECMA-376, 18.8.30; from 27 to 36 and from 50 on as Chinese editions have them. */
enum shown shown_by_id(int64_t id)
{
    if (id == 2) {
        return SHOWN_TWO_PLACES;
    }
    if (id == 9 || id == 10) {
        return SHOWN_PERCENT;
    }
    if ((id >= 18 && id <= 21) || (id >= 32 && id <= 35) || (id >= 45 && id <= 47) || id == 55 ||
        id == 56) {
        return SHOWN_TIME;
    }
    return (id >= 14 && id <= 22) || (id >= 27 && id <= 36) || (id >= 50 && id <= 58) ? SHOWN_DATE
                                                                                      : SHOWN_PLAIN;
}

enum shown shown_by_code(const char *code)
{
    bool has_day = false, has_time = false, has_m = false, has_percent = false;
    if (strcspn(code, "_;") == strlen("0.00") && strncmp(code, "0.00", strlen("0.00")) == 0) {
        return SHOWN_TWO_PLACES;
    }
    for (const char *at = code; *at != '\0' && *at != ';'; at += *at != '\0') {
        int sign = tolower((unsigned char)*at);
        if (sign == '"') {
            at += 1 + strcspn(at + 1, "\"");
        } else if (sign == '[') { /* [h], [mm]; else a colour, a condition or a language */
            size_t len = strcspn(at + 1, "]");
            has_time = has_time || (len > 0 && strspn(at + 1, "hmsHMS") == len);
            at += 1 + len;
        } else if (strchr("\\_*", sign) != NULL) {
            at++;
        } else {
            has_day = has_day || sign == 'y' || sign == 'd';
            has_time = has_time || sign == 'h' || sign == 's';
            has_m = has_m || sign == 'm';
            has_percent = has_percent || sign == '%';
        }
    }
    return has_day || (has_m && !has_time) ? SHOWN_DATE
           : has_time                      ? SHOWN_TIME
           : has_percent                   ? SHOWN_PERCENT
                                           : SHOWN_PLAIN;
}

struct cell shown_cell(struct cell cell, enum shown shown, struct arena *arena)
{
    char *end = NULL;
    double n = cell.is_number && shown != SHOWN_PLAIN ? strtod(cell.text, &end) : 0;
    if (end == NULL || end == cell.text || *end != '\0') {
        return cell;
    }
    if (shown == SHOWN_TWO_PLACES) {
        cell.has_two_places = true;
        return cell;
    }
    if (shown == SHOWN_PERCENT) {
        return (struct cell){.text = arena_printf(arena, "%.6g%%", n * 100)};
    }
    if (shown == SHOWN_TIME && n >= 0 && n < DAYS_LEAST) {
        int64_t s = (int64_t)(n * DAY_S + 0.5);
        const char *text =
            arena_printf(arena, "%" PRId64 ":%02d", s / HOUR_S, (int)(s % HOUR_S / MINUTE_S));
        return (struct cell){
            .text = s % MINUTE_S == 0 ? text
                                      : arena_printf(arena, "%s:%02d", text, (int)(s % MINUTE_S))};
    }
    cell.is_date = n >= DAYS_LEAST;
    return cell;
}
