/* What the tables cannot say of staff and of their rota. */
#include <string.h>

#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/teams.h"

enum { BADGE_LEN = 32 };

void check_staff(struct checker *checker, const struct node *node)
{
    const char *badge = node_word(node, "badge");
    bool is_hash = strlen(badge) == BADGE_LEN && strspn(badge, "0123456789abcdef") == BADGE_LEN;
    if (badge[0] != '\0' && !is_hash) {
        check_say(checker, yaml_get(node, "badge")->at, MSG_FILE_BADGE,
                  check_quote(checker, badge));
    }
}

/* A badge names one person. */
void check_badges(struct checker *checker, const struct object *const *objects, size_t len)
{
    for (size_t i = 0; i < len; i++) {
        if (objects[i]->kind != CONTENT_STAFF) {
            continue;
        }
        const char *badge = node_word(objects[i]->node, "badge");
        for (size_t j = 0; j < i; j++) {
            if (badge[0] != '\0' && objects[j]->kind == CONTENT_STAFF &&
                strcmp(node_word(objects[j]->node, "badge"), badge) == 0) {
                checker->file = objects[i]->file;
                check_say(checker, yaml_get(objects[i]->node, "badge")->at, MSG_FILE_BADGE_TWICE,
                          objects[j]->id, objects[j]->file,
                          check_number(checker, yaml_get(objects[j]->node, "badge")->at.line));
                break;
            }
        }
    }
}

/* A day with an order of its own has that alone, so an entry is for one or the other. */
void check_duty(struct checker *checker, const struct node *node)
{
    const struct node *weekdays = yaml_get(node, "weekdays");
    const struct node *dates = yaml_get(node, "dates");
    check_times(checker, node);
    if ((yaml_get(node, "starts") == NULL) != (yaml_get(node, "ends") == NULL)) {
        check_say(checker, node->at, MSG_ROTA_BOTH_TIMES);
    }
    if (weekdays != NULL && dates != NULL) {
        check_say(checker, dates->key_at, MSG_FILE_DATES_WEEKDAYS);
    } else if (weekdays == NULL && dates == NULL) {
        check_say(checker, node->at, MSG_FILE_NO_DAYS);
    }
}
