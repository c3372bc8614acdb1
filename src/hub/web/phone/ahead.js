/* The officer's start page, and a request's page on a phone, fetch the pages for settling ahead. Without
   a signal such a page opens as a sheet over this one, and its form goes into the outbox. */
"use strict";

if (document.querySelector("main.officer") || (document.querySelector("main.request .actions") && matchMedia("(pointer: coarse), (max-width: 52rem)").matches)) {
  const SIGNAL_PATIENCE_MS = 2500;
  const main = document.querySelector("main");
  /* prefetched pages for completing a request, by URL; null while one is being fetched, or if it
   * has no form */
  const copies = new Map();

  /* Returns the ticket number in a link to a request's page, or to the page for completing it. */
  const ticketOf = link => link.pathname.match(/\/matter\/(\w+)/)[1];
  const addressOf = link => root + "/matter/" + ticketOf(link) + "/done";

  async function fetchAhead() {
    for (const link of main.querySelectorAll("a[href*='/matter/'][href$='/done'], #later .rows a[href*='/matter/']")) {
      const address = addressOf(link);
      /* Set data-subject and data-ahead on every pass, because a page refresh replaces the link.
       * outbox.js uses data-subject to mark the requests whose form is waiting to be sent. */
      if (!link.closest("[data-subject]")) link.dataset.subject = ticketOf(link);
      if (copies.get(address)) link.dataset.ahead = "ready";
      if (copies.has(address)) continue;
      copies.set(address, null);
      try {
        const copy = parse(await askHub(address + "?lang=" + lang)).querySelector("main");
        /* The page has no form, because this member may not complete the request. */
        if (!copy.querySelector("[data-entry]")) continue;
        copies.set(address, copy);
      } catch {
        copies.delete(address);
        continue;
      }
      return fetchAhead();
    }
  }

  function closeSheet() {
    for (const sheet of main.querySelectorAll(".sheet")) sheet.remove();
    main.classList.remove("covered");
  }

  function openSheet(link, copy) {
    const sheet = Object.assign(document.createElement("div"), {className: "sheet request"});
    sheet.dataset.subject = ticketOf(link);
    sheet.append(...[...copy.children].filter(one => !one.matches(".notice")).map(one => document.importNode(one, true)));
    preparePhotoFields(sheet);
    /* Restore, from the tab's storage, what was typed into this completion form before it was last
     * closed. */
    const form = sheet.querySelector("[data-entry]").form;
    const typed = JSON.parse(tabStorage.getItem(copyName(form)));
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
    if (!link || link.closest("[data-entered=waiting]") || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    if (link.closest(".sheet")) return closeSheet();
    try {
      await askHub(root + "/here", SIGNAL_PATIENCE_MS);
      await saveDrafts();
      leftAt = Date.now();
      location.href = link.href;
    } catch {
      openSheet(link, copies.get(addressOf(link)));
    }
  }, true);

  /* Scroll an opened row into view, so that its buttons are not hidden behind the bottom tabs. */
  main.addEventListener("toggle", event => event.target.matches(".stop [open]") && event.target.parentNode.scrollIntoView({block: "nearest"}), true);
  main.addEventListener("entered", closeSheet);
  addEventListener("online", fetchAhead);
  new MutationObserver(fetchAhead).observe(main, {childList: true, subtree: true});
  fetchAhead();
}
