#include "hub/web/setup/rows.h"

#include <string.h>
#include <strings.h>

#include "base/hash.h"
#include "base/str.h"
#include "core/content/catalogue/catalogue.h"
#include "core/content/diff/copy.h"
#include "hub/form/form.h"
#include "hub/web/setup/question_fields.h"
#include "service/setup/second.h"

const char *const setup_handling_words[HANDLINGS] = {"by_day", "relay", "any_hour"};

static const char *read_field(const struct wizard *wizard, const char *name)
{
    return form_take_pasted(wizard->fields, name, false, wizard->turn->arena);
}

static bool is_ticked(const struct wizard *wizard, const struct setup_rows *rows, const char *key)
{
    return rows->is_suggestion
               ? !kinds_list_has(yaml_get(wizard->kind->entry, "without"), key)
               : read_field(wizard, arena_printf(wizard->turn->arena, SETUP_TAKE "%s", key))[0] !=
                     '\0';
}

static struct setup_row *append_row(struct arena *arena, struct setup_row **list)
{
    while (*list != nullptr) {
        list = &(*list)->next;
    }
    *list = arena_alloc(arena, sizeof **list);
    return *list;
}

static struct setup_row *find_row(struct setup_row *row, const char *key)
{
    for (; row != nullptr; row = row->next) {
        struct setup_row *found = str_equal(row->key, key) ? row : find_row(row->members, key);
        if (found != nullptr) {
            return found;
        }
    }
    return nullptr;
}

static const struct example *find_example(const struct wizard *wizard, const struct programme *one)
{
    return examples_find(&wizard->examples, one->takes->first->text, nullptr);
}

/* Reads and checks the answers to a row's questions. An empty answer is not a mistake: it only
 * means that the programme is not added. */
static void read_answers(const struct wizard *wizard, struct setup_rows *rows,
                         struct setup_row *row)
{
    (void)question_fields_read(wizard->fields, &row->questions);
    row->is_answered = questions_check(&row->questions);
    for (size_t i = 0; i < row->questions.n; i++) {
        struct question *question = &row->questions.all[i];
        if (!row->is_ticked || question->typed == nullptr || question->typed[0] == '\0') {
            question->problem = nullptr;
        }
        rows->has_mistake = rows->has_mistake || question->problem != nullptr;
    }
}

static struct setup_row *add_programme(struct wizard *wizard, struct setup_rows *rows,
                                       const struct programme *one, struct setup_row **list)
{
    struct setup_row *row = append_row(wizard->turn->arena, list);
    *row =
        (struct setup_row){one->key,
                           one->name,
                           one->line,
                           node_word(find_example(wizard, one)->node, "icon"),
                           .is_ticked = is_ticked(wizard, rows, one->key),
                           .questions = questions_list(&wizard->examples, one, wizard->turn->lang)};
    const struct node *name = yaml_get(yaml_get(wizard->kinds.root, "names"), one->key);
    row->name = name != nullptr ? examples_text(name, wizard->turn->lang) : row->name;
    read_answers(wizard, rows, row);
    return row;
}

static void read_nearest(const struct wizard *wizard, struct setup_rows *rows,
                         struct setup_row *row, bool is_asked)
{
    for (enum essential one = 0; one < ESSENTIAL_COUNT; one++) {
        if (!str_equal(row->key, lacking_find_programme(wizard->kind->entry, one))) {
            continue;
        }
        row->name = text_in(essentials_get_name(one), wizard->turn->lang);
        row->nearest.of = one;
        row->nearest.field =
            arena_printf(wizard->turn->arena, "f.nearest.%s", essentials_get_word(one));
        row->nearest.typed = read_field(wizard, row->nearest.field);
        if (is_asked) {
            row->nearest.problem =
                lacking_check(&wizard->examples, row->nearest.typed, wizard->turn->lang);
            rows->has_mistake = rows->has_mistake || row->nearest.problem != nullptr;
        }
    }
}

