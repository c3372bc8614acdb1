/* When the visitor pauses, the hub checks the free text for a crisis. The help appears below the field.

   Words about a crisis are secret, so the phone may keep only text that the hub has found harmless.
   That text is in each field's data-harmless. The form gets the event "checked" after each answer. */
for (const help of document.querySelectorAll(".form-help")) {
  const form = help.closest("form"), fields = help.dataset.fields.split(" ").map(name => form.elements[name]).filter(Boolean);
  let timer, asked = "", shown, isSending = false;
  const judge = values => {
    form.dataset.isSecret = help.firstElementChild ? "1" : "";
    fields.forEach((field, i) => field.dataset.harmless = form.dataset.isSecret ? "" : values[i] ?? "");
    form.dispatchEvent(new Event("checked"));
  };
  const check = async field => {
    const values = fields.map(one => one.value), text = values.join(" ").trim();
    if (text === asked) return;
    asked = text;
    try {
      const body = new URLSearchParams([["nonce", form.elements.nonce.value], ...values.map((one, i) => ["text" + i, one])]);
      const answer = await fetch(help.dataset.check, {method: "POST", body});
      const markup = await answer.text();
      if (!answer.ok || text !== asked) return;
      if (markup !== shown) {
        field.closest("form > *").after(help);
        help.innerHTML = shown = markup;
      }
      judge(values);
    } catch { /* The hub checks again when the form is sent. */ }
  };
  for (const field of fields) {
    /* Turn autocomplete off, so that the browser does not suggest the visitor's words to its next
     * user. */
    field.autocomplete = "off";
    field.addEventListener("input", () => {
      isSending = false;
      clearTimeout(timer);
      timer = setTimeout(check, 700, field);
    });
  }
  judge(fields.map(field => field.defaultValue));
  /* If the visitor switched language, typed text was carried over into this form. Check it for
   * signs of a crisis too. */
  const carried = fields.find(field => field.value !== field.defaultValue);
  if (carried) check(carried);
  form.addEventListener("submit", () => isSending = true);
  form.addEventListener("reset", () => {
    help.innerHTML = asked = shown = "";
    judge([]);
  });
  addEventListener("pagehide", () => {
    /* Reset a submitted form here, unless form.js does so once the hub has received it. A ticket's
     * page has no form.js. */
    if (isSending && !form.dataset.followsArrival) form.reset();
    if (form.dataset.isSecret || !isSending) for (const field of fields) field.value = field.dataset.harmless;
    help.innerHTML = asked = shown = "";
  });
}
