/* Handles one phone call that staff record: its station and caller, its draft, and sending its op
 * to the writer thread. */
#include "hub/web/intake/call.h"

#include "base/scope.h"
#include "base/str.h"
#include "base/url.h"
#include "core/content/catalogue/building.h"
#include "core/i18n/msg/intake.h"
#include "core/staff/stead.h"
#include "core/store/ops/submit.h"
#include "features/emergency/life.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"
#include "hub/web/station.h"
#include "service/staff_api/resident.h"

/* ---- the station and the caller ---- */

static const char *get_typed(const struct phone_in *call, const char *name)
{
    return form_take_pasted(call->typed, name, false, call->arena);
}

/* Returns a parameter from the posted form if there is one, and otherwise from the address. */
static const char *get_place(const struct turn *turn, const char *name)
{
    const char *form = turn->request->form;
    const char *value =
        form != nullptr ? form_take_pasted(form, name, false, turn->arena) : turn_query(turn, name);
    return value != nullptr ? value : "";
}

static const struct station *find_station(const struct turn *turn, const struct person *caller)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct station *callers =
        turn_chooses_station(turn) ? catalogue_find_station(catalogue, caller->station) : nullptr;
    return callers != nullptr ? callers : catalogue_find_station(catalogue, turn_station(turn));
}

bool intake_begin(struct turn *turn, struct intake *out)
{
    const struct env *env = turn->counter->env;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    struct person caller;
    if (catalogue == nullptr || !people_find(turn->store, get_place(turn, "resident"), &caller)) {
        caller = (struct person){.number = 0};
    }
    const struct station *station = catalogue != nullptr ? find_station(turn, &caller) : nullptr;
    if (station == nullptr) {
        counter_refuse(turn, 404, MSG_INTAKE_NOT_OFFERED);
        return false;
    }
    struct intake_staff *staff = arena_alloc(turn->arena, sizeof *staff);
    *staff = (struct intake_staff){
        .turn = turn, .resident = arena_strdup(turn->arena, caller.id), .carried = ""};
    *out = (struct intake){.staff = staff,
                           .catalogue = catalogue,
                           .call = {.store = turn->store,
                                    .arena = turn->arena,
                                    .member = &turn->member,
                                    .station = station->id,
                                    .lang = turn->lang,
                                    .now = env->wall(env->ctx),
                                    .get = get_typed,
                                    .typed = ""}};
    (void)str_copy(turn->station, sizeof turn->station, station->id);
    if (turn->member.station[0] == '\0' && catalogue->stations_len > 1) {
        staff->carried = arena_printf(turn->arena, "?station=%s", station->id);
    }
    if (caller.id[0] != '\0') {
        staff->carried = counter_add_query(turn->arena, staff->carried,
                                           arena_printf(turn->arena, "resident=%s", caller.id));
    }
    turn->query = staff->carried;
    return true;
}

/* ---- the values ---- */

static void suggest(struct phone_in *call, const char *name, const char *value)
{
    call->typed = arena_printf(call->arena, "%s%s=%s&", call->typed, name,
                               url_encode(call->arena, value, ""));
}

/* Prefills the form's place question with the caller's home. Questions about something seen in the
 * street are skipped, where the home is an unlikely answer. */
static void suggest_home(struct phone_in *call, const struct care_case *caller)
{
    const struct request_kind *kind = call->kind;
    for (size_t i = 0; kind != nullptr && i < kind->fields_len; i++) {
        const struct field *field = &kind->fields[i];
        if (field->kind != FIELD_PLACE || (field->place == PLACE_SPOT && kind->visitors != 0)) {
            continue;
        }
        suggest(call, phone_in_name(call, field, "at"),
                arena_printf(call->arena, "estate/%s", caller->file.person.estate));
        const struct estate *estate =
            catalogue_find_estate(store_catalogue(call->store), caller->file.person.estate);
        suggest(call, phone_in_name(call, field, "building"),
                building_name(estate, caller->file.person.building, BUILDING_TYPED, call->lang,
                              call->arena));
        if (field->place == PLACE_DOOR) {
            suggest(call, phone_in_name(call, field, "unit"), caller->details->unit);
            suggest(call, phone_in_name(call, field, "room"), caller->details->room);
        } else if (kind->visitors == 0) {
            suggest(call, phone_in_name(call, field, "words"), caller->door);
        }
        return;
    }
}

static void suggest_caller(struct intake *intake)
{
    struct turn *turn = intake->staff->turn;
    struct resident caller;
    struct desk desk = {.store = turn->store,
                        .now = intake->call.now,
                        .keys = turn->counter->keys,
                        .member = turn->member,
                        .access = &turn->job->access};
    if (resident_open(&desk, intake->staff->resident, turn->lang, turn->arena, &caller) == OK &&
        caller.care.details != nullptr) {
        suggest(&intake->call, PHONE_IN_NAME, caller.care.details->name);
        suggest(&intake->call, PHONE_IN_PHONE, caller.care.details->phone);
        suggest_home(&intake->call, &caller.care);
        resident_describe_reading(&desk, &caller);
    }
}

