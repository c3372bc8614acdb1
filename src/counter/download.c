/* Papers as files: a paper's page of the ledger (reports/order.h), with a format's ending. */
#include <ctype.h>
#include <string.h>

#include "base/str.h"
#include "counter/counter_private.h"
#include "paper/paper.h"

/* Of reports/MONTHS/KIND[/ID[/…]]. False: it is no paper's path. */
static bool take_order(const char *path, struct arena *arena, struct paper_order *order)
{
    char *months = arena_strdup(arena, path + strlen(REPORTS_WORD "/"));
    char *paper = strchr(months, '/');
    if (paper == NULL) {
        return false;
    }
    *paper++ = '\0';
    char *id = strchr(paper, '/'), *rest = id != NULL ? strchr(id + 1, '/') : NULL;
    if (rest != NULL) {
        *rest = '\0';
    }
    return months_parse(months, &order->months) && paper_order_parse(paper, order);
}

void download_offer(struct turn *turn, struct ledger_page *page)
{
    static const enum msg labels[PAPER_FORMATS] = {MSG_PAPER_GET_PDF, MSG_PAPER_GET_XLSX,
                                                   MSG_PAPER_GET_CSV};
    struct paper_order order = {0};
    if (!str_starts(page->path, REPORTS_WORD "/") || !take_order(page->path, turn->arena, &order)) {
        return;
    }
    struct outline_part *parts =
        arena_array(turn->arena, page->outline.n + PAPER_FORMATS, sizeof *parts);
    size_t n = 0;
    for (size_t i = 0; i < page->outline.n; i++) {
        const struct outline_part *part = &page->outline.parts[i];
        if (part->id == NULL || !str_equal(part->id, REPORTS_AT_PC)) {
            parts[n++] = *part;
            continue;
        }
        for (enum paper_format format = 0; format < PAPER_FORMATS; format++) {
            const char *word = paper_format_word(format);
            if (paper_kind_has(order.kind, format)) {
                parts[n++] = (struct outline_part){
                    .kind = OUTLINE_ROW,
                    .id = arena_printf(turn->arena, "paper.%s", word),
                    .icon = format == FORMAT_PDF ? "print" : "table",
                    .label = text_get(turn->lang, labels[format]),
                    .go = arena_printf(turn->arena, "%s.%s", page->path, word)};
            }
        }
    }
    page->outline.parts = parts;
    page->outline.n = n;
}

bool download_is_asked(const char *path)
{
    enum paper_format format = FORMAT_PDF;
    return str_starts(path, COUNTER_LEDGER "/" REPORTS_WORD "/") && paper_format_of(path, &format);
}

enum counter_next download_begin(struct turn *turn)
{
    const struct env *env = turn->counter->env;
    const char *asked = turn->request->path + strlen(COUNTER_LEDGER "/");
    const char *path = arena_strndup(turn->arena, asked, (size_t)(strrchr(asked, '.') - asked));
    struct counter_job *job = turn->job;
    /* The ledger says who has papers, and of which station. */
    struct ledger_page all = ledger_page_at(turn, REPORTS_WORD);
    struct paper_order order = {.store = turn->store,
                                .keys = turn->counter->keys,
                                .station = all.station,
                                .now = env->wall(env->ctx),
                                .lang = turn->lang};
    enum status status = ERR_NOT_FOUND;
    if (str_equal(all.path, REPORTS_WORD) && ledger_path_is_good(path) &&
        paper_format_of(asked, &order.format) && take_order(path, turn->arena, &order) &&
        order.months.first <= day_of_instant(order.now)) {
        job->format = order.format;
        status = paper_make(&order, &job->paper_arena, &job->paper);
    }
    if (status == OK) {
        return COUNTER_WRITES;
    }
    arena_fini(&job->paper_arena);
    ledger_show_refusal(turn, path,
                        status == ERR_NOT_FOUND ? 404
                        : status == ERR_LIMIT   ? 422
                                                : 503,
                        status == ERR_NOT_FOUND ? text_get(turn->lang, MSG_PAPER_NONE)
                                                : paper_why_not(&order, status, turn->arena));
    return COUNTER_ANSWERS;
}

/* RFC 6266 and 5987: the name in UTF-8, after one for who cannot read that. */
static const char *disposition_of(const struct counter_job *job, struct arena *arena)
{
    struct buf text = {0};
    buf_printf(&text, "attachment; filename=\"yizhan.%s\"; filename*=UTF-8''",
               paper_format_word(job->format));
    for (const char *at = paper_file_name(&job->paper, job->format, arena); *at != '\0'; at++) {
        unsigned char byte = (unsigned char)*at;
        if (byte < 0x80 && (isalnum(byte) || byte == '.' || byte == '-')) {
            buf_putc(&text, *at);
        } else {
            buf_printf(&text, "%%%02X", byte);
        }
    }
    const char *kept = arena_strdup(arena, text.data);
    buf_fini(&text);
    return kept;
}

void counter_write(struct counter_job *job, bool has_time, struct arena *arena,
                   struct counter_answer *answer)
{
    struct buf bytes = {0};
    if (has_time && paper_write(&job->paper, job->format, &bytes) == OK) {
        *answer = (struct counter_answer){
            .status = 200,
            .type = paper_type(job->format),
            .body = memcpy(arena_alloc(arena, bytes.len), bytes.data, bytes.len),
            .body_len = bytes.len,
            .disposition = disposition_of(job, arena)};
    } else {
        const char *why = text_get(job->lang, has_time ? MSG_PAPER_UNWRITTEN : MSG_PAPER_BUSY);
        *answer = (struct counter_answer){.status = has_time ? 500 : 503,
                                          .type = "text/plain; charset=utf-8",
                                          .body = why,
                                          .body_len = strlen(why)};
    }
    buf_fini(&bytes);
    arena_fini(&job->paper_arena);
    keys_wipe(job, sizeof *job);
}
