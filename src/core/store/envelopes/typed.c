/* Moving typed texts into the envelope, and reading them again. */
#include "core/store/envelopes/typed.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/phrase.h"
#include "core/i18n/text.h"
#include "core/store/envelopes/open_envelope.h"
#include "core/store/internal.h"

/* A table refers to an encrypted text as [#ROW.CHECK.MEMBER]: the op's row number, a check value,
 * and the body member's name. CHECK is the start of the envelope's hash, which no page shows, so
 * nobody can type a reference to another record's text. */
#define REFERENCE_START "[#"
#define PUBLIC_MARK "public_words"

constexpr int CHECK_BYTES = 4;
constexpr int CHECK_SIZE = 2 * CHECK_BYTES + 1;

const struct typed_row *typed_find_row(const struct store *store, int kind)
{
    for (size_t m = 0; store->mechanisms[m] != nullptr; m++) {
        const struct typed_row *row = store->mechanisms[m]->typed;
        for (; row != nullptr && row->members != nullptr; row++) {
            if ((int)row->kind == kind) {
                return row;
            }
        }
    }
    return nullptr;
}

bool typed_next_member(const char **members, char out[TYPED_STORED_SIZE])
{
    size_t len = strcspn(*members, " ");
    (void)snprintf(out, TYPED_STORED_SIZE, "%.*s", (int)len, *members);
    *members += len + strspn(*members + len, " ");
    return len > 0;
}

bool typed_is_ready(const char *text)
{
    return phrase_find(LANG_ZH, text) != MSG_COUNT;
}

bool typed_is_text(const struct typed_row *row, const char *value)
{
    char word[TYPED_STORED_SIZE];
    for (const char *words = row->words != nullptr ? row->words : "";
         typed_next_member(&words, word);) {
        if (str_equal(word, value)) {
            return false;
        }
    }
    return value[0] != '\0' && (str_equal(value, TYPED_MARK) ||
                                str_starts(value, REFERENCE_START) || !typed_is_ready(value));
}

/* ---- writing ---- */

static int append(const char *bytes, size_t len, void *out)
{
    buf_append(out, bytes, len);
    return 0;
}

static void replace(struct buf *text, const json_t *object)
{
    buf_wipe(text);
    *text = (struct buf){};
    (void)json_dump_callback(object, append, text, JSON_COMPACT);
}

bool typed_move(struct store *store, enum op_kind kind, struct buf *body, struct buf *personal)
{
    const struct typed_row *row = typed_find_row(store, (int)kind);
    if (row == nullptr || row->members[0] == '\0') {
        return false;
    }
    char name[TYPED_STORED_SIZE];
    json_t *object = json_loadb(body->data, body->len, 0, nullptr), *texts = json_object();
    for (const char *members = row->members; typed_next_member(&members, name);) {
        if (typed_is_text(row, row_text(object, name))) {
            json_object_set(texts, name, json_object_get(object, name));
            json_object_set_new(object, name, json_string(TYPED_MARK));
        }
    }
    bool has_texts = json_object_size(texts) > 0, is_new = has_texts && personal->len == 0;
    if (is_new) {
        json_object_set_new(object, TYPED_ONLY, json_integer(1));
    }
    if (has_texts) {
        json_auto_t *sealed =
            is_new ? json_object() : json_loadb(personal->data, personal->len, 0, nullptr);
        if (is_new && row->is_public) {
            json_object_set_new(sealed, PUBLIC_MARK, json_true());
        }
        json_object_set(sealed, TYPED_IN_ENVELOPE, texts);
        replace(personal, sealed);
        replace(body, object);
    }
    json_decref(texts);
    json_decref(object);
    return is_new;
}

bool typed_is_public(const struct buf *personal)
{
    static const char start[] = "{\"" PUBLIC_MARK "\":true,";
    return personal->len >= strlen(start) && memcmp(personal->data, start, strlen(start)) == 0;
}

bool typed_is_all_of_envelope(const json_t *body)
{
    return row_int(body, TYPED_ONLY) != 0;
}

/* ---- references ---- */

static void read_check(struct store *store, int64_t op, char out[CHECK_SIZE])
{
    size_t len = 0;
    out[0] = '\0';
    struct query *query = db_query(store->db, "SELECT envelope_hash FROM op WHERE n = ?1", "i", op);
    if (query_next(query)) {
        const void *hash = query_blob(query, 0, &len);
        if (len >= CHECK_BYTES) {
            hex_encode(hash, CHECK_BYTES, out);
        }
        query_end(query);
    }
}

void typed_refer(struct application *a)
{
    const struct typed_row *row =
        is_hub(a->store) ? typed_find_row(a->store, (int)a->kind) : nullptr;
    char name[TYPED_STORED_SIZE], check[CHECK_SIZE];
    for (const char *members = row != nullptr ? row->members : "";
         typed_next_member(&members, name);) {
        if (str_equal(row_text(a->body.json, name), TYPED_MARK)) {
            read_check(a->store, a->n, check);
            json_object_set_new(
                a->body.json, name,
                json_sprintf(REFERENCE_START "%" PRId64 ".%s.%s]", a->n, check, name));
            a->body.note = row_text(a->body.json, "note");
        }
    }
}

