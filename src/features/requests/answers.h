/* Puts the form answers of a filed request into words. The request's unencrypted part and its
 * encrypted personal part both have the values in `fields`. Except in requests from the product's
 * first release, they also have `shown`: the text that the visitor saw. */
#ifndef FEATURES_REQUESTS_ANSWERS_H
#define FEATURES_REQUESTS_ANSWERS_H

#include "core/content/catalogue/catalogue.h"
#include "core/store/store.h"

struct json_t;

struct answer_reader {
    const struct catalogue *catalogue;
    enum lang lang;
    struct arena *arena; /* The arena may receive personal text. */
};

/* Returns an option, a number, a day or a list of them in words. Every word comes from the content
 * or the calendar, so nothing typed can get through. An option that is no longer in the content is
 * left out. */
const char *answers_say_fixed(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *value);
/* Like answers_say_fixed, for the field's answer in `part`, which is a request's unencrypted or
 * personal part. A renamed option keeps the name that it had at the filing. */
const char *answers_say_chosen(const struct answer_reader *reader, const struct field *field,
                               const struct json_t *part);
/* How much of a place a reader may see. Each value adds to the one before. */
enum place_detail {
    PLACE_SHOWS_AREA,     /* the estate or road */
    PLACE_SHOWS_BUILDING, /* the building, landmark or point */
    PLACE_SHOWS_CHOSEN,   /* the unit and the side of the road */
    PLACE_SHOWS_ALL,      /* the room, and the typed words */
};
/* Returns the answer to a place question as text, joining its unencrypted half in `filing` with its
 * encrypted half in `personal`, as far as `detail` allows. Either may be NULL. Returns "" if
 * nothing is left. */
const char *answers_say_place(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *filing, const struct json_t *personal,
                              enum place_detail detail);
/* Returns whether the personal part has this place only because text was typed or spoken for it.
 * The parts chosen from lists are then as public as the question. */
bool answers_place_is_typed(const struct field *field, const struct json_t *personal);
/* The name of a point on the station's plan. */
const char *answers_name_point(const struct answer_reader *reader, const char *station,
                               const struct plan_point *point);
/* The name of the amenity at a request's spot, or "". */
const char *answers_name_amenity(const struct answer_reader *reader, const char *spot);
/* Returns the whole answer to the question `id` as the visitor saw it, or "". A Chinese reader gets
 * an English answer in Chinese, as far as the content still has its words. `field` may be NULL. */
const char *answers_say_filed(const struct answer_reader *reader, const struct field *field,
                              const struct json_t *part, const char *id);

/* Both return [[question, answer]…], which the caller releases. A spoken answer is
 * {"note_s": seconds}. `form` may be NULL. */
struct json_t *answers_list(const struct catalogue *catalogue, const struct request_kind *form,
                            const struct json_t *part, enum lang lang);
struct json_t *answers_read(struct store *store, const char *ticket, const struct json_t *part,
                            enum lang lang);

#endif
