/* Uploads a page's picture as soon as it is chosen, without leaving the form. */
"use strict";

{
  async function upload(field, file) {
    const form = field.closest("form"), body = new FormData();
    body.append("token", form.elements.token.value);
    if (form.elements.picture_logo) body.append("picture_logo", "1");
    body.append("picture_file", file);
    const answer = await fetch(root + "/picture", {method: "POST", body, redirect: "error"});
    const text = await answer.text();
    if (answer.status === 422) return text;
    if (!answer.ok) return field.dataset.failed;
    const hash = form.elements["f.picture"], words = field.querySelector("[data-replace]");
    hash.value = text;
    form.elements["f.picture_off"].checked = false;
    field.querySelector("img").src = root + "/picture/" + text;
    field.querySelector(".chosen").hidden = false;
    words.textContent = words.dataset.replace;
    /* The draft and the preview follow the form's input. */
    hash.dispatchEvent(new Event("input", {bubbles: true}));
    return "";
  }

  async function choose(field, input) {
    const file = input.files[0];
    const error = field.querySelector(".error"), status = field.querySelector("[role=status]");
    if (!file) return;
    error.textContent = "";
    status.textContent = field.dataset.sending;
    field.setAttribute("aria-busy", "true");
    error.textContent = file.size > field.dataset.mb * 1024 * 1024
      ? field.dataset.large
      : await upload(field, file).catch(() => field.dataset.failed);
    status.textContent = input.value = "";
    field.removeAttribute("aria-busy");
  }

  for (const field of document.querySelectorAll(".picture-field")) {
    const input = field.querySelector("[type=file]");
    let uploading = Promise.resolve();
    field.querySelector("button").remove();
    input.removeAttribute("name");
    input.parentNode.className = "btn";
    input.addEventListener("change", () => { uploading = uploading.then(() => choose(field, input)); });
    /* A form that was saved during the upload would lack its picture. */
    field.closest("form").addEventListener("submit", event => {
      if (!field.hasAttribute("aria-busy")) return;
      event.preventDefault();
      event.stopPropagation();
      field.scrollIntoView({block: "center"});
    });
  }
}
