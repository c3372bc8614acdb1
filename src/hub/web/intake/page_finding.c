/* The page on which staff report a problem that they have found themselves: /new/found, and
 * /new/found/KIND. */
#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/intake.h"
#include "features/duplicates/ties.h"
#include "features/requests/finding.h"
#include "hub/html/moment_field.h"
#include "hub/web/frame.h"
#include "hub/web/intake/call.h"
#include "hub/web/intake/intake.h"
#include "hub/web/photos/photos.h"
#include "hub/web/requests/requests.h"

static bool is_offered(const struct intake *intake, const struct request_kind *kind)
{
    return kind != nullptr && phone_in_may_file(intake->call.member, intake->call.station, kind) &&
           finding_fits(intake->catalogue, kind) &&
           (kind->visitors == 0 ||
            !request_kind_has_own_course(intake->catalogue, kind, intake->call.station));
}

static const char *name_kind(struct html *html, const struct request_kind *kind)
{
    return kind->visitors == 0 ? text_get(html->lang, MSG_FINDING_OTHER)
                               : text_in(kind->name, html->lang);
}

static void put_kind(struct intake *intake, const struct request_kind *kind)
{
    struct html *html = &intake->html;
    html_button(html, (struct web_button){
                          name_kind(html, kind), kind->icon,
                          .href = intake_link(
                              intake, arena_printf(html->arena, INTAKE_FOUND_PATH "/%s", kind->id)),
                          .more = html_attribute(html, "aria-current",
                                                 kind == intake->call.kind ? "true" : nullptr)});
}

static void put_kinds(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct catalogue *catalogue = intake->catalogue;
    const struct request_kind *note = catalogue_find_jot(catalogue, intake->call.station);
    html_card_begin(html,
                    (struct web_card){html_say(html, MSG_FINDING_WHICH), .classes = "found-kinds"});
    html_write(html, "<div class=\"body line\">");
    for (const struct request_kind *kind = catalogue->requests;
         kind < catalogue->requests + catalogue->requests_len; kind++) {
        if (kind->visitors != 0 && is_offered(intake, kind)) {
            put_kind(intake, kind);
        }
    }
    if (is_offered(intake, note)) {
        put_kind(intake, note);
    }
    html_write(html, "</div>");
    html_card_end(html);
}

static void put_form(struct intake *intake)
{
    struct html *html = &intake->html;
    const char *name = name_kind(html, intake->call.kind);
    intake_begin_form(intake, (struct text){name, name}, (struct text){"", ""});
    intake_put_questions(intake);
    photos_put_plain_field(intake->staff->turn, html);
    intake_put_input(intake, (struct intake_field){.name = PHONE_IN_UNTIL,
                                                   .label = html_say(html, MSG_FINDING_UNTIL),
                                                   .hint = html_say(html, MSG_FINDING_UNTIL_HINT),
                                                   .more = html_moment(html, MOMENT_DAY),
                                                   .is_optional = true});
    struct attributes upload = html_attributes(
        html,
        " formenctype=\"multipart/form-data\" formaction=\"" COUNTER_ROOT COUNTER_PHOTOS "%s\"",
        intake->staff->path);
    html_write(html, "</div><footer>%s<p class=\"small grow text\">%s</p></footer></form>\n",
               markup_button(html, (struct web_button){html_say(html, MSG_COUNTER_JOT_DO),
                                                       .classes = "primary main", .more = upload}),
               html_say(html, MSG_FINDING_IS_YOURS));
}

enum counter_next intake_answer_finding(struct turn *turn)
{
    struct intake intake;
    if (!intake_begin(turn, &intake)) {
        return COUNTER_ANSWERS;
    }
    intake.call.is_finding = true;
    if (str_equal(turn->rest, REQUESTS_REMINDER)) {
        return intake_answer_reminder(&intake);
    }
    if (turn->rest[0] != '\0') {
        const char *path = arena_printf(turn->arena, INTAKE_FOUND_PATH "/%s", turn->rest);
        const struct request_kind *kind =
            catalogue_find_offered(intake.catalogue, turn->rest, intake.call.station);
        if (!is_offered(&intake, kind)) {
            intake.call.is_finding = false;
            return intake_answer_withdrawn(&intake, path);
        }
        intake.call.kind = kind;
        intake_find_values(&intake, path);
        if (turn->request->form != nullptr && intake_send(&intake)) {
            return COUNTER_CHANGES;
        }
    }
    intake_begin_page(&intake, false);
    html_write(&intake.html, "<div class=\"finding\">");
    put_kinds(&intake);
    if (intake.call.kind != nullptr) {
        put_form(&intake);
    }
    html_write(&intake.html, "</div>");
    return frame_end(turn, &intake.html);
}
