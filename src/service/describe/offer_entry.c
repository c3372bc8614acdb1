#include "service/describe/offer_entry.h"

#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/groups.h"
#include "core/content/catalogue/namesakes.h"
#include "core/content/catalogue/services.h"
#include "features/riders/content.h"
#include "features/teams/content.h"
#include "service/describe/notice.h"
#include "service/describe/time_limit.h"

/* A content object's icon, name and subtitle. The icon is NULL if the content lacks the object. */
struct entry_texts {
    const char *icon;
    struct text name, line;
};

#define TEXTS_OF(object)                                                                           \
    ((object) != nullptr ? (struct entry_texts){(object)->icon, (object)->name, (object)->line}    \
                         : (struct entry_texts){})

static struct entry_texts find_texts(const struct describer *by, enum content_kind kind,
                                     const char *id)
{
    switch (kind) {
    case CONTENT_AMENITY:
        const struct amenity *amenity = catalogue_find_amenity(by->catalogue, id);
        return TEXTS_OF(amenity);
    case CONTENT_TEAM:
        const struct team *team = catalogue_find_team(by->catalogue, id);
        return TEXTS_OF(team);
    case CONTENT_QUEUE:
        const struct queue *queue = catalogue_find_queue(by->catalogue, id);
        return TEXTS_OF(queue);
    case CONTENT_PLAN:
        const struct ground_plan *plan = catalogue_find_plan(by->catalogue, by->station->id);
        return plan != nullptr ? (struct entry_texts){"map", plan->name, {"", ""}}
                               : (struct entry_texts){};
    default:
        const struct groupable *thing = groups_find(by->catalogue, kind, id);
        return TEXTS_OF(thing);
    }
}

const char *offer_entry_name(const struct describer *by, enum content_kind kind, const char *id)
{
    const struct entry_texts texts = find_texts(by, kind, id);
    return texts.icon != nullptr ? describe_text(by, texts.name) : "";
}

static const char *say_line(const struct describer *by, const struct offer_news *news,
                            const struct destination *to, struct text line)
{
    const struct catalogue *catalogue = by->catalogue;
    if (to->of == CONTENT_SERVICE) {
        return describe_text(by, services_read_line(catalogue,
                                                    catalogue_find_service(catalogue, to->id),
                                                    by->station->id));
    }
    if (to->of == CONTENT_REQUEST) {
        return time_limit_say_line(by, news, catalogue_find_request(catalogue, to->id),
                                   describe_text(by, line));
    }
    instant start = to->of == CONTENT_SERIES
                        ? namesakes_find_start(catalogue, by->station->id, to->id, by->now)
                        : 0;
    return start != 0 ? text_moment(by->arena, by->lang, start, by->now) : describe_text(by, line);
}

struct description_line describe_offer_entry(const struct describer *by,
                                             const struct offer_news *news, enum content_kind kind,
                                             const char *id)
{
    const struct catalogue *catalogue = by->catalogue;
    const struct entry_texts texts = find_texts(by, kind, id);
    struct description_line entry = {SAYS_ENTRY, .id = arena_printf(by->arena, "item.%s", id),
                                     .to = {LEADS_TO_OBJECT, kind, .id = id}};
    for (size_t i = 0; kind == CONTENT_NOTICE && i < catalogue->notices_len; i++) {
        if (str_equal(catalogue->notices[i].id, id)) {
            return describe_notice_entry(by, &catalogue->notices[i]);
        }
    }
    const struct series *event =
        kind == CONTENT_SERIES ? catalogue_find_series(catalogue, id) : nullptr;
    if (event != nullptr) {
        entry.cover = cover_find(catalogue, event);
    }
    if (texts.icon != nullptr) {
        const char *line = say_line(by, news, &entry.to, texts.line);
        entry.icon = texts.icon;
        entry.label = describe_text(by, texts.name);
        entry.value = line[0] != '\0' ? line : nullptr;
    }
    return entry;
}
