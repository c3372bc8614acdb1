/* An event's cover picture, as cover_find (cover.h) returns it. All fields are zero for an object
 * that has no cover. */
#ifndef CORE_CONTENT_CATALOGUE_EVENT_COVER_H
#define CORE_CONTENT_CATALOGUE_EVENT_COVER_H

struct photo;

struct event_cover {
    const struct photo *photo; /* the event's own photo, or NULL */
    /* The id of a built-in drawing, which is shown if the photo is NULL or has not been downloaded
     * yet. */
    const char *drawing;
    /* In high contrast, this icon is shown instead of the photo or drawing. */
    const char *icon;
};

#endif
