/* Two colleagues have the same form open. The first one's published changes must survive when the
 * second publishes. */
#include "core/content/load/content.h"
#include "core/i18n/text.h"
#include "core/store/revision.h"
#include "hub/web/editor/bench.h"
#include "service/registry/features.h"
#include "support/check.h"

static struct browser first, second;

static void open_both(const char *kind, const char *name)
{
    const char *link = link_to(kind, "edit", name);
    go(&first, link);
    go(&second, link);
}

static void change(struct browser *browser, const char *typed)
{
    send_form(browser, typed);
    publish(browser);
}

/* Compares the published questions with `expected`, which gives each question as its label, with
 * its options' names in brackets. */
static void check_questions(const char *expected)
{
    const char *id = nullptr, *found = "";
    json_t *request = published("request", "R", &id), *question = nullptr, *option = nullptr;
    size_t i = 0, k = 0;
    json_array_foreach(json_object_get(request, "fields"), i, question)
    {
        found = arena_printf(&arena, "%s%s(", found,
                             json_string_value(json_object_get(question, "label")));
        json_array_foreach(json_object_get(question, "options"), k, option)
        {
            found = arena_printf(&arena, "%s%s", found,
                                 json_string_value(json_object_get(option, "name")));
        }
        found = arena_printf(&arena, "%s)", found);
    }
    CHECK_STR(found, expected);
    json_decref(request);
}

static void test_removed_entries_stay_removed(void)
{
    go(&first, "/content/request/new");
    send_form(&first,
              "do=add:fields.0.options|f.name=R|f.line=L|f.fields.0.label=A"
              "|f.fields.0.class=open|f.fields.0.options.0.name=x|f.fields.0.options.1.name=y");
    send_form(&first, "do=add:fields|f.fields.0.options.2.name=z");
    send_form(&first, "do=add:fields|f.fields.1.label=B|f.fields.1.kind=text");
    change(&first, "do=publish|f.category=home|f.fields.2.label=C|f.fields.2.kind=text");
    check_questions("A(xyz)B()C()");

    /* The first colleague removes the last question, and the first option of another question. */
    open_both("request", "R");
    send_form(&first, "do=remove:fields.2");
    send_form(&first, "do=remove:fields.0.options.0");
    change(&first, "do=publish");
    change(&second, "do=publish|f.line=M");
    check_questions("A(yz)B()");
    check_key("request", "R", "line", "\"M\"");

    /* When the two colleagues change different questions, both changes are kept. */
    open_both("request", "R");
    send_form(&first, "do=remove:fields.1");
    change(&first, "do=publish");
    change(&second, "do=publish|f.fields.0.label=D");
    check_questions("D(yz)");

    /* If both colleagues changed the same entry, the second is shown the first one's change before
     * deciding. */
    open_both("request", "R");
    change(&first, "do=publish|f.fields.0.label=E");
    send_form(&second, "do=publish|f.fields.0.label=F");
    CHECK(says(&second, "从“D”改为“E”"));
    CHECK_STR(field(&second, "f.fields.0.label"), "F");
    check_questions("E(yz)");
}

static void test_removed_ticks_and_texts_stay_removed(void)
{
    go(&first, "/content/series/new");
    change(&first,
           "do=publish|f.name=S|f.line=L|f.starts=15:00|f.ends=16:30|f.bring=B|f.where=W"
           "|f.category=learn|f.where.en=E|f.repeat.weekdays.tue=1|f.repeat.weekdays.fri=1");
    check_key("series", "S", "bring", "\"B\"");
    check_key("series", "S", "where", "{\"en\": \"E\", \"zh\": \"W\"}");
    open_both("series", "S");
    change(&first, "do=publish|f.bring=|f.where.en=|f.repeat.weekdays.fri=");
    change(&second, "do=publish|f.repeat.until=2027-06-01");
    check_key("series", "S", "bring", "none");
    check_key("series", "S", "where", "\"W\"");
    check_key("series", "S", "repeat",
              "{\"every\": \"week\", \"from\": \"2026-11-24\", \"skip_holidays\": true, "
              "\"until\": \"2027-06-01\", \"weekdays\": [\"tue\"]}");
}

static void check_guide_date(const char *name, const char *expected)
{
    const char *id = nullptr;
    json_auto_t *page = published("page", name, &id);
    CHECK_STR(json_string_value(json_object_get(json_object_get(page, "card"), "checked")),
              expected);
}

static void test_an_edit_does_not_date_an_errand(void)
{
    open_both("page", "高龄津贴");
    change(&first, "do=publish|f.card.bring=B");
    change(&second, "do=publish|f.card.where=W|f.sections.0.body=T");
    check_guide_date("高龄津贴", "2026-11-02");
}

int main(void)
{
    struct content_report report;
    const struct content_row *rows = nullptr;
    char badge[BADGE_CODE_SIZE];
    size_t n = 0;
    int64_t revision = 0;
    start(&home);
    CHECK_INT(content_read(mechanisms, "tests/support/station",
                           day_of_instant(home.world.clock.wall), &arena, &report, &rows, &n),
              OK);
    CHECK_INT(revision_publish(home.world.hub.store, rows, n, nullptr, &revision), OK);
    begin(&first, "demo", "zhao", MEMBER_HEAD, badge);
    begin(&second, "demo", "qian", MEMBER_HEAD, badge);

    test_removed_entries_stay_removed();
    test_removed_ticks_and_texts_stay_removed();
    test_an_edit_does_not_date_an_errand();

    close_browser(&first);
    close_browser(&second);
    stop(&home);
    arena_fini(&arena);
    return check_done();
}
