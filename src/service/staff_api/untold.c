#include "service/staff_api/untold.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/own_time.h"
#include "core/i18n/booking_words.h"
#include "core/i18n/door.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/timetable.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "core/store/internal.h"
#include "core/store/records/query.h"
#include "core/store/records/retired.h"
#include "core/store/records/ticket_refusal.h"
#include "features/booking/guest.h"
#include "features/news/truth.h"
#include "features/requests/matter.h"
#include "lib/db/rehearsal.h"
#include "service/staff_api/guests.h"

constexpr int SHOWN_MAX = 200;
constexpr int PARTS_MAX = 8;

/* ---- sentences that tell a resident what has changed on a ticket ---- */

struct sentence {
    const struct desk *desk;
    enum lang lang;
    struct arena *arena;
    const char *parts[PARTS_MAX];
    size_t n;
};
#define ADD(s, ...) ((s)->parts[(s)->n++] = text_fmt((s)->arena, (s)->lang, __VA_ARGS__))
#define ADD_PLAIN(s, message) ((s)->parts[(s)->n++] = text_get((s)->lang, message))

/* Returns the time at which the resident is to come, or only the day if no time is assigned yet. */
static const char *say_time(const struct sentence *s, const struct ticket_terms *terms)
{
    return terms->comes_at != 0 ? text_moment(s->arena, s->lang, terms->comes_at, s->desk->now)
                                : text_day_near(s->arena, s->lang, terms->starts_at, s->desk->now);
}

static const char *say_hours(const struct sentence *s, instant from, instant until)
{
    return arena_printf(s->arena, "%s %s", text_day_near(s->arena, s->lang, from, s->desk->now),
                        text_span(s->arena, from, until));
}

static bool is_promoted(const struct concerned_row *row)
{
    return row->truth.state == TERMS_PLACE && row->truth.off == TERMS_ON &&
           (row->known.state == TERMS_WAITING || row->answer_hours != 0);
}

/* Returns the appointment time that booking_say_change should give as the old one. It is 0 if the
 * resident has just got a place from the waiting list, and the appointment's present time if the
 * resident last heard that it was cancelled. */
static instant find_former_time(const struct concerned_row *row)
{
    /* The resident may have heard of the offered place before its time changed. */
    bool knows_other_time = row->known.state == TERMS_PLACE && row->known.off == TERMS_ON &&
                            row->known.comes_at != row->truth.comes_at;
    if (is_promoted(row) && !knows_other_time) {
        return 0;
    }
    return row->known.off == TERMS_OFF ? row->truth.comes_at : row->known.comes_at;
}

/* Returns whether the change concerns a booking's time, so that booking_say_change can describe
 * it. */
static bool is_change_of_time(const struct concerned_row *row)
{
    if (row->is_request) {
        return false;
    }
    if (row->truth.off == TERMS_OFF) {
        return row->known.comes_at != 0;
    }
    if (is_promoted(row)) {
        return row->truth.comes_at != 0;
    }
    return row->truth.comes_at != 0 && row->known.comes_at != 0 && (row->news & TERM_STATE) == 0;
}

static void add_change(struct sentence *s, const struct concerned_row *row)
{
    const struct ticket_terms *known = &row->known, *truth = &row->truth;
    if (is_change_of_time(row)) {
        s->parts[s->n++] = booking_say_change(s->arena, s->lang, find_former_time(row),
                                              truth->comes_at, truth->off, s->desk->now);
    } else if (truth->off == TERMS_OFF) {
        ADD(s, MSG_STAFF_CALLED_OFF, say_time(s, known));
    } else if (truth->state == TERMS_NO_PLACE) {
        ADD(s, MSG_UNTOLD_NO_PLACE, say_time(s, truth));
        s->parts[s->n++] =
            ticket_say_refusal(s->lang, ticket_find_refusal(s->desk->store, row->ticket));
    } else if (truth->state == TERMS_WAITING && known->state != TERMS_WAITING) {
        ADD(s, MSG_UNTOLD_WAITING, say_time(s, truth));
    } else if (truth->comes_at != 0 || (row->news & TERM_STATE) != 0) {
        ADD(s, MSG_UNTOLD_GIVEN, say_time(s, truth));
    } else if (known->comes_at != 0 && truth->state == TERMS_PLACE) {
        ADD(s, MSG_TICKET_WAS_AT, say_time(s, known));
    } else if ((row->news & TERM_TIME) != 0) {
        ADD(s, MSG_UNTOLD_HOURS, say_hours(s, truth->starts_at, truth->ends_at));
    } else {
        ADD(s, MSG_SESSIONS_HELD, say_time(s, truth));
    }
}

