/* Several signed ops about care files in one job. job->said holds, for each op, its id, its kind
 * and its body, the last two with their terminating zeroes. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/staff/stead.h"
#include "core/store/submit.h"
#include "hub/web/residents/parts.h"

void care_ops_add(struct turn *turn, enum op_kind kind, json_t *body, const char *seed)
{
    const char *word = op_kind_word(kind);
    char origin[KIOSK_ID_SIZE] = COUNTER_ASKS_AS;
    struct op_id id;
    struct buf text = {0};
    json_object_set_new(body, "by", json_string(turn->member.id));
    char *json = json_dumps(body, JSON_COMPACT);
    buf_puts(&text, json);
    free(json);
    json_decref(body);
    stead_make_ids(turn->store, turn->counter->env, kind,
                   arena_printf(turn->arena, "yizhan care ops 1 %s %s %s %s", turn->cookie, seed,
                                word, text.data),
                   &id, NULL);
    (void)submit_origin(turn->store, kind, origin);
    member_sign(&turn->session->keys, &id, origin, word, &text);
    buf_append(&turn->job->said, id.bytes, sizeof id.bytes);
    buf_append(&turn->job->said, word, strlen(word) + 1);
    buf_append(&turn->job->said, text.data, text.len + 1);
    buf_fini(&text);
    turn->job->kind = kind;
}

/* job->form counts the files that were opened. */
static void submit_all(struct counter_job *job, struct store *store)
{
    bool is_open = true;
    for (size_t at = 0; at < job->said.len && job->status == OK;) {
        struct op_id id;
        memcpy(id.bytes, job->said.data + at, sizeof id.bytes);
        const char *word = job->said.data + at + sizeof id.bytes, *body = word + strlen(word) + 1;
        enum op_kind kind = (enum op_kind)op_kind_parse(word);
        at = (size_t)(body - job->said.data) + strlen(body) + 1;
        if (kind == OP_CARE_OPEN || is_open) {
            job->status =
                desk_submit(store, job->counter->env, kind, &id, body, NULL, &job->verdict);
        }
        if (kind == OP_CARE_OPEN) {
            is_open = job->status == OK && job->verdict.code == VERDICT_ACCEPTED;
            job->form += is_open;
        }
    }
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const char *link = job->onward;
    bool is_look = job->kind == OP_CARE_LOOK;
    if (!is_stored || job->status != OK || (is_look && job->verdict.code != VERDICT_ACCEPTED)) {
        link = counter_add_query(arena, link, "failed=1");
    } else if (!is_look) {
        link = counter_add_query(arena, link, arena_printf(arena, "done=%" PRIu64, job->form));
    }
    counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s", link));
}

enum counter_next care_ops_send(struct turn *turn, const char *link)
{
    static const struct job_steps steps = {.change = submit_all, .finish = finish};
    turn->job->steps = &steps;
    (void)str_copy(turn->job->onward, sizeof turn->job->onward, link);
    return COUNTER_CHANGES;
}
