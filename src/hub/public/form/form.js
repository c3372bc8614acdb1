/* A form for residents. It follows hub/web/intake/conditions.js. */

/* The link to the other language loads the form anew. The answers wait in the tab's storage until
   then, and no longer. They include the nonce, so it is still the same form. */
for (const form of document.querySelectorAll("form.ask")) {
  const key = "yizhan.answers." + location.pathname, KEPT_MS = 5 * 60 * 1000;
  const fields = [...form.querySelectorAll("input[name]:not([name=photo]):not([data-unkept]), select, textarea")];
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

/* A form that can be sent anonymously asks for consent as soon as it has something personal. */
for (const consent of document.querySelectorAll("[data-consent-for]")) {
  const form = consent.closest("form"), fold = form.querySelector("details.contact");
  const isPersonal = name => consent.dataset.consentFor.split(" ").some(one => (name + ".").startsWith(one + "."));
  const follow = () => consent.hidden = !fold.open && ![...new FormData(form)].some(([name, value]) => value && isPersonal(name));
  form.addEventListener("input", follow);
  fold.addEventListener("toggle", follow);
  follow();
}

/* Reload gives a form a new nonce, and so does Back if the browser has dropped its copy of the page.
   The entry in the browser's history keeps the first one, so sending the same answers again leads
   to the same ticket. Reports have a draft. */
for (const nonce of document.querySelectorAll("form.ask:not(.report) [name=nonce]")) {
  nonce.value = history.state?.nonce ?? nonce.value;
  history.replaceState({nonce: nonce.value}, "");
}

/* The name and number stay on this phone only after a tick. A request that may be anonymous gets
   them only when she presses its button. The ticket's page learns from
   "yizhan.sent" that its ticket was made here (hub/public/kept). */
for (const form of document.querySelectorAll("form.ask")) {
  const KEY = "yizhan.contact", label = form.querySelector(".remember"), tick = label?.firstChild;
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
    const kept = read(), isSame = kept?.phone === field("phone").value, contact = isSame ? kept : {};
    /* Another name on the same number is somebody for whom she books, so her own stays. */
    const own = contact.name || contact.surname || "", isOther = !(field("f.name")?.value ?? "").startsWith(own);
    for (const [part, name] of Object.entries(parts)) {
      if (field(name) && !(isOther && name !== "phone" && name !== "f.notify")) contact[part] = field(name).value;
    }
    if (tick.checked && contact.phone) localStorage.setItem(KEY, JSON.stringify(contact));
    else if (isSame) localStorage.removeItem(KEY);
  };
  try {
    form.addEventListener("submit", () => {
      try {
        sessionStorage.setItem("yizhan.sent", Date.now());
        if (label) save();
      } catch { /* The storage is full. */ }
    });
    sessionStorage.removeItem("yizhan.sent");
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
