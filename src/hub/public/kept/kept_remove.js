/* Removes the ticket of this page from the phone. frame/history.js then leaves the page. */
try {
  const fold = document.getElementById("remove");
  keptHere.requireStorage();
  fold.querySelector("button").onclick = () => {
    keptHere.remove(fold.dataset.number);
    dispatchEvent(new Event("storage"));
  };
  fold.hidden = false;
} catch { /* Without storage, the part stays hidden. */ }
