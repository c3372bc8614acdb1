/* The page that adds a programme (a ready-made bundle of content) to a station, or restarts a
 * stopped one. It asks staff for the station's own details, and then shows everything that the
 * programme will promise to residents, for staff to confirm. */
#include "core/content/diff/shared.h"
#include "core/i18n/msg/setup.h"
#include "hub/web/programmes/page.h"
#include "hub/web/setup/promises.h"
#include "hub/web/setup/question_fields.h"
#include "service/setup/handling.h"

constexpr int UNAVAILABLE = 503;

struct start {
    struct programme_addition added;
    struct questions questions; /* empty on a restart, which reuses the earlier answers */
    struct programme_tiles tiles;
    bool is_answered;
    const char *stamp; /* hash of the change that staff confirm; "" until is_answered */
};

void programme_fit_to_hours(const struct programme_page *page, struct programme_addition *added)
{
    const struct station_kinds *kinds = &added->kinds;
    json_t *content = added->addition.content;
    const struct station *station =
        catalogue_find_station(store_catalogue(page->turn->store), page->installer.station);
    if (station->week == nullptr) {
        return;
    }
    enum handling usual = handling_is_reachable(station->week, station->night_phone)
                              ? HANDLING_ANY_HOUR
                              : HANDLING_BY_DAY;
    enum handling of_reports = handling_read(&page->installer, kinds, usual);
    for (const struct example *one = page->examples.all; one != nullptr; one = one->next) {
        if (one->is_new && one->section->kind == CONTENT_REQUEST) {
            handling_apply(&page->installer, kinds, one,
                           handling_is_asked(kinds, one, page->turn->arena) ? of_reports : usual,
                           content);
        }
    }
}

bool programme_add(const struct programme_page *page, struct programme_addition *out)
{
    *out = (struct programme_addition){};
    if (kinds_read(page->turn->arena, &out->kinds) != OK) {
        counter_refuse(page->turn, UNAVAILABLE, MSG_PROGRAMMES_UNREADABLE);
        return false;
    }
    out->addition = stopping_start(&page->installer, page->key);
    size_t left_out = json_array_size(out->addition.left_out);
    if (left_out > 0) {
        struct installer again;
        out->roomier =
            objects_make_room(page->place.sitting->studio, out->addition.content, left_out);
        installer_begin(&again, page->installer.examples, page->installer.station, out->roomier);
        addition_fini(&out->addition);
        out->addition = stopping_start(&again, page->key);
    }
    return true;
}

void programme_addition_fini(struct programme_addition *added)
{
    addition_fini(&added->addition);
    json_decref(added->roomier);
}

static struct start make_start(const struct programme_page *page, struct programme_addition added)
{
    struct start start = {added, .is_answered = true};
    /* `stamp` is a hash by which the confirmation detects that the change differs from the one
     * shown. It is computed before the user's answers are filled in, so that editing an answer does
     * not require a second confirmation. */
    const char *stamp = programme_stamp_change(page, start.added.addition.content);
    if (page->row == nullptr) {
        start.questions = questions_list(&page->examples, page->programme, page->turn->lang);
        start.questions.station = page->station;
        bool is_sent = question_fields_take(page->turn, &start.questions);
        start.is_answered = questions_fill(&start.questions, start.added.addition.content);
        programme_fit_to_hours(page, &start.added);
        start.tiles = programme_add_tiles(page, start.added.addition.content);
        for (size_t i = 0; !is_sent && i < start.questions.n; i++) {
            start.questions.all[i].problem = nullptr;
        }
    }
    start.stamp = start.is_answered ? stamp : "";
    return start;
}

static enum msg choose_introduction(const struct programme_page *page, const struct start *start)
{
    if (!start->is_answered) {
        return MSG_PROGRAMMES_ASK;
    }
    if (page->row != nullptr) {
        return MSG_PROGRAMMES_RESTART_LINE;
    }
    return MSG_PROGRAMMES_READ;
}

