/* A drill makes no op, so the hub's live updates do not report it. A page that shows a drill
 * therefore polls by itself. */
"use strict";

setInterval(() => {
  if (document.querySelector(".drill-running") && !document.hidden && !isRefreshing && !isLocking) refresh();
}, 3000);
