#include "hub/html/components.h"

#include <assert.h>

#include "base/str.h"
#include "hub/html/files.h"

static bool is_given(const char *text)
{
    return text != nullptr && text[0] != '\0';
}

static const char *add_classes(struct html *html, const char *own, const char *more)
{
    return is_given(more) ? arena_printf(html->arena, "%s %s", own, more) : own;
}

struct markup markup_icon_as(struct html *html, const char *name, const char *classes)
{
    for (const struct counter_icon *icon = counter_icons; name && icon->name != nullptr; icon++) {
        if (str_equal(icon->name, name)) {
            return html_format(html,
                               "<svg class=\"%s\" viewBox=\"%s\" aria-hidden=\"true\">%s</svg>",
                               classes, icon->view_box, markup_trust(icon->shapes));
        }
    }
    return MARKUP("");
}

struct markup markup_icon(struct html *html, const char *name)
{
    return markup_icon_as(html, name, "i");
}

struct markup markup_time(struct html *html, instant at)
{
    return html_format(html, "<time>%s</time>",
                       text_moment(html->arena, html->lang, at, html->now));
}

void html_button(struct html *html, struct web_button button)
{
    const char *classes = add_classes(html, "btn", button.classes);
    struct markup icon = markup_icon(html, button.icon);
    if (button.href != nullptr) {
        html_write(html, "<a class=\"%s\" href=\"%s\"%a>%s%s%s</a>", classes, button.href,
                   button.more, icon, button.label, button.after);
    } else {
        html_write(html, "<button class=\"%s\"%a%a%a>%s%s%s</button>", classes,
                   html_attribute(html, "name", button.name),
                   html_attribute(html, "value", button.value), button.more, icon, button.label,
                   button.after);
    }
}

void html_submit(struct html *html, const char *label, const char *classes)
{
    html_button(html, (struct web_button){.label = label, .classes = classes});
    html_write(html, "</form>");
}

struct markup markup_button(struct html *html, struct web_button button)
{
    size_t mark = html_mark(html);
    html_button(html, button);
    return html_cut(html, mark);
}

void html_notice_box(struct html *html, struct web_notice notice)
{
    const char *classes = add_classes(html, "notice", notice.classes);
    bool is_urgent = str_starts(classes, "notice bad") || str_starts(classes, "notice warn");
    const char *role = is_urgent ? "alert" : "status";
    struct attributes all = html_attributes(
        html, " class=\"%s\"%a%a", classes,
        html_attribute(html, "role", notice.is_outcome ? role : nullptr), notice.more);
    if (notice.has_blocks) {
        html_write(html, "<div%a>%s</div>\n", all, notice.content);
    } else {
        html_write(html, "<p%a>%s</p>\n", all, notice.content);
    }
}

static void put_sentence(struct html *html, struct web_notice notice, const char *text)
{
    if (is_given(text)) {
        notice.content = html_format(html, "%s", text);
        html_notice_box(html, notice);
    }
}

void html_notice(struct html *html, const char *classes, const char *text)
{
    put_sentence(html, (struct web_notice){.classes = classes}, text);
}

void html_outcome(struct html *html, const char *classes, const char *text)
{
    put_sentence(html, (struct web_notice){.classes = classes, .is_outcome = true}, text);
}

void html_fact_markup(struct html *html, const char *label, struct markup value)
{
    if (!markup_is_empty(value)) {
        html_write(html, "<dt>%s</dt><dd>%s</dd>", label, value);
    }
}

void html_bare_fact(struct html *html, const char *label, struct markup icon, struct markup value)
{
    html_write(html, "<dt class=\"unseen\">%s</dt><dd class=\"bare\">%s<span>%s</span></dd>", label,
               icon, value);
}

void html_fact(struct html *html, const char *label, const char *value)
{
    html_fact_markup(html, label, html_format(html, "%s", value));
}

void html_card_begin(struct html *html, struct web_card card)
{
    assert(!card.is_live || card.id != nullptr);
    html_write(html, "<section class=\"%s\"%a%a%a>", add_classes(html, "card", card.classes),
               html_attribute(html, "id", card.id), html_flag(card.is_live, "data-live"),
               card.more);
    if (card.title != nullptr) {
        html_write(html, "<header><h2>%s</h2>%s</header>", card.title, card.beside);
    }
}

void html_card_end(struct html *html)
{
    html_write(html, "</section>\n");
}

struct markup markup_column(struct html *html, const char *classes, const char *label)
{
    return html_format(html, "<th scope=\"col\"%a>%s</th>", html_attribute(html, "class", classes),
                       label);
}

