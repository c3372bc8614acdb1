/* yizhanctl sensors manages the platforms that push their devices' reports to the hub. */
#include "ctl/integrations/sensors.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/base64.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/staff/administration.h"
#include "core/store/body.h"
#include "ctl/common/ctl.h"
#include "features/sensors/device.h"

enum { DB, FORMAT, DEVICE, TYPE, STATION, LEN };

static const struct program_option options[LEN] = {
    [DB] = {"--db", "PATH", "the hub's database", OPTION_REQUIRED},
    [FORMAT] = {"--format", "FORMAT", "onenet, aep or json", OPTION_OPTIONAL},
    [DEVICE] = {"--device", "ID", "attach: the device's ID at the platform", OPTION_OPTIONAL},
    [TYPE] = {"--type", "ID", "attach: its type in the content", OPTION_OPTIONAL},
    [STATION] = {"--station", "ID", "add: the station in charge; attach: where it is mounted",
                 OPTION_OPTIONAL},
};
static const struct program program = {
    .name = "yizhanctl sensors",
    .translate = ctl_translate,
    .purpose = "Manages the platforms that push sensors' reports. add prints the address once.\n"
               "To change a secret, revoke the source and add it again under the same name.",
    .options = options,
    .options_len = LEN,
    .arguments = "list|add|revoke|attach [NAME]",
    .arguments_min = 1,
    .arguments_max = 2,
};

static void print_secrets(const struct sensor_source *source, const char *secret)
{
    SCOPED_SECRET_BUF key = {};
    ctl_tell("This is shown only once. Put the hub's public address before the path.\n");
    printf("path: " SENSOR_ROOT "%s\n", secret);
    if (source->format == SENSOR_ONENET) {
        printf("token: %s\n", source->token);
    } else if (source->format == SENSOR_JSON) {
        base64_put(source->token, strlen(source->token), &key);
        printf("key: whsec_%s\n", key.data);
    }
}

static int add(struct store *store, const char *name, enum sensor_format format,
               const char *station)
{
    struct sensor_source source = {.format = format};
    char secret[SENSOR_SECRET_SIZE];
    SCOPED_WIPE(secret);
    if (station != nullptr && (admin_station_is_unknown(store, station) ||
                               !str_copy(source.station, sizeof source.station, station))) {
        return ctl_fail(&program, "the content has no station %s", station);
    }
    (void)str_copy(source.name, sizeof source.name, name);
    enum status status = sensor_source_add(store, &source, secret);
    if (status == OK) {
        print_secrets(&source, secret);
    }
    if (status == ERR_CONFLICT) {
        return ctl_fail(&program, "the source %s exists; revoke it first", name);
    }
    return status == OK ? EXIT_SUCCESS
                        : ctl_fail(&program, "the source cannot be added: %s", status_text(status));
}

static int revoke_source(struct store *store, const char *name)
{
    enum status status = sensor_source_revoke(store, name);
    if (status != OK) {
        return ctl_fail(&program, "%s cannot be revoked: %s", name,
                        status == ERR_CONFLICT ? "no such source is in force"
                                               : status_text(status));
    }
    ctl_say("%s is revoked. Its devices raise no alarm until it is added again.\n", name);
    return EXIT_SUCCESS;
}

/* Attaches a platform's device to a station. Attaching the same device in the same way again
 * changes nothing. */
