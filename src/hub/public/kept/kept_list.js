/* Lists the tickets saved on this phone, and the name and phone number that the forms remember. */
try {
  const {CONTACT, read, sorted, write} = keptHere;
  const find = id => document.getElementById(id);
  write(read());

  const list = find("kept"), card = find("kept-all"), isEnglish = document.documentElement.lang === "en";
  const fresh = new Map(); /* each ticket's date and state, as just fetched from the hub */
  const showList = () => {
    const all = sorted().slice(0, Number(list.dataset.most) || undefined);
    const rows = list.querySelector("ul");
    /* Rebuild the rows only if their order has changed, because the visitor's finger may be on
     * one. */
    const order = all.map(one => one.number).join();
    if (order !== rows.dataset.order) {
      rows.dataset.order = order;
      rows.textContent = "";
      for (const _ of all) rows.append(document.importNode(list.querySelector("template").content, true));
    }
    all.forEach((one, i) => {
      const row = rows.children[i], link = row.querySelector("a");
      /* Without `own`, a staff member's phone would treat the link as a scanned slip and open the
       * staff pages. */
      link.href = one.ticketPath + "?own=1" + (isEnglish ? "&lang=en" : "");
      link.textContent = one.title;
      row.querySelector("small").textContent = [one.person, fresh.get(one.number)?.date].filter(Boolean).join(" · ");
      row.querySelector(".state").textContent = fresh.get(one.number)?.state ?? "";
    });
    list.hidden = !all.length;
    for (const more of list.querySelectorAll("header a")) more.hidden = all.length === read().length;
    if (!card) return;
    const contact = JSON.parse(localStorage.getItem(CONTACT));
    find("kept-none").hidden = !list.hidden;
    find("kept-contact").hidden = !contact;
    card.querySelector("small").textContent = contact ? [contact.name || contact.surname, "…" + contact.phone.slice(-4)].join(" ") : "";
  };
  /* Fetches each ticket's date and state, one at a time, and stops when the hub is busy or
   * unreachable. */
  const refresh = async () => {
    fresh.clear();
    showList();
    list.setAttribute("aria-busy", "true");
    try {
      for (const {number, ticketPath} of sorted()) {
        const answer = await fetch(ticketPath + "?row=1" + (isEnglish ? "&lang=en" : ""), {cache: "no-store"});
        const row = await answer.json();
        if (!row.title) continue;
        fresh.set(number, row);
        write(read().map(one => one.number === number ? {...one, title: row.title, rank: row.rank} : one));
        showList();
      }
    } catch { /* The other rows show only their titles. */ }
    list.removeAttribute("aria-busy");
  };
  /* Refresh whenever the page is shown again, because Back or a long-open tab would show stale
   * states. */
  addEventListener("pageshow", refresh);
  document.addEventListener("visibilitychange", () => document.hidden || refresh());
  addEventListener("storage", showList);
} catch { /* Without storage, the parts stay hidden. */ }
