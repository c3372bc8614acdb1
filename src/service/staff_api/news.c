#include "service/staff_api/news.h"

#include "core/store/internal.h"

/* After more ops than this, it is cheaper to make the page anew than to look through them. */
enum { NEWS_LOOKED_AT_MAX = 1000 };

int64_t news_last(struct store *store)
{
    return db_int(store->db, 0, "SELECT max(n) FROM op", "");
}

bool news_since(struct store *store, const char *station, int64_t after)
{
    return news_last(store) - after > NEWS_LOOKED_AT_MAX ||
           db_int(store->db, 0,
                  "SELECT 1 FROM op o LEFT JOIN kiosk k ON k.id = o.kiosk"
                  " WHERE o.n > ?1 AND o.kind <> 'read' AND (?2 = '' OR k.station IS NULL"
                  " OR k.station = ?2 OR o.kind LIKE 'alarm%') LIMIT 1",
                  "is", after, station) != 0;
}
