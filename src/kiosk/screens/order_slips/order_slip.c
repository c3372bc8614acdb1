/* The order slip: what staff at the counter need to know of something that was just done here, in
 * their language whatever the visitor reads. What is confidential has its number and times only:
 * whoever passes the counter can read the rest. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/own_time.h"
#include "core/domain/number.h"
#include "core/domain/request.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "core/staff/complaint.h"
#include "core/store/records/query.h"
#include "features/emergency/press.h"
#include "features/escalation/content.h"
#include "features/riders/content.h"
#include "features/tickets/description.h"
#include "kiosk/app/staff.h"
#include "kiosk/layout/answers.h"
#include "kiosk/layout/booked.h"
#include "kiosk/screens/order_slips/order_lang.h"
#include "kiosk/screens/screens.h"

enum lang order_slip_find_lang(const struct app *app)
{
    return catalogue_find_escalation(app->setup.catalogue, app->setup.station)->lang;
}

static struct canvas canvas_for(const struct app *app, struct order *order)
{
    return (struct canvas){.app = app, .arena = &order->arena, .lang = order_slip_find_lang(app)};
}

static const char *moment_words(const struct canvas *canvas, instant at)
{
    return arena_printf(canvas->arena, "%s %s", text_day(canvas->arena, canvas->lang, at),
                        text_clock(canvas->arena, at));
}

static const struct station *station_of(const struct app *app)
{
    return catalogue_find_station(app->setup.catalogue, app->setup.station);
}

bool order_slip_is_possible(const struct app *app)
{
    const struct station *station = station_of(app);
    return station && station->desk_printer_uri[0] != '\0';
}

/* ---- what the visitor has entered ---- */

static void put_person(const struct canvas *canvas, struct slip_data *out)
{
    const struct draft_contact *contact = &canvas->app->visit.draft.contact;
    const char *name = name_words(canvas);
    char *dialled = arena_alloc(canvas->arena, PHONE_SIZE);
    bool has_phone = contact->choice == PHONE_CHOICE_GIVEN && phone_dial(contact->phone, dialled);
    if (!contact_is_asked(draft_policy(canvas->app))) {
        return;
    }
    if (contact->choice == PHONE_CHOICE_CARD) {
        out->who = (struct slip_field){T(canvas, MSG_ORDER_WHO), T(canvas, MSG_CARD_ORDER)};
        return;
    }
    out->who = (struct slip_field){T(canvas, MSG_ORDER_WHO),
                                   name[0] != '\0' ? name : T(canvas, MSG_ORDER_UNNAMED)};
    out->phone = (struct slip_field){T(canvas, MSG_CONTACT_PHONE),
                                     has_phone ? text_phone(canvas->arena, dialled)
                                               : T(canvas, MSG_CONTACT_NONE_CHOSEN)};
    if (contact->way == NOTIFY_FAMILY) {
        out->phone.label = T(canvas, MSG_NOTIFY_STAFF_FAMILY);
    } else if (contact->way == NOTIFY_TEXT) {
        out->phone.label = T(canvas, MSG_NOTIFY_STAFF_TEXT);
    } else if (contact->way == NOTIFY_NEIGHBOUR) {
        out->phone = (struct slip_field){T(canvas, MSG_NOTIFY_NEIGHBOUR), contact->home};
    }
}

static void begin_request(const struct canvas *canvas, const char *id, struct order *order)
{
    const struct draft *draft = &canvas->app->visit.draft;
    const struct request_kind *kind = catalogue_find_request(canvas->app->setup.catalogue, id);
    struct slip_data *out = &order->slip;
    size_t n = 0;
    /* Any member may pick the slip up. Praise is bare too, or a bare slip would mean a complaint.
     */
    order->is_bare = !kind || request_is_discreet(canvas->app->setup.catalogue, kind) ||
                     complaint_is_offered(kind);
    if (order->is_bare) {
        return;
    }
    out->title = canvas_text(canvas, kind->shown);
    put_person(canvas, out);
    /* An hour of the day that was asked for stands among the answers. */
    if (kind->urgencies_len > 1 && draft_urgency(draft, kind)->term.unit != TERM_SAME_DAY) {
        out->asked[n++] = (struct slip_field){
            T(canvas, MSG_FORM_URGENCY), canvas_text(canvas, draft_urgency(draft, kind)->name)};
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        bool is_spoken = kind->fields[i].kind == FIELD_TEXT && draft->answers[i].note_s > 0 &&
                         draft_applies(draft, kind, i);
        out->asked[n++] = (struct slip_field){canvas_text(canvas, kind->fields[i].label),
                                              is_spoken ? T(canvas, MSG_ORDER_VOICE)
                                                        : answer_words(canvas, kind, i)};
    }
}

