/* The page on which staff link a phone and see the phones that are linked. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/kiosk.h"
#include "core/staff/member.h"
#include "hub/form/form.h"
#include "hub/web/frame.h"
#include "hub/web/login/login.h"

constexpr int HOST_MAX = 200;

static void put_phone(const struct turn *turn, struct html *html, const struct member *owner,
                      const struct linked_phone *phone, const char *onward)
{
    const char *whose = str_equal(owner->id, turn->member.id) ? nullptr : owner->name;
    const char *tag =
        str_equal(phone->id, turn->session->phone) ? html_say(html, MSG_LINK_THIS_ONE) : nullptr;
    const char *times =
        html_say(html, MSG_LINK_TIMES, text_date_year(html->arena, html->lang, phone->linked_at),
                 text_moment(html->arena, html->lang, phone->used_at, html->now));
    html_write(html, "<li>%s<span class=\"grow\"><b>%s%s</b>%s<small>%s</small></span>",
               markup_icon(html, "phone"), html_some(html, "%s · ", whose),
               html_say_word(html, "phone_kind", phone->kind),
               html_some(html, " <span class=\"tag green\">%s</span>", tag), times);
    html_form(html, COUNTER_UNLINK, "");
    html_hidden(html, "phone", phone->id);
    html_hidden(html, "onward", onward);
    html_submit(html, html_say(html, MSG_LINK_UNLINK), "little");
    html_write(html, "</li>\n");
}

size_t login_put_phones(const struct turn *turn, struct html *html, const struct member *owner,
                        const char *onward)
{
    struct linked_phone phones[LINKED_PHONES_MAX];
    size_t n = linked_phone_may_manage(&turn->member, owner)
                   ? linked_phone_list(turn->store, owner->id, phones)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        put_phone(turn, html, owner, &phones[i], onward);
    }
    return n;
}

static void put_list(const struct turn *turn, struct html *html, enum msg title,
                     const struct member *owners, size_t owners_len)
{
    size_t n = 0;
    html_card_begin(html, (struct web_card){.title = html_say(html, title)});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < owners_len; i++) {
        bool is_own = str_equal(owners[i].id, turn->member.id);
        if (is_own == (title == MSG_LINK_OWN)) {
            n += login_put_phones(turn, html, &owners[i], COUNTER_LINK);
        }
    }
    const char *none = n == 0 ? html_say(html, MSG_LINK_NONE) : nullptr;
    html_write(html, "%s</ul>", html_some(html, "<li class=\"muted\">%s</li>", none));
    html_card_end(html);
}

static void put_colleagues(const struct turn *turn, struct html *html)
{
    size_t most = member_list(turn->store, turn->member.station, nullptr, 0);
    struct member *members = arena_array(turn->arena, most, sizeof *members);
    size_t n = member_list(turn->store, turn->member.station, members, most);
    put_list(turn, html, MSG_LINK_COLLEAGUES, members, n < most ? n : most);
}

/* Returns the URL for linking a phone, on the host at which this browser has reached the hub.
 * Returns NULL if this login has no valid linking code for `warden` ("" means the member's own
 * phone). */
static const char *make_address(const struct turn *turn, const char *warden)
{
    const struct counter_request *request = turn->request;
    const struct env *env = turn->counter->env;
    const char *address = nullptr;
    pthread_mutex_lock(&turn->counter->mutex);
    const struct link_offer *offer = &turn->session->offer;
    if (offer->code[0] != '\0' && str_equal(offer->warden, warden) &&
        env->mono_ms(env->ctx) < offer->until_ms) {
        address = arena_printf(turn->arena, "%s://%.*s" COUNTER_ROOT COUNTER_LINK "/%s",
                               request->is_secure ? "https" : "http", HOST_MAX,
                               request->host != nullptr ? request->host : "", offer->code);
    }
    pthread_mutex_unlock(&turn->counter->mutex);
    return address;
}

static void put_offer(const struct turn *turn, struct html *html)
{
    const char *address = make_address(turn, "");
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_LINK_NEW)});
    html_write(html,
               "<div class=\"body link-offer\"><div class=\"stack\">"
               "<ol><li>%s</li><li>%s</li><li>%s</li></ol>",
               html_say(html, MSG_LINK_STEP_1), html_say(html, MSG_LINK_STEP_2),
               html_say(html, MSG_LINK_STEP_3));
    if (turn->request->has_own_certificate) {
        html_notice(html, "warn", html_say(html, MSG_LINK_CERTIFICATE));
    }
    html_write(html, "</div><div id=\"offer\" class=\"centre\" data-live%a>",
               html_attribute(html, "data-address", address));
    if (address != nullptr) {
        html_write(html, "%s<small>%s</small>",
                   markup_code(html, address, html_say(html, MSG_LINK_CODE)),
                   html_say(html, MSG_LINK_VALID));
    } else {
        html_form(html, COUNTER_LINK, "");
        html_submit(html, html_say(html, MSG_LINK_SHOW), "primary");
    }
    html_write(html, "</div></div>");
    html_card_end(html);
}

