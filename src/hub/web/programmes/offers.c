/* The cards from which staff add a programme: a blank one, or a ready-made one that they find by
 * words or by group. */
#include <ctype.h>
#include <stdio.h>

#include "base/str.h"
#include "core/content/load/key_forms.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/msg/setup.h"
#include "hub/web/programmes/page.h"
#include "service/updates/shipped.h"

static const char *lower(struct arena *arena, const char *text)
{
    char *copy = arena_strdup(arena, text + strspn(text, " "));
    for (char *at = copy; *at != '\0'; at++) {
        *at = (unsigned char)*at < 0x80 ? (char)tolower(*at) : *at;
    }
    for (size_t len = strlen(copy); len > 0 && copy[len - 1] == ' '; len--) {
        copy[len - 1] = '\0';
    }
    return copy;
}

bool programme_has_words(const char *text, const char *words, struct arena *arena)
{
    return strstr(lower(arena, text), lower(arena, words)) != nullptr;
}

/* Returns whether `text` contains one of the space-separated `words`. A Latin word must match a
 * whole word, but a Chinese one may be part of a longer one. */
static bool has_word_of(const char *text, const char *words)
{
    char word[64];
    for (size_t len; *words != '\0'; words += len + (words[len] == ' ')) {
        len = strcspn(words, " ");
        (void)snprintf(word, sizeof word, "%.*s", (int)len, words);
        if (len > 0 && ((unsigned char)word[0] < 0x80 ? key_list_has(text, word)
                                                      : strstr(text, word) != nullptr)) {
            return true;
        }
    }
    return false;
}

/* The typed search text, and the subjects that the kiosk's search vocabulary finds in it. */
struct query_words {
    const char *typed;
    const char *subjects, *names; /* the subjects' ids and names, each separated by spaces */
};

static struct query_words read_words(const struct examples *examples, const char *typed)
{
    struct query_words words = {typed, "", ""};
    const struct example *one = nullptr;
    while (typed[0] != '\0' && (one = examples_find(examples, "vocabulary", one)) != nullptr) {
        if (has_word_of(typed, node_word(one->node, "zh")) ||
            has_word_of(typed, node_word(one->node, "en"))) {
            words.subjects = arena_printf(examples->arena, "%s %s", words.subjects, one->id);
            words.names = arena_printf(examples->arena, "%s %s", words.names,
                                       node_word(one->node, "offered_as"));
        }
    }
    return words;
}

static bool is_found(const struct examples *examples, const struct programme *programme,
                     struct query_words words)
{
    const struct node *first =
        examples_find(examples, programme->takes->first->text, nullptr)->node;
    const struct node *name = yaml_get(first, "name"), *found_by = yaml_get(first, "found_by");
    const char *chinese = examples_text(name, LANG_ZH);
    const char *texts =
        arena_printf(examples->arena, "%s %s %s %s %s %s", programme->name, programme->line,
                     chinese, examples_text(name, LANG_EN), examples_text(found_by, LANG_ZH),
                     examples_text(found_by, LANG_EN));
    bool is = strstr(lower(examples->arena, texts), words.typed) != nullptr ||
              has_word_of(words.typed, chinese) || has_word_of(chinese, words.names);
    for (const struct node *one = yaml_first(first, "subjects"); !is && one; one = one->next) {
        is = key_list_has(words.subjects, one->text);
    }
    return is;
}

static const char *link_form(const struct programme_page *page, const char *key)
{
    return arena_printf(page->turn->arena, COUNTER_ROOT PROGRAMMES_FORM "%s?station=%s", key,
                        page->installer.station);
}

static enum msg choose_offer_label(const struct installed *row)
{
    if (row == nullptr) {
        return MSG_EDITOR_ADD_ONE;
    }
    if (row->is_stopped) {
        return MSG_PROGRAMMES_RESTART;
    }
    return MSG_PROGRAMMES_CHANGE;
}

