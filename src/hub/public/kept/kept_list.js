/* Lists the kept tickets, and the name and number that the forms remember. */
try {
  const {read, write, forget, dropDrafts} = keptTickets, CONTACT = "yizhan.contact";
  const find = id => document.getElementById(id);
  write(read());

  /* Coming bookings are first, the earliest on top. The rest follow, the newest on top. */
  const list = find("kept"), rank = one => one.starts > Date.now() ? one.starts - 1e14 : -one.keptAt;
  const showList = () => {
    const all = read().sort((a, b) => rank(a) - rank(b)).slice(0, Number(list.dataset.most) || undefined);
    const rows = list.querySelector("ul");
    rows.textContent = "";
    for (const one of all) {
      const row = document.importNode(list.querySelector("template").content, true), link = row.querySelector("a");
      /* Without `own`, a staff phone would take the link for a scan. */
      link.href = one.ticketPath + "?own=1" + (document.documentElement.lang === "en" ? "&lang=en" : "");
      link.textContent = one.title;
      row.querySelector("small").textContent = one.date;
      const button = row.querySelector("button");
      button?.setAttribute("aria-label", button.textContent + " " + one.title);
      button?.addEventListener("click", () => { forget(one.number); showList(); });
      rows.append(row);
    }
    list.hidden = !all.length;
    for (const more of list.querySelectorAll("header a")) more.hidden = all.length === read().length;
    if (find("kept-none")) find("kept-none").hidden = !list.hidden;
  };
  /* Back shows the page as it was left, also after a ticket was forgotten elsewhere. */
  addEventListener("pageshow", showList);

  const card = find("kept-contact"), contact = JSON.parse(localStorage.getItem(CONTACT));
  if (card && contact) {
    card.querySelector("small").textContent = [contact.name || contact.surname, "…" + contact.phone.slice(-4)].join(" ");
    card.querySelector("button").onclick = () => {
      localStorage.removeItem(CONTACT);
      dropDrafts();
      card.remove();
    };
    card.hidden = false;
  }
} catch { /* Without storage, the parts stay hidden. */ }
