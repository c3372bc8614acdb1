/* Recognises an imported spreadsheet as a report that the hub itself exported, so that no figure
 * counts twice. Unlike an office's table, such a report can repeat a figure, and its totals include
 * records that belong to no grid. */
#ifndef FEATURES_STATS_MANUAL_ENTRY_OWN_REPORT_H
#define FEATURES_STATS_MANUAL_ENTRY_OWN_REPORT_H

#include "features/stats/manual_entry/sheets.h"

struct own_report {
    bool is_own;
    /* In a CSV file, the column with the form's headings, such as 上期 (previous period); otherwise
     * -1. */
    int headings;
};

struct own_report own_report_find(const struct sheet *sheet);
/* Returns whether the text is the subtitle of a report or overview in the content. A subtitle such
 * as 一季度、一年做了多少 mentions periods, but does not say which months the report covers. */
bool own_report_is_subtitle(const struct catalogue *catalogue, const char *text);
/* Removes the import's amounts that would count twice, among those from index `first` on. */
void own_report_settle(struct import *import, size_t first);

#endif
