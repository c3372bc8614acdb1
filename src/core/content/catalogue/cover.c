#include "core/content/catalogue/cover.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/cover_list.h"
#include "core/content/catalogue/discreet.h"
#include "core/i18n/text.h"

#define NEUTRAL_ICON "calendar"

#define ROW(icons, id) {icons, id},
static const struct {
    const char *icons, *id;
} covers[] = {COVER_LIST(ROW)};
#undef ROW
static const char *const name_words[] = {COVER_WORDS};

size_t cover_count(void)
{
    return sizeof covers / sizeof covers[0];
}

const char *cover_id_at(size_t index)
{
    assert(index < cover_count());
    return covers[index].id;
}

const char *cover_say_name(enum lang lang, const char *id)
{
    return text_word(lang, "key_word.cover", id);
}

static bool lists_icon(const char *icons, const char *icon)
{
    while (icons[0] != '\0') {
        size_t len = strcspn(icons, " ");
        if (strncmp(icons, icon, len) == 0 && icon[len] == '\0') {
            return true;
        }
        icons += len + strspn(icons + len, " ");
    }
    return false;
}

const char *cover_find_by_icon(const char *icon)
{
    for (size_t i = 0; icon != nullptr && i < cover_count(); i++) {
        if (lists_icon(covers[i].icons, icon)) {
            return covers[i].id;
        }
    }
    return nullptr;
}

static bool has_word(const char *name, const char *words)
{
    while (words[0] != '\0') {
        size_t len = strcspn(words, " ");
        for (const char *at = name; *at != '\0'; at++) {
            if (strncmp(at, words, len) == 0) {
                return true;
            }
        }
        words += len + strspn(words + len, " ");
    }
    return false;
}

/* Returns the id of the first cover picture that has a keyword which occurs in the event's Chinese
 * name, or NULL. */
static const char *find_by_name(const char *name)
{
    for (size_t i = 0; name != nullptr && i < cover_count(); i++) {
        if (has_word(name, name_words[i])) {
            return covers[i].id;
        }
    }
    return nullptr;
}

/* Returns the id of the event's cover drawing. An unknown chosen cover counts as no choice, because
 * a newer hub may know more covers. */
static const char *find_drawing(const struct catalogue *catalogue, const struct series *event)
{
    for (size_t i = 0; event->cover != nullptr && i < cover_count(); i++) {
        if (str_equal(covers[i].id, event->cover)) {
            return covers[i].id;
        }
    }
    const struct category *category = catalogue_find_category(catalogue, event->category);
    /* A new event has the neutral icon until staff choose another, so that icon is ignored, and the
     * event's name or category picks the cover. */
    const char *found = str_equal(event->icon, NEUTRAL_ICON) ? find_by_name(event->name.zh)
                                                             : cover_find_by_icon(event->icon);
    if (found == nullptr && category != nullptr) {
        found = cover_find_by_icon(category->icon);
    }
    return found != nullptr ? found : covers[0].id;
}

struct event_cover cover_find(const struct catalogue *catalogue, const struct series *event)
{
    if (series_is_discreet(catalogue, event)) {
        return (struct event_cover){.drawing = covers[0].id, .icon = NEUTRAL_ICON};
    }
    return (struct event_cover){
        .photo = event->photo != nullptr ? catalogue_find_photo(catalogue, event->photo) : nullptr,
        .drawing = find_drawing(catalogue, event),
        .icon = event->icon};
}
