#include "core/parse/yaml.h"

#include <ctype.h>
#include <string.h>

#include <yaml.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/text.h"
#include "core/parse/encoding.h"
#include "core/parse/mend.h"
#include "core/parse/why.h"

struct loader {
    yaml_parser_t parser;
    struct arena *arena;
    const struct yaml_reader *reader;
    const struct mended *mended;
    const char *text;
    size_t len;
    size_t skipped;          /* bytes of a byte order mark before text */
    size_t characters, byte; /* one place in text, counted both ways */
    int nodes;
    bool has_failed; /* the parser is of no more use */
};

/* As it was typed, before signs were mended. */
static int column_of(const struct loader *loader, size_t character, int otherwise)
{
    const struct buf *columns = &loader->mended->columns;
    int column = otherwise;
    if (character < columns->len / sizeof column) {
        memcpy(&column, columns->data + character * sizeof column, sizeof column);
    }
    return column;
}

static struct place place_of(const struct loader *loader, yaml_mark_t mark)
{
    return (struct place){(int)mark.line + 1, column_of(loader, mark.index, (int)mark.column + 1)};
}

/* The parser counts characters. Its marks come nearly in order, so the way is short. */
static size_t byte_of(struct loader *loader, yaml_mark_t mark)
{
    for (; loader->characters < mark.index && loader->byte < loader->len; loader->characters++) {
        do {
            loader->byte++;
        } while (loader->byte < loader->len && utf8_is_continuation(loader->text[loader->byte]));
    }
    for (; loader->characters > mark.index; loader->characters--) {
        do {
            loader->byte--;
        } while (loader->byte > 0 && utf8_is_continuation(loader->text[loader->byte]));
    }
    return loader->skipped + loader->byte;
}

/* A block ends with its last child: the parser's mark stands behind the comments that follow. */
static void note_end(struct loader *loader, struct node *node, const yaml_event_t *event)
{
    if (!node->is_block) {
        node->end = byte_of(loader, event->end_mark);
    }
}

/* Where byte `offset` stands: the parser gives no mark for bytes it cannot decode. */
static struct place place_of_byte(const char *text, size_t len, size_t offset)
{
    struct place at = {1, 1};
    for (size_t i = 0; i < len && i < offset;) {
        size_t bytes;
        (void)utf8_next(text + i, len - i, &bytes);
        if (text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n')) {
            at.line++;
            at.column = 1;
        } else {
            at.column++;
        }
        i += bytes;
    }
    return at;
}

static void tell(struct loader *loader, struct place at, const char *text)
{
    loader->reader->mistake(loader->reader->ctx, at, text);
}

static void fail(struct loader *loader, struct place at, const char *text)
{
    if (!loader->has_failed) {
        loader->has_failed = true;
        tell(loader, at, text);
    }
}

static const char *say(const struct loader *loader, enum msg msg)
{
    return text_get(loader->reader->lang, msg);
}

static void fail_parser(struct loader *loader)
{
    const yaml_parser_t *parser = &loader->parser;
    size_t byte = parser->problem_offset;
    const char *why = say(loader, MSG_YAML_CONTROL);
    if (parser->error != YAML_READER_ERROR) {
        struct objection objection = {loader->text, parser->problem != NULL ? parser->problem : "",
                                      byte_of(loader, parser->problem_mark) - loader->skipped,
                                      byte_of(loader, parser->context_mark) - loader->skipped};
        why = why_not_yaml(loader->arena, loader->reader->lang, &objection, &byte);
    }
    struct place at = place_of_byte(loader->text, loader->len, byte);
    at.column =
        column_of(loader, utf8_count(arena_strndup(loader->arena, loader->text, byte)), at.column);
    fail(loader, at, why);
}

static void fail_sign(struct loader *loader, const yaml_event_t *event, const char *sign)
{
    fail(loader, place_of(loader, event->start_mark),
         text_fmt(loader->arena, loader->reader->lang, MSG_YAML_SIGN, sign));
}

static bool next_event(struct loader *loader, yaml_event_t *event)
{
    if (loader->has_failed) {
        return false;
    }
    if (yaml_parser_parse(&loader->parser, event) == 0) {
        fail_parser(loader);
        return false;
    }
    return true;
}

static struct node *read_node(struct loader *loader, const yaml_event_t *event, int depth);