static void put_form(const struct programme_page *page, struct html *html,
                     const struct start *start, bool can_add)
{
    programme_begin_form(page, html, can_add ? "adopt" : "ask", start->stamp);
    html_write(html, "<div class=\"card\"><div class=\"body stack\"><p>%s</p>",
               html_say(html, choose_introduction(page, start)));
    if (start->questions.n > 0) {
        programme_put_questions(html, &start->questions);
    }
    programme_put_tiles(page, html, &start->tiles);
    html_write(html, "</div><footer>");
    if (can_add) {
        enum msg label = page->row != nullptr ? MSG_PROGRAMMES_RESTART_DO : MSG_PROGRAMMES_ADD;
        html_button(html,
                    (struct web_button){html_say_at_station(html, label), .classes = "primary"});
    }
    if (start->questions.n > 0) {
        enum msg label = start->is_answered ? MSG_PROGRAMMES_REDO : MSG_PROGRAMMES_NEXT;
        html_button(html, (struct web_button){html_say(html, label), .name = "look", .value = "1",
                                              .classes = can_add ? nullptr : "primary"});
    }
    html_write(html, "</footer></div></form>\n");
}

/* Lists what the added content will promise to residents, by comparing it with the content before.
 * A form shared by all stations that this station had switched off, and now switches on, is itself
 * unchanged. It is removed from `before`, so that it is listed as new. */
static void put_promises(const struct programme_page *page, struct html *html,
                         const struct addition *addition)
{
    const char *station = page->installer.station, *name;
    json_t *before = json_copy((json_t *)page->installer.content), *object;
    json_object_foreach(addition->content, name, object)
    {
        const char *id = json_word(object, "id");
        if (copy_is_of_kind(name, "station")) {
            json_object_set(before, name, object);
        } else if (copy_is_of_kind(name, "request") &&
                   shared_is_declined(page->installer.content, station, id) &&
                   !shared_is_declined(addition->content, station, id) &&
                   shared_find_own(addition->content, station, id) == nullptr) {
            json_object_del(before, name);
        }
    }
    promises_put(html, before, addition);
    json_decref(before);
}

void programme_put_effects(const struct programme_page *page, struct html *html,
                           const struct addition *addition)
{
    if (copy_menu(page->installer.content, "resident") == nullptr &&
        copy_menu(addition->content, "resident") != nullptr) {
        html_notice(html, "warn", html_say(html, MSG_PROGRAMMES_NEW_HOME));
    }
    programme_put_others(page, html, addition->content, MSG_PROGRAMMES_RESTART_OTHERS);
    promises_put_left_out(html, addition);
}

/* Returns whether restarting the programme (a ready-made bundle of content) failed, so that its
 * record in `after` still says "stopped". This happens if the record was edited by hand in a
 * content file and no longer holds the objects to restore. */
static bool is_lost(const struct programme_page *page, const json_t *after)
{
    const json_t *record = origin_find(after, page->installer.station, page->key);
    return json_object_get(record, "stopped") != nullptr;
}

static enum counter_next show(const struct programme_page *page, const struct start *start)
{
    struct html html;
    const json_t *after = start->added.addition.content;
    const char *title =
        text_fmt(page->turn->arena, page->turn->lang,
                 page->row != nullptr ? MSG_ORIGIN_RESTARTS : MSG_PROGRAMMES_ADD_TITLE,
                 page->row != nullptr ? programme_name(page, page->row) : page->programme->name);
    programme_begin_page(page, &html, title, start->is_answered ? "" : "column");
    if (is_lost(page, after)) {
        html_notice(&html, "bad", html_say(&html, MSG_PROGRAMMES_LOST));
    } else if (!start->is_answered) {
        put_form(page, &html, start, false);
    } else {
        bool can_add = !programme_put_obstacles(page, &html, after);
        if (can_add && programme_take_field(page, "seen") && !programme_take_field(page, "look")) {
            html_outcome(&html, "warn", html_say(&html, MSG_PROGRAMMES_AGAIN));
        }
        programme_put_effects(page, &html, &start->added.addition);
        html_write(&html, "<div class=\"split wide\"><div class=\"stack\">");
        put_promises(page, &html, &start->added.addition);
        html_write(&html, "</div>");
        if (can_add || start->questions.n > 0) {
            put_form(page, &html, start, can_add);
        }
        html_write(&html, "</div>\n");
    }
    return frame_end(page->turn, &html);
}

enum counter_next programme_handle_start(const struct programme_page *page)
{
    struct programme_addition added;
    if (!programme_add(page, &added)) {
        return COUNTER_ANSWERS;
    }
    struct start start = make_start(page, added);
    bool is_done = programme_is_confirmed(page, start.stamp) &&
                   programme_take_field(page, "look") == nullptr &&
                   objects_put_batch(page->place.sitting->studio, start.added.addition.content,
                                     page->turn->lang, page->turn->arena);
    enum counter_next next = is_done ? place_go_on(&page->place, true) : show(page, &start);
    programme_addition_fini(&start.added);
    return next;
}
