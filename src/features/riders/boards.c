/* The boards there are (features/riders/board.h), as rows of the feed under STATION/TOPIC. */
#include <stdio.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/riders/amenity.h"
#include "features/riders/concern.h"
#include "features/riders/sighting.h"

static const struct board *const boards[] = {&amenity_board, &sighting_board, &concern_board};

static void put_board(struct store *store, const char *key)
{
    char station[KIOSK_ID_SIZE];
    int len = (int)strcspn(key, "/");
    snprintf(station, sizeof station, "%.*s", len, key);
    for (size_t i = 0; i < sizeof boards / sizeof boards[0]; i++) {
        if (str_equal(boards[i]->topic, key + len + 1)) {
            board_put(store, boards[i], station);
        }
    }
}

static void merge_board(struct store *store, const char *key, const char *text, const json_t *body)
{
    db_run(store->db,
           "INSERT INTO board(key, body) VALUES(?1, ?2)"
           " ON CONFLICT(key) DO UPDATE SET body = excluded.body",
           "ss", key, body != NULL ? text : "{}");
}

static void drop_boards(struct store *store, const char *own)
{
    (void)own;
    db_run(store->db,
           "DELETE FROM board WHERE key NOT IN (SELECT key FROM stage WHERE tbl = 'board')", "");
}

static const struct replica_row rows[] = {
    {"board", PHASE_LAST, put_board, merge_board, drop_boards, NULL, NULL},
    {0},
};
const struct mechanism mechanism_boards = {.rows = rows};
