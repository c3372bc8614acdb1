// Actions on a QR code that several panels share: scanning it, opening it on a phone, or signing in
// with it.
import { el } from "./dom.js";

export async function scan(demo, code, name) {
  // The kiosk's screen is scrolled into view first, because in a narrow window it is far above the
  // scanner panel. Typing the scanned code into the kiosk takes a moment, so the user still sees
  // the result.
  document.querySelector("#glass")?.scrollIntoView({ block: "nearest" });
  if (await demo.act("scanner", "scan", { code })) {
    demo.toast(demo.text(`已扫码：${name}`, `Scanned: ${name}`));
  }
}

// Returns the path of the web page that a slip's QR code leads to, or null if it leads to none. The
// host in the code is left out, because an earlier start or an ssh tunnel may have had another
// port.
export function phonePath(code) {
  const ticket = /(?:^|\/T\/)((?:EN\/T\/)?[0-9A-Z]+\.[0-9A-Z]+)$/.exec(code ?? "");
  return ticket && "/T/" + ticket[1];
}

export function showPhone(demo, path,
                          title = demo.text("用手机扫小票看到的页面", "The receipt's page on a phone")) {
  const dialog = el("dialog", { class: "phone", "aria-label": title, onclose: () => dialog.remove(),
                                onclick: event => event.target === dialog && dialog.close() },
    el("header", {}, el("h2", {}, title),
       el("button", { onclick: () => dialog.close() }, demo.text("关闭", "Close"))),
    el("iframe", { src: `${path}?lang=${demo.lang}`, title }));
  document.body.append(dialog);
  dialog.showModal();
}

export function phoneLink(demo, path, label) {
  return el("a", { class: "button phone-link", href: path, onclick: event => {
    event.preventDefault();
    showPhone(demo, path);
  } }, label);
}

// Signs the person in with badge and PIN, and opens the staff web page. The same tab is always
// reused: all tabs share one login cookie, so an older tab would switch to the new user without
// showing it.
export async function openStaffPage(demo, person, path = "") {
  const address = `/counter${path}?lang=${demo.lang}`;
  // The tab is opened before any await, while the browser's pop-up blocker still allows it.
  const tab = window.open("", "yizhan-staff");
  if (!tab) {
    demo.toast(demo.text("浏览器拦住了新标签页，请允许后再试。",
                         "The browser blocked the new tab. Allow it and try again."));
    return;
  }
  // The tab is blanked first. The old page would reload itself when its login ends, and that could
  // cancel opening the new page.
  tab.location = "about:blank";
  try {
    const page = new DOMParser().parseFromString(await (await fetch(address)).text(), "text/html");
    const token = page.querySelector("input[name=token]").value;
    const body = new URLSearchParams({ token, badge: person.badge, pin: person.pin, lang: demo.lang });
    const answer = await fetch("/counter/in", { method: "POST", body, redirect: "manual" });
    if (answer.type !== "opaqueredirect") throw new Error(answer.status);
  } catch {
    demo.toast(demo.text(`没能以${person.name}的身份登录，请稍后再试。`,
                         `Signing in as ${person.name} failed. Try again in a moment.`));
  }
  tab.location.replace(new URL(address, location));
  tab.focus();
}
