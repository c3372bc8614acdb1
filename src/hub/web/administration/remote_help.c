/* 远程协助 (remote help): the page of one kiosk, with its commands, its screenshot and its log. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/devices.h"
#include "hub/web/administration/parts.h"

constexpr int COMMANDS_SHOWN = 8;
constexpr int FIELD_SIZE = 24;

static void put_empty_card(struct html *html, struct web_card card, enum msg note)
{
    html_card_begin(html, card);
    html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, note));
    html_card_end(html);
}

static void put_kiosk(struct html *html, const struct kiosk_health *kiosk)
{
    const enum remote_kind kinds[] = {REMOTE_SCREENSHOT, REMOTE_LOG, REMOTE_PRINT, REMOTE_RESTART,
                                      admin_choose_pause_command(html->store, kiosk)};
    html_card_begin(html, (struct web_card){html_say(html, MSG_REMOTE_KIOSK), "kiosk",
                                            .beside = admin_markup_kiosk_state(html, kiosk),
                                            .is_live = true});
    html_write(html, "<div class=\"body stack kiosks\">");
    admin_put_kiosk_facts(html, kiosk);
    if (!kiosk->has_vitals || !kiosk->vitals.takes_commands) {
        html_notice(html, "warn", html_say(html, MSG_ADMIN_REFUSAL_KIOSK_TOO_OLD));
        html_write(html, "</div>");
        html_card_end(html);
        return;
    }
    html_write(html, "<div class=\"line commands\">");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        admin_put_command_button(html, kiosk->status.kiosk.id, kinds[i]);
    }
    html_write(html, "</div><p class=\"small\">%s</p></div>", html_say(html, MSG_REMOTE_VOLUME));
    admin_end_card(html, arena_printf(html->arena, "%s%s%s", html_say(html, MSG_REMOTE_RULE),
                                      html->lang == LANG_EN ? " " : "",
                                      html_say(html, MSG_REMOTE_RULE_MORE)));
}

static void put_commands(const struct turn *turn, struct html *html, const char *id)
{
    struct remote_command commands[COMMANDS_SHOWN];
    size_t n = remote_list(turn->store, id, commands, COMMANDS_SHOWN);
    struct web_card card = {html_say(html, MSG_REMOTE_COMMANDS), "kiosk-commands", .is_live = true};
    if (n == 0) {
        put_empty_card(html, card, MSG_REMOTE_NO_COMMANDS);
        return;
    }
    html_card_begin(html, card);
    html_write(html, "<ul class=\"rows\">");
    for (const struct remote_command *one = commands; one < commands + n; one++) {
        html_write(html, "<li><b>%s</b>%s<small>%s · %s</small></li>\n",
                   html_say_word(html, "remote_kind", remote_kind_name(one->kind)),
                   admin_markup_command_state(html, one), admin_name_member(turn, one->member),
                   markup_time(html, one->asked_at));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

/* Begins the card for a command's result, with the result's time in its header. */
static void begin_result(struct html *html, struct web_card card, instant at)
{
    card.beside = html_format(html, "<small class=\"end\">%s</small>", markup_time(html, at));
    html_card_begin(html, card);
}

static void put_screenshot(struct html *html, const char *id)
{
    struct remote_command command;
    struct web_card card = {html_say(html, MSG_REMOTE_SCREEN), "screenshot", .is_live = true};
    if (remote_find_result(html->store, id, REMOTE_SCREENSHOT, &command, nullptr)) {
        begin_result(html, card, command.ended_at);
        html_write(html, "<div class=\"body\">%s</div>", admin_markup_screenshot(html, &command));
        html_card_end(html);
    } else {
        put_empty_card(html, card, MSG_REMOTE_NO_SCREENSHOT);
    }
}

static void put_lines_backwards(struct html *html, char *text)
{
    for (char *end = strrchr(text, '\n'); end != nullptr; end = strrchr(text, '\n')) {
        if (end[1] != '\0') {
            html_write(html, "%s\n", end + 1);
        }
        *end = '\0';
    }
    html_write(html, "%s", text);
}

