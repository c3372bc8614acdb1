/* The form with which somebody takes a post, or with which their card is corrected. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/catalogue/building.h"
#include "core/domain/phone.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/msg/register.h"
#include "core/i18n/msg/teams.h"
#include "core/store/internal.h"
#include "features/roster/pages.h"

#define FROM_STEP "from."
#define NO_MEMBER "-"
enum { ARG_POST = 2, ARG_PLACE, NAME_MOST = 20, PHONE_MOST = 13 };

struct entry {
    const struct roster_view *view;
    const struct roster_card *person; /* NULL: a new one */
    const json_t *notes;              /* what the form begins with */
    json_t *body;
};

int64_t roster_own_offer(const struct roster_view *view, const char *ticket)
{
    const struct ledger_call *call = view->call;
    int64_t op = 0;
    for (size_t i = 0; op == 0 && i < view->roster->requests_len; i++) {
        op = db_int(call->store->db, 0,
                    "SELECT op FROM request r WHERE ticket = ?1 AND kind = ?2"
                    " AND " REQUEST_IS_WITH("?3"),
                    "sss", ticket, view->roster->requests[i], call->member->id);
    }
    return op;
}

/* Adds a field for the note `name`, whose value is a text or a number. */
static const char *ask(const struct entry *entry, const char *name, enum msg label,
                       const struct ledger_option *options, size_t n, bool refreshes)
{
    struct ledger_call *call = entry->view->call;
    int64_t number = row_int(entry->notes, name);
    return ledger_field(call,
                        (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                              .name = name,
                                              .label = LT(call, label),
                                              .stored = number != 0 ? LN(call, number)
                                                                    : row_text(entry->notes, name),
                                              .is_default = entry->person == NULL,
                                              .refreshes = refreshes,
                                              .is_menu = true,
                                              .options = options,
                                              .options_len = n});
}

static void set(const struct entry *entry, const char *name, const char *value)
{
    json_object_set_new(entry->body, name, json_string(value));
}

/* ---- the place ---- */

/* Asks for one of the estate's buildings, or without an estate for a unit. */
static int64_t ask_number(const struct entry *entry, const char *name, enum msg label,
                          const struct estate *estate, const struct building_run *runs,
                          size_t runs_len)
{
    struct ledger_call *call = entry->view->call;
    size_t n = 0;
    for (size_t r = 0; r < runs_len; r++) {
        n += (size_t)(runs[r].last - runs[r].first + 1);
    }
    struct ledger_option *options = arena_array(call->arena, n + 1, sizeof *options);
    n = 0;
    for (size_t r = 0; r < runs_len; r++) {
        for (int32_t at = runs[r].first; at <= runs[r].last; at++) {
            const char *words =
                estate != NULL ? building_name(estate, at, BUILDING_USUAL, call->lang, call->arena)
                               : LF(call, MSG_PLACE_UNIT_NAME, LN(call, at));
            options[n++] = (struct ledger_option){.id = LN(call, at), .label = words};
        }
    }
    int64_t number = 0;
    (void)str_to_int(ask(entry, name, label, options, n, true), 1, INT32_MAX, &number);
    json_object_set_new(entry->body, name, json_integer(number));
    return number;
}

