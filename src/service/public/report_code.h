/* The codes that open the report pages on a phone. They follow PUBLIC/R/. Printed ones are in
 * capitals, so that the QR code can use its compact alphanumeric mode.
 *
 *   POSTER.MAC  a poster's id, and 128 bits that only the hub can compute
 *   CARD        the id of a rider's card, which is a hash of the card's own code. A forwarded link
 *               therefore cannot be used as the card at a kiosk.
 *   STATION     the id of a station that shows its services on phones, as its own page links it.
 *               It works only while the poster for the whole station is in force. */
#ifndef SERVICE_PUBLIC_REPORT_CODE_H
#define SERVICE_PUBLIC_REPORT_CODE_H

#include "features/posters/poster.h"

#define REPORT_PATH "/R/"
/* the HTML id of the section below the reports on the first page */
#define REPORT_OTHERS_ID "others"
/* a query parameter whose value, FIELD.OPTION, is preselected in the form */
#define REPORT_SETTLED_QUERY "chosen"

enum { REPORT_CODE_SIZE = 2 * POSTER_ID_SIZE };

/* The code in the URL of a QR poster or of a rider's card, which lets a phone send reports. Both
 * parts are 32 lower-case hexadecimal digits. */
struct report_code {
    char id[POSTER_ID_SIZE];
    /* the signature of a poster's id; "" if the code is that of a rider's card */
    char mac[POSTER_ID_SIZE];
};

/* Parses a poster's or card's report code from untrusted text. Returns false if the text does not
 * have that form. */
bool report_code_parse(const char *text, struct report_code *out);
void report_code_write(const struct report_code *code, char out[REPORT_CODE_SIZE]);
void report_code_sign(const struct hub_keys *keys, const char *poster, struct report_code *out);
/* Returns the full URL for this report code, in the arena, or NULL if the hub has no address that a
 * phone can open. */
const char *report_code_make_link(struct store *store, const struct report_code *code,
                                  struct arena *arena);

/* Where a report comes from. */
struct report_origin {
    struct report_code code;
    bool is_card;
    char station[KIOSK_ID_SIZE];
    char spot[SPOT_SIZE]; /* "" if the visitor chooses the place */
};

enum report_code_state { REPORT_CODE_UNKNOWN, REPORT_CODE_ENDED, REPORT_CODE_IN_FORCE };

/* Checks whether untrusted text is the report code of a poster or a rider's card, and whether it is
 * still in force. `out` is complete unless the result is REPORT_CODE_UNKNOWN, which includes forged
 * codes. Hub only. */
enum report_code_state report_code_check(struct store *store, const struct hub_keys *keys,
                                         const char *text, instant now, struct report_origin *out);

#endif
