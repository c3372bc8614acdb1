#include "kiosk/layout/answers.h"
#include "kiosk/layout/booked.h"
#include "kiosk/layout/chrome.h"
#include "kiosk/screens/forms/flow.h"
#include "kiosk/screens/forms/form.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/content/catalogue/disguise.h"
#include "core/content/catalogue/event_form.h"
#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/own_time.h"
#include "core/content/catalogue/services.h"
#include "core/i18n/msg/additions.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/hours.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/listening.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/results.h"
#include "core/i18n/msg/riders.h"
#include "core/i18n/msg/tickets.h"
#include "features/tickets/description.h"
#include "kiosk/app/card.h"
#include "kiosk/app/promise.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/form_help.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/layout/spoken.h"
#include "kiosk/layout/written.h"
#include "service/describe/time_limit.h"
#include "service/intent/by_service.h"

/* Everything once more before it is sent; each line can be changed. Only here is anything sent. */

static const struct request_kind *kind_of(const struct app *app)
{
    return app->visit.draft.kind == DRAFT_REQUEST
               ? catalogue_find_request(app->setup.catalogue, app->visit.draft.ref)
               : NULL;
}

static void load(struct app *app)
{
    if (app->visit.draft.kind == DRAFT_BOOKING) {
        booked_load(app);
    }
}

/* What a booking would come to now; a request is always taken. */
static enum session_mark mark_of(const struct app *app)
{
    if (app->visit.draft.kind != DRAFT_BOOKING) {
        return SESSION_OPEN;
    }
    return app->model.has_session ? app->model.session.mark : SESSION_WITHDRAWN;
}

static bool can_submit(const struct app *app)
{
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return true;
    }
    return app->visit.draft.kind == DRAFT_BOOKING
               ? app->model.has_session && session_is_bookable(&app->model.session)
               : kind_of(app) != NULL;
}

struct lines {
    struct fact facts[DRAFT_ANSWERS_MAX + 9];
    struct button buttons[DRAFT_ANSWERS_MAX + 9];
    bool is_advice[DRAFT_ANSWERS_MAX + 9]; /* good to know, and nothing that is agreed to */
    struct fact further[FACT_ROWS_MAX];
    size_t n, skipped, further_n;
    size_t hidden; /* answers without a line, which still count for the ids of the buttons */
};

/* arg: a page of the form, or below 0 the contact step. */
enum {
    EDIT_CONTACT = -1,
    EDIT_NONE = -2,
    EDIT_SESSION = -3,
    EDIT_CHILDREN = -4,
    EDIT_SHARING = -5,
    EDIT_ADDITION = -6,
    EDIT_ATTACH = -7,
    EDIT_DETACH = -8
};

static void add_line(const struct canvas *canvas, struct lines *lines, const char *icon,
                     const char *label, const char *value, int edit)
{
    struct fact *fact = &lines->facts[lines->n];
    *fact = (struct fact){.icon = icon, .label = label, .value = value};
    if (edit != EDIT_NONE) {
        lines->buttons[lines->n] = (struct button){
            .tap = {.id = arena_printf(canvas->arena, "edit.%d",
                                       (int)(lines->n + 1 + lines->hidden - lines->skipped)),
                    .action = {ACT_EDIT, edit, NULL}},
            .label = T(canvas, MSG_NAV_CHANGE),
            .icon = "pencil",
            .size = BUTTON_INLINE,
        };
        fact->button = &lines->buttons[lines->n];
    }
    lines->n++;
}

/* The line added last says something about the visitor. */
static void keep_last_secret(struct lines *lines)
{
    lines->facts[lines->n - 1].secrecy = SECRECY_VALUE;
}

static const char *field_icon(const struct field *field)
{
    switch (field->kind) {
    case FIELD_PLACE:
        return "pin";
    case FIELD_DATE:
    case FIELD_HALFDAYS:
        return "calendar";
    case FIELD_TEXT:
        return "pen";
    case FIELD_CHOICE:
    case FIELD_CHOICES:
    case FIELD_NUMBER:
    case FIELD_KIND_COUNT:
        break;
    }
    return "list";
}

