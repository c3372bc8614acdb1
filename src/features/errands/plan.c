#include "features/errands/plan.h"

#include <string.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/errands.h"
#include "core/content/diff/edit.h"
#include "core/i18n/msg/errands.h"
#include "core/i18n/word_list.h"
#include "features/errands/cells.h"
#include "features/errands/decision.h"
#include "features/errands/namesake.h"
#include "features/errands/planning.h"

/* The suffix of an errand's stored field hashes if the import checked its cells, which releases up
 * to 0.9 did not do. */
#define VETTED "+"

constexpr int DIGEST_LEN = 8;
constexpr int NAMED_MOST = 5;
constexpr int REPLACES_MAX = 500;

/* ---- an errand's texts ---- */

static const char *name_key(int field)
{
    static const char *const keys[] = {"topic", "name", "found_by"};
    return field < ERRAND_FACTS ? errands_name_key((enum errand_fact)field)
                                : keys[field - ERRAND_FACTS];
}

static json_t *find_holder(const json_t *page, int field)
{
    return field >= ERRAND_NAME ? (json_t *)page : json_object_get(page, "card");
}

const char *errand_plan_get_field(const json_t *page, int field)
{
    return json_text(json_object_get(find_holder(page, field), name_key(field)), LANG_ZH);
}

/* Sets a field's Chinese text, or removes the field if the text is "". A changed text loses its
 * English translation, which would be outdated. */
static void set_field(json_t *page, int field, const char *text)
{
    if (text[0] == '\0') {
        json_object_del(find_holder(page, field), name_key(field));
    } else if (!str_equal(text, errand_plan_get_field(page, field))) {
        json_object_set_new(find_holder(page, field), name_key(field), json_string(text));
    }
}

const char *errand_planning_make_digest(const char *text, struct arena *arena)
{
    return arena_printf(arena, "%08x", (unsigned)(hash_word(hash_text(HASH_BEGIN, text), 0) >> 32));
}

const char *errand_planning_get_digest(const json_t *page, int field, struct arena *arena)
{
    const char *all = json_word(json_object_get(page, "card"), "loaded");
    return strlen(all) >= (size_t)ERRAND_FIELDS * DIGEST_LEN
               ? arena_strndup(arena, all + (size_t)field * DIGEST_LEN, DIGEST_LEN)
               : nullptr;
}

static bool is_confirmed(const json_t *page)
{
    return errands_count_date(
               json_day(json_object_get(json_object_get(page, "card"), "checked"))) != 0;
}

bool errand_planning_owns(const struct planning *planning, const json_t *page)
{
    return str_equal(json_word(page, "station"), planning->station) && is_confirmed(page);
}

bool errand_planning_is_free(const struct planning *planning, const json_t *page)
{
    return json_object_get(planning->claimed, json_word(page, "id")) == nullptr;
}

/* ---- matching rows with stored errands ---- */

static void make_id(const struct planning *planning, const struct errand_row *row, int attempt,
                    char id[CONTENT_NAME_MAX + 1])
{
    edit_make_id("errand", planning->station,
                 arena_printf(planning->list->arena, "%s %d %d", row->fields[ERRAND_NAME],
                              row->repetition, attempt),
                 id);
}

/* The ways to match a row with a stored errand, from the most reliable to the least. */
enum match { BY_EXPORTED_ID, BY_MADE_ID, BY_LOADED_NAME, BY_NAME, BY_IDENTITY, MATCHES };

static const char *make_page_key(const json_t *page, enum match match, struct arena *arena)
{
    const char *name = errand_plan_get_field(page, ERRAND_NAME);
    if (match <= BY_MADE_ID) {
        return json_word(page, "id");
    }
    if (match == BY_LOADED_NAME) {
        return errand_planning_get_digest(page, ERRAND_NAME, arena);
    }
    return match == BY_NAME ? name : errands_identify(name, arena);
}

