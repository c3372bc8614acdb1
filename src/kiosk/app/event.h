/* What reaches the terminal and what it wants done. The shell turns the window system's, the
 * workers' and the clock's news into events, and carries out the effects; app_update is the only
 * thing in between. Times are the monotonic clock's milliseconds, taken from the event itself where
 * the window system supplies them. Pure data. */
#ifndef KIOSK_APP_EVENT_H
#define KIOSK_APP_EVENT_H

#include <stdbool.h>
#include <stdint.h>

#include "base/instant.h"
#include "base/lang.h"
#include "core/content/catalogue/catalogue.h"
#include "core/fleet/address.h"
#include "service/intent/intent.h"

enum event_kind {
    EVENT_TIME, /* nothing but the time: a deadline has come */
    EVENT_TOUCH_DOWN,
    EVENT_TOUCH_MOVE,
    EVENT_TOUCH_UP,
    EVENT_TOUCH_LOST, /* the window system took the finger away */
    EVENT_KEY,        /* one character, or a key of enum event_key */
    EVENT_RESIZED,    /* x, y: width and height */
    EVENT_DATA,       /* the database changed */
    EVENT_CONTENT,    /* the catalogue was replaced */
    EVENT_LINK,
    EVENT_PRINTER,
    EVENT_PRINT_JOB,
    EVENT_DESK,      /* how it goes at the counter's printer */
    EVENT_SUBMITTED, /* an intent is settled as far as the screen waits, or failed */
    EVENT_ENTRY,     /* candidates for what is written */
    EVENT_ANSWERED,  /* the hub's answer to a question; "" when there was none */
    EVENT_SPEECH,    /* a line of what is to be said begins, all is said, or it cannot be */
    EVENT_HEADPHONES,
    EVENT_SIGNED_IN, /* whether badge and PIN were good */
    EVENT_NOTE,      /* a second more of a spoken note, or its end */
    EVENT_DISK,
    EVENT_NETWORK,
    EVENT_PAUSE, /* staff took the terminal out of use, or put it into use again */
};

/* Keys that are no characters; those without a code of their own lie beyond Unicode. */
enum event_key {
    EVENT_KEY_ENTER = '\n',
    EVENT_KEY_DELETE = '\b',
    EVENT_KEY_TAB = '\t',
    EVENT_KEY_ESCAPE = 27,
    EVENT_KEY_FIRST = 0x110000,
    EVENT_KEY_BACKTAB = EVENT_KEY_FIRST,
    EVENT_KEY_UP,
    EVENT_KEY_DOWN,
    EVENT_KEY_LEFT,
    EVENT_KEY_RIGHT,
    EVENT_KEY_HOME,
    EVENT_KEY_PAGE_UP,
    EVENT_KEY_PAGE_DOWN,
    EVENT_KEY_SWITCH, /* the one switch of somebody who has no more: down, and up again */
    EVENT_KEY_SWITCH_UP,
    EVENT_KEY_ACT,   /* the second switch */
    EVENT_KEY_SOS,   /* opens 紧急求助 from any page */
    EVENT_KEY_PAD_0, /* a keypad's digits */
    EVENT_KEY_PAD_9 = EVENT_KEY_PAD_0 + 9,
    EVENT_KEY_PAD_PLUS, /* and its signs, with its number lock or without */
    EVENT_KEY_PAD_MINUS,
    EVENT_KEY_PAD_POINT,
    EVENT_KEY_PAD_STAR, /* from here on they rule the voice */
    EVENT_KEY_PAD_SLASH,
    EVENT_KEY_HELP,
    EVENT_KEY_REPEAT,
    EVENT_KEY_PAUSE,
    EVENT_KEY_SLOWER,
    EVENT_KEY_FASTER,
    EVENT_KEY_QUIETER,
    EVENT_KEY_LOUDER
};

/* How the terminal stands to its hub; words of the inspection contract. */
enum link_state { LINK_NONE, LINK_OFFLINE, LINK_ONLINE };

/* Why the last request did not get through. SILENT is a time-out, or any other failure. */
enum link_failure { FAILURE_NONE, FAILURE_NAME, FAILURE_ROUTE, FAILURE_REFUSED, FAILURE_SILENT };

struct link_news {
    enum link_state state;
    int problem; /* enum sync_problem */
    bool has_token;
    bool is_token_refused;      /* see sync_client_is_token_refused */
    bool is_refused;            /* its hub takes nothing from it: nothing is promised */
    bool is_enrolled;           /* false: screen enroll */
    bool has_content;           /* the first sync is done */
    bool is_busy;               /* an enrolment or a first sync is under way */
    int64_t pending;            /* own ops the hub has not acknowledged */
    char address[ADDRESS_SIZE]; /* that the problem is of, until the first sync is done; else "" */
    enum link_failure failure;
    bool is_hub_local; /* it runs on this machine, which needs no network to reach it */
};