/* It has an id of its own, so that the numbers of the other lines do not depend on it. */
static void add_skipped(const struct canvas *canvas, struct lines *lines, const struct field *field,
                        int edit)
{
    struct button *button = &lines->buttons[lines->n];
    bool has_hint = field->is_on_review && !text_is_empty(field->hint);
    lines->is_advice[lines->n] = !field->is_on_review;
    add_line(canvas, lines, field_icon(field), canvas_text(canvas, field->label),
             has_hint ? canvas_text(canvas, field->hint) : T(canvas, MSG_REVIEW_SKIPPED), edit);
    button->tap.id = arena_printf(canvas->arena, "edit.%s", field->id);
    button->label = T(canvas, MSG_REVIEW_FILL_IN);
    lines->skipped++;
}

/* This errand may be for another door or child than the card has saved. */
static void add_saved(const struct canvas *canvas, struct lines *lines, const char *icon,
                      const char *label, int edit)
{
    add_line(canvas, lines, icon, label, T(canvas, MSG_CARD_ON_CARD), edit);
    lines->buttons[lines->n - 1].tap.id = "review.other";
    lines->skipped++;
}

static void add_request(const struct canvas *canvas, struct lines *lines,
                        const struct request_kind *kind)
{
    const struct answered_posting *posting = &canvas->app->visit.draft.posting;
    if (posting->id[0] != '\0') {
        add_line(canvas, lines, "board", T(canvas, MSG_WALL_ABOUT), posting->shown, EDIT_NONE);
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        const char *words = answer_words(canvas, kind, i);
        int edit = form_page_arg((struct form_page){PAGE_QUESTION, i});
        if (words[0] == '\0') {
            if (canvas->app->visit.draft.card.door == i + 1) {
                add_saved(canvas, lines, "pin", canvas_text(canvas, kind->fields[i].label), edit);
            } else if (draft_applies(&canvas->app->visit.draft, kind, i)) {
                add_skipped(canvas, lines, &kind->fields[i], edit);
            }
            continue;
        }
        if (answer_leads_to_day(kind, i) && i + 1 < DRAFT_ANSWERS_MAX &&
            answer_words(canvas, kind, i + 1)[0] != '\0') {
            lines->hidden++;
            continue;
        }
        add_line(canvas, lines, field_icon(&kind->fields[i]),
                 canvas_text(canvas, kind->fields[i].label), words, edit);
        if (kind->fields[i].class != FIELD_CLASS_OPEN || kind->fields[i].kind == FIELD_TEXT ||
            (kind->fields[i].kind == FIELD_PLACE &&
             !place_is_public(&canvas->app->visit.draft.answers[i].place))) {
            keep_last_secret(lines);
        }
    }
    /* 照上次 skips the page with the price, which may have changed since. A service has its own. */
    const struct visit *visit = &canvas->app->visit;
    const struct app_setup *setup = &canvas->app->setup;
    const struct service *service =
        by_service_find(setup->catalogue, kind, setup->station, visit->draft.service.id);
    bool is_repeat = visit->draft.card.is_used && visit->trail.locations[1].screen == SCREEN_FORM;
    struct text cost = service != NULL
                           ? services_read_facts(setup->catalogue, service, setup->station).cost
                       : is_repeat ? kind->facts.cost
                                   : (struct text){"", ""};
    if (!text_is_empty(cost) &&
        (is_repeat || !str_equal(cost.zh, text_in(kind->facts.cost, LANG_ZH)))) {
        add_line(canvas, lines, "info", T(canvas, MSG_FIELD_COST), canvas_text(canvas, cost),
                 EDIT_NONE);
    }
    const struct urgency *urgency = draft_urgency(&canvas->app->visit.draft, kind);
    const char *due = answers_due_words(canvas, kind);
    if (due && !kind->wording.is_untimed) {
        const char *label = urgency_due_label(canvas, urgency, draft_has_phone(&visit->draft));
        add_line(canvas, lines, "clock", label, due, EDIT_NONE);
    }
}

/* Such a question has its own line, which serves as the optional note. */
static bool has_optional_text(const struct draft *draft, const struct request_kind *kind)
{
    for (size_t i = 0; i < form_fields_len(kind); i++) {
        if (kind->fields[i].kind == FIELD_TEXT && !kind->fields[i].is_required &&
            draft_applies(draft, kind, i)) {
            return true;
        }
    }
    return false;
}

