/* Turns the forms posted by a building rep (warden) into signed ops: an entry in an elder's care
 * record, a report to staff, or both. The entry's op goes into job->heard and the report's into
 * job->said, with the report's personal data in job->personal. */
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/length.h"
#include "core/i18n/say.h"
#include "core/staff/envelope.h"
#include "core/staff/stead.h"
#include "features/requests/jot.h"
#include "hub/form/form.h"
#include "hub/web/warden/warden.h"
#include "service/staff_api/desk.h"

/* The flags in job->form. */
constexpr int ENTRY_IS_IN = 1;
constexpr int REPORT_IS_IN = 2;
constexpr int NEEDS_REPORT = 4;
constexpr int IS_AWAY = 8;

static const char *take(const struct turn *turn, const char *name)
{
    return form_take_pasted(turn->request->form, name, false, turn->arena);
}

/* ---- signing ---- */

/* Derives the report's op id from the care entry's by flipping one bit. */
static struct op_id id_of_report(struct op_id id)
{
    id.bytes[OP_ID_SIZE - 1] ^= 1;
    return id;
}

static void put_json(json_t *json, struct buf *out)
{
    SCOPED_FREE char *text = json_dumps(json, JSON_COMPACT);
    buf_puts(out, text);
    keys_wipe(text, out->len);
    json_decref(json);
}

static void sign(struct turn *turn, enum op_kind kind, json_t *body)
{
    struct counter_job *job = turn->job;
    bool is_report = kind == OP_WARDEN_REPORT;
    struct buf *out = is_report ? &job->said : &job->heard;
    const char *seed =
        arena_printf(turn->arena, "yizhan warden 1 %s %s", turn->cookie, turn->request->form);
    stead_make_ids(turn->store, turn->counter->env, OP_WARDEN_REPORT, seed, &job->op, nullptr);
    struct op_id id = is_report ? id_of_report(job->op) : job->op;
    json_object_set_new(body, "by", json_string(turn->member.id));
    put_json(body, out);
    member_sign(&turn->session->keys, &id, COUNTER_ASKS_AS, op_kind_word(kind), out);
    job->kind = is_report ? job->kind : kind;
}

/* Signs the op that records a visit in the elder's care record. `shown` is the elder's whereabouts
 * as the page showed them, on which the meaning of its buttons depends. */
static void sign_entry(struct turn *turn, const struct warden_page *page, const char *person,
                       enum care_result result, enum care_place shown)
{
    sign(turn, OP_CARE_ENTER,
         json_pack("{ss ss ss si ss}", "person", person, "way", care_way_word(CARE_BY_VISIT),
                   "result", care_result_word(result == CARE_MET ? CARE_SEEN : result), "day",
                   (int)day_of_instant(page->reader.now), "says",
                   care_says_word(care_find_says(result, shown))));
}

static const char *describe(const struct turn *turn, const struct warden_page *page,
                            const struct warden_elder *elder, const struct warden_answers *answers)
{
    const char *by = text_fmt(turn->arena, LANG_ZH, MSG_WARDEN_REPORTED_BY, turn->member.name);
    return arena_printf(turn->arena, "%s%s%s · %s%s%s · %s",
                        text_word(LANG_ZH, "warden_finding", answers->finding),
                        answers->words[0] != '\0' ? " · " : "", answers->words,
                        elder != nullptr ? elder->building : page->building,
                        elder != nullptr ? " " : "", elder != nullptr ? elder->door : "", by);
}

/* Returns the request form for a warden's report, or NULL if the station cannot take one. */
static const struct request_kind *find_form(struct store *store, const char *station,
                                            char kiosk[KIOSK_ID_SIZE])
{
    const struct request_kind *kind = catalogue_find_jot(store_catalogue(store), station);
    return kind != nullptr && jot_find_line(kind) != nullptr &&
                   jot_find_kiosk(store, station, kiosk)
               ? kind
               : nullptr;
}

bool warden_can_report(struct store *store, const char *station)
{
    char kiosk[KIOSK_ID_SIZE];
    return find_form(store, station, kiosk) != nullptr;
}

