#include "hub/web/residents/parts.h"

#include "base/str.h"
#include "features/residents/content.h"
#include "features/residents/details.h"

struct desk *residents_make_desk(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    struct desk *desk = arena_alloc(turn->arena, sizeof *desk);
    *desk = (struct desk){.store = turn->store,
                          .env = env,
                          .now = env->wall(env->ctx),
                          .keys = turn->counter->keys,
                          .member = turn->member,
                          .access = &turn->job->access};
    return desk;
}

struct markup residents_markup_link(struct html *html, const char *classes, const char *link,
                                    const char *label)
{
    return html_format(html, "<a%a href=\"" COUNTER_ROOT "%s\">%s</a>",
                       html_attribute(html, "class", classes), ENCODED(link), label);
}

void residents_put_button(struct html *html, const char *classes, const char *link,
                          const char *label)
{
    const char *href = html_address(html->arena, COUNTER_ROOT "%s", ENCODED(link));
    html_button(html, (struct web_button){label, .classes = classes, .href = href});
}

struct markup residents_markup_phone(struct html *html, const char *classes, const char *phone)
{
    return phone[0] != '\0' ? html_format(html, "<a class=\"%s\" href=\"tel:%s\">%s</a>", classes,
                                          phone, text_phone(html->arena, phone))
                            : MARKUP("");
}

struct markup residents_markup_classes(struct html *html, const struct person_details *details)
{
    const struct catalogue *catalogue = store_catalogue(html->store);
    size_t mark = html_mark(html);
    for (size_t i = 0; i < catalogue_len_ever(catalogue, CONTENT_HARDSHIP); i++) {
        const struct hardship *one = catalogue_hardship_ever(catalogue, i);
        if (classes_have(details->classes, one->id)) {
            html_write(html, " <span class=\"tag\">%s</span>", one->name);
        }
    }
    return html_cut(html, mark);
}
