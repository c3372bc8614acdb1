#include "hub/web/html.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/crypto/keys.h"
#include "core/fleet/trouble.h"
#include "core/pages/page.h"
#include "core/store/damage.h"
#include "features/publishing/publication.h"
#include "features/requests/jot.h"

const char *ledger_link(struct arena *arena, const char *path)
{
    if (str_starts(path, LEDGER_TO_MATTER)) {
        return arena_printf(arena, COUNTER_ROOT "/matter/%s#matter",
                            path + strlen(LEDGER_TO_MATTER));
    }
    return str_equal(path, LEDGER_TO_JOT)         ? COUNTER_ROOT "/jot"
           : str_equal(path, LEDGER_TO_HAND_OVER) ? COUNTER_ROOT "/hand_over"
           : str_equal(path, LEDGER_TO_DESK)
               ? COUNTER_ROOT
               : arena_printf(arena, COUNTER_ROOT COUNTER_LEDGER "/%s", path);
}

void html_hidden(struct html *html, const char *name, const char *value)
{
    buf_printf(&html->out, "<input type=\"hidden\" name=\"%s\" value=\"", name);
    html_text(html, value);
    html_put(html, "\">");
}

void html_choice(struct html *html, int value, bool is_chosen, enum msg label)
{
    buf_printf(&html->out,
               "<label class=\"choice\"><input type=\"radio\" name=\"why\" value=\"%d\""
               " required%s>",
               value, is_chosen ? " checked" : "");
    html_msg(html, label);
    html_put(html, "</label>\n");
}

void html_form(struct html *html, const char *path, const char *classes)
{
    buf_printf(&html->out,
               "<form method=\"post\" action=\"" COUNTER_ROOT "%s\" class=\"%s\""
               " autocomplete=\"off\">",
               path, classes);
    html_hidden(html, "token", html->token);
}

void html_badge_fields(struct html *html)
{
    html_put(html, "<label for=\"badge\">");
    html_msg(html, MSG_COUNTER_BADGE);
    html_put(html, "</label><input id=\"badge\" name=\"badge\" maxlength=\"40\" required autofocus"
                   " spellcheck=\"false\" aria-describedby=\"badge-hint\">"
                   "<p class=\"hint\" id=\"badge-hint\">");
    html_msg(html, MSG_COUNTER_BADGE_HINT);
    html_put(html, "</p>\n<label for=\"pin\">");
    html_msg(html, MSG_COUNTER_PIN);
    /* Not of type password: browsers offer to keep those, on a machine that several use. */
    html_put(html, "</label><input id=\"pin\" name=\"pin\" class=\"pin\" maxlength=\"6\" required"
                   " inputmode=\"numeric\" pattern=\"\\p{Nd}{6}\" title=\"");
    html_msg(html, MSG_COUNTER_PIN);
    html_put(html, "\">\n");
}

void html_time(struct html *html, instant at)
{
    html_put(html, "<time>");
    html_text(html, text_moment(html->arena, html->lang, at, html->now));
    html_put(html, "</time>");
}

/* ---- the frame ---- */

/* The marks of the due time: an octagon, a triangle, a circle. */
static const char marks[] =
    "<svg width=\"0\" height=\"0\" aria-hidden=\"true\" class=\"defs\"><defs>"
    "<symbol id=\"red\" viewBox=\"0 0 24 24\"><path class=\"fill\" d=\"M8 2h8l6 6v8l-6 6H8l-6-6V8z\"/>"
    "<path class=\"sign\" d=\"M12 7v6M12 16.5v.5\"/></symbol>"
    "<symbol id=\"yellow\" viewBox=\"0 0 24 24\"><path class=\"fill\" d=\"M12 2.5 22.5 21h-21z\"/>"
    "<path class=\"sign\" d=\"M12 9.5v5M12 17.5v.5\"/></symbol>"
    "<symbol id=\"blue\" viewBox=\"0 0 24 24\"><circle class=\"fill\" cx=\"12\" cy=\"12\" r=\"10\"/>"
    "<path class=\"sign\" d=\"M6.5 13c2-3 4-3 5.500-1s3.500 2 5.500-1\"/></symbol>"
    "</defs></svg>";

