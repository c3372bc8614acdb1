/* The terminal as a state: events change it, a view of it is a display list. No SDL, no threads, no
 * files but the database it reads. The shell feeds events, carries out effects, asks for the frame
 * when the queue is empty and paints it. One owner, main thread.
 *
 * Reading the database happens when a screen is entered and when data change (`load` of a screen);
 * views only look at what is in struct app. */
#ifndef KIOSK_APP_APP_H
#define KIOSK_APP_APP_H

#include <stdbool.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/lang.h"
#include "core/crypto/card.h"
#include "core/domain/booking_status.h"
#include "core/fleet/enrol_code.h"
#include "core/store/records/query.h"
#include "features/booking/queue.h"
#include "features/emergency/alarm.h"
#include "features/emergency/response.h"
#include "features/escalation/reach.h"
#include "features/lending/loan_item.h"
#include "features/riders/amenity.h"
#include "features/riders/concern.h"
#include "features/riders/rules.h"
#include "features/riders/sighting.h"
#include "kiosk/accessibility/narrate.h"
#include "kiosk/app/call.h"
#include "kiosk/app/event.h"
#include "kiosk/app/finder.h"
#include "kiosk/app/glance.h"
#include "kiosk/app/listen.h"
#include "kiosk/app/lookup.h"
#include "kiosk/app/machine_state.h"
#include "kiosk/app/network_state.h"
#include "kiosk/app/note.h"
#include "kiosk/app/staff.h"
#include "kiosk/app/typing.h"
#include "lib/printer/printer.h"
#include "lib/printer/slip.h"
#include "lib/ui/draw.h"
#include "lib/ui/style.h"
#include "lib/ui/text.h"
#include "service/intent/by_card.h"
#include "service/intent/draft.h"
#include "service/intent/memo.h"
#include "service/staff_api/agenda.h"
#include "service/staff_api/rider.h"

