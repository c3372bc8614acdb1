/* Submits the photo tiles of hub/web/photos/photos.js as the files of an ordinary form. */
for (const form of document.querySelectorAll("form[enctype]")) {
  const files = document.createElement("input");
  Object.assign(files, {type: "file", name: "photo", multiple: true, hidden: true});
  form.append(files);
  form.addEventListener("submit", event => {
    if (form.querySelector(".photo-field[aria-busy]")) {
      event.preventDefault();
      photosReady.then(() => (event.submitter || form.querySelector("button.primary")).click());
      return;
    }
    const chosen = new DataTransfer();
    for (const photo of photosOf(form)) {
      const bytes = Uint8Array.from(atob(photo.split(",")[1]), letter => letter.charCodeAt(0));
      chosen.items.add(new File([bytes], "photo.jpg", {type: "image/jpeg"}));
    }
    files.files = chosen.files;
  });
}
