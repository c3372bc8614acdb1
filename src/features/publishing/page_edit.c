#include "features/publishing/page_edit.h"

#include "core/store/internal.h"

struct page_edit page_edit_begin(struct ledger_call *call)
{
    struct content_row *rows = nullptr;
    size_t n = store_content(call->store, call->station, call->arena, &rows);
    json_t *before = copy_of_rows(rows, n);
    return (struct page_edit){call, before, json_copy(before)};
}

json_t *page_edit_end(struct page_edit *edit)
{
    json_t *edits = edits_between(edit->call->store->mechanisms, edit->before, edit->after);
    json_decref(edit->after);
    json_decref(edit->before);
    return edits;
}

struct ledger_deed *page_edit_publish(struct ledger_call *call, json_t *edits, const char *then,
                                      const char *said)
{
    json_t *body =
        json_pack("{ss so sb}", "station", call->station, "edits", edits, "keeps_draft", 1);
    return ledger_deed(call, OP_EDIT, body, nullptr, then, said);
}
