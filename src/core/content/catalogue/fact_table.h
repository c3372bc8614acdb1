/* Lists the facts of an event, room, service or form that one surface (a page, ticket, slip or
 * poster) shows. The table in fact_rows.h decides their labels, icons, order and surfaces. The
 * functions are pure. */
#ifndef CORE_CONTENT_CATALOGUE_FACT_TABLE_H
#define CORE_CONTENT_CATALOGUE_FACT_TABLE_H

#include "core/content/catalogue/catalogue.h"
#include "core/i18n/text.h"

enum { FACT_ROWS_MAX = 10 };

enum fact_surface {
    FACT_ON_PAGE = 1 << 0,    /* the programme's page at the kiosk, on a phone and at the desk */
    FACT_ON_TICKET = 1 << 1,  /* the page of a booking or a request */
    FACT_ON_SLIP = 1 << 2,    /* a ticket's slip and its reprints, also at another station */
    FACT_ON_POSTER = 1 << 3,  /* the poster and the message for group chats */
    FACT_IS_MAIN = 1 << 4,    /* the fact comes first on the poster, in large type */
    FACT_IS_DERIVED = 1 << 5, /* the fact is computed, and is not a key of the content */
};

struct fact_row {
    /* The fact's key in content and in the hub's answers to kiosks. NULL ends the table. */
    const char *key;
    size_t offset; /* the offset of the fact's text in struct facts */
    enum msg label;
    const char *icon;
    unsigned surfaces;
};
extern const struct fact_row fact_rows[FACT_ROWS_MAX + 1];

struct listed_facts {
    struct listed_fact {
        const struct fact_row *row;
        struct text text;
    } all[FACT_ROWS_MAX];
    size_t n;
};
/* Lists the facts that this surface shows. Empty facts are left out, and so is a deadline that the
 * fact `when` already states. */
struct listed_facts fact_table_list(const struct facts *facts, enum fact_surface surface);
struct text *fact_table_locate(struct facts *facts, const struct fact_row *row);

#endif
