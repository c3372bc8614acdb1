/* Whatever staff say in public is said one way: a ready phrase or their own words. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "core/i18n/msg/content_checks.h"
#include "core/i18n/msg/neighbours.h"
#include "core/i18n/phrase.h"
#include "core/pages/form.h"
#include "features/wall/course.h"
#include "features/wall/pages.h"

enum { DAYS_OFFERED = 4 };

struct entry {
    const struct wall *wall;
    const struct posting *posting;
    const char *source;
    const char *path, *home; /* of its form; of where it leads back to */
    const char *title;
    enum op_kind kind;
    int step; /* its index; -1: it is none */
    struct wall_phrases phrases;
    struct text was; /* what stands there now */
    bool may_be_empty;
};

static const char *words_in(struct ledger_call *call, struct text text)
{
    return arena_strdup(call->arena, text_in(text, call->lang));
}

static struct wall_phrases reasons_to_remove(struct ledger_call *call)
{
    static const enum msg reasons[] = {MSG_WALL_DESK_REMOVE_NEEDLESS, MSG_WALL_DESK_REMOVE_CANNOT,
                                       MSG_WALL_DESK_REMOVE_MISTAKE};
    size_t len = sizeof reasons / sizeof reasons[0];
    struct text *list = arena_array(call->arena, len, sizeof *list);
    for (size_t i = 0; i < len; i++) {
        list[i] = (struct text){phrase_get(LANG_ZH, reasons[i]), phrase_get(LANG_EN, reasons[i])};
    }
    return (struct wall_phrases){list, len};
}

static bool find_entry(struct ledger_call *call, struct entry *entry)
{
    const char *what = call->args[ARG_WHAT];
    const struct posting *posting = entry->posting;
    if (posting != NULL && posting->is_removed) {
        entry->title = LT(call, MSG_WALL_DESK_OUTCOME);
        entry->kind = OP_POSTING_CHANGE;
        entry->was = posting_outcome(posting);
        entry->may_be_empty = true;
        return str_equal(what, "outcome") &&
               course_takes_outcome(call->store, entry->wall, posting);
    }
    if (str_equal(what, "words")) {
        entry->title = LT(call, MSG_WALL_DESK_WORDS);
        entry->kind = posting != NULL ? OP_POSTING_CHANGE : OP_POST;
        entry->phrases = entry->wall->phrases;
        entry->was = posting != NULL ? posting->words : entry->was;
    } else if (posting != NULL && str_equal(what, "fund")) {
        entry->title = LT(call, MSG_WALL_FUND);
        entry->kind = OP_POSTING_CHANGE;
        entry->phrases = entry->wall->funds;
        entry->was = posting->fund;
        entry->may_be_empty = true;
    } else if (posting != NULL && str_equal(what, "remove")) {
        entry->title = LT(call, MSG_WALL_DESK_REMOVE);
        entry->kind = OP_POSTING_REMOVE;
        entry->phrases = reasons_to_remove(call);
    } else if (posting != NULL && str_starts(what, WALL_OF_STEP)) {
        entry->step = wall_find_step(entry->wall, what + strlen(WALL_OF_STEP));
        if (entry->step <= 0) {
            return false;
        }
        entry->title = words_in(call, entry->wall->steps[entry->step].name);
        entry->kind = OP_POSTING_STEP;
        entry->phrases = entry->wall->steps[entry->step].phrases;
        entry->was = posting_step(posting, entry->wall, (size_t)entry->step).words;
        entry->may_be_empty = true;
    }
    return entry->title != NULL;
}

static const char *caution(struct ledger_call *call, const struct entry *entry)
{
    return LT(call, entry->kind == OP_POSTING_REMOVE ? MSG_WALL_DESK_REMOVE_LINE
                    : entry->wall->never_len > 0     ? MSG_WALL_DESK_ANONYMOUS
                                                     : MSG_WALL_DESK_PUBLIC);
}

