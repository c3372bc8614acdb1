/* Gives memory back to the system between visits, when no visitor waits for the kiosk. */
#include <malloc.h>

#include "kiosk/app/visit.h"
#include "kiosk/state.h"

/* The delay between the end of a visit and releasing memory. By then the text entry thread has
 * closed its models, and a visitor who continues has touched the screen again. */
constexpr int TRIM_AFTER_MS = 1000;

void shell_rest(struct shell *shell, int64_t now_ms)
{
    struct rest *rest = &shell->rest;
    struct typing *typing = &shell->app.visit.typing;
    if (visit_is_on(&shell->app)) {
        *rest = (struct rest){.is_visited = true};
        return;
    }
    if (rest->is_visited) {
        *rest = (struct rest){.left_ms = now_ms, .trim_ms = now_ms + TRIM_AFTER_MS};
    }
    /* Close the text entry models after an idle time. The end of a visit normally closes them, but
     * it is not triggered when a visitor walks away from the home screen. */
    if (shell->entry != nullptr && typing->was_asked &&
        now_ms - rest->left_ms >= IDLE_AFTER_S * 1000) {
        typing->was_asked = false;
        entry_thread_ask(shell->entry, shell->station,
                         &(struct entry_query){.ask = ENTRY_ASK_CLOSE});
        rest->trim_ms = now_ms + TRIM_AFTER_MS;
    }
    if (rest->trim_ms != 0 && now_ms >= rest->trim_ms) {
        rest->trim_ms = 0;
        render_trim(shell->render);
        (void)malloc_trim(0);
    }
}