/* What the start found of the kiosk's database. */
enum data_state {
    DATA_SOUND,
    DATA_REPAIRED,      /* it was rebuilt, and may lack the content until the hub is reached */
    DATA_NEEDS_RESTORE, /* a stand-alone kiosk has no hub to rebuild it from */
};

/* What came down: a mouse is always meant, a panel also reports water and palms (touch.h). */
enum pointer { POINTER_MOUSE, POINTER_FINGER };

/* What the shell finds on the disk that the terminal's data lie on; bytes. */
enum disk_state { DISK_NOT_ASKED, DISK_READ, DISK_SILENT };
struct disk_news {
    enum disk_state state;
    int64_t free, database;
};

/* A terminal that staff have taken out of use: visitors read why and whom to ring, and can begin
 * nothing; what was promised is sent and printed as before. It stays so until staff end it, over
 * restarts, too (kiosk/screens/maintenance/pause_file.h). */
/* What visitors read: ready words, which are there in both languages, or staff's own. */
#define PAUSE_LIST(X)                                                                              \
    X(PLAIN, "plain")                                                                              \
    X(REPAIR, "repair")                                                                            \
    X(CLEANING, "cleaning")                                                                        \
    X(OWN, "own")
enum pause_words {
#define PAUSE_ENUM(name, word) PAUSE_##name,
    PAUSE_LIST(PAUSE_ENUM)
#undef PAUSE_ENUM
        PAUSE_WORDS
};

enum { PAUSE_POINTS_MAX = 40, PAUSE_OWN_SIZE = 4 * PAUSE_POINTS_MAX + 1 };

struct pause {
    bool is_on;
    enum pause_words words;
    char own[PAUSE_OWN_SIZE]; /* with PAUSE_OWN */
};

struct entry_news;
struct entry_query;
struct network_news;
struct network_request;
struct sign_in;
struct signed_in;

/* FAILED: there is no voice; nothing can be read aloud from now on. NO_SOUND: the loudspeaker is
 * busy or gone, and is tried again for the next visitor. */
enum speech_state { SPEECH_OVER, SPEECH_FAILED, SPEECH_NO_SOUND, SPEECH_LINE };

/* A spoken note (note.h). What is to be done: each replaces what went before. NOTE_LISTEN records
 * one sentence, and stops by itself (listen.h). NOTE_TRY records, and measures every input. */
enum note_command {
    NOTE_RECORD,
    NOTE_LISTEN,
    NOTE_STOP,
    NOTE_PLAY,
    NOTE_HUSH,
    NOTE_DROP,
    NOTE_TRY
};
enum note_news_kind {
    NOTE_RECORDING,
    NOTE_READY,
    NOTE_PLAYED,
    NOTE_FAILED,     /* the microphone did not open, or the file could not be made */
    NOTE_SILENT,     /* instead of READY: the microphone gave no signal */
    NOTE_HEARD,      /* after READY, if the words are awaited */
    NOTE_UNANSWERED, /* instead of HEARD: the recogniser has failed */
};
enum { NOTE_LEVEL_MOST = 8, NOTE_WORDS_SIZE = 1200 };
/* The machine's sound inputs during NOTE_TRY. The first is the one that the kiosk records from. */
enum { SOUND_INPUTS_MAX = 8, SOUND_INPUT_NAME_SIZE = 128 };
struct sound_inputs {
    struct sound_input {
        char name[SOUND_INPUT_NAME_SIZE]; /* "": the system's default */
        enum sound_input_state {
            INPUT_MISSING,   /* no input has the chosen name */
            INPUT_AMBIGUOUS, /* several have */
            INPUT_CLOSED,
            INPUT_DEAD,
            INPUT_STEADY,
            INPUT_VOICE
        } state;
        int level; /* the loudest so far */
    } items[SOUND_INPUTS_MAX];
    size_t n;
};
struct note_news {
    int64_t id; /* of the EFFECT_NOTE that began it */
    enum note_news_kind kind;
    int seconds;     /* so far */
    const void *ogg; /* READY: the file, until the event is over */
    size_t ogg_len;
    int level;      /* RECORDING: how loud it is now */
    bool is_steady; /* READY: it seems to hold only steady noise */
    struct sound_inputs inputs;
    char words[NOTE_WORDS_SIZE]; /* HEARD: the cleaned transcript, which may be empty */
};

/* Orders that come out on paper at the counter. */
struct desk_news {
    int64_t waiting;    /* slips that cannot come out now */
    struct op_id heard; /* the last call to the desk that did */
    bool is_in_reach;   /* the printer is there, as far as this terminal knows */
};

