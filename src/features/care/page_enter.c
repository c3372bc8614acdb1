/* One entry, and the wish that somebody has. */
#include "features/care/page.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/pages/privacy.h"
#include "core/pages/table.h"
#include "features/care/move_pages.h"
#include "features/care/page_trip.h"
#include "features/requests/finding.h"
#include "features/requests/jot.h"
#include "features/requests/times.h"

enum { DAYS_OFFERED = CARE_DAYS_OFFERED, ENTRIES_SHOWN = 3, WISH_MOST = 60 };

/* care/enter/PERSON/WAY/DAYS_AGO/NOTES[/away|/planned|/moved][/PLACE]. The form begins with
 * DAYS_AGO and NOTES, which has a digit for each note: its option, from 1. */
struct choices {
    enum care_way way;
    int32_t days_ago;
    char notes[CARE_NOTES_MAX + 1];
    const char *words, *wish;
    instant next_at; /* when the member wants to look in again; 0: she has set no day */
};

static const char *path_of(struct ledger_call *call, const struct care_case *one,
                           struct choices choices)
{
    return LP(call, "%s/%s/%d/%s", care_path(call, "enter", one), care_way_word(choices.way),
              choices.days_ago, choices.notes);
}

static struct choices choices_of(const struct ledger_call *call, const struct care_plan *plan)
{
    int way = care_way_parse(call->args[2]);
    int64_t days_ago = 0;
    (void)str_to_int(call->args[3], 0, DAYS_OFFERED - 1, &days_ago);
    struct choices choices = {
        way < 0 ? CARE_BY_VISIT : (enum care_way)way, (int32_t)days_ago, "0", "", "", 0};
    for (size_t i = 0; i < plan->notes_len; i++) {
        int digit = i < strlen(call->args[4]) ? call->args[4][i] - '0' : 0;
        choices.notes[i] =
            "0123456789"[digit > 0 && digit <= (int)plan->notes[i].options_len ? digit : 0];
    }
    return choices;
}

static bool is_noted(const struct care_plan *plan, enum care_way way)
{
    for (size_t i = 0; i < plan->kinds_len; i++) {
        if (plan->kinds[i].way == way && plan->kinds[i].is_noted) {
            return true;
        }
    }
    return false;
}

/* In words, which keep their meaning whatever becomes of the content. */
static const char *notes_in(struct ledger_call *call, const struct care_plan *plan,
                            const struct choices *choices, enum lang lang)
{
    const char *all = "";
    for (size_t i = 0; is_noted(plan, choices->way) && i < plan->notes_len; i++) {
        const struct care_note *note = &plan->notes[i];
        if (choices->notes[i] != '0') {
            all = care_join(call, all,
                            text_fmt(call->arena, lang, MSG_CARE_NOTED, text_in(note->name, lang),
                                     text_in(note->options[choices->notes[i] - '1'].name, lang)));
        }
    }
    return all;
}

static json_t *sealed_of(struct ledger_call *call, const struct care_plan *plan,
                         const struct choices *choices)
{
    const char *zh = notes_in(call, plan, choices, LANG_ZH), *words = choices->words;
    return zh[0] == '\0' && words[0] == '\0'
               ? NULL
               : json_pack("{s{ssss}ss}", "notes", "zh", zh, "en",
                           notes_in(call, plan, choices, LANG_EN), "words", words);
}

static void put_tabs(struct ledger_call *call, const struct care_case *one, struct choices chosen)
{
    bool has_choice = one->may && chosen.way != CARE_BY_VISIT;
    for (size_t i = 0; one->may && i < one->standing.dues_len; i++) {
        has_choice = has_choice || one->standing.dues[i].kind->way != CARE_BY_VISIT;
    }
    for (enum care_way way = 0; has_choice && way < CARE_WAY_COUNT; way++) {
        struct choices other = chosen;
        other.way = way;
        if (way == CARE_BY_VISIT || way == chosen.way || care_due_by(&one->standing, way) != NULL) {
            ledger_add(call, (struct outline_part){
                                 .kind = OUTLINE_TAB,
                                 .id = LP(call, "way.%s", care_way_word(way)),
                                 .label = text_word(call->lang, "care_way", care_way_word(way)),
                                 .state = way == chosen.way ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                                 .go = path_of(call, one, other),
                                 .opens_here = true});
        }
    }
}

