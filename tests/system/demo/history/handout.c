/* The badges, cards, items and receipts that the person who tries the demo can scan. */
#include "base/str.h"
#include "system/demo/history/history.h"

void handout_begin(struct history *history)
{
    history->handout = json_pack("{sss[]s[]s[]s[]}", "lang", history_say(history, "zh", "en"),
                                 "staff", "rider_cards", "items", "receipts");
}

static void add(struct history *history, const char *list, json_t *entry)
{
    if (json_array_append_new(json_object_get(history->handout, list), entry) != 0) {
        history_warn("an entry of %s could not be written as JSON", list);
        history->has_failed = true;
    }
}

void handout_add_staff(struct history *history, const struct member *member, const char *badge,
                       const char *pin)
{
    add(history, "staff",
        json_pack("{ssssssss}", "role", member_role_word(member->role), "name", member->name,
                  "badge", badge, "pin", pin));
}

void handout_add_card(struct history *history, const char *name, const struct code *card)
{
    char shown[CODE_SHOWN_SIZE];
    code_show(card, shown);
    add(history, "rider_cards", json_pack("{ssss}", "name", name, "code", shown));
}

void handout_add_item(struct history *history, struct text name, const struct code *code)
{
    char shown[CODE_SHOWN_SIZE];
    code_show(code, shown);
    add(history, "items",
        json_pack("{s{ssss}ss}", "name", "zh", name.zh, "en", text_in(name, LANG_EN), "code",
                  shown));
}

void handout_add_receipt(struct history *history, struct text title, const char *number,
                         enum ticket_kind kind)
{
    char token[TOKEN_TEXT_SIZE], code[QR_TEXT_MAX + 1];
    struct ticket ticket = {.kind = kind, .issued_at = history->now, .verdict = VERDICT_ACCEPTED};
    str_copy(ticket.number, sizeof ticket.number, number);
    ticket_sign(&ticket, &history->kiosk_keys, token);
    ticket_qr_text(public_url_none, number, token, code, sizeof code);
    add(history, "receipts",
        json_pack("{s{ssss}ss}", "title", "zh", title.zh, "en", text_in(title, LANG_EN), "code",
                  code));
}
