/* Plays ops of any feature at a kiosk that syncs with a hub, whose content has one of everything.
 * The station manager signs the ops that only staff may make, and the hub makes its own. */
#ifndef CORE_STORE_OP_SCRIPT_H
#define CORE_STORE_OP_SCRIPT_H

#include "support/hire.h"

enum { STEPS_MAX = 12, SCRIPT_BOX_SIZE = 200 };

/* One op of a script. `members` is the op's JSON body without its braces, with ' for ". In it, $2
 * stands for the op id of step 2, $T for the latest ticket number, $#2 for the ticket number of
 * step 2, and $K for the kiosk's id. */
struct step {
    enum op_kind kind;
    const char *members;
    /* days until the op's personal data is erased; 0 if it has no envelope of personal data */
    int32_t erase_days;
};

struct script {
    struct world world;
    struct clerk manager;
    char ticket[TICKET_SIZE];
    char tickets[STEPS_MAX][TICKET_SIZE];
    uint32_t tickets_made;
    size_t booker; /* the step that made the latest ticket */
    struct op_id ids[STEPS_MAX];
    /* each step's stand-in for encrypted personal data: random bytes */
    unsigned char boxes[STEPS_MAX][SCRIPT_BOX_SIZE];
    unsigned char contacts[STEPS_MAX][HASH_SIZE]; /* a different contact key for each step */
};

/* Returns whether the step is a row of an import. The hub makes those ops, so no kiosk has them. */
bool step_is_imported(const struct step *step);

void script_start(struct script *script);
/* Starts a script with this many kiosks. Only the first of them makes ops. */
void script_start_with(struct script *script, int kiosks);
/* Makes the step's op as step number `i` of the script, and returns the hub's verdict. */
struct verdict script_play(struct script *script, size_t i, const struct step *step);
/* Works like script_play, but fails the test if the hub refuses the op. The clock then moves on by
 * a minute. */
void script_expect(struct script *script, size_t i, const struct step *step);
/* Moves the clock in steps small enough for the hub to trust them, and lets the hub and the kiosk
 * sync. */
void script_wait_until(struct script *script, instant at);

#define A_BOOKING(seats) "'session':'small.2026-11-25','pool':'hub','seats':" #seats
#define A_REQUEST "'request':'hazard','grid':'g1','urgency':'urgent'"
#define A_RESIDENT "'station':'demo','estate':'e','building':1"
#define A_VISIT(result) "'person':'$0','way':'visit','day':20781,'result':'" result "'"
#define A_CHAIR "'item':'chairs','group':'chair','thing':'CHAIR001'"
#define AN_OFFER "'station':'demo','sort':'skill','what':'Locks','kinds':'fix'"
#define A_VOLUNTEER "'station':'demo','student':false"
#define A_POST "'station':'demo','post':'officer','grid':'g1','background':'b','way':'self'"
#define A_CARD(digit) "'card':'" #digit "0112233445566778899aabbccddeeff'"
#define A_NAME(who) "'ticket':'$T','who':'" who "'"
#define A_WISH "'person':'$0','request':'jot','urgency':'u','kiosk':'$K'"
#define A_HAND_OUT "'item':'weekly','group':'weekly','n':1"
#define AN_IMPORT "'station':'demo','file':'ab','batch':'','total':1"
#define THE_TICKET "'ticket':'$T','note':'N'"

#endif
