// Builds the page's elements. Text is always added as text, never as markup.

// Creates an element. An attribute whose name begins with "on" is an event listener. Children that
// are null or false are left out.
export function el(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith("on")) {
      element.addEventListener(name.slice(2), value);
    } else if (value !== false && value != null) {
      element.setAttribute(name, value === true ? "" : value);
    }
  }
  element.append(...children.flat().filter(child => child !== false && child != null));
  return element;
}

// Returns an <img> of one of the kiosk's icons in assets/icons.
export function icon(name) {
  return el("img", { class: "icon", src: `/icons/${name}.svg`, alt: "" });
}

export function card(iconName, title, ...children) {
  return el("section", { class: "card" }, el("h2", {}, icon(iconName), title), ...children);
}
