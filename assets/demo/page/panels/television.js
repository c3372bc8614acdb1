// The hall's television. It opens in a tab of its own, so that it can stand beside the kiosk.
import { el, icon } from "../dom.js";

export const column = "output";

export function create(demo) {
  const onclick = async () => {
    // The tab is opened before any await, while the browser's pop-up blocker still allows it.
    const tab = window.open("", "yizhan-television");
    if (!tab) {
      demo.toast(demo.text("浏览器拦住了新标签页，请允许后再试。",
                           "The browser blocked the new tab. Allow it and try again."));
    } else if (await demo.act("television", "switch-on", {})) {
      tab.location.replace(new URL(`${demo.state.television.path}?lang=${demo.lang}`, location));
      tab.focus();
    } else {
      tab.close();
    }
  };
  const element = el("section", { class: "card" },
    el("h2", {}, icon("megaphone"), demo.text("大厅电视", "Hall television"),
       el("button", { id: "television-press", onclick }, demo.text("打开", "Open"))));
  return { element };
}