/* As if it had been noted at the desk, with who it is for. With a due time it is the member's own
 * task, like a finding. */
static struct ledger_deed *wish_deed(struct ledger_call *call, const struct care_case *one,
                                     const struct jot_form *form, const char *what, instant due_at)
{
    json_t *body = json_pack(
        "{sssssssss{}s{}}", "person", one->file.person.id, "request", form->kind->id, "urgency",
        request_pick_urgency(form->kind, NULL, 0)->id, "kiosk", form->kiosk, "fields", "shown");
    if (due_at != 0) {
        json_object_set_new(body, FINDING_MEMBER, json_integer(due_at));
    }
    json_t *sealed = json_pack("{sssss{ss}s{s[s]}}", "name", one->label, "phone",
                               one->details != NULL ? one->details->phone : "", "fields",
                               form->what->id, care_join(call, what, one->address), "shown",
                               form->what->id, text_in(form->what->label, call->lang));
    struct ledger_deed *deed =
        ledger_deed(call, OP_CARE_WISH, body, sealed, LP(call, LEDGER_AMID "%s", call->page.up),
                    LT(call, MSG_CARE_WISHED));
    deed->erase_days = form->kind->contact.erase_days;
    return deed;
}

/* ---- the form ---- */

/* A member who only has the task gets the results at once, and the form if she asks for it. */
static bool is_brief(const struct ledger_call *call, const struct care_case *one)
{
    return !one->may && one->is_called && call->is_browser && !str_equal(call->args[5], "notes");
}

static int32_t ask_day(struct ledger_call *call, enum msg label, int32_t days_ago)
{
    struct ledger_option days[DAYS_OFFERED];
    for (int32_t i = 0; i < DAYS_OFFERED; i++) {
        days[i] = (struct ledger_option){
            .id = LN(call, i), .label = care_day_words(call, day_of_instant(call->now) - i)};
    }
    int64_t chosen = days_ago;
    (void)str_to_int(ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                              .name = "day",
                                                              .label = LT(call, label),
                                                              .stored = days[days_ago].id,
                                                              .width = 4,
                                                              .is_default = true,
                                                              .options = days,
                                                              .options_len = DAYS_OFFERED}),
                     0, DAYS_OFFERED - 1, &chosen);
    return (int32_t)chosen;
}

/* Returns the digit of the chosen option. */
static char ask_note(struct ledger_call *call, const struct care_note *note, size_t index,
                     char digit)
{
    struct ledger_option options[CARE_OPTIONS_MAX];
    for (size_t k = 0; k < note->options_len; k++) {
        options[k] = (struct ledger_option){.id = note->options[k].id,
                                            .label = text_in(note->options[k].name, call->lang)};
    }
    const char *chosen = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = LP(call, "note_%zu", index + 1),
                                    .label = text_in(note->name, call->lang),
                                    .stored = digit != '0' ? options[digit - '1'].id : NULL,
                                    .is_default = true,
                                    .is_optional = true,
                                    .options = options,
                                    .options_len = note->options_len,
                                    .width = note->options_len > 3 ? 2 : 1});
    for (size_t k = 0; k < note->options_len; k++) {
        if (str_equal(chosen, options[k].id)) {
            return "123456789"[k];
        }
    }
    return '0';
}

static instant ask_next_day(struct ledger_call *call)
{
    instant due_at = 0;
    const char *day =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_DATE,
                                                 .name = "next",
                                                 .label = LT(call, MSG_CARE_NEXT_DAY),
                                                 .hint = LT(call, MSG_CARE_NEXT_DAY_HINT),
                                                 .is_optional = true,
                                                 .width = 2});
    const char *error =
        day[0] != '\0' ? times_read_due(day, call->now, call->lang, call->arena, &due_at) : NULL;
    if (error != NULL) {
        ledger_field_error(call, "next", error);
    }
    return error == NULL ? due_at : 0;
}

