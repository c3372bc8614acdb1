/* Tests that catalogues which share their parsed guide pages equal catalogues which parse every
 * content row themselves, while generated edits change the pages of the guide to official
 * errands. */
#include "support/check.h"

#include <pthread.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/catalogue/parsed_rows.h"
#include "core/content/diff/copy.h"
#include "core/content/diff/copy_catalogue.h"
#include "service/registry/features.h"

constexpr int PAGES = 40;
constexpr int EDITS = 150;
constexpr int THREADS = 3;

/* The text of each page's content row, indexed by the number in the page's id. It is NULL for a
 * removed page. */
struct edited {
    const char *texts[PAGES];
    uint32_t seed;
    struct arena arena;
};

static uint32_t draw(struct edited *edited, uint32_t below)
{
    edited->seed = edited->seed * 1664525U + 1013904223U;
    return (edited->seed >> 8) % below;
}

static const char *draw_name(struct edited *edited)
{
    static const char *const starts[] = {"医", "医保", "医保卡", "医保报销", "居住证", "居住登记"};
    static const char *const ends[] = {"", "补办", "变更", "A"};
    const char *start = starts[draw(edited, 6)];
    return arena_printf(&edited->arena, "%s%s", start, ends[draw(edited, 4)]);
}

static void write_page(struct edited *edited, uint32_t number)
{
    json_t *card = json_pack("{s:o, s:o}", "topic", json_sprintf("类%u", draw(edited, 5)), "note",
                             json_sprintf("注%u", draw(edited, 1000)));
    json_auto_t *page = json_pack("{s:o, s:o}", "id", json_sprintf("p%u", number), "card", card);
    json_object_set_new(page, "name", json_string(draw_name(edited)));
    json_object_set_new(page, "found_by", json_string(draw_name(edited)));
    json_object_set_new(page, "order", json_integer(draw(edited, 9)));
    json_object_set_new(page, "category", json_sprintf("c%u", draw(edited, 3)));
    json_object_set_new(page, "station", json_string(draw(edited, 2) ? "s1" : ""));
    if (draw(edited, 2)) {
        json_object_set_new(card, "checked", json_string("2026-12-01"));
    }
    if (draw(edited, 6) == 0) {
        json_object_set_new(card, "replaces",
                            json_pack("[o]", json_sprintf("p%u", draw(edited, PAGES))));
    }
    if (draw(edited, PAGES) == 0) {
        json_object_set_new(page, "photo", json_string("door"));
        json_object_set_new(page, "subjects", json_pack("[s]", "age"));
    }
    edited->texts[number] = content_object_to_row("page", page, &edited->arena);
}

/* Applies round `step` of the generated edits, fills `rows` with the resulting content and returns
 * their number. Round 0 adds every page. Later ones rewrite or remove a page, and the middle one
 * removes half of them. */
static size_t make_rows(struct edited *edited, int step, struct content_row rows[PAGES + 1])
{
    size_t n = 0;
    uint32_t chosen = draw(edited, PAGES);
    rows[n++] = (struct content_row){"photo", "door", "{\"id\":\"door\"}"};
    for (uint32_t i = 0; i < PAGES; i++) {
        if ((step == EDITS / 2 && i % 2 == 0) || (i == chosen && step % 5 == 4)) {
            edited->texts[i] = nullptr;
        } else if (step == 0 || i == chosen) {
            write_page(edited, i);
        }
        if (edited->texts[i] != nullptr) {
            rows[n++] = (struct content_row){"page", arena_printf(&edited->arena, "p%u", i),
                                             edited->texts[i]};
        }
    }
    return n;
}

