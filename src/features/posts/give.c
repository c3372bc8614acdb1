/* Lets staff hand chosen items of a colleague's work, such as open requests or residents in their
 * care, over to another account. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/phrase.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/staff/right.h"
#include "features/care/file.h"
#include "features/posts/pages.h"
#include "features/requests/notes.h"
#include "features/wardens/warden.h"

/* The id of the choice "nobody" in the list of accounts that can receive work. It takes a building
 * or an elderly resident away from a warden without naming a successor. No real account has this
 * id. */
#define NOBODY "no.body"

struct hand_over {
    struct ledger_call *call;
    /* The account whose work is handed over. If NULL, the work is the station's care files
     * (residents who get regular care) that have no suitable staff member in charge. */
    const struct member *whose;
    struct works works;
    struct member *receivers;
    size_t receivers_len;
};

static bool is_of_warden(const struct hand_over *giving)
{
    return giving->whose != nullptr && giving->whose->role == MEMBER_WARDEN;
}

static bool may_have(const struct ledger_call *call, const struct member *to,
                     const struct work *work)
{
    struct care_file file;
    switch (work->kind) {
    case WORK_REQUEST:
    case WORK_CALL_BACK:
        return right_to_have(call->store, work->id, to) == REASON_NONE;
    case WORK_FILE:
        return care_may_be_steward(to, call->station);
    case WORK_DAY_OFF:
        return care_file_find(call->store, work->id, &file) && care_may(to, &file);
    case WORK_BUILDING:
    case WORK_ELDER:
        break;
    }
    return !warden_has_left(call->store, to->id);
}

/* Fills `giving->receivers` with the active accounts that may take at least one of the items. */
static void list_receivers(struct hand_over *giving)
{
    struct ledger_call *call = giving->call;
    size_t (*list)(struct store *, const char *, struct member *, size_t) =
        is_of_warden(giving) ? member_list_wardens : member_list;
    size_t room = list(call->store, call->station, nullptr, 0), n = 0;
    struct member *all = arena_array(call->arena, room + 1, sizeof *all);
    (void)list(call->store, call->station, all, room);
    for (size_t i = 0; i < room && all[i].is_active; i++) {
        bool is_fit = false;
        for (size_t k = 0; !is_fit && k < giving->works.n; k++) {
            const struct work *work = &giving->works.all[k];
            is_fit = !str_equal(work->holder, all[i].id) && may_have(call, &all[i], work);
        }
        if (is_fit) {
            all[n++] = all[i];
        }
    }
    if (is_of_warden(giving)) {
        all[n++] = (struct member){.id = NOBODY};
    }
    giving->receivers = all;
    giving->receivers_len = n;
}

static const struct member *find_receiver(const struct hand_over *giving, const char *id)
{
    for (size_t i = 0; i < giving->receivers_len; i++) {
        if (str_equal(giving->receivers[i].id, id)) {
            return &giving->receivers[i];
        }
    }
    return nullptr;
}

static bool is_nobody(const struct member *to)
{
    return str_equal(to->id, NOBODY);
}

static const char *name_receiver(const struct ledger_call *call, const struct member *to)
{
    return is_nobody(to) ? say(call, MSG_POSTS_TAKE_BACK) : to->name;
}

static const char *describe_receiver(struct ledger_call *call, const struct member *to)
{
    const char *names[MEMBER_GRIDS_SIZE / 2];
    struct warden_charge charge;
    size_t n = 0;
    if (to->role == MEMBER_WARDEN) {
        warden_find_charge(call->store, to, &charge);
        return charge.estate == nullptr
                   ? say(call, MSG_WARDEN_ADMIN_NO_BUILDING)
                   : people_building_words(call->catalogue, call->lang, charge.estate->id,
                                           charge.building, call->arena);
    }
    for (size_t i = 0; i < call->catalogue->grids_len && n < sizeof names / sizeof names[0]; i++) {
        if (member_has_grid(to, call->catalogue->grids[i].id)) {
            names[n++] = text_in(call->catalogue->grids[i].name, call->lang);
        }
    }
    if (n > 0) {
        return text_join(call->arena, call->lang, names, n);
    }
    return is_nobody(to) ? nullptr
                         : text_word(call->lang, "counter_role", member_role_word(to->role));
}

const char *posts_find_obstacle(struct ledger_call *call, const struct member *to,
                                struct works works)
{
    struct warden_charge charge = {.estate = nullptr};
    if (is_nobody(to)) {
        return nullptr;
    }
    if (to->role == MEMBER_WARDEN) {
        warden_find_charge(call->store, to, &charge);
    }
    size_t elders = charge.elders_len;
    for (struct work *work = works.all; work < works.all + works.n; work++) {
        elders += work->kind == WORK_ELDER && warden_find_elder(&charge, work->id) == nullptr;
        if (!may_have(call, to, work)) {
            work_open(call, work);
            return say(call, MSG_POSTS_CANNOT, to->name, work->label);
        }
        if (work->kind == WORK_BUILDING && charge.estate != nullptr &&
            (!str_equal(charge.estate->id, work->id) || charge.building != work->building)) {
            return say(call, MSG_POSTS_HAS_BUILDING, to->name);
        }
    }
    return elders > WARDEN_ELDERS_MAX ? say(call, MSG_POSTS_TOO_MANY, WARDEN_ELDERS_MAX) : nullptr;
}

