/* Switches the preview card's pages without reloading, and refreshes the card while staff type in
 * the editor's form. */
"use strict";

(() => {
  const PAUSE_MS = 500;
  const card = document.getElementById("preview");
  if (!card) return;
  const form = card.dataset.follow && document.getElementById(card.dataset.form);
  let timer = 0, isAsking = false, isWanted = false;

  function showPage(link) {
    const look = link.closest(".preview-look"), picture = look.querySelector("img");
    look.querySelector(".preview-screen").href = picture.src = link.getAttribute("href");
    picture.alt = link.getAttribute("aria-label");
    look.querySelector("[aria-current]").removeAttribute("aria-current");
    link.setAttribute("aria-current", "true");
  }

  card.addEventListener("click", event => {
    const link = event.target.closest(".preview-pages a");
    if (!link) return;
    event.preventDefault();
    showPage(link);
  });

  function sayStale() {
    card.classList.add("is-stale");
    card.querySelector(".preview-verdict").textContent = card.dataset.stale;
  }

  /* A picture can fail to load, because it is fetched only when first shown and the hub forgets old
   * previews. The card then says that it is out of date. */
  card.addEventListener("error", sayStale, true);

  /* Remembers the chosen size, language and page, even while the card has no picture. */
  const chosen = new Map();
  function rememberChoices() {
    for (const radio of card.querySelectorAll(":checked")) chosen.set(radio.name, radio.id);
    for (const link of card.querySelectorAll("[aria-current]")) chosen.set(link.closest("div").className, link.id);
    for (const texts of card.querySelectorAll("details")) chosen.set(texts.id, texts.open && texts.id);
  }

  function applyChoices(fresh) {
    for (const id of chosen.values()) {
      const element = id && fresh.querySelector("#" + id);
      if (!element) continue;
      if (element.matches("a")) showPage(element);
      else if (element.matches("details")) element.open = true;
      else {
        for (const radio of element.closest("fieldset").querySelectorAll("input")) {
          radio.toggleAttribute("checked", radio === element);
        }
      }
    }
  }

  /* Loads the picture of the new card `fresh` before that card is shown, so that the old picture
   * stays until then and the card does not flicker. */
  async function loadPicture(fresh) {
    const look = [...fresh.querySelectorAll("[checked]")].map(radio => radio.id.replace("preview-", "."));
    const shown = fresh.querySelector(`.preview-look${look.join("")} img`);
    if (!shown) return;
    const picture = new Image(shown.getAttribute("width"), shown.getAttribute("height"));
    picture.alt = shown.alt;
    await new Promise((loaded, failed) => {
      picture.onload = loaded;
      picture.onerror = failed;
      picture.src = shown.getAttribute("src");
    });
    shown.replaceWith(picture);
  }

  /* Replaces the preview card's contents with those of `fresh`. The element with the status
   * sentence (.preview-verdict) is kept, so that screen readers announce it only when its text
   * changes. */
  function replaceCard(fresh) {
    const focused = card.contains(document.activeElement) && document.activeElement.id;
    const verdict = card.querySelector(".preview-verdict"), parts = [...fresh.children];
    const at = parts.findIndex(part => part.matches(".preview-verdict"));
    if (verdict.innerHTML !== parts[at].innerHTML) setChildren(verdict, parts[at].childNodes);
    for (const part of [...card.children]) if (part !== verdict) part.remove();
    verdict.before(...parts.slice(0, at));
    verdict.after(...parts.slice(at + 1));
    card.classList.remove("is-stale");
    if (focused) document.getElementById(focused)?.focus();
  }

  async function refresh() {
    const fields = [...new FormData(form)].filter(([, value]) => typeof value === "string");
    const answer = await fetch(card.dataset.follow, {method: "POST", body: new URLSearchParams(fields)});
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    const fresh = page.getElementById("preview");
    if (!fresh) throw new Error("The answer has no preview.");
    for (const part of page.querySelectorAll("[id][data-follows]")) {
      const shown = document.getElementById(part.id);
      if (shown) setChildren(shown, part.childNodes);
    }
    rememberChoices();
    applyChoices(fresh);
    await loadPicture(fresh);
    rememberChoices();
    applyChoices(fresh);
    replaceCard(fresh);
  }

  /* Refreshes the preview, with only one request under way at a time. */
  async function follow() {
    isWanted = true;
    if (isAsking) return;
    isAsking = true;
    while (isWanted) {
      isWanted = false;
      await refresh().catch(sayStale);
    }
    isAsking = false;
  }

  if (!form) return;
  card.classList.add("is-following");
  for (const kind of ["input", "change", "compositionend"]) {
    document.addEventListener(kind, event => {
      if (event.target.form !== form || event.isComposing) return;
      clearTimeout(timer);
      timer = setTimeout(follow, PAUSE_MS);
    });
  }
  form.addEventListener("submit", () => clearTimeout(timer));
  if ("pending" in card.dataset) follow();
})();
