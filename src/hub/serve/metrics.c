#include "hub/serve/metrics.h"

#include <inttypes.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/str.h"
#include "core/fleet/vitals.h"
#include "core/store/disk/location.h"
#include "core/store/ops/fleet.h"
#include "features/health/health.h"
#include "features/notifications/channel.h"

static void put_head(struct buf *out, const char *name, const char *type, const char *help)
{
    buf_printf(out, "# HELP yizhan_%s %s\n# TYPE yizhan_%s %s\n", name, help, name, type);
}

static void put_one(struct buf *out, const char *name, const char *type, const char *help,
                    int64_t value)
{
    put_head(out, name, type, help);
    buf_printf(out, "yizhan_%s %" PRId64 "\n", name, value);
}

static void put_ops(struct buf *out, const struct op_tally *tally)
{
    put_head(out, "ops_total", "counter", "Ops by kind and first verdict.");
    for (int kind = 0; kind <= OP_KIND_COUNT; kind++) {
        const char *word = kind < OP_KIND_COUNT ? op_kind_word((enum op_kind)kind) : "other";
        for (int code = 0; code < GAUGE_VERDICTS; code++) {
            if (tally->counts[kind][code] > 0) {
                buf_printf(out, "yizhan_ops_total{kind=\"%s\",verdict=\"%s\"} %" PRId64 "\n", word,
                           verdict_code_word((enum verdict_code)code), tally->counts[kind][code]);
            }
        }
    }
}

/* Batches as a Prometheus histogram, whose buckets count everything up to their bound. */
static void put_batches(struct buf *out, const struct shell_figures *shell)
{
    uint64_t upto = 0;
    put_head(out, "batch_requests", "histogram", "Requests answered by one commit.");
    for (int i = 0; i < SHELL_BUCKETS; i++) {
        upto += shell->batches[i];
        if (i < SHELL_BUCKETS - 1) {
            buf_printf(out, "yizhan_batch_requests_bucket{le=\"%d\"} %" PRIu64 "\n", 1 << i, upto);
        } else {
            buf_printf(out, "yizhan_batch_requests_bucket{le=\"+Inf\"} %" PRIu64 "\n", upto);
        }
    }
    buf_printf(out, "yizhan_batch_requests_sum %" PRIu64 "\n", shell->requests);
    buf_printf(out, "yizhan_batch_requests_count %" PRIu64 "\n", upto);
}

static void put_shell(struct buf *out, const struct shell_figures *shell)
{
    put_batches(out, shell);
    put_head(out, "step_seconds", "summary", "Time of the writer's steps, commits in it.");
    buf_printf(out, "yizhan_step_seconds_sum %.6f\n", (double)shell->step_us / 1e6);
    buf_printf(out, "yizhan_step_seconds_count %" PRIu64 "\n", shell->steps);
    put_one(out, "turned_away_total", "counter", "Requests refused because the queue was full.",
            (int64_t)shell->turned_away);
    put_one(out, "queue", "gauge", "Requests that wait for the next commit.",
            (int64_t)shell->queued);
    put_one(out, "held", "gauge", "Requests held until there is something to say.",
            (int64_t)shell->held);
    put_one(out, "writes_fail", "gauge", "1 while nothing can be committed.", shell->is_failing);
}

static void put_answers(struct buf *out, const struct http_counts *counts)
{
    put_head(out, "http_answers_total", "counter", "HTTP answers by the class of their status.");
    for (int i = 1; i < HTTP_CLASSES; i++) {
        buf_printf(out, "yizhan_http_answers_total{class=\"%dxx\"} %" PRIu64 "\n", i,
                   counts->answers[i]);
    }
}

static void put_sender(struct buf *out, const struct sender_figures *sender)
{
    put_head(out, "message_tries_total", "counter", "Tries to send, by service and outcome.");
    for (int kind = 0; kind < MESSAGING_KIND_COUNT; kind++) {
        for (int outcome = 0; outcome < MESSAGING_OUTCOME_COUNT; outcome++) {
            buf_printf(out, "yizhan_message_tries_total{kind=\"%s\",outcome=\"%s\"} %" PRIu64 "\n",
                       messaging_kind_name((enum messaging_kind)kind),
                       messaging_outcome_name((enum messaging_outcome)outcome),
                       sender->tries[kind][outcome]);
        }
    }
    put_one(out, "messages_under_way", "gauge", "Messages that wait for a service's answer.",
            (int64_t)sender->under_way);
}

