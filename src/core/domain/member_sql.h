/* A condition on the table `member` that says the same as member_role_is_staff. */
#ifndef CORE_DOMAIN_MEMBER_SQL_H
#define CORE_DOMAIN_MEMBER_SQL_H

#define MEMBER_IS_STAFF_SQL "role NOT IN('warden', 'viewer')"

#endif
