/* The script of residents' forms. It runs after hub/web/intake/conditions.js and kept/kept.js. */

/* The link to the other language loads the form anew. The answers wait in the tab's storage until
   then, and no longer. They include the nonce, so it is still the same form. */
for (const form of document.querySelectorAll("form.ask")) {
  const key = "yizhan.answers." + location.pathname, KEPT_MS = 5 * 60 * 1000;
  const fields = [...form.querySelectorAll("input[name]:not([name=photo]), select, textarea")]
    .filter(field => !field.closest("[data-unkept]"));
  const isChoice = field => field.matches("[type=radio], [type=checkbox]");
  try {
    const kept = JSON.parse(sessionStorage.getItem(key));
    sessionStorage.removeItem(key);
    for (const field of kept && Date.now() - kept.at < KEPT_MS ? fields : []) {
      const values = kept.values.filter(([name]) => name === field.name).map(([, value]) => value);
      const before = [field.value, field.checked].join();
      if (isChoice(field)) field.checked = values.includes(field.value);
      else if (values.length) field.value = values[0];
      if ([field.value, field.checked].join() !== before && field.closest("details")) field.closest("details").open = true;
    }
    document.querySelector("header a[lang]").addEventListener("click", () => {
      const values = fields.filter(field => !isChoice(field) || field.checked).map(field => [field.name, field.value]);
      sessionStorage.setItem(key, JSON.stringify({at: Date.now(), values}));
    });
  } catch { /* The browser has no storage. */ }
  followConditions(form);
}

/* In a form that can be sent anonymously, show the consent question only once the contact section
 * is open or a personal field is filled in. */
for (const consent of document.querySelectorAll("[data-consent-for]")) {
  const form = consent.closest("form"), fold = form.querySelector("details.contact");
  const isPersonal = name => consent.dataset.consentFor.split(" ").some(one => (name + ".").startsWith(one + "."));
  const follow = () => consent.hidden = !fold.open && ![...new FormData(form)].some(([name, value]) => value && isPersonal(name));
  form.addEventListener("input", follow);
  fold.addEventListener("toggle", follow);
  follow();
}

/* Back shows a form as it was left, which helps after a lost signal. It is emptied if the hub has
   received a form since, if she has pressed "Forget" on its page, or if its words were secret (crisis.js).

   Reload gives a form a new nonce, and so does Back if the browser has dropped its copy of the page.
   The entry in the browser's history keeps the first one, so sending the same answers again leads
   to the same ticket. Reports have a draft for that. */
for (const form of document.querySelectorAll("form.ask")) {
  const nonce = form.elements.nonce;
  let isFirstShow = history.state?.stamp === undefined || performance.getEntriesByType("navigation")[0]?.type === "navigate";
  let stamp = isFirstShow ? keptHere.stamp() : history.state.stamp;
  if (!form.matches(".report")) nonce.value = history.state?.nonce ?? nonce.value;
  const note = () => history.replaceState({...history.state, nonce: nonce.value, stamp: form.dataset.isSecret ? null : stamp}, "", location.href);
  const emptyIfStale = () => {
    if (stamp === keptHere.stamp()) return;
    const address = new URL(location);
    stamp = keptHere.stamp();
    form.reset();
    for (const button of form.querySelectorAll(".photo-field .remove")) button.click();
    form.dispatchEvent(new Event("input"));
    note();
    if (!address.searchParams.has("sent")) return;
    /* This page came back from a POST with the visitor's answers in its HTML, so hide it and load
     * an empty form. */
    form.hidden = true;
    address.searchParams.delete("sent");
    address.hash = "";
    location.replace(address);
  };
  note();
  form.dataset.followsArrival = "1";
  form.addEventListener("checked", note);
  addEventListener("pagehide", () => { if (form.dataset.isSecret) stamp = null; });
  addEventListener("pageshow", () => { if (!isFirstShow) emptyIfStale(); isFirstShow = false; });
  addEventListener("storage", emptyIfStale);
}

/* The name and number stay on this phone only after a tick. A request that may be anonymous gets
   them only when she presses its button. The ticket's page learns from
   keptHere.SENT that its ticket was made here, and keeps it if that was a moment ago. */
for (const form of document.querySelectorAll("form.ask")) {
  const KEY = keptHere.CONTACT, label = form.querySelector(".remember"), tick = label?.firstChild;
  const recall = form.querySelector(".recall"), field = name => form.elements[name];
  const parts = {phone: "phone", notify: "f.notify", address: "f.address", [field("f.address") ? "surname" : "name"]: "f.name"};
  const read = () => JSON.parse(localStorage.getItem(KEY));
  const fill = () => {
    const kept = read() ?? {};
    kept.surname = kept.surname || kept.name;
    for (const [part, name] of Object.entries(parts)) if (field(name) && kept[part]) field(name).value = kept[part];
    tick.checked = true;
    form.dispatchEvent(new Event("input"));
  };
  const save = () => {
    const kept = read(), isSame = kept?.phone === field("phone").value, sent = field("f.name")?.value ?? "";
    /* Another person's name replaces the full name, the surname and the title together. */
    const fits = own => !own || sent.startsWith(own) || own.startsWith(sent);
    const contact = isSame && fits(kept.name) && fits(kept.surname) ? kept : {};
    for (const [part, name] of Object.entries(parts)) {
      if (field(name) && (sent || name === "phone" || name === "f.notify")) contact[part] = field(name).value;
    }
    if (tick.checked && contact.phone) localStorage.setItem(KEY, JSON.stringify(contact));
    else if (isSame) localStorage.removeItem(KEY);
    keptHere.write(keptHere.read());
    const person = tick.checked && !form.dataset.isSecret && field("f.name")?.value;
    if (person) sessionStorage.setItem(keptHere.PERSON, person);
    else sessionStorage.removeItem(keptHere.PERSON);
  };
  try {
    form.addEventListener("submit", () => {
      try {
        sessionStorage.setItem(keptHere.SENT, form.dataset.isSecret ? 0 : Date.now());
        sessionStorage.setItem(keptHere.NONCE, form.elements.nonce.value);
        if (label) save();
      } catch { /* The storage is full. */ }
    });
    sessionStorage.removeItem(keptHere.SENT);
    sessionStorage.removeItem(keptHere.NONCE);
    if (!label) continue;
    const isPosted = new URLSearchParams(location.search).has("sent");
    tick.checked = read()?.phone === field("phone").value;
    label.hidden = false;
    if (!read() || field("phone").value || field("f.name")?.value) continue;
    if (recall) {
      recall.hidden = false;
      recall.onclick = () => {
        fill();
        recall.hidden = true;
        tick.focus();
      };
    } else if (!isPosted) {
      fill();
    }
  } catch { /* The browser has no storage, so the tick stays hidden. */ }
}