static const char *name_draft(const struct turn *turn, const char *path)
{
    return arena_printf(turn->arena, "%s/%s", path + 1, turn->tab);
}

static void carry(struct phone_in *call, const char *note, const char *from, const char *to)
{
    const char *value = form_take_pasted(note, from, false, call->arena);
    if (value[0] != '\0') {
        suggest(call, to, value);
    }
}

/* Copies what was typed into the general note over to a specific form. The note's text goes into
 * the form's free-text question, or else into the box for additional words. */
static void carry_note(struct intake *intake)
{
    static const char *const same[] = {PHONE_IN_PHONE, PHONE_IN_NAME, PHONE_IN_NOTIFY,
                                       PHONE_IN_WITHHELD};
    static const char *const parts[] = {"at", "building", "side", "words"};
    struct turn *turn = intake->staff->turn;
    struct phone_in *call = &intake->call, note = *call;
    const char *typed = drafts_find(&turn->author, name_draft(turn, INTAKE_NOTE_PATH)).fields;
    const char *line = PHONE_IN_ADDITION;
    const struct field *from = nullptr, *to = nullptr;
    note.kind = catalogue_find_jot(intake->catalogue, call->station);
    if (note.kind == nullptr || typed == nullptr) {
        return;
    }
    for (size_t i = call->kind->fields_len; i-- > 0;) {
        const struct field *field = &call->kind->fields[i];
        to = field->kind == FIELD_PLACE ? field : to;
        if (field->kind == FIELD_TEXT && field->condition.kind == CONDITION_NONE) {
            line = phone_in_name(call, field, "");
        }
    }
    for (size_t i = note.kind->fields_len; i-- > 0;) {
        from = note.kind->fields[i].kind == FIELD_PLACE ? &note.kind->fields[i] : from;
    }
    carry(call, typed, "what", line);
    for (size_t i = 0; i < sizeof same / sizeof same[0]; i++) {
        carry(call, typed, same[i], same[i]);
    }
    for (size_t i = 0; i < ORDER_FIELDS; i++) {
        carry(call, typed, order_field_names[i], order_field_names[i]);
    }
    for (size_t i = 0; from != nullptr && to != nullptr && i < sizeof parts / sizeof parts[0];
         i++) {
        carry(call, typed, phone_in_name(&note, from, parts[i]), phone_in_name(call, to, parts[i]));
    }
}

bool intake_find_stranded(struct intake *intake, const char *path)
{
    struct turn *turn = intake->staff->turn;
    intake->staff->stranded = drafts_find(&turn->author, name_draft(turn, path));
    if (intake->staff->stranded.saved_at == 0) {
        intake->staff->stranded.fields = nullptr;
    }
    return intake->staff->stranded.fields != nullptr;
}

void intake_find_values(struct intake *intake, const char *path)
{
    struct turn *turn = intake->staff->turn;
    struct phone_in *call = &intake->call;
    intake->staff->path = path;
    turn->query = counter_add_query(turn->arena, intake->staff->carried,
                                    arena_printf(turn->arena, "tab=%s", turn->tab));
    intake->staff->follows_note = call->kind != nullptr && get_place(turn, "noted")[0] != '\0';
    if (intake->staff->follows_note) {
        turn->query = counter_add_query(turn->arena, turn->query, "noted=1");
    }
    intake->staff->draft = draft_for_page(
        &turn->author, name_draft(turn, intake->staff->follows_note ? INTAKE_NOTE_PATH : path),
        arena_printf(turn->arena, "%s%s", path, turn->query),
        call->kind != nullptr ? call->kind->shown : call->series->shown);
    call->typed =
        turn->request->form != nullptr ? turn->request->form : intake->staff->draft.fields;
    if (call->typed[0] == '\0') {
        suggest(call, PHONE_IN_SESSION, get_place(turn, "session"));
        if (intake->staff->follows_note) {
            carry_note(intake);
        }
        if (!call->is_finding) {
            suggest_caller(intake);
        }
    }
}

/* ---- the op ---- */

static void submit(struct counter_job *job, struct store *store)
{
    const struct jot *jot = &job->jot;
    if (job->status == OK) {
        job->status =
            stead_submit(store, job->counter->env, job->kind, &jot->op, jot->ticket, jot->body.data,
                         jot->box != nullptr ? &jot->envelope : nullptr, &job->verdict);
    }
    /* If staff chose to take the new request themselves, submit that op too. If it is refused, the
     * request stays filed and its page shows it as waiting. */
    if (job->status == OK && job->verdict.code == VERDICT_ACCEPTED && job->said.len > 0) {
        struct verdict taking;
        job->status = desk_submit(store, job->counter->env, OP_TAKE, &job->op, job->said.data,
                                  nullptr, &taking);
    }
}

