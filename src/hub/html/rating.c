#include "hub/html/rating.h"

#include "features/tickets/description.h"
#include "hub/html/components.h"

void html_ratings(struct html *html, int chosen, bool is_required)
{
    html_write(html, "<div class=\"choices even faces\">");
    for (int rating = 1; rating <= TICKET_RATINGS; rating++) {
        const char *number = text_number(html->arena, rating);
        html_choose(
            html, (struct web_choice){html_say_word(html, "rating", number), "rating", number,
                                      "tall", .before = markup_icon(html, ticket_find_face(rating)),
                                      .is_chosen = chosen == rating, .is_required = is_required});
    }
    html_write(html, "</div>");
}
