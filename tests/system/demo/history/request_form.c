#include "system/demo/history/request_form.h"

#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/text.h"
#include "core/staff/stead.h"
#include "service/intent/body.h"
#include "service/intent/compose.h"

struct form {
    struct history *history;
    const struct request_kind *kind;
    const struct request_case *one;
    const struct resident *visitor;
    struct draft draft;
    struct draft_words words[DRAFT_ANSWERS_MAX];
    struct intent intent;
};

static const char *say(const struct form *form, struct text text)
{
    return text_in(text, form->history->lang);
}

#define FORMAT(form, zh, en, ...)                                                                  \
    ((form)->history->lang == LANG_EN ? arena_printf(&(form)->history->arena, en, __VA_ARGS__)     \
                                      : arena_printf(&(form)->history->arena, zh, __VA_ARGS__))

/* Each of the following functions fills in an answer, and returns it in the words that the visitor
 * read. */

static const char *name_chosen(struct form *form, const struct field *field,
                               struct draft_answer *answer)
{
    struct arena *arena = &form->history->arena;
    const char *words = "";
    for (size_t i = 0; i < field->options_len && i < DRAFT_OPTIONS_MAX; i++) {
        const struct option *option = &field->options[i];
        if ((answer->chosen >> i & 1) != 0) {
            answer->details[i] = option->details_len > 0;
            words = arena_printf(arena, "%s%s%s", words,
                                 words[0] != '\0' ? history_say(form->history, "、", ", ") : "",
                                 say(form, option->name));
        }
        if (answer->details[i] != 0) {
            words = FORMAT(form, "%s（%s）", "%s (%s)", words, say(form, option->details[0].name));
        }
    }
    return words;
}

static const char *name_spot(struct form *form, struct draft_place *place)
{
    struct history *history = form->history;
    const struct catalogue *catalogue = history->catalogue;
    size_t first = chance_index(history, catalogue->roads_len);
    for (size_t i = 0; i < catalogue->roads_len; i++) {
        const struct road *road = &catalogue->roads[(first + i) % catalogue->roads_len];
        if (history_is_here(road->station) && road->landmarks_len > 0) {
            const struct landmark *landmark =
                &road->landmarks[chance_index(history, road->landmarks_len)];
            place->way = PLACE_WAY_STREET;
            str_copy(place->road, sizeof place->road, road->id);
            str_copy(place->landmark, sizeof place->landmark, landmark->id);
            return FORMAT(form, "%s，%s附近", "%s, %s", say(form, road->name),
                          say(form, landmark->name));
        }
    }
    return "";
}

static const char *name_home(struct form *form, enum place_scope scope, struct draft_place *place)
{
    struct arena *arena = &form->history->arena;
    const struct home *home = &form->visitor->home;
    const char *words = FORMAT(form, "%s %d 号楼", "%s, Building %d", say(form, home->estate->name),
                               home->building);
    place->way = PLACE_WAY_HOME;
    place->building = home->building;
    place->is_house = home->room == 0;
    str_copy(place->estate, sizeof place->estate, home->estate->id);
    if (scope == PLACE_DOOR && home->unit > 0) {
        place->unit = home->unit;
        words = FORMAT(form, "%s %d 单元", "%s, Unit %d", words, home->unit);
    }
    if (scope == PLACE_DOOR && home->room > 0) {
        str_copy(place->room, sizeof place->room, arena_printf(arena, "%d", home->room));
        words = FORMAT(form, "%s %d 室", "%s, Flat %d", words, home->room);
    }
    return words;
}

static const char *choose_half_day(struct form *form, const struct field *field,
                                   struct draft_answer *answer)
{
    struct history *history = form->history;
    day_number today = history_today(history);
    day_number day = calendar_add_working_days(&history->catalogue->calendar, today, 1);
    while (!calendar_is_service_day(&history->catalogue->calendar, field->days, day)) {
        day++;
    }
    bool is_afternoon = chance_percent(history, 50);
    answer->chosen = UINT64_C(1) << (2 * (day - today) + is_afternoon) % DRAFT_HALFDAYS_MAX;
    return FORMAT(form, "%s%s", "%s, %s",
                  text_date(&history->arena, history->lang, instant_of_day(day, 0)),
                  is_afternoon ? history_say(history, "下午", "afternoon")
                               : history_say(history, "上午", "morning"));
}

static const char *answer_field(struct form *form, const struct field *field,
                                struct draft_answer *answer)
{
    bool is_skipped = !field->is_required;
    switch (field->kind) {
    case FIELD_CHOICE:
    case FIELD_CHOICES:
        return name_chosen(form, field, answer);
    case FIELD_TEXT:
        str_copy(answer->text, sizeof answer->text, say(form, form->one->words));
        return answer->text;
    case FIELD_HALFDAYS:
        return choose_half_day(form, field, answer);
    case FIELD_PLACE:
        if (is_skipped) {
            return "";
        }
        return field->place == PLACE_SPOT ? name_spot(form, &answer->place)
                                          : name_home(form, field->place, &answer->place);
    case FIELD_NUMBER:
        answer->has_number = !is_skipped;
        answer->number =
            chance_between(form->history, field->min, field->min + (field->max - field->min) / 4);
        return arena_printf(&form->history->arena, "%d", answer->number);
    default:
        return "";
    }
}

