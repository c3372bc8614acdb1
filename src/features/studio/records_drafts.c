/* Lists the staff member's other content drafts and those of colleagues, with buttons that open or
 * copy them. */
#include "base/str.h"
#include "core/fleet/name.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "core/i18n/say.h"
#include "features/studio/pages.h"

static void take_draft(struct doing *doing, const struct studio_deed *deed)
{
    const struct unpublished *draft = &doing->studio->drafts[deed->number];
    if (!doing->studio->is_at_kiosk && draft->key != nullptr) {
        studio_switch_draft(doing->studio, draft->key, nullptr);
    }
    studio_take(doing->studio, draft->edits, draft->id);
    if (!draft->is_orphan) {
        studio_say(doing->studio, OUTLINE_INFO,
                   say(doing, MSG_DRAFTS_OF_OTHERS_COPIED, draft->name));
    }
    doing->next = STUDIO_REVIEW;
}

static bool may_publish(const struct studio *studio, const struct unpublished *draft)
{
    json_auto_t *edits = json_loads(draft->edits, 0, nullptr);
    bool may = edits_are_daily(studio->features, edits);
    for (size_t i = 0; may && i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const char *whose = edit_station(studio->base, &edit);
        may = (studio->member.role == MEMBER_HEAD || !edit_is_for_heads(studio->features, &edit)) &&
              (whose == nullptr || whose[0] != '\0' || studio->may_edit_shared);
    }
    return may;
}

static void open_draft(struct doing *doing, const struct studio_deed *deed)
{
    studio_switch_draft(doing->studio, deed->word, nullptr);
    doing->next = STUDIO_REVIEW;
}

static void put_own_drafts(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    size_t first = maker->page.n;
    for (const struct unpublished *one = studio->drafts; one < studio->drafts + studio->drafts_n;
         one++) {
        if (one->key == nullptr || !str_equal(one->member, studio->member.id) ||
            str_equal(one->key, studio->key)) {
            continue;
        }
        if (maker->page.n == first) {
            maker_put_heading(maker, say(maker, MSG_STUDIO_OTHER_DRAFTS));
        }
        json_auto_t *edits = json_loads(one->edits, 0, nullptr);
        const char *what =
            edits_are_daily(studio->features, edits) ? records_summarise(maker, edits) : nullptr;
        maker_put(maker, (struct outline_part){
                             .kind = OUTLINE_ROW,
                             .label = what != nullptr ? maker_keep(maker, what)
                                                      : say(maker, MSG_STUDIO_OWN_DRAFT),
                             .line = text_moment(maker->arena, maker->lang, one->at, studio->now)});
        maker_put(maker,
                  (struct outline_part){.kind = OUTLINE_BUTTON,
                                        .id = FORMAT(maker, "open.%s", one->key),
                                        .label = say(maker, MSG_EDITOR_TO_REVIEW),
                                        .deed = DEED(maker, .run = open_draft, .word = one->key)});
    }
}

void records_put_drafts(struct maker *maker)
{
    const struct studio *studio = maker->studio;
    bool has_heading = false;
    put_own_drafts(maker);
    for (size_t i = 0; i < studio->drafts_n; i++) {
        const struct unpublished *draft = &studio->drafts[i];
        bool is_here = draft->kiosk[0] == '\0';
        if (is_here && (str_equal(draft->member, studio->member.id) ||
                        json_place(studio->took, draft->id) >= 0)) {
            continue;
        }
        if (!has_heading) {
            maker_put_heading(maker, say(maker, MSG_STUDIO_DRAFTS));
        }
        has_heading = true;
        bool may = may_publish(studio, draft);
        const char *when = text_moment(maker->arena, maker->lang, draft->at, studio->now);
        maker_put(maker,
                  (struct outline_part){
                      .kind = OUTLINE_ROW,
                      .label = say(maker, MSG_STUDIO_DRAFT_OF, draft->name,
                                   is_here ? say(maker, MSG_STUDIO_HERE)
                                           : kiosk_name_say(maker->arena, maker->lang, draft->kiosk,
                                                            draft->given_name)),
                      .line = may ? when
                                  : FORMAT(maker, "%s · %s", when,
                                           say(maker, MSG_DRAFTS_OF_OTHERS_NOT_YOURS))});
        if (is_here && may) {
            maker_put(maker, (struct outline_part){
                                 .kind = OUTLINE_BUTTON,
                                 .id = FORMAT(maker, "take.%.40s%s",
                                              draft->key != nullptr ? draft->member : draft->id,
                                              draft->key != nullptr ? draft->key : ""),
                                 .label = say(maker, MSG_STUDIO_TAKE),
                                 .deed = DEED(maker, .run = take_draft, .number = (int)i)});
        }
    }
}
