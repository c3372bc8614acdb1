#include "kiosk/transcripts/paper.h"

#include <stdint.h>
#include <string.h>

#include "base/buf.h"
#include "base/file.h"
#include "base/scope.h"
#include "base/str.h"
#include "base/utf8.h"

static const char legend[] =
    "Each errand begins with ##. Each line is one screen with all its pages, or a slip.\n"
    "Header, bottom bar and keyboards are left out, and so are an activity's later dates.\n"
    "Unless a line gives another time, it is Tuesday, 24 November 2026, 14:32.\n"
    "The visitor types ABC or LELE, and staff write NOTE.\n"
    "A state that begins with \"or\" belongs to another ticket with the same answers.\n"
    "  |        parts two things on the screen     [words]  a button; [-words] is greyed out\n"
    "  ○        a choice                           → words  the visitor touches this\n"
    "  §5       names a screen                     = §5 §6  these screens again\n"
    "  ~§5      a screen like §5. \"…\" stands for things that §5 says too, or that this\n"
    "           errand's ticket has said before\n"
    "  words~   the beginning of a sentence that this errand has already given";

struct transcript *paper_begin(struct paper *paper, enum volume volume, const char *title)
{
    struct transcript **end = &paper->transcripts;
    while (*end != nullptr) {
        end = &(*end)->next;
    }
    *end = arena_array(&paper->arena, 1, sizeof **end);
    **end = (struct transcript){.volume = volume, .title = arena_strdup(&paper->arena, title)};
    return *end;
}

struct passage *paper_add_passage(struct paper *paper, struct transcript *to, const char *label)
{
    struct passage **end = &to->passages;
    while (*end != nullptr) {
        end = &(*end)->next;
    }
    *end = arena_array(&paper->arena, 1, sizeof **end);
    **end = (struct passage){.label = arena_strdup(&paper->arena, label), .key = ""};
    return *end;
}

void paper_add_phrase(struct paper *paper, struct passage *to, const char *text)
{
    struct phrase **end = &to->phrases;
    while (*end != nullptr) {
        end = &(*end)->next;
    }
    *end = arena_array(&paper->arena, 1, sizeof **end);
    **end = (struct phrase){.text = arena_strdup(&paper->arena, text)};
}

bool passage_has(const struct passage *passage, const char *text, size_t n)
{
    for (const struct phrase *at = passage->phrases; at != nullptr && n-- > 0; at = at->next) {
        if (str_equal(at->text, text)) {
            return true;
        }
    }
    return false;
}

size_t passage_len(const struct passage *passage)
{
    size_t n = 0;
    for (const struct phrase *at = passage->phrases; at != nullptr; at = at->next) {
        n++;
    }
    return n;
}

/* Counts the bytes of the phrases that `passage` shares with `other`. */
static size_t count_shared(const struct passage *passage, const struct passage *other)
{
    size_t bytes = 0;
    for (const struct phrase *at = passage->phrases; at != nullptr; at = at->next) {
        bytes += passage_has(other, at->text, SIZE_MAX) ? strlen(at->text) : 0;
    }
    return bytes;
}

static bool is_same(const struct passage *passage, const struct passage *other)
{
    const struct phrase *a = passage->phrases, *b = other->phrases;
    for (; a != nullptr && b != nullptr && str_equal(a->text, b->text); a = a->next, b = b->next) {
    }
    return a == nullptr && b == nullptr;
}

/* Searches the list `earlier` for passages with the same label. Sets `passage->same` to an
 * identical one, or else `passage->model` to the most similar one, if any is similar enough. */
static void find_model(struct passage *earlier, struct passage *passage)
{
    size_t most = count_shared(passage, passage) / 4;
    for (; earlier != nullptr && passage->same == nullptr; earlier = earlier->next_new) {
        if (!str_equal(earlier->label, passage->label)) {
            continue;
        }
        size_t shared = earlier->model == nullptr ? count_shared(passage, earlier) : 0;
        if (is_same(passage, earlier)) {
            passage->same = earlier;
        } else if (shared > most) {
            passage->model = earlier;
            most = shared;
        }
    }
    struct passage *referred = passage->same != nullptr ? passage->same : passage->model;
    if (referred != nullptr) {
        referred->is_referred_to = true;
    }
}

static bool is_ticket(const struct passage *passage)
{
    return str_starts(passage->label, "ticket,");
}

/* Returns whether `text` may be left out when `now`, a later view of a ticket's page, is written.
 * It may if every ticket page in the transcript has the text, or if the first one has it and `now`
 * repeats most of that page. */
