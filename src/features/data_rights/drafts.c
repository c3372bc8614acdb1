/* Finds staff's unfinished web forms that mention a person. Only their authors may read them, so
 * the search result says no more than that there is one. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/store/internal.h"
#include "features/data_rights/search.h"

/* Returns a web form's percent-encoded text decoded, and without the spaces and dashes with which
 * people write phone numbers. */
static char *squeeze(struct arena *arena, const char *text, size_t len)
{
    char *out = arena_alloc(arena, len + 1);
    size_t n = 0;
    for (size_t i = 0; i < len; i++) {
        unsigned char byte = (unsigned char)text[i];
        if (byte == '%' && i + 2 < len) {
            char digits[] = {(char)(text[i + 1] | ' '), (char)(text[i + 2] | ' '), '\0'};
            i += hex_decode(digits, &byte, 1) ? 2 : 0;
        }
        if (byte != ' ' && byte != '+' && byte != '-') {
            out[n++] = (char)(byte != '\0' ? byte : '\n');
        }
    }
    return out;
}

static bool mentions(const struct rights_search *search, const char *text, const char *words)
{
    return words[0] != '\0' &&
           strstr(text, squeeze(search->call->arena, words, strlen(words))) != nullptr;
}

/* Returns the found record that the unfinished web form is about, or NULL. */
static const struct rights_record *find_subject(const struct rights_search *search,
                                                const char *form)
{
    for (size_t i = 0; i < rights_count(search); i++) {
        const struct rights_record *record = rights_at(search, i);
        if (strstr(form, record->ticket[0] != '\0' ? record->ticket : record->id) != nullptr ||
            (i == 0 && rights_names_resident(search, form))) {
            return record;
        }
    }
    return nullptr;
}

static void try_draft(struct rights_search *search, struct query *row, const char *text)
{
    struct ledger_call *call = search->call;
    const struct rights_record *found = find_subject(search, query_text(row, 1));
    struct rights_record about = found != nullptr ? *found : (struct rights_record){.name = ""};
    bool has_phone = mentions(search, text, search->found->phone);
    bool has_name = mentions(search, text, search->found->name);
    if (found == nullptr && !has_phone && !has_name) {
        return;
    }
    struct op_id id;
    char hex[2 * OP_ID_SIZE + 1];
    op_id_of_due(call->store->env, query_text(row, 0), query_text(row, 1), 0, &id);
    hex_encode(id.bytes, sizeof id.bytes, hex);
    struct rights_record *record = rights_add(search, "draft", hex);
    record->author = arena_strdup(call->arena, query_text(row, 0));
    record->form = arena_strdup(call->arena, query_text(row, 1));
    record->title = ledger_member_name(call, record->author);
    record->at = query_int(row, 3);
    record->name = found == nullptr && has_name ? search->found->name : about.name;
    record->is_by_phone = found != nullptr ? about.is_by_phone : has_phone;
    record->whose = found != nullptr ? about.whose : WHOSE_UNSURE;
    record->is_confidential = about.is_confidential;
    const char *station = found != nullptr ? about.station : query_text(row, 4);
    if (call->member->station[0] != '\0' && !str_equal(station, call->member->station)) {
        record->station = arena_strdup(call->arena, station);
    }
}

void rights_find_drafts(struct rights_search *search)
{
    struct arena scratch = {};
    struct query *row =
        db_query(store_db(search->call->store),
                 "SELECT d.member, d.form, d.box, d.saved_at, coalesce(m.station, '')"
                 " FROM form_draft d LEFT JOIN member m ON m.id = d.member ORDER BY 1, 2",
                 "");
    while (query_next(row)) {
        char *plain = nullptr;
        size_t box_len = 0, len = 0;
        const unsigned char *box = query_blob(row, 2, &box_len);
        if (personal_open(search->call->keys, &scratch, box, box_len, &plain, &len) == OK) {
            try_draft(search, row, squeeze(&scratch, plain, len));
        }
        arena_wipe(&scratch);
    }
    arena_fini(&scratch);
}
