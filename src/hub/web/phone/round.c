/* The card 今天去看谁 (whom to visit today). Each row opens its result buttons in place, so
 * recording a visit takes two taps and works offline. */
#include "features/care/round.h"

#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/i18n/msg/alarms.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/staff.h"
#include "features/care/entry.h"
#include "hub/form/form.h"
#include "hub/web/phone/phone.h"

constexpr int BAD_REQUEST = 400;

/* ---- the card ---- */

static const char *make_link(struct html *html, const struct care_stop *stop, const char *rest)
{
    return html_address(html->arena, COUNTER_ROOT COUNTER_LEDGER "/care/enter/%s/%s%s?station=%s",
                        stop->person, care_way_word(stop->way), rest, stop->station);
}

static struct markup format_what(struct html *html, const struct care_stop *stop)
{
    bool is_late = stop->state == CARE_STOP_TIMED
                       ? html->now >= stop->due_at
                       : day_of_instant(stop->due_at) < day_of_instant(html->now);
    if (stop->state == CARE_STOP_ALERT) {
        return html_some(html, " · <b class=\"red\">%s</b>", stop->what);
    }
    if (stop->state == CARE_STOP_TIMED) {
        bool is_curtain = stop->way == CARE_BY_CURTAIN;
        enum msg words;
        if (is_late) {
            words = is_curtain ? MSG_PHONE_CURTAIN_LATE : MSG_PHONE_CALL_LATE;
        } else {
            words = is_curtain ? MSG_PHONE_CURTAIN_BY : MSG_PHONE_CALL_BY;
        }
        return html_format(html, " · <b class=\"%s\">%s</b>", is_late ? "red" : "yellow",
                           html_say(html, words, text_clock(html->arena, stop->due_at)));
    }
    if (stop->state == CARE_STOP_DUE) {
        const char *since =
            html_say(html, MSG_CARE_SINCE, text_date(html->arena, html->lang, stop->due_at));
        return html_format(
            html, "%s%s", html_some(html, " · %s", stop->what),
            html_some(html, " · <b class=\"yellow\">%s</b>", is_late ? since : nullptr));
    }
    return html_some(html, " · %s", text_word(html->lang, "care_way", care_way_word(stop->way)));
}

static void begin_form(struct html *html, const struct care_stop *stop, const char *nonce)
{
    html_form(html, "/visit", "stack close");
    html_hidden(html, "turn", nonce);
    html_hidden(html, "person", stop->person);
    html_hidden(html, "way", care_way_word(stop->way));
    html_hidden(html, "place", care_place_word(stop->place));
}

/* Writes the button with which the community worker reports being on the way to a resident. It is
 * not queued when offline, because a report that reached the hub late would pause the alert calls
 * when it is no longer true. */
static void put_take(struct html *html, const struct care_stop *stop, const char *nonce)
{
    begin_form(html, stop, nonce);
    html_write(html, "<b>%s</b>", stop->taking);
    html_button(html, (struct web_button){stop->take, .classes = "primary", .name = "result",
                                          .value = care_result_word(CARE_GOING)});
    html_write(html, "</form>");
}

static void put_form(struct html *html, const struct care_stop *stop, const char *nonce,
                     bool offers_call)
{
    struct markup optional =
        html_format(html, "<small>%s</small>", html_say(html, MSG_PHONE_OPTIONAL));
    struct attributes size =
        html_attributes(html, " rows=\"1\" data-limit=\"%d\"", LEDGER_TEXT_MOST);
    begin_form(html, stop, nonce);
    /* Use a textarea for the note, because in an <input> the Enter key would press the first result
     * button. */
    html_textarea(html, (struct web_field){html_say(html, MSG_CARE_WORDS), "words",
                                           .beside = optional, .more = size});
    html_write(html, "<div class=\"results\">");
    for (size_t i = 0; i < stop->results_len; i++) {
        const struct care_offered *offered = &stop->results[i];
        /* "Away" links to the full form, which asks for the day of return. */
        if (offered->result == CARE_AWAY) {
            html_button(html, (struct web_button){offered->label,
                                                  .href = make_link(html, stop, "/0/0/away")});
            continue;
        }
        struct attributes entry =
            html_attributes(html, " data-entry=\"%s · %s\"", stop->building, offered->label);
        html_button(html,
                    (struct web_button){offered->label, .classes = i == 0 ? "primary" : nullptr,
                                        .name = "result",
                                        .value = care_result_word(offered->result), .more = entry});
    }
    html_write(html, "</div><div class=\"line even\">");
    phone_put_call(html, offers_call ? stop->phone : "", html_say(html, MSG_PHONE_CALL), false);
    html_button(html, (struct web_button){html_say(html, MSG_PHONE_MORE_RESULTS),
                                          .classes = "plain", .href = make_link(html, stop, "")});
    html_write(html, "</div></form>");
}

