#include "hub/web/alarm_chain/parts.h"

#include "core/content/catalogue/catalogue.h"
#include "hub/web/station.h"

bool chain_page_ask(const struct turn *turn, struct chain_question *out)
{
    const struct env *env = turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (catalogue == nullptr || catalogue->stations_len == 0) {
        return false;
    }
    const struct station *station = catalogue_find_station(catalogue, turn_station(turn));
    *out = (struct chain_question){.store = turn->store,
                                   .arena = turn->arena,
                                   .catalogue = catalogue,
                                   .station = station != nullptr ? station->id : "",
                                   .lang = turn->lang,
                                   .now = env->wall(env->ctx)};
    return station != nullptr;
}

const char *chain_page_address(const struct turn *turn, const char *path, const char *station)
{
    return turn->member.station[0] == '\0'
               ? html_address(turn->arena, COUNTER_ROOT "%s?station=%s", path, station)
               : html_address(turn->arena, COUNTER_ROOT "%s", path);
}

void chain_page_put_drill_button(struct html *html, const struct drill *drill, const char *move,
                                 struct web_button button)
{
    html_form(html, ALARM_CHAIN_ROOT, "");
    html_hidden(html, "move", move);
    html_hidden(html, "drill", drill->id);
    html_hidden(html, "station", drill->station);
    html_button(html, button);
    html_write(html, "</form>");
}
