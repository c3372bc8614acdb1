/* The vocabulary of content: the kinds of rows a revision is made of and the words that may stand
 * in them. Shared by the checker of YAML files (core/content/load) and the reader of rows
 * (core/content/catalogue/catalogue.h), so that both know the same words. Header only. */
#ifndef CORE_DOMAIN_CONTENT_H
#define CORE_DOMAIN_CONTENT_H

#include <stdbool.h>
#include <stdint.h>

/* One object of a revision: what travels in a publish op as [kind, id, object]. All three are
 * UTF-8; json is one JSON object in canonical form (sorted keys, no white space). */
struct content_row {
    const char *kind; /* a word of CONTENT_KIND_LIST */
    const char *id;   /* unique within its kind, [a-z0-9-]+ */
    const char *json;
};

/* Programmes' ids are at most this long, so that SERIES.DATE.HHMM fits CONTENT_ID_SIZE. */
enum { CONTENT_NAME_MAX = 32 };

#define CONTENT_KIND_LIST(X)                                                                       \
    X(STATION, "station")   /* one place with terminals */                                         \
    X(GRID, "grid")         /* a grid (网格) with its portrait and steward */                    \
    X(CATEGORY, "category") /* groups services, activities or requests on screen */                \
    X(SERVICE, "service")   /* something to read about, perhaps with a way to ask for it */        \
    X(SERIES, "series")     /* an activity that takes place again and again */                     \
    X(ROOM, "room")         /* a shared room booked by the slot */                                 \
    X(QUEUE, "queue")       /* 取号: a counter or stall for which numbers are given */           \
    X(REQUEST, "request")   /* a kind of request: form, urgencies, due times */                    \
    X(JOT, "jot")           /* one that only staff file; a kind that earlier releases pass over */ \
    X(MENU, "menu")         /* home tiles of one station for one audience */                       \
    X(SEASON, "season")     /* a menu that stands in for another one between two dates */          \
    X(PAGE, "page")         /* static information */                                               \
    X(ESTATE, "estate")     /* buildings, units, rooms */                                          \
    X(ROAD, "road")         /* a road with its landmarks */                                        \
    X(PLAN, "plan")         /* the plan around a station (小区地图): a picture with points */  \
    X(PICTURE, "picture")   /* its dots, named by their hash */                                    \
    X(AMENITY, "amenity")   /* what stands ready at the station */                                 \
    X(GIFT, "gift")         /* what there is for whoever checks in at the station */               \
    X(LENDABLE, "lendable") /* what is lent, and for how long */                                   \
    X(SUPPLY, "supply")     /* what is handed out, when, and how often to one person */            \
    X(NOTICE, "notice")     /* news, or sessions that fall out */                                  \
    X(CHANGE, "change")     /* one session of an activity at another time */                       \
    X(CALENDAR, "calendar") /* holidays, shifted working days, school terms of a year */           \
    X(LIMITS, "limits")     /* numbers that rules use; one row */                                  \
    X(NAMES, "names")       /* surnames and forms of address to tap; one row */                    \
    X(SOUNDS, "sounds")     /* recordings that stand for texts; one row */                         \
    X(READINGS, "readings") /* words whose pinyin a dictionary gets wrong; one row */              \
    X(STAFF, "staff")       /* who may help at a terminal, known by a badge */                     \
    X(DUTY, "duty")         /* who answers for a station at which hours, and by which phone */     \
    X(TEXT, "text")         /* a sentence the programs show, by id */                              \
    X(EMERGENCY, "emergency") /* a station's alarms, responses and stock */                        \
    X(HARDSHIP, "hardship")   /* a class of need in the register */                                \
    X(CARE, "care")           /* a station's kinds of care, needs and abilities */                 \
    X(WALL, "wall")           /* where what was asked for stands in public */                      \
    X(PHOTO, "photo")         /* a picture for a page, a map or a posting */                       \
    X(HELP, "help")           /* a kind of help, by which needs and offers find each other */      \
    X(PARTNER, "partner")     /* 合伙单位, with its standing offers */                         \
    X(MATCHING, "matching")   /* a station's pages, forms and terms for offers and jobs */         \
    X(TEAM, "team")                                                                                \
    X(OCCASION, "occasion")                                                                        \
    X(BROADCAST, "broadcast")                                                                      \
    X(ROSTER, "roster")         /* a station's posts, courses and routines */                      \
    X(FIGURE, "figure")         /* what is counted, and when it needs attention */                 \
    X(OVERVIEW, "overview")     /* tables of figures that belong together */                       \
    X(REPORT, "report")         /* 报表: the street's own form, mapped to figures */             \
    X(MAP, "map")               /* a picture that figures colour */                                \
    X(ESCALATION, "escalation") /* how a station's staff are told of alarms and news */            \
    X(SENSOR, "sensor")         /* a type of device, and the meaning of its events */              \
    X(SUBJECT, "subject")       /* a trouble or need, with the words that people search by */      \
    X(ORIGIN, "origin")         /* where a programme came from, and whether it is stopped */       \
    X(LOOK, "look")             /* a station's logo and colour */

