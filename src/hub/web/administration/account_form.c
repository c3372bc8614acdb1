/* The form with a staff account's name, role and areas (grids). */
#include <stdio.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/kiosk.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "hub/web/administration/mention_card.h"
#include "hub/web/administration/parts.h"
#include "hub/web/administration/steward_offer.h"
#include "hub/web/login/login.h"

/* The form's value of "works_at" for a colleague of all stations. No station has this id. */
#define ALL_STATIONS "*"

struct account_form {
    const struct member *stored; /* the stored account, or NULL for a new colleague */
    struct member wanted;
    const char *typed_name;
    bool has_role;
    enum admin_refusal refusal;
};

static const char *error_text(const struct html *html, const struct account_form *form)
{
    return text_word(html->lang, "admin_refusal", admin_refusal_word(form->refusal));
}

static bool is_own(const struct turn *turn, const struct account_form *form)
{
    return str_equal(form->wanted.id, turn->member.id);
}

/* ---- reading ---- */

/* Reads the ticked areas (grids) into the account `wanted`. Returns false if their ids do not fit
 * its buffer. An area that is no longer in the content is dropped. */
static bool take_grids(const struct turn *turn, const char *fields, struct member *wanted)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    size_t len = 0, ignored = 0;
    wanted->grids[0] = '\0';
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        const char *id = catalogue->grids[i].id;
        if (form_find(fields, arena_printf(turn->arena, "grid.%s", id), &ignored)) {
            if (len + strlen(id) + 2 > sizeof wanted->grids) {
                return false;
            }
            len += (size_t)snprintf(wanted->grids + len, sizeof wanted->grids - len, "%s%s",
                                    len > 0 ? " " : "", id);
        }
    }
    return true;
}

/* Reads whether the account may edit content. Each role has its own checkbox, so that the default
 * follows the role without JavaScript. A form without these checkboxes leaves the setting
 * unchanged. */
static void take_editing(const struct turn *turn, const char *fields, struct member *wanted)
{
    size_t ignored = 0;
    if (form_find(fields, "has_edits", &ignored)) {
        const char *name = arena_printf(turn->arena, "edits.%s", member_role_word(wanted->role));
        (void)account_set_editing(wanted, form_find(fields, name, &ignored) != nullptr);
    }
}

/* Reads the posted fields into `form`. Returns false if the ids of the ticked areas (grids) do not
 * fit the account's buffer. */
static bool read_fields(const struct turn *turn, const char *fields, struct account_form *form)
{
    char word[KIOSK_ID_SIZE];
    struct member *wanted = &form->wanted;
    form->typed_name = admin_take_typed_name(turn, fields);
    /* A name that is too long becomes "". */
    (void)str_copy(wanted->name, sizeof wanted->name, form->typed_name);
    if (form_take(fields, "works_at", word, sizeof word) && word[0] != '\0') {
        (void)str_copy(wanted->station, sizeof wanted->station,
                       str_equal(word, ALL_STATIONS) ? "" : word);
    }
    form_take(fields, "role", word, sizeof word);
    form->has_role = member_role_parse(word) >= 0;
    if (form->has_role) {
        wanted->role = (enum member_role)member_role_parse(word);
    }
    take_editing(turn, fields, wanted);
    return take_grids(turn, member_role_is_staff(wanted->role) ? fields : "", wanted);
}

/* Refills the account form with the values of a submission that the hub could not store, unless the
 * account has changed since. */
static void restore(const struct turn *turn, struct account_form *form)
{
    char typed[ADMIN_VERSION_SIZE], stored[ADMIN_VERSION_SIZE];
    const char *fields = admin_find_kept_form(turn);
    if (fields == nullptr) {
        return;
    }
    form_take(fields, "version", typed, sizeof typed);
    admin_make_version(turn->counter->env, ACCOUNT_CHANGE, form->stored, stored);
    if (str_equal(typed, stored)) {
        (void)read_fields(turn, fields, form);
    }
}

/* ---- showing ---- */

static void put_roles(const struct turn *turn, struct html *html, const struct account_form *form)
{
    html_write(html, "<fieldset><legend>%s</legend><div class=\"roles\">",
               html_say(html, MSG_ADMIN_ROLE));
    for (enum member_role role = 0; role < MEMBER_COUNT; role++) {
        const char *word = member_role_word(role);
        bool is_chosen = form->has_role && role == form->wanted.role;
        bool is_possible = form->stored == nullptr || member_may_become(form->stored->role, role);
        if (is_possible && (is_chosen || !is_own(turn, form))) {
            struct markup label = html_format(html, "<span>%s</span> <small>%s</small>",
                                              html_say_word(html, "counter_role", word),
                                              html_say_word(html, "admin_role", word));
            html_choose(html, (struct web_choice){.name = "role",
                                                  .value = word,
                                                  .before = label,
                                                  .is_chosen = is_chosen,
                                                  .is_required = true});
        }
    }
    enum msg hint = is_own(turn, form) ? MSG_ADMIN_REFUSAL_OWN_ACCOUNT : MSG_ADMIN_ROLE_HINT;
    bool has_hint = form->stored != nullptr && form->stored->role != MEMBER_GREETER &&
                    member_role_is_staff(form->stored->role);
    html_write(
        html, "</div>%s</fieldset>\n",
        html_some(html, "<p class=\"hint\">%s</p>", has_hint ? html_say(html, hint) : nullptr));
}

