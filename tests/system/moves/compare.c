/* Compares what all surfaces tell of each slip, and which buttons they offer. */
#include <jansson.h>

#include "base/str.h"
#include "core/i18n/passed_words.h"
#include "service/api/request.h"
#include "service/public/ticket.h"
#include "support/check.h"
#include "system/moves/walk.h"

#define FORMAT(...) arena_printf(&walk->phone.arena, __VA_ARGS__)

static void expect(struct walk *walk, int slip, const char *surface, const char *got,
                   const char *expected)
{
    if (!str_equal(got, expected)) {
        walk_fail(walk, slip, surface, FORMAT("it says “%s” and not “%s”", got, expected));
    }
}

/* The text of the first element whose tag contains `mark`. */
static const char *find_text(struct walk *walk, const char *html, const char *mark)
{
    const char *at = strstr(html, mark);
    at = at != NULL ? strchr(at, '>') : NULL;
    return at != NULL ? FORMAT("%.*s", (int)strcspn(at + 1, "<"), at + 1) : "";
}

static void compare_residents(struct walk *walk, int slip)
{
    static const enum op_kind kinds[] = {OP_WITHDRAW, OP_CONFIRM, OP_REOPEN};
    struct ticket_view online = walk_read_slip(walk, walk->hub, slip);
    struct ticket_view offline = walk_read_slip(walk, walk->home.world.kiosks[0].store, slip);
    const char *html = walk_read(walk, ON_PHONE, slip);
    struct ticket_reading reading = public_ticket_read(
        walk->hub, &online, LANG_ZH, walk->home.world.clock.wall, &walk->phone.arena);
    expect(walk, slip, "the phone", find_text(walk, html, "<h1"), ticket_describe(&reading)->state);
    expect(walk, slip, "the offline slip", request_told_word(&offline.status),
           request_told_word(&online.status));
    expect(walk, slip, "the offline slip's party", offline.party, online.party);
    expect(walk, slip, "the offline slip's kind", offline.programme, online.programme);
    if (offline.due_at != online.due_at || offline.agreed_at != online.agreed_at ||
        offline.party_comes_at != online.party_comes_at || offline.rating != online.rating ||
        offline.events_len != online.events_len) {
        walk_fail(walk, slip, "the offline slip", "its times, rating or history differ");
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        bool has_button =
            strstr(html, FORMAT("name=\"move\" value=\"%s\"", op_kind_word(kinds[i]))) != NULL;
        if (has_button != request_offers(&online.status, kinds[i], MOVER_VISITOR)) {
            walk_fail(walk, slip, "phone and kiosk offer different moves", op_kind_word(kinds[i]));
        }
    }
}

static void compare_staff(struct walk *walk, int slip)
{
    const char *on_web = find_text(walk, walk_read(walk, ON_WEB, slip), "class=\"tag state");
    struct store *const stores[] = {walk->hub, walk->home.world.kiosks[0].store};
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    for (size_t i = 0; i < 2; i++) {
        json_t *matter = walk_read_matter(walk, stores[i], slip);
        struct request_status status = request_status_parse(matter);
        expect(walk, slip, i == 0 ? "the staff's kiosk" : "the staff's offline kiosk",
               request_say(LANG_ZH, &status, TOLD_STAFF), on_web);
        expect(walk, slip, "the staff's state", request_state_word(status.state), view.state);
        json_decref(matter);
    }
}

static void compare_api(struct walk *walk, int slip)
{
    struct api_call call = {
        .store = walk->hub, .arena = &walk->phone.arena, .now = walk->home.world.clock.wall};
    struct ticket_view view = walk_read_slip(walk, walk->hub, slip);
    json_t *request = api_request_json(&call, walk->tickets[slip]);
    expect(walk, slip, "the API's state", row_text(request, "state"), view.state);
    expect(walk, slip, "the API's job", row_text(request, "passed_on"),
           passed_word(view.status.passed));
    expect(walk, slip, "the API's party", row_text(json_object_get(request, "party"), "zh"),
           view.party);
    if (json_is_true(json_object_get(request, "referred")) != view.status.is_referred ||
        row_int(request, "rating") != view.rating) {
        walk_fail(walk, slip, "the API", "its referral or rating differs");
    }
    json_decref(request);
}

/* The name of a button follows `mark`. */
static void check_all_walked(struct walk *walk, int slip, enum walk_surface surface,
                             const char *mark)
{
    for (const char *at = strstr(walk_read(walk, surface, slip), mark); at != NULL;
         at = strstr(at, mark)) {
        at += strlen(mark);
        const char *name = FORMAT("%.*s", (int)strcspn(at, "\""), at);
        bool is_known = strstr(walk->table->unwalked, FORMAT(" %s ", name)) != NULL;
        for (const struct walk_move *move = walk->table->moves; move->name != NULL; move++) {
            is_known |= move->surface == surface &&
                        str_equal(move->page != NULL ? move->page : op_kind_word(move->kind), name);
        }
        if (!is_known) {
            walk_fail(walk, slip, "the table of moves lacks a button", name);
        }
    }
}

void walk_compare(struct walk *walk)
{
    for (int slip = 0; slip < walk->slips; slip++) {
        compare_residents(walk, slip);
        compare_staff(walk, slip);
        compare_api(walk, slip);
        for (enum walk_surface on = ON_PHONE; walk->table->unwalked != NULL && on < ON_KIOSK;
             on++) {
            check_all_walked(walk, slip, on, "name=\"move\" value=\"");
            check_all_walked(
                walk, slip, on,
                on == ON_WEB ? FORMAT("href=\"/counter/matter/%s/", walk->tickets[slip]) : "?do=");
        }
        if (walk->table->compare != NULL) {
            walk->table->compare(walk, slip);
        }
    }
}
