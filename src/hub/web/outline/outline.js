/* Conveniences for the ledgers' tables and forms, which also work without them. */
{
  /* ---- ticks ---- */
  for (const table of document.querySelectorAll("table.listed")) {
    const all = table.querySelector(":scope > thead .tick input");
    const boxes = [...table.querySelectorAll(":scope > tbody > tr > .tick input")];
    if (!all) continue;
    const count = () => {
      const ticked = [...boxes[0].form.elements].filter(one => one.checked);
      boxes[0].form.querySelector("output").textContent = ticked.length;
      all.checked = boxes.every(box => box.checked);
    };
    all.parentNode.hidden = false;
    all.addEventListener("change", () => boxes.forEach(box => { box.checked = all.checked; }));
    table.addEventListener("change", count);
    count();
  }

  /* A choice takes effect at once, unless it is being looked for with the arrow keys. */
  let isStepping = false;
  addEventListener("keydown", event => { isStepping = event.key !== "Enter" && event.key !== "Tab"; }, true);
  addEventListener("pointerdown", () => { isStepping = false; }, true);

  const place = own + "refreshed";
  const remember = control => tabStorage.setItem(
    place, JSON.stringify([control.dataset.part, control.getBoundingClientRect().top, control.selectionEnd]));
  const resend = (control, button) => {
    remember(control);
    button.click();
  };
  /* A quick typist is in a later field when the answer comes. drafts.js keeps what she typed there. */
  addEventListener("pagehide", () => {
    const field = document.activeElement;
    if (field.matches("[data-part]:not(button)") && field.form && tabStorage.getItem(place)) remember(field);
  });
  for (const select of document.querySelectorAll(".ledger .filters select")) {
    select.addEventListener("change", () => isStepping || resend(select, select.form.querySelector("button")));
  }

  /* ---- forms ---- */
  for (const form of document.querySelectorAll("form.several")) {
    const refresh = form.querySelector("[value='-refresh']");
    /* Leaving a text for a button must not swallow the click, so texts wait for the next sending. */
    for (const control of form.querySelectorAll("select[data-refreshes], .choice [data-refreshes]")) {
      let isDue = false;
      control.addEventListener("change", () => {
        isDue = isStepping && control.matches("select");
        if (!isDue) resend(control, refresh);
      });
      /* The focus goes to the field that she went on to, or her next key would change this choice. */
      control.addEventListener("blur", ({relatedTarget: next}) =>
        isDue && resend(next && next.dataset.part ? next : control, refresh));
    }
    if (refresh) refresh.hidden = [...form.querySelectorAll("[data-refreshes]")].every(one => one.matches("select, .choice *"));

    for (const group of form.querySelectorAll("fieldset[data-optional]")) {
      /* A second click clears a choice, so the button for that is needed only with a keyboard. */
      const none = group.querySelector("[type=radio][value='']");
      if (none) none.parentNode.classList.add("for-keys");
      let chosen = group.querySelector("[type=radio]:checked");
      group.addEventListener("click", event => {
        if (event.target.type !== "radio") return;
        if (event.target === chosen) {
          chosen.checked = false;
          for (const kind of ["input", "change"]) chosen.dispatchEvent(new Event(kind, {bubbles: true}));
        }
        chosen = group.querySelector("[type=radio]:checked");
      });
    }

    /* A scanner ends with Enter, which would send a form that is not yet filled in. */
    for (const code of form.querySelectorAll("[data-scanned]")) {
      code.addEventListener("keydown", event => {
        if (event.key !== "Enter") return;
        const next = [...form.querySelectorAll("[aria-required]")].find(one => !one.value);
        if (!next && !code.matches("[data-refreshes]")) return;
        event.preventDefault();
        if (code.matches("[data-refreshes]")) resend(code, refresh);
        else next.focus();
      });
    }
  }

  /* The control that made the page again stays where it was. */
  const [part, top, caret] = JSON.parse(tabStorage.getItem(place)) || [];
  tabStorage.removeItem(place);
  const control = part && [...document.querySelectorAll("main [data-part]")].find(one => one.dataset.part === part);
  if (control) {
    addEventListener("load", () => {
      control.focus({preventScroll: true});
      if (caret) control.setSelectionRange(caret, caret);
      scrollBy(0, control.getBoundingClientRect().top - top);
    });
  }
}
