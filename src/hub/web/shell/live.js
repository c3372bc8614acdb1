/* Keeps the page up to date. After news from the hub, each element that has an id and data-live is
   replaced by the same element of a fresh copy of the page, unless somebody is using a form in it.

   The protocol. All requests have the header Yizhan-Refresh, so they do not keep the login alive.
   1. A page brings the number of the last op that it shows, as data-after of #stale.
   2. GET /counter/pulse?after=NUMBER&wait=1 answers "news NEXT MEMBER" as soon as a later op concerns
      the member's station, "out" as soon as the login ends, and else "same NEXT MEMBER" after 25
      seconds. Without `wait` it answers at once. NEXT is the next request's NUMBER.
   3. After news, and otherwise once a minute, the page fetches /counter/alerts. A visible page
      then fetches itself, which may take a busy hub seconds.
   4. The next pulse begins when the alerts have come, and at least a second after the last one
      began. It does not wait for the copy of the page.
   5. If the hub answers with the notice #paused, the page shows it, and from then on fetches
      /counter/alerts instead of itself. */
"use strict";

/* Some things change without news from the hub, such as a request becoming overdue. The page
 * refreshes for those after STILL_MS. */
const PULSE_MS = 1000, PULSE_WAIT_MS = 35000, SIGNED_OUT_MS = 4000, STILL_MS = 60000, LEAVING_MS = 3000;
const REFRESH_RETRY_MS = 3000;
const regions = () => [...document.querySelectorAll("[data-live][id]")];
/* Returns a region's HTML for comparison, without the form fields "turn" and "seen_at", whose
 * values differ each time the page is loaded. */
const essenceOf = region => region.outerHTML.replace(/name="(turn|seen_at)" value="\w*"/g, "");
const essences = new Map(regions().map(region => [region.id, essenceOf(region)]));
const liveFacts = member ? document.getElementById("stale").dataset : {};
let after = liveFacts.after, isBehind = false, isLocking = false;
let heardAt = Date.now(), checkedAt = Date.now(), isRefreshing = false, isWatched = false;
let refreshFailedAt = 0;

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
  "form[data-changed], form[data-leaves], details[data-clicked][open], input:focus, select:focus, textarea:focus, a:active, button:active");
document.addEventListener("input", event => event.target.form && (event.target.form.dataset.changed = ""));
document.addEventListener("click", event => {
  const summary = event.target.closest("summary");
  if (summary) summary.parentNode.dataset.clicked = "";
});

/* Returns a key that identifies a control across a refresh: a link's address, or the data that a
 * button's form sends, without the field "turn", which differs on every load. */
const nameOf = control => control.form
  ? encode(control.form).replace(/turn=\w*/, "") : control.getAttribute("href");

function replaceRegion(region, fresh) {
  const name = region.contains(document.activeElement) && nameOf(document.activeElement);
  essences.set(region.id, essenceOf(fresh));
  region.replaceWith(fresh);
  fitToScreen();
  const same = name && [...fresh.querySelectorAll("a, button")].find(one => nameOf(one) === name);
  if (same) same.focus({preventScroll: true});
}

/* Fresh copies of regions, by id, that wait until the user has finished with the old ones. */
const waitingRegions = new Map();

function replaceWaiting() {
  for (const [id, fresh] of waitingRegions) {
    const region = document.getElementById(id);
    if (region && isInUse(region)) continue;
    if (region) replaceRegion(region, fresh);
    waitingRegions.delete(id);
  }
}

/* Refreshes the page's self-updating regions (data-live). A page without any updates only the
 * counts in its navigation, and takes them from /more, which is cheap to build. */
async function refresh() {
  if (isPaused()) {
    await checkAlerts();
    isBehind = failures > 0;
    document.body.classList.toggle("old", isBehind);
    return;
  }
  const isLive = document.querySelector("main [data-live]");
  const address = new URL(isLive ? location.href : root + "/more", location.href);
  address.searchParams.set("lang", lang);
  if (document.body.dataset.station) address.searchParams.set("here", document.body.dataset.station);
  isBehind = false;
  isRefreshing = true;
  try {
    const page = parse(await askHub(address));
    if (page.body.dataset.member !== member) return lock();
    for (const region of regions()) {
      const fresh = page.getElementById(region.id);
      waitingRegions.delete(region.id);
      if (fresh && essenceOf(fresh) !== essences.get(region.id)) waitingRegions.set(region.id, fresh);
    }
    replaceWaiting();
    document.body.classList.remove("old");
  } catch (error) {
    const notice = parse(error.text || "").getElementById("paused");
    if (notice) {
      if (!isLive) notice.querySelector("[name=link]").value = location.pathname.slice(root.length) + location.search;
      document.getElementById("stale").after(notice);
    }
    isBehind = !notice;
    refreshFailedAt = Date.now();
    document.body.classList.toggle("old", isBehind);
    await checkAlerts();
  } finally {
    isRefreshing = false;
  }
}

function refreshIfBehind() {
  const mustWait = failures || isRefreshing || isLocking || Date.now() - leftAt < LEAVING_MS ||
    Math.abs(Date.now() - refreshFailedAt) < REFRESH_RETRY_MS;
  if (isBehind && !document.hidden && !mustWait) refresh();
}

/* ---- asking the hub ---- */

/* Polls the hub for whether anything has changed. A page in a background tab sounds its alerts, but
 * is refreshed only when it becomes visible. */
async function pulse() {
  if (isLocking) return;
  let answer;
  try {
    const waits = isWatched && !failures && !(document.hidden && alerts.querySelector(".alarm, .call"));
    answer = await askHub(root + "/pulse?after=" + after + (waits ? "&wait=1" : ""), waits ? PULSE_WAIT_MS : undefined);
  } catch {
    if (Date.now() - leftAt < LEAVING_MS) return;
    failures++;
    isBehind = true;
    document.body.classList.toggle("old", failures >= FAILURES_TO_TELL);
    return showState();
  }
  /* Do nothing while the browser is leaving this page. The next page says more, such as why a form
   * was refused. */
  if (Date.now() - leftAt < LEAVING_MS) return;
  const [word, last, who] = answer.split(" ");
  if (who !== member) return lock();
  after = last;
  heardAt = Date.now();
  document.body.classList.remove("concealed");
  const isDue = word === "news" || failures > 0 || Math.abs(heardAt - checkedAt) >= STILL_MS;
  if (isDue) checkedAt = heardAt;
  /* The response to /alerts also sets the cookie that lets this page go on fetching and sounding
   * alerts after its login has ended. */
  if (!isWatched || isDue) await checkAlerts();
  isWatched = true;
  isBehind = isBehind || isDue;
  if (failures >= FAILURES_TO_TELL) document.body.classList.add("old");
  refreshIfBehind();
}

/* In a background tab, browsers run setInterval and timers set by timers only once a minute. They do
   not delay a timer that is set when an answer has come. So such a tab does not wait at the hub
   while an alarm or a call sounds, and each answer gives it the chance to. */
function poll() {
  const next = Date.now() + (member ? PULSE_MS : SIGNED_OUT_MS);
  (member ? pulse() : checkAlerts()).then(ring).finally(
    () => setTimeout(poll, Math.min(next - Date.now(), SIGNED_OUT_MS)));
}

document.addEventListener("visibilitychange", refreshIfBehind);
setInterval(() => {
  /* Hide the page once the login must have expired, even though the hub cannot be reached to
   * confirm it. */
  if (Date.now() - heardAt >= liveFacts.idle) document.body.classList.add("concealed");
  replaceWaiting();
  refreshIfBehind();
  ring();
}, PULSE_MS);
poll();
