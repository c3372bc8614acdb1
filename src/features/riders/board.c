#include "features/riders/board.h"

#include <stdio.h>
#include <stdlib.h>

#include <jansson.h>

#include "core/store/internal.h"

void board_mark(struct store *store, const struct board *board, const char *station)
{
    char key[CONTENT_ID_SIZE];
    snprintf(key, sizeof key, "%s/%s", station, board->topic);
    feed_mark(store, "board", key);
}

void board_put(struct store *store, const struct board *board, const char *station)
{
    char key[CONTENT_ID_SIZE], scope[CONTENT_ID_SIZE];
    snprintf(key, sizeof key, "%s/%s", station, board->topic);
    snprintf(scope, sizeof scope, "station:%s", station);
    json_t *body = board->make(store, station);
    char *text = json_dumps(body, JSON_COMPACT);
    if (db_int(store->db, 0, "SELECT 1 FROM feed WHERE tbl = 'board' AND key = ?1 AND body = ?2",
               "ss", key, text) == 0) {
        feed_put(store, "board", key, scope, text);
    }
    free(text);
    json_decref(body);
}

json_t *board_read(struct store *store, const struct board *board, const char *station)
{
    if (is_hub(store)) {
        return board->make(store, station);
    }
    struct query *query = db_query(store->db, "SELECT body FROM board WHERE key = ?1 || '/' || ?2",
                                   "ss", station, board->topic);
    json_t *body = query_next(query) ? json_loads(query_text(query, 0), 0, NULL) : NULL;
    query_end(query);
    return body;
}
