/* The form of a visit hides the hours that are over while today is chosen. */
"use strict";

for (const times of document.querySelectorAll(".request .visit-time:first-child")) followConditions(times.closest("form"));
