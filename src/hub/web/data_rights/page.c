/* The page that lists a person's records, and says what erasing them does. */
#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/privacy.h"
#include "core/i18n/msg/tables.h"
#include "core/i18n/titled_name.h"
#include "core/store/envelopes/erasure.h"
#include "features/booking/slip_dates.h"
#include "hub/form/form.h"
#include "hub/web/data_rights/parts.h"
#include "hub/web/frame.h"
#include "hub/web/residents/parts.h"

enum group { GROUP_PLAIN, GROUP_OPEN, GROUP_SECRET };

const char *rights_name_tick(const struct rights_page *page, const struct rights_record *record)
{
    return arena_printf(page->turn->arena, "r.%.12s", record->id);
}

const char *rights_name_device(const struct rights_page *page, const struct rights_device *device)
{
    return arena_printf(page->turn->arena, "d.%.12s", device->id);
}

static enum group find_group(const struct rights_record *record)
{
    if (record->is_confidential) {
        return GROUP_SECRET;
    }
    if (record->fate > FATE_LEAVES) {
        return GROUP_OPEN;
    }
    return GROUP_PLAIN;
}

static size_t count_group(const struct rights_page *page, enum group group)
{
    size_t n = 0;
    for (size_t i = 0; i < page->found.n; i++) {
        n += find_group(&page->found.records[i]) == group;
    }
    return n;
}

/* ---- the records ---- */

static struct markup format_facts(struct html *html, const struct rights_record *record)
{
    char shown[NUMBER_SHOWN_SIZE] = "";
    const char *parts[3];
    size_t n = 0;
    if (record->at != 0) {
        parts[n++] = text_date_year(html->arena, html->lang, record->at);
    }
    if (record->name[0] != '\0' && !record->is_confidential) {
        parts[n++] = titled_name_say(html->arena, record->name, record->salutation);
    }
    if (record->ticket[0] != '\0') {
        number_show(slip_dates_find_number(html->store, record->ticket, html->arena), shown);
        parts[n++] = shown;
    }
    return html_some(html, "<small>%s</small>", text_join(html->arena, html->lang, parts, n));
}

static const char *say_doubt(const struct html *html, const struct rights_record *record)
{
    switch (record->whose) {
    case WHOSE_THEIRS:
        return nullptr;
    case WHOSE_UNSURE:
        return html_say(html, MSG_RIGHTS_UNSURE);
    default:
        return html_say(html, MSG_RIGHTS_OTHERS);
    }
}

static void put_record(struct rights_page *page, struct html *html,
                       const struct rights_record *record)
{
    const char *word = rights_fate_word(record->fate);
    const char *doubt = say_doubt(html, record);
    bool is_card = record->fate == FATE_ENDED && str_equal(record->kind, "card");
    const char *fate = text_word(html->lang, "rights_fate", is_card ? "card" : word);
    const char *tone = rights_fate_holds(record->fate) ? "red" : "yellow";
    html_write(
        html,
        "<li><label class=\"check grow\"><input type=\"checkbox\" name=\"%s\" value=\"%s\"%a>"
        "<span class=\"grow\"><b>%s</b>%s%s%s%s</span></label></li>\n",
        rights_name_tick(page, record), word, html_flag(record->is_chosen, "checked"),
        rights_record_label(&page->call, record),
        html_some(html, " <span class=\"tag yellow\">%s</span>", doubt), format_facts(html, record),
        fate != nullptr ? html_format(html, "<small class=\"%s\">%s</small>", tone, fate)
                        : MARKUP(""),
        html_some(html, "<small class=\"yellow\">%s</small>",
                  record->is_posted ? html_say(html, MSG_RIGHTS_POSTED) : nullptr));
}

static void put_group(struct rights_page *page, struct html *html, enum group group)
{
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < page->found.n; i++) {
        if (find_group(&page->found.records[i]) == group) {
            put_record(page, html, &page->found.records[i]);
        }
    }
    html_write(html, "</ul>");
}

