/* A text that is too long stays in its box. A line below says so, and the form is not sent.
   The pages for phones use this too (hub/html/limit.h). */
{
  /* Returns how many of the typed characters fit within the length limit. It mirrors
   * field_text_count_fitting in core/content/catalogue/field_range.h. */
  const countFitting = (characters, most, letters) => {
    let width = 0;
    const over = characters.findIndex(one => (width += one.codePointAt(0) < 0x800 ? most : letters) > most * letters);
    return over < 0 ? characters.length : over;
  };

  const check = box => {
    const characters = [...box.value.trim()], most = Number(box.dataset.limit);
    const fitting = countFitting(characters, most, Number(box.dataset.letters || most));
    const fits = fitting === characters.length;
    let line = box.nextElementSibling?.matches(".too-long") ? box.nextElementSibling : null;
    if (fits) {
      line?.remove();
      return true;
    }
    if (!line) {
      box.after(line = Object.assign(document.createElement("span"), {className: "error too-long"}));
      line.setAttribute("role", "alert");
    }
    const words = box.dataset.shorten || document.body.dataset.shorten || "#1 / #2";
    line.textContent = words.replace("#1", characters.length).replace("#2", fitting);
    return false;
  };

  addEventListener("input", event => event.target.dataset?.limit && check(event.target), true);
  addEventListener("submit", event => {
    if (event.submitter?.formNoValidate) return;
    const [first] = [...event.target.querySelectorAll("[data-limit]:enabled")].filter(box => box.getClientRects().length && !check(box));
    if (!first) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    first.focus();
  }, true);
}
