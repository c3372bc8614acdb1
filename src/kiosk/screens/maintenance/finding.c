/* How good the machine's parts are. */
#include "kiosk/screens/maintenance/finding.h"

#include <stdlib.h>

#include "core/fleet/vitals.h"
#include "service/sync/client.h"

/* A line that comes back by itself does so within a day; what waits for less than ten minutes is on
 * its way; after three days without a hub somebody has to come. */
enum { AWAY_MS = 24 * 3600 * 1000, MOVES_S = 10 * MINUTE_S, OLD_S = 3 * DAY_S };

enum fitness finding_health(enum finding finding)
{
    static const enum fitness of[FINDING_COUNT] = {
#define FINDING_HEALTH(name, health, words) [FINDING_##name] = HEALTH_##health,
        FINDING_LIST(FINDING_HEALTH)
#undef FINDING_HEALTH
    };
    return of[finding];
}

static const struct station *station_of(const struct app *app)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    return catalogue ? catalogue_find_station(catalogue, app->setup.station) : NULL;
}

bool machine_has(const struct app *app, enum machine_part part)
{
    return !app->setup.is_alone || (part != PART_QUEUE && part != PART_DISPUTES);
}

static enum finding find_hub(const struct app *app)
{
    const struct link_news *link = &app->link;
    if (app->setup.is_alone) {
        return FINDING_HUB_ALONE;
    }
    if (link->is_refused) {
        return FINDING_HUB_REFUSED;
    }
    if (link->problem == SYNC_VERSION) {
        return FINDING_HUB_VERSION;
    }
    if (link->problem == SYNC_UNPROVED) {
        return FINDING_HUB_UNPROVED;
    }
    if (!link->is_enrolled || !link->has_content) {
        return FINDING_HUB_NEW;
    }
    if (link->state == LINK_ONLINE) {
        return FINDING_HUB_ON;
    }
    return app->setup.at_ms - app->offline_since_ms < AWAY_MS ? FINDING_HUB_OFF : FINDING_HUB_AWAY;
}

static enum finding find_queue(const struct app *app)
{
    int64_t waits_s = app->machine.waits_s;
    if (app->link.pending == 0) {
        return FINDING_QUEUE_EMPTY;
    }
    if (app->link.is_refused) {
        return FINDING_QUEUE_HELD;
    }
    if (app->link.state == LINK_ONLINE && waits_s < MOVES_S) {
        return FINDING_QUEUE_MOVES;
    }
    return waits_s < OLD_S ? FINDING_QUEUE_WAITS : FINDING_QUEUE_OLD;
}

static enum finding find_printer(const struct app *app)
{
    static const enum finding of[] = {
        [PRINTER_OK] = FINDING_PRINTER_OK,           [PRINTER_NEAR_END] = FINDING_PRINTER_NEAR_END,
        [PRINTER_OUT] = FINDING_PRINTER_OUT,         [PRINTER_COVER] = FINDING_PRINTER_COVER,
        [PRINTER_ERROR] = FINDING_PRINTER_ERROR,     [PRINTER_GONE] = FINDING_PRINTER_GONE,
        [PRINTER_UNKNOWN] = FINDING_PRINTER_UNKNOWN, [PRINTER_NONE] = FINDING_PRINTER_NONE,
    };
    bool is_sent = app->machine.slip != 0 && app->machine.slip_state == PRINTER_JOB_UNCONFIRMED;
    return app->printer == PRINTER_UNKNOWN && is_sent ? FINDING_PRINTER_SENT : of[app->printer];
}

static enum finding find_scanner(const struct machine *machine)
{
    return machine->scanned == SCANNED_NOTHING   ? FINDING_SCANNER_UNTRIED
           : machine->scanned == SCANNED_STRANGE ? FINDING_SCANNER_STRANGE
                                                 : FINDING_SCANNER_READ;
}

