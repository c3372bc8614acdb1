/* request: a staff member moves a request along. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/domain/calendar.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/store/records/query.h"
#include "ctl/common/ctl.h"

enum { DB, BY, NOTE, TO, UNTIL, LEN };

#define MOVES "take|work|done|refuse|transfer|delay|redo"

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [BY] = {"--by", "STAFF", "the staff member who makes the change", OPTION_REQUIRED},
    [NOTE] = {"--note", "TEXT", "a note for the visitor; required except for take and work",
              OPTION_OPTIONAL},
    [TO] = {"--to", "DESK",
            "the desk to transfer the request to; a system, \"NAME (API)\", also reads the note",
            OPTION_OPTIONAL},
    [UNTIL] = {"--until", "WHEN",
               "the end of a delay in the station's local time: \"2026-11-25 14:00\"",
               OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl request",
    .translate = ctl_translate,
    .purpose =
        "Changes the state of a request: first take, then work if it needs time, then done. redo "
        "reopens\n"
        "a request that is done.",
    .options = options,
    .options_len = LEN,
    .arguments = "NUMBER " MOVES,
    .arguments_min = 2,
    .arguments_max = 2,
};

/* What is said on the phone is noted where the number is read: at a terminal or the counter. */
static bool move_parse(const char *word, enum op_kind *out)
{
    int kind = op_kind_parse(word);
    if (kind < 0 || kind == OP_AGREE || kind == OP_FOLLOW_UP ||
        !request_is_move_of((enum op_kind)kind, MOVER_STAFF)) {
        return false;
    }
    *out = (enum op_kind)kind;
    return true;
}

/* 0, or the exit status after a sentence. */
static int check_texts(const char *const *values)
{
    for (int i = BY; i < LEN; i++) {
        if (values[i] != NULL && !utf8_is_valid(values[i], strlen(values[i]))) {
            return options_complain(&program, "%s is not valid UTF-8", options[i].name);
        }
    }
    return EXIT_SUCCESS;
}

/* False: one of the texts is too long. */
static bool fill(const char *number, enum op_kind kind, const char *const *values,
                 struct intent *out)
{
    *out = (struct intent){.kind = kind};
    if (kind == OP_DELAY && !minute_read(values[UNTIL], &out->work.until)) {
        return false;
    }
    return str_copy(out->work.ticket, sizeof out->work.ticket, number) &&
           ctl_copy_words(out->work.by, sizeof out->work.by, values[BY], false) &&
           ctl_copy_words(out->work.note, sizeof out->work.note, values[NOTE], true) &&
           ctl_copy_words(out->work.to, sizeof out->work.to, values[TO], false);
}

/* Whether there is such a request, and its state, in its own arena. */
static bool read_request(struct ctl *ctl, struct arena *arena, const char *number,
                         struct ticket_view *out)
{
    struct buf json = {0};
    bool is_there = query_ticket_json(ctl->store, number, &json, NULL) &&
                    ticket_view_parse(json.data, arena, out) == OK;
    buf_fini(&json);
    return is_there;
}

/* “; possible now: take, refuse”, or nothing when staff cannot move it any more. */
static void put_possible(const struct request_status *status, struct buf *out)
{
    const char *before = "; possible now: ";
    for (int i = 0; i < OP_KIND_COUNT; i++) {
        enum op_kind kind;
        if (move_parse(op_kind_word((enum op_kind)i), &kind) &&
            request_offers(status, kind, MOVER_STAFF)) {
            buf_printf(out, "%s%s", before, op_kind_word(kind));
            before = ", ";
        }
    }
}

/* “; take comes first”: the steps after which the move is possible; nothing where there are none.
 */
static const char *missing_steps(enum request_state state, const char *word)
{
    enum op_kind kind;
    if (!move_parse(word, &kind)) {
        return "";
    }
    bool needs_take = !request_allows(REQUEST_FILED, false, kind, MOVER_STAFF) &&
                      request_allows(REQUEST_TAKEN, false, kind, MOVER_STAFF);
    if (state == REQUEST_FILED && needs_take) {
        return "; use take first";
    }
    if (state == REQUEST_DONE && kind != OP_DONE && kind != OP_REDO) {
        return needs_take ? "; use redo and take first" : "; use redo first";
    }
    return kind == OP_REDO && request_is_open(state)
               ? "; redo applies only to a request that is done"
               : "";
}

