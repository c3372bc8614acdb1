#include "hub/web/outline/input_choices.h"

#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "base/url.h"
#include "core/content/diff/copy.h"
#include "core/pages/labels.h"
#include "features/studio/studio.h"
#include "hub/form/form.h"
#include "hub/web/forms/changed.h"

/* A form's draft stores the fields with this prefix. The value of each is the id of the chosen page
 * part. */
#define PREFIX "f."
/* The JSON key under which the page's text is stored beside the choices. No part has this id. */
#define TEXT "_text"
constexpr int CHOSEN_MAX = 1000;

const struct outline_part *input_choices_find_button(const struct outline *page)
{
    return page->n > 0 && page->parts[page->n - 1].submits ? &page->parts[page->n - 1] : nullptr;
}

/* Parses the posted form's choices into {FIELD: id}, without the fields' prefix. The caller owns
 * the result. */
static json_t *parse_choices(const char *form)
{
    json_t *ids = json_object();
    for (const char *at = form; *at != '\0' && json_object_size(ids) < CHOSEN_MAX;
         at += *at == '&') {
        size_t len = strcspn(at, "&"), name = strcspn(at, "=&");
        if (str_starts(at, PREFIX) && !str_starts(at, CHANGED_SEEN) && name < len) {
            json_object_setn_new(ids, at + strlen(PREFIX), name - strlen(PREFIX),
                                 json_stringn(at + name + 1, len - name - 1));
        }
        at += len;
    }
    return ids;
}

const char *const *input_choices_read(const char *form, struct arena *arena, size_t *n)
{
    json_t *chosen = parse_choices(form), *id;
    const char **ids = arena_array(arena, json_object_size(chosen) + 1, sizeof *ids), *name;
    *n = 0;
    json_object_foreach(chosen, name, id)
    {
        ids[(*n)++] = arena_strdup(arena, json_string_value(id));
    }
    json_decref(chosen);
    return ids;
}

/* Returns the page's current text and ticked choices as a JSON object, which the caller owns. */
static json_t *list_current(const struct studio_page *page)
{
    const char *const *text = page->input.text;
    json_t *values = json_pack("{s:o}", TEXT,
                               json_make_text(text[LANG_ZH] != nullptr ? text[LANG_ZH] : "",
                                              text[LANG_EN] != nullptr ? text[LANG_EN] : ""));
    for (const struct outline_part *part = page->parts; part < page->parts + page->n; part++) {
        if (part->tick != nullptr && part->state == OUTLINE_CHOSEN) {
            json_object_set_new(values, part->id, json_string(part->id));
        }
    }
    return values;
}

const char *input_choices_write_seen(const struct studio_page *page, struct arena *arena)
{
    json_auto_t *current = list_current(page);
    return changed_write_seen(current, arena);
}

bool input_choices_catch_up(const struct studio_page *page, const char **form, struct arena *arena)
{
    bool has_lines = page->input.kind == STUDIO_LINES;
    json_t *sent = parse_choices(*form), *current = list_current(page), *id;
    const char *name;
    json_object_set_new(sent, TEXT,
                        json_make_text(form_take_pasted(*form, "zh", has_lines, arena),
                                       form_take_pasted(*form, "en", has_lines, arena)));
    bool is_merged = changed_merge(*form, sent, current, arena);
    const json_t *text = json_object_get(sent, TEXT);
    const char *words[] = {json_text(text, LANG_ZH), json_word(text, "en")};
    SCOPED_BUF fields = {};
    for (size_t i = 0; i < 2; i++) {
        buf_puts(&fields, i == 0 ? "zh=" : "&en=");
        url_put_encoded(&fields, words[i], strlen(words[i]), "");
    }
    json_object_del(sent, TEXT);
    json_object_foreach(sent, name, id)
    {
        buf_printf(&fields, "&" PREFIX "%s=%s", name, json_string_value(id));
    }
    *form = arena_strdup(arena, fields.data);
    json_decref(current);
    json_decref(sent);
    return is_merged;
}

static void put_choice(struct html *html, const struct outline_part *part, bool is_chosen)
{
    bool is_tick = part->tick != nullptr;
    html_write(html,
               "<label class=\"check\"><input type=\"%s\" name=\"" PREFIX "%s\" value=\"%s\"%a%a>"
               "<span>%s%s</span></label>\n",
               is_tick ? "checkbox" : "radio", is_tick ? part->id : "one", part->id,
               html_flag(is_chosen, "checked"), html_flag(!is_tick, "required"), part->label,
               html_some(html, " <small>%s</small>", part->line));
}

void input_choices_put(struct html *html, const struct outline *page, const char *kept)
{
    size_t n = 0;
    const char *const *ids = input_choices_read(kept != nullptr ? kept : "", html->arena, &n);
    for (size_t i = 0; i < page->n; i++) {
        if (page->parts[i].kind != OUTLINE_HEADING) {
            continue;
        }
        const struct outline_part *first = &page->parts[i + 1];
        const struct outline_part *end = first + labels_run(first, page->n - i - 1, OUTLINE_CHOICE);
        html_write(html, "<fieldset class=\"things\"><legend>%s</legend><div>\n",
                   page->parts[i].label);
        for (const struct outline_part *part = first; part < end; part++) {
            bool is_chosen = kept == nullptr && part->state == OUTLINE_CHOSEN;
            for (size_t k = 0; k < n; k++) {
                is_chosen = is_chosen || str_equal(ids[k], part->id);
            }
            put_choice(html, part, is_chosen);
        }
        html_write(html, "</div></fieldset>\n");
    }
}