struct event {
    enum event_kind kind;
    int64_t at_ms;      /* monotonic */
    instant now;        /* wall clock */
    bool has_lost_time; /* … which stands well behind */
    int x, y;           /* window pixels */
    enum pointer pointer;
    int64_t finger;  /* which of several */
    int64_t late_ms; /* EVENT_TOUCH_DOWN: how much earlier it may have happened than it was read */
    uint32_t key;    /* code point or enum event_key */
    struct link_news link;
    int printer; /* enum printer_state, with EVENT_PRINTER and EVENT_PRINT_JOB */
    int64_t job; /* EVENT_PRINT_JOB: its id and enum printer_job_state */
    int job_state;
    struct desk_news desk;              /* EVENT_DESK */
    const struct intent_answer *answer; /* EVENT_SUBMITTED */
    int64_t ask_id;                     /* EVENT_ANSWERED: of the EFFECT_ASK or EFFECT_ASK_PHONE */
    const char *text;                   /* EVENT_ANSWERED: JSON */
    const struct entry_news *entry;     /* EVENT_ENTRY */
    int64_t speech_id;                  /* EVENT_SPEECH: of the EFFECT_SPEAK */
    enum speech_state speech;
    int speech_line;                   /* SPEECH_LINE: the first is 0 */
    bool is_plugged;                   /* EVENT_HEADPHONES */
    const struct signed_in *signed_in; /* EVENT_SIGNED_IN */
    const struct note_news *note;      /* EVENT_NOTE */
    struct disk_news disk;             /* EVENT_DISK */
    const struct pause *pause;         /* EVENT_PAUSE: as it is by now; NULL: it cannot be kept */
    const struct catalogue *catalogue; /* EVENT_CONTENT: holds until the next one is made */
    /* EVENT_NETWORK */
    const struct network_news *network;
};

enum effect_kind {
    EFFECT_SUBMIT,   /* intent: intent_submit, intent_check, then EVENT_SUBMITTED */
    EFFECT_ASK,      /* text: a question to the hub, arg: its id, then EVENT_ANSWERED */
    EFFECT_ASK_DESK, /* a question of staff's (service/staff_api/desk.h), to the hub or, without one
                        in reach, here */
    EFFECT_SIGN_IN,  /* try: badge and PIN, then EVENT_SIGNED_IN */
    EFFECT_ASK_PHONE,     /* the same for the open tickets of a phone; text: its digits */
    EFFECT_PRINT,         /* the slip the application shows (submission_slip), as job arg */
    EFFECT_PRINT_DAY,     /* text: what stands on the day's sheet (service/staff_api/day.h), for the
                             counter;     arg 1: it is that of the opening */
    EFFECT_PRINT_CANCEL,  /* job arg: nobody waits for it any more */
    EFFECT_PRINTER_WATCH, /* arg 1 or 0: somebody looks at the printer's state */
    EFFECT_LINK_RETRY,    /* try the hub now */
    EFFECT_ENROL,         /* text: an enrolment code to follow (core/fleet/enrol_code.h) */
    EFFECT_ENTRY,         /* entry: candidates for letters or ink, then EVENT_ENTRY */
    EFFECT_SPEAK,      /* text, one sentence a line, in lang; arg: its id. EVENT_SPEECH follows */
    EFFECT_HUSH,       /* arg 1: the visit is over, too */
    EFFECT_VOLUME,     /* arg: VOLUME_LEAST … VOLUME_MOST */
    EFFECT_NOTE,       /* note: the command, arg: its id, volume. EVENT_NOTE may follow */
    EFFECT_PRINT_TEST, /* a page that shows how it prints, as job arg */
    EFFECT_DISK,       /* EVENT_DISK follows */
    EFFECT_ACCEPTANCE, /* app.acceptance is to be kept over restarts */
    EFFECT_DRAFT,      /* text: for unpublished_keep, arg: its id. EVENT_ANSWERED follows, "" if it
                          failed */
    EFFECT_PAUSE,      /* pause: to be kept over restarts, or to end. EVENT_PAUSE follows */
    EFFECT_NETWORK,    /* network: for the network helper. EVENT_NETWORK follows */
};

struct effect {
    enum effect_kind kind;
    int64_t arg;
    const struct intent *intent;
    const char *text;
    const struct entry_query *entry;
    const struct sign_in *try;
    enum lang lang;
    enum note_command note;
    int volume;
    int pace;      /* SPEAK */
    bool can_wait; /* SPEAK: a moment may pass while the station's own voice makes the sound */
    const struct pause *pause;
    const struct network_request *network;
    bool is_here; /* ASK_DESK: only this terminal can answer */
};

/* Steps of the voice's volume; NORMAL is where every visit begins. */
enum { VOLUME_LEAST = 1, VOLUME_NORMAL = 3, VOLUME_MOST = 5 };
/* The same of its speed; every visit begins at 0. */
enum { PACE_LEAST = -2, PACE_MOST = 3 };

/* Effects of one update, in order; what they point to lives until the next update. Of those that
 * replace what went before (ENTRY, SPEAK, HUSH, VOLUME, NOTE) each is there once, the last one. */
enum { EFFECTS_MAX = 12 };
struct effects {
    struct effect items[EFFECTS_MAX];
    int n;
};

void effects_add(struct effects *effects, const struct effect *effect);

#endif
