/* Tests that the HTML layer escapes each value as its place in the markup requires. */
#include "base/scope.h"
#include "core/i18n/msg/hall.h"
#include "hub/html/components.h"
#include "support/check.h"

#define BAD "<i a=\"b\">&"
#define ESCAPED "&lt;i a=&quot;b&quot;&gt;&amp;"

static void test_values(struct html *html)
{
    const struct text both = {"甲", BAD};
    const char *none = nullptr;
    CHECK_STR(html_format(html, "<p>%s%s</p>", BAD, none).html, "<p>" ESCAPED "</p>");
    CHECK_STR(html_format(html, "<p title=\"%s\">", both).html, "<p title=\"" ESCAPED "\">");
    CHECK_STR(html_format(html, "%d %d 5%%", (size_t)7, -INT64_MAX).html,
              "7 -9223372036854775807 5%");
    CHECK_STR(html_format(html, "<p>%s</p>", html_format(html, "<b>%s</b>", "&")).html,
              "<p><b>&amp;</b></p>");
    CHECK_STR(html_format(html, "<p title=\"%s\">", MARKUP(BAD)).html, "<p title=\"" ESCAPED "\">");
    CHECK_STR(html_format(html, "<p%a%a%a%a>", html_attribute(html, "id", BAD),
                          html_attribute(html, "class", ""), html_flag(true, "hidden"),
                          html_flag(false, "inert"))
                  .html,
              "<p id=\"" ESCAPED "\" hidden>");
    CHECK_STR(html_some(html, "<b>%s</b>", "").html, "");
    CHECK_STR(html_some(html, "<b>%s</b>", "a").html, "<b>a</b>");
    CHECK_STR(html_say(html, MSG_QUEUE_WAITING, 3),
              text_fmt(html->arena, LANG_EN, MSG_QUEUE_WAITING, "3"));
}

static void test_addresses(struct html *html)
{
    static const char *const scripts[] = {"javascript:go()", " JavaScript:go()",
                                          "java\tscript:go()", "data:text/html,a"};
    for (size_t i = 0; i < sizeof scripts / sizeof scripts[0]; i++) {
        CHECK_STR(html_format(html, "<a href=\"%s\">", scripts[i]).html,
                  "<a href=\"about:invalid\">");
    }
    CHECK_STR(html_format(html, "<a href=\"%s\">", "/a?b=1:2&c=\"").html,
              "<a href=\"/a?b=1:2&amp;c=&quot;\">");
    CHECK_STR(html_format(html, "<form action=\"/%s?q=%s\">", "a/b?#", "李 +/&").html,
              "<form action=\"/a/b%3F%23?q=%E6%9D%8E%20%2B%2F%26\">");
    CHECK_STR(html_format(html, "<a href=\"/a?b=\" title=\"%s\">%s", "c d", "e f").html,
              "<a href=\"/a?b=\" title=\"c d\">e f");
    CHECK_STR(html_format(html, "<img src=\"/a%s\">", ENCODED("?b=%20&c=\"")).html,
              "<img src=\"/a?b=%20&amp;c=&quot;\">");
    CHECK_STR(html_address(html->arena, "%s&q=%s&n=%d", "/a?b=c", "d&e", 2), "/a?b=c&q=d%26e&n=2");
}

static void test_page(struct html *html)
{
    html_write(html, "<main>");
    html_notice(html, "warn", nullptr);
    html_fact(html, "a", "");
    html_outcome(html, "bad", BAD);
    html_input(html, (struct web_field){"A", "a", BAD, .id = "x", .error = "No"});
    CHECK_STR(html_end(html),
              "<main><p class=\"notice bad\" role=\"alert\">" ESCAPED "</p>\n"
              "<div class=\"field\"><span><label for=\"x\">A</label></span><input id=\"x\""
              " aria-describedby=\"x-hint\" aria-invalid=\"true\" name=\"a\" value=\"" ESCAPED "\">"
              "<p class=\"error\" id=\"x-hint\">No</p></div>\n</body></html>\n");
}

int main(void)
{
    SCOPED_ARENA arena = {};
    struct html html = {.arena = &arena, .lang = LANG_EN};
    test_values(&html);
    test_addresses(&html);
    test_page(&html);
    return check_done();
}