/* Returns what else changes when the posting is taken down, or NULL. */
static const char *warn_of_removal(struct ledger_call *call, const struct entry *entry)
{
    if (posting_reached(entry->posting, entry->wall) + 1 == entry->wall->steps_len) {
        return LT(call, MSG_WALL_DESK_REMOVE_UNCOUNTS);
    }
    return entry->posting->source[0] != '\0' ? LT(call, MSG_WALL_DESK_REMOVE_REFUSES) : NULL;
}

static void add_undo(struct ledger_call *call, const struct entry *entry,
                     enum outline_part_kind kind, enum msg label)
{
    json_t *body = json_pack("{s:s, s:s, s:i}", "posting", entry->posting->id, "step",
                             entry->wall->steps[entry->step].id, "undo", 1);
    ledger_add(call, (struct outline_part){.kind = kind,
                                           .id = "posting.undo",
                                           .label = LT(call, label),
                                           .icon = "undo",
                                           .undoes = true,
                                           .is_aside = true,
                                           .deed = ledger_deed(call, OP_POSTING_STEP, body, NULL,
                                                               entry->home,
                                                               LT(call, MSG_WALL_DESK_SAVED))});
}

/* The path's phrase, else the one that is on the wall. A browser begins with the box for one's own
 * words, while a kiosk asks. */
static const char *find_usual(struct ledger_call *call, const struct entry *entry)
{
    const char *which = call->args[ARG_WHICH];
    int64_t n = 0;
    if (str_to_int(which, 1, (int64_t)entry->phrases.len, &n)) {
        return LN(call, n);
    }
    if (entry->may_be_empty && str_equal(which, "none")) {
        return which;
    }
    if (!call->is_browser && which[0] == '\0') {
        return NULL;
    }
    for (size_t i = 0; which[0] == '\0' && i < entry->phrases.len; i++) {
        if (str_equal(entry->phrases.list[i].zh, entry->was.zh)) {
            return LN(call, (int64_t)i + 1);
        }
    }
    return "write";
}

static const char *ask_phrase(struct ledger_call *call, const struct entry *entry)
{
    struct ledger_option *options =
        arena_array(call->arena, entry->phrases.len + 2, sizeof *options);
    size_t n = 0;
    options[n++] = (struct ledger_option){.id = "write", .label = LT(call, MSG_WALL_DESK_WRITE)};
    for (size_t i = 0; i < entry->phrases.len; i++) {
        options[n++] =
            (struct ledger_option){.id = LN(call, (int64_t)i + 1),
                                   .label = entry->kind == OP_POSTING_REMOVE
                                                ? text_said(call->lang, entry->phrases.list[i].zh)
                                                : words_in(call, entry->phrases.list[i])};
    }
    if (entry->may_be_empty) {
        options[n++] =
            (struct ledger_option){.id = "none", .label = LT(call, MSG_WALL_DESK_NO_WORDS)};
    }
    return n == 1 || (entry->posting != NULL && entry->posting->is_removed)
               ? "write"
               : ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                          .name = "phrase",
                                                          .label = LT(call, MSG_WALL_DESK_PHRASE),
                                                          .stored = find_usual(call, entry),
                                                          .is_default = true,
                                                          .refreshes = true,
                                                          .width = 4,
                                                          .options = options,
                                                          .options_len = n});
}

/* Words that would give somebody away must not even get into an op that is refused. */
static struct text ask_words(struct ledger_call *call, const struct entry *entry)
{
    const char *which = ask_phrase(call, entry), *word = "";
    bool is_own = str_equal(which, "write");
    struct text words = {"", ""};
    int64_t n = 0;
    if (is_own) {
        words.zh = ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_TEXT,
                                                            .name = "words",
                                                            .label = LT(call, MSG_WALL_DESK_READS),
                                                            .hint = entry->kind != OP_POSTING_REMOVE
                                                                        ? caution(call, entry)
                                                                        : NULL,
                                                            .stored = entry->was.zh,
                                                            .most = POSTING_WORDS_MAX,
                                                            .is_optional = entry->may_be_empty,
                                                            .is_prompted = true,
                                                            .width = 4});
        words = str_equal(words.zh, entry->was.zh) ? entry->was : words;
    } else if (str_to_int(which, 1, (int64_t)entry->phrases.len, &n)) {
        words = entry->phrases.list[n - 1];
    }
    enum wall_leak leak = wall_find_leak(call->catalogue, entry->wall, words.zh, &word);
    if (leak != WALL_LEAK_NONE) {
        ledger_field_error(call, is_own ? "words" : "phrase",
                           leak == WALL_LEAK_PHONE ? LT(call, MSG_WALL_DESK_HAS_PHONE)
                                                   : LF(call, MSG_WALL_DESK_HAS_WORD, word));
    }
    return words;
}

