#include "hub/public/station/described.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"

#define DIGITS "0123456789"

constexpr int LANDLINE_DIGITS_LEAST = 7;
constexpr int PHONE_DIGITS_MOST = 12;
constexpr int MOBILE_DIGITS = 11;
constexpr int HOTLINE_DIGITS = 5;

struct describer station_make_describer(const struct station_visit *page)
{
    const struct html *html = &page->visit.html;
    return (struct describer){.catalogue = page->catalogue,
                              .station = page->visit.station,
                              .read_on = READ_ON_PHONE,
                              .lang = html->lang,
                              .now = html->now,
                              .arena = html->arena};
}

/* Returns whether the digits look like a landline, a mobile number or a 123xx hotline. Short
 * numbers such as 120 do not count, because they may be prices. */
static bool is_phone_number(const char *text, size_t len)
{
    size_t digits = 0;
    for (size_t i = 0; i < len; i++) {
        digits += text[i] != '-';
    }
    bool is_landline = text[0] == '0' && text[2] != '-' && digits >= LANDLINE_DIGITS_LEAST &&
                       digits <= PHONE_DIGITS_MOST;
    bool is_mobile = text[0] == '1' && digits == MOBILE_DIGITS;
    bool is_hotline = len == HOTLINE_DIGITS && digits == len && str_starts(text, "123");
    return is_landline || is_mobile || is_hotline;
}

struct markup station_link_phones(struct html *html, const char *text)
{
    size_t mark = html_mark(html);
    for (const char *at = text; at != nullptr && *at != '\0';) {
        bool is_numeric = strchr(DIGITS, *at) != nullptr;
        size_t len = is_numeric ? strspn(at, DIGITS "-") : strcspn(at, DIGITS);
        const char *part = arena_strndup(html->arena, at, len);
        if (is_numeric && len >= HOTLINE_DIGITS && is_phone_number(part, len)) {
            html_write(html, "<a class=\"whole\" href=\"tel:%s\">%s</a>", part, part);
        } else {
            html_write(html, "%s", part);
        }
        at += len;
    }
    return html_cut(html, mark);
}

static const char *find_colour(enum mood mood)
{
    static const char *const colours[] = {[MOOD_PLAIN] = "",
                                          [MOOD_GOOD] = "green",
                                          [MOOD_INFO] = "blue",
                                          [MOOD_WARNING] = "yellow",
                                          [MOOD_BAD] = "red"};
    return colours[mood];
}

struct markup station_make_tag(struct html *html, struct description_tag tag)
{
    return tag.label != nullptr ? html_format(html, "<span class=\"tag %s\">%s</span>",
                                              find_colour(tag.mood), tag.label)
                                : MARKUP("");
}

struct markup station_make_picture(struct station_visit *page, const struct description_line *line)
{
    return html_format(
        &page->visit.html,
        "<img class=\"poster\" src=\"%s\" alt=\"%s\" width=\"%d\" height=\"%d\" loading=\"lazy\">",
        public_picture_link(&page->visit, line->photo), line->label, line->photo->width,
        line->photo->height);
}

const char *station_link_cover(const struct station_visit *page, const struct event_cover *cover)
{
    return cover->photo != nullptr
               ? public_picture_link(&page->visit, cover->photo)
               : public_drawing_link(&page->visit, DRAWINGS_COVERS, cover->drawing);
}

struct markup station_make_cover(struct station_visit *page, const struct event_cover *cover)
{
    return html_format(&page->visit.html,
                       "<img class=\"cover\" src=\"%s\" alt=\"\" loading=\"lazy\">",
                       station_link_cover(page, cover));
}

