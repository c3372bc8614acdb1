/* The fixed bottom bar (dock) only links to the page's form, so it is hidden once the visitor has
 * scrolled to the form. */
for (const dock of document.querySelectorAll(".dock")) {
  addEventListener("scroll", () => {
    dock.hidden = scrollY > 0 && document.getElementById("book").getBoundingClientRect().top < .7 * innerHeight;
  });
}
