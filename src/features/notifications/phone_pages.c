/* The pages on which staff enter their own phone number, and a manager that of any staff member. */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/notifications/pages.h"

static void add_member(struct ledger_call *call, const struct member *member)
{
    bool is_known = staff_phone_is_known(call->store, member->id);
    bool may_change = staff_phone_may_change(call->member, member);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW,
                         .id = LP(call, "phone.%.56s", member->id),
                         .icon = "user",
                         .label = LP(call, "%s", member->name),
                         .tag = say(call, is_known ? MSG_MESSAGES_IS_SET : MSG_MESSAGES_NOT_SET),
                         .tone = is_known ? OUTLINE_GOOD : OUTLINE_CAUTION,
                         .go = may_change ? LP(call, MESSAGES_PHONES "/%s", member->id) : nullptr});
}

void phone_pages_add_unknown_duties(struct ledger_call *call, const char *go)
{
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        struct member member;
        bool is_past = duty->weekday_mask == 0 && duty->dates_len > 0 &&
                       duty->dates[duty->dates_len - 1] < day_of_instant(call->now) - 1;
        if (duty->member[0] == '\0' || is_past || !catalogue_is_for(duty->station, call->station) ||
            (member_find(call->store, duty->member, &member) && !duty->is_vacant)) {
            continue;
        }
        ledger_add(
            call, (struct outline_part){.kind = OUTLINE_ROW,
                                        .id = LP(call, "duty.unknown.%.48s", duty->id),
                                        .icon = "alert",
                                        .tone = OUTLINE_CAUTION,
                                        .label = say(call, MSG_STAFF_PHONE_DUTY_UNKNOWN,
                                                     text_in(duty->name, call->lang), duty->member),
                                        .line = say(call, MSG_STAFF_PHONE_DUTY_UNKNOWN_REMEDY),
                                        .go = go});
        if (go != nullptr) {
            return;
        }
    }
}

static void show_list(struct ledger_call *call)
{
    size_t room = member_list(call->store, call->station, nullptr, 0);
    struct member *members = arena_array(call->arena, room, sizeof *members);
    size_t n = member_list(call->store, call->station, members, room);
    message_pages_begin(call, MESSAGES_PHONES);
    ledger_note(call, OUTLINE_INFO, say(call, MSG_STAFF_PHONE_WHY),
                say(call, MSG_STAFF_PHONE_KEPT));
    phone_pages_add_unknown_duties(call, nullptr);
    add_member(call, call->member);
    for (size_t i = 0; i < n && i < room; i++) {
        if (members[i].is_active && !str_equal(members[i].id, call->member->id)) {
            add_member(call, &members[i]);
        }
    }
}

static void show_number(struct ledger_call *call, const struct member *member, const char *path)
{
    json_auto_t *opened = ledger_open(call, staff_phone_op(call->store, member->id));
    ledger_fact(call, say(call, MSG_STAFF_PHONE_NUMBER),
                text_phone(call->arena, row_text(opened, "phone")));
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "phone.change",
                                           .icon = "pen",
                                           .label = say(call, MSG_STAFF_PHONE_CHANGE),
                                           .go = LP(call, "%s/enter", path)});
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "phone.remove",
                                           .icon = "trash",
                                           .label = say(call, MSG_STAFF_PHONE_REMOVE),
                                           .go = LP(call, "%s/remove", path)});
}

/* Asks for confirmation of a staff member's new phone number. An empty `phone` removes the
 * number. */
static void confirm(struct ledger_call *call, const struct member *member, const char *phone)
{
    bool removes = phone[0] == '\0';
    if (removes) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_STAFF_PHONE_REMOVE_EFFECT), nullptr);
    } else {
        ledger_fact(call, say(call, MSG_STAFF_PHONE_NUMBER), text_phone(call->arena, phone));
    }
    if (!removes && !phone_is_mobile(phone)) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_STAFF_PHONE_NO_TEXTS), nullptr);
    }
    ledger_add(
        call, (struct outline_part){
                  .kind = OUTLINE_MAIN,
                  .id = "phone.confirm",
                  .icon = removes ? "trash" : "check",
                  .label = say(call, removes ? MSG_STAFF_PHONE_REMOVE : MSG_MESSAGES_SAVE),
                  .deed = ledger_deed(call, OP_STAFF_PHONE, json_pack("{ss}", "member", member->id),
                                      removes ? nullptr : json_pack("{ss}", "phone", phone),
                                      MESSAGES_PHONES, say(call, MSG_MESSAGES_SAVED))});
}

static void show_form(struct ledger_call *call, const struct member *member, const char *path)
{
    char *dialled = arena_alloc(call->arena, PHONE_SIZE);
    bool is_entered = str_equal(call->args[2], "check");
    ledger_form(call, MSG_MESSAGES_PHONES, path);
    if (is_entered && phone_dial(ledger_typed(call, "phone"), dialled) &&
        phone_is_national(dialled)) {
        call->page.up = LP(call, "%s/enter", path);
        confirm(call, member, dialled);
        return;
    }
    call->page.up = MESSAGES_PHONES;
    if (is_entered) {
        ledger_note(call, OUTLINE_WRONG, say(call, MSG_STAFF_PHONE_WRONG), nullptr);
    }
    ledger_ask(call, (struct ledger_input){.kind = LEDGER_PHONE,
                                           .name = "phone",
                                           .most = PHONE_SIZE - 1,
                                           .then = LP(call, "%s/check", path)});
}

bool phone_pages_show(struct ledger_call *call)
{
    struct member member;
    if (call->args[1][0] == '\0') {
        show_list(call);
        return true;
    }
    if (!member_find(call->store, call->args[1], &member) || !member.is_active ||
        !staff_phone_may_change(call->member, &member)) {
        return false;
    }
    const char *path = LP(call, MESSAGES_PHONES "/%s", member.id);
    bool is_known = staff_phone_is_known(call->store, member.id);
    ledger_title(call, say(call, MSG_STAFF_PHONE_OF, member.name), nullptr);
    if (is_known && call->args[2][0] == '\0') {
        show_number(call, &member, path);
    } else if (is_known && str_equal(call->args[2], "remove")) {
        confirm(call, &member, "");
    } else {
        show_form(call, &member, path);
    }
    return true;
}