void station_put_entry(struct station_visit *page, const struct description_line *entry)
{
    struct html *html = &page->visit.html;
    const char *link = station_link_to(page, &entry->to);
    struct markup name = html_format(html, "<b>%s</b>", entry->label), end = {};
    if (link != nullptr && entry->button != nullptr) {
        end = markup_button(
            html,
            (struct web_button){
                entry->button, .classes = entry->is_main ? "little primary" : "little",
                .href = link,
                .after = html_format(html, "<span class=\"unseen\"> %s</span>", entry->label)});
    } else if (link != nullptr) {
        name = html_format(html, "<a class=\"open\" href=\"%s\">%s</a>", link, entry->label);
    }
    struct markup tags = html_format(
        html, "%s%s", html_some(html, "<span class=\"tag\">%s</span> ", entry->audience),
        station_make_tag(html, entry->tag));
    bool is_link = link != nullptr && entry->button == nullptr;
    html_write(html, "<li%a>%s%s<span class=\"grow\">%s%s%s%s</span>%s</li>\n",
               html_attribute(html, "class", is_link ? "leads" : nullptr),
               html_some(html, "<span class=\"time\">%s</span>", entry->lead),
               markup_icon(html, entry->icon), name,
               html_some(html, "<small>%s</small>", entry->value),
               html_some(html, "<small>%s</small>", entry->note),
               html_some(html, "<small>%s</small>", tags), end);
}

static struct markup make_value(struct station_visit *page, const struct description_line *line)
{
    struct html *html = &page->visit.html;
    const char *link = station_link_to(page, &line->to);
    return link != nullptr && line->value != nullptr
               ? html_format(html, "<a href=\"%s\">%s</a>", link, line->value)
               : station_link_phones(html, line->value);
}

/* Writes `n` fact lines as a card. The label of a line whose role is in the bit mask `bare` is
 * invisible, and only a screen reader says it. */
static void put_facts(struct station_visit *page, const struct description_line *lines, size_t n,
                      unsigned bare)
{
    constexpr size_t SHORT_MOST = 30;
    struct html *html = &page->visit.html;
    html_write(html, "<div class=\"card\"><dl class=\"body facts pictured lines\">");
    for (const struct description_line *line = lines; line < lines + n; line++) {
        struct markup icon = markup_icon(html, line->icon != nullptr ? line->icon : "info");
        struct markup value = make_value(page, line);
        if (utf8_count(line->value) <= SHORT_MOST) {
            value = html_format(html, "<b>%s</b>", value);
        }
        value =
            html_format(html, "%s%s", value, html_some(html, "<br><small>%s</small>", line->note));
        if (description_line_is_in(line, bare)) {
            html_bare_fact(html, line->label, icon, value);
        } else {
            html_fact_markup(html, line->label, html_format(html, "%s%s", icon, value));
        }
    }
    html_write(html, "</dl></div>\n");
}

void station_put_facts(struct station_visit *page, const struct description *facts, unsigned bare)
{
    if (facts->n > 0) {
        put_facts(page, facts->lines, facts->n, bare);
    }
}

static void put_days(struct html *html, const struct description_line *lines, size_t n)
{
    struct markup columns = html_format(html, "%s%s%s", markup_column(html, nullptr, lines->label),
                                        html_some(html, "<th scope=\"col\">%s</th>", lines->value),
                                        markup_column(html, nullptr, lines->note));
    html_write(html, "<div class=\"card\"><div class=\"body\">");
    html_table_begin(html, (struct web_table){"week lines", .cells = columns});
    for (const struct description_line *line = lines + 1; line < lines + n; line++) {
        html_write(html, "<tr%a><th scope=\"row\">%s</th>%s<td>%s</td></tr>",
                   html_attribute(html, "aria-current", line->mood == MOOD_GOOD ? "date" : nullptr),
                   line->label, html_some(html, "<td>%s</td>", line->value), line->note);
    }
    html_table_end(html);
    html_write(html, "</div></div>\n");
}

static void put_state(struct html *html, const struct description_line *line)
{
    static const char *const classes[] = {[MOOD_PLAIN] = "",
                                          [MOOD_GOOD] = "",
                                          [MOOD_INFO] = "",
                                          [MOOD_WARNING] = "warn",
                                          [MOOD_BAD] = "bad"};
    /* A notice box lays its children out side by side, so both lines are wrapped in one span. */
    struct markup content =
        html_format(html, "<span>%s%s</span>", station_link_phones(html, line->label),
                    html_some(html, "<br><small class=\"lines\">%s</small>",
                              station_link_phones(html, line->value)));
    html_notice_box(html, (struct web_notice){.classes = classes[line->mood], .content = content});
}

