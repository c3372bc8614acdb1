/* Keeps the draft of a report in the tab's storage, because a phone may load the page again when
   its camera closes. The photos are the tiles of hub/web/photos/photos.js. */
"use strict";

for (const form of document.querySelectorAll("form.report")) {
  const key = "yizhan.report." + location.pathname;
  const tiles = form.querySelector(".photo-field .photos:not([hidden])");

  const drop = () => {
    try {
      sessionStorage.removeItem(key);
    } catch { /* Without storage the form only has no draft. */ }
  };

  /* save() stores a draft of the form, without its photos if they do not fit in the storage.
   * crisis.js decides which typed words may be stored. */
  let isSent = false;
  const save = () => {
    if (form.dataset.isSecret) return drop();
    /* The draft leaves out the photo field, and the texted confirmation code with its time and
     * phone number, which are valid only for the page that asked for the code. */
    const values = [...new FormData(form)].filter(([name]) => !/^(photo$|code($|\.))/.test(name))
      .map(([name, value]) => [name, form.elements[name].dataset?.harmless ?? value]);
    for (const photos of [tiles ? photosOf(form) : [], []]) {
      try {
        return sessionStorage.setItem(key, JSON.stringify({values, photos, isSent, stamp: keptHere.stamp()}));
      } catch { /* see above */ }
    }
  };

  const load = () => {
    try {
      return JSON.parse(sessionStorage.getItem(key));
    } catch {
      return null;
    }
  };

  /* Fills the form from a saved draft. The nonce is restored too, so that resending a draft that
   * the hub has already received makes no second request. */
  const restore = draft => {
    const values = new Map(draft.values);
    for (const field of form.querySelectorAll("input[name]:not([name=photo]), select, textarea")) {
      const before = field.value, isWords = "harmless" in field.dataset;
      /* Do not overwrite text that was carried over when the visitor switched the form's
       * language. */
      if (isWords && before !== field.defaultValue) continue;
      if (field.matches("[type=radio], [type=checkbox]")) field.checked = values.get(field.name) === before;
      else if (values.has(field.name)) field.value = values.get(field.name);
      if (isWords) field.dataset.harmless = field.value;
      if (field.value !== before && field.closest("details")) field.closest("details").open = true;
    }
    if (tiles) showPhotos(tiles.closest(".photo-field"), draft.photos);
  };

  /* A draft that was sent comes back only to an empty form that is reached with Back or Reload,
     as after a lost signal. */
  const draft = load(), [visit] = performance.getEntriesByType("navigation");
  const isAgain = visit && visit.type !== "navigate", isPosted = form.classList.contains("posted");
  if (draft?.stamp !== keptHere.stamp() || form.dataset.isSecret) drop();
  else if (draft.isSent ? isAgain && !isPosted : isAgain || !isPosted) restore(draft);
  form.dispatchEvent(new Event("input"));
  form.addEventListener("input", () => { isSent = false; save(); });
  form.addEventListener("submit", () => { isSent = true; save(); });
  form.addEventListener("checked", save);
  /* Drop the draft after a reset. Emptying the form counts as input, which would otherwise save a
   * draft with the old nonce. */
  form.addEventListener("reset", () => setTimeout(drop));
  if (tiles) new MutationObserver(save).observe(tiles, {childList: true});
}
