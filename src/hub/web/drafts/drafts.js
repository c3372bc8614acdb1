/* Sends what is typed to the hub as a draft (hub/web/drafts/draft_forms.h). Until the hub has confirmed it,
   a copy waits in this tab, so that a reload loses nothing while the hub cannot be reached. */
"use strict";

const SAVE_AFTER_MS = 800, RETRY_AFTER_MS = 5000, CLAIM_MS = 1500;
const KEPT_MS = 24 * 60 * 60 * 1000;
const editable = "textarea, select, input:not([type=hidden])";
const unsaved = new Set();
/* forms whose drafts the hub refused to save because the permit has expired; only this tab has
 * their text */
const refused = new Set();

/* ---- one tab for each new record ---- */

/* The draft of a new record is named by an id in the address, which a duplicated tab has too. So a
   tab holds a lock on its id, and a second tab with that id starts an empty form under a new one.
   The promise is fulfilled once this tab has the lock, and nothing is sent before that. */
function claimTab() {
  const field = document.querySelector("main input[name=tab]");
  const id = member && (field ? field.value : new URLSearchParams(location.search).get("tab"));
  if (!id || !navigator.locks) return Promise.resolve();
  const main = document.querySelector("main"), name = own + "tab-" + id;
  return new Promise(claimed => {
    const hold = () => {
      main.removeAttribute("inert");
      claimed();
      return new Promise(() => {});
    };
    navigator.locks.request(name, {ifAvailable: true}, lock => {
      if (lock) return hold();
      /* Wait briefly for the lock on the tab id, because this tab's previous page may not have
       * released it yet. */
      const control = new AbortController();
      main.setAttribute("inert", "");
      setTimeout(() => control.abort(), CLAIM_MS);
      navigator.locks.request(name, {signal: control.signal}, hold).catch(startAfresh);
    });
  });
}

function startAfresh() {
  const query = new URLSearchParams(location.search);
  const bytes = [...crypto.getRandomValues(new Uint8Array(8))];
  query.set("tab", bytes.map(byte => byte.toString(16).padStart(2, "0")).join(""));
  tabStorage.setItem(own + "afresh", "yes");
  location.replace(location.pathname + "?" + query + location.hash);
}

if (tabStorage.getItem(own + "afresh")) {
  tabStorage.removeItem(own + "afresh");
  const line = Object.assign(document.createElement("p"),
                             {className: "notice afresh", textContent: document.body.dataset.elsewhere});
  line.setAttribute("role", "status");
  (document.getElementById("matter") || document.querySelector("main")).prepend(line);
}

/* ---- saving ---- */

let saving = claimTab(), saveTimer = 0;

const permitOf = form => form && form.querySelector("input[name=draft][data-key]");
const copyName = form => own + "draft-" + permitOf(form).dataset.key + permitOf(form).dataset.link;
const encode = form => new URLSearchParams(new FormData(form)).toString();

async function saveOne(form) {
  const body = encode(form);
  const address = root + (form.matches("[action$='/studio'], .editor") ? "/studio.draft" : "/draft");
  const control = new AbortController();
  const timer = setTimeout(() => control.abort(), 8000);
  /* keepalive lets the request arrive after the tab has closed, but allows only small bodies. */
  const answer = await fetch(address, {method: "POST", body, signal: control.signal,
                                       keepalive: body.length < 30000});
  clearTimeout(timer);
  if (answer.status >= 500 || answer.status === 429) throw new Error(answer.status);
  if (!answer.ok) refused.add(form);
  if (body !== encode(form)) return;
  unsaved.delete(form);
  if (answer.ok) tabStorage.removeItem(copyName(form));
}

function saveLater(ms) {
  saveTimer = saveTimer || setTimeout(saveDrafts, ms);
}

/* Saves all unsaved forms, one request at a time, so that an older text cannot overtake a newer
 * one. */
function saveDrafts() {
  clearTimeout(saveTimer);
  saveTimer = 0;
  saving = saving.then(async () => {
    for (const form of [...unsaved]) await saveOne(form);
  }).catch(() => saveLater(RETRY_AFTER_MS));
  return saving;
}

/* Called before a form is submitted. The form carries its own text, and a draft that arrived after
   it would bring the text back. */
async function settleDrafts(form) {
  unsaved.delete(form);
  await saveDrafts();
  if (permitOf(form) && !unsaved.has(form) && !refused.has(form)) tabStorage.removeItem(copyName(form));
}

/* Selects "own words" instead of a ready-made sentence when the user types a note. */
function chooseOwn(field) {
  const choice = field.name === "note" && field.form.querySelector("[name=why][value='0']");
  if (choice) choice.checked = true;
}

function fill(form, fields, selector) {
  const values = new URLSearchParams(fields);
  for (const field of form.querySelectorAll(selector)) {
    const value = values.get(field.name);
    if (field.type === "checkbox") field.checked = value !== null;
    if (value === null) continue;
    if (field.type === "radio" || field.type === "checkbox") field.checked = field.value === value;
    else if (!field.options || [...field.options].some(one => one.value === value)) field.value = value;
    const folded = field.closest("details");
    if (folded) folded.open = true;
  }
}

/* Delete the tab's local copies of drafts that are older than a day or belong to another staff
 * member. */
for (const name of tabStorage.keys()) {
  const isOld = name.includes("-draft-") && Date.now() - JSON.parse(tabStorage.getItem(name)).at > KEPT_MS;
  if (isOld || (name.startsWith("yizhan-") && member && !name.startsWith(own))) {
    tabStorage.removeItem(name);
  }
}

for (const form of [...document.forms].filter(one => permitOf(one) && one.querySelector(editable))) {
  const copy = JSON.parse(tabStorage.getItem(copyName(form)));
  fill(form, permitOf(form).dataset.fields, "select, [type=radio]");
  if (copy) {
    fill(form, copy.fields, editable);
    unsaved.add(form);
    saveLater(0);
  }
  /* On the form for a new phone call, put its draft's link into the URL, so that a reload finds the
   * same draft. */
  if (form.matches(".jot")) history.replaceState(null, "", root + permitOf(form).dataset.link + location.hash);
}

function noteTyping(form) {
  if (!permitOf(form)) return;
  tabStorage.setItem(copyName(form), JSON.stringify({at: Date.now(), fields: encode(form)}));
  unsaved.add(form);
  saveLater(SAVE_AFTER_MS);
}

document.addEventListener("input", event => {
  if (!permitOf(event.target.form) || event.target.type === "password") return;
  chooseOwn(event.target);
  noteTyping(event.target.form);
});
document.addEventListener("visibilitychange", () => unsaved.size && saveDrafts());
