/* Returns a sentence for each way in which the open page breaks the layout rules for phones, such
 * as a tap target that is too small. */
(() => {
  const TARGET = 47.5, TEXT = 16;
  const faults = new Set(), range = document.createRange();
  const name = node => `${node.localName}.${node.className} “${node.textContent.trim().slice(0, 20)}”`;
  const isSeen = node => node.checkVisibility({visibilityProperty: true}) && !node.closest(".unseen");
  for (const fold of document.querySelectorAll("details")) fold.open = true;
  if (document.documentElement.scrollWidth > innerWidth) faults.add("the page is wider than the screen");

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  for (let text; (text = texts.nextNode());) {
    const parent = text.parentElement, style = getComputedStyle(parent);
    if (!text.data.trim() || !isSeen(parent)) continue;
    if (parseFloat(style.fontSize) < TEXT) faults.add(`${name(parent)} has text of ${style.fontSize}`);
    if (style.textDecorationLine !== "none") faults.add(`${name(parent)} is underlined`);
    for (const time of text.data.matchAll(/\d+:\d\d/g)) {
      range.setStart(text, time.index);
      range.setEnd(text, time.index + time[0].length);
      if (new Set([...range.getClientRects()].map(box => box.top)).size > 1) faults.add(`${time[0]} breaks in ${name(parent)}`);
    }
  }

  /* A link's tap area may be the box of its ::after, and a checkbox's tap area may be its label. */
  for (const control of document.querySelectorAll("a[href], button, summary, select, textarea, input")) {
    if (!isSeen(control)) continue;
    const box = (control.closest("label") ?? control).getBoundingClientRect(), after = getComputedStyle(control, "::after");
    const sides = ["width", "height"].map(side => Math.max(box[side], parseFloat(after[side]) || 0));
    if (Math.min(...sides) < TARGET) faults.add(`${name(control)} is only ${sides.map(Math.round).join("×")} px`);
  }
  for (const image of document.querySelectorAll("img")) {
    if (image.complete && image.naturalWidth === 0) faults.add(`${image.getAttribute("src")} is no picture`);
  }
  for (const cover of document.querySelectorAll("img.cover")) {
    const {width, height} = cover.getBoundingClientRect();
    if (height > width * 9 / 16 + 1) faults.add(`a cover of ${Math.round(width)}×${Math.round(height)} px is taller than 16:9`);
  }
  return [...faults];
})()
