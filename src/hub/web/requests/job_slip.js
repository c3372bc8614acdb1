/* Copies the link of an outside party's job to the clipboard. Where that is not available, a click
 * on the link selects it. */
{
  const button = document.getElementById("job-copy");
  if (button && navigator.clipboard) {
    button.hidden = false;
    button.addEventListener("click", async () => {
      await navigator.clipboard.writeText(document.getElementById("job-link").textContent);
      button.textContent = button.dataset.done;
    });
  }
}
