/* Conveniences for the ledgers' tables and forms, which also work without them. After refresh.js has
   made the page again, its elements are prepared again, and each handler replaces the earlier one. */
{
  /* ---- row checkboxes ---- */
  const prepareTable = table => {
    const all = table.querySelector(":scope > thead .tick input");
    const boxes = [...table.querySelectorAll(":scope > tbody > tr > .tick input")];
    if (!all) return;
    const count = () => {
      const ticked = [...boxes[0].form.elements].filter(one => one.checked);
      boxes[0].form.querySelector("output").textContent = ticked.length;
      all.checked = boxes.every(box => box.checked);
    };
    all.parentNode.hidden = false;
    all.onchange = () => boxes.forEach(box => { box.checked = all.checked; });
    table.onchange = count;
    count();
  };

  /* Tracks whether the user is stepping through a drop-down list with the arrow keys. The choice
   * then takes effect only when the focus leaves the list, instead of at once. */
  let isStepping = false;
  addEventListener("keydown", event => { isStepping = event.key !== "Enter" && event.key !== "Tab"; }, true);
  addEventListener("pointerdown", () => { isStepping = false; }, true);

  const place = own + "refreshed";
  const resend = (control, button) => {
    tabStorage.setItem(place, JSON.stringify([control.dataset.part, control.getBoundingClientRect().top]));
    button.click();
  };

  /* ---- forms ---- */
  const listForms = () => document.querySelectorAll("main form.several");
  const findRefresh = form => form.querySelector("[value='-refresh']");
  /* drop-down lists whose choice takes effect when the focus leaves them */
  const due = new WeakSet();

  /* Has the hub redraw form `number` after `control` has changed. This is queued behind the saving
   * of drafts, so that neither request overtakes the other. */
  const refreshForm = (control, number) => {
    due.delete(control);
    saving = saving.then(() => refreshInPlace(number)).catch(() => false).then(
      isDone => isDone ? preparePage() : resend(control, findRefresh(listForms()[number]))).catch(console.error);
  };

  const prepareForm = (form, number) => {
    /* Only menus and choices redraw the form at once. Text fields wait for the next submit, because
     * redrawing when the user leaves one for a button would swallow the click. */
    for (const control of form.querySelectorAll("select[data-refreshes], .choice [data-refreshes]")) {
      control.onchange = () => isStepping && control.matches("select") ? due.add(control) : refreshForm(control, number);
      control.onblur = () => { if (due.has(control)) refreshForm(control, number); };
    }
    const refresh = findRefresh(form);
    if (refresh) refresh.hidden = [...form.querySelectorAll("[data-refreshes]")].every(one => one.matches("select, .choice *"));

    for (const group of form.querySelectorAll("fieldset[data-optional]")) {
      /* A second click clears a radio choice, so the "none" option is needed only with a
       * keyboard. */
      const none = group.querySelector("[type=radio][value='']");
      if (none) none.parentNode.classList.add("for-keys");
      let chosen = group.querySelector("[type=radio]:checked");
      group.onclick = event => {
        if (event.target.type !== "radio") return;
        if (event.target === chosen) {
          chosen.checked = false;
          for (const kind of ["input", "change"]) chosen.dispatchEvent(new Event(kind, {bubbles: true}));
        }
        chosen = group.querySelector("[type=radio]:checked");
      };
    }

    /* A barcode scanner ends with Enter, which must not submit the form while required fields are
     * empty. */
    for (const code of form.querySelectorAll("[data-scanned]")) {
      code.onkeydown = event => {
        if (event.key !== "Enter") return;
        const next = [...form.querySelectorAll("[aria-required]")].find(one => !one.value);
        if (!next && !code.matches("[data-refreshes]")) return;
        event.preventDefault();
        if (code.matches("[data-refreshes]")) refreshForm(code, number);
        else next.focus();
      };
    }
  };

  const preparePage = () => {
    document.querySelectorAll("table.listed").forEach(prepareTable);
    for (const select of document.querySelectorAll(".ledger .filters select")) {
      select.onchange = () => { if (!isStepping) resend(select, select.form.querySelector("button")); };
    }
    listForms().forEach(prepareForm);
    showPrintButtons();
  };
  preparePage();

  /* After a reload, scroll so that the control that caused it is where it was on the screen. */
  const [part, top] = JSON.parse(tabStorage.getItem(place)) || [];
  tabStorage.removeItem(place);
  const control = part && [...document.querySelectorAll("main [data-part]")].find(one => one.dataset.part === part);
  if (control) {
    addEventListener("load", () => {
      control.focus({preventScroll: true});
      scrollBy(0, control.getBoundingClientRect().top - top);
    });
  }
}
