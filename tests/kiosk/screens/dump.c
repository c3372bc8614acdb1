#include "kiosk/screens/dump.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"

/* How a node is called among the tools or keys; NULL: it belongs to its page. heads_n counts the
 * texts that stand above all tools. */
static const char *standing_name(const struct draw_node *node, int *heads_n)
{
    static const char *const heads[] = {"station", "time"};
    static const char *const turners[] = {"nav.next", "nav.previous"};
    for (size_t i = 0; i < sizeof turners / sizeof turners[0]; i++) {
        if (str_equal(node->id, turners[i])) {
            return NULL;
        }
    }
    if (node->role == ROLE_TEXT && *heads_n < 2) {
        return heads[(*heads_n)++];
    }
    *heads_n = 2;
    if (str_starts(node->id, "nav.") || str_starts(node->id, "key.")) {
        return node->id + 4;
    }
    return str_starts(node->id, "pad.") ? node->id : NULL;
}

/* Whether this thing was told with the same words last time; remembers them. */
static bool is_known(struct dump *dump, const char *name, const char *line)
{
    size_t i = 0;
    while (i < dump->standing_n && !str_equal(dump->standing[i].name, name)) {
        i++;
    }
    if (i == dump->standing_n) {
        assert(dump->standing_n < DUMP_STANDING_MAX);
        dump->standing[dump->standing_n++].name = arena_strdup(&dump->arena, name);
    } else if (str_equal(dump->standing[i].line, line)) {
        return true;
    }
    dump->standing[i].line = arena_strdup(&dump->arena, line);
    return false;
}

/* Cuts the next line out of a dump, and its box off. */
static char *next_line(char **at)
{
    char *line = *at, *end = strchr(line, '\n');
    assert(end != NULL);
    *end = '\0';
    *at = end + 1;
    char *box = strrchr(line, '@');
    assert(box > line && box[-1] == ' ');
    box[-1] = '\0';
    return line;
}

void dump_page(struct dump *dump, const struct draw_list *list, struct buf *out)
{
    struct buf all = {0};
    const char *row = NULL; /* of which names are being put into one line */
    int heads_n = 0;
    draw_dump(list, &all);
    char *at = all.data;
    for (const struct draw_cmd *cmd = draw_next_node(list, NULL); cmd != NULL;
         cmd = draw_next_node(list, cmd)) {
        const char *line = next_line(&at);
        if (dump != NULL && str_starts(cmd->node.id, "candidate.")) {
            if (row == NULL || !str_equal(row, "candidates")) {
                buf_printf(out, "%s  candidates", row ? "\n" : "");
                row = "candidates";
            }
            continue;
        }
        const char *name = dump ? standing_name(&cmd->node, &heads_n) : NULL;
        if (name == NULL || !is_known(dump, name, line)) {
            buf_printf(out, "%s  %s\n", row ? "\n" : "", line);
            row = NULL;
            continue;
        }
        const char *kind = cmd->node.role == ROLE_KEY || name == cmd->node.id ? "keys" : "tools";
        if (row == NULL || !str_equal(row, kind)) {
            buf_printf(out, "%s  %s:", row ? "\n" : "", kind);
            row = kind;
        }
        buf_printf(out, " %s", name);
    }
    buf_puts(out, row ? "\n" : "");
    buf_fini(&all);
}
