#include "system/rights/story.h"

#include <stdlib.h>
#include <string.h>

#include "base/file.h"
#include "base/log.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/ticket.h"
#include "core/domain/number.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/internal.h"
#include "core/store/ops/fleet.h"
#include "service/staff_api/desk.h"
#include "support/check.h"

/* 10:00 on Tuesday, 12 January 2027. */
constexpr int STORY_START = 1799719200;
constexpr int TABLE_SIZE_MAX = 1024 * 1024;

static void require(enum status status, const char *what)
{
    if (status != OK) {
        check_fail("%s: %s", what, status_text(status));
        exit(check_done());
    }
}

struct story_actor *story_actor(struct story *story, char letter)
{
    return &story->staff[strchr(STORY_STAFF, letter) - STORY_STAFF];
}

void story_ticket(char letter, char out[TICKET_SIZE])
{
    number_make(1, (uint32_t)letter, out);
}

/* ---- the hub and its staff ---- */

static struct verdict operate(struct story *story, enum op_kind kind, const char *body)
{
    struct verdict verdict;
    struct apply_context context = {.arrived_at = story->clock.wall, .by_staff = true};
    require(
        store_submit(story->data.store, kind, body, nullptr, &context, &story->last_op, &verdict),
        body);
    CHECK_INT(verdict.code, VERDICT_ACCEPTED);
    return verdict;
}

static enum member_role find_role(char letter)
{
    if (strchr("gG", letter)) {
        return MEMBER_GREETER;
    }
    if (strchr("opO", letter)) {
        return MEMBER_OFFICER;
    }
    if (strchr("wW", letter)) {
        return MEMBER_WARDEN;
    }
    return letter == 'd' ? MEMBER_VIEWER : MEMBER_HEAD;
}

static const char *find_station(char letter)
{
    if (strchr("GOH", letter)) {
        return "riverside";
    }
    if (letter == 'F') {
        return "far";
    }
    return strchr("ad", letter) ? "" : "demo";
}

static void hire(struct story *story, char letter, const struct contact_cost *cost)
{
    struct story_actor *actor = story_actor(story, letter);
    SCOPED_BUF body = {};
    actor->member = (struct member){.id = {letter}, .name = "\"<z:s>", .is_active = true};
    actor->member.role = find_role(letter);
    str_copy(actor->member.station, sizeof actor->member.station, find_station(letter));
    str_copy(actor->member.grids, sizeof actor->member.grids, letter == 'p' ? "g2" : "g1");
    badge_make(&story->env, actor->badge);
    require(member_lock(&story->env, actor->badge, STORY_PIN, cost, &actor->member), "a badge");
    require(member_unlock(&actor->member, actor->badge, STORY_PIN, cost, &actor->keys), "a PIN");
    member_put_body(&actor->member, &body);
    operate(story, OP_MEMBER, body.data);
}

void story_begin(struct story *story, const char *db_path, const struct contact_cost *cost)
{
    static const unsigned char key[HASH_SIZE] = {1};
    char why[256] = "";
    struct hub_data *data = &story->data;
    log_set_level(LOG_LEVEL_WARN);
    *story = (struct story){.clock = {.wall = STORY_START - 3 * DAY_S, .random = 7}};
    story->names = json_object();
    story->env = fixture_env(&story->clock);
    require(hub_data_open(db_path, nullptr, &story->env, data, why, sizeof why), why);
    require(hub_open(data->store, &data->keys, &story->env, public_url_none, &story->hub, why,
                     sizeof why),
            why);
    require(hub_data_content(data, "kiosk-config", db_path, &story->env, why, sizeof why), why);
    require(fleet_enroll_key(data->store, "demo", key, story->clock.wall, story->kiosk), "a kiosk");
    require(store_begin(data->store), "a transaction");
    for (const char *letter = STORY_STAFF; *letter != '\0'; letter++) {
        hire(story, *letter, *letter == 'h' ? cost : &contact_cost_least);
    }
    operate(story, OP_MEMBER_END, "{\"member\":\"x\"}");
    story->clock.wall = STORY_START;
}

