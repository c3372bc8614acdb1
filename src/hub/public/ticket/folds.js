/* A button near the screen's lower edge would open its form out of sight. */
for (const button of document.querySelectorAll("details.ask > summary")) {
  button.onclick = () => setTimeout(() => button.parentNode.scrollIntoView({block: "nearest"}));
}
