/* Removes the ticket of this page from the phone. frame/history.js then leaves the page. */
try {
  const fold = document.getElementById("remove");
  keptHere.requireStorage();
  fold.querySelector("button").onclick = () => {
    keptHere.remove(fold.dataset.number);
    dispatchEvent(new Event("storage"));
  };
  /* A ticket that is not saved is still in the history, so the fold stays, under another name. */
  const label = fold.querySelector("summary b"), saved = label.textContent;
  const name = () => {
    const words = keptHere.read().some(one => one.number === fold.dataset.number) ? saved : fold.dataset.unsaved;
    if (label.textContent !== words) label.textContent = words;
  };
  for (const event of ["pageshow", "click"]) addEventListener(event, name);
  fold.hidden = false;
} catch { /* Without storage, the part stays hidden. */ }
