/* Tests that every kind of personal data is kept until the second at which its erasure is due.
 * After that its bytes must be in no file of the hub or the kiosk, nor in the journal or a later
 * backup. */
#include <dirent.h>
#include <limits.h>

#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "core/store/envelopes/erasure.h"
#include "core/store/journal/journal.h"
#include "features/riders/rules.h"
#include "lib/sqlite/db.h"
#include "service/staff_api/copy.h"
#include "support/check.h"

#include "op_script.h"

constexpr int MARK = 16;
constexpr int MIDNIGHT = TEST_NOW - 9 * HOUR_S;
constexpr int SESSION_END = MIDNIGHT + DAY_S + 11 * HOUR_S;
#define AT_STEP(i) (TEST_NOW + (i) * MINUTE_S)
#define DAYS(n) ((n) * (instant)DAY_S)

static const struct erasure {
    const char *name;
    size_t watched; /* the step whose envelope is erased */
    instant due;
    struct step steps[STEPS_MAX];
} erasures[] = {
    {"booking", 0, SESSION_END + DAYS(3), {{OP_BOOK, A_BOOKING(1), 3}}},
    {"changed booking",
     0,
     SESSION_END + DAYS(4),
     {{OP_BOOK, A_BOOKING(1), 3},
      {OP_REBOOK, "'ticket':'$T','session':'small.2026-11-26','seats':1", 0}}},
    {"withdrawn request",
     0,
     AT_STEP(1) + DAYS(3),
     {{OP_FILE, A_REQUEST, 3}, {OP_WITHDRAW, THE_TICKET, 0}}},
    {"reopened request",
     0,
     AT_STEP(3) + DAYS(3),
     {{OP_FILE, A_REQUEST, 3},
      {OP_REFUSE, THE_TICKET, 0},
      {OP_REOPEN, THE_TICKET, 0},
      {OP_REFUSE, THE_TICKET, 0}}},
    {"joined report",
     1,
     AT_STEP(1) + DAYS(3),
     {{OP_FILE, A_REQUEST ",'spot':'s','what':'w'", 0}, {OP_JOIN, "'ticket':'$T'", 3}}},
    {"loan", 0, AT_STEP(1) + DAYS(3), {{OP_LEND, A_CHAIR, 3}, {OP_RETURN, A_CHAIR, 0}}},
    {"hand-out", 0, MIDNIGHT + DAYS(6), {{OP_HAND_OUT, A_HAND_OUT, 9}}},
    {"resident who died",
     0,
     AT_STEP(1) + DAYS(30),
     {{OP_RESIDENT, A_RESIDENT, 30}, {OP_RESIDENT_STATE, "'person':'$0','state':'died'", 0}}},
    {"corrected resident",
     0,
     AT_STEP(1),
     {{OP_RESIDENT, A_RESIDENT, 30}, {OP_RESIDENT, A_RESIDENT ",'person':'$0','version':1", 30}}},
    {"care visit",
     2,
     AT_STEP(2) + DAYS(10),
     {{OP_RESIDENT, A_RESIDENT, 30},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_ENTER, A_VISIT("seen"), 10}}},
    {"undone care visit",
     2,
     AT_STEP(3),
     {{OP_RESIDENT, A_RESIDENT, 30},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_ENTER, A_VISIT("seen"), 10},
      {OP_CARE_UNDO, "'person':'$0','op':'$2'", 0}}},
    {"care visit that can be restored",
     2,
     AT_STEP(3) + DAYS(30),
     {{OP_RESIDENT, A_RESIDENT, 90},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_ENTER, A_VISIT("seen"), 60},
      {OP_CARE_UNDO, "'person':'$0','op':'$2','keeps':1", 0}}},
    {"restored care visit",
     2,
     AT_STEP(2) + DAYS(60),
     {{OP_RESIDENT, A_RESIDENT, 90},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_ENTER, A_VISIT("seen"), 60},
      {OP_CARE_UNDO, "'person':'$0','op':'$2','keeps':1", 0},
      {OP_CARE_RESTORE, "'person':'$0','op':'$2'", 0}}},
    {"assessment",
     2,
     AT_STEP(3) + DAYS(10),
     {{OP_RESIDENT, A_RESIDENT, 30},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_ASSESS, "'person':'$0','carried':false", 10},
      {OP_CARE_CLOSE, "'person':'$0'", 0}}},
    {"offer that ran out", 0, MIDNIGHT + DAYS(14), {{OP_OFFER_ENTER, AN_OFFER, 3}}},
    {"ended offer",
     0,
     AT_STEP(1) + DAYS(3),
     {{OP_OFFER_ENTER, AN_OFFER, 3}, {OP_OFFER_END, "'op':'$0'", 0}}},
    {"volunteer",
     0,
     AT_STEP(1),
     {{OP_VOLUNTEER, A_VOLUNTEER, 730}, {OP_VOLUNTEER_END, "'op':'$0'", 0}}},
    {"holder of a post",
     0,
     AT_STEP(1) + DAYS(30),
     {{OP_ROSTER_ADD, A_POST, 30}, {OP_ROSTER_END, "'station':'demo','person':'$0'", 0}}},
    {"undone import",
     1,
     AT_STEP(2),
     {{OP_IMPORT_BEGIN, AN_IMPORT, 0},
      {OP_RESIDENT, A_RESIDENT ",'import':'$0'", 30},
      {OP_IMPORT_UNDO, "'station':'demo','undo':'$0'", 0}}},
    {"rider's card", 0, AT_STEP(0) + DAYS(CARD_DAYS + 1), {{OP_CARD, A_CARD(0), 1}}},
    {"replaced card", 0, AT_STEP(1), {{OP_CARD, A_CARD(0), 1}, {OP_CARD, A_CARD(1), 1}}},
    {"rider's check-in", 0, AT_STEP(0) + DAYS(1), {{OP_PRESENT, "'what':'rider'", 1}}},
    {"collector",
     1,
     SESSION_END + DAYS(3),
     {{OP_BOOK, A_BOOKING(1), 3}, {OP_ENTRUST, A_NAME("adult"), 3}}},
    {"collector of a changed booking",
     1,
     SESSION_END + DAYS(4),
     {{OP_BOOK, A_BOOKING(1), 3},
      {OP_ENTRUST, A_NAME("adult"), 3},
      {OP_REBOOK, "'ticket':'$T','session':'small.2026-11-26','seats':1", 0}}},
    {"care wish",
     2,
     AT_STEP(3) + DAYS(3),
     {{OP_RESIDENT, A_RESIDENT, 30},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_WISH, A_WISH, 3},
      {OP_REFUSE, THE_TICKET, 0}}},
    {"care wish that is kept for long",
     2,
     AT_STEP(3) + DAYS(90),
     {{OP_RESIDENT, A_RESIDENT, 30},
      {OP_CARE_OPEN, "'person':'$0'", 0},
      {OP_CARE_WISH, A_WISH, 90},
      {OP_REFUSE, THE_TICKET, 0}}},
};

