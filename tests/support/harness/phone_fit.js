/* Returns what does not fit on a staff page at a phone's width, as sentences. Folded parts are
   opened first, and each menu is opened in turn. */
(() => {
  const LABELS = "button, .btn, summary, label, legend, th, dt, .tabs a, .tabbar a, .tag, .mark, .menu a, .chip";
  const UNITS = /\d\s[件位人次场份个天条户分岁元]/g;
  /* Latin words, numbers, and Chinese phrases of up to six characters.
     A longer run of characters is a sentence, which may break anywhere. */
  const WORDS = /[A-Za-z][a-z']{1,15}|\d{2,11}|(?<!\p{sc=Han})\p{sc=Han}{2,6}(?!\p{sc=Han})/gu;
  const faults = new Set(), range = document.createRange();
  const width = document.documentElement.clientWidth;
  const name = node => node.innerText.trim().replace(/\s+/g, " ").slice(0, 30);
  const isSeen = node => node.checkVisibility({visibilityProperty: true}) && !node.closest(".unseen");
  const countRows = boxes => boxes.filter((box, i) => i === 0 || box.top >= boxes[i - 1].bottom - box.height / 2).length;

  function isBroken(text, word) {
    range.setStart(text, word.index);
    range.setEnd(text, word.index + word[0].length);
    return countRows([...range.getClientRects()].filter(box => box.width > 0)) > 1;
  }

  function checkLabels(root) {
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let text; (text = texts.nextNode());) {
      const label = text.parentElement.closest(LABELS);
      if (!label || text.parentElement.closest("textarea, option, .typed")) continue;
      range.selectNodeContents(text);
      if (range.getClientRects().length < 2 || !isSeen(text.parentElement) || label.closest("thead")?.offsetWidth === 1) continue;
      /* A title or an explanation that fills its lines is running text, in which Chinese may break. */
      const isRunning = range.getBoundingClientRect().width > width / 2;
      for (const word of text.data.matchAll(WORDS)) {
        if (isBroken(text, word) && !(isRunning && /\p{sc=Han}/u.test(word[0]))) {
          faults.add(`“${word[0]}” breaks in ${label.localName}.${label.className} “${name(label)}”`);
        }
      }
    }
  }

  const all = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = all.nextNode());) {
    for (const word of text.data.matchAll(UNITS)) {
      if (isBroken(text, word) && isSeen(text.parentElement)) faults.add(`“${word[0]}” breaks in “${text.data}”`);
    }
  }
  for (const fold of document.querySelectorAll("main details:not(.menu)")) fold.open = true;
  if (document.documentElement.scrollWidth > width) faults.add(location.pathname + " is wider than the screen");
  checkLabels(document.body);
  for (const tabs of document.querySelectorAll(".tabs")) {
    if (countRows([...tabs.children].filter(isSeen).map(tab => tab.getBoundingClientRect())) > 1) {
      faults.add(`the tabs “${name(tabs)}” take several rows`);
    }
  }
  let menus = 0;
  for (const menu of [...document.querySelectorAll("details.menu")].filter(isSeen)) {
    menu.querySelector("summary").scrollIntoView({block: "nearest"});
    menu.open = true;
    menus++;
    const list = menu.querySelector(":scope > :not(summary)"), box = list.getBoundingClientRect();
    if (box.left < 0 || box.right > width || box.top < 0 || box.bottom > innerHeight) {
      faults.add(`the menu “${name(menu)}” opens outside the screen`);
    } else if ([box.top + 12, box.bottom - 12].some(y => !list.contains(document.elementFromPoint(box.left + box.width / 2, y)))) {
      faults.add(`the menu “${name(menu)}” is covered`);
    }
    checkLabels(list);
    menu.open = false;
  }
  return {faults: [...faults], menus, links: [...document.querySelectorAll("a[href^='/counter']:not([download])")].map(a => a.getAttribute("href"))};
})()