/* Writes one "may edit" checkbox for each role. The stylesheet shows only the one for the chosen
 * role. */
static void put_editing(struct html *html, const struct account_form *form)
{
    html_hidden(html, "has_edits", "1");
    for (enum member_role role = MEMBER_GREETER; role <= MEMBER_OFFICER; role++) {
        const char *word = member_role_word(role);
        const struct member account = {.role = role, .editing = form->wanted.editing};
        html_write(
            html,
            "<fieldset class=\"edits %s\"><legend>%s <small>%s</small></legend><div class=\"choices\">",
            word, html_say(html, MSG_ADMIN_EDITS_TITLE), html_say_word(html, "counter_role", word));
        html_choose(html, (struct web_choice){html_say(html, MSG_ADMIN_EDITS),
                                              arena_printf(html->arena, "edits.%s", word),
                                              .is_tick = true,
                                              .is_chosen = member_may_publish(&account)});
        html_write(html, "</div><p class=\"hint\">%s</p></fieldset>\n",
                   html_say(html, MSG_ADMIN_EDITS_HINT));
    }
}

static void put_station(const struct turn *turn, struct html *html, const struct account_form *form)
{
    const char **stations = nullptr;
    size_t n = admin_list_stations(turn->store, turn->arena, &stations);
    const struct web_field field = {html_say(html, MSG_ADMIN_WORKS_AT), .name = "works_at"};
    html_select_begin(html, &field);
    for (size_t i = 0; i <= n; i++) {
        const char *id = i < n ? stations[i] : "";
        html_option(html, id[0] != '\0' ? id : ALL_STATIONS, admin_station_name(turn, id),
                    str_equal(id, form->wanted.station));
    }
    html_select_end(html, &field);
}

/* Writes checkboxes for the grids of the page's station, and for any other grids that are already
 * chosen. */
static void put_grids(const struct turn *turn, struct html *html, const struct account_form *form)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const char *station =
        form->wanted.station[0] != '\0' ? form->wanted.station : admin_station(turn);
    size_t mark = html_mark(html);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        bool is_chosen = member_has_grid(&form->wanted, grid->id);
        if (is_chosen || catalogue_is_for(grid->station, station)) {
            html_choose(html, (struct web_choice){text_in(grid->name, html->lang),
                                                  arena_printf(html->arena, "grid.%s", grid->id),
                                                  .is_tick = true, .is_chosen = is_chosen});
        }
    }
    struct markup choices = html_cut(html, mark);
    if (!markup_is_empty(choices)) {
        html_write(html,
                   "<fieldset class=\"staff-grids\"><legend>%s <small>%s</small></legend>"
                   "<div class=\"choices\">%s</div><p class=\"hint\">%s</p></fieldset>\n",
                   html_say(html, MSG_ADMIN_GRIDS), html_say(html, MSG_ADMIN_GRIDS_HINT), choices,
                   html_say(html, MSG_ADMIN_GRIDS_LINE));
    }
}

static void put_form(const struct turn *turn, struct html *html, const struct account_form *form)
{
    bool is_of_name = form->refusal == ADMIN_BAD_NAME || form->refusal == ADMIN_NAME_TAKEN;
    admin_begin_form(turn, html);
    html_hidden(html, "station", admin_station(turn));
    admin_put_nonce(turn, html);
    admin_put_version(turn, html, ACCOUNT_CHANGE, form->stored);
    html_outcome(html, "bad",
                 form->refusal != ADMIN_ALLOWED && !is_of_name ? error_text(html, form) : nullptr);
    admin_put_name_field(html, &(struct name_field){MSG_ADMIN_NAME, MSG_ADMIN_NAME_HINT,
                                                    form->typed_name, nullptr,
                                                    is_of_name ? error_text(html, form) : nullptr});
    if (turn->member.station[0] == '\0' && !is_own(turn, form)) {
        put_station(turn, html, form);
    }
    put_roles(turn, html, form);
    if (form->stored == nullptr || member_role_is_staff(form->stored->role)) {
        if (!is_own(turn, form)) {
            put_editing(html, form);
        }
        put_grids(turn, html, form);
    }
    admin_end_form(
        turn, html,
        text_get(html->lang, form->stored != nullptr ? MSG_ADMIN_SAVE : MSG_ADMIN_ADD_DO),
        form->wanted.station);
}

