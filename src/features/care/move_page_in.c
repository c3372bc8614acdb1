/* The pages for a resident who moves in: what the new station sees before it decides, and the form
 * that accepts the transfer. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/say.h"
#include "core/pages/form.h"
#include "core/pages/privacy.h"
#include "core/staff/member.h"
#include "core/store/body.h"
#include "features/care/move_pages.h"
#include "features/residents/content.h"
#include "features/residents/details.h"
#include "features/residents/pages.h"
#include "features/residents/pick.h"

struct arrival {
    struct care_move move;
    struct care_file file; /* the care file at the old station; `standing` is from there too */
    struct care_standing standing;
    struct person_details details;
    const struct care_plan *plan; /* the new station's care plan */
    const char *origin;           /* the old station's name */
};

bool care_move_may_accept(const struct ledger_call *call, const struct care_move *move)
{
    return move->state == MOVE_WAITING && str_equal(move->station, call->station) &&
           people_may(call, move->grid);
}

static bool open_arrival(struct ledger_call *call, struct arrival *out)
{
    if (!care_move_find(call->store, call->args[1], &out->move) ||
        !care_move_may_accept(call, &out->move) ||
        !care_file_find(call->store, call->args[1], &out->file)) {
        return false;
    }
    json_auto_t *sealed = ledger_open(call, out->file.person.op);
    if (sealed == nullptr) {
        return false;
    }
    out->details = person_details_take(sealed, call->arena);
    care_stand(call->store, &out->file, call->now, &out->standing);
    out->plan = catalogue_find_care(call->catalogue, call->station);
    out->origin = care_move_name_station(call->catalogue, out->move.origin, call->lang);
    privacy_set_title(call, out->details.name,
                      details_describe(&out->details, call->now, call->lang, call->arena),
                      say(call, MSG_MOVE_ACCEPT_TITLE));
    return true;
}

/* ---- kinds of care ---- */

/* Returns how badly a kind of care at the new station matches the resident's kind at the old one;
 * lower is better. A kind that is given more often is a better match than one that is given less
 * often. */
static int32_t measure_distance(const struct care_kind *old, const struct care_kind *kind)
{
    int32_t more = kind->every_days - old->every_days;
    return 2 * (more > 0 ? CARE_EVERY_DAYS_MAX + more : -more) + !str_equal(old->id, kind->id);
}

/* Returns the new station's kind of care that best continues `due`, the resident's care at the old
 * station, or NULL. A curtain check (looking whether the curtain was opened) never continues,
 * because it was agreed for the old home's window. */
static const struct care_kind *match_kind(const struct care_plan *plan, const struct care_due *due)
{
    const struct care_kind *best = nullptr;
    for (size_t i = 0; plan != nullptr && i < plan->kinds_len; i++) {
        const struct care_kind *kind = &plan->kinds[i];
        if (kind->way == due->kind->way && kind->way != CARE_BY_CURTAIN &&
            (!kind->needs_consent || due->consent[0] != '\0') &&
            (best == nullptr ||
             measure_distance(due->kind, kind) < measure_distance(due->kind, best))) {
            best = kind;
        }
    }
    return best;
}

static void put_care(struct ledger_call *call, const struct arrival *arrival)
{
    const char *going_on[CARE_KINDS_MAX], *anew[CARE_KINDS_MAX];
    size_t going_on_len = 0, anew_len = 0;
    for (size_t i = 0; i < arrival->standing.dues_len; i++) {
        const struct care_due *due = &arrival->standing.dues[i];
        const struct care_kind *kind = match_kind(arrival->plan, due);
        if (kind != nullptr) {
            going_on[going_on_len++] = text_in(kind->name, call->lang);
        } else {
            anew[anew_len++] = text_in(due->kind->name, call->lang);
        }
    }
    ledger_fact(call, say(call, MSG_CARE_ESCAPE),
                say(call, arrival->file.is_carried ? MSG_CARE_CARRIED : MSG_CARE_CALLED));
    ledger_fact(call, say(call, MSG_MOVE_KINDS_GO_ON),
                text_join(call->arena, call->lang, going_on, going_on_len));
    ledger_fact(call, say(call, MSG_MOVE_KINDS_ANEW),
                text_join(call->arena, call->lang, anew, anew_len));
    if (going_on_len == 0) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MOVE_KINDS_NONE), nullptr);
    }
}

static json_t *make_cares(const struct arrival *arrival)
{
    json_t *cares = json_object();
    for (size_t i = 0; i < arrival->standing.dues_len; i++) {
        const struct care_due *due = &arrival->standing.dues[i];
        const struct care_kind *kind = match_kind(arrival->plan, due);
        if (kind != nullptr) {
            json_object_set_new(cares, kind->id, json_string(due->kind->id));
        }
    }
    return cares;
}

/* ---- deciding ---- */

static void put_refusals(struct ledger_call *call, const char *person)
{
    ledger_heading(call, say(call, MSG_MOVE_DECLINE_WHY));
    for (size_t i = 0; i < CARE_MOVE_WHYS; i++) {
        json_t *body = json_pack("{ss ss}", "person", person, "why", care_move_whys[i]);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "decline.%s", care_move_whys[i]),
                             .label = text_word(call->lang, "move_why", care_move_whys[i]),
                             .deed = ledger_deed(call, OP_CARE_MOVE_END, body, nullptr, "moves",
                                                 say(call, MSG_MOVE_DECLINE_SAID))});
    }
}

