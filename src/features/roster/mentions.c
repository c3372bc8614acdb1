#include "features/roster/mentions.h"

#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/content/diff/editable.h"
#include "core/domain/phone.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/messages.h"
#include "core/i18n/say.h"
#include "core/i18n/text.h"
#include "core/store/database/colleagues.h"
#include "core/store/internal.h"
#include "features/care/steward.h"
#include "features/emergency/content.h"
#include "features/roster/card.h"
#include "features/roster/content.h"
#include "features/roster/named_texts.h"
#include "features/wardens/link.h"

enum scope { SCOPE_ALL, SCOPE_STALE, SCOPE_PRESSING };

struct finder {
    enum scope scope;
    const char *id; /* the member to search for, or NULL for everybody */
    const struct mention_search *search;
    const struct catalogue *catalogue;
    struct colleagues staff;
    const struct member *member;
    const struct named_text *texts; /* the content that may name one of the members searched for */
    const struct mention *first, **end;
};

static bool is_asked_for(const struct finder *finder, const char *station)
{
    return finder->search->station[0] == '\0' || catalogue_is_for(station, finder->search->station);
}

static bool has_left(const struct finder *finder, const char *station)
{
    return departed_has_left(&finder->staff, finder->member, station);
}

/* Adds a mention, unless it is listed already. A member's former posts are searched first, so a
 * place that is found twice keeps its stale flag. */
static void add(struct finder *finder, enum mention_kind kind, bool is_stale, const char *label,
                const char *path)
{
    static const char *const words[] = {"duty",     "hotline", "phone",  "grid",    "officer",
                                        "requests", "files",   "warden", "account", "rights",
                                        "building", "post",    "text"};
    bool is_pressing = kind != MENTION_PHONE && kind != MENTION_OFFICER && kind != MENTION_POST;
    if (finder->scope != SCOPE_ALL &&
        (!is_stale || (finder->scope == SCOPE_PRESSING && !is_pressing))) {
        return;
    }
    /* Skip duplicates: a content object that was already found as a duty, area or the like is not
     * listed again because its text has the name, nor is a phone listed twice. */
    for (const struct mention *old = finder->first; old != nullptr; old = old->next) {
        bool is_same_place = path != nullptr && old->path != nullptr && str_equal(old->path, path);
        if (str_equal(old->member, finder->member->id) && is_same_place &&
            (kind == MENTION_TEXT || (str_equal(old->label, label) && kind != MENTION_FILES))) {
            return;
        }
    }
    struct mention *one = arena_alloc(finder->search->arena, sizeof *one);
    *one = (struct mention){.kind = kind,
                            .member = finder->member->id,
                            .name = finder->member->name,
                            .label = label,
                            .line = text_word(finder->search->lang, "mention_until", words[kind]),
                            .path = path,
                            .is_stale = is_stale};
    *finder->end = one;
    finder->end = &one->next;
}

static const char *editor_path(const struct finder *finder, enum content_kind kind, const char *id,
                               const char *station)
{
    const struct editable_kind *editable = editable_find(kind);
    if (editable == nullptr || kind == CONTENT_NOTICE) {
        const char *at = station[0] != '\0' ? station : finder->search->station;
        return arena_printf(finder->search->arena, "/studio/%s/%s/%s/%s", at,
                            kind == CONTENT_MENU || kind == CONTENT_SEASON ? "tiles" : "thing",
                            content_kind_word(kind), id);
    }
    return arena_printf(finder->search->arena, "/content/%s/edit/%s%s%s",
                        content_kind_word(editable->kind), id,
                        station[0] != '\0' ? "?station=" : "", station);
}

/* Adds a mention if the member's mobile number is also one of the station's phones. The station's
 * phone stands in for a member who has left, which is of no use if it is that member's own. */
static void compare_phone(struct finder *finder, const char *of_station, const char *phone,
                          bool is_stale)
{
    const struct station *station = catalogue_find_station(finder->catalogue, of_station);
    char hers[PHONE_SIZE], ours[PHONE_SIZE];
    if (station == nullptr || !phone_dial(phone, hers) || !phone_is_mobile(hers)) {
        return;
    }
    const char *const phones[] = {station->phone, station->night_phone, station->text_phone};
    for (size_t i = 0; i < sizeof phones / sizeof phones[0]; i++) {
        if (phone_dial(phones[i], ours) && str_equal(ours, hers)) {
            add(finder, MENTION_PHONE, is_stale, say(finder->search, MSG_MENTION_PHONE, hers),
                editor_path(finder, CONTENT_STATION, station->id, station->id));
        }
    }
}

