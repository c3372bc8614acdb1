#include "core/pages/ledger.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/register.h"
#include "core/staff/member.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"
#include "core/store/vault.h"

/* ---- parts ---- */

void ledger_title(struct ledger_call *call, const char *title, const char *line)
{
    call->page.outline.title = title;
    call->page.outline.line = line;
}

void ledger_add(struct ledger_call *call, struct outline_part part)
{
    assert(part.column >= 0);
    struct outline *outline = &call->page.outline;
    if (part.kind == OUTLINE_CELL && part.column >= OUTLINE_COLUMNS_MAX) {
        call->lacks_columns = true;
        return;
    }
    if (outline->n == call->parts_room) {
        call->parts_room *= 2;
        struct outline_part *parts = arena_array(call->arena, call->parts_room, sizeof *parts);
        outline->parts = call->parts = memcpy(parts, call->parts, outline->n * sizeof *parts);
    }
    part.is_final = part.deed != NULL;
    call->parts[outline->n++] = part;
}

void ledger_clear(struct ledger_call *call)
{
    call->page.outline.n = 0;
    call->lacks_columns = false;
}

void ledger_note(struct ledger_call *call, enum outline_tone tone, const char *label,
                 const char *line)
{
    ledger_add(call, (struct outline_part){.tone = tone, .label = label, .line = line});
}

void ledger_note_gaps(struct ledger_call *call)
{
    if (vault_has_gaps(call->store)) {
        ledger_note(call, OUTLINE_WRONG, LT(call, MSG_VAULT_GAPS), LT(call, MSG_VAULT_GAPS_DO));
    }
}

void ledger_tool(struct ledger_call *call, const char *id, const char *icon, enum msg label,
                 const char *go)
{
    ledger_add(
        call,
        (struct outline_part){
            .kind = OUTLINE_TOOL, .id = id, .icon = icon, .label = LT(call, label), .go = go});
}

void ledger_heading(struct ledger_call *call, const char *label)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_HEADING, .label = label});
}

void ledger_fact(struct ledger_call *call, const char *label, const char *value)
{
    if (value != NULL && value[0] != '\0') {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_FACT,
                                               .label = label,
                                               .line = arena_strdup(call->arena, value),
                                               .is_personal = true});
    }
}

static const char *text_of(json_t *object, struct arena *arena)
{
    size_t len = json_dumpb(object, NULL, 0, JSON_COMPACT);
    char *text = arena_alloc(arena, len + 1);
    text[json_dumpb(object, text, len, JSON_COMPACT)] = '\0';
    json_decref(object);
    return text;
}

struct ledger_deed *ledger_deed(struct ledger_call *call, enum op_kind kind, json_t *body,
                                json_t *personal, const char *then, const char *said)
{
    struct ledger_deed *deed = arena_alloc(call->arena, sizeof *deed);
    json_object_set_new(body, "by", json_string(call->member->id));
    *deed = (struct ledger_deed){.kind = kind,
                                 .body = text_of(body, call->arena),
                                 .personal = personal ? text_of(personal, call->arena) : NULL,
                                 .then = then,
                                 .said = said};
    return deed;
}

void ledger_form(struct ledger_call *call, enum msg title, const char *subject)
{
    call->page.form_title = (struct text){text_get(LANG_ZH, title), text_get(LANG_EN, title)};
    call->page.form_subject = subject;
}

void ledger_keep(struct ledger_call *call)
{
    call->page.keeps_typed = true;
}

const char *ledger_typed(struct ledger_call *call, const char *name)
{
    ledger_keep(call);
    if (call->memory != NULL) {
        return call->memory->recall(call->memory->ctx, call->page.form_subject, name);
    }
    for (size_t i = 0; i < LEDGER_TYPED_MAX; i++) {
        if (str_equal(call->place->typed[i].name, name)) {
            return arena_strdup(call->arena, call->place->typed[i].text);
        }
    }
    return "";
}

void ledger_ask(struct ledger_call *call, struct ledger_input input)
{
    const char *typed = ledger_typed(call, input.name);
    input.text = typed[0] != '\0' ? typed : input.text;
    call->page.input = input;
}

bool ledger_print(struct ledger_call *call, const char *label, const char *text)
{
    bool has_room = call->page.paper.n < LEDGER_PAPER_LINES_MAX;
    if (has_room) {
        call->lines[call->page.paper.n++] = (struct ledger_line){label, text};
    }
    call->lines_left_out += !has_room;
    return has_room;
}

/* ---- what ledgers ask ---- */

json_t *ledger_open(struct ledger_call *call, int64_t op)
{
    json_t *opened = call->keys != NULL ? envelope_open(call->store, call->keys, op, NULL) : NULL;
    call->page.has_opened = call->page.has_opened || opened != NULL;
    return opened;
}

bool ledger_may(const struct ledger_call *call, enum right right, const char *grid)
{
    return member_may(
        call->member->role, right,
        &(struct right_matter){.is_of_station = true,
                               .is_of_own_grid = member_has_grid(call->member, grid)});
}

const char *ledger_member_name(struct ledger_call *call, const char *id)
{
    struct member member;
    return arena_strdup(call->arena, member_find_any(call->store, id, &member) ? member.name : id);
}
