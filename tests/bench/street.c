/* The demo station gets the simulated history of system/recount, which has every kind of op. This
 * file adds what the search benchmark needs at all stations: tickets with different names and
 * texts. Ops that record staff's access to personal data pad the op log to the requested size. */
#include "street.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/badge.h"
#include "core/domain/number.h"
#include "core/domain/session.h"
#include "core/staff/access.h"
#include "core/staff/envelope.h"
#include "core/staff/member.h"
#include "core/store/ops/replica.h"
#include "lib/sqlite/db.h"
#include "system/recount/story.h"

#include "bench.h"

constexpr int OPS_A_DAY = 2600;
constexpr int DAYS_LEAST = 4;
constexpr int DEMO_PACE = 120;
constexpr int ERASE_DAYS = 90;
/* How many requests and bookings each station gets per day. The demo station gets DEMO_TIMES as
 * many. */
constexpr int REQUESTS = 3;
constexpr int BOOKINGS = 4;
constexpr int DEMO_TIMES = 4;

/* So many refused ops are tolerated, plus a quarter of the rest. More mean that the content does
 * not fit the generated ops. */
constexpr int REFUSED_FREELY = 500;

struct street_station {
    struct street *street;
    struct member keeper;
    struct sender kiosk;
};

struct street {
    struct street_size size;
    struct street_station stations[STREET_STATIONS];
    struct arena arena;
    instant first, end;
    int64_t entered, looks, sent, refused;
    /* the contact key of the first resident, whose page is timed */
    unsigned char contact[HASH_SIZE];
};

static void must(enum status status, const char *what)
{
    if (status != OK) {
        bench_fail("%s: %s", what, status_text(status));
    }
}

static void must_accept(const struct verdict *verdict, const char *body)
{
    if (verdict->code != VERDICT_ACCEPTED) {
        bench_fail("%s is not accepted: %s", body, reason_word(verdict->reason));
    }
}

void street_name_station(size_t i, char out[KIOSK_ID_SIZE])
{
    (void)snprintf(out, KIOSK_ID_SIZE, i == 0 ? LIFE_STATION : "s%zu", i);
}

void street_hire(struct store *store, const struct env *env, struct member *member,
                 struct member_keys *keys)
{
    static const char pin[] = "190283";
    char code[BADGE_CODE_SIZE];
    SCOPED_BUF body = {};
    struct verdict verdict;
    struct apply_context context = {.arrived_at = env->wall(env->ctx), .by_staff = true};
    (void)snprintf(member->name, sizeof member->name, "%.40s", member->id);
    if (member->role != MEMBER_OFFICER) {
        member->grids[0] = '\0';
    } else if (str_equal(member->station, LIFE_STATION)) {
        (void)snprintf(member->grids, sizeof member->grids, "g1");
    } else {
        (void)snprintf(member->grids, sizeof member->grids, "%s-grid", member->station);
    }
    member->is_active = true;
    badge_make(env, code);
    must(member_lock(env, code, pin, &contact_cost_least, member), "a badge");
    must(member_unlock(member, code, pin, &contact_cost_least, keys), "a badge");
    member_put_body(member, &body);
    must(store_submit(store, OP_MEMBER, body.data, nullptr, &context, nullptr, &verdict), "hiring");
    must_accept(&verdict, body.data);
}

/* ---- people ---- */

/* Points to the i-th character, wrapping around, of a string literal whose characters have three
 * bytes each. */
#define PICK(characters, i) (&(characters)[3 * ((size_t)(i) % (sizeof(characters) / 3))])

/* Returns the name and phone number of the i-th generated person as JSON members without the
 * braces. office.py searches for some of these people. */
static const char *put_person(struct street *street, int64_t i)
{
    static const char surnames[] = "王李张刘陈杨黄赵吴周",
                      letters[] = "伟芳娜敏静丽强磊军洋勇艳杰娟涛明超秀霞平";
    return arena_printf(&street->arena, "\"name\":\"%.3s%.3s%.3s\",\"phone\":\"139%08" PRId64 "\"",
                        PICK(surnames, i / 3), PICK(letters, i), PICK(letters, i / 30), i);
}

