/* The description of one thing that a station offers, such as an event, a notice or a guide to an
 * official errand. Each kind of thing has one pure function in this folder that makes it. Screens,
 * pages, slips and posters take every fact, label and action from it, and add only layout and
 * navigation texts. It is laid out by kiosk/layout/described.h and
 * hub/public/station/described.h. */
#ifndef SERVICE_DESCRIBE_DESCRIPTION_H
#define SERVICE_DESCRIBE_DESCRIPTION_H

#include "core/content/catalogue/event_cover.h"
#include "core/content/catalogue/fact_table.h"
#include "service/search/functions.h"

/* Where the description is read. READ_ON_PAPER also covers a text that is passed on. Such a
 * description is read on other days, so it never says "today". */
enum read_on { READ_ON_KIOSK, READ_ON_PHONE, READ_ON_PAPER };

/* The context for making a description: the content, the station, the reader and the time. It has
 * `lang` and `arena`, so it can be passed to say(). */
struct describer {
    const struct catalogue *catalogue;
    const struct station *station; /* NULL on a kiosk whose content lacks its station */
    enum read_on read_on;
    enum lang lang;
    instant now;
    /* The device's clock may be wrong, and `now` with it, so nothing may be said about today. */
    bool has_lost_time;
    struct arena *arena;
};

enum mood { MOOD_PLAIN, MOOD_GOOD, MOOD_INFO, MOOD_WARNING, MOOD_BAD };

/* A few words about a state, such as "3 left". There is none if `label` is NULL. */
struct description_tag {
    const char *label;
    enum mood mood;
};

/* What a button or a row opens. Each layout finds its own screen or address for it. */
struct destination {
    enum destination_kind {
        LEADS_NOWHERE,
        LEADS_TO_OBJECT,   /* the page of the object `id` of the kind `of` */
        LEADS_TO_SESSION,  /* the page of the session `id` */
        LEADS_TO_FORM,     /* the form `id`, which `service` may have led to */
        LEADS_TO_FUNCTION, /* a list such as the notices, or another of the kiosk's functions */
        LEADS_TO_CALL,     /* the phone number `id`, which only a phone can dial */
        LEADS_ON,          /* the next step on the page itself, such as its booking form */
    } kind;
    enum content_kind of;
    enum search_function function;
    const char *id;
    const struct service *service;
};

struct description_action {
    const char *id; /* the id of the kiosk's control for this action */
    const char *label, *icon;
    struct destination to;
    bool is_main;
};

/* What a line of a description is about. Layouts place a line by its role, so a new line needs no
 * change in any of them. */
enum description_role {
    /* A status message. The label is a sentence, and the value may be a second one. */
    SAYS_STATE,
    SAYS_PLACES_LEFT,    /* the state of a session's places */
    SAYS_PRESENCE,       /* the state of the station's desk */
    SAYS_NOTHING_LISTED, /* the state of an empty list */
    /* The fact that the visitor came for, such as a password, in large type. */
    SAYS_ANSWER,
    /* The facts, each with a label and a value. A layout may give time, place, cost and audience a
     * special position. */
    SAYS_TIME,
    SAYS_PLACE,
    SAYS_COST,
    SAYS_WHOM,
    SAYS_FACT,
    SAYS_CONTACT, /* The value is a phone number. */
    SAYS_HEADING, /* the heading of the lines that follow */
    SAYS_PASSAGE, /* a text of any length, with or without a label */
    SAYS_PICTURE, /* a picture in `photo`; the label says what it shows */
    SAYS_ENTRY,   /* Another thing in a list. The label is its name. */
    /* A row of a table of hours. The label is the day, the value says when the door is open, and
     * the note when staff are there. The head has the titles of these columns. */
    SAYS_DAYS_HEAD,
    SAYS_DAY,
    SAYS_REMARK, /* The value is small print. */
    SAYS_COUNT,
};

