/* A page cannot delete entries of the browser's history. So each entry carries the stamp that the
   browser had when it was made, and forgetting changes that stamp (kept/kept.js). An older entry
   gives way to the station's home, before its body is read. A link or QR code makes a new entry. */
{
  const home = document.currentScript.dataset.home;
  const read = () => {
    try {
      return localStorage.getItem("stamp");
    } catch {
      return null;
    }
  };
  /* If Back ends at the browser's error page, Reload gives the entry no state and calls it new. But a
     ticket that was really just opened has no entry after it. */
  const isReturn = performance.getEntriesByType("navigation")[0]?.type === "back_forward" ||
    (/\/T\//i.test(location.pathname) && window.navigation?.canGoForward);
  let stamp = history.state?.entryStamp;
  if (stamp === undefined) stamp = isReturn ? null : read();
  /* Stores the stamp in this history entry. The stamp is a value in localStorage that changes when
   * the visitor clears the phone's saved data. Replacing the entry also stops Back from posting a
   * form again. */
  const note = () => history.replaceState({...history.state, entryStamp: stamp}, "", location.href);
  let isLeaving = false;
  /* Leaves the page if the visitor has cleared the phone's saved data since the page was opened,
   * which changes the stamp in localStorage. A missing stamp only means that the browser cleared
   * its storage by itself. */
  const leaveIfForgotten = () => {
    if (isLeaving || read() === null || read() === stamp) return;
    isLeaving = true;
    stop();
    document.documentElement.hidden = true;
    history.replaceState(null, "", home);
    location.replace(home ? location.href : "about:blank");
  };
  note();
  leaveIfForgotten();
  addEventListener("hashchange", note);
  for (const name of ["pageshow", "storage", "visibilitychange"]) addEventListener(name, leaveIfForgotten);
  /* Copies the new stamp from localStorage into this history entry, so that the page on which the
   * visitor has just cleared the saved data stays open. */
  window.keepEntry = () => { stamp = read(); note(); };
}
