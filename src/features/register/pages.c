#include "features/register/pages.h"

#include "base/str.h"
#include "core/domain/mechanism.h"
#include "features/residents/pages.h"
#include "features/residents/people.h"

static bool show(struct ledger_call *call)
{
    static const struct {
        const char *step;
        bool (*show)(struct ledger_call *call);
    } pages[] = {{"", register_show_table},        {"list", register_show_table},
                 {"export", register_show_export}, {"merge", register_show_merge},
                 {"files", register_show_files},   {"classes", register_show_classes}};
    for (size_t i = 0; call->is_browser && i < sizeof pages / sizeof pages[0]; i++) {
        if (str_equal(call->args[0], pages[i].step)) {
            return people_may_any(call) && pages[i].show(call);
        }
    }
    return people_show(call);
}

static const struct ledger ledger = {.word = "people", .offer = people_offer, .show = show};
const struct mechanism mechanism_register = {.ledger = &ledger};