/* Returns the request's personal data as JSON with the visitor's phone number added, or NULL if it
 * has none. It is added after the form is filled in, because a kiosk's form accepts no invented
 * phone number. */
static const char *with_phone(struct form *form)
{
    json_auto_t *sealed = json_loads(form->intent.person.json, 0, nullptr);
    if (sealed == nullptr) {
        return nullptr;
    }
    json_object_set_new(sealed, "phone", json_string(form->visitor->person.phone));
    SCOPED_FREE char *text = json_dumps(sealed, JSON_COMPACT);
    return arena_strdup(&form->history->arena, text);
}

/* Ticks the options that the case names. Returns false if the form lacks one of them. */
static bool choose_options(struct form *form)
{
    for (const char *at = form->one->answers; *at != '\0'; at += strspn(at, " ")) {
        size_t len = strcspn(at, " "), field, option;
        if (!request_find_answer(form->kind, arena_strndup(&form->history->arena, at, len), &field,
                                 &option) ||
            field >= DRAFT_ANSWERS_MAX || option >= DRAFT_OPTIONS_MAX) {
            return false;
        }
        form->draft.answers[field].chosen |= UINT64_C(1) << option;
        at += len;
    }
    return true;
}

static bool fill_in(struct form *form)
{
    const struct request_kind *kind = form->kind;
    const struct catalogue *catalogue = form->history->catalogue;
    const struct identity *person = &form->visitor->person;
    draft_begin_request(&form->draft, kind);
    if (!choose_options(form)) {
        return false;
    }
    for (size_t i = 0; i < kind->fields_len && i < DRAFT_ANSWERS_MAX; i++) {
        form->words[i] = (struct draft_words){say(form, kind->fields[i].label), ""};
        if (draft_applies(&form->draft, kind, i)) {
            form->words[i].answer = answer_field(form, &kind->fields[i], &form->draft.answers[i]);
        }
        if (draft_is_missing(&form->draft, kind, i)) {
            return false;
        }
    }
    str_copy(form->draft.contact.name, sizeof form->draft.contact.name, person->surname);
    draft_set_address(&form->draft, catalogue,
                      catalogue->addresses_len > 1 ? person->is_woman : -1);
    return intent_compose(&form->draft, catalogue, history_today(form->history), nullptr,
                          &form->intent) &&
           intent_show(&form->draft, kind, form->words, &form->intent);
}

static bool send(struct form *form, struct event *event)
{
    SCOPED_BUF body = {};
    act_new_ticket(form->history, event->id);
    intent_put_body(&form->intent, event->id, "hub", &body);
    struct act act = {
        .kind = OP_FILE, .sealed = with_phone(form), .erase_days = form->intent.person.erase_days};
    struct outcome outcome = act_submit(form->history, act, body.data);
    event->due_at = outcome.verdict.due_at;
    event->by = form->intent.file.grid[0] != '\0' && !form->kind->is_confidential ? MEMBER_OFFICER
                                                                                  : MEMBER_HEAD;
    return outcome.is_done;
}

/* Files the filled form as a work order that the manager enters at the hub. The hub assigns the
 * ticket number, and the op's body names a kiosk of the station (features/requests/jot.h). */
static bool enter_order(struct form *form, const struct work_order *order, struct event *event)
{
    struct history *history = form->history;
    const struct member *head = &history->staff[MEMBER_HEAD];
    struct op_id unused;
    SCOPED_BUF body = {};
    stead_make_ids(history->data.store, &history->env, OP_FILE, order->number, &unused, event->id);
    str_copy(form->intent.helper, sizeof form->intent.helper, head->id);
    intent_put_body(&form->intent, event->id, "hub", &body);
    work_order_add_to_body(order, &body);
    struct act act = {.kind = OP_FILE,
                      .by = head,
                      .sealed = with_phone(form),
                      .erase_days = form->intent.person.erase_days};
    struct outcome outcome = act_submit(
        history, act,
        arena_printf(&history->arena, "{\"kiosk\":\"%s\",%s", history->kiosk.id, body.data + 1));
    event->due_at = outcome.verdict.due_at;
    event->by = MEMBER_HEAD;
    return outcome.is_done;
}

/* Returns the request form filled in for the case `one` by a random resident, or NULL if that
 * fails. The caller frees it. */
static struct form *make_filled(struct history *history, const struct request_kind *kind,
                                const struct request_case *one)
{
    bool is_for_oneself_at_home = strstr(one->answers, "for-whom.me") != nullptr;
    struct form *form = xalloc(sizeof *form);
    form->history = history;
    form->kind = kind;
    form->one = one;
    form->visitor = residents_pick(history, is_for_oneself_at_home ? 65 : 25, 120);
    if (form->visitor == nullptr || !fill_in(form)) {
        history_warn("left out a request %s, because its form could not be filled in", kind->id);
        free(form);
        return nullptr;
    }
    return form;
}

bool request_form_send(struct history *history, const struct request_kind *kind,
                       const struct request_case *one, struct event *event)
{
    SCOPED_FREE struct form *form = make_filled(history, kind, one);
    return form != nullptr && send(form, event);
}

bool request_form_enter_order(struct history *history, const struct request_kind *kind,
                              const struct request_case *one, const struct work_order *order,
                              struct event *event)
{
    SCOPED_FREE struct form *form = make_filled(history, kind, one);
    return form != nullptr && enter_order(form, order, event);
}