static void put_log(struct html *html, const char *id)
{
    struct remote_command command;
    SCOPED_BUF log = {};
    struct web_card card = {html_say(html, MSG_REMOTE_LOG), "kiosk-log", .is_live = true};
    if (remote_find_result(html->store, id, REMOTE_LOG, &command, &log) && log.len > 0) {
        begin_result(html, card, command.ended_at);
        html_write(html, "<div class=\"body\"><pre lang=\"en\">");
        put_lines_backwards(html, log.data);
        html_write(html, "</pre></div>");
        admin_end_card(html, html_say(html, MSG_REMOTE_LOG_HINT));
    } else {
        put_empty_card(html, card, MSG_REMOTE_NO_LOG);
    }
}

enum counter_next admin_show_kiosk(struct turn *turn)
{
    struct html html;
    struct kiosk_row kiosk;
    struct kiosk_health *all = nullptr;
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    admin_begin_page(turn, &html,
                     text_fmt(turn->arena, turn->lang, MSG_REMOTE_TITLE,
                              kiosk_name(turn->store, turn->arena, turn->lang, kiosk.id)),
                     kiosk.station, "remote");
    html_write(&html, "<div class=\"split wide\"><div class=\"stack\">\n");
    for (size_t i = kiosk_list(turn->store, kiosk.station, html.now, turn->arena, &all); i-- > 0;) {
        if (str_equal(all[i].status.kiosk.id, kiosk.id)) {
            put_kiosk(&html, &all[i]);
        }
    }
    put_commands(turn, &html, kiosk.id);
    html_write(&html, "</div>\n");
    put_screenshot(&html, kiosk.id);
    html_write(&html, "</div>\n");
    put_log(&html, kiosk.id);
    return frame_end(turn, &html);
}

enum counter_next admin_send_screenshot(struct turn *turn)
{
    struct kiosk_row kiosk;
    struct remote_command command;
    SCOPED_BUF jpeg = {};
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    if (remote_find_result(turn->store, kiosk.id, REMOTE_SCREENSHOT, &command, &jpeg) &&
        jpeg.len > 0) {
        *turn->answer = (struct counter_answer){
            .status = 200,
            .type = "image/jpeg",
            .body = memcpy(arena_alloc(turn->arena, jpeg.len), jpeg.data, jpeg.len),
            .body_len = jpeg.len};
    } else {
        counter_refuse(turn, 404, MSG_REMOTE_NO_SCREENSHOT);
    }
    return COUNTER_ANSWERS;
}

/* ---- giving a command ---- */

static void store_command(struct counter_job *job, struct store *store)
{
    struct remote_reply reply;
    struct remote_request request = {job->admin.kiosk, (enum remote_kind)job->admin.command,
                                     job->admin.seen};
    job->status = remote_ask(store, &job->admin.by, &request, &reply);
    job->admin.refusal = reply.refusal;
    job->admin.is_repeated = reply.is_repeated;
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    if (job->admin.is_repeated) {
        (void)str_copy(job->onward, sizeof job->onward,
                       counter_add_query(arena, job->link, "done=asked_before"));
    }
    (void)admin_answer_job(job, is_stored, arena, answer);
}

enum counter_next admin_take_command(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_command, finish};
    struct admin_job *job = &turn->job->admin;
    struct kiosk_row kiosk;
    char name[FIELD_SIZE], seen[FIELD_SIZE];
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    if (!counter_take_typed(turn, "command", name, sizeof name) ||
        remote_kind_parse(name) == REMOTE_KIND_COUNT ||
        !counter_take_typed(turn, "seen", seen, sizeof seen) ||
        !str_to_int(seen, 0, INT64_MAX, &job->seen)) {
        counter_refuse(turn, 400, MSG_REMOTE_BAD_FORM);
        return COUNTER_ANSWERS;
    }
    job->command = (int)remote_kind_parse(name);
    (void)str_copy(job->kiosk, sizeof job->kiosk, kiosk.id);
    admin_prepare_job(turn, &steps,
                      arena_printf(turn->arena, ADMIN_ROOT "/kiosk/%s?done=asked", kiosk.id));
    return COUNTER_CHANGES;
}
