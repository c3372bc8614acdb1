#include "figures_screen.h"

#include <stdlib.h>

#include "features/stats/snapshots/portrait.h"
#include "kiosk/app/screen.h"
#include "kiosk/screens/screens.h"
#include "lib/render/render.h"

#include "bench.h"

struct portrait_terminal {
    struct test_clock clock;
    struct test_kiosk kiosk;
    struct render *render;
    struct app app;
};

void portrait_terminal_enrol(struct life *life, const char *folder)
{
    char token[96];
    struct test_clock clock = {.wall = life_now(life), .random = 7};
    struct test_kiosk kiosk = {0};
    link_token(life_hub(life), token);
    link_kiosk_start(&kiosk, folder, "kiosk.db", &clock, token);
    if (!link_exchange(&kiosk, life_hub(life), false) || !link_settle(&kiosk, life_hub(life))) {
        bench_fail("the terminal does not get through to the hub");
    }
    link_kiosk_stop(&kiosk);
}

struct portrait_terminal *portrait_terminal_start(struct life *life, const char *folder)
{
    struct render_options fonts = {BENCH_FACES, BENCH_PROGRAMS "/icons.bin", 0};
    struct portrait_terminal *terminal = calloc(1, sizeof *terminal);
    if (terminal == NULL || render_create(&fonts, &terminal->render) != OK) {
        bench_fail("a terminal has no memory or no fonts");
    }
    terminal->clock = (struct test_clock){.wall = life_now(life), .random = 7};
    terminal->kiosk.env = fixture_env(&terminal->clock);
    terminal->kiosk.store = fixture_open(folder, "kiosk.db", STORE_KIOSK, &terminal->kiosk.env);
    app_init(&terminal->app,
             &(struct app_setup){.screens = &all_screens,
                                 .station = LIFE_STATION,
                                 .catalogue = store_catalogue(terminal->kiosk.store),
                                 .store = terminal->kiosk.store,
                                 .measure = render_measure(terminal->render),
                                 .width_px = 1080,
                                 .height_px = 1920,
                                 .now = life_now(life)});
    terminal->app.link.has_content = true;
    (void)app_frame(&terminal->app);
    return terminal;
}

void portrait_terminal_show(struct portrait_terminal *terminal)
{
    struct app *app = &terminal->app;
    app_go_final(app, SCREEN_HOME);
    app_go(app, SCREEN_STEWARD, "fangji");
    (void)app_frame(app);
    if (app->model.portrait == NULL || app->model.portrait->n == 0) {
        bench_fail("the terminal shows no figures");
    }
}

void portrait_terminal_stop(struct portrait_terminal *terminal)
{
    app_destroy(&terminal->app);
    store_close(terminal->kiosk.store);
    render_destroy(terminal->render);
    free(terminal);
}
