// The page's head, and five things to try.
import { el, icon } from "../dom.js";

export const column = "guide";

// Each step is a title and a sentence. Words between asterisks are labels on a screen, in the
// order in which they are pressed. tests/system/demo/test_page.py presses them by these words.
const STEPS = [
  { zh: ["预约，再改时间", "点*理发*，挑好日子和钟点约上。再打开*手机上的小票*，点*改时间*。"],
    en: ["Book a time, then change it",
         "Tap *Haircut* and book a day and time. Then open *Receipt on a phone* and press *Change time*."] },
  { zh: ["反映一个问题", "点*反映问题*，比如*室外路灯坏了*。服务台会收到一张接单条。"],
    en: ["Report a problem", "Tap *Problems*, then *Street light*. The desk gets a work order."] },
  { zh: ["骑手签到", "点一张骑手卡，就签好到了。"],
    en: ["Check in as a rider", "Click a rider's card to scan it."] },
  { zh: ["当一回工作人员", "打开*值班台*，在*居民的事*里找到刚才的事，点*我来接单*、*办好了*。再点小票看结果。"],
    en: ["Handle the request as staff",
         "On the *Staff web page*, find your report in *Requests*. Press *Accept* and *Complete*, then click its receipt."] },
  { zh: ["发一条停水公告", "在*今天*点*发公告*，选*停水*，填好再*发布*。驿站机没人用时就会显示。"],
    en: ["Announce a water cut",
         "On *Today*, click *Post a notice* and *No water*, fill it in and *Publish*. "
         + "The kiosk shows it between visits."] },
];

function withLabels(sentence) {
  return sentence.split("*").map((part, i) => (i % 2 ? el("b", {}, part) : part));
}

export function step([title, sentence]) {
  return el("li", {}, el("h3", {}, title), el("p", {}, withLabels(sentence)));
}

// The steps quote the kiosk's labels, so the user has to know if the kiosk shows other ones.
function intro(demo) {
  if (demo.lang === demo.kioskLang) {
    return el("p", { class: "intro hint" }, demo.text(
      "居民和骑手用驿站机，工作人员用值班台。这里都可以试，还能演练一次报警。",
      "Residents and riders use the kiosk, and staff use a web page. Try both, and an alarm drill."));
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
