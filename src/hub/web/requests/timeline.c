/* Renders a request's history for staff, newest step first, below the form for a note or a
 * reply. */
#include "base/str.h"
#include "core/i18n/msg/desk_work.h"
#include "core/i18n/msg/intake.h"
#include "core/i18n/msg/jobs.h"
#include "core/i18n/msg/requests.h"
#include "core/i18n/msg/tickets.h"
#include "core/i18n/msg/words_in_english.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/phrase.h"
#include "core/store/records/heard.h"
#include "hub/web/counter_private.h"
#include "hub/web/photos/photos.h"
#include "hub/web/requests/parts.h"
#include "hub/web/requests/regroup.h"
#include "hub/web/requests/reply_sheet_links.h"
#include "hub/web/requests/requests.h"
#include "hub/web/requests/rows.h"

/* The kind of person to whom a step in a request's history is attributed. BY_PARTY is an outside
 * company or repairer, and BY_NOBODY is a step shown without a default name, such as a timeout. */
enum actor { BY_STAFF_MEMBER, BY_RESIDENT, BY_NOBODY, BY_PARTY };

static const struct step_look {
    const char *kind, *icon;
    enum actor actor;
} looks[] = {
    {"file", "ticket", BY_RESIDENT},         {"jot", "pencil", BY_STAFF_MEMBER},
    {"found", "eye", BY_STAFF_MEMBER},       {"next_visit", "calendar", BY_STAFF_MEMBER},
    {"take", "user", BY_STAFF_MEMBER},       {"work", "wrench", BY_STAFF_MEMBER},
    {"done", "check", BY_STAFF_MEMBER},      {"refuse", "close", BY_STAFF_MEMBER},
    {"transfer", "swap", BY_STAFF_MEMBER},   {"hand_over", "swap", BY_STAFF_MEMBER},
    {"release", "swap", BY_NOBODY},          {"delay", "clock", BY_STAFF_MEMBER},
    {"agree", "calendar", BY_STAFF_MEMBER},  {"follow_up", "phone", BY_STAFF_MEMBER},
    {"contacted", "phone", BY_STAFF_MEMBER}, {"unreached", "phone", BY_STAFF_MEMBER},
    {"call_back", "phone", BY_STAFF_MEMBER}, {"call_back_unreachable", "phone", BY_STAFF_MEMBER},
    {"redo", "redo", BY_STAFF_MEMBER},       {"reclassify", "pencil", BY_STAFF_MEMBER},
    {"contact", "pencil", BY_STAFF_MEMBER},  {"merge", "swap", BY_STAFF_MEMBER},
    {"reply", "talk", BY_STAFF_MEMBER},      {"request_note", "lock", BY_STAFF_MEMBER},
    {"reprint", "print", BY_STAFF_MEMBER},   {"void_slip", "close", BY_STAFF_MEMBER},
    {"withdraw", "undo", BY_RESIDENT},       {"confirm", "check", BY_RESIDENT},
    {"reopen", "redo", BY_RESIDENT},         {"rate", "star", BY_RESIDENT},
    {"add_words", "talk", BY_RESIDENT},      {"visitor_photo", "camera", BY_RESIDENT},
    {"job_pass", "send", BY_STAFF_MEMBER},   {"job_show", "eye", BY_STAFF_MEMBER},
    {"job_told", "phone", BY_STAFF_MEMBER},  {"job_remind", "bell", BY_STAFF_MEMBER},
    {"job_recall", "undo", BY_STAFF_MEMBER}, {"job_accept", "user", BY_PARTY},
    {"job_time", "clock", BY_PARTY},         {"job_decline", "close", BY_PARTY},
    {"job_finish", "wrench", BY_PARTY},      {"job_look", "eye", BY_PARTY},
    {"job_stop", "close", BY_PARTY},         {"job_not_mended", "redo", BY_RESIDENT},
    {"posting_lapse", "clock", BY_NOBODY},   {"door_word", "key", BY_NOBODY},
    {"reminder", "bell", BY_STAFF_MEMBER},   {REQUEST_STEP_DETAILS, "pencil", BY_STAFF_MEMBER},
};