/* These tickets end long after they began, when a kiosk has deleted other ops of that age. It keeps
 * the ops of open tickets, so the hub must still tell it to erase their data. */
constexpr int LONG_DAYS = 70;
static const struct erasure late_erasures[] = {
    {"request that was open for long",
     0,
     AT_STEP(1) + DAYS(LONG_DAYS + 3),
     {{OP_FILE, A_REQUEST, 3}, {OP_WITHDRAW, THE_TICKET, 0}}},
    {"loan that was out for long",
     0,
     AT_STEP(1) + DAYS(LONG_DAYS + 40),
     {{OP_LEND, A_CHAIR, 40}, {OP_RETURN, A_CHAIR, 0}}},
};

static bool contains(const char *data, size_t len, const void *mark, size_t mark_len)
{
    for (const char *at = data;
         (at = memchr(at, *(const char *)mark, len - (size_t)(at - data))) != nullptr; at++) {
        if (len - (size_t)(at - data) >= mark_len && memcmp(at, mark, mark_len) == 0) {
            return true;
        }
    }
    return false;
}

/* Lists in `found` the files of the folder that contain the 16 bytes `mark`, as they are or in
 * hexadecimal. */
static void find_copies(const char *folder, const unsigned char *mark, struct buf *found)
{
    constexpr int FILE_MAX = 64 << 20;
    char hex[2 * MARK + 1], path[PATH_MAX];
    hex_encode(mark, MARK, hex);
    DIR *dir = opendir(folder);
    for (struct dirent *entry; dir != nullptr && (entry = readdir(dir)) != nullptr;) {
        SCOPED_ARENA arena = {};
        char *data = nullptr;
        size_t len = 0;
        if (entry->d_name[0] == '.') {
            continue;
        }
        snprintf(path, sizeof path, "%s/%s", folder, entry->d_name);
        CHECK_INT(file_read(&arena, path, FILE_MAX, &data, &len), OK);
        if (len > 0 && (contains(data, len, mark, MARK) || contains(data, len, hex, strlen(hex)))) {
            buf_printf(found, " %s", entry->d_name);
        }
    }
    CHECK(dir != nullptr && closedir(dir) == 0);
}

