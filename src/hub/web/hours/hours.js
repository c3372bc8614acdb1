/* Updates the bars, errors and example sentences of the weekly hours form while staff type. */
"use strict";

(() => {
  const PAUSE_MS = 300;
  const box = document.getElementById("week-hours");
  if (!box) return;
  const form = box.closest("form"), copy = document.getElementById("hours-copy");
  let timer = 0, latest = 0;

  async function redraw() {
    const number = ++latest;
    const answer = await fetch(box.dataset.follow, {method: "POST", body: new URLSearchParams(new FormData(form))});
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (number !== latest) return;
    for (const part of box.querySelectorAll("[data-redrawn]")) {
      setChildren(part, page.getElementById(part.id).childNodes);
    }
    /* A field gets no new error while it is being typed in. */
    for (const input of box.querySelectorAll("td input")) {
      const error = input.nextElementSibling, text = page.getElementById(error.id).textContent;
      input.placeholder = page.getElementsByName(input.name)[0].placeholder;
      if (text && input === document.activeElement) continue;
      error.textContent = text;
      if (text) input.setAttribute("aria-invalid", "true");
      else input.removeAttribute("aria-invalid");
    }
  }

  function sayStale() {
    const says = document.getElementById("hours-says");
    says.textContent = says.dataset.stale;
  }

  for (const kind of ["input", "change"]) {
    box.addEventListener(kind, () => {
      clearTimeout(timer);
      timer = setTimeout(() => redraw().catch(sayStale), PAUSE_MS);
    });
  }
  form.addEventListener("submit", () => clearTimeout(timer));

  copy.hidden = false;
  copy.addEventListener("click", () => {
    for (const kind of ["open", "staffed"]) {
      const [monday, ...others] = box.querySelectorAll(`td input[name$=".${kind}"]`);
      for (const input of others.slice(0, 4)) input.value = monday.value;
      monday.dispatchEvent(new Event("input", {bubbles: true}));
    }
  });
})();
