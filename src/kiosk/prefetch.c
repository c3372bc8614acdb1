/* Has the pictures of the home screen and of the events decoded before a visitor opens them. */
#include "base/hash.h"
#include "kiosk/app/screen.h"
#include "kiosk/state.h"

/* The delay before prefetching. By then the shown screen's own pictures are decoded, and no visitor
 * has finished reading it. */
constexpr int AFTER_MS = 400;

/* Returns a hash of the screen, the content revision and the hour, which together decide what is
 * prefetched. The hour counts because the next event changes with time. Returns 0 on a screen that
 * prefetches nothing. */
static uint64_t make_key(const struct shell *shell)
{
    const struct app *app = &shell->app;
    enum screen_id screen = app_location(app)->screen;
    if (app->setup.catalogue == nullptr || (screen != SCREEN_ATTRACT && screen != SCREEN_HOME)) {
        return 0;
    }
    uint64_t key = hash_word(hash_word(HASH_BEGIN, screen), (uint64_t)shell->revision);
    return hash_word(key, (uint64_t)(app->setup.now / HOUR_S));
}

static void fetch(struct shell *shell, enum screen_id screen)
{
    const struct draw_list *list = foresight_guess(shell->foresight, &shell->app, screen);
    if (list != nullptr) {
        render_prefetch(shell->render, list);
    }
}

void shell_prefetch(struct shell *shell, int64_t now_ms)
{
    struct prefetch *prefetch = &shell->prefetch;
    uint64_t key = make_key(shell);
    if (key != prefetch->key) {
        *prefetch = (struct prefetch){key, key != 0 ? now_ms + AFTER_MS : 0};
    }
    if (prefetch->due_ms == 0 || now_ms < prefetch->due_ms) {
        return;
    }
    prefetch->due_ms = 0;
    /* While a finger is down, the screen that it leads to is already being prepared. */
    if (shell->app.visit.touch.is_down) {
        return;
    }
    if (app_location(&shell->app)->screen == SCREEN_ATTRACT) {
        fetch(shell, SCREEN_HOME);
    } else {
        fetch(shell, SCREEN_ACTIVITIES);
    }
}