static struct step_look find_look(const char *kind)
{
    for (size_t i = 0; i < sizeof looks / sizeof looks[0]; i++) {
        if (str_equal(looks[i].kind, kind)) {
            return looks[i];
        }
    }
    if (str_starts(kind, HEARD_STEP)) {
        return (struct step_look){kind, "phone", BY_STAFF_MEMBER};
    }
    return (struct step_look){kind, "info", BY_NOBODY};
}

static const char *name_actor(enum lang lang, const struct request_step *step, enum actor actor)
{
    if (actor == BY_RESIDENT && step->helper[0] == '\0') {
        return text_get(lang, MSG_REQUESTS_RESIDENT);
    }
    if (str_equal(step->kind, "job_pass") && step->staff[0] == '\0') {
        return text_get(lang, MSG_PASSED_BY_RULE);
    }
    const char *name = step->staff[0] != '\0' ? step->staff : step->helper;
    return name[0] != '\0' || actor == BY_NOBODY ? name : text_get(lang, MSG_REQUESTS_STAFF);
}

static const char *choose_step_word(const struct request_step *step)
{
    bool is_given_back = str_equal(step->kind, "transfer") && step->to[0] == '\0';
    bool is_passed_call = str_equal(step->kind, "call_back") && step->to[0] != '\0';
    if (is_passed_call) {
        return "call_back_passed";
    }
    if (is_given_back) {
        return "give_back";
    }
    if (step->is_referral) {
        return "refer";
    }
    if (step->confirmed_at != 0) {
        return "job_confirm";
    }
    return step->kind;
}

/* Returns the label of a step in a request's history. A kind of step that has no text in
 * "requests_step" is looked up in the other tables of event names, and failing that is shown by
 * its raw name. */
static const char *say_step(enum lang lang, const struct request_step *step)
{
    if (str_equal(step->kind, REQUEST_STEP_DETAILS)) {
        return text_get(lang, MSG_DETAILS_STEP_CORRECTED);
    }
    const char *words = text_word(lang, "requests_step", choose_step_word(step));
    words = words != nullptr ? words : text_word(lang, "counter_event", step->kind);
    words = words != nullptr ? words : text_word(lang, "told_step", step->kind);
    words = words != nullptr ? words : text_word(lang, "event", step->kind);
    return words != nullptr ? words : step->kind;
}

static struct markup format_partys(struct html *html, const struct request_step *step)
{
    const char *until =
        step->until != 0 ? html_say(html, MSG_PASSED_UNTIL, request_row_say_time(html, step->until))
                         : nullptr;
    const char *clerk =
        step->staff[0] != '\0' ? html_say(html, MSG_PASSED_ENTERED_BY, step->staff) : nullptr;
    struct markup audience =
        request_view_format_audience(html, str_equal(step->kind, "job_finish"));
    return html_format(html, "<b>%s</b> %s%s%s %s", step->to, say_step(html->lang, step),
                       html_some(html, " · %s", until),
                       html_some(html, " <small>%s</small>", clerk),
                       step->words.text.state == TYPED_READ ? audience : MARKUP(""));
}

