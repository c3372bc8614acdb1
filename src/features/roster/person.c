/* One person's page, and how what stands on it is corrected. */
#include <jansson.h>

#include "base/str.h"
#include "core/domain/phone.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/roster/pages.h"

enum { NAME_MOST = 20, PHONE_MOST = 13 };

#define X(name, word) {word, MSG_ROSTER_WAY_##name},
const struct roster_way roster_ways[] = {ROSTER_WAY_LIST(X){0}};
#undef X

const char *roster_way_name(const struct roster_view *view, const char *word)
{
    for (const struct roster_way *way = roster_ways; way->word != NULL; way++) {
        if (str_equal(way->word, word)) {
            return LT(view->call, way->name);
        }
    }
    return NULL;
}

const struct roster_card *roster_find_person(const struct roster_view *view, const char *id)
{
    for (size_t i = 0; i < view->people.n; i++) {
        if (str_equal(view->people.at[i].id, id)) {
            return &view->people.at[i];
        }
    }
    return NULL;
}

size_t roster_members(const struct roster_view *view, struct member **out)
{
    size_t room = member_list(view->call->store, view->call->station, NULL, 0) + 1;
    *out = arena_array(view->call->arena, room, sizeof **out);
    size_t n = member_list(view->call->store, view->call->station, *out, room);
    n = n < room ? n : room;
    while (n > 0 && !(*out)[n - 1].is_active) {
        n--;
    }
    return n;
}

bool roster_ask_contact(const struct roster_view *view, const char *path, const char *step,
                        struct roster_contact before)
{
    struct ledger_call *call = view->call;
    if (str_equal(step, "name")) {
        ledger_title(call, LT(call, MSG_ROSTER_NAME), NULL);
        ledger_ask(call, (struct ledger_input){LEDGER_TEXT, "name", before.name, NAME_MOST, false,
                                               LP(call, "%s/phone", path)});
    } else if (str_equal(step, "phone")) {
        ledger_title(call, LT(call, MSG_ROSTER_PHONE), LT(call, MSG_ROSTER_PHONE_LINE));
        ledger_ask(call, (struct ledger_input){LEDGER_PHONE, "phone", before.phone, PHONE_MOST,
                                               true, LP(call, "%s/ok", path)});
        call->page.up = LP(call, "%s/name", path);
    }
    return call->page.input.kind != LEDGER_NO_INPUT;
}

bool roster_ask_again(const struct roster_view *view, const char *path, const char *phone)
{
    if (phone[0] == '\0' || phone_is_whole(phone)) {
        return false;
    }
    ledger_note(view->call, OUTLINE_WRONG, LT(view->call, MSG_PEOPLE_BAD_PHONE), NULL);
    return roster_ask_contact(view, path, "phone", (struct roster_contact){0});
}

void roster_seal(const struct roster_view *view, struct ledger_deed *deed,
                 struct roster_contact contact)
{
    struct ledger_call *call = view->call;
    struct buf personal = {0};
    ledger_fact(call, LT(call, MSG_ROSTER_NAME), contact.name);
    ledger_fact(call, LT(call, MSG_ROSTER_PHONE), text_phone(call->arena, contact.phone));
    buf_puts(&personal, "{\"name\":");
    buf_put_json(&personal, contact.name);
    put_text(&personal, "phone", contact.phone);
    deed->personal = LP(call, "%s}", personal.data);
    deed->erase_days = ROSTER_ERASE_DAYS;
    keys_wipe(personal.data, personal.len);
    buf_fini(&personal);
}

/* ---- corrections ---- */

static const char *path_of(const struct roster_view *view, const struct roster_card *person)
{
    return LP(view->call, "roster/person/%s", person->id);
}