#define CONTENT_KIND_ENUM(name, word) CONTENT_##name,
enum content_kind { CONTENT_KIND_LIST(CONTENT_KIND_ENUM) CONTENT_KIND_COUNT };
#undef CONTENT_KIND_ENUM
/* In a set of kinds. */
#define KIND(name) (UINT64_C(1) << CONTENT_##name)

/* Who stands before the screen; each has an accent colour of its own. */
#define VISITOR_LIST(X)                                                                            \
    X(RESIDENT, "resident")                                                                        \
    X(RIDER, "rider")                                                                              \
    X(FAMILY, "family")                                                                            \
    X(ELDER, "elder")

/* Languages of a recording. */
#define LANG_LIST(X)                                                                               \
    X(ZH, "zh")                                                                                    \
    X(EN, "en")

/* What a category groups. */
#define CATEGORY_OF_LIST(X)                                                                        \
    X(SERVICES, "services")                                                                        \
    X(ACTIVITIES, "activities")                                                                    \
    X(REQUESTS, "requests")

/* Where a menu tile leads: only mechanisms that exist. `needs` says what ref must name. */
#define MENU_TARGET_LIST(X)                                                                        \
    X(SERVICES, "services")     /* the catalogue; ref: a category or none */                       \
    X(SERVICE, "service")       /* one item page; ref: a service */                                \
    X(ACTIVITIES, "activities") /* by day and by kind; ref: a category or none */                  \
    X(SERIES, "series")         /* one activity; ref: a series */                                  \
    X(ROOMS, "rooms")           /* shared rooms */                                                 \
    X(REQUESTS, "requests")     /* what can be asked for; ref: a category or none */               \
    X(REQUEST, "request")       /* one form; ref: a request kind */                                \
    X(TICKETS, "tickets")       /* my tickets */                                                   \
    X(PAGE, "page")             /* static information; ref: a page */                              \
    X(PLAN, "plan")             /* the station's plan; ref: a kind of point, or none */            \
    X(LEND, "lend")             /* what is lent; ref: one of them, or none */                      \
    X(SUPPLIES, "supplies")     /* what is handed out; ref: one of them, or none */                \
    X(QUEUE, "queue")           /* 取号; ref: a queue, whose number one touch takes, or none */  \
    X(ERRANDS, "errands")       /* 办事指南: all pages with a card */

/* A menu's stored row has its tiles in four lists: in `items` up to the target `page`, in
 * MENU_LATER up to `lend`, and all others in MENU_LATEST. Replaying an old publication must write
 * the same row again, so this form stays. */
#define MENU_LATER "later"
#define MENU_LATEST "latest"
/* Tiles that are hidden or have a last day. */
#define MENU_TIMED "timed"

/* A tile's own colour: the accents of the four audiences, in the order of VISITOR_LIST. */
#define TILE_COLOUR_LIST(X)                                                                        \
    X(GREEN, "green")                                                                              \
    X(YELLOW, "yellow")                                                                            \
    X(PURPLE, "purple")                                                                            \
    X(ROSE, "rose")

/* What a point of a plan is. */
#define PLAN_POINT_LIST(X)                                                                         \
    X(HERE, "here")         /* this terminal */                                                    \
    X(DOOR, "door")         /* a door of the station itself; told to the street outside */         \
    X(GATE, "gate")         /* a way into the estate */                                            \
    X(BUILDING, "building") /* found by its number */                                              \
    X(PARKING, "parking")                                                                          \
    X(BATTERY, "battery") /* a locker where batteries are changed */                               \
    X(TOILET, "toilet")                                                                            \
    X(WATER, "water")                                                                              \
    X(CHARGE, "charge")                                                                            \
    X(REPAIR, "repair")                                                                            \
    X(OTHER, "other")

/* What a page lists above its own sections. */
#define PAGE_LIST_LIST(X)                                                                          \
    X(NONE, "none")                                                                                \
    X(AMENITIES, "amenities") /* what stands ready at the station */                               \
    X(GRIDS, "grids")         /* portrait, plan and steward of each */

