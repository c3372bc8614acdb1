/* Changes a file's text so that it says what is wanted. The old text is copied from a cursor on;
 * what differs is left out and written anew. Where the children of a list or a map come, go or
 * change places, its text is cut into pieces, a child with its comments in each, and put together
 * again. */
#include <string.h>

#include "base/str.h"
#include "core/content/export/parts.h"

#define BOM "\xef\xbb\xbf"

struct patch {
    struct arena *arena;
    const char *text; /* its last line has its end */
    size_t at;        /* up to here it is copied or left out */
    const struct node *root;
    struct writer writer;
};

/* A child that was there. */
struct piece {
    const struct node *node;
    bool stays;
    size_t gap, begin, end; /* in a block: lines that are nobody's, then its own */
    const char *lead;    /* in brackets: what stands before it, from the start of a line; or NULL */
    const char *space;   /* in brackets: the same within a line */
    const char *comment; /* in brackets: behind it, or "" */
};

/* A child that is to be there, and which one it was; NULL: it is new. */
struct step {
    const struct wanted *wanted;
    struct piece *piece;
};

struct children {
    struct piece *pieces;
    struct step *steps;
    size_t pieces_len, steps_len;
};

static void patch_node(struct patch *p, const struct node *node, const struct wanted *wanted,
                       bool is_inside);

/* ---- the old text ---- */

static void put(struct patch *p, const char *text)
{
    buf_puts(&p->writer.out, text);
}

static void copy_to(struct patch *p, size_t end)
{
    if (end > p->at) {
        buf_append(&p->writer.out, p->text + p->at, end - p->at);
        p->at = end;
    }
}

static size_t line_begin(const struct patch *p, size_t at)
{
    while (at > 0 && p->text[at - 1] != '\n') {
        at--;
    }
    return at;
}

static size_t next_line(const struct patch *p, size_t at)
{
    at += strcspn(p->text + at, "\n");
    return at + (p->text[at] == '\n');
}

static size_t indent_at(const struct patch *p, size_t line)
{
    return strspn(p->text + line, " ");
}

static size_t column_of(const struct patch *p, size_t at)
{
    return at - line_begin(p, at);
}

static bool is_comment(const struct patch *p, size_t line)
{
    return p->text[line + indent_at(p, line)] == '#';
}

static bool has_comment(const struct patch *p, size_t begin, size_t end)
{
    return memchr(p->text + begin, '#', end - begin) != NULL;
}

/* The next thing that is no blank, line end or comment. */
static size_t next_sign(const struct patch *p, size_t at)
{
    at += strspn(p->text + at, " \t\r\n");
    while (p->text[at] == '#') {
        at = next_line(p, at);
        at += strspn(p->text + at, " \t\r\n");
    }
    return at;
}

/* Of a line's rest, with the blanks before it; "" if there is none. */
static const char *comment_in(struct patch *p, const char *rest)
{
    size_t len = strcspn(rest, "\r\n");
    if (memchr(rest, '#', len) == NULL) {
        return "";
    }
    return arena_printf(p->arena, "%s%.*s", rest[0] == '#' ? " " : "", (int)len, rest);
}

/* ---- what is the same ---- */

static bool is_empty(const struct node *node)
{
    return node->kind == NODE_SCALAR && node->begin == node->end;
}

/* 52, 52.0 and 052 are one number. */
static bool is_same_number(const char *old, const char *wanted)
{
    size_t len = strlen(wanted);
    while (old[0] == '0' && old[1] >= '0' && old[1] <= '9') {
        old++;
    }
    return strncmp(old, wanted, len) == 0 && (old[len] == '\0' || str_equal(old + len, ".0"));
}

static bool is_same(const struct node *node, const struct wanted *wanted)
{
    if (wanted->kind == NODE_SCALAR && node->kind == NODE_SCALAR) {
        bool is_bare =
            wanted->type == VALUE_INT || wanted->type == VALUE_TENTHS || wanted->type == VALUE_FLAG;
        return is_bare ? !node->is_quoted && is_same_number(node->text, wanted->text)
                       : str_equal(node->text, wanted->text);
    }
    if (node->kind != wanted->kind) {
        return wanted->is_section && wanted->first == NULL && is_empty(node);
    }
    const struct node *old = node->first;
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        const struct node *match = child->key != NULL ? yaml_get(node, child->key) : old;
        if (old == NULL || match == NULL || !is_same(match, child)) {
            return false;
        }
        old = old->next;
    }
    return old == NULL;
}

