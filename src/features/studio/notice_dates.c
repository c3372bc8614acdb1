/* Checks the dates of the draft's notices. A notice is still read on later days, so the review page
 * offers to replace words such as 明天 (tomorrow) with dates, and warns if a notice ends too
 * soon. */
#include "features/studio/notice_dates.h"

#include "base/str.h"
#include "core/content/catalogue/notices.h"
#include "core/content/catalogue/public_board.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/say.h"
#include "features/studio/pages.h"

static const char *const text_keys[] = {"title", "body"};

/* Returns the day that 今天 (today) means in this notice text. For an unchanged published text,
 * that is the notice's first day. For any other text, it is the day on which the text is written or
 * first shown. */
static day_number find_day_meant(const struct studio *studio, const struct thing *text)
{
    const json_t *published = copy_object(studio->base, text->kind, text->id);
    const json_t *notice = copy_holder(studio->copy, text);
    day_number from = json_day(json_object_get(notice, "from"));
    if (json_equal(json_object_get(published, text->key), json_object_get(notice, text->key))) {
        return from;
    }
    day_number start = studio->first > studio_today(studio) ? studio->first : studio_today(studio);
    return from > start ? from : start;
}

/* Returns the notice text with words such as 明天 (tomorrow) replaced by dates, or NULL if it has
 * no such words. The caller owns the result. */
static json_t *make_dated(const struct studio *studio, const struct thing *text,
                          struct arena *arena)
{
    const json_t *notice = copy_object(studio->copy, text->kind, text->id);
    day_number day = find_day_meant(studio, text);
    const char *words[LANG_COUNT];
    bool differs = false;
    for (enum lang lang = 0; lang < LANG_COUNT; lang++) {
        const char *typed = json_text_only(json_object_get(notice, text->key), lang);
        const char *dated = notices_write_dates(typed, day, lang, arena);
        words[lang] = dated != nullptr ? dated : typed;
        differs = differs || dated != nullptr;
    }
    bool has_other_days = json_day(json_object_get(notice, "until")) > day ||
                          json_day(json_object_get(notice, "from")) < day;
    return differs && has_other_days ? json_make_text(words[LANG_ZH], words[LANG_EN]) : nullptr;
}

/* Returns whether the notice was reworded enough to count as newly posted. Returns false if an
 * unchanged text has a word such as 明天 (tomorrow), whose meaning depends on the old posting
 * day. */
static bool is_reworded(const json_t *was, const json_t *now, struct arena *arena)
{
    bool is = false;
    for (size_t i = 0; i < sizeof text_keys / sizeof text_keys[0]; i++) {
        const char *text = json_text(json_object_get(now, text_keys[i]), LANG_ZH);
        bool is_old = str_equal(text, json_text(json_object_get(was, text_keys[i]), LANG_ZH));
        bool has_day_word = notices_write_dates(text, 0, LANG_ZH, arena) != nullptr;
        if (is_old && has_day_word) {
            return false;
        }
        is = is || (!is_old && (has_day_word || str_equal(text_keys[i], "title")));
    }
    return is;
}

/* Returns whether the notice is already on the public board and stays there. The board records when
 * each notice was posted, so a correction keeps the original day. */
static bool stays_on_board(const json_t *was, const json_t *now, day_number today)
{
    return json_is_true(json_object_get(was, "board")) &&
           json_is_true(json_object_get(now, "board")) &&
           json_day(json_object_get(was, "from")) <= today &&
           public_board_keeps(json_day(json_object_get(was, "until")),
                              json_integer_value(json_object_get(was, "board_months")), today);
}

void notice_dates_post(const struct studio *studio, json_t *after, struct arena *arena)
{
    day_number day = studio->first > studio_today(studio) ? studio->first : studio_today(studio);
    json_t *notices = copy_list(after, "notice"), *from = json_make_day(day);
    for (size_t i = 0; i < json_array_size(notices); i++) {
        const json_t *now = json_array_get(notices, i);
        const json_t *was = copy_object(studio->base, "notice", json_word(now, "id"));
        if (json_day(json_object_get(now, "from")) < day &&
            day <= json_day(json_object_get(now, "until")) && !notice_has_effect(now) &&
            !stays_on_board(was, now, studio_today(studio)) &&
            (json_day(json_object_get(was, "until")) < studio_today(studio) ||
             is_reworded(was, now, arena))) {
            (void)copy_set(after, &(struct thing){"notice", json_word(now, "id"), "", "from"},
                           from);
        }
    }
    json_decref(from);
    json_decref(notices);
}

