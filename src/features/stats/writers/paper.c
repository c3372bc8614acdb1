#include "features/stats/writers/paper.h"

#include <string.h>

#include "base/utf8.h"
#include "features/stats/writers/type.h"
#include "features/stats/writers/writers.h"

void press_fini(struct press *press)
{
    type_close(press->type);
    press->type = NULL;
}

enum status paper_write(struct press *press, const struct document *document,
                        enum paper_format format, struct buf *out)
{
    if (format == FORMAT_CSV) {
        csv_write(&document->list, out);
        return OK;
    }
    if (format == FORMAT_XLSX) {
        return xlsx_write(document, out);
    }
    enum status status = press->type == NULL ? type_open(&press->type) : OK;
    return status == OK ? pdf_write(press->type, document, out) : status;
}

const char *paper_type(enum paper_format format)
{
    static const char *const types[PAPER_FORMATS] = {
        [FORMAT_PDF] = "application/pdf",
        [FORMAT_XLSX] = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        [FORMAT_CSV] = "text/csv; charset=utf-8"};
    return types[format];
}

const char *paper_file_name(const struct document *document, enum paper_format format,
                            struct arena *arena)
{
    char *name = arena_printf(arena, "%s.%s", document->title, paper_format_word(format));
    utf8_strip_controls(name, false);
    for (char *at = name; (at = strpbrk(at, "\\/:*?\"<>|")) != NULL;) {
        *at = '-';
    }
    return name;
}
