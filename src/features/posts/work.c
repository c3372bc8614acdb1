/* Lists and shows the work that an account can hand over to another: requests, calls, residents in
 * its care, and a warden's building. */
#include <stdlib.h>

#include <jansson.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/call_back_sql.h"
#include "core/domain/number.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/households.h"
#include "core/i18n/msg/news.h"
#include "core/i18n/msg/teams.h"
#include "core/i18n/say.h"
#include "core/staff/member.h"
#include "core/store/database/colleagues.h"
#include "core/store/internal.h"
#include "core/store/records/filing.h"
#include "core/store/records/retired.h"
#include "features/booking/guest.h"
#include "features/care/page.h"
#include "features/care/steward.h"
#include "features/care/task.h"
#include "features/posts/pages.h"
#include "features/requests/answers.h"
#include "features/requests/jot.h"
#include "features/requests/matter.h"
#include "features/wardens/warden.h"
#include "lib/db/rehearsal.h"

/* ---- listing ---- */

static const char *read_title(struct ledger_call *call, const char *ticket, const char *kind)
{
    SCOPED_BUF text = {};
    buf_puts(&text, "{\"ticket\":\"\"");
    matter_put_title(call->store, call->member, ticket, kind, &text);
    buf_putc(&text, '}');
    json_auto_t *object = json_loads(text.data, 0, nullptr);
    const json_t *title = json_object_get(object, "title");
    return arena_strdup(
        call->arena,
        text_in((struct text){row_text(title, "zh"), row_text(title, "en")}, call->lang));
}

/* SQL that selects the open requests assigned to the staff member ?1, and the requests for which
 * that member still has to call the resident back. */
#define HELD_REQUESTS                                                                              \
    "SELECT r.op FROM request r WHERE " REQUEST_IS_WITH(                                           \
        "?1") " UNION ALL SELECT r.op FROM request r"                                              \
              " WHERE " MATTER_AWAITS_CALL_BACK " AND " CALL_BACK_HOLDER " = ?1"

/* Appends the open requests of the staff member `holder`, and the calls back that this member owes.
 * `former` names the previous handler of a request that was handed over. Calls about confidential
 * requests are skipped: only managers may make them, and they see them anyway. */
static void add_requests(struct ledger_call *call, const char *holder, size_t most,
                         struct works *out)
{
    struct query *query = db_query(
        call->store->db,
        "SELECT r.ticket, r.kind, coalesce((SELECT CASE o.kind WHEN 'hand_over' THEN o.body ->> 'by'"
        "  ELSE o.body ->> 'former' END FROM ticket_event e JOIN op o ON o.n = e.turn / 1024"
        "  WHERE e.ticket = r.ticket AND e.kind IN('hand_over', 'transfer')"
        "  ORDER BY e.turn DESC LIMIT 1), ''), " REQUEST_IS_AWAITED
        " FROM request r JOIN kiosk k ON k.id = r.kiosk WHERE r.op IN (" HELD_REQUESTS ")"
        " AND k.station = ?2 ORDER BY 4 DESC, r.due_at, r.op",
        "ss", holder, call->station);
    while (out->n < most && query_next(query)) {
        char *number = arena_alloc(call->arena, NUMBER_SHOWN_SIZE);
        number_show(query_text(query, 0), number);
        const struct request_kind *kind =
            catalogue_find_request(call->catalogue, query_text(query, 1));
        bool is_open = query_int(query, 3) != 0;
        if (!is_open && (kind == nullptr || request_is_discreet(call->catalogue, kind))) {
            continue;
        }
        out->all[out->n++] = (struct work){
            .kind = is_open ? WORK_REQUEST : WORK_CALL_BACK,
            .id = arena_strdup(call->arena, query_text(query, 0)),
            .holder = holder,
            .former = arena_strdup(call->arena, query_text(query, 2)),
            .label = read_title(call, query_text(query, 0), query_text(query, 1)),
            .place = number,
            .is_plain_request = kind != nullptr && !request_is_discreet(call->catalogue, kind)};
    }
    query_end(query);
}

static bool has_work(struct works works, const char *id)
{
    for (size_t i = 0; i < works.n; i++) {
        if (str_equal(works.all[i].id, id)) {
            return true;
        }
    }
    return false;
}

/* Appends the calls that tell residents the news of closed requests. A request that is already
 * listed for a call back is skipped, because that call covers the news too. */
