/* Routes a request about one programme to the right page, by its URL and by whether the programme
 * is running. */
#include "hub/web/programmes/programmes.h"

#include "base/str.h"
#include "core/i18n/msg/counter.h"
#include "hub/web/programmes/page.h"

constexpr int NOT_FOUND = 404;

enum counter_next programmes_handle_one(struct turn *turn)
{
    struct programme_page page;
    const char *path = turn->request->path;
    bool is_sent = turn->request->form != nullptr;
    if (str_starts(path, PROGRAMMES_FOLLOW) && is_sent) {
        turn->rest = path + strlen(PROGRAMMES_FOLLOW);
        return programme_handle_ready_made(turn, editor_follow_form);
    }
    /* Only the form of a ready-made programme saves a draft of what was typed. */
    if (str_starts(path, PROGRAMMES_FORM)) {
        turn->rest = path + strlen(PROGRAMMES_FORM);
        if (is_sent && counter_take_draft(turn, true)) {
            return COUNTER_ANSWERS;
        }
        return programme_handle_ready_made(turn, is_sent ? editor_take_form : editor_show_form);
    }
    if (!programme_enter(turn, &page)) {
        return COUNTER_ANSWERS;
    }
    const char *tail = turn->rest + strcspn(turn->rest, "/");
    bool is_stop = str_equal(tail, "/stop");
    page.key = arena_strndup(turn->arena, turn->rest, (size_t)(tail - turn->rest));
    page.programme = examples_find_programme(&page.examples, page.key);
    page.row = str_equal(page.key, ORIGIN_ALWAYS) ? nullptr : installed_find(page.list, page.key);
    if (turn->rest[0] != '\0' &&
        ((page.programme == nullptr && page.row == nullptr) || (tail[0] != '\0' && !is_stop))) {
        counter_refuse(turn, NOT_FOUND, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    if (page.row != nullptr && !page.row->is_stopped) {
        return is_stop ? programme_handle_stop(&page) : programme_handle_change(&page);
    }
    bool can_start =
        page.row != nullptr || (page.programme != nullptr && !page.programme->is_dropped);
    return can_start && !is_stop ? programme_handle_start(&page)
                                 : turn_go(turn, place_start(&page.place));
}
