/* Before an entry is checked, its tree is made what its author meant, wherever that is one thing:
 * 8点半 becomes 08:30, a single weekday a list of one. All that follows knows one spelling. What
 * cannot be read stays as it is, and meant_explain says why. */
#include <string.h>

#include "base/str.h"
#include "base/utf8.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/content_checks.h"
#include "core/parse/sign.h"
#include "core/parse/value.h"

#define WORD(name, word) word,
static const char *const weekday_words[] = {WEEKDAY_LIST(WORD)};
#undef WORD

static const char *clock_text(struct arena *arena, int32_t second)
{
    return arena_printf(arena, "%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S);
}

static const char *day_text(struct arena *arena, day_number day)
{
    char text[DATE_TEXT_SIZE];
    date_write(day, text);
    return arena_strdup(arena, text);
}

/* The same file means another day next year, which is worth a word. */
static const char *read_date(struct checker *checker, const struct node *node, const char *word,
                             day_number earliest)
{
    day_number day = 0;
    bool has_year = true;
    if (typed_date(word, earliest, &day, &has_year) != TYPED_READ) {
        return NULL;
    }
    /* Some write 2099 or 9999 for “for good”. */
    if (date_of_day(day).year > 2099 && date_of_day(day).year != 9999) {
        check_warn(checker, node->at, MSG_FILE_FAR, day_text(checker->arena, day));
    }
    if (!has_year) {
        check_warn(checker, node->at, MSG_FILE_NO_YEAR_WRITTEN, check_quote(checker, node->text),
                   day_text(checker->arena, day));
    }
    return day_text(checker->arena, day);
}

static const char *read_word(const struct rule *rule, const char *word)
{
    enum weekday weekday = MONDAY;
    word = typed_weekday(word, &weekday) ? weekday_words[weekday] : word;
    for (size_t i = 0; i < rule->words.len; i++) {
        if (str_equal(rule->words.list[i], word)) {
            return rule->words.list[i];
        }
    }
    return NULL;
}

/* NULL: it stays as it is. */
static const char *read_scalar(struct checker *checker, const struct node *node,
                               const struct rule *rule, day_number earliest)
{
    struct arena *arena = checker->arena;
    const char *word = typed_word(arena, node->text), *phone = NULL;
    int32_t second = 0;
    bool flag = false;
    switch (rule->type) {
    case VALUE_INT:
    case VALUE_TENTHS:
        return typed_number(arena, word);
    case VALUE_FLAG:
        return !typed_flag(word, &flag) ? NULL : flag ? "true" : "false";
    case VALUE_WORD:
        return read_word(rule, word);
    case VALUE_DATE:
        return read_date(checker, node, word, earliest);
    case VALUE_CLOCK:
        return typed_clock(word, &second) == TYPED_READ ? clock_text(arena, second) : NULL;
    case VALUE_PHONE:
        return !phone_is_valid(node->text) && typed_phone(arena, word, &phone) == TYPED_READ ? phone
                                                                                             : NULL;
    case VALUE_ICON:
    case VALUE_ID:
    case VALUE_REF:
        return id_is_valid(word) ? word : NULL;
    case VALUE_NAME:
        return str_equal(rule->key != NULL ? rule->key : "", "ref") && id_is_valid(word) ? word
                                                                                         : NULL;
    default:
        return NULL;
    }
}

bool meant_explain(struct checker *checker, const struct node *node, const struct rule *rule)
{
    struct arena *arena = checker->arena;
    const char *word = typed_word(arena, node->text), *typed = check_quote(checker, node->text);
    const char *phone = NULL;
    day_number day = 0;
    int32_t second = 0;
    bool has_year = false, is_date = rule->type == VALUE_DATE;
    enum typed_result result =
        is_date ? typed_date(word, checker->today - CONTENT_BEHIND_DAYS, &day, &has_year)
        : rule->type == VALUE_CLOCK ? typed_clock(word, &second)
        : rule->type == VALUE_PHONE ? typed_phone(arena, word, &phone)
                                    : TYPED_UNFIT;
    if (result == TYPED_NO_SUCH) {
        check_say(checker, node->at, is_date ? MSG_FILE_NO_SUCH_DAY : MSG_FILE_NO_SUCH_TIME, typed);
    } else if (result == TYPED_AMBIGUOUS && is_date) {
        check_say(checker, node->at, MSG_FILE_WHICH_DAY, typed);
    } else if (result == TYPED_AMBIGUOUS) {
        check_say(checker, node->at, MSG_FILE_WHICH_TIME, typed,
                  clock_text(arena, second + DAY_S / 2), clock_text(arena, second));
    } else if (result == TYPED_OTHER_DAY) {
        check_say(checker, node->at, MSG_FILE_OTHER_WEEKDAY, day_text(arena, day),
                  text_weekday(checker->lang, instant_of_day(day, 0)));
    } else if (result == TYPED_SPREADSHEET) {
        check_say(checker, node->at, MSG_FILE_SPREADSHEET, typed, rule_expects(checker, rule));
    }
    return result != TYPED_READ && result != TYPED_UNFIT;
}

/* ---- one where a list is asked, and the reverse ---- */

static bool is_text(const struct rule *rule)
{
    return rule->type == VALUE_TEXT || rule->type == VALUE_BODY;
}

static void make_list(struct checker *checker, struct node *node)
{
    struct node *entry = arena_alloc(checker->arena, sizeof *entry);
    *entry = *node;
    entry->key = NULL;
    entry->next = NULL;
    node->first = node->kind == NODE_SCALAR && node->text[0] == '\0' ? NULL : entry;
    node->kind = NODE_LIST;
}

static void make_single(struct node *node)
{
    if (node->kind == NODE_LIST && node->first != NULL && node->first->next == NULL) {
        const struct node *entry = node->first;
        node->kind = entry->kind;
        node->at = entry->at;
        node->text = entry->text;
        node->first = entry->first;
    }
}

/* Words with commas of any width between them, or in wide brackets, are as many entries. */
static void split(struct checker *checker, struct node *entry, const struct rule *item)
{
    const char *text = entry->text;
    bool has_spaces = item->type != VALUE_WORD && item->type != VALUE_INT;
    struct node *last = NULL, model = *entry;
    size_t len = strlen(text), begin = 0, end = 0;
    for (size_t at = 0, bytes = 1, n = 0; at <= len; at += bytes, n++) {
        uint32_t sign = at < len ? sign_meant(utf8_next(text + at, len - at, &bytes)) : ',';
        bool is_edge = (sign == '[' && at == 0) || (sign == ']' && at + bytes == len);
        if (sign != ',' && sign != ';' && sign != ' ' && !is_edge) {
            model.at.column = end > begin ? model.at.column : entry->at.column + (int)n;
            begin = end > begin ? begin : at;
            end = at + bytes;
        } else if (end > begin && (sign != ' ' || !has_spaces)) {
            struct node *part = last == NULL ? entry : arena_alloc(checker->arena, sizeof *part);
            *part = model;
            part->text = arena_strndup(checker->arena, text + begin, end - begin);
            if (last != NULL) {
                last->next = part;
            }
            last = part;
            begin = end;
        }
    }
}

/* ---- the walk ---- */

static void read_value(struct checker *checker, struct node *node, const struct rule *rule,
                       day_number earliest);

static void read_list(struct checker *checker, struct node *node, const struct rule *item,
                      day_number earliest)
{
    if (node->kind != NODE_LIST) {
        make_list(checker, node);
    }
    for (struct node *entry = node->first; entry != NULL; entry = entry->next) {
        bool is_words = is_text(item) || item->type == VALUE_STRING;
        if (entry->kind == NODE_SCALAR && item->type != VALUE_OBJECT &&
            !(is_words && entry->is_quoted)) {
            split(checker, entry, item);
        }
        read_value(checker, entry, item, earliest);
    }
}

/* It is a mistake all the same; but what it was meant for is not missing too. */
static void mend_key(struct checker *checker, const struct node *map, struct node *child,
                     const struct shape *shape)
{
    struct near near = {.typed = typed_word(checker->arena, child->key)};
    for (size_t i = 0; i < shape->len; i++) {
        if (yaml_get(map, shape->rules[i].key) == NULL) {
            near_offer(&near, shape->rules[i].key);
        }
    }
    if (near.word != NULL && !child->is_bare) {
        check_say(checker, child->key_at, MSG_FILE_KEY_NEAR, check_quote(checker, child->key),
                  near.word);
        child->key = near.word;
    }
}

/* An end lies after its beginning, so that is read first. */
static void read_object(struct checker *checker, struct node *node, const struct shape *shape,
                        day_number earliest)
{
    for (int is_end = 0; node->kind == NODE_MAP && is_end <= 1; is_end++) {
        for (struct node *child = node->first; child != NULL; child = child->next) {
            if (!is_end && rule_find(shape, child->key) == NULL) {
                mend_key(checker, node, child, shape);
            }
            const struct rule *rule = rule_find(shape, child->key);
            if (rule != NULL && str_equal(child->key, "until") == is_end) {
                read_value(checker, child, rule, earliest);
            }
        }
        (void)node_day(node, "from", &earliest);
    }
}

static void read_value(struct checker *checker, struct node *node, const struct rule *rule,
                       day_number earliest)
{
    if (rule->type == VALUE_LIST) {
        read_list(checker, node, rule->item, earliest);
        return;
    }
    if (!is_text(rule) && rule->type != VALUE_STRING) {
        make_single(node);
    }
    if (rule->type == VALUE_OBJECT) {
        read_object(checker, node, rule->shape, earliest);
    } else if (node->kind == NODE_SCALAR) {
        const char *text = read_scalar(checker, node, rule, earliest);
        node->text = text != NULL ? text : node->text;
        node->is_quoted = node->is_quoted && text == NULL;
    }
}

void meant_section(struct checker *checker, struct node *node, const struct section *section)
{
    const struct rule entry = {.type = VALUE_OBJECT, .shape = section->shape};
    day_number earliest = checker->today - CONTENT_BEHIND_DAYS;
    int32_t year = 0;
    if (section->kind == CONTENT_CALENDAR && node_int(node, "id", &year) &&
        date_is_valid((struct date){year, 1, 1})) {
        earliest = day_of_date((struct date){year, 1, 1});
    }
    if (section->form == SECTION_ONE) {
        read_value(checker, node, &entry, earliest);
    } else {
        read_list(checker, node, &entry, earliest);
    }
}

json_t *content_key_read(const struct rule *rule, const char *typed, day_number earliest,
                         enum lang lang, struct arena *arena, const char **problem)
{
    struct checker checker = {.arena = arena,
                              .today = earliest + CONTENT_BEHIND_DAYS,
                              .file = "",
                              .folder = "",
                              .station = "",
                              .lang = lang,
                              .is_edit = true};
    struct node node = {.kind = NODE_SCALAR, .text = typed};
    bool is_list = rule->type == VALUE_LIST;
    read_value(&checker, &node, rule, earliest);
    for (const struct node *one = is_list ? node.first : &node; one != NULL; one = one->next) {
        (void)meant_explain(&checker, one, is_list ? rule->item : rule);
    }
    json_t *value = checker.errors == 0 ? check_value(&checker, &node, rule) : NULL;
    for (const struct note *note = checker.notes; note != NULL; note = note->next) {
        if (note->note.severity == CONTENT_ERROR) {
            *problem = note->note.text;
            json_decref(value);
            return NULL;
        }
    }
    return value;
}