/* Anchors and tags make a file mean more than it shows. */
static void refuse_marks(struct loader *loader, const yaml_event_t *event)
{
    const yaml_char_t *anchor = NULL;
    const yaml_char_t *tag = NULL;
    if (event->type == YAML_SCALAR_EVENT) {
        anchor = event->data.scalar.anchor;
        tag = event->data.scalar.tag;
    } else if (event->type == YAML_SEQUENCE_START_EVENT) {
        anchor = event->data.sequence_start.anchor;
        tag = event->data.sequence_start.tag;
    } else if (event->type == YAML_MAPPING_START_EVENT) {
        anchor = event->data.mapping_start.anchor;
        tag = event->data.mapping_start.tag;
    }
    if (anchor != NULL) {
        fail_sign(loader, event, "&");
    }
    if (tag != NULL) {
        fail_sign(loader, event, "!");
    }
}

static void append(struct node *parent, struct node ***tail, struct node *child)
{
    if (*tail == NULL) {
        *tail = &parent->first;
    }
    **tail = child;
    parent->end = child->end;
    *tail = &child->next;
}

static void read_list(struct loader *loader, struct node *list, int depth)
{
    struct node **tail = NULL;
    yaml_event_t event;
    while (next_event(loader, &event)) {
        bool is_end = event.type == YAML_SEQUENCE_END_EVENT;
        struct node *child = is_end ? NULL : read_node(loader, &event, depth);
        if (is_end) {
            note_end(loader, list, &event);
        }
        yaml_event_delete(&event);
        if (is_end) {
            return;
        }
        if (child != NULL) {
            append(list, &tail, child);
        }
    }
}

/* The key's text, or NULL after telling; a key that is no scalar is read and dropped. */
static const char *read_key(struct loader *loader, const yaml_event_t *event, int depth)
{
    struct node *key = read_node(loader, event, depth);
    if (key == NULL) {
        return NULL;
    }
    if (key->kind != NODE_SCALAR) {
        fail(loader, key->at, say(loader, MSG_YAML_KEY));
        return NULL;
    }
    return key->text;
}

/* Mostly two entries have become one, or a section's name was copied with its example; what follows
 * would only repeat that. */
static void fail_twice(struct loader *loader, struct place at, const struct node *first, int depth)
{
    enum msg msg = depth == 1                    ? MSG_YAML_TWICE_SECTION
                   : str_equal(first->key, "id") ? MSG_YAML_TWICE_ID
                                                 : MSG_YAML_TWICE;
    char *key = arena_strdup(loader->arena, first->key);
    utf8_strip_controls(key, false);
    fail(loader, at,
         text_fmt(loader->arena, loader->reader->lang, msg, key,
                  text_number(loader->arena, first->key_at.line)));
}

static void read_map(struct loader *loader, struct node *map, int depth)
{
    struct node **tail = NULL;
    int keys = 0;
    yaml_event_t event;
    while (next_event(loader, &event)) {
        bool is_end = event.type == YAML_MAPPING_END_EVENT;
        if (++keys > YAML_KEYS_MAX) {
            fail(loader, map->at, say(loader, MSG_YAML_KEYS));
        }
        struct place at = place_of(loader, event.start_mark);
        size_t key_begin = byte_of(loader, event.start_mark);
        size_t key_end = byte_of(loader, event.end_mark);
        const char *key = is_end ? NULL : read_key(loader, &event, depth);
        if (is_end) {
            note_end(loader, map, &event);
        }
        yaml_event_delete(&event);
        if (is_end || !next_event(loader, &event)) {
            return;
        }
        struct node *child = read_node(loader, &event, depth);
        yaml_event_delete(&event);
        if (key == NULL || child == NULL) {
            continue;
        }
        child->is_bare = child->kind == NODE_SCALAR && child->begin == child->end &&
                         memchr(loader->text - loader->skipped + key_end, ':',
                                child->begin > key_end ? child->begin - key_end : 0) == NULL;
        if (yaml_get(map, key) != NULL && !child->is_bare) {
            fail_twice(loader, at, yaml_get(map, key), depth);
            continue;
        }
        child->key = key;
        child->key_at = at;
        child->key_begin = key_begin;
        child->key_end = key_end;
        append(map, &tail, child);
    }
}