static void ask_place(const struct entry *entry, enum post_level level)
{
    struct ledger_call *call = entry->view->call;
    const struct catalogue *all = call->catalogue;
    struct ledger_option *options = NULL;
    if (level == POST_OF_GRID) {
        size_t grids = roster_list_grids(entry->view, &options);
        set(entry, "grid", ask(entry, "grid", MSG_ROSTER_WHICH_PLACE, options, grids, false));
    }
    if (level < POST_OF_BUILDING) {
        return;
    }
    size_t n = 0;
    options = arena_array(call->arena, all->estates_len + 1, sizeof *options);
    for (size_t i = 0; i < all->estates_len; i++) {
        if (str_equal(all->estates[i].station, call->station)) {
            options[n++] = (struct ledger_option){
                .id = all->estates[i].id, .label = text_in(all->estates[i].name, call->lang)};
        }
    }
    const struct estate *estate =
        catalogue_find_estate(all, ask(entry, "estate", MSG_CARE_ESTATE, options, n, true));
    if (estate == NULL) {
        return;
    }
    set(entry, "grid", estate->grid);
    set(entry, "estate", estate->id);
    const struct building_run *run =
        building_find_run(estate, ask_number(entry, "building", MSG_ROSTER_BUILDING, estate,
                                             estate->buildings, estate->buildings_len));
    if (run != NULL && level == POST_OF_UNIT) {
        int32_t units = run->has_typed_doors ? TYPED_DOORS_UNITS : run->units;
        (void)ask_number(entry, "unit", MSG_ROSTER_UNIT, NULL,
                         &(struct building_run){.first = 1, .last = units}, 1);
    }
}

static void ask_post(const struct entry *entry)
{
    const struct roster_view *view = entry->view;
    struct roster_terms posts = view->roster->posts, backgrounds = view->roster->backgrounds;
    const struct roster_term *post =
        roster_find_term(posts, ask(entry, "post", MSG_ROSTER_WHICH_POST,
                                    roster_list_terms(view, posts), posts.n, true));
    if (post != NULL) {
        set(entry, "post", post->id);
        ask_place(entry, post->post_level);
    }
    set(entry, "background",
        ask(entry, "background", MSG_ROSTER_BACKGROUND, roster_list_terms(view, backgrounds),
            backgrounds.n, false));
#define X(name, word) {.id = (word), .label = LT(view->call, MSG_ROSTER_WAY_##name)},
    const struct ledger_option ways[] = {ROSTER_WAY_LIST(X)};
#undef X
    set(entry, "way", ask(entry, "way", MSG_ROSTER_WAY, ways, sizeof ways / sizeof ways[0], false));
}

/* ---- who ---- */

/* An account that has ended stays on the card until another is chosen. Returns whether the person
 * has one. */
static bool ask_member(const struct entry *entry)
{
    struct ledger_call *call = entry->view->call;
    const char *was = row_text(entry->notes, "member");
    struct member *members;
    size_t all = roster_members(entry->view, &members), n = 0;
    struct ledger_option *options = arena_array(call->arena, all + 2, sizeof *options);
    bool is_listed = was[0] == '\0';
    options[n++] = (struct ledger_option){.id = NO_MEMBER, .label = LT(call, MSG_ROSTER_NO_BADGE)};
    for (size_t i = 0; i < all; i++) {
        options[n++] = (struct ledger_option){.id = members[i].id, .label = members[i].name};
        is_listed = is_listed || str_equal(members[i].id, was);
    }
    if (!is_listed) {
        options[n++] = (struct ledger_option){.id = was, .label = ledger_member_name(call, was)};
    }
    bool is_asked = entry->person == NULL && !call->is_browser;
    const char *id = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                              .name = "member",
                                                              .label = LT(call, MSG_ROSTER_BADGE),
                                                              .stored = was[0] != '\0' ? was
                                                                        : is_asked     ? NULL
                                                                                       : NO_MEMBER,
                                                              .is_default = entry->person == NULL,
                                                              .refreshes = true,
                                                              .is_menu = true,
                                                              .options = options,
                                                              .options_len = n});
    id = str_equal(id, NO_MEMBER) ? "" : id;
    if (!str_equal(id, was)) {
        set(entry, "member", id);
    }
    return id[0] != '\0';
}