static void add_news_calls(struct ledger_call *call, const char *holder,
                           const struct concerned_row *rows, size_t n, struct works *out)
{
    struct right_matter matter;
    for (struct rehearsal r = db_rehearse(call->store->db, n); rehearsal_next(&r);) {
        (void)member_matter(call->store, call->member, rows[r.i].ticket, &matter);
    }
    for (const struct concerned_row *row = rows; row < rows + n; row++) {
        if (has_work(*out, row->ticket) ||
            !member_matter(call->store, call->member, row->ticket, &matter) ||
            !member_may(call->member->role, RIGHT_OPEN_REQUEST, &matter)) {
            continue;
        }
        char *number = arena_alloc(call->arena, NUMBER_SHOWN_SIZE);
        number_show(row->ticket, number);
        out->all[out->n++] = (struct work){.kind = WORK_CALL_BACK,
                                           .id = arena_strdup(call->arena, row->ticket),
                                           .holder = holder,
                                           .former = "",
                                           .label = read_title(call, row->ticket, row->programme),
                                           .place = number,
                                           .is_news = true};
    }
}

static struct works list_charge(struct ledger_call *call, const struct member *warden)
{
    struct member here = *warden;
    struct warden_charge charge;
    struct works works = {arena_array(call->arena, WARDEN_ELDERS_MAX + 1, sizeof *works.all), 0};
    (void)str_copy(here.station, sizeof here.station, call->station);
    warden_find_kept(call->store, &here, &charge);
    if (charge.estate != nullptr) {
        works.all[works.n++] = (struct work){
            .kind = WORK_BUILDING,
            .id = charge.estate->id,
            .building = charge.building,
            .holder = warden->id,
            .former = "",
            .label = people_building_words(call->catalogue, call->lang, charge.estate->id,
                                           charge.building, call->arena),
            .place = ""};
    }
    for (size_t i = 0; i < charge.elders_len; i++) {
        works.all[works.n++] =
            (struct work){.kind = WORK_ELDER,
                          .id = arena_strdup(call->arena, charge.elders[i].person.id),
                          .holder = warden->id,
                          .former = ""};
    }
    return works;
}

static bool is_listed(const struct ledger_call *call, const struct care_pairing *file,
                      const struct member *whose, enum care_cover cover)
{
    if (file->cover != cover) {
        return false;
    }
    if (whose == nullptr) {
        return cover != CARE_COVERED;
    }
    return cover == CARE_UNCOVERED
               ? str_equal(file->former, whose->id) && ledger_may(call, RIGHT_ADMINISTER, "")
               : str_equal(file->steward, whose->id);
}

/* Appends the care calls that the staff member `holder` makes on days off to residents in a
 * colleague's care. Calls to the member's own residents are not listed, because they are handed
 * over together with those residents' care files. */
static void add_calls(struct ledger_call *call, const char *holder, size_t most, struct works *out)
{
    struct care_file file;
    struct care_standing standing;
    struct member caller;
    struct query *query = db_query(
        call->store->db,
        "SELECT f.person FROM care_file f WHERE f.station = ?2 AND f.steward <> ?1"
        " AND f.closed_at = 0 AND EXISTS (SELECT 1 FROM care_event e WHERE e.person = f.person"
        " AND e.kind = '" CARE_EVENT_CALLER "' AND e.ref = ?1) ORDER BY f.opened_at, f.person",
        "ss", holder, call->station);
    while (out->n < most && query_next(query)) {
        if (!care_file_find(call->store, query_text(query, 0), &file) || file.is_over ||
            !care_find_chosen(call->store, &file, &caller) || !str_equal(caller.id, holder)) {
            continue;
        }
        care_stand(call->store, &file, call->now, &standing);
        const struct care_due *due = care_due_by(&standing, CARE_BY_CALL);
        if (due != nullptr) {
            out->all[out->n++] = (struct work){.kind = WORK_DAY_OFF,
                                               .id = arena_strdup(call->arena, file.person.id),
                                               .care = due->kind->id,
                                               .holder = holder,
                                               .former = ""};
        }
    }
    query_end(query);
}