/* Every screen: its id, and its name in the sources. */
#define SCREEN_LIST(X)                                                                             \
    X(HOME, home)                                                                                  \
    X(SERVICES, services)                                                                          \
    X(SERVICE, service)                                                                            \
    X(PAGE, page)                                                                                  \
    X(ERRANDS, errands)                                                                            \
    X(POLICY, policy)                                                                              \
    X(OUTLOOK, outlook)                                                                            \
    X(STEWARD, steward)                                                                            \
    X(PLAN, plan)                                                                                  \
    X(NOTICES, notices)                                                                            \
    X(PUBLIC_BOARD, public_board)                                                                  \
    X(NOTICE_PICTURE, notice_picture)                                                              \
    X(SHARE, share)                                                                                \
    X(ACTIVITIES, activities)                                                                      \
    X(SERIES, series)                                                                              \
    X(SESSION, session)                                                                            \
    X(COURSE, course)                                                                              \
    X(LIMIT, limit)                                                                                \
    X(QUEUES, queues)                                                                              \
    X(NUMBER, number)                                                                              \
    X(ROOMS, rooms)                                                                                \
    X(ROOM, room)                                                                                  \
    X(REQUESTS, requests)                                                                          \
    X(REQUEST, request)                                                                            \
    X(FORM, form)                                                                                  \
    X(CHILDREN, children)                                                                          \
    X(CONTACT, contact)                                                                            \
    X(NAME, name)                                                                                  \
    X(NOTIFY, notify)                                                                              \
    X(SHARING, sharing)                                                                            \
    X(REVIEW, review)                                                                              \
    X(RESULT, result)                                                                              \
    X(TICKETS, tickets)                                                                            \
    X(TICKET_NUMBER, ticket_number)                                                                \
    X(TICKET_PHONE, ticket_phone)                                                                  \
    X(OWN_PHONE, own_phone)                                                                        \
    X(OWN_CODE, own_code)                                                                          \
    X(OWN_LIST, own_list)                                                                          \
    X(TICKET, ticket)                                                                              \
    X(ADDITION, addition)                                                                          \
    X(CORRECTION, correction)                                                                      \
    X(REBOOK, rebook)                                                                              \
    X(DATES, dates)                                                                                \
    X(NAMED, named)                                                                                \
    X(CALL, call)                                                                                  \
    X(CARD, card)                                                                                  \
    X(CARD_OFFER, card_offer)                                                                      \
    X(CARD_END, card_end)                                                                          \
    X(CARD_MADE, card_made)                                                                        \
    X(REPORTS, reports)                                                                            \
    X(PRESENT, present)                                                                            \
    X(AMENITY, amenity)                                                                            \
    X(SIGHTING, sighting)                                                                          \
    X(SPOT, spot)                                                                                  \
    X(SIGHTING_SEND, sighting_send)                                                                \
    X(JOINED, joined)                                                                              \
    X(CONCERNS, concerns)                                                                          \
    X(SEARCH, search)                                                                              \
    X(LISTEN, listen)                                                                              \
    X(MY_DATA, my_data)                                                                            \
    X(ELSEWHERE, elsewhere)                                                                        \
    X(OPENING, opening)                                                                            \
    X(NOTE, note)                                                                                  \
    X(LENDING, lending)                                                                            \
    X(THING, thing)                                                                                \
    X(LENT, lent)                                                                                  \
    X(SUPPLIES, supplies)                                                                          \
    X(SUPPLY, supply)                                                                              \
    X(SUPPLY_PHONE, supply_phone)                                                                  \
    X(GIVEN, given)                                                                                \
    X(RECEIPTS, receipts)                                                                          \
    X(SHELF, shelf)                                                                                \
    X(STOCK, stock)                                                                                \
    X(SIGN_IN, sign_in)                                                                            \
    X(DESK, desk)                                                                                  \
    X(MATTER, matter)                                                                              \
    X(GUESTS, guests)                                                                              \
    X(CALLING, calling)                                                                            \
    X(TELL, tell)                                                                                  \
    X(HAND_OVER, hand_over)                                                                        \
    X(SESSION_OFF, session_off)                                                                    \
    X(STUDIO, studio)                                                                              \
    X(LEDGER, ledger)                                                                              \
    X(SOS, sos)                                                                                    \
    X(RESPONSE, response)                                                                          \
    X(WALL, wall)                                                                                  \
    X(POSTING, posting)                                                                            \
    X(OFFERS, offers)                                                                              \
    X(OFFERS_OF, offers_of)                                                                        \
    X(JOBS, jobs)                                                                                  \
    X(JOB, job)                                                                                    \
    X(TEAMS, teams)                                                                                \
    X(TEAM, team)                                                                                  \
    X(BROADCASTS, broadcasts)                                                                      \
    X(BROADCAST, broadcast)                                                                        \
    X(PREVIEW, preview)                                                                            \
    X(ATTRACT, attract)                                                                            \
    X(NETWORK, network)                                                                            \
    X(ENROLL, enroll)                                                                              \
    X(MACHINE, machine)                                                                            \
    X(ACCEPTANCE, acceptance)                                                                      \
    X(FINGERS, fingers)                                                                            \
    X(PAUSE, pause)
#define SCREEN_ID(id, name) SCREEN_##id,
enum screen_id { SCREEN_LIST(SCREEN_ID) SCREEN_COUNT };
#undef SCREEN_ID

/* One step of the way here. */
struct location {
    enum screen_id screen;
    char ref[CONTENT_ID_SIZE]; /* item, session, category … */
    char filter[CONTENT_ID_SIZE];
    int arg;       /* day offset, field index … */
    int page;      /* which pageful of a long screen */
    uint64_t ring; /* hash of the id that was pressed here last by a key */
};
enum { TRAIL_MAX = 24 };
struct trail {
    struct location locations[TRAIL_MAX];
    int n; /* at least 1; the last one is shown */
};

/* Where the content of an upright screen stands: LOW brings it down into the hand's reach. */
enum reach_mode { REACH_NORMAL, REACH_LOW };

/* One finger, or what may be one (touch.h). */
enum point_state {
    POINT_UP,
    POINT_TAP,   /* may become a tap */
    POINT_PALM,  /* came together with others */
    POINT_BLIND, /* came before what stands there could be seen (glance.h) */
    POINT_RESTS, /* has been there for too long */
};
struct touch_point {
    enum point_state state;
    enum pointer pointer;
    int64_t finger;
    int64_t down_ms, late_ms;
    int from_x, from_y;
    bool has_target, has_ref;
    bool can_tell, was_told; /* held, it has what it is on said */
    bool drags;              /* it has taken a tile away from its place */
    uint64_t target;         /* glance_target */
    struct action action;    /* its ref is below */
    char ref[CONTENT_ID_SIZE];
    char id[CONTENT_ID_SIZE];
};