/* The offer does not quote her words, because the review shows only what is sent. */
static void add_spoken_offer(const struct canvas *canvas, struct lines *lines,
                             const struct request_kind *kind)
{
    const struct app *app = canvas->app;
    struct button *button = &lines->buttons[lines->n];
    if (!listen_can_attach(app) || !flow_takes_addition(app, kind)) {
        return;
    }
    add_line(canvas, lines, "microphone", T(canvas, MSG_LISTEN_OFFER),
             T(canvas, MSG_LISTEN_NOT_ATTACHED), EDIT_ATTACH);
    button->tap.id = "listen.use";
    button->label = T(canvas, MSG_LISTEN_ATTACH);
    button->icon = "plus";
}

static void add_addition(const struct canvas *canvas, struct lines *lines,
                         const struct request_kind *kind)
{
    const struct draft *draft = &canvas->app->visit.draft;
    struct button *button = &lines->buttons[lines->n];
    const char *heard = canvas->app->visit.note.words;
    if (draft->addition.note_s > 0 && heard[0] != '\0') {
        add_line(canvas, lines, "microphone", T(canvas, MSG_LISTEN_ATTACHED),
                 spoken_quote(canvas, heard), EDIT_DETACH);
        keep_last_secret(lines);
        button->tap.id = "note.forget";
        button->label = T(canvas, MSG_NOTE_DROP);
        button->icon = "trash";
        return;
    }
    if (draft_has_addition(draft)) {
        int32_t spoken_s = draft->addition.note_s;
        add_line(canvas, lines, "pen", T(canvas, MSG_ADDITION_LABEL),
                 spoken_s > 0 ? TF(canvas, MSG_NOTE_KEPT, TN(canvas, spoken_s))
                              : draft->addition.text,
                 EDIT_ADDITION);
        keep_last_secret(lines);
    } else if (!flow_takes_addition(canvas->app, kind) || has_optional_text(draft, kind)) {
        return;
    } else {
        lines->is_advice[lines->n] = true;
        add_line(canvas, lines, "pen", T(canvas, MSG_ADDITION_REVIEW), T(canvas, MSG_ADDITION_NONE),
                 EDIT_ADDITION);
        button->label = T(canvas, MSG_ADDITION_TITLE);
    }
    button->tap.id = "review.add";
}

static void add_event_answers(const struct canvas *canvas, struct lines *lines)
{
    const struct draft *draft = &canvas->app->visit.draft;
    const struct request_kind *form = draft_find_form(draft, canvas->app->setup.catalogue);
    for (size_t i = 0; form != nullptr && i < form->fields_len; i++) {
        const struct field *field = &form->fields[i];
        const char *words = answer_words(canvas, form, i);
        struct button *button = &lines->buttons[lines->n];
        bool is_first = str_equal(field->id, EVENT_FORM_FIRST);
        enum msg none = field->is_on_review ? MSG_ADDITION_NONE : MSG_REVIEW_SKIPPED;
        add_line(canvas, lines, field_icon(field), canvas_text(canvas, field->label),
                 words[0] != '\0' ? words : T(canvas, none),
                 form_page_arg(form_find_page_of(draft, i)));
        if (words[0] != '\0') {
            keep_last_secret(lines);
        } else {
            button->label = T(canvas, MSG_OWN_QUESTION_ANSWER);
        }
        button->tap.id =
            is_first ? "review.answer" : arena_printf(canvas->arena, "review.answer.%s", field->id);
        lines->skipped += !is_first;
    }
}

/* The other dates are described by how they differ from this one. */
static const struct session_info *find_first_date(const struct app *app)
{
    for (size_t i = 0; i < app->model.agenda.n; i++) {
        if (session_is_bookable(&app->model.agenda.items[i])) {
            return &app->model.agenda.items[i];
        }
    }
    return &app->model.session;
}

/* The time that she has chosen, or 0 if the kiosk can no longer expect that she gets it. */
static instant find_turn(const struct app *app)
{
    return mark_of(app) == SESSION_OPEN && app->link.state != LINK_OFFLINE
               ? app->visit.draft.extras.turn_at
               : 0;
}

/* These are the facts that the slip will have. She agrees only to the price. The released ids of
 * the buttons count the lines of three facts, so the others follow at the end if there is room. */
static void add_facts(const struct canvas *canvas, struct lines *lines, const struct facts *facts)
{
    const struct listed_facts list = fact_table_list(facts, FACT_ON_SLIP);
    for (const struct listed_fact *one = list.all; one < list.all + list.n; one++) {
        enum msg label = one->row->label;
        struct fact fact = {.icon = one->row->icon,
                            .label = T(canvas, label),
                            .value = canvas_text(canvas, one->text)};
        if (label == MSG_FIELD_WHERE || label == MSG_FIELD_COST || label == MSG_FIELD_BRING) {
            lines->is_advice[lines->n] = label != MSG_FIELD_COST;
            add_line(canvas, lines, fact.icon, fact.label, fact.value, EDIT_NONE);
        } else {
            lines->further[lines->further_n++] = fact;
        }
    }
}

