#include "programme.h"

#include "base/str.h"
#include "core/domain/calendar.h"

struct offer {
    const char *id;
    const char *kind; /* series or room */
    int32_t starts_s, ends_s, slot_minutes;
    int32_t capacity, party_max, waiting_max;
    int32_t opens_days, closes_minutes, no_show_minutes;
    int32_t answer_hours; /* 0: who moves up is not asked */
    int weight;
};

static const struct offer offers[] = {
    {"craft", "series", 9 * HOUR_S, 10 * HOUR_S, 0, 6, 3, 4, 7, 0, 15, 2, 4},
    {"choir", "series", 9 * HOUR_S + 1800, 11 * HOUR_S, 0, 24, 6, 6, 14, 10, 20, 0, 4},
    {"talk", "series", 14 * HOUR_S, 15 * HOUR_S, 0, 60, 4, 0, 14, 0, 0, 0, 3},
    {"dance", "series", 19 * HOUR_S, 20 * HOUR_S, 0, 15, 2, 3, 3, 30, 10, 12, 3},
    {"hall", "room", 8 * HOUR_S, 20 * HOUR_S, 60, 1, 1, 0, 7, 0, 15, 0, 3},
};
enum { OFFER_COUNT = sizeof offers / sizeof offers[0], WEIGHTS = 17 };

static const struct request_pick requests[] = {
    {"repair", "urgent", "north"}, {"repair", "usual", "south"},   {"hazard", "urgent", "north"},
    {"shopping", "usual", ""},     {"question", "usual", "south"},
};

const struct turned turneds[TURNED_COUNT] = {{"barber", 10, 1, 2}, {"nurse", 20, 2, 1}};

const struct lent_pick lent[LENT_PICKS] = {
    {"coats", "demo", "coat", 12, false, false},
    {"chairs", "demo", "chair", 8, true, false},
    {"west-coats", "west", "coat", 5, false, false},
    {"west-chairs", "west", "chair", 2, true, false},
    {"gloves", "demo", "glove", 6, false, true},
    {"west-gloves", "west", "glove", 2, false, true},
};

static void put_row(struct buf *out, const char *kind, const char *id, const char *rest)
{
    buf_printf(out, "%s[\"%s\",\"%s\",{\"id\":\"%s\"%s%s}]",
               out->data[out->len - 1] == '[' ? "" : ",", kind, id, id, rest[0] == '\0' ? "" : ",",
               rest);
}

/* What the programme does by its revision: as planned, later by half an hour, or on fewer days. */
enum twist { TWIST_LESS, TWIST_NONE, TWIST_LATER, TWIST_COUNT };

static void put_offer(struct buf *out, const struct offer *planned, enum twist twist)
{
    struct buf rest = {0};
    struct offer twisted = *planned;
    const struct offer *offer = &twisted;
    bool is_less = twist == TWIST_LESS && str_equal(planned->id, "talk");
    if (twist == TWIST_LATER && str_equal(planned->id, "craft")) {
        twisted.starts_s += 30 * MINUTE_S;
        twisted.ends_s += 30 * MINUTE_S;
    }
    buf_printf(&rest,
               "\"name\":\"活动\",\"station\":\"\",\"repeat\":{%s},"
               "\"starts\":\"%02d:%02d\",\"ends\":\"%02d:%02d\",\"slot_minutes\":%d,"
               "\"capacity\":%d,\"party_max\":%d,\"waiting_max\":%d,\"opens_days\":%d,"
               "\"closes_minutes\":%d,\"no_show_minutes\":%d,\"answer_hours\":%d",
               is_less ? "\"every\":\"week\",\"weekdays\":[\"mon\",\"wed\",\"fri\",\"sun\"]"
                       : "\"every\":\"day\"",
               offer->starts_s / HOUR_S, offer->starts_s % HOUR_S / MINUTE_S,
               offer->ends_s / HOUR_S, offer->ends_s % HOUR_S / MINUTE_S, offer->slot_minutes,
               offer->capacity, offer->party_max, offer->waiting_max, offer->opens_days,
               offer->closes_minutes, offer->no_show_minutes, offer->answer_hours);
    /* Phones get 2 of 6 places, 6 of 24, all places, or none. */
    buf_puts(&rest, str_equal(offer->id, "craft")   ? ",\"by_phone\":true,\"kiosk_places\":4"
                    : str_equal(offer->id, "choir") ? ",\"by_phone\":true,\"kiosk_places\":18"
                    : str_equal(offer->id, "dance") ? ",\"by_phone\":true"
                                                    : "");
    put_row(out, offer->kind, offer->id, rest.data);
    buf_fini(&rest);
}

