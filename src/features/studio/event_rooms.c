/* The review offers to hold the room for an event that only names it as its place. */
#include "core/content/catalogue/event_faults.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"
#include "features/studio/pages.h"

/* The deed's word is the room's id. */
static void hold_room(struct doing *doing, const struct studio_deed *deed)
{
    json_t *after = json_copy(doing->studio->copy), *room = json_string(deed->word);
    (void)copy_set(after, &deed->thing, room);
    json_decref(room);
    (void)studio_step(doing->studio, after, STEP_STRICT, doing->lang);
}

static bool is_published(const struct studio *studio, const struct series *event)
{
    return json_equal(copy_object(studio->base, "series", event->id),
                      copy_object(studio->copy, "series", event->id));
}

void event_rooms_put_offers(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    /* The list of events leads here, with or without a draft. A kiosk has no such list. */
    for (size_t i = 0; i < studio->catalogue.series_len; i++) {
        const struct series *event = &studio->catalogue.series[i];
        const struct series *room =
            event_faults_find_named_room(&studio->catalogue, studio->station, event, studio->now);
        if (room == nullptr || (studio->is_at_kiosk && is_published(studio, event))) {
            continue;
        }
        const char *name = text_in(room->name, maker->lang);
        maker_put_note(maker, OUTLINE_CAUTION,
                       say(maker, MSG_EVENT_FAULT_UNHELD, text_in(event->name, maker->lang), name),
                       nullptr);
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_CHOICE,
                                        .id = FORMAT(maker, "hold.%s", event->id),
                                        .label = say(maker, MSG_EVENT_FAULT_HOLD, name),
                                        .deed = DEED(maker, .run = hold_room, .word = room->id,
                                                     .thing = {"series", event->id, "", "room"})});
    }
}
