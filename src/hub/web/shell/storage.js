/* The browser's two storages. Some web views have none, others refuse every access, and either can
   be full. What cannot be stored is remembered for as long as this page is open. */
"use strict";

function wrapStorage(name) {
  const unstored = new Map();

  function attempt(act) {
    try {
      return act(window[name]);
    } catch {
      return null;
    }
  }

  return {
    keys: () => [...new Set([...(attempt(Object.keys) || []), ...unstored.keys()])],
    getItem: key => unstored.has(key) ? unstored.get(key) : attempt(storage => storage.getItem(key)),
    /* Stores the value. Returns false if it is kept only in this page's memory. */
    setItem(key, value) {
      unstored.set(key, String(value));
      return !!attempt(storage => {
        storage.setItem(key, value);
        return unstored.delete(key);
      });
    },
    removeItem(key) {
      unstored.delete(key);
      attempt(storage => storage.removeItem(key));
    },
  };
}

const tabStorage = wrapStorage("sessionStorage"), browserStorage = wrapStorage("localStorage");
