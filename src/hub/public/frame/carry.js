/* A page with several forms is loaded anew when one of them is sent, or the language is changed. What
   she has put into the others waits in the tab's storage until then, and no longer. */
try {
  const key = "yizhan.carried." + location.pathname, KEPT_MS = 5 * 60 * 1000;
  const boxes = [...document.querySelectorAll("textarea, input:not([type]), [type=text], [type=tel]")];
  const field = document.querySelector(".photo-field .photos:not([hidden])")?.closest(".photo-field");
  /* Identifies a text box's enclosing <details>, because two forms on a page may have boxes with
   * the same name. */
  const foldOf = box => box.closest("details")?.id ?? "";
  const carry = sent => {
    const texts = boxes.filter(box => box.form !== sent && box.value !== box.defaultValue).map(box => [box.name, box.value, foldOf(box)]);
    const photos = field && field.form !== sent ? photosOf(field.form) : [];
    if (texts.length + photos.length) sessionStorage.setItem(key, JSON.stringify({at: Date.now(), texts, photos}));
  };
  const unfold = part => {
    for (let fold = part; (fold = fold.parentNode.closest("details"));) fold.open = true;
  };
  const kept = JSON.parse(sessionStorage.getItem(key));
  sessionStorage.removeItem(key);
  addEventListener("pageshow", () => sessionStorage.removeItem(key));
  addEventListener("submit", event => event.defaultPrevented || carry(event.target));
  document.querySelector("header a[lang]").addEventListener("click", () => carry(null));
  const {texts = [], photos = []} = kept && Date.now() - kept.at < KEPT_MS ? kept : {};
  for (const [name, text, fold] of texts) {
    const named = boxes.filter(one => one.name === name);
    const box = named.find(one => foldOf(one) === fold) || named.find(one => one.type === "textarea" && !one.value);
    if (!box) continue;
    box.value = text;
    box.dispatchEvent(new Event("input"));
    unfold(box);
  }
  if (field && photos.length) {
    showPhotos(field, photos);
    unfold(field);
  }
} catch { /* The browser has no storage. */ }
