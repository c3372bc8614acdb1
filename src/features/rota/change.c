#include "features/rota/change.h"

#include "base/str.h"
#include "core/content/catalogue/during.h"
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

const char *rota_find_kept_phone(const struct ledger_call *call, const struct duty *duty)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    char dialled[PHONE_SIZE];
    bool is_kept = !str_equal(duty->phone, station->phone) &&
                   !str_equal(duty->phone, station->night_phone) &&
                   !(phone_dial(duty->phone, dialled) && phone_is_mobile(dialled));
    return is_kept ? duty->phone : "";
}

const char *rota_name_attends(enum duty_attends attends)
{
#define WORD(name, word) word,
    static const char *const words[] = {nullptr, DUTY_ATTENDS_LIST(WORD)};
#undef WORD
    return words[attends];
}

/* ---- the copy ---- */

/* Returns a copy of a duty as the editor has it now, to be changed and passed to `put`. */
static json_t *take(const struct page_edit *editor, const char *id)
{
    return json_deep_copy(copy_object(editor->after, content_kind_word(CONTENT_DUTY), id));
}

/* Stores the duty in the editor's content, and takes ownership of it. A duty that has no day left
 * is removed. */
static void put(struct page_edit *editor, json_t *duty)
{
    struct thing thing = {content_kind_word(CONTENT_DUTY), json_word(duty, "id"), "", ""};
    bool has_days = json_array_size(json_object_get(duty, "dates")) > 0 ||
                    json_array_size(json_object_get(duty, "weekdays")) > 0;
    (void)copy_set(editor->after, &thing, has_days ? duty : nullptr);
    json_decref(duty);
}

/* Adds the day to the duty's dates or weekdays, or takes it out. Dates before the last week are
 * dropped. */
static void set_day(const struct page_edit *editor, json_t *duty, day_number day, bool is_in)
{
    const json_t *dates = json_object_get(duty, "dates");
    json_t *days = json_array();
    if (dates == nullptr) {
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
    static const char *const keys[] = {"name",   "station", "member",    "phone", "attends",
                                       "starts", "ends",    "overnight", "during"};
    bool is = (json_object_get(a, "dates") == nullptr) == (json_object_get(b, "dates") == nullptr);
    for (size_t i = 0; is && i < sizeof keys / sizeof keys[0]; i++) {
        const json_t *one = json_object_get(a, keys[i]), *other = json_object_get(b, keys[i]);
        is = one == other || json_equal(one, other);
    }
    return is;
}

/* Adds the day to an existing duty that is like `like`, or else to a new one. Takes ownership of
 * `like`. */
static void give(struct page_edit *editor, json_t *like, day_number day, bool is_weekly)
{
    struct ledger_call *call = editor->call;
    const char *kind = content_kind_word(CONTENT_DUTY);
    json_auto_t *all = copy_list(editor->after, kind);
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
        } while (copy_object(editor->before, kind, id) != nullptr ||
                 copy_object(editor->after, kind, id) != nullptr);
        json_object_set_new(like, "id", json_string(id));
        set_day(editor, like, day, true);
        put(editor, like);
    }
}

/* ---- changes ---- */

static void set_person(json_t *duty, const struct rota_person *person, const struct duty *shift)
{
    json_object_set_new(duty, "name", json_make_text(person->name.zh, person->name.en));
    json_object_del(duty, "phone");
    if (shift->phone[0] != '\0') {
        json_object_set_new(duty, "phone", json_string(shift->phone));
    }
    json_object_del(duty, "member");
    if (person->member[0] != '\0') {
        json_object_set_new(duty, "member", json_string(person->member));
    }
}

bool rota_exceeds_desk(const struct ledger_call *call, const struct duty *duty)
{
    return presence_exceeds_desk(
        call->catalogue, catalogue_find_station(call->catalogue, call->station), duty, call->now);
}

static void replace_all(struct page_edit *editor, const struct rota_change *change)
{
    const struct ledger_call *call = editor->call;
    struct rota_person old = {change->replaced->name, change->replaced->member};
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (str_equal(duty->station, call->station) && !duty_is_over(duty, call->now) &&
            rota_is_person_of(duty, &old)) {
            json_t *object = take(editor, duty->id);
            struct duty shift = *duty;
            /* The form showed the replaced duty's phone. If it is unchanged, each of the person's
             * other shifts keeps its own. */
            shift.phone =
                str_equal(change->shift.phone, rota_find_kept_phone(call, change->replaced))
                    ? rota_find_kept_phone(call, duty)
                    : change->shift.phone;
            set_person(object, &change->person, &shift);
            put(editor, object);
        }
    }
}

/* Gives the day's other weekly duties its date too, because a dated duty replaces all weekly ones
 * of its day. A holiday is the exception, because nobody has agreed to come then. */
static void keep_others(struct page_edit *editor, const struct rota_change *change)
{
    const struct ledger_call *call = editor->call;
    for (size_t i = 0;
         i < call->catalogue->duties_len && !week_is_holiday(call->catalogue, change->day); i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (duty != change->replaced &&
            week_lists(call->catalogue, duty, call->station, change->day)) {
            json_t *dated = take(editor, duty->id);
            /* A dated duty without `attends` would put its person at the station, so say "by_phone"
             * explicitly. */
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
    } else if (change->replaced != nullptr) {
        change_day(&editor, change->replaced->id, change->day, false);
    }
    const struct duty *shift = &change->shift;
    json_t *duty =
        json_pack("{ss ss* ss* so* ss* so*}", "station", call->station, "starts",
                  shift->follows_hours ? nullptr : write_clock(call, shift->starts_s), "ends",
                  shift->follows_hours ? nullptr : write_clock(call, shift->ends_s), "overnight",
                  shift->is_overnight ? json_true() : nullptr, "attends",
                  rota_name_attends(shift->attends), "during", during_make_json(shift->during));
    set_person(duty, &change->person, shift);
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

static bool is_special(const struct ledger_call *call, day_number day)
{
    return week_is_holiday(call->catalogue, day) ||
           station_find_closure(catalogue_find_station(call->catalogue, call->station),
                                instant_of_day(day, 0), instant_of_day(day + 1, 0)) != nullptr;
}

bool rota_can_repeat(const struct ledger_call *call, day_number day)
{
    const struct catalogue *catalogue = call->catalogue;
    day_number later = day + WEEK_DAYS;
    return later >= day_of_instant(call->now) && week_is_dated(catalogue, call->station, day) &&
           !week_is_dated(catalogue, call->station, later) && !is_special(call, day) &&
           !is_special(call, later);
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
