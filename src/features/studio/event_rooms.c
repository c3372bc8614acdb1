/* Offers, on the review page, to reserve a room for an event that only mentions the room as its
 * location. */
#include "core/content/catalogue/event_faults.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"
#include "features/studio/pages.h"

/* Changes the draft so that the event reserves the room whose id is deed->word. */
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
    /* The staff's list of events links here, so the offer is made for unedited events too. A kiosk
     * has no such list, so it offers this only for edited events. */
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