/* Sets of roles, for a page that puts its own controls between the lines. */
constexpr unsigned ROLES_STATE = 1U << SAYS_STATE | 1U << SAYS_PLACES_LEFT | 1U << SAYS_PRESENCE;
constexpr unsigned ROLES_FACTS = 1U << SAYS_TIME | 1U << SAYS_PLACE | 1U << SAYS_COST |
                                 1U << SAYS_WHOM | 1U << SAYS_FACT | 1U << SAYS_CONTACT;
constexpr unsigned ROLES_LIST = 1U << SAYS_HEADING | 1U << SAYS_ENTRY | 1U << SAYS_NOTHING_LISTED;
constexpr unsigned ROLES_DAYS = 1U << SAYS_DAYS_HEAD | 1U << SAYS_DAY;
constexpr unsigned ROLES_ALL = (1U << SAYS_COUNT) - 1;

/* One line of a description. Every text may be NULL. */
struct description_line {
    enum description_role role;
    /* the id of an entry's control on the kiosk, or of a passage's anchor on a phone */
    const char *id;
    const char *icon, *label, *value;
    const char *note; /* less important than the value */
    const char *lead; /* an entry's day or time */
    /* a fuller wording for speech and paper: a day's opening and staffed hours, or more about an
     * entry */
    const char *sentence;
    enum mood mood; /* the mood of a status line; today's row of hours has MOOD_GOOD */
    struct description_tag tag;
    const char *audience; /* the audience's name, for an entry that is mainly for `visitor` */
    enum visitor visitor;
    const struct photo *photo;
    struct event_cover cover; /* the cover of an entry that is an event or a session */
    struct destination to;
    /* If this label is set, the entry has a button, and only the button can be tapped. */
    const char *button;
    /* The entry's button is drawn filled. On a poster, a fact with this flag is in large type. */
    bool is_main;
};

constexpr size_t DESCRIPTION_ACTIONS_MAX = 3;

/* A whole description: a title, lines and actions. Every text but the title may be NULL. */
struct description {
    const char *title;
    const char *line; /* below the title */
    const char *when; /* the time of a one-off event, shown above the title */
    const char *icon;
    /* The cover of an event or a session. It is left out if the page is about one person's
     * booking. */
    struct event_cover cover;
    enum mood mood; /* the mood of a notice */
    struct description_tag tag;
    struct description_line *lines;
    size_t n, room;
    struct description_action actions[DESCRIPTION_ACTIONS_MAX];
    size_t actions_n;
};

/* ---- for the functions that describe ---- */

/* Returns a text of the content in the reader's language. It is "" if there is none. */
const char *describe_text(const struct describer *by, struct text text);
/* Returns the name of a place that the visitor must find, in the reader's language. A reader of
 * English also gets its Chinese. */
const char *describe_place(const struct describer *by, struct text place);
/* Returns whether a content object whose `station` field has this value applies to the reader's
 * station. */
bool describer_is_at(const struct describer *by, const char *station);
/* Whether the reader's station offers this page to phones. */
bool describer_has_phone_page(const struct describer *by, enum station_page page);
/* Adds the line, unless it is a fact or a remark without a value, or has neither words nor a
 * picture. An empty text becomes NULL. */
void description_add(const struct describer *by, struct description *description,
                     struct description_line line);
/* Adds a line for each of `facts` that fact_table.h lists for `surface`, the kind of page or
 * printout being described. */
void description_add_facts(const struct describer *by, struct description *description,
                           const struct facts *facts, enum fact_surface surface);
/* Adds a line with the picture, or nothing if `photo` is NULL. */
void description_add_picture(const struct describer *by, struct description *description,
                             const struct photo *photo);
void description_add_action(struct description *description, struct description_action action);

/* ---- for the layouts ---- */

bool description_line_is_in(const struct description_line *line, unsigned roles);
/* Returns the first line with one of these roles, or NULL. */
const struct description_line *description_find(const struct description *description,
                                                unsigned roles);
/* Returns how many lines, from the one at `first` on, have one of these roles without a gap. */
size_t description_count_run(const struct description *description, size_t first, unsigned roles);

#endif