static void write_journal(struct world *world)
{
    char db[PATH_MAX], journal[PATH_MAX], why[256];
    snprintf(db, sizeof db, "%s/hub.db", world->folder);
    journal_path(db, journal);
    CHECK_INT(journal_write(journal, db, world->clock.wall, why, sizeof why), OK);
}

static void expect_kept(struct script *script, const struct erasure *erasure, bool is_expected)
{
    bool is_kept =
        db_int(store_db(script->world.hub.store), 0, "SELECT 1 FROM envelope WHERE box = ?1", "b",
               script->boxes[erasure->watched], (size_t)SCRIPT_BOX_SIZE) != 0;
    if (is_kept != is_expected) {
        check_fail("%s: erased too %s", erasure->name, is_kept ? "late" : "early");
    }
}

/* Makes the kiosk's extra copy of a request, which it encrypts for its own staff. `mark` receives
 * the last bytes of that copy. */
static void keep_desk_copy(struct script *script, size_t i, unsigned char mark[MARK])
{
    static const char personal[] = "{\"name\":\"Wang\"}";
    struct test_kiosk *kiosk = &script->world.kiosks[0];
    SCOPED_BUF found = {};
    size_t len = 0;
    copy_keep(kiosk->store, &kiosk->env, &script->ids[i], personal, strlen(personal));
    struct query *query = db_query(store_db(kiosk->store), "SELECT box FROM desk_copy", "");
    const unsigned char *box = query_next(query) ? query_blob(query, 0, &len) : nullptr;
    if (box != nullptr && len >= MARK) {
        memcpy(mark, box + len - MARK, MARK);
    }
    query_end(query);
    find_copies(script->world.folder, mark, &found);
    CHECK(len >= MARK && found.len > 0);
}

/* Plays one erasure case, and checks that its personal data is gone when it is due. The case's last
 * op is made `pause_days` after the others. */
static void test_erasure(const struct erasure *erasure, int pause_days)
{
    struct script script;
    struct world *world = &script.world;
    SCOPED_BUF found = {};
    instant next_at = 0;
    unsigned char desk_copy[MARK] = {};
    bool has_desk_copy = erasure->steps[erasure->watched].kind == OP_FILE;
    size_t contact = erasure->steps[erasure->watched].kind == OP_ENTRUST ? 0 : erasure->watched;
    script_start(&script);
    for (size_t i = 0; erasure->steps[i].members != nullptr; i++) {
        if (pause_days > 0 && erasure->steps[i + 1].members == nullptr) {
            script_wait_until(&script, world->clock.wall + DAYS(pause_days));
        }
        script_expect(&script, i, &erasure->steps[i]);
        if (i == erasure->watched) {
            write_journal(world);
            find_copies(world->folder, script.boxes[i], &found);
            CHECK(found.len > 0 && strstr(found.data, "journal") &&
                  (step_is_imported(&erasure->steps[i]) || strstr(found.data, "k0.db")));
            found.len = 0;
        }
        if (i == erasure->watched && has_desk_copy) {
            keep_desk_copy(&script, i, desk_copy);
        }
    }
    /* rebuilding the tables from the op log must not change any erasure time */
    CHECK(world_holds(world));
    if (erasure->due > world->clock.wall) {
        script_wait_until(&script, erasure->due - 1);
        expect_kept(&script, erasure, true);
        script_wait_until(&script, erasure->due);
    }
    expect_kept(&script, erasure, false);
    write_journal(world);
    world_copy(world, "hub");
    script_wait_until(&script, world->clock.wall + ERASURE_LOG_DELAY_S);
    erasure_empty_log(world->kiosks[0].store, &next_at); /* as the kiosk's worker does */
    /* a rider's check-in has no personal data other than its contact key */
    if (erasure->steps[0].kind != OP_PRESENT) {
        find_copies(world->folder, script.boxes[erasure->watched], &found);
    }
    if (erasure->steps[1].kind != OP_CARD) { /* a new card keeps the phone number */
        find_copies(world->folder, script.contacts[contact], &found);
    }
    if (has_desk_copy) {
        find_copies(world->folder, desk_copy, &found);
    }
    if (found.len > 0) {
        check_fail("%s: still in%s", erasure->name, found.data);
    }
    world_stop(world);
}

int main(void)
{
    fixture_insist_on_sqlite(true);
    for (size_t i = 0; i < sizeof erasures / sizeof erasures[0]; i++) {
        test_erasure(&erasures[i], 0);
    }
    for (size_t i = 0; i < sizeof late_erasures / sizeof late_erasures[0]; i++) {
        test_erasure(&late_erasures[i], LONG_DAYS);
    }
    return check_done();
}
