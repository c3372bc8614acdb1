#include "kiosk/screens/inspect.h"

#include <inttypes.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/app/touch.h"
#include "kiosk/screens/former_ids.h"
#include "lib/printer/printer.h"

enum { WAIT_LIMIT_MAX_MS = 10 * 60 * 1000 };

struct inspect_request inspect_parse(const char *line)
{
    static const char wait[] = "wait settled ";
    struct inspect_request request = {.what = INSPECT_BAD};
    if (str_equal(line, "tree")) {
        request.what = INSPECT_TREE;
    } else if (str_starts(line, wait) &&
               str_to_int(line + sizeof wait - 1, 0, WAIT_LIMIT_MAX_MS, &request.limit_ms)) {
        request.what = INSPECT_WAIT;
    }
    return request;
}

static const char *link_word(enum link_state state)
{
    static const char *const words[] = {
        [LINK_NONE] = "none", [LINK_OFFLINE] = "offline", [LINK_ONLINE] = "online"};
    return words[state];
}

/* With `former_id`, this is the node's second entry. That has no name, so that a search by name
 * still finds one node. */
static void put_node(const struct draw_cmd *cmd, const char *former_id, struct buf *out)
{
    const struct draw_node *node = &cmd->node;
    buf_printf(out, "{\"role\":\"%s\",\"name\":", role_name(node->role));
    buf_put_json(out, former_id == NULL ? node->name : "");
    buf_puts(out, ",\"value\":");
    buf_put_json(out, node->value);
    buf_printf(out, ",\"rect\":[%d,%d,%d,%d],\"enabled\":%s,\"id\":", cmd->seen.x, cmd->seen.y,
               cmd->seen.w, cmd->seen.h, node->enabled == NODE_ENABLED ? "true" : "false");
    if (former_id != NULL) {
        buf_put_json(out, former_id);
        buf_puts(out, ",\"same_as\":");
    }
    buf_put_json(out, node->id);
    if (node->has_scroll) {
        buf_printf(out, ",\"scroll\":[%d,%d,%d]", node->scroll[0], node->scroll[1],
                   node->scroll[2]);
    }
    buf_putc(out, '}');
}

static void put_former_nodes(const struct app *app, const struct draw_list *shown, struct buf *out)
{
    struct arena arena = {0};
    struct former_ids former = former_ids_begin(app, &arena);
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(shown, cmd)) != NULL) {
        const char *id = former_ids_find(&former, cmd->node.id);
        if (id != NULL) {
            buf_putc(out, ',');
            put_node(cmd, id, out);
        }
    }
    arena_wipe(&arena);
    arena_fini(&arena);
}

/* Whether a tap there reaches no control. A disabled one would still say what is missing. */
static bool is_inert(const struct draw_list *shown, struct box box)
{
    int x = box.x + box.w / 2, y = box.y + box.h / 2;
    const struct draw_cmd *cmd = NULL;
    while ((cmd = draw_next_node(shown, cmd)) != NULL) {
        if (cmd->node.action.kind != 0 && box_contains(cmd->seen, x, y)) {
            return false;
        }
    }
    return box.w > 0 && box.h > 0 && draw_hit(shown, x, y) == NULL;
}

/* Each lies on the first node of the page that is no control, such as its title. */
static void put_former_steps(const struct app *app, const struct draw_list *shown, struct buf *out)
{
    struct former_step steps[FORMER_STEPS_MAX];
    size_t n = former_ids_list_steps(app, steps);
    const struct draw_cmd *text = n > 0 ? draw_next_node(shown, NULL) : NULL;
    while (text != NULL && !is_inert(shown, text->seen)) {
        text = draw_next_node(shown, text);
    }
    for (size_t i = 0; text != NULL && i < n; i++) {
        buf_printf(out,
                   ",{\"role\":\"%s\",\"name\":\"\",\"value\":\"%s\",\"rect\":[%d,%d,%d,%d],"
                   "\"enabled\":true,\"id\":\"%s\",\"inert\":true}",
                   role_name(steps[i].role), steps[i].value, text->seen.x, text->seen.y,
                   text->seen.w, text->seen.h, steps[i].id);
    }
}

static void put_former_keys(const struct app *app, struct buf *out)
{
    for (int i = 0; touch_has_former_keys(app) && i < FORMER_KEYS; i++) {
        buf_printf(out,
                   ",{\"role\":\"key\",\"name\":\"\",\"value\":\"\",\"rect\":[%d,%d,1,1],"
                   "\"enabled\":true,\"id\":\"key.%c\",\"same_as\":\"pad.pinyin\"}",
                   FORMER_KEYS_X + i, FORMER_KEYS_Y, 'a' + i);
    }
}

void inspect_put_tree(struct app *app, const struct draw_list *shown, int64_t frame,
                      struct buf *out)
{
    buf_printf(out, "{\"screen\":\"%s\",\"settled\":%s,\"frame\":%" PRId64, app_screen_name(app),
               app_is_settled(app) ? "true" : "false", frame);
    buf_printf(out, ",\"size\":[%d,%d],\"lang\":\"%s\"", app->setup.width_px, app->setup.height_px,
               app->visit.lang == LANG_EN ? "en" : "zh");
    buf_printf(out, ",\"link\":{\"state\":\"%s\",\"pending\":%" PRId64 "}",
               link_word(app->link.state), app->link.pending);
    buf_printf(out,
               ",\"speech\":{\"id\":%" PRId64 ",\"speaking\":%s,\"text\":", app->lasting.speech_id,
               app->is_speaking ? "true" : "false");
    buf_put_json(out, app->lasting.speech ? app->lasting.speech : "");
    buf_printf(out, "},\"printer\":\"%s\",\"nodes\":[",
               printer_state_name((enum printer_state)app->printer));
    const struct draw_cmd *cmd = NULL;
    bool is_first = true;
    while ((cmd = draw_next_node(shown, cmd)) != NULL) {
        if (!is_first) {
            buf_putc(out, ',');
        }
        is_first = false;
        put_node(cmd, NULL, out);
    }
    put_former_nodes(app, shown, out);
    put_former_steps(app, shown, out);
    put_former_keys(app, out);
    buf_puts(out, "]}\n");
    if (app_is_settled(app)) {
        glance_tell(app);
    }
}

void inspect_put_error(struct buf *out)
{
    buf_puts(out, "{\"error\":\"expected: tree, or: wait settled MS\"}\n");
}
