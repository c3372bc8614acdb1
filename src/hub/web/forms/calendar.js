/* The calendar of a date field (hub/html/moment_field.h). The field's icon or the down arrow opens it. */
{
  const DAY_MS = 86400000, ICON_PX = 44;
  const STEPS = {ArrowLeft: -1, ArrowRight: 1, ArrowUp: -7, ArrowDown: 7};
  let field = null, sheet = null;
  const write = date => date.toISOString().slice(0, 10);
  const say = (date, parts) => date.toLocaleDateString(document.documentElement.lang, {timeZone: "UTC", ...parts});
  const sayMonth = date => say(date, {year: "numeric", month: "long"});
  const addDays = (date, days) => new Date(date.getTime() + days * DAY_MS);
  const firstOfMonth = (date, later) => new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + later, 1));
  const listTyped = () => field.value.split(/[,;，；、]/).map(one => one.trim()).filter(Boolean);

  const close = () => {
    if (sheet) sheet.remove();
    sheet = null;
  };

  const add = (tag, text) => sheet.appendChild(Object.assign(document.createElement(tag), {textContent: text}));
  const addButton = (text, label, act) => {
    const button = add("button", text);
    button.type = "button";
    button.setAttribute("aria-label", label);
    button.addEventListener("click", act);
    return button;
  };

  const choose = date => {
    const day = write(date), typed = listTyped(), isList = field.dataset.moment === "days";
    field.value = !isList ? day : (typed.includes(day) ? typed.filter(one => one !== day) : [...typed, day].sort()).join(", ");
    for (const kind of ["input", "change"]) field.dispatchEvent(new Event(kind, {bubbles: true}));
    if (isList) return draw(date);
    close();
    /* Do not focus the field on a touch screen, where that would bring up the keyboard. */
    if (!matchMedia("(pointer: coarse)").matches) field.focus();
  };

  const draw = focused => {
    const first = firstOfMonth(focused, 0), blanks = (first.getUTCDay() + 6) % 7;
    const addTurn = (sign, month) => addButton(sign, sayMonth(month), () => draw(month)).classList.add("turn");
    sheet.textContent = "";
    sheet.setAttribute("aria-label", sayMonth(first));
    addTurn("‹", firstOfMonth(first, -1));
    add("b", sayMonth(first));
    addTurn("›", firstOfMonth(first, 1));
    for (let i = 0; i < 7; i++) add("small", say(addDays(first, i - blanks), {weekday: "narrow"}));
    for (let i = 0; i < blanks; i++) add("span", "");
    for (let date = first; date < firstOfMonth(first, 1); date = addDays(date, 1)) {
      const button = addButton(date.getUTCDate(), say(date, {month: "long", day: "numeric", weekday: "long"}), () => choose(date));
      button.value = write(date);
      button.tabIndex = button.value === write(focused) ? 0 : -1;
      button.setAttribute("aria-pressed", listTyped().includes(button.value));
      if (button.value === field.dataset.today) button.setAttribute("aria-current", "date");
    }
    sheet.querySelector("[tabindex='0']").focus({preventScroll: true});
  };

  /* Returns the date at which the calendar opens. An empty field uses the previous date field's
   * month, because an end follows its beginning. */
  const findStart = () => {
    const all = [...field.form.querySelectorAll("[data-today]")];
    const days = all.slice(0, all.indexOf(field) + 1).map(one => one.value).join(" ").match(/2\d{3}-\d\d-\d\d/g) || [];
    return new Date(days.filter(Date.parse).pop() || field.dataset.today);
  };

  const open = input => {
    close();
    field = input;
    sheet = document.body.appendChild(Object.assign(document.createElement("div"), {className: "day-picker"}));
    sheet.setAttribute("role", "dialog");
    draw(findStart());
    const box = field.getBoundingClientRect();
    sheet.style.top = scrollY + box.bottom + 4 + "px";
    sheet.style.left = scrollX + Math.max(4, box.right - sheet.offsetWidth) + "px";
    sheet.scrollIntoView({block: "nearest"});
  };

  const isOnIcon = event => event.target.matches("[data-today]") && event.offsetX > event.target.offsetWidth - ICON_PX;
  document.documentElement.classList.add("has-day-picker");
  document.addEventListener("mousedown", event => {
    const wasOpen = sheet && field === event.target;
    if (sheet && !sheet.contains(event.target)) close();
    if (!isOnIcon(event)) return;
    event.preventDefault();
    if (!wasOpen) open(event.target);
  });
  document.addEventListener("focusin", event => sheet && event.target !== field && !sheet.contains(event.target) && close());
  document.addEventListener("keydown", event => {
    const isOnDay = sheet && sheet.contains(event.target) && event.target.value;
    if (event.key === "ArrowDown" && !event.isComposing && event.target.matches("[data-today]")) {
      open(event.target);
    } else if (isOnDay && event.key in STEPS) {
      draw(addDays(new Date(event.target.value), STEPS[event.key]));
    } else if (sheet && (event.key === "Escape" || isOnDay && event.key === "Tab" && !event.shiftKey)) {
      close();
      field.focus();
    } else {
      return;
    }
    event.preventDefault();
    event.stopPropagation();
  }, true);
}
