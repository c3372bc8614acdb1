/* Warns about items that would make no sense to a visitor: words that contradict the item's own
 * rules, questions without a choice, and names that occur twice. */
#ifndef CORE_CONTENT_LOAD_RULES_SENSE_H
#define CORE_CONTENT_LOAD_RULES_SENSE_H

struct checker;

/* Warns about contradictions in each object that was read from a file or touched by the edit. Does
 * nothing if there are errors. */
void check_sense(struct checker *checker);

#endif
