/* The parts that frame every screen: header, hero, steps, bottom bar, pager, dialog.
 * Same rules as widget.h. */
#ifndef LIB_UI_PAGE_H
#define LIB_UI_PAGE_H

#include "lib/ui/widget.h"

/* The whole window in the page's colour; first of all. */
void page_background(const struct ui *ui);

enum tool_kind { TOOL_PLAIN, TOOL_END };
struct tool {
    struct tap tap;
    const char *label, *icon;
    enum tool_kind kind; /* TOOL_END stands out in white */
};
struct page_header {
    const char *title, *line; /* the station; date and time */
    /* Shown in their place upright in large type, where the tools leave little room; or NULL. */
    const char *brief_title, *brief_line;
    /* In the title's place while there is no network, role alert; since when and what waits. */
    const char *offline, *offline_more;
    const char *offline_icon; /* NULL: a broken network's */
    /* The phone numbers of an open alarm, role alert. They take the place of all these texts. */
    const char *alarm, *alarm_spoken;
    struct draw_image logo; /* It is left out where the texts need its room. */
    const struct tool *tools;
    size_t n_tools;
};
/* Puts the logo on a white plate at the left of `box`, as high as that. Returns the width that it
 * takes with the gap after it, which is 0 in high contrast. Visitors of a station without a logo
 * see the standard one. */
int page_logo(const struct ui *ui, struct box box, struct draw_image logo);
/* Style's header_px high. */
int page_header(const struct ui *ui, struct box box, const struct page_header *header);
/* The tools as a band at the foot of box, above the bottom bar, for a visitor who sits. */
int page_tool_strip(const struct ui *ui, struct box box, const struct tool *tools, size_t n);

/* The accent's field under the header: an eyebrow, a title, a line, a badge. It reaches extra_px
 * further down, for cards that are drawn over it; the height returned includes that. */
enum hero_icon { HERO_BADGE, HERO_SEAL }; /* a rounded square, or a round one for results */
struct page_hero {
    const char *eyebrow, *title, *line, *icon;
    enum hero_icon icon_kind;
    int extra_px;
    int least_px; /* no lower than this, extra_px aside */
    size_t
        title_lines; /* beside the content the title is smaller if so many hold it then; 0: any */
    bool is_bare;    /* its field is there already */
};
int page_hero(const struct ui *ui, struct box box, const struct page_hero *hero);
/* The same as one low band across a wide window: the other words stand beside the title. */
int page_band(const struct ui *ui, struct box box, const struct page_hero *hero);
/* The hero as a poster that fills the box: a large icon above centred words. It needs an icon. */
bool page_poster_fits(const struct ui *ui, struct box box, const struct page_hero *hero);
void page_poster(const struct ui *ui, struct box box, const struct page_hero *hero);

/* The header's colour, continued behind a page's title and the top of its first card. */
enum page_field_kind {
    PAGE_FIELD_LIST,    /* a low title, with the line beside it */
    PAGE_FIELD_GREETING /* a large title above the line, and the trim where these leave it room */
};
struct page_field {
    enum page_field_kind kind;
    const char *title, *line;
    const char *seal; /* an icon on a disc before a greeting; may be NULL */
    int least_px;     /* the words take at least this height */
    int overlap_px;   /* the colour goes on this far below them */
    int indent_px;    /* the words begin this much further right, beside a card */
};
/* Draws from box.y down, across box. Returns the height of the words, where the first card begins.
 */
int page_field(const struct ui *ui, struct box box, const struct page_field *field);

/* A plain page title with a line, a tag or chips at its right being drawn by the caller. */
int page_title(const struct ui *ui, struct box box, const char *title, const char *line);
/* A section's heading with a quiet hint beside it. */
int page_section(const struct ui *ui, struct box box, const char *title, const char *hint);

/* A bar for each step, and the name of the current one, which is counted from 0. */
int page_steps(const struct ui *ui, struct box box, const char *const *names, size_t n,
               size_t current);

/* Fixed at the window's foot: the small square that brings the content down, back and home (label
 * NULL: left out), then mains, which share what is left; the primary action comes last. */
struct page_bottom {
    struct button reach, back, home;
    const struct button *mains;
    size_t n_mains;
    bool is_low; /* no higher than its buttons need */
    bool is_home; /* Its last button may be Emergency, which has a place of its own. */
};
/* In red and gold, draws the dark corner at the right end of `bar` on which Emergency will lie. */
void page_alarm_corner(const struct ui *ui, struct box bar, struct box button);
/* Draws at the foot of box and returns the height used; what is above is free for content. */
int page_bottom(const struct ui *ui, struct box box, const struct page_bottom *bottom);

/* Buttons to the screen before and after, with a line at the left that counts them. */
struct page_pager {
    const char *line;
    const char *brief; /* shown where the line does not fit; may be NULL */
    struct button up, down;
};
int page_pager(const struct ui *ui, struct box box, const struct page_pager *pager);

/* A list that scrolls: node and clip around what is drawn between begin and end. */
struct page_scroll {
    const char *id, *name;
    int offset_px, extent_px;
};
void page_scroll_begin(const struct ui *ui, struct box box, const struct page_scroll *scroll);
void page_scroll_end(const struct ui *ui);

/* Dims the window; ring_permille is what is left of the time. */
struct page_dialog {
    int ring_permille; /* below 0: no ring; it is also left out where it does not fit */
    const char *ring_icon;
    const char *title, *line;
    const char *line_spoken;  /* in the line's place; may be NULL */
    struct button go_on, end; /* go_on is 220 high; end may have label NULL */
    /* It asks who stands there: nothing of the page shows, and end is as large as go_on. */
    bool is_who;
    struct button help; /* stands apart, at the bottom right; its label may be NULL */
};
void page_dialog(const struct ui *ui, const struct page_dialog *dialog);

#endif
