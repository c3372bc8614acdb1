/* Checks these rules about home visits. An agreed visit is listed in the day's work of the active
 * staff member who has the request, or on a partner organisation's job. Otherwise it is gone from
 * the resident's page, heads the manager's start page 今天 (Today), and the resident is listed to
 * be phoned. No closed staff account knows a password that is still in use to identify the visitor
 * at the door. A call that is owed to a resident moves with a hand-over of work. */
#include "system/moves/told_visits.h"

#include <ctype.h>

#include "base/str.h"
#include "core/domain/request_sql.h"
#include "core/i18n/msg/tickets.h"
#include "core/staff/member.h"
#include "features/requests/times.h"
#include "hub/web/requests/job_parts.h"
#include "support/check.h"

constexpr int SLIPS = 3;
constexpr int MOVES = 16;
constexpr int TRIES = 200;
/* The roles of the test's staff. A community worker with an area (OFFICER) sees a different start
 * page (今天) from that of desk staff. */
enum post { OFFICER, GREETER, DEPUTY, POSTS };

struct colleague {
    char id[CONTENT_ID_SIZE], badge[BADGE_CODE_SIZE];
    /* For each request, the home visit's password that this colleague's pages showed last. */
    const char *words[SLIPS];
};

struct visits {
    struct told *told;
    struct colleague staff[POSTS];
    struct walk_move move; /* The move that is being made. */
    int hired;
    struct coming agreed[SLIPS];
    const char *leaked[SLIPS];
    /* For each password in `leaked`, how often the hub had replaced that request's password when it
     * leaked. */
    const char *draws[SLIPS];
    /* The home visit's password as the resident knows it. NULL means that she was told the current
     * one just now. */
    const char *known[SLIPS];
    /* The staff member who must phone the resident after her bad rating. */
    const char *caller[SLIPS];
    bool is_broken;
};

static void fail(struct visits *visits, int slip, const char *what)
{
    struct told *told = visits->told;
    if (!visits->is_broken) {
        const char *row = walk_select(
            &told->walk, slip,
            "SELECT state || ' ' || owner || ' ' || passed FROM request WHERE ticket = ?1");
        check_fail("%s, on slip %d (%s); seed %lld:%s", what, slip, row, (long long)told->seed,
                   told->walk.history);
    }
    visits->is_broken = true;
}

static void hire_for(struct visits *visits, enum post post)
{
    static const enum member_role roles[POSTS] = {MEMBER_OFFICER, MEMBER_GREETER, MEMBER_HEAD};
    struct told *told = visits->told;
    struct colleague *one = &visits->staff[post];
    struct apply_context context = {.arrived_at = NOW, .by_staff = true};
    struct member member;
    struct verdict verdict;
    struct buf body = {};
    *one = (struct colleague){.id = ""};
    str_copy(one->id, sizeof one->id, FORMAT("m%lld-%d", (long long)told->seed, visits->hired++));
    hire(&told->walk.home, one->id, roles[post], one->badge);
    if (post == OFFICER && member_find(told->walk.hub, one->id, &member)) {
        str_copy(member.grids, sizeof member.grids, "elsewhere");
        member_put_body(&member, &body);
        CHECK_INT(store_submit(told->walk.hub, OP_MEMBER, body.data, nullptr, &context, nullptr,
                               &verdict),
                  OK);
        buf_fini(&body);
    }
}

static void dismiss(struct told *told, const char *id)
{
    struct apply_context context = {.arrived_at = NOW, .by_staff = true};
    struct verdict verdict;
    CHECK_INT(store_submit(told->walk.hub, OP_MEMBER_END, FORMAT("{\"member\":\"%s\"}", id),
                           nullptr, &context, nullptr, &verdict),
              OK);
}

/* Signs this colleague in, or the manager if `who` is NULL. */
static void sit_down(struct told *told, const struct colleague *who)
{
    struct walk *walk = &told->walk;
    close_browser(&walk->browser);
    walk->browser = (struct browser){.home = &walk->home};
    sign_in(&walk->browser, who != nullptr ? who->badge : walk->badge, pin);
    memset(walk->pages, 0, sizeof walk->pages);
}

#define READ_COLUMN(told, slip, column)                                                            \
    walk_select(&(told)->walk, slip, "SELECT " column " FROM request r WHERE r.ticket = ?1")

