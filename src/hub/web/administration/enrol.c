/* The page with the code that enrols a kiosk. The database has only the code's hash. The code
 * itself stays in the manager's login session, so that the page can be opened again on the way to
 * the kiosk. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/enrol_code.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/web/administration/parts.h"
#include "service/setup/station.h"

#define ENROL_PAGE ADMIN_ROOT "/enrol"

static void put_move_form(const struct turn *turn, struct html *html, const char *move,
                          const char *classes, enum msg label)
{
    html_form(html, ENROL_PAGE, "");
    html_hidden(html, "station", admin_station(turn));
    html_hidden(html, "move", move);
    admin_put_nonce(turn, html);
    html_submit(html, html_say(html, label), classes);
}

static void put_code(struct html *html, const struct enrol_token *token)
{
    struct enrol_code code;
    SCOPED_WIPE(code);
    char text[ENROL_CODE_SIZE];
    SCOPED_WIPE(text);
    enrol_token_format(token, code.token);
    addresses_read(html->store, &code.addresses);
    if (code.addresses.first[0] != '\0' && enrol_code_format(&code, text)) {
        html_write(html, "%s<p class=\"small\">%s</p>",
                   markup_code(html, text, html_say(html, MSG_ADMIN_ENROL_CODE)),
                   html_say(html, MSG_ADMIN_ENROL_VALID));
        html_button(html,
                    (struct web_button){html_say(html, MSG_ADMIN_ENROL_PRINT), .classes = "prints",
                                        .more = ATTRIBUTES(" type=\"button\"")});
    } else {
        html_notice(html, "warn", html_say(html, MSG_ADMIN_ENROL_NO_ADDRESS));
    }
    html_write(html,
               "<details class=\"fold off-paper\"><summary>%s%s</summary>"
               "<p class=\"small\">%s</p><p><code>--enroll %s</code></p></details>",
               markup_icon_as(html, "down", "i caret"), html_say(html, MSG_ADMIN_ENROL_NO_SCANNER),
               html_say(html, MSG_ADMIN_ENROL_TYPED), code.token);
}

static void put_enrolled(const struct turn *turn, struct html *html, const char *kiosk)
{
    const char *name = kiosk_name(turn->store, turn->arena, html->lang, kiosk);
    const char *path = arena_printf(turn->arena, ADMIN_ROOT "/name/%s", kiosk);
    html_outcome(html, "good", html_say(html, MSG_ADMIN_ENROLLED, name));
    html_write(html, "%s", admin_markup_button(html, "primary", path, MSG_ADMIN_ENROLLED_NAME));
    html_write(html, "%s",
               admin_markup_button(html, "",
                                   admin_link(turn, ENROL_PAGE "?where=1", admin_station(turn)),
                                   MSG_ADMIN_ENROL_ANOTHER));
}

/* Asks where the new kiosk will stand. Hours, stock, check-ins and the home screen belong to a
 * station, so a kiosk at another place needs another station. The station wizard's last page leads
 * back here. */
static void put_places(const struct turn *turn, struct html *html)
{
    const char *station = admin_station(turn), **all = nullptr;
    size_t n = setup_may(&turn->member) ? admin_list_stations(turn->store, turn->arena, &all) : 0;
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_ADMIN_ENROL_WHERE)});
    html_write(html, "<div class=\"body cols\"><div class=\"stack close\"><h3>%s</h3><p>%s</p>",
               html_say(html, MSG_ADMIN_ENROL_SAME, admin_station_name(turn, station)),
               html_say(html, MSG_ADMIN_ENROL_SAME_LINE));
    put_move_form(turn, html, "make", "", MSG_ADMIN_ENROL_MAKE);
    html_write(
        html, "</div><div class=\"stack close\"><h3>%s</h3><p>%s</p><div class=\"line\">",
        html_say(html, MSG_ADMIN_ENROL_ELSEWHERE),
        html_say(html, n > 0 ? MSG_ADMIN_ENROL_ELSEWHERE_LINE : MSG_ADMIN_ENROL_ELSEWHERE_ASK));
    for (size_t i = 0; i < n; i++) {
        if (!str_equal(all[i], station)) {
            html_button(html, (struct web_button){
                                  admin_station_name(turn, all[i]),
                                  .href = admin_link(turn, COUNTER_ROOT ENROL_PAGE, all[i])});
        }
    }
    html_write(html, "%s</div></div></div>",
               n > 0 ? admin_markup_button(html, "", "/setup", MSG_SETUP_TITLE) : MARKUP(""));
    html_card_end(html);
}

/* Returns whether to ask where the new kiosk will stand. The link "Add one" requests that with
 * `where`, but a station's first kiosk needs no question. */
static bool asks_place(const struct turn *turn, const struct html *html)
{
    struct kiosk_health *kiosks = nullptr;
    return turn_query(turn, "where") != nullptr && turn->session->phone[0] == '\0' &&
           kiosk_list(turn->store, admin_station(turn), html->now, turn->arena, &kiosks) > 0;
}

