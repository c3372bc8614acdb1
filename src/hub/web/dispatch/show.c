/* Which page a browser gets. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "features/residents/pages.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"
#include "hub/web/ledger/ledger_private.h"
#include "hub/web/page_studio.h"
#include "hub/web/shell/html.h"
#include "hub/web/station.h"
#include "service/staff_api/desk.h"

enum counter_next counter_show_ledger(struct turn *turn)
{
    if (str_starts(turn->rest, LEDGER_AT_STATION) && turn_query(turn, "to") != NULL) {
        return station_take_switch(turn);
    }
    if (ledger_is_file(turn->request->path)) {
        return ledger_make_file(turn);
    }
    if (turn_query(turn, "export") != NULL) {
        return ledger_export(turn);
    }
    (str_starts(turn->rest, PEOPLE_IMPORT_PATH) ? counter_import_show : ledger_show)(turn);
    return COUNTER_ANSWERS;
}

/* By a form, as an address with somebody's name or number in it stays in browsers and logs. */
enum counter_next counter_search(struct turn *turn)
{
    counter_take_typed(turn, "find", turn->session->guest, sizeof turn->session->guest);
    counter_go_to(turn->arena, turn->answer, "", "/guests/found");
    return COUNTER_ANSWERS;
}
