/* The numbers of the charts are folded away on the screen, but belong on paper. */
for (const months of document.querySelectorAll(".figures #months")) {
  let wasOpen = false;
  addEventListener("beforeprint", () => {
    wasOpen = months.open;
    months.open = true;
  });
  addEventListener("afterprint", () => { months.open = wasOpen; });
}