/* Writes the confidential records in a collapsed card. It looks the same whether or not there are
 * any, so a bystander learns nothing. */
static void put_secrets(struct rights_page *page, struct html *html)
{
    bool has_any = count_group(page, GROUP_SECRET) > 0;
    html_card_begin(html, (struct web_card){.id = "secret"});
    html_write(html, "<details class=\"fold\"><summary>%s%s%s</summary><p class=\"small\">%s</p>",
               markup_icon(html, "lock"), html_say(html, MSG_RIGHTS_SECRET),
               markup_icon_as(html, "down", "i caret"),
               html_say(html, has_any ? MSG_RIGHTS_SECRET_HELP : MSG_RIGHTS_SECRET_NONE));
    if (has_any) {
        put_group(page, html, GROUP_SECRET);
    }
    html_write(html, "</details>");
    html_card_end(html);
}

static void put_records(struct rights_page *page, struct html *html)
{
    bool has_open = count_group(page, GROUP_OPEN) > 0,
         has_plain = count_group(page, GROUP_PLAIN) > 0;
    html_card_begin(html, (struct web_card){html_say(html, MSG_RIGHTS_RECORDS), .id = "records"});
    html_write(html, "<p class=\"body muted\">%s</p>",
               html_say(html, has_open || has_plain ? MSG_RIGHTS_RECORDS_HELP : MSG_RIGHTS_NONE));
    if (has_plain) {
        put_group(page, html, GROUP_PLAIN);
    }
    if (has_open) {
        html_write(html, "<h3>%s</h3>", html_say(html, MSG_RIGHTS_OPEN));
        put_group(page, html, GROUP_OPEN);
    }
    html_card_end(html);
    put_secrets(page, html);
}

/* ---- a resident's devices ---- */

static void put_device_choice(struct rights_page *page, struct html *html,
                              const struct rights_device *device, bool keeps)
{
    const char *name = rights_name_device(page, device), *value = keeps ? "keep" : "detach";
    const char *form = page->turn->request->form;
    bool is_chosen =
        form != nullptr && str_equal(form_take_pasted(form, name, false, html->arena), value);
    html_write(html,
               "<label class=\"check\"><input type=\"radio\" name=\"%s\" value=\"%s\"%a>"
               "<span class=\"grow\"><b>%s</b> <small>%s</small></span></label>",
               name, value, html_flag(is_chosen, "checked"),
               html_say(html, keeps ? MSG_RIGHTS_DEVICE_KEEP : MSG_RIGHTS_DEVICE_DETACH),
               keeps ? device->if_kept : html_say(html, MSG_RIGHTS_DEVICE_DETACH_LINE));
}

/* Asks whether to keep or detach each of the resident's devices. Neither choice is preselected. */
static void put_devices(struct rights_page *page, struct html *html)
{
    const struct rights_record *resident = page->found.records;
    if (page->found.n == 0 || resident->devices_len == 0) {
        return;
    }
    html_card_begin(html, (struct web_card){html_say(html, MSG_RIGHTS_DEVICES), .id = "devices"});
    html_write(html, "<div class=\"body stack\"><p class=\"muted\">%s</p>",
               html_say(html, MSG_RIGHTS_DEVICES_HELP));
    for (size_t i = 0; i < resident->devices_len; i++) {
        html_write(html, "<fieldset class=\"stack close\"><legend>%s</legend>",
                   resident->devices[i].label);
        put_device_choice(page, html, &resident->devices[i], true);
        put_device_choice(page, html, &resident->devices[i], false);
        html_write(html, "</fieldset>\n");
    }
    html_write(html, "</div>");
    html_card_end(html);
}

/* Writes a warning for each device that the erasure has detached. Their ids are in the query
 * `detached`, separated by dots. */
static void put_detached(struct rights_page *page, struct html *html)
{
    for (const char *at = turn_query(page->turn, "detached"); at != nullptr && *at != '\0';) {
        size_t len = strcspn(at, ".");
        html_notice(html, "warn",
                    rights_tell_detached(&page->call, arena_strndup(html->arena, at, len)));
        at += len + (at[len] == '.');
    }
}

