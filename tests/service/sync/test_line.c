/* Whose line it is: which key a kiosk believes in after what it was told at the hub's address. */
#include <string.h>

#include "service/sync/line.h"
#include "support/check.h"
#include "support/fixture.h"
#include "support/link.h"

struct place {
    char folder[FOLDER_SIZE];
    struct test_clock clock;
    struct test_hub hub;
    struct test_kiosk kiosk;
    struct hub_keys other;
    struct buf body;
};

static void place_start(struct place *place)
{
    char token[96];
    *place = (struct place){.clock = {.wall = TEST_NOW, .random = 7}};
    folder_make(place->folder);
    link_hub_start(&place->hub, place->folder, &place->clock);
    link_token(&place->hub, token);
    link_kiosk_start(&place->kiosk, place->folder, "a.db", &place->clock, token);
    hub_keys_make(&place->hub.env, &place->other);
}

static void place_stop(struct place *place)
{
    buf_fini(&place->body);
    link_kiosk_stop(&place->kiosk);
    link_hub_stop(&place->hub);
    fixture_remove(place->folder);
}

/* The hub's word for a key that consists of this byte. */
static void write_word(struct place *place, const struct hub_keys *keys, int byte, int64_t n)
{
    struct line_word word = {.n = n};
    memset(word.spki, byte, sizeof word.spki);
    buf_clear(&place->body);
    line_word_write(keys, &word, &place->body);
}

static enum line_heard hear(struct place *place, struct line *line)
{
    return line_hear(line, place->kiosk.store, place->hub.keys.sign_public, place->body.data,
                     place->body.len);
}

static void open_again(struct place *place, struct line *line)
{
    line_open(place->kiosk.store, place->hub.keys.sign_public, line);
}

static void test_keys_in_turn(void)
{
    struct place place;
    struct line line;
    place_start(&place);
    open_again(&place, &line);
    CHECK_INT(line.proof, LINE_BY_NOTHING);

    write_word(&place, &place.hub.keys, 1, 100);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.proof, LINE_BY_WORD);
    CHECK_INT(line.word.spki[0], 1);
    write_word(&place, &place.hub.keys, 2, 101);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.word.spki[0], 2);

    /* The old key, stolen: not even after a restart, and the new one holds as soon as it is back.
     */
    open_again(&place, &line);
    CHECK_INT(line.proof, LINE_BY_WORD);
    CHECK_INT(line.word.n, 101);
    write_word(&place, &place.hub.keys, 1, 100);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.proof, LINE_BY_AUTHORITY);
    CHECK_INT(hear(&place, &line), LINE_UNPROVED);
    write_word(&place, &place.hub.keys, 1, 101);
    CHECK_INT(hear(&place, &line), LINE_UNPROVED);
    write_word(&place, &place.hub.keys, 2, 101);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.proof, LINE_BY_WORD);
    CHECK_INT(line.word.spki[0], 2);
    place_stop(&place);
}

/* A proxy that came in front of the hub hands its word on, or has none. */
static void test_a_proxy(void)
{
    struct place place;
    struct line line;
    place_start(&place);
    open_again(&place, &line);
    write_word(&place, &place.hub.keys, 1, 100);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.proof, LINE_BY_AUTHORITY);
    open_again(&place, &line);
    buf_clear(&place.body);
    buf_puts(&place.body, "<title>Welcome</title>");
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    CHECK_INT(line.proof, LINE_BY_AUTHORITY);
    CHECK_INT(hear(&place, &line), LINE_UNPROVED);
    place_stop(&place);
}

static void test_other_words(void)
{
    struct place place;
    struct line line;
    place_start(&place);
    open_again(&place, &line);
    write_word(&place, &place.other, 1, 100);
    CHECK_INT(hear(&place, &line), LINE_OTHER_HUB);
    CHECK_INT(line.proof, LINE_BY_NOTHING);
    CHECK_INT(line.word.n, 0);

    /* What one hub has said is nothing to a kiosk that another one takes over. */
    write_word(&place, &place.hub.keys, 1, 100);
    CHECK_INT(hear(&place, &line), LINE_AGAIN);
    line_open(place.kiosk.store, place.other.sign_public, &line);
    CHECK_INT(line.proof, LINE_BY_NOTHING);
    CHECK_INT(line.word.n, 0);

    static const char *const rows[] = {
        "",
        "{}",
        "[]",
        "null",
        "{\"n\":1}",
        "{\"n\":-1,\"spki\":\"00\",\"signature\":\"00\"}",
        "{\"n\":\"7\",\"spki\":7,\"signature\":7}",
    };
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        line.proof = LINE_BY_NOTHING;
        CHECK_INT(line_hear(&line, place.kiosk.store, place.hub.keys.sign_public, rows[i],
                            strlen(rows[i])),
                  LINE_AGAIN);
        CHECK_INT(line.proof, LINE_BY_AUTHORITY);
        CHECK_INT(line_hear(&line, place.kiosk.store, place.hub.keys.sign_public, rows[i],
                            strlen(rows[i])),
                  LINE_UNPROVED);
    }
    place_stop(&place);
}

int main(void)
{
    test_keys_in_turn();
    test_a_proxy();
    test_other_words();
    return check_done();
}
