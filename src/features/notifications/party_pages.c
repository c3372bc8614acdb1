/* The staff pages that show how each partner organisation is notified of its jobs, and lead to the
 * form for its chat robot. */
#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/say.h"
#include "features/matching/content.h"
#include "features/notifications/pages.h"

struct robots {
    struct channel *all;
    size_t n;
};

static struct robots list_robots(struct ledger_call *call)
{
    struct robots robots = {};
    size_t len = channel_list(call->store, nullptr, call->arena, &robots.all);
    for (size_t i = 0; i < len; i++) {
        if (robots.all[i].party[0] != '\0' && str_equal(robots.all[i].station, call->station)) {
            robots.all[robots.n++] = robots.all[i];
        }
    }
    return robots;
}

static enum msg find_way(struct ledger_call *call, struct robots robots,
                         const struct partner *partner)
{
    char dialled[PHONE_SIZE];
    for (size_t i = 0; i < robots.n; i++) {
        if (str_equal(robots.all[i].party, partner->id)) {
            return robots.all[i].failing_since != 0 ? MSG_CHANNEL_FAILING : MSG_PARTY_HAS_ROBOT;
        }
    }
    bool is_reached =
        phone_dial(partner->phone, dialled) && phone_is_national(dialled) &&
        (notification_can_send(call->store, call->station, MESSAGING_CALL, "party_job_call") ||
         (phone_is_mobile(dialled) &&
          notification_can_send(call->store, call->station, MESSAGING_TEXT, "party_job")));
    return is_reached ? MSG_PARTY_BY_PHONE : MSG_PARTY_BY_NOTHING;
}

static enum outline_tone choose_tone(enum msg way)
{
    if (way == MSG_CHANNEL_FAILING) {
        return OUTLINE_WRONG;
    }
    return way == MSG_PARTY_BY_NOTHING ? OUTLINE_INFO : OUTLINE_GOOD;
}

static void add_partner(struct ledger_call *call, struct robots robots,
                        const struct partner *partner)
{
    enum msg way = find_way(call, robots, partner);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "party.%s", partner->id),
                                           .icon = partner->icon,
                                           .label = text_in(partner->name, call->lang),
                                           .line = text_phone_written(call->arena, partner->phone),
                                           .tag = say(call, way),
                                           .tone = choose_tone(way),
                                           .go = LP(call, MESSAGES_PARTIES "/%s", partner->id)});
}

/* Lists the partner organisations, those with routing rules first. The chat robot of a partner that
 * has left the content is listed too, so that it can be removed. */
static void show_all(struct ledger_call *call, struct robots robots)
{
    size_t len = catalogue_len(call->catalogue, CONTENT_PARTNER);
    call->page.up = MESSAGES_CHANNELS;
    ledger_title(call, say(call, MSG_PARTY_ROBOTS), say(call, MSG_PARTY_ROBOTS_LINE));
    for (size_t i = 0; i < 2 * len; i++) {
        const struct partner *partner = &catalogue_partners(call->catalogue)[i < len ? i : i - len];
        if (str_equal(partner->station, call->station) && (partner->routes_len > 0) == (i < len)) {
            add_partner(call, robots, partner);
        }
    }
    for (size_t i = 0; i < robots.n; i++) {
        if (catalogue_find_partner(call->catalogue, robots.all[i].party) == nullptr) {
            channel_pages_add_row(call, &robots.all[i]);
        }
    }
}

static void show_one(struct ledger_call *call, struct robots robots, const struct partner *partner)
{
    call->page.up = MESSAGES_PARTIES;
    ledger_title(call, text_in(partner->name, call->lang),
                 say(call, find_way(call, robots, partner)));
    for (size_t i = 0; i < robots.n; i++) {
        if (str_equal(robots.all[i].party, partner->id)) {
            channel_pages_add_row(call, &robots.all[i]);
        }
    }
    if (!channel_may_manage(call->member, call->station) || call->memory == nullptr) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_CHANNEL_AT_PC), nullptr);
        return;
    }
    ledger_heading(call, say(call, MSG_CHANNEL_ADD));
    for (enum messaging_kind kind = 0; kind < MESSAGING_KIND_COUNT; kind++) {
        const char *name = messaging_kind_name(kind);
        if (messaging_kind_is_robot(kind)) {
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_TOOL,
                                 .id = LP(call, "add.%s", name),
                                 .icon = "plus",
                                 .label = message_pages_kind(call, kind),
                                 .go = LP(call, "messages/add/%s.%s", name, partner->id)});
        }
    }
}

bool party_pages_show(struct ledger_call *call)
{
    const struct partner *partner = catalogue_find_partner(call->catalogue, call->args[1]);
    if (call->args[1][0] == '\0') {
        show_all(call, list_robots(call));
        return true;
    }
    if (partner == nullptr || !str_equal(partner->station, call->station)) {
        return false;
    }
    show_one(call, list_robots(call), partner);
    return true;
}