static void match_rows(struct planning *planning, enum match match)
{
    struct errand_list *list = planning->list;
    json_t *by_key = json_object();
    for (size_t i = json_array_size(planning->errands); i-- > 0;) {
        json_t *page = json_array_get(planning->errands, i);
        const char *key = make_page_key(page, match, list->arena);
        if (key != nullptr && errand_planning_owns(planning, page) &&
            errand_planning_is_free(planning, page)) {
            json_object_set(by_key, key, page);
        }
    }
    for (size_t i = 0; i < list->n; i++) {
        const char *name = list->rows[i].fields[ERRAND_NAME];
        char id[CONTENT_NAME_MAX + 1];
        make_id(planning, &list->rows[i], 0, id);
        const char *listed = list->rows[i].listed[ERRAND_NAME];
        const char *keys[MATCHES] = {
            list->rows[i].id, id,
            listed[0] != '\0' ? errand_planning_make_digest(listed, list->arena) : "", name,
            planning->identities[i]};
        const json_t *page = json_object_get(by_key, keys[match]);
        if (planning->stored[i] == nullptr && page != nullptr &&
            errand_planning_is_free(planning, page) && !errand_row_is_void(list, &list->rows[i])) {
            planning->stored[i] = page;
            json_object_set_new(planning->claimed, json_word(page, "id"), json_true());
        }
    }
    json_decref(by_key);
}

/* Drops the doubts about texts that staff have already seen: those on which they decided at the
 * last import, and those that an export repeats. */
static void drop_settled_doubts(const struct planning *planning, size_t i)
{
    struct arena *arena = planning->list->arena;
    struct errand_row *row = &planning->list->rows[i];
    const json_t *stored = planning->stored[i];
    const json_t *exported = copy_object(planning->content, "page", row->id);
    bool is_vetted =
        strstr(json_word(json_object_get(stored, "card"), "loaded"), VETTED) != nullptr &&
        errand_planning_get_digest(stored, ERRAND_NAME, arena) != nullptr;
    for (int field = 0; field < ERRAND_FIELDS; field++) {
        const char *listed = row->listed[field];
        if (row->doubts[field] == nullptr || listed == nullptr || listed[0] == '\0') {
            continue;
        }
        if (str_equal(listed, errand_plan_get_field(exported, field)) ||
            (is_vetted && str_equal(errand_planning_make_digest(listed, arena),
                                    errand_planning_get_digest(stored, field, arena)))) {
            row->doubts[field] = nullptr;
        }
    }
}

/* ---- unconfirmed errands that rows replace ---- */

/* Returns the index of the row that replaces the errand `page`, or the number of rows if none does.
 * The user is asked about rows whose names are only similar. */
static size_t find_replacing_row(struct planning *planning, const json_t *page, const char *name)
{
    struct errand_list *list = planning->list;
    const char *own = errand_plan_get_field(page, ERRAND_NAME);
    const char *short_name = namesake_simplify(own, list->arena);
    struct errand_option options[NAMED_MOST + 1] = {
        {"keep", text_get(list->lang, MSG_ERRAND_PLAN_KEEP_BOTH)}};
    size_t rows[NAMED_MOST + 1] = {list->n}, n = 1;
    for (size_t i = 0; i < list->n; i++) {
        if (!list->rows[i].is_taken) {
            continue;
        }
        if (str_equal(planning->identities[i], name)) {
            return planning->stored[i] == nullptr ? i : list->n;
        }
        if (n <= NAMED_MOST && !is_confirmed(page) &&
            namesake_is_likely(planning->short_names[i], short_name,
                               errand_plan_get_field(page, ERRAND_FOUND_BY))) {
            rows[n] = i;
            options[n++] = (struct errand_option){
                text_number(list->arena, (int64_t)i),
                ERRAND_SAY(list, MSG_ERRAND_PLAN_REPLACE_BY,
                           errand_cell_quote(list->rows[i].fields[ERRAND_NAME], list->arena))};
        }
    }
    if (n == 1) {
        return list->n;
    }
    const char *id =
        arena_printf(list->arena, "same.%s", errand_planning_make_digest(name, list->arena));
    size_t chosen = errand_list_ask(
        list, id,
        ERRAND_SAY(list, MSG_ERRAND_PLAN_ASK_SAME, own,
                   errand_cell_quote(list->rows[rows[1]].fields[ERRAND_NAME], list->arena)),
        options, n);
    if (chosen == 0 && str_equal(json_word(list->answers, ERRAND_ALL_SAME), "yes")) {
        list->last_note->answer = options[++chosen].value;
    }
    planning->plan.similar += chosen == 0;
    return rows[chosen];
}

/* Fills `planning->replaced` with the stored errands that each imported row replaces. The result is
 * remembered by name, because several stations may have a copy of the same built-in errand and the
 * user should be asked about it only once. */