/* Parses a reference to an encrypted text. Returns the op's row and sets `member`, or returns 0 if
 * `stored` is no reference. */
static int64_t follow_reference(struct store *store, const char *stored,
                                char member[TYPED_STORED_SIZE])
{
    char text[TYPED_STORED_SIZE], check[CHECK_SIZE];
    int64_t op = 0;
    if (!str_starts(stored, REFERENCE_START) ||
        !str_copy(text, sizeof text, stored + strlen(REFERENCE_START))) {
        return 0;
    }
    char *first = strchr(text, '.'), *second = strrchr(text, '.'), *end = strrchr(text, ']');
    if (first == second || end == nullptr || end[1] != '\0') {
        return 0;
    }
    *first = *second = *end = '\0';
    if (!str_to_int(text, 1, INT64_MAX, &op)) {
        return 0;
    }
    read_check(store, op, check);
    str_copy(member, TYPED_STORED_SIZE, second + 1);
    return str_equal(check, first + 1) ? op : 0;
}

/* ---- reading ---- */

/* Returns a decrypted text cut to NOTE_MAX bytes, with control characters other than newlines
 * replaced by spaces. An unencrypted note is checked on arrival, but no rule could check this text
 * while it was encrypted. */
static const char *make_showable(struct arena *arena, const char *text)
{
    size_t len = strlen(text);
    if (len > NOTE_MAX) {
        for (len = NOTE_MAX; utf8_is_continuation(text[len]); len--) {
        }
    }
    char *copy = arena_strndup(arena, text, len);
    for (char *at = copy; *at != '\0'; at++) {
        if (((unsigned char)*at < 0x20 && *at != '\n') || *at == 0x7f) {
            *at = ' ';
        }
    }
    return copy;
}

static struct typed_text open_text(struct store *store, const struct hub_keys *keys, int64_t op,
                                   const char *member, struct arena *arena)
{
    enum sealed_state state;
    json_auto_t *opened = envelope_open(store, keys, op, &state);
    if (opened == nullptr) {
        bool is_erased = state == SEALED_ERASED && is_hub(store);
        return (struct typed_text){is_erased ? TYPED_ERASED : TYPED_SEALED, ""};
    }
    const char *text =
        make_showable(arena, row_text(json_object_get(opened, TYPED_IN_ENVELOPE), member));
    return (struct typed_text){text[0] != '\0' ? TYPED_READ : TYPED_NONE, text};
}

int64_t typed_find_op(struct store *store, const char *stored)
{
    char member[TYPED_STORED_SIZE];
    return follow_reference(store, stored, member);
}

struct typed_text typed_read(struct store *store, const struct hub_keys *keys, const char *stored,
                             struct arena *arena)
{
    char member[TYPED_STORED_SIZE];
    int64_t op = follow_reference(store, stored, member);
    if (op != 0) {
        return open_text(store, keys, op, member, arena);
    }
    if (stored[0] == '\0') {
        return (struct typed_text){TYPED_NONE, ""};
    }
    if (str_equal(stored, TYPED_MARK)) {
        return (struct typed_text){TYPED_SEALED, ""};
    }
    if (str_equal(stored, TYPED_ERASED_MARK)) {
        return (struct typed_text){TYPED_ERASED, ""};
    }
    return (struct typed_text){TYPED_READ, arena_strdup(arena, stored)};
}

struct typed_text typed_read_op(struct store *store, const struct hub_keys *keys, int64_t op,
                                const char *member, struct arena *arena)
{
    struct query *query = db_query(store->db,
                                   "SELECT o.body, coalesce(t.is_erased * t.has_text, 0) FROM op o"
                                   " LEFT JOIN typed_text t ON t.op = o.n WHERE o.n = ?1",
                                   "i", op);
    if (!query_next(query)) {
        return (struct typed_text){TYPED_NONE, ""};
    }
    json_auto_t *body = json_loads(query_text(query, 0), 0, nullptr);
    const char *value = arena_strdup(arena, row_text(body, member));
    bool is_erased = query_int(query, 1) != 0;
    query_end(query);
    if (str_equal(value, TYPED_MARK)) {
        return open_text(store, keys, op, member, arena);
    }
    if (value[0] == '\0' || (is_erased && !typed_is_ready(value))) {
        return (struct typed_text){value[0] == '\0' ? TYPED_NONE : TYPED_ERASED, ""};
    }
    return (struct typed_text){TYPED_READ, value};
}

bool typed_is_event_note(struct store *store, const char *event_kind, const char *stored)
{
    const struct typed_row *row = typed_find_row(store, op_kind_parse(event_kind));
    return str_equal(stored, TYPED_MARK) || str_starts(stored, REFERENCE_START) ||
           (row != nullptr && !row->is_public && row->members[0] != '\0' &&
            typed_is_text(row, stored));
}

const char *typed_say(enum lang lang, struct typed_text text)
{
    switch (text.state) {
    case TYPED_SEALED:
        return text_get(lang, MSG_TYPED_SEALED);
    case TYPED_ERASED:
        return text_get(lang, MSG_TYPED_ERASED);
    default:
        return text_said(lang, text.text);
    }
}