/* Signs the op for a building rep's report to staff, which is about the building if `elder` is
 * NULL. Returns false if the station has no request form for it, or no kiosk. */
static bool sign_report(struct turn *turn, const struct warden_page *page,
                        const struct warden_elder *elder, const struct warden_answers *answers)
{
    char kiosk[KIOSK_ID_SIZE];
    const struct request_kind *kind = find_form(turn->store, turn->member.station, kiosk);
    const struct field *line = kind != nullptr ? jot_find_line(kind) : nullptr;
    if (line == nullptr) {
        return false;
    }
    bool is_soon = !str_equal(answers->when, "later");
    const struct urgency *urgency =
        is_soon ? &kind->urgencies[0] : request_pick_urgency(kind, nullptr, 0);
    /* The warden's answer "danger" always raises an alarm, whatever the content says. So does an
     * ill or unsafe elder, if the chosen urgency means danger to life. */
    bool is_at_risk =
        str_equal(answers->finding, "unwell") || str_equal(answers->finding, "unsafe");
    turn->job->raises_alarm =
        str_equal(answers->when, "danger") || (is_at_risk && urgency->is_danger);
    put_json(json_pack("{sssssss{ss}s{s[s]}}", "name", elder != nullptr ? elder->name : "", "phone",
                       elder != nullptr ? elder->phone : "", "finding", answers->finding, "fields",
                       line->id, describe(turn, page, elder, answers), "shown", line->id,
                       text_in(line->label, LANG_ZH)),
             &turn->job->personal);
    bool is_away = elder != nullptr && !str_equal(elder->building, page->building);
    turn->job->erase_days = kind->contact.erase_days;
    sign(turn, OP_WARDEN_REPORT,
         json_pack("{ss*sssssssisisisis{}s{}}", "person",
                   elder != nullptr ? elder->file->person.id : nullptr, "request", kind->id,
                   "urgency", urgency->id, "kiosk", kiosk, "soon", (int)is_soon, "danger",
                   (int)turn->job->raises_alarm, "door", (int)str_equal(answers->finding, "door"),
                   "away", (int)is_away, "fields", "shown"));
    return true;
}

/* ---- the job ---- */

static void store_ops(struct counter_job *job, struct store *store)
{
    const struct counter *counter = job->counter;
    struct op_id report = id_of_report(job->op);
    struct envelope envelope;
    SCOPED_FREE unsigned char *box = nullptr;
    if (job->heard.len > 0) {
        job->status = desk_submit(store, counter->env, job->kind, &job->op, job->heard.data,
                                  nullptr, &job->verdict);
        job->form |= job->status == OK && job->verdict.code == VERDICT_ACCEPTED ? ENTRY_IS_IN : 0;
    }
    if (job->said.len > 0 && job->status == OK) {
        job->status = envelope_seal(store, counter->env, counter->costs->phone, &job->personal, "",
                                    &box, &envelope);
        envelope.erase_days = job->erase_days;
    }
    if (job->said.len > 0 && job->status == OK) {
        job->status = desk_submit(store, counter->env, OP_WARDEN_REPORT, &report, job->said.data,
                                  &envelope, &job->verdict);
        job->form |= job->status == OK && job->verdict.code == VERDICT_ACCEPTED ? REPORT_IS_IN : 0;
    }
}

static const char *choose_outcome_query(const struct counter_job *job, uint64_t state)
{
    if ((state & REPORT_IS_IN) != 0) {
        return job->verdict.is_danger ? "done=alarmed" : "done=reported";
    }
    if ((state & ENTRY_IS_IN) == 0) {
        return "why=failed";
    }
    if ((state & NEEDS_REPORT) != 0) {
        return "why=untold";
    }
    if ((state & IS_AWAY) != 0) {
        return "done=away";
    }
    if (job->kind == OP_CARE_UNDO) {
        return "done=undone";
    }
    return "done=noted";
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    uint64_t state = is_stored ? job->form : 0;
    const char *query = choose_outcome_query(job, state);
    counter_redirect(answer, counter_add_query(arena, COUNTER_ROOT, query));
}

