#include "core/fleet/trouble.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/crash_file.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/text.h"
#include "core/store/body.h"
#include "lib/db/rehearsal.h"

static const struct {
    const char *state, *own, *at_desk;
} printers[] = {
    {"out", "paper_out", "desk_paper_out"},
    {"cover", "cover_open", "desk_printer"},
    {"error", "printer_error", "desk_printer"},
    {"gone", "printer_gone", "desk_printer"},
    {"near_end", "paper_low", NULL},
};

/* NULL: nothing is wrong with it. */
static const char *of_printer(const char *state, bool is_at_desk)
{
    for (size_t i = 0; i < sizeof printers / sizeof printers[0]; i++) {
        if (str_equal(state, printers[i].state)) {
            return is_at_desk ? printers[i].at_desk : printers[i].own;
        }
    }
    return NULL;
}

static const char *of_disk(int64_t bytes)
{
    return bytes < DISK_FULL_BYTES ? "disk_full" : bytes < DISK_LOW_BYTES ? "disk_low" : NULL;
}

static const char *of_monitor(enum monitor_state state)
{
    return state == MONITOR_UNPLUGGED ? "screen_off"
           : state == MONITOR_FAILED  ? "screen_failed"
                                      : NULL;
}

size_t troubles_of(const struct fleet_status *status, const struct vitals *vitals, instant now,
                   const char *out[TROUBLES_OF_ONE_MAX])
{
    if (!status->kiosk.is_active) {
        return 0;
    }
    if (now - status->last_contact >= KIOSK_SILENT_S) {
        out[0] = "silent";
        return 1;
    }
    if (vitals == NULL) {
        return 0;
    }
    const char *all[TROUBLES_OF_ONE_MAX] = {
        of_monitor(vitals->monitor),
        of_printer(vitals->printer, false),
        of_printer(vitals->desk_printer, true),
        vitals->disk_free < 0 ? "disk_error" : of_disk(vitals->disk_free),
        llabs(vitals->clock_ahead_s) >= CLOCK_OFF_S ? "clock_off" : NULL,
        vitals->has_sound_failed   ? "sound_failed"
        : vitals->has_voice_failed ? "voice_failed"
        : vitals->lacks_syllables  ? "no_syllables"
                                   : NULL,
        vitals->has_microphone_failed ? "microphone_failed" : NULL,
        vitals->has_recogniser_failed ? "recogniser_failed" : NULL,
        update_state_is_failure(vitals->update_state) ? "update_failed" : NULL,
        crash_is_recent(vitals->crashed_at, now + vitals->clock_ahead_s) ? "crashed" : NULL,
    };
    size_t n = 0;
    for (size_t i = 0; i < TROUBLES_OF_ONE_MAX; i++) {
        if (all[i] != NULL) {
            out[n++] = all[i];
        }
    }
    return n;
}

struct telling {
    struct store *store;
    const char *station;
    instant now;
    struct buf *out;
    int64_t n;
    const struct fleet_status *kiosk; /* whose troubles are being written */
};

static void put_one(void *ctx, const char *word, const char *tickets)
{
    struct telling *telling = ctx;
    const struct fleet_status *status = telling->kiosk;
    struct buf *out = telling->out;
    if (db_is_rehearsing(store_db(telling->store)) || telling->n++ >= TROUBLES_MAX) {
        return;
    }
    const struct catalogue *catalogue = store_catalogue(telling->store);
    const char *id = status->kiosk.station;
    const struct station *station = catalogue ? catalogue_find_station(catalogue, id) : NULL;
    buf_puts(out, telling->n > 1 ? ",{\"kiosk\":" : "{\"kiosk\":");
    buf_put_json(out, status->kiosk.id);
    buf_puts(out, ",\"zh\":");
    buf_put_json(out, station ? text_in(station->name, LANG_ZH) : id);
    buf_puts(out, ",\"en\":");
    buf_put_json(out, station ? text_in(station->name, LANG_EN) : id);
    char name[KIOSK_NAME_SIZE];
    kiosk_name_read(telling->store, status->kiosk.id, name);
    if (name[0] != '\0') {
        put_text(out, "name", name);
    }
    if (tickets[0] != '\0') {
        put_text(out, "tickets", tickets);
    }
    buf_printf(out, ",\"word\":\"%s\",\"heard_at\":%" PRId64 "}", word, status->last_contact);
}