static void add_details(struct sentence *s, const struct concerned_row *row)
{
    const struct ticket_terms *truth = &row->truth;
    struct session_plan plan;
    if (truth->off == TERMS_OFF || truth->state == TERMS_NO_PLACE) {
        return;
    }
    if ((row->news & TERM_PLACE) != 0 &&
        catalogue_find_session(store_catalogue(s->desk->store), row->session, &plan) &&
        (!row->is_private || guests_may(s->desk, RIGHT_OPEN_BOOKING, row->ticket))) {
        ADD(s, MSG_SESSIONS_NOW_IN, text_in(plan.where, s->lang));
    } else if ((row->news & TERM_PLACE) != 0) {
        ADD_PLAIN(s, MSG_SESSIONS_PLACE_CHANGED);
    }
    /* The sentences "it takes place after all" and "you have a place" give only the new time. */
    bool lacks_old_time = row->known.off == TERMS_OFF || find_former_time(row) == 0;
    if (lacks_old_time && row->known.comes_at != 0 && (row->news & TERM_TIME) != 0) {
        ADD(s, MSG_SESSIONS_OTHER_TIME, say_time(s, &row->known));
    }
    if (truth->state == TERMS_PLACE && truth->comes_at == 0) {
        s->parts[s->n++] =
            own_time_say_moment(0, truth->starts_at, s->desk->now, s->lang, s->arena);
    }
    if ((row->news & TERM_END) != 0 ||
        (is_promoted(row) && !truth->has_turns && truth->starts_at <= s->desk->now)) {
        ADD(s, MSG_SESSIONS_ENDS_AT, text_clock(s->arena, truth->ends_at));
    }
    if (truth->state == TERMS_WAITING) {
        s->parts[s->n++] = booking_say_to_staff(s->lang, BOOKING_STATUS_WAITING);
    }
}

static enum msg describe_new_state(const struct ticket_terms *truth)
{
    switch (truth->state) {
    case TERMS_OPEN:
        return MSG_UNTOLD_REOPENED;
    case TERMS_DONE:
        return MSG_UNTOLD_DONE;
    case TERMS_FINISHED:
        return MSG_UNTOLD_FINISHED;
    default:
        return MSG_UNTOLD_UNDONE;
    }
}

static enum msg describe_password(const struct ticket_terms *known,
                                  const struct ticket_terms *truth)
{
    if (truth->passwords == TRUTH_NO_PASSWORD) {
        return MSG_UNTOLD_PASSWORD_OFF;
    }
    return known->passwords == TRUTH_NO_PASSWORD ? MSG_UNTOLD_PASSWORD_ON : MSG_UNTOLD_PASSWORD;
}

static void add_request(struct sentence *s, const struct concerned_row *row)
{
    const struct ticket_terms *known = &row->known, *truth = &row->truth;
    if ((row->news & TERM_STATE) != 0) {
        ADD_PLAIN(s, describe_new_state(truth));
    }
    if ((row->news & TERM_VISIT) != 0 && known->visit_at != 0) {
        ADD(s, MSG_UNTOLD_VISIT_OFF, say_hours(s, known->visit_at, known->visit_until));
    }
    if ((row->news & TERM_VISIT) != 0 && truth->visit_at != 0) {
        ADD(s, MSG_UNTOLD_VISIT, say_hours(s, truth->visit_at, truth->visit_until));
    }
    if ((row->news & TERM_PASSWORD) != 0) {
        ADD_PLAIN(s, describe_password(known, truth));
    }
    if ((row->news & TERM_DUE) != 0) {
        ADD(s, MSG_UNTOLD_LATER, text_day_near(s->arena, s->lang, truth->due_at - 1, s->desk->now));
    }
    if ((row->news & TERM_REPLIES) != 0) {
        ADD(s, MSG_UNTOLD_REPLIES, text_number(s->arena, truth->replies - known->replies));
    }
}