static void put_passage(struct station_visit *page, const struct description_line *line)
{
    struct html *html = &page->visit.html;
    struct markup value = make_value(page, line);
    html_write(html, "<div class=\"card\"%a><div class=\"body stack close\">%s%s%s</div></div>\n",
               html_attribute(html, "id", line->id), html_some(html, "<h2>%s</h2>", line->label),
               line->role == SAYS_ANSWER
                   ? html_some(html, "<p class=\"lines answer\">%s</p>", value)
                   : html_some(html, "<p class=\"lines\">%s</p>", value),
               html_some(html, "<p class=\"small lines\">%s</p>", line->note));
}

static void put_single(struct station_visit *page, const struct description_line *line)
{
    struct html *html = &page->visit.html;
    switch (line->role) {
    case SAYS_STATE:
    case SAYS_PLACES_LEFT:
    case SAYS_PRESENCE:
    case SAYS_NOTHING_LISTED:
        put_state(html, line);
        break;
    case SAYS_ANSWER:
    case SAYS_PASSAGE:
        put_passage(page, line);
        break;
    case SAYS_HEADING:
        html_write(html, "<h2>%s</h2>%s\n", line->label,
                   html_some(html, "<p class=\"small\">%s</p>", line->value));
        break;
    case SAYS_PICTURE:
        html_write(html, "%s\n", station_make_picture(page, line));
        break;
    case SAYS_REMARK:
        html_write(html, "<p class=\"small lines\">%s</p>\n",
                   station_link_phones(html, line->value));
        break;
    default:
        assert(false); /* put_run handles the other roles. */
    }
}

/* Writes the description's line at index `first`, and the following lines that share its card.
 * Returns the number of lines written. */
static size_t put_run(struct station_visit *page, const struct description *description,
                      size_t first, unsigned roles)
{
    const struct description_line *line = &description->lines[first];
    size_t n = description_count_run(description, first, roles & ROLES_FACTS);
    if (n > 0) {
        put_facts(page, line, n, 0);
        return n;
    }
    n = description_count_run(description, first, ROLES_DAYS);
    if (n > 0) {
        put_days(&page->visit.html, line, n);
        return n;
    }
    size_t headings = line->role == SAYS_HEADING && line->value == nullptr ? 1 : 0;
    n = description_count_run(description, first + headings, roles & 1U << SAYS_ENTRY);
    if (n == 0) {
        put_single(page, line);
        return 1;
    }
    station_begin_rows(page, headings > 0 ? line->label : nullptr);
    for (size_t i = 0; i < n; i++) {
        station_put_entry(page, &line[headings + i]);
    }
    station_end_rows(page);
    return headings + n;
}

void station_put_lines(struct station_visit *page, const struct description *description,
                       unsigned roles)
{
    for (size_t i = 0; i < description->n;) {
        i += description_line_is_in(&description->lines[i], roles)
                 ? put_run(page, description, i, roles)
                 : 1;
    }
}

void station_put_actions(struct station_visit *page, const struct description *description)
{
    struct html *html = &page->visit.html;
    for (size_t i = 0; i < description->actions_n; i++) {
        const struct description_action *action = &description->actions[i];
        const char *link = station_link_to(page, &action->to);
        bool is_form = action->to.kind == LEADS_TO_FORM && action->is_main;
        if (link != nullptr) {
            html_button(html,
                        (struct web_button){
                            action->label, action->icon,
                            action->is_main ? "primary large full" : "large full", .href = link,
                            .more = html_attribute(html, "id", is_form ? "file" : nullptr)});
        }
    }
}

void station_begin_description(struct station_visit *page, const struct description *description)
{
    bool has_when = description->when != nullptr;
    station_begin_with(page, (struct public_head){description->title,
                                                  has_when ? description->when : description->line,
                                                  .icon = description->icon});
    html_write(&page->visit.html, "%s",
               html_some(&page->visit.html, "<p>%s</p>\n", has_when ? description->line : nullptr));
}

enum route_next station_show_description(struct station_visit *page,
                                         const struct description *description)
{
    station_begin_description(page, description);
    station_put_lines(page, description, ROLES_ALL);
    station_put_actions(page, description);
    return station_end(page);
}
