// The panel of links to the hub's web pages: the staff's, and those that residents open on a phone.
import { openStaffPage, phonePath, showPhone } from "../actions.js";
import { el, icon } from "../dom.js";

export const column = "guide";

function link(id, href, iconName, title, subtitle, open) {
  const onclick = event => {
    event.preventDefault();
    open();
  };
  return el("a", { id, href, class: "card link", onclick },
            icon(iconName), el("span", {}, title, el("small", {}, subtitle)), icon("next"));
}

export function create(demo) {
  const { staff, receipts } = demo.state.scanner;
  const head = staff.find(person => person.role === "head");
  const stationTitle = demo.text("手机上的驿站", "Station on a phone");
  const openLatestReceipt = () => {
    const path = [...demo.state.printer.receipts, ...receipts]
      .map(receipt => phonePath(receipt.code)).find(Boolean);
    if (path) {
      showPhone(demo, path);
    } else {
      demo.toast(demo.text("还没有小票，先预约一场活动吧。", "There is no receipt yet. Book an event first."));
    }
  };
  return {
    element: el("nav", { "aria-label": demo.text("网页", "Web pages") },
      link("staff-page", "/counter", "board", demo.text("值班台", "Staff web page"),
           demo.text("以站长的身份登录", "Signs you in as the manager"),
           () => openStaffPage(demo, head)),
      link("phone-page", location.href, "sms", demo.text("手机上的小票", "Receipt on a phone"),
           demo.text("居民扫小票看到的页面", "What the latest QR code opens"), openLatestReceipt),
      link("station-page", "/S/demo", "calendar", stationTitle,
           demo.text("看通知、约活动、认领心愿", "Notices, booking and wishes"),
           () => showPhone(demo, "/S/demo", stationTitle))),
  };
}
