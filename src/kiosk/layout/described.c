#include "kiosk/layout/described.h"

#include <assert.h>

#include "kiosk/layout/days_table.h"
#include "kiosk/layout/destination.h"
#include "kiosk/layout/passage.h"
#include "service/describe/offer_entry.h"

struct description_line described_find_entry(const struct canvas *canvas, enum content_kind kind,
                                             const char *id)
{
    const struct describer by = described_by(canvas);
    return describe_offer_entry(&by, &(struct offer_news){}, kind, id);
}

void described_load_pictures(struct app *app, const struct description *description)
{
    for (size_t i = 0; i < description->n; i++) {
        photo_note(app, description->lines[i].photo);
    }
}

struct row described_make_row(const struct canvas *canvas, const struct description_line *entry)
{
    const struct tap tap = {
        .id = entry->id, .action = destination_find_action(&entry->to), .about = entry->sentence};
    struct row row = {.lead = entry->lead,
                      .icon = entry->icon,
                      .title = entry->label,
                      .line = entry->value,
                      .line2 = entry->note,
                      .tag = described_make_tag(entry->tag)};
    if (entry->audience != nullptr) {
        struct accent *accent = arena_alloc(canvas->arena, sizeof *accent);
        *accent = style_accent(&canvas->app->style, visitor_audience(entry->visitor));
        row.whom = (struct tag){.label = entry->audience, .accent = accent};
    }
    if (tap.action.kind == ACT_NONE) {
        return row;
    }
    if (entry->button == nullptr) {
        row.tap = tap;
        row.end = ROW_CHEVRON;
        return row;
    }
    struct button *button = arena_alloc(canvas->arena, sizeof *button);
    *button =
        (struct button){tap, entry->button, .kind = entry->is_main ? BUTTON_FILLED : BUTTON_OUTLINE,
                        .size = BUTTON_INLINE};
    row.tap.trait = TRAIT_LEADS;
    row.button = button;
    /* The row's button occupies the place of the tag, so the tag's label is shown as the row's last
     * line. */
    if (entry->tag.label != nullptr) {
        *(row.line != nullptr ? &row.line2 : &row.line) = entry->tag.label;
        row.tag = (struct tag){};
    }
    return row;
}

static const char *join_note(const struct canvas *canvas, const struct description_line *line)
{
    if (line->note == nullptr) {
        return line->value != nullptr ? line->value : "";
    }
    return line->value != nullptr ? arena_printf(canvas->arena, "%s\n%s", line->value, line->note)
                                  : line->note;
}

static struct fact make_fact(const struct canvas *canvas, const struct description_line *line)
{
    return (struct fact){
        .icon = line->icon, .label = line->label, .value = join_note(canvas, line)};
}

struct fact *described_make_facts(const struct canvas *canvas,
                                  const struct description *description, size_t *n)
{
    struct fact *facts = arena_array(canvas->arena, description->n + 1, sizeof *facts);
    *n = 0;
    for (size_t i = 0; i < description->n; i++) {
        if (description_line_is_in(&description->lines[i], ROLES_FACTS)) {
            facts[(*n)++] = make_fact(canvas, &description->lines[i]);
        }
    }
    return facts;
}

static void put_facts(struct column *column, const struct description_line *lines, size_t n)
{
    struct fact *facts = arena_array(column->canvas->arena, n, sizeof *facts);
    for (size_t i = 0; i < n; i++) {
        facts[i] = make_fact(column->canvas, &lines[i]);
    }
    column_facts(column, FACTS_BESIDE, facts, n);
}

/* Adds the description's lines to the column as list rows, under `heading` unless it is NULL. */
static void put_entries(struct column *column, const char *heading,
                        const struct description_line *lines, size_t n)
{
    struct row *rows = arena_array(column->canvas->arena, n, sizeof *rows);
    for (size_t i = 0; i < n; i++) {
        rows[i] = described_make_row(column->canvas, &lines[i]);
    }
    if (heading != nullptr) {
        column_titled_rows(column, heading, rows, n);
    } else {
        column_rows(column, rows, n);
    }
}

/* Adds a line that answers the visitor's question, under `label`. A phone number is drawn in the
 * largest type, because the visitor copies it from the screen. */
