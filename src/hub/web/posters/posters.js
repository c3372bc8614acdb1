/* Copies a message or a link to the clipboard, for pasting into the residents' chat group. Unlike
 * navigator.clipboard, this works without HTTPS. */
for (const button of document.querySelectorAll("#copy-message, .copies")) {
  button.hidden = false;
  button.addEventListener("click", () => {
    getSelection().selectAllChildren(button.matches(".copies") ? button.previousElementSibling : document.getElementById("group-message"));
    if (document.execCommand("copy")) button.textContent = button.dataset.done;
  });
}