static void find_replaced(struct planning *planning)
{
    json_t *hidden = json_object(), *answered = json_object();
    for (size_t i = 0; i < json_array_size(planning->errands); i++) {
        const json_t *page = json_array_get(planning->errands, i);
        const json_t *ids = json_object_get(json_object_get(page, "card"), "replaces");
        for (size_t k = 0; errand_planning_owns(planning, page) && k < json_array_size(ids); k++) {
            json_object_set_new(hidden, json_string_value(json_array_get(ids, k)), json_true());
        }
    }
    for (size_t i = 0; i < json_array_size(planning->errands); i++) {
        json_t *page = json_array_get(planning->errands, i);
        if (json_object_get(hidden, json_word(page, "id")) != nullptr ||
            errand_planning_owns(planning, page) ||
            (is_confirmed(page) && json_word(page, "station")[0] != '\0')) {
            continue;
        }
        const char *name = make_page_key(page, BY_IDENTITY, planning->list->arena);
        if (json_object_get(answered, name) == nullptr) {
            json_object_set_new(answered, name,
                                json_integer((json_int_t)find_replacing_row(planning, page, name)));
        }
        size_t row = (size_t)json_integer_value(json_object_get(answered, name));
        json_array_append(json_array_get(planning->replaced, row), page);
    }
    json_decref(answered);
    json_decref(hidden);
}

/* ---- rows ---- */

static void tell(struct planning *planning, size_t row, const char *line)
{
    const char **lines = &planning->plan.changes[row].lines;
    *lines = errand_cell_append(*lines, line, planning->list->arena);
}

static void replace_errands(struct planning *planning, size_t i, json_t *page)
{
    const json_t *replaced = json_array_get(planning->replaced, i);
    json_t *card = json_object_get(page, "card"), *ids = json_array();
    json_array_extend(ids, json_object_get(card, "replaces"));
    for (size_t k = 0; k < json_array_size(replaced) && json_array_size(ids) < REPLACES_MAX; k++) {
        const json_t *old = json_array_get(replaced, k);
        json_array_append(ids, json_object_get(old, "id"));
        planning->plan.replaced++;
        tell(planning, i,
             ERRAND_SAY(planning->list, MSG_ERRAND_PLAN_REPLACES,
                        errand_plan_get_field(old, ERRAND_NAME)));
    }
    if (json_array_size(replaced) > 0) {
        namesake_take_over(page, json_array_get(replaced, 0), planning->list->arena);
        json_object_set(card, "replaces", ids);
        planning->plan.changes[i].outcome = ERRAND_CHANGED;
    }
    json_decref(ids);
}

/* Returns the hash of the spreadsheet's own cell. A correction made in the preview is not included,
 * so that it later counts as an edit by staff. */
static const char *make_listed_digest(const struct errand_row *row, int field, struct arena *arena)
{
    return errand_planning_make_digest(row->listed[field] != nullptr ? row->listed[field] : "",
                                       arena);
}

static void set_digests(json_t *card, const char *digests, struct arena *arena)
{
    json_object_set_new(card, "loaded", json_string(arena_printf(arena, "%s" VETTED, digests)));
}

static json_t *make_errand(struct planning *planning, size_t i)
{
    struct errand_list *list = planning->list;
    const struct errand_row *row = &list->rows[i];
    char id[CONTENT_NAME_MAX + 1];
    int attempt = 0;
    do {
        make_id(planning, row, attempt++, id);
    } while (copy_object(planning->plan.after, "page", id) != nullptr);
    json_t *card = json_object();
    json_t *page = json_pack("{s:s, s:s, s:I, s:s, s:o}", "id", id, "station", planning->station,
                             "order", ++planning->order, "icon", NAMESAKE_USUAL_ICON, "card", card);
    for (int field = 0; field < ERRAND_FIELDS; field++) {
        set_field(page, field, row->fields[field] != nullptr ? row->fields[field] : "");
    }
    replace_errands(planning, i, page);
    const char *digests = "";
    for (int field = 0; field < ERRAND_FIELDS; field++) {
        digests = arena_printf(
            list->arena, "%s%s", digests,
            row->is_corrected[field]
                ? make_listed_digest(row, field, list->arena)
                : errand_planning_make_digest(errand_plan_get_field(page, field), list->arena));
    }
    set_digests(card, digests, list->arena);
    return page;
}

