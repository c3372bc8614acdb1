/* Reads and tidies the free text that staff have typed into a form on a request's page. */
#include <string.h>

#include "hub/form/form.h"
#include "hub/web/requests/parts.h"

const char *request_take_words(const struct turn *turn, const char *name)
{
    char *words = arena_alloc(turn->arena, NOTE_MAX + 1);
    if (!form_take(turn->request->form, name, words, NOTE_MAX + 1)) {
        return nullptr;
    }
    words += strspn(words, " \n");
    for (size_t len = strlen(words); len > 0 && strchr(" \n", words[len - 1]) != nullptr; len--) {
        words[len - 1] = '\0';
    }
    return words;
}
