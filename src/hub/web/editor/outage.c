/* Generates the Chinese and English texts of a notice about a water, power, heating or gas outage
 * from the day, hours and location that staff enter. The notice stores these inputs under its key
 * `outage`, so that the form can show them again when staff correct the notice. */
#include <string.h>

#include "base/ascii.h"
#include "base/hash.h"
#include "base/str.h"
#include "base/utf8.h"
#include "core/content/catalogue/notices.h"
#include "core/content/diff/copy.h"
#include "core/content/load/check.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/tables.h"
#include "hub/html/moment_field.h"
#include "hub/web/editor/sheet.h"
#include "hub/web/shell/html.h"

#define DASH "\u2013"
#define DAY SHEET_OUTAGE "_day"
#define STARTS SHEET_OUTAGE "_starts"
#define ENDS SHEET_OUTAGE "_ends"
#define PLACE SHEET_OUTAGE "_place"

static const char *const supplies[] = {"water", "power", "heating", "gas"};

struct outage {
    const char *supply, *place;
    day_number day;
    int32_t starts_s, ends_s;
};

/* ---- translating the outage's location into English ---- */

/* Translates the building numbers at the start of *text into English, and moves *text past them.
 * Accepts forms such as 3号楼 (building 3), 1至5号楼 (1 to 5) and 1、3号楼 (1 and 3). Returns NULL
 * if the text starts with anything else. */
static const char *take_buildings(const char **text, struct arena *arena)
{
    const char *at = *text, *numbers = "";
    for (size_t len; (len = ascii_count_digits(at)) > 0;) {
        bool is_first = at == *text;
        numbers = arena_printf(arena, "%s%.*s", numbers, (int)len, at);
        at += len;
        size_t noun = sheet_measure_word(at, LANG_ZH, MSG_OUTAGE_TEXT_BUILDINGS);
        size_t to = sheet_measure_word(at, LANG_ZH, MSG_OUTAGE_TEXT_TO);
        size_t between = to > 0 ? to : sheet_measure_word(at, LANG_ZH, MSG_OUTAGE_TEXT_AND);
        if (noun > 0) {
            *text = at + noun;
            return text_fmt(arena, LANG_EN,
                            is_first ? MSG_OUTAGE_TEXT_BUILDING : MSG_OUTAGE_TEXT_SEVERAL, numbers);
        }
        numbers = arena_printf(arena, "%s%s", numbers, to > 0 ? DASH : ", ");
        at += between;
    }
    return nullptr;
}

static const char *take_estate(const char **text, const struct catalogue *catalogue)
{
    for (size_t i = 0; i < catalogue->estates_len; i++) {
        struct text name = catalogue->estates[i].name;
        if (!text_is_empty(name) && str_starts(*text, text_in(name, LANG_ZH))) {
            *text += strlen(text_in(name, LANG_ZH));
            return text_in(name, LANG_EN);
        }
    }
    return nullptr;
}

/* Returns the outage's location, which staff typed in Chinese, for the English notice. Names of
 * housing estates and building numbers are translated, and the rest stays as typed. */
static const char *translate_place(const struct sheet *sheet, const char *place)
{
    const char *english = "", *space = "";
    for (const char *at = place; *at != '\0';) {
        const char *known = take_estate(&at, store_catalogue(sheet->store));
        known = known != nullptr ? known : take_buildings(&at, sheet->arena);
        size_t len = ascii_count_digits(at);
        size_t comma = sheet_measure_word(at, LANG_ZH, MSG_OUTAGE_TEXT_COMMAS);
        if (known == nullptr && comma > 0) {
            english = arena_printf(sheet->arena, "%s, ", english);
            at += comma;
        } else if (known != nullptr) {
            bool is_apart = english[0] == '\0' || english[strlen(english) - 1] == ' ';
            english = arena_printf(sheet->arena, "%s%s%s", english, is_apart ? "" : " ", known);
        } else {
            len = len > 0 ? len : 1;
            english = arena_printf(sheet->arena, "%s%s%.*s", english, *at == ' ' ? "" : space,
                                   (int)len, at);
            at += len;
        }
        space = known != nullptr ? " " : "";
    }
    return english;
}

/* ---- the notice's title and body ---- */

static const char *say_title(const struct sheet *sheet, const struct outage *outage, enum lang lang,
                             const char *place)
{
    struct arena *arena = sheet->arena;
    const char *what = text_word(lang, "outage", outage->supply);
    const char *date = text_date(arena, lang, instant_of_day(outage->day, 0));
    const char *hours = arena_printf(arena, "%d:%02d" DASH "%d:%02d", outage->starts_s / HOUR_S,
                                     outage->starts_s % HOUR_S / MINUTE_S, outage->ends_s / HOUR_S,
                                     outage->ends_s % HOUR_S / MINUTE_S);
    const char *whole =
        text_fmt(arena, lang, MSG_OUTAGE_TEXT_TITLE_WITH_PLACE, what, date, hours, place);
    return utf8_count(whole) <= (size_t)rule_most(rule_find(sheet->shape, "title"), lang)
               ? whole
               : text_fmt(arena, lang, MSG_OUTAGE_TEXT_TITLE, what, date, hours);
}