static int attach(struct store *store, const char *name, const char *const *values)
{
    struct sensor_source source;
    struct sensor_device device;
    struct buf body = {};
    const struct catalogue *catalogue = store_catalogue(store);
    const struct sensor_type *type =
        catalogue != nullptr ? catalogue_find_sensor_type(catalogue, values[TYPE]) : nullptr;
    if (!sensor_source_find(store, name, &source)) {
        return ctl_fail(&program, "there is no source %s; see yizhanctl sensors list", name);
    }
    if (type == nullptr || admin_station_is_unknown(store, values[STATION]) ||
        !catalogue_is_for(type->station, values[STATION])) {
        return ctl_fail(&program, "the content has no such station, or no such type for it");
    }
    if (sensor_device_find_attached(store, name, values[DEVICE], &device)) {
        return str_equal(device.type, type->id) && str_equal(device.station, values[STATION]) &&
                       device.estate[0] == '\0'
                   ? EXIT_SUCCESS
                   : ctl_fail(&program,
                              "the device is attached in another way; staff must detach it first");
    }
    buf_printf(&body, "{\"source\":\"%s\"", name);
    put_text(&body, "code", values[DEVICE]);
    put_text(&body, "type", type->id);
    put_text(&body, "station", values[STATION]);
    enum status status = admin_submit(store, nullptr, OP_SENSOR_ATTACH, &body);
    return status == OK
               ? EXIT_SUCCESS
               : ctl_fail(&program, "the device cannot be attached: %s", status_text(status));
}

static bool is_code(const char *code)
{
    return code[0] != '\0' && strlen(code) < SENSOR_CODE_SIZE && utf8_is_valid(code, strlen(code));
}

static int list(struct store *store)
{
    SCOPED_ARENA arena = {};
    struct sensor_source *sources = nullptr;
    size_t n = sensor_source_list(store, &arena, &sources);
    for (size_t i = 0; i < n; i++) {
        printf("%s  %s  %s%s\n", sources[i].name, sensor_format_word(sources[i].format),
               sensor_source_find_station(store, store_catalogue(store), sources[i].name),
               sources[i].revoked_at != 0 ? "  revoked" : "");
    }
    if (n == 0) {
        ctl_say("There are no sources.\n");
    }
    return EXIT_SUCCESS;
}

int ctl_sensors(int argc, char **argv)
{
    const char *values[LEN] = {nullptr}, *arguments[3];
    struct ctl ctl = {.store = nullptr};
    enum options_result parsed = options_parse(&program, argc, argv, values, arguments);
    if (parsed != OPTIONS_OK) {
        return parsed == OPTIONS_DONE ? EXIT_SUCCESS : EXIT_USAGE;
    }
    bool is_list = str_equal(arguments[0], "list"), is_add = str_equal(arguments[0], "add");
    bool is_attach = str_equal(arguments[0], "attach");
    int details =
        (values[DEVICE] != nullptr) + (values[TYPE] != nullptr) + (values[STATION] != nullptr);
    const char *name = arguments[1];
    int format = values[FORMAT] != nullptr ? sensor_format_parse(values[FORMAT]) : -1;
    if (!is_list && !is_add && !is_attach && !str_equal(arguments[0], "revoke")) {
        return options_complain(&program, "“%s”: expected list, add, revoke or attach",
                                arguments[0]);
    }
    if (is_list ? name != nullptr : name == nullptr || !sensor_source_is_name(name)) {
        return options_complain(
            &program, "all but list take a source's name, of at most 32 of a-z, 0-9 and -");
    }
    if (is_add ? format < 0 : values[FORMAT] != nullptr) {
        return options_complain(&program, "only add takes --format, and needs onenet, aep or json");
    }
    if (is_attach ? details != LEN - DEVICE || !is_code(values[DEVICE])
                  : details != (is_add && values[STATION] != nullptr)) {
        return options_complain(
            &program,
            "attach needs --device (at most 64 bytes), --type and --station; add may have --station");
    }
    int exit_status = ctl_open(&ctl, &program, values[DB], CTL_MUST_EXIST,
                               is_list ? STORE_READ_ONLY : STORE_READ_WRITE);
    if (exit_status == EXIT_SUCCESS) {
        if (is_list) {
            exit_status = list(ctl.store);
        } else if (is_attach) {
            exit_status = attach(ctl.store, name, values);
        } else if (is_add) {
            exit_status = add(ctl.store, name, (enum sensor_format)format, values[STATION]);
        } else {
            exit_status = revoke_source(ctl.store, name);
        }
    }
    ctl_close(&ctl);
    return exit_status;
}