static const char *say_text(const struct errand_list *list, const char *text)
{
    char *line = arena_strdup(list->arena, text);
    for (char *at = line; (at = strchr(at, '\n')) != nullptr;) {
        *at = '/';
    }
    return line[0] != '\0' ? line : text_get(list->lang, MSG_ERRAND_PLAN_BLANK);
}

/* Merges one field of imported row `i` into the stored errand, and returns the hash to store for
 * that field. The hash shows at the next import whether staff have edited the text. If both staff
 * and the spreadsheet have changed the text, the user is asked which to keep. */
static const char *merge_field(struct planning *planning, size_t i, json_t *page, int field)
{
    struct errand_list *list = planning->list;
    const char *listed = list->rows[i].fields[field],
               *label = errand_list_label_field(field, list->lang);
    const char *now = errand_plan_get_field(planning->stored[i], field);
    const char *base = errand_planning_get_digest(planning->stored[i], field, list->arena);
    /* An errand that was never imported has no stored hash, so make one up. It lets a filled cell
     * replace the text that staff wrote, but keeps a blank cell from erasing that text. */
    if (base == nullptr) {
        base = errand_planning_make_digest(listed != nullptr && listed[0] != '\0' ? now : "",
                                           list->arena);
    }
    /* Keep the old hash if the spreadsheet lacks this column, or if the row comes from an export
     * (it has an id) and only repeats the stored text. An edit by staff then still differs from the
     * hash, and is recognised at the next import. */
    if (listed == nullptr || (str_equal(listed, now) && list->rows[i].id[0] != '\0')) {
        return base;
    }
    const char *digest = make_listed_digest(&list->rows[i], field, list->arena);
    if (str_equal(listed, now)) {
        return digest;
    }
    bool is_taken =
        list->rows[i].is_corrected[field] ||
        str_equal(errand_planning_make_digest(now, list->arena), base) ||
        (!str_equal(digest, base) &&
         errand_list_ask_whether(
             list, arena_printf(list->arena, "both.%s.%d", json_word(page, "id"), field),
             ERRAND_SAY(list, MSG_ERRAND_PLAN_ASK_BOTH, errand_plan_get_field(page, ERRAND_NAME),
                        label, say_text(list, now), say_text(list, listed)),
             MSG_ERRAND_PLAN_KEEP_EDIT, MSG_ERRAND_PLAN_TAKE_LIST));
    tell(planning, i,
         ERRAND_SAY(list, is_taken ? MSG_ERRAND_PLAN_CHANGES : MSG_ERRAND_PLAN_KEEPS, label,
                    say_text(list, now), say_text(list, listed)));
    if (is_taken) {
        set_field(page, field, listed);
        planning->plan.changes[i].outcome = ERRAND_CHANGED;
    }
    return digest;
}

/* Returns the errand shared by all stations that this imported row repeats unchanged, or NULL. A
 * station's export includes the shared errands, and importing that file must not duplicate them. */
static const json_t *find_shared_twin(const struct planning *planning, const struct errand_row *row)
{
    const json_t *page = copy_object(planning->content, "page", row->id);
    bool is_same = page != nullptr && is_confirmed(page) && json_word(page, "station")[0] == '\0';
    for (int field = 0; is_same && field < ERRAND_FIELDS; field++) {
        is_same = row->fields[field] == nullptr ||
                  str_equal(row->fields[field], errand_plan_get_field(page, field));
    }
    return is_same ? page : nullptr;
}

static void plan_row(struct planning *planning, size_t i)
{
    struct errand_change *change = &planning->plan.changes[i];
    const json_t *stored = planning->stored[i];
    if (!planning->list->rows[i].is_taken) {
        change->outcome = ERRAND_LEFT_OUT;
        return;
    }
    change->outcome = ERRAND_SAME;
    change->page =
        stored == nullptr ? find_shared_twin(planning, &planning->list->rows[i]) : nullptr;
    if (change->page != nullptr) {
        return;
    }
    json_t *page = stored != nullptr ? json_deep_copy(stored) : make_errand(planning, i);
    json_t *card = json_object_get(page, "card");
    const char *digests = "";
    for (int field = 0; stored != nullptr && field < ERRAND_FIELDS; field++) {
        digests = arena_printf(planning->list->arena, "%s%s", digests,
                               merge_field(planning, i, page, field));
    }
    if (stored != nullptr) {
        set_digests(card, digests, planning->list->arena);
        replace_errands(planning, i, page);
    }
    change->outcome = stored != nullptr ? change->outcome : ERRAND_NEW;
    change->page = page;
    json_object_set_new(card, "checked", json_make_day(planning->today));
    json_object_set_new(planning->plan.after,
                        arena_printf(planning->list->arena, "page/%s", json_word(page, "id")),
                        page);
}