static void add_booking(const struct canvas *canvas, struct lines *lines)
{
    const struct app *app = canvas->app;
    if (!app->model.has_session) {
        return;
    }
    const struct session_info *info = find_first_date(app);
    const struct booking_extras *extras = &app->visit.draft.extras;
    const char *span = find_turn(app) != 0
                           ? text_clock(canvas->arena, find_turn(app))
                           : text_span(canvas->arena, info->starts_at, info->ends_at);
    const char *day = text_day(canvas->arena, canvas->lang, info->starts_at);
    const char *use =
        ticket_say_use(canvas->arena, canvas->lang, info->series, extras->guests, extras->purpose);
    add_line(canvas, lines, "clock", T(canvas, MSG_FIELD_WHEN),
             extras->dates_n > 0 ? span : arena_printf(canvas->arena, "%s %s", day, span),
             EDIT_NONE);
    lines->n += booked_draft_dates(canvas, &lines->facts[lines->n]);
    if (use != NULL) {
        add_line(canvas, lines, "users", T(canvas, MSG_HOURS_USE), use, EDIT_SESSION);
    }
    struct facts facts = info->series->facts;
    facts.where = info->where;
    facts = disguise_facts(info->series, facts);
    add_facts(canvas, lines, &(struct facts){.where = facts.where});
    if (!session_is_whole(info) && info->series->bookable.party_max > 1) {
        const char *seats = TN(canvas, app->visit.draft.seats);
        add_line(
            canvas, lines, "users",
            T(canvas, info->series->is_collected ? MSG_COURSE_CHILDREN : MSG_SESSION_PARTY_SHORT),
            info->series->is_collected ? seats : TF(canvas, MSG_SESSION_PARTY_COUNT, seats),
            EDIT_SESSION);
    }
    if (app->visit.draft.card.has_children) {
        add_saved(canvas, lines, "child", T(canvas, MSG_NAMED_IS_CHILD), EDIT_CHILDREN);
    } else if (info->series->is_collected) {
        add_line(canvas, lines, "child", T(canvas, MSG_NAMED_IS_CHILD), children_words(canvas),
                 EDIT_CHILDREN);
        keep_last_secret(lines);
    }
    struct facts rest = facts;
    rest.where = rest.who = rest.cost = (struct text){0};
    add_facts(canvas, lines, &rest);
    add_facts(canvas, lines, &(struct facts){.cost = facts.cost});
}

/* phone: as it is to stand there. */
static const char *contact_words(const struct canvas *canvas, const char *phone)
{
    const struct draft_contact *contact = &canvas->app->visit.draft.contact;
    const char *parts[3];
    size_t n = 0;
    if (contact->name[0] != '\0') {
        parts[n++] = name_words(canvas);
    }
    if (contact->way != NOTIFY_OWN) {
        parts[n++] = notify_words(canvas, contact->way);
    }
    if (contact->choice == PHONE_CHOICE_GIVEN) {
        parts[n++] = phone;
    } else if (contact->way == NOTIFY_NEIGHBOUR) {
        parts[n++] = place_words(canvas, &canvas->app->visit.draft.home);
    } else if (contact->choice == PHONE_CHOICE_NONE) {
        parts[n++] = T(canvas, MSG_CONTACT_NONE_CHOSEN);
    }
    return text_join(canvas->arena, canvas->lang, parts, n);
}

static void add_card(const struct canvas *canvas, struct lines *lines)
{
    const struct draft *draft = &canvas->app->visit.draft;
    int parts = CARD_PHONE | draft->contact.card_name;
    if (draft->contact.name[0] != '\0') {
        add_line(canvas, lines, "user", T(canvas, MSG_CONTACT_NAME), name_words(canvas),
                 EDIT_CONTACT);
        keep_last_secret(lines);
    }
    add_line(canvas, lines, "scan", T(canvas, MSG_CARD_ON_CARD), card_part_words(canvas, parts),
             EDIT_CONTACT);
    lines->buttons[lines->n - 1] =
        (struct button){.tap = {.id = "review.no_card", .action = {.kind = ACT_CARD_DROP}},
                        .label = T(canvas, MSG_CARD_WITHOUT),
                        .size = BUTTON_INLINE};
}