/* Returns the details of the i-th generated resident. One in ten is in a category of need, such as
 * low income, and three in all are children in need. */
static const char *put_details(struct street *street, int64_t i)
{
    static const char *const classes[] = {"low-income", "old-alone very-old", "disabled"};
    int64_t spread = i * 7919;
    const char *class = "";
    if (i % (street->size.residents / 3) == 7) {
        class = "child-in-need";
    } else if (i % 10 == 0) {
        class = classes[i / 10 % 3];
    }
    return arena_printf(&street->arena,
                        "\"sex\":\"%s\",\"born\":\"%d-%02d-%02d\",\"classes\":\"%s\"",
                        i % 2 == 0 ? "f" : "m", (int)(1930 + spread % 89),
                        (int)(1 + spread / 89 % 12), (int)(1 + spread / 1068 % 28), class);
}

static unsigned char *seal(struct life *life, const char *personal, struct envelope *out)
{
    SCOPED_BUF plain = {};
    unsigned char *box = nullptr;
    buf_puts(&plain, personal);
    must(envelope_seal(life->hub.store, &life->hub.env, nullptr, &plain, "", &box, out), "sealing");
    return box;
}

static void submit_as_staff(struct life *life, const struct street_station *station,
                            enum op_kind kind, const char *members, const struct envelope *envelope)
{
    struct verdict verdict;
    struct apply_context context = {
        .arrived_at = life->clock.wall, .by_staff = true, .member = station->keeper.id};
    const char *body =
        arena_printf(&station->street->arena, "{%s,\"by\":\"%s\"}", members, station->keeper.id);
    must(store_submit(life->hub.store, kind, body, envelope, &context, nullptr, &verdict), body);
    must_accept(&verdict, body);
}

static instant enter_residents(struct life *life, struct story *story)
{
    const struct street_station *demo = story->subject;
    struct street *street = demo->street;
    for (; street->entered < street->size.residents; street->entered++) {
        struct envelope envelope;
        int door = (int)(street->entered / 3);
        SCOPED_FREE unsigned char *box = seal(
            life,
            arena_printf(&street->arena, "{%s,%s,\"unit\":\"%d\",\"room\":\"%d%02d\"}",
                         put_person(street, street->entered), put_details(street, street->entered),
                         door / 100 % 4 + 1, door / 4 % 25 + 1, door % 4 + 1),
            &envelope);
        submit_as_staff(life, demo, OP_RESIDENT,
                        arena_printf(&street->arena,
                                     "\"station\":\"demo\",\"estate\":\"towers\",\"building\":%d",
                                     door / 400 % 60 + 1),
                        &envelope);
        arena_reset(&street->arena);
    }
    return 0;
}

/* ---- tickets ---- */

/* Sends one op. Returns false if the hub refused it, for example because the visitor has reached a
 * limit. */
static bool send_op(struct life *life, const struct story *story, enum op_kind kind,
                    const char *more, const struct envelope *envelope)
{
    struct street_station *station = (struct street_station *)story->subject;
    struct verdict verdict;
    struct op op = {
        .revision = life->catalogue->revision,
        .body = arena_printf(&station->street->arena, "{\"ticket\":\"%s\"%s}", story->id, more)};
    str_copy(op.kind, sizeof op.kind, op_kind_word(kind));
    must(sender_send(&station->kiosk, life->hub.store, &life->hub.env, &op, envelope, &verdict),
         op.body);
    struct street *street = station->street;
    bool is_accepted = verdict.code == VERDICT_ACCEPTED;
    street->sent++;
    street->refused += !is_accepted;
    if (street->refused > REFUSED_FREELY + street->sent / 4) {
        must_accept(&verdict, op.body);
    }
    arena_reset(&street->arena);
    return is_accepted;
}

/* Sends a request or a booking. If its personal data would be erased before the simulated history
 * ends, the envelope for that data is left empty, which saves encrypting it. */