void story_end(struct story *story)
{
    require(store_commit(story->data.store), "the commit");
    hub_close(story->hub);
    hub_data_close(&story->data);
    json_decref(story->names);
    arena_fini(&story->arena);
}

void story_mark(struct story *story)
{
    db_run(store_db(story->data.store), "SAVEPOINT story", "");
}

void story_undo(struct story *story)
{
    struct store *store = story->data.store;
    int64_t edition = store_edition(store);
    db_run(store_db(store), "ROLLBACK TO story", "");
    db_run(store_db(store), "RELEASE story", "");
    if (store_edition(store) != edition) {
        catalogue_forget(store);
    }
}

json_t *story_ask(struct story *story, char actor, json_t *question)
{
    SCOPED_BUF text = {};
    const struct desk desk = {.store = story->data.store,
                              .env = &story->env,
                              .now = story->clock.wall,
                              .keys = &story->data.keys,
                              .member = story_actor(story, actor)->member};
    desk_answer(&desk, question, &text);
    json_t *answer = json_loadb(text.data, text.len, 0, nullptr);
    CHECK(answer != nullptr);
    json_decref(question);
    return answer;
}

/* ---- ops ---- */

static void expand(struct story *story, const char *fields, struct buf *out)
{
    char ticket[TICKET_SIZE];
    for (const char *at = fields; *at != '\0'; at++) {
        if (*at == '~') {
            buf_printf(out, "\\\"<z:%c>", *++at);
        } else if (*at == '@') {
            story_ticket(*++at, ticket);
            buf_puts(out, ticket);
        } else if (*at == '$') {
            size_t len = strcspn(at + 1, "'");
            buf_puts(out, row_text(story->names, arena_strndup(&story->arena, at + 1, len)));
            at += len;
        } else {
            buf_putc(out, *at == '\'' ? '"' : *at);
        }
    }
}

/* Applies an op as service/sync/server_ops.c does when one arrives from a kiosk. */
static enum status apply_from_kiosk(struct story *story, struct op *op,
                                    const struct envelope *envelope, struct verdict *out)
{
    struct member signer;
    struct store *store = story->data.store;
    bool by_staff = desk_prove_op(store, op, story->clock.wall, &signer);
    struct apply_context context = {.arrived_at = story->clock.wall,
                                    .proof = PROOF_GENUINE,
                                    .by_staff = by_staff,
                                    .member = by_staff ? signer.id : nullptr};
    op->incarnation = 1;
    op->seq = ++story->seq;
    op->wall = story->clock.wall;
    op->has_offset = true;
    op->revision = store_catalogue(store)->revision;
    op->has_envelope = envelope != nullptr;
    if (envelope != nullptr) {
        envelope_hash(&story->env, envelope, op->envelope_hash);
    }
    op_chain(&story->env, story->chain, op, op->chain);
    memcpy(story->chain, op->chain, sizeof story->chain);
    return store_apply(store, op, envelope, &context, out);
}

static unsigned char *seal(struct story *story, const char *fields, struct envelope *out)
{
    SCOPED_BUF plain = {};
    unsigned char *box = nullptr;
    buf_putc(&plain, '{');
    expand(story, fields, &plain);
    buf_putc(&plain, '}');
    require(envelope_seal(story->data.store, &story->env, &contact_cost_least, &plain,
                          "13800000000", &box, out),
            "an envelope");
    out->erase_days = 30;
    return box;
}

