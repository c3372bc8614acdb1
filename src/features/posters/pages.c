/* The staff pages for QR code posters: `posters` lists the valid ones, posters/new[/estate/ID |
 * /road/ID] makes one, and posters/one/ID[/revoke] shows or revokes one. The staff web page draws
 * the printable posters/sheet/ID itself. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/phone.h"
#include "core/i18n/say.h"
#include "features/posters/poster.h"
#include "features/requests/jot.h"

static const char *name_place(struct ledger_call *call, const char *spot)
{
    const char *name =
        poster_name_place(call->catalogue, call->station, spot, call->lang, call->arena);
    return name != nullptr ? name : say(call, MSG_POSTER_PLACE_GONE, spot);
}

static void add_link(struct ledger_call *call, const char *icon, const char *label,
                     const char *line, const char *go)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "row.%zu", call->page.outline.n),
                                           .icon = icon,
                                           .label = label,
                                           .line = line,
                                           .go = go});
}

static const char *describe(struct ledger_call *call, const struct poster *poster)
{
    return say(call, MSG_POSTER_MADE_ON, text_date(call->arena, call->lang, poster->made_at));
}

static void show_list(struct ledger_call *call)
{
    struct poster *all = nullptr;
    size_t n = poster_list(call->store, call->station, call->arena, &all);
    ledger_title(call, say(call, MSG_POSTER_TITLE), say(call, MSG_POSTER_LINE));
    char kiosk[KIOSK_ID_SIZE];
    if (!jot_find_kiosk(call->store, call->station, kiosk)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTER_NO_KIOSK), nullptr);
    }
    if (!poster_offers_any(call->catalogue, call->station)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTER_NO_KINDS), nullptr);
    }
    if (n == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTER_NONE), nullptr);
    }
    for (size_t i = 0; i < n; i++) {
        add_link(call, "pin", name_place(call, all[i].spot), describe(call, &all[i]),
                 LP(call, POSTERS_PATH "/one/%s", all[i].id));
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "new",
                                           .label = say(call, MSG_POSTER_NEW),
                                           .go = POSTERS_PATH "/new"});
}

/* ---- a new poster ---- */

/* Adds a row for a place. If the place already has a poster, the row leads to that poster. */
static void add_place(struct ledger_call *call, const char *id, const char *spot)
{
    struct poster poster;
    struct outline_part row = {
        .kind = OUTLINE_ROW, .id = id, .icon = "pin", .label = name_place(call, spot)};
    if (poster_find_at(call->store, call->station, spot, &poster)) {
        row.line = describe(call, &poster);
        row.go = LP(call, POSTERS_PATH "/one/%s", poster.id);
    } else {
        row.line = spot[0] == '\0' ? say(call, MSG_POSTER_WHOLE_STATION) : nullptr;
        row.deed = ledger_deed(call, OP_POSTER_ADD,
                               json_pack("{ss ss}", "station", call->station, "spot", spot),
                               nullptr, POSTERS_PATH "/one/" LEDGER_OP, say(call, MSG_POSTER_MADE));
    }
    ledger_add(call, row);
}

static void show_areas(struct ledger_call *call)
{
    const struct catalogue *catalogue = call->catalogue;
    add_place(call, "station", "");
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        if (catalogue_is_for(estate->station, call->station)) {
            add_link(call, "building", text_in(estate->name, call->lang),
                     say(call, MSG_POSTER_PICK_BUILDING),
                     LP(call, POSTERS_PATH "/new/estate/%s", estate->id));
        }
    }
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        const struct road *road = &catalogue->roads[i];
        if (catalogue_is_for(road->station, call->station)) {
            add_link(call, "cone", text_in(road->name, call->lang),
                     say(call, MSG_POSTER_PICK_CROSSING),
                     LP(call, POSTERS_PATH "/new/road/%s", road->id));
        }
    }
}

