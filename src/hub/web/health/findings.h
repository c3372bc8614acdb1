/* The hub's health on a start page: banners for all staff, and a card for managers. */
#ifndef HUB_WEB_HEALTH_FINDINGS_H
#define HUB_WEB_HEALTH_FINDINGS_H

#include "features/health/health.h"
#include "hub/web/counter_private.h"

/* For the member's station. `parts` are those of health_judge. */
struct health findings_judge(const struct turn *turn, const struct html *html, unsigned parts);
/* Returns what staff can do about it. A command is for the technician, who has `yizhanctl doctor`.
 */
const char *findings_remedy(const struct html *html, const struct health_finding *finding);
void findings_put_banners(struct html *html, const struct health *health);
/* The card leaves out what another banner has said: that the station's alarms reach nobody, or that
 * STATION/LINK is broken. */
void findings_note_unreachable(struct health *health, const char *station);
void findings_note_broken_link(struct health *health, const char *link);
/* Only the live card, which is that of 今天, has buttons to dismiss warnings. */
void findings_put_card(const struct turn *turn, struct html *html, const struct health *health,
                       bool is_live);

/* dismiss.c takes the forms of those buttons. */
#define FINDINGS_DISMISS "/warning"
turn_handler findings_take_dismissal;

#endif
