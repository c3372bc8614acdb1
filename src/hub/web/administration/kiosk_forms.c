/* Naming and retiring a kiosk. */
#include "base/str.h"
#include "core/fleet/manage.h"
#include "core/i18n/msg/administration.h"
#include "hub/web/administration/parts.h"

static void begin_page(struct turn *turn, struct html *html, enum msg title,
                       const struct kiosk_row *kiosk)
{
    const char *name = kiosk_name(turn->store, turn->arena, turn->lang, kiosk->id);
    admin_begin_page(turn, html, text_fmt(turn->arena, turn->lang, title, name), kiosk->station,
                     "column");
    admin_begin_form(turn, html);
}

static void finish(struct counter_job *job, bool is_stored, struct arena *arena,
                   struct counter_answer *answer)
{
    (void)admin_answer_job(job, is_stored, arena, answer);
}

static enum counter_next start_job(struct turn *turn, const struct job_steps *steps,
                                   const struct kiosk_row *kiosk, const char *onward)
{
    (void)str_copy(turn->job->admin.kiosk, sizeof turn->job->admin.kiosk, kiosk->id);
    admin_prepare_job(turn, steps, admin_link(turn, onward, kiosk->station));
    return COUNTER_CHANGES;
}

/* ---- naming ---- */

static enum counter_next show_name(struct turn *turn, const struct kiosk_row *kiosk,
                                   const char *value, const char *error)
{
    struct html html;
    begin_page(turn, &html, MSG_ADMIN_RENAME_TITLE, kiosk);
    admin_put_name_field(
        &html, &(struct name_field){MSG_ADMIN_KIOSK_NAME, MSG_ADMIN_KIOSK_NAME_HINT, value,
                                    kiosk_name_say(turn->arena, turn->lang, kiosk->id, ""), error});
    admin_end_form(turn, &html, text_get(turn->lang, MSG_ADMIN_SAVE), kiosk->station);
    return frame_end(turn, &html);
}

enum counter_next admin_show_name(struct turn *turn)
{
    struct kiosk_row kiosk;
    char given[KIOSK_NAME_SIZE];
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    kiosk_name_read(turn->store, kiosk.id, given);
    const char *kept = admin_find_kept_form(turn);
    return show_name(turn, &kiosk, kept != nullptr ? admin_take_typed_name(turn, kept) : given,
                     nullptr);
}

/* Renames the kiosk to the name in job->said. */
static void store_name(struct counter_job *job, struct store *store)
{
    job->status =
        kiosk_rename(store, &job->admin.by, job->admin.kiosk, job->said.data, &job->admin.refusal);
}

enum counter_next admin_take_name(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_name, finish};
    struct kiosk_row kiosk;
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    const char *name = admin_take_typed_name(turn, turn->request->form);
    enum admin_refusal refusal = kiosk_check_name(turn->store, &turn->member, kiosk.id, name);
    if (refusal != ADMIN_ALLOWED) {
        return show_name(turn, &kiosk, name,
                         refusal == ADMIN_BAD_NAME
                             ? text_get(turn->lang, MSG_ADMIN_KIOSK_NAME_BAD)
                             : text_word(turn->lang, "admin_refusal", admin_refusal_word(refusal)));
    }
    buf_puts(&turn->job->said, name);
    enum counter_next next = start_job(turn, &steps, &kiosk, ADMIN_ROOT "?done=saved");
    admin_keep_form(turn);
    return next;
}

/* ---- retiring ---- */

static void put_warnings(const struct turn *turn, struct html *html, const struct kiosk_row *kiosk)
{
    struct kiosk_health *all = nullptr;
    size_t n = kiosk_list(turn->store, kiosk->station, html->now, turn->arena, &all), active = 0;
    for (size_t i = 0; i < n; i++) {
        active += all[i].status.kiosk.is_active;
        if (str_equal(all[i].status.kiosk.id, kiosk->id) && all[i].has_vitals &&
            all[i].vitals.queue > 0) {
            html_notice(html, "warn", html_say(html, MSG_ADMIN_RETIRE_QUEUE, all[i].vitals.queue));
        }
    }
    html_notice(html, "warn", active == 1 ? html_say(html, MSG_ADMIN_RETIRE_LAST) : nullptr);
}

enum counter_next admin_show_retire(struct turn *turn)
{
    struct html html;
    struct kiosk_row kiosk;
    if (!admin_require_kiosk(turn, &kiosk)) {
        return COUNTER_ANSWERS;
    }
    begin_page(turn, &html, MSG_ADMIN_RETIRE_TITLE, &kiosk);
    put_warnings(turn, &html, &kiosk);
    admin_put_point(&html, "lock", text_get(turn->lang, MSG_ADMIN_RETIRE_EFFECT));
    admin_put_point(&html, "wifioff", text_get(turn->lang, MSG_ADMIN_RETIRE_OFFLINE));
    admin_put_point(&html, "undo", text_get(turn->lang, MSG_ADMIN_RETIRE_BACK));
    admin_end_form(turn, &html, text_get(turn->lang, MSG_ADMIN_RETIRE_DO), kiosk.station);
    return frame_end(turn, &html);
}

static void store_retirement(struct counter_job *job, struct store *store)
{
    job->status = kiosk_retire(store, &job->admin.by, job->admin.kiosk, &job->admin.refusal);
}

enum counter_next admin_take_retire(struct turn *turn)
{
    static const struct job_steps steps = {nullptr, store_retirement, finish};
    struct kiosk_row kiosk;
    return admin_require_kiosk(turn, &kiosk)
               ? start_job(turn, &steps, &kiosk, ADMIN_ROOT "?done=retired")
               : COUNTER_ANSWERS;
}
