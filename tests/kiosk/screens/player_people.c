/* The commands of player.h that fill the register, or act for people elsewhere. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/pages/ledger.h"
#include "core/staff/envelope.h"
#include "core/store/ops/submit.h"
#include "features/api_keys/api_key.h"
#include "features/notifications/channel.h"
#include "features/residents/details.h"
#include "features/residents/enter.h"
#include "features/residents/people.h"
#include "kiosk/screens/player_keys.h"

/* Of who lives behind that door already, or "". */
static const char *household_at(struct world *world, const struct people_filter *building,
                                const struct person_details *door, struct arena *arena)
{
    struct ledger_call call = {.store = world->store, .keys = &world->hub_keys, .arena = arena};
    struct people people = people_list(world->store, building, arena);
    for (size_t i = 0; i < people.n; i++) {
        json_t *sealed = ledger_open(&call, people.all[i].op);
        struct person_details theirs = person_details_take(sealed, arena);
        json_decref(sealed);
        if (details_share_door(door, &theirs)) {
            return people.all[i].household;
        }
    }
    return "";
}

/* Takes NAME=VALUE off the front of *text; "": it does not stand there. */
static const char *take_option(const char **text, const char *name, struct arena *arena)
{
    size_t name_len = strlen(name), len = strcspn(*text, " ");
    if (strncmp(*text, name, name_len) != 0) {
        return "";
    }
    const char *value = arena_strndup(arena, *text + name_len, len - name_len);
    *text += len + strspn(*text + len, " ");
    return value;
}

void player_resident(struct player *player, const char *text)
{
    struct world *world = player->world;
    char estate[CONTENT_ID_SIZE], door[24], name[64], phone[24];
    int building = 0, rest = 0;
    if (sscanf(text, "%63s %d %23s %63s %23s %n", estate, &building, door, name, phone, &rest) !=
        5) {
        player_fail(player, "expected ESTATE BUILDING DOOR NAME PHONE, got", text);
    }
    const struct estate *of = catalogue_find_estate(store_catalogue(world->store), estate);
    if (of == NULL) {
        player_fail(player, "no such estate:", estate);
        return;
    }
    char *dash = strchr(door, '-');
    if (dash != NULL) {
        *dash = '\0';
    }
    struct person_details details = {.name = name,
                                     .phone = str_equal(phone, "-") ? "" : phone,
                                     .unit = dash != NULL ? door : "",
                                     .room = dash != NULL ? dash + 1 : door,
                                     .classes = text + rest};
    struct verdict verdict;
    struct arena arena = {0};
    details.born = take_option(&details.classes, "born=", &arena);
    details.sex = take_option(&details.classes, "sex=", &arena);
    struct people_filter filter = {.station = of->station, .estate = estate, .building = building};
    json_t *body =
        resident_body(of, building, household_at(world, &filter, &details, &arena), NULL);
    if (people_enter(world->store, NULL, OP_RESIDENT, body, person_details_json(&details), NULL,
                     &verdict) != OK ||
        verdict.code != VERDICT_ACCEPTED) {
        player_fail(player, "the register does not take", text);
    }
    arena_fini(&arena);
    world_event(world, (struct event){.kind = EVENT_DATA});
}

/* A system gets a key with which it reads personal data, or loses it again. */
static bool toggle_reader(struct world *world, const char *name)
{
    char text[API_KEY_TEXT_SIZE];
    struct arena arena = {0};
    struct api_key key = {.rights = "read personal"}, *keys = NULL;
    const char *old = NULL;
    for (size_t i = api_key_list(world->store, &arena, &keys); i-- > 0;) {
        old = keys[i].revoked_at == 0 && str_equal(keys[i].name, name) ? keys[i].id : old;
    }
    bool is_done = old != NULL ? api_key_revoke(world->store, old) == OK
                               : str_copy(key.name, sizeof key.name, name) &&
                                     api_key_add(world->store, &key, text) == OK;
    arena_fini(&arena);
    world_event(world, (struct event){.kind = EVENT_DATA});
    return is_done;
}

static bool add_provider(struct world *world)
{
    struct verdict verdict;
    struct channel_template template = {MESSAGING_TEXT, "request_done", "T1"};
    struct channel_setup setup = {
        .id = "texts",
        .account = {.kind = MESSAGING_TENCENT, .url = "http://127.0.0.1/x"},
        .templates = &template,
        .templates_len = 1};
    bool is_done =
        channel_add(world->store, &setup, &verdict) == OK && verdict.code == VERDICT_ACCEPTED;
    world_event(world, (struct event){.kind = EVENT_DATA});
    return is_done;
}

bool world_move_request(struct world *world, enum op_kind kind, const char *ticket,
                        const char *text)
{
    struct apply_context context = {.arrived_at = world->now, .by_staff = true};
    struct envelope envelope;
    struct verdict verdict;
    struct buf body = {0};
    unsigned char *box = NULL;
    buf_printf(&body, "{\"ticket\":\"%s\",\"by\":\"operator\",\"note\":", ticket);
    buf_put_json(&body, text);
    buf_putc(&body, '}');
    bool is_accepted =
        envelope_seal_texts(world->store, &world->env, kind, &body, &box, &envelope) == OK &&
        store_submit(world->store, kind, body.data, box != NULL ? &envelope : NULL, &context, NULL,
                     &verdict) == OK &&
        verdict.code == VERDICT_ACCEPTED;
    free(box);
    buf_fini(&body);
    world_event(world, (struct event){.kind = EVENT_DATA});
    return is_accepted;
}

void player_reply(struct player *player, const char *text)
{
    if (!world_move_request(player->world, OP_REPLY, player->number, text)) {
        player_fail(player, "the hub does not take the reply", text);
    }
}

void player_escalate(struct player *player, const char *word)
{
    static const char reader[] = "reader ";
    bool is_done = str_starts(word, reader)   ? toggle_reader(player->world, word + strlen(reader))
                   : str_equal(word, "texts") ? add_provider(player->world)
                                              : world_escalate(player->world, word);
    if (!is_done) {
        player_fail(player, "the hub cannot do this:", word);
    }
}
