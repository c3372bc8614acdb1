/* The state of the form in which one content object is edited, called a sheet. The files of this
 * folder walk the content schema to fill the form's fields, to write them as HTML, and to turn them
 * into an object again. */
#ifndef HUB_WEB_EDITOR_SHEET_H
#define HUB_WEB_EDITOR_SHEET_H

#include "core/content/load/key_forms.h"
#include "features/studio/objects.h"
#include "hub/html/markup.h"
#include "hub/web/counter_private.h"
#include "hub/web/editor/values.h"
#include "hub/web/pictures/field.h"

enum { SHEET_PROBLEMS_MAX = 100, SHEET_WARNINGS_MAX = 20 };

struct sheet_problem {
    const char *path, *text;
    bool is_shown; /* whether the problem has been written beside its field */
};

/* The objects that fields may refer to. Each kind is listed once, when a field first needs it. */
struct sheet_lists {
    struct arena *arena;
    const struct object_entry *all[CONTENT_KIND_COUNT];
    size_t n[CONTENT_KIND_COUNT];
    bool is_listed[CONTENT_KIND_COUNT];
};

struct sheet {
    const struct turn *turn;
    struct arena *arena;
    struct store *store;
    const struct studio *studio;
    struct sheet_lists *lists;
    const char *station;
    enum lang lang;
    day_number today;
    enum content_kind kind;
    const struct shape *shape;
    bool is_new;
    json_t *values; /* owned: the fields' current values (hub/web/editor/values.h) */
    /* the URL-encoded fields as the browser posted them, from which a picture's field is read */
    const char *sent;
    json_t *seen; /* owned: the object that the form began with, or an empty one */
    struct sheet_problem problems[SHEET_PROBLEMS_MAX];
    size_t problems_len;
    struct sheet_problem warnings[SHEET_WARNINGS_MAX]; /* these do not prevent saving */
    size_t warnings_len;
    const char *asked; /* the paths of optional keys that this form requires, or NULL */
    const char *focus; /* the first field at or below this path gets the focus; NULL: none does */
    /* the number of errors and focused fields written so far; a collapsed section starts open if it
     * adds to this count */
    size_t marks;
};

/* One nesting level of the editor form: the edited object itself, or an object inside it. */
struct level {
    const struct shape *shape;
    const char *path;
    const json_t *seen;  /* this object as it was when the form was opened; NULL if it is new */
    bool may_be_missing; /* the object is optional, so even its required keys can be left empty */
};

/* How a key is edited. */
enum control {
    CONTROL_TEXT,    /* a Chinese text, with a field for its English */
    CONTROL_TYPED,   /* a number, a time, a phone number, or one or more dates */
    CONTROL_STRING,  /* a string that has no translation */
    CONTROL_LINES,   /* a list of untranslated strings, one per line */
    CONTROL_TEXTS,   /* a list of texts, one in each line, with the English in a field of its own */
    CONTROL_FLAG,    /* a check box */
    CONTROL_CHOICE,  /* one of the options that sheet_choices lists */
    CONTROL_TICKS,   /* several of a few choices, as checkboxes */
    CONTROL_CHOICES, /* several of many choices, as drop-down lists */
    CONTROL_PICTURE,
    CONTROL_OBJECT,
    CONTROL_ENTRIES, /* a list of objects */
};

/* ---- walk.c ---- */
enum control sheet_control(const struct rule *rule);
struct level sheet_top(const struct sheet *sheet);
struct level sheet_inner(const struct sheet *sheet, struct level level, const struct rule *rule);
struct level sheet_entry(const struct sheet *sheet, struct level level, const struct rule *rule,
                         size_t place);
size_t sheet_count(const struct sheet *sheet, struct level level, const struct rule *rule);
const char *sheet_path(const struct sheet *sheet, struct level level, const char *key);
const char *sheet_value(const struct sheet *sheet, struct level level, const char *key);
/* Returns the text that a form field holds for this JSON value, which is a number, a keyword or a
 * boolean. */
const char *sheet_spell(const struct sheet *sheet, const struct rule *rule, const json_t *value);
/* The keys of an errand's card (a guide to an official procedure) that the editor's form never
 * sets, and that a duplicate does not get. */
#define SHEET_ERRAND_KEYS "checked loaded replaces"
/* Returns whether the editor's form has a field for this key. A key without one keeps its value. */
bool sheet_offers(const struct sheet *sheet, struct level level, const struct rule *rule);
/* Whether the key applies, given the other fields (struct key_condition). */
bool sheet_applies(const struct sheet *sheet, struct level level, const struct rule *rule);
/* Returns the value that the key must keep to protect residents, or NULL if it may be changed. */
const char *sheet_find_lock(const struct sheet *sheet, struct level level, const struct rule *rule);
struct picture_field sheet_picture_field(const struct sheet *sheet, struct level level,
                                         const struct rule *rule);