/* No remark begins so, with a digit or Chinese close behind its #. */
static bool has_remark_below(const char *whole, const struct node *node)
{
    size_t before = node->begin;
    while (before > 0 && whole[before - 1] == ' ') {
        before--;
    }
    const char *next = whole + node->end + strspn(whole + node->end, " \r");
    bool is_alone = node->is_block || (!node->is_quoted && before > 0 && whole[before - 1] == '\n');
    if (!is_alone || *next != '\n') {
        return false;
    }
    next += 1 + strspn(next + 1, " ");
    return next[0] == '#' && (isdigit((unsigned char)next[1]) || (unsigned char)next[1] >= 0x80);
}

static void fill_scalar(struct loader *loader, const yaml_event_t *event, struct node *node)
{
    const char *text = (const char *)event->data.scalar.value;
    size_t len = event->data.scalar.length;
    if (memchr(text, '\0', len) != NULL) {
        tell(loader, node->at, say(loader, MSG_YAML_CONTROL));
    }
    yaml_scalar_style_t style = event->data.scalar.style;
    node->is_block = style == YAML_LITERAL_SCALAR_STYLE || style == YAML_FOLDED_SCALAR_STYLE;
    /* The line break at the end of a block is layout, not text; "\n" is written on purpose. */
    while (style != YAML_DOUBLE_QUOTED_SCALAR_STYLE && len > 0 && text[len - 1] == '\n') {
        len--;
    }
    /* Nor do the empty lines behind a block belong to it. */
    const char *whole = loader->text - loader->skipped;
    for (size_t at = node->end; node->is_block && at > node->begin; at--) {
        if (whole[at - 1] == '\n' || whole[at - 1] == '\r') {
            node->end = at - 1;
        } else if (whole[at - 1] != ' ') {
            break;
        }
    }
    node->text = arena_strndup(loader->arena, text, len);
    node->is_quoted = style != YAML_PLAIN_SCALAR_STYLE;
    node->joins_lines =
        !node->is_quoted && memchr(whole + node->begin, '\n', node->end - node->begin) != NULL;
    node->has_remark_below = has_remark_below(whole, node);
    if (!node->is_quoted && str_starts(whole + node->end, " #")) {
        const char *remark = whole + node->end + 1;
        node->remark = arena_strndup(loader->arena, remark, strcspn(remark, "\r\n"));
    }
}

/* NULL for an alias, or when the parser failed or a limit was passed. */
static struct node *read_node(struct loader *loader, const yaml_event_t *event, int depth)
{
    struct place at = place_of(loader, event->start_mark);
    if (event->type == YAML_ALIAS_EVENT) {
        fail_sign(loader, event, "*");
        return NULL;
    }
    if (depth >= YAML_DEPTH_MAX) {
        fail(loader, at, say(loader, MSG_YAML_DEEP));
        return NULL;
    }
    if (++loader->nodes > YAML_NODES_MAX) {
        fail(loader, at, say(loader, MSG_YAML_MUCH));
        return NULL;
    }
    refuse_marks(loader, event);
    struct node *node = arena_alloc(loader->arena, sizeof *node);
    node->at = at;
    node->begin = byte_of(loader, event->start_mark);
    node->end = byte_of(loader, event->end_mark);
    if (event->type == YAML_SEQUENCE_START_EVENT) {
        node->kind = NODE_LIST;
        node->is_block = event->data.sequence_start.style == YAML_BLOCK_SEQUENCE_STYLE;
        read_list(loader, node, depth + 1);
    } else if (event->type == YAML_MAPPING_START_EVENT) {
        node->kind = NODE_MAP;
        node->is_block = event->data.mapping_start.style == YAML_BLOCK_MAPPING_STYLE;
        read_map(loader, node, depth + 1);
    } else {
        fill_scalar(loader, event, node);
    }
    return node;
}

/* Stream start, document start, root, document end, stream end. */
static struct node *read_stream(struct loader *loader)
{
    struct node *root = NULL;
    yaml_event_t event;
    int documents = 0;
    while (next_event(loader, &event)) {
        bool is_end = event.type == YAML_STREAM_END_EVENT;
        if (event.type == YAML_DOCUMENT_START_EVENT && ++documents > 1) {
            fail(loader, place_of(loader, event.start_mark), say(loader, MSG_YAML_SECOND));
        } else if (event.type == YAML_SCALAR_EVENT || event.type == YAML_ALIAS_EVENT ||
                   event.type == YAML_SEQUENCE_START_EVENT ||
                   event.type == YAML_MAPPING_START_EVENT) {
            root = read_node(loader, &event, 0);
        }
        yaml_event_delete(&event);
        if (is_end) {
            break;
        }
    }
    return loader->has_failed ? NULL : root;
}

