/* Recognises the hub's own reports when they are imported, so that no figure counts twice. Unlike
 * an office's table, they can repeat a figure, and their totals include what lies in no grid. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_OWN_REPORT_H
#define FEATURES_STATS_MANUAL_ENTRY_OWN_REPORT_H

#include "features/stats/manual_entry/sheets.h"

struct own_report {
    bool is_own;
    int headings; /* A CSV has the form's headings, such as 上期, in this column; otherwise -1. */
};

struct own_report own_report_find(const struct sheet *sheet);
/* A subtitle describes a report, and says nothing about its months: 一季度、一年做了多少. */
bool own_report_is_subtitle(const struct catalogue *catalogue, const char *text);
/* Removes those of the gathered amounts from `first` on that would count twice. */
void own_report_settle(struct import *import, size_t first);

#endif