static bool send_ticket(struct life *life, struct story *story, enum op_kind kind, const char *more,
                        const char *answers)
{
    struct street_station *station = (struct street_station *)story->subject;
    struct street *street = station->street;
    struct envelope envelope = life->stranger;
    SCOPED_FREE unsigned char *box = nullptr;
    bool is_first_residents =
        station == street->stations && kind == OP_FILE && story_chance(life, 1);
    int person = is_first_residents ? 0 : story_roll(life, (size_t)street->size.residents);
    envelope.box_len = 1;
    if (life->clock.wall > street->end - (ERASE_DAYS + 20) * (instant)DAY_S) {
        box =
            seal(life, arena_printf(&street->arena, "{%s%s}", put_person(street, person), answers),
                 &envelope);
    }
    envelope.erase_days = ERASE_DAYS;
    envelope.has_contact = true;
    life->hub.env.random(&life->clock, envelope.contact, sizeof envelope.contact);
    for (size_t i = 0; is_first_residents && i < HASH_SIZE; i++) {
        envelope.contact[i] = street->contact[i];
    }
    number_make(station->kiosk.number, ++station->kiosk.tickets, story->id);
    return send_op(life, story, kind, more, &envelope);
}

/* Plays the next stage in the life of a simulated request. story->n counts the stages: filed,
 * taken, done and rated. */
static instant live_request(struct life *life, struct story *story)
{
    static const char *const places[] = {"厨房", "卫生间", "楼道", "阳台", "地下车库", "单元门口"};
    static const char *const faults[] = {"水管漏水", "灯不亮", "门锁坏了", "下水道堵了",
                                         "墙皮掉了"};
    const struct street_station *station = story->subject;
    struct arena *arena = &station->street->arena;
    bool goes_on = story->n < 3;
    if (story->n == 0) {
        const char *grid = station == station->street->stations
                               ? "g1"
                               : arena_printf(arena, "%s-grid", station->keeper.station);
        goes_on =
            send_ticket(life, story, OP_FILE,
                        arena_printf(arena,
                                     ",\"request\":\"" STREET_REQUEST "\",\"urgency\":\"usual\","
                                     "\"grid\":\"%s\"",
                                     grid),
                        arena_printf(arena,
                                     ",\"fields\":{\"words\":\"%s%s，好几天了，请师傅来看看\"},"
                                     "\"shown\":{\"words\":[\"哪里坏了\"]}",
                                     places[story_roll(life, 6)], faults[story_roll(life, 5)]));
    } else if (story->n < 3) {
        submit_as_staff(life, station, story->n == 1 ? OP_TAKE : OP_DONE,
                        arena_printf(arena, "\"ticket\":\"%s\",\"note\":\"好\"", story->id),
                        nullptr);
    } else {
        send_op(life, story, OP_CONFIRM, ",\"rating\":5", nullptr);
    }
    if (!goes_on) {
        return 0;
    }
    story->n++;
    return story_within(life, story->n == 1 ? 4 : 48);
}

static instant live_booking(struct life *life, struct story *story)
{
    const struct street_station *station = story->subject;
    struct arena *arena = &station->street->arena;
    day_number tomorrow = day_of_instant(life->clock.wall) + 1;
    if (story->n++ > 0) {
        send_op(life, story, OP_CHECK_IN, "", nullptr);
        return 0;
    }
    session_id_make(arena_printf(arena, "%s-course", station->keeper.station), tomorrow, -1,
                    story->ref);
    bool is_booked = send_ticket(
        life, story, OP_BOOK,
        arena_printf(arena, ",\"session\":\"%s\",\"seats\":1,\"pool\":\"hub\"", story->ref), "");
    return is_booked ? instant_of_day(tomorrow, 10 * HOUR_S) : 0;
}

/* ---- days ---- */

