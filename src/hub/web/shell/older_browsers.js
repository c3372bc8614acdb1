/* Stands in for :has(), which came with Chromium 105, and for the gaps of a flex box, which came with 84.
   The build takes HAS_CONDITIONS from the stylesheets (hub/web/older_browsers.py). */
"use strict";

function hasRelative(element, selector) {
  if (!/^[+~]/.test(selector)) return element.querySelector(":scope " + selector);
  const place = [...element.parentNode.children].indexOf(element) + 1;
  return element.parentNode.querySelector(`:scope > :nth-child(${place}) ${selector}`);
}

function markConditions() {
  const marks = new Map([...document.querySelectorAll("html, [data-has]")].map(element => [element, ""]));
  HAS_CONDITIONS.forEach(([subject, selectors], number) => {
    for (const element of document.querySelectorAll(subject)) {
      const holds = selectors.some(selector => hasRelative(element, selector));
      marks.set(element, (marks.get(element) || "") + (holds ? " yes" : " no") + number);
    }
  });
  for (const [element, mark] of marks) if (element.dataset.has !== mark) element.dataset.has = mark;
}

function hasFlexGaps() {
  const box = document.body.appendChild(document.createElement("div"));
  box.append(document.createElement("div"), document.createElement("div"));
  box.style.cssText = "display: flex; flex-direction: column; gap: 4px";
  const height = box.scrollHeight;
  box.remove();
  return height > 0;
}

/* Emulates flex gap with margins, except where an item has its own. All styles are read before the
 * first is changed, which is faster. */
function spaceFlexItems() {
  const margins = [];
  for (const box of document.querySelectorAll("body *")) {
    const style = getComputedStyle(box);
    if (!style.display.endsWith("flex")) continue;
    const across = parseFloat(style.columnGap), down = parseFloat(style.rowGap);
    const items = [...box.childNodes].filter(node => node.tagName || node.data.trim());
    const add = (item, side, size) => size && item.tagName &&
      String(item.computedStyleMap().get("margin-" + side)) === "0px" && margins.push([item, side, size]);
    const [start, end, gap] = style.flexDirection === "column" ? ["top", "bottom", down] : ["left", "right", across];
    items.slice(1).forEach((item, i) => items[i].tagName ? add(items[i], end, gap) : add(item, start, gap));
    for (const side of style.flexWrap === "wrap" ? ["top", "bottom"] : []) items.forEach(item => add(item, side, down / 2));
  }
  for (const [item, side, size] of margins) item.style.setProperty("margin-" + side, size + "px");
}

if (!CSS.supports("selector(:has(*))")) {
  const everywhere = {childList: true, subtree: true};
  const observer = new MutationObserver(() => {
    markConditions();
    observer.takeRecords(); /* Discard the mutations that markConditions itself has just made. */
  });
  markConditions();
  observer.observe(document.body, {...everywhere, attributes: true});
  for (const kind of ["input", "change", "focusin", "focusout"]) addEventListener(kind, markConditions);
  /* Defer the update, because the browser changes the fields only after these events. */
  for (const kind of ["reset", "pageshow"]) addEventListener(kind, () => setTimeout(markConditions));
  if (document.body.computedStyleMap && !hasFlexGaps()) {
    spaceFlexItems();
    new MutationObserver(spaceFlexItems).observe(document.body, everywhere);
  }
}