static void put_offer(const struct programme_page *page, struct html *html,
                      const struct programme *programme)
{
    const struct installed *row = installed_find(page->list, programme->key);
    const struct web_button button = {
        html_say(html, choose_offer_label(row)),
        .classes = row == nullptr || row->is_stopped ? "little" : "little plain",
        .href = row == nullptr ? link_form(page, programme->key)
                               : programme_address(page, programme->key, ""),
        .after = html_some(html, "<span class=\"unseen\"> %s</span>", programme->name)};
    html_write(html, "<li><span class=\"grow\"><b>%s</b>%s%s</span>%s</li>\n", programme->name,
               html_some(html, " <span class=\"tag green\">%s</span>",
                         row && !row->is_stopped ? html_say(html, MSG_PROGRAMMES_HAVE) : nullptr),
               html_some(html, "<small>%s</small>", programme->line), markup_button(html, button));
}

/* Writes the links to the groups of ready-made programmes. A URL identifies a group by its first
 * programme, because that is the same in both languages. */
static void put_groups(const struct programme_page *page, struct html *html,
                       const struct programme *chosen)
{
    const struct programme *all = page->examples.programmes;
    html_write(html,
               "<div class=\"body stack close groups\"><small>%s</small><div class=\"choices\">",
               html_say(html, MSG_PROGRAMMES_BY_GROUP));
    for (size_t i = 0; i < page->examples.programmes_len; i++) {
        if (i == 0 || !str_equal(all[i].group, all[i - 1].group)) {
            const char *parameter = arena_printf(html->arena, "group=%s#offers", all[i].key);
            html_write(html, "<a class=\"choice little\" href=\"%s\"%a>%s</a>",
                       programme_list_address(page, parameter),
                       html_attribute(html, "aria-current", chosen == &all[i] ? "true" : nullptr),
                       all[i].group);
        }
    }
    html_write(html, "</div></div>");
}

void programme_put_search(const struct programme_page *page, struct html *html, enum msg label,
                          const char *anchor)
{
    html_write(
        html,
        "<div class=\"body\"><form class=\"search\" action=\"" COUNTER_ROOT COUNTER_CONTENT
        "%s\">%s<input type=\"search\" name=\"words\" aria-label=\"%s\" placeholder=\"%s\"%a>",
        ENCODED(anchor), markup_icon(html, "search"), html_say(html, label), html_say(html, label),
        html_attribute(html, "value", turn_query(page->turn, "words")));
    html_hidden(html, "station", page->installer.station);
    html_write(html, "</form></div>");
}

static bool is_stock(const struct examples *examples, const struct programme *programme)
{
    enum content_kind kind =
        examples_find(examples, programme->takes->first->text, nullptr)->section->kind;
    return kind == CONTENT_LENDABLE || kind == CONTENT_SUPPLY;
}

static bool has_care(const struct examples *examples, const struct programme *programme)
{
    bool has = false;
    for (const struct node *one = programme->takes->first; !has && one != nullptr;
         one = one->next) {
        const struct example *example = examples_find(examples, one->text, nullptr);
        has = example != nullptr && example->section->kind == CONTENT_CARE;
    }
    return has;
}

static void put_blank(struct html *html, const char *icon, const char *address, const char *label,
                      const char *line)
{
    html_write(html,
               "<li>%s<span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>"
               "<small>%s</small></span></li>\n",
               markup_icon(html, icon), address, label, line);
}

static void put_blanks(const struct programme_page *page, struct html *html)
{
    constexpr int COMMON = 3;
    static const enum content_kind kinds[] = {CONTENT_SERIES,  CONTENT_SERVICE,  CONTENT_REQUEST,
                                              CONTENT_ROOM,    CONTENT_LENDABLE, CONTENT_SUPPLY,
                                              CONTENT_AMENITY, CONTENT_QUEUE,    CONTENT_PAGE};
    struct editor_place place = page->place;
    html_card_begin(html, (struct web_card){html_say(html, MSG_PROGRAMMES_CREATE), .id = "create"});
    html_write(html, "<ul class=\"rows\">");
    for (size_t i = 0; i < COMMON; i++) {
        place.kind = kinds[i];
        if (objects_may_create(place.sitting->studio, place.kind)) {
            put_blank(html, editor_find_icon(place.kind, nullptr),
                      place_address(&place, EDITOR_NEW, ""), place_say_new(&place, html->lang),
                      html_say_word(html, "editor_about", content_kind_word(place.kind)));
        }
    }
    place.kind = CONTENT_PAGE;
    put_blank(html, "stamp", place_address(&place, EDITOR_NEW, EDITOR_NEW_ERRAND),
              html_say(html, MSG_ERRAND_PAGE_ADD), html_say(html, MSG_PROGRAMMES_ERRAND_LINE));
    html_write(html, "</ul><div class=\"body groups choices\">");
    for (size_t i = COMMON; i < sizeof kinds / sizeof kinds[0]; i++) {
        place.kind = kinds[i];
        if (objects_may_create(place.sitting->studio, place.kind)) {
            html_write(html, "<a class=\"choice little\" href=\"%s\" aria-label=\"%s %s\">%s%s</a>",
                       place_address(&place, EDITOR_NEW, ""), html_say(html, MSG_EDITOR_ADD_ONE),
                       place_kind_title(&place), markup_icon(html, "plus"),
                       place_kind_title(&place));
        }
    }
    html_write(html, "</div>");
    html_card_end(html);
}

