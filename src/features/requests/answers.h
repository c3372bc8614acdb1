/* Puts the answers of a filed request into words. Its open part and its personal part both have the
 * values in `fields`. Except for the first release's, they also have `shown`: what the visitor
 * read. */
#ifndef FEATURES_REQUESTS_ANSWERS_H
#define FEATURES_REQUESTS_ANSWERS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct json_t;

struct answer_reader {
    const struct catalogue *catalogue;
    enum lang lang;
    struct arena *arena; /* It may receive personal words. */
};

/* An option, a number, a day or a list of them. Every word comes from the content or the calendar,
 * so nothing typed can get through. An option that the content has lost is left out. */
const char *answers_say_fixed(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *value);
/* The same for the answer in this part of a request. A renamed option keeps its name as filed. */
const char *answers_say_chosen(const struct answer_reader *reader, const struct field *field,
                               const struct json_t *part);
/* How much of a place a reader gets. Each step adds to the one before. */
enum place_detail {
    PLACE_SHOWS_AREA,     /* the estate or road */
    PLACE_SHOWS_BUILDING, /* the building, landmark or point */
    PLACE_SHOWS_CHOSEN,   /* the unit and the side of the road */
    PLACE_SHOWS_ALL,      /* the room, and the typed words */
};
/* Joins the halves of a place that the filing and its personal part have, as far as `detail`
 * allows. Either part may be NULL. Returns "" if nothing is left. */
const char *answers_say_place(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *filing, const struct json_t *personal,
                              enum place_detail detail);
/* Whether the personal part has this place only because words were typed or spoken into it. Its
 * chosen parts are then as public as its question. */
bool answers_place_is_typed(const struct field *field, const struct json_t *personal);
/* The name of a point on the station's plan. */
const char *answers_name_point(const struct answer_reader *reader, const char *station,
                               const struct plan_point *point);
/* The name of the amenity at a request's spot, or "". */
const char *answers_name_amenity(const struct answer_reader *reader, const char *spot);
/* The whole answer as the visitor read it, or else "". A Chinese reader gets an English one in
 * Chinese, as far as the content still has its words. `field` may be NULL. */
const char *answers_say_filed(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *part, const char *id);

/* Both return [[question, answer]…], which the caller releases. A spoken answer is
 * {"note_s": seconds}. `form` may be NULL. */
struct json_t *answers_list(const struct catalogue *catalogue, const struct request_kind *form,
                            const struct json_t *part, enum lang lang);
struct json_t *answers_read(struct store *store, const char *ticket, const struct json_t *part,
                            enum lang lang);

#endif