/* What is down, and the touchable thing that looks pressed. */
enum { SWIPE_PX = 140 }; /* of a panel 1080 wide: further than this up or down turns the page */
enum { TOUCH_POINTS_MAX = 10 };
struct touch {
    bool is_down; /* something looks pressed */
    int shown;    /* by which point */
    struct action action;
    char ref[CONTENT_ID_SIZE];
    char id[CONTENT_ID_SIZE];
    uint64_t tapped; /* the thing that was tapped last (glance_target) */
    struct touch_point points[TOUCH_POINTS_MAX];
    struct drag {
        char tile[CONTENT_ID_SIZE], onto[CONTENT_ID_SIZE]; /* their ids; "": none */
        int x, y;
    } drag;
};

/* Keys held back because they may be a scan (keys.h). */
enum { BURST_MAX = 400, BURST_GAP_MS = 35, BURST_HOLD_MS = 50, BURST_LEAST = 6 };
enum { BURST_SLOW_MS = 100 }; /* gap and hold where nobody can be typing */
constexpr int BURST_PAUSE_MS = 2000; /* the longest pause inside a code */
struct burst {
    uint32_t keys[BURST_MAX];
    int len;
    int64_t last_ms;   /* of the last key, held or not */
    bool is_slow;      /* its characters are for no input, or came slowly: it is given time */
    int64_t widest_ms; /* between two of its keys */
    bool is_too_long;  /* part of it was given away: it is no scan any more */
    bool was_scan;     /* what comes right behind a scan belongs to it */
    /* the characters before a pause; they may be the beginning of a code */
    char beginning[BURST_MAX + 1];
};

/* What a scan led to that is said in a dialog (scan.h). */
enum scan_news {
    SCAN_NOTHING,
    SCAN_UNKNOWN, /* ref: what came, shortened */
    SCAN_THING,   /* ref: the amenity; what is lent has a page of its own */
    SCAN_STRANGE_THING,
    SCAN_NO_RIDERS,
    SCAN_ASK_RIDER, /* leave what is being filled in? */
    SCAN_CARD_REPLACED,
    SCAN_CARD_EXPIRED,
    SCAN_FOR_PHONE, /* a link that the station has printed for phones */
    SCAN_HUB,       /* an enrolment code: it is followed */
    SCAN_HUB_NEEDLESS,
    SCAN_OTHER_HUB,
    SCAN_WIFI,    /* from somebody who may not change the network */
    SCAN_HUB_CUT, /* an enrolment code that has lost characters */
};
struct scan {
    enum scan_news news;
    char ref[CONTENT_ID_SIZE];
    char code[ENROL_CODE_SIZE]; /* for EFFECT_ENROL */
};

enum { CARD_CHOICES_SIZE = 1024 };

/* The holder of the card that was scanned, or made, in this visit (card.h). Nobody's name is known.
 */
struct rider {
    enum card_standing standing; /* UNKNOWN with has_card: not known at this terminal yet */
    bool has_card;               /* and it counts, as far as is known here */
    char card[CARD_ID_SIZE];
    unsigned char who[HASH_SIZE]; /* card_presence */
    char phone[PHONE_SIZE];       /* as typed so far, for a new card or a hand-out */
    int64_t ask_id; /* of the question about their requests; 0: no answer is awaited */
    char question[CARD_ID_SIZE + 48];
    bool is_checked_in;             /* at the rest stop, since the card was scanned */
    bool has_answer;                /* the hub has answered it */
    bool is_confirmed, can_confirm; /* its phone number */
    struct card_errand {
        enum ticket_kind kind;
        char programme[CONTENT_ID_SIZE], what[CONTENT_ID_SIZE];
        struct lookup_title title;
        struct lookup_words state, time, note;
        int tone;                      /* enum ticket_tone */
        instant at;                    /* of the filing, or of a booking's start */
        instant next_at;               /* the coming date by which it is sorted, or 0 */
        char session[CONTENT_ID_SIZE]; /* of a booking */
        bool is_open, is_visit;        /* next_at is that of an agreed visit. */
        enum card_need needs;
        char check_in[TICKET_SIZE]; /* "": it cannot be checked in now. It is never shown. */
    } bookings[CARD_BOOKINGS_MAX], reports[RIDER_REPORTS_MAX], latest;
    size_t reports_n;
    int64_t reports_more;
    int64_t page;      /* of these lists, from 0 */
    int64_t next;      /* the rows on later pages */
    int64_t next_open; /* those of them that are open */
    int64_t accepted;  /* of what they reported on the way */
    int parts;         /* enum card_part */
    bool has_asked;    /* for the lists, since the last errand */
    bool is_spent;     /* an errand is done, so the way home forgets the card */
    bool was_put_away; /* The card was forgotten because nobody touched the screen. */
    struct card_repeat {
        char programme[CONTENT_ID_SIZE];
        int32_t seats;                   /* 0: it is a request */
        char choices[CARD_CHOICES_SIZE]; /* the request's, as JSON */
    } repeats[CARD_REPEATS_MAX];
    size_t bookings_n, repeats_n;
};

