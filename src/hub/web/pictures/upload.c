/* Handles the upload of a picture for the content editor, and serves stored pictures. The file is
 * re-encoded in a slow job, of which the hub runs one at a time. */
#include <stdlib.h>
#include <string.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/content/catalogue/cover.h"
#include "core/content/catalogue/look.h"
#include "core/i18n/msg/counter.h"
#include "core/i18n/msg/editor.h"
#include "core/i18n/msg/studio.h"
#include "core/store/ops/parts.h"
#include "features/publishing/notice_pictures.h"
#include "features/publishing/publication.h"
#include "features/publishing/uploads.h"
#include "hub/form/form.h"
#include "hub/web/forms/multipart.h"
#include "hub/web/pictures/pictures.h"

constexpr int BAD_REQUEST = 400;
constexpr int FORBIDDEN = 403;
constexpr int NOT_FOUND = 404;
constexpr int UNUSABLE = 422;
constexpr int BUSY = 503;
constexpr int FIELDS_MAX = 2000;

struct picture_job {
    /* must be first, so that a pointer to it is also a pointer to this struct */
    struct job_addition addition;
    struct upload file; /* points into the request's body, which outlives the job */
    int least_px;
    bool is_sheet;
    enum upload_result result;
    struct packed_picture packed;
    struct uploaded_picture stored;
};

const char *pictures_explain(enum upload_result result, int least_px, enum lang lang,
                             struct arena *arena)
{
    switch (result) {
    case UPLOAD_PACKED:
        return text_get(lang, MSG_PICTURES_NOT_STORED);
    case UPLOAD_TOO_MANY_BYTES:
        return text_fmt(arena, lang, MSG_PICTURES_TOO_MANY_BYTES, text_number(arena, UPLOAD_MB));
    case UPLOAD_TOO_MANY_PIXELS:
        return text_get(lang, MSG_PICTURES_TOO_MANY_PIXELS);
    case UPLOAD_TOO_SMALL:
        return text_fmt(arena, lang, MSG_PICTURES_TOO_SMALL, text_number(arena, least_px));
    case UPLOAD_UNREADABLE:
        break;
    }
    return text_get(lang, MSG_PICTURES_UNREADABLE);
}

/* ---- the steps of the job ---- */

/* Stores the uploaded picture's hash in the form's draft, replacing the one that the form was sent
 * with. */
static void note_in_draft(struct counter_job *job, struct store *reader, const char *hash)
{
    SCOPED_SECRET_ARENA arena = {};
    SCOPED_SECRET_BUF fields = {};
    struct draft_author author = {&job->counter->drafts, reader, &arena,
                                  arena_strdup(&arena, job->kept.member)};
    struct web_draft draft = drafts_find(&author, arena_strdup(&arena, job->kept.key));
    for (const char *at = draft.fields; *at != '\0'; at += *at == '&') {
        size_t len = strcspn(at, "&");
        if (!str_starts(at, PICTURES_HASH_FIELD "=") && !str_starts(at, PICTURES_OFF_FIELD "=")) {
            buf_printf(&fields, "%.*s&", (int)len, at);
        }
        at += len;
    }
    buf_printf(&fields, PICTURES_HASH_FIELD "=%s&", hash);
    draft.fields = fields.data;
    draft.link = job->onward;
    drafts_put(&author, &draft, &job->kept);
}

static enum counter_next pack(struct counter_job *job, struct store *reader)
{
    struct picture_job *picture = (struct picture_job *)job->addition;
    const struct upload *file = &picture->file;
    picture->result = picture->is_sheet
                          ? upload_pack_sheet(file->data, file->len, &picture->packed)
                          : upload_pack(file->data, file->len, picture->least_px, &picture->packed);
    if (picture->result == UPLOAD_PACKED) {
        hash_name(picture->packed.bytes.data, picture->packed.bytes.len, picture->stored.hash);
        picture->stored.width_px = picture->packed.width_px;
        picture->stored.height_px = picture->packed.height_px;
        if (job->kept.serial != 0) {
            note_in_draft(job, reader, picture->stored.hash);
        }
    }
    return COUNTER_CHANGES;
}

/* Sets the job's verdict from the upload's result. The job has no op, so this only decides whether
 * the picture is stored. */
static void judge(struct counter_job *job, [[maybe_unused]] struct store *store)
{
    const struct picture_job *picture = (const struct picture_job *)job->addition;
    job->verdict.code = picture->result == UPLOAD_PACKED ? VERDICT_ACCEPTED : VERDICT_REFUSED;
}

static void store_picture(struct counter_job *job, struct store *store)
{
    const struct picture_job *picture = (const struct picture_job *)job->addition;
    const struct env *env = job->counter->env;
    uploads_put(store, &picture->stored, picture->packed.bytes.data, picture->packed.bytes.len,
                env->wall(env->ctx));
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    const struct picture_job *picture = (const struct picture_job *)job->addition;
    bool is_done = is_stored && picture->result == UPLOAD_PACKED;
    if (job->kept.serial != 0) {
        const char *query = arena_printf(arena, PICTURES_REFUSAL "=%d", (int)picture->result);
        const char *link = is_done ? job->onward : counter_add_query(arena, job->onward, query);
        counter_redirect(answer, arena_printf(arena, COUNTER_ROOT "%s#picture", link));
        return;
    }
    const char *text = is_done
                           ? arena_strdup(arena, picture->stored.hash)
                           : pictures_explain(picture->result, picture->least_px, job->lang, arena);
    int status = UNUSABLE;
    if (is_done) {
        status = 200;
    } else if (picture->result == UPLOAD_PACKED) {
        status = BUSY;
    }
    *answer = (struct counter_answer){.status = status,
                                      .type = "text/plain; charset=utf-8",
                                      .body = text,
                                      .body_len = strlen(text)};
}

