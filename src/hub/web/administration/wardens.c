/* The pages for wardens (building heads and volunteers): the card that lists them, their building
 * and elders, and linking their phones. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/teams.h"
#include "core/staff/member.h"
#include "features/wardens/view.h"
#include "hub/form/form.h"
#include "hub/web/administration/parts.h"
#include "hub/web/login/login.h"
#include "hub/web/warden/warden.h"
#include "lib/db/rehearsal.h"

static const char *link_to(const struct turn *turn, const char *page, const struct member *account)
{
    return arena_printf(turn->arena, ADMIN_ROOT "/%s/%s", page, account->id);
}

static const char *name_building(const struct turn *turn, const char *estate, int32_t building)
{
    return people_building_words(store_catalogue(turn->store), turn->lang, estate, building,
                                 turn->arena);
}

/* ---- the card ---- */

static void put_warden(const struct turn *turn, struct html *html, const struct member *account)
{
    struct warden_charge charge;
    struct linked_phone phones[LINKED_PHONES_MAX];
    warden_find_charge(turn->store, account, &charge);
    bool has_phone = linked_phone_list(turn->store, account->id, phones) > 0;
    const char *post;
    if (charge.estate != nullptr) {
        post = name_building(turn, charge.estate->id, charge.building);
    } else if (warden_has_left(turn->store, account->id)) {
        post = html_say(html, MSG_POSTS_LEFT);
    } else {
        post = html_say(html, MSG_WARDEN_ADMIN_NO_BUILDING);
    }
    html_write(
        html,
        "<li data-warden=\"%s\"><span class=\"grow\"><b>%s</b><small>%s · %s%s</small></span>%s",
        account->id, account->name, post,
        html_say(html, MSG_WARDEN_ELDERS_COUNT, charge.elders_len),
        html_some(html, " · %s", has_phone ? nullptr : html_say(html, MSG_WARDEN_ADMIN_NO_PHONE)),
        admin_markup_button(html, "little", link_to(turn, "warden", account),
                            MSG_WARDEN_ADMIN_ASSIGN));
    admin_begin_menu(html, account->name);
    admin_put_item(html, link_to(turn, "renew", account), MSG_WARDEN_ADMIN_LINK);
    admin_put_item(html, link_to(turn, "staff", account), MSG_ADMIN_CHANGE);
    admin_put_item(html, admin_review_link(turn, account, ""), MSG_POSTS_OPEN);
    admin_put_item(html,
                   admin_link(turn,
                              arena_printf(turn->arena, ADMIN_ROOT "/log?who=%s", account->id),
                              account->station),
                   MSG_ADMIN_LOG_OF);
    admin_put_item(html, link_to(turn, "end", account), MSG_ADMIN_END);
    html_write(html, "</ul></details></li>\n");
}

void admin_put_wardens(const struct turn *turn, struct html *html, const char *station)
{
    size_t room = member_list_wardens(turn->store, station, nullptr, 0), shown = 0;
    struct member *all = arena_array(turn->arena, room + 1, sizeof *all);
    size_t n = member_list_wardens(turn->store, station, all, room);
    html_card_begin(html, (struct web_card){html_say(html, MSG_WARDEN_ADMIN_TITLE), "wardens",
                                            .is_live = true});
    html_write(html, "<ul class=\"rows wraps\">\n");
    for (struct rehearsal r = db_rehearse(store_db(turn->store), n < room ? n : room);
         rehearsal_next(&r);) {
        struct warden_charge charge;
        struct linked_phone phones[LINKED_PHONES_MAX];
        if (all[r.i].is_active) {
            (void)linked_phone_list(turn->store, all[r.i].id, phones);
            warden_find_charge(turn->store, &all[r.i], &charge);
        }
    }
    for (; shown < n && shown < room && all[shown].is_active; shown++) {
        put_warden(turn, html, &all[shown]);
    }
    html_write(html, "%s</ul>",
               html_some(html, "<li class=\"muted\">%s</li>",
                         shown == 0 ? html_say(html, MSG_WARDEN_ADMIN_NONE) : nullptr));
    html_card_end(html);
}

