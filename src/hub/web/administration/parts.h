/* The helpers shared by the pages that administer staff and kiosks. */
#ifndef HUB_WEB_ADMINISTRATION_PARTS_H
#define HUB_WEB_ADMINISTRATION_PARTS_H

#include "core/staff/account.h"
#include "core/store/records/query.h"
#include "features/remote_help/command.h"
#include "hub/web/administration/administration.h"
#include "hub/web/frame.h"

/* ---- parts.c: the page's station, and access checks ---- */

/* Returns the station that the page is about: the manager's own, or the one that a manager of all
 * stations has chosen. Returns "" if the content has no station. */
const char *admin_station(const struct turn *turn);
/* Returns the station's name, "All stations" for "", or the id of a station that is no longer in
 * the content. */
const char *admin_station_name(const struct turn *turn, const char *id);
/* Returns a path after COUNTER_ROOT, with the station added if the manager can choose one. */
const char *admin_link(const struct turn *turn, const char *path, const char *station);
/* Returns the path of the page on which a staff account's work is reviewed and handed over. `step`
 * is appended after the account's id. */
const char *admin_review_link(const struct turn *turn, const struct member *account,
                              const char *step);

/* Each admin_require_ function checks a condition. If it fails, the function sets an error response
 * and returns false. */
bool admin_require_manager(struct turn *turn);
/* Requires a login made with a badge. A login on a linked phone may not make badges, roles or
 * enrolment codes, so that a stolen phone cannot give itself another way in. */
bool admin_require_badge_login(struct turn *turn);
/* Finds the account whose id is turn->rest, if this manager administers it. */
bool admin_require_account(struct turn *turn, struct member *out);
/* Finds the kiosk whose id is turn->rest, if this manager administers it and it is not retired. */
bool admin_require_kiosk(struct turn *turn, struct kiosk_row *out);

/* Returns the name of the staff member with this id. The id "" stands for the hub's system
 * administrator. */
const char *admin_name_member(const struct turn *turn, const char *id);

/* ---- parts.c: HTML ---- */

/* Begins a short administration page with a link back. The heading may name a colleague. */
void admin_begin_page(struct turn *turn, struct html *html, const char *heading,
                      const char *station, const char *classes);
/* Writes the success or failure message that the URL's `done` or `why` parameter selects. */
void admin_put_outcome(const struct turn *turn, struct html *html);
/* These return a link, or a link styled as a button. `path` is the part after COUNTER_ROOT, and may
 * have a query. */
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
/* Ends the form of admin_begin_form with its submit button and a link back. */
void admin_end_form(const struct turn *turn, struct html *html, const char *button,
                    const char *station);
/* Writes the hidden nonce field "turn", which is new on every copy of the page. */
void admin_put_nonce(const struct turn *turn, struct html *html);
/* A form's text field "name". It is required unless it has a placeholder. `error` may be NULL. */
struct name_field {
    enum msg label, hint;
    const char *value, *placeholder, *error;
};
void admin_put_name_field(struct html *html, const struct name_field *field);
/* The form's field "name" as one line without spaces at its ends, in the arena. */
char *admin_take_typed_name(const struct turn *turn, const char *form);
void admin_put_point(struct html *html, const char *icon, const char *text);
/* Writes a <select name="station"> for a manager of all stations. */
void admin_put_stations(const struct turn *turn, struct html *html, const char *chosen);

/* ---- account_job.c ---- */

/* Computes a digest of the account data that a form relies on, so that a resent form or one from an
 * old tab changes nothing. `account` is NULL if there is none yet. */
void admin_make_version(const struct env *env, enum account_action action,
                        const struct member *account, char out[ADMIN_VERSION_SIZE]);
void admin_put_version(const struct turn *turn, struct html *html, enum account_action action,
                       const struct member *account);
/* Starts the job that changes an account. If it is refused, the browser returns to the form's
 * page. */
enum counter_next admin_start_account_job(struct turn *turn, enum account_action action,
                                          const struct member *wanted);
/* Starts the job that checks the new badge and PIN that the manager has typed in, and then stores
 * them in the manager's own account. */
enum counter_next admin_start_proof_job(struct turn *turn);

/* ---- parts.c: jobs ---- */

/* Sets up the request's job with these steps. `onward` is the page to show after the job has
 * succeeded. */
void admin_prepare_job(struct turn *turn, const struct job_steps *steps, const char *onward);
/* Saves the posted fields, so that the form's page can refill them with admin_find_kept_form if the
 * job fails. Call it after admin_prepare_job, and only for a form without secrets. */
void admin_keep_form(struct turn *turn);
/* Returns the fields that admin_keep_form has saved, or NULL if the address refers to none. */
const char *admin_find_kept_form(const struct turn *turn);
/* Sets the response to a finished job: a redirect to `job->onward` on success, or else back to the
 * form with the reason. Returns whether the job succeeded. */
bool admin_answer_job(const struct counter_job *job, bool is_stored, struct arena *arena,
                      struct counter_answer *answer);

/* ---- kiosk_card.c and channel_card.c: parts of the overview ---- */

struct kiosk_health;
/* admin_markup_kiosk_state returns the kiosk's state in one word. admin_put_kiosk_facts writes its
 * problems and details. */
struct markup admin_markup_kiosk_state(struct html *html, const struct kiosk_health *kiosk);
void admin_put_kiosk_facts(struct html *html, const struct kiosk_health *kiosk);
void admin_put_kiosks(const struct turn *turn, struct html *html, const char *station,
                      const struct kiosk_health *kiosks, size_t n);
void admin_put_channels(const struct turn *turn, struct html *html, const char *station);

/* ---- wardens.c ---- */

void admin_put_wardens(const struct turn *turn, struct html *html, const char *station);
/* For a warden (building rep), who gets no badge, shows the new PIN and a code that links the
 * warden's phone to the account. */
void admin_put_warden_link(struct turn *turn, struct html *html, const struct member *account,
                           const struct new_badge *badge);

/* ---- command_parts.c: remote help, as the card, the kiosk's page and the log show it ---- */

/* A form with one button that gives the kiosk this command. */
void admin_put_command_button(struct html *html, const char *kiosk, enum remote_kind kind);
/* Returns REMOTE_PAUSE or REMOTE_RESUME, whichever would change the kiosk's current or pending
 * state. */
enum remote_kind admin_choose_pause_command(struct store *store, const struct kiosk_health *kiosk);
struct markup admin_markup_command_state(struct html *html, const struct remote_command *command);
/* Returns the <img> of the stored screenshot that a kiosk took for this remote command. */
struct markup admin_markup_screenshot(struct html *html, const struct remote_command *command);

#endif