/* Entries of a list are known by their ids, or else by being the same, or else by their place. */
static void match_list(struct children *c)
{
    size_t from = 0;
    for (struct step *step = c->steps; step < c->steps + c->steps_len; step++) {
        const struct wanted *id = wanted_get(step->wanted, "id");
        for (size_t i = 0; i < c->pieces_len && step->piece == NULL; i++) {
            struct piece *piece = &c->pieces[(from + i) % c->pieces_len];
            if (!piece->stays && (id != NULL ? str_equal(node_word(piece->node, "id"), id->text)
                                             : is_same(piece->node, step->wanted))) {
                piece->stays = true;
                step->piece = piece;
                from = (size_t)(piece - c->pieces) + 1;
            }
        }
    }
    from = 0;
    for (struct step *step = c->steps; step < c->steps + c->steps_len; step++) {
        if (step->piece == NULL && wanted_get(step->wanted, "id") == NULL && from < c->pieces_len &&
            !c->pieces[from].stays) {
            step->piece = &c->pieces[from];
            step->piece->stays = true;
        }
        from = step->piece != NULL ? (size_t)(step->piece - c->pieces) + 1 : from;
    }
}

/* Keys stay in the file's order; a new one follows the one before it in the schema. */
static void match_map(struct children *c, const struct wanted *map)
{
    size_t n = 0, place = 0;
    for (size_t i = 0; i < c->pieces_len; i++) {
        const struct wanted *wanted = wanted_get(map, c->pieces[i].node->key);
        if (wanted != NULL) {
            c->pieces[i].stays = true;
            c->steps[n++] = (struct step){wanted, &c->pieces[i]};
        }
    }
    for (const struct wanted *child = map->first; child != NULL; child = child->next) {
        size_t at = 0;
        while (at < n && c->steps[at].wanted != child) {
            at++;
        }
        if (at == n) {
            at = place;
            memmove(&c->steps[at + 1], &c->steps[at], (n++ - at) * sizeof *c->steps);
            c->steps[at] = (struct step){child, NULL};
        }
        place = at + 1;
    }
}

static struct children match(struct patch *p, const struct node *node, const struct wanted *wanted)
{
    struct children c = {0};
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        c.pieces_len++;
    }
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        c.steps_len++;
    }
    c.pieces = arena_array(p->arena, c.pieces_len, sizeof *c.pieces);
    c.steps = arena_array(p->arena, c.steps_len, sizeof *c.steps);
    size_t i = 0;
    for (const struct node *child = node->first; child != NULL; child = child->next) {
        c.pieces[i++].node = child;
    }
    i = 0;
    for (const struct wanted *child = wanted->first; child != NULL; child = child->next) {
        c.steps[i++].wanted = child;
    }
    if (node->kind == NODE_MAP) {
        match_map(&c, wanted);
    } else {
        match_list(&c);
    }
    return c;
}

static bool keeps_places(const struct children *c)
{
    for (size_t i = 0; i < c->steps_len; i++) {
        if (i >= c->pieces_len || c->steps[i].piece != &c->pieces[i]) {
            return false;
        }
    }
    return c->steps_len == c->pieces_len;
}

/* ---- lists and maps by lines ---- */

/* A piece has the comments right above it, and those right below that are indented more. What
 * stands above a section is about the file. */
