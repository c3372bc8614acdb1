#include "kiosk/layout/aloud.h"

#include <string.h>

#include "core/i18n/msg/kiosk.h"

void aloud_withhold(const struct canvas *canvas, const char *words)
{
    struct draw_list *list = canvas->ui.list;
    for (size_t i = 0; list != nullptr && words[0] != '\0' && i < list->n; i++) {
        struct draw_node *node = &list->cmds[i].node;
        if (list->cmds[i].kind == DRAW_NODE && node->action.kind == ACT_NONE &&
            (strstr(node->name, words) != nullptr || strstr(node->value, words) != nullptr)) {
            node->trait = TRAIT_NONE;
            node->secrecy = SECRECY_ALL;
            node->about = T(canvas, MSG_SPEAK_WITHHELD);
        }
    }
}
