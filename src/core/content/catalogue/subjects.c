#include "core/content/catalogue/subjects.h"

#include "core/content/catalogue/catalogue_read.h"

#define LOG_MODULE "content"
#include "base/log.h"

struct subject *subjects_read(const struct catalogue *catalogue, const char *station,
                              struct arena *arena, size_t *n)
{
    struct subject *list = arena_array(arena, catalogue->subject_rows_len, sizeof *list);
    *n = 0;
    for (size_t i = 0; i < catalogue->subject_rows_len; i++) {
        char why[256] = "it is no JSON object";
        struct reader reader = {.arena = arena,
                                .kind = content_kind_word(CONTENT_SUBJECT),
                                .id = "",
                                .why = why,
                                .why_size = sizeof why};
        json_auto_t *row = json_loads(catalogue->subject_rows[i], 0, nullptr);
        struct subject *subject = &list[*n];
        reader.id = subject->id = read_string(&reader, row, "id");
        subject->offered_as = read_string(&reader, row, "offered_as");
        subject->leads_to = read_string(&reader, row, "leads_to");
        const struct request_kind *form =
            catalogue_find_offered(catalogue, subject->leads_to, station);
        subject->leads_to = form != nullptr ? form->id : subject->leads_to;
        subject->words.zh = read_string(&reader, row, "zh");
        subject->words.en = read_string(&reader, row, "en");
        subject->hints = read_string(&reader, row, "hints");
        subject->pairs = read_strings(&reader, row, "pairs", &subject->pairs_len);
        const char *of = read_string(&reader, row, "station");
        if (!json_is_object(row) || reader.has_failed) {
            LOG_WARN("skipped a subject of the search's vocabulary: %s", why);
        } else if (catalogue_is_for(of, station)) {
            (*n)++;
        }
    }
    return list;
}
