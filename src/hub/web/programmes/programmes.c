#include "hub/web/programmes/programmes.h"

#include "base/hash.h"
#include "base/str.h"
#include "features/studio/object_batch.h"
#include "hub/form/form.h"
#include "hub/web/editor/place.h"
#include "hub/web/frame.h"
#include "hub/web/setup/promises.h"

enum { NOT_FOUND = 404, UNAVAILABLE = 503, QUESTIONS_MAX = 4 };

struct offer {
    struct editor_place place;
    struct examples examples;
    struct adoption adoption;
    const struct programme *programme; /* NULL on the list */
    bool is_there;
    struct addition addition;
    struct {
        struct adoption_question question;
        const char *typed, *problem;
    } answers[QUESTIONS_MAX];
    size_t answers_len;
    bool is_answered;
};

static const char *make_link(const struct offer *offer, const char *key)
{
    return arena_printf(offer->place.turn->arena, SETUP_PROGRAMMES "%s%s?station=%s",
                        key[0] != '\0' ? "/" : "", key, offer->place.sitting->station);
}

/* Returns false if it has made a refusal the answer. */
static bool enter(struct turn *turn, struct offer *offer)
{
    const struct env *env = turn->counter->env;
    *offer = (struct offer){0};
    if (!place_enter(turn, &offer->place)) {
        return false;
    }
    if (examples_read(turn->store, day_of_instant(env->wall(env->ctx)), turn->lang, turn->arena,
                      &offer->examples) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_PROGRAMMES_UNREADABLE);
        return false;
    }
    offer->programme = examples_find_programme(&offer->examples, turn->rest);
    if (offer->programme == NULL && turn->rest[0] != '\0') {
        counter_refuse(turn, NOT_FOUND, MSG_COUNTER_BAD_ADDRESS);
        return false;
    }
    const struct sitting *sitting = offer->place.sitting;
    adoption_begin(&offer->adoption, &offer->examples, sitting->station,
                   objects_content(sitting->studio));
    return true;
}

/* ---- the list ---- */

enum counter_next programmes_show_list(struct turn *turn)
{
    struct offer offer;
    struct html html;
    if (!enter(turn, &offer)) {
        return COUNTER_ANSWERS;
    }
    const char *title = text_get(turn->lang, MSG_PROGRAMMES_TITLE);
    const struct programme *all = offer.examples.programmes;
    frame_begin(turn, &html, title, "editing offers");
    place_begin_head(&offer.place, &html, place_start(&offer.place),
                     text_get(turn->lang, MSG_EDITOR_TITLE), title);
    html_write(&html, "</div><p class=\"muted\">%s</p>", html_say(&html, MSG_PROGRAMMES_ABOUT));
    for (size_t i = 0, n = offer.examples.programmes_len; i < n; i++) {
        if (i == 0 || !str_equal(all[i].group, all[i - 1].group)) {
            html_card_begin(&html, (struct web_card){.title = all[i].group});
            html_write(&html, "<ul class=\"body programmes\">");
        }
        bool is_there = adoption_has(&offer.adoption, &all[i]);
        html_write(&html, "<li><a href=\"" COUNTER_ROOT "%s\">%s</a>%s%s</li>\n",
                   ENCODED(make_link(&offer, all[i].key)), all[i].name,
                   html_some(&html, " <span class=\"tag green\">%s</span>",
                             is_there ? html_say(&html, MSG_PROGRAMMES_HAVE) : NULL),
                   html_some(&html, "<small>%s</small>", all[i].line));
        if (i + 1 == n || !str_equal(all[i].group, all[i + 1].group)) {
            html_write(&html, "</ul>");
            html_card_end(&html);
        }
    }
    return frame_end(turn, &html);
}

/* ---- one programme ---- */

/* The answers come in the address until the promises have been shown, and then in the form. */
static void make_addition(struct turn *turn, struct offer *offer)
{
    const char *form = turn->request->form;
    offer->is_there = adoption_has(&offer->adoption, offer->programme);
    adoption_take(&offer->adoption, offer->programme);
    offer->addition = adoption_finish(&offer->adoption);
    offer->is_answered = true;
    for (const struct node *name = offer->programme->asks;
         name != NULL && offer->answers_len < QUESTIONS_MAX; name = name->next) {
        const char *typed = form != NULL ? form_take_pasted(form, name->text, false, turn->arena)
                                         : turn_query(turn, name->text);
        const char *problem = adoption_answer(&offer->adoption, &offer->addition, name->text,
                                              typed != NULL ? typed : "", turn->lang);
        size_t i = offer->answers_len++;
        offer->answers[i].question = adoption_find_question(&offer->examples, name, turn->lang);
        offer->answers[i].typed = typed != NULL ? typed : "";
        offer->answers[i].problem = typed != NULL ? problem : NULL;
        offer->is_answered = offer->is_answered && problem == NULL;
    }
}

