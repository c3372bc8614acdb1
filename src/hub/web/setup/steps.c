#include "hub/web/setup/steps.h"

#include <string.h>

#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/i18n/msg/setup.h"
#include "hub/form/form.h"
#include "hub/web/setup/nearby_fields.h"
#include "service/updates/shipped.h"

constexpr int UNAVAILABLE = 503;

const char *step_word(int step)
{
    static const char *const words[] = {"station", "hours", "programmes", "promises"};
    return words[step];
}

int step_find(const char *word)
{
    int step = PAGE_PROMISES;
    while (step >= 0 && !str_equal(word, step_word(step))) {
        step--;
    }
    return step;
}

const char *step_link(struct arena *arena, int step)
{
    return arena_printf(arena, SETUP_ROOT "/%s", step_word(step));
}

struct web_draft step_draft(const struct turn *turn, int step)
{
    const char *link = step_link(turn->arena, step);
    struct text title = step == 0 ? draft_title_of(MSG_SETUP_TITLE) : (struct text){"", ""};
    return draft_for_page(&turn->author, link, link, title);
}

enum counter_next step_go_to_problems(struct turn *turn, int step)
{
    const char *link = step_link(turn->arena, step);
    bool is_begun = step_draft(turn, step).fields[0] != '\0';
    return turn_go(turn, is_begun ? counter_add_query(turn->arena, link, "check=1") : link);
}

struct markup step_make_buttons(struct html *html, int step)
{
    const char *label = step == STEP_PROGRAMMES
                            ? html_say(html, MSG_SETUP_FINISH)
                            : html_say(html, MSG_SETUP_NEXT_STEP,
                                       html_say_word(html, "setup_step", step_word(step + 1)));
    const struct web_button next = {label, .classes = "primary", .name = "move", .value = "next"};
    const struct web_button back = {html_say(html, MSG_SETUP_BACK), .name = "move",
                                    .value = "back"};
    return html_format(html, "%s%s", markup_button(html, next),
                       step > 0 ? markup_button(html, back) : MARKUP(""));
}

/* Sets the wizard's kind of station. A copy of another station gets the first kind's hours as a
 * suggestion, because the original's hours are specific to it. */
static void read_kind(struct wizard *wizard, const char *id)
{
    const struct turn *turn = wizard->turn;
    wizard->kind = kinds_find(&wizard->kinds, id);
    if (str_starts(id, SETUP_LIKE)) {
        wizard->model =
            catalogue_find_station(store_catalogue(turn->store), id + strlen(SETUP_LIKE));
    }
    if (wizard->model != nullptr) {
        struct station_kind *kind = arena_alloc(turn->arena, sizeof *kind);
        *kind = (struct station_kind){.id = id, .week = wizard->kinds.all[0].week};
        wizard->kind = kind;
    }
}

static bool read_station(struct wizard *wizard)
{
    const struct turn *turn = wizard->turn;
    struct web_draft draft = step_draft(turn, STEP_STATION);
    read_kind(wizard, draft_field(&draft, SETUP_KIND, turn->arena));
    for (int i = 0; i < SETUP_FIELDS; i++) {
        const char *name = arena_printf(turn->arena, "f.%s", setup_keys[i]);
        wizard->answers.texts[i] = form_take_pasted(draft.fields, name, false, turn->arena);
    }
    wizard->nearby = nearby_fields_read(draft.fields, turn->arena);
    bool are_places_sound = nearby_check(&wizard->nearby, turn->lang, turn->arena);
    return setup_check(turn->store, &wizard->answers, turn->lang, turn->arena) &&
           are_places_sound && wizard->kind != nullptr;
}

/* Reads the opening hours step, and returns whether it is done. The default hours for the kind of
 * station are only a suggestion, so the step is not done until its form has been sent. */
static bool read_hours(struct wizard *wizard)
{
    const struct turn *turn = wizard->turn;
    const char *fields = step_draft(turn, STEP_HOURS).fields;
    hours_form_fill(&wizard->hours, &wizard->kind->week, "", turn->arena);
    return fields[0] != '\0' && hours_form_read(&wizard->hours, fields, turn->lang, turn->arena);
}

bool wizard_enter(struct turn *turn, int page, struct wizard *out)
{
    if (page < 0 || !setup_may(&turn->member)) {
        (void)turn_go(turn, SETUP_ROOT);
        return false;
    }
    *out = (struct wizard){.turn = turn, .fields = step_draft(turn, STEP_PROGRAMMES).fields};
    if (kinds_read(turn->arena, &out->kinds) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_SETUP_NO_EXAMPLES);
        return false;
    }
    if (!read_station(out)) {
        out->unfinished = STEP_STATION;
    } else if (!read_hours(out)) {
        out->unfinished = STEP_HOURS;
    } else {
        out->unfinished = STEP_PROGRAMMES;
    }
    return true;
}

bool wizard_read_examples(struct wizard *wizard)
{
    struct turn *turn = wizard->turn;
    if (shipped_read_examples(turn->counter->shipped, turn->store, turn->lang, turn->arena,
                              &wizard->examples) != OK) {
        counter_refuse(turn, UNAVAILABLE, MSG_SETUP_NO_EXAMPLES);
        return false;
    }
    return true;
}
