/* The live state that a description of a service, a page or a facility needs besides the content.
 * The caller reads it from its store. A zeroed struct means that nothing is known. */
#ifndef SERVICE_DESCRIBE_OFFER_NEWS_H
#define SERVICE_DESCRIBE_OFFER_NEWS_H

struct amenity_news;

struct offer_news {
    const struct amenity_news *amenities; /* from amenity_read, or NULL */
    bool is_offline;                      /* A request that is sent now does not reach the hub. */
    bool can_reach_staff;                 /* The hub can send staff a message. */
    bool has_other_station;               /* A borrowed thing can also be returned elsewhere. */
};

#endif