/* What a switch means when it is let go, by how long it was held. */
enum switch_hold { HOLD_STEPS, HOLD_TAKES, HOLD_GOES_BACK, HOLD_RESTS };

/* The place of whoever goes by keys or switches (ring.h). */
struct ring {
    bool is_shown;
    enum stops_by by;
    bool moves_by_digits;
    uint64_t where; /* the page it was set on */
    struct box box; /* where it stood */
    char id[CONTENT_ID_SIZE];
    bool is_on_frame;
    bool has_come_itself; /* at came_ms; nobody has moved it since */
    int64_t came_ms;
    uint64_t lead;       /* the bottom bar's button that could be pressed then, hashed; 0: none */
    uint64_t left_where; /* the page under a dialog, and its place there; 0: there is no dialog */
    char left_id[CONTENT_ID_SIZE];
    char sought[8]; /* digits of a building or room, typed until sought_ms */
    int64_t sought_ms;
    bool is_in_row;         /* a switch has taken the row */
    bool is_down, is_first; /* … is held; and only showed the ring */
    int64_t down_ms, up_ms; /* up_ms: it has opened, which may be a bounce; 0: it has not */
    enum switch_hold told;  /* of the one that is held */
};

/* ANSWER: a few words; NEWS: a page or a change; ASKED: what somebody asked to hear. */
enum saying { SAYING_ANSWER, SAYING_NEWS, SAYING_ASKED };

/* Speech (speak.h). is_speaking of struct app is true from EFFECT_SPEAK to its end. */
struct speaking {
    bool is_asked, is_guiding; /* it is on: by 读出; by keys or headphones */
    bool is_muted;             /* keys do not turn it on */
    bool has_headphones;
    int plugs;             /* how often they were plugged in */
    bool was_cautioned;    /* that others hear what they choose */
    bool was_used;         /* in this visit */
    unsigned greeted;      /* the ways to step that were explained, as bits */
    int pace;              /* PACE_LEAST … PACE_MOST */
    int64_t help_until_ms; /* digits mean what the help says; 0: they do not */
    /* ---- what was handed to the voice last ---- */
    struct narration said;
    struct narration aside; /* about the voice or a switch: `said` stays, to be repeated */
    bool is_aside;
    int64_t heard_ms; /* of the voice last */
    enum saying what;
    int64_t id;
    int first_line, line; /* it began there; it is there now */
    bool is_paused;
    bool is_unasked; /* it keeps no visit alive */
    /* ---- what they know, and what is yet to be said ---- */
    uint64_t page;
    uint64_t briefed_page; /* the home screen of which only the beginning was read */
    struct known known;
    bool is_prompted, has_news, has_ring_news, is_back;
};

enum idle_state { IDLE_NO, IDLE_WARNING };
/* Who fills in a form or reads large type has longer (visit_idle_ms). */
enum { IDLE_AFTER_S = 60, IDLE_AFTER_LONG_S = 120, IDLE_AFTER_CALL_S = 300, IDLE_WARNING_S = 30 };
enum { IDLE_DONE_S = 10 }; /* a check-in's page ends the visit by itself, without a question */
struct idle {
    enum idle_state state;
    int64_t since_ms; /* of the last touch, or of the warning */
    /* The warning asks who touched 结束 or 首页 in the middle of a form whether they mean it. */
    enum leaves { LEAVES_NOT, LEAVES_VISIT, LEAVES_FORM } leaves;
    bool has_left; /* The last touch ended a visit. */
};