/* ---- linking the phone ---- */

void admin_put_warden_link(struct turn *turn, struct html *html, const struct member *account,
                           const struct new_badge *badge)
{
    const char *address = login_offer_to_warden(turn, account->id, badge->code);
    html_notice(html, "warn",
                turn->request->has_own_certificate ? html_say(html, MSG_LINK_CERTIFICATE)
                                                   : nullptr);
    html_write(html, "<div class=\"cols shown-once\">");
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_WARDEN_ADMIN_SCAN)});
    html_write(
        html,
        "<div class=\"body link-offer\"><div id=\"offer\" class=\"centre\"%a>%s<small>%s</small></div></div>",
        html_attribute(html, "data-address", address),
        markup_code(html, address, html_say(html, MSG_LINK_CODE)), html_say(html, MSG_LINK_VALID));
    html_card_end(html);
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_WARDEN_ADMIN_PIN)});
    html_write(
        html,
        "<div class=\"body stack\"><p id=\"badge-pin\" class=\"number\">%s</p><p class=\"muted\">%s</p>%s</div>",
        badge->pin, html_say(html, MSG_WARDEN_ADMIN_PIN_HINT),
        admin_markup_button(html, "primary", link_to(turn, "warden", account),
                            MSG_WARDEN_ADMIN_ASSIGN));
    html_card_end(html);
    html_write(html, "</div>\n");
}

/* ---- the building and the elders ---- */

static bool require_warden(struct turn *turn, struct member *out)
{
    if (!admin_require_account(turn, out)) {
        return false;
    }
    if (out->role != MEMBER_WARDEN || !out->is_active) {
        counter_refuse(turn, 404, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    return true;
}

/* Writes the list for choosing a building. `place` is the chosen one, as ESTATE/NUMBER. */
static void put_buildings(const struct turn *turn, struct html *html, const char *station,
                          const char *place)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct web_field field = {html_say(html, MSG_WARDEN_ADMIN_BUILDING), "place",
                                    .more = ATTRIBUTES(" required")};
    html_select_begin(html, &field);
    html_option(html, "", "", false);
    bool has_any = false;
    for (size_t i = 0; catalogue != nullptr && i < catalogue->estates_len; i++) {
        const struct estate *estate = &catalogue->estates[i];
        for (size_t k = 0; catalogue_is_for(estate->station, station) && k < estate->buildings_len;
             k++) {
            for (int32_t n = estate->buildings[k].first; n <= estate->buildings[k].last; n++) {
                const char *value = arena_printf(turn->arena, "%s/%d", estate->id, (int)n);
                html_option(html, value, name_building(turn, estate->id, n),
                            str_equal(value, place));
                has_any = true;
            }
        }
    }
    html_select_end(html, &field);
    html_notice(html, "warn", has_any ? nullptr : html_say(html, MSG_CARE_NO_ESTATE_DO));
}

/* Writes checkboxes for the estate's elders with open care files, and for the warden's current
 * elders wherever they live. */
static void put_elders(struct turn *turn, struct html *html, const struct member *account,
                       const struct warden_charge *charge, const char *estate)
{
    struct warden_reader reader = {turn->store, turn->counter->keys, turn->arena, turn->lang,
                                   html->now};
    struct care_files files = care_files_of(turn->store, account->station, false, turn->arena);
    struct access_shown shown = {.n = 0};
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">",
               html_say(html, MSG_WARDEN_ADMIN_ELDERS));
    for (const struct care_file *file = files.all; file < files.all + files.n; file++) {
        bool is_chosen = warden_find_elder(charge, file->person.id) != nullptr;
        if (is_chosen || str_equal(file->person.estate, estate)) {
            struct warden_elder elder = warden_open_elder(&reader, file, &shown);
            html_choose(html,
                        (struct web_choice){elder.name,
                                            arena_printf(turn->arena, "elder.%s", file->person.id),
                                            .after = html_format(html, " <small>%s %s</small>",
                                                                 elder.building, elder.door),
                                            .is_tick = true, .is_chosen = is_chosen});
        }
    }
    html_write(html, "</div><p class=\"hint\">%s</p></fieldset>\n",
               shown.n > 0 ? html_say(html, MSG_WARDEN_ADMIN_ELDERS_HINT, (int)WARDEN_ELDERS_MAX)
                           : html_say(html, MSG_WARDEN_ADMIN_NO_FILES));
    if (shown.n > 0) {
        access_describe_reading(turn->member.id, account->station, "care", &shown,
                                &turn->job->access);
    }
}

