/* The helpers shared by the pages that administer staff and kiosks. */
#ifndef HUB_WEB_ADMINISTRATION_PARTS_H
#define HUB_WEB_ADMINISTRATION_PARTS_H

#include "core/staff/account.h"
#include "core/store/records/query.h"
#include "features/remote_help/command.h"
#include "hub/web/administration/administration.h"
#include "hub/web/frame.h"

/* ---- parts.c: whose page it is ---- */

/* The station that the page is about: the manager's own, or the one that a manager of all stations
 * has chosen. "": the content has none. */
const char *admin_station(const struct turn *turn);
/* "All stations" for "", and the id of one that the content has lost. */
const char *admin_station_name(const struct turn *turn, const char *id);
/* A path after COUNTER_ROOT. It names the station if the manager can choose one. */
const char *admin_link(const struct turn *turn, const char *path, const char *station);
/* The path of the page on which the account's work is reviewed and handed over. `step` follows the
 * account's id. */
const char *admin_review_link(const struct turn *turn, const struct member *account,
                              const char *step);

/* Each of these returns false after it has made a refusal the answer. */
bool admin_require_manager(struct turn *turn);
/* A stolen phone must not be able to give itself another way in, so a login on a linked phone
 * makes no badges, roles or enrolment codes. */
bool admin_require_badge_login(struct turn *turn);
/* Finds the account whose id is turn->rest, if this manager administers it. */
bool admin_require_account(struct turn *turn, struct member *out);
/* Finds the kiosk whose id is turn->rest, if this manager administers it and it is not retired. */
bool admin_require_kiosk(struct turn *turn, struct kiosk_row *out);

/* The name of whoever acted, where "" is the hub's operator. */
const char *admin_name_member(const struct turn *turn, const char *id);

/* ---- parts.c: HTML ---- */

/* Begins a short page with a way back. The heading may name a colleague. */
void admin_begin_page(struct turn *turn, struct html *html, const char *heading,
                      const char *station, const char *classes);
/* Says what the address's `done` or `why` names. */
void admin_put_outcome(const struct turn *turn, struct html *html);
/* Each `path` follows COUNTER_ROOT, and may have a query. */
struct markup admin_markup_link(struct html *html, const char *path, enum msg label);
struct markup admin_markup_button(struct html *html, const char *classes, const char *path,
                                  enum msg label);
/* Opens the <details> and the <ul> of a row's menu. A screen reader hears whose menu it is. */
void admin_begin_menu(struct html *html, const char *whose);
void admin_put_item(struct html *html, const char *path, enum msg label);
/* A folded list of former colleagues or kiosks. Nothing is written if it has no rows. */
void admin_put_former(struct html *html, enum msg title, struct markup rows);
/* Ends a card, with a footer unless the note is NULL. */
void admin_end_card(struct html *html, const char *note);
/* Begins a card that is a form to the page's own address. */
void admin_begin_form(const struct turn *turn, struct html *html);
/* Ends it with its button and a way back. */
void admin_end_form(const struct turn *turn, struct html *html, const char *button,
                    const char *station);
/* A hidden field "turn", which is new on every copy of the page. */
void admin_put_nonce(const struct turn *turn, struct html *html);
/* The required field "name", or an optional one if it has a placeholder. `error` may be NULL. */
struct name_field {
    enum msg label, hint;
    const char *value, *placeholder, *error;
};
void admin_put_name_field(struct html *html, const struct name_field *field);
/* The form's field "name" as one line without spaces at its ends, in the arena. */
char *admin_take_typed_name(const struct turn *turn, const char *form);
void admin_put_point(struct html *html, const char *icon, const char *text);
/* For a manager of all stations: a <select name="station">. */
void admin_put_stations(const struct turn *turn, struct html *html, const char *chosen);

/* ---- account_job.c ---- */

/* A digest of what a form relies on, so that a form that is sent again or from an old tab changes
 * nothing. `account` NULL: there is none. */
void admin_make_version(const struct env *env, enum account_action action,
                        const struct member *account, char out[ADMIN_VERSION_SIZE]);
void admin_put_version(const struct turn *turn, struct html *html, enum account_action action,
                       const struct member *account);
/* Makes the job. If it is refused, the browser returns to the form's page. */
enum counter_next admin_start_account_job(struct turn *turn, enum account_action action,
                                          const struct member *wanted);
/* Makes the job that checks the manager's new badge and PIN, and then renews their account. */
enum counter_next admin_start_proof_job(struct turn *turn);

/* ---- parts.c: jobs ---- */

/* `onward` is the page after the job has succeeded. */
void admin_prepare_job(struct turn *turn, const struct job_steps *steps, const char *onward);
/* After admin_prepare_job, for a form without secrets: if the job fails, the form's page finds the
 * fields with admin_find_kept_form. */
void admin_keep_form(struct turn *turn);
/* NULL: the address names no such form. */
const char *admin_find_kept_form(const struct turn *turn);
/* Redirects to `onward`, or back to the form with the reason. Returns whether it has succeeded. */
bool admin_answer_job(const struct counter_job *job, bool is_stored, struct arena *arena,
                      struct counter_answer *answer);

/* ---- kiosk_card.c and channel_card.c: parts of the overview ---- */

struct kiosk_health;
/* The kiosk's state in a word, and its troubles and facts. */
struct markup admin_markup_kiosk_state(struct html *html, const struct kiosk_health *kiosk);
void admin_put_kiosk_facts(struct html *html, const struct kiosk_health *kiosk);
void admin_put_kiosks(const struct turn *turn, struct html *html, const char *station,
                      const struct kiosk_health *kiosks, size_t n);
void admin_put_channels(const struct turn *turn, struct html *html, const char *station);

/* ---- wardens.c ---- */

void admin_put_wardens(const struct turn *turn, struct html *html, const char *station);
/* In place of a new badge, a warden gets a code that links her phone, and her PIN. */
void admin_put_warden_link(struct turn *turn, struct html *html, const struct member *account,
                           const struct new_badge *badge);

/* ---- command_parts.c: remote help, as the card, the kiosk's page and the log show it ---- */

/* A form with one button that gives the kiosk this command. */
void admin_put_command_button(struct html *html, const char *kiosk, enum remote_kind kind);
/* REMOTE_PAUSE or REMOTE_RESUME, whichever would change what the kiosk is or is about to be. */
enum remote_kind admin_choose_pause_command(struct store *store, const struct kiosk_health *kiosk);
struct markup admin_markup_command_state(struct html *html, const struct remote_command *command);
/* The <img> of a command whose screenshot is kept. */
struct markup admin_markup_screenshot(struct html *html, const struct remote_command *command);

#endif
