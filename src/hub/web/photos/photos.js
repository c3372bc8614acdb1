/* Shrinks each chosen photo in the browser, which saves a slow line megabytes, and shows it as a
   tile. phone/outbox.js sends the tiles' pictures. The hub re-encodes them all the same. */
"use strict";

/* Shows the photo thumbnails (tiles) and their add buttons instead of the plain file fields. */
function preparePhotoFields(within) {
  for (const field of within.querySelectorAll(".photo-field")) {
    for (const plain of field.querySelectorAll(".plain")) plain.remove();
    field.querySelector(".photos").hidden = false;
  }
}

const photosOf = form => [...form.querySelectorAll(".photo-field .photos img")].map(image => image.src);
const photoAsBlob = photo =>
  new Blob([Uint8Array.from(atob(photo.split(",")[1]), letter => letter.charCodeAt(0))], {type: "image/jpeg"});
/* Resolves when no photo is being shrunk any more. */
let photosReady = Promise.resolve();

/* Adds a thumbnail to the field for each of `photos`, and hides the add buttons once the field is
 * full. */
function showPhotos(field, photos) {
  for (const photo of photos) {
    const tile = document.importNode(field.querySelector("template").content, true);
    tile.querySelector("img").src = photo;
    field.querySelector(".adding").before(tile);
  }
  const isFull = field.querySelectorAll(".photos img").length >= field.dataset.count;
  for (const adding of field.querySelectorAll(".adding")) adding.hidden = isFull;
}

{
  const QUALITY = 0.85;

  /* Loads the file as an image, which the browser turns upright. It uses a data: address, because
   * the Content-Security-Policy allows no blob: address. */
  async function decode(file) {
    const image = new Image();
    await new Promise((loaded, failed) => {
      const reader = new FileReader();
      image.onload = loaded;
      image.onerror = reader.onerror = failed;
      reader.onload = () => { image.src = reader.result; };
      reader.readAsDataURL(file);
    });
    return image;
  }

  async function shrink(file, {side, pixels}) {
    const image = await decode(file);
    const scale = Math.min(1, side / Math.max(image.naturalWidth, image.naturalHeight),
                           Math.sqrt(pixels / (image.naturalWidth * image.naturalHeight)));
    /* Scales a length, rounding down so that the hub need not shrink the photo again. The 0.001
     * covers floating-point errors. */
    const fit = length => Math.max(1, Math.floor(length * scale + 0.001));
    const canvas = document.createElement("canvas");
    canvas.width = fit(image.naturalWidth);
    canvas.height = fit(image.naturalHeight);
    const context = canvas.getContext("2d");
    context.fillStyle = "#fff";
    context.imageSmoothingQuality = "high";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const address = canvas.toDataURL("image/jpeg", QUALITY);
    if (!address.startsWith("data:image/jpeg;base64,")) throw new Error("no JPEG");
    return address;
  }

  async function addPhotos(field, files) {
    const error = field.querySelector(".error"), adding = field.querySelector(".adding");
    error.textContent = "";
    field.setAttribute("aria-busy", "true");
    for (const file of files) {
      if (adding.hidden) {
        error.textContent = field.dataset.full;
        break;
      }
      try {
        showPhotos(field, [await shrink(file, field.dataset)]);
      } catch {
        error.textContent = field.dataset.unreadable;
      }
    }
    field.removeAttribute("aria-busy");
  }

  document.addEventListener("change", event => {
    const input = event.target, field = input.closest(".photo-field");
    if (!field || input.type !== "file") return;
    const files = [...input.files];
    /* Empty the input so that the same file can be chosen again, but only after reading: some
     * browsers discard the files when it is emptied. */
    photosReady = photosReady.then(() => addPhotos(field, files)).then(() => { input.value = ""; });
  });

  document.addEventListener("click", event => {
    const button = event.target.closest(".photo-field .remove");
    if (!button) return;
    const field = button.closest(".photo-field");
    button.parentNode.remove();
    field.querySelector(".error").textContent = "";
    showPhotos(field, []);
    field.querySelector(".add input").focus();
  });

  preparePhotoFields(document);
}
