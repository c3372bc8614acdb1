/* Reads and validates the ops with which staff publish content, take a publication back or dismiss
 * one. publication.c applies them. Private to this folder. */
#ifndef FEATURES_PUBLISHING_EDIT_OP_H
#define FEATURES_PUBLISHING_EDIT_OP_H

#include "core/store/internal.h"
#include "features/publishing/outcome.h"

bool edit_is_shared(const json_t *copy, const struct edit *edit);
bool edits_touch_shared(const json_t *copy, const json_t *edits);
json_t *edit_op_read_content(struct store *store, const char *station, const json_t *edits);
/* Like edit_op_read_content, for a caller that has already read the station's own content. */
json_t *edit_op_widen_content(struct store *store, json_t *own, const json_t *edits);
instant edit_op_now(const struct application *a);
bool edit_op_is_in_form(const struct application *a);
struct edit_outcome edit_op_work_out(struct application *a, const json_t *copy, const json_t *edits,
                                     enum merge_rule rule);
void edit_op_judge(struct application *a);
void edit_op_judge_back(struct application *a);
void edit_op_judge_dismiss(struct application *a);
const json_t *edit_op_member(const struct application *a, const char *name);

#endif
