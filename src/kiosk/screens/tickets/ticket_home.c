#include "kiosk/screens/tickets/ticket_home.h"

#include "base/str.h"
#include "core/domain/number.h"
#include "core/i18n/msg/tickets.h"
#include "kiosk/layout/promise_text.h"
#include "kiosk/screens/tickets/slip_facts.h"

static struct text text_of(const struct lookup_words *words)
{
    return (struct text){words->zh, words->en};
}

static struct text name_of(const struct lookup_home *home)
{
    return home->name.zh[0] != '\0' ? text_of(&home->name)
                                    : (struct text){text_get(LANG_ZH, MSG_TICKET_HOME_UNKNOWN),
                                                    text_get(LANG_EN, MSG_TICKET_HOME_UNKNOWN)};
}

static struct desk_phone find_phone(const struct canvas *canvas)
{
    const struct lookup *lookup = &canvas->app->visit.lookup;
    const struct lookup_home *home = &lookup->home;
    /* The hub issues the ticket numbers for every station's staff desk, so a ticket number issued
     * by the hub does not identify a station. */
    bool is_unknown = lookup->state == LOOKUP_PROVEN_ONLY &&
                      number_enrolment(lookup->ticket.number) == NUMBER_OF_HUB;
    return !home->is_elsewhere && !is_unknown
               ? desk_phone(canvas->app)
               : (struct desk_phone){home->phone_now, .is_unanswered = home->is_unanswered};
}

const char *ticket_say_phone(const struct canvas *canvas, const char *before)
{
    return desk_phone_say(canvas, find_phone(canvas), before);
}

struct readout ticket_tell_untold(const struct canvas *canvas, bool is_unreached)
{
    const struct lookup_home *home = &canvas->app->visit.lookup.home;
    struct desk_phone phone = find_phone(canvas);
    phone.number = phone.number[0] != '\0' ? phone.number : T(canvas, MSG_TICKET_HOME_PHONE);
    return home->is_elsewhere
               ? promise_text_figure_of(canvas, is_unreached, phone, home->staffed_at)
               : promise_text_figure(canvas, is_unreached);
}

static struct text find_place(const struct lookup_home *home)
{
    size_t row = 0;
    while (!str_equal(fact_rows[row].key, "where")) {
        row++;
    }
    return text_of(&home->facts[row]);
}

void ticket_put_home(const struct canvas *canvas, struct column *column)
{
    const struct lookup *lookup = &canvas->app->visit.lookup;
    const struct lookup_home *home = &lookup->home;
    if (!home->is_elsewhere || lookup->sure != SURE_NO) {
        return;
    }
    bool is_booking = lookup->ticket.kind == TICKET_BOOKING;
    const char *known[] = {canvas_text(canvas, text_of(&home->address)),
                           canvas_text(canvas, find_place(home)),
                           home->phone_now[0] != '\0' ? ticket_say_phone(canvas, nullptr) : ""};
    const char *line = nullptr;
    for (size_t i = 0; i < sizeof known / sizeof known[0]; i++) {
        if (known[i][0] != '\0') {
            line =
                line != nullptr ? arena_printf(canvas->arena, "%s · %s", line, known[i]) : known[i];
        }
    }
    column_banner(
        column,
        &(struct banner){is_booking ? TONE_YELLOW : TONE_BLUE, "pin",
                         TF(canvas, is_booking ? MSG_TICKET_HOME_BOOKING : MSG_TICKET_HOME_REQUEST,
                            canvas_text(canvas, name_of(home))),
                         line});
}

void ticket_fill_home(const struct canvas *canvas, struct slip_data *out)
{
    const struct lookup_home *home = &canvas->app->visit.lookup.home;
    if (!home->is_elsewhere) {
        return;
    }
    const char *numbers = str_equal(home->phone_now, home->phone)
                              ? home->phone
                              : TF(canvas, MSG_SLIP_PHONE_NOW, home->phone_now, home->phone);
    if (home->text_phone[0] != '\0') {
        numbers = TF(canvas, MSG_SLIP_PHONE_AND_TEXT, numbers, home->text_phone);
    }
    out->station = slip_place_words(canvas->arena, canvas->lang, name_of(home));
    out->phone = (struct slip_field){T(canvas, MSG_SLIP_PHONE), numbers};
    struct listed_facts facts = {.n = 0};
    for (size_t i = 0; fact_rows[i].key != nullptr; i++) {
        if (home->facts[i].zh[0] != '\0') {
            facts.all[facts.n++] = (struct listed_fact){&fact_rows[i], text_of(&home->facts[i])};
        }
    }
    slip_facts_fill(canvas, &facts, out);
}