#define MENU_SIZE_LIST(X)                                                                          \
    X(LARGE, "large")   /* one of the two big tiles */                                             \
    X(NORMAL, "normal") /* a tile of the grid */                                                   \
    X(BAR, "bar")       /* in the bar at the bottom */

/* What a service's item page offers to do. */
#define SERVICE_ACTION_LIST(X)                                                                     \
    X(NONE, "none")       /* only to read */                                                       \
    X(REQUEST, "request") /* ref: a request kind */                                                \
    X(SERIES, "series")   /* ref: a series */                                                      \
    X(ROOMS, "rooms")                                                                              \
    X(PAGE, "page") /* ref: a page */

#define FIELD_KIND_LIST(X)                                                                         \
    X(CHOICE, "choice")     /* one of options */                                                   \
    X(CHOICES, "choices")   /* min … max of options */                                           \
    X(TEXT, "text")         /* at most max characters; options are phrases to tap */               \
    X(NUMBER, "number")     /* min … max */                                                      \
    X(DATE, "date")         /* min … max days from today; working days if `working` */           \
    X(HALFDAYS, "halfdays") /* mornings and afternoons of max days from min, one or more */        \
    X(PLACE, "place")       /* a door or a spot, see place */

/* Who may see an answer: open stands in the op, staff too but is shown to staff only,
 * personal only in the envelope. */
#define FIELD_CLASS_LIST(X)                                                                        \
    X(OPEN, "open")                                                                                \
    X(STAFF, "staff")                                                                              \
    X(PERSONAL, "personal")

#define PLACE_SCOPE_LIST(X)                                                                        \
    X(DOOR, "door")         /* estate, building, unit, room */                                     \
    X(BUILDING, "building") /* estate and building */                                              \
    X(SPOT, "spot")         /* road and landmark, or estate and building */

#define PHONE_NEED_LIST(X)                                                                         \
    X(NONE, "none")                                                                                \
    X(OPTIONAL, "optional") /* leaving none is an equal choice */                                  \
    X(REQUIRED, "required")

#define NAME_NEED_LIST(X)                                                                          \
    X(NONE, "none")                                                                                \
    X(SURNAME, "surname") /* a surname and a form of address */                                    \
    X(FULL, "full")

#define NOTICE_KIND_LIST(X)                                                                        \
    X(NEWS, "news")                                                                                \
    X(CHANGE, "change") /* another place or time */                                                \
    X(CLOSED, "closed") /* something falls out */

#define DUTY_ATTENDS_LIST(X) X(AT_STATION, "at_station") X(BY_PHONE, "by_phone")

/* In the order of enum weekday, enum recurrence_kind and enum term_unit of core/domain/calendar.h.
 */
#define WEEKDAY_LIST(X)                                                                            \
    X(MON, "mon")                                                                                  \
    X(TUE, "tue")                                                                                  \
    X(WED, "wed")                                                                                  \
    X(THU, "thu")                                                                                  \
    X(FRI, "fri")                                                                                  \
    X(SAT, "sat")                                                                                  \
    X(SUN, "sun")

/* Sounds of pinyin that a station's people do not tell apart; in the order of the bits of enum
 * entry_fuzzy of lib/ime/entry.h. */
#define FUZZY_SOUND_LIST(X)                                                                        \
    X(ZH_Z, "zh-z")                                                                                \
    X(CH_C, "ch-c")                                                                                \
    X(SH_S, "sh-s")                                                                                \
    X(N_L, "n-l")                                                                                  \
    X(AN_ANG, "an-ang")                                                                            \
    X(EN_ENG, "en-eng")                                                                            \
    X(IN_ING, "in-ing")

#define EVERY_LIST(X)                                                                              \
    X(WEEK, "week")                   /* on `weekdays` */                                          \
    X(MONTH_DAY, "month-day")         /* on `day` of each month */                                 \
    X(MONTH_WEEKDAY, "month-weekday") /* on the `nth` `weekday`, -1 the last */                    \
    X(QUARTER_END, "quarter-end")     /* on `day` of March, June, September, December */           \
    X(SCHOOL_DAY, "school-day")                                                                    \
    X(WORKING_DAY, "working-day")                                                                  \
    X(DAY, "day")                                                                                  \
    X(DATE, "date") /* on `dates` only */

#define TERM_UNIT_LIST(X)                                                                          \
    X(MINUTES, "minutes")                                                                          \
    X(HOURS, "hours")                                                                              \
    X(WORKING_DAYS, "working-days")                                                                \
    X(DESK_HOURS, "desk-hours")                                                                    \
    X(SAME_DAY, "same-day") /* until `hour`; filed after `cutoff`, the next day */

#endif
