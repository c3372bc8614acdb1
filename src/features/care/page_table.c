/* A list of residents as a table: who they are, what was found last time, and what to do. */
#include "features/care/page.h"

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/say.h"
#include "core/pages/row.h"
#include "core/store/internal.h"
#include "features/care/outcome.h"
#include "features/residents/details.h"
#include "lib/db/columns.h"

constexpr int NAME_COLUMN = 1;
constexpr int FOUND_MOST = 60;

void care_table_begin(struct ledger_call *call, enum msg first, enum msg fourth)
{
    ROW_HEADS(call, first, MSG_CARE_RESIDENT, MSG_FILES_AGE, MSG_CARE_LIVES, fourth, MSG_CARE_LAST);
}

static const char *shorten(struct ledger_call *call, const char *text)
{
    char *cut = arena_strdup(call->arena, text);
    size_t n = utf8_count(text);
    for (size_t i = n; i > FOUND_MOST; i--) {
        utf8_drop_last(cut);
    }
    return n > FOUND_MOST ? LP(call, "%s…", cut) : cut;
}

#define ENTRY_COLUMNS(FIRST, NEXT)                                                                 \
    FIRST(ENTRY_COLUMN_OP, "op")                                                                   \
    NEXT(ENTRY_COLUMN_DAY, "day")                                                                  \
    NEXT(ENTRY_COLUMN_WAY, "way")                                                                  \
    NEXT(ENTRY_COLUMN_RESULT, "result")                                                            \
    NEXT(ENTRY_COLUMN_BACK_ON, "back_on")                                                          \
    NEXT(ENTRY_COLUMN_SAYS, "says")                                                                \
    NEXT(ENTRY_COLUMN_LEAVES_ON, "leaves_on")
enum { COLUMNS_NUMBERED(ENTRY_COLUMNS) };
#define SELECT_ENTRIES "SELECT " COLUMNS_SQL(ENTRY_COLUMNS)

/* Returns the table cell for a resident's last care entry. If the entry has no notes, those of the
 * last visit follow with their day, so that a daily call does not hide them. If it reached nobody,
 * the day of the last contact follows, or else an absence that explains it. */
static struct outline_part read_last(struct ledger_call *call, const struct care_case *one)
{
    struct outline_part value = {.kind = OUTLINE_VALUE, .is_personal = true};
    bool is_contact = false, is_announcement = false;
    struct query *query = db_query(
        call->store->db,
        SELECT_ENTRIES
        " FROM care_entry"
        " WHERE person = ?1 AND undone = ''"
        " AND result <> 'going' AND day >= ?2 ORDER BY day DESC, at DESC, turn DESC LIMIT 100",
        "si", one->file.person.id, (int64_t)day_of_instant(call->now) - CARE_REACH_DAYS);
    while (query_next(query)) {
        int way = care_way_parse(query_text(query, ENTRY_COLUMN_WAY));
        int result = care_result_parse(query_text(query, ENTRY_COLUMN_RESULT));
        bool is_visit = way == CARE_BY_VISIT && result == CARE_SEEN;
        if (way < 0 || result < 0 || (value.label != nullptr && !is_visit)) {
            continue;
        }
        const char *day = care_day_words(call, (day_number)query_int(query, ENTRY_COLUMN_DAY));
        const char *notes = shorten(call, care_read_notes(call, query_int(query, ENTRY_COLUMN_OP)));
        if (value.label == nullptr) {
            struct care_report report = {
                .way = (enum care_way)way,
                .result = (enum care_result)result,
                .says = care_says_parse(query_text(query, ENTRY_COLUMN_SAYS)),
                .trip = {(day_number)query_int(query, ENTRY_COLUMN_LEAVES_ON),
                         (day_number)query_int(query, ENTRY_COLUMN_BACK_ON)}};
            value.label = care_join(call, day, care_say_report(call, report));
            if (care_absence_explains(&one->standing, result)) {
                value.label = care_say_absence(call, &one->standing);
            }
            value.line = notes;
            is_contact = care_result_is_contact(result);
            is_announcement = result == CARE_PLANNED;
        } else if (notes[0] != '\0') {
            value.line = LP(call, "(%s) %s", day, notes);
        }
        if (is_visit || notes[0] != '\0') {
            break;
        }
    }
    query_end(query);
    day_number contact_on =
        is_contact ? 0 : care_find_last_contact(call->store, one->file.person.id);
    if (contact_on != 0) {
        value.line =
            care_join(call, say(call, MSG_CARE_LAST_CONTACT_ON, care_day_words(call, contact_on)),
                      value.line != nullptr ? value.line : "");
    }
    if (!is_announcement && one->standing.trip.leaves_on > day_of_instant(call->now)) {
        value.line = care_join(call, care_say_trip(call, &one->standing),
                               value.line != nullptr ? value.line : "");
    }
    return value;
}