/* Returns a duty's weekdays, or else its next date, and its hours. */
static const char *say_shift(const struct mention_search *search, const struct duty *duty)
{
    /* A_MONDAY is the day number of 5 January 1970. */
    constexpr int DAYS = 7;
    constexpr int A_MONDAY = 4;
    const char *days[DAYS] = {nullptr};
    size_t n = 0;
    for (int i = 0; i < DAYS; i++) {
        if ((duty->weekday_mask >> i & 1U) != 0) {
            days[n++] = text_weekday(search->lang, instant_of_day(A_MONDAY + i, 0));
        }
    }
    for (size_t i = 0; n == 0 && i < duty->dates_len; i++) {
        instant day = instant_of_day(duty->dates[i], 0);
        if (day + duty->ends_s > search->now) {
            days[n++] = text_date(search->arena, search->lang, day);
        }
    }
    instant midnight = instant_of_day(day_of_instant(search->now), 0);
    const char *hours =
        text_span(search->arena, midnight + duty->starts_s, midnight + duty->ends_s);
    return n == 0 || n == DAYS ? hours
                               : arena_printf(search->arena, "%s · %s", hours,
                                              text_join(search->arena, search->lang, days, n));
}

static void find_duties(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    for (size_t i = 0; i < finder->catalogue->duties_len; i++) {
        const struct duty *duty = &finder->catalogue->duties[i];
        bool is_over =
            duty->weekday_mask == 0 && duty->dates_len > 0 &&
            instant_of_day(duty->dates[duty->dates_len - 1], 0) + duty->ends_s <= search->now;
        if (is_over || !is_asked_for(finder, duty->station) ||
            !departed_is_in_duty(&finder->staff, finder->member, duty)) {
            continue;
        }
        add(finder, MENTION_DUTY, has_left(finder, duty->station),
            say(finder->search, MSG_MENTION_DUTY, text_in(duty->name, search->lang),
                say_shift(search, duty)),
            editor_path(finder, CONTENT_DUTY, duty->id, duty->station));
        if (!duty->follows_phone) {
            compare_phone(finder, duty->station, duty->phone, has_left(finder, duty->station));
        }
    }
}

static void find_hotlines(struct finder *finder, const struct emergency *emergency)
{
    enum lang lang = finder->search->lang;
    for (size_t r = 0; is_asked_for(finder, emergency->station) && r < emergency->responses_len;
         r++) {
        const struct response *response = &emergency->responses[r];
        for (size_t i = 0; i < response->phones_len; i++) {
            struct text name = response->phones[i].written_name;
            if (departed_is_in_text(&finder->staff, finder->member, emergency->station, name.zh)) {
                add(finder, MENTION_HOTLINE, has_left(finder, emergency->station),
                    say(finder->search, MSG_MENTION_HOTLINE, text_in(response->name, lang),
                        text_in(name, lang)),
                    editor_path(finder, CONTENT_EMERGENCY, emergency->id, emergency->station));
            }
        }
    }
}

static bool has_other_officer(const struct finder *finder, const struct grid *grid)
{
    for (size_t i = 0; i < finder->staff.len; i++) {
        const struct member *other = &finder->staff.all[i];
        if (!str_equal(other->id, finder->member->id) && other->is_active &&
            other->role != MEMBER_GREETER && catalogue_is_for(other->station, grid->station) &&
            member_has_grid(other, grid->id)) {
            return true;
        }
    }
    return false;
}

static void find_grid(struct finder *finder, const struct grid *grid)
{
    const struct mention_search *search = finder->search;
    const char *name = text_in(grid->name, search->lang);
    if (!is_asked_for(finder, grid->station)) {
        return;
    }
    bool is_named = departed_is_in_grid(&finder->staff, finder->member, grid);
    bool is_alone = member_has_grid(finder->member, grid->id) && !has_other_officer(finder, grid);
    /* departed_has_left_grid goes through all accounts, so it is called only for a grid that has a
     * mention. */
    bool is_stale =
        (is_named || is_alone) && departed_has_left_grid(&finder->staff, finder->member, grid);
    if (is_named) {
        add(finder, MENTION_GRID, is_stale,
            say(finder->search, MSG_MENTION_GRID, name,
                text_in(grid->written.steward, search->lang)),
            editor_path(finder, CONTENT_GRID, grid->id, grid->station));
        compare_phone(finder, grid->station, grid->written.phone, is_stale);
    }
    if (is_alone) {
        add(finder, MENTION_OFFICER, is_stale, say(finder->search, MSG_MENTION_OFFICER, name),
            arena_printf(search->arena, "/admin?station=%s#colleagues", grid->station));
    }
}

