/* The commands of player.h for keys, switches and the voice. */
#ifndef KIOSK_SCREENS_PLAYER_KEYS_H
#define KIOSK_SCREENS_PLAYER_KEYS_H

#include "kiosk/screens/player.h"

void player_decline_readers(struct player *player, const char *text);
void player_enter(struct player *player, const char *text);
void player_press(struct player *player, const char *words);
void player_tab_to(struct player *player, const char *id);
void player_pick(struct player *player, const char *id);
void player_switch_to(struct player *player, const char *ids);
void player_digits(struct player *player, const char *digits);
void player_count(struct player *player, const char *most);
void player_listen(struct player *player, const char *text);
void player_heard(struct player *player, const char *text);
void player_unheard(struct player *player, const char *text);
void player_plug(struct player *player, const char *word);
void player_hold(struct player *player, const char *text);
void player_hear(struct player *player, const char *text);
void player_line(struct player *player, const char *text);
void player_over(struct player *player, const char *text);
/* For who listens: writes down what was said because of this, and after it. */
void player_note(struct player *player, const char *cause);

/* Of player_people.c. */
void player_resident(struct player *player, const char *text);
void player_reply(struct player *player, const char *text);
void player_escalate(struct player *player, const char *word);

/* Of player.c: ends the program, with the page and the script's line. */
void player_fail(const struct player *player, const char *what, const char *word);

#endif
