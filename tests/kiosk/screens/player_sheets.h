/* The command `sheets` of the player of screen scripts (player.h), which makes fake scanned
 * pages. */
#ifndef KIOSK_SCREENS_PLAYER_SHEETS_H
#define KIOSK_SCREENS_PLAYER_SHEETS_H

#include "kiosk/screens/player.h"

void player_add_sheets(struct player *player, const char *text);

#endif
