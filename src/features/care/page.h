/* What the pages of the ledger of care share. Their paths begin "care/PAGE", and of those about one
 * person "care/PAGE/PERSON". */
#ifndef FEATURES_CARE_PAGE_H
#define FEATURES_CARE_PAGE_H

#include "core/pages/ledger.h"
#include "features/care/concern.h"
#include "features/care/entry.h"
#include "features/care/task.h"

/* Somebody, as this member may know them. */
struct care_case {
    const struct care_plan *plan;
    struct care_file file;
    struct care_standing standing;
    bool has_file;
    bool may;       /* by RIGHT_CARE */
    bool is_called; /* The member is called to the door, and needs it and the phone numbers. */
    enum care_task task;
    struct care_owed owed[CARE_WAY_COUNT]; /* today */
                                           /* after care_case_open */
    const struct person_details *details;  /* NULL: they cannot be opened, or not by this member */
    const char *label, *building, *door, *address;
};

struct care_cases {
    struct care_case *all;
    size_t n;
};
/* The station's files that are over, or the others. */
struct care_cases care_cases_of(struct ledger_call *call, bool is_over);
/* Whether the member owes what is done in this way today. */
bool care_owes(const struct ledger_call *call, const struct care_case *one, enum care_way way);
bool care_case_may_enter(const struct ledger_call *call, const struct care_case *one,
                         enum care_way way, enum care_result result);
/* A file without a steward is of all who may see it. */
bool care_is_mine(const struct ledger_call *call, const struct care_case *one);

struct care_case care_case_of(struct ledger_call *call, const struct care_file *file);
/* For who has the right, and for any steward of the station while somebody must go there.
 * A member who is only called gets no name, unless she has the task and uses a browser. One who
 * only owes the look at the curtain gets no phone numbers. */
void care_case_open(struct ledger_call *call, struct care_case *one);

/* The id of the open alarm about the resident, or NULL. */
const char *care_find_whistle(struct ledger_call *call, const char *person);

const char *care_path(struct ledger_call *call, const char *page, const struct care_case *one);
/* Of an op about them; for ledger_deed. */
struct json_t *care_body(const struct care_case *one);
/* Of an entry so many days ago. sealed may be NULL. */
struct ledger_deed *care_entry_deed(struct ledger_call *call, const struct care_case *one,
                                    enum care_way way, enum care_result result, int32_t days_ago,
                                    struct json_t *sealed, const char *then);
/* The same in full. */
struct care_report {
    enum care_way way;
    enum care_result result;
    enum care_says says;
    int32_t days_ago;
    struct care_trip trip; /* The result `away` has only a day of return. */
    instant noted_at;      /* 0: now */
};
/* The report of the result's button on a page that shows where the resident is now. */
struct care_report care_begin_report(const struct care_case *one, enum care_way way,
                                     enum care_result result);
struct ledger_deed *care_report_deed(struct ledger_call *call, const struct care_case *one,
                                     struct care_report report, struct json_t *sealed,
                                     const char *then);
/* Makes the part lead into their file, which goes on record. */
void care_lead_to_file(struct ledger_call *call, const struct care_case *one,
                       struct outline_part *part);
/* Whether that is on record, and not long ago. */
bool care_has_looked(struct ledger_call *call, const struct care_case *one);

const char *care_result_words(struct ledger_call *call, enum care_way way, enum care_result result);
/* The same with what the entry says about where she is, and with the days of an absence. */
const char *care_say_report(struct ledger_call *call, struct care_report report);
/* Whether she is recorded elsewhere, and not due back today. */
bool care_stays_out(const struct care_standing *standing);
/* The result that takes this one's position among the buttons. While she stays out, the contacts
 * that leave her there change places with those that bring her home. */
enum care_result care_put_usual_first(const struct care_standing *standing,
                                      enum care_result result);
/* The button of a result. During an absence it also says where the resident is then. */
const char *care_label_result(struct ledger_call *call, const struct care_case *one,
                              enum care_way way, enum care_result result);
const char *care_day_words(struct ledger_call *call, day_number day);
const char *care_steward_words(struct ledger_call *call, const struct care_file *file);
const char *care_rhythm_words(struct ledger_call *call, const struct care_kind *kind);
/* Both with a dot between them, or the one that is not "". */
const char *care_join(struct ledger_call *call, const char *first, const char *second);

void care_tab(struct ledger_call *call, const char *id, const char *label, bool is_chosen,
              const char *go);
void care_tool(struct ledger_call *call, const char *id, const char *icon, const char *label,
               const char *go);
/* The heading of their building, unless that is `*last`, which it then becomes. */
void care_head_building(struct ledger_call *call, const struct care_case *one, const char **last);
/* The main button that opens a new file. */
void care_put_new(struct ledger_call *call);
/* Returns the notes of the entry that this op made, or "". The caller has checked the right. */
const char *care_read_notes(struct ledger_call *call, int64_t op);

/* ---- page_entries.c ---- */

/* Their last entries, the latest first, each with a button that takes it back. With the notes come
 * the entries that were taken back. */
void care_put_entries(struct ledger_call *call, const struct care_case *one, int64_t most,
                      bool with_notes);
/* The day and result of the entry with this id; "" if it is erased. */
const char *care_say_entry(struct ledger_call *call, const struct care_case *one, const char *id);
/* The member's recent results in files that she cannot open, so that she can undo a mistake. */
void care_put_own_results(struct ledger_call *call, struct care_cases cases);
bool care_page_undo(struct ledger_call *call, const struct care_case *one);

/* ---- page_case.c: a resident who was not reached ---- */