/* An earlier day's step is dated at noon. A correction keeps the day unless staff choose another.
 */
static void ask_day(struct ledger_call *call, const struct entry *entry, json_t *body)
{
    struct ledger_option days[DAYS_OFFERED + 1];
    instant was = posting_step(entry->posting, entry->wall, (size_t)entry->step).at;
    day_number today = day_of_instant(call->now);
    int n = 0;
    for (; n < DAYS_OFFERED && (n == 0 || today - n >= day_of_instant(entry->posting->posted_at));
         n++) {
        days[n] =
            (struct ledger_option){.id = LN(call, n),
                                   .label = text_day_near(call->arena, call->lang,
                                                          instant_of_day(today - n, 0), call->now)};
    }
    int64_t kept = was != 0 ? today - day_of_instant(was) : 0;
    if (kept < 0 || kept >= n) {
        kept = n;
        days[n] =
            (struct ledger_option){.id = "kept", .label = text_date(call->arena, call->lang, was)};
    }
    int64_t ago = kept;
    (void)str_to_int(call->args[ARG_DAYS], 0, n - 1, &ago);
    const char *chosen =
        ledger_field(call, (struct ledger_field){.kind = LEDGER_FIELD_ONE,
                                                 .name = "day",
                                                 .label = LT(call, MSG_RECAP_WHEN),
                                                 .stored = days[ago].id,
                                                 .is_default = true,
                                                 .options = days,
                                                 .options_len = (size_t)n + (kept == n)});
    if (was != 0 && str_equal(chosen, days[kept].id)) {
        json_object_set_new(body, "keeps_day", json_integer(1));
    } else if (str_to_int(chosen, 1, n - 1, &ago)) {
        json_object_set_new(body, "at",
                            json_integer(instant_of_day(today - (day_number)ago, DAY_S / 2)));
    }
}

static void show_form(struct ledger_call *call, const struct entry *entry)
{
    struct text words = ask_words(call, entry);
    json_t *body = json_pack("{s:s, s:s}", "zh", words.zh, "en", words.en);
    bool is_post = entry->kind == OP_POST, is_removal = entry->kind == OP_POSTING_REMOVE;
    if (is_post) {
        json_object_update_new(
            body, json_pack("{s:s, s:s}", "wall", entry->wall->id, "source", entry->source));
    } else {
        json_object_set_new(body, "posting", json_string(entry->posting->id));
    }
    if (entry->kind == OP_POSTING_CHANGE) {
        json_object_set_new(body, "what", json_string(call->args[ARG_WHAT]));
    }
    if (entry->kind == OP_POSTING_STEP) {
        json_object_set_new(body, "step", json_string(entry->wall->steps[entry->step].id));
        ask_day(call, entry, body);
    }
    if (entry->step == (int)entry->wall->steps_len - 1 && entry->posting->ended_at == 0 &&
        (entry->posting->source[0] != '\0' || entry->posting->claim[0] != '\0')) {
        ledger_note(call, OUTLINE_CAUTION, LT(call, MSG_WALL_DESK_CLOSES), NULL);
    } else if (is_removal) {
        ledger_note(call, OUTLINE_CAUTION, caution(call, entry), warn_of_removal(call, entry));
    } else if (!is_post && entry->posting->is_removed) {
        ledger_note(call, OUTLINE_INFO, LT(call, MSG_WALL_DESK_OUTCOME_LINE), NULL);
    }
    const char *then = is_post ? LP(call, "walls/%s/" LEDGER_OP, entry->wall->id) : entry->home;
    const struct ledger_deed *deed =
        ledger_deed(call, entry->kind, body, NULL, then,
                    LT(call, is_post ? MSG_WALL_DESK_IS_POSTED : MSG_WALL_DESK_SAVED));
    ledger_submit(call, "posting.save",
                  LT(call, is_post      ? MSG_WALL_DESK_POST
                           : is_removal ? MSG_WALL_DESK_REMOVE
                                        : MSG_WALL_DESK_SAVE),
                  ledger_form_is_good(call) ? deed : NULL);
    if (entry->step > 0 && posting_step(entry->posting, entry->wall, (size_t)entry->step).at != 0) {
        add_undo(call, entry, OUTLINE_TOOL, MSG_WALL_DESK_UNDO);
    }
}