static void put_station(struct html *html, const struct member *member)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    const struct station *station =
        catalogue != NULL ? catalogue_find_station(catalogue, member->station) : NULL;
    if (station != NULL) {
        html_put(html, " · ");
        html_text(html, text_in(station->name, html->lang));
    }
}

static void put_tool(struct html *html, const char *path, const char *label)
{
    buf_printf(&html->out, "<a class=\"tool\" href=\"" COUNTER_ROOT "%s\">", path);
    html_text(html, label);
    html_put(html, "</a>");
}

bool page_has_sessions(const struct member *member)
{
    static const struct right_matter own_station = {.is_of_station = true};
    return member_may(member->role, RIGHT_CALL_OFF, &own_station);
}

static void put_tools(struct html *html, const struct member *member)
{
    struct jot_form jot;
    put_tool(html, "/guests", text_get(html->lang, MSG_STAFF_GUESTS));
    if (jot_find(html->store, member->id, &jot)) {
        put_tool(html, "/jot", text_in(jot.kind->name, html->lang));
    }
    if (page_has_sessions(member)) {
        put_tool(html, "/sessions#matter", text_get(html->lang, MSG_STAFF_OFF));
    }
    put_tool(html, "/tell", text_get(html->lang, MSG_STAFF_TELL));
    put_tool(html, COUNTER_LEDGER "/", text_get(html->lang, MSG_LEDGER_TITLE));
    put_tool(html, "/lost", text_get(html->lang, MSG_STAFF_LOST));
    if (publication_may(html->store, member, member->station)) {
        put_tool(html, COUNTER_STUDIO, text_get(html->lang, MSG_STUDIO_TITLE));
    }
    put_tool(html, "/hand_over", text_get(html->lang, MSG_STAFF_HAND_OVER));
    html_form(html, "/out", "out");
    html_put(html, "<button class=\"tool white\">");
    html_msg(html, MSG_COUNTER_SIGN_OUT);
    html_put(html, "</button></form>");
}

static void put_header(struct html *html, const struct member *member)
{
    html_put(html, "<header><p class=\"who\"><b>");
    html_msg(html, MSG_COUNTER_TITLE);
    if (member != NULL) {
        html_put(html, " · ");
        html_text(html, member->name);
    }
    html_put(html, "</b><span>");
    if (member != NULL) {
        html_word(html, "counter_role", member_role_word(member->role));
        put_station(html, member);
    } else {
        html_msg(html, MSG_COUNTER_FOR_STAFF);
    }
    bool has_query = html->query != NULL && html->query[0] != '\0';
    html_put(html, "</span></p><a class=\"tool\" href=\"");
    html_text(html, has_query ? html->query : "");
    html_put(html, has_query ? "&amp;lang=" : "?lang=");
    html_put(html, html->lang == LANG_ZH ? "en\" lang=\"en\">" : "zh\" lang=\"zh-CN\">");
    html_msg(html, MSG_LANG_SWITCH);
    html_put(html, "</a>");
    if (member != NULL) {
        put_tools(html, member);
    }
    html_put(html, "</header>\n");
}

/* This is on every page, because signing in or the list may be what fails. */
static void put_fault(struct html *html)
{
    enum fault fault = html->store != NULL ? fault_find(store_path(html->store), NULL) : FAULT_NONE;
    if (fault != FAULT_NONE) {
        html_put(html, "<p class=\"fault\" role=\"alert\"><b>");
        html_word(html, "trouble_says", fault_name(fault));
        html_wrap(html, "</b> <span>", trouble_help(html->lang, fault_name(fault)),
                  "</span></p>\n");
    }
}

