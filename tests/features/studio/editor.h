/* Somebody at the studio, in a world (support/world.h) with the content of tests/support/station.
 * After each touch this does what a terminal's shell or the counter's page does: keeps the draft,
 * signs and stores what is published. Nothing travels unless the test carries it. */
#ifndef FEATURES_STUDIO_EDITOR_H
#define FEATURES_STUDIO_EDITOR_H

#include "features/studio/studio.h"
#include "support/hire.h"

enum { AT_HUB = -1, HILL_KIOSK = 2 };

/* With two kiosks of demo. */
void station_start(struct world *world);
/* A second station, hill, with the third kiosk. Its only menu is for residents, and has the tiles
 * book, report and request. */
void station_add_hill(struct world *world);
/* A kiosk says what it shows, and who has a draft there. False: its disk has failed. */
bool station_answer(struct world *world, int kiosk);
/* What is due happens, and everybody hears and answers everything. */
void station_settle(struct world *world);
/* Days go by without anybody's doing anything. */
void station_wait(struct world *world, int days);

/* What is in force for a station at a kiosk or AT_HUB, as a copy (core/content/diff/copy.h); the
 * caller's. */
json_t *station_content(struct world *world, int at, const char *station);
/* Whether both kiosks of demo have just what the hub has. */
bool station_agrees(struct world *world);
/* The ids of the tiles that residents see there now, with blanks between them. Static storage. */
const char *station_tiles(struct world *world, int at, const char *station);
/* The Chinese name of a tile of the residents' usual menu. Static storage. */
const char *station_name(struct world *world, int at, const char *station, const char *tile);

struct editor {
    struct world *world;
    const struct clerk *clerk;
    int at; /* a kiosk, or AT_HUB */
    enum lang lang;
    bool is_offline;
    bool is_line_fast; /* the hub has answered an op before the studio hears of it */
    struct studio *studio;
    char path[STUDIO_PATH_SIZE];
    struct verdict verdict; /* of the last op, where it was made */
    bool has_failed;        /* the disk has */
    struct arena arena;
};
/* Of demo; at the third kiosk of hill. */
void editor_open(struct editor *editor, struct world *world, const struct clerk *clerk, int at);
void editor_close(struct editor *editor);

/* Steps with blanks between them; one that cannot be taken fails the test.
 *
 *   ID  ID*        touches the part of this id, or the first that begins so
 *   =ZH  =ZH|EN    types; _ stands for a blank
 *   ID>ID          drags
 *   @PATH          opens this page
 *   &PATH          opens it with its own draft, as a browser does
 */
void editor_do(struct editor *editor, const char *script);
void editor_write(struct editor *editor, const char *zh, const char *en);
/* As it is now; valid until the next call with this editor. */
struct studio_page editor_page(struct editor *editor);
/* Whether a part can be touched, and whether these words stand anywhere on the page. */
bool editor_can(struct editor *editor, const char *id);
bool editor_reads(struct editor *editor, const char *words);
/* The verdict of an op that no studio would make: the members of its body, besides "by". */
struct verdict editor_send(struct editor *editor, enum op_kind kind, const char *members);

#endif
