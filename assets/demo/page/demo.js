// The demo page's frame: it asks the server for the panels' state and draws those that changed.
//
// A panel is a module in panels/ that exports
//   column                  "guide", "screen", "output" or "input"
//   create(demo)            returns { element, update(state) }; update is optional
// Changing the language creates every panel again.

const POLL_MS = 500;
const TOAST_MS = 4000;

const secret = location.hash.slice(1);
// The first characters of the secret identify this run of the demo. They are stored with the chosen
// language, so the choice applies to every tab of this run, and a new run follows its own --lang.
const startMark = secret.slice(0, 4);
const [storedMark, storedLang] = (localStorage.getItem("demo-lang") ?? "").split(" ");
const panels = new Map();
const pictures = new Map();
let toastTimer;
let lastRefresh = Promise.resolve();

function request(path, options = {}) {
  return fetch("/api/" + path, { ...options, headers: { "Yizhan-Demo-Secret": secret } });
}

// The state and the helper functions that every panel receives.
const demo = {
  lang: storedMark === startMark ? storedLang : null,
  kioskLang: null, // the language in which the kiosk begins each visit
  state: {}, // each panel's state, by the panel's name
  screenAddress: `ws://${location.host}/screen/${secret}`,

  text: (zh, en) => (demo.lang === "en" ? en : zh),

  // Calls Panel.act on the server. Returns true on success. If the server refuses, shows its reason
  // and returns false.
  async act(panel, action, parameters) {
    try {
      const answer = await request(`${panel}/${action}`,
                                   { method: "POST", body: JSON.stringify(parameters) });
      if (!answer.ok) throw new Error((await answer.json()).error);
    } catch (error) {
      demo.toast(demo.text("没有成功：", "That did not work: ") + error.message);
      return false;
    }
    await refresh();
    return true;
  },

  // Calls Panel.picture on the server, once, and returns an address for an <img>.
  async picture(panel, name) {
    const path = `${panel}/${name}`;
    if (!pictures.has(path)) {
      const answer = await request(path);
      if (!answer.ok) throw new Error(`${path}: ${answer.status}`);
      pictures.set(path, URL.createObjectURL(await answer.blob()));
    }
    return pictures.get(path);
  },

  toast(message) {
    const toast = document.getElementById("toast");
    toast.textContent = message;
    clearTimeout(toastTimer);
    toastTimer = setTimeout(() => toast.replaceChildren(), TOAST_MS);
  },

  setLang(lang) {
    demo.lang = lang;
    localStorage.setItem("demo-lang", `${startMark} ${lang}`);
    createPanels();
    updatePanels();
  },
};

function createPanels() {
  document.documentElement.lang = demo.text("zh-CN", "en");
  document.title = demo.text("驿站演示", "Yizhan demo");
  for (const column of document.querySelectorAll(".column")) column.replaceChildren();
  for (const [name, panel] of panels) {
    panel.view = panel.module.create(demo);
    panel.view.element.id = name;
    panel.shown = null;
    document.getElementById(panel.module.column + "-column").append(panel.view.element);
  }
}

function updatePanels() {
  for (const [name, panel] of panels) {
    const state = JSON.stringify(demo.state[name]);
    if (state !== panel.shown) panel.view.update?.(demo.state[name]);
    panel.shown = state;
  }
}

async function loadState() {
  // The catch covers reading the body too, because the demo's server may exit in the middle of a
  // response.
  const state = await request("state").then(answer => answer.ok && answer.json()).catch(() => null);
  document.getElementById("gone").hidden = Boolean(state);
  document.querySelector("main").inert = !state;
  if (!state) return;
  demo.state = state.panels;
  const names = Object.keys(state.panels);
  // The panels are loaded whenever their number changes, because with --setup the kiosk's panels
  // appear later.
  if (panels.size !== names.length) {
    demo.kioskLang = state.lang;
    demo.lang ??= state.lang;
    const modules = await Promise.all(names.map(name => import(`./panels/${name}.js`)));
    names.forEach((name, i) => panels.set(name, { module: modules[i] }));
    createPanels();
  }
  updatePanels();
}

// Reloads the panels' state from the server. Requests run one at a time, so that an older response
// never replaces a newer one.
function refresh() {
  lastRefresh = lastRefresh.then(loadState).catch(reportError);
  return lastRefresh;
}

// A changed URL fragment is the secret of another run of the demo, so the page starts afresh.
addEventListener("hashchange", () => location.reload());

(async function poll() {
  await refresh();
  setTimeout(poll, POLL_MS);
})();
