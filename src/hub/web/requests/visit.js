/* The form of a visit hides the hours that are over while today is chosen. */
"use strict";

for (const times of document.querySelectorAll(".request .visit-time:first-child")) followConditions(times.closest("form"));

/* A postponement has either one of the offered days, or a typed one. */
for (const typed of document.querySelectorAll(".request input[name=until][id=until]")) {
  const offered = [...typed.form.querySelectorAll("[name=number]")];
  const follow = () => offered.forEach(one => {
    one.required = !typed.value;
    one.checked = one.checked && !typed.value;
  });
  follow();
  for (const event of ["input", "change"]) typed.addEventListener(event, follow);
  for (const one of offered) one.addEventListener("input", () => { typed.value = ""; follow(); });
}
