/* The codes on the labels of loan items: the kind of item (`group`) in capitals, a short mark for
 * the station, and a serial number. */
#ifndef FEATURES_LENDING_LABEL_H
#define FEATURES_LENDING_LABEL_H

#include "core/domain/code.h"
#include "core/store/store.h"

enum { LABEL_MARK_SIZE = 5, LABEL_NUMBER_MOST = 9999 };

/* Finds the letters that stand for the station in the label codes of its items. Items may be
 * returned anywhere, so two stations' wheelchairs no. 1 need different codes. The mark is four
 * letters derived from the station's id, or "" for the hub's first station. */
void label_find_mark(struct store *store, const char *station, char out[LABEL_MARK_SIZE]);
/* Builds the code for an item's label. `group` has at most 15 characters, and `number` is from 1 to
 * LABEL_NUMBER_MOST. */
struct code label_make_code(const char *group, const char *mark, int32_t number);
/* Returns the item's serial number from the body of its label code, or 0 if label_make_code did not
 * make that code. */
int32_t label_read_number(const char *group, const char *body);
/* Returns whether the scanned text looks like one of this product's item labels with characters
 * missing. One in 36 of those still has a valid check character, and would name another item. A
 * label from another source can look the same, so the caller accepts the code when it is scanned a
 * second time. */
bool label_may_be_cut(const char *text, const char *group, const char *body);

#endif
