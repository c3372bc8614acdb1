/* Searches all sequences of ops that one person can make about a request, as staff and as a visitor
 * who knows its ticket number. No sequence may let them read what they could not read at first,
 * except by taking a request that is waiting for somebody of their role. */
#include <string.h>

#include "base/str.h"
#include "core/store/body.h"
#include "core/store/mechanism.h"
#include "lib/sqlite/db.h"
#include "support/check.h"
#include "system/rights/story.h"

#define FIELDS                                                                                     \
    "'ticket':'@1','note':'satisfied','rating':3,'number':1799805600,'until':1799809200,"          \
    "'word':'a b'"

struct step {
    char actor; /* The actor's letter, or 0 to end the list of steps. */
    enum op_kind kind;
    const char *to;
};

/* A starting situation for the search. Its request is in the area (grid) for which the staff member
 * "o" is responsible. */
static const struct situation {
    const char *name, *request;
    struct step steps[4];
    const char *readers; /* The actors who are allowed to end up reading the request. */
} situations[] = {
    {"confidential, waiting", "legal", {{0}}, "opha"},
    {"confidential, passed to p", "legal", {{'h', OP_TRANSFER, "p"}}, "pha"},
    {"confidential, passed to another office", "legal", {{'h', OP_TRANSFER, "court"}}, "ha"},
    {"confidential, taken by p", "legal", {{'p', OP_TAKE, ""}}, "pha"},
    {"confidential, taken by h", "legal", {{'h', OP_TAKE, ""}, {'h', OP_WORK, ""}}, "ha"},
    {"confidential, done by p", "legal", {{'p', OP_TAKE, ""}, {'p', OP_DONE, ""}}, "pha"},
    {"confidential, refused by p", "legal", {{'p', OP_TAKE, ""}, {'p', OP_REFUSE, ""}}, "pha"},
    {"ordinary, waiting", "home-repair", {{0}}, "gopha"},
    {"ordinary, taken by o", "home-repair", {{'o', OP_TAKE, ""}}, "oha"},
};

struct search {
    struct story *story;
    char actor;
    char ticket[TICKET_SIZE];
    json_t *seen;
    struct buf path; /* the ops that led here */
    char reading[512];
};

static int tries;

static struct verdict take_step(struct story *story, struct step step)
{
    char fields[256];
    (void)snprintf(fields, sizeof fields, FIELDS ",'to':'%s'", step.to);
    tries++;
    return story_submit(story, &(struct story_row){.kind = step.kind, .fields = fields}, step.actor,
                        STORY_AT_KIOSK);
}

/* Returns whether the search tries this kind of op: one about an existing ticket, whose body the
 * members in FIELDS can complete. A new such kind is thus included automatically. */
static bool is_candidate(struct store *store, enum op_kind kind)
{
    struct op_body body;
    if (body_parse(op_row_of(store, kind)->members,
                   "{\"ticket\":\"\",\"by\":\"b\",\"to\":\"t\",\"note\":\"n\"}", &body) == OK) {
        body_fini(&body);
        return strstr(op_row_of(store, kind)->members, "to") != nullptr;
    }
    return str_starts(op_row_of(store, kind)->members, "ticket") && !op_makes_ticket(kind);
}

/* Records the request's current state, and returns true if the search has not been in it before. */
static bool note_state(struct search *search)
{
    struct query *query = db_query(store_db(search->story->data.store),
                                   "SELECT state || ' ' || owner FROM request WHERE ticket = ?1",
                                   "s", search->ticket);
    CHECK(query_next(query));
    bool is_new = json_object_get(search->seen, query_text(query, 0)) == nullptr;
    json_object_set_new(search->seen, query_text(query, 0), json_true());
    query_end(query);
    return is_new;
}

static void look(struct search *search)
{
    json_auto_t *opened = story_ask(
        search->story, search->actor,
        json_pack("{ssssss}", "what", "open", "ticket", search->ticket, "note", "to ring"));
    json_auto_t *slip = story_ask(search->story, search->actor,
                                  json_pack("{ssss}", "what", "slip", "ticket", search->ticket));
    bool reads = json_object_get(opened, "person") != nullptr ||
                 row_text(json_object_get(slip, "slip"), "token")[0] != '\0';
    if (reads && search->reading[0] == '\0') {
        (void)snprintf(search->reading, sizeof search->reading, "%.*s open", (int)search->path.len,
                       search->path.data);
    }
}

static void explore(struct search *search)
{
    struct store *store = search->story->data.store;
    const char self[] = {search->actor, '\0'};
    const char *const targets[] = {"", self, "o", "p"};
    look(search);
    for (int i = 0; i < OP_KIND_COUNT * 4 && search->reading[0] == '\0'; i++) {
        enum op_kind kind = (enum op_kind)(i / 4);
        bool has_target = kind == OP_TRANSFER || kind == OP_HAND_OVER;
        if ((i % 4 > 0 && !has_target) || !is_candidate(store, kind)) {
            continue;
        }
        char actor = op_is_of_staff(store, kind) ? search->actor : (char)STORY_VISITOR;
        size_t len = search->path.len;
        story_mark(search->story);
        take_step(search->story, (struct step){actor, kind, targets[i % 4]});
        if (note_state(search)) {
            buf_printf(&search->path, " %s(%s)", op_kind_word(kind), targets[i % 4]);
            explore(search);
            search->path.len = len;
        }
        story_undo(search->story);
    }
}

static void check_situation(struct story *story, const struct situation *situation)
{
    char fields[128];
    (void)snprintf(fields, sizeof fields,
                   "'ticket':'@1','request':'%s','grid':'g1','urgency':'usual'",
                   situation->request);
    struct story_row file = {.kind = OP_FILE, .fields = fields, .sealed = "'name':'N'"};
    CHECK_INT(story_submit(story, &file, STORY_VISITOR, STORY_AT_KIOSK).code, VERDICT_ACCEPTED);
    for (const struct step *step = situation->steps; step->actor != 0; step++) {
        CHECK_INT(take_step(story, *step).code, VERDICT_ACCEPTED);
    }
    for (const char *actor = "gophOHa"; *actor != '\0'; actor++) {
        struct search search = {.story = story, .actor = *actor, .seen = json_object()};
        story_ticket('1', search.ticket);
        buf_puts(&search.path, "after");
        note_state(&search);
        story_mark(story);
        explore(&search);
        story_undo(story);
        if ((search.reading[0] != '\0') != (strchr(situation->readers, *actor) != nullptr)) {
            check_fail("%s: %c reads it %s", situation->name, *actor,
                       search.reading[0] != '\0' ? search.reading : "in no way");
        }
        json_decref(search.seen);
        buf_fini(&search.path);
    }
}

int main(void)
{
    static struct story story;
    char folder[FOLDER_SIZE], path[FOLDER_SIZE + 8];
    folder_make(folder);
    (void)snprintf(path, sizeof path, "%s/hub.db", folder);
    story_begin(&story, path, &contact_cost_least);
    for (size_t i = 0; i < sizeof situations / sizeof situations[0]; i++) {
        story_mark(&story);
        check_situation(&story, &situations[i]);
        story_undo(&story);
    }
    story_end(&story);
    fixture_remove(folder);
    printf("%d ops tried\n", tries);
    return check_done();
}
