/* How often histories really had what the checks of community.h are about. Header only. */
#ifndef SYSTEM_SIM_TALLY_H
#define SYSTEM_SIM_TALLY_H

#define EDIT_OF(key) "kind = 'edit' AND code = 'accepted' AND body LIKE '%\"key\":\"" key "\"%'"
#define STEP(name) "kind = 'change' AND body ->> 'step' = '" name "'"

/* X(NAME, in words, which of the hub's ops). cases.c counts the rows that name none. */
#define TALLY_LIST(X)                                                                              \
    X(ALARMS, "alarms", "kind IN('sos', 'whistle') AND code = 'accepted'")                         \
    X(ALARMS_LATE, "of them without a line",                                                       \
      "kind IN('sos', 'whistle') AND arrived_at > judged_at + 30")                                 \
    X(ALARMS_ENDED, "alarms ended", "kind IN('sos_off', 'alarm_close') AND code = 'accepted'")     \
    X(DANGERS, "dangers to life", "kind = 'file' AND data ->> 'danger' IS NOT NULL")               \
    X(ALARMS_SENT, "alarms sent",                                                                  \
      "lower(hex(id)) IN (SELECT ref FROM notification WHERE state = 'sent')")                     \
    X(TEXTED, "tickets with a text",                                                               \
      "n IN (SELECT envelope_op FROM notification WHERE state = 'sent')")                          \
    X(CLAIMS, "claims", "kind = 'file' AND body ->> 'posting' <> '' AND code = 'accepted'")        \
    X(CLAIMS_SECOND, "claims that came second", "reason = 'posting_claimed'")                      \
    X(JOINS, "sightings joined", "kind = 'join' AND code = 'accepted'")                            \
    X(PHONE_BOOKINGS, "bookings by phone",                                                         \
      "kind = 'book' AND body ->> 'via' = 'phone' AND code = 'accepted'")                          \
    X(TIMES_CHOSEN, "chosen times", "body ->> 'turn_at' = data ->> 'turn_at'")                     \
    X(TIMES_GONE, "times that had gone",                                                           \
      "reason = 'turn_gone' OR body ->> 'turn_at' <> data ->> 'turn_at'")                          \
    X(TIMES_GIVEN, "times given to old or offline kiosks",                                         \
      "kind = 'book' AND body ->> 'turn_at' IS NULL AND data ->> 'turn_at' > 0")                   \
    X(CALLERS, "moves noted from calls", "body ->> 'via' = 'call' AND code = 'accepted'")          \
    X(CONCERNS, "concerns", "n IN (SELECT op FROM concern)")                                       \
    X(DEPARTURES, "staff who left", "kind = 'member_end' AND code = 'accepted'")                   \
    X(RELEASES, "requests freed afterwards", "kind = 'release' AND code = 'accepted'")             \
    X(JOBS, "jobs", "kind = 'job_pass' AND code = 'accepted'")                                     \
    X(JOBS_DECLINED, "of them declined", "kind = 'job_decline' AND code = 'accepted'")             \
    X(JOBS_CONFIRMED, "confirmed at a kiosk",                                                      \
      "kind = 'confirm' AND n IN (SELECT op FROM job_step)")                                       \
    X(JOBS_DISPUTED, "found not mended",                                                           \
      "kind IN('reopen', 'redo') AND n IN (SELECT op FROM job_step)")                              \
    X(LINKS_ENDED, "steps by ended links",                                                         \
      "code = 'refused' AND kind IN('job_accept', 'job_finish') AND body ->> 'op' NOT IN"          \
      " (SELECT lower(hex(o.id)) FROM job j JOIN op o ON o.n = j.op WHERE j.is_current = 1)")      \
    X(LOOKS, "phones shown with consent", "kind = 'job_look' AND code = 'accepted'")               \
    X(REFERRED, "referred", "n IN (SELECT op FROM request WHERE is_referred = 1)")                 \
    X(CONCERN_WORDS, "public sentences", "kind = 'concern_words' AND code = 'accepted'")           \
    X(ADDITIONS, "words added", "kind = 'add_words' AND code = 'accepted'")                        \
    X(STRIKES, "texts struck", "kind = 'strike' AND code = 'accepted'")                            \
    X(PHOTOS_REMOVED, "photos removed", "kind = 'photo_remove' AND code = 'accepted'")             \
    X(VISITS, "care visits", "kind = 'care_enter' AND code = 'accepted'")                          \
    X(EVACUATED, "evacuations", "n IN (SELECT op FROM care_entry WHERE result = 'evacuated')")     \
    X(ELSEWHERE, "contacts elsewhere",                                                             \
      "n IN (SELECT op FROM care_entry WHERE result = 'elsewhere')")                               \
    X(CURTAINS, "histories with a shut curtain", "0")                                              \
    X(UNCALLED, "with an unmade daily call", "0")                                                  \
    X(SILENCES, "with a silent sensor", "0")                                                       \
    X(WARDEN_KNOCKS, "doors that a building head found shut",                                      \
      "n IN (SELECT op FROM care_entry WHERE member = 'warden' AND result = 'no_answer')")         \
    X(CARE_WHISTLES, "whistles for a resident",                                                    \
      "turn IN (SELECT turn FROM care_event WHERE kind = 'whistle')")                              \
    X(RESIDENTS_MERGED, "residents merged", "n IN (SELECT op FROM resident_merged)")               \
    X(RELOCATIONS, "new places told",                                                              \
      "kind = 'change' AND turn IN (SELECT turn FROM ticket_event WHERE kind = 'relocated')")      \
    X(HAND_OVERS, "hand-overs that moved files",                                                   \
      "kind = 'hand_over' AND turn IN (SELECT turn FROM care_event)")                              \
    X(NEW_HOURS, "new hours", EDIT_OF("ends"))                                                     \
    X(NEW_SLOTS, "new slots", EDIT_OF("slot_minutes"))                                             \
    X(NEW_DAYS, "new days", EDIT_OF("repeat.weekdays"))                                            \
    X(NEW_PLACES, "new places", EDIT_OF("where"))                                                  \
    X(NEW_CAPACITIES, "new capacities", EDIT_OF("capacity"))                                       \
    X(ROOMS_CLOSED, "rooms closed", EDIT_OF("repeat.except"))                                      \
    X(ROOMS_NEEDED, "rooms needed or freed by a class", EDIT_OF("room"))                           \
    X(DATED, "edits from a date",                                                                  \
      "kind = 'edit' AND code = 'accepted' AND body ->> 'starts_at' > 0")                          \
    X(DATES_PASSED, "dates of edits passed",                                                       \
      "kind IN('edit_begin', 'edit_end') AND code = 'accepted'")                                   \
    X(PARAGRAPHS, "edits of paragraphs", EDIT_OF("sections"))                                      \
    X(TILES_MOVED, "moves of tiles", EDIT_OF("items"))                                             \
    X(IN_PART, "edits accepted in part", "kind = 'edit' AND data ->> 'limit' = 4")                 \
    X(TAKEN_BACK, "edits taken back", "kind = 'edit_back' AND code = 'accepted'")                  \
    X(SOLD_OUTDATED, "bookings sold offline by an old timetable",                                  \
      "kind = 'book' AND body ->> 'ends_at' > 0 AND body ->> 'pool' <> 'hub'"                      \
      " AND turn IN (SELECT turn FROM ticket_event)")                                              \
    X(BOOKINGS_OFF, "bookings called off", STEP("off"))                                            \
    X(BOOKINGS_RESTORED, "restored", STEP("restore"))                                              \
    X(BOOKINGS_MOVED, "moved", STEP("start"))                                                      \
    X(BOOKINGS_RESIZED, "resized", STEP("length"))                                                 \
    X(HOLDERS_TOLD, "holders told",                                                                \
      "kind = 'tell' AND code = 'accepted' AND body ->> 'ends_at' > 0")

#define TALLY_ENUM(name, words, which) TALLY_##name,
enum tally { TALLY_LIST(TALLY_ENUM) TALLY_COUNT };
#undef TALLY_ENUM

#endif