static void put_answer(struct column *column, const char *label,
                       const struct description_line *line)
{
    if (line->to.kind == LEADS_TO_CALL) {
        column_figure(column, &(struct readout){.label = label,
                                                .side = line->note,
                                                .value = line->value,
                                                .type = TYPE_TILE_LARGE});
    } else {
        column_lead_card(column->canvas, column, label, join_note(column->canvas, line));
    }
}

static void put_single(struct column *column, const struct description_line *line)
{
    const struct canvas *canvas = column->canvas;
    const char *label = line->label != nullptr ? line->label : "";
    switch (line->role) {
    case SAYS_STATE:
    case SAYS_PLACES_LEFT:
    case SAYS_PRESENCE:
    case SAYS_NOTHING_LISTED:
        const struct banner banner = described_make_banner(line);
        column_banner(column, &banner);
        break;
    case SAYS_ANSWER:
        put_answer(column, label, line);
        break;
    case SAYS_PASSAGE:
        column_card(canvas, column, label, join_note(canvas, line));
        break;
    case SAYS_HEADING:
        column_section(column, label, line->value);
        break;
    case SAYS_PICTURE:
        column_picture(column, line->photo, line->id != nullptr ? line->id : "page.picture");
        break;
    case SAYS_REMARK:
        column_space(column);
        column_text(column, &(struct text_block){.utf8 = line->value, .type = TYPE_SMALL});
        break;
    default:
        assert(false); /* put_run handles the other roles, so they never reach this switch. */
    }
}

/* Draws the description's line at index `first`, and the following lines that share its card.
 * Returns the number of these lines. */
static size_t put_run(struct column *column, const struct description *description, size_t first,
                      unsigned roles)
{
    const struct description_line *line = &description->lines[first];
    size_t n = description_count_run(description, first, roles & ROLES_FACTS);
    if (n > 0) {
        put_facts(column, line, n);
        return n;
    }
    n = description_count_run(description, first, ROLES_DAYS);
    if (n > 0) {
        days_table_put(column, line, n);
        return n;
    }
    size_t headings = line->role == SAYS_HEADING && line->value == nullptr ? 1 : 0;
    n = description_count_run(description, first + headings, roles & 1U << SAYS_ENTRY);
    if (n > 0) {
        put_entries(column, headings > 0 ? line->label : nullptr, line + headings, n);
        return headings + n;
    }
    put_single(column, line);
    return 1;
}

void described_put(struct column *column, const struct description *description, unsigned roles)
{
    for (size_t i = 0; i < description->n;) {
        i += description_line_is_in(&description->lines[i], roles)
                 ? put_run(column, description, i, roles)
                 : 1;
    }
}

struct page_hero described_make_hero(const struct description *description)
{
    return (struct page_hero){.eyebrow = description->when,
                              .title = description->title,
                              .line = description->line,
                              .icon = description->icon};
}

size_t described_make_buttons(const struct description *description,
                              struct button out[DESCRIPTION_ACTIONS_MAX])
{
    size_t n = 0;
    for (size_t i = 0; i < description->actions_n; i++) {
        const struct description_action *action = &description->actions[i];
        const struct tap tap = {.id = action->id, .action = destination_find_action(&action->to)};
        if (tap.action.kind != ACT_NONE) {
            out[n++] = (struct button){tap, action->label, .icon = action->icon,
                                       .kind = action->is_main ? BUTTON_FILLED : BUTTON_OUTLINE};
        }
    }
    return n;
}

static void put_all(const struct canvas *canvas, struct column *column)
{
    described_put(column, canvas->subject, ROLES_ALL);
}

void described_show(struct canvas *canvas, struct box rest, const char *list_id,
                    const struct description *description)
{
    struct button buttons[DESCRIPTION_ACTIONS_MAX];
    const struct page_hero hero = described_make_hero(description);
    chrome_bottom(canvas, &rest, buttons, described_make_buttons(description, buttons));
    chrome_hero(canvas, &rest, &hero);
    canvas->subject = description;
    chrome_column(canvas, rest, list_id, description->title, put_all);
    canvas->subject = nullptr;
}