/* ---- the rest of the page ---- */

static void put_residents(struct rights_page *page, struct html *html, bool is_as_contact)
{
    size_t mark = html_mark(html);
    for (size_t i = 0; i < page->found.residents_len; i++) {
        const struct rights_resident *one = &page->found.residents[i];
        if (one->is_as_contact == is_as_contact) {
            html_write(html, " <a href=\"" COUNTER_ROOT "/%s/%s\">%s</a>",
                       is_as_contact ? "resident" : "rights", one->id, one->name);
        }
    }
    struct markup links = html_cut(html, mark);
    if (!markup_is_empty(links)) {
        enum msg words = is_as_contact ? MSG_RIGHTS_AS_CONTACT : MSG_RIGHTS_IN_REGISTER;
        html_notice_box(html,
                        (struct web_notice){.content = html_format(html, "<span>%s%s</span>",
                                                                   html_say(html, words), links)});
    }
}

static void put_stays(struct html *html)
{
    static const enum msg stays[] = {MSG_RIGHTS_STAYS_LOG,     MSG_RIGHTS_STAYS_AUDIT,
                                     MSG_RIGHTS_STAYS_MARKS,   MSG_RIGHTS_STAYS_BACKUPS,
                                     MSG_RIGHTS_STAYS_OUTSIDE, MSG_RIGHTS_STAYS_KIOSKS};
    html_card_begin(html, (struct web_card){html_say(html, MSG_RIGHTS_STAYS), .id = "stays"});
    html_write(html, "<ul class=\"body\">");
    for (size_t i = 0; i < sizeof stays / sizeof stays[0]; i++) {
        html_write(html, "<li>%s</li>", html_say(html, stays[i]));
    }
    html_write(html, "</ul>");
    html_card_end(html);
}

static struct markup format_deed(struct html *html, enum msg label, const char *icon,
                                 const char *classes, const char *deed)
{
    return markup_button(html, (struct web_button){html_say(html, label), icon, classes,
                                                   .name = "do", .value = deed});
}

/* Writes the buttons for copying and erasing. The copy button comes first, so that the Enter key
 * never erases. */
static void put_deeds(struct rights_page *page, struct html *html)
{
    html_card_begin(html, (struct web_card){html_say(html, MSG_RIGHTS_COPY), .id = "copy"});
    html_write(html,
               "<div class=\"body stack close\"><p class=\"muted\">%s</p>"
               "<div class=\"line\">%s%s</div></div>",
               html_say(html, MSG_RIGHTS_COPY_HELP),
               format_deed(html, MSG_RIGHTS_PRINT, "print", "primary", "print"),
               format_deed(html, MSG_RIGHTS_DOWNLOAD, "doc", "", "file"));
    html_card_end(html);
    put_stays(html);
    put_devices(page, html);
    html_card_begin(html, (struct web_card){html_say(html, MSG_RIGHTS_ERASE), .id = "erase"});
    html_write(html,
               "<div class=\"body stack close\"><label class=\"check\">"
               "<input type=\"checkbox\" name=\"sure\" value=\"1\">%s</label>"
               "<div class=\"line\">%s</div></div>",
               html_say(html, MSG_RIGHTS_SURE),
               format_deed(html, MSG_RIGHTS_ERASE_NOW, "trash", "erases wraps", "erase"));
    html_card_end(html);
}

static void put_search(struct html *html)
{
    html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_RIGHTS_HELP));
    html_form(html, "/rights", "line asks");
    html_input(html, (struct web_field){html_say(html, MSG_RIGHTS_FIND), "find", .classes = "grow",
                                        .more = ATTRIBUTES(" data-limit=\"60\" required")});
    html_submit(html, html_say(html, MSG_FIND_DO), "");
}

/* Writes the result of the last action. Records that remain after an erasure were kept on purpose,
 * so none of them is ticked. */
