/* Members of staff of a world (support/world.h): made at its hub, signed in at its first kiosk. */
#ifndef SUPPORT_HIRE_H
#define SUPPORT_HIRE_H

#include <jansson.h>

#include "core/crypto/member.h"
#include "service/intent/intent.h"
#include "support/world.h"

struct clerk {
    struct member member;
    struct member_keys keys;
    char code[BADGE_CODE_SIZE]; /* of the badge */
};
extern const char pin[]; /* everybody's */

/* With a new badge, also for who had one. Only the hub knows yet. */
void hire_alone(struct world *world, const char *id, enum member_role role, const char *station,
                struct clerk *out);
/* And the kiosks have heard. */
void hire(struct world *world, const char *id, enum member_role role, const char *station,
          struct clerk *out);
/* Signs in no more; only the hub knows yet. */
void hire_end(struct world *world, const char *id);

/* What makes ops of this kiosk, as its worker does. */
struct op_maker maker_of(struct test_kiosk *kiosk);

/* A visitor asks for something at the first kiosk and leaves a phone number. */
void file(struct world *world, char ticket[TICKET_SIZE]);
/* The same of another kind and about a grid; helper: who of staff notes it down, or "". Returns the
 * hub's verdict. */
struct verdict file_as(struct world *world, const char *request, const char *grid,
                       const char *helper, char ticket[TICKET_SIZE]);
/* What the hub answers to a question that this member asks at the first kiosk. */
json_t *ask(struct world *world, const struct clerk *clerk, const char *what, const char *ticket,
            const char *note);
/* The same where the answer is sealed to who asks; NULL: it is not. */
json_t *ask_sealed(struct world *world, const struct clerk *clerk, const char *what,
                   const char *ticket, const char *note);

/* A move at the first kiosk, which is not sent yet; returns its op and what the kiosk says. */
struct op_id work_there(struct world *world, const struct clerk *clerk, enum op_kind kind,
                        const char *ticket, const char *note, struct verdict *there);
/* What the hub says to an op of the first kiosk, which has sent it. */
struct verdict work_verdict(struct world *world, const struct op_id *op);
/* A move at the first kiosk; returns the hub's verdict. */
struct verdict work_to(struct world *world, const struct clerk *clerk, enum op_kind kind,
                       const char *ticket, const char *note, const char *to, instant until);
struct verdict work(struct world *world, const struct clerk *clerk, enum op_kind kind,
                    const char *ticket, const char *note);
/* Answers or closes a call to the desk, at the first kiosk; returns the hub's verdict. */
struct verdict work_on_call(struct world *world, const struct clerk *clerk, enum op_kind kind,
                            const struct op_id *call);
/* Calls off a session at the first kiosk, or takes that back; returns the hub's verdict. */
struct verdict work_on_session(struct world *world, const struct clerk *clerk, enum op_kind kind,
                               const char *session);

#endif
