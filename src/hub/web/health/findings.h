/* The hub's health on a start page: banners for all staff, and a card for managers. */
#ifndef HUB_WEB_HEALTH_FINDINGS_H
#define HUB_WEB_HEALTH_FINDINGS_H

#include "features/health/health.h"
#include "hub/web/counter_private.h"

/* Runs the hub's health checks for the staff member's station. `parts` is a bit mask of enum
 * health_part that selects the checks, as in health_judge. */
struct health findings_judge(const struct turn *turn, const struct html *html, unsigned parts);
/* Returns what staff can do about a finding. A shell command is left out; it is for the technician,
 * who sees it in `yizhanctl doctor`. */
const char *findings_remedy(const struct html *html, const struct health_finding *finding);
void findings_put_banners(struct html *html, const struct health *health);
/* These make the health card omit a finding that another banner already shows: that the station's
 * alarms reach nobody, or that the alarm readiness check `link` ("STATION/LINK") has failed. */
void findings_note_unreachable(struct health *health, const char *station);
void findings_note_broken_link(struct health *health, const char *link);
/* Writes the card of findings. Only the self-updating card on 今天 (Today) has buttons to dismiss
 * warnings. */
void findings_put_card(const struct turn *turn, struct html *html, const struct health *health,
                       bool is_live);

/* The path to which the dismiss buttons post; dismiss.c handles it. */
#define FINDINGS_DISMISS "/warning"
turn_handler findings_take_dismissal;

#endif
