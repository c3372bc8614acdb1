/* Uploads a page's picture, several posters or a notice's pictures as soon as they are chosen,
   without leaving the form. */
"use strict";

{
  /* Uploads the file, and passes the stored picture's hash to `show`. Returns an error message, or
   * "". */
  async function upload(field, file, show) {
    const form = field.closest("form"), body = new FormData();
    if (file.size > field.dataset.mb * 1024 * 1024) return field.dataset.large;
    body.append("token", form.elements.token.value);
    if (form.elements.picture_logo) body.append("picture_logo", "1");
    if (field.matches(".notice-pictures")) body.append("picture_sheet", "1");
    body.append("picture_file", file);
    const answer = await fetch(root + "/picture", {method: "POST", body, redirect: "error"});
    const text = await answer.text();
    if (answer.status === 422) return text;
    return answer.ok ? show(field, text, file) : field.dataset.failed;
  }

  function showPoster(field, hash, file) {
    if (field.querySelector(`[value="${hash}"]:checked`)) return "";
    const box = field.querySelector("[type=checkbox]:not(:checked)");
    if (!box) return field.dataset.full;
    box.value = hash;
    box.checked = true;
    box.nextSibling.src = root + "/picture/" + hash;
    const slot = box.closest("div"), name = file.name.replace(/\.\w+$/, "");
    /* Suggest the file's name as the description, unless it is a long number from a camera or chat
     * program, which tells staff nothing. */
    slot.lastElementChild.value = /\d{5}|_\d{4}$/.test(name) ? "" : [...name].slice(0, 20).join("");
    slot.hidden = false;
    return "";
  }

  /* The "show on phones" checkbox lists the pictures that it applies to, by this many characters of
   * each hash (picture_tick.h). */
  const MARK_LENGTH = 16;

  function findPhoneTick(field) {
    return field.closest("form").elements["f.pictures_on_phone"];
  }

  /* Says in the field whether a new picture will reach phones, because the checkbox for that may be
   * out of sight. */
  function tellOfPhones(field) {
    const tick = findPhoneTick(field);
    field.querySelector("[role=status]").textContent = tick.checked ? tick.dataset.added : "";
  }

  /* Writes the hashes of the notice's ticked pictures into one hidden field, one per line. */
  function listTicked(field) {
    const hashes = field.querySelector("[type=hidden]");
    const ticked = [...field.querySelectorAll(":checked")].map(box => box.value);
    hashes.value = ticked.join("\n");
    findPhoneTick(field).value = ticked.map(hash => hash.slice(0, MARK_LENGTH)).join("\n");
    for (const kind of ["input", "change"]) hashes.dispatchEvent(new Event(kind, {bubbles: true}));
  }

  function showSheet(field, hash, file) {
    const problem = showPoster(field, hash, file);
    listTicked(field);
    return problem;
  }

  function showPicture(field, text) {
    const form = field.closest("form");
    const hash = form.elements["f.picture"], words = field.querySelector("[data-replace]");
    hash.value = text;
    form.elements["f.picture_off"].checked = false;
    field.querySelector("img").src = root + "/picture/" + text;
    field.querySelector(".chosen").hidden = false;
    words.textContent = words.dataset.replace;
    /* Fire an input event, so that the draft and the preview are updated. */
    hash.dispatchEvent(new Event("input", {bubbles: true}));
    return "";
  }

  async function choose(field, input) {
    const files = [...input.files], showOne = input.multiple ? showPoster : showPicture;
    const show = field.matches(".notice-pictures") ? showSheet : showOne;
    const error = field.querySelector(".error"), status = field.querySelector("[role=status]");
    if (!files.length) return;
    error.textContent = "";
    status.textContent = field.dataset.sending;
    field.setAttribute("aria-busy", "true");
    for (const file of files) {
      const problem = await upload(field, file, show).catch(() => field.dataset.failed);
      if (problem) error.textContent += input.multiple ? `${file.name}: ${problem}\n` : problem;
    }
    status.textContent = input.value = "";
    if (show === showSheet) tellOfPhones(field);
    field.removeAttribute("aria-busy");
  }

  for (const field of document.querySelectorAll(".picture-field, .poster-field")) {
    const input = field.querySelector("[type=file]");
    let uploading = Promise.resolve();
    for (const box of field.querySelectorAll(".notice-pictures [type=checkbox]")) {
      box.addEventListener("change", () => listTicked(field));
    }
    if (field.matches(".notice-pictures")) {
      findPhoneTick(field).addEventListener("change", () => tellOfPhones(field));
    }
    if (!input.multiple) field.querySelector("button").remove();
    input.removeAttribute("name");
    input.parentNode.className = "btn";
    input.addEventListener("change", () => { uploading = uploading.then(() => choose(field, input)); });
    /* Block submitting during an upload, because the saved form would lack its picture. */
    field.closest("form").addEventListener("submit", event => {
      if (!field.hasAttribute("aria-busy")) return;
      event.preventDefault();
      event.stopPropagation();
      field.scrollIntoView({block: "center"});
    });
  }
}