/* The form has skipped the consent, so the button appears only after these terms. */
static void put_card_terms(struct column *column)
{
    const struct canvas *canvas = column->canvas;
    if (!canvas->app->visit.draft.card.is_used) {
        return;
    }
    struct consent_words words = consent_words_of(canvas);
    const char *terms[] = {words.who, words.provider, words.kept};
    column_banner(column, &(struct banner){TONE_BLUE, "shield", NULL,
                                           consent_join(terms, sizeof terms / sizeof terms[0],
                                                        canvas->lang, canvas->arena)});
    column_note_matter(column);
}

static void add_contact(const struct canvas *canvas, struct lines *lines)
{
    const struct draft_contact *contact = &canvas->app->visit.draft.contact;
    bool is_given = contact->choice == PHONE_CHOICE_GIVEN;
    add_line(canvas, lines, "phone", T(canvas, MSG_REVIEW_CALL),
             contact_words(canvas, is_given ? phone_masked(canvas->arena, contact->phone) : ""),
             EDIT_CONTACT);
    if (contact->name[0] != '\0' || is_given || contact->way != NOTIFY_OWN) {
        keep_last_secret(lines);
    }
    if (is_given && canvas->app->visit.speaking.has_headphones) {
        lines->facts[lines->n - 1].spoken =
            contact_words(canvas, text_phone(canvas->arena, contact->phone));
    }
}

static void put_after(const struct canvas *canvas, struct column *column,
                      const struct request_kind *kind)
{
    const struct app *app = canvas->app;
    bool is_called =
        draft_has_phone(&app->visit.draft) || app->visit.draft.contact.way == NOTIFY_NEIGHBOUR;
    enum msg queue = is_called ? MSG_RESULT_WAITING_HINT : MSG_CONTACT_NONE_HINT;
    enum msg next = mark_of(app) == SESSION_WAITING ? queue
                    : mark_of(app) == SESSION_NOTED ? MSG_RESULT_PROVISIONAL_HINT
                                                    : MSG_REVIEW_STEP_COME;
    const char *lines[5];
    size_t n = 0;
    if (draft_is_confidential(&app->visit.draft, app->setup.catalogue) &&
        (kind || app->model.has_session)) {
        struct text shown = kind ? kind->shown : app->model.session.series->shown;
        lines[n++] = TF(canvas, MSG_REVIEW_STEP_DISGUISED, canvas_text(canvas, shown));
    }
    if (kind) {
        if ((app->link.state == LINK_OFFLINE && !written_is_surely_empty(app)) ||
            !promise_holds(app, draft_urgency(&app->visit.draft, kind))) {
            lines[n++] = promise_text_warning(canvas);
        }
        const struct request_wording *wording = wording_of(app->setup.catalogue, kind);
        bool is_answered = !wording->is_untimed;
        if (is_answered && is_called && !app->visit.draft.card.is_used &&
            app->visit.draft.contact.way == NOTIFY_OWN) {
            const struct describer by = described_by(canvas);
            const struct urgency *urgency = draft_urgency(&app->visit.draft, kind);
            const char *hours =
                by.station != NULL ? time_limit_say_call_hours(&by, kind, urgency) : NULL;
            lines[n++] = hours != NULL ? TF(canvas, MSG_REVIEW_STEP_CALL_HOURS, hours)
                                       : T(canvas, MSG_REVIEW_STEP_CALL);
        } else if (is_answered && app->visit.draft.contact.way == NOTIFY_TEXT) {
            lines[n++] = T(canvas, MSG_REVIEW_STEP_TEXT);
        }
        if (wording->is_unrated) {
            lines[n++] = T(canvas, MSG_WORDING_REVIEW);
        } else {
            if (request_is_discreet(app->setup.catalogue, kind)) {
                lines[n++] = T(canvas, MSG_SLIP_CODE_REVIEW);
            }
            lines[n++] = T(canvas, MSG_REVIEW_STEP_CONFIRM);
        }
    } else {
        const struct series *series = app->model.has_session ? app->model.session.series : NULL;
        const char *arrival = series && mark_of(app) == SESSION_OPEN
                                  ? own_time_say_arrival(series, 0, 0, canvas->lang, canvas->arena)
                                  : NULL;
        if (series && series->bookable.turn_s > 0 && find_turn(app) == 0) {
            lines[n++] = T(canvas, MSG_SESSION_TURN);
        }
        lines[n++] = arrival ? arrival : T(canvas, next);
        if (series && series->is_collected) {
            lines[n++] = T(canvas, MSG_REVIEW_STEP_COLLECT);
        }
        lines[n++] = T(canvas, MSG_REVIEW_STEP_CANCEL);
    }
    column_points(column, &(struct points){.lines = lines, .n = n});
}