static void put_stop(struct html *html, const struct care_stop *stop, const char *nonce)
{
    bool is_done = stop->state == CARE_STOP_DONE;
    bool is_alert = stop->state == CARE_STOP_ALERT;
    bool is_to_call = is_alert || stop->way == CARE_BY_CALL || stop->advice[0] != '\0';
    html_write(
        html,
        "<li class=\"stop%s\" data-subject=\"%s/%s\"><div class=\"who\"><span class=\"grow\">"
        "<a class=\"open\" href=\"%s\">%s</a><small>%s%s%s</small></span>",
        is_done ? " done" : "", stop->person, care_way_word(stop->way), make_link(html, stop, ""),
        stop->name, stop->building, html_some(html, " %s", stop->door), format_what(html, stop));
    if (is_done) {
        html_write(html, "<span class=\"tag %s\">%s</span></div></li>\n",
                   stop->is_well ? "green" : "yellow", stop->what);
        return;
    }
    phone_put_call(html, is_to_call ? stop->phone : "",
                   html_say(html, MSG_PHONE_CALL_WHOM, stop->name), true);
    html_write(html,
               "<span class=\"tag yellow if-waiting\">%s</span>"
               "<span class=\"tag green if-sent\">%s</span></div>",
               html_say(html, MSG_PHONE_WAITING), html_say(html, MSG_PHONE_SENT));
    if (stop->advice[0] != '\0') {
        html_write(html, "<div class=\"stack close\">");
        html_notice(html, is_alert ? "bad" : "warn", stop->advice);
        if (is_alert) {
            put_take(html, stop, nonce);
        }
        html_write(html, "<div class=\"line even\">");
        phone_put_call(html, stop->family_phone, html_say(html, MSG_FOLLOW_CALL_FAMILY), false);
        phone_put_call(html, stop->has_knocked ? "110" : "",
                       html_say(html, MSG_ALARM_LINK_CALL, "110"), false);
        html_write(html, "</div></div>");
    }
    html_write(html, "<details class=\"if-open\"><summary class=\"btn little\">%s%s</summary>",
               html_say(html, MSG_PHONE_NOTE),
               html_some(html, "<span class=\"unseen\"> %s</span>", stop->name));
    put_form(html, stop, nonce, !is_to_call);
    html_write(html, "</details></li>\n");
}

size_t phone_put_round(struct html *html, const struct request_reader *reader, size_t limit,
                       const char *nonce)
{
    struct ledger_asker asker = {reader->store, reader->keys, reader->member, reader->now,
                                 reader->lang};
    struct care_round round = care_round_list(&asker, limit, reader->shown, reader->arena);
    if (round.n == 0) {
        html_write(html, "<section id=\"round\" data-live hidden></section>\n");
        return 0;
    }
    const char *more = round.left_out > 0 ? html_say(html, MSG_PHONE_ROUND_MORE, round.left_out)
                                          : html_say(html, MSG_CARE_TITLE);
    struct markup link =
        html_format(html, "<a href=\"" COUNTER_ROOT COUNTER_LEDGER "/care\">%s</a>", more);
    html_card_begin(html, (struct web_card){html_say(html, MSG_PHONE_ROUND), "round",
                                            .beside = link, .is_live = true});
    html_write(html, "<ul class=\"rows\">\n");
    for (size_t i = 0; i < round.n; i++) {
        put_stop(html, &round.stops[i], nonce);
    }
    html_write(html, "</ul>");
    html_card_end(html);
    return round.n;
}

/* ---- the posted form ---- */

static bool read_entry(const struct turn *turn, instant now, struct care_round_entry *out)
{
    const char *form = turn->request->form;
    const char *age = form_take_pasted(form, "age", false, turn->arena);
    int way = care_way_parse(form_take_pasted(form, "way", false, turn->arena));
    int result = care_result_parse(form_take_pasted(form, "result", false, turn->arena));
    int64_t seconds = 0;
    *out = (struct care_round_entry){.person = form_take_pasted(form, "person", false, turn->arena),
                                     .words = form_take_pasted(form, "words", false, turn->arena)};
    if (way < 0 || result < 0 || utf8_count(out->words) > LEDGER_TEXT_MOST ||
        (age[0] != '\0' && !str_to_int(age, 0, CARE_LATE_DAYS * (int64_t)DAY_S, &seconds))) {
        return false;
    }
    out->way = (enum care_way)way;
    out->result = (enum care_result)result;
    out->place = care_place_parse(form_take_pasted(form, "place", false, turn->arena));
    out->at = now - seconds;
    return true;
}

enum counter_next phone_take_visit(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct counter_job *job = turn->job;
    struct ledger_asker asker = {turn->store, turn->counter->keys, &turn->member,
                                 env->wall(env->ctx), turn->lang};
    struct care_round_entry entry;
    const struct ledger_deed *deed = read_entry(turn, asker.now, &entry)
                                         ? care_round_enter(&asker, &entry, turn->arena)
                                         : nullptr;
    if (deed == nullptr) {
        counter_refuse(turn, BAD_REQUEST, MSG_PHONE_BAD_VISIT);
        return COUNTER_ANSWERS;
    }
    /* From here on, the job runs like the action of a button on the feature's own page. */
    job->is_deed = true;
    job->form = hash_text(HASH_BEGIN, turn->request->form);
    job->erase_days = deed->erase_days;
    buf_puts(&job->personal, deed->personal != nullptr ? deed->personal : "");
    (void)str_copy(job->then, sizeof job->then, deed->then);
    (void)str_copy(job->onward, sizeof job->onward, COUNTER_ROOT);
    (void)str_copy(turn->session->deed.said, sizeof turn->session->deed.said, deed->said);
    signed_whole(turn, deed->kind, deed->body);
    return COUNTER_CHANGES;
}
