/* The three-way merge of single values. JSON is written with ' for ". */
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/scope.h"
#include "core/content/diff/merge.h"
#include "support/check.h"

struct example {
    enum merge_rule rule;
    const char *base, *mine, *current, *result;
    const char *flags; /* c: a clash is expected; e: an English text must be checked */
};

#define P(heading, body) "{'heading':'" heading "','body':'" body "'}"
#define T(zh, en) "{'zh':'" zh "','en':'" en "'}"
#define IDS(a, b, c, d) "[{'id':'" #a "'},{'id':'" #b "'},{'id':'" #c "'},{'id':'" #d "'}]"

// clang-format off
static const struct example examples[] = {
    /* Cases that merge lists of paragraphs. */
    {MERGE_YIELD, "[" P("a", "1") "," P("b", "2") "]", "[" P("a", "x") "," P("b", "2") "]",
     "[" P("n", "0") "," P("a", "1") "," P("c", "y") "]",
     "[" P("n", "0") "," P("a", "x") "," P("c", "y") "]", ""},
    {MERGE_YIELD, "[" P("a", "1") "," P("b", "2") "]", "[" P("h", "x") "," P("b", "z") "]",
     "[" P("a", "y") "," P("b", "2") "]", "[" P("a", "y") "," P("b", "z") "]", "c"},
    {MERGE_PREVAIL, "[" P("a", "1") "," P("b", "2") "]", "[" P("a", "x") "," P("b", "2") "]",
     "[" P("a", "y") "," P("b", "z") "]", "[" P("a", "x") "," P("b", "z") "]", "c"},
    {MERGE_YIELD, "[" P("a", "1") "," P("b", "2") "]", "[" P("a", "1") "]",
     "[" P("a", "1") "," P("b", "y") "]", "[" P("a", "1") "," P("b", "y") "]", "c"},
    {MERGE_UNDO, "[" P("a", "1") "," P("b", "2") "]", "[" P("a", "1") "]",
     "[" P("a", "1") "," P("b", "y") "]", "[" P("a", "1") "]", ""},
    {MERGE_UNDO, "[" P("a", "1") "," P("b", "2") "]", "[" P("a", "1") "]",
     "[" P("a", "1") "," P("c", "y") "]", "[" P("a", "1") "," P("c", "y") "]", "c"},
    /* Cases that merge multi-line texts, and texts in two languages. */
    {MERGE_YIELD, "'a\\nb'", "'x\\nb'", "'a\\nb\\nc'", "'x\\nb\\nc'", ""},
    {MERGE_UNDO, "'a\\nshut'", "'a'", "'b\\nshut'", "'b'", ""},
    {MERGE_YIELD, "null", "'a'", "'b'", "'b'", "c"},
    {MERGE_YIELD, T("a", "A"), T("b", "A"), T("a", "A2"), T("b", "A2"), "e"},
    {MERGE_YIELD, T("a", "A"), T("a", "A2"), T("b", "A"), T("b", "A2"), "e"},
    {MERGE_STRICT, T("a", "A"), T("a", "A2"), T("b", "A"), T("b", "A"), "c"},
    {MERGE_YIELD, T("a", "A"), T("b", "B"), T("a", "A2"), T("b", "B"), ""},
    {MERGE_YIELD, T("a", "A"), T("a", "A2"), T("b", "B"), T("b", "B"), "c"},
    {MERGE_YIELD, T("a", "A"), T("b", "B"), T("c", "A"), T("c", "A"), "c"},
    {MERGE_UNDO, "'shut'", "'open'", T("shut", "Shut"), "'open'", ""},
    /* A date is replaced whole, and is not merged like a line of text. */
    {MERGE_YIELD, "'2027-01-04'", "'2027-01-05'", "'2027-01-06'", "'2027-01-06'", "c"},
    {MERGE_STRICT, "'2027-01-04'", "'2027-01-05'", "'2027-01-06'", "'2027-01-06'", "c"},
    {MERGE_PREVAIL, "'2027-01-04'", "'1.5'", "'2027-01-06'", "'1.5'", "c"},
    {MERGE_PREVAIL, "[{'id':'a','to':'2027-01-04'}]", "[{'id':'a','to':'2027-01-05'}]",
     "[{'id':'a','to':'2027-01-06'}]", "[{'id':'a','to':'2027-01-05'}]", "c"},
    /* Cases that merge changes to the order of a list. */
    {MERGE_YIELD, IDS(a, b, c, d), IDS(b, a, c, d), IDS(a, b, d, c), IDS(b, a, d, c), ""},
    {MERGE_YIELD, IDS(a, b, c, d), IDS(b, c, a, d), IDS(b, c, d, a), IDS(b, c, d, a), "c"},
    {MERGE_PREVAIL, IDS(a, b, c, d), IDS(b, c, a, d), IDS(b, c, d, a), IDS(b, c, a, d), "c"},
    /* Cases that merge lists of words, and values that are replaced whole because their parts
     * belong together. */
    {MERGE_YIELD, "null", "['b']", "['a']", "['a','b']", ""},
    {MERGE_UNDO, "['a']", "null", "['a','b']", "['b']", ""},
    {MERGE_YIELD, "['a']", "['b']", "['c']", "['c']", "c"},
    {MERGE_YIELD, "[1,2]", "[3,2]", "[1,4]", "[1,4]", "c"},
    {MERGE_YIELD, "{'unit':'h','n':2}", "{'unit':'d','n':2}", "{'unit':'h','n':9}",
     "{'unit':'h','n':9}", "c"},
    {MERGE_YIELD, "[null,{}]", "[true,'a',[]]", "7", "7", "c"},
};
// clang-format on

static json_t *parse(const char *text)
{
    SCOPED_FREE char *copy = xstrdup(text);
    for (char *at = strchr(copy, '\''); at != nullptr; at = strchr(at, '\'')) {
        *at = '"';
    }
    json_t *json = json_loads(copy, JSON_DECODE_ANY, nullptr);
    CHECK(json != nullptr);
    return json_is_null(json) ? nullptr : json;
}

int main(void)
{
    for (size_t i = 0; i < sizeof examples / sizeof examples[0]; i++) {
        const struct example *one = &examples[i];
        struct merge merge = {.rule = one->rule, .is_for_editor = one->rule == MERGE_PREVAIL};
        json_t *all[] = {parse(one->base), parse(one->mine), parse(one->current),
                         parse(one->result), nullptr};
        all[4] = merge_values(&merge, (struct merge_versions){all[0], all[1], all[2]});
        if (!merge_is_same(all[3], all[4]) || merge.has_clash != (one->flags[0] == 'c') ||
            merge.has_stale_english != (one->flags[0] == 'e')) {
            check_fail("%s and %s do not give %s [%s]", one->mine, one->current, one->result,
                       one->flags);
        }
        for (size_t k = 0; k < sizeof all / sizeof all[0]; k++) {
            json_decref(all[k]);
        }
    }
    return check_done();
}
