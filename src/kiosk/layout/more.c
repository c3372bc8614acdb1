#include "kiosk/layout/more.h"

#include "core/i18n/msg/common.h"

void more_put_note(const struct canvas *canvas, struct column *column, enum msg words, int64_t more)
{
    if (more > 0) {
        column_banner(column, &(struct banner){TONE_BLUE, "info",
                                               TF(canvas, words, TN(canvas, more)), nullptr});
    }
}

static void put_link(struct column *column, const char *id, const char *title, int64_t index)
{
    struct row row = {.tap = {.id = id, .action = {ACT_SHOW, index, nullptr}},
                      .icon = "list",
                      .title = title,
                      .end = ROW_CHEVRON};
    column_rows(column, &row, 1);
}

void more_put_previous(const struct canvas *canvas, struct column *column, struct list_page page)
{
    if (page.index > 0) {
        put_link(column, "list.previous", T(canvas, MSG_LIST_PREVIOUS), page.index - 1);
    }
}

void more_put_next(const struct canvas *canvas, struct column *column, struct list_page page)
{
    if (page.more > 0) {
        put_link(column, "list.next", TF(canvas, MSG_LIST_NEXT, TN(canvas, page.more)),
                 page.index + 1);
    }
}
