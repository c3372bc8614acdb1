/* What a visitor agrees to, on a card. */
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/riders.h"
#include "features/tickets/description.h"
#include "kiosk/screens/forms/flow.h"

enum { CONSENT_LINES = 7, CONSENT_PAD = 24 };

/* Whether a slip that says who it is from will come out at the counter. */
static bool is_named_at_counter(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct catalogue *catalogue = app->setup.catalogue;
    struct session_plan plan;
    struct session_ref ref;
    const struct station *station = catalogue_find_station(catalogue, app->setup.station);
    if (!station || station->desk_printer_uri[0] == '\0') {
        return false;
    }
    if (draft->kind == DRAFT_REQUEST) {
        const struct request_kind *kind = catalogue_find_request(catalogue, draft->ref);
        return kind && !kind->is_confidential;
    }
    const struct series *series = session_id_parse(draft->ref, &ref)
                                      ? catalogue_find_bookable(catalogue, ref.bookable)
                                      : NULL;
    return series && !series->is_confidential &&
           catalogue_find_session(catalogue, draft->ref, &plan) &&
           day_of_instant(plan.starts_at) == day_of_instant(app->setup.now);
}

struct consent_words consent_words_of(const struct canvas *canvas)
{
    const struct app *app = canvas->app;
    if (app->visit.draft.kind == DRAFT_ADDITION) {
        return ticket_word_consent(&(struct ticket_reading){
            .view = app->visit.lookup.ticket.view, .lang = canvas->lang, .arena = canvas->arena});
    }
    struct consent_facts facts =
        draft_describe_consent(&app->visit.draft, app->setup.catalogue, &app->model.outsiders);
    return consent_word(&facts, canvas->lang, canvas->arena);
}

bool consent_is_asked_aloud(const struct app *app)
{
    const struct draft *draft = &app->visit.draft;
    const struct request_kind *kind = draft->kind == DRAFT_REQUEST
                                          ? catalogue_find_request(app->setup.catalogue, draft->ref)
                                          : NULL;
    return kind != NULL && kind->visitors == 0;
}

/* Returns how many lines there are. In large type, the heading gives way to a further fact. */
static size_t consent_lines(const struct canvas *canvas, struct text_block out[CONSENT_LINES])
{
    const struct style *style = &canvas->app->style;
    struct consent_words words = consent_words_of(canvas);
    bool is_wide = style->orientation == LANDSCAPE, is_large = style->type_scale == SCALE_LARGE;
    bool is_tight = (is_wide || (canvas->has_keys && chrome_is_low(canvas))) && is_large;
    const char *order =
        is_named_at_counter(canvas->app) ? T(canvas, MSG_CONTACT_PRIVACY_ORDER) : NULL;
    const char *lines[] = {words.who, words.readers, words.provider,
                           order,     words.kept,    words.withdrawal};
    size_t n = 0;
    if (!is_large ||
        (!is_tight && words.readers == NULL && words.provider == NULL && order == NULL)) {
        enum msg purpose =
            canvas->app->visit.draft.kind == DRAFT_CARD ? MSG_CARD_OFFER : MSG_CONTACT_PRIVACY;
        out[n++] = (struct text_block){.utf8 = T(canvas, purpose),
                                       .type = TYPE_LEAD,
                                       .face = FACE_BOLD,
                                       .role = ROLE_TEXT,
                                       .back = style->bg};
    }
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        if (lines[i] == NULL) {
            continue;
        }
        out[n++] =
            (struct text_block){.utf8 = lines[i],
                                .type = is_large && canvas->has_keys ? TYPE_SMALL : TYPE_BODY,
                                .role = ROLE_TEXT,
                                .ink = style->ink2,
                                .back = style->bg};
    }
    return n;
}

struct consent {
    const struct text_block *lines;
    size_t n;
};

static int consent_card(const struct ui *ui, struct box box, const struct consent *consent)
{
    int pad = style_px(ui->style, CONSENT_PAD);
    box.h = 0;
    size_t card = widget_card_begin(ui, box, CARD_FLAT);
    struct box said = {box.x + pad, box.y + pad, box.w - 2 * pad, 0};
    /* Large words need the whole width. */
    bool has_shield = consent->n > 0 && consent->lines[0].face == FACE_BOLD &&
                      ui->style->type_scale == SCALE_NORMAL;
    struct box shield = box_cut_left(&said, has_shield ? style_px(ui->style, 72) : 0);
    shield.w = shield.h = has_shield ? style_px(ui->style, 52) : 0;
    draw_icon(ui->list, shield, "shield", ui->style->accent.deep, ui->style->accent.mid);
    for (size_t i = 0; i < consent->n; i++) {
        said.y += widget_text(ui, said, &consent->lines[i]);
    }
    widget_card_end(ui, card, said.y + pad);
    return said.y + pad - box.y;
}

int consent_put_card(const struct ui *ui, struct box box, const struct canvas *canvas)
{
    struct text_block lines[CONSENT_LINES];
    return consent_card(ui, box, &(struct consent){lines, consent_lines(canvas, lines)});
}

void consent_put(const struct canvas *canvas, struct column *column)
{
    struct text_block lines[CONSENT_LINES];
    size_t n = consent_lines(canvas, lines);
    for (size_t i = 0; i < n;) {
        /* All that is left on one card, or as many lines as a page holds. */
        struct consent part = {lines + i, n - i};
        while (part.n > 1 && column_height(column, consent_card, &part) > column->box.h) {
            part.n--;
        }
        column_put(column, consent_card, &part);
        column_note_matter(column);
        column_space(column);
        i += part.n;
    }
}