static void cut_block(struct patch *p, const struct node *node, struct children *c)
{
    size_t column = column_of(p, node->begin);
    size_t floor = node->key != NULL ? next_line(p, node->key_end) : line_begin(p, node->begin);
    for (size_t i = 0; i < c->pieces_len; i++) {
        struct piece *piece = &c->pieces[i];
        size_t sign = i == 0 ? node->begin : next_sign(p, floor);
        size_t line = line_begin(p, sign);
        bool follows_dash = line + indent_at(p, line) < sign;
        piece->begin = follows_dash ? sign : line;
        while (node != p->root && piece->begin > floor && !follows_dash &&
               is_comment(p, line_begin(p, piece->begin - 1))) {
            piece->begin = line_begin(p, piece->begin - 1);
        }
        piece->gap = i == 0 ? piece->begin : floor;
        piece->end = next_line(p, piece->node->end);
        while (is_comment(p, piece->end) && indent_at(p, piece->end) > column) {
            piece->end = next_line(p, piece->end);
        }
        floor = piece->end;
    }
}

/* Gaps stay where they are while the pieces move. Of those before the pieces from … to, which fall
 * together, all with comments stay, or else the widest if one is needed. */
static void put_gaps(struct patch *p, const struct piece *from, const struct piece *to,
                     bool is_needed)
{
    const struct piece *widest = NULL;
    for (const struct piece *piece = from; piece < to; piece++) {
        if (has_comment(p, piece->gap, piece->begin)) {
            buf_append(&p->writer.out, p->text + piece->gap, piece->begin - piece->gap);
            is_needed = false;
        } else if (widest == NULL || piece->begin - piece->gap > widest->begin - widest->gap) {
            widest = piece;
        }
    }
    if (is_needed && widest != NULL) {
        buf_append(&p->writer.out, p->text + widest->gap, widest->begin - widest->gap);
    }
}

/* The first key of a list's entry shares its line with the dash, whichever key that is now. */
static bool is_at_line_begin(const struct patch *p)
{
    const struct buf *out = &p->writer.out;
    return out->len == 0 || out->data[out->len - 1] == '\n';
}

static void put_block_piece(struct patch *p, const struct step *step, size_t column)
{
    p->at = step->piece->begin;
    if (!is_at_line_begin(p)) {
        p->at += indent_at(p, p->at);
    } else if (column_of(p, p->at) > 0) {
        write_indent(&p->writer, column);
    }
    patch_node(p, step->piece->node, step->wanted, false);
    copy_to(p, step->piece->end);
}

static void rebuild_block(struct patch *p, const struct node *node, struct children *c)
{
    cut_block(p, node, c);
    const struct piece *slot = c->pieces, *end = c->pieces + c->pieces_len, *last = end - 1;
    size_t column = column_of(p, node->begin);
    /* What is new looks like the last one that was there. */
    bool is_airy = node == p->root || (node->kind == NODE_LIST && last->gap < last->begin);
    bool has_example = node->kind == NODE_LIST && last->node->kind == NODE_MAP;
    copy_to(p, c->pieces[0].begin);
    for (size_t i = 0; i < c->steps_len; i++) {
        const struct step *step = &c->steps[i];
        if (i > 0 && is_airy && (step->piece == NULL || slot == c->pieces) &&
            (step->piece == NULL || slot->stays)) {
            put(p, p->writer.line_end);
        }
        if (step->piece == NULL) {
            write_indent(&p->writer, is_at_line_begin(p) ? column : 0);
            write_entry(&p->writer, step->wanted, column,
                        has_example ? last->node->is_block : step->wanted->is_block);
            continue;
        }
        const struct piece *from = slot;
        while (!slot->stays) {
            slot++;
        }
        put_gaps(p, from, ++slot, i > 0);
        put_block_piece(p, step, column);
    }
    put_gaps(p, slot, end, false);
    p->at = last->end;
}

/* ---- lists and maps in brackets ---- */

static size_t begin_of(const struct node *child)
{
    return child->key != NULL ? child->key_begin : child->begin;
}

/* Shares out what stands between two children, less the comma. Returns whether there was one. */
static bool cut_between(struct patch *p, size_t begin, size_t end, struct piece *before,
                        struct piece *after)
{
    size_t comma = next_sign(p, begin);
    bool has_comma = comma < end;
    comma = has_comma ? comma : end;
    const char *text = arena_printf(p->arena, "%.*s%.*s", (int)(comma - begin), p->text + begin,
                                    (int)(end - comma - has_comma), p->text + comma + has_comma);
    const char *line_end = strchr(text, '\n');
    before->comment = comment_in(p, text);
    after->lead = line_end != NULL ? line_end + 1 : NULL;
    after->space = line_end != NULL ? "" : text;
    return has_comma;
}

