/* From a slip's words to a printer: laid out, painted off screen, made dots. Main thread. */
#ifndef KIOSK_PAPER_H
#define KIOSK_PAPER_H

#include "base/status.h"
#include "kiosk/app/app.h"
#include "lib/printer/printer_thread.h"
#include "lib/render/render.h"

/* The slip the application shows, on the visitors' printer. ERR_NOT_FOUND: there is no slip to
 * print; ERR_LIMIT: the printer's queue is full. */
enum status paper_print(const struct app *app, struct render *render, struct printer *printer,
                        int64_t job) MUST_CHECK;
/* Any slip on any printer; nothing of it stays in memory but in the printer's queue. ERR_LIMIT. */
enum status paper_put(const struct slip_data *data, const struct printer_facts *facts,
                      struct render *render, struct printer *printer, int64_t job) MUST_CHECK;
/* An ordinary slip with the station's name, its logo and a code that is no ticket. The acceptance,
 * and a kiosk without a station, get the page of paper_print_test. ERR_LIMIT as above. */
enum status paper_print_sample(const struct app *app, struct render *render,
                               struct printer *printer, int64_t job) MUST_CHECK;
/* The page of yizhanctl printer test. ERR_LIMIT as above. */
enum status paper_print_test(const struct app *app, struct printer *printer,
                             int64_t job) MUST_CHECK;

#endif