static struct colleague *find_colleague(struct visits *visits, const char *id)
{
    for (struct colleague *one = visits->staff; one < visits->staff + POSTS; one++) {
        if (str_equal(one->id, id)) {
            return one;
        }
    }
    return nullptr;
}

static struct colleague *find_owner(struct visits *visits, int slip)
{
    return find_colleague(visits, READ_COLUMN(visits->told, slip, "r.owner"));
}

static struct colleague *pick_colleague(struct visits *visits)
{
    struct colleague *one = &visits->staff[told_pick(visits->told, 0, POSTS - 1)];
    struct told *told = visits->told;
    told->walk.history = FORMAT("%s(%s)", told->walk.history, one->id);
    return one;
}

/* ---- moves ---- */

static bool press(struct visits *visits, const struct colleague *who, int slip, enum op_kind kind,
                  const char *fields)
{
    struct told *told = visits->told;
    const char *history = told->walk.history;
    sit_down(told, who);
    visits->move = (struct walk_move){"", ON_WEB, kind, fields, .reader = ON_WEB};
    bool is_made = walk_press(&told->walk, &visits->move, slip);
    told->walk.history = history;
    return is_made;
}

static bool take(struct visits *visits, int slip)
{
    return press(visits, pick_colleague(visits), slip, OP_TAKE, nullptr);
}

static bool agree(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    day_number day = day_of_instant(NOW) + told_pick(told, 0, 2);
    int time = told_pick(told, 0, COMING_TIMES - 1);
    if (times_coming(day, time).until <= NOW ||
        !press(visits, find_owner(visits, slip), slip, OP_AGREE,
               FORMAT("day=%d&time=%d", (int)day, time))) {
        return false;
    }
    visits->agreed[slip] = times_coming(day, time);
    visits->known[slip] = nullptr;
    return true;
}

static bool transfer(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    const char *to = told_pick(told, 0, 3) == 0 ? "" : pick_colleague(visits)->id;
    return press(visits, find_owner(visits, slip), slip, OP_TRANSFER, FORMAT("to=%s&why=1", to));
}

static bool give_job(struct visits *visits, int slip)
{
    return press(visits, nullptr, slip, OP_TRANSFER, "to=" REQUEST_TO_PARTY "&desk=#");
}

static bool merge(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    return press(visits, nullptr, slip, OP_MERGE,
                 FORMAT("result=@%d", told_pick(told, 0, SLIPS - 1)));
}

static bool hand_over(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    struct walk *walk = &told->walk;
    const struct colleague *from = visits->caller[slip] != nullptr
                                       ? find_colleague(visits, visits->caller[slip])
                                       : find_owner(visits, slip);
    const struct colleague *to = pick_colleague(visits);
    if (from == nullptr || from == to) {
        return false;
    }
    const char *fields = FORMAT("part=shift.save&f.to=%s", to->id);
    for (int i = 0; i < SLIPS; i++) {
        char *name = FORMAT("f.give_%s", walk->tickets[i]);
        for (char *at = name; *at != '\0'; at++) {
            *at = (char)tolower((unsigned char)*at);
        }
        fields = FORMAT("%s&%s.%s=1", fields, name, walk->tickets[i]);
        if (visits->caller[i] != nullptr && str_equal(visits->caller[i], from->id)) {
            visits->caller[i] = FORMAT("%s", to->id);
        }
    }
    sit_down(told, from);
    if (strstr(walk_look(walk, "/ledger/shift"), "shift.save") != nullptr) {
        submit(&walk->browser, "shift.save", fields);
    }
    return true;
}

static const char *count_draws(struct told *told, int slip)
{
    return FORMAT("%s", walk_select(&told->walk, slip,
                                    "SELECT count(*) FROM op"
                                    " WHERE kind = 'door_word' AND body ->> 'ticket' = ?1"));
}

static bool close_account(struct visits *visits, [[maybe_unused]] int slip)
{
    struct colleague *one = pick_colleague(visits);
    for (int i = 0; i < SLIPS; i++) {
        if (one->words[i] != nullptr) {
            visits->leaked[i] = one->words[i];
            visits->draws[i] = count_draws(visits->told, i);
        }
    }
    dismiss(visits->told, one->id);
    hire_for(visits, (enum post)(one - visits->staff));
    return true;
}