/* What ends one child's line and begins the next one's. */
static void put_between(struct patch *p, const char *comment, const char *lead, const char *space,
                        const char *indent)
{
    put(p, comment);
    if (lead != NULL || comment[0] != '\0') {
        put(p, p->writer.line_end);
        put(p, lead != NULL ? lead : indent);
    } else {
        put(p, space);
    }
}

static void rebuild_flow(struct patch *p, const struct node *node, struct children *c)
{
    struct piece open = {0}, close = {0}, *before = &open;
    size_t from = node->begin + 1, lines = 0;
    for (struct piece *piece = c->pieces; piece < c->pieces + c->pieces_len; piece++) {
        (void)cut_between(p, from, begin_of(piece->node), before, piece);
        lines += piece->lead != NULL;
        before = piece;
        from = piece->node->end;
    }
    bool ends_in_comma = cut_between(p, from, node->end - 1, before, &close);
    const char *indent =
        arena_printf(p->arena, "%*s", (int)column_of(p, begin_of(node->first)), "");
    bool is_one_a_line = lines > 0 && lines + 1 >= c->pieces_len;
    const char *comment = open.comment;
    copy_to(p, node->begin + 1);
    for (size_t i = 0; i < c->steps_len; i++) {
        const struct step *step = &c->steps[i];
        const struct piece *piece = step->piece;
        const char *lead = piece != NULL ? piece->lead : NULL;
        if (lead == NULL && is_one_a_line && (i > 0 || c->pieces[0].lead != NULL)) {
            lead = indent;
        }
        const char *space = piece != NULL && piece != c->pieces ? piece->space : " ";
        put(p, i > 0 ? "," : "");
        put_between(p, comment, lead, i > 0 ? space : c->pieces[0].space, indent);
        comment = piece != NULL ? piece->comment : "";
        if (piece != NULL) {
            p->at = begin_of(piece->node);
            patch_node(p, piece->node, step->wanted, true);
            copy_to(p, piece->node->end);
        } else {
            if (step->wanted->key != NULL) {
                buf_printf(&p->writer.out, "%s: ", step->wanted->key);
            }
            write_inline(&p->writer, step->wanted, true);
        }
    }
    put(p, ends_in_comma && c->steps_len > 0 ? "," : "");
    put_between(p, comment, close.lead, close.space, indent);
    p->at = node->end - 1;
}

/* ---- values ---- */

/* A text under | or >: the comment beside that sign stays, and so does the indentation. */
static void replace_block_text(struct patch *p, const struct node *node,
                               const struct wanted *wanted)
{
    const char *header = p->text + node->begin;
    const char *comment = comment_in(p, header + strspn(header, "|>+-0123456789"));
    size_t line = next_line(p, node->begin);
    copy_to(p, node->begin);
    if (write_suits_block(&p->writer, wanted) && line < node->end &&
        indent_at(p, line) > indent_at(p, line_begin(p, node->begin))) {
        put(p, str_starts(header, "|-") ? "|-" : "|");
        put(p, comment);
        write_block_lines(&p->writer, wanted->text, indent_at(p, line));
    } else {
        write_inline(&p->writer, wanted, false);
        put(p, comment);
    }
    p->at = node->end;
}

static void replace(struct patch *p, const struct node *node, const struct wanted *wanted,
                    bool is_inside)
{
    if (node->kind == NODE_SCALAR && node->is_block) {
        replace_block_text(p, node, wanted);
        return;
    }
    bool has_nothing = is_empty(node) || (node->kind != NODE_SCALAR && node->first == NULL);
    bool gets_lines = has_nothing && wanted->is_block && wanted->first != NULL && !is_inside;
    if (node->key != NULL && gets_lines) {
        copy_to(p, node->key_end);
        put(p, ":");
        p->at = node->end;
        copy_to(p, next_line(p, node->end));
        write_entries(&p->writer, wanted, column_of(p, node->key_begin) + 2);
        return;
    }
    if (node->key != NULL && (node->is_block || is_empty(node))) {
        copy_to(p, node->key_end);
        put(p, ": ");
    } else {
        copy_to(p, node->begin);
        put(p, is_empty(node) ? " " : "");
    }
    write_inline(&p->writer, wanted, is_inside);
    p->at = node->end;
}