struct verdict story_submit(struct story *story, const struct story_row *row, char actor,
                            enum story_way way)
{
    struct store *store = story->data.store;
    SCOPED_BUF body = {};
    struct op op = {};
    struct envelope envelope;
    struct verdict verdict = {};
    SCOPED_FREE unsigned char *box =
        row->sealed != nullptr ? seal(story, row->sealed, &envelope) : nullptr;
    story->env.random(story->env.ctx, op.id.bytes, sizeof op.id.bytes);
    str_copy(op.kind, sizeof op.kind, op_kind_word(row->kind));
    str_copy(op.kiosk, sizeof op.kiosk, way == STORY_ON_WEB ? "hub" : story->kiosk);
    buf_putc(&body, '{');
    expand(story, row->fields, &body);
    bool names_staff = actor != STORY_VISITOR || !op_is_of_kiosks(store, row->kind);
    if (names_staff && strstr(row->fields, "'by'") == nullptr) {
        buf_printf(&body, ",\"by\":\"%c\"", actor != STORY_VISITOR ? actor : 'h');
    }
    buf_putc(&body, '}');
    if (actor != STORY_VISITOR) {
        member_sign(&story_actor(story, actor)->keys, &op.id, op.kiosk, op.kind, &body);
    }
    op.body = body.data;
    if (way == STORY_ON_WEB) {
        require(desk_submit(store, &story->env, row->kind, &op.id, op.body,
                            box != nullptr ? &envelope : nullptr, &verdict),
                body.data);
    } else {
        require(apply_from_kiosk(story, &op, box != nullptr ? &envelope : nullptr, &verdict),
                body.data);
    }
    story->last_op = op.id;
    return verdict;
}

static struct verdict submit_as_hub(struct story *story, const struct story_row *row)
{
    SCOPED_BUF body = {};
    buf_putc(&body, '{');
    expand(story, row->fields, &body);
    buf_putc(&body, '}');
    return operate(story, row->kind, body.data);
}

struct verdict story_submit_as_first(struct story *story, const struct story_row *row)
{
    char actor = row->who[0];
    if (actor == '-') {
        return submit_as_hub(story, row);
    }
    return story_submit(story, row, actor, actor == 'w' ? STORY_ON_WEB : STORY_AT_KIOSK);
}

/* ---- the file ---- */

static char *take_word(char **at)
{
    char *word = *at, *end = word + strcspn(word, " ");
    *at = end + strspn(end, " ");
    *end = '\0';
    return word;
}

static void play_line(struct story *story, int line, char *text,
                      void (*before)(struct story *, const struct story_row *))
{
    const char *word = take_word(&text);
    if (str_equal(word, "wait")) {
        story->clock.wall += strtol(text, nullptr, 10);
        return;
    }
    require(op_kind_parse(word) >= 0 ? OK : ERR_NOT_FOUND, word);
    struct story_row row = {line, (enum op_kind)op_kind_parse(word), take_word(&text), nullptr,
                            nullptr};
    const char *keep = take_word(&text);
    char *bar = strchr(text, '|');
    if (bar != nullptr) {
        *bar = '\0';
        row.sealed = bar + 1;
    }
    row.fields = text;
    if (before != nullptr) {
        before(story, &row);
    }
    if (keep[0] == '+') {
        char id[2 * OP_ID_SIZE + 1];
        struct verdict verdict = story_submit_as_first(story, &row);
        if (verdict.code > VERDICT_WAITING) {
            check_fail("ops.txt:%d: %s: %s", line, word, reason_word(verdict.reason));
        }
        hex_encode(story->last_op.bytes, sizeof story->last_op.bytes, id);
        json_object_set_new(story->names, keep + 1, json_string(id));
    }
}

void story_play(struct story *story, void (*before)(struct story *, const struct story_row *))
{
    char *text = nullptr;
    size_t len = 0;
    require(file_read(&story->arena, "tests/system/rights/ops.txt", TABLE_SIZE_MAX, &text, &len),
            "ops.txt");
    char *end = nullptr;
    for (int line = 1; (end = strchr(text, '\n')) != nullptr; line++, text = end + 1) {
        *end = '\0';
        if (text[0] != '\0' && text[0] != '#') {
            play_line(story, line, text, before);
        }
    }
}
