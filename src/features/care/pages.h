/* 探访关爱 for staff: the day's list, alerts, entries and files. */
#ifndef FEATURES_CARE_PAGES_H
#define FEATURES_CARE_PAGES_H

#include "core/pages/ledger.h"

extern const struct ledger care_ledger;

#endif