static void destroy(struct job_addition *addition)
{
    SCOPED_FREE struct picture_job *picture = (struct picture_job *)addition;
    buf_fini(&picture->packed.bytes);
}

/* ---- the addresses ---- */

static bool may_edit(struct turn *turn)
{
    if (!publication_may(turn->store, &turn->member, turn->member.station)) {
        counter_refuse(turn, FORBIDDEN, MSG_STUDIO_WHO_MAY);
        return false;
    }
    return true;
}

/* Handles an upload form's other fields, once the login and the CSRF token are checked and the
 * draft is saved. It sets the response for a form without a file. It also sets job->onward, without
 * which the upload does not proceed. */
enum counter_next pictures_take_form(struct turn *turn)
{
    struct draft_author author = turn->author;
    struct web_draft draft;
    if (!may_edit(turn)) {
        return COUNTER_ANSWERS;
    }
    const char *link = draft_take(&author, turn->request->form, &draft) ? draft.link : "/";
    turn->job->uses_kept = false;
    (void)str_copy(turn->job->onward, sizeof turn->job->onward, link);
    return turn_go(turn, link);
}

enum counter_next pictures_take_upload(struct turn *turn, turn_handler *dispatch)
{
    static const struct job_steps steps = {.change = judge, .finish = finish};
    static const struct multipart_limits limits = {PICTURES_FILE_FIELD, 1, FIELDS_MAX,
                                                   COUNTER_STUDIO_FORM_MAX};
    struct multipart form;
    enum counter_next next = COUNTER_ANSWERS;
    if (multipart_split(turn->request, &limits, &form)) {
        next = multipart_dispatch(turn, &form, PICTURES_FORM, dispatch);
    } else {
        counter_refuse(turn, BAD_REQUEST, MSG_COUNTER_TOO_LONG);
    }
    if (turn->job->onward[0] != '\0' && form.n > 0) {
        struct picture_job *picture = xalloc(sizeof *picture);
        picture->addition = (struct job_addition){store_picture, destroy};
        picture->file = form.files[0];
        size_t len = 0;
        bool is_logo = form_find(form.fields.data, PICTURES_LOGO_FIELD, &len) != nullptr;
        picture->least_px = is_logo ? PICTURE_LEAST_LOGO_PX : PICTURE_LEAST_SIDE_PX;
        picture->is_sheet = form_find(form.fields.data, PICTURES_SHEET_FIELD, &len) != nullptr;
        turn->job->addition = &picture->addition;
        turn->job->steps = &steps;
        turn->job->read = pack;
        next = COUNTER_READS;
    }
    buf_wipe(&form.fields);
    return next;
}

/* Returns whether the hash is a station's logo. Logos are public, and all staff print them on
 * posters. */
static bool is_logo_hash(const struct catalogue *catalogue, const char *hash)
{
    for (size_t i = 0; catalogue != nullptr && i < catalogue->stations_len; i++) {
        const struct photo *logo = look_find_logo(catalogue, catalogue->stations[i].id);
        if (logo != nullptr && strcmp(logo->picture, hash) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns whether the hash is an event's cover photo. Those are public, like logos. */
static bool is_cover_hash(const struct catalogue *catalogue, const char *hash)
{
    for (size_t i = 0; catalogue != nullptr && i < catalogue->series_len; i++) {
        const struct photo *photo = cover_find(catalogue, &catalogue->series[i]).photo;
        if (photo != nullptr && strcmp(photo->picture, hash) == 0) {
            return true;
        }
    }
    return false;
}

enum counter_next pictures_show(struct turn *turn)
{
    SCOPED_BUF bytes = {};
    int64_t size = 0;
    const struct catalogue *catalogue = store_catalogue(turn->store);
    if (!is_logo_hash(catalogue, turn->rest) && !is_cover_hash(catalogue, turn->rest) &&
        !may_edit(turn)) {
        return COUNTER_ANSWERS;
    }
    /* Sound recordings are stored in the same table as pictures. They begin with "RIFF", and are
     * not served here. */
    if (!notice_pictures_is_withheld(turn->store, turn->member.station, turn->rest) &&
        picture_get(turn->store, turn->rest, 0, PICTURE_SHEET_PACKED_MAX, &bytes, &size) &&
        bytes.len > 1 && bytes.data[0] != 'R') {
        *turn->answer = (struct counter_answer){
            .status = 200,
            .type = bytes.data[1] == 'P' ? "image/png" : "image/jpeg",
            .body = memcpy(arena_alloc(turn->arena, bytes.len), bytes.data, bytes.len),
            .body_len = bytes.len};
    } else {
        counter_refuse(turn, NOT_FOUND, MSG_PICTURES_GONE);
    }
    return COUNTER_ANSWERS;
}
