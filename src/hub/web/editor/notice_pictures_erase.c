/* Lists the pictures that were taken down, and erases those of one notice after a question.
 *
 *   EDITOR_ERASE_PICTURES?station=STATION&notice=ID   asks; its form erases
 *   EDITOR_ERASE_PICTURES?station=STATION&erased=1    says that it has; with 0, that it has not
 *
 * No op holds their bytes, so no op erases them. */
#include <stdlib.h>

#include "base/str.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/public_board.h"
#include "features/publishing/notice_pictures.h"
#include "hub/form/form.h"
#include "hub/web/editor/editor.h"
#include "hub/web/editor/notice_pictures.h"
#include "hub/web/frame.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/shell/erase_button.h"

#define LOG_MODULE "pictures"
#include "base/log.h"

#define OUTCOME "erased"

constexpr int NOT_FOUND = 404;

void notice_pictures_put_taken(const struct editor_place *place, struct html *html)
{
    const char *station = place->sitting->station;
    size_t n = 0;
    const struct taken_pictures *all =
        notice_pictures_list_taken(html->store, station, html->arena, &n);
    if (n == 0) {
        return;
    }
    html_write(html,
               "<div class=\"card content-list\" id=\"taken-pictures\"><details class=\"fold\"%a>"
               "<summary>%s%s</summary><p class=\"body small\">%s</p><ul class=\"rows\">\n",
               html_flag(n <= 2, "open"), html_say(html, MSG_NOTICE_PICTURES_TAKEN_DOWN),
               markup_icon_as(html, "down", "i caret"),
               html_say(html, MSG_NOTICE_PICTURES_TAKEN_DOWN_LINE));
    for (const struct taken_pictures *one = all; one < all + n; one++) {
        const char *title = text_in(one->title, html->lang);
        html_write(html, "<li><span class=\"grow\">%s<small>%s</small></span>%s</li>\n", title,
                   html_say(html, MSG_NOTICE_PICTURES_COUNT, one->n),
                   erase_button_make(html, station, one));
    }
    html_write(html, "</ul></details></div>\n");
}

static enum counter_next ask(const struct editor_place *place, const struct taken_pictures *taken)
{
    struct turn *turn = place->turn;
    struct html html;
    frame_begin(turn, &html, place_kind_title(place), "editing column");
    place_begin_head(place, &html, place_link(place, EDITOR_LIST, ""), place_kind_title(place),
                     html_say(&html, MSG_NOTICE_PICTURES_ERASE_ASK,
                              text_in(taken->title, turn->lang), taken->n));
    html_write(
        &html,
        "</div><div class=\"card\"><div class=\"body stack\"><div class=\"taken-pictures\">");
    for (size_t i = 0; i < taken->n; i++) {
        html_write(&html, "<img src=\"" COUNTER_ROOT PICTURES_UPLOAD "/%s\" alt=\"%s\">",
                   taken->hashes[i], html_say(&html, MSG_NOTICE_PICTURES_WHICH, i + 1, taken->n));
    }
    html_write(&html, "</div><p>%s</p></div><footer>",
               html_say(&html, MSG_NOTICE_PICTURES_ERASE_LINE));
    html_form(&html, EDITOR_ERASE_PICTURES, "retire");
    html_hidden(&html, "station", place->sitting->station);
    html_hidden(&html, ERASE_NOTICE_FIELD, taken->notice);
    html_submit(&html, html_say(&html, MSG_NOTICE_PICTURES_ERASE), "primary");
    html_button(&html, (struct web_button){.label = html_say(&html, MSG_NOTICE_PICTURES_KEEP),
                                           .href = place_address(place, EDITOR_LIST, "")});
    html_write(&html, "</footer></div>\n");
    return frame_end(turn, &html);
}

static enum counter_next tell(const struct editor_place *place, bool is_done)
{
    struct html html;
    const char *title = text_get(place->turn->lang, MSG_NOTICE_PICTURES_TAKEN_DOWN);
    frame_begin(place->turn, &html, title, "editing column");
    place_begin_head(place, &html, place_link(place, EDITOR_LIST, ""), place_kind_title(place),
                     title);
    html_write(&html, "</div>\n");
    html_outcome(
        &html, is_done ? "good" : "bad",
        html_say(&html, is_done ? MSG_NOTICE_PICTURES_ERASED : MSG_NOTICE_PICTURES_NOT_ERASED));
    return frame_end(place->turn, &html);
}

/* ---- the job ---- */

struct erasure_job {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    char station[CONTENT_ID_SIZE], notice[CONTENT_ID_SIZE], member[CONTENT_ID_SIZE];
    size_t erased_n;
};

static void accept(struct counter_job *job, struct store *)
{
    job->verdict.code = VERDICT_ACCEPTED;
}

/* Erases the pictures in the writer thread. They are looked up again there, because a colleague may
 * have restored the notice meanwhile. */
static void erase(struct counter_job *job, struct store *store)
{
    struct erasure_job *erasure = (struct erasure_job *)job->addition;
    erasure->erased_n = notice_pictures_erase(store, erasure->station, erasure->notice);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const struct erasure_job *erasure = (const struct erasure_job *)job->addition;
    bool is_done = is_stored && erasure->erased_n > 0;
    if (is_done) {
        LOG_INFO("member %s erased %zu pictures of notice %s", erasure->member, erasure->erased_n,
                 erasure->notice);
    }
    counter_redirect(
        answer, arena_printf(arena, COUNTER_ROOT EDITOR_ERASE_PICTURES "?station=%s&" OUTCOME "=%d",
                             erasure->station, is_done));
}

static void destroy(struct job_addition *addition)
{
    free(addition);
}

static enum counter_next begin_job(const struct editor_place *place, const char *notice)
{
    static const struct job_steps steps = {.change = accept, .finish = finish};
    struct counter_job *job = place->turn->job;
    struct erasure_job *erasure = xalloc(sizeof *erasure);
    erasure->addition = (struct job_addition){.store = erase, .destroy = destroy};
    (void)str_copy(erasure->station, sizeof erasure->station, place->sitting->station);
    (void)str_copy(erasure->notice, sizeof erasure->notice, notice);
    (void)str_copy(erasure->member, sizeof erasure->member, place->turn->member.id);
    job->addition = &erasure->addition;
    job->steps = &steps;
    return COUNTER_CHANGES;
}

enum counter_next editor_handle_erasure(struct turn *turn)
{
    const char *form = turn->request->form;
    struct editor_place place;
    if (!place_enter_station(turn, &place)) {
        return COUNTER_ANSWERS;
    }
    place.kind = CONTENT_NOTICE;
    const char *outcome = form == nullptr ? turn_query(turn, OUTCOME) : nullptr;
    if (outcome != nullptr) {
        return tell(&place, str_equal(outcome, "1"));
    }
    const char *notice = form != nullptr
                             ? form_take_pasted(form, ERASE_NOTICE_FIELD, false, turn->arena)
                             : turn_query(turn, ERASE_NOTICE_FIELD);
    const struct taken_pictures *taken = notice_pictures_find_taken(
        turn->store, place.sitting->station, notice != nullptr ? notice : "", turn->arena);
    if (taken == nullptr) {
        counter_refuse(turn, NOT_FOUND, MSG_NOTICE_PICTURES_NONE_TO_ERASE);
        return COUNTER_ANSWERS;
    }
    return form != nullptr ? begin_job(&place, taken->notice) : ask(&place, taken);
}
