/* The forms of the page on which an outside party, such as a repairer, handles a job. Each works
 * without JavaScript. */
#include <assert.h>

#include "base/str.h"
#include "core/i18n/msg/jobs.h"
#include "hub/html/limit.h"
#include "hub/public/files.h"
#include "hub/public/job/parts.h"

constexpr int FIRST_TIMES = 4;

/* Returns the posted value of a field, to refill a form that came back with a mistake. */
static const char *find_typed(const struct job_work *work, const char *name)
{
    return public_posted_text(&work->visit.form, name, work->visit.html.arena);
}

static const char *make_short_path(const struct job_work *work, enum op_kind kind)
{
    return job_page_path(work, arena_printf(work->reader.arena, "?do=%s", op_kind_word(kind)));
}

static void begin_form(struct job_work *work, enum op_kind kind, const char *path)
{
    public_put_form(&work->visit, path, "stack", kind == OP_JOB_FINISH);
    html_hidden(&work->visit.html, "move", op_kind_word(kind));
}

static struct markup format_link(struct job_work *work, const char *path, enum msg label,
                                 const char *classes)
{
    struct html *html = &work->visit.html;
    return markup_button(html, (struct web_button){html_say(html, label), .classes = classes,
                                                   .href = public_link(&work->visit, path)});
}

static void end_form(struct html *html, struct markup beside, enum msg label, const char *icon)
{
    html_write(html, "<div class=\"dock\">%s%s</div></form>\n", beside,
               markup_button(html, (struct web_button){html_say(html, label), icon,
                                                       .classes = "primary large"}));
}

static void put_times(struct job_work *work, size_t usual, bool is_required)
{
    struct html *html = &work->visit.html;
    struct job_time times[JOB_TIMES_MAX];
    size_t n = job_sheet_list_times(&work->reader, work->job.ticket, usual, times);
    html_write(html,
               "<div class=\"card\"><fieldset><legend>%s%s</legend><div class=\"choices two\">",
               html_say(html, MSG_JOB_PAGE_WHEN),
               html_some(html, "<small>%s</small>",
                         is_required ? nullptr : html_say(html, MSG_JOB_PAGE_MAY_SKIP)));
    for (size_t i = 0; i < n; i++) {
        html_choose(html, (struct web_choice){times[i].label, "until",
                                              text_number(html->arena, times[i].until),
                                              .is_required = is_required});
    }
    html_write(html, "</div></fieldset></div>\n");
}

static void put_note(struct job_work *work, enum msg label)
{
    struct html *html = &work->visit.html;
    html_textarea(
        html,
        (struct web_field){
            html_say(html, label), "note", find_typed(work, "note"),
            .beside = html_format(html, "<small>%s</small>", html_say(html, MSG_JOB_PAGE_OPTIONAL)),
            .more = html_attributes(html, " rows=\"2\"%a",
                                    html_limit_characters(html, JOB_PAGE_NOTE_CHARACTERS))});
}

void job_page_put_acceptance(struct job_work *work)
{
    begin_form(work, OP_JOB_ACCEPT, job_page_path(work, ""));
    if (job_may_name_time(&work->job, work->visit.html.now)) {
        put_times(work, FIRST_TIMES, false);
    }
    end_form(
        &work->visit.html,
        format_link(work, make_short_path(work, OP_JOB_DECLINE), MSG_JOB_PAGE_DECLINE, "large"),
        MSG_JOB_PAGE_ACCEPT, "check");
}

void job_page_put_look(struct job_work *work)
{
    struct html *html = &work->visit.html;
    begin_form(work, OP_JOB_LOOK, job_page_path(work, ""));
    html_button(html, (struct web_button){html_say(html, MSG_JOB_PAGE_LOOK), "phone", "large full",
                                          .more = ATTRIBUTES(" id=\"look\"")});
    html_write(html, "</form>\n");
}

void job_page_put_finish(struct job_work *work)
{
    struct html *html = &work->visit.html;
    enum msg retime = work->job.comes_at != 0 ? MSG_JOB_PAGE_RETIME : MSG_JOB_PAGE_SET_TIME;
    public_add_script(&work->visit, public_carry_js);
    begin_form(work, OP_JOB_FINISH, job_page_path(work, ""));
    html_write(html, "<div class=\"card stack\">");
    public_put_photo_field(&work->visit, MSG_JOB_PAGE_PHOTO, PUBLIC_FILES_MAX,
                           work->visit.form.files_n > 0 ? html_say(html, MSG_JOB_PAGE_PHOTOS_AGAIN)
                                                        : nullptr);
    put_note(work, MSG_JOB_PAGE_HOW);
    html_write(html, "<p class=\"small\">%s</p></div><div class=\"choices two\">%s%s</div>",
               html_say(html, MSG_JOB_PAGE_FINISH_HINT),
               job_may_name_time(&work->job, html->now)
                   ? format_link(work, make_short_path(work, OP_JOB_TIME), retime, "")
                   : MARKUP(""),
               format_link(work, make_short_path(work, OP_JOB_DECLINE), MSG_JOB_PAGE_DECLINE, ""));
    end_form(html, MARKUP(""), MSG_JOB_PAGE_FINISH, "check");
}

void job_page_put_time(struct job_work *work)
{
    begin_form(work, OP_JOB_TIME, make_short_path(work, OP_JOB_TIME));
    put_times(work, JOB_TIMES_USUAL, true);
    end_form(&work->visit.html,
             format_link(work, job_page_path(work, ""), MSG_JOB_PAGE_BACK, "large"),
             MSG_JOB_PAGE_RETIME_DO, nullptr);
}

void job_page_put_decline(struct job_work *work)
{
    struct html *html = &work->visit.html;
    begin_form(work, OP_JOB_DECLINE, make_short_path(work, OP_JOB_DECLINE));
    html_write(
        html, "<div class=\"card stack\"><fieldset><legend>%s</legend><div class=\"choices list\">",
        html_say(html, MSG_JOB_PAGE_WHY));
    for (int i = 0; i < JOB_PAGE_REASONS; i++) {
        const char *value = text_number(html->arena, i + 1);
        html_choose(html,
                    (struct web_choice){html_say(html, job_page_reason(i + 1)), "why", value,
                                        .is_chosen = str_equal(value, find_typed(work, "why"))});
    }
    html_write(html, "</div></fieldset>");
    put_note(work, MSG_JOB_PAGE_WHY_WORDS);
    html_write(html, "</div>");
    html_notice(html, "", html_say(html, MSG_JOB_PAGE_DECLINE_HINT));
    end_form(html, format_link(work, job_page_path(work, ""), MSG_JOB_PAGE_BACK, "large"),
             MSG_JOB_PAGE_DECLINE_DO, nullptr);
}

enum msg job_page_reason(int64_t number)
{
    static const enum msg reasons[JOB_PAGE_REASONS] = {MSG_JOB_PAGE_WHY_1, MSG_JOB_PAGE_WHY_2,
                                                       MSG_JOB_PAGE_WHY_3, MSG_JOB_PAGE_WHY_4};
    assert(number >= 1 && number <= JOB_PAGE_REASONS);
    return reasons[number - 1];
}
