/* Entries that are made without a signal (hub/web/outbox.h). A form whose button has data-entry is
   first written into this browser's storage, and is sent from there until the hub says that it has
   it. WeChat closes a page when the member goes back to a chat, and has no service workers on an
   iPhone, so every staff page of this browser goes on sending.

   An entry is {name, member, at, label, subject, page, action, fields, photos}. It gets `why` when
   it cannot be sent without the member's decision. Its label names no person. */
"use strict";

{
  const PREFIX = "yizhan.entry.";
  const RETRY_MS = 4000, SENT_SHOWN_MS = 8000, KEPT_DAYS = 7, TRIES_MAX = 3;
  /* The timeout for sending a form grows with its size, assuming a connection of 10 KB a second. */
  const FORM_PATIENCE_MS = 15000, BYTES_PER_MS = 10;
  const box = document.getElementById("outbox"), words = box.dataset;
  /* this page's forms that are waiting to be sent, by the random name of their queued submission
   * (entry) */
  const forms = new Map();
  /* for each queued submission, how often the hub has responded without accepting or refusing it */
  const tries = new Map();
  let sent = [], isSending = false, isCutOff = false, retryTimer = 0, shown = "";

  /* ---- storage ---- */

  /* If localStorage is full, a queued submission is kept in this tab's storage, or at worst only in
   * this page's memory. */
  const onlyOnPage = new Set();
  const isOnlyInTab = entry => tabStorage.getItem(PREFIX + entry.name) !== null;

  function listEntries() {
    const all = new Map();
    for (const storage of [browserStorage, tabStorage]) {
      for (const key of storage.keys().filter(one => one.startsWith(PREFIX))) {
        try {
          const entry = JSON.parse(storage.getItem(key));
          all.set(entry.name, entry);
        } catch { /* A damaged entry must not hold up the others. */ }
      }
    }
    return [...all.values()].sort((a, b) => a.at - b.at);
  }

  function keep(entry) {
    const key = PREFIX + entry.name, text = JSON.stringify(entry);
    onlyOnPage.delete(entry.name);
    if (browserStorage.setItem(key, text)) return tabStorage.removeItem(key);
    if (!tabStorage.setItem(key, text)) onlyOnPage.add(entry.name);
    addEventListener("beforeunload", warnOfLeaving);
  }

  function forget(entry) {
    onlyOnPage.delete(entry.name);
    for (const storage of [browserStorage, tabStorage]) storage.removeItem(PREFIX + entry.name);
    if (!listEntries().some(isOnlyInTab)) removeEventListener("beforeunload", warnOfLeaving);
  }

  function warnOfLeaving(event) {
    const staysInTab = isLocking || Date.now() - leftAt < LEAVING_MS;
    if (onlyOnPage.size || (!staysInTab && listEntries().some(isOnlyInTab))) {
      event.preventDefault();
      /* Older browsers ask before leaving the page only if this is set. */
      event.returnValue = true;
    }
  }

  const makeName = () =>
    [...crypto.getRandomValues(new Uint8Array(16))].map(byte => byte.toString(16).padStart(2, "0")).join("");

  /* ---- showing the waiting entries ---- */

  function make(tag, className, text) {
    return Object.assign(document.createElement(tag), {className, textContent: text});
  }

  const count = (text, entries) => text.replace("#", entries.length);
  const describe = entry => new Date(entry.at).toTimeString().slice(0, 5) + " " + entry.label;

  /* Whether shell/live.js has hidden the page, which it does once the login must have expired, even
   * offline. */
  const isConcealed = () => document.body.classList.contains("concealed");

  function putWaiting(waiting) {
    const text = !isCutOff ? words.sending : waiting.some(isOnlyInTab) ? words.no_room
      : isConcealed() ? words.locked : words.waiting;
    const part = box.appendChild(make("details", "waiting", ""));
    part.append(make("summary", "", count(text, waiting) + " "));
    part.firstChild.append(make("u", "", words.list));
    for (const entry of waiting) part.append(make("p", "", describe(entry)));
  }

  function putRefused(entry) {
    const part = box.appendChild(make("div", "refused line", ""));
    const what = entry.page ? Object.assign(make("a", "", describe(entry)), {href: entry.page}) : describe(entry);
    part.appendChild(make("p", "grow text", words.refused)).append(what, " · " + entry.why);
    const addButton = (text, act) => part.appendChild(make("button", "btn little", text)).addEventListener("click", () => {
      forget(entry);
      act();
      send();
    });
    /* Add a button that sends a refused submission again. If the hub has judged it, it gets a new
     * name, because the hub remembers its refusal of the old one. */
    if (entry.fields) addButton(words.again, () => keep({...entry, why: "", name: entry.isJudged ? makeName() : entry.name}));
    addButton(words.drop, () => {});
  }

  /* Marks each row whose form submission is queued or was just sent, so that the row shows that
   * state instead of its buttons. */
  function markRows(entries) {
    for (const row of document.querySelectorAll("[data-subject]")) {
      const isFor = entry => entry.subject === row.dataset.subject;
      const state = entries.some(isFor) ? "waiting" : sent.some(isFor) ? "sent" : "";
      if ((row.dataset.entered || "") !== state) row.dataset.entered = state;
    }
  }

  function show() {
    const all = listEntries(), mine = all.filter(entry => entry.member === member);
    const others = all.filter(entry => entry.member !== member && !entry.why);
    const waiting = mine.filter(entry => !entry.why);
    sent = sent.filter(entry => Date.now() - entry.sentAt < SENT_SHOWN_MS);
    markRows(waiting);
    const state = JSON.stringify([isCutOff, isConcealed(), all.map(entry => [entry.name, entry.why]), sent.map(entry => entry.name)]);
    if (state === shown) return;
    shown = state;
    box.textContent = "";
    if (waiting.length) putWaiting(waiting);
    if (others.length) box.append(make("p", "waiting", count(member ? words.foreign : words.locked, others)));
    for (const entry of mine.filter(one => one.why)) putRefused(entry);
    if (sent.length) box.append(make("p", "sent", words.sent + sent.map(entry => entry.label).join(" / ")));
    box.hidden = !box.firstChild;
  }

  /* ---- sending ---- */

  /* Builds the request body for a queued submission. It sends the submission's age rather than its
   * time, so that the hub gets the right day even if the phone's clock is wrong. */
  function makeBody(entry, token) {
    const fields = new URLSearchParams(entry.fields);
    fields.set("token", token);
    fields.set("entry", entry.name);
    fields.set("age", Math.max(0, Math.round((Date.now() - entry.at) / 1000)));
    if (!entry.photos.length) return fields;
    const body = new FormData();
    for (const [name, value] of fields) body.append(name, value);
    for (const photo of entry.photos) body.append("photo", photoAsBlob(photo), "photo.jpg");
    return body;
  }

  /* Posts a queued submission. Returns the hub's error text if the hub rejected the form without
   * making an op, or else "". Throws if the hub is unreachable or busy. */
  async function post(entry, token) {
    const control = new AbortController();
    const timer = setTimeout(() => control.abort(), FORM_PATIENCE_MS + entry.photos.join("").length / BYTES_PER_MS);
    const answer = await fetch(entry.action, {method: "POST", body: makeBody(entry, token), redirect: "manual",
                                              signal: control.signal});
    const notice = answer.status >= 400 && parse(await answer.text()).querySelector("main .why");
    clearTimeout(timer);
    if (answer.status >= 500 || answer.status === 429) throw new Error(answer.status);
    return notice ? notice.textContent : "";
  }

  const onwardOf = entry => forms.has(entry.name) && forms.get(entry.name).onward;
  const askState = async (entry, isQuiet) =>
    JSON.parse(await askHub(root + "/entry/" + entry.name + "?lang=" + lang + (isQuiet ? "&quiet" : "")));

  function setWaiting(form, isWaiting) {
    form.toggleAttribute("data-waits", isWaiting);
    for (const control of form.querySelectorAll("fieldset, textarea, button")) control.disabled = isWaiting;
  }

  function finish(entry) {
    const onward = onwardOf(entry);
    forget(entry);
    forms.delete(entry.name);
    if (!onward) return sent.push({...entry, fields: "", photos: [], sentAt: Date.now()});
    leftAt = Date.now();
    location.replace(onward);
  }

  /* Stops trying to send a queued submission, for the reason `why`. If its form is still on the
   * page, the form is enabled again with all its values; otherwise the submission stays listed as
   * refused. */
  function giveUp(entry, why, isJudged) {
    const {form} = forms.get(entry.name) || {};
    forms.delete(entry.name);
    tries.delete(entry.name);
    if (!form) return keep({...entry, why, isJudged});
    forget(entry);
    setWaiting(form, false);
    complain(form, words.refused + why);
    form.querySelector(".lost").scrollIntoView({block: "center"});
  }

  /* Returns whether the next entry may follow. The question before the form finds an entry whose
     answer was lost, and brings the token of the present login. */
  async function sendOne(entry) {
    let answer = await askState(entry, !onwardOf(entry)), objection = "";
    if (answer.member === member && answer.state === "unknown") {
      await saving;
      objection = await post(entry, answer.token);
      answer = await askState(entry, !onwardOf(entry));
    }
    /* The login has ended. Stop here; shell/live.js is about to ask for the PIN. */
    if (answer.member !== member) return false;
    if (answer.state === "accepted") {
      finish(entry);
    } else if (answer.state === "refused") {
      await askState(entry, true);
      giveUp(entry, answer.why, true);
    } else {
      tries.set(entry.name, (tries.get(entry.name) || 0) + 1);
      if (tries.get(entry.name) < TRIES_MAX) return false;
      giveUp(entry, objection || words.lost, false);
    }
    return true;
  }

  const findNext = () => member && listEntries().find(entry => entry.member === member && !entry.why);

  /* Sends the queued submissions one at a time and in order, because a later one may correct an
   * earlier one. */
  async function send() {
    show();
    if (isSending) return;
    isSending = true;
    clearTimeout(retryTimer);
    try {
      for (let entry; (entry = findNext()) && await sendOne(entry);) show();
      isCutOff = false;
    } catch {
      isCutOff = true;
    }
    isSending = false;
    show();
    /* Finish any form on this page whose submission has left the queue, because another tab has
     * sent it. */
    for (const name of forms.keys()) {
      if (!listEntries().some(entry => entry.name === name)) finish({name});
    }
    if (findNext() || sent.length) retryTimer = setTimeout(send, RETRY_MS);
  }

  /* ---- queueing submitted forms ---- */

  async function take(form, button) {
    if ("waits" in form.dataset) return;
    form.dataset.waits = "";
    await photosReady;
    const fields = new URLSearchParams(encode(form)), photos = photosOf(form);
    const row = form.closest("[data-subject]"), sheet = form.closest(".sheet");
    if (button.name) fields.set(button.name, button.value);
    const entry = {name: makeName(), member, at: Date.now(), label: button.dataset.entry, fields: String(fields), photos,
                   subject: row ? row.dataset.subject : "", page: button.dataset.onward,
                   action: photos.length ? button.getAttribute("formaction") : form.getAttribute("action")};
    keep(entry);
    /* Cancel saving the form's draft, which would bring the text back if it reached the hub after
     * the queued submission. */
    unsaved.delete(form);
    if (permitOf(form)) tabStorage.removeItem(copyName(form));
    for (const line of form.querySelectorAll(".lost")) line.remove();
    if (row) {
      form.reset();
      delete form.dataset.changed;
      delete form.dataset.waits;
      form.dispatchEvent(new Event("entered", {bubbles: true}));
      if (!sheet) form.closest("details").open = false;
    } else {
      forms.set(entry.name, {form, onward: button.dataset.onward});
      setWaiting(form, true);
    }
    send();
  }

  /* Remember the last pressed button, because older browsers do not say which one submitted a
   * form. */
  let pressed = null;
  addEventListener("click", event => { pressed = event.target.closest("button"); }, true);
  addEventListener("submit", event => {
    const form = event.target;
    const button = event.submitter || (pressed && pressed.form === form ? pressed : form.querySelector("[data-entry]"));
    if (!button || !button.dataset.entry) return;
    if ("photosOnly" in button.dataset && !form.querySelector(".photo-field img, .photo-field[aria-busy]")) return;
    event.preventDefault();
    event.stopPropagation();
    take(form, button);
  }, true);

  /* Drop the text and photos of queued submissions older than KEPT_DAYS, so that they do not stay
   * on the phone forever. The staff member is told what was not sent. */
  for (const entry of listEntries()) {
    if (entry.fields && Date.now() - entry.at > KEPT_DAYS * 24 * 3600 * 1000) {
      keep({...entry, fields: "", photos: [], why: words.old});
    } else if (isOnlyInTab(entry)) {
      /* Try to move the submission from the tab's storage to localStorage, which may have room by
       * now. */
      keep(entry);
    }
  }
  new MutationObserver(() => (sent.length || !box.hidden) && show())
    .observe(document.querySelector("main"), {childList: true, subtree: true});
  addEventListener("online", send);
  addEventListener("storage", event => (event.key || "").startsWith(PREFIX) && show());
  document.addEventListener("visibilitychange", () => document.hidden || send());
  /* Start sending only after the page's remaining scripts have run. */
  setTimeout(send);
}