static void begin_booking(const struct canvas *canvas, const struct intent *intent,
                          struct order *order)
{
    struct agenda_source source = app_agenda_source(canvas->app);
    struct session_info info;
    struct slip_data *out = &order->slip;
    order->is_bare =
        !agenda_find(&source, intent->book.session, &info) || info.series->is_confidential;
    if (order->is_bare) {
        return;
    }
    out->title = canvas_text(canvas, info.series->shown);
    out->where = (struct slip_field){T(canvas, MSG_FIELD_WHERE), canvas_text(canvas, info.where)};
    put_person(canvas, out);
    if (intent->book.seats > 1) {
        out->asked[0] =
            (struct slip_field){T(canvas, MSG_ORDER_PARTY), TN(canvas, intent->book.seats)};
    }
    if (info.series->is_collected) {
        out->asked[2] = (struct slip_field){T(canvas, MSG_NAMED_IS_CHILD), children_words(canvas)};
    }
    const struct booking_extras *extras = &intent->book.extras;
    out->asked[1] = (struct slip_field){
        T(canvas, MSG_HOURS_USE),
        ticket_say_use(canvas->arena, canvas->lang, info.series, extras->guests, extras->purpose)};
    if (extras->slots > 1 &&
        agenda_find_slots(&source, intent->book.session, extras->slots, &info)) {
        out->asked[2] = (struct slip_field){T(canvas, MSG_FIELD_WHEN),
                                            text_span(canvas->arena, info.starts_at, info.ends_at)};
    }
}

/* What it is now; the time that stands on the day's sheet, too. */
static void begin_rebook(const struct canvas *canvas, const struct intent *intent,
                         struct order *order)
{
    const struct lookup_ticket *was = &canvas->app->visit.lookup.ticket;
    struct slip_data *out = &order->slip;
    struct session_plan plan;
    size_t n = 0;
    if (!catalogue_find_session(canvas->app->setup.catalogue, intent->move.session, &plan)) {
        return;
    }
    order->is_bare = plan.series->is_confidential;
    bool is_turn = intent->move.turn_at != 0;
    instant at = is_turn ? intent->move.turn_at : plan.starts_at;
    instant own_at = own_time_find(canvas->app->setup.catalogue, BOOKED_TIME(&was->view)).comes_at;
    instant was_at = is_turn && own_at != 0 ? own_at : was->view.starts_at;
    out->when = (struct slip_field){T(canvas, MSG_SLIP_STARTS), moment_words(canvas, at)};
    if (str_equal(was->number, intent->move.ticket) && was_at != at) {
        out->asked[n++] =
            (struct slip_field){T(canvas, MSG_TICKET_WAS), moment_words(canvas, was_at)};
    }
    if (plan.series->bookable.capacity > 1) {
        out->asked[n] =
            (struct slip_field){T(canvas, MSG_ORDER_PARTY), TN(canvas, intent->move.seats)};
    }
}

static const char *heading(const struct canvas *canvas, enum op_kind kind)
{
    switch (kind) {
    case OP_REBOOK:
        return T(canvas, MSG_ORDER_REBOOKED);
    case OP_BOOK:
        return T(canvas, MSG_ORDER_BOOKED);
    case OP_CANCEL:
        return T(canvas, MSG_ORDER_CANCELLED);
    case OP_WITHDRAW:
        return T(canvas, MSG_ORDER_WITHDRAWN);
    case OP_REOPEN:
        return T(canvas, MSG_ORDER_REOPENED);
    case OP_CALL:
        return T(canvas, MSG_ORDER_CALLED);
    case OP_SOS:
        return T(canvas, MSG_SOS_TITLE);
    default:
        return T(canvas, MSG_ORDER_FILED);
    }
}

/* Whose badge content knows, or who signs in with one. */
static const char *helper_words(const struct canvas *canvas, const char *id)
{
    const struct staff *staff = catalogue_find_staff(canvas->app->setup.catalogue, id);
    char *name = arena_alloc(canvas->arena, MEMBER_NAME_SIZE);
    staff_read_name(canvas->app, id, name);
    return staff ? canvas_text(canvas, staff->name) : name;
}