static void put_kiosk(void *ctx, const struct fleet_status *status)
{
    struct telling *telling = ctx;
    struct vitals vitals;
    const char *words[TROUBLES_OF_ONE_MAX];
    if (telling->station[0] != '\0' && !str_equal(telling->station, status->kiosk.station)) {
        return;
    }
    telling->kiosk = status;
    size_t n = vitals_read(telling->store, status->kiosk.id, &vitals)
                   ? troubles_of(status, &vitals, telling->now, words)
                   : 0;
    for (size_t i = 0; i < n; i++) {
        put_one(telling, words[i], "");
    }
    repair_each_trouble(telling->store, status->kiosk.id, telling->now, put_one, telling);
}

void troubles_put(struct store *store, const char *station, instant now,
                  const char *const *hub_words, struct buf *out)
{
    static const struct fleet_status hub = {.kiosk.id = TROUBLE_OF_HUB};
    struct telling telling = {
        .store = store, .station = station, .now = now, .out = out, .kiosk = &hub};
    buf_puts(out, ",\"troubles\":[");
    for (const char *const *word = hub_words; word != NULL && *word != NULL; word++) {
        put_one(&telling, *word, "");
    }
    fleet_each_rehearsed(store, put_kiosk, &telling);
    buf_printf(out, "],\"troubles_more\":%" PRId64,
               telling.n > TROUBLES_MAX ? telling.n - TROUBLES_MAX : 0);
}

void troubles_take(const json_t *answer, struct troubles *out)
{
    const json_t *rows = json_object_get(answer, "troubles");
    *out = (struct troubles){.more = row_int(answer, "troubles_more")};
    for (size_t i = 0; i < json_array_size(rows) && i < TROUBLES_MAX; i++) {
        const json_t *row = json_array_get(rows, i);
        struct trouble *trouble = &out->items[out->n++];
        (void)str_copy(trouble->kiosk, sizeof trouble->kiosk, row_text(row, "kiosk"));
        (void)str_copy(trouble->zh, sizeof trouble->zh, row_text(row, "zh"));
        (void)str_copy(trouble->en, sizeof trouble->en, row_text(row, "en"));
        (void)str_copy(trouble->given_name, sizeof trouble->given_name, row_text(row, "name"));
        (void)str_copy(trouble->word, sizeof trouble->word, row_text(row, "word"));
        (void)str_copy(trouble->tickets, sizeof trouble->tickets, row_text(row, "tickets"));
        trouble->heard_at = row_int(row, "heard_at");
    }
}

const char *trouble_what(struct arena *arena, enum lang lang, const struct trouble *trouble,
                         instant now)
{
    if (str_equal(trouble->word, "counter_off")) {
        return text_get(lang, MSG_TROUBLE_COUNTER_OFF);
    }
    if (str_equal(trouble->word, "silent")) {
        return text_fmt(arena, lang, MSG_TROUBLE_SILENT,
                        text_day_near(arena, lang, trouble->heard_at, now),
                        text_clock(arena, trouble->heard_at));
    }
    if (str_equal(trouble->word, "lost_tickets")) {
        return text_fmt(arena, lang, MSG_TROUBLE_LOST_TICKETS, trouble->tickets);
    }
    const char *what = text_word(lang, "trouble_says", trouble->word);
    return what ? what : text_get(lang, MSG_TROUBLE_OTHER);
}

const char *trouble_says(struct arena *arena, enum lang lang, const struct trouble *trouble,
                         instant now)
{
    const char *what = trouble_what(arena, lang, trouble, now);
    if (str_equal(trouble->kiosk, TROUBLE_OF_HUB)) {
        return what;
    }
    const char *who =
        kiosk_name_at(arena, lang, lang == LANG_EN ? trouble->en : trouble->zh,
                      kiosk_name_say(arena, lang, trouble->kiosk, trouble->given_name));
    return text_fmt(arena, lang, MSG_TROUBLE_LINE, who, what);
}

const char *trouble_help(enum lang lang, const char *word)
{
    const char *help = text_word(lang, "trouble_help", word);
    return help ? help : text_get(lang, MSG_TROUBLE_OTHER_DO);
}
