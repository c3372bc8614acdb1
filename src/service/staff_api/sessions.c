#include "service/staff_api/sessions.h"

#include <stdlib.h>

#include "core/store/body.h"
#include "core/store/query.h"
#include "features/booking/session_off.h"

enum { SESSIONS_MAX = 60 };

static void put_one(const struct desk *desk, const struct coming_session *session, struct buf *out)
{
    buf_puts(out, "{\"session\":");
    buf_put_json(out, session->id);
    buf_puts(out, ",\"title\":");
    query_title_json(desk->store, session->programme, false, out);
    put_int(out, "starts_at", session->starts_at);
    put_int(out, "seats", session->seats);
    put_int(out, "phoned", session->seats_phoned);
    put_int(out, "is_partial", session->is_partial);
    put_int(out, "is_withdrawn", session->is_withdrawn);
    put_int(out, "is_off", session->is_off);
    buf_puts(out, ",\"why\":{\"zh\":");
    buf_put_json(out, session->zh);
    put_text(out, "en", session->en);
    buf_puts(out, "}}");
}

void sessions_put(const struct desk *desk, struct buf *out)
{
    struct coming_session *all = xalloc(SESSIONS_MAX * sizeof *all);
    size_t n = session_off_coming(desk->store, desk->member.station, desk->now, all, SESSIONS_MAX);
    const char *separator = "";
    buf_puts(out, "{\"sessions\":[");
    for (size_t i = 0; i < n; i++) {
        if (session_off_may(desk->store, &desk->member, all[i].id)) {
            buf_puts(out, separator);
            put_one(desk, &all[i], out);
            separator = ",";
        }
    }
    buf_puts(out, "]}");
    free(all);
}