static const char *join(const struct sentence *s)
{
    const char *all = s->n > 0 ? s->parts[0] : "";
    for (size_t i = 1; i < s->n; i++) {
        all = arena_printf(s->arena, "%s · %s", all, s->parts[i]);
    }
    return all;
}

const char *untold_say(const struct desk *desk, const struct concerned_row *row, enum lang lang,
                       struct arena *arena)
{
    struct sentence s = {desk, lang, arena, .n = 0};
    if (row->is_request) {
        add_request(&s, row);
    } else {
        add_change(&s, row);
        add_details(&s, row);
    }
    return join(&s);
}

/* ---- the list of residents whom staff still have to inform of a change ---- */

/* Lists the changed tickets whose owners the signed-in staff member still has to inform, and
 * returns their number. The caller frees *out. */
static size_t list_untold(const struct desk *desk, struct concerned_row **out)
{
    size_t n = guest_changed(desk->store, desk->member.station, desk->now, out);
    return guest_keep_untold(desk->store, &desk->member, *out, n);
}

static void put_row(const struct desk *desk, const struct concerned_row *row, struct buf *out)
{
    SCOPED_ARENA arena = {};
    struct text name = retired_find_title(desk->store, row->is_request, row->programme, &arena);
    struct sentence zh = {desk, LANG_ZH, &arena, .n = 0}, en = {desk, LANG_EN, &arena, .n = 0};
    if (!row->is_request) {
        add_details(&zh, row);
        add_details(&en, row);
    }
    put_text(out, "ticket", row->ticket);
    matter_put_json("title",
                    json_pack("{ss ss ss ss}", "zh", text_in(name, LANG_ZH), "en",
                              text_in(name, LANG_EN), "details_zh", join(&zh), "details_en",
                              join(&en)),
                    out);
    matter_put_json("say",
                    json_pack("{ss ss}", "zh", untold_say(desk, row, LANG_ZH, &arena), "en",
                              untold_say(desk, row, LANG_EN, &arena)),
                    out);
    put_int(out, "is_request", row->is_request);
    put_int(out, "is_private", row->is_private);
    put_int(out, "is_over", row->is_over);
    put_int(out, "is_folded", row->is_folded);
    put_int(out, "was_at", find_former_time(row));
    put_int(out, "starts_at", row->answer_hours != 0 ? row->truth.starts_at : row->truth.comes_at);
    put_int(out, "is_called_off", row->truth.off == TERMS_OFF);
    put_int(out, "seats", row->seats);
    put_int(out, "has_phone", row->has_phone);
    put_text(out, "result", row->result);
    put_int(out, "tried_at", row->tried_at);
    put_int(out, "changed_at", row->changed_at);
    put_int(out, "answer_hours", row->answer_hours);
    put_int(out, "answer_by", row->answer_by);
}

static void rehearse_holders(const struct desk *desk, const struct concerned_row *rows, size_t n)
{
    SCOPED_BUF scratch = {};
    struct desk keyless = *desk;
    struct access_shown none = {.n = 0};
    keyless.keys = nullptr;
    for (struct rehearsal r = db_rehearse(store_db(desk->store), n); rehearsal_next(&r);) {
        guests_put_holder(&keyless, rows[r.i].ticket, &none, &scratch);
        (void)guests_may(desk, RIGHT_OPEN_BOOKING, rows[r.i].ticket);
    }
}

void untold_put(const struct desk *desk, struct access_shown *named, struct buf *out)
{
    SCOPED_FREE struct concerned_row *rows = nullptr;
    size_t n = list_untold(desk, &rows), shown = n < SHOWN_MAX ? n : SHOWN_MAX;
    while (shown < n && rows[shown].person == rows[shown - 1].person &&
           rows[shown].person != rows[0].person) {
        shown--;
    }
    rehearse_holders(desk, rows, named != nullptr ? shown : 0);
    buf_puts(out, "{\"concerned\":[");
    for (size_t i = 0; i < shown; i++) {
        bool is_same_call = i > 0 && guest_is_same_call(&rows[i - 1], &rows[i]);
        buf_printf(out, "%s{\"is_same_call\":%d", i > 0 ? "," : "", is_same_call);
        put_row(desk, &rows[i], out);
        /* The resident of a confidential booking is not named in this list; staff see the name only
         * when they open the booking. */
        if (named != nullptr && !is_same_call && !rows[i].is_private) {
            guests_put_holder(desk, rows[i].ticket, named, out);
        }
        buf_putc(out, '}');
    }
    buf_putc(out, ']');
    put_int(out, "more", (int64_t)guest_count_people(rows + shown, n - shown));
    put_int(out, "seen_at", desk->now);
    put_text(out, "to",
             desk->member.station[0] != '\0' ? desk->member.station : TOLD_AT_ALL_STATIONS);
    buf_putc(out, '}');
}

