/* The helpers that test_browser_input.py runs inside a page. */
window.tester = {
  isShown: one => one.getClientRects().length > 0 && !one.disabled && !one.readOnly,

  /* If set, the chosen place is kept. Typing a place in words would make it a different place. */
  keepsPlace: false,
  /* If set, the form's numeric fields are filled in. A problem report with such a value is never
   * offered to join an existing report of the same problem. */
  givesNumbers: true,
  isUsed: false, /* Something has been chosen or typed in this page. */

  /* Waits at most a second for the page to load and to finish its work, and says whether it has. */
  async settle() {
    const isSettled = () => document.readyState === "complete" && !window.isBusy;
    for (let i = 0; i < 50 && !isSettled(); i++) await new Promise(go => setTimeout(go, 20));
    return isSettled();
  },

  nameBox: one => one.name ? one.name + " " + (one.labels[0]?.innerText.split("\n")[0] ?? "") : "the photo",

  unfold() {
    for (const fold of document.querySelectorAll("main details")) fold.open = true;
  },

  /* Returns the buttons that submit a form, each under a name that is the same for every record. */
  listButtons() {
    this.unfold();
    const found = new Map();
    for (const button of document.querySelectorAll("main button")) {
      const form = button.form;
      if (button.type !== "submit" || !form || !this.isShown(button)) continue;
      const address = new URL(button.getAttribute("formaction") ?? form.getAttribute("action") ?? "", location);
      const marks = [...form.querySelectorAll("[type=hidden]:is([name=move], [name=part], [name=who])")];
      const name = [address.pathname.split("/").slice(0, 3).join("/").replace(/^(\/[A-Z])\/.*/, "$1"),
                    ...marks.map(one => one.value), button.name, button.value];
      if (form.getAttribute("method") === "post") found.set(name.join(" ").replace(/[\w-]*\d[\w-]*/g, "*").trim(), button);
    }
    return found;
  },

  tell(field) {
    for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, {bubbles: true}));
  },

  /* Picks a value in each select, radio group and checkbox that has none, unless that would make
   * the hub send a new version of the form. */
  choose() {
    this.isUsed = true;
    this.unfold();
    for (const one of document.querySelectorAll("main form :is(select, [type=radio], [type=checkbox])")) {
      if (one.disabled || !one.name || one.closest(".filters, [hidden]") && !/consent|reader/.test(one.name)) continue;
      if (one.matches("select")) {
        if (one.value || one.name === "f.notify") continue;
        one.value = [...one.options].find(it => it.value && !it.disabled)?.value ?? "";
      } else if (one.matches("[type=radio]") ? one.form.elements[one.name].value || !one.value
                                             : one.closest("fieldset")?.querySelector(":checked")) {
        continue;
      } else {
        one.checked = true;
      }
      if (!("refreshes" in one.dataset)) this.tell(one);
    }
    for (const one of document.querySelectorAll("main form input")) {
      const value = {building: "2", unit: "1", room: "101"}[one.name.split(".").pop()] ??
        (this.givesNumbers && one.name.startsWith("f.a.") && one.inputMode === "numeric" && "1");
      if (value && !one.value && one.type !== "hidden") one.value = value;
    }
  },

  /* Returns the boxes for free text or a phone number. Searches, dates, amounts and secrets are
   * left out. */
  listBoxes() {
    return [...document.querySelectorAll("main form[method=post] :is(textarea, input)")].filter(one =>
      ["textarea", "text", "tel"].includes(one.type) && one.name && this.isShown(one) &&
      !one.closest("[role=search], .filters") && !one.dataset.moment && !("scanned" in one.dataset) &&
      (one.type === "tel" || !/numeric|decimal/.test(one.inputMode)) &&
      !(this.keepsPlace && /^f\.a\.[^.]+\.words$/.test(one.name)) &&
      !/^secret\.|(^|\.)(find|who|code|building|unit|room)$/.test(one.name));
  },

  /* Returns the names of the text boxes and photo fields that are outside this button's form. */
  listOthers(button) {
    const form = this.listButtons().get(button)?.form;
    return [...this.listBoxes(), ...document.querySelectorAll(".photo-field")].filter(one => one.form !== form)
      .map(one => this.nameBox(one));
  },

  type(texts) {
    this.listBoxes().forEach((box, i) => {
      box.value = texts[i];
      box.dispatchEvent(new Event("input", {bubbles: true}));
    });
  },

  async addPhoto() {
    const input = [...document.querySelectorAll(".photo-field .add input")].find(one => this.isShown(one.parentNode));
    if (!input) return false;
    const canvas = Object.assign(document.createElement("canvas"), {width: 64, height: 48});
    canvas.getContext("2d").fillText(Math.random(), 0, 20);
    const files = new DataTransfer();
    files.items.add(new File([photoAsBlob(canvas.toDataURL("image/jpeg"))], "photo.jpg", {type: "image/jpeg"}));
    input.files = files.files;
    this.tell(input);
    await photosReady;
    return true;
  },

  /* Presses the button. isBusy stays true until the browser has left the page, or the page has
   * finished what the button began. */
  press(name) {
    const button = this.listButtons().get(name), ask = window.fetch, send = HTMLFormElement.prototype.submit;
    let waiting = 0, isLeaving = false, calm = 0;
    /* The long poll /pulse is not counted, because a staff page always has one waiting at the
     * hub. */
    window.fetch = (...request) => String(request[0]).includes("/pulse?") ? ask(...request)
      : (waiting++, ask(...request).finally(() => waiting--));
    HTMLFormElement.prototype.submit = function () { isLeaving = true; send.call(this); };
    addEventListener("beforeunload", () => isLeaving = true);
    window.isBusy = true;
    const timer = setInterval(() => {
      calm = waiting || isLeaving ? 0 : calm + 1;
      if (calm > 4) window.isBusy = clearInterval(timer);
    }, 20);
    button?.click();
    return !!button;
  },

  read() {
    const fields = [...document.querySelectorAll("textarea, input:not([type=hidden])")];
    const hasPhoto = document.querySelector(".photo-field .photos img, label.kept img");
    return [document.body.innerText, hasPhoto ? "a-kept-photo" : "",
            ...fields.filter(one => one.getClientRects().length).map(one => one.value)].join(" ");
  },
};
