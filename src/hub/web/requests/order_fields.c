#include "hub/web/requests/order_fields.h"

#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/work_orders.h"
#include "core/i18n/say.h"
#include "hub/form/form.h"
#include "hub/html/moment_field.h"
#include "hub/web/counter_private.h"

const char *const order_field_names[ORDER_FIELDS] = {"f.order.source", "f.order.number",
                                                     "f.order.day", "f.order.time"};

/* ---- reading ---- */

/* If the date field `*day` also has a time and `*time` is empty, moves the time there, because a
 * deadline pasted from the sending office's page has both. */
static void split_deadline(const char **day, const char **time, struct arena *arena)
{
    const char *last = strrchr(*day, ' ');
    if ((*time)[0] == '\0' && last != nullptr && strchr(last, ':') != nullptr) {
        bool has_seconds = strchr(last, ':') != strrchr(last, ':');
        size_t len = has_seconds ? (size_t)(strrchr(last, ':') - last) : strlen(last);
        *time = arena_strndup(arena, last + 1, len - 1);
        *day = arena_strndup(arena, *day, (size_t)(last - *day));
    }
}

/* Parses the work order's deadline fields into `out`. `before` is the stored deadline, which stays
 * valid however old it is, but cannot be removed. */
static void read_deadline(const struct turn *turn, instant before, struct order_fields *out)
{
    instant now = turn->counter->env->wall(turn->counter->env->ctx);
    const char *day_text = out->typed[ORDER_DAY], *time_text = out->typed[ORDER_TIME];
    day_number today = day_of_instant(now), day = 0;
    int32_t second = DAY_S;
    split_deadline(&day_text, &time_text, turn->arena);
    if (day_text[0] == '\0') {
        out->errors[ORDER_DAY] =
            time_text[0] != '\0' || before != 0 ? say(turn, MSG_WORK_ORDER_NEEDS_DAY) : nullptr;
        return;
    }
    out->errors[ORDER_DAY] =
        moment_read_day(day_text, moment_look_ahead(today), turn->lang, turn->arena, &day);
    if (time_text[0] != '\0') {
        out->errors[ORDER_TIME] = moment_read_time(time_text, turn->lang, turn->arena, &second);
    }
    instant due_at = instant_of_day(day, second < DAY_S ? second : DAY_S - 1);
    out->order.due_at = due_at / MINUTE_S == before / MINUTE_S ? before : due_at;
    if (out->errors[ORDER_DAY] == nullptr && out->order.due_at != before &&
        !work_order_is_in_reach(due_at, now)) {
        out->errors[ORDER_DAY] = say(
            turn, MSG_WORK_ORDER_DAY_RANGE,
            text_date_year(turn->arena, turn->lang, now - WORK_ORDER_PAST_DAYS * (instant)DAY_S),
            text_date_year(turn->arena, turn->lang, now + WORK_ORDER_AHEAD_DAYS * (instant)DAY_S));
    }
}

struct order_fields order_fields_read(const struct turn *turn, const char *form,
                                      const char *station, const char *ticket)
{
    struct order_fields out = {};
    bool is_given = ticket[0] != '\0';
    for (size_t i = 0; i < ORDER_FIELDS; i++) {
        out.typed[i] = form_take_pasted(form, order_field_names[i], false, turn->arena);
        is_given = is_given || out.typed[i][0] != '\0';
    }
    if (!is_given) {
        return out;
    }
    if (work_order_say_source(turn->lang, out.typed[ORDER_SOURCE]) == nullptr ||
        !str_copy(out.order.source, sizeof out.order.source, out.typed[ORDER_SOURCE])) {
        out.errors[ORDER_SOURCE] = say(turn, MSG_WORK_ORDER_CHOOSE_SOURCE);
    }
    if (!work_order_tidy_number(out.typed[ORDER_NUMBER], out.order.number)) {
        out.errors[ORDER_NUMBER] =
            say(turn, MSG_WORK_ORDER_BAD_NUMBER, WORK_ORDER_NUMBER_CHARACTERS);
    } else if (work_order_find(turn->store, station, &out.order, out.known) &&
               !str_equal(out.known, ticket)) {
        out.errors[ORDER_NUMBER] = say(turn, MSG_WORK_ORDER_KNOWN);
    } else {
        out.known[0] = '\0';
    }
    read_deadline(turn, work_order_read(turn->store, ticket).due_at, &out);
    for (size_t i = 0; i < ORDER_FIELDS; i++) {
        out.has_error = out.has_error || out.errors[i] != nullptr;
    }
    return out;
}

