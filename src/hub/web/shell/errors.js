/* Removes the error of a field that was submitted empty, as soon as it is filled in. */
"use strict";

for (const box of document.querySelectorAll(".field [aria-invalid=true][aria-describedby]")) {
  const error = document.getElementById(box.getAttribute("aria-describedby"));
  if (box.value !== "" || !error?.matches(".error")) continue;
  box.addEventListener("input", () => {
    error.remove();
    box.removeAttribute("aria-invalid");
    box.removeAttribute("aria-describedby");
  }, {once: true});
}
