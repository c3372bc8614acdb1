#include "features/signups/cells.h"

#include <string.h>

#include "base/str.h"
#include "features/signups/words.h"

enum role {
    ROLE_NUMBER,
    ROLE_NAME,
    ROLE_CHILD,
    ROLE_ADULT,
    ROLE_PHONE,
    ROLE_TOTAL,
    ROLE_AGE,
    ROLE_REMARK,
    ROLE_UNUSED, /* A column that a booking has no use for, such as an address. */
    ROLE_UNKNOWN,
};

constexpr int NUMBER_MAX = 9999;

static enum role find_role(const char *head)
{
    static const enum msg heads[ROLE_UNKNOWN] = {
        MSG_SIGNUP_WORD_HEAD_NUMBER,  MSG_SIGNUP_WORD_HEAD_NAME,   MSG_SIGNUP_WORD_CHILD_LABELS,
        MSG_SIGNUP_WORD_ADULT_LABELS, MSG_SIGNUP_WORD_HEAD_PHONE,  MSG_SIGNUP_WORD_HEAD_TOTAL,
        MSG_SIGNUP_WORD_HEAD_AGE,     MSG_SIGNUP_WORD_HEAD_REMARK, MSG_SIGNUP_WORD_HEAD_UNUSED};
    enum role role = 0;
    while (role < ROLE_UNKNOWN && !signup_words_have(head, heads[role])) {
        role++;
    }
    return role;
}

/* Returns the next cell without spaces at its ends, and "" after the last. */
static const char *take_cell(const char **at, struct arena *arena)
{
    const char *cell = *at + strspn(*at, " ");
    size_t len = strcspn(cell, "\t");
    *at = cell + len + (cell[len] == '\t');
    while (len > 0 && cell[len - 1] == ' ') {
        len--;
    }
    return arena_strndup(arena, cell, len);
}

bool signup_cells_are_heads(const char *line, struct arena *arena)
{
    bool has_name = false;
    for (const char *at = line; strchr(line, '\t') != nullptr && *at != '\0';) {
        enum role role = find_role(take_cell(&at, arena));
        has_name = has_name || role == ROLE_NAME || role == ROLE_CHILD;
    }
    return has_name;
}

static bool suits(enum role role, enum signup_piece_kind kind)
{
    switch (role) {
    case ROLE_PHONE:
        return kind == PIECE_PHONE || kind == PIECE_DIGITS;
    case ROLE_TOTAL:
        return kind == PIECE_TOTAL || kind == PIECE_MIXED;
    case ROLE_AGE:
        return kind == PIECE_AGE;
    case ROLE_REMARK:
        return kind == PIECE_REMARK || kind == PIECE_AGE || kind == PIECE_COMPANIONS;
    default:
        return true;
    }
}

static void add_cell(enum role role, const char *cell, struct arena *arena,
                     struct signup_pieces *out)
{
    struct signup_pieces own = {};
    signup_pieces_cut(cell, arena, &own);
    /* A cell with only separators counts as unknown, because a dash for the number of people may
     * mean nobody. */
    if (own.n == 0 && role != ROLE_REMARK) {
        signup_pieces_add(out, (struct signup_piece){PIECE_UNKNOWN, .text = cell});
    }
    for (size_t i = 0; i < own.n; i++) {
        struct signup_piece piece = own.all[i];
        if (piece.kind == PIECE_DIGITS && own.n == 1 && (role == ROLE_TOTAL || role == ROLE_AGE)) {
            piece.kind = role == ROLE_TOTAL ? PIECE_TOTAL : PIECE_AGE;
        }
        if (!suits(role, piece.kind)) {
            piece.kind = PIECE_UNKNOWN;
        }
        if (piece.kind == PIECE_NAME && (role == ROLE_CHILD || role == ROLE_ADULT)) {
            signup_pieces_add(out, (struct signup_piece){role == ROLE_CHILD ? PIECE_CHILD_LABEL
                                                                            : PIECE_ADULT_LABEL,
                                                         .text = cell});
        }
        signup_pieces_add(out, piece);
    }
}

bool signup_cells_read(const char *heads, const char *row, const struct signup_format *format,
                       struct arena *arena, struct signup *out)
{
    struct signup_pieces pieces = {};
    bool lacks_total = false;
    *out = (struct signup){.text = ""};
    while (*row != '\0' || *heads != '\0') {
        const char *head = take_cell(&heads, arena), *cell = take_cell(&row, arena);
        enum role role = find_role(head);
        int64_t number = 0;
        lacks_total = lacks_total || (role == ROLE_TOTAL && cell[0] == '\0');
        if (role == ROLE_NUMBER && str_to_int(cell, 0, NUMBER_MAX, &number)) {
            out->number = (int)number;
            continue;
        }
        if (cell[0] == '\0' ||
            (role == ROLE_REMARK && signup_words_have(cell, MSG_SIGNUP_WORD_NO_REMARK))) {
            continue;
        }
        out->text = arena_printf(arena, "%s%s%s", out->text, out->text[0] != '\0' ? " " : "", cell);
        if (role == ROLE_NUMBER || role == ROLE_UNKNOWN) {
            const char *text = head[0] != '\0' ? arena_printf(arena, "%s:%s", head, cell) : cell;
            signup_pieces_add(&pieces, (struct signup_piece){PIECE_UNKNOWN, .text = text});
        } else if (role != ROLE_UNUSED) {
            add_cell(role, cell, arena, &pieces);
        }
    }
    signup_explain(format, &pieces, arena, out);
    if (lacks_total) {
        signup_doubt(out, SIGNUP_PARTY, "");
    }
    return out->text[0] != '\0';
}