static void put_channels(struct buf *out, struct arena *arena, struct store *reader)
{
    struct channel *channels = NULL;
    size_t n = channel_list(reader, NULL, arena, &channels);
    put_head(out, "channel_failing", "gauge", "1 while a channel cannot deliver its messages.");
    for (size_t i = 0; i < n; i++) {
        buf_printf(out, "yizhan_channel_failing{channel=\"%s\",kind=\"%s\"} %d\n", channels[i].id,
                   messaging_kind_name(channels[i].kind), channels[i].failing_since != 0);
    }
}

static void put_figures(struct buf *out, const struct gauges *figures)
{
    put_one(out, "revision", "gauge", "The content revision in force.", figures->revision);
    put_one(out, "feed_head", "counter", "The last seq of the feed.", figures->feed_head);
    put_one(out, "runs_total", "counter", "Starts of the hub.", figures->runs);
    put_one(out, "last_backup_timestamp_seconds", "gauge", "The last checked copy; 0: none.",
            figures->backed_up_at);
    put_one(out, "waiting_ops", "gauge", "Ops about tickets that have not arrived.",
            figures->waiting_ops);
    put_one(out, "open_calls", "gauge", "Calls of visitors to the desk that stand.",
            figures->open_calls);
    put_one(out, "open_requests", "gauge", "Requests not settled.", figures->open_requests);
    put_one(out, "overdue_requests", "gauge", "Requests past their due time.",
            figures->overdue_requests);
    put_one(out, "envelopes", "gauge", "Personal parts not erased yet.", figures->envelopes);
    put_head(out, "staff_items", "gauge", "Things that staff must look at.");
    bool has_parked = false;
    for (size_t i = 0; i < figures->staff_len; i++) {
        const struct gauge_staff *staff = &figures->staff[i];
        has_parked = has_parked || str_equal(staff->kind, "parked");
        buf_printf(out, "yizhan_staff_items{kind=\"%s\"} %" PRId64 "\n", staff->kind, staff->items);
    }
    if (!has_parked) { /* what an alarm watches must be there from the start */
        buf_puts(out, "yizhan_staff_items{kind=\"parked\"} 0\n");
    }
}

/* Prometheus wants the lines of a family together, so each has a buffer until all are through. */
enum family { CONTACT, INFO, DISK, CLOCK, QUEUE, TOUCH, FAMILIES };
static const struct {
    const char *name, *help;
} families[FAMILIES] = {
    [CONTACT] = {"kiosk_last_contact_timestamp_seconds", "When an active kiosk was last heard of."},
    [INFO] = {"kiosk_info", "Its version, and its printers as it saw them last."},
    [DISK] = {"kiosk_disk_free_bytes", "Room on the disk of its data."},
    [CLOCK] = {"kiosk_clock_ahead_seconds", "Its clock less the hub's."},
    [QUEUE] = {"kiosk_queue", "Ops that it had still to send."},
    [TOUCH] = {"kiosk_last_touch_timestamp_seconds", "When it was used; 0: before its start."},
};

struct kiosks {
    struct store *store;
    struct arena *arena;
    struct buf lines[FAMILIES];
};

static void put_line(struct kiosks *kiosks, enum family family, const struct kiosk_row *kiosk,
                     const char *labels, int64_t value)
{
    buf_printf(&kiosks->lines[family], "yizhan_%s{kiosk=\"%s\",station=\"%s\"%s} %" PRId64 "\n",
               families[family].name, kiosk->id, kiosk->station, labels, value);
}

