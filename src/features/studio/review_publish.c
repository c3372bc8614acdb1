/* The main button of the review page, which builds the op that publishes the draft. */
#include <string.h>

#include "base/scope.h"
#include "core/i18n/msg/studio.h"
#include "features/studio/notice_dates.h"
#include "features/studio/review_parts.h"

static void publish(struct doing *doing, [[maybe_unused]] const struct studio_deed *deed)
{
    struct studio *studio = doing->studio;
    bool may_post = review_edits_kind(studio, "notice");
    json_t *after = may_post ? json_copy(studio->copy) : json_incref(studio->copy);
    if (may_post) {
        notice_dates_post(studio, after, doing->arena);
    }
    json_t *edits = json_equal(after, studio->copy)
                        ? json_incref(studio->edits)
                        : edits_between(studio->features, studio->base, after);
    json_t *body = json_pack("{s:s, s:s, s:o}", "station", studio->station, "by", studio->member.id,
                             "edits", edits_shorten(studio->features, edits));
    json_decref(edits);
    json_decref(after);
    studio_put_plan(studio, body);
    SCOPED_FREE char *text = json_dumps(body, JSON_COMPACT);
    size_t more = studio->is_at_kiosk ? 0 : edits_limit(studio->edits) - EDITS_BYTES_MAX;
    if (strlen(text) < STUDIO_BODY_SIZE + more) {
        studio->sending = OP_EDIT;
        buf_puts(&studio->body, text);
    } else {
        studio_say(studio, OUTLINE_WRONG, T(doing, MSG_STUDIO_TOO_MUCH));
    }
    json_decref(body);
}

static const char *name_reach(struct maker *maker, enum msg label)
{
    const struct studio *studio = maker->studio;
    bool has_choice = studio->member.station[0] == '\0' && json_object_size(studio->stations) > 1;
    return label == MSG_STUDIO_PUBLISH && has_choice && !studio->is_at_kiosk
               ? TF(maker, MSG_LIVE_HOME_PUBLISH, review_say_where(maker))
               : T(maker, label);
}

static enum msg choose_label(const struct studio *studio, enum lang lang)
{
    if (json_array_size(studio->clashes) > 0) {
        return MSG_STUDIO_DECIDE_FIRST;
    }
    if (studio->problems[lang].errors > 0 || review_ends_too_soon(studio)) {
        return MSG_STUDIO_MEND_FIRST;
    }
    if (json_array_size(studio->edits) == 0) {
        return MSG_STUDIO_NO_EDITS;
    }
    return studio->body.len > 0 ? MSG_STUDIO_SENDING : MSG_STUDIO_PUBLISH;
}

void review_put_main(struct maker *maker)
{
    enum msg label = choose_label(maker->studio, maker->lang);
    maker_put(maker, (struct outline_part){.kind = OUTLINE_MAIN,
                                           .state = label == MSG_STUDIO_PUBLISH ? OUTLINE_PLAIN
                                                                                : OUTLINE_DISABLED,
                                           .id = "publish",
                                           .label = name_reach(maker, label),
                                           .icon = "send",
                                           .is_final = true,
                                           .deed = DEED(maker, .run = publish)});
}
