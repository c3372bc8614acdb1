/* Describes a page of information. It may be an entry of the guide to official errands, and may
 * list the facilities or the community workers. */
#ifndef SERVICE_DESCRIBE_PAGE_H
#define SERVICE_DESCRIBE_PAGE_H

#include "service/describe/description.h"
#include "service/describe/offer_news.h"

struct described_page {
    /* The whole page. An action of the kind LEADS_ON starts the eligibility questions of an
     * official errand. */
    struct description whole;
    size_t facts_n; /* The number of leading lines that hold an errand's caveat and facts. */
    /* The index of each section's first line, and after them the end of the last one. */
    const size_t *section_starts;
    size_t sections_n;
    bool is_index;  /* At least one section leads to another page. */
    bool is_plain;  /* The page has only its text. */
    bool may_print; /* The page is worth printing, because it says more than whom to ask. */
    /* The page is about an official errand, and names the opening hours of the responsible
     * office. */
    bool names_hours;
};

struct described_page describe_page(const struct describer *by, const struct offer_news *news,
                                    const struct page *page);
/* Returns the page's description with only the lines above its sections. */
struct description page_get_top(const struct described_page *page);
/* Returns the section at this index, with its heading as the title. Its first line is its text, or
 * else the entry of the page to which it leads. */
struct description page_get_section(const struct described_page *page, size_t at);

/* Returns the hours in which the desk can be asked, or "". */
const char *describe_desk_hours(const struct describer *by);
/* Returns a status line which says that the desk can give directions, and when it is staffed. Use
 * it only for a reader at the station; any other would mistake the hours for those of the page's
 * subject. */
struct description_line describe_desk(const struct describer *by);

#endif