/* Replaces words such as 明天 (tomorrow) in the notice with dates. If a text becomes too long, the
 * review page says so and links to it. */
static void use_dates(struct doing *doing, const struct studio_deed *deed)
{
    json_t *after = json_copy(doing->studio->copy);
    for (size_t i = 0; i < sizeof text_keys / sizeof text_keys[0]; i++) {
        struct thing text = {"notice", deed->thing.id, "", text_keys[i]};
        json_auto_t *dated = make_dated(doing->studio, &text, doing->arena);
        if (dated != nullptr) {
            (void)copy_set(after, &text, dated);
        }
    }
    (void)studio_step(doing->studio, after, STEP_LENIENT, doing->lang);
}

static void put_offer(struct maker *maker, const char *id)
{
    constexpr int QUOTED_MAX = 60;
    const char *line = nullptr;
    for (size_t i = 0; i < sizeof text_keys / sizeof text_keys[0]; i++) {
        json_auto_t *dated = make_dated(
            maker->studio, &(struct thing){"notice", id, "", text_keys[i]}, maker->arena);
        if (dated != nullptr) {
            const char *quoted =
                words_brief(&maker->wording, json_text(dated, maker->lang), QUOTED_MAX);
            line = line != nullptr ? FORMAT(maker, "%s · %s", line, quoted)
                                   : maker_keep(maker, quoted);
        }
    }
    if (line != nullptr) {
        maker_put_note(maker, OUTLINE_CAUTION, say(maker, MSG_NOTICE_DATES_WARNING), nullptr);
        maker_put(maker, (struct outline_part){.kind = OUTLINE_CHOICE,
                                               .id = FORMAT(maker, "dates.%s", id),
                                               .label = say(maker, MSG_NOTICE_DATES_USE),
                                               .line = line,
                                               .deed = DEED(maker, .run = use_dates,
                                                            .thing = {"notice", id, "", ""})});
    }
}

static void put_end_warning(struct maker *maker, const char *id)
{
    const struct studio *studio = maker->studio;
    const json_t *notice = copy_object(studio->copy, "notice", id);
    day_number until = json_day(json_object_get(notice, "until"));
    if (until == 0 || notice_has_effect(notice)) {
        return;
    }
    const char *warning =
        notices_warn_of_later_day(json_text(json_object_get(notice, "title"), LANG_ZH),
                                  json_text(json_object_get(notice, "body"), LANG_ZH),
                                  studio_today(studio), until, maker->lang, maker->arena);
    if (warning == nullptr && studio->last > until) {
        warning = say(maker, MSG_NOTICE_DATES_ENDS_SOONER, words_of_day(&maker->wording, until));
    }
    if (warning != nullptr) {
        maker_put_note(maker, OUTLINE_CAUTION, warning,
                       maker_keep(maker, json_text(json_object_get(notice, "title"), maker->lang)));
    }
}

const json_t *notice_dates_find_only(const struct studio *studio)
{
    const char *id = nullptr;
    for (size_t i = 0; i < json_array_size(studio->edits); i++) {
        struct thing thing = edit_at(studio->edits, i).thing;
        if (thing_kind(&thing) != CONTENT_NOTICE || (id != nullptr && !str_equal(id, thing.id))) {
            return nullptr;
        }
        id = thing.id;
    }
    const json_t *notice = id != nullptr ? copy_object(studio->copy, "notice", id) : nullptr;
    return studio->first == 0 && studio->last == 0 && !notice_has_effect(notice) ? notice : nullptr;
}

void notice_dates_put_offers(struct maker *maker)
{
    const char *last = "";
    for (size_t i = 0; i < json_array_size(maker->studio->edits); i++) {
        struct thing thing = edit_at(maker->studio->edits, i).thing;
        if (thing_kind(&thing) == CONTENT_NOTICE && !str_equal(thing.id, last)) {
            put_offer(maker, thing.id);
            put_end_warning(maker, thing.id);
            last = thing.id;
        }
    }
}
