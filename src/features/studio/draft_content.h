/* Exposes the content that an open studio (content editor) is editing, so that another program can
 * draw a preview. */
#ifndef FEATURES_STUDIO_DRAFT_CONTENT_H
#define FEATURES_STUDIO_DRAFT_CONTENT_H

struct json_t;
struct studio;

struct draft_content {
    const char *station;
    const struct json_t *copy; /* the content with the draft applied (core/content/diff/copy.h) */
};

/* Returns the content with the studio's draft applied. The result is valid until the studio
 * changes. */
struct draft_content studio_draft_content(const struct studio *studio);

#endif
