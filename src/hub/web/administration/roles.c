/* What each role may do, read from the table of rights itself. */
#include "core/i18n/msg/administration.h"
#include "core/i18n/msg/care.h"
#include "hub/web/administration/parts.h"

static const struct {
    enum right right;
    enum msg label;
} rows[] = {
    {RIGHT_TAKE, MSG_ADMIN_RIGHT_DESK},
    {RIGHT_OPEN_BOOKING, MSG_ADMIN_RIGHT_BOOKING},
    {RIGHT_OPEN_REQUEST, MSG_ADMIN_RIGHT_REQUEST},
    {RIGHT_OPEN_CONFIDENTIAL, MSG_ADMIN_RIGHT_CONFIDENTIAL},
    {RIGHT_SETTLE, MSG_ADMIN_RIGHT_SETTLE},
    {RIGHT_REFUSE, MSG_ADMIN_RIGHT_REFUSE},
    {RIGHT_CALL_OFF, MSG_ADMIN_RIGHT_CALL_OFF},
    {RIGHT_EDIT, MSG_ADMIN_RIGHT_EDIT},
    {RIGHT_CARE, MSG_ADMIN_RIGHT_CARE},
    {RIGHT_ADMINISTER, MSG_ADMIN_RIGHT_ADMINISTER},
};

static enum msg find_extent(enum member_role role, enum right right)
{
    if (member_may(role, right, &(struct right_matter){.is_of_station = true})) {
        return MSG_ADMIN_EXTENT_ALL;
    }
    if (member_may(role, right,
                   &(struct right_matter){.is_of_station = true, .is_of_own_grid = true})) {
        return MSG_ADMIN_EXTENT_GRIDS;
    }
    return member_may(role, right, &(struct right_matter){.is_own = true}) ? MSG_ADMIN_EXTENT_OWN
                                                                           : MSG_ADMIN_EXTENT_NONE;
}

static const char *choose_tone(enum msg extent)
{
    if (extent == MSG_ADMIN_EXTENT_ALL) {
        return "green";
    }
    if (extent == MSG_ADMIN_EXTENT_NONE) {
        return "muted";
    }
    return nullptr;
}

enum counter_next admin_show_roles(struct turn *turn)
{
    struct html html;
    if (!admin_require_manager(turn)) {
        return COUNTER_ANSWERS;
    }
    admin_begin_page(turn, &html, text_get(turn->lang, MSG_ADMIN_ROLES), admin_station(turn),
                     "column");
    html_write(&html, "<div class=\"card\">");
    size_t mark = html_mark(&html);
    for (enum member_role role = 0; (int)role < MEMBER_STAFF_ROLES; role++) {
        const char *name = html_say_word(&html, "counter_role", member_role_word(role));
        html_write(&html, "%s", markup_column(&html, nullptr, name));
    }
    html_table_begin(&html, (struct web_table){"rights", nullptr, &(enum msg){MSG_ADMIN_RIGHT}, 1,
                                               html_cut(&html, mark)});
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        html_write(&html, "<tr><th scope=\"row\">%s</th>", html_say(&html, rows[i].label));
        for (enum member_role role = 0; (int)role < MEMBER_STAFF_ROLES; role++) {
            enum msg extent = find_extent(role, rows[i].right);
            const char *tone = choose_tone(extent);
            html_write(&html, "<td%a>%s</td>", html_attribute(&html, "class", tone),
                       html_say(&html, extent));
        }
        html_write(&html, "</tr>\n");
    }
    html_table_end(&html);
    html_write(&html, "<footer>%s</footer></div>\n", html_say(&html, MSG_WARDEN_ADMIN_RIGHTS));
    return frame_end(turn, &html);
}