/* What every page says of the case. A text that does not apply is "". */
struct care_case_words {
    const char *causes, *advice; /* The causes end with where she is, for those who may go. */
    const char *taking;          /* who is on the way, or that nobody is */
    const char *state;           /* the causes and the taking, or that there is news */
    const char *take;            /* the label of the button that takes it */
};
struct care_case_words care_describe_case(struct ledger_call *call, const struct care_case *one);
/* False: this ticket is no building head's report of an unanswered door. */
bool care_find_reported(struct ledger_call *call, const char *ticket, struct care_case *out);
/* The most pressing cause, as a tag. */
const char *care_alert_words(struct ledger_call *call, const struct care_standing *standing);
/* Adds a note on the case or on another follow-up. False: there is neither. */
bool care_note_follow_up(struct ledger_call *call, const struct care_case *one);
/* Adds the note and all that staff need to settle it. False as above. */
bool care_put_case(struct ledger_call *call, const struct care_case *one);
void care_put_phones(struct ledger_call *call, const struct care_case *one);
/* Adds the button that takes an alert to the row with this id, or with NULL to the page. */
void care_put_take(struct ledger_call *call, const struct care_case *one, const char *row);

/* ---- page_follow.c: failed visits, unkept watches and stays in hospital ---- */

/* The follow-ups (enum care_concern) that this member is asked for. */
unsigned care_pick_follow_ups(const struct ledger_call *call, const struct care_case *one);
struct care_follow_up {
    enum care_concern concern;
    const char *tag, *what, *advice;
    bool is_late; /* It is on the manager's list. */
};
/* The most pressing one of a set that is not empty. */
struct care_follow_up care_describe_follow_up(struct ledger_call *call, const struct care_case *one,
                                              unsigned follow_ups);
const char *care_say_last_contact(struct ledger_call *call, const struct care_case *one);
/* Since when the resident is in hospital or away; "" if she is at home. */
const char *care_say_absence(struct ledger_call *call, const struct care_standing *standing);
/* The same for a member who may read only the door. It does not say when the flat will be occupied
 * again, and it includes an absence that was due to begin or to end. */
const char *care_say_whereabouts(struct ledger_call *call, const struct care_standing *standing);
/* The announced absence; "" if there is none. */
const char *care_say_trip(struct ledger_call *call, const struct care_standing *standing);
/* The entry that confirms the announced absence, and the one that calls it off. */
struct ledger_deed *care_confirm_trip(struct ledger_call *call, const struct care_case *one,
                                      enum care_way way, const char *then);
struct ledger_deed *care_cancel_trip(struct ledger_call *call, const struct care_case *one,
                                     enum care_way way, const char *then);
/* Since when a check has been left undone; "" if none has. */
const char *care_say_unkept(struct ledger_call *call, const struct care_case *one);
/* Under the row of a visit that has failed: the numbers to ring. */
void care_remark_failure(struct ledger_call *call, const struct care_case *one);
/* Whether care_put_follow_ups lists the resident. An unchecked curtain has its own row. */
bool care_has_follow_up(const struct ledger_call *call, const struct care_case *one);
/* Adds a heading and the rows, and returns their number. */
size_t care_put_follow_ups(struct ledger_call *call, struct care_cases cases);

/* ---- page_remind.c ---- */

/* Asks the member who owes the overdue curtains to go. */
const char *care_duty_words(struct ledger_call *call);
/* Adds a row for each kind of trouble, which leads to the residents concerned. */
void care_put_troubles(struct ledger_call *call, struct care_cases cases);
/* For staff of all stations: adds a row for each other station that has any. */
void care_put_other_stations(struct ledger_call *call);

/* ---- page_table.c: the columns that lists of people have in a browser ---- */

void care_table_begin(struct ledger_call *call, enum msg first, enum msg fourth);
/* Adds the row of an opened case. `first` and `fourth` are the values of those columns. */
void care_table_add(struct ledger_call *call, const struct care_case *one, struct outline_part row,
                    struct outline_part first, const char *fourth);
/* Makes the reads of such a row, within a rehearsal (lib/db/rehearsal.h). */
void care_table_rehearse(struct ledger_call *call, const struct care_case *one);
/* The same for somebody who is sought, or whose curtain nobody has looked at, with its buttons. */
void care_table_add_sought(struct ledger_call *call, struct care_case *one);
/* A button for each usual result of a curtain or a call, or else the one that opens the form. */
void care_table_add_actions(struct ledger_call *call, const struct care_case *one, const char *id,
                            enum care_way way, bool is_due);
/* Adds the filter of estates, and returns the chosen one or "". */
const char *care_table_filter_estate(struct ledger_call *call);

/* ---- pages; false as of `show` ---- */

bool care_page_day(struct ledger_call *call);
bool care_page_alerts(struct ledger_call *call);
bool care_page_files(struct ledger_call *call);
void care_offer(struct ledger_call *call);
void care_remind(struct ledger_call *call);

bool care_page_enter(struct ledger_call *call, const struct care_case *one);
bool care_page_wish(struct ledger_call *call, const struct care_case *one);

bool care_page_file(struct ledger_call *call, const struct care_case *one);
bool care_page_history(struct ledger_call *call, const struct care_case *one);
bool care_page_agreement(struct ledger_call *call, const struct care_case *one);

bool care_page_new(struct ledger_call *call, const struct care_case *one);
bool care_page_assess(struct ledger_call *call, const struct care_case *one);
bool care_page_kinds(struct ledger_call *call, const struct care_case *one);
bool care_page_steward(struct ledger_call *call, const struct care_case *one);
bool care_page_close(struct ledger_call *call, const struct care_case *one);

/* What is sealed of their file, as far as content still has it. */
struct care_assessment {
    const struct care_ability *ability; /* NULL: none */
    uint32_t needs;                     /* bit i: the plan's i-th */
};
struct care_assessment care_assessment_of(struct ledger_call *call, const struct care_case *one);

#endif
