/* Browsers break Chinese between any two characters. In each text that wraps, this marks the ends of
   the words, and forbids other breaks. A single character stays with the word before it. */
if (window.Intl?.Segmenter) {
  const segmenter = new Intl.Segmenter("zh", {granularity: "word"});
  const han = /\p{Script=Han}/u;
  const wraps = (text) => {
    const range = document.createRange();
    range.selectNode(text);
    /* Skip text directly inside a flex box or grid, where each piece of the split text would become
     * an item of its own. */
    return range.getClientRects().length > 1 && !/flex|grid/.test(getComputedStyle(text.parentNode).display);
  };
  const mark = (text) => {
    const pieces = [""];
    for (const {segment} of segmenter.segment(text.data)) {
      const last = pieces.length - 1;
      const ends = segment.length > 1 && han.test(segment[0]) && han.test(pieces[last].slice(-1));
      if (ends) pieces.push(document.createElement("wbr"), segment);
      else pieces[last] += segment;
    }
    text.parentNode.classList.add("by-words");
    text.replaceWith(...pieces);
  };
  const markAll = () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), found = [];
    while (walker.nextNode()) {
      const text = walker.currentNode;
      if (han.test(text.data) && !text.parentNode.closest("textarea, select, svg") && wraps(text)) found.push(text);
    }
    found.forEach(mark);
  };
  markAll();
  for (const name of ["toggle", "resize"]) addEventListener(name, markAll, true);
}