static bool fits_page(const struct column *column, enum facts_kind kind, const struct fact *facts,
                      size_t n)
{
    struct column trial = column_trial(column);
    column_facts(&trial, kind, facts, n);
    put_card_terms(&trial);
    return column_page(&trial) == 0;
}

/* All on the first page; else what is submitted comes first, and closer together if need be. */
static void put_lines(struct column *column, struct lines *lines)
{
    if (column->air == AIR_WIDE || fits_page(column, FACTS_STACKED, lines->facts, lines->n)) {
        column_facts(column, FACTS_STACKED, lines->facts, lines->n);
        put_card_terms(column);
        return;
    }
    struct lines *advice = arena_alloc(column->canvas->arena, sizeof *advice);
    size_t n = 0;
    for (size_t i = 0; i < lines->n; i++) {
        if (lines->is_advice[i]) {
            advice->facts[advice->n++] = lines->facts[i];
        } else {
            lines->facts[n++] = lines->facts[i];
        }
    }
    bool is_roomy = fits_page(column, FACTS_STACKED, lines->facts, n);
    for (size_t i = 0; !is_roomy && i < lines->n; i++) {
        lines->buttons[i].icon = NULL;
    }
    enum facts_kind kind = is_roomy ? FACTS_STACKED : FACTS_TIGHT;
    column_facts(column, kind, lines->facts, n);
    put_card_terms(column);
    column->is_informing = true;
    column_facts(column, kind, advice->facts, advice->n);
}

static void body(const struct canvas *canvas, struct column *column)
{
    const struct app *app = canvas->app;
    const struct request_kind *kind = kind_of(app);
    /* New content does not have it any more: there is nothing to look at. */
    if (!kind && app->visit.draft.kind == DRAFT_REQUEST) {
        column_banner(column, &(struct banner){TONE_YELLOW, "info",
                                               T(canvas, MSG_REASON_UNKNOWN_KIND), NULL});
        return;
    }
    struct lines *lines = arena_alloc(canvas->arena, sizeof *lines);
    const char *what =
        kind ? canvas_text(canvas, by_service_name(&app->visit.draft, kind, app->setup.catalogue))
        : app->model.has_session ? canvas_text(canvas, app->model.session.series->shown)
                                 : "";
    if (kind) {
        add_request(canvas, lines, kind);
    } else {
        add_booking(canvas, lines);
        add_event_answers(canvas, lines);
    }
    if (app->visit.draft.card.is_used) {
        add_card(canvas, lines);
    } else if (contact_is_asked(draft_policy(app))) {
        add_contact(canvas, lines);
    }
    const char *shared = sharing_words(canvas);
    if (shared != NULL) {
        add_line(canvas, lines, "shield", T(canvas, MSG_SHARING_REVIEW), shared, EDIT_SHARING);
    }
    if (kind) {
        add_spoken_offer(canvas, lines, kind);
        add_addition(canvas, lines, kind);
    }
    column_title(column, T(canvas, MSG_REVIEW_TITLE), what);
    column_content(column);
    struct draft_warning warning;
    if (kind && draft_warning(&app->visit.draft, kind, 0, kind->fields_len, &warning)) {
        struct banner banner = warning_banner(canvas, &warning);
        column_banner(column, &banner);
    }
    form_help_put(column);
    struct banner loss;
    if (!kind && app->model.has_session && app->visit.submission.state != SUBMISSION_SENT &&
        booked_loss(canvas, &loss)) {
        column_banner(column, &loss);
    } else if (!can_submit(app) ||
               mark_of(app) == SESSION_WAITING) { /* as it may be since a moment */
        const char *why = app->model.has_session ? session_words(canvas, &app->model.session)
                                                 : T(canvas, MSG_REASON_UNKNOWN_SESSION);
        column_banner(column, &(struct banner){TONE_YELLOW, "info", why, NULL});
    }
    put_lines(column, lines);
    put_after(canvas, column, kind);
    if (lines->further_n > 0) {
        column->is_informing = true;
        column_facts_if_room(column, FACTS_STACKED, lines->further, lines->further_n);
    }
}