/* Returns the notice's title and body in both languages, keyed by their form fields' paths. The
 * caller owns the result. */
static json_t *make_texts(const struct sheet *sheet, const struct outage *outage)
{
    json_t *texts = json_object();
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *place = lang == LANG_ZH ? outage->place : translate_place(sheet, outage->place);
        values_set(texts, lang == LANG_ZH ? "title" : "title.en",
                   say_title(sheet, outage, lang, place));
        values_set(texts, lang == LANG_ZH ? "body" : "body.en",
                   arena_printf(sheet->arena, "%s\n%s",
                                text_fmt(sheet->arena, lang, MSG_OUTAGE_TEXT_WHERE, place),
                                text_word(lang, "outage_advice", outage->supply)));
    }
    return texts;
}

/* ---- the form's fields for the outage ---- */

static const char *write_time(const struct sheet *sheet, int32_t second)
{
    return arena_printf(sheet->arena, "%02d:%02d", second / HOUR_S, second % HOUR_S / MINUTE_S);
}

/* Returns a checksum of the notice's title and body, which is stored with the outage's day, hours
 * and location. If the texts are later edited by hand, the checksum differs, and sheet_fill_outage
 * ignores the stored values so that texts generated from them do not overwrite the edit. */
static const char *sum_texts(const struct sheet *sheet, const json_t *notice)
{
    uint64_t sum = HASH_BEGIN;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        sum = hash_part(sum, json_text(json_object_get(notice, "title"), lang));
        sum = hash_part(sum, json_text(json_object_get(notice, "body"), lang));
    }
    return arena_printf(sheet->arena, "h%016" PRIx64, sum);
}

void sheet_fill_outage(struct sheet *sheet)
{
    const json_t *facts = json_object_get(sheet->seen, SHEET_OUTAGE);
    day_number day = json_day(json_object_get(facts, "date"));
    if (day < sheet->today || day != json_day(json_object_get(sheet->seen, "until")) ||
        !str_equal(json_word(sheet->seen, "kind"), "change") ||
        !str_equal(json_word(facts, "checksum"), sum_texts(sheet, sheet->seen))) {
        return;
    }
    values_set(sheet->values, SHEET_OUTAGE, json_word(facts, "supply"));
    values_set(sheet->values, DAY, moment_write_day(day, sheet->arena));
    values_set(sheet->values, STARTS, json_word(facts, "starts"));
    values_set(sheet->values, ENDS, json_word(facts, "ends"));
    values_set(sheet->values, PLACE, json_word(facts, "place"));
}

/* Parses the form field `path` into *outage, and returns an error message or NULL. The caller must
 * parse the start time before the end time, which is checked against it. */
static const char *read_field(const struct sheet *sheet, const char *path, struct outage *outage)
{
    const char *typed = values_get(sheet->values, path), *problem = nullptr;
    if (typed[0] == '\0') {
        return text_get(sheet->lang, MSG_LEDGER_MISSING);
    }
    if (str_equal(path, DAY)) {
        const char *dated = notices_write_dates(typed, sheet->today, sheet->lang, sheet->arena);
        problem = moment_read_day(dated != nullptr ? dated : typed, moment_look_ahead(sheet->today),
                                  sheet->lang, sheet->arena, &outage->day);
        return problem == nullptr && outage->day < sheet->today
                   ? text_get(sheet->lang, MSG_OUTAGE_FORM_IS_PAST)
                   : problem;
    }
    if (str_equal(path, STARTS)) {
        return moment_read_time(typed, sheet->lang, sheet->arena, &outage->starts_s);
    }
    if (str_equal(path, ENDS)) {
        problem = moment_read_time(typed, sheet->lang, sheet->arena, &outage->ends_s);
        return problem == nullptr && outage->ends_s <= outage->starts_s
                   ? text_get(sheet->lang, MSG_OUTAGE_FORM_ENDS_EARLY)
                   : problem;
    }
    outage->place = typed;
    return nullptr;
}

/* Parses the form's outage fields into *out. Returns true if a type of outage is chosen and all
 * fields are valid. With `adds_problems`, each invalid field adds an error to the form. */
static bool read_outage(struct sheet *sheet, bool adds_problems, struct outage *out)
{
    static const char *const paths[] = {DAY, STARTS, ENDS, PLACE};
    *out = (struct outage){values_get(sheet->values, SHEET_OUTAGE), .place = ""};
    if (text_word(LANG_ZH, "outage", out->supply) == nullptr) {
        values_set(sheet->values, SHEET_OUTAGE, "");
        return false;
    }
    bool is_whole = true;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        const char *problem = read_field(sheet, paths[i], out);
        is_whole = is_whole && problem == nullptr;
        if (problem != nullptr && adds_problems) {
            sheet_add_problem(sheet, paths[i], problem);
        }
    }
    return is_whole;
}

