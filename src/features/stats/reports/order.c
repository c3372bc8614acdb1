#include "features/stats/reports/order.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/figures.h"
#include "features/stats/indicators/outcomes.h"
#include "features/stats/reports/making.h"

static const struct {
    const char *word;
    enum status (*make)(struct making *making);
} kinds[PAPER_KINDS] = {
    [PAPER_FORM] = {"form", form_make},       [PAPER_OVERVIEW] = {"overview", overview_make},
    [PAPER_EVENTS] = {"events", events_make}, [PAPER_EVENT] = {"event", event_make},
    [PAPER_ROWS] = {"rows", rows_make},       [PAPER_OUTCOMES] = {OUTCOMES_WORD, outcomes_make},
};

const char *paper_kind_word(enum paper_kind kind)
{
    return kinds[kind].word;
}

const char *paper_format_word(enum paper_format format)
{
    static const char *const words[PAPER_FORMATS] = {"pdf", "xlsx", "csv"};
    return words[format];
}

bool paper_format_of(const char *name, enum paper_format *out)
{
    const char *dot = strrchr(name, '.');
    for (enum paper_format format = 0; dot != NULL && format < PAPER_FORMATS; format++) {
        if (str_equal(dot + 1, paper_format_word(format))) {
            *out = format;
            return true;
        }
    }
    return false;
}

bool paper_order_parse(const char *words, struct paper_order *order)
{
    size_t len = strcspn(words, "/");
    order->id = words + len + (words[len] == '/');
    for (order->kind = 0; order->kind < PAPER_KINDS; order->kind++) {
        if (strlen(kinds[order->kind].word) == len && str_starts(words, kinds[order->kind].word)) {
            return (order->id[0] == '\0') ==
                   (order->kind == PAPER_EVENTS || order->kind == PAPER_OUTCOMES);
        }
    }
    return false;
}

bool paper_kind_has(enum paper_kind kind, enum paper_format format)
{
    return kind == PAPER_EVENT ? format == FORMAT_PDF : kind != PAPER_ROWS || format != FORMAT_PDF;
}

enum status paper_make(const struct paper_order *order, struct arena *arena, struct document *out)
{
    int64_t failures = store_failures(order->store);
    const struct catalogue *catalogue = store_catalogue(order->store);
    const struct station *station =
        catalogue != NULL ? catalogue_find_station(catalogue, order->station) : NULL;
    enum status status = ERR_NOT_FOUND;
    if (station != NULL && paper_kind_has(order->kind, order->format)) {
        struct arena read = {0}; /* counting remembers people, and the document is handed on */
        struct making making = making_begin(order, arena, out);
        making.count = count_begin(order->store, order->keys, order->station, order->now, &read);
        out->author = making_copy(&making, station->name);
        status = kinds[order->kind].make(&making);
        arena_wipe(&read);
        arena_fini(&read);
    }
    return store_failures(order->store) != failures ? ERR_DB : status;
}

const char *paper_why_not(const struct paper_order *order, enum status status, struct arena *arena)
{
    bool is_rows = order->kind == PAPER_ROWS;
    return status != ERR_LIMIT
               ? text_get(order->lang, MSG_PAPER_UNREAD)
               : text_fmt(arena, order->lang,
                          is_rows ? MSG_PAPER_ROWS_TOO_MANY : MSG_PAPER_EVENTS_TOO_MANY,
                          text_number(arena, is_rows ? PAPER_ROWS_MAX : PAPER_EVENTS_MAX));
}
