/* The errand guide (办事指南): which errands a station shows, and in which topics. An errand is a
 * page that explains an official procedure, with a card of key facts (pages.h).
 * service/describe/errand.h builds the texts that are shown for it. */
#ifndef CORE_CONTENT_CATALOGUE_ERRANDS_H
#define CORE_CONTENT_CATALOGUE_ERRANDS_H

#include "core/content/catalogue/catalogue.h"

const char *errands_name_key(enum errand_fact fact);
const char *errands_label_fact(enum errand_fact fact, enum lang lang);
/* Returns `checked`, the date on which staff confirmed an errand's facts, or 0 if it is the preset
 * date that the sample content had up to release 0.8. That date does not count as a
 * confirmation. */
day_number errands_count_date(day_number checked);

/* Returns an errand's Chinese name without a verb such as 申请 (apply) at either end. */
const char *errands_shorten_name(const char *name, struct arena *arena);
/* Returns the short name of an errand (an official procedure) in a standard spelling, such as
 * 社保卡 for 社会保障卡申领、挂失. Two errands for which this returns the same text count as
 * duplicates. */
const char *errands_identify(const char *name, struct arena *arena);
/* Fills in the `replacements` of a catalogue's pages while it is being loaded. An errand (a guide
 * page) replaces the errands that its card names. Between duplicates, one that staff have confirmed
 * replaces an unconfirmed one, and otherwise a station's own replaces a shared one. `identities`
 * has for each page the result of errands_identify, or NULL if that is not known yet. */
void errands_link(struct catalogue *catalogue, const char *const *identities, struct arena *arena);
/* Returns the errand page that is shown instead of `page` at this station, or `page` itself if none
 * replaces it. `page` may be NULL. */
const struct page *errands_resolve(const struct page *page, const char *station);
/* Returns whether the page is in this station's errand guide, and no other page replaces it
 * there. */
bool errands_is_shown(const struct page *page, const char *station);
bool errands_exist(const struct catalogue *catalogue, const char *station);
/* Returns the errand pages that the station shows, beginning with those whose facts staff have
 * confirmed. */
const struct page **errands_list(const struct catalogue *catalogue, const char *station,
                                 struct arena *arena, size_t *n);

/* A topic of the errand guide. It holds all errands whose topic has the same Chinese name. */
struct errand_topic {
    struct text name;
    /* The errand that gives the topic its id and icon, even if another errand replaces it. */
    const struct page *lead;
    const struct page **errands; /* at least one; those that staff have confirmed come first */
    size_t n;
};
/* Returns the errand guide's topics in the order of the content, and last a group of the errands
 * without a topic. An errand is also listed in the topic of an errand that it replaces or
 * resembles, if staff have not confirmed that one, and in topics that are named like a category in
 * its `also_in`. */
const struct errand_topic *errands_group(const struct catalogue *catalogue, const char *station,
                                         struct arena *arena, size_t *n);
/* Returns the topic whose `lead` errand has this id, or NULL. */
const struct errand_topic *errands_find_topic(const struct errand_topic *topics, size_t n,
                                              const char *id);
/* Returns a summary of the topic: the names of its first errands, and how many errands it has. */
const char *errands_summarise(const struct errand_topic *topic, enum lang lang,
                              struct arena *arena);

#endif
