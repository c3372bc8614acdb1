#include "kiosk/screens/tickets/slip_facts.h"

#include <assert.h>
#include <string.h>

#include "base/str.h"
#include "kiosk/screens/screens.h"

void slip_facts_fill(const struct canvas *canvas, const struct listed_facts *facts,
                     struct slip_data *out)
{
    size_t notes = 0;
    out->where = out->bring = out->cost = (struct slip_field){};
    memset(out->notes, 0, sizeof out->notes);
    for (size_t i = 0; i < facts->n; i++) {
        const struct fact_row *row = facts->all[i].row;
        struct slip_field field = {T(canvas, row->label), canvas_text(canvas, facts->all[i].text)};
        /* The facts "where", "bring" and "cost" go into fields of their own, because each has its
         * own id in the slip's display list, by which it can be inspected. */
        if (str_equal(row->key, "where")) {
            field.text = slip_place_words(canvas->arena, canvas->lang, facts->all[i].text);
            out->where = field;
        } else if (str_equal(row->key, "bring")) {
            out->bring = field;
        } else if (str_equal(row->key, "cost")) {
            out->cost = field;
        } else {
            assert(notes < SLIP_NOTES_MAX);
            out->notes[notes++] = field;
        }
    }
}
