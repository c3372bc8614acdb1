#include "content/yaml.h"

#include <string.h>

#include <yaml.h>

#include "base/utf8.h"

struct loader {
    yaml_parser_t parser;
    struct arena *arena;
    const struct yaml_sink *sink;
    const char *text;
    size_t len;
    size_t skipped;          /* bytes of a byte order mark before text */
    size_t characters, byte; /* one place in text, counted both ways */
    int nodes;
    bool has_failed; /* the parser is of no more use */
};

static struct place place_of(yaml_mark_t mark)
{
    return (struct place){(int)mark.line + 1, (int)mark.column + 1};
}

static bool is_inside_character(char byte)
{
    return ((unsigned char)byte & 0xC0) == 0x80;
}

/* The parser counts characters. Its marks come nearly in order, so the way is short. */
static size_t byte_of(struct loader *loader, yaml_mark_t mark)
{
    for (; loader->characters < mark.index && loader->byte < loader->len; loader->characters++) {
        do {
            loader->byte++;
        } while (loader->byte < loader->len && is_inside_character(loader->text[loader->byte]));
    }
    for (; loader->characters > mark.index; loader->characters--) {
        do {
            loader->byte--;
        } while (loader->byte > 0 && is_inside_character(loader->text[loader->byte]));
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
        if (text[i] == '\n') {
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
    loader->sink->mistake(loader->sink->ctx, at, text);
}

static void fail(struct loader *loader, struct place at, const char *text)
{
    if (!loader->has_failed) {
        loader->has_failed = true;
        tell(loader, at, text);
    }
}

/* What Chinese keyboards put where YAML wants its own sign, in the line of the problem or the one
 * before, where the parser has often noticed nothing yet; NULL: nothing of the kind. */
static const char *find_slip(const struct loader *loader, int line)
{
    static const struct {
        const char *typed, *name, *meant;
    } slips[] = {
        {"\xef\xbc\x9a", "“\xef\xbc\x9a”", "“: ”"},
        {"\xef\xbc\x8c", "“\xef\xbc\x8c”", "“, ”"},
        {"\xe3\x80\x80", "wide space", "ordinary ones"},
        {"\t", "tab", "spaces"},
    };
    const char *start = loader->text, *end = loader->text + loader->len;
    for (int at = 1; at < line - 1 && start < end; at++) {
        const char *newline = memchr(start, '\n', (size_t)(end - start));
        start = newline != NULL ? newline + 1 : end;
    }
    const char *stop = start;
    for (int i = 0; i < 2 && stop < end; i++) {
        const char *newline = memchr(stop, '\n', (size_t)(end - stop));
        stop = newline != NULL ? newline + 1 : end;
    }
    const char *lines = arena_strndup(loader->arena, start, (size_t)(stop - start));
    for (size_t i = 0; i < sizeof slips / sizeof slips[0]; i++) {
        if (strstr(lines, slips[i].typed) != NULL) {
            return arena_printf(loader->arena, "is the %s in line %d or before it meant as %s?",
                                slips[i].name, line, slips[i].meant);
        }
    }
    return NULL;
}

static void fail_parser(struct loader *loader)
{
    const yaml_parser_t *parser = &loader->parser;
    if (parser->error == YAML_READER_ERROR) {
        struct place at = place_of_byte(loader->text, loader->len, parser->problem_offset);
        bool is_utf8 = utf8_is_valid(loader->text, loader->len);
        fail(loader, at,
             is_utf8 ? "a control character; expected it deleted"
                     : "not UTF-8; expected the file saved again with the encoding UTF-8");
        return;
    }
    struct place at = place_of(parser->problem_mark);
    const char *slip = find_slip(loader, at.line);
    fail(loader, at,
         arena_printf(loader->arena, "not YAML: %s; %s",
                      parser->problem != NULL ? parser->problem : "it cannot be read",
                      slip != NULL ? slip : "expected the layout of the lines around it"));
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
        tell(loader, place_of(event->start_mark), "an anchor (&); expected the value written out");
    }
    if (tag != NULL) {
        tell(loader, place_of(event->start_mark), "a tag (!); expected the plain value");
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
        tell(loader, key->at, "a key that is a list or a map; expected a word");
        return NULL;
    }
    return key->text;
}

static void read_map(struct loader *loader, struct node *map, int depth)
{
    struct node **tail = NULL;
    int keys = 0;
    yaml_event_t event;
    while (next_event(loader, &event)) {
        bool is_end = event.type == YAML_MAPPING_END_EVENT;
        if (++keys > YAML_KEYS_MAX) {
            fail(loader, map->at, "too many keys; expected at most 100 in one map");
        }
        struct place at = place_of(event.start_mark);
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
        if (yaml_get(map, key) != NULL) {
            tell(loader, at,
                 arena_printf(loader->arena, "\"%s\" stands here twice; expected it once", key));
            continue;
        }
        child->key = key;
        child->key_at = at;
        child->key_begin = key_begin;
        child->key_end = key_end;
        append(map, &tail, child);
    }
}

static void fill_scalar(struct loader *loader, const yaml_event_t *event, struct node *node)
{
    const char *text = (const char *)event->data.scalar.value;
    size_t len = event->data.scalar.length;
    if (memchr(text, '\0', len) != NULL) {
        tell(loader, node->at, "a NUL character; expected text");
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
}

/* NULL for an alias, or when the parser failed or a limit was passed. */
static struct node *read_node(struct loader *loader, const yaml_event_t *event, int depth)
{
    struct place at = place_of(event->start_mark);
    if (event->type == YAML_ALIAS_EVENT) {
        tell(loader, at, "an alias (*); expected the value written out");
        return NULL;
    }
    if (depth >= YAML_DEPTH_MAX) {
        fail(loader, at, "nested too deeply; expected at most 12 levels");
        return NULL;
    }
    if (++loader->nodes > YAML_NODES_MAX) {
        fail(loader, at, "too much in one file; expected at most 50000 values");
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
            fail(loader, place_of(event.start_mark),
                 "a second document (---); expected one document in a file");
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

struct node *yaml_read(struct arena *arena, const char *text, size_t len,
                       const struct yaml_sink *sink)
{
    struct loader loader = {.arena = arena, .sink = sink, .text = text, .len = len};
    if (len > YAML_BYTES_MAX) {
        fail(&loader, (struct place){1, 1}, "the file is too large; expected at most 1 MiB");
        return NULL;
    }
    if (yaml_parser_initialize(&loader.parser) == 0) {
        fail(&loader, (struct place){1, 1}, "no memory to read it; expected some");
        return NULL;
    }
    /* The parser would take a byte order mark for the first line's indentation. */
    if (len >= 3 && memcmp(text, "\xef\xbb\xbf", 3) == 0) {
        loader.skipped = 3;
        loader.text += loader.skipped;
        loader.len -= loader.skipped;
    }
    yaml_parser_set_input_string(&loader.parser, (const unsigned char *)loader.text, loader.len);
    yaml_parser_set_encoding(&loader.parser, YAML_UTF8_ENCODING);
    struct node *root = read_stream(&loader);
    yaml_parser_delete(&loader.parser);
    return root;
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