static void add_looks(struct life *life, struct street *street, int64_t until_ops)
{
    struct store *store = life->hub.store;
    for (int64_t n = db_int(store_db(store), 0, "SELECT max(n) FROM op", ""); n < until_ops; n++) {
        const struct street_station *station = &street->stations[street->looks++ % STREET_STATIONS];
        char ticket[TICKET_SIZE];
        struct verdict verdict;
        struct access access;
        struct access_shown shown = {.n = 0};
        number_make(station->kiosk.number, station->kiosk.tickets, ticket);
        access_add_shown(&shown, ticket);
        access_describe_reading(station->keeper.id, station->keeper.station, "requests", &shown,
                                &access);
        must(store_submit(store, access.kind, access.body, nullptr,
                          &(struct apply_context){.arrived_at = life->clock.wall}, nullptr,
                          &verdict),
             "a look");
    }
}

static instant begin_day(struct life *life, struct story *story)
{
    struct street *street = ((const struct street_station *)story->subject)->street;
    instant now = life->clock.wall;
    add_looks(life, street,
              street->entered + (street->size.ops - street->size.residents) *
                                    (now - street->first) / (street->end - street->first));
    for (size_t i = 0; i < STREET_STATIONS; i++) {
        int times = i == 0 ? DEMO_TIMES : 1, all = times * (REQUESTS + BOOKINGS);
        for (int k = 0; k < all; k++) {
            story_add(life,
                      &(struct story){.at = now + 8 * HOUR_S + k * (10 * HOUR_S / all),
                                      .step = k % (REQUESTS + BOOKINGS) < REQUESTS ? live_request
                                                                                   : live_booking,
                                      .subject = &street->stations[i]});
        }
    }
    if (++story->n % 60 == 0) {
        bench_say("office: day %" PRId64, story->n);
    }
    return now + DAY_S;
}

static void open_stations(struct life *life, struct street *street)
{
    for (size_t i = 0; i < STREET_STATIONS; i++) {
        struct street_station *station = &street->stations[i];
        struct member_keys keys;
        unsigned char key[HASH_SIZE];
        *station = (struct street_station){.street = street, .keeper.role = MEMBER_HEAD};
        street_name_station(i, station->keeper.station);
        (void)snprintf(station->keeper.id, sizeof station->keeper.id, "keeper-%zu", i);
        street_hire(life->hub.store, &life->hub.env, &station->keeper, &keys);
        life->hub.env.random(&life->clock, key, sizeof key);
        must(sender_enrol(&station->kiosk, life->hub.store, station->keeper.station, key,
                          life->clock.wall),
             "enrolling");
    }
    must(envelope_contact(life->hub.store, &contact_cost_real, "13900000000", street->contact),
         "a contact key");
}

void street_make(const char *folder, const char *content, struct street_size size)
{
    SCOPED_FREE struct street *street = xalloc(sizeof *street);
    int64_t days = (size.ops - size.residents) / OPS_A_DAY;
    day_number first =
        day_of_instant(time(nullptr)) - (day_number)(days > DAYS_LEAST ? days : DAYS_LEAST);
    first = first > day_of_instant(EARLIEST_CLOCK) ? first : day_of_instant(EARLIEST_CLOCK) + 1;
    *street =
        (struct street){.size = size, .first = instant_of_day(first, 0), .end = time(nullptr)};
    struct life *life = life_begin(&(struct life_plan){.folder = folder,
                                                       .content = content,
                                                       .seed = 1,
                                                       .first = date_of_day(first),
                                                       .own = {.residents = 500, .pace = DEMO_PACE},
                                                       .other = {.residents = 10, .pace = 1}});
    struct store *store = life->hub.store;
    db_script(store_db(store), "PRAGMA locking_mode=EXCLUSIVE; PRAGMA journal_mode=MEMORY");
    open_stations(life, street);
    story_add(life,
              &(struct story){.at = street->first, .step = begin_day, .subject = street->stations});
    /* Enter the register of residents late in the simulated history, because the hub would
     * otherwise keep recomputing its statistics. */
    story_add(life, &(struct story){.at = street->end - 2 * (instant)DAY_S,
                                    .step = enter_residents,
                                    .subject = street->stations});
    life_live(life, street->end - 1);
    must(store_begin(store), "begin");
    add_looks(life, street, size.ops);
    must(store_commit(store), "commit");
    life_live(life, street->end);
    life_end(life);
    arena_fini(&street->arena);
}
