// Things to hold under the kiosk's scanner: cards, badges, items and earlier slips.
import { openStaffPage, phoneLink, phonePath, scan } from "../actions.js";
import { card, el, icon } from "../dom.js";

export const column = "input";

const ROLES = {
  greeter: ["迎宾", "Greeter"],
  officer: ["网格员", "Community worker"],
  head: ["站长", "Manager"],
};

export function create(demo) {
  const { staff, rider_cards: riderCards, items, receipts } = demo.state.scanner;
  const code = (value, iconName, name, subtitle) =>
    el("button", { class: "code", title: value, onclick: () => scan(demo, value, name) },
       iconName && icon(iconName), el("span", {}, name, subtitle && el("small", {}, subtitle)));
  const group = (id, title, layout, rows, hint) => (rows.length > 0 || Boolean(hint)) &&
    el("div", { id, class: "group" }, el("h3", {}, title, hint && el("small", {}, hint)),
       el("ul", { class: layout }, rows));

  const badge = person => el("li", { "data-role": person.role },
    code(person.badge, null, `${person.name} · ${demo.text(...ROLES[person.role])}`,
         [demo.text("密码 ", "PIN "), el("b", { class: "pin" }, person.pin)]),
    el("button", { class: "sign-in", onclick: () => openStaffPage(demo, person),
                   title: demo.text(`以${person.name}的身份打开值班台`,
                                    `Open the staff web page as ${person.name}`) },
       demo.text("网页", "Web")));
  const receipt = one => el("li", {}, code(one.code, null, one.title[demo.lang]),
    phonePath(one.code) && phoneLink(demo, phonePath(one.code), demo.text("手机", "Phone")));

  return {
    element: card("scan", demo.text("扫码器", "Scanner"),
      el("p", { class: "hint" }, demo.text("点一下，就是在驿站机上扫一下。", "Click one to scan it at the kiosk.")),
      el("div", { class: "groups" },
        group("rider-cards", demo.text("骑手卡", "Riders' cards"), "chips",
              riderCards.map(one => el("li", {}, code(one.code, "scooter", one.name))),
              riderCards.length === 0 && !demo.state.setup && demo.text(
                "在驿站机上点“骑手”办一张，再点打印出来的卡。",
                "Tap Riders on the kiosk to get one, then click the printed card.")),
        group("badges", demo.text("工牌", "Staff badges"), "rows", staff.map(badge),
              demo.text("要登录，先在驿站机上点“结束”。网页同一时间只能登录一个人。",
                        "To sign in, end the visit at the kiosk first. " +
                        "The web page has one login at a time.")),
        group("items", demo.text("可以借的东西", "Items to borrow"), "chips",
              items.map(one => el("li", {}, code(one.code, null, one.name[demo.lang])))),
        group("earlier-receipts", demo.text("以前的小票", "Earlier receipts"), "rows",
              receipts.map(receipt)))),
  };
}
