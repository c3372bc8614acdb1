/* The paths and words that the pages of the rota share. */
#include "base/hash.h"
#include "core/content/catalogue/presence.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "features/publishing/page_edit.h"
#include "features/rota/pages.h"

const char *rota_path(struct ledger_call *call, day_number day)
{
    char date[DATE_TEXT_SIZE];
    date_write(day, date);
    return LP(call, "rota/%s", date);
}

const char *rota_name_step(struct ledger_call *call, const struct duty *duty)
{
    if (duty == nullptr) {
        return "-";
    }
    uint64_t hash =
        hash_part(hash_part(hash_part(HASH_BEGIN, duty->id), duty->name.zh), duty->member);
    return LP(call, "%08x", (unsigned)(hash_word(hash, 0) >> 32));
}

const char *rota_say_hours(struct ledger_call *call, int32_t starts_s, int32_t ends_s)
{
    instant from = instant_of_day(1, starts_s), until = instant_of_day(1, ends_s);
    return ends_s > DAY_S ? say(call, MSG_ROTA_OVERNIGHT, text_clock(call->arena, from),
                                text_clock(call->arena, until))
                          : text_span(call->arena, from, until);
}

const char *rota_say_cell(struct ledger_call *call, const struct week_cell *cell,
                          const struct duty *duty)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    const struct week_row row = {.starts_s = cell->starts_s, .ends_s = cell->ends_s};
    struct opening_day hours = duty != nullptr
                                   ? presence_find_shift(call->catalogue, station, duty, cell->day)
                                   : week_find_staffed(call->catalogue, station, &row, cell->day);
    const char *text =
        rota_say_hours(call, cell->starts_s, duty != nullptr ? duty->ends_s : cell->ends_s);
    for (int32_t i = 0; i < hours.n; i++) {
        const char *span = rota_say_hours(call, hours.spans[i].from_s, hours.spans[i].until_s);
        text = i > 0 ? LP(call, "%s %s", text, span) : span;
    }
    return text;
}

struct ledger_deed *rota_publish(struct ledger_call *call, json_t *edits, day_number day,
                                 const char *said)
{
    return page_edit_publish(call, edits, rota_path(call, day), said);
}
