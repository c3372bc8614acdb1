/* A button near the screen's lower edge would open its form out of sight. */
for (const button of document.querySelectorAll("details.ask > summary")) {
  button.onclick = () => setTimeout(() => button.parentNode.scrollIntoView({block: "nearest"}));
}

/* A photo opens in its place, because forgetting could not take its own page out of the history. */
for (const link of document.querySelectorAll(".photos a")) {
  link.onclick = event => {
    event.preventDefault();
    link.parentNode.classList.toggle("enlarged");
  };
}
