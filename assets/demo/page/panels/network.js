// The switch that cuts and restores the kiosk's network.
import { el, icon } from "../dom.js";

export const column = "input";

export function create(demo) {
  const picture = el("span");
  const status = el("p", { class: "hint", role: "status" });
  const toggle = el("button", {
    class: "switch", role: "switch", "aria-labelledby": "network-title",
    onclick: () => demo.act("network", "switch", { on: !demo.state.network.on }),
  });
  const element = el("section", { class: "card" },
    el("h2", {}, picture, el("span", { id: "network-title" }, demo.text("网络", "Network")), toggle),
    status);
  const update = ({ on, connected }) => {
    toggle.setAttribute("aria-checked", on);
    element.dataset.link = !on ? "cut" : connected ? "connected" : "waiting";
    picture.replaceChildren(icon(on ? "wifi" : "wifioff"));
    status.textContent = {
      connected: demo.text("已连上服务器。断网也能办事，试试看。", "Connected to the hub. Try cutting it."),
      cut: demo.text("已断开。照常办，联网后自动送出。", "Cut. The kiosk still works, and syncs later."),
      waiting: demo.text("正在连接，最多半分钟。", "Connecting, in up to half a minute."),
    }[element.dataset.link];
  };
  return { element, update };
}