/* The texts are boxes, in which Enter does not send the form: that would say "seen". */
static struct choices ask_notes(struct ledger_call *call, const struct care_case *one,
                                struct choices chosen)
{
    struct jot_form jot;
    if (is_brief(call, one)) {
        return chosen;
    }
    for (size_t i = 0; is_noted(one->plan, chosen.way) && i < one->plan->notes_len; i++) {
        chosen.notes[i] = ask_note(call, &one->plan->notes[i], i, chosen.notes[i]);
    }
    chosen.words = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_LINES,
                                                            .name = "words",
                                                            .label = LT(call, MSG_CARE_WORDS),
                                                            .hint = LT(call, MSG_CARE_WORDS_HINT),
                                                            .is_optional = true,
                                                            .width = 2});
    /* A kiosk makes one op at a time, so it has a page of its own for a wish. */
    if (call->is_browser && one->may &&
        jot_find_at(call->store, call->member, call->station, &jot)) {
        chosen.wish = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_LINES,
                                                               .name = "wish",
                                                               .label = LT(call, MSG_CARE_WISH),
                                                               .hint = LT(call, MSG_CARE_WISH_GOES),
                                                               .most = WISH_MOST,
                                                               .is_optional = true,
                                                               .width = 2});
        chosen.next_at = ask_next_day(call);
    }
    return chosen;
}

static struct choices ask_findings(struct ledger_call *call, const struct care_case *one,
                                   struct choices chosen)
{
    if (!is_brief(call, one)) {
        bool has_other_days = str_equal(call->args[5], "away");
        chosen.days_ago = ask_day(call, has_other_days ? MSG_CARE_LEARNT_WHEN : MSG_CARE_WHICH_DAY,
                                  chosen.days_ago);
    }
    return ask_notes(call, one, chosen);
}

static const struct care_trip no_trip = {0, 0};

/* The wish goes first, because nothing is taken for a resident who has moved. */
static struct ledger_deed *make_entry(struct ledger_call *call, const struct care_case *one,
                                      const struct choices *chosen, enum care_result result,
                                      struct care_trip trip, const char *then)
{
    struct jot_form jot;
    struct care_report report = care_begin_report(one, chosen->way, result);
    report.days_ago = chosen->days_ago;
    report.trip = trip;
    struct ledger_deed *entry =
        care_report_deed(call, one, report, sealed_of(call, one->plan, chosen), then);
    if (call->is_browser && !one->may && one->is_called) {
        entry->said = care_join(call, one->label, entry->said); /* The next page may list others. */
    }
    bool has_task = chosen->next_at != 0;
    if ((chosen->wish[0] == '\0' && !has_task) ||
        !jot_find_at(call->store, call->member, call->station, &jot)) {
        return entry;
    }
    struct ledger_deed *wish = wish_deed(
        call, one, &jot, chosen->wish[0] != '\0' ? chosen->wish : LT(call, MSG_CARE_NEXT_VISIT),
        chosen->next_at);
    wish->then = then;
    wish->said = has_task ? LF(call, MSG_CARE_ENTERED_NEXT, entry->said,
                               care_day_words(call, day_of_instant(chosen->next_at)))
                          : LF(call, MSG_CARE_ENTERED_WISH, entry->said);
    return ledger_deed_join(wish, entry);
}

static bool is_offered(const struct ledger_call *call, const struct care_case *one,
                       enum care_way way, enum care_result result)
{
    const struct care_standing *standing = &one->standing;
    /* On the day of her return, "not back yet" asks for the new day. */
    return care_result_fits(result, way) && care_case_may_enter(call, one, way, result) &&
           (result != CARE_HOME || standing->place == CARE_IN_HOSPITAL) &&
           (result != CARE_ELSEWHERE || care_stays_out(standing)) &&
           (result != CARE_MET || standing->place != CARE_AT_HOME) &&
           (result != CARE_PLANNED || standing->place != CARE_IN_HOSPITAL);
}

/* Each result is a button that sends the form, so none is chosen beforehand. The usual one is the
 * main button. */
