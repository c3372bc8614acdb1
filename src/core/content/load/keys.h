/* The daily keys: those of content that staff edit on a screen. The schema (schema.c and each
 * feature's content_schema.c) says which they are and how each is checked, and by its type how it
 * is edited; what it is called and what it is for stands in the catalogues under the names of its
 * shape and itself. The command, the terminal and the counter's PC all ask here. Static, so any
 * thread may.
 */
#ifndef CORE_CONTENT_LOAD_KEYS_H
#define CORE_CONTENT_LOAD_KEYS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/lang.h"
#include "core/domain/calendar.h"
#include "core/domain/content.h"
#include "core/domain/mechanism.h"

struct json_t;
struct rule;
struct shape;

enum value_type {
    VALUE_ID,     /* [a-z0-9-]+ */
    VALUE_TEXT,   /* one line, zh or {zh, en}; at most max characters of Chinese */
    VALUE_BODY,   /* the same with line breaks */
    VALUE_STRING, /* a word without languages, at most max characters */
    VALUE_PHONE,  /* digits and dashes */
    VALUE_INT,    /* min … max */
    VALUE_TENTHS, /* at most one decimal; min, max and its JSON are tenths */
    VALUE_FLAG,   /* true, false */
    VALUE_WORD,   /* one of words */
    VALUE_DATE,   /* YYYY-MM-DD */
    VALUE_CLOCK,  /* HH:MM */
    VALUE_ICON,
    VALUE_REF,    /* the id of an object of one of refs */
    VALUE_NAME,   /* an id or another key that a check function judges */
    VALUE_OBJECT, /* of shape */
    VALUE_LIST,   /* of item, min … max of them */
};

/* A date without a year lies rather ahead than behind. */
enum { CONTENT_BEHIND_DAYS = 120 };

enum { CONTENT_KEYS_MAX = 16, CONTENT_KEY_SIZE = 24 };

struct content_key {
    const char *shape;           /* of what it is a key: "notice", "menu_item" */
    char name[CONTENT_KEY_SIZE]; /* "title"; "desk.opens" of a member's member */
    enum value_type type;
    enum value_type item_type; /* of a list's entries */
    bool is_required;
    const char *const *words; /* VALUE_WORD */
    size_t words_len;
    const struct rule *rule;
};

/* Those of a kind of object, or, with `list`, of the entries of its list of that name; in the order
 * in which staff see them. Returns how many. */
size_t content_keys(const struct mechanism *const *features, enum content_kind kind,
                    const char *list, struct content_key out[CONTENT_KEYS_MAX]);
bool content_key_find(const struct mechanism *const *features, enum content_kind kind,
                      const char *list, const char *name, struct content_key *out);
/* The top-level key of a file under which objects of this kind stand; NULL: there is none. */
const char *content_section(const struct mechanism *const *features, enum content_kind kind);

/* Describes any key of a shape, whether or not it is a daily one. */
struct content_key content_key_of(const struct shape *shape, const char *name);
/* Reads a typed number, date, time or phone number, or a list of them, as tolerantly as a file is
 * read. A date without a year is the first such day from `earliest` on. The caller owns the result.
 * If the text cannot be read, this returns NULL and sets *problem to the checker's message. */
struct json_t *content_key_read(const struct rule *rule, const char *typed, day_number earliest,
                                enum lang lang, struct arena *arena, const char **problem);

/* What it is called, and one sentence on what it is for. */
const char *content_key_label(const struct content_key *key, enum lang lang);
const char *content_key_hint(const struct content_key *key, enum lang lang);
/* What one of its words means. */
const char *content_key_word(const struct content_key *key, enum lang lang, const char *word);
/* "a date YYYY-MM-DD" */
const char *content_key_expects(const struct content_key *key, enum lang lang, struct arena *arena);
/* How many characters its text may have in a language. */
int32_t content_key_most(const struct content_key *key, enum lang of);
/* What is wrong with this value, taken alone, and what to do; NULL: nothing. */
const char *content_key_check(const struct content_key *key, const struct json_t *value,
                              enum lang lang, struct arena *arena);

#endif
