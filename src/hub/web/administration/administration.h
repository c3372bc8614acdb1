/* The pages 人员和设备 (staff and devices), on which a manager administers staff and kiosks, and
 * reads the log. The rules are in core/staff/account.h and core/fleet/manage.h. */
#ifndef HUB_WEB_ADMINISTRATION_ADMINISTRATION_H
#define HUB_WEB_ADMINISTRATION_ADMINISTRATION_H

#include "hub/web/counter_private.h"

#define ADMIN_ROOT "/admin"

/* Handlers of the overview (overview.c), the page of roles (roles.c) and the audit log (log.c). */
turn_handler admin_show_overview, admin_show_roles, admin_show_log;
/* log.c: for a manager, writes a menu item that links to the audit log's entries about `subject`, a
 * ticket number or a resident's id. `since` is when that record was made, or 0 for the default
 * period. */
struct html;
void admin_put_log_item(const struct turn *turn, struct html *html, const char *station,
                        const char *subject, instant since);
/* account_form.c: adds a colleague, or changes the one whose id is turn->rest. */
turn_handler admin_show_add, admin_take_add, admin_show_account, admin_take_account;
/* badge.c: these ask for confirmation before a badge is renewed or an account is closed, and show a
 * new badge once. */
turn_handler admin_show_renew, admin_take_renew, admin_show_end, admin_take_end, admin_show_badge,
    admin_take_proof;
/* kiosk_forms.c: names or retires the kiosk whose id is turn->rest. */
turn_handler admin_show_name, admin_take_name, admin_show_retire, admin_take_retire;
/* remote_help.c: remote help for the kiosk whose id is turn->rest. */
turn_handler admin_show_kiosk, admin_take_command, admin_send_screenshot;
/* backup.c: the page on which a manager downloads a backup. */
#define ADMIN_BACKUP ADMIN_ROOT "/backup"
turn_handler admin_show_backup, admin_take_backup;
bool admin_may_download(struct store *store, const struct member *member);
/* enrol.c: the page with the code that enrols a new kiosk. */
turn_handler admin_show_enrol, admin_take_enrol;
/* television.c: the page that issues or revokes the URL of the station's television page. */
#define ADMIN_TELEVISION ADMIN_ROOT "/television"
turn_handler admin_show_television, admin_take_television;
/* wardens.c: the page that assigns a building and elders to a warden (building rep). */
turn_handler admin_show_warden, admin_take_warden;

#endif