static void put_results(struct ledger_call *call, const struct care_case *one,
                        const struct choices *chosen, const char *here)
{
    static const enum care_result results[] = {
        CARE_SEEN,       CARE_MET,   CARE_NO_ANSWER, CARE_PHONED,  CARE_ELSEWHERE,
        CARE_UNANSWERED, CARE_LATER, CARE_AWAY,      CARE_PLANNED, CARE_HOSPITAL,
        CARE_HOME,       CARE_MOVED, CARE_OPEN,      CARE_SHUT,    CARE_UNSEEN};
    if (is_brief(call, one)) {
        ledger_heading(call, LT(call, MSG_CARE_RESULT));
    }
    for (size_t i = 0; i < sizeof results / sizeof results[0]; i++) {
        enum care_result result = care_put_usual_first(&one->standing, results[i]);
        if (!is_offered(call, one, chosen->way, result)) {
            continue;
        }
        bool has_page = result == CARE_AWAY || result == CARE_PLANNED || result == CARE_MOVED;
        const char *page = has_page ? LP(call, "%s/%s", here, care_result_word(result)) : NULL;
        const char *id = LP(call, "result.%s", care_result_word(result));
        const char *label = result == CARE_PLANNED
                                ? LT(call, MSG_CARE_RESULT_PLANNED)
                                : care_label_result(call, one, chosen->way, result);
        const char *then = call->page.up;
        if ((result == CARE_NO_ANSWER && one->standing.alert != CARE_CALM) ||
            (!one->may && (result == CARE_NO_ANSWER || result == CARE_UNANSWERED))) {
            then = care_path(call, "enter", one); /* It says what to do next. */
        }
        if (is_brief(call, one)) {
            ledger_add(call,
                       (struct outline_part){.kind = OUTLINE_CHOICE,
                                             .id = id,
                                             .label = label,
                                             .go = page,
                                             .deed = has_page ? NULL
                                                              : make_entry(call, one, chosen,
                                                                           result, no_trip, then)});
        } else if (has_page) {
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = id,
                                                   .label = label,
                                                   .go = page,
                                                   .submits = true,
                                                   .opens_here = true});
        } else {
            ledger_submit(call, id,
                          one->standing.place == CARE_AT_HOME && result == CARE_SEEN
                              ? LF(call, MSG_CARE_SAVE_AS, label)
                              : label,
                          make_entry(call, one, chosen, result, no_trip, then));
        }
    }
}

/* An absence that begins on a later day is only announced. Today's result is then still owed, so
 * the member comes back to the form. */
static void put_absence(struct ledger_call *call, const struct care_case *one,
                        struct choices chosen, bool is_announced)
{
    const char *then = call->page.up;
    call->page.up = path_of(call, one, chosen);
    struct care_trip trip = care_trip_ask(call, &one->standing, is_announced);
    if (trip.leaves_on != 0 || is_announced) {
        bool is_later = trip.leaves_on != 0;
        chosen.days_ago = 0;
        chosen = ask_notes(call, one, chosen);
        ledger_submit(call, "care.save", LT(call, MSG_CARE_SAVE),
                      make_entry(call, one, &chosen, is_later ? CARE_PLANNED : CARE_AWAY, trip,
                                 is_later ? call->page.up : then));
        return;
    }
    chosen = ask_findings(call, one, chosen);
    ledger_submit(call, "care.save",
                  LF(call, MSG_CARE_SAVE_AS,
                     one->standing.place == CARE_IN_HOSPITAL
                         ? LT(call, MSG_CARE_LEFT_HOSPITAL)
                         : care_result_words(call, chosen.way, CARE_AWAY)),
                  make_entry(call, one, &chosen, CARE_AWAY, trip, then));
}

/* A resident who has moved is on no list any more; in the file it can be taken back. */
static void put_moved(struct ledger_call *call, const struct care_case *one, struct choices chosen)
{
    call->page.up = path_of(call, one, chosen);
    if (care_move_put_choice(call, one)) {
        chosen = ask_findings(call, one, chosen);
        ledger_submit(
            call, "move.end", LT(call, MSG_MOVE_END),
            make_entry(call, one, &chosen, CARE_MOVED, no_trip, care_path(call, "file", one)));
    }
}

static void put_situation(struct ledger_call *call, const struct care_case *one, enum care_way way)
{
    const struct care_standing *standing = &one->standing;
    unsigned follow_ups = care_find_follow_ups(standing, call->now);
    const char *absence =
        one->may ? care_join(call, care_say_absence(call, standing), care_say_trip(call, standing))
        : one->is_called || one->details != NULL ? care_say_whereabouts(call, standing)
                                                 : "";
    /* An alert says it too, and so does a question about where she is. */
    bool is_said =
        standing->alert != CARE_CALM ||
        (way != CARE_BY_CURTAIN && (follow_ups & CARE_CONCERN_FAILED) == 0 &&
         (follow_ups & (one->may ? ~(unsigned)CARE_CONCERN_UNKEPT : CARE_CONCERN_TRIP)) != 0);
    if (absence[0] != '\0' && !is_said) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_NOTE,
                                               .tone = OUTLINE_INFO,
                                               .label = absence,
                                               .is_personal = true});
    }
    bool has_case =
        (way != CARE_BY_CURTAIN || one->standing.alert != CARE_CALM) && care_put_case(call, one);
    if (!has_case && way != CARE_BY_CURTAIN &&
        (way == CARE_BY_CALL || !one->may || care_is_unreached(&one->file, &one->standing))) {
        care_put_phones(call, one);
    }
}