static void find_requests(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    int64_t open =
        db_int(search->store->db, 0, "SELECT count(*) FROM request r WHERE " REQUEST_IS_WITH("?1"),
               "s", finder->member->id);
    if (open > 0) {
        add(finder, MENTION_REQUESTS, false,
            say(finder->search, MSG_MENTION_REQUESTS, text_number(search->arena, open)),
            arena_printf(search->arena, "/requests?who=%s", finder->member->id));
    }
}

static const char *name_post(const struct finder *finder, const char *station, const char *id)
{
    const struct roster *roster = catalogue_find_roster(finder->catalogue, station);
    const struct roster_term *post =
        roster != nullptr ? roster_find_term(roster->posts, id) : nullptr;
    return post != nullptr ? text_in(post->name, finder->search->lang) : id;
}

static const char *card_path(const struct finder *finder, const char *card, const char *station)
{
    return arena_printf(finder->search->arena, "/ledger/roster/person/%s?station=%s", card,
                        station);
}

static const char *review_path(const struct finder *finder, const char *station)
{
    return arena_printf(finder->search->arena, "/ledger/posts/of/%s?station=%s", finder->member->id,
                        station);
}

static void find_posts(struct finder *finder, const char *station)
{
    const struct mention_search *search = finder->search;
    if (catalogue_find_roster(finder->catalogue, station) == nullptr ||
        !is_asked_for(finder, station) || !catalogue_is_for(finder->member->station, station)) {
        return;
    }
    struct query *query = db_query(search->store->db,
                                   "SELECT id, notes ->> 'post', coalesce(notes ->> 'grid', ''),"
                                   " coalesce(notes ->> 'estate', '')"
                                   " FROM roster_card WHERE station = ?1 AND ended_at = 0"
                                   " AND notes ->> 'member' = ?2 ORDER BY id",
                                   "ss", station, finder->member->id);
    while (query_next(query)) {
        const struct grid *grid = roster_find_grid(
            finder->catalogue, station,
            roster_place_grid(search->store, query_text(query, 3), query_text(query, 2)));
        add(finder, MENTION_POST,
            grid != nullptr ? departed_has_left_grid(&finder->staff, finder->member, grid)
                            : has_left(finder, station),
            say(finder->search, MSG_MENTION_POST, name_post(finder, station, query_text(query, 1))),
            card_path(finder, query_text(query, 0), station));
    }
}

/* Selects the member whose mentions are found next. Returns false if the member is unknown or not
 * searched for. */
static bool choose(struct finder *finder, const char *id)
{
    for (size_t i = finder->staff.len; i-- > 0;) {
        if (str_equal(finder->staff.all[i].id, id)) {
            finder->member = &finder->staff.all[i];
            return finder->id == nullptr || str_equal(finder->id, id);
        }
    }
    return false;
}

static void find_files(struct finder *finder, const char *station)
{
    const struct mention_search *search = finder->search;
    struct care_pairings files =
        care_list_pairings(search->store, station, finder->staff, search->arena);
    for (const struct member *one = finder->staff.all; one < finder->staff.all + finder->staff.len;
         one++) {
        int64_t n[2] = {0, 0};
        if (!choose(finder, one->id) || finder->member != one) {
            continue;
        }
        for (const struct care_pairing *file = files.all; file < files.all + files.n; file++) {
            bool is_stale = file->cover == CARE_UNCOVERED;
            n[is_stale] += str_equal(is_stale ? file->former : file->steward, one->id);
        }
        for (int is_stale = 1; is_stale >= 0; is_stale--) {
            if (n[is_stale] > 0) {
                add(finder, MENTION_FILES, is_stale,
                    say(finder->search, MSG_MENTION_FILES, text_number(search->arena, n[is_stale])),
                    review_path(finder, station));
            }
        }
    }
}

/* Finds accounts that still have an area (grid) although their roster card has ended. A community
 * worker may end a colleague's card, but only a manager changes an account. The manager may want it
 * to stay as it is, so this is reported only until the name on the card is erased. */