/* Adds the error `text` to the field at `path`, unless that field already has one. */
void sheet_add_problem(struct sheet *sheet, const char *path, const char *text);

/* ---- fill.c: from an object to fields ---- */
void sheet_fill_key(const struct sheet *sheet, json_t *values, const char *path,
                    const struct rule *rule, const json_t *value);
/* Stores `sheet->seen`, the object as it was when the form was opened, in the form's hidden
 * field. */
void sheet_note_seen(struct sheet *sheet);
/* Fills the fields from sheet->seen, or with the defaults if that is empty. */
void sheet_fill(struct sheet *sheet);
/* Carries out the command "add:LIST", "remove:ENTRY", "up:ENTRY", "down:ENTRY" or "show:KEY".
 * Returns the path that should get the focus, or "" if the sheet has no such list or entry. */
const char *sheet_rearrange(struct sheet *sheet, const char *command);
/* Removes the entries that were added and left empty. */
void sheet_prune(struct sheet *sheet);

/* ---- read.c: from fields to an object ---- */
/* Converts the fields into an object, which the caller owns. A value that cannot be parsed becomes
 * a problem of the sheet. */
json_t *sheet_read(struct sheet *sheet);
/* Gives new entries their ids, so that other fields can refer to them. */
void sheet_name_entries(struct sheet *sheet);

/* ---- texts.c: CONTROL_TEXTS ---- */
void sheet_fill_texts(const struct sheet *sheet, json_t *values, const char *path,
                      const json_t *list);
/* Parses a list of texts from its lines. The caller owns the result, which is NULL for an empty
 * field. */
json_t *sheet_read_texts(struct sheet *sheet, const json_t *values, struct level level,
                         const struct rule *rule);

/* ---- dangers.c: the boxes for a fire and for danger to life ---- */
void sheet_fill_danger(const struct sheet *sheet, json_t *values, const char *path,
                       const struct shape *shape, const json_t *object);
void sheet_read_danger(const struct sheet *sheet, struct level entry, json_t *object);

/* ---- implied.c: keys that mean something when they are missing ---- */
/* Returns a copy of the object with the implied values of its missing keys filled in. The caller
 * owns it. */
json_t *sheet_add_implied(const struct sheet *sheet, const json_t *object);
void sheet_read_implied(const struct sheet *sheet, json_t *object);
/* These fill and read a checkbox whose value is implied by another key of the same level. */
void sheet_fill_implied_flag(const struct sheet *sheet, json_t *values, const char *path,
                             const struct shape *shape, const json_t *object);
void sheet_read_implied_flag(struct level level, json_t *object);

/* ---- event.c: the fields of an event that are not simply keys ---- */
/* Whether the form began empty, with neither an existing object nor one to copy. */
bool sheet_is_fresh(const struct sheet *sheet);
/* Converts an event form's booking deadline, people per time slot and suggested location into the
 * values of their content keys. */
void sheet_settle_event(struct sheet *sheet);
/* If the booking deadline is on a day before the session, converts it from minutes into the form's
 * day and time fields, so that it stays the same when the start time changes. */
void sheet_spell_eve(struct sheet *sheet);
/* Adds the keys that follow from an event's other keys, and the problems of fields that could not
 * be converted. */
void sheet_read_event(struct sheet *sheet, json_t *event);
/* Returns whether the key is an event's location, whose control includes the field for its
 * English. */
bool sheet_is_event_place(const struct sheet *sheet, struct level level, const struct rule *rule);
/* Writes an event's special control for this key. Returns false, and writes nothing, if the key has
 * an ordinary control. */
bool sheet_put_event_control(struct sheet *sheet, struct html *html, struct level level,
                             const struct rule *rule);

/* ---- cover_field.c: an event's cover and its own photo ---- */
/* Whether the key is the event's photo, whose field is a part of the cover's. */
bool sheet_is_event_photo(const struct sheet *sheet, const struct rule *rule);
void sheet_put_cover(struct sheet *sheet, struct html *html);
/* Writes only the cover pictures that depend on other fields, for preview.js to put into the
 * form. */
void sheet_put_cover_samples(const struct sheet *sheet, struct html *html);

/* ---- notice_form.c and outage.c: the fields of a notice that are not simply keys ---- */
/* Derives the notice's keys from the outage fields, and shortens a long title. */
void sheet_settle_notice(struct sheet *sheet);
/* The message `words` is a list of words separated by |. Returns the length of the word that the
 * text begins with, or 0. */
size_t sheet_measure_word(const char *text, enum lang lang, enum msg words);
/* The field that says which utility an outage notice is about. It is empty for any other notice. */
#define SHEET_OUTAGE "outage"
/* Fills the form's outage fields (day, hours and location) from those stored in the notice, unless
 * somebody has edited the notice's texts since they were generated. */
