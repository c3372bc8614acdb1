#include "core/pages/list_page.h"

#include "base/str.h"
#include "core/store/body.h"

struct list_range list_page_select(const struct json_t *question, size_t rows, size_t size)
{
    if (rows == 0 || str_equal(row_text(question, "text"), "all")) {
        return (struct list_range){.until = rows};
    }
    int64_t wanted = row_int(question, "page"), last = (int64_t)((rows - 1) / size);
    int64_t index = wanted;
    if (wanted < 0) {
        index = 0;
    } else if (wanted > last) {
        index = last;
    }
    size_t from = (size_t)index * size, until = index == last ? rows : from + size;
    return (struct list_range){from, until, {index, (int64_t)(rows - until)}};
}

void list_page_put(struct list_page page, struct buf *out)
{
    put_int(out, "page", page.index);
    put_int(out, "more", page.more);
}

struct list_page list_page_take(const struct json_t *answer)
{
    return (struct list_page){row_int(answer, "page"), row_int(answer, "more")};
}
