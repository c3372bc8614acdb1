/* Makes a ledger's page again after a choice on which other fields depend. A page load would drop
   the keys that are pressed meanwhile, so the hub's answer is put into the page that is open. */
"use strict";

/* Redraws one form without reloading the page. Returns false if the page must be loaded instead,
 * for example because the login has ended. */
async function refreshInPlace(place) {
  const findForm = page => page.querySelectorAll("main form.several")[place];
  const listFields = form => [...form.querySelectorAll("input[data-part], select[data-part], textarea[data-part]")];
  const stateOf = field => field.type === "radio" || field.type === "checkbox" ? "checked" : "value";

  if (isAnother(await reach())) return false;
  const form = findForm(document), control = new AbortController();
  const sent = new Map(listFields(form).map(field => [field, field[stateOf(field)]]));
  const body = new URLSearchParams(encode(form) + "&part=-refresh");
  setTimeout(() => control.abort(), 8000);
  const answer = await fetch(form.action, {method: "POST", body, signal: control.signal});
  const page = parse(await answer.text()), fresh = findForm(page);
  /* The user has pressed a submit button meanwhile, so leave the form as it is. */
  if (form.dataset.leaves) return true;
  if (!answer.ok || !fresh) return false;

  const findTwin = one => [...fresh.querySelectorAll("[data-part]")].find(twin => twin.dataset.part === one.dataset.part);
  const typed = listFields(form).filter(field => field[stateOf(field)] !== sent.get(field) && findTwin(field));
  for (const field of typed) findTwin(field)[stateOf(field)] = field[stateOf(field)];
  const active = document.activeElement, twin = findTwin(active), top = active.getBoundingClientRect().top;
  const isKept = twin && sent.has(active) && stateOf(active) === "value" && keepField(active, twin);
  if (!isKept) setChildren(document.querySelector("main"), [...page.querySelector("main").childNodes]);
  const focused = isKept ? active : twin;
  if (focused) {
    focused.focus({preventScroll: true});
    scrollBy(0, focused.getBoundingClientRect().top - top);
  }
  if (answer.redirected) history.replaceState(null, "", answer.url);
  if (unsaved.delete(form) || typed.length > 0) noteTyping(findForm(document));
  return true;
}

/* Replaces everything in <main> except this field and the elements around it, so the field keeps its
   caret and a half-typed character. Returns false if its twin is of another kind or at another depth. */
function keepField(field, twin) {
  const listUp = one => one.matches("main") ? [] : [one, ...listUp(one.parentNode)];
  const olds = listUp(field), twins = listUp(twin), value = twin.value;
  if (field.type !== twin.type || String(olds.map(one => one.tagName)) !== String(twins.map(one => one.tagName))) return false;
  olds.forEach((old, i) => {
    const row = [...twins[i].parentNode.childNodes], at = row.indexOf(twins[i]);
    for (const other of [...old.parentNode.childNodes]) if (other !== old) other.remove();
    old.before(...row.slice(0, at));
    old.after(...row.slice(at + 1));
    for (const name of ["class", "aria-describedby", "aria-invalid", "aria-required"]) {
      if (twins[i].hasAttribute(name)) old.setAttribute(name, twins[i].getAttribute(name));
      else old.removeAttribute(name);
    }
  });
  if (field.options) setChildren(field, [...twin.childNodes]);
  if (field.value !== value) field.value = value;
  return true;
}
