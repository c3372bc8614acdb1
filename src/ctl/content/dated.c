/* load --from, --until: what files change, as publications that begin and end on their days. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "core/i18n/msg/ctl.h"
#include "core/i18n/msg/studio.h"
#include "core/parse/value.h"
#include "ctl/content/publishing.h"
#include "service/registry/features.h"

/* ---- days ---- */

/* As in the files; without a year it is the next such day. */
static bool read_day(struct arena *arena, const char *text, day_number least, day_number *out)
{
    day_number day = 0;
    bool has_year = false;
    bool is_read = typed_date(typed_word(arena, text), least, &day, &has_year) == TYPED_READ;
    *out = is_read ? day : 0;
    return is_read;
}

static int take_day(struct publishing *publishing, const char *option, const char *text,
                    day_number least, day_number *out)
{
    char first[DATE_TEXT_SIZE];
    date_write(least, first);
    *out = 0;
    if (text == NULL || (read_day(&publishing->arena, text, least, out) && *out >= least)) {
        return EXIT_SUCCESS;
    }
    return options_complain(publishing->program, "%s",
                            *out == 0 ? SAY(publishing, MSG_LOAD_NO_DATE, option, text)
                                      : SAY(publishing, MSG_LOAD_DATE_OVER, option, text, first));
}

int dated_take_span(struct publishing *publishing, const char *from, const char *until,
                    struct dated_span *out)
{
    day_number today = day_of_instant(publishing->now);
    *out = (struct dated_span){0};
    int wrong = take_day(publishing, "--from", from, today, &out->first);
    out->first = out->first > today ? out->first : 0;
    return wrong != EXIT_SUCCESS ? wrong
                                 : take_day(publishing, "--until", until,
                                            out->first != 0 ? out->first : today, &out->last);
}

const char *dated_words(struct publishing *publishing, instant starts_at, instant ends_at)
{
    struct wording wording = telling_wording(publishing, NULL);
    const char *parts[2];
    size_t n = 0;
    if (starts_at != 0) {
        parts[n++] =
            SAY(publishing, MSG_STUDIO_BEGINS, words_of_day(&wording, day_of_instant(starts_at)));
    }
    if (ends_at != 0) {
        parts[n++] =
            SAY(publishing, MSG_STUDIO_ENDS, words_of_day(&wording, day_of_instant(ends_at - 1)));
    }
    return n > 0 ? text_join(&publishing->arena, publishing->lang, parts, n) : "";
}

/* ---- publications ---- */

int dated_submit(struct publishing *publishing, enum op_kind kind, json_t *body, struct op_id *id)
{
    struct ctl *ctl = &publishing->ctl;
    struct apply_context context = {.arrived_at = ctl->env.wall(ctl->env.ctx), .by_staff = true};
    struct verdict verdict = {0};
    json_object_set_new(body, "by",
                        json_string(publishing->by != NULL ? publishing->by : "yizhanctl"));
    char *text = json_dumps(body, JSON_COMPACT);
    enum status status = store_submit(ctl->store, kind, text, NULL, &context, id, &verdict);
    free(text);
    json_decref(body);
    if (status == OK && verdict.code != VERDICT_ACCEPTED) {
        return publishing_fail(
            publishing, verdict.reason == REASON_UNSOUND
                            ? SAY_PLAIN(publishing, MSG_LOAD_UNSOUND)
                            : SAY(publishing, MSG_LOAD_REFUSED, reason_word(verdict.reason)));
    }
    status = status == OK ? revision_follow(ctl->store) : status;
    return status == OK ? EXIT_SUCCESS
                        : publishing_fail(publishing, status == ERR_LIMIT
                                                          ? SAY_PLAIN(publishing, MSG_LOAD_TOO_MUCH)
                                                          : SAY(publishing, MSG_LOAD_NOT_STORED,
                                                                status_text(status)));
}

struct plan {
    json_t *edits; /* by station */
    instant starts_at, ends_at;
    struct op_id *ids; /* one for each of them */
};

