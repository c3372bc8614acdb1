/* Parts that several pages of the front desk share. */
#include <string.h>

#include <jansson.h>

#include "base/ascii.h"
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/listening.h"
#include "core/i18n/msg/staff.h"
#include "core/i18n/passed_words.h"
#include "core/i18n/titled_name.h"
#include "core/store/body.h"
#include "core/store/records/request_status.h"
#include "features/requests/additions.h"
#include "hub/web/front_desk/front_desk.h"
#include "hub/web/sessions/session.h"

void page_put_fact(struct html *html, const char *label, struct markup value)
{
    size_t mark = html_mark(html);
    html_fact_markup(html, label, value);
    struct markup fact = html_cut(html, mark);
    html_write(html, "%s", html_some(html, "<div>%s</div>", fact));
}

/* A spoken answer is heard below, with the person. A question without an answer is left out. */
void page_put_answers(struct html *html, const json_t *answers)
{
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *pair = json_array_get(answers, i), *answer = json_array_get(pair, 1);
        int64_t spoken_s = row_int(answer, "note_s");
        const char *text = spoken_s > 0 ? html_say(html, MSG_COUNTER_SPOKEN, spoken_s)
                           : json_string_length(answer) > 0 ? json_string_value(answer)
                                                            : "";
        page_put_fact(html, json_string_value(json_array_get(pair, 0)),
                      html_format(html, "%s", text));
    }
}

/* A recording is base64, which is also how a browser takes it. Anything else is no recording. */
void page_put_recording(struct html *html, const json_t *person)
{
    static const char base64[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=";
    const char *note = row_text(person, "note");
    if (note[0] != '\0' && note[strspn(note, base64)] == '\0') {
        html_write(html,
                   "<audio controls controlslist=\"nodownload\" preload=\"none\" aria-label=\"%s\""
                   " src=\"data:audio/ogg;base64,%s\"></audio>",
                   html_say(html, MSG_COUNTER_NOTE), ENCODED(note));
        const char *draft = row_text(person, NOTE_DRAFT_MEMBER);
        if (draft[0] != '\0') {
            html_write(html, "<div><p class=\"small\">%s</p><p class=\"typed\">%s</p></div>",
                       html_say(html, MSG_LISTEN_DRAFT), draft);
        }
    }
}

void page_person(struct html *html, const struct session *session)
{
    json_t *opened = json_loadb(session->person.data, session->person.len, 0, NULL);
    const json_t *person = json_object_get(opened, "person");
    const char *phone = row_text(person, "phone");
    const char *notify = text_word(html->lang, "notify_staff", row_text(person, "notify"));
    /* What is no number is left as it was typed. */
    bool is_number = ascii_count_digits(phone) == strlen(phone);
    struct markup number = phone[0] == '\0'
                               ? html_format(html, "%s", html_say(html, MSG_STAFF_NO_PHONE))
                               : html_format(html, "<b class=\"digits\">%s</b>",
                                             is_number ? text_phone(html->arena, phone) : phone);
    html_write(html, "<p class=\"phone\">%s%s%s</p>\n<dl>",
               html_some(html, "<b>%s</b> ",
                         titled_name_say(html->arena, row_text(person, "name"),
                                         row_text(person, "address"))),
               number, html_some(html, "<br><b>%s</b> %s", notify, row_text(person, "home")));
    page_put_answers(html, json_object_get(opened, "answers"));
    html_write(html, "</dl>\n");
    page_put_recording(html, person);
    json_decref(opened);
}

static const char *say_outcome(struct html *html, const struct session *session,
                               const json_t *matter)
{
    const char *owner = row_text(matter, "owner_name");
    const char *word = session->outcome_word;
    if (session->outcome == OUTCOME_DONE) {
        struct request_status status = request_status_parse(matter);
        const char *said = request_say_moved(html->lang, &status, word);
        return said != NULL ? said : word;
    }
    if (session->outcome == OUTCOME_FAILED) {
        return html_say(html, MSG_COUNTER_NOT_STORED);
    }
    if (str_equal(word, "taken") && owner[0] != '\0') {
        return html_say(html, MSG_COUNTER_TAKEN_BY, owner);
    }
    const char *refusal = text_word(html->lang, "counter_refused", word);
    return refusal != NULL ? refusal : html_say_word(html, "reason", word);
}

void page_outcome(struct html *html, const struct session *session, const json_t *matter)
{
    if (session->outcome == OUTCOME_NOTHING) {
        return;
    }
    bool is_done = session->outcome == OUTCOME_DONE;
    struct markup words = html_format(html, "%s", say_outcome(html, session, matter));
    if (session->outcome == OUTCOME_STANDS) {
        words = html_format(html, "%s%s%s", words, html->lang == LANG_EN ? " " : "",
                            html_say(html, MSG_COUNTER_STANDS));
    }
    struct attributes move =
        html_attributes(html, " data-move=\"%s\"", is_done ? session->outcome_word : "");
    html_notice_box(html, (struct web_notice){is_done ? "good" : "bad", words, .is_outcome = true,
                                              .more = move});
}