void order_slip_begin(const struct app *app, const struct intent *intent, struct order *order)
{
    struct canvas canvas = canvas_for(app, order);
    if (intent->kind == OP_FILE && str_starts(intent->file.spot, AMENITY_SPOT)) { /* by no form */
        const struct amenity *amenity =
            catalogue_find_amenity(app->setup.catalogue, intent->file.spot + strlen(AMENITY_SPOT));
        order->slip.asked[0] = (struct slip_field){
            T(&canvas, MSG_AMENITY_WHICH), amenity ? canvas_text(&canvas, amenity->name) : NULL};
    } else if (intent->kind == OP_FILE) {
        begin_request(&canvas, intent->file.request, order);
    } else if (intent->kind == OP_BOOK) {
        begin_booking(&canvas, intent, order);
    } else if (intent->kind == OP_REBOOK) {
        begin_rebook(&canvas, intent, order);
    }
    if (intent->helper[0] != '\0' && !order->is_bare) {
        order->slip.helper =
            (struct slip_field){T(&canvas, MSG_SLIP_HELPER), helper_words(&canvas, intent->helper)};
    }
    /* Other content may be in force when it is printed. */
    slip_data_keep(&order->slip, &order->arena);
}

/* ---- what became of it ---- */

static bool is_confidential(const struct catalogue *catalogue, const struct lookup_ticket *ticket)
{
    const struct request_kind *kind = catalogue_find_request(catalogue, ticket->view.programme);
    const struct series *series = catalogue_find_bookable(catalogue, ticket->view.programme);
    if (ticket->kind == TICKET_REQUEST) {
        return !kind || request_is_discreet(catalogue, kind) || complaint_is_offered(kind);
    }
    return !series || series->is_confidential;
}

static void put_ticket(const struct canvas *canvas, const struct lookup_ticket *ticket,
                       struct order *order)
{
    struct slip_data *out = &order->slip;
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    bool is_new = order->event == OP_FILE || order->event == OP_REOPEN;
    char *number = arena_alloc(canvas->arena, NUMBER_SHOWN_SIZE);
    number_show(ticket->number, number);
    out->number = (struct slip_field){T(canvas, MSG_RESULT_NUMBER), number};
    order->is_bare = order->is_bare || is_confidential(catalogue, ticket);
    if (order->is_bare) {
        /* New content may have made it so since it was sent: what was written down then goes. */
        *out =
            (struct slip_data){.title = T(canvas, MSG_ORDER_CONFIDENTIAL), .number = out->number};
    } else if (!out->title) {
        out->title = canvas_text(canvas, lookup_programme(catalogue, ticket->kind,
                                                          ticket->view.programme, &ticket->title));
    }
    if (out->when.text) {
        return; /* this terminal need not have heard of a change that it asked for */
    }
    if (ticket->view.starts_at != 0) {
        instant comes_at =
            own_time_find(canvas->app->setup.catalogue, BOOKED_TIME(&ticket->view)).comes_at;
        out->when = (struct slip_field){
            T(canvas, MSG_SLIP_STARTS),
            comes_at != 0 ? moment_words(canvas, comes_at)
                          : text_day(canvas->arena, canvas->lang, ticket->view.starts_at)};
    } else if (is_new && ticket->view.due_at != 0) {
        const struct urgency *urgency = catalogue_promise(
            canvas->app->setup.catalogue, ticket->view.programme, ticket->view.urgency);
        out->when = (struct slip_field){
            urgency_due_label(canvas, urgency, !ticket->view.lacks_number),
            TF(canvas, MSG_DAY_BEFORE, moment_words(canvas, ticket->view.due_at))};
    }
}

static void put_call(const struct canvas *canvas, const char *kiosk, instant at,
                     struct slip_data *out)
{
    const struct duty *duty = desk_phone(canvas->app).duty;
    out->title = TF(canvas, MSG_ORDER_CALLED_TITLE, kiosk);
    if (duty) {
        out->who =
            (struct slip_field){T(canvas, MSG_ORDER_ON_DUTY), canvas_text(canvas, duty->name)};
    }
    if (!canvas->app->setup.has_lost_time) {
        out->when =
            (struct slip_field){T(canvas, MSG_ORDER_CALLED_AT), text_clock(canvas->arena, at)};
    }
}

/* The code has only the number. With a token, whoever has this paper could act as the resident. */
static const char *make_code(const struct app *app, const char *number, struct arena *arena)
{
    char *qr = arena_alloc(arena, QR_TEXT_MAX + 1);
    intent_qr_text(app->setup.store, number, "", qr);
    return qr;
}

/* One made elsewhere is known here only as the hub told the visitor, if they still look at it. */
static void read_ticket(struct app *app, const char *number, struct lookup_ticket *out)
{
    const struct lookup_ticket *shown = &app->visit.lookup.ticket;
    if (!lookup_own(app, number, out) && str_equal(shown->number, number)) {
        *out = *shown;
    }
}

