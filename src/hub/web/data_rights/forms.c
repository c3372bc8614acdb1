/* Finds the person whom a request to the data rights page is about, and handles the posted form
 * that copies or erases the person's records. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/privacy.h"
#include "core/staff/administration.h"
#include "features/data_rights/copy.h"
#include "features/data_rights/erase.h"
#include "features/residents/people.h"
#include "hub/form/form.h"
#include "hub/web/data_rights/data_rights.h"
#include "hub/web/data_rights/parts.h"
#include "hub/web/forms/typed.h"
#include "hub/web/residents/parts.h"
#include "hub/web/station.h"

constexpr int FORBIDDEN = 403;
constexpr int NOT_FOUND = 404;
constexpr int UNAVAILABLE = 503;
constexpr int WORD_SIZE = 16;

/* Finds the person and the records that the page is about. If that fails or is not allowed, sets an
 * error response and returns false. */
static bool open_page(struct turn *turn, const char *encrypted, struct rights_page *page)
{
    struct person person;
    bool is_resident = turn->rest[0] != '\0';
    bool is_known = is_resident && people_find(turn->store, turn->rest, &person);
    const char *station = is_known ? person.station : turn_station(turn);
    if (!admin_may(&turn->member, station)) {
        counter_refuse(turn, FORBIDDEN, MSG_RIGHTS_ONLY_MANAGER);
        return false;
    }
    if (is_resident != is_known) {
        counter_refuse(turn, NOT_FOUND, MSG_REASON_UNKNOWN_RESIDENT);
        return false;
    }
    *page = (struct rights_page){
        .turn = turn,
        .call = resident_begin_call(residents_make_desk(turn), station, turn->lang, turn->arena),
        .path = is_resident ? arena_printf(turn->arena, "/rights/%s", person.id) : "/rights",
        .encrypted = is_resident || encrypted == nullptr ? "" : encrypted};
    if (is_resident) {
        page->typed = "";
    } else if (encrypted != nullptr) {
        page->typed = typed_decrypt(turn, encrypted);
    } else {
        page->typed = nullptr;
    }
    /* Skip the slow search for records if there is no search term, or if the page is only
     * refreshing itself, which needs just its frame. */
    if (page->typed == nullptr || (turn->request->is_by_itself && turn->request->form == nullptr)) {
        page->typed = nullptr;
        return true;
    }
    page->subject = rights_subject_parse(page->typed, turn->arena);
    page->subject.person = turn->rest;
    if (rights_find(&page->call, turn->counter->costs->phone, &page->subject, &page->found) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_RIGHTS_FAILED);
        return false;
    }
    return true;
}

enum counter_next rights_show(struct turn *turn)
{
    struct rights_page page;
    return open_page(turn, turn_query(turn, "q"), &page)
               ? rights_put_page(&page, turn_query(turn, "why"))
               : COUNTER_ANSWERS;
}

/* ---- the copy ---- */

static void record_copy(struct counter_job *job, struct store *store)
{
    job->status = rights_record_readings(store, &job->said);
}

/* Sends the copy of the person's data, which is the HTML in job->heard. It is sent as a download if
 * job->form is not 0. */
static void send_copy(struct counter_job *job, bool is_stored, struct arena *arena,
                      struct counter_answer *answer)
{
    if (!is_stored || job->status != OK) {
        counter_answer_failure(arena, answer, UNAVAILABLE, job->lang, MSG_COUNTER_NOT_RECORDED);
        return;
    }
    counter_answer_page(answer, 200, arena_strndup(arena, job->heard.data, job->heard.len));
    answer->disposition = job->form != 0 ? "attachment; filename=\"personal-data.html\"" : nullptr;
}

static enum counter_next begin_copy(struct rights_page *page, bool is_file)
{
    static const struct job_steps steps = {.change = record_copy, .finish = send_copy};
    struct counter_job *job = page->turn->job;
    buf_puts(&job->heard, rights_make_copy(page, is_file));
    rights_put_readings(&page->call, &page->found, &job->said);
    job->form = is_file;
    job->steps = &steps;
    return COUNTER_CHANGES;
}

/* ---- the erasure ---- */

/* Erases the chosen records, and writes the URL query for the result page into job->heard. */
static void erase(struct counter_job *job, struct store *store)
{
    struct rights_erased erased;
    job->status = admin_may_now(store, &job->member, job->origin)
                      ? rights_erase(store, job->member.id, job->origin, job->said.data, &erased)
                      : ERR_AUTH;
    if (job->status == OK) {
        buf_printf(&job->heard, "done=%zu&unended=%zu", erased.records, erased.unended);
    }
}

static void tell_erased(struct counter_job *job, bool is_stored, struct arena *arena,
                        struct counter_answer *answer)
{
    const char *why = job->status == ERR_CONFLICT ? "why=changed" : "why=failed";
    const char *link = is_stored && job->status == OK
                           ? counter_add_query(arena, job->draft.data, job->heard.data)
                           : counter_add_query(arena, job->personal.data, why);
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
}