/* The intent under way and what became of it. */
enum submission_state { SUBMISSION_NONE, SUBMISSION_SENT, SUBMISSION_ANSWERED };
struct submission {
    enum submission_state state;
    int64_t sent_ms;
    struct intent intent;
    struct intent_answer answer;
    enum intent_link link; /* when it was answered */
    instant answered_at;
    bool is_unreached; /* as in struct lookup_ticket */
    bool has_phone;    /* somebody can be called about it */
    instant starts_at; /* of a booking: by what is in force, which the visit may not know yet */
    instant ends_at, turn_at; /* … the latter 0: it has no time of its own */
    bool is_recalled;         /* made of a ticket that was looked up, for its slip alone */
    int64_t job;              /* of its slip; 0: none */
    enum printer_job_state job_state;
    enum slip_mark { SLIP_FIRST, SLIP_REPRINT } mark;
    bool is_slip_old; /* it says what is not so any more */
    bool is_changed;  /* a booking is another one since; its new slip may still wait for a token */
    int32_t first_added; /* … the number of the first place that it gained; 0: none */
    bool wants_token;
    /* The answer that told what has to be done at once (draft_warning); "": none. */
    char warned_field[CONTENT_ID_SIZE], warned_option[CONTENT_ID_SIZE];
};

/* What staff are about to say to visitors (screen `pause`). */
struct pausing {
    struct pause wanted;
    bool has_failed; /* it could not be kept: the terminal is as it was */
};

/* 紧急求助 in this visit. */
struct sos {
    int64_t sending; /* the id of the intent under way (lasting.sos); 0: none is */
    bool has_failed;
    char id[ALARM_ID_SIZE]; /* of this visitor's press (emergency/press.h); "": none */
};

/* A form that was left by 首页, and the way to where it stood; home offers it (visit_keep_form). */
struct kept_form {
    struct draft draft; /* DRAFT_NONE: there is none */
    struct trail trail;
    instant at;
};

enum { LEFT_OUT_DAYS = 384 }; /* more than anything opens ahead */

/* Who stands there and all they leave behind. Plain bytes but for two recordings, so that the end
 * of a visit is one wipe (visit_begin); what must outlast it stands in struct lasting. */
struct visit {
    enum lang lang;
    enum visitor visitor;
    enum type_scale type_scale;
    enum theme theme;
    enum reach_mode reach;
    int volume;                         /* VOLUME_LEAST … VOLUME_MOST */
    char helper[CONTENT_ID_SIZE];       /* staff member who helps, "" none */
    char helper_name[MEMBER_NAME_SIZE]; /* of a member; others have theirs in content */
    bool shows_tools; /* upright in large type: language and contrast are in the header */
    bool shows_more;  /* home in large type: the tiles behind “more” */
    struct trail trail;
    char focus[CONTENT_ID_SIZE]; /* the form field that keys go to */
    uint64_t missing;            /* the page and the control that missing.h marks, hashed */
    struct idle idle;
    struct touch touch;
    struct burst burst;
    struct ring ring;
    bool has_keys, has_two_switches; /* they were used in this visit */
    struct scan scan;
    char doubted_item[THING_SIZE]; /* a code that may be cut, and is believed if it comes again */
    struct rider rider;
    struct card_details offer; /* what a card could save of the last errand */
    struct speaking speaking;
    enum badge_notice badge;
    struct draft draft;
    uint64_t left_out[LEFT_OUT_DAYS / 64]; /* of several dates at once: bit DAY % LEFT_OUT_DAYS */
    struct memo memo;
    struct kept_form kept;
    struct typing typing;
    struct note note;
    struct listening listening;
    struct finder finder;
    enum crisis draft_crisis; /* what its free text tells of (kiosk/layout/form_help.h) */
    uint64_t draft_checked;   /* the hash of that text */
    struct lookup lookup;
    struct call call;
    struct submission submission;
    int64_t page_job; /* the slip of what a page shows (app_print_page); 0: none */
    enum printer_job_state page_job_state;
    bool prints_page;         /* it was printed last, not what was submitted */
    struct staff_state staff; /* signed in */
    struct pausing pausing;
    struct sos sos;
    uint64_t backed[64]; /* postings that were touched, by the beginning of their ids; a ring */
    size_t backed_n;
};

/* What is lent, for the screens of lending. */
struct lending {
    const struct stock_row *stock;     /* in the order of catalogue_article */
    const struct stock_row *elsewhere; /* other stations that have it */
    size_t elsewhere_n;
    struct stock_row other; /* what was scanned, and this station does not lend */
    struct loan_item scanned;
    const struct stock_row *returnable; /* stock_list_returnable */
    size_t returnable_n;
    bool has_other_station;
    bool has_unlabelled; /* loan_item_has_unlabelled */
};

