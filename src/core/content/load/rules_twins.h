/* A warning about requests that are shown under a confidential request's title
 * (core/content/catalogue/discreet.h), but whose due times would tell them apart. */
#ifndef CORE_CONTENT_LOAD_RULES_TWINS_H
#define CORE_CONTENT_LOAD_RULES_TWINS_H

struct checker;

/* Warns about forms that share a confidential title but have different time limits. Call it after
 * all objects were read or edited. It does nothing while there are errors. */
void check_twin_terms(struct checker *checker);

#endif