/* Prepares the erasure job. job->personal gets the link to this page, and job->draft the link to
 * follow afterwards. If the resident's own entry is erased, that second link searches by phone
 * number, which is the only way left to find the remaining records. */
static enum counter_next begin_erasure(struct rights_page *page)
{
    static const struct job_steps steps = {.change = erase, .finish = tell_erased};
    struct counter_job *job = page->turn->job;
    const struct rights_record *first = &page->found.records[0];
    buf_printf(&job->personal, "%s%s%s", page->path, page->encrypted[0] != '\0' ? "?q=" : "",
               page->encrypted);
    if (str_equal(first->kind, "resident") && first->is_chosen && page->found.phone[0] != '\0') {
        buf_printf(&job->draft, "/rights?q=%s", typed_encrypt(page->turn, page->found.phone));
    } else {
        buf_puts(&job->draft, job->personal.data);
    }
    const char *separator = strchr(job->draft.data, '?') != nullptr ? "&detached=" : "?detached=";
    for (size_t i = 0; first->is_chosen && i < first->devices_len; i++) {
        if (!first->devices[i].is_kept) {
            buf_printf(&job->draft, "%s%s", separator, first->devices[i].id);
            separator = ".";
        }
    }
    rights_put_plan(&page->found, &job->said);
    job->member = page->turn->member;
    (void)str_copy(job->origin, sizeof job->origin, page->call.station);
    job->steps = &steps;
    return COUNTER_CHANGES;
}

/* ---- the form ---- */

static size_t count_ticks(const char *form)
{
    size_t n = str_starts(form, "r.");
    for (const char *at = strstr(form, "&r."); at != nullptr; at = strstr(at + 1, "&r.")) {
        n++;
    }
    return n;
}

/* Reads the choice for each of the record's devices. Returns false if the form lacks one. */
static bool take_devices(const struct rights_page *page, struct rights_record *record)
{
    for (size_t i = 0; i < record->devices_len; i++) {
        const char *choice = form_take_pasted(page->turn->request->form,
                                              rights_name_device(page, &record->devices[i]), false,
                                              page->turn->arena);
        record->devices[i].is_kept = str_equal(choice, "keep");
        if (!record->devices[i].is_kept && !str_equal(choice, "detach")) {
            return false;
        }
    }
    return true;
}

/* Marks the records whose checkboxes are ticked as chosen. Returns a keyword for why the form
 * cannot be carried out, or NULL. */
static const char *take_ticks(struct rights_page *page, bool is_erasure)
{
    const char *form = page->turn->request->form;
    char value[WORD_SIZE];
    size_t n = 0;
    bool has_changed = false, is_held = false, is_decided = true;
    for (size_t i = 0; i < page->found.n; i++) {
        struct rights_record *record = &page->found.records[i];
        record->is_chosen = form_take(form, rights_name_tick(page, record), value, sizeof value) &&
                            value[0] != '\0';
        if (record->is_chosen) {
            n++;
            has_changed = has_changed || !str_equal(value, rights_fate_word(record->fate));
            is_held = is_held || rights_fate_holds(record->fate);
            is_decided = is_decided && take_devices(page, record);
        }
    }
    bool is_sure = form_take(form, "sure", value, sizeof value) && value[0] != '\0';
    if (n != count_ticks(form) || (is_erasure && has_changed)) {
        return "changed";
    }
    if (n == 0) {
        return "none";
    }
    if (is_erasure && is_held) {
        return "held";
    }
    if (is_erasure && !is_decided) {
        return "devices";
    }
    if (is_erasure && !is_sure) {
        return "unsure";
    }
    return nullptr;
}

static enum counter_next take_search(struct turn *turn)
{
    char *typed = arena_alloc(turn->arena, TYPED_BYTES_MAX + 1);
    if (!counter_take_typed(turn, "find", typed, TYPED_BYTES_MAX + 1)) {
        counter_refuse(turn, 400, MSG_COUNTER_TOO_LONG);
        return COUNTER_ANSWERS;
    }
    utf8_strip_controls(typed, false);
    utf8_tidy_typed(typed);
    return turn_go(turn, typed[0] != '\0'
                             ? arena_printf(turn->arena, "/rights?q=%s", typed_encrypt(turn, typed))
                             : "/rights");
}

enum counter_next rights_take(struct turn *turn)
{
    struct rights_page page;
    char deed[WORD_SIZE];
    if (!form_take(turn->request->form, "do", deed, sizeof deed) || deed[0] == '\0') {
        return take_search(turn);
    }
    if (!open_page(turn, form_take_pasted(turn->request->form, "q", false, turn->arena), &page)) {
        return COUNTER_ANSWERS;
    }
    bool is_erasure = str_equal(deed, "erase");
    const char *why = take_ticks(&page, is_erasure);
    if (why != nullptr) {
        return rights_put_page(&page, why);
    }
    if (is_erasure) {
        return begin_erasure(&page);
    }
    return begin_copy(&page, str_equal(deed, "file"));
}