static struct markup format_sentence(struct html *html, const struct request_step *step,
                                     enum actor actor)
{
    /* A "jot" step normally says that staff noted the request down. If a sensor or another system
     * filed the request, the sentence names that source instead. */
    const char *source = str_equal(step->kind, "jot")
                             ? text_word(html->lang, "requests_filed_by", step->via)
                             : nullptr;
    if (str_equal(step->kind, "withdraw") && str_equal(step->via, "sensor")) {
        source = html_say(html, MSG_REQUESTS_WITHDRAWN_BY_HUB);
    }
    if (source != nullptr) {
        return html_format(html, "%s", source);
    }
    if (actor == BY_PARTY) {
        return format_partys(html, step);
    }
    const char *deed = say_step(html->lang, step);
    const char *rating = text_word(html->lang, "rating", text_number(html->arena, step->rating));
    bool is_helped = actor == BY_RESIDENT && step->helper[0] != '\0';
    bool is_told = actor == BY_STAFF_MEMBER && step->words.text.state == TYPED_READ &&
                   !str_starts(step->kind, JOB_EVENT_START);
    return html_format(
        html, "%s%s%s%s%s%s%s%s",
        html_some(html, "<b>%s</b> ", name_actor(html->lang, step, actor)),
        is_helped ? html_say(html, MSG_REQUESTS_HELPED_BY, deed) : deed,
        html_some(html, " <b>%s</b>", step->to), html_some(html, " <small>%s</small>", step->kiosk),
        html_some(html, " <small>%s</small>", text_word(html->lang, "requests_via", step->via)),
        html_some(html, " <b>%s</b>", rating),
        html_some(html, " <span class=\"tag yellow\">%s</span>",
                  step->is_by_reprint ? html_say(html, MSG_REQUESTS_BY_REPRINT) : nullptr),
        is_told ? html_format(html, " %s", request_view_format_audience(html, true)) : MARKUP(""));
}

struct markup request_format_step(struct html *html, const struct request_step *step)
{
    return format_sentence(html, step, find_look(step->kind).actor);
}

static struct markup format_note(struct html *html, const struct request_step *step)
{
    if (step->note_state == NOTE_NONE) {
        return MARKUP("");
    }
    enum msg why =
        step->note_state == NOTE_ERASED ? MSG_REQUESTS_NOTE_ERASED : MSG_REQUESTS_NOTE_HIDDEN;
    struct markup words =
        step->note_state == NOTE_SHOWN
            ? html_some(html, " <span class=\"typed\">%s</span>", step->note)
            : html_format(html, " <span class=\"muted\">%s</span>", html_say(html, why));
    return html_format(html, "<p class=\"said inside\">%s%s</p>",
                       request_view_format_audience(html, false), words);
}

static struct markup format_said(struct html *html, const struct request_step *step,
                                 struct step_look look)
{
    const char *words = request_words_say(html->lang, step->words);
    if (step->words.text.state != TYPED_READ) {
        return html_some(html, "<p class=\"said muted\">%s</p>", words);
    }
    if (look.actor == BY_STAFF_MEMBER && !str_starts(step->kind, JOB_EVENT_START)) {
        return html_some(html, "<p class=\"said typed\">%s</p>", words);
    }
    return html_some(html, "<p class=\"said theirs typed\">%s</p>", words);
}

static void put_step(struct html *html, const struct request_step *step)
{
    struct step_look look = find_look(step->kind);
    struct markup said = format_said(html, step, look);
    html_write(html, "<li>%s<p>%s</p><time>%s</time>%s%s%s</li>\n", markup_icon(html, look.icon),
               format_sentence(html, step, look.actor),
               request_row_say_time(html, step->confirmed_at != 0 ? step->confirmed_at : step->at),
               said, html_some(html, "<p class=\"said theirs typed\">%s</p>", step->corrected),
               format_note(html, step));
}

static void put_send(struct html *html, enum op_kind kind, enum msg label, enum msg hint)
{
    struct web_button button = {html_say(html, label), kind == OP_REPLY ? "talk" : "lock", "little",
                                .name = "move", .value = op_kind_word(kind)};
    html_write(html, "<span class=\"send\">%s<span class=\"small\">%s</span></span>",
               markup_button(html, button), html_say(html, hint));
}

/* Returns whether the resident has a slip (a receipt for looking up the request). A request that
 * staff noted down for the resident (a "jot" step) has none, unless staff printed one later. */