struct order_fields order_fields_of(const struct work_order *order, struct arena *arena)
{
    bool has_time = order->due_at != 0 && second_of_instant(order->due_at) != DAY_S - 1;
    return (struct order_fields){
        .typed = {arena_strdup(arena, order->source), arena_strdup(arena, order->number),
                  order->due_at != 0 ? moment_write_day(day_of_instant(order->due_at), arena) : "",
                  has_time ? moment_write_time(second_of_instant(order->due_at), arena) : ""},
        .order = *order};
}

/* ---- showing ---- */

static void put_source(struct html *html, const struct order_fields *fields, const char *id,
                       const char *label)
{
    html_choose(html, (struct web_choice){label, order_field_names[ORDER_SOURCE], id,
                                          .is_chosen = str_equal(fields->typed[ORDER_SOURCE], id)});
}

static void put_input(struct html *html, const struct order_fields *fields, enum order_field field,
                      enum msg label, struct attributes more)
{
    const char *name = order_field_names[field];
    html_input(html, (struct web_field){html_say(html, label), name, fields->typed[field],
                                        arena_printf(html->arena, "jot-%s", name),
                                        .error = fields->errors[field], .more = more});
}

void order_fields_put(struct html *html, const struct order_fields *fields, bool is_optional)
{
    html_write(html, "<fieldset><legend>%s</legend><div class=\"choices\">",
               html_say(html, MSG_WORK_ORDER_SOURCE));
    if (is_optional) {
        put_source(html, fields, "", html_say(html, MSG_WORK_ORDER_NONE));
    }
    put_source(html, fields, WORK_ORDER_GROUP, work_order_say_source(html->lang, WORK_ORDER_GROUP));
    for (size_t i = 0; i < WORK_ORDER_OFFICES; i++) {
        put_source(html, fields, work_order_sources[i],
                   work_order_say_source(html->lang, work_order_sources[i]));
    }
    bool is_hidden = is_optional && fields->errors[ORDER_SOURCE] == nullptr;
    const char *condition =
        arena_printf(html->arena, "!%s=|" WORK_ORDER_GROUP, order_field_names[ORDER_SOURCE]);
    html_write(html, "</div>%s</fieldset>\n<div class=\"order-fields\"%a>",
               html_some(html, "<p class=\"error\" id=\"jot-f.order.source-hint\">%s</p>",
                         fields->errors[ORDER_SOURCE]),
               html_attribute(html, "data-if", is_hidden ? condition : nullptr));
    put_input(html, fields, ORDER_NUMBER, MSG_WORK_ORDER_NUMBER,
              ATTRIBUTES(" autocomplete=\"off\" spellcheck=\"false\""));
    put_input(html, fields, ORDER_DAY, MSG_WORK_ORDER_DAY, html_moment(html, MOMENT_DAY));
    put_input(html, fields, ORDER_TIME, MSG_WORK_ORDER_TIME, html_moment(html, MOMENT_TIME));
    if (fields->known[0] != '\0') {
        const char *href = html_address(html->arena, COUNTER_ROOT "/matter/%s", fields->known);
        html_write(
            html, "<p>%s</p>",
            markup_button(html, (struct web_button){html_say(html, MSG_WORK_ORDER_OPEN_KNOWN),
                                                    .href = href}));
    }
    html_write(html, "<p class=\"small\">%s</p></div>\n", html_say(html, MSG_WORK_ORDER_DUE_HINT));
}
