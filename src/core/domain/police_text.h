/* The national number at which the police take texts. Many cities want the last three digits of
 * their area code after it, so a station can set its own (features/emergency/content.h). */
#ifndef CORE_DOMAIN_POLICE_TEXT_H
#define CORE_DOMAIN_POLICE_TEXT_H

#define POLICE_TEXT_NATIONAL "12110"

#endif
