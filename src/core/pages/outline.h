/* A page for staff as data. The studio and the ledgers say what stands on theirs in this way; the
 * terminal (src/kiosk/screens/pages) and the counter's PC only draw it and bring back which part
 * was touched. Header only. */
#ifndef CORE_PAGES_OUTLINE_H
#define CORE_PAGES_OUTLINE_H

#include <stdbool.h>
#include <stddef.h>

struct ledger_field;
struct menu_item;

enum outline_part_kind {
    OUTLINE_NOTE,    /* something to know, in its tone; it may lead to where that is mended */
    OUTLINE_HEADING, /* of what follows */
    OUTLINE_ROW,     /* a line of a list; it may only tell something */
    OUTLINE_FACT,    /* `line` is what is so of `label` */
    OUTLINE_BUTTON,  /* at the end of the row before it */
    OUTLINE_CHOICE,  /* one of several */
    OUTLINE_TAB,     /* another view of this page */
    OUTLINE_TOOL,    /* a small button among others */
    OUTLINE_ICON,    /* one of a grid of pictures */
    OUTLINE_DAY,     /* one of a month's, in its `column` from Monday */
    OUTLINE_TILE,    /* one of the menu's */
    OUTLINE_MAIN,    /* the page's main button; at most one */
    /* Cells that follow each other are a table; `column` 0 begins a row. The first row is its head,
     * and column 0 has the heads of the rows. `line` is small: a unit, 补录. */
    OUTLINE_CELL,
    /* The picture of the content's map that `icon` names. With `go`, a touch on it leads to that
     * path and "/X-Y", the spot in permille. */
    OUTLINE_MAP,
    OUTLINE_PIN,    /* on the map before it: `label` is what stands there, `line` its number */
    OUTLINE_LEGEND, /* behind the pins: what a mark or shade means */
    /* The rest are for ledgers, and are turned into the kinds above before a kiosk gets them. */
    /* The head of a column (core/pages/table.h). The ROWs that follow the heads are a table, in
     * which their `line` is not shown. With `go` it sorts, and is OUTLINE_CHOSEN while it does. */
    OUTLINE_COLUMN,
    /* The next cell of the ROW before it, whose own label fills its `column`. `label` has the tone
     * or mark, `line` is small, and `tag` is a tag. A kiosk shows the values as the row's line, if
     * that is NULL. */
    OUTLINE_VALUE,
    /* A sentence in its tone under the ROW before it, after that row's VALUEs and BUTTONs. BUTTONs
     * of its own may follow. */
    OUTLINE_REMARK,
    OUTLINE_FIELD,  /* added by ledger_field (core/pages/form.h) */
    OUTLINE_FILTER, /* added by ledger_filter and ledger_search */
};
enum outline_state { OUTLINE_PLAIN, OUTLINE_CHOSEN, OUTLINE_DISABLED };
enum outline_tone { OUTLINE_INFO, OUTLINE_GOOD, OUTLINE_CAUTION, OUTLINE_WRONG };
/* 红黄蓝, in the order of enum attention. */
enum outline_mark { OUTLINE_UNMARKED, OUTLINE_BLUE, OUTLINE_YELLOW, OUTLINE_RED };
enum { OUTLINE_COLUMNS_MAX = 64, OUTLINE_SHADES = 4, OUTLINE_PERMILLE = 1000 };

/* Texts may be NULL. It can be touched if it has `go` or `deed`, and has an id then. */
struct outline_part {
    enum outline_part_kind kind;
    enum outline_state state;
    enum outline_tone tone; /* NOTE; ROW: of its tag */
    enum outline_mark mark; /* CELL, PIN, LEGEND, and a ROW's tag; `tag` is the colour's word */
    int shade;              /* PIN, LEGEND without a mark: 1 to OUTLINE_SHADES, the most; 0: none */
    int x, y;               /* PIN: in permille of the picture */
    const char *id;         /* its own on this page, and the same whenever the page is made */
    const char *label, *line, *icon;
    const char *tag;  /* ROW: a word at its end, such as the answer that a touch turns round */
    const char *go;   /* a path: it only leads there */
    const void *deed; /* … or does something, which its maker knows */
    bool is_final;    /* … that goes out to the terminals */
    /* MAIN: nobody is expected to go on with it. HEADING: a browser shows it, and all up to the
     * next heading, in the right column. BUTTON: it is a quiet link. */
    bool is_aside;
    /* BUTTON: it is kept away from the place of its row's usual button, so that a second touch does
     * not undo the first. */
    bool undoes;
    bool is_personal; /* it tells of somebody: shown, and never said aloud */
    int column;       /* DAY, CELL; TOOL beside tiles: 0 those that change with the choice */
    const struct menu_item *tile; /* TILE */
    bool is_resting;              /* … visitors do not see it at all times; `line` says when */
    /* ROW, BUTTON, CELL, TOOL, MAIN with `go`: a browser shows that page within this one, under the
     * row or table, and its deeds return here. In such a page: the link stays in that place. */
    bool opens_here;
    bool submits;        /* MAIN, TOOL: it sends the page's form (core/pages/form.h) */
    bool takes_ticks;    /* TOOL with `go`: that page gets the ticked rows; not shown at a kiosk */
    bool is_for_browser; /* it is not shown at a kiosk, nor are a ROW's values and buttons */
    bool is_number;      /* COLUMN: it is aligned to the right */
    const char *tick;    /* ROW of a table: it can be ticked, and this id then stands for it */
    int amount, most;    /* VALUE: a bar, if `most` is above 0 */
    const struct ledger_field *field; /* FIELD, FILTER */
};

struct outline {
    const char *title, *line;
    const struct outline_part *parts;
    size_t n;
};

#endif
