#include "kiosk/precompute/speak_texts.h"

#include <stdlib.h>
#include <string.h>

#include "core/content/catalogue/fact_table.h"
#include "core/content/catalogue/promise_words.h"
#include "core/i18n/table.h"
#include "core/i18n/text.h"
#include "features/lending/content.h"
#include "features/riders/content.h"

enum { FIRST_CAP = 1024 };

static void add_string(struct speak_texts *out, const char *text)
{
    if (text[0] == '\0') {
        return;
    }
    if (out->n == out->cap) {
        const char **more = arena_array(&out->arena, 2 * out->cap, sizeof *more);
        memcpy(more, out->texts, out->n * sizeof *more);
        out->texts = more;
        out->cap *= 2;
    }
    out->texts[out->n++] = arena_strdup(&out->arena, text);
}

static void add(struct speak_texts *out, struct text text)
{
    add_string(out, text_in(text, out->lang));
}

static void add_facts(struct speak_texts *out, const struct facts *facts)
{
    const struct listed_facts list = fact_table_list(facts, FACT_ON_PAGE);
    for (size_t i = 0; i < list.n; i++) {
        add(out, list.all[i].text);
    }
}

static void add_series(struct speak_texts *out, const struct series *series, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        add(out, series[i].name);
        add(out, series[i].shown);
        add(out, series[i].line);
        add_facts(out, &series[i].facts);
    }
}

static void add_request(struct speak_texts *out, const struct station *station,
                        const struct request_kind *kind)
{
    add(out, kind->name);
    add(out, kind->shown);
    add(out, kind->line);
    add_facts(out, &kind->facts);
    for (size_t i = 0; i < kind->fields_len; i++) {
        add(out, kind->fields[i].label);
        add(out, kind->fields[i].hint);
        for (size_t k = 0; k < kind->fields[i].options_len; k++) {
            add(out, kind->fields[i].options[k].name);
        }
    }
    for (size_t i = 0; i < kind->urgencies_len; i++) {
        add(out, kind->urgencies[i].name);
        /* These are the words that remain after all planned changes. */
        add_string(out, promise_words_say(station, &kind->urgencies[i], INT64_MAX / 2, out->lang,
                                          &out->arena));
    }
}

static void add_offers(struct speak_texts *out, const struct catalogue *catalogue,
                       const char *station)
{
    add_series(out, catalogue->series, catalogue->series_len);
    add_series(out, catalogue->rooms, catalogue->rooms_len);
    for (size_t i = 0; i < catalogue->services_len; i++) {
        add(out, catalogue->services[i].name);
        add(out, catalogue->services[i].line);
        add_facts(out, &catalogue->services[i].facts);
    }
    for (size_t i = 0; i < catalogue->requests_len; i++) {
        add_request(out, catalogue_find_station(catalogue, station), &catalogue->requests[i]);
    }
    for (size_t i = 0; i < catalogue->categories_len; i++) {
        add(out, catalogue->categories[i].name);
    }
    for (size_t i = 0; i < catalogue->menus_len + catalogue->seasons_len; i++) {
        const struct menu *menu = i < catalogue->menus_len
                                      ? &catalogue->menus[i]
                                      : &catalogue->seasons[i - catalogue->menus_len];
        add(out, menu->greeting);
        for (size_t k = 0; k < menu->items_len; k++) {
            add(out, menu->items[k].name);
            add(out, menu->items[k].line);
        }
    }
}

static void add_card(struct speak_texts *out, const struct policy_card *card)
{
    for (size_t i = 0; i < card->questions_len; i++) {
        const struct policy_question *question = &card->questions[i];
        add(out, question->label);
        add(out, question->hint);
        add(out, question->otherwise);
        for (size_t k = 0; k < question->answers_len; k++) {
            add(out, question->answers[k].name);
        }
    }
}