static bool is_repeated_on_ticket(const struct transcript *transcript, const struct passage *now,
                                  const char *text)
{
    const struct passage *first = nullptr;
    bool is_everywhere = true;
    for (const struct passage *at = transcript->passages; at != nullptr; at = at->next) {
        is_everywhere = is_everywhere && (!is_ticket(at) || passage_has(at, text, SIZE_MAX));
        first = first == nullptr && is_ticket(at) ? at : first;
    }
    return is_ticket(now) && now != first && passage_has(first, text, SIZE_MAX) &&
           (is_everywhere || count_shared(first, now) * 3 > count_shared(first, first) * 2);
}

static bool was_given(const struct transcript *transcript, const struct passage *now,
                      const char *text)
{
    const struct passage *at = transcript->passages;
    while (at != now && !passage_has(at, text, SIZE_MAX)) {
        at = at->next;
    }
    return at != now;
}

static void put_beginning(const char *text, struct buf *out)
{
    constexpr int KEPT_BYTES = 21;
    constexpr int WORTH_BYTES = 9;
    size_t len = strlen(text), at = 0;
    if (len < KEPT_BYTES + WORTH_BYTES) {
        buf_puts(out, text);
        return;
    }
    while (at < KEPT_BYTES) {
        size_t bytes = 0;
        (void)utf8_next(text + at, len - at, &bytes);
        at += bytes;
    }
    buf_printf(out, "%.*s~", (int)at, text);
}

static void put_phrases(const struct transcript *transcript, const struct passage *passage,
                        struct buf *out)
{
    const struct passage *model = passage->model;
    bool is_skipping = false;
    for (const struct phrase *at = passage->phrases; at != nullptr; at = at->next) {
        bool is_known = model != nullptr && (passage_has(model, at->text, SIZE_MAX) ||
                                             is_repeated_on_ticket(transcript, passage, at->text));
        if (!is_known || !is_skipping) {
            const char *separator = is_known || is_skipping ? " " : " | ";
            buf_puts(out, at == passage->phrases ? ": " : separator);
        }
        if (is_known) {
            buf_puts(out, is_skipping ? "" : "…");
        } else if (model != nullptr && was_given(transcript, passage, at->text)) {
            put_beginning(at->text, out);
        } else {
            buf_puts(out, at->text);
        }
        is_skipping = is_known;
    }
}

static void put_transcript(const struct transcript *transcript, int *numbers, struct buf *out)
{
    bool is_repeating = false;
    buf_printf(out, "\n\n## %s", transcript->title);
    for (struct passage *passage = transcript->passages; passage != nullptr;
         passage = passage->next) {
        if (passage->same != nullptr) {
            buf_printf(out, "%s §%d", is_repeating ? "" : "\n=", passage->same->number);
        } else if (passage->phrases == nullptr) {
            buf_printf(out, "\n-- %s", passage->label);
        } else {
            buf_putc(out, '\n');
            if (passage->is_referred_to) {
                passage->number = ++*numbers;
                buf_printf(out, "§%d ", passage->number);
            }
            buf_puts(out, passage->label);
            if (passage->model != nullptr) {
                buf_printf(out, " ~§%d", passage->model->number);
            }
            put_phrases(transcript, passage, out);
        }
        is_repeating = passage->same != nullptr;
    }
}

static void put_volume(struct paper *paper, enum volume volume, struct buf *out)
{
    struct passage *earlier = nullptr;
    int numbers = 0;
    for (const struct transcript *one = paper->transcripts; one != nullptr; one = one->next) {
        for (struct passage *at = one->passages; at != nullptr && one->volume == volume;
             at = at->next) {
            if (at->phrases == nullptr) {
                continue;
            }
            find_model(earlier, at);
            if (at->same == nullptr) {
                at->next_new = earlier;
                earlier = at;
            }
        }
    }
    buf_puts(out, legend);
    for (const struct transcript *one = paper->transcripts; one != nullptr; one = one->next) {
        if (one->volume == volume) {
            put_transcript(one, &numbers, out);
        }
    }
    buf_putc(out, '\n');
}

bool paper_transcribe(struct paper *paper, const char *folder, const char *language)
{
    static const char *const names[VOLUME_COUNT] = {"requests", "bookings", "things", "pages"};
    bool is_written = true;
    for (int i = 0; i < VOLUME_COUNT && is_written; i++) {
        SCOPED_BUF out = {};
        put_volume(paper, (enum volume)i, &out);
        const char *path = arena_printf(&paper->arena, "%s/%s-%s.txt", folder, language, names[i]);
        is_written = file_replace(path, out.data, out.len, 0644) == OK;
    }
    return is_written;
}
