/* The questions of a booking: which session, and for how many. */
#include "base/str.h"
#include "hub/form/fields.h"
#include "service/staff_api/session_offers.h"

/* More sessions than this are offered in a list instead of as buttons. */
enum { BUTTONS_MAX = 12 };

bool intake_is_full(const struct session_offer *one)
{
    return one->offer.verdict.code == VERDICT_REFUSED;
}

const char *intake_say_places(const struct html *html, const struct series *series,
                              const struct session_offer *one)
{
    if (one->offer.verdict.code != VERDICT_ACCEPTED) {
        return text_get(html->lang, intake_is_full(one) ? MSG_SESSION_FULL : MSG_SESSION_FULL_WAIT);
    }
    return series->bookable.capacity == 1 ? text_get(html->lang, MSG_ROOMS_SLOT_FREE)
                                          : text_fmt(html->arena, html->lang, MSG_SESSION_LEFT,
                                                     text_number(html->arena, one->offer.left));
}

const char *intake_say_time(const struct html *html, instant from, instant until)
{
    return arena_printf(html->arena, "%s %s",
                        text_day_near(html->arena, html->lang, from, html->now),
                        text_span(html->arena, from, until));
}

void intake_put_sessions(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    struct session_offer *all = NULL;
    size_t n = session_offers_list(html->store, series, html->now, html->arena, &all);
    struct intake_field field = {.name = PHONE_IN_SESSION,
                                 .label = text_get(html->lang, MSG_INTAKE_WHICH_SESSION)};
    (n > BUTTONS_MAX ? intake_begin_select : intake_begin_group)(intake, field);
    if (n > BUTTONS_MAX) {
        intake_put_option(intake, field.name, "", text_get(html->lang, MSG_INTAKE_CHOOSE));
    }
    for (const struct session_offer *one = all; one < all + n; one++) {
        const char *time = intake_say_time(html, one->starts_at, one->ends_at);
        const char *places = intake_say_places(html, series, one);
        const char *both = arena_printf(html->arena, "%s · %s", time, places);
        if (intake_is_full(one) && n > BUTTONS_MAX) {
            html_write(html, "<option disabled>%s</option>", both);
        } else if (intake_is_full(one)) {
            html_write(html, "<span class=\"choice full\">%s</span>", both);
        } else if (n > BUTTONS_MAX) {
            intake_put_option(intake, field.name, one->id, both);
        } else {
            intake_put_choice(intake, field.name, one->id, time, places);
        }
    }
    html_notice(html, "", n == 0 ? html_say(html, MSG_INTAKE_NO_SESSION) : NULL);
    (n > BUTTONS_MAX ? intake_end_select : intake_end_group)(intake, field.name);
}

static void put_amount(struct intake *intake, const char *name, enum msg label, int32_t most)
{
    struct html *html = &intake->html;
    bool is_time = str_equal(name, PHONE_IN_SLOTS);
    intake_begin_select(intake,
                        (struct intake_field){.name = name, .label = text_get(html->lang, label)});
    for (int32_t n = 1; n <= most; n++) {
        int32_t seconds = n * intake->call.series->bookable.slot_s;
        bool is_hours = seconds % HOUR_S == 0;
        enum msg unit = !is_time   ? MSG_SESSION_PARTY_COUNT
                        : is_hours ? MSG_HOURS_LONG
                                   : MSG_HOURS_MINUTES;
        int32_t amount = is_time ? seconds / (is_hours ? HOUR_S : MINUTE_S) : n;
        intake_put_option(
            intake, name, text_number(html->arena, n),
            text_fmt(html->arena, html->lang, unit, text_number(html->arena, amount)));
    }
    intake_end_select(intake, name);
}

/* A further child's field is hidden while the party is smaller. */
static void put_children(struct intake *intake, int32_t most)
{
    struct html *html = &intake->html;
    const char *smaller = NULL;
    for (int32_t i = 0; i < most; i++) {
        const char *number = text_number(html->arena, i + 1);
        intake_put_input(
            intake,
            (struct intake_field){
                .name = phone_in_name_child(&intake->call, (size_t)i),
                .label = most > 1 ? text_fmt(html->arena, html->lang, MSG_CHILDREN_NTH, number)
                                  : text_get(html->lang, MSG_CHILDREN_ASK),
                .hint = text_get(html->lang, MSG_NAMED_NAME_HINT),
                .more = html_attributes(html, " maxlength=\"%d\"", PHONE_IN_NAME_MOST),
                .shown_if = smaller});
        smaller = smaller != NULL ? arena_printf(html->arena, "%s|%s", smaller, number)
                                  : "!" PHONE_IN_SEATS "=1";
    }
}

void intake_put_party(struct intake *intake)
{
    struct html *html = &intake->html;
    const struct series *series = intake->call.series;
    html_write(html, "<div class=\"caller\">");
    if (series->is_room && series->bookable.slots_max > 1) {
        put_amount(intake, PHONE_IN_SLOTS, MSG_INTAKE_HOW_LONG, series->bookable.slots_max);
    }
    if (series->bookable.party_max > 1) {
        put_amount(intake, PHONE_IN_SEATS,
                   series->is_collected ? MSG_COURSE_CHILDREN : MSG_SESSION_PARTY,
                   series->bookable.party_max);
    }
    if (series->guests_max > 0) {
        put_amount(intake, PHONE_IN_GUESTS, MSG_SESSION_PARTY_SHORT, series->guests_max);
    }
    if (series->is_collected) {
        put_children(intake, series->bookable.party_max);
    }
    html_write(html, "</div>");
    if (series->purposes_len > 0) {
        intake_begin_group(intake,
                           (struct intake_field){.name = PHONE_IN_PURPOSE,
                                                 .label = text_get(html->lang, MSG_HOURS_PURPOSE)});
        for (size_t i = 0; i < series->purposes_len; i++) {
            intake_put_choice(intake, PHONE_IN_PURPOSE, series->purposes[i].id,
                              text_in(series->purposes[i].name, html->lang), NULL);
        }
        intake_end_group(intake, PHONE_IN_PURPOSE);
    }
}
