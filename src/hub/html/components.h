/* The HTML components that staff pages and residents' pages share. A function named html_ writes
 * into the page, and one named markup_ returns a value for a format (markup.h). All struct members
 * except `label` are optional, and `classes` are added to the component's own. */
#ifndef HUB_HTML_COMPONENTS_H
#define HUB_HTML_COMPONENTS_H

#include "hub/html/markup.h"

/* Returns the markup of an icon from assets/icons, or empty markup if the name is NULL or
 * unknown. */
struct markup markup_icon(struct html *html, const char *name);
struct markup markup_icon_as(struct html *html, const char *name, const char *classes);
/* Returns the markup of a time, such as "Today 14:40". */
struct markup markup_time(struct html *html, instant at);
/* Returns a QR code as inline SVG, which needs no exception in the Content-Security-Policy and
 * prints sharply. The label is for screen readers. The result is empty if the text is too long for
 * any QR code. */
struct markup markup_code(struct html *html, const char *text, const char *label);

struct web_button {
    const char *label, *icon, *classes;
    const char *href;         /* if set, the button is a link */
    const char *name, *value; /* the field that the button adds to its form */
    struct markup after;      /* follows the label */
    struct attributes more;
};
struct markup markup_button(struct html *html, struct web_button button);
void html_button(struct html *html, struct web_button button);
/* Writes a submit button and the closing </form> tag. */
void html_submit(struct html *html, const char *label, const char *classes);

/* Writes a notice box, unless the text is NULL or empty. `classes` is "", "good", "warn" or
 * "bad". */
void html_notice(struct html *html, const char *classes, const char *text);
/* Like html_notice, for the result of an action, which a screen reader announces. */
void html_outcome(struct html *html, const char *classes, const char *text);
struct web_notice {
    const char *classes;
    struct markup content;
    bool is_outcome, has_blocks;
    struct attributes more;
};
void html_notice_box(struct html *html, struct web_notice notice);

/* One entry of a <dl>. Nothing is written if the value is NULL or empty. */
void html_fact(struct html *html, const char *label, const char *value);
void html_fact_markup(struct html *html, const char *label, struct markup value);
/* Writes such an entry with an invisible label, which only a screen reader says. */
void html_bare_fact(struct html *html, const char *label, struct markup icon, struct markup value);

/* A card on a page. The caller writes its body between the calls that begin and end it. */
struct web_card {
    const char *title; /* Without a title the card has no header. */
    const char *id, *classes;
    struct markup beside; /* follows the title */
    bool is_live;         /* The browser keeps the card up to date. Such a card needs an id. */
    struct attributes more;
};
void html_card_begin(struct html *html, struct web_card card);
void html_card_end(struct html *html);

/* A table on a page. The caller writes its rows between the calls that begin and end it. */
struct web_table {
    const char *classes, *caption;
    const enum msg *columns;
    size_t n;
    struct markup cells; /* further column headings, from markup_column */
};
struct markup markup_column(struct html *html, const char *classes, const char *label);
void html_table_begin(struct html *html, struct web_table head);
void html_table_end(struct html *html);

/* A control with its label above it, and its error or help below it. */
struct web_field {
    const char *label, *name, *value;
    const char *id;           /* A field that has an error or a help text needs an id. */
    const char *error, *help; /* The error replaces the help. */
    const char *classes;
    struct markup beside;   /* follows the label */
    struct attributes more; /* further attributes of the control */
    struct attributes box;  /* attributes of the element around the control */
};
void html_input(struct html *html, struct web_field field);
void html_textarea(struct html *html, struct web_field field);
/* Write a <select> field: call html_option for each option between html_select_begin and
 * html_select_end. */
void html_select_begin(struct html *html, const struct web_field *field);
void html_option(struct html *html, const char *value, const char *label, bool is_chosen);
void html_select_end(struct html *html, const struct web_field *field);
/* Writes a field's label, error and help around any other content. */
void html_field(struct html *html, const struct web_field *field, struct markup content);

/* A radio button or checkbox that is drawn as a button. */
struct web_choice {
    const char *label, *name, *value, *classes;
    struct markup before, after; /* markup before and after the label */
    bool is_tick, is_chosen, is_required;
    struct attributes more; /* further attributes of the input */
};
void html_choose(struct html *html, struct web_choice choice);

void html_hidden(struct html *html, const char *name, const char *value);

/* Finishes the page, and returns its HTML, which is allocated in the page's arena. */
const char *html_end(struct html *html);

#endif
