/* The op that logs that staff have opened a care file from the resident's page. */
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/staff/stead.h"
#include "core/store/ops/submit.h"
#include "hub/web/residents/parts.h"

static void submit(struct counter_job *job, struct store *store)
{
    job->status = desk_submit(store, job->counter->env, OP_CARE_LOOK, &job->op, job->said.data,
                              nullptr, &job->verdict);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *link = job->onward;
    if (!is_stored || job->status != OK || job->verdict.code != VERDICT_ACCEPTED) {
        link = counter_add_query(arena, link, "failed=1");
    }
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
}

enum counter_next resident_record_look(struct resident_page *page)
{
    static const struct job_steps steps = {.change = submit, .finish = finish};
    struct turn *turn = page->turn;
    struct counter_job *job = turn->job;
    const char *word = op_kind_word(OP_CARE_LOOK);
    char origin[KIOSK_ID_SIZE] = COUNTER_ASKS_AS;
    json_auto_t *body = care_body(&page->resident.care);
    json_object_set_new(body, "by", json_string(turn->member.id));
    SCOPED_FREE char *json = json_dumps(body, JSON_COMPACT);
    buf_puts(&job->said, json);
    stead_make_ids(turn->store, turn->counter->env, OP_CARE_LOOK,
                   arena_printf(turn->arena, "yizhan care ops 1 %s %s %s %s", turn->cookie,
                                text_number(turn->arena, page->resident.call.now), word,
                                job->said.data),
                   &job->op, nullptr);
    (void)submit_origin(turn->store, OP_CARE_LOOK, origin);
    member_sign(&turn->session->keys, &job->op, origin, word, &job->said);
    job->kind = OP_CARE_LOOK;
    job->steps = &steps;
    (void)str_copy(job->onward, sizeof job->onward, resident_link_here(page));
    return COUNTER_CHANGES;
}
