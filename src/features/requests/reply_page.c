#include "features/requests/reply_page.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/staff/member.h"
#include "features/requests/notes.h"

static bool may_write(const struct ledger_call *call, const char *ticket, enum op_kind kind)
{
    struct right_matter rights;
    return member_matter(call->store, call->member, ticket, &rights) && !rights.is_booking &&
           (kind == OP_DONE ? member_may(call->member->role, right_of_move(kind), &rights)
                            : request_notes_may_write(call->member->role, kind, &rights));
}

static bool show(struct ledger_call *call)
{
    char ticket[TICKET_SIZE], number[NUMBER_SHOWN_SIZE];
    bool completes = str_equal(call->args[1], op_kind_word(OP_DONE));
    enum op_kind kind = completes ? OP_DONE : OP_REPLY;
    if (!number_parse(call->args[0], ticket) || !may_write(call, ticket, kind)) {
        return false;
    }
    number_show(ticket, number);
    ledger_title(call, say(call, MSG_REPLY_TITLE), say(call, MSG_STAFF_SLIP_NUMBER, number));
    ledger_form(call, MSG_REPLY_TITLE, LP(call, REPLY_PATH "%s", ticket));
    call->page.up = LP(call, LEDGER_TO_MATTER "%s", ticket);
    const char *words = ledger_field(
        call, (struct ledger_field){LEDGER_FIELD_LINES, "note", say(call, MSG_REPLY_WORDS),
                                    .hint = say(call, MSG_REQUESTS_REPLY_HINT)});
    ledger_submit(call, "reply.send", say(call, completes ? MSG_REPLY_COMPLETE : MSG_REPLY_TITLE),
                  ledger_deed(call, kind, json_pack("{ss ss}", "ticket", ticket, "note", words),
                              nullptr, call->page.up, say(call, MSG_STAFF_SAID_REPLY)));
    return true;
}

/* Adds no menu entry, because the page is reached only from a request. */
static void offer([[maybe_unused]] struct ledger_call *call)
{
}

const struct ledger request_reply_page = {"reply", offer, nullptr, show};