void sheet_settle_outage(struct sheet *sheet, bool adds_problems)
{
    struct outage outage;
    if (!read_outage(sheet, adds_problems, &outage)) {
        return;
    }
    json_object_update_new(sheet->values, make_texts(sheet, &outage));
    values_set(sheet->values, "kind", "change");
    values_set(sheet->values, "until", moment_write_day(outage.day, sheet->arena));
    day_number from = json_day(json_object_get(sheet->seen, "from"));
    values_set(
        sheet->values, "from",
        moment_write_day(from != 0 && from <= outage.day ? from : sheet->today, sheet->arena));
}

void sheet_store_outage(struct sheet *sheet, json_t *notice)
{
    struct outage outage;
    if (read_outage(sheet, false, &outage)) {
        json_object_set_new(notice, SHEET_OUTAGE,
                            json_pack("{ss so ss ss ss ss}", "supply", outage.supply, "date",
                                      json_make_day(outage.day), "starts",
                                      write_time(sheet, outage.starts_s), "ends",
                                      write_time(sheet, outage.ends_s), "place", outage.place,
                                      "checksum", sum_texts(sheet, notice)));
    }
}

void sheet_keep_outage_english(struct sheet *sheet, json_t *content, const char *id)
{
    static const char *const keys[] = {"title", "body"};
    if (sheet->is_new || values_get(sheet->values, SHEET_OUTAGE)[0] == '\0') {
        return;
    }
    json_auto_t *notice = sheet_read(sheet);
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        (void)copy_set(content, &(struct thing){"notice", id, "", keys[i]},
                       json_object_get(notice, keys[i]));
    }
}

static void put_field(struct sheet *sheet, struct html *html, const char *path, enum msg label,
                      struct attributes more)
{
    html_write(html, "<div class=\"key-cell\">");
    html_input(html,
               (struct web_field){
                   html_say(html, label), arena_printf(sheet->arena, VALUES_PREFIX "%s", path),
                   values_get(sheet->values, path),
                   .more = html_attributes(html, "%a%a", more, sheet_take_focus(sheet, path))});
    sheet_put_problems(sheet, html, path, false);
    html_write(html, "</div>");
}

/* Shows the form's first error here if it belongs to one of the notice's ordinary fields. Those
 * fields are hidden while an outage is chosen, so staff would not see the error beside them. */
static void put_hidden_problems(struct sheet *sheet, struct html *html)
{
    if (sheet->problems_len > 0 && !str_starts(sheet->problems[0].path, SHEET_OUTAGE)) {
        html_write(html, "<p class=\"error\">%s</p>", sheet->problems[0].text);
    }
}

void sheet_put_outage(struct sheet *sheet, struct html *html)
{
    const size_t n = sizeof supplies / sizeof supplies[0];
    const char *chosen = values_get(sheet->values, SHEET_OUTAGE);
    html_write(html, "<div class=\"body\"><fieldset><legend>%s</legend><div class=\"choices\">",
               html_say(html, MSG_NOTICE_FORM_ABOUT));
    for (size_t i = 0; i <= n; i++) {
        const char *value = i < n ? supplies[i] : "";
        html_choose(html, (struct web_choice){i < n ? html_say_word(html, "outage", value)
                                                    : html_say(html, MSG_NOTICE_FORM_OTHER),
                                              VALUES_PREFIX SHEET_OUTAGE, value,
                                              .is_chosen = str_equal(chosen, value)});
    }
    html_write(html,
               "</div></fieldset><div class=\"outage\" data-on=\"" VALUES_PREFIX SHEET_OUTAGE
               "\" data-words=\"-\" data-unless%a><div class=\"key-row\">",
               html_flag(chosen[0] == '\0', "hidden"));
    put_field(sheet, html, DAY, MSG_OUTAGE_FORM_DAY, html_moment(html, MOMENT_DAY));
    put_field(sheet, html, STARTS, MSG_OUTAGE_FORM_STARTS, html_moment(html, MOMENT_TIME));
    put_field(sheet, html, ENDS, MSG_OUTAGE_FORM_ENDS, html_moment(html, MOMENT_TIME));
    html_write(html, "</div>");
    put_field(sheet, html, PLACE, MSG_OUTAGE_FORM_PLACE,
              html_attribute(html, "placeholder", html_say(html, MSG_OUTAGE_FORM_PLACE_EXAMPLE)));
    if (chosen[0] != '\0') {
        put_hidden_problems(sheet, html);
    }
    html_write(html, "<p class=\"small\">%s</p></div></div>\n",
               html_say(html, MSG_OUTAGE_FORM_LINE));
}
