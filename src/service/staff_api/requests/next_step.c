#include "service/staff_api/requests/next_step.h"

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/store/records/retired.h"
#include "features/roster/pages.h"
#include "features/teams/pages.h"
#include "features/wall/pages.h"
#include "lib/db/db.h"

static json_t *make_step(struct ledger_call *call, enum msg label, enum msg if_done,
                         const char *path)
{
    return json_pack("{s{ss ss} s{ss ss} ss}", "label", "zh", text_get(LANG_ZH, label), "en",
                     text_get(LANG_EN, label), "if_done", "zh", text_get(LANG_ZH, if_done), "en",
                     text_get(LANG_EN, if_done), "path",
                     ledger_may(call, RIGHT_EDIT, "") ? path : "");
}

static json_t *find_wall_step(struct ledger_call *call, const char *ticket, const char *kind)
{
    struct posting posting;
    if (posting_of_source(call->store, ticket, call->arena, &posting)) {
        return make_step(call, MSG_NEXT_STEP_FOLLOW, MSG_WALL_DESK_IF_DONE,
                         LP(call, "walls/%s/%s", posting.wall, posting.id));
    }
    for (size_t i = 0; i < catalogue_len(call->catalogue, CONTENT_WALL); i++) {
        const struct wall *wall = &catalogue_walls(call->catalogue)[i];
        if (str_equal(wall->request, kind) && str_equal(wall->station, call->station)) {
            return make_step(call, MSG_WALL_DESK_POST, MSG_NEXT_STEP_UNPOSTED,
                             LP(call, "walls/%s/" WALL_OF_TICKET "%s/words", wall->id, ticket));
        }
    }
    return nullptr;
}

static json_t *find_list_step(struct ledger_call *call, const char *ticket, const char *kind)
{
    struct roster_view view = {.call = call,
                               .roster = catalogue_find_roster(call->catalogue, call->station)};
    for (size_t i = 0; view.roster != nullptr && i < view.roster->requests_len; i++) {
        if (str_equal(view.roster->requests[i], kind)) {
            view.people = roster_people_read(call->store, call->station, call->arena);
            bool is_listed = roster_people_came_by(view.people, ticket);
            roster_people_fini(&view.people);
            bool may_enter = call->keys != nullptr && roster_own_offer(&view, ticket) != 0;
            if (is_listed) {
                return nullptr;
            }
            return make_step(call, MSG_NEXT_STEP_ENTER, MSG_NEXT_STEP_UNLISTED,
                             may_enter ? LP(call, "roster/enter/from.%s", ticket) : "");
        }
    }
    return volunteer_is_awaited(call, ticket, kind)
               ? make_step(call, MSG_NEXT_STEP_ENTER, MSG_NEXT_STEP_UNLISTED,
                           LP(call, "volunteers/from/%s", ticket))
               : nullptr;
}

json_t *next_step_find(const struct ledger_asker *asker, const char *ticket)
{
    SCOPED_ARENA arena = {};
    json_t *step = nullptr;
    struct query *row =
        db_query(store_db(asker->store),
                 "SELECT r.kind, k.station FROM request r JOIN kiosk k ON k.id = r.kiosk"
                 " WHERE r.ticket = ?1 AND " REQUEST_IS_OPEN,
                 "s", ticket);
    if (query_next(row) && !retired_is_discreet(asker->store, true, query_text(row, 0))) {
        struct ledger_call call = {.store = asker->store,
                                   .keys = asker->keys,
                                   .member = asker->member,
                                   .arena = &arena,
                                   .catalogue = store_catalogue(asker->store),
                                   .station = query_text(row, 1)};
        step = find_wall_step(&call, ticket, query_text(row, 0));
        step = step != nullptr ? step : find_list_step(&call, ticket, query_text(row, 0));
    }
    query_end(row);
    return step;
}
