/* Asks before clearing the phone's saved tickets. It shows each open ticket's code, with which the
 * ticket can be opened again, because the saved link may be the visitor's only copy. */
try {
  const {sorted, forget, remove} = keptHere, PATIENCE_MS = 5000;
  const find = id => document.getElementById(id);
  const question = find("kept-question"), rows = question.querySelector("ul"), yes = question.querySelector(".danger");
  const opener = find("kept-all").querySelector(".forget"), gone = find("kept-gone");
  const close = () => {
    rows.textContent = "";
    question.hidden = true;
    opener.setAttribute("aria-expanded", "false");
  };
  const finish = () => {
    keepEntry();
    dispatchEvent(new Event("storage")); /* Makes this page's list and form update themselves. */
  };
  const addRow = async (one, signal) => {
    rows.append(document.importNode(question.querySelector("template").content, true));
    const row = rows.lastElementChild, [line, code, missing] = row.querySelectorAll("small, .kept-code, .error");
    row.querySelector("b").textContent = one.title;
    line.textContent = one.number;
    row.querySelector("button").onclick = () => {
      remove(one.number);
      finish();
      opener.focus();
    };
    try {
      const lang = document.documentElement.lang === "en" ? "&lang=en" : "";
      const told = await (await fetch(one.ticketPath + "?row=code" + lang, {cache: "no-store", signal})).json();
      row.querySelector("b").textContent = told.title ?? one.title;
      if (told.title) line.textContent = [told.date, told.state].join(" · ");
      code.innerHTML = told.code ?? "";
      missing.hidden = Boolean(told.title);
    } catch {
      missing.hidden = false;
    }
  };
  /* Opens the question whether to clear the saved tickets. The "yes" button stays disabled until
   * the tickets' codes have loaded, because they move it down the page. */
  opener.onclick = async () => {
    const patience = new AbortController();
    close();
    gone.hidden = true;
    question.hidden = false;
    yes.disabled = true;
    opener.setAttribute("aria-expanded", "true");
    question.querySelector("h2").focus();
    question.scrollIntoView();
    setTimeout(() => patience.abort(), PATIENCE_MS);
    await Promise.all(sorted().map(one => addRow(one, patience.signal)));
    yes.disabled = false;
  };
  yes.onclick = () => {
    forget();
    finish();
    gone.hidden = false;
    gone.focus();
  };
  question.querySelector(".stay").onclick = () => { close(); opener.focus(); };
  for (const name of ["pagehide", "storage"]) addEventListener(name, close);
  keptHere.requireStorage();
  find("kept-all").hidden = false;
} catch { /* Without storage, the parts stay hidden. */ }
