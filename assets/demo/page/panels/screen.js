// The kiosk's screen, or a note that it is on the user's own display.
import { card, el } from "../dom.js";

export const column = "screen";

const RECONNECT_MS = 2000;
const LOOK_MS = 200;

// The element that shows the kiosk's screen. It is reused when the page's language changes, so that
// its connection stays open.
let glass;

async function connect(address) {
  const { showScreen, treatFingerAsMouse } = await import("/remote/viewer.js");
  const open = () => showScreen(glass, address)
    .addEventListener("disconnect", () => setTimeout(open, RECONNECT_MS));
  treatFingerAsMouse(glass);
  open();
}

// Returns whether the kiosk has drawn its first frame. Until then, the virtual screen is black.
function hasPicture() {
  const canvas = glass.querySelector("canvas");
  if (!canvas?.width || !canvas.height) return false;
  const { data } = canvas.getContext("2d").getImageData(canvas.width >> 1, 0, 1, canvas.height);
  return data.some((value, i) => i % 4 !== 3 && value > 0);
}

function endStartingNote() {
  if (hasPicture()) {
    glass.classList.remove("starting");
  } else {
    setTimeout(endStartingNote, LOOK_MS);
  }
}

function ownDisplayCard(demo) {
  return card("home", demo.text("驿站机已全屏打开", "The kiosk is open full screen"),
    el("p", { class: "hint" }, demo.text(
      "点驿站机最下面的“演示页面”，就回到这一页。想把驿站机放进这一页，请用 ",
      "“Demo page” at the foot of the kiosk leads back here. To have the kiosk inside this page, use "),
      el("code", {}, "./yizhan run --browser")),
    el("div", { class: "chips" },
      el("button", { id: "show-kiosk", onclick: () => demo.act("screen", "show", {}) },
         demo.text("去驿站机", "Go to the kiosk")),
      el("button", { id: "end-demo", onclick: () => demo.act("screen", "end", {}) },
         demo.text("退出演示", "Quit the demo"))));
}

export function create(demo) {
  document.body.classList.toggle("own-display", !demo.state.screen.in_page);
  if (!demo.state.screen.in_page) {
    return { element: ownDisplayCard(demo) };
  }
  if (!glass) {
    glass = el("div", { id: "glass", class: "starting" });
    connect(demo.screenAddress);
    endStartingNote();
  }
  glass.dataset.note = demo.text("驿站机正在启动……", "The kiosk is starting…");
  return { element: el("section", { class: "kiosk", "aria-label": demo.text("驿站机", "Kiosk") }, glass) };
}
