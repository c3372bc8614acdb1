/* Reads a list of sign-ups that staff have pasted: a 接龙 from a WeChat group, in which each person
 * adds a numbered line, or the cells of a spreadsheet. Pure.
 *
 * A line is clear only if every piece of it is explained, its pieces agree, and no other line casts
 * doubt on it. Any other line has a doubt, and its members are then only a proposal. The known
 * words are the Chinese messages `signup_word.*`. A word or a name that they lack costs a question.
 */
#ifndef FEATURES_SIGNUPS_SIGNUP_H
#define FEATURES_SIGNUPS_SIGNUP_H

#include "base/arena.h"
#include "base/status.h"

constexpr size_t SIGNUPS_MAX = 500;
constexpr size_t SIGNUP_HEADING_LINES_MAX = 100;
constexpr size_t SIGNUP_TEXT_BYTES_MAX = 128 * 1024;

/* Each word ends the key of a message `signup_doubt.*`. */
#define SIGNUP_DOUBT_LIST(X)                                                                       \
    X(CLEAR, "clear")                                                                              \
    X(WITHDRAWN, "withdrawn")     /* It says that somebody may not come. */                        \
    X(STRAY, "stray")             /* It may be a notice or an example. */                          \
    X(PHONE, "phone")             /* The number is not whole, or there are two. */                 \
    X(UNEXPLAINED, "unexplained") /* `about` has the pieces. */                                    \
    X(NAME, "name")               /* It has no name, or several. */                                \
    X(PARTY, "party")                                                                              \
    X(CHILD, "child")         /* It does not say which name is a child's. */                       \
    X(ALIKE, "alike")         /* The line in `about` has the same name or number. */               \
    X(MENTIONED, "mentioned") /* The line in `about` may be about this one. */                     \
    /* The list has sections, which may be for other sessions of the event. */                     \
    X(SECTION, "section")

enum signup_doubt {
#define SIGNUP_DOUBT_ENUM(name, word) SIGNUP_##name,
    SIGNUP_DOUBT_LIST(SIGNUP_DOUBT_ENUM)
#undef SIGNUP_DOUBT_ENUM
};

/* One line of the pasted sign-up list. None of its strings is NULL. */
struct signup {
    int number; /* the list number with which the line begins, or 0 */
    /* the line without its list number, and with ASCII for full-width letters and signs */
    const char *text;
    const char *name; /* the adult's name; a children's session needs none */
    const char *phone;
    const char *children; /* the children's names, with "+" between them */
    const char *remark;
    int party; /* the number of people; in a children's session, of children */
    enum signup_doubt doubt;
    const char *about;
    /* `name` was recognised as a name, and is not just a guess from an unknown word. */
    bool has_name;
    bool has_more_doubts; /* The line has further doubts, of which `doubt` is only the first. */
    bool is_repeat;       /* An earlier line says the same. */
};

/* The sign-ups of a pasted list, without its headings and empty lines. */
struct signups {
    struct signup *all;
    size_t n;
};

/* Reads a pasted list, which may be any bytes. Returns ERR_LIMIT if the text is beyond one of the
 * limits above. */
enum status signups_read(const char *text, bool is_for_children, struct arena *arena,
                         struct signups *out) MUST_CHECK;
/* The groups of doubtful lines that staff can accept or leave out all at once, after looking them
 * over. */
enum signup_batch {
    SIGNUP_BATCH_NONE,
    /* The line has a name and a phone number, and its other words hint at nobody else. */
    SIGNUP_BATCH_TAKE,
    /* The line is outside the list, and has neither a name nor a phone number. */
    SIGNUP_BATCH_LEAVE,
};
enum signup_batch signup_find_batch(const struct signup *line);
const char *signup_doubt_word(enum signup_doubt doubt);

#endif
