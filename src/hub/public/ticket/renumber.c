/* Lets the visitor correct a mistyped phone number on the page that confirms a new booking
 * (features/contacts/rename.h). The new number needs a texted confirmation code and is
 * rate-limited, as for the booking itself. */
#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/bookings.h"
#include "core/i18n/msg/forms.h"
#include "core/i18n/msg/phone.h"
#include "features/contacts/rename.h"
#include "hub/public/frame/allow.h"
#include "hub/public/ticket/parts.h"
#include "hub/public/ticket/sender.h"
#include "service/intent/compose.h"

constexpr int SHOWN = 200;
constexpr int BAD_FORM = 400;

static const char *get_posted(const struct ticket_work *work, const char *name)
{
    return public_posted_text(&work->visit.form, name, work->visit.html.arena);
}

bool ticket_is_renumbering(const struct ticket_work *work)
{
    return work->visit.is_post && work->kind == OP_RENAME &&
           str_equal(get_posted(work, "who"), RENAME_PHONE);
}

static bool is_offered(const struct ticket_work *work)
{
    return !work->ticket.view.is_request && work->visit.station != nullptr &&
           rename_may_correct_phone(work->visit.html.store, work->ticket.number, nullptr,
                                    work->visit.html.now);
}

/* Fills the intent with the change to the posted phone number. Returns the error message, or
 * MSG_COUNT if there is none. */
static enum msg compose_change(struct ticket_work *work, struct intent *intent)
{
    if (!is_offered(work) || !ticket_is_from_sender(work)) {
        return MSG_RENUMBER_TOO_LATE;
    }
    SCOPED_SECRET_ARENA secrets = {};
    struct draft *draft = arena_alloc(&secrets, sizeof *draft);
    draft_begin_renaming(draft, RENAME_PHONE, work->ticket.view.programme, 1);
    draft->contact.choice = PHONE_CHOICE_GIVEN;
    bool is_composed = phone_dial(get_posted(work, "phone"), draft->contact.phone) &&
                       intent_compose(draft, work->reading.catalogue, 0, nullptr, intent);
    return is_composed ? MSG_COUNT : MSG_PHONE_FORM_BAD_PHONE;
}

bool ticket_take_number(struct ticket_work *work, struct intent *intent, enum route_next *next)
{
    struct public_visit *visit = &work->visit;
    enum msg error = compose_change(work, intent);
    if (error != MSG_COUNT) {
        work->error = html_say(&visit->html, error);
        *next = ticket_write_page(work, BAD_FORM);
        return false;
    }
    enum confirm_next step =
        confirm_check(&work->confirm, visit, intent->person.phone, CONFIRM_FOR_ENTRY);
    if (step == CONFIRM_ASKS) {
        *next = ticket_write_page(work, confirm_has_error(&work->confirm) ? BAD_FORM : SHOWN);
    } else {
        *next = step == CONFIRM_SENDS ? ROUTE_CHANGES : ROUTE_ANSWERS;
    }
    return step == CONFIRM_PASSED &&
           public_allow_entry(
               visit, visit->station->id, (struct public_use){.key = ""},
               (struct public_entry){false, work->ticket.view.programme, intent->person.phone});
}

void ticket_put_number(struct ticket_work *work)
{
    struct html *html = &work->visit.html;
    bool is_again = ticket_is_renumbering(work);
    if ((!work->is_confirmation && !is_again) || !is_offered(work)) {
        return;
    }
    ticket_begin_ask(html, "renumber", "phone", MSG_RENUMBER_ASK, is_again);
    ticket_begin_form(work, op_kind_word(OP_RENAME), "card stack", false);
    html_hidden(html, "who", RENAME_PHONE);
    html_write(html, "<div data-sender hidden></div>");
    html_input(html, (struct web_field){html_say(html, MSG_RENUMBER_RIGHT), "phone",
                                        is_again ? get_posted(work, "phone") : "",
                                        .more = ATTRIBUTES(" required type=\"tel\"")});
    confirm_put(&work->confirm, &work->visit, CONFIRM_FOR_ENTRY);
    html_submit(html, html_say(html, MSG_NAMED_SEND), "full primary");
    html_write(html, "</details>\n");
}