/* The station's boards (features/riders/board.h), as far as the screen shows them. */
struct boards {
    const struct amenity_news *amenities; /* by the catalogue's; NULL: not read */
    const struct sighting *sightings;
    size_t sightings_n;
    struct concerns concerns;
    int64_t check_ins; /* today's, on the staff's home screen; -1: not known */
};

/* What every screen tells (alert.h). */
struct alert {
    const struct response *response;   /* that is on; else NULL */
    const struct alarm *ringing;       /* the newest that nobody has yet; else NULL */
    const struct alarm_origin *origin; /* … and its station */
    const struct alarm *own;           /* what was raised at this kiosk, if it still matters */
    bool is_of_visitor;                /* … this visitor has raised or joined it */
    bool has_withdrawn;                /* … she has joined it, and withdrawn her press */
    bool is_told;                      /* … others can know of it */
    struct reach reach;                /* … and whom the hub has told */
    char taker[MEMBER_NAME_SIZE];
    bool has_taker_left;
};

/* What the present screen shows of the database; made by its load. */
struct model {
    struct arena arena;
    struct agenda agenda;
    struct session_info session;
    bool has_session;
    /* On home: the next free session of each of the card's repeats, or NULL. */
    const struct session_info *repeated[CARD_REPEATS_MAX];
    const struct queue_state *queues;            /* by the catalogue's; NULL: not read */
    int32_t ahead;                               /* of the number that was taken (queue_ahead) */
    struct queue_number called[QUEUE_CALLS_MAX]; /* a moment ago; every screen shows them */
    struct lending lending;
    struct boards boards;
    const char *unpublished[LANG_COUNT]; /* studio_reminder */
    struct alert alert;
    const struct alarm *evacuation; /* why people must leave (evacuation.h); else NULL */
    bool can_reach_staff;           /* promise.h */
    struct outsiders outsiders;     /* on the steps of a form */
    int64_t charges; /* of who is signed in, for the hand-over (core/staff/owner.h) */
    const struct posting *postings;
    size_t postings_n;
    struct draw_image logo;      /* look.h */
    const struct notice *poster; /* whose turn it is, or NULL */
    const struct photo *photo;   /* of what is shown, if its picture is here */
    struct arrived_photo *arrived;       /* likewise, of descriptions (kiosk/layout/photo.c) */
    const struct menu_item *board_tile;  /* NULL while the public board is empty */
    const struct photo *notice_pictures; /* those of the shown notice that are here */
    size_t notice_pictures_n;
    const struct offer *offers;  /* features/matching/offer.h */
    size_t offers_len;
    const struct recap
        *lately; /* set by each screen that shows it (kiosk/screens/booking/sessions.h) */
    size_t lately_n;
    const struct portrait
        *portrait; /* of the grid that is shown (features/stats/snapshots/portrait.h) */
};

/* What can be guessed: phones that were looked for, short numbers that led nowhere. */
enum tries { TRIES_PHONE, TRIES_SHORT, TRIES_KINDS };
enum { PASSING_SIZE = 768, AWAITED_MAX = 8 };

/* What an update leaves for use_counter.h, which takes it away at once. */
struct use_news {
    char tile[CONTENT_ID_SIZE];     /* that was pressed */
    char missed[MISSED_WORDS_SIZE]; /* of a search that has ended without an answer */
    bool has_visit_ended;
};

/* What goes on over the visits: numbers that are given once, and limits that nobody ends by
 * leaving. */
struct lasting {
    int64_t number;                             /* given last (app_number) */
    int64_t tries_ms[TRIES_KINDS][LOOKUPS_MAX]; /* when they were made */
    int64_t wrong_badges_ms[BADGE_TRIES_MAX];   /* in the order they came */
    struct intent call_off; /* of a call that did not get through; id 0: none is under way */
    struct intent sos;      /* the last one; it outlives who leaves at once */
    struct use_news use;
    int64_t rings_ms;           /* when an alarm is said next; 0: none rings */
    bool is_evacuating;         /* what is said then is that people must leave */
    uint64_t coming_said;       /* whose coming to which alarm was said last, as a hash */
    int64_t touched_ms;         /* by anybody, last */
    bool has_lost_sound;        /* can_speak is false until somebody new asks */
    int64_t speech_id;          /* of what was handed to the voice last, */
    const char *speech;         /* … which is this; NULL: nothing was */
    char passing[PASSING_SIZE]; /* what is said outside a visit */
    struct queue_number called[QUEUE_CALLS_MAX]; /* the calls that were dealt with last */
    /* Queue numbers that were taken in another language than Chinese. */
    struct awaited {
        struct op_id op;
        enum lang lang;
    } awaited[AWAITED_MAX];
    size_t awaited_n; /* ever; the oldest makes room */
};

