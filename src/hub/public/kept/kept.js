/* Manages the resident's data in the browser's storage: links to tickets, the name and phone
 * number, and drafts (kept.h). */
window.keptHere = (() => {
  const TICKETS = "yizhan.tickets", CONTACT = "yizhan.contact", SENT = "yizhan.sent", PERSON = "yizhan.person", STAMP = "stamp";
  const NONCE = "yizhan.nonce", SENDER = "yizhan.sender";
  const write = all => all.length ? localStorage.setItem(TICKETS, JSON.stringify(all)) : localStorage.removeItem(TICKETS);
  /* Returns the saved tickets that have not expired. A ticket's person is included only while the
   * visitor lets the phone remember names. */
  const read = () => {
    try {
      return JSON.parse(localStorage.getItem(TICKETS)).filter(one => one.keepUntil > Date.now())
        .map(one => localStorage.getItem(CONTACT) ? one : {...one, person: undefined});
    } catch {
      return [];
    }
  };
  const sorted = () => read().sort((a, b) => (a.rank ?? 0) - (b.rank ?? 0) || b.keptAt - a.keptAt);
  /* Answers in the history and in other tabs cannot be deleted from here. They carry this stamp,
     and their form drops them once it has changed. Without storage it is never the same. Whole
     pages carry its first half (frame/history.js). */
  const stamp = () => {
    try {
      return [localStorage.getItem(STAMP), sessionStorage.getItem(STAMP)].join();
    } catch {
      return String(Math.random());
    }
  };
  const clear = storage => {
    for (const key of Object.keys(storage)) {
      if (key.startsWith("yizhan.") && (storage === sessionStorage || key === TICKETS || key === CONTACT)) storage.removeItem(key);
    }
    storage.setItem(STAMP, Math.random());
  };
  const forget = () => [sessionStorage, localStorage].forEach(clear);
  const remove = number => {
    write(read().filter(one => one.number !== number));
    /* After removing the last ticket the visitor assumes that nothing is left on the phone, so the
     * remembered name and phone number are removed too. */
    if (!read().length) localStorage.removeItem(CONTACT);
    clear(sessionStorage);
    localStorage.setItem(STAMP, Math.random());
  };
  /* Runs on the page that follows a submitted form. It reads and clears this tab's sessionStorage
   * record of the submission, and keeps the form's nonce as SENDER. A forwarded link opens the same
   * page, but its tab has no such record. */
  const arrive = () => {
    try {
      keptHere.sentAt = sessionStorage.getItem(SENT);
      keptHere.person = sessionStorage.getItem(PERSON);
      const nonce = sessionStorage.getItem(NONCE);
      if (keptHere.sentAt) clear(sessionStorage);
      if (nonce) sessionStorage.setItem(SENDER, nonce);
    } catch { /* The browser has no storage. */ }
  };
  const requireStorage = () => localStorage.getItem(STAMP);
  /* Adds the original form's nonce to the form that corrects the phone number. It proves that this
   * tab created the ticket, so the visitor need not give the old phone number
   * (ticket/correction.h). */
  addEventListener("DOMContentLoaded", () => {
    try {
      const value = sessionStorage.getItem(SENDER), field = Object.assign(document.createElement("input"), {type: "hidden", name: "sender", value});
      if (value) document.querySelector("[data-sender]")?.replaceWith(field);
    } catch { /* The browser has no storage. */ }
  });
  return {CONTACT, SENT, NONCE, PERSON, requireStorage, read, sorted, write, stamp, forget, remove, arrive};
})();
