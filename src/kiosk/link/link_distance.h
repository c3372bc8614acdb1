/* Estimates how far away the hub is on the network, from the IP addresses at the two ends of a
 * connection to it. */
#ifndef KIOSK_LINK_LINK_DISTANCE_H
#define KIOSK_LINK_LINK_DISTANCE_H

enum link_distance {
    DISTANCE_NONE,  /* the same machine, or not known yet */
    DISTANCE_LOCAL, /* the same subnet, and not through a tunnel or a modem */
    DISTANCE_FAR,
};

/* Returns the distance between this kiosk's address `own` and the hub's. Both must be numeric IP
 * addresses, not host names. */
enum link_distance link_distance_between(const char *own, const char *hub);

#endif