static void put_more(struct ledger_call *call, const struct care_case *one, struct choices chosen)
{
    struct outline_part file = {
        .kind = OUTLINE_TOOL, .id = "care.file", .icon = "doc", .label = LT(call, MSG_CARE_LOOK)};
    if (!call->is_browser) {
        ledger_heading(call, LT(call, MSG_CARE_BESIDES));
        care_tool(call, "care.wish", "raise", LT(call, MSG_CARE_WISH),
                  LP(call, "%s/%s/%d/%s", care_path(call, "wish", one), care_way_word(chosen.way),
                     chosen.days_ago, chosen.notes));
    }
    care_lead_to_file(call, one, &file);
    ledger_add(call, file);
}

/* Where the member goes on after the entry. A report that she has taken is still to be closed. */
static const char *find_list(struct ledger_call *call, const struct care_case *one,
                             enum care_way way)
{
    char ticket[TICKET_SIZE];
    bool is_own = str_equal(one->file.steward, call->member->id);
    if (call->is_browser && care_is_unreached(&one->file, &one->standing) &&
        care_find_taken_report(call->store, call->member->id, one->file.person.id, call->now,
                               ticket)) {
        return LP(call, LEDGER_TO_MATTER "%s", ticket);
    }
    if (!one->may && call->is_browser &&
        (one->task == CARE_TASK_CALL || care_owes(call, one, CARE_BY_CALL))) {
        return LP(call, "care/off/%d", (int)one->file.person.number);
    }
    return !one->may || one->standing.alert != CARE_CALM ||
                   (!is_own && (one->standing.is_unseen || care_has_follow_up(call, one)))
               ? "care/alerts"
               : LP(call, "care/day/%s/%s/%d", is_own ? "mine" : "all", care_way_word(way),
                    (int)one->file.person.number);
}

/* A file shows the resident to more staff in an emergency, so she must agree to it. */
static bool put_first_visit(struct ledger_call *call, const struct care_case *one)
{
    if (!call->is_browser || !one->may || call->keys == NULL ||
        person_has_ended(&one->file.person)) {
        return false;
    }
    call->page.up = "care/visit";
    struct choices found =
        ask_findings(call, one, (struct choices){CARE_BY_VISIT, 0, "000000", "", "", 0});
    const struct ledger_option agreed = {"yes", .label = LT(call, MSG_CARE_FIRST_AGREED),
                                         .line = LT(call, MSG_CARE_FIRST_HINT)};
    /* It is optional only so that its error can say why it is needed. */
    const char *consent =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_SEVERAL,
                                                 .name = "consent",
                                                 .label = LT(call, MSG_CARE_FIRST_CONSENT),
                                                 .is_optional = true,
                                                 .options = &agreed,
                                                 .options_len = 1,
                                                 .width = 4});
    if (consent[0] == '\0') {
        ledger_field_error(call, "consent", LT(call, MSG_CARE_FIRST_NEEDS_CONSENT));
    }
    struct ledger_deed *entry = make_entry(call, one, &found, CARE_SEEN, no_trip, "care/files");
    struct ledger_deed *open =
        ledger_deed(call, OP_CARE_OPEN, care_body(one), NULL, entry->then, entry->said);
    ledger_submit(call, "result.seen",
                  LF(call, MSG_CARE_SAVE_AS, care_result_words(call, CARE_BY_VISIT, CARE_SEEN)),
                  ledger_deed_join(open, entry));
    return true;
}

/* The fields and buttons depend on where she is. The path therefore names that place unless it is
 * her home, and a browser's form that was made for another place is shown again instead of saved.
 */
