/* Whatever staff say in public is said one way: a ready phrase or their own words, a last look, one
 * touch. */
#include <string.h>

#include <jansson.h>

#include "base/str.h"
#include "features/wall/pages.h"

enum { DAYS_OFFERED = 4 };

struct entry {
    const struct wall *wall;
    const struct posting *posting;
    const char *source;
    const char *path, *home; /* of its phrases; of where it leads back to */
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
        list[i] = (struct text){text_get(LANG_ZH, reasons[i]), text_get(LANG_EN, reasons[i])};
    }
    return (struct wall_phrases){list, len};
}

static bool find_entry(struct ledger_call *call, struct entry *entry)
{
    const char *what = call->args[ARG_WHAT];
    const struct posting *posting = entry->posting;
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

static void add_choice(struct ledger_call *call, const struct entry *entry, const char *which,
                       const char *label, const char *icon)
{
    ledger_add(call, (struct outline_part){.kind = OUTLINE_ROW,
                                           .id = LP(call, "phrase.%s", which),
                                           .label = label,
                                           .icon = icon,
                                           .go = LP(call, "%s/%s", entry->path, which)});
}

static void add_undo(struct ledger_call *call, const struct entry *entry, enum msg label)
{
    json_t *body = json_pack("{s:s, s:s, s:i}", "posting", entry->posting->id, "step",
                             entry->wall->steps[entry->step].id, "undo", 1);
    ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .id = "posting.undo",
                                           .label = LT(call, label),
                                           .icon = "undo",
                                           .is_aside = true,
                                           .deed = ledger_deed(call, OP_POSTING_STEP, body, NULL,
                                                               entry->home,
                                                               LT(call, MSG_WALL_DESK_SAVED))});
}

static void show_phrases(struct ledger_call *call, const struct entry *entry)
{
    add_choice(call, entry, "write", LT(call, MSG_WALL_DESK_WRITE), "pen");
    for (size_t i = 0; i < entry->phrases.len; i++) {
        add_choice(call, entry, LN(call, (int64_t)i + 1), words_in(call, entry->phrases.list[i]),
                   NULL);
    }
    if (entry->may_be_empty) {
        add_choice(call, entry, "none", LT(call, MSG_WALL_DESK_NO_WORDS), NULL);
    }
    if (entry->step > 0 && posting_step(entry->posting, entry->wall, (size_t)entry->step).at != 0) {
        add_undo(call, entry, MSG_WALL_DESK_UNDO);
    }
}

static bool add_days(struct ledger_call *call, const struct entry *entry, json_t *body)
{
    int64_t ago = 0;
    if (call->args[ARG_DAYS][0] != '\0' &&
        !str_to_int(call->args[ARG_DAYS], 0, DAYS_OFFERED - 1, &ago)) {
        return false;
    }
    day_number today = day_of_instant(call->now);
    /* Noon, so that the deed is the same whenever the page is made that day. */
    for (int i = 0;
         i < DAYS_OFFERED && (i == 0 || today - i >= day_of_instant(entry->posting->posted_at));
         i++) {
        instant noon = instant_of_day(today - i, DAY_S / 2);
        ledger_add(call, (struct outline_part){
                             .kind = OUTLINE_CHOICE,
                             .id = LP(call, "day.%d", i),
                             .label = text_day_near(call->arena, call->lang, noon, call->now),
                             .state = i == ago ? OUTLINE_CHOSEN : OUTLINE_PLAIN,
                             .go = LP(call, "%s/%s/%d", entry->path, call->args[ARG_WHICH], i)});
        if (i == ago && i > 0) {
            json_object_set_new(body, "at", json_integer(noon));
        }
    }
    return true;
}

