#include "hub/web/requests/view.h"

#include <jansson.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/requests.h"
#include "features/requests/answers.h"
#include "features/requests/notes.h"
#include "hub/web/front_desk/matter.h"
#include "hub/web/requests/regroup.h"
#include "lib/db/db.h"

bool request_view_allows(const struct request_view *view, enum op_kind kind)
{
    if (kind == OP_REQUEST_NOTE || kind == OP_REPLY || kind == OP_CALL_BACK) {
        return request_notes_may_write(view->turn->member.role, kind, &view->rights) &&
               (kind != OP_CALL_BACK || view->summary.needs_call_back);
    }
    if (regroup_is_move((int)kind)) {
        return regroup_is_offered(view);
    }
    return view->description->moves[kind];
}

void request_view_put_head(const struct request_view *view, const char *title)
{
    struct html *html = view->html;
    html_write(html,
               "<div class=\"head\"><div class=\"grow\"><p class=\"crumb\"><a href=\"" COUNTER_ROOT
               "/matter/%s\">%s%s</a>%s</p><h1>%s</h1></div></div>\n",
               view->summary.ticket, markup_icon(html, "back"), view->summary.what,
               html_some(html, " · %s", view->summary.where), title);
}

/* Opens a form that makes an op on the request. The field `turn` holds the length of the request's
 * history, so that a resent form makes one op, and the same action taken again later makes
 * another. */
void request_view_begin_form(const struct request_view *view, enum op_kind kind,
                             const char *classes)
{
    struct html *html = view->html;
    html_form(html, arena_printf(html->arena, "/matter/%s", view->summary.ticket), classes);
    html_hidden(html, "ticket", view->summary.ticket);
    html_hidden(html, "turn", arena_printf(html->arena, "step%zu", view->steps_len));
    if (kind != OP_KIND_COUNT) {
        html_hidden(html, "move", op_kind_word(kind));
    }
}

void request_view_put_button(const struct request_view *view, enum op_kind kind, const char *note,
                             const char *classes, const char *label)
{
    request_view_begin_form(view, kind, "");
    if (note[0] != '\0') {
        html_hidden(view->html, "note", note);
    }
    if (classes != nullptr) {
        html_submit(view->html, label, classes);
    } else {
        html_write(view->html, "<button>%s</button></form>", label);
    }
}

struct web_draft request_view_draft(const struct request_view *view, const char *form,
                                    const char *page)
{
    struct arena *arena = view->html->arena;
    const char *ticket = view->summary.ticket;
    return draft_for_page(
        view->html->author, arena_printf(arena, "matter/%s/%s", ticket, form),
        arena_printf(arena, "/matter/%s%s", ticket, page),
        (struct text){matter_title(view->details, LANG_ZH), matter_title(view->details, LANG_EN)});
}

void request_view_put_words(const struct request_view *view, const struct web_draft *draft,
                            const char *name, enum msg label, struct attributes more)
{
    struct html *html = view->html;
    html_write(html,
               "<textarea name=\"%s\" data-limit=\"%d\"%a aria-label=\"%s\" placeholder=\"%s\">\n"
               "%s</textarea>",
               name, REQUEST_WORDS_CHARACTERS, more, html_say(html, label), html_say(html, label),
               draft_field(draft, name, html->arena));
}

void request_view_put_note(const struct request_view *view, const struct web_draft *draft,
                           enum msg label, const char *classes, int rows)
{
    struct html *html = view->html;
    struct markup audience = html_format(html, " %s", request_view_format_audience(html, false));
    struct attributes size =
        html_attributes(html, " data-limit=\"%d\" rows=\"%d\"", REQUEST_WORDS_CHARACTERS, rows);
    html_textarea(html, (struct web_field){html_say(html, label), "text",
                                           draft_field(draft, "text", html->arena),
                                           .classes = classes, .beside = audience, .more = size});
}

