/* The printed slip. The caller resolves all texts to one language and lays them out here as a
 * display list; render paints the list off screen; the pixels come back and become the printer's
 * bytes. Order on paper: station, what, when or due, remarks, the order, where, who comes or calls,
 * what to bring, cost, the station's phone, number, QR, what the slip is good for. What, when and
 * the number are at least 36 dots (4.5 mm) of type, and so is the station unless its name is long.
 * The other facts have 28 dots or more, and the small print 24 dots (3 mm); 203 dpi, 8 dots a
 * millimetre. An ordinary receipt is at most 12 cm long on 80 mm paper. In large type nothing has
 * fewer than 32 dots (4 mm). A visitor's slip carries no name, phone number of theirs, or address;
 * an order slip, for the counter, carries them and what was asked and answered. Needs text_init().
 */
#ifndef LIB_PRINTER_SLIP_H
#define LIB_PRINTER_SLIP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "lib/printer/escpos.h"
#include "lib/ui/draw.h"
#include "lib/ui/text.h"

/* Paper 58 mm wide prints 384 dots, 80 mm 576. */
enum slip_paper { SLIP_PAPER_58, SLIP_PAPER_80 };

enum {
    SLIP_QR_MAX = 221, /* characters of a ticket's QR: version 8, level M */
    SLIP_USES_MAX = 6,
    SLIP_NOTES_MAX = 4,
    SLIP_ASKED_MAX = 60,
    SLIP_HEIGHT_MAX_PX = 163840, /* what four lines of everything need, and all of the answers */
};

/* "带什么" and "身份证"; a field whose text is NULL or "" is left out, a label may be NULL. */
struct slip_field {
    const char *label;
    const char *text;
};

/* GOAL: where one wants to go; NUMBER: of a building, to find one's way by. */
enum slip_spot_kind { SPOT_SIGN, SPOT_GOAL, SPOT_NUMBER };
/* A place on a plan, in permille of its width and height. */
struct slip_spot {
    int x, y;
    const char *label;
    enum slip_spot_kind kind;
};

/* A picture that content brings, black on white, with places and the way between two of them. */
struct slip_plan {
    const char *picture; /* its hash */
    int width, height;   /* of the picture: only how they compare counts */
    const struct slip_spot *spots;
    size_t spots_len;
    const struct slip_spot *way; /* its corners, without labels */
    size_t way_len;
};

/* NULL or "" leaves a part out, except for the title. Strings are copied. */
struct slip_data {
    const char *station;
    const char *reprint;    /* "补打": a framed mark at the very top */
    const char *title;      /* what */
    const char *warning;    /* what has to be done at once: framed, right below the title */
    struct slip_field when; /* when or due: white on black, the biggest */
    const char *remark;     /* waiting or provisional: framed, right below when */
    const char *offline;    /* made without a network: what that means */
    struct slip_field where;
    struct slip_field who;    /* who comes or calls */
    struct slip_field helper; /* staff who helped */
    struct slip_field bring;
    struct slip_field cost;
    struct slip_field notes[SLIP_NOTES_MAX]; /* further facts, such as a caution */
    struct slip_field phone;                 /* the station's; on an order slip the visitor's */
    struct slip_field asked[SLIP_ASKED_MAX]; /* questions and answers, each as long as it is */
    struct slip_field password;              /* a door's or locker's */
    struct slip_field number;                /* the ticket's, as XXX-XXXX-XXX */
    const char *qr;                          /* payload, at most SLIP_QR_MAX characters */
    const char *uses_title;                  /* what the slip is good for */
    const char *uses[SLIP_USES_MAX];
    const char *printed_at;
    const char *privacy; /* the last line */
    struct slip_field
        link; /* for a phone: a second code, out of the sight of a scanner at the first */
    const char *destroy;          /* what becomes of the paper: framed, the very last */
    const struct slip_plan *plan; /* below the remark; not of a slip that is kept */
    struct draw_image logo;       /* beside the station; not of a slip that is kept */
    bool is_large;                /* for a visitor who reads large type, however long it gets */
    bool has_answers_first;       /* They say what was ordered, so they follow the time. */
};
/* Has every text lie in arena, so that the slip outlives what it was made from. It shows no plan.
 */
void slip_data_keep(struct slip_data *data, struct arena *arena);

int slip_width_px(enum slip_paper paper);

/* For a printer of another width: 320 to 640 dots, a multiple of 8. */
void slip_layout_wide(const struct slip_data *data, int width_px,
                      const struct text_measure *measure, struct arena *arena,
                      struct draw_list *list);
/* Begins *list in arena and fills it, black on white with no other colours; its window is as wide
 * as the paper and as high as the slip. Nodes carry the texts, and the QR's payload, in reading
 * order. */
void slip_layout(const struct slip_data *data, enum slip_paper paper,
                 const struct text_measure *measure, struct arena *arena, struct draw_list *list);

/* Appends the printer's bytes for the painted list: pixels 0xAARRGGBB, row_px apart, of the size of
 * the list's window. arena is for scratch memory. */
void slip_put_job(struct buf *to, struct arena *arena, const uint32_t *pixels, int row_px,
                  int width_px, int height_px, const struct escpos_end *end);
/* How long a printer of so many mm/s works on a slip after it has taken the last byte (for struct
 * printer_job). */
int slip_print_ms(int height_px, int speed);

#endif