/* Such words must not even get into an op that is refused. */
static bool tell_leak(struct ledger_call *call, const struct entry *entry, const char *words)
{
    const char *word = "";
    enum wall_leak leak = wall_find_leak(call->catalogue, entry->wall, words, &word);
    if (leak != WALL_LEAK_NONE) {
        ledger_note(call, OUTLINE_WRONG,
                    leak == WALL_LEAK_PHONE ? LT(call, MSG_WALL_DESK_HAS_PHONE)
                                            : LF(call, MSG_WALL_DESK_HAS_WORD, word),
                    NULL);
        ledger_add(call, (struct outline_part){.kind = OUTLINE_MAIN,
                                               .id = "posting.rewrite",
                                               .label = LT(call, MSG_WALL_DESK_REWRITE),
                                               .icon = "pencil",
                                               .go = LP(call, "%s/write", entry->path)});
    }
    return leak != WALL_LEAK_NONE;
}

static bool show_last_look(struct ledger_call *call, const struct entry *entry, struct text words)
{
    if (text_is_empty(words) && !entry->may_be_empty) {
        return false;
    }
    ledger_fact(call, LT(call, MSG_WALL_DESK_READS),
                text_is_empty(words) ? LT(call, MSG_WALL_DESK_NO_WORDS)
                                     : text_in(words, call->lang));
    if (tell_leak(call, entry, words.zh)) {
        return true;
    }
    json_t *body = json_pack("{s:s, s:s}", "zh", words.zh, "en", words.en);
    if (entry->kind == OP_POST) {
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
        if (!add_days(call, entry, body)) {
            json_decref(body);
            return false;
        }
    }
    bool closes = entry->step == (int)entry->wall->steps_len - 1 && entry->posting->ended_at == 0 &&
                  (entry->posting->source[0] != '\0' || entry->posting->claim[0] != '\0');
    ledger_note(call, OUTLINE_CAUTION, caution(call, entry),
                closes ? LT(call, MSG_WALL_DESK_CLOSES) : NULL);
    bool is_post = entry->kind == OP_POST;
    const char *then = is_post ? LP(call, "walls/%s/" LEDGER_OP, entry->wall->id) : entry->home;
    ledger_add(call, (struct outline_part){
                         .kind = OUTLINE_MAIN,
                         .id = "posting.save",
                         .icon = "check",
                         .label = LT(call, is_post                            ? MSG_WALL_DESK_POST
                                           : entry->kind == OP_POSTING_REMOVE ? MSG_WALL_DESK_REMOVE
                                                                              : MSG_WALL_DESK_SAVE),
                         .deed = ledger_deed(
                             call, entry->kind, body, NULL, then,
                             LT(call, is_post ? MSG_WALL_DESK_IS_POSTED : MSG_WALL_DESK_SAVED))});
    return true;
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
        add_undo(call, entry, MSG_WALL_DESK_RELEASE);
    }
    return holds;
}

bool wall_show_entry(struct ledger_call *call, const struct wall *wall,
                     const struct posting *posting, const char *source)
{
    const char *which = call->args[ARG_WHICH];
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
    call->page.up = which[0] != '\0' ? entry.path : entry.home;
    if (posting != NULL && str_equal(call->args[ARG_WHAT], "photo")) {
        show_photos(call, &entry);
        return true;
    }
    if (!find_entry(call, &entry)) {
        return false;
    }
    ledger_title(call, entry.title, posting != NULL ? words_in(call, posting->words) : NULL);
    int64_t n = 0;
    if (wall->manner == WALL_CLAIM && entry.step == WALL_STEP_CLAIM) {
        return show_claim(call, &entry);
    }
    if (which[0] == '\0') {
        show_phrases(call, &entry);
        return true;
    }
    if (str_equal(which, "write")) {
        ledger_title(call, entry.title, caution(call, &entry));
        ledger_ask(call, (struct ledger_input){.kind = LEDGER_TEXT,
                                               .name = "words",
                                               .text = entry.was.zh,
                                               .most = POSTING_WORDS_MAX,
                                               .then = LP(call, "%s/own", entry.path)});
        return true;
    }
    if (str_equal(which, "own")) {
        return show_last_look(call, &entry, (struct text){ledger_typed(call, "words"), ""});
    }
    if (str_to_int(which, 1, (int64_t)entry.phrases.len, &n)) {
        return show_last_look(call, &entry, entry.phrases.list[n - 1]);
    }
    return str_equal(which, "none") && show_last_look(call, &entry, (struct text){"", ""});
}