static void add_rows(struct wizard *wizard, struct setup_rows *rows, const struct node *key,
                     struct setup_row **list)
{
    enum lang lang = wizard->turn->lang;
    for (; key != nullptr; key = key->next) {
        const struct programme *one = examples_find_programme(&wizard->examples, key->text);
        const struct node *bundle = kinds_find_bundle(&wizard->kinds, key->text);
        if (one != nullptr) {
            (void)add_programme(wizard, rows, one, list);
        } else if (bundle != nullptr) {
            struct setup_row *row = append_row(wizard->turn->arena, list);
            *row = (struct setup_row){key->text,
                                      examples_text(yaml_get(bundle, "name"), lang),
                                      examples_text(yaml_get(bundle, "line"), lang),
                                      node_word(bundle, "icon"),
                                      .is_ticked = is_ticked(wizard, rows, key->text),
                                      .asks_handling = node_flag(bundle, "asks_handling")};
            add_rows(wizard, rows, yaml_first(bundle, "of"), &row->members);
            for (struct setup_row *member = row->members; member; member = member->next) {
                read_nearest(wizard, rows, member, row->is_ticked && !member->is_ticked);
                row->is_answered = row->is_answered || member->is_ticked;
            }
        }
    }
}

static enum handling read_handling(const struct wizard *wizard, const struct setup_rows *rows)
{
    const char *word = rows->is_suggestion ? "" : read_field(wizard, SETUP_HANDLING);
    for (enum handling one = 0; one < HANDLINGS; one++) {
        if (str_equal(word, setup_handling_words[one]) &&
            (one != HANDLING_ANY_HOUR ||
             handling_is_reachable(&wizard->hours.week, wizard->hours.night_phone))) {
            return one;
        }
    }
    return node_flag(wizard->kind->entry, "relays") ? HANDLING_RELAY : HANDLING_BY_DAY;
}

bool setup_rows_can_offer(const struct wizard *wizard, const struct programme *programme)
{
    return !programme->is_dropped &&
           !kinds_list_has(yaml_get(wizard->kind->entry, "always"), programme->key);
}

static void add_part(const struct wizard *wizard, struct setup_rows *rows,
                     const struct second_station *second, struct second_part *part)
{
    struct setup_row *row = append_row(wizard->turn->arena, &rows->first);
    *row = (struct setup_row){part->key,           part->name,
                              part->line,          .is_fixed = !part->is_optional,
                              .is_answered = true, .questions = part->questions};
    row->is_ticked = row->is_fixed ||
                     (rows->is_suggestion ? part->is_suggested : is_ticked(wizard, rows, row->key));
    uint64_t hash = HASH_BEGIN;
    for (size_t i = 0; i < row->questions.n; i++) {
        hash = hash_text(hash, row->questions.all[i].name);
    }
    row->digest = arena_printf(wizard->turn->arena, "%llx", (unsigned long long)hash);
    if (rows->is_suggestion) {
        return;
    }
    /* The digest tells whether the copied station has changed since the form was shown. If it has
     * not, a missing field was emptied, because a draft omits empty fields. */
    bool was_shown =
        str_equal(read_field(wizard, arena_printf(wizard->turn->arena, SETUP_SHOWN "%s", row->key)),
                  row->digest);
    for (size_t i = 0; was_shown && i < row->questions.n; i++) {
        row->questions.all[i].typed = "";
    }
    (void)question_fields_read(wizard->fields, &row->questions);
    rows->has_mistake |= row->is_ticked && !was_shown;
    json_auto_t *trial = json_copy(second->objects);
    rows->has_mistake |= row->is_ticked && !questions_fill(&row->questions, trial);
}

static void add_parts(struct wizard *wizard, struct setup_rows *rows)
{
    struct second_station second;
    if (second_begin(&second, &wizard->examples, wizard->model->id,
                     setup_make_id(&wizard->examples, wizard->answers.texts[SETUP_NAME]))) {
        for (struct second_part *part =
                 second_list_parts(&second, &wizard->answers, wizard->turn->lang);
             part != nullptr; part = part->next) {
            add_part(wizard, rows, &second, part);
        }
    }
    second_fini(&second);
}