static const char *say_age(struct ledger_call *call, const struct care_case *one)
{
    int age = one->details != nullptr ? details_find_age(details_read_birth(one->details),
                                                         date_of_day(day_of_instant(call->now)))
                                      : -1;
    return age >= 0 ? say(call, MSG_RESIDENT_AGE, age) : "";
}

void care_table_rehearse(struct ledger_call *call, const struct care_case *one)
{
    struct care_case copy = *one;
    care_case_open(call, &copy);
    if (one->may) {
        (void)read_last(call, one);
    }
}

void care_table_add(struct ledger_call *call, const struct care_case *one, struct outline_part row,
                    struct outline_part first, const char *fourth)
{
    row.kind = OUTLINE_ROW;
    row.label = one->label;
    row.column = NAME_COLUMN;
    row.is_personal = true;
    first.kind = OUTLINE_VALUE;
    ledger_add(call, row);
    ledger_add(call, first);
    ledger_value(call, say_age(call, one));
    ledger_value(call, one->address);
    ledger_value(call, fourth);
    ledger_add(call,
               one->may ? read_last(call, one) : (struct outline_part){.kind = OUTLINE_VALUE});
}

void care_table_add_actions(struct ledger_call *call, const struct care_case *one, const char *id,
                            enum care_way way, bool is_due)
{
    bool is_call = way == CARE_BY_CALL;
    const enum care_result usual[] = {is_call ? CARE_PHONED : CARE_OPEN,
                                      is_call ? CARE_UNANSWERED : CARE_SHUT};
    for (size_t i = 0; is_due && (is_call || way == CARE_BY_CURTAIN) && i < 2; i++) {
        if (care_case_may_enter(call, one, way, usual[i])) {
            ledger_add(call,
                       (struct outline_part){
                           .kind = OUTLINE_BUTTON,
                           .id = LP(call, "%s.%s", id, care_result_word(usual[i])),
                           .label = care_label_result(call, one, way, usual[i]),
                           .deed = care_entry_deed(call, one, way, usual[i], 0, nullptr, nullptr)});
        }
    }
    row_add_opener(call, &(struct outline_part){.id = id}, "enter", say(call, MSG_CARE_ENTER),
                   LP(call, "%s/%s", care_path(call, "enter", one), care_way_word(way)));
}

void care_table_add_sought(struct ledger_call *call, struct care_case *one)
{
    bool is_alert = one->standing.alert != CARE_CALM;
    enum care_way way = is_alert ? CARE_BY_VISIT : CARE_BY_CURTAIN;
    struct outline_part row = {
        .id = LP(call, "sought.%d", one->file.person.number),
        .tone = is_alert ? OUTLINE_WRONG : OUTLINE_INFO,
        .go = LP(call, "%s/%s", care_path(call, "enter", one), care_way_word(way))};
    care_case_open(call, one);
    struct care_case_words words = care_describe_case(call, one);
    enum msg tag = MSG_CARE_NOT_LOOKED;
    if (one->standing.taken_until != 0) {
        tag = MSG_ESCALATION_TAG_TAKEN;
    } else if (is_alert) {
        tag = MSG_CARE_GO_NOW;
    }
    care_table_add(call, one, row,
                   (struct outline_part){.label = say(call, tag),
                                         .mark = is_alert ? OUTLINE_RED : OUTLINE_YELLOW},
                   is_alert ? words.causes : text_word(call->lang, "care_way", care_way_word(way)));
    if (is_alert && one->details != nullptr && one->details->contact_phone[0] != '\0') {
        /* This button opens the form that shows the family's phone number and records the result of
         * calling it. */
        row_add_opener(call, &row, "family", say(call, MSG_FOLLOW_CALL_FAMILY), row.go);
    }
    care_table_add_actions(call, one, row.id, way, true);
    if (is_alert) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_REMARK,
                                         .tone = OUTLINE_WRONG,
                                         .label = one->standing.knocked_at != 0
                                                      ? care_join(call, words.taking, words.advice)
                                                      : words.taking});
        care_put_take(call, one, row.id);
        return;
    }
    const char *remark =
        care_join(call, one->details != nullptr ? care_say_whereabouts(call, &one->standing) : "",
                  care_say_unkept(call, one));
    if (remark[0] != '\0') {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_REMARK, .tone = OUTLINE_CAUTION, .label = remark});
    }
}

const char *care_table_filter_estate(struct ledger_call *call)
{
    const struct catalogue *all = call->catalogue;
    struct ledger_option *options = arena_array(call->arena, all->estates_len + 1, sizeof *options);
    size_t n = 0;
    for (size_t i = 0; i < all->estates_len; i++) {
        if (str_equal(all->estates[i].station, call->station)) {
            options[n++] = (struct ledger_option){
                .id = all->estates[i].id, .label = text_in(all->estates[i].name, call->lang)};
        }
    }
    return n > 1 ? ledger_filter(call, "estate", say(call, MSG_CARE_ESTATE),
                                 say(call, MSG_CARE_ALL_ESTATES), options, n)
                 : "";
}
