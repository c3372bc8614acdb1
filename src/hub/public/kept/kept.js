/* Keeps tickets' links in the browser's storage (kept.h). kept_offer.js and kept_list.js follow it. */
const keptTickets = (() => {
  const KEY = "yizhan.tickets";
  const write = all => all.length ? localStorage.setItem(KEY, JSON.stringify(all)) : localStorage.removeItem(KEY);
  const read = () => {
    try {
      return JSON.parse(localStorage.getItem(KEY)).filter(one => one.keepUntil > Date.now());
    } catch {
      return [];
    }
  };
  /* A form's draft has her name and number, and sending it again would lead to the ticket. */
  const dropDrafts = () => {
    for (const key of Object.keys(sessionStorage)) if (key.startsWith("yizhan.")) sessionStorage.removeItem(key);
  };
  const forget = number => {
    write(read().filter(one => one.number !== number));
    dropDrafts();
  };
  return {read, write, forget, dropDrafts};
})();
