/* The page of a running programme: its facts, and the way to the form of each of its objects. */
#include "base/hash.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/diff/words.h"
#include "hub/web/programmes/page.h"
#include "hub/web/setup/question_fields.h"

/* It differs once a colleague has changed one of the facts. */
static const char *make_stamp(const struct questions *questions, struct arena *arena)
{
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < questions->n; i++) {
        hash = hash_part(hash, questions->all[i].typed != NULL ? questions->all[i].typed : "");
    }
    return arena_printf(arena, "%08x", (unsigned)(hash >> 32));
}

static void put_facts(const struct programme_page *page, struct html *html,
                      const struct questions *questions, const struct programme_tiles *tiles,
                      const char *stamp)
{
    programme_begin_form(page, html, "change", stamp);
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

static void put_object(const struct programme_page *page, struct html *html,
                       const struct installed_object *object)
{
    const struct wording wording = {page->examples.features, page->adoption.content, html->lang,
                                    page->examples.today, html->arena};
    const char *name = words_with_kind(&wording, content_kind_word(object->kind), object->json);
    const char *address = programme_edit_address(page, object);
    html_write(
        html, "<li>%s<span class=\"grow\">%s%s</span></li>\n",
        markup_icon(html, editor_find_icon(object->kind, object->json)),
        address != NULL ? html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", address, name)
                        : html_format(html, "%s", name),
        html_some(html, "<small>%s</small>",
                  address != NULL
                      ? promise_words_fit(object->kind == CONTENT_REQUEST ? page->station : NULL,
                                          editor_summarise(html, object->json), html->now,
                                          html->arena)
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
    struct questions questions = {0};
    const char *summary = "";
    if (page->programme != NULL) {
        questions = questions_list(&page->examples, page->programme, turn->lang);
        questions.station = page->station;
        questions_read(&questions, page->adoption.content);
        summary = questions_summarise(&questions, page->adoption.content);
    }
    const char *stamp = make_stamp(&questions, turn->arena);
    json_t *after = json_copy((json_t *)page->adoption.content);
    bool is_sent = questions.n > 0 && programme_take_field(page, "change") != NULL &&
                   question_fields_take(turn, &questions);
    bool is_filled = is_sent && questions_fill(&questions, after);
    objects_update_tiles(page->place.sitting->studio, after, turn->arena);
    const struct programme_tiles tiles =
        questions.n > 0 ? programme_add_tiles(page, after) : (struct programme_tiles){0};
    if (is_filled &&
        (json_equal(after, page->adoption.content) ||
         (programme_is_confirmed(page, stamp) &&
          objects_put_batch(page->place.sitting->studio, after, turn->lang, turn->arena)))) {
        json_decref(after);
        return place_go_on(&page->place, true);
    }
    programme_begin_page(page, &html, programme_name(page, page->row), "column");
    if (is_sent && !programme_is_confirmed(page, stamp)) {
        html_outcome(&html, "warn", html_say(&html, MSG_PROGRAMMES_OVERTAKEN, summary));
    } else if (!is_sent && turn->request->form != NULL) {
        html_outcome(&html, "good", html_say(&html, MSG_PROGRAMMES_IS_THERE));
    }
    if (!is_filled || !programme_put_obstacles(page, &html, after)) {
        editor_put_unpublished(&page->place, &html);
    }
    json_decref(after);
    if (questions.n > 0) {
        put_facts(page, &html, &questions, &tiles, stamp);
    }
    put_objects(page, &html);
    return frame_end(turn, &html);
}
