/* Reports the weak links of the alarm chain as health findings. */
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/alarms.h"
#include "features/alarm_chain/links.h"
#include "features/notifications/channel.h"

/* Returns whether the problem of this link in the alarm chain is already among the health findings,
 * as one about the same messaging channel. */
static bool is_repeated(const struct health *health, const struct chain_link *link,
                        enum health_level level)
{
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->check == HEALTH_CHANNEL && one->level == level && link->ref != nullptr &&
            link->ref[0] != '\0' && str_equal(one->subject, link->ref) &&
            link->state != CHAIN_WEAK) {
            return true;
        }
    }
    return false;
}

/* Returns whether the finding about a link in the alarm chain is only advice and not a failure. A
 * weak link may be the station's choice, such as doing without a rota or without phone calls. Lost
 * text messages, silent devices and a failed drill are failures. */
static bool is_advice(const struct chain_link *link, enum chain_link_kind kind)
{
    return link->state < CHAIN_WEAK ||
           (link->state == CHAIN_WEAK &&
            (kind == CHAIN_ROTA ||
             (kind == CHAIN_CHANNELS && (link->ref == nullptr || link->ref[0] == '\0'))));
}

static void add_link(struct health *health, const struct station *station,
                     const struct alarm_chain chains[LANG_COUNT], enum chain_link_kind kind,
                     bool lacks_channels)
{
    const struct chain_link *own = &chains->links[kind];
    const char *name = alarm_chain_link_name(kind);
    bool is_broken = chains->links[kind].state == CHAIN_BROKEN;
    struct health_finding finding = {.check = HEALTH_ALARM_CHAIN,
                                     .level = is_broken ? HEALTH_PROBLEM : HEALTH_WARNING,
                                     .trouble = is_broken ? "broken" : "doubtful",
                                     .subject =
                                         arena_printf(health->arena, "%s/%s", station->id, name),
                                     .station = station->id,
                                     .lacks_channels = lacks_channels};
    finding.is_advice = !lacks_channels && is_advice(own, kind);
    finding.variant =
        arena_printf(health->arena, "%d.%s", (int)own->state, own->ref != nullptr ? own->ref : "");
    if (kind == CHAIN_CHANNELS && is_repeated(health, &chains->links[kind], finding.level)) {
        return;
    }
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const struct chain_link *link = &chains[lang].links[kind];
        finding.says.in[lang] =
            text_fmt(health->arena, lang, MSG_CHAIN_HEALTH_LINK, text_in(station->name, lang),
                     text_word(lang, "chain_link", name), link->finding);
        finding.remedy.in[lang] = text_fmt(health->arena, lang, MSG_CHAIN_HEALTH_DO,
                                           link->detail[0] != '\0' ? link->detail : link->action);
    }
    health_add(health, finding);
}

static void check_station(struct health *health, const struct catalogue *catalogue,
                          const struct station *station)
{
    struct alarm_chain chains[LANG_COUNT];
    struct channel *channels = nullptr;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        struct chain_question question = {health->store,
                                          health->arena,
                                          catalogue,
                                          station->id,
                                          health->lang != nullptr ? *health->lang : lang,
                                          health->now};
        chains[lang] =
            health->lang != nullptr && lang > 0 ? chains[0] : chain_judge_own_links(&question);
    }
    if (channel_list(health->store, station->id, health->arena, &channels) == 0) {
        /* A station without messaging channels counts only as a weak link, because it may choose
         * that. The check for a whole hub without channels gives only a warning too. */
        chains->links[CHAIN_CHANNELS].state = CHAIN_WEAK;
        add_link(health, station, chains, CHAIN_CHANNELS, true);
        return;
    }
    for (enum chain_link_kind kind = 0; kind < CHAIN_LINKS; kind++) {
        if (chains->links[kind].state > CHAIN_GOOD) {
            add_link(health, station, chains, kind, false);
        }
    }
}

void chain_check_health(struct health *health)
{
    const struct catalogue *catalogue = store_catalogue(health->store);
    if (catalogue == nullptr || health_find(health, HEALTH_CHANNEL, "none") != nullptr) {
        return;
    }
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        if (catalogue_is_for(health->station, catalogue->stations[i].id)) {
            check_station(health, catalogue, &catalogue->stations[i]);
        }
    }
}
