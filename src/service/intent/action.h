/* What a touched area means: the kinds of struct action (lib/ui/draw.h). Pure data. */
#ifndef SERVICE_INTENT_ACTION_H
#define SERVICE_INTENT_ACTION_H

enum action_kind {
    ACT_NONE,
    ACT_BACK,
    ACT_HOME,
    ACT_END,
    ACT_LANG,
    ACT_LARGE,
    ACT_THEME,
    ACT_TOOLS, /* opens or closes the tools that the header has no room for */
    ACT_REACH,
    ACT_SPEAK,
    ACT_SPEAK_AGAIN, /* the page once more */
    ACT_VOLUME,      /* arg: 1 or -1 */
    ACT_CALL,        /* the desk */
    ACT_HELPER_END,
    ACT_PAGE,    /* arg: which */
    ACT_GO,      /* arg: screen, ref: of what */
    ACT_VISITOR, /* arg */
    ACT_MORE,
    ACT_CONTINUE,  /* idle */
    ACT_KEY,       /* arg: code point */
    ACT_PAD,       /* arg: enum pad_command */
    ACT_CANDIDATE, /* arg: which */
    ACT_INK,       /* a finger draws here */
    ACT_SUBMIT,
    ACT_SCAN_CLOSE, /* the dialog over a screen (scan.h) */
    ACT_SCAN_LEAVE,
    ACT_CARD_DROP, /* kiosk/app/card.h */
    ACT_CARD_BEGIN,
    ACT_CARD_SAVE,
    ACT_CARD_REPEAT, /* arg: which of the card's errands */
    ACT_MISSING, /* of a disabled button; ref: the id of what is missing (kiosk/app/missing.h) */
    /* meanings of one screen; the others never see them */
    ACT_FILTER, /* ref: category, or kind of point on the plan */
    ACT_DAY,    /* arg: days from today */
    ACT_FEWER,
    ACT_ADD,
    ACT_NEXT,
    ACT_CHOOSE, /* arg: option; ref: field, or point on the plan */
    ACT_FOCUS,  /* ref: field */
    ACT_PLACE,  /* arg: building, unit …; ref: estate, road … */
    ACT_PLACE_AGAIN,
    ACT_PHONE_NONE,
    ACT_AGREE,
    ACT_GO_ON,   /* with the form that was left */
    ACT_MEMO,    /* as was said before in this visit */
    ACT_NAME,    /* ref: surname */
    ACT_WRITE,   /* instead of picking */
    ACT_ADDRESS, /* arg */
    ACT_EDIT,    /* arg: step */
    ACT_SHARE,   /* somebody else has booked it with this phone number */
    ACT_QUEUE,   /* ref: whose number is taken */
    ACT_COLLECT, /* arg: by which of those named, from 1; 0: by who has booked */
    ACT_REPRINT,
    ACT_RATE,
    ACT_ASK_CANCEL,
    ACT_ASK_WITHDRAW,
    ACT_KEEP,
    ACT_CANCEL,
    ACT_WITHDRAW,
    ACT_CONFIRM,
    ACT_ACCEPT,
    ACT_ASK_REOPEN,
    ACT_REOPEN,
    ACT_LOOK_UP,
    ACT_CALL_OFF,
    ACT_SOS,
    ACT_NOTE,      /* arg: enum note_tap; ref: field */
    ACT_ONLY_HELP, /* staff: sign_in, desk, matter */
    ACT_SHOW,      /* arg: enum staff_shows */
    ACT_OPEN,      /* arg: which of the reasons, from 1; 0: none is needed */
    ACT_MOVE,      /* arg: enum op_kind; ref: its note, or NULL */
    ACT_WORDS,     /* arg: which of the ready ones, from 1 */
    ACT_ARRIVED,   /* arg: which of the guests; on a ticket's page a party_answer, or 0 */
    ACT_TOLD,      /* ref: what came of it (features/booking/guest.h) */
    ACT_ANSWER,    /* arg: which of the calls */
    ACT_PRESENT,   /* a rider is here */
    ACT_PRINT_DAY, /* the day's sheet, at the counter */
    ACT_TRY,       /* arg: enum machine_part */
    ACT_PAUSE,
    ACT_RESUME,
    ACT_PART,   /* ref: the id of a part of an outline (core/pages/outline.h) */
    ACT_LEDGER, /* arg: which of the reminders, from 1; 0: the page of all ledgers */
    ACT_TILE,   /* ACT_PART of a tile, which can be dragged */
    ACT_DROP,   /* … and was: visit.touch.drag says where */
    ACT_SPOT, /* ACT_PART of a picture; arg: ACTION_SPOT of where a finger was, else of its node */
};

/* A place on a picture, both in permille. */
enum { ACTION_SPOT_ROW = 1001 };
#define ACTION_SPOT(x, y) ((int64_t)(y)*ACTION_SPOT_ROW + (x))

#endif
