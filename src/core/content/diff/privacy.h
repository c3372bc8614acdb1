/* Checks that a publication of content makes no object less private: a confidential object stays
 * so, an answer keeps its privacy class or gets a stricter one, and new free text and new home
 * addresses are personal. Only loading files can lift any of this. The *marks* of an object record
 * how private its parts are, as a JSON object. */
#ifndef CORE_CONTENT_DIFF_PRIVACY_H
#define CORE_CONTENT_DIFF_PRIVACY_H

#include "core/content/diff/copy.h"

/* Sets the marks of the parts that the object has, and keeps those of parts that it has lost. The
 * object may be NULL. */
void privacy_add_marks(json_t *marks, const json_t *object);

enum privacy_loss_kind { PRIVACY_KEPT, PRIVACY_CONFIDENTIAL, PRIVACY_CLASS, PRIVACY_FREE_TEXT };
struct privacy_loss {
    enum privacy_loss_kind kind;
    size_t field; /* its place in the form, for the last two kinds */
};
/* Returns the first way in which `after` is less private than `before` or than the marks of still
 * earlier versions. Each of the three may be NULL. */
struct privacy_loss privacy_find_loss(const json_t *marks, const json_t *before,
                                      const json_t *after);

/* Returns the questions in `after`, each at least as private as in `before`. The caller owns the
 * result. */
json_t *privacy_keep_classes(const json_t *before, const json_t *after);

/* Returns the class of a question's answers, also where it has the default one. */
const char *privacy_class_of(const json_t *field);
/* Whether the question asks for free text or for somebody's door. */
bool privacy_is_free(const json_t *field);

#endif