/* Returns what is to be sealed, or NULL if the card's envelope stays. */
static json_t *ask_contact(const struct entry *entry, struct roster_contact was, bool has_member)
{
    struct ledger_call *call = entry->view->call;
    bool is_hidden = entry->person != NULL && call->keys == NULL; /* Only the hub opens it. */
    const char *name = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                    .name = "name",
                                    .label = LT(call, MSG_ROSTER_NAME),
                                    .hint = is_hidden ? LT(call, MSG_MATCHING_KEEPS_CONTACT) : NULL,
                                    .stored = was.name,
                                    .most = NAME_MOST,
                                    .is_optional = has_member || is_hidden});
    const char *phone = ledger_field(
        call, (struct ledger_field){.kind = LEDGER_FIELD_PHONE,
                                    .name = "phone",
                                    .label = LT(call, MSG_ROSTER_PHONE),
                                    .hint = LT(call, MSG_ROSTER_PHONE_LINE),
                                    .stored = was.phone,
                                    .most = PHONE_MOST,
                                    .is_optional = true,
                                    .is_prompted = entry->person == NULL && !has_member &&
                                                   was.name[0] == '\0'});
    bool is_same = str_equal(name, was.name) && str_equal(phone, was.phone);
    if (phone[0] != '\0' && !str_equal(phone, was.phone) && !phone_is_whole(phone)) {
        ledger_field_error(call, "phone", LT(call, MSG_PEOPLE_BAD_PHONE));
    }
    if (is_hidden && name[0] == '\0' && phone[0] != '\0') {
        ledger_field_error(call, "name", LT(call, MSG_MATCHING_BOTH));
    }
    bool is_needed = entry->person != NULL ? !is_same : name[0] != '\0' || phone[0] != '\0';
    return is_needed ? json_pack("{ss ss}", "name", name, "phone", phone) : NULL;
}

/* ---- the page ---- */

/* The notes that a new card begins with. */
static json_t *read_path(struct ledger_call *call, bool is_offered)
{
    char *area = arena_strdup(call->arena, call->args[ARG_PLACE]), *dot = strchr(area, '.');
    int64_t building = 0;
    if (dot != NULL) {
        *dot = '\0';
        (void)str_to_int(dot + 1, 1, INT16_MAX, &building);
    }
    return json_pack("{ss ss ss sI ss}", "post", call->args[ARG_POST], "grid", area, "estate", area,
                     "building", (json_int_t)building, "way", is_offered ? "self" : "");
}

bool roster_show_entry(struct roster_view *view, const char *who)
{
    struct ledger_call *call = view->call;
    const char *ticket = str_starts(who, FROM_STEP) ? who + strlen(FROM_STEP) : "";
    int64_t offer = call->keys != NULL ? roster_own_offer(view, ticket) : 0;
    const struct roster_card *person = roster_find_person(view, who);
    if (offer == 0 && person == NULL && !str_equal(who, "new")) {
        return false;
    }
    json_t *notes = person != NULL ? json_incref(person->notes) : read_path(call, offer != 0);
    struct entry entry = {view, person, notes, json_pack("{ss}", "station", call->station)};
    const char *card = LP(call, "roster/person/%s", person != NULL ? who : LEDGER_OP);
    ledger_form(call, MSG_ROSTER_TITLE,
                person != NULL || offer != 0 ? LP(call, "roster/enter/%s", who) : NULL);
    ledger_title(call, LT(call, person != NULL ? MSG_ROSTER_CORRECT : MSG_ROSTER_ADD), NULL);
    call->page.up = person != NULL ? card : "roster";
    if (person != NULL || offer != 0) {
        set(&entry, person != NULL ? "person" : "from", person != NULL ? who : ticket);
    }
    ask_post(&entry);
    bool has_member = offer == 0 && ask_member(&entry);
    json_t *contact =
        ask_contact(&entry, roster_open(view, person != NULL ? person->sealed : offer), has_member);
    struct ledger_deed *deed =
        ledger_deed(call, person != NULL ? OP_ROSTER_CHANGE : OP_ROSTER_ADD, entry.body, contact,
                    card, LT(call, person != NULL ? MSG_ROSTER_NOTED : MSG_ROSTER_ADDED));
    deed->erase_days = ROSTER_ERASE_DAYS;
    ledger_submit(call, "roster.save", LT(call, MSG_ROSTER_SAVE), deed);
    json_decref(notes);
    return true;
}