static bool has_slip(const struct request_view *view)
{
    bool is_noted = false;
    for (size_t i = 0; i < view->steps_len; i++) {
        if (str_equal(view->steps[i].kind, "reprint")) {
            return true;
        }
        is_noted = is_noted || str_equal(view->steps[i].kind, "jot");
    }
    return !is_noted;
}

static struct markup format_visit_link(const struct request_view *view)
{
    struct html *html = view->html;
    return markup_button(
        html,
        (struct web_button){request_say_move(html->lang, &view->summary.status, OP_AGREE),
                            "calendar", "little",
                            .href = html_address(html->arena, COUNTER_ROOT "/matter/%s/%s",
                                                 view->summary.ticket, op_kind_word(OP_AGREE))});
}

/* Writes a button for scheduling a visit beside the reply button. Staff should use it rather than
 * type a time into a reply, because a scheduled visit is shown in the resident's own language. */
static void put_visit_link(const struct request_view *view)
{
    struct html *html = view->html;
    if (view->summary.place != nullptr && view->description->main_move != OP_AGREE &&
        request_view_allows(view, OP_AGREE)) {
        html_write(html, "<span class=\"send\">%s<span class=\"small\">%s</span></span>",
                   format_visit_link(view), html_say(html, MSG_REQUESTS_AGREE_HINT));
    }
}

/* Asks the staff member to reply in English. For a member who cannot, it offers the ready-made
 * replies and the visit button, whose results the resident reads in English. */
static void put_english_ways(const struct request_view *view)
{
    static const enum msg replies[] = {MSG_ENGLISH_REPLY_WORKING, MSG_ENGLISH_REPLY_DETAILS,
                                       MSG_ENGLISH_REPLY_COME};
    struct html *html = view->html;
    size_t mark = html_mark(html);
    html_write(html, "<p><b>%s</b></p>", html_say(html, MSG_ENGLISH_WRITE));
    if (request_is_open(view->summary.status.state)) {
        html_write(html, "<p>%s</p><div class=\"line\">%s", html_say(html, MSG_ENGLISH_OR_PRESS),
                   request_view_allows(view, OP_AGREE) ? format_visit_link(view) : MARKUP(""));
        for (size_t i = 0; i < sizeof replies / sizeof replies[0]; i++) {
            request_view_begin_form(view, OP_REPLY, "");
            html_hidden(html, "text", phrase_get(LANG_ZH, replies[i]));
            html_submit(html, html_say(html, MSG_ENGLISH_REPLY, html_say(html, replies[i])),
                        "little wraps");
        }
        html_write(html, "</div>");
    }
    struct markup ways =
        html_format(html, "<div class=\"stack close\">%s</div>", html_cut(html, mark));
    html_notice_box(html, (struct web_notice){"warn", ways, .has_blocks = true});
}

static void put_form(const struct request_view *view)
{
    struct html *html = view->html;
    struct web_draft draft = request_view_draft(view, "write", "");
    bool may_reply =
        request_view_allows(view, OP_REPLY) && request_role_has_holder(view->summary.status.role);
    if (!request_view_allows(view, OP_REQUEST_NOTE)) {
        request_view_put_unused(view, &draft);
        return;
    }
    struct request_wishes wishes =
        may_reply ? request_find_wishes(view) : (struct request_wishes){};
    html_write(html, "<div class=\"body stack close\" id=\"write\">");
    if (wishes.reads_english) {
        put_english_ways(view);
    }
    request_view_begin_form(view, OP_KIND_COUNT, "stack close");
    draft_put_permit(html, &draft);
    html_notice(html, "warn", wishes.by_text);
    request_view_put_words(view, &draft, "text",
                           may_reply ? MSG_REQUESTS_WRITE : MSG_REQUESTS_WRITE_NOTE,
                           ATTRIBUTES(" rows=\"3\" required"));
    html_write(html, "<div class=\"sends\">");
    put_send(html, OP_REQUEST_NOTE, MSG_REQUESTS_SAVE_NOTE, MSG_REQUESTS_SAVE_NOTE_HINT);
    if (may_reply) {
        put_send(html, OP_REPLY, MSG_REQUESTS_REPLY,
                 has_slip(view) ? MSG_REQUESTS_REPLY_HINT : MSG_REQUESTS_REPLY_NO_SLIP);
    }
    int64_t reporters = may_reply ? regroup_count_reporters(view) : 0;
    if (reporters > 1) {
        struct web_button all = {html_say(html, MSG_GROUP_WORK_REPLY, reporters), "talk", "little",
                                 .name = "move", .value = REQUEST_REPLY_ALL};
        html_write(html, "<span class=\"send\">%s<span class=\"small\">%s</span></span>",
                   markup_button(html, all), html_say(html, MSG_GROUP_WORK_REPLY_HINT));
    }
    if (may_reply && !wishes.reads_english) {
        put_visit_link(view);
    }
    html_write(html, "</div></form></div>\n");
}

