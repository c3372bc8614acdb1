/* Finds the URL of the phone page to which a link in a description (service/describe) leads. */
#include "base/url.h"
#include "features/wall/content.h"
#include "hub/public/station/described.h"
#include "service/intent/by_service.h"
#include "service/public/report_code.h"

const char *station_path_of(const struct station_visit *page, enum content_kind kind,
                            const char *id)
{
    const struct wall *wall =
        kind == CONTENT_PAGE ? catalogue_wall_of_page(page->catalogue, page->visit.station->id, id)
                             : nullptr;
    if (wall != nullptr) {
        return station_offers(page, STATION_PAGE_WALLS) ? STATION_PATH(page, "walls/%s", wall->id)
                                                        : nullptr;
    }
    if (kind == CONTENT_SERIES) {
        return station_offers(page, STATION_PAGE_ACTIVITIES)
                   ? STATION_PATH(page, "activities/%s", id)
                   : nullptr;
    }
    if (kind == CONTENT_NOTICE) {
        return station_offers(page, STATION_PAGE_NOTICES)
                   ? STATION_PATH(page, "notices#notice-%s", id)
                   : nullptr;
    }
    return STATION_PATH(page, "services/%s/%s", content_kind_word(kind), id);
}

static const char *find_form(const struct station_visit *page, const struct destination *to)
{
    struct arena *arena = page->visit.html.arena;
    const char *path = station_path_of_form(page, catalogue_find_request(page->catalogue, to->id));
    if (path == nullptr || to->service == nullptr) {
        return path;
    }
    const char *settles = to->service->settles;
    const char *settled = settles[0] != '\0' ? arena_printf(arena, REPORT_SETTLED_QUERY "=%s&",
                                                            url_encode(arena, settles, ""))
                                             : "";
    return arena_printf(arena, "%s?%s" BY_SERVICE_FIELD "=%s", path, settled, to->service->id);
}

static const char *find_function(const struct station_visit *page, enum search_function function)
{
    static const struct {
        const char *word;
        enum station_page needs;
    } pages[FUNCTION_COUNT] = {
        [FUNCTION_ACTIVITIES] = {"activities", STATION_PAGE_ACTIVITIES},
        [FUNCTION_NOTICES] = {"notices", STATION_PAGE_NOTICES},
        [FUNCTION_PUBLIC_BOARD] = {STATION_BOARD_WORD, STATION_PAGE_NOTICES},
        [FUNCTION_TICKETS] = {STATION_MINE_WORD, STATION_PAGE_SERVICES},
        [FUNCTION_ERRANDS] = {"services/errands", STATION_PAGE_SERVICES},
    };
    if (function == FUNCTION_HOURS) {
        return arena_printf(page->visit.html.arena, STATION_PAGES_PATH "%s#hours",
                            page->visit.station->id);
    }
    return pages[function].word != nullptr && station_offers(page, pages[function].needs)
               ? STATION_PATH(page, "%s", pages[function].word)
               : nullptr;
}

static const char *find_path(const struct station_visit *page, const struct destination *to)
{
    switch (to->kind) {
    case LEADS_TO_OBJECT:
        return station_path_of(page, to->of, to->id);
    case LEADS_TO_SESSION:
        return station_path_of(page, CONTENT_SERIES, to->id);
    case LEADS_TO_FORM:
        return find_form(page, to);
    case LEADS_TO_FUNCTION:
        if (to->function == FUNCTION_PUBLIC_BOARD && to->id != nullptr) {
            return STATION_PATH(page, STATION_BOARD_WORD "/%s", to->id);
        }
        return find_function(page, to->function);
    default:
        return nullptr;
    }
}

const char *station_link_to(const struct station_visit *page, const struct destination *to)
{
    if (to->kind == LEADS_TO_CALL) {
        return html_address(page->visit.html.arena, "tel:%s", to->id);
    }
    const char *path = find_path(page, to);
    return path != nullptr ? public_link(&page->visit, path) : nullptr;
}
