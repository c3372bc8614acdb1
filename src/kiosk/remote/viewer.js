// Shows the virtual screen in an element of a page, and passes on mouse, keys and fingers.
import RFB from "/novnc/core/rfb.js";

// Returns noVNC's viewer, which fires "connect" and "disconnect".
export function showScreen(element, address) {
  const viewer = new RFB(element, address);
  viewer.scaleViewport = true;
  viewer.qualityLevel = 9;
  viewer.background = "transparent";
  return viewer;
}

// Makes a finger act as the left mouse button, held down while it touches. noVNC's own gestures
// would turn a slow press into a right click and two fingers into a wheel, and the kiosk uses
// neither.
export function treatFingerAsMouse(element) {
  let finger = null;
  const pass = (type, touch) => {
    const target = type === "mousedown" ? element.querySelector("canvas") : window;
    target?.dispatchEvent(new MouseEvent(type, {
      clientX: touch.clientX, clientY: touch.clientY, button: 0, bubbles: true, cancelable: true }));
  };
  const take = (event) => {
    event.preventDefault();
    event.stopPropagation();
    for (const touch of event.changedTouches) {
      if (event.type === "touchstart" && finger === null) {
        finger = touch.identifier;
        pass("mousedown", touch);
      } else if (event.type === "touchmove" && finger === touch.identifier) {
        pass("mousemove", touch);
      } else if (event.type !== "touchstart" && finger === touch.identifier) {
        finger = null;
        pass("mouseup", touch);
      }
    }
  };
  for (const type of ["touchstart", "touchmove", "touchend", "touchcancel"]) {
    element.addEventListener(type, take, { capture: true, passive: false });
  }
}