static const char *describe(const struct catalogue *catalogue, struct arena *arena)
{
    const char *text = catalogue->photos[0].is_used ? "used" : "unused";
    for (size_t i = 0; i < catalogue->pages_len; i++) {
        const struct page *page = &catalogue->pages[i];
        const struct groupable *thing = groups_find(catalogue, CONTENT_PAGE, page->id);
        text = arena_printf(arena, "%s\n%s %s %s %s %d %s %s %s %s", text, page->id, page->station,
                            page->name.zh, page->card.facts[ERRAND_NOTE].zh,
                            (int)page->card.checked, errands_resolve(page, "s1")->id,
                            errands_resolve(page, "s2")->id, thing->name.zh, thing->category);
    }
    for (size_t i = 0; i < catalogue->subject_references_len; i++) {
        text = arena_printf(arena, "%s %s", text, catalogue->subject_references[i].id);
    }
    return text;
}

struct run {
    struct parsed_rows *shared;
    uint32_t seed;
    int differences, shared_pages;
};

/* Returns whether an editor's draft of the content gives the same catalogue with and without
 * sharing parsed rows. A draft uses the shared objects, except for the one that it changes. */
static bool is_draft_same(struct run *run, const struct content_row *rows, size_t n,
                          struct arena *arena)
{
    json_auto_t *copy = json_object();
    struct catalogue quick, plain;
    for (size_t i = 0; i < n; i++) {
        json_object_set_new(copy, arena_printf(arena, "%s/%s", rows[i].kind, rows[i].id),
                            parsed_rows_get(run->shared, &rows[i]));
    }
    json_auto_t *name = json_string("草稿");
    bool is_same = copy_set(copy, &(struct thing){"page", rows[n - 1].id, "", "name"}, name) &&
                   copy_load_known(mechanisms, copy, run->shared, 1, arena, &quick) == OK &&
                   copy_load_catalogue(mechanisms, copy, 1, arena, &plain) == OK;
    return is_same && str_equal(describe(&quick, arena), describe(&plain, arena));
}

/* Thread function: after each generated edit, compares the catalogue built with shared pages and
 * the one built without. The first catalogue that was built must also stay unchanged while its
 * pages are replaced. */
static void *compare_edits(void *argument)
{
    struct run *run = argument;
    struct edited edited = {.seed = run->seed};
    struct catalogue first = {};
    const char *first_text = nullptr;
    for (int step = 0; step < EDITS && run->differences == 0; step++) {
        struct content_row rows[PAGES + 1];
        struct catalogue quick, plain;
        SCOPED_ARENA scratch = {};
        char why[200];
        size_t n = make_rows(&edited, step, rows);
        parsed_rows_trim(run->shared, n);
        if (catalogue_load_known(mechanisms, rows, n, nullptr, run->shared, 1, &edited.arena,
                                 &quick) != OK ||
            catalogue_load(mechanisms, rows, n, 1, &scratch, &plain, why, sizeof why) != OK) {
            run->differences++;
        } else {
            first = step == 0 ? quick : first;
            first_text = step == 0 ? describe(&plain, &edited.arena) : first_text;
            run->differences +=
                !str_equal(describe(&quick, &scratch), describe(&plain, &scratch)) ||
                !str_equal(describe(&first, &scratch), first_text) ||
                !is_draft_same(run, rows, n, &scratch);
            const struct page *old = catalogue_find_page(&first, quick.pages[0].id);
            run->shared_pages += step > 0 && old->name.zh == quick.pages[0].name.zh;
        }
    }
    arena_fini(&edited.arena);
    return nullptr;
}

static void test_one_thread(void)
{
    struct run run = {.shared = parsed_rows_create_lasting(), .seed = 1};
    compare_edits(&run);
    CHECK_INT(run.differences, 0);
    CHECK(run.shared_pages > 0);
    parsed_rows_destroy(run.shared);
}

/* Two threads make the same edits, and the third has other texts under the same ids. */
static void test_threads(void)
{
    struct parsed_rows *shared = parsed_rows_create_lasting();
    struct run runs[THREADS];
    pthread_t threads[THREADS];
    for (uint32_t i = 0; i < THREADS; i++) {
        runs[i] = (struct run){.shared = shared, .seed = 2 + i / 2};
        CHECK_INT(pthread_create(&threads[i], nullptr, compare_edits, &runs[i]), 0);
    }
    for (size_t i = 0; i < THREADS; i++) {
        pthread_join(threads[i], nullptr);
        CHECK_INT(runs[i].differences, 0);
    }
    parsed_rows_destroy(shared);
}

