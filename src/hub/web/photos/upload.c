/* Handles a posted form about a request that comes with photos. The photos are stored together with
 * the form's own op. */
#include <string.h>

#include "base/scope.h"
#include "core/i18n/msg/intake.h"
#include "features/requests/notes.h"
#include "features/requests/photos.h"
#include "hub/form/form.h"
#include "hub/web/photos/batch.h"
#include "hub/web/photos/photos.h"

#define HAS_PHOTOS_FIELD "photos_sent"

constexpr int BAD_REQUEST = 400;

static enum counter_next add_photos(struct turn *turn, const struct multipart *form)
{
    const struct counter_job *job = turn->job;
    size_t len = 0;
    bool is_shown = form_find(form->fields.data, PHOTOS_SHOWN_FIELD, &len) != nullptr && len > 0;
    int32_t erase_days =
        job->kind == OP_FILE ? job->erase_days : request_notes_erase_days(turn->store, job->ticket);
    SCOPED_BUF body = {};
    request_photo_put_body(job->ticket, &job->op, turn->member.id, is_shown, &body);
    return photo_batch_begin(turn, form,
                             (struct photo_order){OP_PHOTO, body.data, .erase_days = erase_days});
}

bool photos_are_sent(const struct turn *turn)
{
    size_t len = 0;
    return form_find(turn->request->form, HAS_PHOTOS_FIELD, &len) != nullptr;
}

enum counter_next photos_take_form(struct turn *turn, turn_handler *dispatch)
{
    const char *path = turn->request->path + strlen(COUNTER_PHOTOS);
    struct multipart form;
    enum counter_next next = COUNTER_ANSWERS;
    if (photo_batch_split(turn, REQUEST_PHOTOS_MAX, &form)) {
        buf_puts(&form.fields, form.n > 0 ? "&" HAS_PHOTOS_FIELD "=1" : "");
        next = multipart_dispatch(turn, &form, path, dispatch);
    } else {
        counter_refuse(turn, BAD_REQUEST, MSG_PHOTOS_TOO_MANY);
    }
    enum op_kind kind = turn->job->kind;
    if (next == COUNTER_CHANGES && form.n > 0 &&
        (kind == OP_DONE || kind == OP_JOB_FINISH || kind == OP_REQUEST_NOTE || kind == OP_FILE)) {
        next = add_photos(turn, &form);
    }
    buf_wipe(&form.fields);
    return next;
}
