/* The background picture and greeting (the scene) of the idle screen and of the station's page on
 * phones. It follows the calendar, and needs no network. */
#ifndef SERVICE_DESCRIBE_SCENE_H
#define SERVICE_DESCRIBE_SCENE_H

#include "service/describe/description.h"

/* The colour at the lower edge of every scene. Colours are 0xFFRRGGBB. */
constexpr uint32_t SCENE_GROUND = 0xFFF1E4C6;

struct described_scene {
    const char *drawing; /* the name of a file in assets/scenes, without ".svg" */
    const char *greeting;
    uint32_t sky;         /* The drawing's upper edge has this colour. */
    uint32_t ink, accent; /* the colours of text and of the greeting on the sky */
};

/* Returns today's background picture and greeting. A festival's scene appears seven days before it,
 * and stays through its holiday. Otherwise a rest stop has the riders' scene, and any other station
 * the community centre's. The festivals' dates come from the lunar calendar, and only their
 * holidays from the content. */
struct described_scene describe_scene(const struct describer *by);

/* Returns today's lunar date, such as 腊月十九, or NULL if it is not known. */
const char *describe_lunar_date(const struct describer *by);

#endif