enum counter_next login_show_phones(struct turn *turn)
{
    struct html html;
    const char *title = text_get(turn->lang, MSG_LINK_TITLE), *why = turn_query(turn, "why");
    frame_begin(turn, &html, title, "column");
    html_write(&html, "<div class=\"head\"><h1>%s</h1></div><div class=\"stack\">", title);
    if (why != nullptr && str_equal(why, "busy")) {
        html_outcome(&html, "bad", html_say(&html, MSG_LINK_NOT_UNLINKED));
    }
    if (turn->session->phone[0] == '\0') {
        put_offer(turn, &html);
    } else {
        html_outcome(&html, "", html_say(&html, MSG_LINK_DONE));
        html_button(&html, (struct web_button){html_say(&html, MSG_LINK_BEGIN),
                                               .classes = "primary large", .href = COUNTER_ROOT});
    }
    html_write(&html, "<div id=\"phones\" class=\"stack\" data-live>");
    put_list(turn, &html, MSG_LINK_OWN, &turn->member, 1);
    if (turn->member.role == MEMBER_HEAD) {
        put_colleagues(turn, &html);
    }
    html_write(&html, "</div></div>\n");
    return frame_end(turn, &html);
}

/* Creates a single-use code for linking a phone. `warden` and `badge` are "" for the signed-in
 * member's own phone. */
static void make_offer(struct turn *turn, const char *warden, const char *badge)
{
    struct counter *counter = turn->counter;
    struct link_offer *offer = &turn->session->offer;
    unsigned char secret[(LINK_CODE_SIZE - 1) / 2];
    SCOPED_WIPE(secret);
    counter->env->random(counter->env->ctx, secret, sizeof secret);
    pthread_mutex_lock(&counter->mutex);
    keys_wipe(offer, sizeof *offer);
    hex_encode(secret, sizeof secret, offer->code);
    cookie_id(counter->keys, offer->code, offer->id);
    offer->until_ms = counter->env->mono_ms(counter->env->ctx) + LINK_OFFER_MS;
    str_copy(offer->warden, sizeof offer->warden, warden);
    str_copy(offer->badge, sizeof offer->badge, badge);
    pthread_mutex_unlock(&counter->mutex);
}

/* Handles the form that creates a code for linking a phone. A linked phone cannot link another one,
 * because unlinking a stolen phone would then not be enough. */
enum counter_next login_take_offer(struct turn *turn)
{
    if (turn->session->phone[0] == '\0') {
        make_offer(turn, "", "");
    }
    return turn_go(turn, COUNTER_LINK);
}

const char *login_offer_to_warden(struct turn *turn, const char *warden, const char *badge)
{
    make_offer(turn, warden, badge);
    return make_address(turn, warden);
}

/* Unlinks the phone. One that is already unlinked is not an error, because the list shows the
 * current state. */
static void store_unlink(struct counter_job *job, struct store *store)
{
    int64_t failures = store_failures(store);
    (void)linked_phone_unlink(store, &job->member, job->login.phone);
    job->status = store_failures(store) == failures ? OK : ERR_DB;
}

static void finish_unlink(struct counter_job *job, bool is_stored, struct arena *arena,
                          struct counter_answer *answer)
{
    counter_redirect(answer, is_stored && job->status == OK
                                 ? arena_printf(arena, COUNTER_ROOT "%s", job->onward)
                                 : COUNTER_ROOT COUNTER_LINK "?why=busy");
}

enum counter_next login_take_unlink(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_unlink, finish_unlink};
    struct counter_job *job = turn->job;
    form_take(turn->request->form, "phone", job->login.phone, sizeof job->login.phone);
    if (!form_take(turn->request->form, "onward", job->onward, sizeof job->onward) ||
        !draft_link_is_good(job->onward)) {
        str_copy(job->onward, sizeof job->onward, COUNTER_LINK);
    }
    job->member = turn->member;
    job->steps = &steps;
    return COUNTER_CHANGES;
}
