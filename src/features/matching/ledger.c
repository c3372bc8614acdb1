/* 需求与资源 among the ledgers, and on the desk's own list. */
#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/store/internal.h"
#include "features/matching/pages.h"

enum { COUNCIL_REMIND_S = 3 * DAY_S };

static bool has_offers(struct ledger_call *call, bool of_jobs)
{
    return db_int(call->store->db, 0,
                  "SELECT 1 FROM offer WHERE station = ?1 AND until > ?2 AND is_ended = 0"
                  " AND CASE WHEN sort = 'job' THEN 1 ELSE 0 END = ?3 LIMIT 1",
                  "sii", call->station, call->now, (int64_t)of_jobs) != 0;
}

/* Whether a need is still open that was filed before the station's matching was retired. */
static bool has_needs_left(struct ledger_call *call)
{
    const struct matching *retired = catalogue_recall_matching(call->catalogue, call->station);
    struct need_reader reader = matching_reader(call);
    struct needs needs = retired != NULL ? need_list_open(&reader) : (struct needs){0};
    bool has = false;
    for (size_t i = 0; retired != NULL && i < needs.len; i++) {
        has = has || needs.all[i].filed_at <= retired->retired_at;
    }
    return has;
}

/* Without a matching, or with its jobs switched off, the pages stay while something is open. */
static void offer_pages(struct ledger_call *call)
{
    const struct matching *matching = catalogue_find_matching(call->catalogue, call->station);
    int32_t job_days = offer_days(matching, OFFER_JOB);
    if (matching != NULL || has_offers(call, false) || has_needs_left(call)) {
        matching_add_link(call, "ledger.matching", "puzzle", LT(call, MSG_MATCHING_TITLE),
                          LT(call, matching != NULL ? MSG_MATCHING_LINE : MSG_OUTLIVING_TAG),
                          MATCHING_HOME);
        matching_add_link(call, "ledger.delivery", "check", LT(call, MSG_MATCHING_DELIVERY),
                          LT(call, MSG_MATCHING_DELIVERY_LINE), "matching/delivery");
    }
    if (job_days > 0 || has_offers(call, true)) {
        matching_add_link(call, "ledger.jobs", "briefcase", LT(call, MSG_MATCHING_JOBS),
                          job_days > 0 ? LF(call, MSG_MATCHING_JOBS_LINE, LN(call, job_days))
                                       : LT(call, MSG_OUTLIVING_TAG),
                          MATCHING_JOBS);
    }
}

/* A helper gets no message. A withdrawal is brought up for two weeks. */
static void remind_of_helpers(struct ledger_call *call)
{
    struct need_reader reader = matching_reader(call);
    struct need need;
    struct query *row = db_query(
        call->store->db,
        "SELECT r.ticket FROM kiosk k CROSS JOIN request r ON r.kiosk = k.id"
        " CROSS JOIN need_order n ON n.ticket = r.ticket WHERE k.station = ?1"
        " AND r.state = 'withdrawn' AND r.closed_at > ?2 UNION ALL"
        " SELECT r.ticket FROM kiosk k CROSS JOIN request r ON r.kiosk = k.id"
        " CROSS JOIN need_order n ON n.ticket = r.ticket WHERE k.station = ?1 AND " REQUEST_HAS_OPEN_STATE
        " AND r.owner LIKE ?3 ORDER BY 1",
        "sis", call->station, call->now - 14 * (instant)DAY_S, "%" PASSED_SYSTEM_ENDING);
    for (int n = 1; query_next(row); n++) {
        bool may_recall =
            need_find(&reader, query_text(row, 0), &need) &&
            (str_equal(need.owner, call->member->id) || ledger_may(call, RIGHT_SETTLE, ""));
        const char *warning = may_recall ? matching_warn_of_order(call, &need) : NULL;
        if (warning != NULL) {
            matching_add_link(call, LP(call, "matching.helper.%d", n), "phone", warning,
                              matching_need_title(call, &need),
                              LP(call, "matching/need/%s", need.ticket));
        }
    }
}

/* Completing a giver's request can list an offer without a kind, which fits no need. */
static void remind_of_offers(struct ledger_call *call)
{
    enum { ID, SORT, WHAT, KINDS, UNTIL };
    int64_t n = 0;
    bool has_asked = false; /* One at a time, because a kiosk has room for few reminders. */
    struct query *row =
        db_query(call->store->db,
                 "SELECT id, sort, what, kinds, until FROM offer WHERE station = ?1 AND until > ?2"
                 " AND is_ended = 0 ORDER BY until, id",
                 "si", call->station, call->now);
    while (query_next(row)) {
        struct offer offer = {.id = query_text(row, ID)};
        n += query_int(row, UNTIL) <= call->now + OFFER_REMIND_S;
        if (!has_asked && query_text(row, KINDS)[0] == '\0' &&
            offer_sort_parse(query_text(row, SORT), &offer.sort) && offer.sort != OFFER_JOB) {
            has_asked = true;
            matching_add_link(call, "matching.unsorted", "puzzle",
                              LF(call, MSG_MATCHING_UNSORTED, query_text(row, WHAT)),
                              LT(call, MSG_MATCHING_UNSORTED_LINE),
                              matching_entry_path(call, &offer));
        }
    }
    if (n > 0) {
        matching_add_link(call, "matching.confirm", "briefcase", LT(call, MSG_MATCHING_TO_CONFIRM),
                          LF(call, MSG_MATCHING_TO_CONFIRM_N, LN(call, n)), "matching/confirm");
    }
}

static void remind(struct ledger_call *call)
{
    remind_of_helpers(call);
    const struct matching *matching = catalogue_find_matching(call->catalogue, call->station);
    if (matching == NULL || !matching_may_edit(call)) {
        return;
    }
    struct need_reader reader = matching_reader(call);
    int64_t n = (int64_t)need_list_handed_in(&reader, call->now).len;
    if (n > 0) {
        matching_add_link(call, "matching.incoming", "raise", LT(call, MSG_MATCHING_INCOMING),
                          LF(call, MSG_MATCHING_INCOMING_N, LN(call, n)), "matching/incoming");
    }
    remind_of_offers(call);
    const struct series *council = catalogue_find_series(call->catalogue, matching->series);
    instant at = council != NULL ? catalogue_next_start(call->catalogue, council, call->now) : 0;
    if (at != 0 && at <= call->now + COUNCIL_REMIND_S) {
        matching_add_link(call, "matching.council", council->icon,
                          text_in(council->name, call->lang),
                          LF(call, MSG_MATCHING_COUNCIL_SOON,
                             text_moment(call->arena, call->lang, at, call->now)),
                          "matching/council");
    }
}

static bool show(struct ledger_call *call)
{
    static const struct {
        const char *word;
        bool (*show)(struct ledger_call *call);
    } pages[] = {
        {"", matching_show_list},           {"list", matching_show_list},
        {"need", matching_show_need},       {"pair", matching_show_pair},
        {"offer", matching_show_offer},     {"partner", matching_show_partner},
        {"enter", matching_show_entry},     {"incoming", matching_show_incoming},
        {"jobs", matching_show_jobs},       {"confirm", matching_show_confirm},
        {"council", matching_show_council}, {"delivery", matching_show_delivery},
    };
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(call->args[0], pages[i].word)) {
            bool is_known = catalogue_recall_matching(call->catalogue, call->station) != NULL ||
                            has_offers(call, false) || has_offers(call, true);
            return is_known && pages[i].show(call);
        }
    }
    return false;
}

const struct ledger matching_ledger = {"matching", offer_pages, remind, show};
