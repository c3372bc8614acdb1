#include "kiosk/preview/report.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "kiosk/screens/pages/arrange.h"

#define ELLIPSIS "\xe2\x80\xa6"

/* A text may reach this far beyond its place. */
constexpr int SLACK_PX = 2;

static void add_misfit(json_t *misfits, const char *problem, const char *text)
{
    for (size_t i = 0; i < json_array_size(misfits); i++) {
        const json_t *known = json_object_get(json_array_get(misfits, i), "text");
        if (str_equal(json_string_value(known), text)) {
            return;
        }
    }
    json_array_append_new(misfits, json_pack("{s:s, s:s}", "problem", problem, "text", text));
}

/* Returns the whole text of a node at this place that contains the words, or NULL. */
static const char *find_whole(const struct draw_list *list, struct box at, const char *words)
{
    const char *whole = nullptr;
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        if (!box_is_empty(box_intersect(cmd->box, at))) {
            if (strstr(cmd->node.name, words) != nullptr) {
                whole = cmd->node.name;
            } else if (strstr(cmd->node.value, words) != nullptr) {
                whole = cmd->node.value;
            }
        }
    }
    return whole;
}

static bool overflows(const struct draw_cmd *line, const struct text_measure *measure)
{
    const char *text = line->text.utf8;
    int width = measure->width_px(measure->ctx, line->text.font, text, strlen(text));
    /* The glyphs are not as high as their line, so only part of the height counts. */
    int height = line->text.font.px * 8 / 10;
    struct box ink = {line->box.x, line->box.y + (line->box.h - height) / 2, width, height};
    struct box seen = box_intersect(ink, line->seen);
    return width > 0 && (seen.w + SLACK_PX < ink.w || seen.h + SLACK_PX < ink.h);
}

static void check_line(const struct draw_list *list, const struct draw_cmd *line,
                       const struct text_measure *measure, json_t *misfits)
{
    SCOPED_ARENA arena = {};
    const char *text = line->text.utf8;
    size_t len = strlen(text), mark = strlen(ELLIPSIS);
    const char *whole = find_whole(list, line->box, text);
    /* An ellipsis that the editor wrote is part of the whole text. */
    if (whole == nullptr && len >= mark && str_equal(text + len - mark, ELLIPSIS)) {
        whole = find_whole(list, line->box, arena_strndup(&arena, text, len - mark));
        add_misfit(misfits, "cut", whole != nullptr ? whole : text);
    } else if (overflows(line, measure)) {
        add_misfit(misfits, "overflow", whole != nullptr ? whole : text);
    }
}

static bool lacks_line(const struct draw_list *list, const struct draw_cmd *cmd)
{
    return cmd->node.trait == TRAIT_TILE && !trial_is_drawn_whole(list, cmd->box, cmd->node.value);
}

void report_note_low_tiles(const struct draw_list *list, json_t *low_tiles)
{
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        if (lacks_line(list, cmd)) {
            json_object_set_new(low_tiles, cmd->node.id,
                                json_boolean(json_object_get(low_tiles, cmd->node.id) != nullptr));
        }
    }
}

/* Reports a tile's subtitle that is too long. One such subtitle makes all tiles of its grid leave
 * out theirs, without an ellipsis, so the widest is the one to shorten. */
static void check_tiles(const struct draw_list *list, const struct text_measure *measure,
                        const json_t *low_tiles, json_t *misfits)
{
    const struct font any_font = {.px = 32};
    const char *widest = nullptr;
    int widest_px = 0;
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        const struct draw_node *node = &cmd->node;
        if (node->trait == TRAIT_TILE && !trial_is_drawn_whole(list, cmd->box, node->name)) {
            add_misfit(misfits, "cut", node->name);
        }
        if (lacks_line(list, cmd) && json_is_false(json_object_get(low_tiles, node->id))) {
            add_misfit(misfits, "long_name", node->name);
        }
        if (lacks_line(list, cmd) && json_object_get(low_tiles, node->id) == nullptr) {
            int px = measure->width_px(measure->ctx, any_font, node->value, strlen(node->value));
            widest = px > widest_px ? node->value : widest;
            widest_px = px > widest_px ? px : widest_px;
        }
    }
    if (widest != nullptr) {
        add_misfit(misfits, "cut", widest);
    }
}

static void add_text(json_t *texts, const char *text)
{
    const char *last = json_string_value(json_array_get(texts, json_array_size(texts) - 1));
    if (text[0] != '\0' && (last == nullptr || !str_equal(last, text))) {
        json_array_append_new(texts, json_string(text));
    }
}

json_t *report_page(const struct draw_list *list, const struct text_measure *measure,
                    const json_t *low_tiles)
{
    json_t *texts = json_array(), *misfits = json_array();
    for (const struct draw_cmd *cmd = nullptr; (cmd = draw_next_node(list, cmd)) != nullptr;) {
        const struct draw_node *node = &cmd->node;
        if (node->role != ROLE_KEY && node->role != ROLE_QR && node->role != ROLE_LIST &&
            !str_starts(node->id, "nav.")) {
            add_text(texts, node->name);
            add_text(texts, node->value);
        }
    }
    check_tiles(list, measure, low_tiles, misfits);
    for (size_t i = 0; i < list->n; i++) {
        if (list->cmds[i].kind == DRAW_TEXT && !box_is_empty(list->cmds[i].seen)) {
            check_line(list, &list->cmds[i], measure, misfits);
        }
    }
    return json_pack("{s:o, s:o}", "texts", texts, "misfits", misfits);
}