static void test_a_faulty_page_fails_every_time(void)
{
    const struct content_row rows[] = {{"page", "a", "{\"id\":\"a\",\"card\":{\"note\":1}}"},
                                       {"page", "b", "{\"id\":\"b\",\"also_in\":1}"},
                                       {"page", "c", "{\"id\":\"d\"}"}};
    struct parsed_rows *shared = parsed_rows_create_lasting();
    SCOPED_ARENA arena = {};
    struct catalogue catalogue;
    for (size_t i = 0; i < 6; i++) {
        CHECK_INT(catalogue_load_known(mechanisms, &rows[i % 3], 1, nullptr, shared, 1, &arena,
                                       &catalogue),
                  ERR_PARSE);
    }
    parsed_rows_destroy(shared);
}

/* ---- topics ---- */

static bool begins_with_word(const char *name, const char *word)
{
    char chinese[40] = "";
    memcpy(chinese, word, strcspn(word, "A"));
    return strlen(chinese) >= strlen("医保卡") && str_starts(name, chinese);
}

/* Searches all pages for a second topic under which this entry of the guide to official errands is
 * listed, and returns that topic or NULL. */
static const char *find_other_topic(const struct catalogue *catalogue, const struct page *errand,
                                    struct arena *arena)
{
    size_t n = catalogue->pages_len;
    for (size_t i = 0; i < 2 * n; i++) {
        const struct page *page = &catalogue->pages[i < n ? i : i - n];
        bool fits = errands_resolve(page, "s1") == errand;
        if (i >= n) {
            fits = errand->card.checked != 0 &&
                   (begins_with_word(errand->name.zh, errands_shorten_name(page->name.zh, arena)) ||
                    begins_with_word(errand->name.zh, page->found_by.zh));
        }
        if (fits && page->card.checked == 0 &&
            !str_equal(page->card.topic.zh, errand->card.topic.zh)) {
            return page->card.topic.zh;
        }
    }
    return nullptr;
}

static void check_topic(const struct catalogue *catalogue, const struct errand_topic *topic,
                        struct arena *arena)
{
    size_t n = 0, listed = 0;
    const struct page **errands = errands_list(catalogue, "s1", arena, &n);
    for (size_t i = 0; i < n; i++) {
        const char *other = find_other_topic(catalogue, errands[i], arena);
        if (str_equal(errands[i]->card.topic.zh, topic->name.zh) ||
            (other != nullptr && str_equal(other, topic->name.zh))) {
            CHECK(listed < topic->n && topic->errands[listed] == errands[i]);
            listed++;
        }
    }
    CHECK_INT(topic->n, listed);
}

static void test_topics_hold_what_a_walk_finds(void)
{
    for (uint32_t seed = 0; seed < 20; seed++) {
        struct edited edited = {.seed = seed};
        struct content_row rows[PAGES + 1];
        struct catalogue catalogue;
        size_t n = make_rows(&edited, 0, rows), topics_len = 0;
        if (catalogue_load_known(mechanisms, rows, n, nullptr, nullptr, 1, &edited.arena,
                                 &catalogue) == OK) {
            const struct errand_topic *topics =
                errands_group(&catalogue, "s1", &edited.arena, &topics_len);
            for (size_t i = 0; i < topics_len; i++) {
                check_topic(&catalogue, &topics[i], &edited.arena);
            }
        }
        CHECK(topics_len > 0);
        arena_fini(&edited.arena);
    }
}

int main(void)
{
    test_one_thread();
    test_threads();
    test_a_faulty_page_fails_every_time();
    test_topics_hold_what_a_walk_finds();
    return check_done();
}