static void put_outcome(struct rights_page *page, struct html *html, const char *why)
{
    const char *done = turn_query(page->turn, "done"), *unended = turn_query(page->turn, "unended");
    int64_t n = 0;
    html_outcome(html, "bad", why != nullptr ? text_word(html->lang, "rights_why", why) : nullptr);
    if (done != nullptr && str_to_int(done, 1, INT32_MAX, &n)) {
        html_outcome(html, "good", html_say(html, MSG_RIGHTS_DONE, n));
        for (size_t i = 0; i < page->found.n; i++) {
            page->found.records[i].is_chosen = false;
        }
    }
    if (unended != nullptr && str_to_int(unended, 1, INT32_MAX, &n)) {
        html_notice(html, "warn", html_say(html, MSG_RIGHTS_UNENDED, n));
    }
    put_detached(page, html);
    if (page->subject.person != nullptr && erasure_bars_person(html->store, page->subject.person)) {
        html_notice(html, "", html_say(html, MSG_RIGHTS_WAS_ERASED));
    }
}

/* Prepares the access log's entry for this page. Confidential tickets are left out, because the log
 * would link them to the person permanently. */
static void describe_reading(const struct rights_page *page)
{
    struct access_shown shown = {.n = 0};
    const struct rights_found *found = &page->found;
    for (size_t i = 0; i < found->n; i++) {
        const struct rights_record *record = &found->records[i];
        if (!record->is_confidential) {
            access_add_shown(&shown, record->ticket[0] != '\0' ? record->ticket : record->id);
        }
    }
    for (size_t i = 0; i < found->residents_len; i++) {
        access_add_shown(&shown, found->residents[i].id);
    }
    access_describe_reading(page->turn->member.id, page->call.station, page->path + 1, &shown,
                            &page->turn->job->access);
}

static void put_found(struct rights_page *page, struct html *html)
{
    const struct rights_found *found = &page->found;
    html_notice(html, "warn", found->is_shared ? html_say(html, MSG_RIGHTS_SHARED) : nullptr);
    if (page->subject.name[0] != '\0') {
        html_notice(html, "warn", html_say(html, MSG_RIGHTS_BY_NAME));
    }
    put_residents(page, html, false);
    put_residents(page, html, true);
    if (found->elsewhere[0] != '\0') {
        html_notice(html, "", html_say(html, MSG_RIGHTS_ELSEWHERE, found->elsewhere));
    }
    html_form(html, page->path, "stack");
    html_hidden(html, "q", page->encrypted);
    put_records(page, html);
    put_deeds(page, html);
    html_write(html, "</form>");
    describe_reading(page);
}

static const char *name_subject(const struct rights_page *page)
{
    if (page->typed == nullptr) {
        return "";
    }
    if (page->subject.phone[0] != '\0') {
        return text_phone(page->turn->arena, page->subject.phone);
    }
    if (page->typed[0] != '\0') {
        return page->typed;
    }
    return page->found.name;
}

enum counter_next rights_put_page(struct rights_page *page, const char *why)
{
    struct html html;
    struct turn *turn = page->turn;
    const char *who = name_subject(page);
    if (page->typed != nullptr && page->encrypted[0] != '\0') {
        turn->query = arena_printf(turn->arena, "?q=%s", page->encrypted);
    }
    frame_begin(turn, &html, text_get(turn->lang, MSG_RIGHTS_TITLE), "column rights");
    html_write(&html, "<div class=\"head\"><h1>%s</h1></div>\n<div class=\"stack\">",
               who[0] != '\0' ? html_say(&html, MSG_RIGHTS_OF, who)
                              : html_say(&html, MSG_RIGHTS_TITLE));
    put_outcome(page, &html, why);
    if (page->typed != nullptr) {
        put_found(page, &html);
    } else {
        html_notice(&html, "warn",
                    page->encrypted[0] != '\0' ? html_say(&html, MSG_FIND_EXPIRED) : nullptr);
        put_search(&html);
    }
    html_write(&html, "</div>\n");
    return frame_end(turn, &html);
}
