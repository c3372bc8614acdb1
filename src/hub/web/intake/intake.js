/* The script of the form that staff fill in for a caller. */
"use strict";

for (const form of document.querySelectorAll(".intake form.jot")) followConditions(form);

/* The clerk can type while the caller speaks. On a phone the note is below the kinds, and the
   cursor would scroll them away. */
if (matchMedia("(min-width: 52.01rem)").matches && !document.querySelector("[autofocus]")) {
  for (const line of document.querySelectorAll(".kinds-first #jot-what")) line.focus();
}

/* A finding's photos are tiles that only a script can send. They stay on the page if the hub cannot
   be reached, or sends the form back with an error. */
addEventListener("submit", async event => {
  const form = event.target;
  if (!form.matches(".finding form") || !form.querySelector(".photo-field img, .photo-field[aria-busy]")) return;
  event.preventDefault();
  event.stopPropagation();
  const button = form.querySelector("[formaction]");
  if (button.disabled) return;
  button.disabled = true;
  try {
    if (isAnother(await reach())) return complain(form, document.body.dataset.other);
    await photosReady;
    await settleDrafts(form);
    const body = new FormData();
    for (const [name, value] of new URLSearchParams(encode(form))) body.append(name, value);
    for (const photo of photosOf(form)) body.append("photo", photoAsBlob(photo), "photo.jpg");
    const answer = await fetch(button.getAttribute("formaction"), {method: "POST", body});
    const page = parse(await answer.text()), again = page.querySelector(".finding form");
    if (page.querySelector("main.request")) {
      leftAt = Date.now();
      location.replace(answer.url + "?found");
    } else if (again) {
      const photos = form.querySelector(".photo-field");
      photos.querySelector(".error").textContent = again.querySelector(".photo-field .error").textContent;
      again.querySelector(".photo-field").replaceWith(photos);
      setChildren(form, [...again.childNodes]);
      showAskedParts(form);
      (form.querySelector(".error:not(:empty), .notice.bad") || form).scrollIntoView({block: "center"});
    } else {
      complain(form, (page.querySelector("main .why") || {}).textContent || document.body.dataset.lost);
    }
  } catch {
    complain(form, document.body.dataset.lost);
  } finally {
    button.disabled = false;
  }
}, true);