static void find_rights(struct finder *finder, const char *station)
{
    const struct mention_search *search = finder->search;
    struct query *query = db_query(
        search->store->db,
        "SELECT c.notes ->> 'member', c.notes ->> 'post', c.notes ->> 'grid' FROM roster_card c"
        " WHERE c.ended_at > 0 AND c.ended_at > ?2 AND c.station = ?1 AND c.notes ->> 'member' <> ''"
        " AND c.notes ->> 'grid' <> '' AND NOT EXISTS (SELECT 1 FROM roster_card d"
        "  WHERE d.station = ?1 AND d.ended_at = 0 AND d.notes ->> 'member' = c.notes ->> 'member'"
        "  AND d.notes ->> 'grid' = c.notes ->> 'grid') ORDER BY c.ended_at, c.id",
        "si", station, search->now - ROSTER_ERASE_DAYS * (instant)DAY_S);
    while (query_next(query)) {
        const struct grid *grid =
            roster_find_grid(finder->catalogue, station, query_text(query, 2));
        if (grid != nullptr && choose(finder, query_text(query, 0)) && finder->member->is_active &&
            finder->member->role == MEMBER_OFFICER && member_has_grid(finder->member, grid->id) &&
            catalogue_is_for(finder->member->station, station)) {
            add(finder, MENTION_RIGHTS, true,
                say(finder->search, MSG_MENTION_RIGHTS,
                    name_post(finder, station, query_text(query, 1)),
                    text_in(grid->name, search->lang)),
                arena_printf(search->arena, "/admin/staff/%s", finder->member->id));
        }
    }
}

/* ---- wardens ---- */

static const char *name_building(const struct finder *finder, const char *estate, int32_t building)
{
    return people_building_words(finder->catalogue, finder->search->lang, estate, building,
                                 finder->search->arena);
}

static void find_charge(struct finder *finder, const struct warden_link *link, const char *station)
{
    const struct mention_search *search = finder->search;
    struct member here = link->account;
    struct warden_charge charge;
    bool is_stale = !warden_is_in_post(link, station);
    if (!link->account.is_active || (!is_stale && finder->scope != SCOPE_ALL)) {
        return;
    }
    (void)str_copy(here.station, sizeof here.station, station);
    warden_find_kept(search->store, &here, &charge);
    if (charge.estate != nullptr || charge.elders_len > 0) {
        add(finder, MENTION_WARDEN, is_stale,
            say(finder->search, MSG_MENTION_WARDEN,
                charge.estate != nullptr ? name_building(finder, charge.estate->id, charge.building)
                                         : text_get(search->lang, MSG_WARDEN_ADMIN_NO_BUILDING),
                text_number(search->arena, (int64_t)charge.elders_len)),
            review_path(finder, station));
    }
}

static void find_card(struct finder *finder, const struct warden_link *link, const char *station)
{
    const struct mention_search *search = finder->search;
    bool is_in_post = warden_is_in_post(link, station);
    add(finder, MENTION_POST, !is_in_post,
        say(finder->search, MSG_MENTION_POST, name_post(finder, station, link->card_post)),
        card_path(finder, link->card, station));
    if (is_in_post && link->estate[0] != '\0' && link->card_estate[0] != '\0' &&
        (!str_equal(link->estate, link->card_estate) || link->building != link->card_building)) {
        add(finder, MENTION_BUILDING, true,
            say(finder->search, MSG_MENTION_BUILDING,
                name_building(finder, link->card_estate, link->card_building),
                name_building(finder, link->estate, link->building)),
            arena_printf(search->arena, "/admin/warden/%s", link->account.id));
    }
}

/* Finds a warden's mentions at one station. Only a warden who has moved can have any at another
 * station than their own. */
static void find_warden(struct finder *finder, const struct warden_link *link, const char *station)
{
    const struct estate *estate = catalogue_find_estate(finder->catalogue, link->estate);
    bool is_here = str_equal(link->account.station, station);
    finder->member = &link->account;
    if (is_here || (estate != nullptr && str_equal(estate->station, station))) {
        find_charge(finder, link, station);
    }
    if (is_here && link->has_left && link->account.is_active) {
        add(finder, MENTION_ACCOUNT, true, text_get(finder->search->lang, MSG_MENTION_ACCOUNT),
            arena_printf(finder->search->arena, "/admin/end/%s", link->account.id));
    }
    if (str_equal(link->card_station, station)) {
        find_card(finder, link, station);
    }
}

/* ---- other content ---- */

static const char *name_object(const json_t *object, enum lang lang)
{
    const json_t *name = json_object_get(object, "name");
    name = name != nullptr ? name : json_object_get(object, "title");
    const char *language = lang == LANG_EN ? "en" : "zh";
    const char *own = json_is_string(name) ? json_string_value(name) : row_text(name, language);
    own = own[0] != '\0' ? own : row_text(name, "zh");
    return own[0] != '\0' ? own : row_text(object, "id");
}

/* Returns whether this content object has the staff member's name but directs nobody to that
 * person, as with a duty that is over or a retired helper's badge. */
static bool is_harmless(const struct finder *finder, enum content_kind kind, const json_t *object)
{
    const char *member = row_text(object, "member");
    return kind == CONTENT_DUTY ? member[0] == '\0' || str_equal(member, finder->member->id)
                                : json_is_true(json_object_get(object, "retired"));
}

