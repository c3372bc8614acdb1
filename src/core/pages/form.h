/* A form of several fields on a ledger's page. A browser shows it on one page, grouped by headings.
 * A kiosk asks one question a screen, and then shows the answers as rows with the main button. The
 * feature sees neither: it makes the whole page each time, from the answers so far.
 *
 *     ledger_form(call, MSG_EDIT, LP(call, "person/%s", id));
 *     ledger_heading(call, LT(call, MSG_WHO));
 *     const char *phone = ledger_field(
 *         call, (struct ledger_field){.kind = LEDGER_FIELD_PHONE, .name = "phone",
 *                                     .label = LT(call, MSG_PHONE), .stored = person.phone});
 *     if (is_taken(phone)) {
 *         ledger_field_error(call, "phone", LT(call, MSG_TAKEN));
 *     }
 *     ledger_submit(call, "save", LT(call, MSG_FIELDS_SAVE), ledger_deed(call, ...));
 *
 * A page has at most one form, and then no ledger_ask. Which fields it has, and their options, may
 * depend on the values of earlier fields. */
#ifndef CORE_PAGES_FORM_H
#define CORE_PAGES_FORM_H

#include "core/pages/ledger.h"

enum ledger_field_kind {
    LEDGER_FIELD_TEXT,
    LEDGER_FIELD_LINES,  /* a longer text in a larger box; its value has no line breaks */
    LEDGER_FIELD_NUMBER, /* the value is digits, and the field's `most` limits how many */
    LEDGER_FIELD_PHONE,  /* digits; the feature checks that they are a phone number */
    LEDGER_FIELD_DATE,   /* the value is "2026-01-20", however it was typed */
    LEDGER_FIELD_TIME,   /* the value is "09:30", up to "24:00" */
    LEDGER_FIELD_CODE,   /* a scanned or typed code; the value has no spaces */
    /* For browsers only. The input is hidden, and never kept in a draft or shown again. */
    LEDGER_FIELD_SECRET,
    LEDGER_FIELD_ONE,    /* the value is the id of one option */
    LEDGER_FIELD_SEVERAL /* the value is the ids of options, in their order, joined by "," */
};

/* One option of a choice field. Its id is not empty, and consists of letters, digits and "-_.". */
struct ledger_option {
    const char *id, *label;
    const char *line; /* a second line in smaller type, or NULL */
    bool is_disabled;
};

struct ledger_field {
    enum ledger_field_kind kind;
    const char *name; /* unique on the page: small letters, digits and "_" */
    const char *label;
    const char *hint; /* may be NULL */
    /* The field's value until the user changes it; may be NULL. If a colleague changes the record
     * while a browser shows the form, the fields that were left alone take the colleague's
     * values. */
    const char *stored;
    bool is_default; /* `stored` is only a suggestion, so a change to it is not pointed out */
    /* the maximum length in characters; 0 means LEDGER_TEXT_MOST, or what the kind needs */
    int most;
    bool is_optional;
    bool is_past; /* LEDGER_FIELD_DATE: a date without a year is the last such day, not the next */
    /* If true, a kiosk asks for this optional field when a new record is made. It always asks for
     * required fields that have no value. Other fields appear only as rows in the form's summary,
     * which staff can tap to fill them in. */
    bool is_prompted;
    /* other parts of the page depend on this field, so a browser reloads the page when it
     * changes */
    bool refreshes;
    int width; /* in quarters of the form's width; 0 chooses a width that suits the kind */
    const struct ledger_option *options; /* the array is copied, but the options' texts are not */
    size_t options_len;
    bool is_menu; /* LEDGER_FIELD_ONE: a browser shows a drop-down menu, as it does for many options
                   */
    /* The members below are set by ledger_field(), not by the caller. */
    const char *value; /* the field's current value; if it is not valid, exactly as it was typed */
    const char *error;
    bool is_answered;
};

/* Adds a field to the page's form, and returns its value. Returns "" unless the value is valid for
 * the field's kind and among its options. */
const char *ledger_field(struct ledger_call *call, struct ledger_field field);
/* Whether the value of a LEDGER_FIELD_SEVERAL has this option. */
bool ledger_value_has(const char *value, const char *id);
/* Marks the value of a field that was added before as wrong. Only a field's first error is
 * shown. */
void ledger_field_error(struct ledger_call *call, const char *name, const char *error);
/* Returns whether every field added so far is free of errors and, if required, has a value. */
bool ledger_form_is_good(const struct ledger_call *call);
/* Adds a button that submits the form; the first one is the main button. `deed`, the op to perform,
 * is done only if the form is valid, and may be NULL while it is not. For a button that instead
 * carries the form's values on to another page about the same record, use ledger_add with `submits`
 * and `go`. */
void ledger_submit(struct ledger_call *call, const char *id, const char *label,
                   const struct ledger_deed *deed);

#endif