/* Sets the HTTP response after the request's op was applied. After a refusal, the form is shown
 * again from its draft. */
static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    struct session *session = nullptr;
    enum verdict_code code = job->verdict.code;
    bool has_verdict = is_stored && job->status == OK;
    if (!has_verdict || (code != VERDICT_ACCEPTED && code != VERDICT_WAITING)) {
        counter_redirect(answer,
                         arena_printf(arena, COUNTER_ROOT "%s&refused=%s", job->onward,
                                      has_verdict ? reason_word(job->verdict.reason) : "failed"));
    } else if (job->page != nullptr) {
        counter_redirect(
            answer, arena_printf(arena, COUNTER_ROOT "/matter/%s/%s", job->jot.ticket, job->page));
    } else {
        counter_go_to(arena, answer, job->jot.ticket, "");
        if (session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN) {
            session_forget_person(session);
            (void)str_copy(session->opened, sizeof session->opened, job->jot.ticket);
            session->outcome = OUTCOME_DONE;
            (void)str_copy(session->outcome_word, sizeof session->outcome_word,
                           op_kind_word(OP_FILE));
        }
    }
}

bool intake_may_take(const struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    return call->kind != nullptr && !call->is_finding && call->member != nullptr &&
           member_may(call->member->role, RIGHT_TAKE,
                      &(struct right_matter){.is_of_station = true,
                                             .is_waiting = true,
                                             .is_confidential = call->kind->is_confidential});
}

static void sign_taking(struct turn *turn)
{
    SCOPED_BUF body = {};
    buf_printf(&body, "{\"ticket\":\"%s\"", turn->job->jot.ticket);
    put_text(&body, "by", turn->member.id);
    buf_putc(&body, '}');
    signed_whole(turn, OP_TAKE, body.data);
}

struct order_fields intake_read_order(const struct intake *intake)
{
    const struct phone_in *call = &intake->call;
    bool has_none = call->is_finding || call->posting != nullptr;
    return order_fields_read(intake->staff->turn, has_none ? "" : call->typed, call->station, "");
}

bool intake_send(struct intake *intake)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    struct turn *turn = intake->staff->turn;
    struct counter_job *job = turn->job;
    const char *seed =
        arena_printf(turn->arena, "%s %s", turn->cookie, intake_value(intake, "turn"));
    struct order_fields order = intake_read_order(intake);
    /* A work order number that is already known is not an error here. The op's rule refuses it,
     * unless this same form has filed it before. */
    bool is_known = order.known[0] != '\0';
    for (size_t i = 0; i < ORDER_FIELDS; i++) {
        if (order.errors[i] != nullptr && !(is_known && i == ORDER_NUMBER)) {
            phone_in_complain(&intake->call, order_field_names[i], order.errors[i]);
        }
    }
    job->status = phone_in_make(&intake->call, turn->counter->env, turn->counter->costs->phone,
                                seed, &job->jot);
    if (intake->call.errors != nullptr) {
        job->status = OK;
        jot_fini(&job->jot);
        return false;
    }
    if (job->status == OK) {
        work_order_add_to_body(&order.order, &job->jot.body);
    }
    if (job->status == OK && intake_may_take(intake) &&
        intake_value(intake, INTAKE_TAKE)[0] != '\0') {
        sign_taking(turn);
        if (str_equal(intake_value(intake, INTAKE_TAKE), INTAKE_DONE) &&
            !life_is_reported(intake->catalogue, job->jot.body.data)) {
            job->page = op_kind_word(OP_DONE);
        }
    }
    job->steps = &steps;
    job->kind = OP_FILE;
    /* For a problem that staff found themselves, the photos are separate signed ops that refer to
     * this op, so the job needs this op's id and ticket number. */
    if (intake->call.is_finding) {
        job->op = job->jot.op;
        job->erase_days = intake->call.kind->contact.erase_days;
        (void)str_copy(job->ticket, sizeof job->ticket, job->jot.ticket);
        if (!submit_origin(turn->store, OP_PHOTO, job->origin)) {
            (void)str_copy(job->origin, sizeof job->origin, COUNTER_ASKS_AS);
        }
    }
    job->raises_alarm = life_is_reported(intake->catalogue, job->jot.body.data);
    (void)str_copy(job->onward, sizeof job->onward, intake->staff->draft.link);
    (void)str_copy(job->then_query, sizeof job->then_query, intake->staff->carried);
    return true;
}