void sheet_fill_outage(struct sheet *sheet);
/* Derives the notice's keys from the outage fields. With `adds_problems`, it also reports the
 * fields that are wrong. */
void sheet_settle_outage(struct sheet *sheet, bool adds_problems);
/* Stores the outage's day, hours and location in the notice that sheet_read has returned. */
void sheet_store_outage(struct sheet *sheet, json_t *notice);
/* Puts the generated English of the outage notice `id` back into `content`. It is still correct,
 * but would be dropped as outdated when only the Chinese changes. */
void sheet_keep_outage_english(struct sheet *sheet, json_t *content, const char *id);
void sheet_put_outage(struct sheet *sheet, struct html *html);
void sheet_put_notice(struct sheet *sheet, struct html *html);

/* ---- reword.c ---- */
/* Says plainly what is wrong with a field that is empty or too long. Else returns NULL. */
const char *sheet_say_plainly(const struct sheet *sheet, const char *path);
/* Returns the checker's message about this path, with labels in place of the keys it quotes. */
const char *sheet_reword(const struct sheet *sheet, const char *path, const char *text);

/* ---- merge.c ---- */
/* Merges `now`, the object's current state, into the open form. Untouched fields take its values. A
 * field that both the editor and a colleague have changed keeps what was typed, and gets an
 * error. */
void sheet_merge(struct sheet *sheet, const json_t *now);

/* ---- choices.c ---- */
struct choice {
    const char *value, *label;
    const char *group; /* the kind of the object that the choice names, or NULL */
};
struct choices {
    struct choice *all;
    size_t n, size;
};
struct choices sheet_choices(const struct sheet *sheet, struct level level,
                             const struct rule *rule);
/* Returns the field label or hint `words`, which may be NULL. At a station that is staffed
 * part-time, it is reworded to say that a request form's time limits count staffed days. */
const char *sheet_fit_words(const struct sheet *sheet, struct level level, const char *words);
/* Whether the key's choices depend on other fields, so that the form must be sent to refresh
 * them. */
bool sheet_choices_follow(const struct rule *rule);

/* ---- controls.c and layout.c: HTML ---- */
const char *sheet_label(const struct sheet *sheet, struct level level, const struct rule *rule);
/* Returns the label with a note that the field takes Chinese, if the page is in another
 * language. */
const char *sheet_mark_chinese(const struct sheet *sheet, const char *label);
/* Writes the problems and warnings of exactly this path or, with `with_inner`, also those below
 * it. */
void sheet_put_problems(struct sheet *sheet, struct html *html, const char *path, bool with_inner);
/* Returns the attribute " autofocus" if `path` is the first control written at or below
 * `sheet->focus`, and otherwise no attribute. */
struct attributes sheet_take_focus(struct sheet *sheet, const char *path);
/* Writes a read-only value, and the reason why it is locked, in place of a control. The value may
 * be NULL. */
void sheet_put_locked(struct html *html, const char *label, const char *value, const char *why);
/* Writes a checkbox that does not stand for any key of the edited object. */
void sheet_put_tick(const struct sheet *sheet, struct html *html, const char *path, bool is_fixed,
                    const char *label);
/* Writes the field of a key that is no object and no list of objects. */
void sheet_put_control(struct sheet *sheet, struct html *html, struct level level,
                       const struct rule *rule, bool is_front);
/* Returns whether the field for the key's English is beside the Chinese one, rather than in a
 * collapsed section. */
bool sheet_has_english_beside(const struct sheet *sheet, struct level level,
                              const struct rule *rule);
void sheet_put_english(struct sheet *sheet, struct html *html, struct level level,
                       const struct rule *rule);
/* sheet_put_front writes the fields that are always in view, and sheet_put_folded those in
 * collapsed sections. */
void sheet_put_front(struct sheet *sheet, struct html *html);
void sheet_fold_homes(struct sheet *sheet, struct html *html, unsigned has);
void sheet_put_folded(struct sheet *sheet, struct html *html);

/* ---- homes.c: the home screens that are to get a tile ---- */
void sheet_read_homes(const struct sheet *sheet, struct object_change *change);
/* Writes the choice of home screens. `has` holds the bit 1 << enum visitor for each home screen
 * that already has a tile for the object. */
void sheet_put_homes(struct sheet *sheet, struct html *html, unsigned has);

/* ---- dates.c ---- */
/* Writes the next dates of the object's repeat rule. */
void sheet_put_dates(const struct sheet *sheet, struct html *html);
/* Returns the text `date`, with a remark added if the event's session on `day` was moved or
 * cancelled. Adds one to `*moved` for a moved session, whose remark includes its new hours. */
const char *sheet_say_session(const struct html *html, const struct json_t *object, day_number day,
                              const char *date, size_t *moved);

#endif
