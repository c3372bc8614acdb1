/* The templates of texts and calls to residents: X(CONSTANT, name, variables). The variables are
 * in the order in which Tencent numbers them, with a space between them, and no value is longer
 * than six characters. assets/manual/resident-texts.md has the wording to register. */
#ifndef FEATURES_NOTIFICATIONS_RESIDENT_TEMPLATES_H
#define FEATURES_NOTIFICATIONS_RESIDENT_TEMPLATES_H

#define RESIDENT_TEMPLATE_LIST(X)                                                                  \
    X(REQUEST_TAKEN, "request_taken", "what")                                                      \
    X(VISIT_AGREED, "visit_agreed", "what date from until")                                        \
    X(REQUEST_DONE, "request_done", "what")                                                        \
    X(PLACE_GIVEN, "place_given", "what date time")                                                \
    X(PLACE_OFFERED, "place_offered", "what date time")                                            \
    X(SESSION_MOVED, "session_moved", "what old date time")                                        \
    X(SESSION_OFF, "session_off", "what date time")                                                \
    X(SESSION_HELD, "session_held", "what date time")                                              \
    X(SESSION_REMINDER, "session_reminder", "what date time")                                      \
    X(LOAN_DUE, "loan_due", "what date time")                                                      \
    X(NEUTRAL_NEWS, "neutral_news", "")

#endif