static bool show_new(struct ledger_call *call)
{
    const struct estate *estate = catalogue_find_estate(call->catalogue, call->args[2]);
    const struct road *road = catalogue_find_road(call->catalogue, call->args[2]);
    ledger_title(call, say(call, MSG_POSTER_WHERE), say(call, MSG_POSTER_WHERE_LINE));
    if (call->args[1][0] == '\0') {
        show_areas(call);
        return true;
    }
    call->page.up = POSTERS_PATH "/new";
    if (str_equal(call->args[1], "estate") && estate != nullptr &&
        catalogue_is_for(estate->station, call->station)) {
        for (size_t i = 0; i < estate->buildings_len; i++) {
            for (int n = estate->buildings[i].first; n <= estate->buildings[i].last; n++) {
                add_place(call, LP(call, "at.%d", n), LP(call, "estate/%s/%d", estate->id, n));
            }
        }
        return true;
    }
    if (!str_equal(call->args[1], "road") || road == nullptr ||
        !catalogue_is_for(road->station, call->station)) {
        return false;
    }
    for (size_t i = 0; i < road->landmarks_len; i++) {
        const char *id = road->landmarks[i].id;
        add_place(call, LP(call, "at.%s", id), LP(call, "road/%s/%s", road->id, id));
    }
    return true;
}

/* ---- one poster ---- */

static void show_revoke(struct ledger_call *call, const struct poster *poster)
{
    ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTER_REVOKE_WARNING), nullptr);
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_MAIN,
                   .id = "revoke",
                   .label = say(call, MSG_POSTER_REVOKE),
                   .deed = ledger_deed(call, OP_POSTER_REVOKE, json_pack("{ss}", "op", poster->id),
                                       nullptr, POSTERS_PATH, say(call, MSG_POSTER_REVOKED))});
}

static bool show_one(struct ledger_call *call)
{
    struct poster poster;
    if (!poster_find(call->store, call->args[1], &poster) || poster.revoked_at != 0 ||
        !str_equal(poster.station, call->station)) {
        return false;
    }
    ledger_title(call, name_place(call, poster.spot), describe(call, &poster));
    if (str_equal(call->args[2], "revoke")) {
        show_revoke(call, &poster);
        return true;
    }
    call->page.up = POSTERS_PATH;
    if (str_equal(call->args[0], "sheet")) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTER_PRINT_ON_WEB), nullptr);
        return true;
    }
    ledger_note(call, OUTLINE_INFO,
                say(call, poster.spot[0] == '\0' ? MSG_POSTER_ADVICE_STATION : MSG_POSTER_ADVICE),
                nullptr);
    ledger_tool(call, "ask_revoke", "close", MSG_POSTER_REVOKE,
                LP(call, POSTERS_PATH "/one/%s/revoke", poster.id));
    if (poster.spot[0] == '\0') {
        ledger_tool(call, "home_sheet", "print", MSG_POSTER_PRINT_HOME,
                    LP(call, POSTERS_PATH "/sheet/%s/" POSTER_OF_HOME, poster.id));
    }
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "sheet",
                                           .label = say(call, MSG_POSTER_PRINT),
                                           .go = LP(call, POSTERS_PATH "/sheet/%s", poster.id)});
    return true;
}

/* Returns whether the member can make posters here. That needs the setting "phones", which a
 * stand-alone kiosk lacks, and the hub's keys, which an offline kiosk lacks. */
static bool is_available(const struct ledger_call *call)
{
    char value[META_VALUE_MAX];
    return call->keys != nullptr && poster_may_manage(call->member, call->station) &&
           store_setting_get(call->store, "phones", value, sizeof value) && str_equal(value, "on");
}

static bool show(struct ledger_call *call)
{
    const char *step = call->args[0];
    if (!is_available(call)) {
        return false;
    }
    if (step[0] == '\0') {
        show_list(call);
        return true;
    }
    return str_equal(step, "new")
               ? show_new(call)
               : (str_equal(step, "one") || str_equal(step, "sheet")) && show_one(call);
}

static void offer(struct ledger_call *call)
{
    if (is_available(call)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = POSTERS_PATH,
                                               .icon = "camera",
                                               .label = say(call, MSG_POSTER_TITLE),
                                               .line = say(call, MSG_POSTER_LINE),
                                               .go = POSTERS_PATH});
    }
}

const struct ledger poster_ledger = {.word = POSTERS_PATH, .offer = offer, .show = show};
