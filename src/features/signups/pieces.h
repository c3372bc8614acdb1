/* Cuts one line or cell of a sign-up list into pieces, such as a name, a phone number or a count.
 * Only separators, labels and ornaments give no piece. */
#ifndef FEATURES_SIGNUPS_PIECES_H
#define FEATURES_SIGNUPS_PIECES_H

#include "base/arena.h"
#include "features/signups/names.h"

enum signup_piece_kind {
    PIECE_UNKNOWN,
    PIECE_NAME,
    PIECE_PHONE,      /* a phone number; `text` is normalised, without spaces or dashes */
    PIECE_FLAT,       /* a flat number, such as 3-2-501 */
    PIECE_DIGITS,     /* a number without a unit */
    PIECE_TOTAL,      /* the number of people, such as 3人 or 夫妻俩 (the couple) */
    PIECE_MIXED,      /* adults and children, such as 一大两小, which is a total too */
    PIECE_COMPANIONS, /* further people, such as +女儿 or 带两个孩子 (with two children) */
    PIECE_AGE,        /* an age, such as 7岁; a school year has the `value` 0 */
    PIECE_REMARK,     /* 坐轮椅 */
    PIECE_AND,
    PIECE_CHILD_LABEL,
    PIECE_ADULT_LABEL,
    PIECE_NOTHING,
};

struct signup_piece {
    enum signup_piece_kind kind;
    const char *text;
    int value; /* the number of people, the age in years, or the value of a bare number */
    /* A total such as 夫妻 (couple) or 2大 (2 adults) may be only some of the people who come. */
    bool is_group;
    bool lacks_room; /* The flat number stops before its room, as in 3栋 (building 3). */
    enum signup_name_kind name;
    char sign; /* "+" or "-" if that is the last separator before the piece, and else 0 */
};

constexpr size_t SIGNUP_PIECES_MAX = 24;

/* The pieces of one line. If the line has too many, the last is PIECE_UNKNOWN. */
struct signup_pieces {
    struct signup_piece all[SIGNUP_PIECES_MAX];
    size_t n;
};

/* Cuts the text into pieces and appends them to `out`. Its full-width signs must already be
 * ASCII. */
void signup_pieces_cut(const char *text, struct arena *arena, struct signup_pieces *out);
bool signup_pieces_begin_with_name(const char *text);
void signup_pieces_add(struct signup_pieces *pieces, struct signup_piece piece);

#endif