static void put_offers(const struct programme_page *page, struct html *html)
{
    const struct examples *examples = &page->examples;
    const char *typed = turn_query(page->turn, "words"), *group = turn_query(page->turn, "group");
    const struct programme *chosen =
        examples_find_programme(examples, group != nullptr ? group : "");
    struct query_words words =
        read_words(examples, lower(html->arena, typed != nullptr ? typed : ""));
    html_card_begin(html, (struct web_card){html_say(html, MSG_PROGRAMMES_OPEN), .id = "offers"});
    programme_put_search(page, html, MSG_PROGRAMMES_FIND, "#offers");
    bool wants_stock = turn_query(page->turn, "stock") != nullptr;
    bool wants_care = turn_query(page->turn, "care") != nullptr;
    size_t mark = html_mark(html);
    for (size_t i = 0; i < examples->programmes_len; i++) {
        const struct programme *one = &examples->programmes[i];
        if (one->is_dropped) {
            continue;
        }
        bool is_wanted;
        if (words.typed[0] != '\0') {
            is_wanted = is_found(examples, one, words);
        } else if (wants_stock) {
            is_wanted = is_stock(examples, one);
        } else if (wants_care) {
            is_wanted = has_care(examples, one);
        } else {
            is_wanted = chosen != nullptr && str_equal(one->group, chosen->group);
        }
        if (is_wanted) {
            put_offer(page, html, one);
        }
    }
    struct markup rows = html_cut(html, mark);
    if (!markup_is_empty(rows)) {
        html_write(html, "<ul class=\"rows\">%s</ul>", rows);
    } else if (words.typed[0] != '\0') {
        html_write(html, "<p class=\"empty\">%s</p>", html_say(html, MSG_PROGRAMMES_NOT_FOUND));
    }
    put_groups(page, html, chosen);
    html_write(html, "<footer><small>%s</small></footer>", html_say(html, MSG_PROGRAMMES_ABOUT));
    html_card_end(html);
}

/* Writes the cards for adding a blank programme and a ready-made one. After a search or filter, the
 * ready-made ones come first, so that the results are in view. */
void programme_put_additions(const struct programme_page *page, struct html *html)
{
    bool is_looking = turn_query(page->turn, "words") || turn_query(page->turn, "group") ||
                      turn_query(page->turn, "stock") || turn_query(page->turn, "care");
    html_write(html, "<div class=\"stack\">");
    (is_looking ? put_offers : put_blanks)(page, html);
    (is_looking ? put_blanks : put_offers)(page, html);
    html_write(html, "</div>");
}

void programmes_put_found(struct turn *turn, struct html *html, const char *station,
                          const char *typed)
{
    constexpr int ROWS_MAX = 5;
    struct programme_page page = {.turn = turn, .installer.station = station};
    if (shipped_read_examples(turn->counter->shipped, turn->store, turn->lang, turn->arena,
                              &page.examples) != OK) {
        html_write(html, "<li>%s</li>", html_say(html, MSG_PROGRAMMES_UNREADABLE));
        return;
    }
    struct query_words words = read_words(&page.examples, lower(html->arena, typed));
    for (size_t i = 0, n = 0; i < page.examples.programmes_len && n < ROWS_MAX; i++) {
        const struct programme *one = &page.examples.programmes[i];
        if (!one->is_dropped && is_found(&page.examples, one, words)) {
            html_write(
                html,
                "<li><span class=\"grow\"><a class=\"open\" href=\"%s\">%s</a>%s</span></li>\n",
                link_form(&page, one->key), one->name,
                html_some(html, "<small>%s</small>", one->line));
            n++;
        }
    }
}
