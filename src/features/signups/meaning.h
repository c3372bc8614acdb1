/* Works out the sign-up that one pasted line means, from its recognised pieces such as names, phone
 * numbers and counts. */
#ifndef FEATURES_SIGNUPS_MEANING_H
#define FEATURES_SIGNUPS_MEANING_H

#include "features/signups/pieces.h"
#include "features/signups/signup.h"

/* The facts that hold for every line, mostly from the list's heading. */
struct signup_format {
    bool is_for_children;
    bool asks_for_child; /* The heading asks for a child's name, so a name is a child's. */
    bool asks_for_total; /* A small number after the phone number is the number of people. */
    /* The heading has a "+", so a "+" between two names may be a mere separator. */
    bool has_plus;
    /* The heading has 姓名+电话+人数 (name+phone+people), so "+2" is the total and not two more. */
    bool has_plus_between;
    bool counts_others;   /* A count of people may leave out the person who wrote the line. */
    bool is_for_families; /* A line without a count may mean several people. */
};

struct signup_format signup_format_read(const char *heading, bool is_for_children);
/* Fills in a sign-up from the pieces of its line. `out` already has the line's number and text. */
void signup_explain(const struct signup_format *format, const struct signup_pieces *pieces,
                    struct arena *arena, struct signup *out);
/* Flags the sign-up line as doubtful for this reason, unless it is flagged already. */
void signup_doubt(struct signup *line, enum signup_doubt doubt, const char *about);

#endif
