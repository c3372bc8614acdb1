/* Describes a hand-out: a free supply, such as heat packs, perhaps with a quota and dates. */
#ifndef SERVICE_DESCRIBE_HAND_OUT_H
#define SERVICE_DESCRIBE_HAND_OUT_H

#include "features/lending/content.h"
#include "features/lending/thing.h"
#include "service/describe/description.h"

struct hand_out_stock {
    int32_t left;
    /* the other stations that have stock, if this station has none */
    const struct stock_row *elsewhere;
    size_t elsewhere_n;
};
/* Reads how much of the supply is left. `store` may be NULL, and the stock is then the amount given
 * in the content. */
struct hand_out_stock hand_out_read_stock(struct store *store, const struct supply *supply,
                                          const char *station, struct arena *arena);

/* Describes a hand-out. If it can be taken here and now, it has an action of the kind LEADS_ON. */
struct description describe_hand_out(const struct describer *by, const struct supply *supply,
                                     const struct hand_out_stock *stock);
struct description_line describe_hand_out_entry(const struct describer *by,
                                                const struct supply *supply, int32_t left);
/* Returns a line with the supply's name as the label and its place as the value, for a visitor who
 * is to collect it. */
struct description_line describe_collection(const struct describer *by,
                                            const struct supply *supply);
/* Adds an entry for each hand-out that is given on one of these days, and lasts a month at most.
 * Such a hand-out is an occasion, which visitors look for among the events. */
void describe_hand_outs_on(const struct describer *by, day_number first, day_number last,
                           struct description *out);

/* Returns whether the station hands the supply out today. A kiosk that has lost the time assumes
 * so, and turns no visitor away. */
bool describe_is_handed_out(const struct describer *by, const struct supply *supply);
/* Returns an amount such as "3 packs" in Chinese. In English it is the number alone. */
const char *describe_amount(const struct describer *by, const struct article *article, int32_t n);
/* Returns the quota in words, such as "2 a day for each person". */
const char *describe_quota(const struct describer *by, const struct supply *supply);
/* Adds that none of an article is left here, what would do instead, and where there is more. */
void describe_none_left(const struct describer *by, const struct article *article,
                        const struct hand_out_stock *stock, struct description *out);
/* Adds when staff are back, if the supply must be signed for and no staff are present. */
void describe_empty_desk(const struct describer *by, const struct supply *supply,
                         struct description *out);

#endif