struct works work_list(struct ledger_call *call, const struct member *whose)
{
    static const enum care_cover order[] = {CARE_UNCOVERED, CARE_OTHER_GRID, CARE_COVERED};
    if (whose != nullptr && whose->role == MEMBER_WARDEN) {
        return list_charge(call, whose);
    }
    struct care_pairings files = care_list_pairings(
        call->store, call->station, colleagues_read(call->store, call->arena), call->arena);
    size_t requests =
        whose == nullptr
            ? 0
            : (size_t)db_int(call->store->db, 0, "SELECT count(*) FROM (" HELD_REQUESTS ") AS held",
                             "s", whose->id);
    struct concerned_row *news = nullptr;
    size_t news_n =
        whose != nullptr ? guest_list_own_calls(call->store, whose->id, call->now, &news) : 0;
    size_t room = requests + news_n + files.n;
    struct works works = {arena_array(call->arena, room + 1, sizeof *works.all), 0};
    if (requests > 0) {
        add_requests(call, whose->id, requests, &works);
    }
    if (news_n > 0) {
        add_news_calls(call, whose->id, news, news_n, &works);
    }
    free(news);
    for (size_t k = 0; k < sizeof order / sizeof order[0]; k++) {
        for (const struct care_pairing *file = files.all; file < files.all + files.n; file++) {
            if (is_listed(call, file, whose, order[k])) {
                works.all[works.n++] =
                    (struct work){.kind = WORK_FILE,
                                  .id = file->person,
                                  .holder = file->steward,
                                  .former = file->former,
                                  .is_of_other_grid = file->cover == CARE_OTHER_GRID};
            }
        }
    }
    if (whose != nullptr) {
        add_calls(call, whose->id, room, &works);
    }
    return works;
}

/* Returns the request's building or landmark, but never a home's door number. */
static const char *say_place(struct ledger_call *call, const struct request_kind *form,
                             const json_t *filing, const json_t *person)
{
    struct answer_reader reader = {call->catalogue, call->lang, call->arena};
    const char *where = answers_name_amenity(&reader, row_text(filing, "spot"));
    for (size_t i = 0; i < form->fields_len && where[0] == '\0'; i++) {
        if (form->fields[i].kind == FIELD_PLACE) {
            where =
                answers_say_place(&reader, &form->fields[i], filing, person, PLACE_SHOWS_BUILDING);
        }
    }
    return where;
}

/* Returns a short description of the request's problem. For a staff note, that is its first words,
 * or its author if the viewer cannot read them. */
static const char *say_problem(struct ledger_call *call, const struct request_kind *form,
                               const json_t *filing, const json_t *person, instant filed_at)
{
    const char *words = jot_cut_words(person, call->arena);
    if (form->visitors == 0) {
        return words[0] != '\0'
                   ? words
                   : jot_say_author(call->store, filing, filed_at, call->lang, call->arena);
    }
    struct filing_subject subject = filing_read_subject(call->catalogue, form, filing);
    return arena_strdup(call->arena, subject.heading[call->lang]);
}

/* Gives a request's row its problem and its place as the title, because many requests share the
 * same form and its name would not tell them apart. */
static void entitle_request(struct ledger_call *call, struct work *work)
{
    struct right_matter matter;
    if (!member_matter(call->store, call->member, work->id, &matter) || matter.is_confidential) {
        return;
    }
    struct query *row = db_query(call->store->db,
                                 "SELECT r.op, r.filed_at, " REQUEST_BODY ", " REQUEST_FIRST_KIND
                                 " FROM request r JOIN op o ON o.n = r.op WHERE r.ticket = ?1",
                                 "s", work->id);
    const struct request_kind *form =
        query_next(row) ? retired_find_request(call->store, query_text(row, 3), call->arena)
                        : nullptr;
    if (form != nullptr) {
        bool may_open = member_may(call->member->role, RIGHT_OPEN_REQUEST, &matter);
        json_auto_t *person = may_open ? ledger_open(call, query_int(row, 0)) : nullptr;
        json_auto_t *filing = json_loads(query_text(row, 2), 0, nullptr);
        const char *problem = say_problem(call, form, filing, person, query_int(row, 1));
        const char *where = say_place(call, form, filing, person);
        work->label = problem[0] != '\0' ? problem : work->label;
        work->place = where[0] != '\0' ? LP(call, "%s · %s", where, work->place) : work->place;
    }
    query_end(row);
    /* The row now has its title, so work_open need not make it again. */
    work->is_plain_request = false;
}

void work_open(struct ledger_call *call, struct work *work)
{
    struct care_case one = {.has_file = true};
    if (work->is_plain_request) {
        entitle_request(call, work);
    }
    if (work->label == nullptr) {
        (void)care_file_find(call->store, work->id, &one.file);
        one.may = care_may(call->member, &one.file);
        care_case_open(call, &one);
        work->label = one.label;
        work->place = one.address;
    }
}

/* ---- showing ---- */

bool work_put_untold(struct ledger_call *call, const struct member *whose)
{
    bool has_list = whose != nullptr && whose->is_active && member_role_is_staff(whose->role) &&
                    catalogue_is_for(whose->station, call->station);
    size_t n = has_list ? guest_count_untold(call->store, whose, call->now) : 0;
    if (n > 0) {
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_ROW,
                                         .id = "posts.untold",
                                         .icon = "phone",
                                         .label = say(call, MSG_UNTOLD_LEFT, n),
                                         .line = say(call, MSG_UNTOLD_LEFT_LINE),
                                         .go = call->is_browser ? LEDGER_TO_WEB "/tell" : nullptr});
    }
    return n > 0;
}

