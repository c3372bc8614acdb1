/* On a phone the requests come first, so the button unfolds filters that are not in use. */
for (const form of document.querySelectorAll(".requests .filters.unset")) {
  if (!matchMedia("(max-width: 52rem)").matches) continue;
  form.classList.add("folded");
  form.addEventListener("submit", event => {
    event.preventDefault();
    form.classList.remove("folded");
  }, {once: true});
}
