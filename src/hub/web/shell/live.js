/* Keeps the page up to date. Each element that has an id and data-live is replaced by the same
   element of a fresh copy of the page, unless somebody is using a form in it. */
"use strict";

/* The login is over, so nothing may stay on the screen. What was typed is kept. This is no reload,
   because that would send a form again, and browsers then forget that the page may sound. */
async function lock() {
  await saveDrafts();
  const address = location.pathname + location.search;
  history.replaceState(null, "", address + "#locked");
  location.replace(address);
}

const isInUse = region => region.querySelector("form[data-changed], form[data-leaves], form:focus-within");
document.addEventListener("input", event => event.target.form && (event.target.form.dataset.changed = ""));

/* The link that had the focus has it again in the fresh copy. */
function replaceRegion(region, fresh) {
  const href = region.contains(document.activeElement) && document.activeElement.getAttribute("href");
  region.replaceWith(fresh);
  const same = href && [...fresh.querySelectorAll("a")].find(link => link.getAttribute("href") === href);
  if (same) same.focus({preventScroll: true});
}

async function refresh() {
  if (!member) return;
  if (!document.querySelector("main [data-live]")) return reach().then(now => now || lock(), () => {});
  try {
    const answer = await fetch(location.pathname + location.search, {headers: {"Yizhan-Refresh": "1"}});
    if (!answer.ok) throw new Error(answer.status);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (isAnother(page.body.dataset.member)) return;
    if (!page.body.dataset.member) return lock();
    for (const region of document.querySelectorAll("[data-live][id]")) {
      const fresh = page.getElementById(region.id);
      if (fresh && !isInUse(region)) replaceRegion(region, fresh);
    }
    document.body.classList.remove("old");
  } catch {
    document.body.classList.add("old");
  }
}

setInterval(refresh, 20000);
document.addEventListener("visibilitychange", refresh);
