/* Sorts a long list of the things that a new tile can open, and lets staff search it. */
"use strict";

{
  const SHORT_LIST_MOST = 10;
  const filter = document.querySelector(".offer-filter");
  const rows = [...document.querySelectorAll("[data-part^='offer.']")].map(offer => offer.closest("li"));
  if (filter && rows.length > SHORT_LIST_MOST) {
    const box = filter.querySelector("input"), status = filter.querySelector("[role=status]");
    const lists = [...new Set(rows.map(row => row.parentNode))];
    /* The browser's collator sorts Chinese names by pinyin. */
    const {compare} = new Intl.Collator(document.documentElement.lang);
    for (const row of rows.sort((a, b) => compare(a.textContent.trim(), b.textContent.trim()))) row.parentNode.append(row);
    lists[0].before(filter);
    filter.hidden = false;
    box.addEventListener("input", () => {
      const words = box.value.trim().toLowerCase();
      for (const row of rows) row.hidden = !row.textContent.toLowerCase().includes(words);
      for (const card of lists.map(list => list.closest(".card"))) {
        card.hidden = !card.contains(filter) && !card.querySelector("li:not([hidden])");
      }
      status.textContent = rows.some(row => !row.hidden) ? "" : status.dataset.none;
    });
  }
}
