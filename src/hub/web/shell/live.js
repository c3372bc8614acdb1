/* Keeps the page up to date. Every second it asks the hub whether there is news. If so, each element
   that has an id and data-live is replaced by the same element of a fresh copy of the page, unless
   somebody is using a form in it. */
"use strict";

/* Some things change without news, such as a request that becomes late. They wait for STILL_MS. */
const PULSE_MS = 1000, SIGNED_OUT_MS = 4000, STILL_MS = 20000, LEAVING_MS = 3000;
const regions = () => [...document.querySelectorAll("[data-live][id]")];
/* A form's field "turn" is different on every copy. */
const essenceOf = region => region.outerHTML.replace(/name="turn" value="\w*"/g, "");
const essences = new Map(regions().map(region => [region.id, essenceOf(region)]));
const liveFacts = member ? document.getElementById("stale").dataset : {};
let after = liveFacts.after, isBehind = false, isLocking = false;
let heardAt = Date.now(), refreshedAt = Date.now(), alertedAt = 0;

/* The login is over, so nothing may stay on the screen. What was typed is kept. This is no reload,
   because that would send a form again, and browsers then forget that the page may sound. */
async function lock() {
  document.body.classList.add("concealed");
  isLocking = true;
  await saveDrafts();
  const query = new URLSearchParams(location.search);
  if (document.querySelector("form[data-changed] [name=draft]")) query.set("why", "kept");
  const address = location.pathname + (String(query) ? "?" + query : "");
  history.replaceState(null, "", address + "#locked");
  location.replace(address);
}

/* ---- replacing ---- */

const isInUse = region => region.querySelector(
  "form[data-changed], form[data-leaves], :is(input, select, textarea):focus, :is(a, button):active");
document.addEventListener("input", event => event.target.form && (event.target.form.dataset.changed = ""));

/* A link is known again by its address, and a button by what its form sends. */
const nameOf = control => control.form
  ? encode(control.form).replace(/turn=\w*/, "") : control.getAttribute("href");

function replaceRegion(region, fresh) {
  const name = region.contains(document.activeElement) && nameOf(document.activeElement);
  essences.set(region.id, essenceOf(fresh));
  region.replaceWith(fresh);
  const same = name && [...fresh.querySelectorAll("a, button")].find(one => nameOf(one) === name);
  if (same) same.focus({preventScroll: true});
}

/* A page without live data of its own takes the navigation's counts from a page that costs little. */
async function refresh() {
  const isLive = document.querySelector("main [data-live]");
  const address = new URL(isLive ? location.href : root + "/more", location.href);
  address.searchParams.set("lang", lang);
  isBehind = false;
  refreshedAt = Date.now();
  try {
    const page = parse(await askHub(address));
    if (page.body.dataset.member !== member) return lock();
    for (const region of regions()) {
      const fresh = page.getElementById(region.id);
      delete region.dataset.behind;
      if (!fresh || essenceOf(fresh) === essences.get(region.id)) continue;
      if (isInUse(region)) region.dataset.behind = "";
      else replaceRegion(region, fresh);
    }
    document.body.classList.remove("old");
  } catch {
    refreshedAt -= STILL_MS - RETRY_AFTER_MS;
    document.body.classList.add("old");
  }
}

/* ---- asking the hub ---- */

/* A page in a background tab sounds, but is refreshed only when it is looked at. */
async function pulse() {
  if (isLocking) return;
  let answer;
  try {
    answer = await askHub(root + "/pulse?after=" + after);
  } catch {
    failures++;
    isBehind = true;
    document.body.classList.toggle("old", failures >= FAILURES_TO_TELL);
    /* By now the login has ended, although the hub cannot say so. */
    document.body.classList.toggle("concealed", Date.now() - heardAt >= liveFacts.idle);
    showState();
    return ring();
  }
  /* The page that is being opened says more, such as why a form was not taken. */
  if (Date.now() - leftAt < LEAVING_MS) return;
  const [word, last, who] = answer.split(" ");
  if (who !== member) return lock();
  after = last;
  heardAt = Date.now();
  document.body.classList.remove("concealed");
  const hasNews = word === "news" || failures > 0;
  isBehind = isBehind || hasNews || Math.abs(heardAt - refreshedAt) >= STILL_MS ||
    regions().some(region => "behind" in region.dataset && !isInUse(region));
  const hasAlerts = hasNews || Math.abs(heardAt - alertedAt) >= STILL_MS;
  if (hasAlerts) alertedAt = heardAt;
  await Promise.all([hasAlerts ? checkAlerts() : ring(), isBehind && !document.hidden && refresh()]);
}

/* In a background tab, browsers run setInterval and timers set by timers only once a minute. They do
   not delay a timer that is set when an answer has come. */
function poll() {
  (member ? pulse() : checkAlerts()).finally(() => setTimeout(poll, member ? PULSE_MS : SIGNED_OUT_MS));
}

poll();
