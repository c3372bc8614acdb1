/* Tells the hub that the visitor has seen the page's news. It waits for a touch, which a chat app's
 * link preview never makes. */
{
  const form = document.querySelector("form.seen");
  const events = ["pointerdown", "keydown", "wheel"];
  const send = () => {
    events.forEach((name) => removeEventListener(name, send));
    /* Use keepalive, because the touch may be on a link that leaves the page. */
    fetch(form.action, {method: "POST", redirect: "manual", keepalive: true, body: new URLSearchParams(new FormData(form))})
      .catch(() => { /* The button is still there. */ });
  };
  events.forEach((name) => addEventListener(name, send, {passive: true}));
}
