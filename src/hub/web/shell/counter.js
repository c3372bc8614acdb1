/* What makes the counter's page more comfortable; it does all its work without this. */
"use strict";

const root = "/counter";
const member = document.body.dataset.member;
const own = "yizhan-" + member + "-";

let leftAt = 0; /* when this page last asked the browser for another one */

/* ---- a form goes off only when it would arrive ---- */

function complain(form, words) {
  let line = form.querySelector(".lost");
  if (!line) {
    line = document.createElement("p");
    line.className = "notice bad lost";
    line.setAttribute("role", "alert");
    form.append(line);
  }
  line.textContent = "";
  line.textContent = words;
}

/* Who signed in last in this browser is signed in on all its pages. */
const isAnother = now => member && now && now !== member;

const lang = document.documentElement.lang === "en" ? "en" : "zh";
const parse = text => new DOMParser().parseFromString(text, "text/html");

/* Older browsers have no replaceChildren. */
function setChildren(element, nodes) {
  element.textContent = "";
  element.append(...nodes);
}

/* Fetches a text without keeping the login alive. Older browsers have no AbortSignal.timeout. */
async function askHub(address, patienceMs = 8000) {
  const control = new AbortController();
  const timer = setTimeout(() => control.abort(), patienceMs);
  const answer = await fetch(address, {headers: {"Yizhan-Refresh": "1"}, signal: control.signal});
  const text = await answer.text();
  clearTimeout(timer);
  if (!answer.ok) throw Object.assign(new Error(answer.status), {text});
  return text;
}

const reach = async () => (await askHub(root + "/here")).split(" ")[1];

/* Older browsers do not say which button has sent a form. */
let clicked = null;
document.addEventListener("click", event => { clicked = event.target.closest("button"); });

document.addEventListener("submit", async event => {
  const form = event.target;
  if (form.method !== "post") return;
  event.preventDefault();
  if (form.dataset.leaves) return;
  const pressed = event.submitter || (clicked && clicked.form === form && clicked);
  form.dataset.leaves = "yes";
  try {
    if (isAnother(await reach())) {
      complain(form, document.body.dataset.other);
    } else {
      await settleDrafts(form);
      if (form.action.endsWith("/out")) tabStorage.keys().filter(key => key.startsWith(own)).forEach(tabStorage.removeItem);
      leftAt = Date.now();
      /* submit() leaves out the button that was pressed. */
      const {name = "", value = ""} = pressed || {};
      const field = form.appendChild(Object.assign(document.createElement("input"), {type: "hidden", name, value}));
      form.submit();
      field.remove();
    }
  } catch {
    complain(form, document.body.dataset.lost);
  }
  delete form.dataset.leaves;
});

/* The same with a page that is asked for: what a browser says of itself then helps nobody on. */
document.addEventListener("click", async event => {
  const link = event.target.closest("a[href]:not([href^='#']):not([href^='tel:'])");
  if (!member || !link || event.button || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  try {
    await reach();
    await saveDrafts();
    leftAt = Date.now();
    location.href = link.getAttribute("href"); // of a link in an SVG, .href is no string
  } catch {
    complain(document.querySelector("main"), document.body.dataset.lost);
  }
});

/* Whoever scans a badge presses nothing before. Browsers leave autofocus out where an address names
   a part of its page. A scanner ends with Enter: then it is the PIN's turn. */
const badge = document.getElementById("badge");
if (badge) {
  badge.focus();
  badge.addEventListener("keydown", event => {
    const pin = document.getElementById("pin");
    if (event.key === "Enter" && badge.value && !pin.value) {
      event.preventDefault();
      pin.focus();
    }
  });
}

/* Of a file that is far too large the hub takes nothing, and the browser would not say why. */
for (const field of document.querySelectorAll("input[data-most]")) {
  field.addEventListener("change", () => {
    const isLarge = field.files.length && field.files[0].size > field.dataset.most;
    field.setCustomValidity(isLarge ? field.dataset.large : "");
    if (isLarge) complain(field.form, field.dataset.large);
    else for (const line of field.form.querySelectorAll(".lost")) line.remove();
  });
}

/* The button is there only where it does something. */
function showPrintButtons() {
  for (const button of document.querySelectorAll(".print")) {
    button.hidden = false;
    button.onclick = () => window.print();
    /* A link asks for the printout once, and not again after Back or a reload. */
    if (location.hash === "#print") {
      history.replaceState(history.state, "", location.pathname + location.search);
      setTimeout(button.onclick);
    }
  }
}
showPrintButtons();

/* A menu or the form for photos that opens near the window's edge is scrolled into view. */
document.addEventListener("toggle", event => {
  if (event.target.matches("main .split .menu[open]")) event.target.querySelector("ul").scrollIntoView({block: "nearest"});
  if (event.target.matches(".add-photos[open]")) event.target.scrollIntoView({block: "nearest"});
}, true);

/* A row of tabs that is wider than a phone shows its current tab, and marks the ends that hide more.
   A tap on a mark scrolls the row. */
function markTabEnds(tabs) {
  tabs.classList.toggle("more-before", tabs.scrollLeft > 8);
  tabs.classList.toggle("more-after", tabs.scrollLeft + tabs.clientWidth < tabs.scrollWidth - 8);
}
function showCurrentTabs() {
  for (const tabs of document.querySelectorAll(".tabs:not(.more-before):not(.more-after)")) {
    const current = tabs.querySelector("[aria-current], [aria-pressed]");
    const beyond = current ? current.getBoundingClientRect().right + 48 - tabs.getBoundingClientRect().right : 0;
    if (beyond > 0) tabs.scrollLeft += beyond;
    markTabEnds(tabs);
    tabs.onscroll = () => markTabEnds(tabs);
    tabs.onclick = event => {
      if (event.target === tabs) tabs.scrollLeft += (event.clientX > innerWidth / 2 ? 0.7 : -0.7) * tabs.clientWidth;
    };
  }
}

/* A line must not end between a number and its unit. Only such a space is replaced, so that the
   browser's search still finds the others. */
function keepUnits() {
  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = document.createRange();
  for (let text; (text = texts.nextNode());) {
    for (const {index} of text.data.matchAll(/\d [件位人次场份个天条户分岁元]/g)) {
      range.setStart(text, index);
      range.setEnd(text, index + 3);
      const boxes = [...range.getClientRects()];
      if (boxes.some(box => box.top > boxes[0].top + 4)) text.replaceData(index + 1, 1, "\u00a0");
    }
  }
}

function fitToScreen() {
  showCurrentTabs();
  keepUnits();
}
addEventListener("DOMContentLoaded", fitToScreen);