/* Differs if a colleague's publication changes what the programme brings. */
static const char *make_stamp(const struct offer *offer, struct arena *arena)
{
    const json_t *before = objects_content(offer->place.sitting->studio);
    uint64_t hash = HASH_BEGIN;
    const char *name;
    json_t *object;
    json_object_foreach(offer->addition.content, name, object)
    {
        hash += json_object_get(before, name) != object ? hash_text(HASH_BEGIN, name) : 0;
    }
    return arena_printf(arena, "%08x", (unsigned)(hash >> 32));
}

static void put_questions(struct html *html, const struct offer *offer)
{
    html_write(html,
               "<form class=\"card\" action=\"" COUNTER_ROOT SETUP_PROGRAMMES "/%s\">"
               "<div class=\"body stack\">",
               offer->programme->key);
    html_hidden(html, "station", offer->place.sitting->station);
    for (size_t i = 0; i < offer->answers_len; i++) {
        const struct adoption_question *question = &offer->answers[i].question;
        html_input(html,
                   (struct web_field){question->label, question->name, offer->answers[i].typed,
                                      .id = question->name, .error = offer->answers[i].problem,
                                      .help = question->hint});
    }
    html_write(html, "</div><footer>");
    html_button(html, (struct web_button){
                          html_say(html, offer->is_answered ? MSG_PROGRAMMES_REDO : MSG_SETUP_NEXT),
                          .classes = offer->is_answered ? NULL : "primary"});
    html_write(html, "</footer></form>\n");
}

static void put_promises(struct html *html, const struct offer *offer)
{
    const struct studio *studio = offer->place.sitting->studio;
    struct object_sentences obstacles =
        objects_try_batch(studio, offer->addition.content, html->lang, html->arena);
    for (size_t i = 0; i < obstacles.n; i++) {
        html_notice(html, "bad", obstacles.all[i]);
    }
    html_write(html, "<p class=\"muted\">%s</p>", html_say(html, MSG_PROGRAMMES_READ));
    promises_put(html, objects_content(studio), &offer->addition);
    if (obstacles.n == 0) {
        html_form(html, arena_printf(html->arena, SETUP_PROGRAMMES "/%s", offer->programme->key),
                  "adopt");
        html_hidden(html, "station", offer->place.sitting->station);
        html_hidden(html, "seen", make_stamp(offer, html->arena));
        for (size_t i = 0; i < offer->answers_len; i++) {
            html_hidden(html, offer->answers[i].question.name, offer->answers[i].typed);
        }
        html_submit(html, html_say(html, MSG_PROGRAMMES_ADD), "primary");
    }
}

enum counter_next programmes_show_one(struct turn *turn)
{
    struct offer offer;
    struct html html;
    if (!enter(turn, &offer)) {
        return COUNTER_ANSWERS;
    }
    if (offer.programme == NULL) {
        return turn_go(turn, make_link(&offer, ""));
    }
    make_addition(turn, &offer);
    frame_begin(turn, &html, offer.programme->name, "editing offers column");
    place_begin_head(&offer.place, &html, make_link(&offer, ""),
                     text_get(turn->lang, MSG_PROGRAMMES_TITLE), offer.programme->name);
    html_write(&html, "</div>");
    if (offer.is_there) {
        html_notice(&html, "good", html_say(&html, MSG_PROGRAMMES_IS_THERE));
    } else {
        html_outcome(&html, "warn",
                     turn_query(turn, "again") != NULL ? html_say(&html, MSG_PROGRAMMES_AGAIN)
                                                       : NULL);
        if (offer.answers_len > 0) {
            put_questions(&html, &offer);
        }
        if (offer.is_answered) {
            put_promises(&html, &offer);
        }
    }
    addition_fini(&offer.addition);
    return frame_end(turn, &html);
}

enum counter_next programmes_take_one(struct turn *turn)
{
    struct offer offer;
    if (!enter(turn, &offer)) {
        return COUNTER_ANSWERS;
    }
    if (offer.programme == NULL) {
        return turn_go(turn, make_link(&offer, ""));
    }
    make_addition(turn, &offer);
    const char *seen = form_take_pasted(turn->request->form, "seen", false, turn->arena);
    bool is_added = !offer.is_there && offer.is_answered &&
                    str_equal(seen, make_stamp(&offer, turn->arena)) &&
                    objects_put_batch(offer.place.sitting->studio, offer.addition.content,
                                      turn->lang, turn->arena);
    addition_fini(&offer.addition);
    return is_added ? place_go_on(&offer.place, true)
                    : turn_go(turn, counter_add_query(turn->arena,
                                                      make_link(&offer, offer.programme->key),
                                                      "again=1"));
}