void request_put_photo_form(const struct request_view *view)
{
    struct html *html = view->html;
    if (!request_is_open(view->summary.status.state) ||
        !request_view_allows(view, OP_REQUEST_NOTE)) {
        return;
    }
    html_write(html, "<details class=\"add-photos\"%a><summary class=\"btn plain\">%s%s</summary>",
               html_flag(turn_query(view->turn, "photo") != nullptr, "open"),
               markup_icon(html, "camera"), html_say(html, MSG_PHOTOS_ADD_TO));
    request_view_begin_form(view, OP_PHOTO, "stack close");
    photos_put_plain_field(view->turn, html);
    struct web_button button = {
        html_say(html, MSG_PHOTOS_SAVE), .classes = "primary",
        .more = photos_make_note_attributes(html, view->summary.ticket, view->summary.kind)};
    html_write(html, "<div class=\"line\">%s</div></form></details>\n",
               markup_button(html, button));
}

static struct markup format_reminder_link(const struct request_view *view)
{
    struct html *html = view->html;
    if (view->summary.is_reminder ||
        catalogue_find_jot(store_catalogue(html->store), view->summary.station) == nullptr) {
        return MARKUP("");
    }
    return html_format(html, "<a href=\"" COUNTER_ROOT REQUESTS_REMINDER_PATH "?about=%s\">%s</a>",
                       view->summary.ticket, html_say(html, MSG_OWN_REMINDER_TITLE));
}

void request_put_timeline(const struct request_view *view)
{
    struct html *html = view->html;
    struct markup order = html_format(html, "<span class=\"small grow\">%s</span>%s%s",
                                      html_say(html, MSG_REQUESTS_LATEST_FIRST),
                                      format_reminder_link(view), reply_sheet_format_link(view));
    html_card_begin(html, (struct web_card){html_say(html, MSG_TICKET_HISTORY),
                                            .classes = "history", .beside = order});
    put_form(view);
    html_write(html, "<ol class=\"timeline\" id=\"timeline\" data-live>\n");
    for (size_t i = 0; i < view->steps_len; i++) {
        struct request_step step = view->steps[i];
        enum request_role role = view->summary.status.role;
        if (str_equal(step.kind, "jot") &&
            (role == REQUEST_ROLE_FINDING || role == REQUEST_ROLE_NEXT_VISIT)) {
            step.kind = role == REQUEST_ROLE_FINDING ? "found" : "next_visit";
            step.kind = view->summary.is_reminder ? "reminder" : step.kind;
        }
        /* The note on a change of contact details contains the resident's former address. It is
         * hidden whenever the page does not show the resident's current details (`person` is
         * NULL). */
        if (view->person == nullptr && str_equal(step.kind, op_kind_word(OP_CONTACT)) &&
            step.note_state != NOTE_ERASED) {
            step.note_state = NOTE_NONE;
        }
        if (!step.is_implied) {
            put_step(html, &step);
        }
    }
    html_write(html, "</ol>");
    html_card_end(html);
}