bool care_move_show_in(struct ledger_call *call)
{
    struct arrival arrival;
    if (!open_arrival(call, &arrival)) {
        return false;
    }
    if (str_equal(call->args[2], "decline")) {
        put_refusals(call, arrival.move.person);
        return true;
    }
    const struct person_details *details = &arrival.details;
    bool has_alert = care_is_pressing(&arrival.standing);
    call->page.up = "moves";
    ledger_note(call, has_alert ? OUTLINE_WRONG : OUTLINE_INFO,
                say(call, has_alert ? MSG_MOVE_ALERT : MSG_MOVE_ACCEPT_LINE, arrival.origin),
                nullptr);
    ledger_fact(call, say(call, MSG_CARE_PHONE), text_phone(call->arena, details->phone));
    ledger_fact(call, say(call, MSG_CARE_CONTACT),
                care_join(call, details->contact, text_phone(call->arena, details->contact_phone)));
    care_move_put_facts(call, &arrival.move);
    ledger_fact(call, say(call, MSG_MOVE_LAST_SEEN),
                care_move_say_last_seen(call, arrival.move.person));
    put_care(call, &arrival);
    ledger_tool(call, "move.decline", "close", MSG_MOVE_DECLINE,
                LP(call, "moves/in/%s/decline", arrival.move.person));
    if (!has_alert && arrival.plan != nullptr) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_MAIN,
                                         .id = "move.accept",
                                         .label = say(call, MSG_MOVE_ACCEPT),
                                         .go = LP(call, "moves/accept/%s", arrival.move.person)});
    }
    return true;
}

/* ---- accepting ---- */

/* Returns the new station's classes of need that correspond to `classes`. Each station has its own,
 * so they are matched by id or by name. */
static const char *match_classes(struct ledger_call *call, const char *classes)
{
    size_t n = 0;
    const struct ledger_option *own = pick_class_options(call, &n);
    const char *matched = "";
    for (size_t i = 0; i < catalogue_len_ever(call->catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *old = catalogue_hardship_ever(call->catalogue, i);
        for (size_t k = 0; classes_have(classes, old->id) && k < n; k++) {
            if (str_equal(own[k].id, old->id) ||
                str_equal(own[k].label, text_in(old->name, call->lang))) {
                matched = classes_with(matched, own[k].id, true, call->arena);
            }
        }
    }
    return matched;
}

/* Adds the form field that asks which community worker will look after the resident. A worker of
 * the new home's area (grid) is suggested, and otherwise the staff member who accepts the
 * transfer. */
static const char *ask_steward(struct ledger_call *call, const struct estate *estate)
{
    size_t room = member_list(call->store, call->station, nullptr, 0) + 1, n = 0;
    struct member *all = arena_array(call->arena, room, sizeof *all);
    struct ledger_option *options = arena_array(call->arena, room, sizeof *options);
    size_t listed = member_list(call->store, call->station, all, room);
    const char *grid = estate != nullptr ? estate->grid : "";
    const char *suggested = member_has_grid(call->member, grid) ? call->member->id : nullptr;
    for (size_t i = 0; i < listed && i < room; i++) {
        if (care_may_be_steward(&all[i], call->station)) {
            options[n++] = (struct ledger_option){.id = all[i].id, .label = all[i].name};
            suggested =
                suggested == nullptr && member_has_grid(&all[i], grid) ? all[i].id : suggested;
        }
    }
    return ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                    .name = "steward",
                                    .label = say(call, MSG_CARE_STEWARD),
                                    .stored = suggested != nullptr ? suggested : call->member->id,
                                    .is_default = true,
                                    .is_menu = true,
                                    .width = 2,
                                    .options = options,
                                    .options_len = n});
}

bool care_move_show_accept(struct ledger_call *call)
{
    struct arrival arrival;
    struct care_file own;
    if (!open_arrival(call, &arrival) || arrival.plan == nullptr) {
        return false;
    }
    call->page.up = LP(call, "moves/in/%s", arrival.move.person);
    ledger_form(call, MSG_MOVE_ACCEPT_TITLE, LP(call, "moves/accept/%s", arrival.move.person));
    care_move_put_facts(call, &arrival.move);
    arrival.details.classes = match_classes(call, arrival.details.classes);
    json_t *body = people_ask_arrival(call, arrival.move.estate, &arrival.details);
    const char *known = arena_strdup(call->arena, row_text(body, "person"));
    const char *steward = call->member->id;
    if (care_file_find(call->store, known, &own) && !own.is_over && own.steward[0] != '\0') {
        ledger_fact(call, say(call, MSG_CARE_STEWARD), ledger_member_name(call, own.steward));
    } else {
        steward =
            ask_steward(call, catalogue_find_estate(call->catalogue, row_text(body, "estate")));
    }
    struct ledger_deed *deed = nullptr;
    if (body != nullptr) {
        json_object_update_new(body, json_pack("{ss ss so}", "arrives", arrival.move.person,
                                               "steward", steward, "cares", make_cares(&arrival)));
        deed = pick_save(call, body, &arrival.details,
                         LP(call, "care/file/%s", known[0] != '\0' ? known : LEDGER_OP),
                         say(call, MSG_MOVE_ACCEPTED));
    }
    ledger_submit(call, "move.save", say(call, MSG_MOVE_ACCEPT_SAVE), deed);
    return true;
}
