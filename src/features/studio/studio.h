/* 改菜单: one member's editing of one station's content, without a screen. It holds the draft with
 * its undo, says what stands on each of its pages, and does what a part of a page is for; the
 * terminal (src/kiosk/screens/pages) and the counter's PC only draw pages and bring back which part
 * was touched. So both have the same studio, in the same words.
 *
 * It reads a store and writes none: the caller keeps the draft (studio_take_draft) and sends what
 * is published. A page is named by a path, of letters, digits and "-_./"; whatever path is asked
 * for, a page comes, the nearest that there is. One thread at a time. */
#ifndef FEATURES_STUDIO_STUDIO_H
#define FEATURES_STUDIO_STUDIO_H

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "base/buf.h"
#include "core/content/catalogue/catalogue.h"
#include "core/domain/member.h"
#include "core/pages/outline.h"
#include "core/store/store.h"

struct studio;

enum { STUDIO_PATH_SIZE = 160, STUDIO_BODY_SIZE = OP_BODY_MAX - 200 /* a signature follows */ };
/* The id of 返回, which every page has. */
#define STUDIO_UP "up"
/* That of the note that says that tiles can be dragged, for whoever shows them as a list. */
#define STUDIO_DRAG_HINT "hint"
/* Paths that lead out of it: back to the desk, and to two of the desk's own pages. */
#define STUDIO_TO_DESK "out/desk"
#define STUDIO_TO_CALL_OFF "out/off"
#define STUDIO_TO_TELL "out/tell"
/* "" is the menu that was looked at last; these are pages that others lead to. */
#define STUDIO_REVIEW "review"
#define STUDIO_RECORDS "records"

enum studio_input_kind {
    STUDIO_NO_INPUT,
    STUDIO_LINE,  /* words in both languages, of which the English may stay empty */
    STUDIO_LINES, /* the same with line breaks */
    STUDIO_PHONE,
    STUDIO_CLOCK, /* 830, 0830 and 8:30 are the same */
};
struct studio_input {
    enum studio_input_kind kind;
    const char *text[LANG_COUNT]; /* as it is now; what has no language stands under LANG_ZH */
    int most[LANG_COUNT];         /* characters */
    const struct menu_item *tile; /* whose words these are; NULL: no tile's */
    bool is_tile_line;            /* … its second line, else its name */
};

enum studio_look {
    STUDIO_LIST,    /* its parts one after the other */
    STUDIO_ARRANGE, /* the tiles as home has them, with tools beside them */
    STUDIO_PREVIEW, /* home itself, as visitors will see it at `at` */
};

/* In the arena, and in the studio until it changes. */
struct studio_page {
    const char *path, *up; /* its own, and where 返回 leads */
    const char *title, *line;
    enum studio_look look;
    const struct outline_part *parts;
    size_t n;
    struct studio_input input;
    /* Where a menu is shown or its words are written: */
    const struct catalogue *catalogue; /* with the draft in it */
    const struct menu *menu;
    instant at;
};

static inline struct outline studio_outline(const struct studio_page *page)
{
    return (struct outline){page->title, page->line, page->parts, page->n};
}

/* What the caller knows of the world. */
struct studio_world {
    struct store *store; /* read during the call, and by pages and touches until the next one */
    instant now;
    bool is_offline;  /* this is a terminal that does not reach its hub */
    bool is_at_kiosk; /* and not on the staff web page */
    bool is_alone;    /* the kiosk has no hub, so there is no staff web page */
    /* The hub's resettle_station (service/setup/stopping/resettle.h). A kiosk has NULL, because it
     * lacks the example programmes. */
    struct json_t *(*resettle)(struct store *store, const char *station,
                               const struct json_t *content, const struct json_t *undoing,
                               bool is_taken_back, day_number today);
};

/* With the member's draft, where there is one. The member must be allowed to (publication_may). */
void studio_open(const struct studio_world *world, const struct member *member, const char *station,
                 struct studio **out);
void studio_close(struct studio *studio);
/* Data or time may have changed. What others have published goes under the draft; where that is the
 * same thing, the draft's edit waits for a decision. */
void studio_follow(struct studio *studio, const struct studio_world *world);
/* How many have booked a session, for whoever moves it. */
void studio_note_seats(struct studio *studio, const char *session, int seats, bool is_off);
/* Forgets those notes, and notes the sessions of any date that staff have called off. */
void studio_reset_seats(struct studio *studio, const struct catalogue *in_force);
/* The path of what this audience sees on home today. */
const char *studio_path_of(const struct studio *studio, enum visitor visitor, struct arena *arena);
/* From one preview to what that audience sees on the same day. */
const char *studio_preview_of(const struct studio *studio, const char *path, enum visitor visitor,
                              struct arena *arena);

struct studio_page studio_page(const struct studio *studio, const char *path, enum lang lang,
                               struct arena *arena);

/* What follows a touch: the page to show; or an op to be signed and sent first, of which
 * studio_answered must hear. */
struct studio_next {
    char path[STUDIO_PATH_SIZE];
    enum op_kind kind;
    const char *body; /* NULL: there is none; the studio's, until it hears */
};
/* The part with this id was touched. One that is not there any more does nothing. */
struct studio_next studio_touch(struct studio *studio, const char *path, const char *id,
                                enum lang lang);
/* One tile was dragged onto the other; both by their parts' ids. */
struct studio_next studio_drag(struct studio *studio, const char *path, const char *id,
                               const char *onto, enum lang lang);
/* What was typed into the page's input. Where it is not taken the path stays, and the page says
 * why.
 */
struct studio_next studio_write(struct studio *studio, const char *path,
                                const char *const text[LANG_COUNT], enum lang lang);
/* A page whose main button `submits` sends its choices with the text. Call this with the ids of
 * the chosen parts just before studio_write. A choice with `tick` is a tick. */
void studio_choose(struct studio *studio, const char *path, const char *const *ids, size_t n);
/* Of what an input began with. Ask before studio_write: true says, also on the page, that somebody
 * has changed that since, and what was typed is not to be written before the member has seen it. */
uint64_t studio_stamp(const struct studio_input *input);
bool studio_is_stale(struct studio *studio, const char *path, uint64_t stamp, enum lang lang);
/* What studio_write would have against it, while it is typed; NULL: nothing. */
const char *studio_try(const struct studio *studio, const char *path,
                       const char *const text[LANG_COUNT], enum lang lang, struct arena *arena);
/* status not OK: nothing was stored. Call studio_follow before and after. */
struct studio_next studio_answered(struct studio *studio, enum status status,
                                   const struct verdict *verdict, const struct op_id *op,
                                   enum lang lang);

/* Appends what unpublished_keep takes, if the draft has changed since this was asked last. */
bool studio_take_draft(struct studio *studio, struct buf *out);
/* For a page that reviews the draft or a take-back: a hash of the draft and of the page's warnings,
 * which is the same in every studio that would show the same. 0 for any other page. */
uint64_t studio_stamp_review(const struct studio *studio, const struct studio_page *page);
/* It could not be kept: the next page says so. */
void studio_lost_draft(struct studio *studio, enum lang lang);

/* For the desk's own page: a reminder of what is unpublished at the station, in the arena, the
 * member's own first; NULL: nothing is. */
const char *studio_reminder(struct store *store, const struct member *member, const char *station,
                            enum lang lang, struct arena *arena);

#endif