static void add_pages(struct speak_texts *out, const struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        const struct page *page = &catalogue->pages[i];
        /* Hundreds of errands would take hours, so they are synthesised when they are opened. */
        if (page->is_errand && page->sections_len + page->card.questions_len == 0) {
            continue;
        }
        add(out, page->name);
        add(out, page->line);
        add_card(out, &page->card);
        for (size_t k = 0; k < page->sections_len; k++) {
            add(out, page->sections[k].heading);
            add(out, page->sections[k].body);
        }
    }
    for (size_t i = 0; i < catalogue->grids_len; i++) {
        const struct grid *grid = &catalogue->grids[i];
        const struct text all[] = {grid->name,    grid->portrait,      grid->plan,
                                   grid->steward, grid->steward_hours, grid->lately};
        for (size_t k = 0; k < sizeof all / sizeof all[0]; k++) {
            add(out, all[k]);
        }
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_AMENITY); i++) {
        add(out, catalogue_amenities(catalogue)[i].name);
        add(out, catalogue_amenities(catalogue)[i].line);
    }
    for (size_t i = 0; i < catalogue_len(catalogue, CONTENT_SUPPLY); i++) {
        add(out, catalogue_supplies(catalogue)[i].whom);
    }
    const struct article *article;
    for (size_t i = 0; (article = catalogue_article(catalogue, i)) != NULL; i++) {
        add(out, article->name);
        add(out, article->line);
        add(out, article->instead);
    }
    for (size_t i = 0; i < catalogue->notices_len; i++) {
        add(out, catalogue->notices[i].title);
        add(out, catalogue->notices[i].body);
    }
    for (size_t i = 0; i < catalogue->changes_len; i++) {
        add(out, catalogue->changes[i].why);
        add(out, catalogue->changes[i].where);
    }
    for (size_t i = 0; i < catalogue->texts_len; i++) {
        add(out, catalogue->texts[i].text);
    }
}

static void add_words(struct speak_texts *out, const struct catalogue *catalogue)
{
    out->words_n = catalogue->readings_len;
    out->words = arena_array(&out->arena, out->words_n, sizeof *out->words);
    for (size_t i = 0; i < out->words_n; i++) {
        out->words[i] =
            (struct reading_word){arena_strdup(&out->arena, catalogue->readings[i].word),
                                  arena_strdup(&out->arena, catalogue->readings[i].pinyin)};
    }
}

/* A recording for this station alone goes before one for all, so it stands behind it. */
static void add_recordings(struct speak_texts *out, const struct catalogue *catalogue,
                           const char *station)
{
    out->recordings = arena_array(&out->arena, catalogue->recordings_len, sizeof *out->recordings);
    for (int own = 0; own < 2; own++) {
        for (size_t i = 0; i < catalogue->recordings_len; i++) {
            const struct recording *at = &catalogue->recordings[i];
            if (strcmp(at->station, own ? station : "") != 0) {
                continue;
            }
            out->recordings[out->recordings_n++] =
                (struct recording){.text = arena_strdup(&out->arena, at->text),
                                   .file = arena_strdup(&out->arena, at->file),
                                   .hash = arena_strdup(&out->arena, at->hash),
                                   .station = "",
                                   .lang = at->lang};
        }
    }
}

const struct recording *speak_texts_recording(const struct speak_texts *texts, enum lang lang,
                                              const char *text)
{
    for (size_t i = texts ? texts->recordings_n : 0; i-- > 0;) {
        if (texts->recordings[i].lang == lang && strcmp(texts->recordings[i].text, text) == 0) {
            return &texts->recordings[i];
        }
    }
    return NULL;
}

void speak_texts_make(const struct catalogue *catalogue, const char *station, enum lang lang,
                      struct speak_texts **out)
{
    struct speak_texts *made = xalloc(sizeof *made);
    *made = (struct speak_texts){.lang = lang, .cap = FIRST_CAP};
    made->texts = arena_array(&made->arena, made->cap, sizeof *made->texts);
    for (size_t i = 0; i < lang_rows_len; i++) {
        add_string(made, lang_rows[i].texts[lang]);
    }
    made->messages_n = made->n;
    if (catalogue) {
        add_offers(made, catalogue, station);
        add_pages(made, catalogue);
        add_words(made, catalogue);
        add_recordings(made, catalogue, station);
    }
    *out = made;
}

void speak_texts_destroy(struct speak_texts *texts)
{
    if (!texts) {
        return;
    }
    struct arena arena = texts->arena;
    arena_fini(&arena);
    free(texts);
}
