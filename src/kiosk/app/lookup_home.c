/* Finds the station of the ticket that is looked up, which need not be the kiosk's. */
#include <jansson.h>

#include "base/str.h"
#include "kiosk/app/screen.h"

void lookup_guess_home(struct app *app)
{
    struct kiosk_row issuer;
    struct lookup *lookup = &app->visit.lookup;
    bool is_known = app->setup.store != nullptr &&
                    query_ticket_key(app->setup.store, lookup->slip, &issuer) != nullptr;
    lookup->home = (struct lookup_home){
        .is_elsewhere = is_known && !catalogue_is_for(issuer.station, app->setup.station)};
}

void lookup_take_words(const json_t *object, const char *name, struct lookup_words *out)
{
    const json_t *words = json_object_get(object, name);
    (void)str_copy(out->zh, sizeof out->zh, row_text(words, "zh"));
    (void)str_copy(out->en, sizeof out->en, row_text(words, "en"));
}

void lookup_take_home(struct app *app, const json_t *station)
{
    struct lookup_home *home = &app->visit.lookup.home;
    if (!json_is_object(station)) {
        return;
    }
    *home = (struct lookup_home){.is_elsewhere =
                                     !str_equal(row_text(station, "id"), app->setup.station),
                                 .is_unanswered = row_int(station, "is_unanswered") != 0,
                                 .staffed_at = row_int(station, "staffed_at")};
    lookup_take_words(station, "name", &home->name);
    lookup_take_words(station, "address", &home->address);
    for (size_t i = 0; fact_rows[i].key != nullptr; i++) {
        if ((fact_rows[i].surfaces & FACT_ON_SLIP) != 0) {
            lookup_take_words(station, fact_rows[i].key, &home->facts[i]);
        }
    }
    (void)str_copy(home->phone, sizeof home->phone, row_text(station, "phone"));
    (void)str_copy(home->phone_now, sizeof home->phone_now, row_text(station, "phone_now"));
    (void)str_copy(home->text_phone, sizeof home->text_phone, row_text(station, "text_phone"));
}
