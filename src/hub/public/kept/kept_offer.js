/* Keeps or forgets the ticket of this page. */
try {
  const {read, write, forget} = keptTickets, SENT_MS = 10 * 60 * 1000;
  const offer = document.getElementById("keep");
  const {number, title, rank, keptS} = offer.dataset, [asking, keeping] = offer.querySelectorAll("li");
  const own = () => read().find(one => one.number === number);
  const keep = () => write([...read().filter(one => one.number !== number), {
    number, title, rank: Number(rank), ticketPath: location.pathname, keptAt: own()?.keptAt ?? Date.now(),
    keepUntil: Date.now() + keptS * 1000}]);
  const show = () => keeping.hidden = !(asking.hidden = Boolean(own()));
  /* A forwarded link is new too, but its tab has sent no form. */
  const isMadeHere = "new" in offer.dataset && Date.now() - sessionStorage.getItem("yizhan.sent") < SENT_MS;
  sessionStorage.removeItem("yizhan.sent");
  if (isMadeHere || own()) keep();
  asking.querySelector("button").onclick = () => { keep(); show(); keeping.querySelector("button").focus(); };
  keeping.querySelector("button").onclick = () => { forget(number); show(); asking.querySelector("button").focus(); };
  show();
  offer.hidden = false;
} catch { /* Without storage, the parts stay hidden. */ }
