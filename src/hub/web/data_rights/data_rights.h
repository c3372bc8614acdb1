/* The pages 查阅和删除 (access and erasure), on which a manager copies or erases the data held
 * about one person (features/data_rights). */
#ifndef HUB_WEB_DATA_RIGHTS_DATA_RIGHTS_H
#define HUB_WEB_DATA_RIGHTS_DATA_RIGHTS_H

#include "hub/web/counter_private.h"

/* These show the page and handle its form. turn->rest is a resident's id. If it is empty, the
 * parameter `q` in the URL or the form has the encrypted phone number, ticket number or name to
 * search for. */
turn_handler rights_show, rights_take;

#endif
