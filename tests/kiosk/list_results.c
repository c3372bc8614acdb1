/* Prints what a kiosk's search screen lists for each line of the standard input.
 *
 *     list_results CONTENT STATION
 *
 * A line of output has tabs between its columns: "found" or "none", and then the id and the name of
 * each result. After "none" they are the results that the screen offers as related. */
#include <stdio.h>
#include <string.h>

#include "kiosk/screens/browse/found.h"
#include "kiosk/screens/browse/results.h"
#include "kiosk/screens/world.h"

int main(int argc, char **argv)
{
    static struct world world;
    const struct finder *finder = &world.app.visit.finder;
    char line[FINDER_TYPED_SIZE];
    if (argc != 3) {
        (void)fputs("usage: list_results CONTENT STATION < QUERIES\n", stderr);
        return 2;
    }
    text_init();
    world_open_at(&world, argv[2], argv[1], &world_measure, 1080, 1920);
    while (fgets(line, sizeof line, stdin) != nullptr) {
        line[strcspn(line, "\r\n")] = '\0';
        finder_set(&world.app, line);
        printf("%s", finder->state == FINDER_FOUND ? "found" : "none");
        for (const struct search_hit *hit = finder->hits; hit < finder->hits + finder->n; hit++) {
            printf("\t%s/%s\t%s", search_hit_kind(hit), hit->id, found_name(&world.app, hit));
        }
        printf("\n");
    }
    world_close(&world);
    return 0;
}
