#include "kiosk/screens/browse/found.h"

#include <string.h>
#include <strings.h>

#include "base/str.h"
#include "core/i18n/msg/common.h"
#include "core/i18n/msg/kiosk.h"
#include "core/i18n/msg/search.h"
#include "features/lending/content.h"
#include "kiosk/app/card.h"
#include "kiosk/app/promise.h"
#include "kiosk/app/scan.h"
#include "kiosk/app/speak.h"
#include "kiosk/layout/described.h"
#include "kiosk/layout/destination.h"
#include "service/describe/search_results.h"

/* Returns whether the visitor is searching for the language that is already shown. That language's
 * name is the label of the language switch in the other language. */
static bool asks_for_shown_language(const struct app *app)
{
    const char *name = text_get(app->visit.lang == LANG_ZH ? LANG_EN : LANG_ZH, MSG_LANG_SWITCH);
    const char *typed = app->visit.finder.typed;
    size_t len = strlen(typed) < strlen(name) ? strlen(typed) : strlen(name);
    return len > 0 && strncasecmp(typed, name, len) == 0;
}

bool found_can_open(const struct app *app, const struct search_hit *hit)
{
    switch (hit->function) {
    case FUNCTION_CALL:
        return call_is_offered(app);
    case FUNCTION_SPEAK:
    case FUNCTION_LOUDER:
    case FUNCTION_QUIETER:
        return app->setup.can_speak;
    case FUNCTION_LANG:
        return !asks_for_shown_language(app);
    case FUNCTION_REACH:
        return app->style.orientation == PORTRAIT;
    case FUNCTION_LENDING:
        return catalogue_lends(app->setup.catalogue, app->setup.station) ||
               app->model.lending.returnable_n > 0;
    default:
        return true;
    }
}

bool found_is_opened_by(const struct app *app, const struct action *action)
{
    const struct finder *finder = &app->visit.finder;
    for (const struct search_hit *hit = finder->hits; hit < finder->hits + finder->n; hit++) {
        const struct action own = destination_find_action(
            &(struct destination){LEADS_TO_FUNCTION, .function = hit->function});
        if (hit->function != FUNCTION_NONE ? action->kind == own.kind && action->arg == own.arg
                                           : action->kind == ACT_GO && action->ref != nullptr &&
                                                 str_equal(action->ref, hit->id)) {
            return true;
        }
    }
    return false;
}

/* Adds the current setting, such as the volume, to the search result for one of the kiosk's own
 * functions. If the function is switched on, the row is named after what a tap would do now, like
 * the kiosk's own button for it. */
static void add_setting(const struct canvas *canvas, enum search_function function, struct row *row)
{
    const struct visit *visit = &canvas->app->visit;
    row->tag.label = T(canvas, MSG_SEARCH_KIND_FUNCTION);
    if (function == FUNCTION_TICKETS) {
        row->line = T(canvas, MSG_SEARCH_TICKETS_LINE);
    } else if (function == FUNCTION_LOUDER || function == FUNCTION_QUIETER) {
        row->line =
            TF(canvas, MSG_SEARCH_VOLUME_LINE, TN(canvas, visit->volume), TN(canvas, VOLUME_MOST));
    } else if (function == FUNCTION_LARGE && visit->type_scale == SCALE_LARGE) {
        row->title = T(canvas, MSG_NAV_NORMAL);
        row->line = T(canvas, MSG_SEARCH_LARGE_LINE);
    } else if (function == FUNCTION_THEME && visit->theme != THEME_LIGHT) {
        row->title = T(canvas, MSG_NAV_COLOURS);
    } else if (function == FUNCTION_REACH && visit->reach != REACH_NORMAL) {
        row->title = T(canvas, MSG_NAV_RAISE);
    } else if (function == FUNCTION_SPEAK && speak_is_reading(canvas->app)) {
        row->title = T(canvas, MSG_NAV_HUSH);
    }
}

const char *found_name(struct app *app, const struct search_hit *hit)
{
    const struct describer by = described_by_model(app);
    return search_results_name(&by, hit);
}

size_t found_rows(const struct canvas *canvas, struct row **out)
{
    const struct finder *finder = &canvas->app->visit.finder;
    const struct describer by = described_by(canvas);
    const struct offer_news news = promise_read_news(canvas->app);
    struct row *rows = *out = arena_array(canvas->arena, finder->n, sizeof *rows);
    size_t n = 0;
    for (size_t i = 0; by.station != nullptr && i < finder->n; i++) {
        const struct search_hit *hit = &finder->hits[i];
        const struct description_line entry = describe_search_result(&by, &news, hit);
        if (entry.label == nullptr) {
            continue;
        }
        rows[n] = described_make_row(canvas, &entry);
        if (hit->function != FUNCTION_NONE) {
            add_setting(canvas, hit->function, &rows[n]);
        }
        rows[n++].tag.tone = TONE_ACCENT;
    }
    return n;
}