static void put_remark(const struct canvas *canvas, const struct intent_answer *answer,
                       struct order *order)
{
    const struct verdict *verdict = answer ? &answer->verdict : NULL;
    if (order->is_bare) {
        return;
    }
    if (!verdict) {
        order->slip.remark = T(canvas, MSG_ORDER_LEFT);
    } else if (verdict->code == VERDICT_WAITING) {
        order->slip.remark = TF(canvas, MSG_SLIP_WAITING, TN(canvas, verdict->rank));
    } else if (verdict->code == VERDICT_PROVISIONAL &&
               (order->event == OP_BOOK || order->event == OP_REBOOK)) {
        order->slip.remark = T(canvas, MSG_ORDER_PROVISIONAL);
    }
}

/* What to do with the paper, for whoever has never held one. */
static void put_how(const struct canvas *canvas, struct order *order)
{
    struct slip_data *out = &order->slip;
    if (order->event == OP_FILE || order->event == OP_REOPEN) {
        out->uses_title = T(canvas, order->is_bare ? MSG_ORDER_HOW_CONFIDENTIAL : MSG_ORDER_HOW);
    }
}

bool order_slip_finish(struct app *app, const struct intent_answer *answer, struct order *order)
{
    struct canvas canvas = canvas_for(app, order);
    struct slip_data *out = &order->slip;
    struct lookup_ticket ticket = {0};
    char id[META_VALUE_MAX] = "";
    (void)store_meta_get(app->setup.store, "kiosk", id, sizeof id);
    const char *kiosk = kiosk_name(app->setup.store, canvas.arena, canvas.lang, id);
    if (order->event == OP_CALL) {
        put_call(&canvas, kiosk, app->setup.now, out);
    } else if (order->event == OP_SOS) {
        struct alarm alarm;
        struct alarm_press press;
        if (!press_find_alarm(app->setup.store, order->ref, &alarm)) {
            return false;
        }
        bool is_joined = press_find_joined(app->setup.store, order->ref, &press);
        put_call(&canvas, kiosk, is_joined ? press.pressed_at : alarm.raised_at, out);
    } else {
        read_ticket(app, order->ref, &ticket);
        /* A booking's word for it is the same. */
        if (ticket.is_state_only || str_equal(ticket.state, request_state_word(REQUEST_REFUSED)) ||
            (answer && answer->verdict.code == VERDICT_REFUSED)) {
            return false;
        }
        /* Here somebody knows of it, also while the hub does not. */
        ticket.view.due_at =
            answer && ticket.view.due_at == 0 ? answer->verdict.due_at : ticket.view.due_at;
        put_ticket(&canvas, &ticket, order);
        out->qr = order->is_bare ? NULL : make_code(app, order->ref, canvas.arena);
    }
    out->station = heading(&canvas, (enum op_kind)order->event);
    put_remark(&canvas, answer, order);
    /* One that was left says when it was made, as far as that is known. */
    instant at = answer && !app->setup.has_lost_time ? app->setup.now : ticket.view.created_at;
    out->printed_at =
        at == 0 ? kiosk : TF(&canvas, MSG_ORDER_FROM, moment_words(&canvas, at), kiosk);
    put_how(&canvas, order);
    out->destroy = T(&canvas, MSG_ORDER_DESTROY);
    slip_data_keep(out, &order->arena);
    order->intent = 0;
    return true;
}

static const char *grid_words(const struct canvas *canvas, const char *id)
{
    const struct catalogue *catalogue = canvas->app->setup.catalogue;
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        if (str_equal(catalogue->grids[i].id, id)) {
            return canvas_text(canvas, catalogue->grids[i].name);
        }
    }
    return NULL;
}

void order_slip_elsewhere(struct app *app, const struct lookup_ticket *ticket, const char *grid,
                          const char *from, struct order *order)
{
    struct canvas canvas = canvas_for(app, order);
    struct slip_data *out = &order->slip;
    put_ticket(&canvas, ticket, order);
    if (!order->is_bare) {
        out->where = (struct slip_field){T(&canvas, MSG_FIELD_WHERE), grid_words(&canvas, grid)};
        out->remark = T(&canvas, MSG_ORDER_ELSEWHERE);
    }
    if (!order->is_bare && ticket->view.seats > 1) {
        out->asked[0] =
            (struct slip_field){T(&canvas, MSG_ORDER_PARTY), TN(&canvas, ticket->view.seats)};
    }
    out->station = heading(&canvas, (enum op_kind)order->event);
    const char *moment = moment_words(&canvas, ticket->view.created_at);
    /* An order from the hub may come from a phone, so the slip must not name the desk's PC. */
    out->printed_at = str_equal(from, "hub")
                          ? moment
                          : TF(&canvas, MSG_ORDER_FROM, moment,
                               kiosk_name(app->setup.store, canvas.arena, canvas.lang, from));
    put_how(&canvas, order);
    slip_data_keep(out, &order->arena);
    order->intent = 0;
}