struct setup_rows setup_rows_read(struct wizard *wizard)
{
    struct setup_rows rows = {.is_suggestion =
                                  !str_equal(read_field(wizard, SETUP_SEEN), wizard->kind->id)};
    if (wizard->model != nullptr) {
        /* A copied station's request forms keep the time limits that they promise, unless nobody at
         * the new station can be reached at night. */
        rows.handling = HANDLING_ANY_HOUR;
        add_parts(wizard, &rows);
        return rows;
    }
    rows.handling = read_handling(wizard, &rows);
    add_rows(wizard, &rows, yaml_first(wizard->kind->entry, "rows"), &rows.first);
    for (size_t i = 0; !rows.is_suggestion && i < wizard->examples.programmes_len; i++) {
        const struct programme *one = &wizard->examples.programmes[i];
        if (is_ticked(wizard, &rows, one->key) && setup_rows_can_offer(wizard, one) &&
            find_row(rows.first, one->key) == nullptr) {
            (void)add_programme(wizard, &rows, one, &rows.first);
        }
    }
    return rows;
}

/* ---- searching ---- */

static bool contains(const char *text, const char *words)
{
    while (*text != '\0' && strncasecmp(text, words, strlen(words)) != 0) {
        text++;
    }
    return *text != '\0';
}

static bool matches(const struct wizard *wizard, const struct programme *one, const char *words)
{
    const struct node *found_by = yaml_get(find_example(wizard, one)->node, "found_by");
    return contains(one->name, words) || contains(one->line, words) ||
           contains(one->group, words) ||
           contains(examples_text(found_by, wizard->turn->lang), words);
}

size_t setup_rows_search(struct wizard *wizard, struct setup_rows *rows, const char *words)
{
    struct setup_row *row = nullptr;
    size_t n = 0;
    for (size_t i = 0; i < wizard->examples.programmes_len; i++) {
        const struct programme *one = &wizard->examples.programmes[i];
        if (setup_rows_can_offer(wizard, one) && matches(wizard, one, words)) {
            row = find_row(rows->first, one->key);
            row = row != nullptr ? row : add_programme(wizard, rows, one, &rows->first);
            row->is_found = n++ == 0;
        }
    }
    if (n == 1) {
        row->is_ticked = true;
    }
    return n;
}

/* ---- the order for the new station ---- */

static void add_ticked(const struct setup_row *row, const char **keys, struct setup_order *order)
{
    for (; row != nullptr; row = row->next) {
        if (row->is_ticked && row->members != nullptr) {
            add_ticked(row->members, keys, order);
        } else if (row->is_ticked) {
            keys[order->programmes_len++] = row->key;
            json_object_update_new(order->facts, questions_save(&row->questions));
        } else if (row->nearest.field != nullptr) {
            order->lacking.nearest[row->nearest.of] =
                row->nearest.problem == nullptr ? row->nearest.typed : "";
        }
    }
}

struct setup_order setup_rows_make_order(const struct wizard *wizard, const struct setup_rows *rows)
{
    const struct turn *turn = wizard->turn;
    size_t most = wizard->examples.programmes_len;
    for (const struct setup_row *row = rows->first; row != nullptr; row = row->next) {
        most++;
    }
    const char **keys = arena_array(turn->arena, most, sizeof *keys);
    struct setup_order order = {.kind = wizard->kind->id,
                                .model = wizard->model != nullptr ? wizard->model->id : nullptr,
                                .answers = wizard->answers,
                                .nearby = wizard->nearby,
                                .week = wizard->hours.week,
                                .night_phone = wizard->hours.night_phone,
                                .handling = rows->handling,
                                .programmes = keys,
                                .facts = json_object(),
                                .needs_counter_page = !turn->request->is_for_all,
                                .today = wizard->examples.today};
    add_ticked(rows->first, keys, &order);
    return order;
}

const char *setup_rows_find_home(const json_t *content)
{
    json_auto_t *menus = copy_list(content, "menu");
    return json_word(json_array_get(menus, 0), "id");
}
