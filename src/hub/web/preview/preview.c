#include "hub/web/preview/preview.h"

#include <stdio.h>

#include "base/str.h"
#include "features/publishing/publication.h"
#include "features/studio/draft_content.h"
#include "hub/web/preview/drawing.h"

bool preview_can_show(enum content_kind kind)
{
    const uint64_t kinds = KIND(MENU) | KIND(SEASON) | KIND(SERIES) | KIND(SERVICE) | KIND(ROOM) |
                           KIND(PAGE) | KIND(LENDABLE) | KIND(SUPPLY) | KIND(QUEUE) |
                           KIND(REQUEST) | KIND(LOOK) | KIND(NOTICE);
    return (kinds >> kind & 1) != 0;
}

void preview_put_card(struct turn *turn, struct html *html, const struct preview_subject *subject)
{
    if (!preview_can_show(subject->kind)) {
        return;
    }
    struct draft_content draft = studio_draft_content(subject->studio);
    /* Preview the same instant for a whole minute, so that the hub can cache the pictures. That
     * instant is second 1 of the minute, because at second 0 a loan's due time is rounded
     * differently. */
    instant at = subject->at != 0 ? subject->at : html->now - html->now % MINUTE_S + 1;
    struct preview_card card = {
        .previews = turn->counter->previews,
        .order = turn->request->preview,
        .member = turn->member.id,
        .request = {.station = draft.station,
                    .copy = subject->content != nullptr ? subject->content : draft.copy,
                    .given = subject->given,
                    .kind = subject->kind,
                    .id = subject->id,
                    .at = at,
                    .may_wait = subject->at == 0},
        .is_incomplete = subject->is_incomplete || subject->id == nullptr || subject->id[0] == '\0',
        .form = subject->form,
        .follow = subject->follow,
        .is_pending = subject->is_pending};
    preview_card_put(html, &card);
}

static bool parse_address(const char *address, char key[PREVIEW_KEY_SIZE], struct preview_page *out)
{
    char lang[3], size[7], number[3];
    int64_t page = 0;
    int end = 0;
    if (sscanf(address, "%32[0-9a-f]/%2[a-z]/%6[a-z]/%2[0-9]%n", key, lang, size, number, &end) !=
            4 ||
        address[end] != '\0' || !str_to_int(number, 1, 99, &page)) {
        return false;
    }
    *out = (struct preview_page){str_equal(lang, "zh") ? LANG_ZH : LANG_EN,
                                 str_equal(size, "large"), (int)page};
    return (out->lang == LANG_ZH || str_equal(lang, "en")) &&
           (out->is_large || str_equal(size, "normal"));
}

enum counter_next preview_show_picture(struct turn *turn)
{
    struct preview_order order = {.previews = turn->counter->previews, .lang = turn->lang};
    str_copy(order.member, sizeof order.member, turn->member.id);
    if (!publication_may(turn->store, &turn->member, turn->member.station) ||
        !parse_address(turn->rest, order.key, &order.page)) {
        counter_refuse(turn, 404, preview_outcome_message(PREVIEW_UNKNOWN));
    } else if (turn->request->preview != nullptr) {
        *turn->request->preview = order;
        *turn->answer = (struct counter_answer){.status = 200, .type = "image/png", .body = ""};
    } else {
        preview_draw(&order, true, turn->arena, turn->answer);
    }
    return COUNTER_ANSWERS;
}