static void patch_children(struct patch *p, const struct node *node, const struct wanted *wanted)
{
    struct children c = match(p, node, wanted);
    if (keeps_places(&c)) {
        for (size_t i = 0; i < c.steps_len; i++) {
            patch_node(p, c.pieces[i].node, c.steps[i].wanted, !node->is_block);
        }
    } else if (!node->is_block) {
        rebuild_flow(p, node, &c);
    } else {
        if (wanted->first == NULL && node->key != NULL && !wanted->is_section) {
            copy_to(p, next_sign(p, node->key_end) + 1);
            put(p, node->kind == NODE_LIST ? " []" : " {}");
        }
        rebuild_block(p, node, &c);
    }
}

/* May go on to the end of the node's last line, and of the comments that are its own. */
static void patch_node(struct patch *p, const struct node *node, const struct wanted *wanted,
                       bool is_inside)
{
    if (is_same(node, wanted)) {
        return;
    }
    bool is_text = wanted->type == VALUE_TEXT || wanted->type == VALUE_BODY;
    /* [a: b] holds a map that has no brackets to put anything into. */
    bool has_children =
        node->first != NULL && (node->is_block || strchr("[{", p->text[node->begin]) != NULL);
    if (is_text && wanted->kind == NODE_SCALAR && node->kind == NODE_MAP && has_children) {
        /* A text without English may be written {zh: …} as well. */
        struct wanted chinese = {.type = VALUE_STRING, .key = "zh", .text = wanted->text};
        patch_children(p, node, &(struct wanted){.kind = NODE_MAP, .first = &chinese});
    } else if (node->kind == wanted->kind && has_children) {
        patch_children(p, node, wanted);
    } else {
        replace(p, node, wanted, is_inside);
    }
}

/* ---- files ---- */

static void pass_over(void *ctx, struct place at, const char *text)
{
    (void)ctx;
    (void)at;
    (void)text;
}

static const char *patch_once(struct arena *arena, const char *text, const struct wanted *wanted,
                              const char *line_end, bool avoids_blocks)
{
    struct patch p = {.arena = arena,
                      .text = text,
                      .root = yaml_read(arena, text, strlen(text),
                                        &(struct yaml_reader){.mistake = pass_over}, NULL),
                      .writer = {.line_end = line_end, .avoids_blocks = avoids_blocks}};
    put(&p, "");
    if (p.root != NULL && p.root->kind == NODE_MAP) {
        patch_node(&p, p.root, wanted, false);
        copy_to(&p, strlen(text));
    } else {
        copy_to(&p, strlen(text));
        write_entries(&p.writer, wanted, 0);
    }
    const char *patched = arena_strdup(arena, p.writer.out.len > 0 ? p.writer.out.data : "");
    buf_fini(&p.writer.out);
    return patched;
}

const char *export_patch(struct arena *arena, const char *text, const struct wanted *wanted)
{
    const char *bom = str_starts(text, BOM) ? BOM : "";
    const char *body = text + strlen(bom);
    size_t first = strcspn(body, "\n"), len = strlen(body);
    const char *line_end = first > 0 && body[first - 1] == '\r' ? "\r\n" : "\n";
    const char *added = len > 0 && body[len - 1] != '\n' ? line_end : "";
    body = arena_printf(arena, "%s%s", body, added);
    const char *patched = patch_once(arena, body, wanted, line_end, false);
    /* A new text under a | would swallow a comment below it that is indented as far. */
    if (!str_equal(patched, body) &&
        !str_equal(patched, patch_once(arena, patched, wanted, line_end, true))) {
        patched = patch_once(arena, body, wanted, line_end, true);
    }
    len = strlen(patched);
    if (added[0] != '\0' && len > 0 && patched[len - 1] == '\n') {
        len -= len > 1 && patched[len - 2] == '\r' ? 2 : 1;
    }
    return arena_printf(arena, "%s%.*s", bom, (int)len, patched);
}
