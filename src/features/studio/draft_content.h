/* The content that an open studio is editing, for a preview that another program draws. */
#ifndef FEATURES_STUDIO_DRAFT_CONTENT_H
#define FEATURES_STUDIO_DRAFT_CONTENT_H

struct json_t;
struct studio;

struct draft_content {
    const char *station;
    const struct json_t *copy; /* with the draft in it (core/content/diff/copy.h) */
};

/* The result is valid until the studio changes. */
struct draft_content studio_draft_content(const struct studio *studio);

#endif