void html_begin(struct html *html, const struct member *member)
{
    buf_printf(&html->out,
               "<!doctype html>\n<html lang=\"%s\"><head><meta charset=\"utf-8\">"
               /* A browser with two engines is to take the newer one. */
               "<meta name=\"renderer\" content=\"webkit\">"
               "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
               "<meta name=\"robots\" content=\"noindex\"><title>",
               html->lang == LANG_ZH ? "zh-CN" : "en");
    html_msg(html, MSG_COUNTER_TITLE);
    html_put(html, "</title><link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/counter.css\">"
                   "<link rel=\"stylesheet\" href=\"" COUNTER_ROOT "/studio.css\">"
                   "<script src=\"" COUNTER_ROOT "/counter.js\" defer></script>"
                   "<script src=\"" COUNTER_ROOT "/drafts.js\" defer></script>"
                   "<script src=\"" COUNTER_ROOT "/alerts.js\" defer></script>"
                   "<script src=\"" COUNTER_ROOT "/studio.js\" defer></script></head>\n"
                   "<body data-member=\"");
    html_text(html, member != NULL ? member->id : "");
    html_put(html, "\" data-lost=\"");
    html_msg(html, MSG_COUNTER_LOST);
    html_put(html, "\" data-elsewhere=\"");
    html_msg(html, MSG_COUNTER_DRAFT_ELSEWHERE);
    html_put(html, "\" data-other=\"");
    html_msg(html, MSG_COUNTER_OTHER_MEMBER);
    html_put(html, "\">");
    html_put(html, marks);
    put_header(html, member);
    put_fault(html);
}

const char *html_end(struct html *html)
{
    html_put(html, "</body></html>\n");
    const char *text = arena_strndup(html->arena, html->out.data, html->out.len);
    keys_wipe(html->out.data, html->out.len);
    buf_fini(&html->out);
    return text;
}

static void put_why(struct html *html, enum sign_in_why why, bool has_draft)
{
    static const enum msg words[] = {
        [WHY_WRONG] = MSG_COUNTER_WRONG,      [WHY_BUSY] = MSG_COUNTER_BUSY,
        [WHY_OVER] = MSG_COUNTER_OVER,        [WHY_RESTARTED] = MSG_COUNTER_RESTARTED,
        [WHY_CHANGED] = MSG_COUNTER_CHANGED,  [WHY_OUT] = MSG_COUNTER_SIGNED_OUT,
        [WHY_STATION] = MSG_COUNTER_NOT_HERE,
    };
    bool is_ordinary = why == WHY_OUT || why == WHY_OVER || why == WHY_RESTARTED;
    if (why != WHY_NOTHING) {
        html_put(html, is_ordinary ? "<p class=\"notice\" role=\"status\">"
                                   : "<p class=\"notice bad\" role=\"alert\">");
        html_msg(html, words[why]);
        html_put(html, "</p>\n");
    }
    if (has_draft) {
        html_put(html, "<p class=\"notice\">");
        html_msg(html, MSG_COUNTER_DRAFT_KEPT);
        html_put(html, "</p>\n");
    }
}

void page_sign_in(struct html *html, enum sign_in_why why, const char *ticket, const char *onward,
                  bool has_draft)
{
    html_put(html, "<main class=\"sign-in\"><h1>");
    html_msg(html, MSG_COUNTER_SIGN_IN);
    html_put(html, "</h1>\n");
    put_why(html, why, has_draft);
    html_form(html, "/in", "");
    html_hidden(html, "ticket", ticket);
    html_hidden(html, "onward", onward);
    html_hidden(html, "lang", html->lang == LANG_EN ? "en" : "zh");
    html_badge_fields(html);
    html_put(html, "<button class=\"main\">");
    html_msg(html, MSG_COUNTER_SIGN_IN);
    html_put(html, "</button></form></main>\n");
}
