#include "features/tickets/staff.h"

#include <jansson.h>

#include "core/i18n/door.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/passed_words.h"
#include "core/store/records/request_status.h"
#include "features/requests/agreed.h"

static const char *pick(const struct staff_reading *reading, const json_t *words)
{
    return row_text(words, reading->lang == LANG_EN ? "en" : "zh");
}

/* Appends the line to the description, unless it is empty or the description is full. */
static void add(struct staff_description *out, struct ticket_line line)
{
    if ((line.role == LINE_NOTICE ? line.label : line.value)[0] != '\0' &&
        out->lines_n < TICKET_LINES_MAX) {
        out->lines[out->lines_n++] = line;
    }
}

/* Says who must act next, if this staff member can do nothing or an outside party has the work. */
static const char *say_turn(const struct staff_reading *reading, const json_t *matter,
                            const struct request_status *status)
{
    enum lang lang = reading->lang;
    if (json_array_size(json_object_get(matter, "moves")) > 0) {
        return status->passed != PASSED_NO && !reading->has_job_card
                   ? passed_say(reading->arena, lang, status->passed, "", 0, 0).title
                   : "";
    }
    if (row_int(matter, "is_own") == 0 && request_is_in_hand(status->state)) {
        return text_fmt(reading->arena, lang, MSG_COUNTER_ANOTHERS, row_text(matter, "owner_name"));
    }
    const char *next = text_word(
        lang, "counter_next", status->state == REQUEST_FILED ? "filed" : request_told_word(status));
    return next == nullptr || (status->is_unrated && !request_is_open(status->state))
               ? request_say(lang, status, TOLD_STAFF)
               : next;
}

static void add_notices(const struct staff_reading *reading, const json_t *matter,
                        const struct request_status *status, struct staff_description *out)
{
    const json_t *hints = json_object_get(reading->answer, "hints");
    if (row_int(matter, "is_public") != 0) {
        add(out,
            (struct ticket_line){LINE_NOTICE, "eye", text_get(reading->lang, MSG_STAFF_IS_PUBLIC),
                                 .tone = TICKET_INFO});
    }
    for (size_t i = 0; i < json_array_size(hints); i++) {
        add(out, (struct ticket_line){LINE_NOTICE, "info", pick(reading, json_array_get(hints, i)),
                                      .tone = TICKET_WARNING});
    }
    if (row_int(matter, "lacks_word") != 0) {
        add(out,
            (struct ticket_line){LINE_NOTICE, "key", text_get(reading->lang, MSG_COMER_NO_WORD),
                                 .tone = TICKET_INFO});
    }
    add(out, (struct ticket_line){LINE_NOTICE, "info", say_turn(reading, matter, status),
                                  .tone = TICKET_INFO});
}

static void add_facts(const struct staff_reading *reading, const json_t *matter,
                      const struct request_status *status, struct staff_description *out)
{
    struct arena *arena = reading->arena;
    enum lang lang = reading->lang;
#define ADD(role, icon, label, words)                                                              \
    add(out, (struct ticket_line){role, icon, text_get(lang, label), .value = (words)})
    instant at = row_int(matter, "agreed_at");
    if (!reading->has_job_card || status->passed == PASSED_NO) {
        ADD(LINE_SUMMARY, "", MSG_MATCHING_TAKER, text_said(lang, row_text(matter, "taker")));
    }
    if (at != 0) {
        ADD(LINE_TIME, "calendar", MSG_STAFF_AGREED,
            arena_printf(arena, "%s %s", text_day_near(arena, lang, at, reading->now),
                         text_span(arena, at, row_int(matter, "agreed_until"))));
    }
    if (at != 0 && status->passed == PASSED_NO) {
        ADD(LINE_TIME, "user", MSG_COMER_LABEL,
            agreed_say_comer(lang, row_text(matter, AGREED_COMER)));
    }
    if (row_text(matter, "door_word")[0] != '\0') {
        ADD(LINE_SECRET, "key", MSG_STAFF_DOOR_WORD,
            door_word_in(arena, lang, row_text(matter, "door_word")));
    }
    ADD(LINE_FACT, "",
        status->role == REQUEST_ROLE_CLAIM ? MSG_WALL_DESK_ASKED : MSG_STAFF_PROMISED,
        row_text(matter, lang == LANG_EN ? "promise_en" : "promise"));
    if (!reading->is_brief ||
        (row_int(matter, "is_own") == 0 && json_array_size(json_object_get(matter, "moves")) > 0)) {
        ADD(LINE_FACT, "",
            request_is_open(status->state) ? MSG_COUNTER_OWNER : MSG_REQUESTS_HANDLER,
            row_text(matter, "owner_name"));
    }
    const json_t *shared = json_object_get(reading->answer, lang == LANG_EN ? "facts_en" : "facts");
    for (size_t i = 0; i < json_array_size(shared); i++) {
        const json_t *fact = json_array_get(shared, i);
        add(out, (struct ticket_line){row_int(fact, "is_news") != 0 ? LINE_SUMMARY : LINE_FACT, "",
                                      row_text(fact, "label"), .value = row_text(fact, "value")});
    }
}

enum op_kind ticket_choose_main_move(const struct request_status *status, bool may_take,
                                     bool may_complete)
{
    bool is_early = status->passed == PASSED_ON || status->passed == PASSED_ACCEPTED;
    if (may_take) {
        return OP_TAKE;
    }
    return may_complete && !is_early ? OP_DONE : OP_KIND_COUNT;
}

static void add_moves(const struct staff_reading *reading, const json_t *matter,
                      const struct request_status *status, struct staff_description *out)
{
    const json_t *moves = json_object_get(matter, "moves");
    for (size_t i = 0; i < json_array_size(moves); i++) {
        const char *word = json_string_value(json_array_get(moves, i));
        int kind = word != nullptr ? op_kind_parse(word) : -1;
        if (kind >= 0) {
            out->moves[kind] = true;
        }
    }
    const json_t *step = out->moves[OP_DONE] ? json_object_get(reading->answer, "step") : nullptr;
    out->step = pick(reading, json_object_get(step, "label"));
    out->step_path = row_text(step, "path");
    out->if_done = pick(reading, json_object_get(step, "if_done"));
    out->main_move = ticket_choose_main_move(status, out->moves[OP_TAKE],
                                             out->moves[OP_DONE] && step == nullptr);
    /* A visit that was ordered from a phone is confirmed by agreeing a time with the resident, so
     * that becomes the main action. */
    if (out->main_move == OP_DONE && out->moves[OP_AGREE] &&
        row_int(matter, "is_visit_unconfirmed") != 0) {
        out->main_move = OP_AGREE;
    }
}

const struct staff_description *ticket_describe_for_staff(const struct staff_reading *reading)
{
    struct staff_description *out = arena_array(reading->arena, 1, sizeof *out);
    const json_t *matter = json_object_get(reading->answer, "matter");
    struct request_status status = request_status_parse(matter);
    add_notices(reading, matter, &status, out);
    add_facts(reading, matter, &status, out);
    add_moves(reading, matter, &status, out);
    return out;
}