struct ledger_deed *posts_make_deed(struct ledger_call *call, const struct work *work,
                                    const struct member *to, const char *note)
{
    if (work->kind == WORK_DAY_OFF) {
        return ledger_deed(
            call, OP_CARE_BEGIN,
            json_pack("{ss ss ss}", "person", work->id, "care", work->care, "caller", to->id),
            nullptr, nullptr, "");
    }
    json_t *body = is_nobody(to) ? json_object() : json_pack("{ss}", "to", to->id);
    if (work->kind == WORK_REQUEST) {
        json_object_set_new(body, "note", json_string(phrase_get(LANG_ZH, MSG_POSTS_NOTE)));
        json_object_set_new(body, "former", json_string(work->holder));
    } else if (work->kind == WORK_CALL_BACK) {
        json_object_set_new(body, "result", json_string(CALL_BACK_PASSED));
    }
    if (work->kind <= WORK_CALL_BACK) {
        json_object_set_new(body, "ticket", json_string(work->id));
        struct ledger_deed *deed =
            ledger_deed(call, work->kind == WORK_REQUEST ? OP_TRANSFER : OP_CALL_BACK, body,
                        note[0] != '\0' ? json_pack("{ss}", "note", note) : nullptr, nullptr, "");
        deed->erase_days = request_notes_erase_days(call->store, work->id);
        return deed;
    }
    if (work->kind != WORK_BUILDING) {
        json_object_set_new(body, "person", json_string(work->id));
    }
    if (work->kind == WORK_FILE) {
        return ledger_deed(call, OP_CARE_STEWARD, body, nullptr, nullptr, "");
    }
    json_object_set_new(body, "station", json_string(call->station));
    json_object_set_new(body, "member", json_string(work->holder));
    return ledger_deed(call, OP_WARDEN_PASS, body, nullptr, nullptr, "");
}

const char *posts_say_given(struct ledger_call *call, const struct member *to, int64_t n)
{
    return is_nobody(to) ? say(call, MSG_POSTS_TAKEN_BACK, n)
                         : say(call, MSG_POSTS_GIVEN, n, to->name);
}

/* ---- in a browser ---- */

static const struct member *ask_receiver(const struct hand_over *giving)
{
    struct ledger_call *call = giving->call;
    struct ledger_option *options =
        arena_array(call->arena, giving->receivers_len + 1, sizeof *options);
    for (size_t i = 0; i < giving->receivers_len; i++) {
        const struct member *to = &giving->receivers[i];
        options[i] = (struct ledger_option){
            .id = to->id, .label = name_receiver(call, to), .line = describe_receiver(call, to)};
    }
    return find_receiver(
        giving, ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                         .name = "to",
                                                         .label = say(call, MSG_POSTS_TO_WHOM),
                                                         .width = 4,
                                                         .options = options,
                                                         .options_len = giving->receivers_len}));
}

const struct member *posts_ask_receiver(struct ledger_call *call, const struct member *whose,
                                        struct works works)
{
    struct hand_over giving = {.call = call, .whose = whose, .works = works};
    list_receivers(&giving);
    if (giving.receivers_len == 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTS_NO_RECEIVER), nullptr);
        return nullptr;
    }
    return ask_receiver(&giving);
}

/* ---- at a kiosk, where items are handed over one at a time ---- */

static void show_receivers(const struct hand_over *giving)
{
    struct ledger_call *call = giving->call;
    ledger_heading(call, say(call, MSG_POSTS_TO_WHOM));
    for (size_t i = 0; i < giving->receivers_len; i++) {
        const struct member *to = &giving->receivers[i];
        ledger_add(
            call, (struct outline_part){.kind = OUTLINE_ROW,
                                        .id = LP(call, "to.%zu", i + 1),
                                        .icon = "steward",
                                        .label = name_receiver(call, to),
                                        .line = describe_receiver(call, to),
                                        .go = LP(call, "posts/give/%s/%s", call->args[1], to->id)});
    }
}

static void show_rows(const struct hand_over *giving, const struct member *to)
{
    struct ledger_call *call = giving->call;
    struct works works = giving->works;
    ledger_title(call,
                 is_nobody(to) ? name_receiver(call, to) : say(call, MSG_POSTS_GIVE_TO, to->name),
                 say(call, MSG_POSTS_GIVE_TOUCH));
    /* Show the note about handing over requests only if the list has a request. Requests are sorted
     * first, so it is enough to test the first item. */
    if (works.all[0].kind == WORK_REQUEST) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTS_GIVE_REQUESTS), nullptr);
    }
    struct ledger_window window = ledger_window(call, works.n);
    for (struct work *work = works.all + window.from; work < works.all + window.until; work++) {
        struct outline_part row = work_make_row(call, work);
        row.id = LP(call, "work.%td", work - works.all + 1);
        if (!str_equal(work->holder, to->id) &&
            posts_find_obstacle(call, to, (struct works){work, 1}) == nullptr) {
            struct ledger_deed *deed = posts_make_deed(call, work, to, "");
            deed->said = posts_say_given(call, to, 1);
            row.deed = deed;
        } else {
            row.state = OUTLINE_DISABLED;
        }
        ledger_add(call, row);
    }
}

bool posts_show_give(struct ledger_call *call, const struct member *whose)
{
    struct hand_over giving = {.call = call, .whose = whose, .works = work_list(call, whose)};
    list_receivers(&giving);
    const struct member *to = find_receiver(&giving, call->args[2]);
    ledger_title(call, say(call, MSG_POSTS_GIVE), whose != nullptr ? whose->name : nullptr);
    call->page.up = whose != nullptr ? LP(call, "posts/of/%s", whose->id) : "posts";
    if (giving.works.n == 0) {
        if (!work_put_untold(call, whose)) {
            ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTS_NO_WORK), nullptr);
        }
    } else if (giving.receivers_len == 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_POSTS_NO_RECEIVER), nullptr);
    } else if (to == nullptr) {
        show_receivers(&giving);
    } else {
        show_rows(&giving, to);
    }
    return true;
}
