#include "core/content/catalogue/wording.h"

#include "base/str.h"
#include "core/content/catalogue/discreet.h"
#include "core/domain/request.h"

const struct request_wording *wording_of(const struct catalogue *catalogue,
                                         const struct request_kind *kind)
{
    static const struct request_wording usual;
    return kind != nullptr && !request_is_discreet(catalogue, kind) ? &kind->wording : &usual;
}

enum wording_stage wording_stage_of(const char *state, bool is_posted)
{
    switch (request_state_of(state)) {
    case REQUEST_FILED:
        return is_posted ? WORDING_POSTED : WORDING_FILED;
    case REQUEST_TAKEN:
    case REQUEST_WORKING:
        return is_posted ? WORDING_POSTED : WORDING_TAKEN;
    case REQUEST_DONE:
    case REQUEST_CONFIRMED:
        return WORDING_DONE;
    case REQUEST_REFUSED:
        return WORDING_REFUSED;
    default:
        return WORDING_STAGES;
    }
}

const struct wording_step *wording_find(const struct request_wording *wording,
                                        enum wording_stage stage)
{
    return stage < WORDING_STAGES && !text_is_empty(wording->steps[stage].name)
               ? &wording->steps[stage]
               : nullptr;
}

static enum wording_stage stage_of_event(const char *event)
{
    switch (op_kind_parse(event)) {
    case OP_TAKE:
        return WORDING_TAKEN;
    case OP_DONE:
        return WORDING_DONE;
    case OP_REFUSE:
        return WORDING_REFUSED;
    default:
        return str_equal(event, EVENT_POSTED) ? WORDING_POSTED : WORDING_STAGES;
    }
}

const struct wording_step *wording_find_event(const struct request_wording *wording,
                                              const char *event)
{
    return wording_find(wording, stage_of_event(event));
}
