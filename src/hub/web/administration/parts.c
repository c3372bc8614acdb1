#include "hub/web/administration/parts.h"

#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/enrolment.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "hub/web/station.h"

/* ---- the page's station, and access checks ---- */

const char *admin_station(const struct turn *turn)
{
    /* Accept any valid station id, because a station that was removed from the content may still
     * have staff and kiosks. */
    return turn->member.station[0] == '\0' && station_id_is_valid(turn->station)
               ? turn->station
               : turn_station(turn);
}

const char *admin_station_name(const struct turn *turn, const char *id)
{
    const struct catalogue *catalogue = store_catalogue(turn->store);
    const struct station *station =
        catalogue != nullptr ? catalogue_find_station(catalogue, id) : nullptr;
    if (station != nullptr) {
        return text_in(station->name, turn->lang);
    }
    if (id[0] != '\0') {
        return id;
    }
    return text_get(turn->lang, MSG_ADMIN_ALL_STATIONS);
}

const char *admin_link(const struct turn *turn, const char *path, const char *station)
{
    return turn->member.station[0] == '\0' && station_id_is_valid(station)
               ? counter_add_query(turn->arena, path,
                                   arena_printf(turn->arena, "station=%s", station))
               : path;
}

const char *admin_review_link(const struct turn *turn, const struct member *account,
                              const char *step)
{
    return admin_link(turn,
                      arena_printf(turn->arena, COUNTER_LEDGER "/posts/of/%s%s", account->id, step),
                      account->station[0] != '\0' ? account->station : admin_station(turn));
}

bool admin_require_manager(struct turn *turn)
{
    if (!admin_may(&turn->member, turn->member.station)) {
        counter_refuse(turn, 403, MSG_ADMIN_ONLY_MANAGERS);
        return false;
    }
    return true;
}

bool admin_require_badge_login(struct turn *turn)
{
    if (turn->session->phone[0] != '\0') {
        counter_refuse(turn, 403, MSG_ADMIN_NOT_ON_LINKED_PHONE);
        return false;
    }
    return true;
}

bool admin_require_account(struct turn *turn, struct member *out)
{
    if (!admin_require_manager(turn)) {
        return false;
    }
    if (!member_find_any(turn->store, turn->rest, out) || !admin_may(&turn->member, out->station)) {
        counter_refuse(turn, 403, MSG_ADMIN_REFUSAL_NO_RIGHT);
        return false;
    }
    return true;
}

bool admin_require_kiosk(struct turn *turn, struct kiosk_row *out)
{
    if (!admin_require_manager(turn)) {
        return false;
    }
    if (!query_kiosk(turn->store, turn->rest, out) || !admin_may(&turn->member, out->station)) {
        counter_refuse(turn, 403, MSG_ADMIN_REFUSAL_NO_RIGHT);
        return false;
    }
    if (!out->is_active) {
        (void)turn_go(turn, admin_link(turn, ADMIN_ROOT "?done=retired", out->station));
    }
    return out->is_active;
}

const char *admin_name_member(const struct turn *turn, const char *id)
{
    struct member member;
    if (member_find_any(turn->store, id, &member)) {
        return arena_strdup(turn->arena, member.name);
    }
    if (id[0] == '\0') {
        return text_get(turn->lang, MSG_ADMIN_LOG_OPERATOR);
    }
    if (str_equal(id, "hub")) {
        return text_get(turn->lang, MSG_ADMIN_LOG_HUB);
    }
    return id;
}

/* ---- HTML ---- */

struct markup admin_markup_link(struct html *html, const char *path, enum msg label)
{
    return html_format(html, "<a href=\"" COUNTER_ROOT "%s\">%s</a>", ENCODED(path),
                       html_say(html, label));
}

struct markup admin_markup_button(struct html *html, const char *classes, const char *path,
                                  enum msg label)
{
    const char *href = html_address(html->arena, COUNTER_ROOT "%s", ENCODED(path));
    return markup_button(
        html, (struct web_button){html_say(html, label), .classes = classes, .href = href});
}

void admin_begin_menu(struct html *html, const char *whose)
{
    html_write(html,
               "<details class=\"menu\"><summary class=\"btn little plain\">"
               "%s<span class=\"unseen\"> %s</span>%s</summary><ul>",
               html_say(html, MSG_WEB_MORE), whose, markup_icon_as(html, "down", "i caret"));
}

void admin_put_item(struct html *html, const char *path, enum msg label)
{
    html_write(html, "<li>%s</li>", admin_markup_link(html, path, label));
}

void admin_put_former(struct html *html, enum msg title, struct markup rows)
{
    if (!markup_is_empty(rows)) {
        html_write(html,
                   "<details class=\"fold former\"><summary>%s%s</summary>"
                   "<ul class=\"rows\">%s</ul></details>",
                   markup_icon_as(html, "down", "i caret"), html_say(html, title), rows);
    }
}

void admin_end_card(struct html *html, const char *note)
{
    html_write(html, "%s",
               html_some(html, "<footer><small class=\"grow text\">%s</small></footer>", note));
    html_card_end(html);
}

void admin_put_outcome(const struct turn *turn, struct html *html)
{
    const char *done = turn_query(turn, "done"), *why = turn_query(turn, "why");
    html_outcome(html, "good",
                 done != nullptr ? text_word(html->lang, "admin_done", done) : nullptr);
    html_outcome(html, "bad",
                 why != nullptr ? text_word(html->lang, "admin_refusal", why) : nullptr);
}

