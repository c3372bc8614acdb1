/* The dock only leads to the form, so it gives way once the form is in view. */
for (const dock of document.querySelectorAll(".dock")) {
  new IntersectionObserver(changes => {
    dock.hidden = changes.pop().isIntersecting;
  }, {rootMargin: "0px 0px -30% 0px"}).observe(document.getElementById("book"));
}
