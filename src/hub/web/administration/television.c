/* /admin/television: issues, shows and revokes the address of the hall's television. Its form has
 * the field `move`, which is "issue" or "revoke". */
#include "hub/web/administration/television.h"

#include <string.h>

#include "base/str.h"
#include "core/fleet/address.h"
#include "core/i18n/msg/television.h"
#include "features/television/address.h"
#include "hub/form/form.h"
#include "hub/web/administration/parts.h"

void counter_set_television(struct counter *counter, const struct television_listener *listener)
{
    counter->television = listener;
}

/* ---- the address ---- */

/* Returns the host of "SCHEME://HOST:PORT/PATH", in which all but the host may be missing. */
static const char *cut_host(struct arena *arena, const char *url)
{
    const char *scheme_end = strstr(url, "://");
    const char *host = scheme_end != nullptr ? scheme_end + strlen("://") : url;
    size_t len = host[0] == '[' ? strcspn(host, "]") + 1 : strcspn(host, ":/");
    return arena_strndup(arena, host, strnlen(host, len));
}

static bool is_own_machine(const char *host)
{
    return str_starts(host, "127.") || str_equal(host, "localhost") || str_equal(host, "[::1]");
}

/* Returns the host name for the television's URL. If the port listens on all interfaces, that is
 * the host that kiosks use, or else the one at which the manager has opened this page. */
static const char *find_host(const struct turn *turn)
{
    const char *host = cut_host(turn->arena, turn->counter->television->url);
    if (!str_equal(host, "0.0.0.0") && !str_equal(host, "[::]")) {
        return host;
    }
    struct addresses addresses;
    addresses_read(turn->store, &addresses);
    host = cut_host(turn->arena, addresses.first);
    if ((host[0] == '\0' || is_own_machine(host)) && turn->request->host != nullptr) {
        return cut_host(turn->arena, turn->request->host);
    }
    return host;
}

static void put_address(const struct turn *turn, struct html *html, const char *code)
{
    constexpr size_t GROUP = 4;
    const struct television_listener *listener = turn->counter->television;
    const char *host = find_host(turn);
    const char *start =
        arena_printf(turn->arena, "http://%s%s/", host, strrchr(listener->url, ':'));
    html_write(html, "<div id=\"television-port\" data-live>");
    if (atomic_load(&listener->is_blocked)) {
        html_notice(html, "bad", html_say(html, MSG_TELEVISION_BLOCKED, listener->url));
    }
    html_write(html, "</div><p>%s</p><p id=\"television-address\">%s",
               html_say(html, MSG_TELEVISION_TYPE), start);
    for (size_t at = 0; at < TELEVISION_CODE_DIGITS; at += GROUP) {
        html_write(html, "<b>%s</b>", arena_strndup(turn->arena, code + at, GROUP));
    }
    html_write(html, "</p>\n");
    html_notice(html, "warn",
                is_own_machine(host) ? html_say(html, MSG_TELEVISION_OWN_MACHINE) : nullptr);
    admin_put_point(html, "info", html_say(html, MSG_TELEVISION_HOME_PAGE));
}

/* ---- the page ---- */

static void put_form(const struct turn *turn, struct html *html, const char *move, enum msg effect,
                     struct web_button button)
{
    admin_begin_form(turn, html);
    html_hidden(html, "station", admin_station(turn));
    html_hidden(html, "move", move);
    html_write(html, "<p>%s</p></div><footer>%s</footer></form>\n", html_say(html, effect),
               markup_button(html, button));
}

enum counter_next admin_show_television(struct turn *turn)
{
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    struct html html;
    struct television_address address;
    const char *station = admin_station(turn);
    bool is_issued = television_find(turn->store, turn->counter->keys, station, &address);
    bool is_served = turn->counter->television != nullptr;
    turn->query = admin_link(turn, "", station);
    admin_begin_page(turn, &html, text_get(turn->lang, MSG_TELEVISION_TITLE), station, "column");
    html_write(&html, "<div class=\"card\" id=\"television\"><div class=\"body stack\">");
    if (!is_served) {
        html_notice(&html, "warn", html_say(&html, MSG_TELEVISION_NO_PORT));
    } else if (is_issued) {
        put_address(turn, &html, address.code);
    }
    admin_put_point(&html, "calendar", html_say(&html, MSG_TELEVISION_SHOWS));
    admin_put_point(&html, "lock", html_say(&html, MSG_TELEVISION_HIDES));
    html_write(&html, "</div></div>\n");
    if (is_issued) {
        put_form(turn, &html, "revoke", MSG_TELEVISION_REVOKE_EFFECT,
                 (struct web_button){.label = html_say(&html, MSG_TELEVISION_REVOKE)});
    } else if (is_served) {
        put_form(turn, &html, "issue", MSG_TELEVISION_ISSUE_EFFECT,
                 (struct web_button){.label = html_say(&html, MSG_TELEVISION_ISSUE),
                                     .classes = "primary"});
    }
    return frame_end(turn, &html);
}

/* ---- the form ---- */

/* Issues the television URL of the station whose id is in job->origin. */
static void store_issue(struct counter_job *job, struct store *store)
{
    job->status = television_set(store, &job->admin.by, job->origin, true, &job->admin.refusal);
}

static void store_revocation(struct counter_job *job, struct store *store)
{
    job->status = television_set(store, &job->admin.by, job->origin, false, &job->admin.refusal);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    (void)admin_answer_job(job, is_stored, arena, answer);
}

enum counter_next admin_take_television(struct turn *turn)
{
    static const struct job_steps issuing = {.change = store_issue, .finish = finish};
    static const struct job_steps revoking = {.change = store_revocation, .finish = finish};
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *station = admin_station(turn);
    const char *page = admin_link(turn, ADMIN_TELEVISION, station);
    const char *move = form_take_raw(turn->request->form, "move", turn->arena);
    bool issues = str_equal(move, "issue") && turn->counter->television != nullptr;
    if (!issues && !str_equal(move, "revoke")) {
        return turn_go(turn, page);
    }
    (void)str_copy(turn->job->origin, sizeof turn->job->origin, station);
    admin_prepare_job(turn, issues ? &issuing : &revoking, page);
    return COUNTER_CHANGES;
}