static void bind_to_place(struct ledger_call *call, const struct care_case *one,
                          struct choices chosen)
{
    enum care_place place = care_find_shown_place(&one->standing);
    bool has_fields = !is_brief(call, one) || call->args[5][0] != '\0';
    if (call->is_browser && has_fields && chosen.way != CARE_BY_CURTAIN &&
        (place != CARE_AT_HOME || call->args[6][0] != '\0')) {
        call->page.path =
            LP(call, "%s/%s/%s", path_of(call, one, chosen),
               call->args[5][0] != '\0' ? call->args[5] : "form", care_place_word(place));
    }
}

bool care_page_enter(struct ledger_call *call, const struct care_case *one)
{
    struct choices chosen = choices_of(call, one->plan);
    ledger_form(call, MSG_CARE_FORM, care_path(call, "enter", one));
    if (one->file.is_over) {
        return put_first_visit(call, one);
    }
    bool is_curtain = chosen.way == CARE_BY_CURTAIN;
    if (!care_case_may_enter(call, one, chosen.way, CARE_SEEN) ||
        (is_curtain && care_due_by(&one->standing, CARE_BY_CURTAIN) == NULL)) {
        return false;
    }
    call->page.up = find_list(call, one, chosen.way);
    bind_to_place(call, one, chosen);
    bool is_announced = str_equal(call->args[5], "planned");
    if ((is_announced || str_equal(call->args[5], "away")) && !is_curtain) {
        put_absence(call, one, chosen, is_announced);
        return true;
    }
    if (str_equal(call->args[5], "moved") && one->may && care_result_fits(CARE_MOVED, chosen.way)) {
        put_moved(call, one, chosen);
        return true;
    }
    put_situation(call, one, chosen.way);
    put_tabs(call, one, chosen);
    struct choices found = ask_findings(call, one, chosen);
    put_results(call, one, &found, path_of(call, one, chosen));
    care_trip_offer(call, one, chosen.way, is_brief(call, one) ? OUTLINE_CHOICE : OUTLINE_TOOL);
    if (one->may) {
        put_more(call, one, found);
    } else if (is_brief(call, one)) {
        ledger_tool(call, "care.notes", "pen", MSG_CARE_WORDS,
                    LP(call, "%s/notes", path_of(call, one, chosen)));
    }
    care_put_entries(call, one, ENTRIES_SHOWN, false);
    return true;
}

/* ---- a wish ---- */

/* care/wish/PERSON, and the choices of the entry to which it leads back. */
bool care_page_wish(struct ledger_call *call, const struct care_case *one)
{
    struct jot_form form;
    ledger_form(call, MSG_CARE_WISH, care_path(call, "wish", one));
    struct choices chosen = choices_of(call, one->plan);
    const char *here = LP(call, "%s/%s/%d/%s", care_path(call, "wish", one),
                          care_way_word(chosen.way), chosen.days_ago, chosen.notes);
    const char *typed = ledger_typed(call, "wish");
    call->page.up = path_of(call, one, chosen);
    privacy_set_title(call, care_join(call, one->label, LT(call, MSG_CARE_WISH)),
                      LT(call, MSG_CARE_WISH_HINT), LT(call, MSG_CARE_WISH));
    if (!jot_find_at(call->store, call->member, call->station, &form)) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_CARE_NO_JOT), NULL);
    } else if (str_equal(call->args[5], "words")) {
        call->page.up = here;
        ledger_title(call, text_in(form.what->label, call->lang), NULL);
        ledger_ask(call, (struct ledger_input){LEDGER_TEXT, "wish", NULL, WISH_MOST, false,
                                               LP(call, "%s/typed", here)});
    } else if (str_equal(call->args[5], "typed") && typed[0] != '\0') {
        ledger_title(call, LT(call, MSG_CARE_WISH), NULL);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .label = one->label,
                                               .line = typed,
                                               .is_personal = true});
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "wish.send",
                                               .label = LT(call, MSG_CARE_WISH_SEND),
                                               .deed = wish_deed(call, one, &form, typed, 0)});
    } else {
        for (size_t i = 0; i < one->plan->needs_len; i++) {
            const char *name = text_in(one->plan->needs[i].name, call->lang);
            ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                                   .id = LP(call, "wish.%zu", i + 1),
                                                   .label = name,
                                                   .deed = wish_deed(call, one, &form, name, 0)});
        }
        care_tool(call, "wish.other", "pen", LT(call, MSG_CARE_WISH_OTHER),
                  LP(call, "%s/words", here));
    }
    return true;
}
