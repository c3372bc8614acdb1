/* Sends the shipped drawings, a station's logo, the posters of today and of its public board, and
 * the photos that its events show. No other picture of the content is public. */
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/look.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/public_board.h"
#include "core/store/ops/parts.h"
#include "hub/public/station/station.h"
#include "lib/image/picture.h"

static bool has_hash(const struct photo *photo, const char *hash)
{
    return photo != nullptr && str_equal(photo->picture, hash);
}

static bool is_cover(const struct station_visit *page, const char *hash)
{
    bool has_events = page->visit.is_on && station_offers(page, STATION_PAGE_ACTIVITIES);
    for (size_t i = 0; has_events && i < page->catalogue->series_len; i++) {
        const struct series *event = &page->catalogue->series[i];
        if (station_has(page, event->station) &&
            has_hash(cover_find(page->catalogue, event).photo, hash)) {
            return true;
        }
    }
    return false;
}

static bool is_public(struct station_visit *page, const char *hash)
{
    const char *station = page->visit.station->id;
    day_number today = day_of_instant(page->visit.html.now);
    bool has_notices = page->visit.is_on && station_offers(page, STATION_PAGE_NOTICES);
    const struct notice *notice = nullptr;
    for (size_t i = 0; has_notices &&
                       (notice = notices_find_shown(page->catalogue, station, today, i)) != nullptr;
         i++) {
        if (has_hash(look_find_poster(page->catalogue, notice), hash)) {
            return true;
        }
    }
    for (size_t i = 0; has_notices && i < page->catalogue->notices_len; i++) {
        notice = &page->catalogue->notices[i];
        if (public_board_holds(notice, station, today) &&
            has_hash(look_find_poster(page->catalogue, notice), hash)) {
            return true;
        }
    }
    return has_hash(look_find_logo(page->catalogue, station), hash) || is_cover(page, hash);
}

enum route_next station_show_picture(struct station_visit *page)
{
    struct public_visit *visit = &page->visit;
    SCOPED_BUF bytes = {};
    int64_t size = 0;
    if (is_public(page, page->args[0]) &&
        picture_get(visit->html.store, page->args[0], 0, PICTURE_PACKED_MAX, &bytes, &size) &&
        bytes.len > 1) {
        visit->call->answer = (struct http_answer){
            .status = 200,
            .type = bytes.data[1] == 'P' ? "image/png" : "image/jpeg",
            .body = memcpy(arena_alloc(visit->html.arena, bytes.len), bytes.data, bytes.len),
            .body_len = bytes.len,
            .is_immutable = true};
    } else {
        (void)public_notice(visit, NOTICE_NOT_FOUND);
    }
    return ROUTE_ANSWERS;
}

enum route_next station_show_drawing(struct station_visit *page, const struct counter_file *drawing)
{
    page->visit.call->answer = (struct http_answer){.status = 200,
                                                    .type = drawing->type,
                                                    .body = drawing->data,
                                                    .body_len = drawing->len,
                                                    .is_immutable = true};
    return ROUTE_ANSWERS;
}
