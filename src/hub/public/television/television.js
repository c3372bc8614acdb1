/* Keeps the television's page up to date. A set's browser may be ten years old, so this is
   ECMAScript 5 with XMLHttpRequest. It never reads the set's clock, which is often wrong. */
(function () {
  "use strict";
  var SLIDE_MS = 12000;
  /* The timeout of one poll. The hub responds to a poll within ten seconds even if nothing has
   * changed. */
  var ANSWER_MS = 15000;
  var RETRY_MS = 2000;
  var REFUSED_RETRY_MS = 60000;
  /* After this time without the hub, what the page shows may no longer be true. */
  var STALE_MS = 3600000;
  var SMALLEST_PX = 32;

  var screen = document.getElementById("screen");
  var shown = {};
  var version = "";
  var turn = 0;
  var staleTimer = null;

  function each(parent, selector, act) {
    Array.prototype.forEach.call(parent.querySelectorAll(selector), act);
  }

  /* ---- the layout ---- */

  function scale() {
    var root = document.documentElement;
    var factor = Math.min(root.clientWidth / screen.offsetWidth,
                          root.clientHeight / screen.offsetHeight);
    screen.style.webkitTransform = screen.style.transform = "scale(" + factor + ")";
  }

  /* Returns whether the text overflows its box. A glyph may reach a little beyond its line, so a
   * quarter of the font size is tolerated. */
  function overflows(box, size) {
    return box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + size / 4;
  }

  function fit(box) {
    box.style.fontSize = "";
    var size = parseFloat(getComputedStyle(box).fontSize);
    while (overflows(box, size) && size > SMALLEST_PX) {
      size = Math.max(SMALLEST_PX, Math.floor(size * 0.94));
      box.style.fontSize = size + "px";
    }
    mark(box, "cut", overflows(box, size));
  }

  function mark(element, name, isSet) {
    var others = element.className.replace(" " + name, "");
    element.className = isSet ? others + " " + name : others;
  }

  function pick(slides, at) {
    return slides[at % slides.length];
  }

  /* Shows the next slides. Every second main slide is an event, however many posters and notices
   * there are. */
  function showSlides() {
    var events = document.querySelectorAll("#events .slide");
    var sheets = document.querySelectorAll("#sheets .slide");
    var main = events.length && sheets.length
      ? pick(turn % 2 ? sheets : events, Math.floor(turn / 2))
      : pick(events.length ? events : sheets, turn);
    var notice = pick(document.querySelectorAll("#notices .slide"), turn);
    each(screen, ".slide", function (slide) {
      mark(slide, "shown", slide === main || slide === notice);
    });
  }

  function arrange() {
    showSlides();
    each(screen, ".fit", fit);
  }

  /* ---- updates from the hub ---- */

  function setState(state) {
    if (document.body.className !== state) {
      document.body.className = state;
      arrange();
    }
  }

  function clear() {
    each(screen, "#events, #sheets, #call, #notices, #leave", function (part) {
      part.innerHTML = "";
    });
    shown = {};
    version = "";
  }

  function stopWaitingForHub() {
    clearTimeout(staleTimer);
    staleTimer = null;
  }

  function loseHub() {
    /* Forget the version of what is shown, so that the hub responds to the next poll at once. */
    version = "";
    if (document.body.className === "") {
      setState("lost");
      staleTimer = setTimeout(function () {
        clear();
        setState("gone");
      }, STALE_MS);
    }
  }

  function show(news) {
    version = news.version;
    screen.className = news.layout;
    Object.keys(news.parts).forEach(function (id) {
      if (shown[id] !== news.parts[id]) {
        document.getElementById(id).innerHTML = shown[id] = news.parts[id];
      }
    });
    /* If a picture fails to load, forget what is shown, so that the next update loads it again. */
    each(screen, "img", function (picture) {
      picture.onerror = forgetShown;
    });
    document.body.className = "";
    arrange();
  }

  function forgetShown() {
    shown = {};
  }

  function parse(text) {
    try {
      return JSON.parse(text);
    } catch (error) {
      return null;
    }
  }

  function take(status, text) {
    var news = status === 200 ? parse(text) : null;
    if (news) {
      stopWaitingForHub();
      if (news.frame === screen.getAttribute("data-frame")) {
        show(news);
        ask();
      } else {
        location.reload();
      }
    } else if (status === 204) {
      ask();
    } else if (status === 404) {
      stopWaitingForHub();
      clear();
      setState("revoked");
      setTimeout(ask, REFUSED_RETRY_MS);
    } else {
      loseHub();
      setTimeout(ask, status === 429 ? REFUSED_RETRY_MS : RETRY_MS);
    }
  }

  function ask() {
    var request = new XMLHttpRequest();
    /* Time the request out by hand: an unplugged cable closes no connection, and old browsers have
     * no timeout of their own. */
    var timer = setTimeout(function () {
      finish(0, "");
      request.abort();
    }, ANSWER_MS);

    function finish(status, text) {
      clearTimeout(timer);
      request.onreadystatechange = null;
      take(status, text);
    }

    request.onreadystatechange = function () {
      if (request.readyState === 4) {
        finish(request.status, request.responseText);
      }
    };
    request.open("GET", screen.getAttribute("data-news") + "&after=" + version, true);
    request.send();
  }

  window.onresize = scale;
  scale();
  arrange();
  setInterval(function () {
    turn++;
    showSlides();
  }, SLIDE_MS);
  ask();
})();