static void put_offer(const struct turn *turn, struct html *html)
{
    char kiosk[KIOSK_ID_SIZE] = "";
    const struct enrol_token *token = &turn->session->enrolment;
    bool is_here = token->station[0] != '\0' && str_equal(token->station, admin_station(turn));
    html_write(html, "<div id=\"enrolment\" class=\"stack close\" data-live>");
    if (turn->session->phone[0] != '\0') {
        html_notice(html, "", html_say(html, MSG_ADMIN_NOT_ON_LINKED_PHONE));
    } else if (is_here && kiosk_token_is_open(turn->store, token, html->now, kiosk)) {
        put_code(html, token);
    } else if (kiosk[0] != '\0') {
        put_enrolled(turn, html, kiosk);
    } else {
        put_move_form(turn, html, "make", "primary", MSG_ADMIN_ENROL_MAKE);
    }
    html_write(html, "</div>");
}

enum counter_next admin_show_enrol(struct turn *turn)
{
    struct html html;
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *station = admin_station(turn);
    turn->query = admin_link(turn, "", station);
    admin_begin_page(turn, &html, text_get(turn->lang, MSG_ADMIN_ENROL_TITLE), station, "column");
    if (asks_place(turn, &html)) {
        put_places(turn, &html);
        return frame_end(turn, &html);
    }
    html_write(&html,
               "<div class=\"card\"><div class=\"body enrol\">"
               "<ol><li>%s</li><li>%s</li><li>%s</li></ol>",
               html_say(&html, MSG_ADMIN_ENROL_STEP_1), html_say(&html, MSG_ADMIN_ENROL_STEP_2),
               html_say(&html, MSG_ADMIN_ENROL_STEP_3));
    put_offer(turn, &html);
    int64_t unused = kiosk_tokens_count_open(turn->store, station, html.now);
    html_write(&html,
               "</div><div id=\"unused\" class=\"body line off-paper\" data-live%a>"
               "<span class=\"grow muted\">%s</span>",
               html_flag(unused <= 0, "hidden"), html_say(&html, MSG_ADMIN_ENROL_UNUSED, unused));
    put_move_form(turn, &html, "end", "little", MSG_ADMIN_ENROL_END);
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}

static void store_token(struct counter_job *job, struct store *store)
{
    job->status = kiosk_token_add(store, &job->admin.by, &job->admin.token, &job->admin.refusal);
}

static void end_tokens(struct counter_job *job, struct store *store)
{
    job->status =
        kiosk_tokens_end(store, &job->admin.by, job->admin.token.station, &job->admin.refusal);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    struct session *session = nullptr;
    if (admin_answer_job(job, is_stored, arena, answer) &&
        session_find(&job->counter->sessions, job->cookie, &session) == SESSION_IN) {
        session->enrolment = job->admin.token;
    }
}

/* Derives the enrolment secret from the login's cookie and the form's nonce, so that a resent form
 * makes the same code. */
static void make_secret(const struct turn *turn, struct enrol_token *token)
{
    unsigned char hash[HASH_SIZE];
    SCOPED_WIPE(hash);
    char nonce[ADMIN_NONCE_SIZE];
    SCOPED_BUF text = {};
    form_take(turn->request->form, "turn", nonce, sizeof nonce);
    buf_printf(&text, "yizhan enrolment 1 %s %s %s", turn->cookie, token->station, nonce);
    turn->counter->env->hash(turn->counter->env->ctx, text.data, text.len, hash);
    memcpy(token->secret, hash, sizeof token->secret);
    memcpy(token->hub_key, turn->counter->keys->sign_public, sizeof token->hub_key);
    keys_wipe(text.data, text.len);
}

enum counter_next admin_take_enrol(struct turn *turn)
{
    static const struct job_steps make = {nullptr, store_token, finish};
    static const struct job_steps end = {nullptr, end_tokens, finish};
    struct enrol_token *token = &turn->job->admin.token;
    char move[8];
    bool ends = form_take(turn->request->form, "move", move, sizeof move) && str_equal(move, "end");
    if (!admin_require_manager(turn) || (!ends && !admin_require_badge_login(turn))) {
        return COUNTER_ANSWERS;
    }
    const char *station = admin_station(turn);
    if (!station_id_is_valid(station) ||
        !str_copy(token->station, sizeof token->station, station)) {
        counter_refuse(turn, 400, MSG_ADMIN_REFUSAL_UNKNOWN_STATION);
        return COUNTER_ANSWERS;
    }
    if (!ends) {
        make_secret(turn, token);
    }
    admin_prepare_job(
        turn, ends ? &end : &make,
        admin_link(turn, ends ? ENROL_PAGE "?done=codes_ended" : ENROL_PAGE, station));
    return COUNTER_CHANGES;
}