/* One of the values that this note can have. */
static void put_value(const struct roster_view *view, const struct roster_card *person,
                      const char *key, const char *value, const char *label)
{
    json_t *body = json_pack("{s:s, s:s}", "person", person->id, key, value);
    ledger_add(view->call,
               (struct outline_part){
                   .kind = OUTLINE_CHOICE,
                   .id = LP(view->call, "pick.%.50s", value[0] != '\0' ? value : "none"),
                   .label = label,
                   .state = str_equal(row_text(person->notes, key), value) ? OUTLINE_CHOSEN
                                                                           : OUTLINE_PLAIN,
                   .deed = roster_deed(view, OP_ROSTER_CHANGE, body, path_of(view, person),
                                       MSG_ROSTER_NOTED)});
}

static bool show_values(const struct roster_view *view, const struct roster_card *person,
                        const char *key)
{
    struct ledger_call *call = view->call;
    if (str_equal(key, "background")) {
        ledger_title(call, LT(call, MSG_ROSTER_BACKGROUND), NULL);
        for (size_t i = 0; i < view->roster->backgrounds.n; i++) {
            const struct roster_term *one = &view->roster->backgrounds.at[i];
            put_value(view, person, key, one->id, roster_text(view, one->name));
        }
    } else if (str_equal(key, "way")) {
        ledger_title(call, LT(call, MSG_ROSTER_WAY), NULL);
        for (const struct roster_way *way = roster_ways; way->word != NULL; way++) {
            put_value(view, person, key, way->word, LT(call, way->name));
        }
    } else if (str_equal(key, "member")) {
        struct member *members;
        ledger_title(call, LT(call, MSG_ROSTER_BADGE), NULL);
        put_value(view, person, key, "", LT(call, MSG_ROSTER_NO_BADGE));
        for (size_t i = 0, n = roster_members(view, &members); i < n; i++) {
            put_value(view, person, key, members[i].id, members[i].name);
        }
    }
    return call->page.outline.n > 0;
}

static bool show_new_contact(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    struct roster_contact typed = {ledger_typed(call, "name"), ledger_typed(call, "phone")};
    if (roster_ask_again(view, path_of(view, person), typed.phone)) {
        return true;
    }
    struct ledger_deed *deed =
        roster_deed(view, OP_ROSTER_CHANGE, json_pack("{s:s}", "person", person->id),
                    path_of(view, person), MSG_ROSTER_NOTED);
    ledger_title(call, LT(call, MSG_ROSTER_CHECK), NULL);
    roster_seal(view, deed, typed);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "roster.save",
                                           .label = LT(call, MSG_ROSTER_SAVE),
                                           .deed = deed});
    call->page.up = LP(call, "%s/phone", path_of(view, person));
    return typed.name[0] != '\0';
}

/* ---- the page ---- */

static void put_who(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    ledger_fact(call, LT(call, MSG_ROSTER_NAME), roster_name(view, person));
    ledger_fact(call, LT(call, MSG_ROSTER_PHONE),
                text_phone(call->arena, roster_open(view, person->sealed).phone));
    ledger_fact(call, LT(call, MSG_ROSTER_PLACE), roster_place_name(view, person->notes));
}

static const char *team_of(const struct roster_view *view, const struct roster_card *person)
{
    const char *grid = row_text(person->notes, "grid");
    return grid[0] != '\0' ? LP(view->call, "roster/team/%s", grid) : "roster/team";
}

static void show_end(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    ledger_title(call, LT(call, MSG_ROSTER_END),
                 LF(call, MSG_ROSTER_END_LINE, LN(call, ROSTER_ERASE_DAYS)));
    put_who(view, person);
    ledger_add(call,
               (struct outline_part){.kind = OUTLINE_MAIN,
                                     .id = "roster.save",
                                     .label = LT(call, MSG_ROSTER_END),
                                     .deed = roster_deed(view, OP_ROSTER_END,
                                                         json_pack("{s:s}", "person", person->id),
                                                         team_of(view, person), MSG_ROSTER_ENDED)});
}

