/* Replaces a page's timers with fake ones, which run only when the test says so. */
window.timers = (() => {
  const waiting = new Map(), repeating = [];
  let last = 0;
  window.setTimeout = (act, ms) => {
    waiting.set(++last, {act, ms});
    return last;
  };
  window.clearTimeout = id => waiting.delete(id);
  window.setInterval = act => repeating.push(act);
  return {
    count: () => waiting.size + repeating.length,
    /* Runs the pending one-shot timers whose delay is at most `mostMs`. */
    fire(mostMs) {
      for (const [id, {act, ms}] of [...waiting]) {
        if (ms <= mostMs && waiting.delete(id)) act();
      }
    },
    repeat(times) {
      for (let i = 0; i < times; i++) repeating.forEach(act => act());
    },
  };
})();
