/* The people: visitors at the kiosks, staff at the hub. Seeded, and they remember what they were
 * told. */
#ifndef SYSTEM_SIM_ACTORS_H
#define SYSTEM_SIM_ACTORS_H

#include "world.h"

/* One visitor does one thing at some kiosk that is up; the next comes a little later. */
void actors_visit(struct world *world);
/* Booking opens for something scarce: at every kiosk somebody wants it within two seconds. */
void actors_rush(struct world *world, uint64_t which);
void actors_rush_visit(struct world *world, struct kiosk_node *kiosk, uint64_t which);
/* A member of staff moves some request along, at the hub or at a terminal. */
void actors_staff(struct world *world);
/* Somebody borrows a thing or brings one back, at any station; staff count, move and forgive. */
void actors_things(struct world *world);
/* An act of any kind at this terminal, with these members after its ticket; signed: by a member of
 * staff; is_named: with a phone number. */
void actors_say(struct world *world, struct kiosk_node *kiosk, struct rng *rng, enum op_kind kind,
                const char *members, bool is_signed, bool is_named);
struct saying {
    enum op_kind kind;
    const char *members;
    const struct colleague *signer;   /* NULL: a visitor */
    const struct colleague *receiver; /* who signs first, for what they are given; may be NULL */
    bool is_named;
    const char *ticket; /* that it is about, by one of a few riders; may be NULL */
};
/* … of anybody. */
void actors_say_as(struct world *world, struct kiosk_node *kiosk, struct rng *rng,
                   const struct saying *saying);
/* … of staff at the hub itself. */
void actors_say_at_hub(struct world *world, enum op_kind kind, const char *body);
/* The same with an envelope: of `secret`, or if that is NULL, of the body's typed texts. */
void actors_seal_at_hub(struct world *world, enum op_kind kind, struct buf *body,
                        const char *secret);
/* Copies the first column of the first row of a query with one number. False: there is none. */
bool actors_pick_at_hub(struct world *world, const char *sql, int64_t number, char *out,
                        size_t size);
/* The holder of this slip confirms her request, with a rating, or reopens it. */
void actors_answer(struct world *world, struct kiosk_node *kiosk, struct rng *rng,
                   const struct slip *slip, enum op_kind kind);
/* A move of staff at this terminal, by its slip, signed with badge and PIN. */
void actors_desk(struct world *world, struct kiosk_node *kiosk, struct rng *rng);
/* What they do with a request in this state. */
enum op_kind actors_staff_move(struct rng *rng, const char *state);
/* Appends the body of any of those moves. */
void actors_staff_say(struct buf *body, const char *ticket, const char *by, const char *to,
                      instant now);
/* What is in force for the op at that position of the model; false: its terminal does not know it,
 * or went down over the question. */
bool actors_read_verdict(struct world *world, struct kiosk_node *kiosk, size_t told,
                         struct verdict *out, bool *is_final);
/* A visitor reads this verdict on the op at that position of the model, and takes their slip. */
void actors_tell(struct world *world, struct kiosk_node *kiosk, size_t position, int visitor,
                 const struct verdict *verdict);
/* Whoever waits for the hub's word and has it by now reads it. */
void actors_look_at_waits(struct world *world, struct kiosk_node *kiosk);
/* The hub's answer to what somebody asked, if it is there. */
void actors_hear(struct world *world, struct kiosk_node *kiosk);
/* The screen waited long enough for op `told`: shows what is in force. */
void actors_stop_waiting(struct world *world, struct kiosk_node *kiosk, size_t told);

/* What must never be found in any file or message. */
extern const char personal_phone_mark[];
extern const char personal_name_mark[];

#endif
