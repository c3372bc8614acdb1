/* One check box ticks all residents on the page that opens many care files. */
"use strict";

for (const all of document.querySelectorAll(".new-files #tick-all")) {
  all.closest("label").hidden = false;
  all.addEventListener("change", () => {
    for (const box of all.form.querySelectorAll(".rows [type=checkbox]")) box.checked = all.checked;
  });
}
