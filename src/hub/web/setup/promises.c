#include "hub/web/setup/promises.h"

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/catalogue/promise_words.h"
#include "core/content/catalogue/week_json.h"
#include "core/content/diff/describe.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/setup.h"
#include "features/studio/new_promises.h"

/* The list of added content shows objects of these kinds first, in this order, and then all other
 * kinds. */
static const enum content_kind first_kinds[] = {CONTENT_STATION, CONTENT_SERVICE, CONTENT_SERIES,
                                                CONTENT_ROOM,    CONTENT_TEAM,    CONTENT_REQUEST};

static const uint64_t unnamed_kinds =
    KIND(SUBJECT) | KIND(CALENDAR) | KIND(LIMITS) | KIND(NAMES) | KIND(READINGS) | KIND(SOUNDS) |
    KIND(TEXT) | KIND(PICTURE) | KIND(PHOTO) | KIND(ESTATE) | KIND(STAFF) | KIND(FIGURE) |
    KIND(CATEGORY) | KIND(HARDSHIP) | KIND(ESCALATION) | KIND(ORIGIN) | KIND(LOOK);
/* Kinds of content that only staff see. They have no texts for residents, so the list of added
 * content shows only their names. */
static const uint64_t staff_kinds =
    KIND(OVERVIEW) | KIND(REPORT) | KIND(JOT) | KIND(HELP) | KIND(SENSOR);

struct listing {
    struct html *html;
    struct wording wording;
    /* Only `week` is set, because the wording of a promised deadline depends on the opening
     * hours. */
    struct station station;
    const json_t *before;
};

static const char *join(struct arena *arena, const char *list, const char *more)
{
    if (more[0] == '\0') {
        return list;
    }
    if (list[0] == '\0') {
        return more;
    }
    return arena_printf(arena, "%s / %s", list, more);
}

static const char *name_object(const struct wording *wording, const char *kind,
                               const json_t *object)
{
    bool has_name = json_object_get(object, "name") != nullptr || str_equal(kind, "menu") ||
                    str_equal(kind, "season") || str_equal(kind, "notice");
    const char *word = text_word(wording->lang, "file_kind", kind);
    return has_name || word == nullptr ? words_with_kind(wording, kind, object) : word;
}

/* Adds every bilingual text nested in `value`, in the language `lang`, as a key of the set `texts`.
 * Texts under "found_by" are skipped, because they are search keywords that visitors never see. */
static void collect_texts(const json_t *value, enum lang lang, json_t *texts)
{
    const char *key;
    json_t *member;
    if (json_word(value, "zh")[0] != '\0') {
        json_object_set_new(texts, json_text(value, lang), json_true());
    }
    for (size_t i = 0; i < json_array_size(value); i++) {
        collect_texts(json_array_get(value, i), lang, texts);
    }
    json_object_foreach((json_t *)value, key, member)
    {
        collect_texts(str_equal(key, "found_by") ? nullptr : member, lang, texts);
    }
}

/* Returns an <li> for each text that the object's new version `now` has and its old version `was`
 * lacks. Texts contained in `said`, the heading and summary already shown for the object, are
 * skipped. */
static struct markup list_new_texts(const struct listing *listing, const json_t *was,
                                    const json_t *now, const char *said)
{
    struct html *html = listing->html;
    json_t *old = json_object(), *texts = json_object(), *unused;
    const struct station *station =
        json_object_get(now, "urgencies") || json_object_get(now, "target") ? &listing->station
                                                                            : nullptr;
    const char *text;
    size_t mark = html_mark(html);
    collect_texts(was, html->lang, old);
    collect_texts(now, html->lang, texts);
    json_object_foreach(texts, text, unused)
    {
        const char *shown = promise_words_fit(station, text, html->now, html->arena);
        if (json_object_get(old, text) == nullptr && strstr(said, shown) == nullptr) {
            html_write(html, "<li>%s</li>", shown);
        }
    }
    json_decref(old);
    json_decref(texts);
    return html_cut(html, mark);
}

