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
#define REPORT_OTHERS_ID "others"     /* the part of the first page below the reports */
#define REPORT_SETTLED_QUERY "chosen" /* FIELD.OPTION, which the form has chosen at first */

enum { REPORT_CODE_SIZE = 2 * POSTER_ID_SIZE };

/* Both parts are 32 hexadecimal digits in small letters. */
struct report_code {
    char id[POSTER_ID_SIZE];
    char mac[POSTER_ID_SIZE]; /* "": it is a card's */
};

/* `text` is any text. False: it does not have the form of a code. */
bool report_code_parse(const char *text, struct report_code *out);
void report_code_write(const struct report_code *code, char out[REPORT_CODE_SIZE]);
void report_code_sign(const struct hub_keys *keys, const char *poster, struct report_code *out);
/* The whole address, in the arena. NULL: the hub has no address that a phone can open. */
const char *report_code_make_link(struct store *store, const struct report_code *code,
                                  struct arena *arena);

/* Where a report comes from. */
struct report_origin {
    struct report_code code;
    bool is_card;
    char station[KIOSK_ID_SIZE];
    char spot[SPOT_SIZE]; /* "": the visitor chooses the place */
};

enum report_code_state { REPORT_CODE_UNKNOWN, REPORT_CODE_ENDED, REPORT_CODE_IN_FORCE };

/* Hub: checks any text as a code. `out` is complete unless the code is unknown or forged. */
enum report_code_state report_code_check(struct store *store, const struct hub_keys *keys,
                                         const char *text, instant now, struct report_origin *out);

#endif
