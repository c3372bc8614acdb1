/* The limit on the length of a staff member's name. */
#ifndef CORE_DOMAIN_MEMBER_NAME_H
#define CORE_DOMAIN_MEMBER_NAME_H

enum { MEMBER_NAME_CHARACTERS = 25 };

/* Returns whether the name is not empty and has at most MEMBER_NAME_CHARACTERS characters. A name
 * of fewer than 48 bytes may have more characters, as names in Latin letters need. */
bool member_name_is_valid(const char *name);

#endif
