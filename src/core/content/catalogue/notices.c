#include "core/content/catalogue/notices.h"

#include "core/content/catalogue/ended.h"

enum { RANKS = 4 };

static int rank_of(const struct notice *notice, day_number today)
{
    return notice->is_sudden || notice->closure != NULL ? 0
           : notice->from == today                      ? 1
           : notice->kind == NOTICE_NEWS                ? 3
                                                        : 2;
}

const struct notice *notices_find_shown(const struct catalogue *catalogue, const char *station,
                                        day_number today, size_t position)
{
    for (int rank = 0; rank < RANKS; rank++) {
        for (size_t i = 0; i < catalogue->notices_len; i++) {
            const struct notice *notice = &catalogue->notices[i];
            if (rank_of(notice, today) == rank && catalogue_is_for(notice->station, station) &&
                notice->from <= today && today <= notice->until &&
                !ended_is_advertised(catalogue, notice, instant_of_day(today, 0)) &&
                position-- == 0) {
                return notice;
            }
        }
    }
    return NULL;
}
