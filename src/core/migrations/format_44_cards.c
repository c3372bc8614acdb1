#include "core/migrations/migrations.h"

/* `parts` says which details a card has saved (features/riders/rules.h). `kin` is another card of
 * the same phone number. At a kiosk it joins the ids of all cards that share a quota with it. */
const char format_44_cards[] = "ALTER TABLE card ADD COLUMN parts INTEGER NOT NULL DEFAULT 0;"
                               "ALTER TABLE card ADD COLUMN kin TEXT;"
                               "CREATE INDEX card_kin ON card(kin) WHERE kin IS NOT NULL;";
