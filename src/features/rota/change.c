#include "features/rota/change.h"

#include "base/str.h"
#include "core/content/catalogue/presence.h"
#include "core/domain/phone.h"
#include "core/store/internal.h"
#include "features/publishing/page_edit.h"
#include "features/rota/week.h"

static const char *const weekdays[WEEK_DAYS] = {"mon", "tue", "wed", "thu", "fri", "sat", "sun"};

bool rota_is_person_of(const struct duty *duty, const struct rota_person *person)
{
    return duty->member[0] != '\0' && person->member[0] != '\0'
               ? str_equal(duty->member, person->member)
               : str_equal(duty->name.zh, person->name.zh);
}

const char *rota_find_phone(const struct ledger_call *call, const struct rota_change *change)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    char dialled[PHONE_SIZE];
    if (change->person.mobile[0] != '\0') {
        return change->person.mobile;
    }
    if (change->replaced != NULL &&
        !(phone_dial(change->replaced->phone, dialled) && phone_is_mobile(dialled))) {
        return change->replaced->phone;
    }
    bool is_by_day =
        station->desk.opens_s <= change->starts_s && change->ends_s <= station->desk.closes_s;
    return is_by_day || station->night_phone[0] == '\0' ? station->phone : station->night_phone;
}

/* ---- the copy ---- */

/* A duty as the editor has it now, for `put`. */
static json_t *take(const struct page_edit *editor, const char *id)
{
    return json_deep_copy(copy_object(editor->after, content_kind_word(CONTENT_DUTY), id));
}

/* Takes over the duty. One that has no day left is removed. */
static void put(struct page_edit *editor, json_t *duty)
{
    struct thing thing = {content_kind_word(CONTENT_DUTY), json_word(duty, "id"), "", ""};
    bool has_days = json_array_size(json_object_get(duty, "dates")) > 0 ||
                    json_array_size(json_object_get(duty, "weekdays")) > 0;
    (void)copy_set(editor->after, &thing, has_days ? duty : NULL);
    json_decref(duty);
}

/* Adds the day to the duty's dates or weekdays, or takes it out. Dates before the last week go. */
static void set_day(const struct page_edit *editor, json_t *duty, day_number day, bool is_in)
{
    const json_t *dates = json_object_get(duty, "dates");
    json_t *days = json_array();
    if (dates == NULL) {
        for (int i = 0; i < WEEK_DAYS; i++) {
            if (i == (int)weekday_of_day(day)
                    ? is_in
                    : json_place(json_object_get(duty, "weekdays"), weekdays[i]) >= 0) {
                json_array_append_new(days, json_string(weekdays[i]));
            }
        }
        json_object_set_new(duty, "weekdays", days);
        return;
    }
    day_number oldest = day_of_instant(editor->call->now) - 2 * WEEK_DAYS;
    size_t earlier = 0;
    for (size_t i = 0; i < json_array_size(dates); i++) {
        day_number other = json_day(json_array_get(dates, i));
        if (other != day && other >= oldest) {
            json_array_append(days, json_array_get(dates, i));
            earlier += other < day;
        }
    }
    if (is_in) {
        json_array_insert_new(days, earlier, json_make_day(day));
    }
    json_object_set_new(duty, "dates", days);
}

static void change_day(struct page_edit *editor, const char *id, day_number day, bool is_in)
{
    json_t *duty = take(editor, id);
    set_day(editor, duty, day, is_in);
    put(editor, duty);
}

static bool is_alike(const json_t *a, const json_t *b)
{
    return json_equal(json_object_get(a, "name"), json_object_get(b, "name")) &&
           (json_object_get(a, "dates") == NULL) == (json_object_get(b, "dates") == NULL) &&
           str_equal(json_word(a, "station"), json_word(b, "station")) &&
           str_equal(json_word(a, "member"), json_word(b, "member")) &&
           str_equal(json_word(a, "phone"), json_word(b, "phone")) &&
           str_equal(json_word(a, "attends"), json_word(b, "attends")) &&
           str_equal(json_word(a, "starts"), json_word(b, "starts")) &&
           str_equal(json_word(a, "ends"), json_word(b, "ends"));
}

/* Gives the day to a duty like this one, which is taken over. It is new only if there is none. */
static void give(struct page_edit *editor, json_t *like, day_number day, bool is_weekly)
{
    struct ledger_call *call = editor->call;
    const char *kind = content_kind_word(CONTENT_DUTY);
    json_t *all = copy_list(editor->after, kind);
    json_object_del(like, "order");
    json_object_del(like, is_weekly ? "dates" : "weekdays");
    json_object_set_new(like, is_weekly ? "weekdays" : "dates", json_array());
    size_t at = 0;
    while (at < json_array_size(all) && !is_alike(json_array_get(all, at), like)) {
        at++;
    }
    if (at < json_array_size(all)) {
        change_day(editor, json_word(json_array_get(all, at), "id"), day, true);
        json_decref(like);
    } else {
        char id[CONTENT_NAME_MAX + 1];
        int n = 0;
        do {
            edit_make_id(kind, call->station, LP(call, "%d %d", (int)day, n++), id);
        } while (copy_object(editor->before, kind, id) != NULL ||
                 copy_object(editor->after, kind, id) != NULL);
        json_object_set_new(like, "id", json_string(id));
        set_day(editor, like, day, true);
        put(editor, like);
    }
    json_decref(all);
}

