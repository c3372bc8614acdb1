/* Shows the changes that a publication could not make, and lets staff make or dismiss them. */
#include <stdlib.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/publishing/leftover.h"
#include "features/studio/pages.h"

/* Parses the list of changes that the publication could not make. The caller owns the result, which
 * is NULL if this release cannot read them. */
static json_t *read_leftovers(const struct mechanism *const *features,
                              const struct publication *publication)
{
    json_t *leftovers = json_loads(publication->leftovers, 0, nullptr);
    if (!edits_are_daily(features, leftovers)) {
        json_decref(leftovers);
        return nullptr;
    }
    return leftovers;
}

static bool has_ended(const struct publication *publication)
{
    return publication->state == PUBLICATION_OVER || publication->state == PUBLICATION_BACK;
}

static const char *say_leftover(const struct wording *wording, const json_t *leftovers, size_t i)
{
    struct edit edit = edit_at(leftovers, i);
    if (leftover_read_reason(leftovers, i) == LEFTOVER_ENGLISH) {
        return text_fmt(wording->arena, wording->lang, MSG_LEFTOVER_CHECK_ENGLISH,
                        words_of_holder(wording, &edit.thing));
    }
    return words_of_edit(wording, &edit).what;
}

static const char *summarise(const struct wording *wording, const struct publication *publication)
{
    constexpr int QUOTED = 60;
    json_auto_t *leftovers = read_leftovers(wording->features, publication);
    size_t n = json_array_size(leftovers);
    const char *what = n > 0 ? words_brief(wording, say_leftover(wording, leftovers, 0), QUOTED)
                             : text_get(wording->lang, MSG_STUDIO_RECORD);
    if (n > 1) {
        what = text_fmt(wording->arena, wording->lang, MSG_STUDIO_AND_MORE, what,
                        text_number(wording->arena, (int64_t)n));
    }
    return what;
}

static const char *say_trouble(const struct wording *wording, const struct publication *publication)
{
    enum msg trouble = MSG_LEFTOVER_TO_CHECK;
    if (publication->left_out != 0) {
        trouble = has_ended(publication) ? MSG_LEFTOVER_NOT_UNDONE : MSG_LEFTOVER_NOT_DONE;
    }
    return text_fmt(wording->arena, wording->lang, trouble, publication->name);
}

static bool is_concerned(const struct member *member, const struct publication *publication)
{
    return member->role == MEMBER_HEAD ||
           (publication->author[0] != '\0' ? str_equal(publication->author, member->id)
                                           : str_equal(publication->name, member->name));
}

const char *leftovers_remind(struct store *store, const struct member *member, const char *station,
                             enum lang lang, struct arena *arena)
{
    const struct publication *list = nullptr, *latest = nullptr;
    int64_t count = 0;
    for (size_t i = publication_list_unfinished(store, station, arena, &list); i-- > 0;) {
        if (is_concerned(member, &list[i])) {
            latest = &list[i];
            count++;
        }
    }
    if (latest == nullptr) {
        return nullptr;
    }
    json_auto_t *copy = publication_read_content(store, station);
    struct wording wording = {store_mechanisms(store), copy, lang,
                              day_of_instant(latest->changed_at), arena};
    const char *said = text_fmt(arena, lang, MSG_LEFTOVER_REMINDER, say_trouble(&wording, latest),
                                summarise(&wording, latest));
    return count > 1 ? text_fmt(arena, lang, MSG_LEFTOVER_MORE, said, text_number(arena, count - 1))
                     : said;
}

bool leftovers_were_made(const struct studio *studio, const struct publication *publication)
{
    json_auto_t *leftovers =
        publication->needs_attention ? nullptr : read_leftovers(studio->features, publication);
    return leftovers_count(leftovers) > 0 && leftovers_are_done(leftovers, studio->base);
}

bool leftovers_put_links(struct maker *maker)
{
    size_t before = maker->page.n;
    for (size_t i = 0; i < maker->studio->records_n; i++) {
        const struct publication *publication = &maker->studio->records[i].publication;
        if (publication->needs_attention && is_concerned(&maker->studio->member, publication)) {
            maker_put(maker,
                      (struct outline_part){.kind = OUTLINE_ROW,
                                            .id = FORMAT(maker, "leftover.%s", publication->id),
                                            .icon = "alert",
                                            .label = say_trouble(&maker->wording, publication),
                                            .line = summarise(&maker->wording, publication),
                                            .go = FORMAT(maker, "record/_/%s", publication->id)});
        }
    }
    return maker->page.n > before;
}

static void take_undoing(struct doing *doing, const struct studio_deed *deed)
{
    studio_take(doing->studio, deed->word, nullptr);
    doing->next = STUDIO_REVIEW;
}

static void dismiss(struct doing *doing, const struct studio_deed *deed)
{
    records_send(doing->studio, OP_EDIT_DISMISS, deed->word);
}

static void put_choices(struct maker *maker, const struct publication *publication,
                        const json_t *possible)
{
    SCOPED_FREE char *text = json_dumps(possible, JSON_COMPACT);
    if (json_array_size(possible) > 0) {
        maker_put(maker, (struct outline_part){.kind = OUTLINE_CHOICE,
                                               .id = "leftover-take",
                                               .label = say(maker, MSG_LEFTOVER_TAKE),
                                               .line = say(maker, MSG_LEFTOVER_TAKE_LINE),
                                               .deed = DEED(maker,
                                                            .run = has_ended(publication)
                                                                       ? take_undoing
                                                                       : records_take_again,
                                                            .word = text)});
    }
    maker_put(maker,
              (struct outline_part){.kind = OUTLINE_CHOICE,
                                    .id = "leftover-dismiss",
                                    .label = say(maker, MSG_LEFTOVER_DISMISS),
                                    .line = say(maker, MSG_LEFTOVER_DISMISS_LINE),
                                    .is_final = true,
                                    .deed = DEED(maker, .run = dismiss, .word = publication->id)});
}

static enum msg choose_heading(const struct publication *publication)
{
    if (publication->left_out == 0) {
        return MSG_LEFTOVER_HEAD_CHECK;
    }
    return has_ended(publication) ? MSG_LEFTOVER_HEAD_END : MSG_LEFTOVER_HEAD_START;
}

void leftovers_put(struct maker *maker, const struct publication *publication)
{
    if (leftovers_were_made(maker->studio, publication)) {
        return;
    }
    json_auto_t *leftovers = read_leftovers(maker->studio->features, publication);
    json_auto_t *possible = json_array();
    if (json_array_size(leftovers) > 0) {
        maker_put_heading(maker, say(maker, choose_heading(publication)));
    }
    for (size_t i = 0; i < json_array_size(leftovers); i++) {
        struct edit edit = edit_at(leftovers, i);
        enum leftover_reason reason = leftover_read_reason(leftovers, i);
        const char *where = words_of_edit(&maker->wording, &edit).where;
        const char *why =
            say(maker, (enum msg)(MSG_LEFTOVER_WHY_CLASH + (reason - LEFTOVER_CLASH)));
        bool has_place = where != nullptr && where[0] != '\0';
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .label = say_leftover(&maker->wording, leftovers, i),
                             .line = has_place ? FORMAT(maker, "%s · %s", where, why) : why});
        if (leftover_can_be_drafted(reason)) {
            edit_append(possible, &edit);
        }
    }
    if (publication->needs_attention) {
        put_choices(maker, publication, possible);
    }
}
