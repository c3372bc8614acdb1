/* Shows only those fields of the content editor that apply to what has been chosen so far. */
"use strict";

{
  const form = document.querySelector("form.editor");

  function valueOf(name) {
    const field = form.elements[name];
    if (!field) return "";
    return field.type === "checkbox" && !field.checked ? "" : field.value.trim();
  }

  /* This follows struct key_condition in core/content/load/key_forms.h. */
  function showCells() {
    for (const cell of form.closest("main").querySelectorAll("[data-on]")) {
      const isNamed = cell.dataset.words.split(" ").includes(valueOf(cell.dataset.on) || "-");
      cell.hidden = isNamed === ("unless" in cell.dataset);
    }
    for (const group of form.querySelectorAll("[name='f.ref'] optgroup")) {
      group.hidden = group.disabled = group.dataset.kind !== valueOf("f.target");
    }
  }

  /* Another room replaces the typed place, because the hub names the place after the room. */
  function followRoom() {
    for (const name of ["f.where", "f.where.en"]) {
      if (form.elements[name]) form.elements[name].value = "";
    }
  }

  /* Keeps an event's places and the people of one turn in step, as event.c would. */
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

  /* A chosen drawing replaces the event's photo. The hub's answer to the preview has the last word. */
  function showCover(field) {
    const picture = field.name === "f.cover" ? field.parentNode.querySelector("img") : form.querySelector(".picture-field img");
    if (field.name === "f.cover" && !form.querySelector(".picture-field .chosen").hidden) form.elements["f.picture_off"].checked = true;
    form.querySelector("#cover-now img").src = picture.src;
  }

  /* The hub checks the field again when the form is sent. */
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

  /* A list of choices always ends with an empty one, until it is full. */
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

  /* A click on the plan's picture fills in a point's two numbers. */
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
    /* drafts.js may have restored fields that the hub has not heard of. */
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
    /* A link in the form's notes leads to more of the same job, so the form is saved on the way. */
    form.addEventListener("click", event => {
      const link = event.target.closest(".form-note a"), save = form.querySelector("[name=do][value=save]");
      if (!link || !save || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      event.stopPropagation(); /* counter.js would follow the link before the form is sent. */
      const onward = form.appendChild(Object.assign(save.cloneNode(),
        {hidden: true, name: "then", value: link.getAttribute("href")}));
      onward.click();
      onward.remove();
    });
    /* Arrow keys make clicks too, but those have no detail, and leave the picker open. */
    form.addEventListener("click", event => {
      const picker = event.target.matches("[type=radio]") && event.target.closest(".icon-picker, .cover-picker");
      if (!picker || !event.detail) return;
      picker.open = false;
      picker.querySelector("summary").focus();
    });
  }
}