static bool disappoint(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    const struct colleague *owner = find_owner(visits, slip);
    if (owner == nullptr || !press(visits, owner, slip, OP_DONE, "why=1") ||
        !press(visits, nullptr, slip, OP_RATE, "rating=2")) {
        return owner != nullptr && READ_COLUMN(told, slip, "r.closed_at")[0] != '\0';
    }
    visits->caller[slip] = FORMAT("%s", owner->id);
    return true;
}

static bool wait_hours(struct visits *visits, [[maybe_unused]] int slip)
{
    told_pass(visits->told, (instant)told_pick(visits->told, 1, 12) * HOUR_S);
    return true;
}

static const struct visit_move {
    const char *name;
    bool (*make)(struct visits *visits, int slip);
} moves[] = {
    {"take", take},           {"take", take},           {"agree", agree},
    {"agree", agree},         {"agree", agree},         {"agree", agree},
    {"transfer", transfer},   {"job", give_job},        {"merge", merge},
    {"hand_over", hand_over}, {"hand_over", hand_over}, {"close_account", close_account},
    {"rate_bad", disappoint}, {"wait", wait_hours},
};

/* ---- the invariant ---- */

/* Returns the value beside this label on a page, or NULL. */
static const char *read_fact(struct told *told, const char *html, enum msg label)
{
    const char *at = strstr(html, FORMAT(">%s</dt>", text_get(LANG_ZH, label)));
    return at != nullptr ? walk_find_text(&told->walk, at, "<dd") : nullptr;
}

static const char *make_link(struct told *told, int slip)
{
    return FORMAT("href=\"/counter/matter/%s\"", READ_COLUMN(told, slip, MERGED_LEAD));
}

static bool shows_hour(struct visits *visits, const char *today, int slip)
{
    struct told *told = visits->told;
    const char *link = make_link(told, slip);
    const char *row = walk_find_element(&told->walk, today, "article", link);
    row = strstr(row, link) != nullptr ? row : walk_find_element(&told->walk, today, "li", link);
    return strstr(row, text_clock(&told->walk.phone.arena, visits->agreed[slip].from)) != nullptr;
}

static void check_held(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    sit_down(told, nullptr);
    const char *today = walk_look(&told->walk, "");
    const char *own = strstr(today, make_link(told, slip));
    bool is_first = own != nullptr;
    for (int i = 0; is_first && i < SLIPS; i++) {
        const char *other = strstr(today, make_link(told, i));
        is_first = other == nullptr || other >= own || READ_COLUMN(told, i, "r.owner")[0] == '\0';
    }
    if (!is_first || !shows_hour(visits, today, slip)) {
        fail(visits, slip, "a visit on hold does not head the manager's day");
    }
}

/* Checks that the resident is on the list of people to phone if her visit is on hold (`word` is
 * NULL) or its password has changed. These tests deliver no SMS, so the check applies only to a
 * station that sends none. */
static void check_call(struct visits *visits, int slip, const char *word)
{
    struct told *told = visits->told;
    visits->known[slip] = visits->known[slip] != nullptr ? visits->known[slip] : word;
    if (!told->has_texts && (word == nullptr || !str_equal(word, visits->known[slip]))) {
        sit_down(told, nullptr);
        if (strstr(walk_look(&told->walk, "/tell"), told->walk.tickets[slip]) == nullptr) {
            fail(visits, slip, "nobody is asked to tell her of a hold or a new password");
        }
    }
}

static void check_visit(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    struct walk *walk = &told->walk;
    const char *page = walk_read(walk, ON_PHONE, slip);
    const char *word = read_fact(told, page, MSG_TICKET_DOOR_WORD);
    bool stands = read_fact(told, page, MSG_TICKET_AGREED) != nullptr;
    bool has_job = READ_COLUMN(told, slip, "r.passed")[0] != '\0';
    struct colleague *owner = find_owner(visits, slip);
    /* There are few possible passwords, so a replacement may equal the leaked one by chance. A
     * match is a failure only if the hub has not replaced the password since the leak. */
    if (word != nullptr && visits->leaked[slip] != nullptr &&
        str_equal(word, visits->leaked[slip]) &&
        str_equal(count_draws(told, slip), visits->draws[slip])) {
        fail(visits, slip, "a closed account knows the password");
    }
    visits->leaked[slip] = word != nullptr ? nullptr : visits->leaked[slip];
    bool has_owner = READ_COLUMN(told, slip, "r.owner")[0] != '\0';
    if (stands != (has_owner || has_job)) {
        fail(visits, slip, stands ? "nobody has a visit that stands" : "her page lost the visit");
    } else if (!stands) {
        check_held(visits, slip);
    } else if (!has_job) {
        sit_down(told, owner);
        if (!shows_hour(visits, walk_look(walk, ""), slip)) {
            fail(visits, slip, "a visit is not on its owner's day");
        }
    }
    /* An outside party's visit may stand without a password, and then there is none to tell. */
    if (!has_job || word != nullptr || visits->known[slip] != nullptr) {
        check_call(visits, slip, word);
    }
    visits->staff[DEPUTY].words[slip] = word;
    if (owner != nullptr) {
        owner->words[slip] = word;
    }
}