void untold_put_for_hand_over(const struct desk *desk, struct buf *out)
{
    SCOPED_FREE struct concerned_row *rows = nullptr;
    struct untold_count count = untold_count_people(desk);
    put_int(out, "untold", (int64_t)(count.to_ring + count.folded));
    put_int(out, "own_calls",
            (int64_t)guest_list_own_calls(desk->store, desk->member.id, desk->now, &rows));
}

/* ---- the notes that staff have written for the resident ---- */

static bool is_result_event(const struct ticket_terms *truth, const char *kind)
{
    switch (truth->state) {
    case TERMS_UNDONE:
        return str_equal(kind, "refuse") || str_equal(kind, EVENT_REFERRAL);
    case TERMS_DONE:
        return str_equal(kind, "done");
    default:
        return str_equal(kind, JOB_EVENT_FINISHED);
    }
}

static bool is_untold(const struct concerned_row *row, const struct ticket_view *view, size_t i)
{
    const char *kind = view->events[i].kind;
    int32_t later = 0;
    for (size_t k = i + 1; k < view->events_len; k++) {
        later += str_equal(view->events[k].kind, kind);
    }
    if (str_equal(kind, op_kind_word(OP_REPLY))) {
        return later < view->unread;
    }
    bool has_result = (row->news & TERM_STATE) != 0 && row->truth.state != TERMS_OPEN;
    bool is_result = is_result_event(&row->truth, kind);
    return later == 0 &&
           ((has_result && is_result) || ((row->news & TERM_DUE) != 0 && str_equal(kind, "delay")));
}

static void add_words(const struct desk *desk, const struct concerned_row *row, enum lang lang,
                      json_t *pairs)
{
    SCOPED_SECRET_ARENA arena = {};
    SCOPED_SECRET_BUF json = {};
    struct ticket_view view = {.events_len = 0};
    SCOPED_WIPE(view);
    if (query_ticket_opened_json(desk->store, desk->keys, row->ticket, &json, nullptr) &&
        ticket_view_parse(json.data, &arena, &view) == OK) {
        const char *title =
            text_in(retired_find_title(desk->store, true, row->programme, &arena), lang);
        for (size_t i = 0; i < view.events_len; i++) {
            const struct ticket_event *event = &view.events[i];
            if (event->note[0] != '\0' && is_untold(row, &view, i)) {
                const char *label = arena_printf(&arena, "%s · %s", title,
                                                 text_moment(&arena, lang, event->at, desk->now));
                json_array_append_new(pairs,
                                      json_pack("[ss]", label, text_said(lang, event->note)));
            }
        }
        if ((row->news & (TERM_VISIT | TERM_PASSWORD)) != 0 && view.agreed_at != 0 &&
            view.door_word[0] != '\0' && guests_may(desk, RIGHT_SETTLE, row->ticket)) {
            json_array_append_new(pairs, json_pack("[ss]", text_get(lang, MSG_TICKET_DOOR_WORD),
                                                   door_word_in(&arena, lang, view.door_word)));
        }
    }
}

void untold_put_words(const struct desk *desk, const char *ticket, enum lang lang,
                      struct access_shown *shown, struct buf *out)
{
    SCOPED_FREE struct concerned_row *rows = nullptr;
    json_t *pairs = json_array();
    size_t own = 0, n = list_untold(desk, &rows);
    while (own < n && !str_equal(rows[own].ticket, ticket)) {
        own++;
    }
    for (size_t i = 0; own < n && i < n; i++) {
        size_t before = json_array_size(pairs);
        if (rows[i].is_request && guest_is_same_call(&rows[own], &rows[i])) {
            add_words(desk, &rows[i], lang, pairs);
        }
        if (i != own && json_array_size(pairs) > before) {
            access_add_shown(shown, rows[i].ticket);
        }
    }
    matter_put_json("untold", pairs, out);
    put_int(out, "untold_at", desk->now);
}