void request_view_put_unused(const struct request_view *view, const struct web_draft *draft)
{
    struct html *html = view->html;
    const char *note = draft_field(draft, "note", html->arena);
    const char *text = draft_field(draft, "text", html->arena);
    if (note[0] != '\0' || text[0] != '\0') {
        struct markup words =
            html_format(html, "<p>%s</p>%s%s", html_say(html, MSG_COUNTER_DRAFT_UNUSED),
                        html_some(html, "<p class=\"typed\">%s</p>", note),
                        html_some(html, "<p class=\"typed\">%s</p>", text));
        html_notice_box(html, (struct web_notice){"warn unused", words, .has_blocks = true});
    }
}

struct markup request_view_format_audience(struct html *html, bool is_for_resident)
{
    enum msg words = is_for_resident ? MSG_REQUESTS_RESIDENT_SEES : MSG_REQUESTS_RESIDENT_SEES_NOT;
    return html_format(html, "<span class=\"tag%s\">%s%s</span>", is_for_resident ? " green" : "",
                       markup_icon(html, is_for_resident ? "eye" : "lock"), html_say(html, words));
}

/* Returns whether a form answer is a location, which is the only kind of answer that is an object
 * with one of these fields. */
static bool is_place(const json_t *answer)
{
    return json_object_get(answer, "estate") != nullptr ||
           json_object_get(answer, "road") != nullptr ||
           json_object_get(answer, "words") != nullptr;
}

static json_t *pick_fields(const json_t *from, const json_t *fields, bool wants_places)
{
    const char *id;
    json_t *value, *picked = json_object();
    json_object_foreach((json_t *)from, id, value)
    {
        if (is_place(json_object_get(fields, id)) == wants_places) {
            json_object_set(picked, id, value);
        }
    }
    return picked;
}

/* Returns the answers in `part` without a location that the resident typed, and releases `part`.
 * Such a location may be split between the personal and the non-personal data, so the page shows it
 * separately, once and whole. */
static json_t *list_without_typed_place(const struct request_view *view, json_t *part)
{
    if (view->summary.is_place_typed) {
        json_object_del(json_object_get(part, "fields"), view->summary.place->id);
        json_object_del(json_object_get(part, "shown"), view->summary.place->id);
    }
    json_t *answers =
        answers_read(view->reader.store, view->summary.ticket, part, view->reader.lang);
    json_decref(part);
    return answers;
}

json_t *request_view_pick_answers(const struct request_view *view, bool wants_places)
{
    const json_t *fields = json_object_get(view->person, "fields");
    const json_t *shown = json_object_get(view->person, "shown");
    return list_without_typed_place(
        view, json_pack("{s:o, s:o*}", "fields", pick_fields(fields, fields, wants_places), "shown",
                        shown != nullptr ? pick_fields(shown, fields, wants_places) : nullptr));
}

json_t *request_view_read_filing(const struct request_view *view)
{
    struct query *row =
        db_query(store_db(view->reader.store),
                 "SELECT " REQUEST_BODY " FROM request r JOIN op o ON o.n = r.op WHERE r.op = ?1",
                 "i", view->summary.op);
    json_t *filing = query_next(row) ? json_loads(query_text(row, 0), 0, nullptr) : nullptr;
    query_end(row);
    return filing;
}

json_t *request_view_list_open_answers(const struct request_view *view)
{
    const struct request_reader *reader = &view->reader;
    const struct field *place = view->summary.place;
    if (!view->summary.is_place_typed) {
        return json_incref(json_object_get(view->details, "answers"));
    }
    json_t *filing = request_view_read_filing(view);
    struct answer_reader words = {store_catalogue(reader->store), reader->lang, reader->arena};
    const char *where = view->person != nullptr ? answers_say_place(&words, place, filing,
                                                                    view->person, PLACE_SHOWS_ALL)
                                                : view->summary.where;
    json_t *answers = list_without_typed_place(view, filing);
    json_array_insert_new(answers, 0,
                          json_pack("[ss]", text_in(place->label, reader->lang), where));
    return answers;
}
