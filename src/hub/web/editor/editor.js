/* Shows only those fields of the content editor that apply to what has been chosen so far. */
"use strict";

{
  const form = document.querySelector("form.editor");

  function valueOf(name) {
    const field = form.elements[name];
    if (!field) return "";
    return field.type === "checkbox" && !field.checked ? "" : field.value.trim();
  }

  /* Shows or hides each field by its condition, as defined by struct key_condition in
   * core/content/load/key_forms.h. */
  function showCells() {
    for (const cell of form.closest("main").querySelectorAll("[data-on]")) {
      const isNamed = cell.dataset.words.split(" ").includes(valueOf(cell.dataset.on) || "-");
      cell.hidden = isNamed === ("unless" in cell.dataset);
    }
    for (const group of form.querySelectorAll("[name='f.ref'] optgroup")) {
      group.hidden = group.disabled = group.dataset.kind !== valueOf("f.target");
    }
  }

  /* Clears the typed location when another room is chosen, because the hub then uses the room's
   * name as the location. */
  function followRoom() {
    for (const name of ["f.where", "f.where.en"]) {
      if (form.elements[name]) form.elements[name].value = "";
    }
  }

  /* Keeps an event's capacity and the number of people per time slot consistent, as event.c
   * would. */
  function followTurns(name) {
    const people = form.elements["f.turn_minutes.people"];
    if (!people || !/^f\.(capacity|starts|ends|overnight|turn_minutes)/.test(name)) return;
    const [starts, ends] = ["f.starts", "f.ends"].map(field => {
      const parts = /^(\d\d?)[:：](\d\d)$/.exec(valueOf(field));
      return parts ? 60 * parts[1] + Number(parts[2]) : NaN;
    });
    const length = ends - starts + (valueOf("f.overnight") ? 24 * 60 : 0);
    const minutes = Number(valueOf("f.turn_minutes"));
    const turns = length > 0 && minutes > 0 ? Math.max(1, Math.floor(length / minutes)) : NaN;
    if (name === "f.capacity") {
      const each = Number(valueOf(name)) / turns;
      people.value = Number.isInteger(each) && each > 0 ? each : "";
    } else if (minutes > 0) {
      form.elements["f.turn_minutes.shown"].value = "";
      if (turns * people.value > 0) form.elements["f.capacity"].value = turns * people.value;
    } else if (name === "f.turn_minutes" && !valueOf(name)) {
      form.elements["f.turn_minutes.shown"].value = people.value;
    }
  }

  function showIcon(picker) {
    const chosen = picker.querySelector(":checked");
    if (!chosen) return;
    const parts = [...chosen.parentNode.children].filter(part => part !== chosen);
    setChildren(picker.querySelector(".icon-now"), parts.map(part => part.cloneNode(true)));
  }

  /* Shows the chosen cover picture at once, until the hub's response to the preview request
   * replaces it. Choosing a drawing removes the event's photo. */
  function showCover(field) {
    const picture = field.name === "f.cover" ? field.parentNode.querySelector("img") : form.querySelector(".picture-field img");
    if (field.name === "f.cover" && !form.querySelector(".picture-field .chosen").hidden) form.elements["f.picture_off"].checked = true;
    form.querySelector("#cover-now img").src = picture.src;
  }

  /* Removes a field's error once it is edited. The hub checks the field again when the form is
   * sent. */
  function forgetError(field) {
    const holder = field.name.startsWith("f.homes.") ? field.closest("fieldset") : field.closest(".key-cell");
    if (holder && field.value.trim()) holder.querySelector("[data-unfilled]")?.remove();
    const error = holder && holder.querySelector(":scope > .error");
    if (!error) return;
    for (const marked of holder.querySelectorAll(`[aria-describedby="${error.id}"]`)) {
      marked.removeAttribute("aria-invalid");
      marked.removeAttribute("aria-describedby");
    }
    error.remove();
  }

  /* Adds an empty drop-down list after the last filled one, until the maximum number is reached. */
  function addSelect(select) {
    const list = select.parentNode, n = list.querySelectorAll("select").length;
    if (!select.value || select.nextElementSibling || n >= Number(list.dataset.selects)) return;
    const next = select.cloneNode(true);
    next.name = select.name.replace(/\d+$/, n);
    next.setAttribute("aria-label", select.getAttribute("aria-label").replace(/\d+$/, n + 1));
    next.autofocus = false;
    next.value = "";
    list.append(next);
  }

  /* Builds a picker in which a click on the plan's picture fills in a point's x and y. */
  function makePicker(x, y) {
    const picker = document.createElement("div"), pin = document.createElement("b");
    const picture = form.querySelector(".picture-field img").cloneNode();
    const showPin = () => {
      pin.hidden = !x.value || !y.value;
      pin.style.left = x.value + "%";
      pin.style.top = y.value + "%";
    };
    picker.className = "point-picker";
    picker.append(picture, pin);
    picture.addEventListener("click", event => {
      x.value = (100 * event.offsetX / picture.clientWidth).toFixed(1);
      y.value = (100 * event.offsetY / picture.clientHeight).toFixed(1);
      for (const field of [x, y]) field.dispatchEvent(new Event("input", {bubbles: true}));
    });
    for (const field of [x, y]) field.addEventListener("input", showPin);
    showPin();
    return picker;
  }

  function offerPicker(x) {
    const button = Object.assign(document.createElement("button"),
      {type: "button", className: "btn little point-at", textContent: form.dataset.pointAt});
    x.closest(".key-row").after(button);
    button.addEventListener("click", () => {
      const shown = form.querySelector(".point-picker"), wasOwn = shown === button.nextElementSibling;
      if (shown) shown.remove();
      if (form.querySelector(".picture-field .chosen").hidden) {
        form.querySelector(".picture-field [type=file]").focus();
      } else if (!wasOwn) {
        button.after(makePicker(x, form.elements[x.name.replace(/x$/, "y")]));
      }
    });
  }

  if (form) {
    if (form.dataset.pointAt) form.querySelectorAll("[name^='f.points.'][name$='.x']").forEach(offerPicker);
    /* Update the fields' visibility, because drafts.js may have restored values that the hub has
     * not seen. */
    if (unsaved.has(form)) showCells();
    form.querySelectorAll(".icon-picker").forEach(showIcon);
    form.addEventListener("input", event => {
      const picker = event.target.closest(".icon-picker");
      if (picker) showIcon(picker);
      if (event.target.matches("[name='f.cover'], .cover-picker [name='f.picture']")) showCover(event.target);
      if (event.target.matches("[data-selects] > select")) addSelect(event.target);
      if (event.target.name === "f.room") followRoom();
      if (event.target.name === "f.confidential" && event.target.checked && form.elements["f.by_phone"]) {
        form.elements["f.by_phone"].checked = false;
      }
      followTurns(event.target.name);
      showCells();
      forgetError(event.target);
    });
    /* Save the form before following a link in its notes, because such a link continues the same
     * task. */
    form.addEventListener("click", event => {
      const link = event.target.closest(".form-note a"), save = form.querySelector("[name=do][value=save]");
      if (!link || !save || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      /* Otherwise counter.js would follow the link before the form is sent. */
      event.stopPropagation();
      const onward = form.appendChild(Object.assign(save.cloneNode(),
        {hidden: true, name: "then", value: link.getAttribute("href")}));
      onward.click();
      onward.remove();
    });
    /* Close the picker after a real click. Arrow keys also cause click events, but with `detail` 0,
     * and leave it open. */
    form.addEventListener("click", event => {
      const picker = event.target.matches("[type=radio]") && event.target.closest(".icon-picker, .cover-picker");
      if (!picker || !event.detail) return;
      picker.open = false;
      picker.querySelector("summary").focus();
    });
  }
}
