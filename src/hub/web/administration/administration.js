/* A browser may keep a page in memory for its back button. A new badge must not be found there. */
"use strict";

addEventListener("pagehide", () => document.querySelector(".shown-once")?.remove());

/* The button may be in a part of the page that is replaced. */
document.addEventListener("click", event => event.target.closest(".admin .prints") && print());
