#include "kiosk/paper.h"

#include <string.h>

#include "base/str.h"
#include "core/crypto/keys.h"
#include "core/i18n/msg/devices.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/layout/canvas.h"
#include "kiosk/screens/screens.h"
#include "lib/printer/slip.h"
#include "lib/printer/test_page.h"
#include "service/public/station_pages.h"
#include "service/public/switch.h"

/* What content says of the station's printers; where it has lost the station, what most are. */
static struct printer_facts find_printer(const struct app *app)
{
    static const struct printer_facts usual = {.paper_mm = 58, .dots = 384, .speed = 100};
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station =
        catalogue ? catalogue_find_station(catalogue, app->setup.station) : NULL;
    return station ? station->printer : usual;
}

enum status paper_put(const struct slip_data *data, const struct printer_facts *facts,
                      struct render *render, struct printer *printer, int64_t job)
{
    struct arena arena = {0};
    struct draw_list list = {0};
    struct buf bytes = {0};
    struct escpos_end end = {.feeds = facts->cutter != CUTTER_THERE,
                             .cuts = facts->cutter != CUTTER_MISSING,
                             .beeps = facts->has_buzzer};
    slip_layout_wide(data, facts->dots, render_measure(render), &arena, &list);
    int w = list.window.w, h = list.window.h;
    uint32_t *pixels = arena_array(&arena, (size_t)w * (size_t)h, sizeof *pixels);
    render_paint_once(render, &list, pixels, w, h, w);
    slip_put_job(&bytes, &arena, pixels, w, w, h, &end);
    enum status status =
        printer_submit(printer, job, bytes.data, bytes.len, slip_print_ms(h, facts->speed));
    keys_wipe(bytes.data, bytes.len);
    buf_fini(&bytes);
    arena_wipe(&arena);
    arena_fini(&arena);
    return status;
}

/* The reprint of another station's ticket has that station's name. */
static bool names_this_station(const struct app *app, const struct slip_data *data)
{
    const struct station *station =
        catalogue_find_station(app->setup.catalogue, app->setup.station);
    return station != NULL && data->station != NULL &&
           (str_equal(data->station, text_in(station->name, LANG_ZH)) ||
            str_equal(data->station, text_in(station->name, LANG_EN)));
}

enum status paper_print(const struct app *app, struct render *render, struct printer *printer,
                        int64_t job)
{
    struct arena arena = {0};
    struct slip_data data;
    struct printer_facts facts = find_printer(app);
    enum status status = ERR_NOT_FOUND;
    if (submission_slip(app, &arena, &data)) {
        if (app->model.logo.hash != NULL && names_this_station(app, &data)) {
            data.logo = app->model.logo;
        }
        status = paper_put(&data, &facts, render, printer, job);
    }
    arena_fini(&arena);
    return status;
}

enum status paper_print_sample(const struct app *app, struct render *render,
                               struct printer *printer, int64_t job)
{
    const struct catalogue *catalogue = app->setup.catalogue;
    const struct station *station =
        catalogue != NULL ? catalogue_find_station(catalogue, app->setup.station) : NULL;
    if (station == NULL || app_location(app)->screen == SCREEN_ACCEPTANCE) {
        return paper_print_test(app, printer, job);
    }
    struct arena arena = {0};
    const struct canvas canvas = {.app = app, .arena = &arena, .lang = app->visit.lang};
    const char *link = public_switch_reaches_tickets(app->setup.store)
                           ? station_page_link_home(app->setup.store, station->id, &arena)
                           : NULL;
    const struct slip_data data = {
        .station = slip_place_words(&arena, canvas.lang, station->name),
        .logo = app->model.logo,
        .title = T(&canvas, MSG_MACHINE_TEST_SLIP),
        .phone = {T(&canvas, MSG_SLIP_PHONE), slip_phone_words(&canvas)},
        .qr = link != NULL && strlen(link) <= SLIP_QR_MAX ? link : text_in(station->name, LANG_ZH),
        .uses_title = T(&canvas, MSG_MACHINE_TEST_SLIP_SCAN),
        .uses = {T(&canvas, MSG_MACHINE_TEST_SLIP_VOID)},
        .printed_at = slip_printed_at(&canvas)};
    enum status status = paper_put(&data, &station->printer, render, printer, job);
    arena_fini(&arena);
    return status;
}

enum status paper_print_test(const struct app *app, struct printer *printer, int64_t job)
{
    struct arena arena = {0};
    struct buf bytes = {0};
    test_page_put(&bytes, &arena, find_printer(app).dots, printer_get_line(printer));
    enum status status = printer_submit(printer, job, bytes.data, bytes.len, test_page_print_ms());
    buf_fini(&bytes);
    arena_fini(&arena);
    return status;
}