/* Shows a warden's page. A warden without a building must be given one first, so that the page
 * knows which elders to offer. */
enum counter_next admin_show_warden(struct turn *turn)
{
    struct html html;
    struct member account;
    struct warden_charge charge;
    if (!require_warden(turn, &account)) {
        return COUNTER_ANSWERS;
    }
    warden_find_charge(turn->store, &account, &charge);
    const char *estate = charge.estate != nullptr ? charge.estate->id : "";
    admin_begin_page(turn, &html, account.name, account.station, "column");
    if (!warden_can_report(turn->store, account.station)) {
        html_notice(&html, "warn", html_say(&html, MSG_WARDEN_ADMIN_NO_REPORTS));
    }
    admin_begin_form(turn, &html);
    html_hidden(&html, "station", account.station);
    put_buildings(turn, &html, account.station,
                  arena_printf(turn->arena, "%s/%d", estate, (int)charge.building));
    if (charge.estate != nullptr || charge.elders_len > 0) {
        put_elders(turn, &html, &account, &charge, estate);
    }
    admin_end_form(
        turn, &html,
        html_say(&html, charge.estate != nullptr ? MSG_ADMIN_SAVE : MSG_WARDEN_ADMIN_LIST),
        account.station);
    return frame_end(turn, &html);
}

static void store_charge(struct counter_job *job, struct store *store)
{
    job->status =
        warden_assign(store, &job->admin.by, job->member.id, job->said.data, &job->admin.refusal);
}

static void finish_charge(struct counter_job *job, bool is_stored, struct arena *arena,
                          struct counter_answer *answer)
{
    (void)admin_answer_job(job, is_stored, arena, answer);
}

enum counter_next admin_take_warden(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_charge, finish_charge};
    struct member account;
    struct warden_charge before;
    int64_t building = 0;
    size_t ignored = 0;
    if (!require_warden(turn, &account) || !admin_require_badge_login(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *form = turn->request->form;
    char *estate = form_take_pasted(form, "place", false, turn->arena),
         *slash = strchr(estate, '/');
    if (slash != nullptr && str_to_int(slash + 1, 1, INT16_MAX, &building)) {
        *slash = '\0';
    }
    struct buf *wanted = &turn->job->said;
    struct care_files files = care_files_of(turn->store, account.station, false, turn->arena);
    buf_puts(wanted, "{\"estate\":");
    buf_put_json(wanted, estate);
    buf_printf(wanted, ",\"building\":%d,\"people\":[", (int)building);
    for (size_t i = 0, n = 0; i < files.n; i++) {
        if (form_find(form, arena_printf(turn->arena, "elder.%s", files.all[i].person.id),
                      &ignored) != nullptr) {
            buf_printf(wanted, "%s\"%s\"", n++ > 0 ? "," : "", files.all[i].person.id);
        }
    }
    buf_puts(wanted, "]}");
    warden_find_charge(turn->store, &account, &before);
    bool has_new_estate = before.estate == nullptr || !str_equal(before.estate->id, estate);
    turn->job->member = account;
    admin_prepare_job(turn, &steps,
                      has_new_estate ? link_to(turn, "warden", &account)
                                     : admin_link(turn, ADMIN_ROOT "?done=saved", account.station));
    return COUNTER_CHANGES;
}
