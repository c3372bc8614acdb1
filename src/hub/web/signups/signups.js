/* The list below the questions follows each answer. The button "Check again" is needed only if that
   fails. */
for (const questions of document.querySelectorAll(".signups #questions")) {
  const form = questions.closest("form"), again = form.querySelector("[value=read]");
  let latest = 0;
  const update = async () => {
    const own = ++latest, body = new URLSearchParams(new FormData(form));
    body.set("move", "read");
    const page = await fetch(form.action, {method: "POST", body}).then(answer => answer.text()).catch(() => "");
    if (own !== latest) return;
    const lines = parse(page).getElementById("lines");
    if (lines) document.getElementById("lines").replaceWith(lines);
    /* Show the button that reloads the preview if a decided line still has an error, because only a
     * new page shows that error. */
    again.hidden = Boolean(lines) && !parse(page).querySelector("#questions .notice.bad");
  };
  again.hidden = true;
  questions.addEventListener("change", update);
  for (const button of questions.querySelectorAll("[data-chooses]")) {
    button.hidden = false;
    button.addEventListener("click", () => {
      for (const choice of questions.querySelectorAll(`[data-batch=${button.dataset.chooses}]`)) {
        if (!choice.closest(".choices").querySelector(":checked")) choice.checked = true;
      }
      button.hidden = true;
      update();
    });
  }
}
