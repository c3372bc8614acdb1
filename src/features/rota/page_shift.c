/* The form behind a cell of the weekly rota table: who takes that shift, and whether once or every
 * week. */
#include "features/rota/pages.h"

#include <jansson.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/say.h"

#include "core/i18n/msg/teams.h"
#include "core/pages/form.h"
#include "core/staff/member.h"
#include "features/notifications/staff_phone.h"
#include "features/rota/change.h"

constexpr int NAME_MOST = 8; /* the most characters in a duty's name */

struct candidates {
    struct rota_person *people;
    struct ledger_option *options;
    size_t n;
    /* The replaced duty's person can be chosen again, for other hours. */
    const struct duty *replaced;
};

/* Returns the person with the name that the rota already uses for them, if it has one. */
static struct rota_person look_up(const struct ledger_call *call, struct rota_person person)
{
    struct rota_person found = person;
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        if (str_equal(duty->station, call->station) && !duty->is_vacant &&
            rota_is_person_of(duty, &person)) {
            found.name = duty->name;
        }
    }
    return found;
}

static bool has(const struct week_cell *cell, const struct rota_person *person)
{
    for (size_t i = 0; i < cell->n; i++) {
        if ((cell->state == WEEK_MANNED || cell->state == WEEK_LEFT) &&
            !cell->duties[i]->is_vacant && rota_is_person_of(cell->duties[i], person)) {
            return true;
        }
    }
    return false;
}

static void add(struct ledger_call *call, struct candidates *all, const struct week *week,
                const struct week_cell *cell, const char *id, struct rota_person person)
{
    int64_t shifts = 0;
    for (size_t i = 0; i < week->n * WEEK_DAYS; i++) {
        shifts += has(&week->rows[i / WEEK_DAYS].cells[i % WEEK_DAYS], &person);
    }
    person = look_up(call, person);
    bool has_mobile = staff_phone_is_known(call->store, person.member);
    enum msg workload = has_mobile ? MSG_ROTA_LOAD : MSG_ROTA_LOAD_NO_MOBILE;
    all->people[all->n] = person;
    all->options[all->n++] = (struct ledger_option){
        .id = id,
        .label = text_in(person.name, call->lang),
        .line = has(cell, &person) ? say(call, MSG_ROTA_HAS_IT) : say(call, workload, shifts),
        .is_disabled = has(cell, &person) &&
                       (all->replaced == nullptr || !rota_is_person_of(all->replaced, &person))};
}

/* Lists the people who can take the shift: the station's staff accounts, and those whom the rota
 * names without an account. */
static struct candidates list_candidates(struct ledger_call *call, const struct week *week,
                                         const struct week_cell *cell, const struct duty *replaced)
{
    size_t room = member_list(call->store, call->station, nullptr, 0) + 1;
    struct member *staff = arena_array(call->arena, room, sizeof *staff);
    size_t n = member_list(call->store, call->station, staff, room);
    size_t most = room + call->catalogue->duties_len;
    struct candidates all = {arena_array(call->arena, most, sizeof *all.people),
                             arena_array(call->arena, most, sizeof *all.options), 0, replaced};
    for (struct member *one = staff; one < staff + (n < room ? n : room); one++) {
        char *name = arena_strdup(call->arena, one->name);
        while (utf8_count(name) > NAME_MOST) {
            utf8_drop_last(name);
        }
        if (one->is_active) {
            add(call, &all, week, cell, one->id, (struct rota_person){{name, ""}, one->id});
        }
    }
    for (size_t i = 0; i < call->catalogue->duties_len; i++) {
        const struct duty *duty = &call->catalogue->duties[i];
        bool is_new = str_equal(duty->station, call->station) && !duty->is_vacant;
        for (size_t k = 0; is_new && k < all.n; k++) {
            is_new = !rota_is_person_of(duty, &all.people[k]);
        }
        if (is_new) {
            add(call, &all, week, cell, LP(call, "of.%s", duty->id),
                (struct rota_person){duty->name, duty->member});
        }
    }
    return all;
}

static bool ask_person(struct ledger_call *call, const struct week *week,
                       const struct week_cell *cell, struct rota_change *change)
{
    struct candidates all = list_candidates(call, week, cell, change->replaced);
    const char *id = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                              .name = "who",
                                                              .label = say(call, MSG_ROTA_WHO),
                                                              .hint = say(call, MSG_ROTA_WHO_HINT),
                                                              .width = 4,
                                                              .options = all.options,
                                                              .options_len = all.n});
    for (size_t i = 0; i < all.n; i++) {
        if (str_equal(id, all.options[i].id)) {
            change->person = all.people[i];
            return true;
        }
    }
    return false;
}

