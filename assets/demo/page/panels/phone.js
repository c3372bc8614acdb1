// A phone with the messages that the hub has sent, the newest first.
import { openStaffPage, showPhone } from "../actions.js";
import { el, icon } from "../dom.js";

export const column = "output";

const WAYS = {
  robot: { icon: "users", title: ["工作群", "Staff group"] },
  text: { icon: "sms", title: ["短信", "Text"] },
  call: { icon: "phone", title: ["语音电话", "Call"] },
};
// Finds the link at the end of an alarm message. Only its path is captured, because an ssh tunnel
// may have another port.
const ALARM_LINK = /\nhttps?:\/\/\S+(\/A\/[0-9a-f]+\.[0-9a-f]+)$/;

function alarmLink(demo, path) {
  const href = `${path}?lang=${demo.lang}`;
  const onclick = event => {
    event.preventDefault();
    showPhone(demo, path, demo.text("消息里的链接", "The link in the message"));
  };
  return el("a", { class: "button alarm-link", href, onclick },
            demo.text("打开链接", "Open the link"), icon("next"));
}

function messageItem(demo, message) {
  const way = WAYS[message.way];
  const to = message.is_staff ? demo.text("值班的人", "staff") : message.phone;
  const link = ALARM_LINK.exec(message.text);
  return el("li", { class: "message", "data-way": message.way },
    el("p", { class: "sender" }, icon(way.icon), el("b", {}, demo.text(...way.title)),
       el("span", {}, to && demo.text("给", "to ") + to), el("time", {}, message.time)),
    el("p", { class: "words", lang: message.way === "robot" && demo.kioskLang === "en" ? "en" : "zh-CN" },
       message.text.replace(ALARM_LINK, "")),
    link && alarmLink(demo, link[1]));
}

export function create(demo) {
  const hint = el("p", { class: "hint" }, demo.text(
    "在驿站机上点“紧急求助”，这里就会收到群消息、短信和电话。演练也一样。",
    "Call for emergency help at the kiosk. The chat message, text and call arrive here, as do those of a drill."));
  const list = el("ul");
  const screen = el("div", { class: "messages", role: "log", tabindex: 0,
                             "aria-label": demo.text("收到的消息", "Messages received") }, list);
  let newest = null;
  const update = ({ messages }) => {
    const fresh = messages.filter(message => message.number > (newest ?? 0))
      .map(message => messageItem(demo, message));
    if (newest !== null) fresh.forEach(item => item.classList.add("fresh"));
    list.prepend(...fresh);
    while (list.children.length > messages.length) list.lastChild.remove();
    if (fresh.length > 0) screen.scrollTop = 0;
    newest = messages[0]?.number ?? 0;
    screen.hidden = messages.length === 0;
    hint.hidden = !screen.hidden;
  };
  const head = demo.state.scanner.staff.find(person => person.role === "head");
  const drill = el("button", { id: "drill", onclick: () => openStaffPage(demo, head, "/alarm_chain") },
                   demo.text("演练一次", "Run a drill"));
  const element = el("section", { class: "card" },
    el("h2", {}, icon("bell"), demo.text("手机", "Phone"), drill), hint, screen);
  return { element, update };
}
