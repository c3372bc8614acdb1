/* The wizard's first step: the kind of station, and its name, place and phones. */
#include "hub/preview/card.h"
#include "hub/web/setup/rows.h"

enum {
    ROWS_SHOWN = 7,
    PICTURE_WIDTH = 540,
    PICTURE_HEIGHT = 960,
    NOT_FOUND = 404,
    UNAVAILABLE = 503
};

/* Returns the wizard as it is for a manager who takes all that the kind suggests. */
static struct wizard make_sample(const struct wizard *wizard, const struct station_kind *kind)
{
    struct wizard sample = *wizard;
    const char *name = examples_text(yaml_get(kind->entry, "name"), wizard->turn->lang);
    sample.kind = kind;
    sample.fields = "";
    sample.answers = (struct setup_answers){.texts = {name, name, name, "000-0000", ""}};
    hours_form_fill(&sample.hours, &kind->week, "", wizard->turn->arena);
    return sample;
}

static void put_kind(const struct wizard *wizard, struct html *html,
                     const struct station_kind *kind)
{
    struct wizard sample = make_sample(wizard, kind);
    size_t n = 0, mark = html_mark(html);
    for (const struct setup_row *row = setup_rows_read(&sample).first; row; row = row->next) {
        if (n++ < ROWS_SHOWN) {
            html_write(html, "<span>%s%s</span>", markup_icon(html, row->icon), row->name);
        }
    }
    struct markup names = html_cut(html, mark);
    html_write(html,
               "<label class=\"card station-kind\"><span class=\"line\">"
               "<input type=\"radio\" name=\"" SETUP_KIND "\" value=\"%s\"%a><b>%s</b>"
               "<span class=\"muted\">%s</span></span>"
               "<span class=\"stack\"><small>%s</small>%s</span>",
               kind->id, html_flag(kind == wizard->kind, "checked"),
               sample.answers.texts[SETUP_NAME],
               examples_text(yaml_get(kind->entry, "line"), html->lang),
               html_say(html, MSG_SETUP_KIND_HAS, n), names);
    html_write(html,
               "<img loading=\"lazy\" src=\"" COUNTER_ROOT SETUP_PICTURES
               "%s\" width=\"%d\" height=\"%d\" alt=\"\"></label>\n",
               kind->id, PICTURE_WIDTH, PICTURE_HEIGHT);
}

static void put_fields(struct html *html, const struct setup_answers *answers, bool checks)
{
    bool has_focus = false;
    for (int i = 0; i < SETUP_FIELDS; i++) {
        const char *name = arena_printf(html->arena, "f.%s", setup_keys[i]);
        const char *problem = checks ? answers->problems[i] : NULL;
        const char *hint = text_word(html->lang, "setup_hint", setup_keys[i]);
        struct attributes more = html_attributes(
            html, "%a%a maxlength=\"200\"", html_flag(problem != NULL && !has_focus, "autofocus"),
            html_attribute(html, "type", i >= SETUP_PHONE ? "tel" : NULL));
        html_input(html, (struct web_field){html_say_word(html, "setup_field", setup_keys[i]), name,
                                            answers->texts[i], .id = name, .error = problem,
                                            .beside = html_some(html, "<small>%s</small>", hint),
                                            .more = more});
        has_focus = has_focus || problem != NULL;
    }
}

void step_put_station(struct wizard *wizard, struct html *html)
{
    bool checks = turn_query(wizard->turn, "check") != NULL;
    html_outcome(html, "bad",
                 checks && wizard->kind == NULL ? html_say(html, MSG_SETUP_CHOOSE_KIND) : NULL);
    html_write(html, "<div class=\"cols\" role=\"radiogroup\" aria-label=\"%s\">",
               html_say(html, MSG_SETUP_STEP_STATION));
    for (size_t i = 0; i < wizard->kinds.n; i++) {
        put_kind(wizard, html, &wizard->kinds.all[i]);
    }
    html_write(html, "</div>");
    html_card_begin(
        html, (struct web_card){html_say(html, MSG_SETUP_DETAILS),
                                .beside = html_format(html, "<small>%s</small>",
                                                      html_say(html, MSG_SETUP_DETAILS_LINE))});
    html_write(html, "<div class=\"body setup-details\">");
    put_fields(html, &wizard->answers, checks);
    html_write(html, "</div><footer>%s<small class=\"end\">%s</small></footer>",
               step_make_buttons(html, STEP_STATION), html_say(html, MSG_SETUP_PLACES_LATER));
    html_card_end(html);
}

/* ---- the picture of a kind ---- */

static enum preview_outcome draw_home(struct wizard *sample, struct preview_bytes *png)
{
    const struct turn *turn = sample->turn;
    const struct preview_screen screen = {PICTURE_WIDTH, PICTURE_HEIGHT, false};
    instant now = turn->counter->env->wall(turn->counter->env->ctx);
    struct preview_request request = {.kind = CONTENT_MENU, .at = now - now % HOUR_S};
    struct setup_rows rows = setup_rows_read(sample);
    struct setup_order order = setup_rows_make_order(sample, &rows);
    struct addition made;
    char key[PREVIEW_KEY_SIZE];
    order.is_sample = true;
    enum status status = setup_make_station(&sample->examples, &order, &request.station, &made);
    json_decref(order.facts);
    if (status != OK) {
        return PREVIEW_FAILED;
    }
    request.copy = made.content;
    request.id = setup_rows_find_home(sample);
    const char *input = preview_request_write(&request, screen, turn->store, turn->arena);
    addition_fini(&made);
    enum preview_outcome outcome =
        previews_report(turn->counter->previews, turn->member.id, input, key, turn->arena, png);
    return outcome != PREVIEW_DONE
               ? outcome
               : previews_picture(turn->counter->previews, turn->member.id, key,
                                  (struct preview_page){turn->lang, false, 1}, turn->arena, png);
}

enum counter_next setup_show_picture(struct turn *turn)
{
    struct wizard wizard;
    struct preview_bytes png;
    if (!wizard_enter(turn, STEP_STATION, &wizard) || !wizard_read_examples(&wizard)) {
        return COUNTER_ANSWERS;
    }
    const struct station_kind *kind = kinds_find(&wizard.kinds, turn->rest);
    if (kind == NULL) {
        counter_refuse(turn, NOT_FOUND, MSG_COUNTER_BAD_ADDRESS);
        return COUNTER_ANSWERS;
    }
    struct wizard sample = make_sample(&wizard, kind);
    enum preview_outcome outcome = draw_home(&sample, &png);
    if (outcome == PREVIEW_DONE) {
        *turn->answer = (struct counter_answer){
            .status = 200, .type = "image/png", .body = png.data, .body_len = png.len};
    } else {
        counter_refuse(turn, UNAVAILABLE, preview_outcome_message(outcome));
    }
    return COUNTER_ANSWERS;
}
