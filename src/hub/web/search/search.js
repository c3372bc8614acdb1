/* On a page that shows search results, puts the search text back into the top bar, and highlights
 * its words in the rows. */
"use strict";
{
  const markWords = (element, pattern) => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT), nodes = [];
    while (walker.nextNode()) nodes.push(walker.currentNode);
    for (const node of nodes) {
      /* The pattern has a capture group, so every second piece that split() returns is a match. */
      node.replaceWith(...node.data.split(pattern).map((piece, i) =>
        i % 2 ? Object.assign(document.createElement("mark"), {textContent: piece}) : piece));
    }
  };

  const holder = document.querySelector("[data-sought]"), typed = holder ? holder.dataset.sought : "";
  if (typed) document.getElementById("search").value = typed;
  /* Short numbers would mark dates too. Of a phone number, the rows show the last four digits.
     An item's label groups its code in another way than the rows. */
  const words = (typed.replace(/^yzt-.*/i, "").match(/[a-z\u00c0-\u1fff\u3400-\u9fff]+|\d{3,}/gi) || [])
    .map(word => /^\d/.test(word) ? word.slice(-4) : word);
  const cells = words.length > 0 ? document.querySelectorAll(".results .grow, main .table .open") : [];
  for (const cell of cells) markWords(cell, new RegExp("(" + words.join("|") + ")", "i"));
}
