/* The length of a staff member's name. */
#ifndef CORE_DOMAIN_MEMBER_NAME_H
#define CORE_DOMAIN_MEMBER_NAME_H

enum { MEMBER_NAME_CHARACTERS = 25 };

/* A name of fewer than 48 bytes may have more characters, as Latin names need. */
bool member_name_is_valid(const char *name);

#endif
