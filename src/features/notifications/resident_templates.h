/* The templates of texts and calls to residents: X(CONSTANT, name, variables). The variables are
 * in the order in which Tencent numbers them, with a space between them.
 * assets/manual/technicians/messages.md has the wording to register. */
#ifndef FEATURES_NOTIFICATIONS_RESIDENT_TEMPLATES_H
#define FEATURES_NOTIFICATIONS_RESIDENT_TEMPLATES_H

/* The template of a call has the name of its text with this ending. */
#define RESIDENT_CALL_ENDING "_call"

#define RESIDENT_TEMPLATES_WITH(X, SUFFIX, ending)                                                 \
    X(REQUEST_TAKEN##SUFFIX, "request_taken" ending, "what")                                       \
    X(VISIT_AGREED##SUFFIX, "visit_agreed" ending, "what date from until")                         \
    X(REQUEST_DONE##SUFFIX, "request_done" ending, "what")                                         \
    X(PLACE_GIVEN##SUFFIX, "place_given" ending, "what date time")                                 \
    X(PLACE_OFFERED##SUFFIX, "place_offered" ending, "what date time")                             \
    X(SESSION_MOVED##SUFFIX, "session_moved" ending, "what old date time")                         \
    X(SESSION_OFF##SUFFIX, "session_off" ending, "what date time")                                 \
    X(SESSION_HELD##SUFFIX, "session_held" ending, "what date time")                               \
    X(DATES_CHANGED##SUFFIX, "dates_changed" ending, "what")                                       \
    X(SESSION_REMINDER##SUFFIX, "session_reminder" ending, "what date time")                       \
    X(LOAN_DUE##SUFFIX, "loan_due" ending, "what date time")                                       \
    X(NEUTRAL_NEWS##SUFFIX, "neutral_news" ending, "")                                             \
    X(VISIT_OFF##SUFFIX, "visit_off" ending, "what")                                               \
    X(REQUEST_DELAYED##SUFFIX, "request_delayed" ending, "what date")                              \
    X(REQUEST_PASSED##SUFFIX, "request_passed" ending, "what")                                     \
    X(REQUEST_REFUSED##SUFFIX, "request_refused" ending, "what")                                   \
    X(REQUEST_LATE##SUFFIX, "request_late" ending, "what")                                         \
    X(PLACE_LAPSED##SUFFIX, "place_lapsed" ending, "what date")                                    \
    X(REQUEST_FINISHED##SUFFIX, "request_finished" ending, "what")                                 \
    X(REQUEST_REFERRED##SUFFIX, "request_referred" ending, "what")                                 \
    X(SESSION_RELOCATED##SUFFIX, "session_relocated" ending, "what date time place")               \
    X(REQUEST_NEWS##SUFFIX, "request_news" ending, "what")                                         \
    X(SESSION_RETIMED##SUFFIX, "session_retimed" ending, "what date from until")

/* Shorter voice templates for the texts that have more than two variables (templates.h). */
#define RESIDENT_SHORT_CALL_LIST(X)                                                                \
    X(VISIT_AGREED_SHORT_CALL, "visit_agreed_short_call", "what when")                             \
    X(PLACE_GIVEN_SHORT_CALL, "place_given_short_call", "what when")                               \
    X(PLACE_OFFERED_SHORT_CALL, "place_offered_short_call", "what when")                           \
    X(SESSION_MOVED_SHORT_CALL, "session_moved_short_call", "what when")                           \
    X(SESSION_OFF_SHORT_CALL, "session_off_short_call", "what when")                               \
    X(SESSION_HELD_SHORT_CALL, "session_held_short_call", "what when")                             \
    X(SESSION_REMINDER_SHORT_CALL, "session_reminder_short_call", "what when")                     \
    X(LOAN_DUE_SHORT_CALL, "loan_due_short_call", "what when")                                     \
    X(SESSION_RELOCATED_SHORT_CALL, "session_relocated_short_call", "what when")                   \
    X(SESSION_RETIMED_SHORT_CALL, "session_retimed_short_call", "what when")

/* The SMS templates about changes that a resident must learn of. The provider is asked whether
 * these were delivered. A confidential change is sent as neutral_news. */
#define RESIDENT_CHANGE_TEXTS                                                                      \
    "visit_agreed visit_off place_given place_offered place_lapsed session_moved session_off "     \
    "session_held session_relocated session_retimed dates_changed neutral_news"

#define RESIDENT_TEXT_LIST(X) RESIDENT_TEMPLATES_WITH(X, , "")
#define RESIDENT_TEMPLATE_LIST(X)                                                                  \
    RESIDENT_TEXT_LIST(X)                                                                          \
    RESIDENT_SHORT_CALL_LIST(X) RESIDENT_TEMPLATES_WITH(X, _CALL, RESIDENT_CALL_ENDING)

#endif
