/* The dock only leads to the form, so it gives way once the visitor has scrolled there. */
for (const dock of document.querySelectorAll(".dock")) {
  addEventListener("scroll", () => {
    dock.hidden = scrollY > 0 && document.getElementById("book").getBoundingClientRect().top < .7 * innerHeight;
  });
}
