/* A terminal without a screen at which visitors file requests, so that a test of the counter's page
 * need not tap them:  counter-visitor FOLDER PORT TOKEN COUNT WORDS [RECORDING]
 * FOLDER keeps its identity; TOKEN of yizhanctl enroll, or - when it has one. WORDS stand wherever
 * a visitor can type: answers, name, phone. Prints a line NUMBER NUMBER.TOKEN for each.
 * With COUNT 0 the visitor calls the desk instead, or raises an alarm if WORDS is "sos",
 * or borrows an umbrella if WORDS is a phone number. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/buf.h"
#include "base/file.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "hub/kiosk.h"
#include "service/intent/intent.h"

/* An answer in the visitor's own words stands among the fields, one that was chosen beside its
 * question. */
static void put_answers(struct buf *fields, struct buf *shown, const char *words)
{
    buf_puts(fields, "{\"words\":");
    buf_put_json(fields, words);
    buf_putc(fields, '}');
    buf_puts(shown, "{\"words\":[");
    buf_put_json(shown, words);
    buf_puts(shown, "]}");
}

static void fill(const struct catalogue *catalogue, size_t turn, const char *words,
                 const struct buf *recording, struct intent *out)
{
    const struct request_kind *kind = &catalogue->requests[turn % catalogue->requests_len];
    if (kind->wording.is_untimed) { /* Following a posting would give staff no work. */
        kind = &catalogue->requests[0];
    }
    struct buf fields = {0}, shown = {0}, person = {0};
    memset(out, 0, sizeof *out);
    out->kind = OP_FILE;
    str_copy(out->file.request, sizeof out->file.request, kind->id);
    str_copy(out->file.urgency, sizeof out->file.urgency,
             kind->urgencies[turn % kind->urgencies_len].id);
    if (catalogue->grids_len > 0) {
        str_copy(out->file.grid, sizeof out->file.grid,
                 catalogue->grids[turn % catalogue->grids_len].id);
    }
    put_answers(&fields, &shown, words);
    str_copy(out->file.fields, sizeof out->file.fields, fields.data);
    str_copy(out->file.shown, sizeof out->file.shown, shown.data);
    buf_puts(&person, "{\"name\":");
    buf_put_json(&person, words);
    buf_puts(&person, ",\"phone\":");
    buf_put_json(&person, strchr(words, '<') != NULL ? words : "13812345678");
    str_copy(out->person.phone, sizeof out->person.phone, "13812345678");
    buf_puts(&person, ",\"fields\":");
    if (recording->len > 0) {
        buf_puts(&person, "{\"words\":{\"note_s\":2}}");
        out->person.note = recording->data;
        out->person.note_len = recording->len;
    } else {
        buf_append(&person, fields.data, fields.len);
    }
    buf_puts(&person, ",\"shown\":");
    buf_append(&person, shown.data, shown.len);
    buf_putc(&person, '}');
    str_copy(out->person.json, sizeof out->person.json, person.data);
    out->person.erase_days = 90;
    buf_fini(&fields);
    buf_fini(&shown);
    buf_fini(&person);
}

static bool borrow(struct op_maker maker, const char *phone, struct intent *intent)
{
    struct intent_answer answer;
    *intent = (struct intent){.kind = OP_LEND,
                              .thing = {.item = "umbrellas", .group = "umbr"},
                              .person = {.json = "{}", .erase_days = 30}};
    str_copy(intent->person.phone, sizeof intent->person.phone, phone);
    maker.cost = &contact_cost_real;
    intent_submit(&maker, intent, &answer);
    return answer.status == OK;
}

int main(int argc, char **argv)
{
    static struct kiosk kiosk;
    static struct intent intent;
    int64_t port = 0, count = 0;
    struct arena arena = {0};
    struct buf recording = {0}; /* in the arena */
    if (argc < 6 || argc > 7 || !str_to_int(argv[2], 1, 65535, &port) ||
        !str_to_int(argv[4], 0, 1000, &count)) {
        fprintf(stderr, "usage: counter-visitor FOLDER PORT TOKEN|- COUNT WORDS [RECORDING]\n");
        return 2;
    }
    if (argc == 7 &&
        file_read(&arena, argv[6], INTENT_NOTE_MAX, &recording.data, &recording.len) != OK) {
        fprintf(stderr, "%s cannot be read\n", argv[6]);
        return 2;
    }
    const char *token = str_equal(argv[3], "-") ? NULL : argv[3];
    kiosk_open(&kiosk, argv[1], "visitor", (unsigned)port, token);
    bool is_good = kiosk_settle(&kiosk);
    struct op_maker maker = {
        .store = kiosk.store, .env = &kiosk.env, .keys = &kiosk.keys, .cost = &contact_cost_least};
    for (int64_t i = 0; is_good && i < count; i++) {
        struct intent_answer answer;
        char slip[256];
        fill(store_catalogue(kiosk.store), (size_t)i, argv[5], &recording, &intent);
        intent_submit(&maker, &intent, &answer);
        is_good = answer.status == OK && answer.verdict.code == VERDICT_ACCEPTED;
        kiosk_slip(&kiosk, answer.ticket, TICKET_REQUEST, slip);
        printf("%s %s\n", answer.ticket, slip);
    }
    if (is_good && count == 0 && str_equal(argv[5], "sos")) {
        struct intent_answer answer;
        intent.kind = OP_SOS;
        intent.is_whole = true;
        str_copy(intent.whole.body, sizeof intent.whole.body, "{}");
        intent_submit(&maker, &intent, &answer);
        is_good = answer.status == OK;
    } else if (is_good && count == 0 && phone_is_mobile(argv[5])) {
        is_good = borrow(maker, argv[5], &intent);
    } else if (is_good && count == 0) {
        is_good = kiosk_call(&kiosk).code != VERDICT_REFUSED;
    }
    is_good = is_good && kiosk_settle(&kiosk);
    kiosk_close(&kiosk);
    arena_fini(&arena);
    return is_good ? EXIT_SUCCESS : EXIT_FAILURE;
}