static enum rota_scope ask_scope(struct ledger_call *call, const struct week_cell *cell,
                                 const struct duty *replaced)
{
    struct ledger_option options[ROTA_ALL + 1] = {
        {.id = "once", .label = say(call, MSG_ROTA_ONCE)}};
    size_t n = 1;
    if (!week_is_dated(call->catalogue, call->station, cell->day) &&
        !week_is_holiday(call->catalogue, cell->day)) {
        options[n++] = (struct ledger_option){
            .id = "weekly",
            .label =
                say(call, MSG_ROTA_WEEKLY, text_weekday(call->lang, instant_of_day(cell->day, 0))),
            .line = say(call, MSG_ROTA_WEEKLY_LINE)};
    }
    if (replaced != nullptr && cell->state != WEEK_HOLIDAY && cell->state != WEEK_CLOSED) {
        options[n++] = (struct ledger_option){
            .id = "all", .label = say(call, MSG_ROTA_ALL, text_in(replaced->name, call->lang))};
    }
    if (n == 1) {
        return ROTA_ONCE;
    }
    const char *id = ledger_field(
        call,
        (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                              .name = "scope",
                              .label = say(call, MSG_ROTA_SCOPE),
                              .stored = replaced != nullptr && replaced->is_vacant ? "all" : "once",
                              .is_default = true,
                              .refreshes = replaced != nullptr,
                              .width = 4,
                              .options = options,
                              .options_len = n});
    if (str_equal(id, "all")) {
        return ROTA_ALL;
    }
    return str_equal(id, "weekly") ? ROTA_WEEKLY : ROTA_ONCE;
}

/* Returns the cell's duty that the URL path names, or NULL. If the cell has several duties, it also
 * adds links to the others to the page. */
static const struct duty *choose_duty(struct ledger_call *call, const struct week_cell *cell,
                                      const char *path)
{
    const struct duty *chosen = nullptr;
    for (size_t i = 0; i < cell->n; i++) {
        chosen = str_equal(rota_name_step(call, cell->duties[i]), call->args[2]) ? cell->duties[i]
                                                                                 : chosen;
    }
    for (size_t i = 0; cell->n > 1 && i < cell->n; i++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TAB,
                             .id = LP(call, "instead.%zu", i + 1),
                             .label = say(call, MSG_ROTA_INSTEAD,
                                          text_in(cell->duties[i]->name, call->lang)),
                             .state = cell->duties[i] == chosen ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, "%s/%s", path, rota_name_step(call, cell->duties[i])),
                             .opens_here = true});
    }
    return chosen;
}

static const char *choose_phone(const struct duty *shift, const struct station *station)
{
    if (shift->phone[0] != '\0') {
        return shift->phone;
    }
    bool is_by_phone =
        shift->attends == DUTY_BY_PHONE || (shift->attends == DUTY_UNCHOSEN && shift->is_overnight);
    return is_by_phone ? station->night_phone : station->phone;
}

static struct ledger_deed *publish(struct ledger_call *call, const struct rota_change *change)
{
    const struct station *station = catalogue_find_station(call->catalogue, call->station);
    const char *name = text_in(change->person.name, call->lang);
    const char *phone = choose_phone(&change->shift, station);
    json_t *edits = rota_edit(call, change);
    if (json_array_size(edits) == 0) {
        ledger_field_error(call, "who", say(call, MSG_ROTA_HAS_IT));
    }
    return rota_publish(call, edits, change->day,
                        phone[0] != '\0' ? say(call, MSG_ROTA_SAID, name, phone)
                                         : say(call, MSG_ROTA_SAID_NO_PHONE, name));
}

bool rota_show_shift(struct ledger_call *call, const struct week *week,
                     const struct week_cell *cell)
{
    const char *path = LP(call, "%s/%s", rota_path(call, cell->day), call->args[1]);
    const struct duty *replaced = choose_duty(call, cell, path);
    if (replaced == nullptr && (cell->n > 0 || !str_equal(call->args[2], "-"))) {
        return false;
    }
    struct rota_change change = {.day = cell->day, .replaced = replaced};
    ledger_form(call, MSG_ROTA_TITLE, LP(call, "%s/%s", path, call->args[2]));
    ledger_title(call,
                 replaced != nullptr && cell->state != WEEK_HOLIDAY && cell->state != WEEK_CLOSED
                     ? say(call, MSG_ROTA_REPLACE, text_in(replaced->name, call->lang))
                     : say(call, MSG_ROTA_TAKE),
                 LP(call, "%s %s", text_day(call->arena, call->lang, instant_of_day(cell->day, 0)),
                    rota_say_cell(call, cell, replaced)));
    if (cell->state == WEEK_HOLIDAY) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_ROTA_HOLIDAY), nullptr);
    }
    bool is_chosen = ask_person(call, week, cell, &change);
    change.scope = ask_scope(call, cell, replaced);
    rota_ask_shift(call, cell, &change);
    ledger_submit(call, "rota.save", say(call, MSG_ROTA_SAVE),
                  is_chosen && ledger_form_is_good(call) ? publish(call, &change) : nullptr);
    if (week_is_dated(call->catalogue, call->station, cell->day)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                               .id = "rota.usual",
                                               .icon = "undo",
                                               .label = say(call, MSG_ROTA_USUAL),
                                               .go = LP(call, "%s/usual", call->page.up),
                                               .opens_here = true});
    }
    return true;
}
