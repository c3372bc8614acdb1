/* While today is chosen in a visit's form, hides the half days that are already over. */
"use strict";

for (const times of document.querySelectorAll(".request .visit-time:first-child")) followConditions(times.closest("form"));

/* A visit's day and time are either chosen or typed, so one clears the other. */
for (const [group, fields] of [["day", "#visit-date"], ["time", "#visit-starts, #visit-ends"]]) {
  const typed = [...document.querySelectorAll(fields)];
  const offered = typed.length ? [...typed[0].form.querySelectorAll(`[name=${group}]`)] : [];
  for (const field of typed) {
    for (const event of ["input", "change"]) field.addEventListener(event, () => offered.forEach(one => { one.checked = one.checked && !field.value; }));
  }
  for (const one of offered) one.addEventListener("input", () => typed.forEach(field => { field.value = ""; }));
}

/* In the form that postpones a request, the new day is either chosen from the offered ones or
 * typed, so one clears the other. */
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