static int explain_state(const char *shown, const char *word, const struct request_status *status)
{
    struct buf possible = {0};
    buf_puts(&possible, "");
    put_possible(status, &possible);
    int exit_status = ctl_fail(&program, "%s: %s is not possible, the request is %s%s%s", shown,
                               word, request_state_word(status->state),
                               missing_steps(status->state, word), possible.data);
    buf_fini(&possible);
    return exit_status;
}

static int explain(const struct verdict *verdict, const char *shown, const char *word,
                   const struct request_status *status)
{
    switch (verdict->reason) {
    case REASON_NEEDS_NOTE:
        return ctl_fail(&program, "%s: %s needs a reason; expected --note TEXT", shown, word);
    case REASON_NOT_ALLOWED_NOW:
    case REASON_TAKEN:
        return explain_state(shown, word, status);
    case REASON_TOO_LATE:
        return ctl_fail(&program, "%s: --until is in the past", shown);
    case REASON_BAD_BODY:
        if (str_equal(word, op_kind_word(OP_DELAY))) {
            return ctl_fail(&program, "%s: --until is too far ahead", shown);
        }
        return ctl_fail(&program, "%s: --by, --note or --to is too long", shown);
    default:
        return ctl_fail(&program, "%s: %s was not accepted: %s", shown, word,
                        reason_word(verdict->reason));
    }
}

static int move(struct ctl *ctl, struct arena *arena, const char *number, enum op_kind kind,
                const char *const *values)
{
    struct ticket_view before, after;
    struct intent intent;
    struct verdict verdict = {.reason = REASON_BAD_BODY};
    char shown[NUMBER_SHOWN_SIZE];
    number_show(number, shown);
    if (!read_request(ctl, arena, number, &before)) {
        return ctl_fail(&program, "there is no ticket %s", shown);
    }
    if (!before.is_request) {
        return ctl_fail(&program, "%s is a booking, not a request", shown);
    }
    if (!fill(number, kind, values, &intent)) {
        return explain(&verdict, shown, op_kind_word(kind), &before.status);
    }
    ctl_warn_of_stranger(ctl, &program, intent.work.by, ctl_lang_of_locale());
    enum status status = ctl_submit(ctl, &intent, &verdict);
    if (status != OK) {
        return ctl_fail(&program, "%s cannot be changed: %s", shown, status_text(status));
    }
    if (verdict.code != VERDICT_ACCEPTED) {
        return explain(&verdict, shown, op_kind_word(kind), &before.status);
    }
    bool is_read = read_request(ctl, arena, number, &after);
    printf("%s is %s\n", shown, is_read ? after.state : "changed");
    return EXIT_SUCCESS;
}

int ctl_request(int argc, char **argv)
{
    const char *values[LEN] = {NULL};
    const char *arguments[3];
    struct ctl ctl = {0};
    struct arena arena = {0};
    char number[TICKET_SIZE];
    enum op_kind kind;
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    if (!number_parse(arguments[0], number)) {
        return options_complain(&program,
                                "“%s” is not a ticket's number; expected XXX-XXXX-XXX as on the "
                                "slip",
                                arguments[0]);
    }
    if (!move_parse(arguments[1], &kind)) {
        return options_complain(&program, "“%s”: expected one of " MOVES, arguments[1]);
    }
    if (kind == OP_TRANSFER && values[TO] == NULL) {
        return options_complain(&program, "transfer needs --to DESK");
    }
    instant until;
    if ((kind == OP_DELAY) != (values[UNTIL] != NULL)) {
        return options_complain(&program, kind == OP_DELAY
                                              ? "delay needs --until \"YYYY-MM-DD HH:MM\""
                                              : "--until is for delay only");
    }
    if (values[UNTIL] != NULL && !minute_read(values[UNTIL], &until)) {
        return options_complain(&program, "--until “%s”: expected YYYY-MM-DD HH:MM", values[UNTIL]);
    }
    int exit_status = check_texts(values);
    if (exit_status == EXIT_SUCCESS) {
        exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST, STORE_READ_WRITE);
    }
    if (exit_status == EXIT_SUCCESS) {
        exit_status = move(&ctl, &arena, number, kind, values);
    }
    arena_fini(&arena);
    ctl_close(&ctl);
    return exit_status;
}
