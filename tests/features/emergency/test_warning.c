/* A shared form's default warning names each station's own number for texts to the police. */
#include "base/scope.h"
#include "features/emergency/warning.h"
#include "support/check.h"
#include "support/hire.h"

static const char content[] =
    "[\"emergency\",\"e\",{\"id\":\"e\",\"station\":\"demo\",\"police_text\":\"12110751\"}],"
    "[\"request\",\"gas\",{\"id\":\"gas\",\"name\":\"G\",\"urgencies\":[{\"id\":\"urgent\","
    "\"name\":\"U\",\"danger_to_life\":true,\"within\":{\"unit\":\"hours\",\"n\":1}}],"
    "\"fields\":[{\"id\":\"what\",\"kind\":\"choice\",\"label\":\"W\",\"options\":["
    "{\"id\":\"smell\",\"name\":\"S\",\"urgency\":\"urgent\"},"
    "{\"id\":\"fire\",\"name\":\"F\",\"urgency\":\"urgent\",\"warning\":\"Run\"}]}]}]";

int main()
{
    SCOPED_ARENA arena = {};
    struct world world = {};
    world_start_with(&world, 1, content);
    const struct catalogue *catalogue = store_catalogue(world.hub.store);
    const struct option *options = catalogue_find_request(catalogue, "gas")->fields[0].options;
    CHECK_STR(warning_word_option(&arena, catalogue, "demo", &options[0]).en,
              "Call 119 or 120 at once, or text 12110751");
    CHECK_STR(warning_word_option(&arena, catalogue, "next", &options[0]).en,
              "Call 119 or 120 at once, or text 12110");
    CHECK_STR(warning_word_option(&arena, catalogue, "demo", &options[1]).zh, "Run");
    world_stop(&world);
    return check_done();
}
