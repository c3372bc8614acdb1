#include "features/care/pages.h"

#include "base/str.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/register.h"
#include "core/pages/privacy.h"
#include "features/care/alarm.h"
#include "features/care/page.h"
#include "features/care/page_day_off.h"
#include "features/care/page_family.h"

/* What a page about one person needs. */
enum needs {
    NEEDS_RIGHT = 1,
    NEEDS_FILE = 2,
    NEEDS_OPEN = 4,  /* … that is not over */
    NEEDS_HUB = 8,   /* only there a file changes */
    NEEDS_LOOK = 16, /* it shows what is sealed */
    CHANGES = NEEDS_RIGHT | NEEDS_OPEN | NEEDS_HUB,
};

static const struct page_row {
    const char *word;
    unsigned needs;
    bool (*show)(struct ledger_call *call, const struct care_case *one);
} pages[] = {
    {"enter", 0, care_page_enter},
    {"help", NEEDS_OPEN, care_page_help},
    {"undo", NEEDS_FILE, care_page_undo},
    {"wish", NEEDS_RIGHT | NEEDS_OPEN, care_page_wish},
    {"file", NEEDS_RIGHT | NEEDS_FILE | NEEDS_LOOK, care_page_file},
    {"history", NEEDS_RIGHT | NEEDS_FILE | NEEDS_LOOK, care_page_history},
    {"new", NEEDS_RIGHT | NEEDS_HUB, care_page_new},
    {"family", NEEDS_RIGHT | NEEDS_HUB, care_page_family},
    {"assess", CHANGES | NEEDS_LOOK, care_page_assess},
    {"kinds", CHANGES, care_page_kinds},
    {"steward", CHANGES, care_page_steward},
    {"agreement", CHANGES, care_page_agreement},
    {"close", CHANGES, care_page_close},
};

static bool show_look(struct ledger_call *call, const struct care_case *one)
{
    struct outline_part main = {
        .kind = OUTLINE_MAIN, .id = "care.look", .label = LT(call, MSG_CARE_LOOK), .icon = "eye"};
    care_lead_to_file(call, one, &main);
    ledger_note(call, OUTLINE_INFO, LT(call, MSG_CARE_LOOK_NOTED), NULL);
    ledger_add(call, main);
    call->page.up = "care/files";
    return true;
}

static bool show_about(struct ledger_call *call, const struct page_row *page)
{
    struct care_file file;
    bool has_file = care_file_find(call->store, call->args[1], &file);
    if (!care_works_at(call->member, file.person.station) ||
        catalogue_find_care(call->catalogue, file.person.station) == NULL) {
        return false;
    }
    /* A link opens the file, whichever station the member has chosen last. */
    call->station = call->page.station = arena_strdup(call->arena, file.person.station);
    struct care_case one = care_case_of(call, &file);
    one.has_file = has_file;
    unsigned has = (one.may ? NEEDS_RIGHT : 0U) | (has_file ? NEEDS_FILE : 0U) |
                   (file.is_over ? 0U : NEEDS_OPEN) | (call->keys != NULL ? NEEDS_HUB : 0U) |
                   NEEDS_LOOK;
    if ((page->needs & ~has) != 0) {
        return false;
    }
    care_case_open(call, &one);
    ledger_title(call, one.label, one.address);
    if (one.details != NULL) {
        privacy_set_title(call, one.label, one.address,
                          people_number_words(&file.person, call->lang, call->arena));
    }
    call->page.up = care_path(call, "file", &one);
    bool must_look =
        (page->needs & NEEDS_LOOK) != 0 && call->keys != NULL && !care_has_looked(call, &one);
    return must_look ? show_look(call, &one) : page->show(call, &one);
}

/* care/visit: whom has the member visited? The resident needs no file yet. */
static bool pick_visited(struct ledger_call *call)
{
    call->page.up = call->args[1][0] == '\0' ? "care" : call->page.up;
    if (!call->is_browser || !people_pick(call, "care/visit", 1, "care/enter")) {
        return false;
    }
    if (people_may_any(call)) {
        care_tool(call, "people.new", "plus", LT(call, MSG_PEOPLE_NEW), "people/new");
    }
    return true;
}

static bool show(struct ledger_call *call)
{
    const char *word = call->args[0];
    ledger_note_gaps(call);
    for (size_t i = 0; i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(word, pages[i].word)) {
            return show_about(call, &pages[i]);
        }
    }
    if (catalogue_find_care(call->catalogue, call->station) == NULL) {
        return false;
    }
    if (str_equal(word, "off")) {
        return care_page_day_off(call);
    }
    if (str_equal(word, "alerts")) {
        return care_page_alerts(call);
    }
    if (!care_may_be_steward(call->member, call->station)) {
        return false;
    }

    if (str_equal(word, "visit")) {
        return pick_visited(call);
    }
    if (str_equal(word, "pick")) {
        call->page.up = call->args[1][0] == '\0' ? "care/files" : call->page.up;
        return call->keys != NULL && people_pick(call, "care/pick", 1, "care/new");
    }
    return str_equal(word, "files")
               ? care_page_files(call)
               : (word[0] == '\0' || str_equal(word, "day") || str_equal(word, "week")) &&
                     care_page_day(call);
}

const struct ledger care_ledger = {"care", care_offer, care_remind, show};
