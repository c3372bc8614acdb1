#include "service/api/cursor.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "lib/db/db.h"

/* This limit lets a cursor's `turn` be increased without overflow. */
#define TURN_MAX (INT64_MAX / 2)

void api_cursor_write(const struct api_cursor *cursor, char out[API_CURSOR_TEXT_SIZE])
{
    (void)snprintf(out, API_CURSOR_TEXT_SIZE, "c%" PRId64 "_%s_%s", cursor->turn, cursor->ticket,
                   cursor->mark);
}

/* Copies the text up to the next underscore, and moves past both. */
static bool take_part(const char **at, char *out, size_t size)
{
    size_t len = strcspn(*at, "_");
    if (len >= size) {
        return false;
    }
    memcpy(out, *at, len);
    out[len] = '\0';
    *at += len + ((*at)[len] != '\0');
    return true;
}

bool api_cursor_parse(const char *text, struct api_cursor *out)
{
    char turn[24], ticket[TICKET_SIZE], again[API_CURSOR_TEXT_SIZE];
    struct api_cursor cursor = {};
    const char *at = text;
    if (!take_part(&at, turn, sizeof turn) || !take_part(&at, ticket, sizeof ticket) ||
        !take_part(&at, cursor.mark, sizeof cursor.mark) || turn[0] == '\0' ||
        !str_to_int(turn + 1, 0, TURN_MAX, &cursor.turn) ||
        (ticket[0] != '\0' && !number_parse(ticket, cursor.ticket)) ||
        strspn(cursor.mark, "0123456789abcdef") !=
            (cursor.turn != 0 ? API_CURSOR_MARK_SIZE - 1 : 0) ||
        (cursor.turn == 0 && (ticket[0] != '\0' || cursor.mark[0] != '\0'))) {
        return false;
    }
    api_cursor_write(&cursor, again);
    *out = cursor;
    return str_equal(again, text);
}

void api_cursor_mark(struct store *store, const struct env *env, struct api_cursor *cursor)
{
    cursor->mark[0] = '\0';
    struct query *row = db_query(store_db(store), "SELECT id, arrived_at FROM op WHERE n = ?1", "i",
                                 cursor->turn / API_TURNS_PER_OP);
    if (query_next(row)) {
        unsigned char hash[HASH_SIZE];
        SCOPED_BUF marked = {};
        size_t len = 0;
        const void *id = query_blob(row, 0, &len);
        buf_append(&marked, id, len);
        buf_put_u64(&marked, (uint64_t)query_int(row, 1));
        query_end(row);
        env->hash(env->ctx, marked.data, marked.len, hash);
        hex_encode(hash, (API_CURSOR_MARK_SIZE - 1) / 2, cursor->mark);
    }
}

bool api_cursor_holds(struct store *store, const struct env *env, const struct api_cursor *cursor)
{
    struct api_cursor now = *cursor;
    api_cursor_mark(store, env, &now);
    return str_equal(now.mark, cursor->mark);
}
