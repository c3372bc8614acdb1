// The panel that shows the slips from the two printers, the newest first.
import { phoneLink, phonePath, scan } from "../actions.js";
import { card, el, icon } from "../dom.js";

export const column = "output";

const TRAYS = {
  receipts: {
    title: ["小票", "Receipts"],
    name: ["小票", "receipt"],
    empty: ["在驿站机上预约或反映问题，小票就从这里出来。",
            "Book or report something at the kiosk, and its receipt appears here."],
  },
  orders: {
    title: ["服务台接单条", "Work orders"],
    name: ["接单条", "work order"],
    empty: ["有人反映问题、预约今天的活动或叫人帮忙，服务台的打印机就给工作人员出一张接单条。",
            "The printer behind the counter tells staff of each request, booking for today and call for help."],
  },
};

function slipItem(demo, slip, name) {
  const picture = el("img", { width: slip.width, height: slip.height, alt: name });
  demo.picture("printer", slip.number).then(address => { picture.src = address; });
  if (!slip.code) return el("li", { class: "slip" }, el("div", { class: "paper" }, picture));
  const onclick = () => scan(demo, slip.code, name);
  const path = phonePath(slip.code);
  return el("li", { class: "slip" },
    el("div", { class: "slip-actions" },
       el("button", { onclick }, icon("scan"), demo.text("扫码", "Scan")),
       path && phoneLink(demo, path, [icon("sms"), demo.text("用手机看", "On a phone")])),
    el("button", { class: "paper", title: demo.text("点一下就扫码", "Click to scan"), onclick }, picture));
}

function createTray(demo, id, texts, select) {
  const count = el("span", { class: "count" });
  const tab = el("button", { id: id + "-tab", "aria-controls": id, onclick: () => select(id) },
                 demo.text(...texts.title), count);
  const list = el("ul");
  const empty = el("p", { class: "empty" }, icon("ticket"), demo.text(...texts.empty));
  const element = el("div", { id, class: "tray" }, empty, list);
  let newest = null;
  const update = slips => {
    const fresh = slips.filter(slip => slip.number > (newest ?? 0));
    list.prepend(...fresh.map(slip => slipItem(demo, slip, demo.text(...texts.name))));
    while (list.children.length > slips.length) list.lastChild.remove();
    if (fresh.length > 0 && newest !== null) {
      list.firstChild.classList.add("fresh");
      count.classList.toggle("unseen", element.hidden);
      element.scrollTop = 0;
    }
    newest = slips[0]?.number ?? 0;
    count.textContent = slips.length || "";
    empty.hidden = slips.length > 0;
  };
  const show = isShown => {
    element.hidden = !isShown;
    tab.setAttribute("aria-pressed", isShown);
    if (isShown) count.classList.remove("unseen");
  };
  return { id, tab, element, update, show };
}

export function create(demo) {
  const select = id => trays.forEach(tray => tray.show(tray.id === id));
  const trays = Object.entries(TRAYS).filter(([id]) => id in demo.state.printer)
    .map(([id, texts]) => createTray(demo, id, texts, select));
  select("receipts");
  return {
    element: card("print", demo.text("打印机", "Printer"),
                  el("div", { class: "tabs" }, trays.map(tray => tray.tab)),
                  trays.map(tray => tray.element)),
    update: state => trays.forEach(tray => tray.update(state[tray.id])),
  };
}
