/* Scrolls a collapsed form into view when it opens. Near the screen's lower edge it would otherwise
 * open out of sight. */
for (const button of document.querySelectorAll("details.ask > summary")) {
  button.onclick = () => setTimeout(() => button.parentNode.scrollIntoView({block: "nearest"}));
}

/* Enlarge a photo in place. If it opened as a page of its own, clearing the phone's saved data
 * could not remove that page from the history. */
for (const link of document.querySelectorAll(".photos a")) {
  link.onclick = event => {
    event.preventDefault();
    link.parentNode.classList.toggle("enlarged");
  };
}