static void find_texts(struct finder *finder)
{
    const struct mention_search *search = finder->search;
    for (const struct named_text *text = finder->texts; text != nullptr; text = text->next) {
        if (strstr(text->body, finder->member->name) == nullptr) {
            continue;
        }
        int kind = content_kind_parse(text->kind);
        json_auto_t *object = json_loads(text->body, 0, nullptr);
        const char *id = text->id;
        const char *station = kind == CONTENT_STATION ? id : row_text(object, "station");
        if (kind >= 0 && is_asked_for(finder, station) &&
            !is_harmless(finder, (enum content_kind)kind, object) &&
            departed_is_in_text(&finder->staff, finder->member, station, text->body)) {
            const char *word = text_word(search->lang, "file_kind", text->kind);
            add(finder, MENTION_TEXT, has_left(finder, station),
                say(finder->search, MSG_MENTION_TEXT, word != nullptr ? word : text->kind,
                    name_object(object, search->lang)),
                editor_path(finder, (enum content_kind)kind, id, station));
        }
    }
}

static void find_all(struct finder *finder)
{
    const struct catalogue *catalogue = finder->catalogue;
    find_duties(finder);
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_EMERGENCY); i++) {
        find_hotlines(finder, &catalogue_emergencies(catalogue)[i]);
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        find_grid(finder, &catalogue->grids[i]);
    }
    if (finder->scope == SCOPE_PRESSING) {
        return;
    }
    if (finder->member->is_active) {
        find_requests(finder);
    }
    for (size_t i = 0; i < catalogue->stations_len; i++) {
        find_posts(finder, catalogue->stations[i].id);
    }
    find_texts(finder);
}

static void find_at_station(struct finder *finder, struct warden_links wardens, const char *station)
{
    if (finder->scope != SCOPE_PRESSING) {
        find_files(finder, station);
    }
    find_rights(finder, station);
    for (const struct warden_link *link = wardens.all; link < wardens.all + wardens.n; link++) {
        if (finder->id == nullptr || str_equal(link->account.id, finder->id)) {
            find_warden(finder, link, station);
        }
    }
}

struct mention_accounts mentions_read_accounts(struct store *store, struct arena *arena)
{
    return (struct mention_accounts){colleagues_read(store, arena),
                                     warden_list_links(store, arena)};
}

static bool is_wanted(const struct finder *finder, const struct member *member)
{
    return finder->id != nullptr ? str_equal(member->id, finder->id) : !member->is_active;
}

static const struct named_text *read_texts(const struct finder *finder)
{
    struct arena *arena = finder->search->arena;
    const char **names = arena_array(arena, finder->staff.len, sizeof *names);
    size_t n = 0;
    for (size_t i = 0; i < finder->staff.len; i++) {
        if (is_wanted(finder, &finder->staff.all[i])) {
            names[n++] = finder->staff.all[i].name;
        }
    }
    return named_texts_find(finder->search->store, names, n, arena);
}

/* Lists the places that name staff members. It uses the content version that the callers already
 * hold, without reloading it. */
static const struct mention *list(const struct mention_search *search,
                                  struct mention_accounts accounts, enum scope scope,
                                  const char *id)
{
    struct finder finder = {.scope = scope,
                            .id = id,
                            .search = search,
                            .catalogue = store_catalogue_locked(search->store),
                            .staff = accounts.staff};
    finder.end = &finder.first;
    finder.texts = scope == SCOPE_PRESSING ? nullptr : read_texts(&finder);
    for (size_t i = 0; i < finder.staff.len; i++) {
        finder.member = &finder.staff.all[i];
        if (is_wanted(&finder, finder.member)) {
            find_all(&finder);
        }
    }
    for (size_t i = 0; i < finder.catalogue->stations_len; i++) {
        if (is_asked_for(&finder, finder.catalogue->stations[i].id)) {
            find_at_station(&finder, accounts.wardens, finder.catalogue->stations[i].id);
        }
    }
    return finder.first;
}

const struct mention *mentions_list(const struct mention_search *search, const char *member)
{
    return list(search, mentions_read_accounts(search->store, search->arena), SCOPE_ALL, member);
}

const struct mention *mentions_list_departed(const struct mention_search *search)
{
    return list(search, mentions_read_accounts(search->store, search->arena), SCOPE_STALE, nullptr);
}

const struct mention *mentions_list_pressing(const struct mention_search *search,
                                             struct mention_accounts accounts)
{
    return list(search, accounts, SCOPE_PRESSING, nullptr);
}