/* ---- the list as a whole ---- */

const char *errand_planning_say_names(const struct errand_list *list, const char *const *names,
                                      size_t n)
{
    const char *some = text_join(list->arena, list->lang, names, n < NAMED_MOST ? n : NAMED_MOST);
    return n > NAMED_MOST
               ? ERRAND_SAY(list, MSG_ERRANDS_AND_MORE, some, text_number(list->arena, (int64_t)n))
               : some;
}

static void remark_on_proofs(struct errand_list *list)
{
    json_t *found = json_object(), *rows = nullptr;
    const char *proof = nullptr;
    for (size_t i = 0; i < list->n; i++) {
        const char *const *fields = list->rows[i].fields;
        const char *at = arena_printf(list->arena, "%s\n%s", fields[ERRAND_NAME],
                                      fields[ERRAND_BRING] != nullptr ? fields[ERRAND_BRING] : "");
        while ((at = word_list_find(MSG_ERRAND_WORDS_PROOFS, at)) != nullptr) {
            proof = arena_strndup(list->arena, at,
                                  word_list_measure_start(MSG_ERRAND_WORDS_PROOFS, at));
            at += strlen(proof);
            if (json_object_get(found, proof) == nullptr) {
                json_object_set_new(found, proof, json_object());
            }
            json_object_set_new(json_object_get(found, proof), fields[ERRAND_NAME], json_true());
        }
    }
    json_object_foreach(found, proof, rows)
    {
        const char *names[NAMED_MOST];
        void *row = json_object_iter(rows);
        for (size_t i = 0; row != nullptr && i < NAMED_MOST;
             i++, row = json_object_iter_next(rows, row)) {
            names[i] = json_object_iter_key(row);
        }
        errand_list_remark(
            list, false,
            ERRAND_SAY(list, MSG_ERRAND_PLAN_PROOF, proof,
                       errand_planning_say_names(list, names, json_object_size(rows))));
    }
    json_decref(found);
}

struct errand_plan errand_plan_make(struct errand_list *list, const json_t *content,
                                    const char *station, day_number today)
{
    json_t *pages = copy_list(content, "page");
    struct planning planning = {
        .list = list,
        .content = content,
        .station = station,
        .today = today,
        .errands = json_array(),
        .claimed = json_object(),
        .replaced = json_array(),
        .stored = arena_array(list->arena, list->n + 1, sizeof(const json_t *)),
        .short_names = arena_array(list->arena, list->n + 1, sizeof(const char *)),
        .identities = arena_array(list->arena, list->n + 1, sizeof(const char *)),
        .plan = {.after = json_copy((json_t *)content),
                 .changes = arena_array(list->arena, list->n + 1, sizeof(struct errand_change))}};
    for (size_t i = 0; i < json_array_size(pages); i++) {
        json_t *page = json_array_get(pages, i);
        planning.order = json_integer_value(json_object_get(page, "order"));
        if (json_object_get(page, "card") != nullptr) {
            json_array_append(planning.errands, page);
        }
    }
    for (size_t i = 0; i < list->n; i++) {
        planning.short_names[i] = namesake_simplify(list->rows[i].fields[ERRAND_NAME], list->arena);
        planning.identities[i] = errands_identify(list->rows[i].fields[ERRAND_NAME], list->arena);
        json_array_append_new(planning.replaced, json_array());
    }
    for (enum match match = 0; match < MATCHES; match++) {
        match_rows(&planning, match);
    }
    for (size_t i = 0; i < list->n; i++) {
        drop_settled_doubts(&planning, i);
        errand_row_decide(list, &list->rows[i]);
    }
    find_replaced(&planning);
    errand_planning_ask_old_notes(&planning);
    for (size_t i = 0; i < list->n; i++) {
        plan_row(&planning, i);
        planning.plan.counts[planning.plan.changes[i].outcome]++;
    }
    errand_planning_ask_withdrawn(&planning);
    errand_planning_ask_missing(&planning);
    remark_on_proofs(list);
    json_decref(planning.replaced);
    json_decref(planning.claimed);
    json_decref(planning.errands);
    json_decref(pages);
    return planning.plan;
}
