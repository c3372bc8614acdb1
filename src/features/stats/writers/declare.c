/* cairo 1.16 writes a PDF's structure, but not that it has one, nor its language, nor one element
 * around all pages; and who reads it aloud goes by these. They are added as an incremental update
 * (ISO 32000, 7.5.6): cairo's root of the structure becomes that element under a new root, and the
 * catalogue is written once more. */
#include <stdlib.h>
#include <string.h>

#include "base/str.h"
#include "features/stats/writers/writers.h"

/* What is looked for comes behind all streams, so no NUL lies in it. */
static const char *find_last(const struct buf *pdf, const char *text)
{
    for (size_t at = pdf->len; at-- > 0;) {
        if (str_starts(pdf->data + at, text)) {
            return pdf->data + at;
        }
    }
    return "";
}

/* A copy of what stands between the two; "": they are not there. */
static const char *between(const char *text, const char *from, const char *to, struct arena *arena)
{
    const char *first = strstr(text, from);
    const char *end = first != NULL ? strstr(first += strlen(from), to) : NULL;
    return end != NULL ? arena_strndup(arena, first, (size_t)(end - first)) : "";
}

/* 0: there is none. */
static long number_after(const char *text, const char *key)
{
    const char *at = strstr(text, key);
    return at != NULL ? strtol(at + strlen(key), NULL, 10) : 0;
}

static const char *dictionary_of(const struct buf *pdf, long object, struct arena *arena)
{
    return between(find_last(pdf, arena_printf(arena, "\n%ld 0 obj\n", object)), "<<", "endobj",
                   arena);
}

static void begin_object(struct buf *pdf, long object, struct buf *table)
{
    buf_printf(table, "%ld 1\n%010zu 00000 n \n", object, pdf->len);
    buf_printf(pdf, "%ld 0 obj\n<< ", object);
}

bool pdf_declare(struct buf *pdf, enum lang lang, struct arena *arena)
{
    const char *trailer = find_last(pdf, "trailer\n<<");
    long root = number_after(trailer, "/Root "), info = number_after(trailer, "/Info ");
    long size = number_after(trailer, "/Size "), before = number_after(trailer, "startxref");
    const char *catalogue = dictionary_of(pdf, root, arena);
    long pages = number_after(catalogue, "/Pages "),
         outlines = number_after(catalogue, "/Outlines ");
    long document = number_after(catalogue, "/StructTreeRoot ");
    const char *structure = dictionary_of(pdf, document, arena);
    const char *children = between(structure, "/K [", "]", arena);
    long parents = number_after(structure, "/ParentTree ");
    if (info == 0 || size == 0 || before == 0 || pages == 0 || outlines == 0 || parents == 0 ||
        children[0] == '\0') {
        return false;
    }
    struct buf table = {0};
    begin_object(pdf, document, &table);
    buf_printf(pdf, "/Type /StructElem /S /Document /P %ld 0 R /K [%s] >>\nendobj\n", size,
               children);
    begin_object(pdf, root, &table);
    buf_printf(pdf,
               "/Type /Catalog /Pages %ld 0 R /Outlines %ld 0 R /StructTreeRoot %ld 0 R\n"
               "/MarkInfo << /Marked true >> /Lang (%s)\n"
               "/ViewerPreferences << /DisplayDocTitle true >> >>\nendobj\n",
               pages, outlines, size, lang == LANG_ZH ? "zh-CN" : "en");
    begin_object(pdf, size, &table);
    buf_printf(pdf, "/Type /StructTreeRoot /ParentTree %ld 0 R /K %ld 0 R >>\nendobj\n", parents,
               document);
    buf_printf(pdf,
               "xref\n0 1\n0000000000 65535 f \n%strailer\n"
               "<< /Size %ld /Root %ld 0 R /Info %ld 0 R /Prev %ld >>\nstartxref\n%zu\n%%%%EOF\n",
               table.data, size + 1, root, info, before, pdf->len);
    buf_fini(&table);
    return true;
}