/* ---- changes ---- */

static void set_person(const struct page_edit *editor, json_t *duty,
                       const struct rota_change *change)
{
    const struct rota_person *person = &change->person;
    json_object_set_new(duty, "name", json_make_text(person->name.zh, person->name.en));
    json_object_set_new(duty, "phone", json_string(rota_find_phone(editor->call, change)));
    json_object_del(duty, "member");
    if (person->member[0] != '\0') {
        json_object_set_new(duty, "member", json_string(person->member));
    }
}

bool rota_exceeds_desk(const struct ledger_call *call, const struct duty *duty)
{
    return !page_edit_is_for_older_kiosk(call) &&
           presence_exceeds_desk(call->catalogue,
                                 catalogue_find_station(call->catalogue, call->station), duty,
                                 call->now);
}

static void replace_all(struct page_edit *editor, const struct rota_change *change)
{
    const struct ledger_call *call = editor->call;
    struct rota_person old = {change->replaced->name, change->replaced->member, ""};
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        bool is_over = duty->dates_len > 0 &&
                       instant_of_day(duty->dates[duty->dates_len - 1], duty->ends_s) <= call->now;
        if (str_equal(duty->station, call->station) && !is_over && rota_is_person_of(duty, &old)) {
            json_t *object = take(editor, duty->id);
            set_person(editor, object,
                       &(struct rota_change){.starts_s = duty->starts_s,
                                             .ends_s = duty->ends_s,
                                             .replaced = duty,
                                             .person = change->person});
            put(editor, object);
        }
    }
}

/* A dated duty replaces all weekly ones of its day, so the others get the date too. Not on a
 * holiday: nobody has agreed to come then. */
static void keep_others(struct page_edit *editor, const struct rota_change *change)
{
    const struct ledger_call *call = editor->call;
    for (size_t i = 0;
         i < call->catalogue->duties_len && !week_is_holiday(call->catalogue, change->day); i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (duty != change->replaced &&
            week_lists(call->catalogue, duty, call->station, change->day)) {
            json_t *dated = take(editor, duty->id);
            /* The date alone would put its person at the station. */
            if (duty->attends == DUTY_UNCHOSEN && rota_exceeds_desk(call, duty)) {
                json_object_set_new(dated, "attends", json_string("by_phone"));
            }
            give(editor, dated, change->day, false);
        }
    }
}

static const char *write_clock(struct ledger_call *call, int32_t second)
{
    return LP(call, "%02d:%02d", (int)(second % DAY_S / HOUR_S), (int)(second % HOUR_S / MINUTE_S));
}

json_t *rota_edit(struct ledger_call *call, const struct rota_change *change)
{
    struct page_edit editor = page_edit_begin(call);
    bool is_weekly = change->scope == ROTA_WEEKLY;
    if (change->scope == ROTA_ALL) {
        replace_all(&editor, change);
        return page_edit_end(&editor);
    }
    if (!is_weekly && !week_is_dated(call->catalogue, call->station, change->day)) {
        keep_others(&editor, change);
    } else if (change->replaced != NULL) {
        change_day(&editor, change->replaced->id, change->day, false);
    }
    json_t *duty = json_pack(
        "{ss ss ss so* ss*}", "station", call->station, "starts",
        write_clock(call, change->starts_s), "ends", write_clock(call, change->ends_s), "overnight",
        change->ends_s >= DAY_S ? json_true() : NULL, "attends", change->attends);
    set_person(&editor, duty, change);
    give(&editor, duty, change->day, is_weekly);
    return page_edit_end(&editor);
}

static void change_dated(struct page_edit *editor, day_number of, day_number day, bool is_in)
{
    const struct ledger_call *call = editor->call;
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (str_equal(duty->station, call->station) && week_duty_has_date(duty, of)) {
            change_day(editor, duty->id, day, is_in);
        }
    }
}

json_t *rota_edit_usual(struct ledger_call *call, day_number day)
{
    struct page_edit editor = page_edit_begin(call);
    change_dated(&editor, day, day, false);
    return page_edit_end(&editor);
}

bool rota_can_repeat(const struct ledger_call *call, day_number day)
{
    const struct catalogue *catalogue = call->catalogue;
    day_number later = day + WEEK_DAYS;
    return later >= day_of_instant(call->now) && week_is_dated(catalogue, call->station, day) &&
           !week_is_dated(catalogue, call->station, later) && !week_is_holiday(catalogue, day) &&
           !week_is_holiday(catalogue, later);
}

json_t *rota_edit_repeat(struct ledger_call *call, day_number monday)
{
    struct page_edit editor = page_edit_begin(call);
    for (day_number day = monday; day < monday + WEEK_DAYS; day++) {
        if (rota_can_repeat(call, day)) {
            change_dated(&editor, day, day + WEEK_DAYS, true);
        }
    }
    return page_edit_end(&editor);
}
