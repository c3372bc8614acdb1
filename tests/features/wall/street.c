#include "features/wall/street.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/domain/number.h"
#include "core/pages/ledger.h"
#include "core/store/internal.h"
#include "features/requests/jot.h"
#include "support/check.h"

/* clang-format off */
#define FORM(id, fields) \
    "['request','" id "',{'id':'" id "','station':'demo','name':'" id "','fields':[" fields "]," \
    "'urgencies':[{'id':'u','name':'U','days_after_contact':5,'within':{'unit':'hours','n':48}}]}],"
#define WALL(id, more) \
    "['wall','" id "',{'id':'" id "','station':'demo','page':'p','request':'wish'," more "," \
    "'steps':[{'id':'a','name':'A'},{'id':'b','name':'B'},{'id':'c','name':'C'}]}],"
static const char content[] =
    "['request','old',{'id':'old','station':'demo','name':'old','fields':[{'id':'day','kind':'date',"
    "'label':'D'}],'urgencies':[{'id':'u','name':'U','within':{'unit':'hours','n':48}}]}],"
    FORM("wish", "") FORM("claim", "") FORM("need", "") FORM("barber", "")
    FORM("donate", "{'id':'n','kind':'number','class':'open','label':'N','min':1,'max':9}")
    FORM("show", "{'id':'day','kind':'date','class':'open','label':'D','min':1,'max':30}")
    WALL("wishes", "'neighbours':'claim','answers':'claim'") WALL("works", "'neighbours':'support'")
    "['page','p',{'id':'p','station':'demo','name':'P','icon':'heart','sections':[]}],"
    "['partner','firm',{'id':'firm','station':'demo','name':'Firm'}],"
    "['help','aid',{'id':'aid','station':'demo','name':'Aid','needs':[{'request':'need'}],"
    "'offered':[{'request':'donate'},{'request':'barber'}]}],"
    "['matching','m',{'id':'m','station':'demo','page':'p','days':100,"
    "'forms':[{'request':'donate'},{'request':'barber','skill':true}]}]";
/* clang-format on */

static const char *requote(struct street *s, const char *text)
{
    char *json = arena_strdup(&s->arena, text);
    for (char *at = json; (at = strchr(at, '\'')) != nullptr;) {
        *at = '"';
    }
    return json;
}

void street_start(struct street *s)
{
    *s = (struct street){.tickets = 500};
    world_start_with(&s->world, 1, requote(s, content));
    s->store = s->world.hub.store;
    hire(&s->world, "wang", MEMBER_HEAD, "demo", &s->head);
}

void street_stop(struct street *s)
{
    world_stop(&s->world);
    arena_fini(&s->arena);
}

bool street_do(struct street *s, enum op_kind kind, const char *members)
{
    instant now = ++s->world.clock.wall;
    struct verdict verdict = {},
                   old = {VERDICT_ACCEPTED, .judged_at = now, .left = -1, .due_at = now + DAY_S};
    struct op_id id = {};
    char *hex = arena_alloc(&s->arena, POSTING_ID_SIZE);
    struct apply_context context = {.arrived_at = now,
                                    .by_staff = !op_is_of_kiosks(s->store, kind),
                                    .proof = PROOF_GENUINE,
                                    .recorded = s->is_release ? &old : nullptr};
    const char *body = requote(s, TEXT("{%s%s}", context.by_staff ? "'by':'wang'," : "", members));
    bool is_at_kiosk = kind == OP_POSTING_BACK || kind == OP_JOIN;
    if (is_at_kiosk) {
        world_settle(&s->world);
    }
    CHECK_INT(store_submit(is_at_kiosk ? s->world.kiosks[0].store : s->store, kind, body, nullptr,
                           &context, &id, &verdict),
              OK);
    if (is_at_kiosk) {
        world_settle(&s->world);
        verdict = work_verdict(&s->world, &id);
    }
    CHECK(verdict.code != VERDICT_PARKED);
    hex_encode(id.bytes, OP_ID_SIZE, hex);
    s->op = hex;
    return verdict.code == VERDICT_ACCEPTED;
}

bool street_move(struct street *s, enum op_kind kind, const char *ticket)
{
    return ticket != nullptr &&
           street_do(s, kind, TEXT("'ticket':'%s','note':'" REPLY "'", ticket));
}

const char *street_file(struct street *s, const char *kind, const char *more)
{
    char *ticket = arena_alloc(&s->arena, TICKET_SIZE);
    char kiosk[KIOSK_ID_SIZE] = "";
    CHECK(jot_find_kiosk(s->store, "demo", kiosk));
    number_make(1, ++s->tickets, ticket);
    return street_do(s, OP_FILE,
                     TEXT("'ticket':'%s','kiosk':'%s','request':'%s','urgency':'u'%s", ticket,
                          kiosk, kind, more))
               ? ticket
               : nullptr;
}

const char *street_file_taken(struct street *s, const char *kind, const char *more)
{
    const char *ticket = street_file(s, kind, more);
    CHECK(street_move(s, OP_TAKE, ticket));
    return ticket;
}

const char *street_post(struct street *s, const char *wall, const char *source)
{
    CHECK(street_do(s, OP_POST, TEXT("'wall':'%s','zh':'台灯','source':'%s'", wall, source)));
    return s->op;
}

const struct posting *street_find(struct street *s, const char *wall, const char *id)
{
    size_t n = 0;
    const struct posting *all =
        posting_list(s->store, wall, POSTING_FOR_VISITORS, s->world.clock.wall, &s->arena, &n);
    for (size_t i = 0; i < n; i++) {
        if (str_equal(all[i].id, id)) {
            return &all[i];
        }
    }
    return nullptr;
}

static struct ledger_asker make_asker(struct street *s)
{
    return (struct ledger_asker){s->store, &s->world.hub.keys, &s->head.member, s->world.clock.wall,
                                 LANG_EN};
}

struct ledger_page street_page(struct street *s, const char *path)
{
    struct ledger_asker asker = make_asker(s);
    struct ledger_place *place = arena_alloc(&s->arena, sizeof *place);
    str_copy(place->path, sizeof place->path, path);
    struct ledger_page page = ledger_make(&asker, place, &s->arena);
    CHECK_STR(page.path, path);
    return page;
}

static bool take_text_in(struct buf *json, const char *text)
{
    bool has = json->len > 0 && strstr(json->data, text) != nullptr;
    buf_fini(json);
    return has;
}

bool street_shows(struct street *s, const char *path, const char *text)
{
    struct buf json = {};
    struct ledger_page page = street_page(s, path);
    CHECK(ledger_page_put(&page, &json));
    return take_text_in(&json, text);
}

bool street_reminds(struct street *s, const char *text)
{
    struct buf json = {};
    struct ledger_asker asker = make_asker(s);
    ledger_put_reminders(&asker, "demo", &json);
    return take_text_in(&json, text);
}

int64_t street_count(struct street *s, enum measure measure, const char *of)
{
    SCOPED_ARENA arena = {};
    instant now = s->world.clock.wall;
    struct figure figure = {.id = "f",
                            .station = "demo",
                            .measure = measure,
                            .of = {&of, of != nullptr},
                            .sex = "",
                            .share_of = ""};
    struct amount amount =
        count_amount(count_begin(s->store, nullptr, "demo", now, &arena), &figure,
                     months_around(day_of_instant(now), A_MONTH), WHOLE_STATION);
    CHECK(amount.is_known);
    return amount.n;
}
