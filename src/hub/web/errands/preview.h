/* The preview of a spreadsheet of errands (guides to official procedures) that is being imported.
 * Private to this folder. */
#ifndef HUB_WEB_ERRANDS_PREVIEW_H
#define HUB_WEB_ERRANDS_PREVIEW_H

#include "features/errands/plan.h"
#include "hub/web/errands/errands.h"

/* The prefix of a form field that answers one of the import's questions. The answer's name follows
 * it. */
#define ERRANDS_ANSWER "a."

struct list_preview {
    struct turn *turn;
    bool is_for_all, adds_tile;
    /* the key of the row that staff have opened to correct any of its texts, or "" */
    const char *opened;
    struct errand_list list;
    /* the planned changes; zeroed while the import has an error or an unanswered question */
    struct errand_plan plan;
    json_t *edits;
    const char *digest; /* a digest of the planned edits; NULL if there is nothing to confirm */
};

/* Shows the import's preview. `is_outdated` means that the user has confirmed a preview that
 * differs from this one. */
enum counter_next errands_show_preview(const struct list_preview *preview, bool is_outdated);
/* Writes each spreadsheet row beside the errand guide that it will become, with the doubtful rows
 * first. */
void errands_put_rows(const struct list_preview *preview, struct html *html);

#endif
