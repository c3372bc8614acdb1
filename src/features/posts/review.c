#include "features/posts/review.h"

#include "core/i18n/msg/teams.h"
#include "core/i18n/text.h"
#include "core/store/internal.h"
#include "features/care/steward.h"
#include "features/roster/content.h"

bool review_asks_about(const struct catalogue *catalogue, const struct warden_link *link,
                       const char *station)
{
    return warden_is_in_post(link, station) && !link->is_answered &&
           catalogue_find_roster(catalogue, station) != nullptr;
}

struct review_counts review_count(const struct mention_search *search,
                                  struct mention_accounts accounts)
{
    struct review_counts counts = {};
    struct care_pairings files =
        care_list_pairings(search->store, search->station, accounts.staff, search->arena);
    struct warden_links wardens = accounts.wardens;
    for (size_t i = 0; i < files.n; i++) {
        counts.uncovered += files.all[i].cover == CARE_UNCOVERED;
        counts.other_grid += files.all[i].cover == CARE_OTHER_GRID;
    }
    for (const struct mention *one = mentions_list_pressing(search, accounts); one != nullptr;
         one = one->next) {
        counts.places++;
    }
    for (size_t i = 0; i < wardens.n; i++) {
        counts.unlinked += review_asks_about(store_catalogue_locked(search->store), &wardens.all[i],
                                             search->station);
    }
    return counts;
}

int64_t review_sum(struct review_counts counts)
{
    return counts.uncovered + counts.other_grid + counts.places + counts.unlinked;
}

const char *review_describe(const struct mention_search *search, struct review_counts counts)
{
    const struct {
        int64_t n;
        enum msg words;
    } parts[] = {{counts.uncovered, MSG_POSTS_WITHOUT_N},
                 {counts.places, MSG_POSTS_PLACES_N},
                 {counts.unlinked, MSG_POSTS_UNLINKED_N},
                 {counts.other_grid, MSG_POSTS_ELSEWHERE_N}};
    struct arena *arena = search->arena;
    const char *line = "";
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].n > 0) {
            line = arena_printf(
                arena, "%s%s%s", line, line[0] != '\0' ? " · " : "",
                text_fmt(arena, search->lang, parts[i].words, text_number(arena, parts[i].n)));
        }
    }
    return line;
}
