#include "service/registry/features.h"

#include <stddef.h>

/* A line for each: mechanism_NAME in its own file. */
#define MECHANISM_LIST(X)                                                                          \
    X(booking)                                                                                     \
    X(absence)                                                                                     \
    X(extent)                                                                                      \
    X(collect)                                                                                     \
    X(queue)                                                                                       \
    X(queue_references)                                                                            \
    X(rebook)                                                                                      \
    X(promotion)                                                                                   \
    X(offer)                                                                                       \
    X(request)                                                                                     \
    X(request_notes)                                                                               \
    X(request_photos)                                                                              \
    X(jobs)                                                                                        \
    X(request_references)                                                                          \
    X(thing)                                                                                       \
    X(thing_references)                                                                            \
    X(stock)                                                                                       \
    X(call)                                                                                        \
    X(desk_slip)                                                                                   \
    X(desk_order)                                                                                  \
    X(pool)                                                                                        \
    X(publish)                                                                                     \
    X(expiry)                                                                                      \
    X(ended_services)                                                                              \
    X(publication)                                                                                 \
    X(publication_replica)                                                                         \
    X(shown)                                                                                       \
    X(unpublished)                                                                                 \
    X(change)                                                                                      \
    X(session_off)                                                                                 \
    X(guest)                                                                                       \
    X(fleet)                                                                                       \
    X(remote_help)                                                                                 \
    X(member)                                                                                      \
    X(member_references)                                                                           \
    X(channel)                                                                                     \
    X(api_keys)                                                                                    \
    X(consent)                                                                                     \
    X(staff_phone)                                                                                 \
    X(uploads)                                                                                     \
    X(form_draft)                                                                                  \
    X(access)                                                                                      \
    X(card)                                                                                        \
    X(presence)                                                                                    \
    X(hand_out)                                                                                    \
    X(amenity)                                                                                     \
    X(sighting)                                                                                    \
    X(posters)                                                                                     \
    X(concern)                                                                                     \
    X(boards)                                                                                      \
    X(alarm)                                                                                       \
    X(life)                                                                                        \
    X(response)                                                                                    \
    X(escalation)                                                                                  \
    X(absent_staff)                                                                                \
    X(life_follow)                                                                                 \
    X(reach)                                                                                       \
    X(people)                                                                                      \
    X(register)                                                                                    \
    X(people_references)                                                                           \
    X(import)                                                                                      \
    X(care)                                                                                        \
    X(care_move)                                                                                   \
    X(late_moves)                                                                                  \
    X(care_references)                                                                             \
    X(wardens)                                                                                     \
    X(sensor_source)                                                                               \
    X(sensors)                                                                                     \
    X(alarm_chain)                                                                                 \
    X(wall)                                                                                        \
    X(wall_references)                                                                             \
    X(resource)                                                                                    \
    X(need)                                                                                        \
    X(need_references)                                                                             \
    X(recap)                                                                                       \
    X(volunteer)                                                                                   \
    X(roster)                                                                                      \
    X(roster_references)                                                                           \
    X(figures)                                                                                     \
    X(poster_references)                                                                           \
    X(warden_references)                                                                           \
    X(amenity_references)                                                                          \
    X(response_references)                                                                         \
    X(figures_references)                                                                          \
    X(map)                                                                                         \
    X(reports)                                                                                     \
    X(supplement)                                                                                  \
    X(census)                                                                                      \
    X(reclassify)                                                                                  \
    X(merged)                                                                                      \
    X(release)                                                                                     \
    X(resident_texts)                                                                              \
    X(desk_loan)                                                                                   \
    X(overdue)                                                                                     \
    X(card_confirmation)                                                                           \
    X(station_pages)                                                                               \
    X(missed_words)                                                                                \
    X(concern_words)                                                                               \
    X(strike)                                                                                      \
    X(data_rights)                                                                                 \
    X(rota)                                                                                        \
    X(correction)                                                                                  \
    X(ticket)                                                                                      \
    X(erasure)                                                                                     \
    X(shared)                                                                                      \
    X(tidy)

#define DECLARE(name) extern const struct mechanism mechanism_##name;
MECHANISM_LIST(DECLARE)

#define ENTRY(name) &mechanism_##name,
const struct mechanism *const mechanisms[] = {MECHANISM_LIST(ENTRY) NULL};