/* For chosen_times.h. */
static void put_turns(struct buf *out)
{
    for (const struct turned *turned = turneds; turned < turneds + TURNED_COUNT; turned++) {
        struct buf rest = {0};
        buf_printf(
            &rest,
            "\"name\":\"轮流\",\"station\":\"\",\"repeat\":{\"every\":\"day\"},"
            "\"starts\":\"%02d:00\",\"ends\":\"%02d:00\",\"turn_minutes\":%d,\"capacity\":%d,"
            "\"party_max\":%d,\"waiting_max\":2,\"opens_days\":7,\"by_phone\":true",
            TURNED_STARTS_H, TURNED_STARTS_H + TURNED_HOURS, (int)turned->turn_minutes,
            (int)(turned->at_once * TURNED_HOURS * 60 / turned->turn_minutes),
            (int)turned->party_max);
        put_row(out, "series", turned->id, rest.data);
        buf_fini(&rest);
    }
}

static void put_request(struct buf *out, const char *id)
{
    struct buf rest = {0};
    /* Questions are concerns (sightings.h). */
    buf_puts(&rest, str_equal(id, "question") ? "\"in_public\":{\"answer_hours\":1}," : "");
    buf_puts(&rest,
             "\"name\":\"诉求\",\"urgencies\":["
             "{\"id\":\"rescue\",\"name\":\"有人困住\",\"arrival\":true,"
             "\"within\":{\"unit\":\"minutes\",\"n\":10}},"
             "{\"id\":\"urgent\",\"name\":\"紧急\",\"within\":{\"unit\":\"minutes\",\"n\":30}},"
             "{\"id\":\"usual\",\"name\":\"一般\",\"within\":{\"unit\":\"hours\",\"n\":24}}],"
             "\"fields\":[{\"id\":\"what\",\"kind\":\"choice\",\"label\":\"事项\",\"options\":["
             "{\"id\":\"lamp\",\"name\":\"路灯\"},{\"id\":\"door\",\"name\":\"门\"}]}]");
    put_row(out, "request", id, rest.data);
    buf_fini(&rest);
}

static void put_care(struct buf *out, bool has_cases)
{
    struct buf rest = {0};
    buf_puts(
        &rest,
        "\"station\":\"demo\",\"erase_days\":10,\"kinds\":["
        "{\"id\":\"ring\",\"name\":\"C\",\"way\":\"call\",\"every_days\":1,\"until\":\"10:00\"}");
    if (has_cases) {
        buf_puts(&rest,
                 ",{\"id\":\"early\",\"way\":\"call\",\"every_days\":1,\"until\":\"08:10\"}"
                 ",{\"id\":\"blue\",\"way\":\"curtain\",\"every_days\":1,\"until\":\"10:00\"}");
        put_row(
            out, "sensor", "door",
            "\"life_hours\":2,"
            "\"events\":[{\"id\":\"d\",\"name\":\"Door\",\"field\":\"door\",\"means\":\"life\"}]");
    }
    buf_putc(&rest, ']');
    put_row(out, "care", "care", rest.data);
    buf_fini(&rest);
}

/* For community.h. A claim falls due within a history, but lapses only a working day later. */
static void put_community(struct buf *out, bool has_cases)
{
    put_row(out, "emergency", "alarms",
            "\"station\":\"demo\",\"neighbours\":[\"west\"],"
            "\"responses\":[{\"id\":\"cold\",\"name\":\"Cold\",\"steps\":[\"Keep warm\"]}]");
    put_row(
        out, "sensor", "smoke",
        "\"events\":[{\"id\":\"smoke\",\"name\":\"Smoke\",\"field\":\"smoke\",\"means\":\"alarm\"}]");
    put_care(out, has_cases);
    put_row(out, "estate", "mill",
            "\"station\":\"demo\",\"grid\":\"north\",\"buildings\":[{\"first\":1,\"last\":1}]");
    put_row(out, "request", "claim",
            "\"urgencies\":[{\"id\":\"usual\",\"within\":{\"unit\":\"minutes\",\"n\":5}}]");
    put_row(
        out, "wall", "wishes",
        "\"station\":\"demo\",\"request\":\"shopping\",\"neighbours\":\"claim\",\"answers\":\"claim\","
        "\"steps\":[{\"id\":\"posted\"},{\"id\":\"claimed\"},"
        "{\"id\":\"delivered\",\"name\":\"Delivered\"}]");
}

