/* Checks that a publication of content makes no object less private: a confidential object stays
 * so, a form question keeps the privacy class of its answers or gets a stricter one, and new
 * questions for free text or a home address are classed as personal. Only loading content files can
 * relax this. An object's `marks` are a JSON object that records how private its parts have
 * been. */
#ifndef CORE_CONTENT_DIFF_PRIVACY_H
#define CORE_CONTENT_DIFF_PRIVACY_H

#include "core/content/diff/copy.h"

/* Records in `marks` how private each part of the object is. The marks of parts that the object no
 * longer has are kept. The object may be NULL. */
void privacy_add_marks(json_t *marks, const json_t *object);

enum privacy_loss_kind { PRIVACY_KEPT, PRIVACY_CONFIDENTIAL, PRIVACY_CLASS, PRIVACY_FREE_TEXT };
struct privacy_loss {
    enum privacy_loss_kind kind;
    size_t field; /* the question's position in the form; set only for the last two kinds of loss */
};
/* Returns the first way in which the content object `after` is less private than `before`, or than
 * `marks`, which records the privacy of still earlier versions. Each of the three may be NULL. */
struct privacy_loss privacy_find_loss(const json_t *marks, const json_t *before,
                                      const json_t *after);

/* Returns the questions in `after`, each at least as private as in `before`. The caller owns the
 * result. */
json_t *privacy_keep_classes(const json_t *before, const json_t *after);

/* Returns the privacy class of a question's answers, or the default class if the question states
 * none. */
const char *privacy_class_of(const json_t *field);
/* Returns whether the question asks for free text or for a home address. */
bool privacy_is_free(const json_t *field);

#endif