static int submit(struct publishing *publishing, void *ctx, bool is_trial)
{
    struct plan *plan = ctx;
    const char *station;
    json_t *edits;
    size_t n = 0;
    json_object_foreach(plan->edits, station, edits)
    {
        json_t *body = json_pack("{s:s, s:o, s:I, s:I}", "station", station, "edits",
                                 edits_shorten(mechanisms, edits), "starts_at",
                                 (json_int_t)(is_trial ? 0 : plan->starts_at), "ends_at",
                                 (json_int_t)plan->ends_at);
        int wrong = dated_submit(publishing, OP_EDIT, body, &plan->ids[n++]);
        if (wrong != EXIT_SUCCESS) {
            return wrong;
        }
    }
    return EXIT_SUCCESS;
}

/* What counts for all goes with the first station that has edits, else with the first of all. The
 * caller's. */
static json_t *sort_by_station(const json_t *copy, const json_t *edits)
{
    json_t *sorted = json_object(), *stations = copy_list(copy, "station");
    const char *first = json_word(json_array_get(stations, 0), "id");
    for (size_t i = json_array_size(edits); i-- > 0;) {
        struct edit edit = edit_at(edits, i);
        const char *whose = edit_station(copy, &edit);
        first = whose != NULL && whose[0] != '\0' ? whose : first;
    }
    for (size_t i = 0; i < json_array_size(edits); i++) {
        struct edit edit = edit_at(edits, i);
        const char *whose = edit_station(copy, &edit);
        whose = whose != NULL && whose[0] != '\0' ? whose : first;
        if (json_object_get(sorted, whose) == NULL) {
            json_object_set_new(sorted, whose, json_array());
        }
        edit_append(json_object_get(sorted, whose), &edit);
    }
    json_decref(stations);
    return sorted;
}

static int publish(struct publishing *publishing, const char *dir, const json_t *copy,
                   const json_t *edits, struct dated_span span)
{
    struct plan plan = {.edits = sort_by_station(copy, edits),
                        .starts_at = span.first != 0 ? instant_of_day(span.first, 0) : 0,
                        .ends_at = span.last != 0 ? instant_of_day(span.last + 1, 0) : 0};
    size_t n = json_object_size(plan.edits);
    const char *when = dated_words(publishing, plan.starts_at, plan.ends_at);
    plan.ids = arena_array(&publishing->arena, n, sizeof *plan.ids);
    int wrong = publishing_carry_out(
        publishing, &(struct deed){submit, &plan, when[0] != '\0' ? when : NULL, plan.starts_at});
    json_decref(plan.edits);
    if (wrong != EXIT_SUCCESS || publishing->is_dry) {
        return wrong;
    }
    for (size_t i = 0; i < n; i++) {
        char id[PUBLICATION_ID_SIZE];
        hex_encode(plan.ids[i].bytes, OP_ID_SIZE, id);
        id[PUBLICATION_SHORT] = '\0';
        printf("%s\n",
               SAY(publishing, span.first != 0 ? MSG_LOAD_PLANNED : MSG_LOAD_PUBLISHED, id));
    }
    if (span.first != 0) {
        printf("%s\n", SAY(publishing, MSG_LOAD_AHEAD, dir));
    }
    publishing_print_slips(publishing);
    return EXIT_SUCCESS;
}

int dated_load(struct publishing *publishing, const char *dir, const struct content_row *rows,
               size_t n, struct dated_span span)
{
    json_t *in_force = telling_read_copy(publishing), *read = copy_of_rows(rows, n);
    json_t *before = copy_within(in_force, read), *after = copy_within(read, read);
    struct differences differences = differences_to_publish(mechanisms, before, after);
    int wrong;
    json_object_update_missing(after, before);
    if (json_array_size(differences.others) > 0) {
        enum { LINES_MOST = 40 };
        fputs(telling_some(publishing, after, (struct differences){.others = differences.others},
                           LINES_MOST),
              stderr);
        wrong = publishing_fail(publishing, SAY(publishing, MSG_LOAD_NOT_DAILY, dir));
    } else if (json_array_size(differences.daily) == 0) {
        wrong = publishing_fail(publishing, SAY(publishing, MSG_LOAD_NOTHING_TO_PLAN, dir));
    } else {
        wrong = publish(publishing, dir, before, differences.daily, span);
    }
    differences_fini(&differences);
    json_decref(after);
    json_decref(before);
    json_decref(read);
    json_decref(in_force);
    return wrong;
}