void html_table_begin(struct html *html, struct web_table head)
{
    html_write(html, "<table class=\"%s\">%s<thead><tr>", add_classes(html, "table", head.classes),
               html_some(html, "<caption class=\"unseen\">%s</caption>", head.caption));
    for (size_t i = 0; i < head.n; i++) {
        html_write(html, "%s", markup_column(html, nullptr, html_say(html, head.columns[i])));
    }
    html_write(html, "%s</tr></thead><tbody>\n", head.cells);
}

void html_table_end(struct html *html)
{
    html_write(html, "</tbody></table>\n");
}

/* Opens a field and writes its label. If the field has no id, the label element encloses the
 * control. */
static void begin_field(struct html *html, const struct web_field *field)
{
    const char *classes = add_classes(html, "field", field->classes);
    if (field->id == nullptr) {
        assert(field->error == nullptr && field->help == nullptr);
        html_write(html, "<label class=\"%s\"%a><span>%s%s</span>", classes, field->box,
                   field->label, field->beside);
    } else {
        html_write(html, "<div class=\"%s\"%a><span><label for=\"%s\">%s%s</label></span>", classes,
                   field->box, field->id, field->label, field->beside);
    }
}

static const char *name_help(struct html *html, const struct web_field *field)
{
    bool has_some = field->error != nullptr || field->help != nullptr;
    return has_some ? arena_printf(html->arena, "%s-hint", field->id) : nullptr;
}

static struct attributes describe_control(struct html *html, const struct web_field *field)
{
    return html_attributes(
        html, "%a%a%a%a", html_attribute(html, "id", field->id),
        html_attribute(html, "aria-describedby", name_help(html, field)),
        html_attribute(html, "aria-invalid", field->error != nullptr ? "true" : nullptr),
        html_attribute(html, "name", field->name));
}

static void end_field(struct html *html, const struct web_field *field)
{
    if (field->error != nullptr) {
        html_write(html, "<p class=\"error\" id=\"%s\">%s</p>", name_help(html, field),
                   field->error);
    } else if (field->help != nullptr) {
        html_write(html, "<p class=\"small\" id=\"%s\">%s</p>", name_help(html, field),
                   field->help);
    }
    html_write(html, "%s\n", field->id != nullptr ? MARKUP("</div>") : MARKUP("</label>"));
}

void html_field(struct html *html, const struct web_field *field, struct markup content)
{
    begin_field(html, field);
    html_write(html, "%s", content);
    end_field(html, field);
}

void html_input(struct html *html, struct web_field field)
{
    html_field(html, &field,
               html_format(html, "<input%a%a%a>", describe_control(html, &field),
                           html_attribute(html, "value", field.value), field.more));
}

/* Writes a textarea. A browser drops a newline directly after the tag, so an extra one is written
 * if the value begins with a newline. */
void html_textarea(struct html *html, struct web_field field)
{
    bool begins_with_newline = field.value != nullptr && field.value[0] == '\n';
    html_field(html, &field,
               html_format(html, "<textarea%a%a>%s%s</textarea>", describe_control(html, &field),
                           field.more, begins_with_newline ? "\n" : "", field.value));
}

void html_select_begin(struct html *html, const struct web_field *field)
{
    begin_field(html, field);
    html_write(html, "<select%a%a>", describe_control(html, field), field->more);
}

void html_option(struct html *html, const char *value, const char *label, bool is_chosen)
{
    html_write(html, "<option value=\"%s\"%a>%s</option>", value, html_flag(is_chosen, "selected"),
               label);
}

void html_select_end(struct html *html, const struct web_field *field)
{
    html_write(html, "</select>");
    end_field(html, field);
}

void html_choose(struct html *html, struct web_choice choice)
{
    struct attributes value = choice.value != nullptr
                                  ? html_attributes(html, " value=\"%s\"", choice.value)
                                  : ATTRIBUTES("");
    html_write(html, "<label class=\"%s\"><input type=\"%s\" name=\"%s\"%a%a%a%a>%s%s%s</label>\n",
               add_classes(html, "choice", choice.classes), choice.is_tick ? "checkbox" : "radio",
               choice.name, value, html_flag(choice.is_required, "required"),
               html_flag(choice.is_chosen, "checked"), choice.more, choice.before, choice.label,
               choice.after);
}

void html_hidden(struct html *html, const char *name, const char *value)
{
    html_write(html, "<input type=\"hidden\" name=\"%s\" value=\"%s\">", name, value);
}

const char *html_end(struct html *html)
{
    html_write(html, "</body></html>\n");
    const char *text = html_cut(html, 0).html;
    buf_fini(&html->out);
    return text;
}