static void put_abilities(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    for (size_t i = 0; i < view->roster->abilities.n; i++) {
        const struct roster_term *one = &view->roster->abilities.at[i];
        bool is_able =
            json_object_get(json_object_get(person->notes, "abilities"), one->id) != NULL;
        json_t *body =
            json_pack("{s:s, s:s}", "person", person->id, is_able ? "unable" : "able", one->id);
        if (i == 0) {
            ledger_heading(call, LT(call, MSG_ROSTER_ABILITIES));
        }
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TOOL,
                             .id = LP(call, "can.%s", one->id),
                             .label = roster_text(view, one->name),
                             .state = is_able ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .deed = roster_deed(view, OP_ROSTER_CHANGE, body, NULL,
                                                 is_able ? MSG_ROSTER_UNDONE : MSG_ROSTER_NOTED)});
    }
}

static void put_corrections(const struct roster_view *view, const struct roster_card *person)
{
    static const struct {
        const char *word;
        enum msg label;
    } tools[] = {{"name", MSG_ROSTER_NAME_PHONE},
                 {"background", MSG_ROSTER_BACKGROUND},
                 {"way", MSG_ROSTER_WAY},
                 {"member", MSG_ROSTER_BADGE},
                 {"end", MSG_ROSTER_END}};
    struct ledger_call *call = view->call;
    ledger_heading(call, LT(call, MSG_ROSTER_CORRECT));
    roster_link(view, OUTLINE_TOOL, "change.post", LT(call, MSG_ROSTER_POST_PLACE),
                LP(call, "roster/enter/%s", person->id), false);
    for (size_t i = 0; i < sizeof tools / sizeof tools[0]; i++) {
        roster_link(view, OUTLINE_TOOL, LP(call, "change.%s", tools[i].word),
                    LT(call, tools[i].label),
                    LP(call, "%s/%s", path_of(view, person), tools[i].word), false);
    }
}

static void show_card(const struct roster_view *view, const struct roster_card *person)
{
    struct ledger_call *call = view->call;
    const json_t *notes = person->notes;
    const char *post = roster_term_name(view, view->roster->posts, row_text(notes, "post"));
    const char *member = row_text(notes, "member"), *from = row_text(notes, "from");
    ledger_title(call, post[0] != '\0' ? post : LT(call, MSG_ROSTER_TITLE), NULL);
    put_who(view, person);
    ledger_fact(call, LT(call, MSG_ROSTER_BACKGROUND),
                roster_term_name(view, view->roster->backgrounds, row_text(notes, "background")));
    ledger_fact(call, LT(call, MSG_ROSTER_SINCE),
                LP(call, "%s · %s", roster_day_name(view, (day_number)row_int(notes, "since")),
                   roster_way_name(view, row_text(notes, "way")) != NULL
                       ? roster_way_name(view, row_text(notes, "way"))
                       : ""));
    ledger_fact(call, LT(call, MSG_ROSTER_BADGE),
                member[0] ? ledger_member_name(call, member) : NULL);
    roster_put_courses(view, person);
    put_abilities(view, person);
    put_corrections(view, person);
    if (roster_own_offer(view, from) != 0) {
        roster_link(view, OUTLINE_MAIN, "roster.matter", LT(call, MSG_ROSTER_TO_MATTER),
                    LP(call, LEDGER_TO_MATTER "%s", from), false);
    }
    call->page.up = team_of(view, person);
}

bool roster_show_person(struct roster_view *view)
{
    const struct roster_card *person = roster_find_person(view, view->call->args[1]);
    const char *step = view->call->args[2];
    if (person == NULL) {
        return false;
    }
    if (step[0] == '\0') {
        show_card(view, person);
        return true;
    }
    if (str_equal(step, "end")) {
        show_end(view, person);
        return true;
    }
    ledger_form(view->call, MSG_ROSTER_NAME_PHONE, path_of(view, person));
    return str_equal(step, "ok") ? show_new_contact(view, person)
                                 : show_values(view, person, step) ||
                                       roster_ask_contact(view, path_of(view, person), step,
                                                          roster_open(view, person->sealed));
}
