/* The pages behind the code of a poster or a rider's card (service/public/report_code.h).
 *
 *   /R/CODE       the kinds of request that are offered, and a rider's own reports
 *   /R/CODE/KIND  the form, which is posted to the same address */
#ifndef HUB_PUBLIC_REPORT_REPORT_H
#define HUB_PUBLIC_REPORT_REPORT_H

#include "hub/public/confirm/confirm.h"
#include "hub/public/form/crisis.h"
#include "hub/public/form/form.h"
#include "hub/public/frame/page.h"
#include "hub/public/frame/photos.h"
#include "service/intent/alike.h"
#include "service/public/report_code.h"

#define REPORT_JOIN_FIELD "join" /* the ticket to join, or REPORT_OWN */
#define REPORT_OWN "own"

/* The work of one request. */
struct report {
    struct public_visit visit;
    struct report_origin origin;
    const char *home; /* /R/CODE */
    const char *kind_id;
    bool has_kiosk; /* A station without one can get no request. */
    struct draft_place place;
    struct phone_form form;
    const struct sighting *alike[ALIKE_MAX]; /* are offered for joining */
    size_t alike_n;
    struct public_photos photos;
    size_t photos_stored;
    struct confirm confirm;
    struct outside_op op;
};

/* ---- pages.c; each sets the answer ---- */

/* `notice` may be NULL. */
enum route_next report_show_kinds(struct report *report, int status, const char *notice);
enum route_next report_show_form(struct report *report, int status);

/* ---- photos.c ---- */

/* A page cannot fill in a file field. A form that comes back therefore holds its photos in base64,
 * as the values of check boxes with the file field's name. This turns those into files again. */
void report_decode_kept_photos(struct public_visit *visit);
void report_put_photos(struct report *report);

#endif
