/* 政策卡: what the page of a card shows of it, and its slip. */
#ifndef KIOSK_SCREENS_BROWSE_POLICY_H
#define KIOSK_SCREENS_BROWSE_POLICY_H

#include "kiosk/layout/chrome.h"

/* Leads to the first question. */
struct button policy_start_button(const struct canvas *canvas, const struct page *page);
/* What to bring, where to go, and when the card was last checked. */
void policy_put_facts(const struct canvas *canvas, struct column *column, const struct page *page);
/* Adds to a card's slip what to do next, and when the card was last checked. */
void policy_fill_outlook(const struct canvas *canvas, const struct page *page,
                         struct slip_data *out);
/* Handles the print button. */
bool policy_act(struct app *app, const struct action *action, struct effects *effects);

#endif
