/* The page of a running programme: its facts, and a link to the form of each of its objects. */
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/words.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/setup.h"
#include "hub/web/editor/values.h"
#include "hub/web/forms/changed.h"
#include "hub/web/programmes/page.h"
#include "hub/web/setup/question_fields.h"

/* Returns the questions' current answers as a JSON object, which the caller owns. */
static json_t *list_answers(const struct questions *questions)
{
    json_t *answers = json_object();
    for (const struct question *one = questions->all; one < questions->all + questions->n; one++) {
        values_set(answers, one->name, one->typed != nullptr ? one->typed : "");
    }
    return answers;
}

/* Merges a colleague's changes into the posted form: each question that the staff member left
 * unchanged gets its answer from `current`. Returns false if both have changed the same answer. */
static bool catch_up(struct turn *turn, struct questions *questions, const json_t *current)
{
    json_auto_t *sent = list_answers(questions);
    bool is_merged = changed_merge(turn->request->form, sent, current, turn->arena);
    for (struct question *one = questions->all; one < questions->all + questions->n; one++) {
        one->typed = arena_strdup(turn->arena, values_get(sent, one->name));
    }
    return is_merged;
}

static void put_facts(const struct programme_page *page, struct html *html,
                      const struct questions *questions, const struct programme_tiles *tiles,
                      const char *seen)
{
    programme_begin_form(page, html, "change", "");
    html_hidden(html, CHANGED_SEEN, seen);
    html_hidden(html, "change", "1");
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_PROGRAMMES_FACTS)});
    html_write(html, "<div class=\"body stack\">");
    programme_put_questions(html, questions);
    programme_put_tiles(page, html, tiles);
    html_write(html, "</div><footer>");
    html_button(html,
                (struct web_button){html_say(html, MSG_EDITOR_TO_REVIEW), .classes = "primary"});
    html_write(html, "</footer>");
    html_card_end(html);
    html_write(html, "</form>\n");
}

static const char *summarise_object(const struct programme_page *page, struct html *html,
                                    const struct installed_object *object)
{
    return promise_words_fit(object->kind == CONTENT_REQUEST ? page->station : nullptr,
                             editor_summarise(html, object->json), html->now, html->arena);
}

static void put_object(const struct programme_page *page, struct html *html,
                       const struct installed_object *object)
{
    const struct wording wording = {page->examples.features, page->installer.content, html->lang,
                                    page->examples.today, html->arena};
    const char *name = words_with_kind(&wording, content_kind_word(object->kind), object->json);
    const char *address = programme_edit_address(page, object);
    html_write(html, "<li>%s<span class=\"grow\">%s%s</span></li>\n",
               markup_icon(html, editor_find_icon(object->kind, object->json)),
               address != nullptr
                   ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", address, name)
                   : html_format(html, "%s", name),
               html_some(html, "<small>%s</small>",
                         address != nullptr ? summarise_object(page, html, object)
                                            : html_say(html, MSG_EDITOR_NOT_YOURS)));
}

static void put_objects(const struct programme_page *page, struct html *html)
{
    const uint64_t unlisted = KIND(CATEGORY) | KIND(SUBJECT) | KIND(FIGURE) | KIND(HARDSHIP);
    html_card_begin(html, (struct web_card){.title = html_say(html, MSG_PROGRAMMES_OBJECTS)});
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < page->row->objects_len; i++) {
        if ((unlisted >> page->row->objects[i].kind & 1U) == 0) {
            put_object(page, html, &page->row->objects[i]);
        }
    }
    html_write(html, "</ul>");
    html_card_end(html);
    if (programme_list_stoppable(page)[page->row - page->list.all]) {
        html_button(html, (struct web_button){html_say(html, MSG_PROGRAMMES_STOP),
                                              .href = programme_address(page, page->key, "/stop")});
    }
}

enum counter_next programme_handle_change(const struct programme_page *page)
{
    struct turn *turn = page->turn;
    struct html html;
    struct questions questions = {};
    const char *summary = "";
    if (page->programme != nullptr) {
        questions = questions_list(&page->examples, page->programme, turn->lang);
        questions.station = page->station;
        questions_read(&questions, page->installer.content);
        summary = questions_summarise(&questions, page->installer.content);
    }
    json_t *current = list_answers(&questions);
    const char *seen = changed_write_seen(current, turn->arena);
    json_auto_t *after = json_copy((json_t *)page->installer.content);
    bool is_sent = questions.n > 0 && programme_take_field(page, "change") != nullptr &&
                   question_fields_take(turn, &questions);
    bool has_conflict = is_sent && !catch_up(turn, &questions, current);
    json_decref(current);
    bool is_filled = is_sent && questions_fill(&questions, after);
    objects_update_tiles(page->place.sitting->studio, after, turn->arena);
    const struct programme_tiles tiles =
        questions.n > 0 ? programme_add_tiles(page, after) : (struct programme_tiles){};
    if (is_filled && (json_equal(after, page->installer.content) ||
                      (!has_conflict && objects_put_batch(page->place.sitting->studio, after,
                                                          turn->lang, turn->arena)))) {
        return place_go_on(&page->place, true);
    }
    programme_begin_page(page, &html, programme_name(page, page->row), "column");
    if (has_conflict) {
        html_outcome(&html, "warn", html_say(&html, MSG_PROGRAMMES_OVERTAKEN, summary));
    } else if (!is_sent && turn->request->form != nullptr) {
        html_outcome(&html, "good", html_say(&html, MSG_PROGRAMMES_IS_THERE));
    }
    if (!is_filled || !programme_put_obstacles(page, &html, after)) {
        editor_put_unpublished(&page->place, &html);
    }
    if (questions.n > 0) {
        put_facts(page, &html, &questions, &tiles, seen);
    }
    put_objects(page, &html);
    return frame_end(turn, &html);
}
