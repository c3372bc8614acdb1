/* The page on which a manager downloads the newest backup. The manager must first type in the
 * recovery code, to prove that the code needed to restore a backup has been kept. */
#include <fcntl.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/scope.h"
#include "base/str.h"
#include "core/crypto/recovery.h"
#include "core/i18n/msg/backups.h"
#include "core/i18n/msg/counter.h"
#include "core/staff/administration.h"
#include "features/backup_copies/places.h"
#include "features/health/health.h"
#include "hub/form/form.h"
#include "hub/web/administration/parts.h"

constexpr int FORBIDDEN = 403;
constexpr int UNAVAILABLE = 503;
constexpr int TYPED_SIZE = 256;

/* Returns whether the member may download the backup. It holds the records of every station, so the
 * member must administer all of them. */
bool admin_may_download(struct store *store, const struct member *member)
{
    const struct catalogue *catalogue = store_catalogue(store);
    return admin_may(member, member->station) &&
           (member->station[0] == '\0' || (catalogue != nullptr && catalogue->stations_len == 1));
}

static bool require_right(struct turn *turn)
{
    if (!admin_may_download(turn->store, &turn->member)) {
        counter_refuse(turn, FORBIDDEN, MSG_BACKUP_NOT_YOURS);
        return false;
    }
    return admin_require_badge_login(turn);
}

/* Opens the downloadable backup file and returns its descriptor. Returns -1 unless the file belongs
 * to the current recovery code and a manager has typed that code in, because a backup cannot be
 * restored without its code. */
static int open_copy(struct store *store, struct backup_copy *copy)
{
    char lock[BACKUP_ID_SIZE];
    return backup_lock_read(store_path(store), lock) && backup_code_was_typed(store, lock) &&
                   backup_copy_read(store, copy) && str_equal(copy->lock, lock)
               ? backup_copy_open(store_path(store), copy, O_RDONLY)
               : -1;
}

static void put_places(const struct turn *turn, struct html *html)
{
    struct health health = {.store = turn->store, .arena = turn->arena, .now = html->now};
    health_judge(&health, HEALTH_OF_HUB);
    for (const struct health_finding *one = health.findings; one < health.findings + health.n;
         one++) {
        if (one->check == HEALTH_OFFSITE) {
            html_notice(html, one->level == HEALTH_GOOD ? "good" : "warn",
                        (one->reason != nullptr ? one->what : one->says).in[html->lang]);
        }
    }
}

static enum counter_next show(struct turn *turn, const char *error)
{
    char lock[BACKUP_ID_SIZE];
    struct html html;
    struct backup_copy copy;
    int fd = open_copy(turn->store, &copy);
    admin_begin_page(turn, &html, text_get(turn->lang, MSG_BACKUP_TITLE), "", "column");
    put_places(turn, &html);
    if (fd >= 0) {
        close(fd);
        admin_begin_form(turn, &html);
        html_write(&html, "<p>%s</p><p>%s</p>",
                   html_say(&html, MSG_BACKUP_READY, health_format_time(turn->arena, copy.mark.at),
                            copy.size / 1000000 + 1),
                   html_say(&html, MSG_BACKUP_TAKE_HOME));
        html_hidden(&html, "move", "download");
        admin_end_form(turn, &html, html_say(&html, MSG_BACKUP_DOWNLOAD), "");
    } else if (backup_lock_read(store_path(turn->store), lock) &&
               !backup_code_was_typed(turn->store, lock)) {
        admin_begin_form(turn, &html);
        html_write(&html, "<p>%s</p>", html_say(&html, MSG_BACKUP_WHY_CODE));
        html_input(&html, (struct web_field){html_say(&html, MSG_BACKUP_CODE), "code", "", "code",
                                             error, html_say(&html, MSG_BACKUP_CODE_HELP),
                                             .more = ATTRIBUTES(" autocomplete=\"off\" required"
                                                                " spellcheck=\"false\"")});
        admin_end_form(turn, &html, html_say(&html, MSG_BACKUP_CHECK_CODE), "");
    } else {
        html_notice(&html, "", html_say(&html, MSG_BACKUP_NOT_READY));
    }
    return frame_end(turn, &html);
}

