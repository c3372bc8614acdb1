/* The card 今天别忘了 (don't forget today): one row for each task that waits on another page. */
#include <jansson.h>

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/correcting.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/lending.h"
#include "core/store/body.h"
#include "features/lending/shelf.h"
#include "features/lending/shelf_text.h"
#include "features/publishing/publication.h"
#include "hub/web/administration/review_row.h"
#include "hub/web/alerts.h"
#include "hub/web/drafts/draft_forms.h"
#include "hub/web/page_studio.h"
#include "hub/web/today/today.h"
#include "hub/web/updates/updates.h"
#include "service/staff_api/marked.h"

struct reminder {
    const char *kind; /* a CSS class */
    const char *icon, *link, *label;
    const char *line; /* may be NULL */
};

static void put(struct html *html, struct reminder reminder)
{
    const char *icon =
        reminder.icon != nullptr && reminder.icon[0] != '\0' ? reminder.icon : "bell";
    html_write(html,
               "<li class=\"%s\">%s<a class=\"open light grow\" href=\"%s\">%s%s</a>%s</li>\n",
               reminder.kind, markup_icon(html, icon), reminder.link,
               html_some(html, "<span>%s</span>", reminder.label),
               html_some(html, " <small>%s</small>", reminder.line),
               markup_icon_as(html, "next", "i caret"));
}

static void put_count(struct html *html, const char *icon, const char *link, enum msg words,
                      int64_t n)
{
    if (n > 0) {
        put(html, (struct reminder){"to-tell", icon, link, html_say(html, words, n), nullptr});
    }
}

static void put_changed_answers(const struct turn *turn, struct html *html)
{
    const struct desk desk = {.store = turn->store,
                              .now = html->now,
                              .keys = turn->counter->keys,
                              .member = turn->member};
    for (const struct marked_session *one = marked_list_sessions(&desk, html->arena);
         one != nullptr; one = one->next) {
        put(html, (struct reminder){
                      "to-tell", "list",
                      arena_printf(html->arena, COUNTER_ROOT "/participants/%s", one->id),
                      html_say(html, MSG_CORRECTING_MARKED_SESSION,
                               text_in(one->series->name, html->lang),
                               text_moment(html->arena, html->lang, one->starts_at, html->now)),
                      html_say(html, MSG_CORRECTING_MARKED_BOOKINGS, one->bookings)});
    }
}

static void put_unpublished(struct html *html, const struct member *member)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        const struct station *station = &catalogue->stations[i];
        const char *said =
            publication_may(html->store, member, station->id)
                ? studio_reminder(html->store, member, station->id, html->lang, html->arena)
                : nullptr;
        if (said != nullptr) {
            const char *label = member->station[0] != '\0'
                                    ? said
                                    : arena_printf(html->arena, "%s · %s",
                                                   text_in(station->name, html->lang), said);
            put(html, (struct reminder){"unpublished", "board",
                                        studio_link(html->arena, station->id, STUDIO_REVIEW), label,
                                        nullptr});
        }
    }
}

static void put_ledgers(struct html *html, const json_t *overview)
{
    struct arena *arena = html->arena;
    struct outline all = ledger_page_take(json_object_get(overview, "reminders"), arena).outline;
    for (size_t i = 0; i < all.n; i++) {
        const struct outline_part *part = &all.parts[i];
        if (part->tone != OUTLINE_WRONG && part->go != nullptr) {
            put(html, (struct reminder){"reminder", part->icon, ledger_link(arena, part->go),
                                        part->label, part->line});
        }
    }
}

static void put_shelf(struct html *html, const json_t *overview)
{
    struct shelf_sums sums = shelf_take_sums(overview);
    if (sums.out + sums.late + sums.soon + sums.short_of + sums.wrong + sums.away > 0) {
        put(html, (struct reminder){"shelf", "umbrella", COUNTER_ROOT "/shelf",
                                    text_get(html->lang, MSG_SHELF_TITLE),
                                    text_shelf_sums(html->arena, html->lang, &sums)});
    }
}

void today_put_reminders(const struct turn *turn, struct html *html, const json_t *overview,
                         size_t to_ring)
{
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_WEB_REMINDERS), "reminders", .is_live = true});
    size_t before_drafts = html_mark(html);
    draft_put_list(html);
    size_t before_rows = html_mark(html);
    /* Content updates come first if they include official holidays, and otherwise later. Until the
     * holidays are published, visitors can book days that will be called off. */
    struct markup later_updates =
        updates_put_reminders(turn, html) ? MARKUP("") : html_cut(html, before_rows);
    put_count(html, "phone", COUNTER_ROOT "/tell", MSG_COUNTER_TO_TELL,
              row_int(overview, "to_tell"));
    put_count(html, "star", COUNTER_ROOT "/requests?view=call", MSG_WEB_TO_RING, (int64_t)to_ring);
    put_changed_answers(turn, html);
    put_unpublished(html, &turn->member);
    review_put_rows(html, &turn->member);
    put_ledgers(html, overview);
    put_shelf(html, overview);
    html_write(html, "%s", later_updates);
    struct markup rows = html_cut(html, before_rows);
    if (!markup_is_empty(rows)) {
        html_write(html, "<ul class=\"rows\">\n%s</ul>", rows);
    } else if (before_rows == before_drafts) {
        html_write(html, "<p class=\"body muted\">%s</p>", html_say(html, MSG_WEB_REMINDERS_NONE));
    }
    html_card_end(html);
}
