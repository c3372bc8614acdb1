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

/* the form field with the ticket number of the report to join, or REPORT_OWN to file a new one */
#define REPORT_JOIN_FIELD "join"
#define REPORT_OWN "own"

/* The state of one HTTP request to the report pages. */
struct report {
    struct public_visit visit;
    struct report_origin origin;
    const char *home; /* the path of the first report page, /R/CODE */
    const char *kind_id;
    bool has_kiosk; /* A station without a kiosk cannot receive requests. */
    struct draft_place place;
    struct phone_form form;
    /* similar open reports, to which the visitor may add a "me too" instead of filing a new one */
    const struct sighting *alike[ALIKE_MAX];
    size_t alike_n;
    struct public_photos photos;
    size_t photos_stored;
    struct confirm confirm;
    struct outside_op op;
};

/* ---- pages.c; each sets the answer ---- */

/* report_show_kinds lists the forms, below `notice`, which may be NULL. report_show_form shows the
 * chosen form. */
enum route_next report_show_kinds(struct report *report, int status, const char *notice);
enum route_next report_show_form(struct report *report, int status);

/* ---- photos.c ---- */

/* Turns the base64 photos of a resubmitted form back into files. A page cannot prefill a file
 * field, so a form that is shown again holds its photos as the values of checkboxes with the file
 * field's name. */
void report_decode_kept_photos(struct public_visit *visit);
void report_put_photos(struct report *report);

#endif
