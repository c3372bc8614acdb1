#include "service/public/announcement.h"

#include "core/i18n/msg/events.h"
#include "core/i18n/say.h"
#include "service/public/station_pages.h"
#include "service/public/switch.h"

struct describer announcement_make_describer(const struct announcer *by)
{
    return (struct describer){.catalogue = store_catalogue(by->store),
                              .station = by->station,
                              .read_on = READ_ON_PAPER,
                              .lang = by->lang,
                              .now = by->now,
                              .arena = by->arena};
}

const char *announcement_link_events(const struct announcer *by)
{
    const char *home = station_page_link_home(by->store, by->station->id, by->arena);
    return home != nullptr && public_switch_is_on(by->store) &&
                   station_page_is_offered(by->station, STATION_PAGE_ACTIVITIES)
               ? arena_printf(by->arena, "%s/%s", home, station_page_word(STATION_PAGE_ACTIVITIES))
               : nullptr;
}

bool announcement_make(const struct announcer *by, const struct series *event,
                       struct announcement *out)
{
    const struct describer describer = announcement_make_describer(by);
    if (!describe_event_poster(&describer, event, &out->event)) {
        return false;
    }
    const char *events = announcement_link_events(by);
    bool has_page = out->event.actions_n > 0 && out->event.actions[0].to.kind != LEADS_NOWHERE;
    out->link = events != nullptr && has_page
                    ? arena_printf(by->arena, "%s/%s%s", events, event->id,
                                   by->lang == LANG_EN ? "?lang=en" : "")
                    : nullptr;
    return true;
}

static const char *add_line(const struct announcer *by, const char *text, const char *line)
{
    return line[0] != '\0' ? arena_printf(by->arena, "%s\n%s", text, line) : text;
}

const char *announcement_write_message(const struct announcer *by, const struct announcement *told,
                                       const char *places)
{
    const struct description *event = &told->event;
    const char *text =
        say(by, MSG_ANNOUNCE_HEADLINE, text_in(by->station->name, by->lang), event->title);
    text = add_line(by, text, event->line);
    for (const struct description_line *line = event->lines; line < event->lines + event->n;
         line++) {
        text =
            add_line(by, text,
                     line->label != nullptr ? say(by, MSG_ANNOUNCE_FACT, line->label, line->value)
                                            : line->value);
        if (line->role == SAYS_REMARK) {
            text = add_line(by, text, places);
            places = "";
        }
    }
    return told->link != nullptr ? add_line(by, text, say(by, MSG_ANNOUNCE_LINK, told->link))
                                 : text;
}