enum counter_next admin_show_backup(struct turn *turn)
{
    return require_right(turn) ? show(turn, nullptr) : COUNTER_ANSWERS;
}

/* ---- confirming the recovery code; job->said carries an id derived from the code ---- */

static void note_code(struct counter_job *job, struct store *store)
{
    job->status = store_meta_set(store, META_CODE_TYPED, job->said.data);
}

static void finish_code(struct counter_job *job, bool is_stored, struct arena *arena,
                        struct counter_answer *answer)
{
    if (is_stored && job->status == OK) {
        counter_redirect(answer, COUNTER_ROOT ADMIN_BACKUP);
    } else {
        counter_answer_failure(arena, answer, UNAVAILABLE, job->lang, MSG_COUNTER_NOT_STORED);
    }
}

static enum counter_next take_code(struct turn *turn)
{
    static const struct job_steps steps = {.change = note_code, .finish = finish_code};
    char typed[TYPED_SIZE] = "", lock[BACKUP_ID_SIZE], its[RECOVERY_NAME_SIZE] = "";
    struct recovery recovery;
    SCOPED_WIPE(typed);
    SCOPED_WIPE(recovery);
    bool is_code = counter_take_typed(turn, "code", typed, sizeof typed) &&
                   recovery_parse_code(typed, &recovery);
    if (is_code) {
        recovery_name_lock(recovery.public_key, its);
    }
    if (!backup_lock_read(store_path(turn->store), lock) || !str_equal(its, lock)) {
        return show(turn,
                    text_get(turn->lang, is_code ? MSG_BACKUP_OTHER_CODE : MSG_BACKUP_MISTYPED));
    }
    turn->job->steps = &steps;
    buf_puts(&turn->job->said, lock);
    return COUNTER_CHANGES;
}

/* ---- downloading the backup; the access log records it before the file is sent ---- */

struct download {
    /* This member must be first, because destroy_download casts its address to the whole struct. */
    struct job_addition addition;
    struct backup_copy copy;
    int fd;
};

static void destroy_download(struct job_addition *addition)
{
    SCOPED_FREE struct download *download = (struct download *)addition;
    if (download->fd >= 0) {
        close(download->fd);
    }
}

static void note_download(struct counter_job *job, struct store *store)
{
    struct access access;
    const struct member *by = &job->admin.by;
    access_describe_reading(by->id, by->station[0] != '\0' ? by->station : "all", "backup",
                            &(struct access_shown){.n = 0}, &access);
    job->status = access_record(store, &access);
    if (job->status == OK) {
        job->status = backup_place_note_download(store, &((struct download *)job->addition)->copy);
    }
}

static void finish_download(struct counter_job *job, bool is_stored, struct arena *arena,
                            struct counter_answer *answer)
{
    struct download *download = (struct download *)job->addition;
    if (!is_stored || job->status != OK) {
        counter_answer_failure(arena, answer, UNAVAILABLE, job->lang, MSG_COUNTER_NOT_RECORDED);
        return;
    }
    *answer = (struct counter_answer){
        .status = 200,
        .type = "application/octet-stream",
        .file = download->fd,
        .body_len = (size_t)download->copy.size,
        .disposition = arena_printf(arena, "attachment; filename=\"hub-%.10s.db\"",
                                    health_format_time(arena, download->copy.mark.at))};
    download->fd = -1;
}

enum counter_next admin_take_backup(struct turn *turn)
{
    static const struct job_steps steps = {.change = note_download, .finish = finish_download};
    if (!require_right(turn)) {
        return COUNTER_ANSWERS;
    }
    if (!str_equal(form_take_pasted(turn->request->form, "move", false, turn->arena), "download")) {
        return take_code(turn);
    }
    struct download download = {.addition.destroy = destroy_download};
    download.fd = open_copy(turn->store, &download.copy);
    if (download.fd < 0) {
        return turn_go(turn, ADMIN_BACKUP);
    }
    struct download *kept = xalloc(sizeof *kept);
    *kept = download;
    turn->job->addition = &kept->addition;
    turn->job->steps = &steps;
    turn->job->admin.by = turn->member;
    return COUNTER_CHANGES;
}