const char *work_name_kind(const struct ledger_call *call, const struct work *work)
{
    if (work->is_news) {
        return say(call, MSG_UNTOLD_OWN_CALL);
    }
    static const char *const words[] = {"request", "call_back", "file", "building", "elder"};
    return work->kind == WORK_DAY_OFF ? say(call, MSG_DAY_OFF_TITLE)
                                      : text_word(call->lang, "posts_kind", words[work->kind]);
}

struct outline_part work_make_row(struct ledger_call *call, struct work *work)
{
    work_open(call, work);
    const char *former = work->former[0] == '\0' ? ""
                                                 : say(call, MSG_POSTS_FORMER_IS,
                                                       ledger_member_name(call, work->former));
    bool is_free = work->holder[0] == '\0';
    const char *tag = nullptr;
    if (is_free) {
        tag = say(call, MSG_CARE_NO_STEWARD);
    } else if (work->is_of_other_grid) {
        tag = say(call, MSG_POSTS_OTHER_GRID);
    }
    return (struct outline_part){
        .kind = OUTLINE_ROW,
        .label = work->label,
        .line = care_join(call, care_join(call, work_name_kind(call, work), work->place), former),
        .tag = tag,
        .tone = is_free ? OUTLINE_CAUTION : OUTLINE_INFO,
        .is_personal = true};
}

/* Adds a filter by previous handler to the page, and returns the items of work that match it. A
 * staff member who stood in for a colleague uses the filter to find the work to give back. */
static struct works filter_by_former(struct ledger_call *call, struct works works)
{
    struct ledger_option *options = arena_array(call->arena, works.n + 1, sizeof *options);
    size_t n = 0, kept = 0;
    for (const struct work *work = works.all; work < works.all + works.n; work++) {
        bool is_new = work->former[0] != '\0';
        for (size_t i = 0; is_new && i < n; i++) {
            is_new = !str_equal(options[i].id, work->former);
        }
        if (is_new) {
            options[n++] = (struct ledger_option){.id = work->former,
                                                  .label = ledger_member_name(call, work->former)};
        }
    }
    const char *former = n == 0 ? ""
                                : ledger_filter(call, "former", say(call, MSG_POSTS_FORMER),
                                                say(call, MSG_POSTS_ANY_FORMER), options, n);
    for (size_t i = 0; i < works.n; i++) {
        if (former[0] == '\0' || str_equal(works.all[i].former, former)) {
            works.all[kept++] = works.all[i];
        }
    }
    return (struct works){works.all, kept};
}

static const char *name_account(struct ledger_call *call, const char *id)
{
    return id[0] != '\0' ? ledger_member_name(call, id) : "";
}

void work_put_table(struct ledger_call *call, struct works works, const struct member *whose)
{
    struct outline_part give = {.kind = call->is_browser ? OUTLINE_TOOL : OUTLINE_MAIN,
                                .id = "posts.give",
                                .icon = "swap",
                                .label = say(call, MSG_POSTS_GIVE),
                                .go = LP(call, "%s/%s", call->is_browser ? "shift" : "posts/give",
                                         whose != nullptr ? whose->id : POSTS_STATION),
                                .takes_ticks = call->is_browser};
    if (call->is_browser) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_POSTS_GIVE_HINT), nullptr);
        works = filter_by_former(call, works);
    }
    ledger_add(call, give);
    ROW_HEADS(call, MSG_POSTS_WHAT, MSG_POSTS_KIND, MSG_POSTS_WHERE, MSG_POSTS_FORMER,
              MSG_POSTS_HOLDER);
    struct ledger_window window = ledger_window(call, works.n);
    for (struct work *work = works.all + window.from; work < works.all + window.until; work++) {
        struct outline_part row = work_make_row(call, work);
        struct outline_part holder = {.kind = OUTLINE_VALUE,
                                      .label = name_account(call, work->holder)};
        row.tick = work->id;
        if (call->is_browser) {
            holder.tag = row.tag;
            holder.tone = work->holder[0] == '\0' ? row.tone : OUTLINE_INFO;
            row.tag = nullptr;
        }
        ledger_add(call, row);
        ledger_value(call, work_name_kind(call, work));
        ledger_value(call, work->place);
        ledger_value(call, name_account(call, work->former));
        ledger_add(call, holder);
    }
}
