// The panel that imitates an outside repairer's phone. It scans the QR code on the slip of the
// latest repair job.
import { showPhone } from "../actions.js";
import { el, icon } from "../dom.js";

export const column = "input";

export function create(demo) {
  const title = demo.text("师傅的手机", "Repairer's phone");
  const onclick = async () => {
    if (!await demo.act("repairer", "scan", {})) return;
    const path = demo.state.repairer.path;
    if (path) {
      showPhone(demo, path, title);
    } else {
      demo.toast(demo.text("还没有派工单。先在值班台打开一件事，点“转给别人”，转给外单位。",
                           "There is no job yet. On the staff web page, open a request and transfer it to a partner."));
    }
  };
  const element = el("section", { class: "card" },
    el("h2", {}, icon("wrench"), title,
       el("button", { id: "repairer-press", onclick }, demo.text("扫派工单", "Scan"))));
  return { element };
}
