/* Copies a job's link. Without the clipboard, a click on the link selects it. */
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
