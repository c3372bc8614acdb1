/* Removes a newly shown badge and PIN when the page is left, because a browser may keep the page in
 * memory for its Back button. */
"use strict";

addEventListener("pagehide", () => document.querySelector(".shown-once")?.remove());

/* Listen on the document, because the print button may be in a part of the page that gets
 * replaced. */
document.addEventListener("click", event => event.target.closest(".admin .prints") && print());
