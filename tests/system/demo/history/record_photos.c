/* The photos on the records of recent events. No real photo shows invented people, so each is a
 * part of one of the drawings in assets/covers. */
#include "base/scope.h"
#include "base/str.h"
#include "features/teams/recap_photos.h"
#include "lib/image/photo.h"
#include "system/demo/history/history.h"

/* Older records have none, which keeps the demo's database small. */
constexpr int RECENT_DAYS = 45;

static const unsigned char choir[] = {
#embed "photos/choir.png"
};
static const unsigned char calligraphy[] = {
#embed "photos/calligraphy.png"
};
static const unsigned char micro_class[] = {
#embed "photos/micro-class.png"
};

static const struct series_photo {
    const char *series;
    const unsigned char *png;
    size_t len;
} photos[] = {
    {.series = "choir", .png = choir, .len = sizeof choir},
    {.series = "calligraphy", .png = calligraphy, .len = sizeof calligraphy},
    {.series = "micro-class", .png = micro_class, .len = sizeof micro_class},
};

static void add(struct history *history, const struct series_photo *photo, const char *session)
{
    SCOPED_BUF jpeg = {};
    enum status status = photo_encode(photo->png, photo->len, &jpeg);
    if (status != OK) {
        history_warn("left out the photo of %s: %s", session, status_text(status));
        return;
    }
    const struct act act = {.kind = OP_RECAP,
                            .by = &history->staff[MEMBER_HEAD],
                            .photo = &jpeg,
                            .erase_days = RECAP_PHOTO_KEPT_DAYS};
    act_format(history, act, "'event':'%s','station':'" HISTORY_STATION "','photo':true", session);
}

void record_photos_add(struct history *history, const struct series *series, const char *session)
{
    bool is_recent = history->end - history->now < RECENT_DAYS * (instant)DAY_S;
    for (size_t i = 0; is_recent && i < LENGTH(photos); i++) {
        if (str_equal(photos[i].series, series->id)) {
            add(history, &photos[i], session);
        }
    }
}
