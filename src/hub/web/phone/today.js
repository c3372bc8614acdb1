/* The officer's start page fetches the pages for settling its requests ahead. Without a signal such a
   page opens as a sheet over this one, and its form goes into the outbox. */
"use strict";

if (document.querySelector("main.officer")) {
  const SIGNAL_PATIENCE_MS = 2500;
  const main = document.querySelector("main");
  const copies = new Map(); /* by address; null while one is being fetched */

  async function fetchAhead() {
    for (const link of main.querySelectorAll("a[data-ahead]")) {
      const address = link.getAttribute("href");
      if (copies.has(address)) continue;
      copies.set(address, null);
      try {
        const copy = parse(await askHub(address + "?lang=" + lang)).querySelector("main");
        if (!copy.querySelector("[data-entry]")) throw new Error("no form");
        copies.set(address, copy);
        link.dataset.ahead = "ready";
      } catch {
        copies.delete(address);
      }
    }
  }

  function closeSheet() {
    for (const sheet of main.querySelectorAll(".sheet")) sheet.remove();
    main.classList.remove("covered");
  }

  function openSheet(link, copy) {
    const sheet = Object.assign(document.createElement("div"), {className: "sheet request"});
    sheet.dataset.subject = link.closest("[data-subject]").dataset.subject;
    sheet.append(...[...copy.children].filter(one => !one.matches(".notice")).map(one => document.importNode(one, true)));
    preparePhotoFields(sheet);
    /* What was typed before the sheet was last closed waits in this tab. */
    const form = sheet.querySelector("[data-entry]").form;
    const typed = JSON.parse(sessionStorage.getItem(copyName(form)));
    if (typed) fill(form, typed.fields, editable);
    closeSheet();
    main.classList.add("covered");
    main.append(sheet);
    sheet.querySelector("h1").tabIndex = -1;
    sheet.querySelector("h1").focus();
    scrollTo(0, 0);
  }

  addEventListener("click", async event => {
    const link = event.target.closest("a[data-ahead], .sheet .head a");
    const copy = link && copies.get(link.getAttribute("href"));
    if (!link || ("ahead" in link.dataset && !copy) || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (link.closest(".sheet")) return closeSheet();
    try {
      await askHub(root + "/here", SIGNAL_PATIENCE_MS);
      leftAt = Date.now();
      location.href = link.href;
    } catch {
      openSheet(link, copy);
    }
  }, true);

  /* The results of a row at the bottom of the screen must not open behind the tabs. */
  main.addEventListener("toggle", event => event.target.open && event.target.parentNode.scrollIntoView({block: "nearest"}), true);
  main.addEventListener("entered", closeSheet);
  addEventListener("online", fetchAhead);
  new MutationObserver(fetchAhead).observe(main, {childList: true, subtree: true});
  fetchAhead();
}