static void put_access(const struct turn *turn, struct html *html, const struct member *account)
{
    const char *renew = arena_printf(turn->arena, ADMIN_ROOT "/renew/%s", account->id);
    const char *here = arena_printf(turn->arena, ADMIN_ROOT "/staff/%s", account->id);
    html_card_begin(html, (struct web_card){html_say(html, MSG_ADMIN_ACCESS), .id = "phones"});
    html_write(html,
               "<ul class=\"rows wraps\">"
               "<li>%s<span class=\"grow\"><b>%s</b><small>%s</small></span>%s</li>\n",
               markup_icon(html, "key"), html_say(html, MSG_COUNTER_BADGE),
               html_say(html, MSG_ADMIN_ACCOUNT_ID, account->id),
               admin_markup_button(html, "little", renew, MSG_ADMIN_RENEW));
    if (login_put_phones(turn, html, account, here) == 0) {
        html_write(html, "<li class=\"muted\">%s%s</li>", markup_icon(html, "phone"),
                   html_say(html, MSG_LINK_NONE));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

static enum counter_next show(struct turn *turn, const struct account_form *form)
{
    struct html html;
    const struct member *stored = form->stored;
    admin_begin_page(turn, &html,
                     stored != nullptr ? stored->name : text_get(turn->lang, MSG_ADMIN_ADD),
                     stored != nullptr ? stored->station : admin_station(turn), "column");
    html_write(&html, "<div class=\"stack\">");
    if (turn->session->phone[0] == '\0') {
        put_form(turn, &html, form);
    } else {
        html_notice(&html, "", html_say(&html, MSG_ADMIN_NOT_ON_LINKED_PHONE));
    }
    if (stored != nullptr) {
        steward_offer_put(&html, stored);
        mention_card_put(&html, stored, false);
        put_access(turn, &html, stored);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}

enum counter_next admin_show_add(struct turn *turn)
{
    struct account_form form = {.typed_name = ""};
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    (void)str_copy(form.wanted.station, sizeof form.wanted.station, admin_station(turn));
    restore(turn, &form);
    return show(turn, &form);
}

enum counter_next admin_show_account(struct turn *turn)
{
    struct member stored;
    if (!admin_require_account(turn, &stored)) {
        return COUNTER_ANSWERS;
    }
    if (!stored.is_active) {
        return turn_go(turn, arena_printf(turn->arena, ADMIN_ROOT "/renew/%s", stored.id));
    }
    struct account_form form = {&stored, stored, stored.name, true, ADMIN_ALLOWED};
    restore(turn, &form);
    return show(turn, &form);
}

/* ---- handling the posted form ---- */

static enum counter_next take(struct turn *turn, enum account_action action,
                              struct account_form *form)
{
    struct member *wanted = &form->wanted;
    struct account_change change = {action, &turn->member, wanted};
    if (!read_fields(turn, turn->request->form, form)) {
        form->refusal = ADMIN_TOO_MANY_GRIDS;
    } else if (!form->has_role) {
        form->refusal = ADMIN_NO_ROLE;
    } else {
        form->refusal = account_check(turn->store, &change);
    }
    if (form->refusal == ADMIN_NO_RIGHT) {
        counter_refuse(turn, 403, MSG_ADMIN_REFUSAL_NO_RIGHT);
        return COUNTER_ANSWERS;
    }
    if (form->refusal != ADMIN_ALLOWED) {
        return show(turn, form);
    }
    enum counter_next next = admin_start_account_job(turn, action, wanted);
    admin_keep_form(turn);
    return next;
}

/* Derives the new account's id from the form's nonce, so that a resent form never makes a second
 * account. */
static void make_id(const struct turn *turn, char out[CONTENT_ID_SIZE])
{
    constexpr int ID_BYTES = 4;
    unsigned char hash[HASH_SIZE];
    char nonce[ADMIN_NONCE_SIZE];
    const struct env *env = turn->counter->env;
    form_take(turn->request->form, "turn", nonce, sizeof nonce);
    const char *text = arena_printf(turn->arena, "yizhan account 1 %s %s", turn->member.id, nonce);
    env->hash(env->ctx, text, strlen(text), hash);
    out[0] = 's';
    hex_encode(hash, ID_BYTES, out + 1);
}

enum counter_next admin_take_add(struct turn *turn)
{
    struct account_form form = {};
    struct member known;
    if (!admin_require_manager(turn) || !admin_require_badge_login(turn)) {
        return COUNTER_ANSWERS;
    }
    make_id(turn, form.wanted.id);
    if (member_find_any(turn->store, form.wanted.id, &known)) {
        return turn_go(turn, arena_printf(turn->arena, ADMIN_ROOT "/badge/%s", known.id));
    }
    (void)str_copy(form.wanted.station, sizeof form.wanted.station, admin_station(turn));
    return take(turn, ACCOUNT_ADD, &form);
}

enum counter_next admin_take_account(struct turn *turn)
{
    struct member stored;
    if (!admin_require_account(turn, &stored) || !admin_require_badge_login(turn)) {
        return COUNTER_ANSWERS;
    }
    return take(turn, ACCOUNT_CHANGE, &(struct account_form){.stored = &stored, .wanted = stored});
}
