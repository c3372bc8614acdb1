/* Extends the fixture of the escalation tests (stage.h) with the forms and sensors of a real
 * content directory. It lists the ways to report a danger there, and the actions (moves) that can
 * follow a report. */
#ifndef FEATURES_EMERGENCY_LIFE_SCENE_H
#define FEATURES_EMERGENCY_LIFE_SCENE_H

#include <jansson.h>

#include "features/escalation/stage.h"

struct scene {
    struct stage stage;
    json_t *objects; /* the content that is published again after each test case */
    int64_t revision;
    bool is_content_changed;
    uint32_t tickets;
    struct clerk warden;
    /* the id of the flood form's urgency for somebody who is trapped */
    char rescue[CONTENT_ID_SIZE];

    /* The fields below describe the test case that is being played. */
    char ticket[TICKET_SIZE]; /* "" if no request has raised the alarm */
    /* the ticket number of the request that staff work on; after a merge, that of the request which
     * was kept */
    char lead[TICKET_SIZE];
    const char *kind;
    char alarm[ALARM_ID_SIZE];
};

struct way {
    const char *name;
    /* Makes the report without syncing. Returns false if this content has no such form. */
    bool (*report)(struct scene *scene);
    bool is_request, is_at_kiosk, is_discreet;
};

enum outcome {
    RINGS,  /* The alarm rings as if nothing had been done. */
    HIDDEN, /* The alarm still calls staff, but kiosks fall silent. */
    /* A responder is on the way, and the alarm rings again unless the responder arrives. */
    FOLLOWED,
    THERE, /* A responder has arrived, and the alarm is still open. */
    OVER,
};

struct move {
    const char *name;
    /* Performs the move. Returns false if the rules refuse it. */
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
/* Files a request at the hub as from a resident's phone. `more` holds further JSON members of the
 * op's body. */
void scene_file(struct scene *scene, const char *kind, const char *urgency, const char *more,
                char ticket[TICKET_SIZE]);

#endif
