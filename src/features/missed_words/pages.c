/* The staff pages for failed searches. missed_words lists the search words that found nothing and
 * those that staff have linked to content. missed_words/ID[/TAB] offers the content to which the
 * words with that id can be linked. */
#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/search_items.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/search.h"
#include "core/i18n/say.h"
#include "features/missed_words/tally.h"
#include "features/publishing/publication.h"

#define LIST_PATH MISSED_WORDS_PATH

enum tab { TAB_SERVICES, TAB_ACTIVITIES, TAB_REQUESTS, TAB_THINGS, TAB_PAGES, TABS };

static const struct {
    const char *word;
    enum msg label;
} tabs[TABS] = {
    {"services", MSG_SEARCH_KIND_SERVICE}, {"activities", MSG_SEARCH_KIND_SERIES},
    {"requests", MSG_SEARCH_KIND_REQUEST}, {"things", MSG_MISSED_WORDS_TAB_THINGS},
    {"pages", MSG_MISSED_WORDS_TAB_OTHER},
};

/* Returns the page's tab for this kind of content, or TABS if search words cannot be linked to
 * it. */
static enum tab tab_of(enum content_kind kind)
{
    switch (kind) {
    case CONTENT_SERVICE:
        return TAB_SERVICES;
    case CONTENT_SERIES:
    case CONTENT_ROOM:
        return TAB_ACTIVITIES;
    case CONTENT_REQUEST:
        return TAB_REQUESTS;
    case CONTENT_LENDABLE:
    case CONTENT_SUPPLY:
    case CONTENT_AMENITY:
        return TAB_THINGS;
    case CONTENT_PAGE:
    case CONTENT_TEAM:
        return TAB_PAGES;
    default:
        return TABS;
    }
}

/* The data from which the list page and the page of one search are built. */
struct builder {
    struct ledger_call *call;
    json_t *copy; /* the station's content */
    const struct search_item *items;
    size_t items_n;
    const struct tally *tallies;
    size_t tallies_n;
};

static const char *first_line(struct ledger_call *call, const char *text)
{
    return arena_strndup(call->arena, text, strcspn(text, "\n"));
}

static const char *subject_id(struct ledger_call *call, const char *words)
{
    char id[CONTENT_NAME_MAX + 1];
    edit_make_id("words", call->station, words, id);
    return arena_strdup(call->arena, id);
}

static bool is_attached(const struct builder *builder, const struct tally *tally)
{
    return copy_object(builder->copy, content_kind_word(CONTENT_SUBJECT),
                       subject_id(builder->call, tally->words)) != nullptr;
}

/* Returns the page action that publishes the addition or removal of a search subject, which links
 * search words to content. */
static struct ledger_deed *publish(struct ledger_call *call, const json_t *was, const json_t *now,
                                   const char *said)
{
    json_t *edits = json_array();
    struct thing thing = {content_kind_word(CONTENT_SUBJECT),
                          json_word(now != nullptr ? now : was, "id"), "", ""};
    edit_append(edits, &(struct edit){thing, was, now});
    json_t *body =
        json_pack("{ss so sb}", "station", call->station, "edits", edits, "keeps_draft", 1);
    return ledger_deed(call, OP_EDIT, body, nullptr, LIST_PATH, said);
}

/* ---- the list ---- */

static const char *item_name(const struct builder *builder, const char *id)
{
    for (size_t i = 0; i < builder->items_n; i++) {
        if (str_equal(builder->items[i].id, id)) {
            return first_line(builder->call, builder->items[i].title);
        }
    }
    return id;
}

static void add_attached(const struct builder *builder)
{
    struct ledger_call *call = builder->call;
    json_auto_t *subjects = copy_list(builder->copy, content_kind_word(CONTENT_SUBJECT));
    bool has_heading = false;
    for (size_t i = 0; i < json_array_size(subjects); i++) {
        const json_t *subject = json_array_get(subjects, i);
        const char *words = json_word(subject, "zh"), *id = json_word(subject, "id");
        if (json_object_get(subject, "leads_to") == nullptr ||
            !str_equal(id, subject_id(call, words))) {
            continue;
        }
        if (!has_heading) {
            ledger_heading(call, say(call, MSG_MISSED_WORDS_ATTACHED));
            has_heading = true;
        }
        const char *name = item_name(builder, json_word(subject, "leads_to"));
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .label = tally_spell(words, call->arena),
                                               .line = say(call, MSG_MISSED_WORDS_FINDS, name)});
        ledger_add(call,
                   (struct outline_part){.kind = OUTLINE_BUTTON,
                                         .id = LP(call, "detach.%s", id),
                                         .label = say(call, MSG_MISSED_WORDS_DETACH),
                                         .deed = publish(call, subject, nullptr,
                                                         say(call, MSG_MISSED_WORDS_DETACHED))});
    }
}

static const char *describe(struct ledger_call *call, const struct tally *tally)
{
    return say(call, MSG_MISSED_WORDS_VISITS, tally->visits,
               text_day(call->arena, call->lang, tally->last_at));
}

