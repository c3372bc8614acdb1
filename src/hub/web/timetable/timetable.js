/* Shows the text box for another place only while that option is chosen. */
for (const box of document.querySelectorAll(".timetable [data-if]")) followConditions(box.closest("form"));