static void put_kiosk(void *ctx, const struct fleet_status *status)
{
    struct kiosks *kiosks = ctx;
    const struct kiosk_row *kiosk = &status->kiosk;
    struct vitals vitals;
    if (!kiosk->is_active) {
        return;
    }
    put_line(kiosks, CONTACT, kiosk, "", status->last_contact);
    if (!vitals_read(kiosks->store, kiosk->id, &vitals)) {
        return;
    }
    put_line(kiosks, INFO, kiosk,
             arena_printf(kiosks->arena, ",version=\"%s\",printer=\"%s\",desk_printer=\"%s\"",
                          vitals.version, vitals.printer, vitals.desk_printer),
             1);
    if (vitals.disk_free >= 0) {
        put_line(kiosks, DISK, kiosk, "", vitals.disk_free);
    }
    put_line(kiosks, CLOCK, kiosk, "", vitals.clock_ahead_s);
    put_line(kiosks, QUEUE, kiosk, "", vitals.queue);
    put_line(kiosks, TOUCH, kiosk, "", vitals.touched_at);
}

static void put_kiosks(struct buf *out, struct arena *arena, struct store *reader)
{
    struct kiosks kiosks = {.store = reader, .arena = arena};
    fleet_each(reader, put_kiosk, &kiosks);
    for (int i = 0; i < FAMILIES; i++) {
        put_head(out, families[i].name, "gauge", families[i].help);
        buf_append(out, kiosks.lines[i].data, kiosks.lines[i].len);
        buf_fini(&kiosks.lines[i]);
    }
}

/* Only a kiosk's lost tickets take several findings, and those are neighbours. */
static bool is_repeated(const struct health *health, size_t i)
{
    const struct health_finding *one = &health->findings[i];
    return i > 0 && one[-1].check == one->check && str_equal(one[-1].subject, one->subject) &&
           str_equal(one[-1].trouble, one->trouble);
}

static void put_health(struct buf *out, const struct health *health)
{
    put_head(out, "health", "gauge", "Each health check: 0 is good, 1 a warning and 2 a problem.");
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (!is_repeated(health, i)) {
            buf_printf(
                out,
                "yizhan_health{check=\"%s\",trouble=\"%s\",subject=\"%s\",station=\"%s\"} %d\n",
                health_check_id(one->check), one->trouble, one->subject, one->station,
                (int)one->level);
        }
    }
    put_head(out, "kiosk_trouble", "gauge", "1 for each thing about a kiosk that needs a person.");
    for (size_t i = 0; i < health->n; i++) {
        const struct health_finding *one = &health->findings[i];
        if (one->check == HEALTH_KIOSK && one->level != HEALTH_GOOD && !is_repeated(health, i)) {
            buf_printf(out, "yizhan_kiosk_trouble{kiosk=\"%s\",station=\"%s\",trouble=\"%s\"} 1\n",
                       one->subject, one->station, one->trouble);
        }
    }
    int64_t free_bytes = location_is_postgres(health->db) ? -1 : file_disk_free(health->db);
    if (free_bytes >= 0) {
        put_one(out, "disk_free_bytes", "gauge", "Room on the database's disk.", free_bytes);
    }
}

const char *metrics_text(struct arena *arena, struct store *reader, struct op_count *ops,
                         const struct shell_figures *shell, const struct sender_figures *sender,
                         const struct http_counts *counts, instant now)
{
    struct gauges figures;
    struct op_tally tally;
    enum status counted = op_count_read(ops, reader, &tally);
    if ((counted != OK && counted != ERR_BUSY) || gauges_read(reader, now, &figures) != OK) {
        return NULL;
    }
    struct buf out = {0};
    if (counted == OK) {
        put_ops(&out, &tally);
    } else {
        buf_printf(&out, "# The ops are still being counted; ask again in a few seconds.\n");
    }
    put_answers(&out, counts);
    put_shell(&out, shell);
    put_sender(&out, sender);
    put_channels(&out, arena, reader);
    put_figures(&out, &figures);
    put_kiosks(&out, arena, reader);
    struct health health = {
        .store = reader, .arena = arena, .now = now, .lang = &(enum lang){LANG_EN}};
    health_judge(&health, HEALTH_OF_ALL);
    put_health(&out, &health);
    const char *text = arena_strndup(arena, out.data, out.len);
    buf_fini(&out);
    return text;
}
