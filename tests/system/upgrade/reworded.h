/* Changes the program's messages while it runs. */
#ifndef SYSTEM_UPGRADE_REWORDED_H
#define SYSTEM_UPGRADE_REWORDED_H

#include "core/i18n/text.h"

/* Call it first. The arena keeps the other words. */
void make_wordings(struct arena *arena);
/* Gives every message other words, or its usual ones. */
void set_reworded(bool is_reworded);
/* Gives `msg` the present words of `like`, until the next set_reworded. */
void set_alike(enum msg msg, enum msg like);

/* In reworded_forms.c. It needs the hub of hub/web/editor/bench.h. */
void test_forms(void);

#endif