static enum finding find_touch(const struct fingers *fingers)
{
    return fingers->marked == 0                             ? FINDING_TOUCH_UNTRIED
           : fingers->marked == FINGER_CELLS * FINGER_CELLS ? FINDING_TOUCH_WHOLE
                                                            : FINDING_TOUCH_GAPS;
}

static enum finding find_sound(const struct app *app)
{
    const struct machine *machine = &app->machine;
    if (!app->setup.can_speak) {
        return app->lasting.has_lost_sound ? FINDING_SOUND_CLOSED : FINDING_SOUND_NONE;
    }
    if (machine->sound == TRIAL_UNDER_WAY) {
        return FINDING_SOUND_PLAYS;
    }
    if (machine->sound == TRIAL_OVER && machine->hearing != HEARING_YES) {
        return machine->hearing == HEARING_NO ? FINDING_SOUND_UNHEARD : FINDING_SOUND_PLAYED;
    }
    return app->setup.has_voice_failed    ? FINDING_SOUND_BUILT_IN
           : machine->sound == TRIAL_NONE ? FINDING_SOUND_UNTRIED
                                          : FINDING_SOUND_HEARD;
}

static enum finding find_microphone(const struct app *app)
{
    const struct station *station = station_of(app);
    if (!app->setup.can_record && !(station && station->has_microphone)) {
        return station ? FINDING_MICROPHONE_OFF : FINDING_MICROPHONE_EARLY;
    }
    enum trial microphone = app->machine.microphone;
    bool has_failed = app->setup.has_microphone_failed && microphone != TRIAL_UNDER_WAY;
    return !app->setup.can_record || has_failed ? FINDING_MICROPHONE_NONE
           : microphone == TRIAL_NONE           ? FINDING_MICROPHONE_UNTRIED
           : microphone == TRIAL_UNDER_WAY      ? FINDING_MICROPHONE_LISTENS
           : app->machine.was_steady            ? FINDING_MICROPHONE_STEADY
                                                : FINDING_MICROPHONE_PLAYED;
}

static enum finding find_disk(const struct disk_news *disk)
{
    return disk->state == DISK_NOT_ASKED  ? FINDING_DISK_UNKNOWN
           : disk->state == DISK_SILENT   ? FINDING_DISK_ERROR
           : disk->free < DISK_FULL_BYTES ? FINDING_DISK_FULL
           : disk->free < DISK_LOW_BYTES  ? FINDING_DISK_LOW
                                          : FINDING_DISK_GOOD;
}

static enum finding find_clock(const struct app *app)
{
    const struct machine *machine = &app->machine;
    if (app->setup.has_lost_time) {
        return FINDING_CLOCK_LOST;
    }
    if (app->setup.is_alone) {
        return FINDING_CLOCK_ALONE;
    }
    if (!machine->has_offset) {
        return FINDING_CLOCK_UNKNOWN;
    }
    return llabs(machine->offset_s) < CLOCK_OFF_S ? FINDING_CLOCK_GOOD : FINDING_CLOCK_OFF;
}

enum finding machine_find(const struct app *app, enum machine_part part)
{
    const struct machine *machine = &app->machine;
    switch (part) {
    case PART_HUB:
        return find_hub(app);
    case PART_QUEUE:
        return find_queue(app);
    case PART_DISPUTES:
        return machine->disputes_n == 0 ? FINDING_DISPUTES_NONE : FINDING_DISPUTES_SOME;
    case PART_PRINTER:
        return find_printer(app);
    case PART_SCANNER:
        return find_scanner(machine);
    case PART_TOUCH:
        return find_touch(&machine->fingers);
    case PART_SOUND:
        return find_sound(app);
    case PART_MICROPHONE:
        return find_microphone(app);
    case PART_DISK:
        return find_disk(&machine->disk);
    case PART_CLOCK:
    case PART_COUNT:
        break;
    }
    return find_clock(app);
}
