/* Saves, restores and discards a form's draft while the form's request is handled. */
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "hub/form/form.h"
#include "hub/web/counter_private.h"

#define KEPT "kept" /* the response body for a form that was sent only to be saved as a draft */

void counter_keep_draft(struct turn *turn, const struct web_draft *draft)
{
    drafts_put(&turn->author, draft, &turn->job->kept);
}

void counter_discard_draft(struct turn *turn, const char *key)
{
    counter_keep_draft(turn, &(struct web_draft){key, "", "", "", "", 0});
}

const char *counter_add_query(struct arena *arena, const char *link, const char *query)
{
    return arena_printf(arena, "%s%c%s", link, strchr(link, '?') != nullptr ? '&' : '?', query);
}

/* Redirects back to the page of a form that was filled in under a login that has since ended. The
 * page is shown again, after signing in if necessary, and the author submits the form from
 * there. */
static void send_back(struct turn *turn, const char *link, bool is_author)
{
    if (is_author) {
        turn->session->is_unsent = true;
    } else {
        link = counter_add_query(turn->arena, link, "why=kept");
    }
    counter_redirect(turn->answer, arena_printf(turn->arena, COUNTER_ROOT "%s", link));
}

bool counter_take_draft(struct turn *turn, bool has_token)
{
    struct draft_author author = turn->author;
    struct web_draft draft;
    char discard[8];
    const char *path = turn->request->path;
    bool is_only_kept = str_equal(path, COUNTER_DRAFT) || str_equal(path, COUNTER_STUDIO_DRAFT);
    if (!draft_take(&author, turn->request->form, &draft)) {
        if (is_only_kept) {
            counter_refuse(turn, 403, MSG_COUNTER_OLD_PAGE);
        }
        return is_only_kept;
    }
    bool is_author = turn->found == SESSION_IN && str_equal(author.member, turn->member.id);
    form_take(turn->request->form, "discard", discard, sizeof discard);
    if (is_only_kept && discard[0] != '\0') {
        if (is_author) {
            counter_discard_draft(turn, draft.key);
        }
        counter_redirect(turn->answer, arena_printf(turn->arena, COUNTER_ROOT "%s",
                                                    str_equal(discard, "stay") ? draft.link : ""));
        return true;
    }
    /* a colleague is signed in, and is using a tab that the form's author left open */
    if (turn->found == SESSION_IN && !is_author) {
        counter_refuse(turn, 403, MSG_COUNTER_OLD_PAGE);
        return true;
    }
    drafts_put(&author, &draft, &turn->job->kept);
    if (is_only_kept) {
        *turn->answer = (struct counter_answer){
            .status = 200, .type = "text/plain", .body = KEPT, .body_len = strlen(KEPT)};
    } else if (!is_author || !has_token) {
        send_back(turn, draft.link, is_author);
    } else {
        turn->job->uses_kept = true;
    }
    return turn->answer->status != 0;
}

enum counter_next counter_store_draft(struct turn *turn)
{
    struct counter_job *job = turn->job;
    const struct counter_answer *answer = turn->answer;
    job->later.status = answer->status;
    job->later.type = answer->type;
    buf_append(&job->later.body, answer->body, answer->body_len);
    (void)str_copy(job->later.location, sizeof job->later.location,
                   answer->location != nullptr ? answer->location : "");
    job->uses_kept = false;
    return COUNTER_CHANGES;
}

void counter_answer_later(struct counter_job *job, bool is_stored, struct arena *arena,
                          struct counter_answer *answer)
{
    const struct buf *body = &job->later.body;
    /* If the draft was not stored, respond with 503, so that the page's script keeps its own copy
     * and tries again. */
    bool has_failed = !is_stored && body->len > 0 && str_equal(body->data, KEPT);
    *answer = (struct counter_answer){
        .status = has_failed ? 503 : job->later.status,
        .type = job->later.type,
        .body = body->len > 0 ? arena_strndup(arena, body->data, body->len) : "",
        .body_len = body->len,
        .location =
            job->later.location[0] != '\0' ? arena_strdup(arena, job->later.location) : nullptr};
}
