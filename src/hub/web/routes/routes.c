/* The URL routes of the staff website. A new page needs one row in `routes` and its own files. The
 * login and the form's CSRF token are checked here, so handlers need not check them. This folder
 * may depend on every folder of hub/web, while those may depend only on hub/web itself. */
#include "hub/web/routes/routes.h"

#include <string.h>

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/care.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/unconfirmed.h"
#include "features/residents/pages.h"
#include "hub/form/form.h"
#include "hub/form/staff_phone.h"
#include "hub/form/upload.h"
#include "hub/route/passed_link.h"
#include "hub/web/administration/administration.h"
#include "hub/web/administration/steward_offer.h"
#include "hub/web/alarm_chain/alarm_chain.h"
#include "hub/web/counter_private.h"
#include "hub/web/data_rights/data_rights.h"
#include "hub/web/editor/editor.h"
#include "hub/web/errands/errands.h"
#include "hub/web/figures/figures.h"
#include "hub/web/frame.h"
#include "hub/web/guide/guide.h"
#include "hub/web/health/findings.h"
#include "hub/web/hours/page.h"
#include "hub/web/intake/intake.h"
#include "hub/web/lending/lending.h"
#include "hub/web/login/login.h"
#include "hub/web/outbox.h"
#include "hub/web/phone/phone.h"
#include "hub/web/photos/photos.h"
#include "hub/web/pictures/pictures.h"
#include "hub/web/posters/posters.h"
#include "hub/web/preview/preview.h"
#include "hub/web/programmes/programmes.h"
#include "hub/web/requests/job_slip.h"
#include "hub/web/requests/requests.h"
#include "hub/web/residents/residents.h"
#include "hub/web/rooms/rooms.h"
#include "hub/web/routes/paused.h"
#include "hub/web/search/search.h"
#include "hub/web/setup/setup.h"
#include "hub/web/signups/signups.h"
#include "hub/web/station.h"
#include "hub/web/timetable/timetable.h"
#include "hub/web/today/today.h"
#include "hub/web/updates/updates.h"
#include "hub/web/use/use.h"
#include "hub/web/warden/warden.h"
#include "service/setup/station.h"

enum route_flag {
    ROUTE_PUBLIC = 1,    /* The handler also runs when nobody is signed in. */
    ROUTE_MULTIPART = 2, /* The form has a file, and is read with upload_field. */
    ROUTE_NO_DRAFT = 4,  /* A POST neither saves nor erases a draft of the form's fields. */
    /* The page works before any station exists. Other pages then redirect to the setup wizard. */
    ROUTE_SETUP = 64,
};

/* The routes for staff. A request goes to the first row that matches its path and has a handler for
 * its HTTP method. */