void programme_publish_body(int64_t revision, bool has_cases, struct buf *out)
{
    buf_printf(out, "{\"revision\":%lld,\"retires\":1,\"objects\":[", (long long)revision);
    struct buf name = {0};
    buf_printf(&name, "\"name\":\"驿站 %lld\",\"desk\":{\"opens\":\"08:30\",\"closes\":\"17:30\"}",
               (long long)revision);
    put_row(out, "station", "demo", name.data);
    put_row(out, "station", "west", name.data);
    buf_fini(&name);
    put_row(out, "grid", "north", "\"name\":\"一网格\"");
    put_row(out, "grid", "south", "\"name\":\"二网格\"");
    for (size_t i = 0; i < sizeof lent / sizeof lent[0]; i++) {
        struct buf rest = {0};
        buf_printf(&rest,
                   "\"name\":\"物\",\"station\":\"%s\",\"group\":\"%s\",\"lent\":\"%s\","
                   "\"hours\":1,\"count\":%d",
                   lent[i].station, lent[i].group, lent[i].is_scanned ? "scanned" : "counted",
                   (int)lent[i].count);
        buf_puts(&rest, lent[i].is_supply ? ",\"quota\":{\"times\":1,\"per\":\"day\"}" : "");
        put_row(out, lent[i].is_supply ? "supply" : "lendable", lent[i].id, rest.data);
        buf_fini(&rest);
    }
    put_row(out, "staff", "officer-1", "\"name\":\"王师傅\",\"badge\":\"00\"");
    put_row(out, "limits", "limits", "\"open_per_contact\":3,\"per_kiosk_10_min\":40");
    put_row(out, "calendar", "2026", "\"known_until\":\"2026-12-31\"");
    for (size_t i = 0; i < OFFER_COUNT; i++) {
        put_offer(out, &offers[i], (enum twist)(revision % TWIST_COUNT));
    }
    put_turns(out);
    put_request(out, "repair");
    put_request(out, "hazard");
    put_request(out, "shopping");
    put_request(out, "question");
    put_community(out, has_cases);
    put_row(out, "partner", "plumber", "\"name\":\"Plumber\"");
    if (revision % TWIST_COUNT != TWIST_LESS) {
        put_row(out, "partner", "roofer", "\"name\":\"Roofer\"");
    }
    buf_puts(out, "]}");
}

void programme_put_read(const struct session_pick *pick, struct buf *body)
{
    if (pick->is_time_said) {
        buf_printf(body, ",\"starts_at\":%lld", (long long)pick->starts_at);
    }
    if (pick->ends_at != 0) {
        buf_printf(body, ",\"ends_at\":%lld,\"where\":\"%s\"", (long long)pick->ends_at,
                   pick->where);
    }
    if (pick->chosen_at != 0) {
        buf_printf(body, ",\"turn_at\":%lld", (long long)pick->chosen_at);
    }
    if (pick->slots > 1) {
        buf_printf(body, ",\"slots\":%d", (int)pick->slots);
    }
}

struct session_pick programme_pick_session(struct rng *rng, instant now)
{
    int64_t ticket = rng_range(rng, 0, WEIGHTS - 1);
    const struct offer *offer = offers;
    while (ticket >= offer->weight) {
        ticket -= (offer++)->weight;
    }
    int64_t slots = offer->slot_minutes == 0
                        ? 1
                        : (offer->ends_s - offer->starts_s) / (offer->slot_minutes * MINUTE_S);
    struct session_pick pick = {.party_max = offer->party_max};
    for (int tries = 0; tries < 4; tries++) {
        day_number day = day_of_instant(now);
        day += (day_number)(rng_chance(rng, 600) ? rng_range(rng, 0, 1) : rng_range(rng, 0, 8));
        int32_t start_s =
            offer->starts_s + (int32_t)rng_range(rng, 0, slots - 1) * offer->slot_minutes * 60;
        session_id_make(offer->id, day, offer->slot_minutes == 0 ? -1 : start_s, pick.id);
        pick.starts_at = instant_of_day(day, start_s);
        if (pick.starts_at > now) {
            break;
        }
    }
    return pick;
}

struct session_pick programme_scarce_session(uint64_t which, instant now)
{
    const struct offer *hall = &offers[OFFER_COUNT - 1];
    struct session_pick pick = {.party_max = hall->party_max};
    day_number day = day_of_instant(now) + 1 + (day_number)(which / 12 % 6);
    int32_t start_s = hall->starts_s + (int32_t)(which % 12) * HOUR_S;
    session_id_make(hall->id, day, start_s, pick.id);
    pick.starts_at = instant_of_day(day, start_s);
    return pick;
}

/* Three histories in eight have dangers to life, and one of those has channels (messages.h). */
struct request_pick programme_pick_request(struct rng *rng, uint64_t seed)
{
    struct request_pick pick =
        requests[rng_range(rng, 0, (int64_t)(sizeof requests / sizeof requests[0]) - 1)];
    if (seed % 8 >= 3 && seed % 8 <= 5 && str_equal(pick.urgency, "urgent") &&
        rng_chance(rng, 400)) {
        pick.urgency = "rescue";
    }
    return pick;
}
