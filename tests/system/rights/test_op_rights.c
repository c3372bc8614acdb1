/* Tries every kind of op with every role and station, from a kiosk and from the staff web page. The
 * expected results are in ops.txt, independent of the code under test. */
#include <string.h>

#include "core/store/mechanism.h"
#include "support/check.h"
#include "system/rights/story.h"

static bool has_row[OP_KIND_COUNT];
static int tries;

static void check_cell(struct story *story, const struct story_row *row, char actor,
                       enum story_way way)
{
    story_mark(story);
    struct verdict verdict = story_submit(story, row, actor, way);
    story_undo(story);
    bool is_warden = actor == 'w' || actor == 'W';
    bool may = strchr(row->who, actor) != nullptr && !(is_warden && way == STORY_AT_KIOSK);
    bool lacks_right = verdict.code == VERDICT_REFUSED &&
                       (verdict.reason == REASON_NO_RIGHT || verdict.reason == REASON_NOT_PROVEN);
    if (may ? verdict.code > VERDICT_WAITING : !lacks_right) {
        check_fail("ops.txt:%d: %s by %c %s must be %s, but is %s (%s)", row->line,
                   op_kind_word(row->kind), actor,
                   way == STORY_ON_WEB ? "on the web" : "at a kiosk",
                   may ? "accepted" : "refused for lack of the right",
                   verdict_code_word(verdict.code), reason_word(verdict.reason));
    }
    tries++;
}

static void check_row(struct story *story, const struct story_row *row)
{
    /* An op that only visitors make is not tried with each staff member at the kiosk, because a
     * staff signature makes no difference to it there. */
    bool is_for_visitors = op_is_of_kiosks(story->data.store, row->kind) &&
                           !op_is_of_staff(story->data.store, row->kind);
    has_row[row->kind] = true;
    check_cell(story, row, STORY_VISITOR, STORY_AT_KIOSK);
    for (const char *actor = STORY_STAFF; *actor != '\0'; actor++) {
        check_cell(story, row, *actor, STORY_ON_WEB);
        if (!is_for_visitors) {
            check_cell(story, row, *actor, STORY_AT_KIOSK);
        }
    }
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 8];
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/hub.db", folder);
    story_begin(&story, path, &contact_cost_least);
    story_play(&story, check_row);
    story_end(&story);
    fixture_remove(folder);
    for (int kind = 0; kind < OP_KIND_COUNT; kind++) {
        if (!has_row[kind]) {
            check_fail("say in tests/system/rights/ops.txt who may make the op %s",
                       op_kind_word((enum op_kind)kind));
        }
    }
    printf("%d kinds of op, %d tries\n", OP_KIND_COUNT, tries);
    return check_done();
}
