// The guide panel: the demo page's heading, and five things for a newcomer to try.
import { el, icon } from "../dom.js";

export const column = "guide";

// Each step is a title and a sentence. Words between asterisks are labels on a screen, in the order
// in which they are pressed, and tests/system/demo/test_page.py presses them by these words. No
// step depends on another, and each ends the kiosk visit and leaves the network on.
const STEPS = [
  { zh: ["查办事要带什么", "点*办事指南*，挑一类、一件事，再点*打印带走*、*结束*。"],
    en: ["Look up which papers to bring",
         "Tap *How to apply*, a topic and an errand. Then *Print page* and *Finish*."] },
  { zh: ["断了网也能预约", "关掉*网络*，点*预约活动*约一场，点*结束*。再把网络打开，预约就自己送到服务器。"],
    en: ["Book without a network",
         "With the *Network* off, book one of the *Events*. *Finish*, and switch it on."] },
  { zh: ["预约，再用手机改时间", "点*理发*，约个钟点，点*结束*。再打开*手机上的小票*，点*改时间*。"],
    en: ["Change a booking on a phone",
         "Book a *Haircut* and *Finish*. Open *Receipt on a phone*, *Change time*."] },
  { zh: ["反映问题，再把它办了",
         "点*反映问题*、*室外路灯坏了*，交了点*结束*。到*值班台*的*居民的事*里找到它，点*我来接单*、*办好了*。"],
    en: ["Report a problem, then fix it",
         "Under *Problems*, report a *Street light* and *Finish*. On the *Staff web page*, "
         + "open it in *Requests*, then *Accept* and *Complete* it."] },
  { zh: ["发一条停水公告", "在*值班台*点*发公告*，选*停水*，填好再*发布*。驿站机上就有了。"],
    en: ["Announce a water cut",
         "On the *Staff web page*, *Post a notice* of *No water*, fill it in and *Publish* it."] },
];

function withLabels(sentence) {
  return sentence.split("*").map((part, i) => (i % 2 ? el("b", {}, part) : part));
}

export function step([title, sentence]) {
  return el("li", {}, el("h3", {}, title), el("p", {}, withLabels(sentence)));
}

// Returns the guide's introduction. The steps quote the kiosk's labels, so it tells the user if the
// kiosk is in another language than the page.
function intro(demo) {
  if (demo.lang === demo.kioskLang) {
    return el("p", { class: "intro hint" }, withLabels(demo.text(
      "居民和骑手用驿站机，工作人员用值班台。驿站机待机时，点*轻触屏幕开始*。",
      "Residents use the kiosk, and staff a web page. On an idle kiosk, click *Touch to start*.")));
  }
  return el("p", { id: "kiosk-lang", role: "note" },
    withLabels(demo.text(
      "驿站机每次都从英文开始。请点它上方的*中文*，或者这样重新启动：",
      "Each kiosk visit begins in Chinese. Tap *English* at its top, or restart with ")),
    el("code", {}, "./yizhan run --lang " + demo.lang));
}

export function brand(demo) {
  const other = demo.text("en", "zh");
  const switchLang = () => {
    demo.setLang(other);
    document.getElementById("lang").focus();
  };
  return el("header", { class: "brand" }, icon("home"),
    el("h1", {}, demo.text("驿站演示", "Yizhan demo"),
       el("small", {}, demo.text("人和事都是虚构的", "Sample data only"))),
    el("button", { id: "lang", lang: other, onclick: switchLang }, demo.text("English", "中文")));
}

export function create(demo) {
  return {
    element: el("div", {},
      brand(demo),
      intro(demo),
      el("section", { class: "card" },
        el("h2", {}, icon("star"), demo.text("试试这五件事", "Five things to try")),
        el("ol", { class: "steps" }, STEPS.map(one => step(one[demo.lang]))))),
  };
}