void admin_begin_page(struct turn *turn, struct html *html, const char *heading,
                      const char *station, const char *classes)
{
    frame_begin(turn, html, nullptr, arena_printf(turn->arena, "admin %s", classes));
    const char *where =
        turn->member.station[0] == '\0' ? admin_station_name(turn, station) : nullptr;
    html_write(html,
               "<div class=\"head\"><a class=\"crumb\" href=\"" COUNTER_ROOT "%s\">%s</a>"
               "<h1>%s</h1>%s</div>\n",
               ENCODED(admin_link(turn, ADMIN_ROOT, station)), html_say(html, MSG_WEB_NAV_ADMIN),
               heading, html_some(html, "<p class=\"muted\">%s</p>", where));
    admin_put_outcome(turn, html);
}

void admin_begin_form(const struct turn *turn, struct html *html)
{
    html_form(html, turn->request->path, "card");
    html_write(html, "<div class=\"body stack\">");
}

void admin_end_form(const struct turn *turn, struct html *html, const char *button,
                    const char *station)
{
    html_write(html, "</div><footer>%s%s</footer></form>\n",
               markup_button(html, (struct web_button){button, .classes = "primary"}),
               admin_markup_button(html, "plain", admin_link(turn, ADMIN_ROOT, station),
                                   MSG_ADMIN_CANCEL));
}

void admin_put_nonce(const struct turn *turn, struct html *html)
{
    unsigned char random[(ADMIN_NONCE_SIZE - 1) / 2];
    char nonce[ADMIN_NONCE_SIZE];
    turn->counter->env->random(turn->counter->env->ctx, random, sizeof random);
    hex_encode(random, sizeof random, nonce);
    html_hidden(html, "turn", nonce);
}

void admin_put_name_field(struct html *html, const struct name_field *field)
{
    struct attributes more =
        html_attributes(html, "%a%a%a", html_attribute(html, "placeholder", field->placeholder),
                        html_flag(field->placeholder == nullptr, "required"),
                        html_flag(field->error != nullptr, "autofocus"));
    html_input(html, (struct web_field){html_say(html, field->label), "name", field->value,
                                        .id = "name", .error = field->error,
                                        .help = html_say(html, field->hint), .more = more});
}

char *admin_take_typed_name(const struct turn *turn, const char *form)
{
    static const char wide_space[] = "\xE3\x80\x80";
    char *name = form_take_pasted(form, "name", false, turn->arena);
    utf8_strip_controls(name, false);
    while (name[0] == ' ' || str_starts(name, wide_space)) {
        name += name[0] == ' ' ? 1 : strlen(wide_space);
    }
    for (size_t len = strlen(name);
         len > 0 &&
         (name[len - 1] == ' ' ||
          (len >= strlen(wide_space) && str_equal(name + len - strlen(wide_space), wide_space)));
         len = strlen(name)) {
        utf8_drop_last(name);
    }
    return name;
}

void admin_put_point(struct html *html, const char *icon, const char *text)
{
    html_write(html, "<p class=\"point\">%s<span>%s</span></p>\n", markup_icon(html, icon), text);
}

void admin_put_stations(const struct turn *turn, struct html *html, const char *chosen)
{
    const char **stations = nullptr;
    size_t n = admin_list_stations(turn->store, turn->arena, &stations);
    html_write(html, "<select name=\"station\" aria-label=\"%s\">",
               html_say(html, MSG_ADMIN_STATION));
    for (size_t i = 0; i < n; i++) {
        html_option(html, stations[i], admin_station_name(turn, stations[i]),
                    str_equal(stations[i], chosen));
    }
    html_write(html, "</select>");
}

/* ---- jobs ---- */

void admin_prepare_job(struct turn *turn, const struct job_steps *steps, const char *onward)
{
    struct counter_job *job = turn->job;
    job->steps = steps;
    job->admin.by = turn->member;
    (void)str_copy(job->onward, sizeof job->onward, onward);
    (void)str_copy(job->link, sizeof job->link,
                   admin_link(turn, turn->request->path, turn->station));
}

static const char *name_draft(const struct turn *turn)
{
    return arena_printf(turn->arena, "admin/%s", turn->tab);
}

void admin_keep_form(struct turn *turn)
{
    struct counter_job *job = turn->job;
    const char *link =
        counter_add_query(turn->arena, job->link, arena_printf(turn->arena, "tab=%s", turn->tab));
    (void)str_copy(job->link, sizeof job->link, link);
    counter_keep_draft(turn,
                       &(struct web_draft){name_draft(turn), link, "", turn->request->form, "", 0});
    job->uses_kept = true;
}

const char *admin_find_kept_form(const struct turn *turn)
{
    const char *fields = drafts_find(&turn->author, name_draft(turn)).fields;
    return fields[0] != '\0' ? fields : nullptr;
}

/* Returns a keyword, such as "busy", that says why the job failed, or NULL if it succeeded. */
static const char *find_failure(const struct counter_job *job, bool is_stored)
{
    if (job->status == ERR_AUTH) {
        return "wrong_badge";
    }
    if (!is_stored || job->status != OK) {
        return "busy";
    }
    if (job->admin.refusal != ADMIN_ALLOWED) {
        return admin_refusal_word(job->admin.refusal);
    }
    return nullptr;
}

bool admin_answer_job(const struct counter_job *job, bool is_stored, struct arena *arena,
                      struct counter_answer *answer)
{
    const char *why = find_failure(job, is_stored);
    const char *link =
        why == nullptr ? job->onward
                       : counter_add_query(arena, job->link, arena_printf(arena, "why=%s", why));
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
    return why == nullptr;
}
