#include "hub/web/outbox.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/messages.h"
#include "core/store/records/query.h"
#include "hub/form/form.h"

constexpr int NAME_BYTES = 16;

static bool make_id(const struct turn *turn, const char *name, struct op_id *id)
{
    const struct env *env = turn->counter->env;
    unsigned char bytes[NAME_BYTES], hash[HASH_SIZE];
    if (!hex_decode(name, bytes, sizeof bytes)) {
        return false;
    }
    const char *text = arena_printf(turn->arena, "yizhan entry 1 %s %s", turn->member.id, name);
    env->hash(env->ctx, text, strlen(text), hash);
    memcpy(id->bytes, hash, sizeof id->bytes);
    return true;
}

void outbox_name_op(const struct turn *turn, struct op_id *id)
{
    char name[2 * NAME_BYTES + 1];
    if (form_take(turn->request->form, "entry", name, sizeof name)) {
        (void)make_id(turn, name, id);
    }
}

static void put_state(struct turn *turn, struct buf *out)
{
    char token[COUNTER_TOKEN_SIZE];
    struct op_id id;
    struct verdict verdict;
    bool is_final = false;
    bool is_known =
        make_id(turn, turn->rest, &id) && query_op_verdict(turn->store, &id, &verdict, &is_final);
    bool is_accepted = is_known && verdict.code == VERDICT_ACCEPTED;
    counter_make_token(turn, token);
    const char *state = "unknown";
    if (is_accepted) {
        state = "accepted";
    } else if (is_known) {
        state = "refused";
    }
    buf_printf(out, "{\"state\":\"%s\"", state);
    put_text(out, "member", turn->member.id);
    put_text(out, "token", token);
    if (is_known && !is_accepted) {
        /* REASON_NOT_ALLOWED_NOW gets its own wording, because the usual one refers to the record,
         * which may not be on the current page. */
        const char *why = verdict.reason == REASON_NOT_ALLOWED_NOW
                              ? text_get(turn->lang, MSG_OUTBOX_CHANGED)
                              : ledger_news(turn->lang, OK, &verdict, "").label;
        put_text(out, "why", why != nullptr ? why : "");
    }
    buf_putc(out, '}');
}

enum counter_next outbox_answer_state(struct turn *turn)
{
    SCOPED_BUF text = {};
    if (turn->found != SESSION_IN) {
        buf_puts(&text, "{}");
    } else {
        put_state(turn, &text);
    }
    if (turn->found == SESSION_IN && turn_query(turn, "quiet") != nullptr) {
        turn->session->outcome = OUTCOME_NOTHING;
        turn->session->deed.is_there = false;
    }
    *turn->answer = (struct counter_answer){.status = 200,
                                            .type = "application/json",
                                            .body = arena_strdup(turn->arena, text.data),
                                            .body_len = text.len};
    return COUNTER_ANSWERS;
}

void outbox_put_box(struct html *html)
{
    html_write(html,
               "<div id=\"outbox\" role=\"status\" hidden data-sending=\"%s\" data-waiting=\"%s\""
               " data-locked=\"%s\" data-foreign=\"%s\" data-sent=\"%s\" data-refused=\"%s\""
               " data-lost=\"%s\" data-old=\"%s\" data-no_room=\"%s\"%a></div>\n",
               html_say(html, MSG_OUTBOX_SENDING), html_say(html, MSG_OUTBOX_WAITING),
               html_say(html, MSG_OUTBOX_LOCKED), html_say(html, MSG_OUTBOX_FOREIGN),
               html_say(html, MSG_OUTBOX_SENT), html_say(html, MSG_OUTBOX_REFUSED),
               html_say(html, MSG_OUTBOX_LOST), html_say(html, MSG_OUTBOX_OLD),
               html_say(html, MSG_OUTBOX_NO_ROOM),
               html_attributes(html, " data-again=\"%s\" data-drop=\"%s\" data-list=\"%s\"",
                               html_say(html, MSG_OUTBOX_AGAIN), html_say(html, MSG_OUTBOX_DROP),
                               html_say(html, MSG_OUTBOX_LIST)));
}
