/* Lets a test change the wording of the program's translated messages while it runs. */
#ifndef SYSTEM_UPGRADE_REWORDED_H
#define SYSTEM_UPGRADE_REWORDED_H

#include "core/i18n/text.h"

/* Prepares the alternative wordings in the arena. Call it before the other functions. */
void make_wordings(struct arena *arena);
/* Switches every translated message to an alternative wording, or back to its usual one. */
void set_reworded(bool is_reworded);
/* Gives `msg` the present words of `like`, until the next set_reworded. */
void set_alike(enum msg msg, enum msg like);

/* Tests that a form's errors keep their meaning when messages are reworded (reworded_forms.c). It
 * needs the hub of hub/web/editor/bench.h. */
void test_forms(void);

#endif
