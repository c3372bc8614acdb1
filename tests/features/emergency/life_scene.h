/* The stage of the ladder's tests with the forms and sensors of a real content directory, the ways
 * to report a danger there, and the moves that can follow. */
#ifndef FEATURES_EMERGENCY_LIFE_SCENE_H
#define FEATURES_EMERGENCY_LIFE_SCENE_H

#include <jansson.h>

#include "features/escalation/stage.h"

struct scene {
    struct stage stage;
    json_t *objects; /* the content as it is published between two cases */
    int64_t revision;
    bool is_content_changed;
    uint32_t tickets;
    struct clerk warden;
    char rescue[CONTENT_ID_SIZE]; /* the flood's urgency for somebody who is trapped */

    /* The case that is being played. */
    char ticket[TICKET_SIZE]; /* "" if no request has raised the alarm */
    char lead[TICKET_SIZE];   /* the request that staff work on */
    const char *kind;
    char alarm[ALARM_ID_SIZE];
};

struct way {
    const char *name;
    /* Makes the report and sends nothing. False: this content has no such form. */
    bool (*report)(struct scene *scene);
    bool is_request, is_at_kiosk, is_discreet;
};

enum outcome {
    RINGS,    /* as if nothing had been done */
    HIDDEN,   /* the same, but kiosks fall silent */
    FOLLOWED, /* Somebody is going, and it rings again unless she arrives. */
    THERE,    /* Somebody has arrived, and it is open. */
    OVER,
};

struct move {
    const char *name;
    /* False: the rules refuse it. */
    bool (*make)(struct scene *scene);
    enum outcome outcome;
    bool needs_request;
};

/* Each list ends with an empty row. */
extern const struct way ways[];
extern const struct move moves[];

void scene_start(struct scene *scene, const char *content_dir);
void scene_stop(struct scene *scene);
/* Ends everything that is open, restores the content, and goes on to 23:00 of the next day. */
void scene_reset(struct scene *scene);
/* A resident's phone files a request at the hub. `more` are further members of the body. */
void scene_file(struct scene *scene, const char *kind, const char *urgency, const char *more,
                char ticket[TICKET_SIZE]);

#endif
