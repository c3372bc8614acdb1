/* Redraws the printable reply sheet as soon as staff tick a note to include in it. */
for (const form of document.querySelectorAll("#sheet-notes form")) {
  form.querySelector("button").hidden = true;
  form.addEventListener("change", () => form.submit());
}

/* Copies the sheet as plain text with one line for each fact and step, for the sender's own form.
   Unlike navigator.clipboard, this works without HTTPS. */
for (const button of document.querySelectorAll("#copy-sheet")) {
  const say = part => part.matches("dt")
    ? [part, part.nextElementSibling].map(cell => cell.innerText).join(lang === "zh" ? "：" : ": ")
    : (part.matches("h3") ? "\n" : "") + part.innerText.replace(/\s*\n\s*/g, " ").trim();
  button.hidden = false;
  button.addEventListener("click", () => {
    const parts = [...document.querySelectorAll(".reply-sheet header > *, .reply-sheet dt, .reply-sheet li, .reply-sheet > p, .reply-sheet h3")];
    const box = document.createElement("textarea");
    box.value = parts.filter(part => !(part.nextElementSibling || part).matches(".figures")).map(say).join("\n");
    button.after(box);
    box.select();
    if (document.execCommand("copy")) button.textContent = button.dataset.done;
    box.remove();
    button.focus();
  });
}
