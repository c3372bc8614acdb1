/* On a phone, unused filters are collapsed so that the requests come first. The button expands
 * them. */
for (const form of document.querySelectorAll(".requests .filters.unset")) {
  if (!matchMedia("(max-width: 52rem)").matches) continue;
  form.classList.add("folded");
  form.addEventListener("submit", event => {
    event.preventDefault();
    form.classList.remove("folded");
  }, {once: true});
}
