// The panel that leads to the station setup wizard. Until a station exists, it is the only panel.
import { openStaffPage } from "../actions.js";
import { el, icon } from "../dom.js";
import { brand, step } from "./guide.js";

export const column = "guide";

const STEPS = [
  { zh: ["走完三步向导", "选驿站的种类，写上时间，勾好项目，点*开通驿站*。"],
    en: ["Answer the wizard", "Choose a kind, the hours and the programmes, then press *Start the station*."] },
  { zh: ["回到这一页", "驿站机会自己登记好，出现在这里。"],
    en: ["Come back to this page", "The demo enrols a kiosk for your station, and shows it here."] },
  { zh: ["打一张小票", "在驿站机上反映一个问题，再到值班台去办。"],
    en: ["Print a receipt", "Report a problem at the kiosk, then handle it on the staff web page."] },
];

export function create(demo) {
  const isStarted = "screen" in demo.state;
  const onclick = event => {
    event.preventDefault();
    openStaffPage(demo, demo.state.setup);
  };
  document.body.classList.toggle("no-station", !isStarted);
  return {
    element: el("div", {}, brand(demo),
      el("section", { class: "card" },
        el("h2", {}, icon("star"), demo.text("开一个自己的驿站", "Start your own station")),
        el("ol", { class: "steps" }, STEPS.map(one => step(one[demo.lang])))),
      el("a", { id: "staff-page", href: "/counter", class: "card link", onclick }, icon("board"),
        el("span", {}, isStarted ? demo.text("值班台网页", "Staff web page") : demo.text("打开向导", "Open the wizard"),
           el("small", {}, demo.text("以站长的身份登录", "Signs you in as the manager"))),
        icon("next"))),
  };
}
