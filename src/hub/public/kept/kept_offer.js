/* Saves this page's ticket in the phone's list. */
try {
  const {read, write, sentAt, person} = keptHere, SENT_MS = 10 * 60 * 1000;
  const offer = document.getElementById("keep");
  const {number, title, rank, keptS} = offer.dataset, [asking, keeping] = offer.querySelectorAll("li");
  const own = () => read().find(one => one.number === number), others = () => read().filter(one => one.number !== number);
  const keep = () => write([...others(), {
    number, title, rank: Number(rank), ticketPath: location.pathname, keptAt: own()?.keptAt ?? Date.now(),
    person: own() ? own().person : person, keepUntil: Date.now() + keptS * 1000}]);
  const show = () => keeping.hidden = !(asking.hidden = Boolean(own()));
  const isSecret = "secret" in offer.dataset;
  /* A ticket marked secret (its author wrote of a crisis) is removed from the saved list on a fresh
   * visit. After Back or Reload it stays, because it can only be there if the visitor pressed the
   * save button. */
  if (isSecret && performance.getEntriesByType("navigation")[0]?.type === "navigate") write(others());
  if (own() || (!isSecret && "new" in offer.dataset && Date.now() - sentAt < SENT_MS)) keep();
  /* The hub sends no name, so a corrected one waits in the tab until the hub has accepted it. */
  const RENAMED = "yizhan.renamed." + number, renamed = sessionStorage.getItem(RENAMED);
  sessionStorage.removeItem(RENAMED);
  if (renamed && own() && /did=rename/.test(location.search)) write([...others(), {...own(), person: renamed}]);
  document.querySelector("#name_holder form")?.addEventListener("submit", ({target}) => {
    if (own()?.person) sessionStorage.setItem(RENAMED, target.elements["name.1"].value);
  });
  asking.querySelector("button").onclick = () => { keep(); show(); keeping.focus(); };
  addEventListener("pageshow", show);
  keptHere.requireStorage();
  show();
  offer.hidden = false;
} catch { /* Without storage, the parts stay hidden. */ }
