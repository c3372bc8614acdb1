/* Writes the cover picture in an event's form. Its collapsed section has all covers to choose from,
 * and the field for the event's own photo. */
#include "base/str.h"
#include "core/i18n/msg/content_keys.h"
#include "core/i18n/msg/editing.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/pictures/covers.h"
#include "hub/web/pictures/pictures.h"

bool sheet_is_event_photo(const struct sheet *sheet, const struct rule *rule)
{
    return sheet->kind == CONTENT_SERIES && str_equal(rule->key, "photo");
}

static struct drafted_cover find_cover(const struct sheet *sheet, struct html *html,
                                       const char *chosen, const char *photo)
{
    const json_t *values = sheet->values;
    json_auto_t *event =
        json_pack("{s:s, s:s, s:s, s:s, s:b}", "name", values_get(values, "name"), "category",
                  values_get(values, "category"), "icon", values_get(values, "icon"), "cover",
                  chosen, "confidential", values_get(values, "confidential")[0] != '\0');
    return cover_of_draft(html, sheet->station, event, photo);
}

static const char *say_cover(const struct html *html, struct drafted_cover cover,
                             const char *chosen)
{
    if (cover.is_discreet) {
        return html_say(html, MSG_COVER_FIELD_IS_DISCREET);
    }
    if (cover.is_photo) {
        return html_say(html, MSG_KEY_SERIES_PHOTO);
    }
    return chosen[0] != '\0' ? cover_say_name(html->lang, chosen)
                             : html_say(html, MSG_COVER_FIELD_IS_AUTOMATIC);
}

static struct markup format_current(const struct sheet *sheet, struct html *html)
{
    struct picture_field photo =
        sheet_picture_field(sheet, sheet_top(sheet), rule_find(sheet->shape, "photo"));
    const char *chosen = values_get(sheet->values, "cover");
    struct drafted_cover cover =
        find_cover(sheet, html, chosen, picture_field_find_hash(sheet->turn, &photo));
    return html_format(
        html, "<span id=\"cover-now\" data-follows>%s<span>%s <small>%s</small></span></span>",
        cover.picture, html_say(html, MSG_KEY_SERIES_COVER), say_cover(html, cover, chosen));
}

static struct markup format_automatic(const struct sheet *sheet, struct html *html)
{
    return html_format(html, "<span id=\"cover-automatic\" data-follows>%s</span>",
                       find_cover(sheet, html, "", "").picture);
}

void sheet_put_cover_samples(const struct sheet *sheet, struct html *html)
{
    html_write(html, "%s%s", format_current(sheet, html), format_automatic(sheet, html));
}

static void put_choice(const struct sheet *sheet, struct html *html, const char *id,
                       const char *label, struct markup picture)
{
    html_choose(
        html, (struct web_choice){label, VALUES_PREFIX "cover", id, .before = picture,
                                  .is_chosen = str_equal(values_get(sheet->values, "cover"), id)});
}

static void put_choices(struct sheet *sheet, struct html *html)
{
    html_write(html, "<fieldset><legend class=\"unseen\">%s</legend><div class=\"covers\">",
               html_say(html, MSG_KEY_SERIES_COVER));
    put_choice(sheet, html, "", html_say(html, MSG_COVER_FIELD_AUTOMATIC),
               format_automatic(sheet, html));
    for (size_t i = 0; i < cover_count(); i++) {
        const char *id = cover_id_at(i);
        put_choice(sheet, html, id, cover_say_name(html->lang, id),
                   markup_cover(html, (struct event_cover){.drawing = id}));
    }
    html_write(html, "</div></fieldset>");
    sheet_put_problems(sheet, html, "cover", true);
}

void sheet_put_cover(struct sheet *sheet, struct html *html)
{
    size_t mark = html_mark(html), marks = sheet->marks;
    put_choices(sheet, html);
    sheet_put_control(sheet, html, sheet_top(sheet), rule_find(sheet->shape, "photo"), true);
    struct markup inside = html_cut(html, mark);
    bool is_open = sheet->marks > marks || turn_query(sheet->turn, PICTURES_REFUSAL) != nullptr;
    html_write(html,
               "<details class=\"cover-picker\"%a><summary>%s<span class=\"btn little\">%s%s</span>"
               "</summary>%s</details>",
               html_flag(is_open, "open"), format_current(sheet, html),
               html_say(html, MSG_COVER_FIELD_CHANGE), markup_icon_as(html, "down", "i caret"),
               inside);
}
