/* The pages 借还和物资 (loans and supplies): lending and taking back at the PC, the stock, and
 * labels.
 *
 *     /shelf           the scan field, the loans and the stock. ?code= or ?group= opens an item.
 *     /shelf/count     counting the stock
 *     /shelf/labels    sheets of labels */
#ifndef HUB_WEB_LENDING_LENDING_H
#define HUB_WEB_LENDING_LENDING_H

#include "hub/web/counter_private.h"

#define LENDING_ROOT "/shelf"

turn_handler lending_show, lending_take_form, lending_show_count, lending_show_labels;

#endif