static enum counter_next start_job(struct turn *turn, uint64_t form)
{
    static const struct job_steps steps = {.change = store_ops, .finish = finish};
    turn->job->steps = &steps;
    turn->job->form = form;
    return COUNTER_CHANGES;
}

/* ---- the forms ---- */

static const struct warden_elder *find_elder(const struct warden_page *page, const char *person)
{
    const struct care_file *file = warden_find_elder(&page->charge, person);
    return file != nullptr ? &page->elders[file - page->charge.elders] : nullptr;
}

/* Records a building rep's visit to an elder, or undoes such an entry. If nobody answered the door,
 * it also files a report to staff, unless the elder is away or such a report from today is still
 * open. */
enum counter_next warden_take_visit(struct turn *turn)
{
    const struct warden_page *page = warden_open_page(turn, LANG_ZH);
    const char *person = take(turn, "person"), *undo = take(turn, "undo");
    const struct warden_elder *elder = find_elder(page, person);
    int result = care_result_parse(take(turn, "result"));
    struct op_id entry;
    if (elder != nullptr && hex_decode(undo, entry.bytes, sizeof entry.bytes)) {
        sign(turn, OP_CARE_UNDO,
             json_pack("{sssssisi}", "person", person, "op", undo, "restores", 1, "keeps", 1));
        return start_job(turn, 0);
    }
    if (elder == nullptr ||
        (result != CARE_SEEN && result != CARE_MET && result != CARE_NO_ANSWER)) {
        return turn_go(turn, "?why=failed");
    }
    int shown = care_place_parse(take(turn, "place"));
    sign_entry(turn, page, person, (enum care_result)result,
               shown >= 0 ? (enum care_place)shown : CARE_AT_HOME);
    if (result == CARE_NO_ANSWER &&
        warden_find_visits(&page->reader, turn->member.id, elder->file).is_away) {
        return start_job(turn, IS_AWAY);
    }
    bool needs_report = result == CARE_NO_ANSWER &&
                        !warden_has_reported_door(&page->reader, turn->member.id, person);
    if (needs_report) {
        (void)sign_report(turn, page, elder,
                          &(struct warden_answers){person, "door", "soon", "", false});
    }
    return start_job(turn, needs_report ? NEEDS_REPORT : 0);
}

enum counter_next warden_take_report(struct turn *turn)
{
    const struct warden_page *page = warden_open_page(turn, LANG_ZH);
    struct warden_answers answers = {take(turn, "about"), take(turn, "finding"), take(turn, "when"),
                                     take(turn, "words"), take(turn, "met")[0] != '\0'};
    const struct warden_elder *elder = find_elder(page, answers.about);
    bool is_of_building =
        str_equal(answers.about, WARDEN_ABOUT_BUILDING) && page->charge.estate != nullptr;
    if ((elder == nullptr && !is_of_building) ||
        text_word(LANG_ZH, "warden_finding", answers.finding) == nullptr ||
        !(str_equal(answers.when, "danger") || str_equal(answers.when, "soon") ||
          str_equal(answers.when, "later"))) {
        return warden_show_answers(turn, &answers, text_get(turn->lang, MSG_WARDEN_INCOMPLETE));
    }
    if (utf8_count(answers.words) > LEDGER_TEXT_MOST) {
        return warden_show_answers(
            turn, &answers,
            say(turn, MSG_LENGTH_TOO_LONG, utf8_count(answers.words), (size_t)LEDGER_TEXT_MOST));
    }
    if (!sign_report(turn, page, elder, &answers)) {
        return warden_show_answers(turn, &answers, text_get(turn->lang, MSG_WARDEN_NO_FORM));
    }
    if (elder != nullptr && answers.has_met) {
        sign_entry(turn, page, answers.about, CARE_SEEN, CARE_AT_HOME);
    }
    return start_job(turn, NEEDS_REPORT);
}