static const char *submit_label(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return T(canvas, MSG_RESULT_SENDING);
    }
    if (app->visit.draft.kind == DRAFT_REQUEST) {
        return T(canvas, MSG_REVIEW_SUBMIT);
    }
    if (mark_of(app) == SESSION_WAITING) {
        return T(canvas, MSG_REVIEW_SUBMIT_WAIT);
    }
    if (app->model.has_session && session_is_whole(&app->model.session)) {
        return T(canvas, mark_of(app) == SESSION_NOTED ? MSG_SESSION_NOTE : MSG_SESSION_BOOK);
    }
    if (app->visit.draft.extras.dates_n > 0 && mark_of(app) == SESSION_OPEN) {
        int64_t dates = 0;
        for (size_t i = 0; i < app->model.agenda.n; i++) {
            dates += session_is_bookable(&app->model.agenda.items[i]);
        }
        return TF(canvas, MSG_COURSE_SUBMIT, TN(canvas, dates));
    }
    return TF(canvas,
              mark_of(app) == SESSION_NOTED ? MSG_SESSION_NOTE_SEATS : MSG_REVIEW_SUBMIT_BOOK,
              TN(canvas, app->visit.draft.seats));
}

static void view(const struct app *app, struct canvas *canvas)
{
    struct box rest = chrome_begin(canvas);
    struct button submit = {
        .tap = {.id = "submit",
                .action = {.kind = ACT_SUBMIT},
                .state = app->visit.submission.state == SUBMISSION_SENT ? TAP_BUSY : TAP_NORMAL,
                .is_submit = true},
        .label = app->visit.draft.card.is_used ? TF(canvas, MSG_CARD_AGREE_TO, submit_label(canvas))
                                               : submit_label(canvas),
        .icon = "send",
        .kind = BUTTON_FILLED,
    };
    struct button others = {
        .tap = {.id = "review.others", .action = {ACT_EDIT, EDIT_SESSION, NULL}},
        .label = T(canvas, MSG_TICKET_OTHERS),
        .icon = "calendar",
        .kind = BUTTON_FILLED};
    box_cut_top(&rest, flow_steps(canvas, rest, FLOW_REVIEW, NULL));
    chrome_column_submit(canvas, rest, "list.review", T(canvas, MSG_REVIEW_TITLE), body,
                         can_submit(app) ? &submit : &others,
                         can_submit(app) || app->model.has_session ? 1 : 0);
}

static bool act(struct app *app, const struct action *action, struct effects *effects)
{
    /* While an intent is on its way nothing may change under it; one may leave, though. */
    if (app->visit.submission.state == SUBMISSION_SENT) {
        return action->kind != ACT_END;
    }
    switch ((enum action_kind)action->kind) {
    case ACT_EDIT:
        if (action->arg == EDIT_CONTACT) {
            flow_edit(app, FLOW_CONTACT, 0);
        } else if (action->arg == EDIT_CHILDREN) {
            flow_edit(app, FLOW_CHILDREN, 0);
        } else if (action->arg == EDIT_ADDITION) {
            app_go(app, SCREEN_ADDITION, "");
        } else if (action->arg == EDIT_ATTACH) {
            listen_attach(app, &app->visit.draft.addition);
            flow_to_review(app);
        } else if (action->arg == EDIT_DETACH) {
            app->visit.draft.addition.note_s = 0;
        } else if (action->arg == EDIT_SHARING) {
            (void)sharing_ask(app, SHARING_ALL);
        } else if (action->arg == EDIT_SESSION) {
            while (app->visit.trail.n > 1 && app_location(app)->screen != SCREEN_SESSION &&
                   app_location(app)->screen != SCREEN_COURSE) {
                app_back(app);
            }
        } else {
            flow_edit(app, FLOW_FORM, (int)action->arg);
        }
        return true;
    case ACT_CARD_DROP:
        card_drop(app);
        (void)flow_ask_for_missing(app);
        return true;
    case ACT_SUBMIT:
        if (!flow_ask_for_missing(app)) {
            answers_send(app, effects);
        }
        return true;
    default:
        return false;
    }
}

const struct screen screen_review = {
    .name = "review", .is_entering = true, .load = load, .view = view, .act = act};