static void show_list(const struct builder *builder)
{
    struct ledger_call *call = builder->call;
    size_t shown = 0;
    ledger_title(call, say(call, MSG_MISSED_WORDS_TITLE),
                 say(call, MSG_MISSED_WORDS_RULE, MISSED_WORDS_DAYS, MISSED_WORDS_VISITS));
    if (call->keys == nullptr) {
        ledger_note(call, OUTLINE_CAUTION, say(call, MSG_MISSED_WORDS_OFFLINE), nullptr);
        return;
    }
    for (size_t i = 0; i < builder->tallies_n; i++) {
        const struct tally *tally = &builder->tallies[i];
        if (!is_attached(builder, tally)) {
            shown++;
            ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                                   .id = LP(call, "words.%s", tally->id),
                                                   .icon = "search",
                                                   .label = tally_spell(tally->words, call->arena),
                                                   .line = describe(call, tally),
                                                   .go = LP(call, LIST_PATH "/%s", tally->id)});
        }
    }
    if (shown == 0) {
        ledger_note(call, OUTLINE_INFO, say(call, MSG_MISSED_WORDS_NONE), nullptr);
    }
    add_attached(builder);
}

/* ---- choosing the item ---- */

static void add_item(struct ledger_call *call, const char *words, const struct search_item *item)
{
    const char *name = first_line(call, item->title);
    json_auto_t *subject = json_pack("{ss ss ss ss}", "id", subject_id(call, words), "station",
                                     call->station, "zh", words, "leads_to", item->id);
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_ROW, .label = name, .line = first_line(call, item->line)});
    ledger_add(
        call, (struct outline_part){
                  .kind = OUTLINE_BUTTON,
                  .id = LP(call, "to.%s.%s", content_kind_word(item->kind), item->id),
                  .label = say(call, MSG_MISSED_WORDS_ATTACH),
                  .deed = publish(call, nullptr, subject, say(call, MSG_MISSED_WORDS_SAID, name))});
}

static void add_dismissal(struct ledger_call *call, const char *words)
{
    struct ledger_deed *deed =
        ledger_deed(call, OP_SEARCH_DISMISS, json_pack("{ss}", "station", call->station),
                    json_pack("{ss}", "words", words), LIST_PATH,
                    say(call, MSG_MISSED_WORDS_DISMISSED, MISSED_WORDS_DAYS));
    deed->erase_days = MISSED_WORDS_DAYS;
    ledger_add(call, (struct outline_part){.kind = OUTLINE_TOOL,
                                           .id = "words.dismiss",
                                           .icon = "close",
                                           .label = say(call, MSG_MISSED_WORDS_DISMISS),
                                           .deed = deed});
}

static void show_choice(const struct builder *builder, const struct tally *tally, enum tab shown)
{
    struct ledger_call *call = builder->call;
    call->page.up = LIST_PATH;
    ledger_title(call, say(call, MSG_MISSED_WORDS_ASK, tally_spell(tally->words, call->arena)),
                 say(call, MSG_MISSED_WORDS_PUBLIC));
    for (int tab = 0; tab < TABS; tab++) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_TAB,
                             .id = LP(call, "tab.%s", tabs[tab].word),
                             .label = say(call, tabs[tab].label),
                             .state = tab == (int)shown ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, LIST_PATH "/%s/%s", tally->id, tabs[tab].word)});
    }
    add_dismissal(call, tally->words);
    for (size_t i = 0; i < builder->items_n; i++) {
        if (tab_of(builder->items[i].kind) == shown) {
            add_item(call, tally->words, &builder->items[i]);
        }
    }
}

/* Shows the page of one missed search. Returns false if the path names no words that staff may
 * see. */
static bool show_words(const struct builder *builder)
{
    struct ledger_call *call = builder->call;
    int tab = 0;
    while (call->args[1][0] != '\0' && tab < TABS && !str_equal(call->args[1], tabs[tab].word)) {
        tab++;
    }
    if (tab == TABS) {
        return false;
    }
    for (size_t i = 0; i < builder->tallies_n; i++) {
        if (str_equal(builder->tallies[i].id, call->args[0]) &&
            !is_attached(builder, &builder->tallies[i])) {
            show_choice(builder, &builder->tallies[i], (enum tab)tab);
            return true;
        }
    }
    return false;
}

static bool show(struct ledger_call *call)
{
    if (!publication_may(call->store, call->member, call->station)) {
        return false;
    }
    struct content_row *rows = nullptr;
    size_t rows_n = store_content(call->store, call->station, call->arena, &rows);
    struct builder builder = {.call = call, .copy = copy_of_rows(rows, rows_n)};
    builder.items =
        search_items(call->arena, call->catalogue, call->station, call->lang, &builder.items_n);
    const struct ledger_asker reader = {call->store, call->keys, call->member, call->now,
                                        call->lang};
    builder.tallies = tally_count(&reader, call->arena, &builder.tallies_n);
    call->page.has_opened = builder.tallies_n > 0;
    bool is_there = true;
    if (call->args[0][0] == '\0') {
        show_list(&builder);
    } else {
        is_there = show_words(&builder);
    }
    json_decref(builder.copy);
    return is_there;
}

/* Adds the menu entry. In a browser, most staff reach this page from the page on kiosk use, so only
 * a greeter, who may not open that page, gets the entry. */
static void offer(struct ledger_call *call)
{
    if ((!call->is_browser || call->member->role == MEMBER_GREETER) &&
        publication_may(call->store, call->member, call->station)) {
        ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                               .id = "ledger.missed_words",
                                               .icon = "search",
                                               .label = say(call, MSG_MISSED_WORDS_TITLE),
                                               .line = say(call, MSG_MISSED_WORDS_LINE),
                                               .go = LIST_PATH});
    }
}

const struct ledger missed_words_pages = {LIST_PATH, offer, nullptr, show};
