/* Which page a browser gets. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/staff/member.h"
#include "features/residents/pages.h"
#include "hub/web/counter_private.h"
#include "hub/web/form.h"
#include "hub/web/html.h"
#include "hub/web/page_studio.h"
#include "service/staff_api/desk.h"

#define FOUND_GUESTS "/guests/found"

static void show_found(struct turn *turn, const char *find, const char *page)
{
    str_copy(turn->session->guest, sizeof turn->session->guest, find);
    counter_go_to(turn->arena, turn->answer, "", page);
}

/* A slip that is scanned into the search opens its matter; true: so it is. */
static bool look_for(struct turn *turn, const char *find)
{
    char number[TICKET_SIZE], token[TOKEN_TEXT_SIZE];
    if (ticket_parse_scan(find, number, token)) {
        struct right_matter matter;
        if (member_matter(turn->store, &turn->member, number, &matter) && matter.is_booking) {
            show_found(turn, number, FOUND_GUESTS);
        } else {
            counter_go_to(turn->arena, turn->answer, number, "");
        }
        return true;
    }
    return false;
}

bool counter_take_find(struct turn *turn)
{
    const char *find = turn_query(turn, "find");
    char *typed = arena_strdup(turn->arena, find != NULL ? find : "");
    utf8_tidy_typed(typed);
    return look_for(turn, typed);
}

enum counter_next counter_show_ledger(struct turn *turn)
{
    if (ledger_is_file(turn->request->path)) {
        return ledger_make_file(turn);
    }
    (str_starts(turn->rest, PEOPLE_IMPORT_PATH) ? counter_import_show : ledger_show)(turn);
    return COUNTER_ANSWERS;
}

/* By a form, as an address with somebody's name or number in it stays in browsers and logs. */
enum counter_next counter_search(struct turn *turn)
{
    char typed[FIND_TYPED_SIZE];
    counter_take_typed(turn, "find", typed, sizeof typed);
    show_found(turn, typed, FOUND_GUESTS);
    keys_wipe(typed, sizeof typed);
    return COUNTER_ANSWERS;
}