static void add_photo(struct ledger_call *call, const struct entry *entry, const char *id,
                      const char *label)
{
    json_t *body =
        json_pack("{s:s, s:s, s:s}", "posting", entry->posting->id, "what", "photo", "photo", id);
    ledger_add(call,
               (struct outline_part){
                   .kind = OUTLINE_CHOICE,
                   .id = id[0] != '\0' ? LP(call, "photo.%s", id) : "photos.none",
                   .label = label,
                   .state = str_equal(entry->posting->photo, id) ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                   .deed = ledger_deed(call, OP_POSTING_CHANGE, body, NULL, entry->home,
                                       LT(call, MSG_WALL_DESK_SAVED))});
}

static void show_photos(struct ledger_call *call, const struct entry *entry)
{
    ledger_title(call, words_in(call, entry->posting->words), NULL);
    ledger_heading(call, LT(call, MSG_WALL_DESK_PHOTO));
    add_photo(call, entry, "", LT(call, MSG_WALL_DESK_NO_PHOTO));
    for (size_t i = 0; i < call->catalogue->photos_len; i++) {
        const struct photo *photo = &call->catalogue->photos[i];
        if (str_equal(photo->station, call->station) && !photo->is_used) {
            add_photo(call, entry, photo->id, words_in(call, photo->name));
        }
    }
}

static bool show_claim(struct ledger_call *call, const struct entry *entry)
{
    bool holds = entry->posting->claim[0] != '\0' && entry->posting->ended_at == 0;
    if (holds) {
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .id = "posting.claimer",
                             .icon = "user",
                             .label = LT(call, MSG_WALL_DESK_CLAIMER),
                             .go = LP(call, LEDGER_TO_MATTER "%s", entry->posting->claim)});
        bool is_retired = catalogue_find_wall(call->catalogue, entry->wall->id) == NULL;
        add_undo(call, entry, OUTLINE_MAIN,
                 is_retired ? MSG_OUTLIVING_RELEASE : MSG_WALL_DESK_RELEASE);
    }
    return holds;
}

bool wall_show_entry(struct ledger_call *call, const struct wall *wall,
                     const struct posting *posting, const char *source)
{
    const char *about = LP(call, "walls/%s/%s", wall->id, call->args[ARG_ABOUT]);
    struct entry entry = {
        .wall = wall,
        .posting = posting,
        .source = source,
        .step = -1,
        .was = {"", ""},
        .path = LP(call, "%s/%s", about, call->args[ARG_WHAT]),
        .home = posting != NULL || source[0] != '\0' ? about : LP(call, "walls/%s", wall->id)};
    ledger_form(call, MSG_WALL_FORM, posting != NULL || source[0] != '\0' ? entry.path : NULL);
    call->page.up = entry.home;
    if (posting != NULL && !posting->is_removed && str_equal(call->args[ARG_WHAT], "photo")) {
        show_photos(call, &entry);
        return true;
    }
    if (!find_entry(call, &entry)) {
        return false;
    }
    ledger_title(call, entry.title, posting != NULL ? words_in(call, posting->words) : NULL);
    if (wall->manner == WALL_CLAIM && entry.step == WALL_STEP_CLAIM) {
        return show_claim(call, &entry);
    }
    show_form(call, &entry);
    return true;
}