/* The day's sheet at the counter (kiosk/screens/staff/sheet.h). */
struct sheet {
    day_number done;  /* it came out on this day, or is on its way to the printer */
    int64_t since_ms; /* since then it is due; 0: it is not */
    int64_t look_ms;  /* when to look again */
    int64_t ask_id;   /* of the question that awaits its answer until until_ms; 0: none */
    int64_t until_ms;
    int tries;
};

struct editing;
struct screens;
struct app_setup {
    const struct screens *screens; /* what is drawn (screen.h) */
    const char *station;
    enum lang lang;
    const struct catalogue *catalogue;   /* NULL until there is one */
    struct store *store;                 /* the main thread's, for reading; may be NULL */
    const struct hub_keys *hub_keys;     /* only where it is its own hub; else NULL */
    const struct kiosk_keys *kiosk_keys; /* for the short codes of its own slips; may be NULL */
    struct search *search;               /* the main thread's; NULL: nothing can be looked for */
    const struct text_measure *measure;
    int width_px, height_px;
    bool is_alone;         /* hub and kiosk in one */
    bool can_speak;        /* there is a voice and, as far as can be told, a loudspeaker */
    bool has_sound_failed; /* the loudspeaker did not open at its last use */
    bool has_voice_failed; /* the station's own voice has, so the built-in one speaks */
    bool has_two_switches; /* both are built in: holding the first never acts */
    bool can_record;       /* the station has a microphone, and this machine seems to have it */
    bool has_microphone_failed; /* at its last use; the next touch tries it again */
    bool stays_home;            /* An unused home screen gives way only to posters. */
    bool can_recognise;         /* a speech recogniser answers */
    int64_t at_ms;
    instant now;
    bool has_lost_time; /* now is well behind, until the hub is heard: it is not shown */
    enum data_state data_state;
};

struct app {
    struct app_setup setup; /* catalogue, size and times are kept up to date here */
    struct style style;
    struct visit visit;
    struct model model;
    struct lasting lasting;
    struct glance glance; /* goes on over the visits: whoever ends one may tap twice */
    struct link_news link;
    int64_t offline_since_ms;
    struct network network;
    struct pause pause;
    struct machine machine;
    struct acceptance acceptance;
    int printer; /* enum printer_state */
    struct desk_news desk;
    struct sheet sheet;
    struct editing *editing; /* of who is signed in; NULL: they have not begun
                                (kiosk/screens/pages/editing.h) */
    int64_t draft_id;        /* of the EFFECT_DRAFT that is not answered yet; else 0 */
    bool is_speaking;        /* the terminal is; nobody is warned meanwhile */

    /* The frame: drawn again only after a change. */
    bool is_stale;
    int64_t frame_no; /* how often what is shown has changed */
    int frame_index;
    bool has_entered; /* a frame since the last wiping showed what somebody entered */
    struct arena frame_arenas[2];
    struct draw_list frames[2];
};

void app_init(struct app *app, const struct app_setup *setup);
void app_destroy(struct app *app);

/* Everything that happens goes through here. effects is cleared first. */
void app_update(struct app *app, const struct event *event, struct effects *effects);
/* The frame for the present state, drawn when it is stale; holds until the next but one. */
const struct draw_list *app_frame(struct app *app);
/* Overwrites what was on the screens of a visit; the next app_frame begins anew. */
void app_wipe_frames(struct app *app);
/* Makes a list that the screens' view gave for this very state the frame. It lies in arena, which
 * becomes the app's; arena gets another one for it, with nothing in it. */
void app_take_frame(struct app *app, struct arena *arena, const struct draw_list *list);

/* When EVENT_TIME is wanted, monotonic; INT64_MAX: never. */
int64_t app_deadline_ms(const struct app *app);
/* Nothing unhandled, no verdict awaited, no job in progress (inspection contract). */
bool app_is_settled(const struct app *app);
/* The name of the screen shown, for inspection: "home", "session", "idle" … */
const char *app_screen_name(const struct app *app);

#endif
