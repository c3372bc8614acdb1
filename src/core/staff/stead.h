/* Ops of the kinds that visitors' terminals make, by who works at the hub itself and does it for
 * them. They are made in the hub's name, unsigned as from a terminal, and say who helped: the rules
 * ask what that member may. */
#ifndef CORE_STAFF_STEAD_H
#define CORE_STAFF_STEAD_H

#include "base/env.h"
#include "base/status.h"
#include "core/domain/op.h"
#include "core/domain/verdict.h"
#include "core/store/store.h"

/* text: secret, and the same of the same page, so that a form that is sent twice is one op. ticket:
 * a number for one that makes a ticket; may be NULL. */
void stead_make_ids(struct store *store, const struct env *env, enum op_kind kind, const char *text,
                    struct op_id *op, char ticket[TICKET_SIZE]);

/* In a batch of the hub's writer; the same id again gets the verdict that it got. ticket: the new
 * one, or "". ERR_CONFLICT: another op has its number; a new text gives a new one. */
enum status stead_submit(struct store *store, const struct env *env, enum op_kind kind,
                         const struct op_id *op, const char *ticket, const char *body,
                         const struct envelope *envelope, struct verdict *out) MUST_CHECK;

#endif