static const struct route {
    const char *path;   /* follows COUNTER_ROOT; a final * matches any text (turn->rest) */
    turn_handler *show; /* GET */
    turn_handler *take; /* the handler for POST, or NULL */
    enum nav_entry entry;
    unsigned flags;
} routes[] = {
    /* The start page, the menu's pages, the manual and the polling for live updates */
    {"", today_show, nullptr, NAV_TODAY, 0},
    {"/", today_show, nullptr, NAV_TODAY, 0},
    {"/more", frame_show_more, nullptr, NAV_NONE, ROUTE_SETUP},
    {"/walls", frame_show_overview, nullptr, NAV_WISHES, 0},
    {"/teams", frame_show_overview, nullptr, NAV_TEAMS, 0},
    {FINDINGS_DISMISS, nullptr, findings_take_dismissal, NAV_TODAY, ROUTE_NO_DRAFT},
    {"/guide", guide_show, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {"/guide/*", guide_show, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {"/here", counter_answer_here, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {COUNTER_PULSE, counter_answer_pulse, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {COUNTER_ALERTS, counter_answer_alerts, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {PAUSED_RETRY, nullptr, paused_take_retry, NAV_NONE, ROUTE_NO_DRAFT | ROUTE_SETUP},

    /* Logins */
    {"/in", nullptr, login_take_sign_in, NAV_NONE, ROUTE_PUBLIC},
    {"/out", nullptr, login_take_sign_out, NAV_NONE, ROUTE_PUBLIC},
    {COUNTER_LINK, login_show_phones, login_take_offer, NAV_NONE, 0},
    {COUNTER_LINK "/*", login_show_link, login_take_link, NAV_NONE, ROUTE_PUBLIC},
    {COUNTER_UNLINK, nullptr, login_take_unlink, NAV_NONE, 0},

    /* Requests */
    {"/requests", requests_show_list, nullptr, NAV_REQUESTS, 0},
    {"/requests.xlsx", requests_export, nullptr, NAV_REQUESTS, 0},
    {"/my_month", requests_show_month, nullptr, NAV_REQUESTS, 0},
    {"/my_month.xlsx", requests_export_month, nullptr, NAV_REQUESTS, 0},
    {"/matter/*", requests_show_one, requests_take_form, NAV_REQUESTS, 0},
    {"/move", nullptr, counter_take_move, NAV_REQUESTS, 0},
    {"/open", nullptr, counter_take_move, NAV_REQUESTS, 0},

    /* Home visits recorded on a staff phone, and photos. Uploads for a request have no row,
     * because dispatch() handles them itself. */
    {"/visit", nullptr, phone_take_visit, NAV_TODAY, 0},
    {"/entry/*", outbox_answer_state, nullptr, NAV_NONE, ROUTE_PUBLIC},
    {"/photo/*", photos_show, nullptr, NAV_REQUESTS, 0},
    {PHOTOS_OF_EVENT "*", photos_send_of_event, nullptr, NAV_ACTIVITIES, 0},
    {COUNTER_PHOTOS PHOTOS_TO_EVENT "*", nullptr, photos_take_for_event, NAV_ACTIVITIES,
     ROUTE_MULTIPART},

    /* Searching */
    {"/search", search_show, search_take, NAV_NONE, ROUTE_NO_DRAFT},

    /* Requests and bookings that staff enter for a resident, such as during a phone call */
    {"/new", intake_answer_note, nullptr, NAV_NONE, 0},
    {"/jot", intake_answer_note, intake_answer_note, NAV_NONE, 0},
    {"/new/request/*", intake_answer_request, intake_answer_request, NAV_NONE, 0},
    {"/new/found", intake_answer_finding, nullptr, NAV_NONE, 0},
    {"/new/found/*", intake_answer_finding, intake_answer_finding, NAV_NONE, 0},
    {"/new/book", intake_show_bookables, nullptr, NAV_NONE, 0},
    {"/new/book/*", intake_answer_booking, intake_answer_booking, NAV_NONE, 0},
    {"/new/booked/*", intake_show_booked, nullptr, NAV_NONE, 0},

    /* The front desk */
    {"/call", nullptr, counter_take_move, NAV_TODAY, 0},
    {"/guests", counter_show_guests, counter_search, NAV_ARRIVALS, 0},
    {"/guests/found", counter_show_guests, nullptr, NAV_ARRIVALS, 0},
    {"/there", nullptr, counter_take_there, NAV_ARRIVALS, 0},
    {STAFF_PHONE_SCAN "*", counter_show_scan, nullptr, NAV_ARRIVALS, ROUTE_PUBLIC},
    {"/slip/*", counter_show_slip, nullptr, NAV_ARRIVALS, 0},
    {"/cancel", nullptr, counter_take_cancel, NAV_ARRIVALS, 0},
    {"/rebook", nullptr, counter_take_rebook, NAV_ARRIVALS, 0},
    {"/tell", counter_show_tell, nullptr, NAV_TELL, 0},
    {"/receipts/*", counter_show_receipts, nullptr, NAV_LENDING, 0},
    {"/sessions", timetable_show, timetable_take_move, NAV_ACTIVITIES, 0},
    {"/sessions/*", timetable_show, nullptr, NAV_ACTIVITIES, 0},
    {SIGNUPS_PATH "*", signups_answer, signups_answer, NAV_ACTIVITIES, ROUTE_NO_DRAFT},
    {"/rooms", rooms_show, nullptr, NAV_ACTIVITIES, 0},
    {"/session", nullptr, timetable_take_session, NAV_ACTIVITIES, 0},

    /* Loans and stock */
    {LENDING_ROOT, lending_show, lending_take_form, NAV_LENDING, ROUTE_NO_DRAFT},
    {LENDING_ROOT "/count", lending_show_count, nullptr, NAV_LENDING, 0},
    {LENDING_ROOT "/labels", lending_show_labels, nullptr, NAV_LENDING, 0},

    /* Residents */
    {"/resident/*", residents_show_one, nullptr, NAV_RESIDENTS, 0},
    {"/rights", rights_show, rights_take, NAV_RESIDENTS, ROUTE_NO_DRAFT},
    {"/rights/*", rights_show, rights_take, NAV_RESIDENTS, ROUTE_NO_DRAFT},
    {"/care_files", residents_go_to_files, residents_go_to_files, NAV_CARE, ROUTE_NO_DRAFT},
    {COUNTER_LEDGER "/people/at/*", residents_go_to_place, nullptr, NAV_RESIDENTS, 0},
    {COUNTER_LEDGER "/people/needs/*", residents_go_to_class, nullptr, NAV_RESIDENTS, 0},
    {COUNTER_LEDGER "/people/search*", residents_go_to_search, nullptr, NAV_RESIDENTS, 0},
    {PARTICIPANTS_EXPORT "/*", residents_export_participants, nullptr, NAV_ACTIVITIES, 0},
    {"/participants/*", residents_show_participants, nullptr, NAV_ACTIVITIES, 0},
    {COUNTER_IMPORT, nullptr, counter_import_take, NAV_RESIDENTS, ROUTE_MULTIPART},

    /* The images of the kiosk preview that is shown beside the content editor's forms */
    {PREVIEW_PICTURES "*", preview_show_picture, nullptr, NAV_CONTENT, ROUTE_SETUP},

    /* Pictures of information pages. An upload to PICTURES_UPLOAD has no row, because dispatch()
     * handles it itself. */
    {PICTURES_UPLOAD "/*", pictures_show, nullptr, NAV_CONTENT, 0},
    {PICTURES_FORM, nullptr, pictures_take_form, NAV_CONTENT, 0},

    /* The printable slip and the link for a job that staff pass to an outside repairer or
     * company */
    {JOB_SLIP_PATH "*", job_slip_show, nullptr, NAV_REQUESTS, 0},

    /* Printed posters */
    {"/poster", posters_show_period, nullptr, NAV_ACTIVITIES, 0},
    {"/poster/*", posters_show_event, nullptr, NAV_ACTIVITIES, 0},
    {COUNTER_LEDGER "/phone-pages/event/*", posters_show_event, nullptr, NAV_ACTIVITIES, 0},
    {COUNTER_LEDGER "/posters/sheet/*", posters_show_sheet, nullptr, NAV_CONTENT, 0},

    /* The order in which staff are alerted in an emergency, and drills that test it */
    {ALARM_CHAIN_ROOT, alarm_chain_show, alarm_chain_take_form, NAV_EMERGENCY, ROUTE_NO_DRAFT},

    /* Statistics */
    {"/figures", figures_show, nullptr, NAV_FIGURES, 0},
    {"/figures/use", use_show, nullptr, NAV_FIGURES, 0},
    {"/figures.xlsx", figures_export, nullptr, NAV_FIGURES, 0},
    {"/figures.pdf", figures_export, nullptr, NAV_FIGURES, 0},

    /* The content editor */
    {COUNTER_CONTENT, programmes_show_list, nullptr, NAV_CONTENT, 0},
    {EDITOR_SETTINGS, editor_show_kinds, nullptr, NAV_SETTINGS, 0},
    {EDITOR_POSTERS, editor_handle_posters, editor_handle_posters, NAV_CONTENT, ROUTE_NO_DRAFT},
    {EDITOR_ERASE_PICTURES, editor_handle_erasure, editor_handle_erasure, NAV_CONTENT,
     ROUTE_NO_DRAFT},
    {COUNTER_CONTENT "/*", editor_show, editor_take, NAV_CONTENT, 0},
    {PROGRAMMES_ROOT, programmes_handle_one, nullptr, NAV_CONTENT, 0},
    {PROGRAMMES_ROOT "/*", programmes_handle_one, programmes_handle_one, NAV_CONTENT,
     ROUTE_NO_DRAFT},
    {EDITOR_NEARBY, programmes_handle_nearby, programmes_handle_nearby, NAV_SETTINGS,
     ROUTE_NO_DRAFT},
    {EDITOR_FOLLOW "/*", nullptr, editor_follow, NAV_CONTENT, ROUTE_NO_DRAFT},
    {ERRANDS_ROOT, errands_show_list, errands_take_form, NAV_CONTENT, ROUTE_NO_DRAFT},
    {ERRANDS_ROOT ".xlsx", errands_export, nullptr, NAV_CONTENT, 0},
    {ERRANDS_IMPORT, nullptr, errands_take_import, NAV_CONTENT, ROUTE_MULTIPART},
    {UPDATES_ROOT, updates_show_list, nullptr, NAV_CONTENT, 0},
    {UPDATES_ROOT "/*", updates_show_one, updates_take_one, NAV_CONTENT, ROUTE_NO_DRAFT},

    /* Opening hours */
    {HOURS_PAGE, hours_show, hours_take, NAV_HOURS, 0},
    {HOURS_FOLLOW, nullptr, hours_follow, NAV_NONE, ROUTE_NO_DRAFT | ROUTE_SETUP},

    /* Administration */
    {ADMIN_ROOT, admin_show_overview, nullptr, NAV_ADMIN, 0},
    {ADMIN_ROOT "/roles", admin_show_roles, nullptr, NAV_ADMIN, 0},
    {ADMIN_ROOT "/log", admin_show_log, nullptr, NAV_ADMIN, 0},
    {ADMIN_ROOT "/add", admin_show_add, admin_take_add, NAV_ADMIN, 0},
    {ADMIN_ROOT "/staff/*", admin_show_account, admin_take_account, NAV_ADMIN, 0},
    {ADMIN_ROOT "/warden/*", admin_show_warden, admin_take_warden, NAV_ADMIN, ROUTE_NO_DRAFT},
    {ADMIN_ROOT "/renew/*", admin_show_renew, admin_take_renew, NAV_ADMIN, 0},
    {ADMIN_ROOT "/end/*", admin_show_end, admin_take_end, NAV_ADMIN, 0},
    {ADMIN_ROOT "/badge/*", admin_show_badge, admin_take_proof, NAV_ADMIN, 0},
    {STEWARD_OFFER, nullptr, steward_offer_take, NAV_ADMIN, ROUTE_NO_DRAFT},
    {ADMIN_BACKUP, admin_show_backup, admin_take_backup, NAV_ADMIN, ROUTE_NO_DRAFT},
    {ADMIN_ROOT "/enrol", admin_show_enrol, admin_take_enrol, NAV_ADMIN, 0},
    {ADMIN_TELEVISION, admin_show_television, admin_take_television, NAV_ADMIN, ROUTE_NO_DRAFT},
    {ADMIN_ROOT "/name/*", admin_show_name, admin_take_name, NAV_ADMIN, 0},
    {ADMIN_ROOT "/kiosk/*", admin_show_kiosk, admin_take_command, NAV_ADMIN, 0},
    {ADMIN_ROOT "/screen/*", admin_send_screenshot, nullptr, NAV_ADMIN, 0},
    {ADMIN_ROOT "/retire/*", admin_show_retire, admin_take_retire, NAV_ADMIN, 0},

    /* The wizard that sets up a new station */
    {SETUP_ROOT, setup_show_start, nullptr, NAV_ADMIN, ROUTE_SETUP},
    {SETUP_FOLLOW, nullptr, setup_take_typing, NAV_ADMIN, ROUTE_SETUP | ROUTE_NO_DRAFT},
    {SETUP_DONE, setup_show_done, nullptr, NAV_NONE, 0},
    {SETUP_ROOT "/*", setup_show_step, setup_take_step, NAV_ADMIN, ROUTE_SETUP},

    /* Pages generated from data: the ledgers (lists of records) and the studio (the editor of the
     * kiosk's screens). navigation.c assigns each ledger to its menu entry. */
    {COUNTER_LEDGER "/*", counter_show_ledger, nullptr, NAV_NONE, 0},
    {COUNTER_LEDGER, nullptr, ledger_take, NAV_NONE, 0},
    {COUNTER_STUDIO, editing_show, editing_take, NAV_CONTENT, 0},
    {COUNTER_STUDIO "/*", editing_show, nullptr, NAV_CONTENT, 0},
    {COUNTER_STUDIO_TRY, nullptr, editing_try, NAV_CONTENT, ROUTE_PUBLIC | ROUTE_NO_DRAFT},
};

const char *routes_find_path(size_t i)
{
    return i < sizeof routes / sizeof routes[0] ? routes[i].path : nullptr;
}

/* The only routes open to a signed-in warden, a resident who helps to look after neighbours and is
 * not staff. */
static const struct route warden_routes[] = {
    {"", warden_show_home, nullptr, NAV_NONE, 0},
    {"/", warden_show_home, nullptr, NAV_NONE, 0},
    {STAFF_PHONE_SCAN "*", counter_show_scan, nullptr, NAV_NONE, 0},
    {WARDEN_VISIT, nullptr, warden_take_visit, NAV_NONE, ROUTE_NO_DRAFT},
    {WARDEN_REPORT, warden_show_report, warden_take_report, NAV_NONE, ROUTE_NO_DRAFT},
    {PAUSED_RETRY, nullptr, paused_take_retry, NAV_NONE, ROUTE_NO_DRAFT},
    {"/in", nullptr, login_take_sign_in, NAV_NONE, ROUTE_NO_DRAFT},
    {"/out", nullptr, login_take_sign_out, NAV_NONE, ROUTE_NO_DRAFT},
    {COUNTER_LINK "/*", login_show_link, login_take_link, NAV_NONE, ROUTE_NO_DRAFT},
};

/* The only routes open to a signed-in viewer, a role that may read statistics only. None of these
 * pages shows or links to an individual's record. */
static const struct route viewer_routes[] = {
    {"", figures_go, nullptr, NAV_NONE, 0},
    {"/", figures_go, nullptr, NAV_NONE, 0},
    {"/figures", figures_show, nullptr, NAV_NONE, 0},
    {"/figures/use", use_show, nullptr, NAV_NONE, 0},
    {"/figures.xlsx", figures_export, nullptr, NAV_NONE, 0},
    {"/figures.pdf", figures_export, nullptr, NAV_NONE, 0},
    {PAUSED_RETRY, nullptr, paused_take_retry, NAV_NONE, ROUTE_NO_DRAFT},
    {"/in", nullptr, login_take_sign_in, NAV_NONE, ROUTE_NO_DRAFT},
    {"/out", nullptr, login_take_sign_out, NAV_NONE, ROUTE_NO_DRAFT},
};

/* Returns the first route that fits the request's path and method, or NULL. Sets turn->rest to the
 * part of the path that "*" matched. */
static const struct route *find_route(struct turn *turn, const struct route *table, size_t n)
{
    const char *path = turn->request->path;
    for (size_t i = 0; i < n; i++) {
        const struct route *route = &table[i];
        size_t len = strcspn(route->path, "*");
        bool fits =
            strncmp(path, route->path, len) == 0 && (route->path[len] == '*' || path[len] == '\0');
        if (fits && (turn->request->form != nullptr ? route->take : route->show) != nullptr) {
            turn->rest = path + len;
            return route;
        }
    }
    return nullptr;
}

static bool has_token(const struct turn *turn, unsigned flags)
{
    const struct counter_request *request = turn->request;
    char token[COUNTER_TOKEN_SIZE], expected[COUNTER_TOKEN_SIZE];
    counter_make_token(turn, expected);
    if ((flags & ROUTE_MULTIPART) != 0) {
        struct upload field = upload_field(request->form, request->form_len, "token");
        return field.len == strlen(expected) && memcmp(field.data, expected, field.len) == 0;
    }
    return form_take(request->form, "token", token, sizeof token) && str_equal(token, expected);
}

/* Handles a form that was posted after its login ended. Redirects to the page that the form came
 * from, or else to the start page. That page then asks the user to sign in. */
static enum counter_next send_to_sign_in(struct turn *turn)
{
    char typed[NUMBER_SHOWN_SIZE], ticket[TICKET_SIZE], at[LEDGER_PATH_SIZE];
    const char *form = turn->request->form;
    if (str_equal(turn->request->path, COUNTER_LEDGER) && form_take(form, "at", at, sizeof at) &&
        at[0] != '\0' && ledger_path_is_good(at)) {
        return turn_go(turn, ledger_link(turn->arena, at) + strlen(COUNTER_ROOT));
    }
    if (turn->entry == NAV_REQUESTS && form_take(form, "ticket", typed, sizeof typed) &&
        number_parse(typed, ticket)) {
        counter_go_to(turn->arena, turn->answer, ticket, "");
        return COUNTER_ANSWERS;
    }
    return turn_go(turn, "");
}

static enum counter_next take_form(struct turn *turn, const struct route *route)
{
    unsigned flags = route != nullptr ? route->flags : 0;
    bool is_valid = has_token(turn, flags);
    if ((flags & (ROUTE_MULTIPART | ROUTE_NO_DRAFT)) == 0 && counter_take_draft(turn, is_valid)) {
        return COUNTER_ANSWERS;
    }
    if (!is_valid || route == nullptr) {
        counter_refuse(turn, is_valid ? 400 : 403,
                       is_valid ? MSG_COUNTER_BAD_ADDRESS : MSG_COUNTER_OLD_PAGE);
        return COUNTER_ANSWERS;
    }
    bool may_run = turn->found == SESSION_IN || (flags & ROUTE_PUBLIC) != 0;
    return may_run ? route->take(turn) : send_to_sign_in(turn);
}

static enum counter_next dispatch_outsider(struct turn *turn)
{
    const struct route *route =
        turn->member.role == MEMBER_WARDEN
            ? find_route(turn, warden_routes, sizeof warden_routes / sizeof warden_routes[0])
            : find_route(turn, viewer_routes, sizeof viewer_routes / sizeof viewer_routes[0]);
    if (route == nullptr) {
        counter_refuse(turn, 403, MSG_WARDEN_NOT_YOURS);
        return COUNTER_ANSWERS;
    }
    if (route->take != login_take_sign_in && route->take != login_take_sign_out &&
        unconfirmed_is(turn->store, &turn->member)) {
        counter_refuse(turn, 403, MSG_UNCONFIRMED_WARDEN);
        return COUNTER_ANSWERS;
    }
    if (paused_intercept(turn, route->path)) {
        return COUNTER_ANSWERS;
    }
    return turn->request->form != nullptr ? take_form(turn, route) : route->show(turn);
}

static bool is_own_alarm(struct turn *turn, const char *typed)
{
    char ticket[TICKET_SIZE];
    return number_parse(typed, ticket) && unconfirmed_may_open(turn->store, &turn->member, ticket);
}

/* Returns whether the posted form acts on the request of an alarm that this staff member has taken.
 * The form's "ticket" field is checked because it, not the URL, selects the request. Merging is
 * refused, because it would let the member see the other request through the alarm's page. */
static bool is_move_on_own_alarm(struct turn *turn, const char *form)
{
    return is_own_alarm(turn, form_take_pasted(form, "ticket", false, turn->arena)) &&
           op_kind_parse(form_take_pasted(form, "move", false, turn->arena)) != OP_MERGE;
}

/* Returns whether a staff member whose account awaits confirmation may use this route. Allowed are
 * public pages, the ledgers (generated pages that check rights themselves) except downloads and
 * imports, and the request belonging to an alarm that this member has taken. */
static bool is_open_to_unconfirmed(struct turn *turn, const struct route *route)
{
    const char *form = turn->request->form;
    if (route->show == requests_show_one || route->take == counter_take_move) {
        return (route->show == nullptr ||
                is_own_alarm(turn,
                             arena_strndup(turn->arena, turn->rest, strcspn(turn->rest, "/")))) &&
               (form == nullptr || is_move_on_own_alarm(turn, form));
    }
    if (route->show == counter_show_ledger) {
        return !ledger_is_file(turn->request->path) && !str_starts(turn->rest, PEOPLE_IMPORT_PATH);
    }
    return route->take == ledger_take ||
           ((route->flags & ROUTE_PUBLIC) != 0 && route->entry == NAV_NONE);
}

static enum counter_next dispatch(struct turn *turn)
{
    counter_find_place(turn);
    station_follow_request(turn);
    if (turn->found == SESSION_IN && !member_role_is_staff(turn->member.role)) {
        return dispatch_outsider(turn);
    }
    if (turn->request->form != nullptr && str_starts(turn->request->path, WARDEN_ROOT "/")) {
        /* Signed-in wardens were handled above, so this form for wardens was posted without a
         * warden's login, which has probably ended. The start page says that it was not sent. */
        return turn_go(turn, "?why=unsent");
    }
    if (turn->found == SESSION_IN && unconfirmed_is(turn->store, &turn->member)) {
        const struct route *asked = find_route(turn, routes, sizeof routes / sizeof routes[0]);
        if (asked == nullptr || !is_open_to_unconfirmed(turn, asked)) {
            return turn_go(turn, COUNTER_LEDGER "/" UNCONFIRMED_PAGE);
        }
    }
    /* photos_take_form strips COUNTER_PHOTOS from the path and dispatches the form again. Only
     * these two paths may do so: a sign-in sent this way would bypass the rate limit that
     * hub/serve/door.c applies to the path "/in". */
    if (turn->request->form != nullptr &&
        (str_starts(turn->request->path, COUNTER_PHOTOS "/matter/") ||
         str_starts(turn->request->path, COUNTER_PHOTOS "/new/found/"))) {
        return photos_take_form(turn, dispatch);
    }
    if (turn->request->form != nullptr && str_equal(turn->request->path, PICTURES_UPLOAD)) {
        return pictures_take_upload(turn, dispatch);
    }
    const char *asked = arena_printf(turn->arena, COUNTER_ROOT "%s", turn->request->path);
    const char *repaired = passed_link_repair_path(turn->arena, asked);
    if (turn->request->form == nullptr && !str_equal(repaired, asked)) {
        return turn_go(turn, repaired + strlen(COUNTER_ROOT));
    }
    const struct route *route = find_route(turn, routes, sizeof routes / sizeof routes[0]);
    turn->entry = route != nullptr ? route->entry : NAV_NONE;
    if (route != nullptr && paused_intercept(turn, route->path)) {
        return COUNTER_ANSWERS;
    }
    if (route != nullptr && (route->flags & (ROUTE_PUBLIC | ROUTE_SETUP)) == 0 &&
        turn->found == SESSION_IN && setup_is_needed(turn->store)) {
        return turn_go(turn, SETUP_ROOT);
    }
    if (turn->request->form != nullptr) {
        return take_form(turn, route);
    }
    if (route == nullptr) {
        return turn_go(turn, "");
    }
    bool may_run = turn->found == SESSION_IN || (route->flags & ROUTE_PUBLIC) != 0;
    return may_run ? route->show(turn) : login_show_sign_in(turn);
}

enum counter_next counter_ask(struct counter *counter, struct store *store, struct arena *arena,
                              const struct counter_request *request, struct counter_job *job,
                              struct counter_answer *answer)
{
    struct turn turn = {.counter = counter,
                        .store = store,
                        .arena = arena,
                        .request = request,
                        .job = job,
                        .answer = answer};
    return counter_run(&turn, dispatch);
}