/* wide: see mend_yaml. */
static struct node *read_text(struct arena *arena, struct encoding_text in,
                              const struct yaml_reader *reader, int wide, const char **text)
{
    struct mended mended;
    struct node *root = NULL;
    /* The parser would take a byte order mark for the first line's indentation. */
    const char *mark = str_starts(in.text, ENCODING_BOM) ? ENCODING_BOM : "";
    struct loader loader = {
        .arena = arena, .reader = reader, .mended = &mended, .skipped = strlen(mark)};
    mend_yaml(arena, in.text + loader.skipped, in.len - loader.skipped, reader, wide, &mended);
    char *whole = arena_alloc(arena, loader.skipped + mended.text.len + 1);
    memcpy(whole, mark, loader.skipped);
    memcpy(whole + loader.skipped, mended.text.data, mended.text.len);
    *text = whole;
    loader.text = whole + loader.skipped;
    loader.len = mended.text.len;
    if (mended.mistake != NULL) {
        fail(&loader, mended.at, mended.mistake);
    } else if (yaml_parser_initialize(&loader.parser) == 0) {
        fail(&loader, (struct place){1, 1}, say(&loader, MSG_YAML_MUCH));
    } else {
        yaml_parser_set_input_string(&loader.parser, (const unsigned char *)loader.text,
                                     loader.len);
        yaml_parser_set_encoding(&loader.parser, YAML_UTF8_ENCODING);
        root = read_stream(&loader);
        yaml_parser_delete(&loader.parser);
    }
    mend_fini(&mended);
    return root;
}

static void pass_over(void *ctx, struct place at, const char *text)
{
    (void)ctx;
    (void)at;
    (void)text;
}

/* Who lines up by the eye gives a wide space the room of two; who has only the wrong input method
 * on types as many as ever. */
static int choose_wide(struct encoding_text in, const struct yaml_reader *reader)
{
    struct arena arena = {0};
    struct yaml_reader quiet = *reader;
    const char *text = NULL;
    quiet.mistake = pass_over;
    bool is_one = strstr(in.text, "\xe3\x80\x80") != NULL &&
                  read_text(&arena, in, &quiet, 2, &text) == NULL &&
                  read_text(&arena, in, &quiet, 1, &text) != NULL;
    arena_fini(&arena);
    return is_one ? 1 : 2;
}

struct node *yaml_read(struct arena *arena, const char *bytes, size_t len,
                       const struct yaml_reader *reader, const char **text)
{
    static const enum msg why[] = {[ENCODING_DAMAGED] = MSG_YAML_DAMAGED,
                                   [ENCODING_UNKNOWN] = MSG_YAML_ENCODING,
                                   [ENCODING_DOCUMENT] = MSG_YAML_DOCUMENT};
    struct encoding_text in;
    const char *unused = NULL;
    text = text != NULL ? text : &unused;
    *text = "";
    if (len > YAML_BYTES_MAX) {
        reader->mistake(reader->ctx, (struct place){1, 1}, text_get(reader->lang, MSG_YAML_LARGE));
        return NULL;
    }
    enum encoding_result result = encoding_read(arena, bytes, len, &in);
    if (result != ENCODING_READ) {
        reader->mistake(reader->ctx, place_of_byte(in.text, in.len, in.len),
                        text_get(reader->lang, why[result]));
        return NULL;
    }
    return read_text(arena, in, reader, choose_wide(in, reader), text);
}

const struct node *yaml_get(const struct node *map, const char *key)
{
    if (map == NULL || map->kind != NODE_MAP) {
        return NULL;
    }
    for (const struct node *child = map->first; child != NULL; child = child->next) {
        if (strcmp(child->key, key) == 0) {
            return child;
        }
    }
    return NULL;
}

const struct node *yaml_first(const struct node *map, const char *key)
{
    const struct node *list = yaml_get(map, key);
    return list != NULL && list->kind == NODE_LIST ? list->first : NULL;
}