static void put_object(const struct listing *listing, const char *kind, const json_t *was,
                       const json_t *now)
{
    struct html *html = listing->html;
    const struct wording *wording = &listing->wording;
    const struct edit creation = {{kind, json_word(now, "id"), "", ""}, nullptr, now};
    const char *name = name_object(wording, kind, now);
    const char *line = "";
    if (was == nullptr) {
        line = str_equal(kind, "station")
                   ? describe_week(wording, json_object_get(now, "week"))
                   : new_promises_append(wording, &listing->station, &creation, "");
    }
    struct markup texts =
        list_new_texts(listing, was, now, arena_printf(html->arena, "%s\n%s", name, line));
    html_write(html, "<li class=\"promise\"><div class=\"grow\"><b>%s</b>%s",
               was != nullptr ? html_say(html, MSG_PROGRAMMES_GROWS, name) : name,
               html_some(html, "<small>%s</small>", line));
    if (!markup_is_empty(texts)) {
        html_write(html, "<details%a><summary>%s %s</summary><ul>%s</ul></details>",
                   html_flag(was != nullptr, "open"), html_say(html, MSG_PROGRAMMES_ALSO_TOLD),
                   markup_icon_as(html, "down", "i caret"), texts);
    }
    html_write(html, "</div></li>\n");
}

/* Writes a list item for each new or changed object of this kind, and returns "". For a kind that
 * only staff see (staff_kinds), writes nothing and returns the objects' names instead. */
static const char *put_kind(const struct listing *listing, enum content_kind kind)
{
    const struct wording *wording = &listing->wording;
    const char *word = content_kind_word(kind), *names = "";
    json_auto_t *all = (unnamed_kinds >> kind & 1U) == 0 ? copy_list(wording->copy, word) : nullptr;
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *now = json_array_get(all, i);
        const json_t *was = copy_object(listing->before, word, json_word(now, "id"));
        if (was != now && (staff_kinds >> kind & 1U) != 0) {
            names = join(wording->arena, names, name_object(wording, word, now));
        } else if (was != now) {
            put_object(listing, word, was, now);
        }
    }
    return names;
}

static const char *list_reused(const struct wording *wording, const json_t *reused)
{
    const char *names = "";
    for (size_t i = 0; i < json_array_size(reused); i++) {
        const char *name = json_string_value(json_array_get(reused, i));
        const char *kind = arena_strndup(wording->arena, name, strcspn(name, "/"));
        if ((unnamed_kinds >> thing_kind(&(struct thing){.kind = kind}) & 1U) == 0) {
            names = join(wording->arena, names,
                         name_object(wording, kind, json_object_get(wording->copy, name)));
        }
    }
    return names;
}

void promises_put_left_out(struct html *html, const struct addition *addition)
{
    for (size_t i = 0; i < json_array_size(addition->left_out); i++) {
        const json_t *name = json_object_get(json_array_get(addition->left_out, i), "name");
        html_notice(html, "warn",
                    html_say(html, MSG_PROGRAMMES_NO_ROOM, json_text(name, html->lang)));
    }
}

void promises_put(struct html *html, const json_t *before, const struct addition *addition)
{
    struct opening_week week;
    json_t *stations = copy_list(addition->content, "station");
    bool has_week = week_read_json(json_object_get(json_array_get(stations, 0), "week"), &week);
    json_decref(stations);
    const struct listing listing = {html,
                                    {store_mechanisms(html->store), addition->content, html->lang,
                                     day_of_instant(html->now), html->arena},
                                    {.week = has_week ? &week : nullptr},
                                    before};
    const char *for_staff = "", *reused = list_reused(&listing.wording, addition->reused);
    uint64_t done = 0;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < sizeof first_kinds / sizeof first_kinds[0]; i++) {
        (void)put_kind(&listing, first_kinds[i]);
        done |= UINT64_C(1) << first_kinds[i];
    }
    for (enum content_kind kind = 0; kind < CONTENT_KIND_COUNT; kind++) {
        if ((done >> kind & 1U) == 0) {
            for_staff = join(html->arena, for_staff, put_kind(&listing, kind));
        }
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(html, "<div class=\"card promises\"><ul class=\"rows\">%s</ul></div>\n", rows);
    }
    if (before != nullptr && reused[0] != '\0') {
        html_notice(html, "", html_say(html, MSG_PROGRAMMES_REUSED, reused));
    }
    if (for_staff[0] != '\0') {
        html_notice(html, "", html_say(html, MSG_PROGRAMMES_FOR_STAFF, for_staff));
    }
}