static void check_call_back(struct visits *visits, int slip)
{
    struct told *told = visits->told;
    sit_down(told, find_colleague(visits, visits->caller[slip]));
    if (strstr(walk_look(&told->walk, "/requests?view=call"), told->walk.tickets[slip]) ==
        nullptr) {
        fail(visits, slip, "an owed call-back is not on the list of the member who has it");
    }
}

static void check(struct visits *visits)
{
    struct told *told = visits->told;
    for (int slip = 0; slip < SLIPS; slip++) {
        if (visits->caller[slip] != nullptr) {
            check_call_back(visits, slip);
        } else if (visits->agreed[slip].until > NOW &&
                   READ_COLUMN(told, slip, "r.closed_at")[0] == '\0') {
            check_visit(visits, slip);
        }
    }
}

/* ---- a history ---- */

static void file_repair(struct told *told)
{
    struct walk *walk = &told->walk;
    const struct catalogue *catalogue = store_catalogue(walk->hub);
    const struct request_kind *kind = catalogue->requests;
    while (kind + 1 < catalogue->requests + catalogue->requests_len &&
           strstr(kind->id, "property") == nullptr) {
        kind++;
    }
    struct intent *intent = walk_make_intent(walk, OP_FILE, walk->slips);
    str_copy(intent->file.request, sizeof intent->file.request, kind->id);
    str_copy(intent->file.urgency, sizeof intent->file.urgency,
             kind->urgencies[kind->urgencies_len - 1].id);
    str_copy(walk->tickets[walk->slips], TICKET_SIZE, walk_submit(walk, intent).ticket);
    walk->slips++;
}

/* Closes all requests and dismisses the test's staff, so that the next sequence of moves begins
 * with empty lists. */
static void clear_up(struct visits *visits)
{
    struct told *told = visits->told;
    for (int slip = 0; slip < SLIPS; slip++) {
        (void)world_do(told->walk.hub, &told->walk.phone.env, OP_REFUSE, told->walk.tickets[slip],
                       ",\"by\":\"wang\",\"note\":\"over\"", PROOF_NONE);
    }
    for (int post = 0; post < POSTS; post++) {
        dismiss(told, visits->staff[post].id);
    }
}

void told_visits_play(struct told *told)
{
    struct walk *walk = &told->walk;
    const struct walk_table *usual = walk->table;
    struct visits visits = {.told = told};
    const struct walk_table table = {"", &visits.move, .subject = OF_REQUESTS};
    arena_fini(&walk->phone.arena);
    walk->table = &table;
    walk->history = "";
    walk->slips = 0;
    told->is_offline = false;
    told->random = (uint64_t)told->seed * UINT64_C(0x9E3779B97F4A7C15);
    told_pass(told, instant_of_day(day_of_instant(NOW) + 1, 9 * HOUR_S) - NOW);
    for (int post = 0; post < POSTS; post++) {
        hire_for(&visits, (enum post)post);
    }
    while (walk->slips < SLIPS) {
        file_repair(told);
    }
    told_pass(told, 1);
    for (int made = 0, tries = 0; made < MOVES && tries < TRIES; tries++) {
        const struct visit_move *move =
            &moves[told_pick(told, 0, sizeof moves / sizeof moves[0] - 1)];
        int slip = told_pick(told, 0, SLIPS - 1);
        const char *before = walk->history;
        walk->history = FORMAT("%s %s:%d", before, move->name, slip);
        if (!move->make(&visits, slip)) {
            walk->history = before;
            continue;
        }
        told_pass(told, 1);
        check(&visits);
        made++;
    }
    clear_up(&visits);
    walk->table = usual;
}
