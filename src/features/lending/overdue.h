/* Overdue loans, and reading the borrower's phone number.
 *
 *   loan_look   ticket by   records that a staff member reads the number
 *
 * Staff of the lending station may read it while the loan is overdue. The page shows the number
 * only after the hub has accepted this op, to its author, for a few minutes. */
#ifndef FEATURES_LENDING_OVERDUE_H
#define FEATURES_LENDING_OVERDUE_H

/* The path of the staff page of one loan. The caller appends the ticket number. */
#define OVERDUE_PATH "loans/"

#endif
