/* Shows a part of a form only while its condition holds. data-if is NAME=VALUE, or
   !NAME=VALUE for the opposite; a VALUE that ends in a slash stands for all that begin with it,
   and A|B for either. The forms on residents' phones use this too. */
"use strict";

function showAskedParts(form) {
  /* Shows or hides each conditional part. A condition only names an earlier field, so one pass in
   * page order is enough. */
  for (const part of form.querySelectorAll("[data-if]")) {
    const [, not, name, wanted] = part.dataset.if.match(/^(!?)([^=]+)=(.*)$/);
    const value = new FormData(form).get(name) || "";
    const holds = wanted.endsWith("/") ? value.startsWith(wanted) : wanted.split("|").includes(value);
    part.hidden = holds === Boolean(not);
    for (const field of part.querySelectorAll("input, select, textarea")) field.disabled = Boolean(field.closest("[hidden]"));
  }
  /* In a group of radio buttons with data-first, select the first visible one unless another
   * visible one is selected. */
  for (const group of form.querySelectorAll("[data-first]")) {
    const first = group.querySelector("input:enabled");
    if (first && !group.querySelector("input:enabled:checked")) first.checked = true;
  }
}

function followConditions(form) {
  form.classList.add("scripted");
  showAskedParts(form);
  /* A button with data-tick ticks exactly the boxes that it names. */
  for (const button of form.querySelectorAll("[data-tick]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      for (const box of button.closest("details").querySelectorAll("[type=checkbox]:enabled")) box.checked = button.dataset.tick.includes(box.name + " ");
      form.dispatchEvent(new Event("input", {bubbles: true}));
    });
  }
  /* A phrase button appends its text to its text box, as at a kiosk. */
  for (const group of form.querySelectorAll("[data-phrases-for]")) group.hidden = false;
  form.addEventListener("click", event => {
    const button = event.target.closest("[data-phrases-for] button");
    if (!button) return;
    const box = form.elements[button.parentNode.dataset.phrasesFor];
    box.value = [box.value.trim(), button.textContent].filter(Boolean).join(" ");
    box.dispatchEvent(new Event("input", {bubbles: true}));
  });
  /* Update the conditional fields on input. This listener runs before the one that saves the draft,
   * so that the draft has only the fields that are shown. */
  form.addEventListener("input", () => showAskedParts(form));
}
