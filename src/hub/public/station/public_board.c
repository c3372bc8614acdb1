/* The phone pages of the public notice board, of a single notice, and of a notice's pictures. A
 * picture's URL has no hash, is checked against the content at every request, and is never
 * cached. */
#include "core/content/catalogue/public_board.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/public_board.h"
#include "core/store/ops/parts.h"
#include "features/publishing/notice_pictures.h"
#include "hub/public/station/described.h"
#include "lib/image/picture.h"
#include "service/describe/public_board.h"

const char *station_path_of_public_board(const struct station_visit *page)
{
    bool has_any = station_offers(page, STATION_PAGE_NOTICES) &&
                   public_board_has_any(page->catalogue, page->visit.station->id,
                                        day_of_instant(page->visit.html.now));
    return has_any ? STATION_PATH(page, "%s", STATION_BOARD_WORD) : nullptr;
}

void station_put_notice_pictures(struct station_visit *page, const struct notice *notice)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    size_t n = 0;
    (void)notice_pictures_read(html->store, notice, html->arena, &n);
    if (n > 0 && describer_shows_pictures(&by, notice)) {
        const char *path = STATION_PATH(page, STATION_BOARD_WORD "/%s", notice->id);
        html_button(html, (struct web_button){.label = html_say(html, MSG_NOTICE_PICTURES_OPEN, n),
                                              .icon = "search",
                                              .href = public_link(&page->visit, path)});
    } else if (notice->pictures_len > 0) {
        const struct description described = describe_notice_page(&by, notice, n);
        station_put_lines(page, &described, 1U << SAYS_STATE);
    }
}

static enum route_next show_notice(struct station_visit *page, const struct notice *notice)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    size_t n = 0;
    const struct photo *all = notice_pictures_read(html->store, notice, html->arena, &n);
    const struct description described = describe_notice_page(&by, notice, n);
    station_begin_description(page, &described);
    station_put_lines(page, &described, ROLES_ALL);
    n = describer_shows_pictures(&by, notice) ? n : 0;
    if (n > 0) {
        html_write(html, "<p>%s</p>\n", html_say(html, MSG_NOTICE_PICTURES_TAP));
    }
    for (size_t i = 0; i < n; i++) {
        const char *link = public_link(
            &page->visit, STATION_PATH(page, STATION_BOARD_WORD "/%s/%zu", notice->id, i + 1));
        html_write(html,
                   "<a class=\"card lip\" href=\"%s\"><img class=\"poster\" src=\"%s\" alt=\"%s\""
                   " width=\"%d\" height=\"%d\" loading=\"lazy\"></a>\n",
                   link, link, describe_notice_picture(&by, notice, i), all[i].width,
                   all[i].height);
    }
    return station_end(page);
}

static enum route_next show_picture(struct station_visit *page, const struct notice *notice)
{
    struct html *html = &page->visit.html;
    const struct describer by = station_make_describer(page);
    SCOPED_BUF bytes = {};
    size_t n = 0;
    int64_t number = 0, size = 0;
    const struct photo *all = notice_pictures_read(html->store, notice, html->arena, &n);
    if (!describer_shows_pictures(&by, notice) || n == 0 ||
        !str_to_int(page->args[1], 1, (int64_t)n, &number) ||
        !picture_get(html->store, all[number - 1].picture, 0, PICTURE_SHEET_PACKED_MAX, &bytes,
                     &size)) {
        return station_show_gone(page);
    }
    page->visit.call->answer = (struct http_answer){
        .status = 200,
        .type = "image/jpeg",
        .body = memcpy(arena_alloc(html->arena, bytes.len), bytes.data, bytes.len),
        .body_len = bytes.len};
    return ROUTE_ANSWERS;
}

enum route_next station_show_public_board(struct station_visit *page)
{
    const struct describer by = station_make_describer(page);
    if (page->args[0][0] == '\0') {
        const struct description board = describe_public_board(&by);
        return station_show_description(page, &board);
    }
    const struct notice *notice = public_board_find_readable(page->catalogue, by.station->id,
                                                             page->args[0], day_of_instant(by.now));
    if (notice == nullptr) {
        return station_show_gone(page);
    }
    return page->args[1][0] == '\0' ? show_notice(page, notice) : show_picture(page, notice);
}
