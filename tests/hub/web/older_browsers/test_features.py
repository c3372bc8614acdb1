"""The scripts and styles of the staff and phone pages need nothing that Chromium 83 lacks."""

import json
import os
import pathlib
import runpy
import subprocess
import unittest

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[3]
HUB = ROOT / "src/hub"
add_fallbacks = runpy.run_path(str(HUB / "web/older_browsers.py"))["add_fallbacks"]

# Newer CSS features that are allowed, because a page still works without them.
POLISH = {"accent-color", "text-underline-offset", "text-decoration-thickness", ":focus-visible",
          "@media forced-colors", "@media scripting", "text-wrap", ":file-selector-button",
          "appearance", "box-decoration-break", "print-color-adjust",
          "list-style-type: disclosure-open", "page", "size", "scrollbar-width", "scrollbar-color"}
# Pairs of a file and a newer feature that it may use, because the file has its own fallback.
HANDLED = {("web/hours/hours.css", "@container"), ("web/hours/hours.css", "container-type"),
           ("web/shell/alerts.js", ".audioSession"), ("public/frame/history.js", ".canGoForward"),
           ("web/posters/event_picture.js", ".Segmenter"),
           ("web/posters/event_picture.js", ".segment"),
           ("public/frame/words.js", ".Segmenter"), ("public/frame/words.js", ".segment"),
           # This is a member of the hub's answer, which only shares a newer feature's name.
           ("public/television/television.js", ".layout")}
PLANTED = {
    "a.closest('b:not(c, d)').js": ":not(list)",
    "a.matches(`[b=${c}]:has(d)`).js": ":has",
    "a.replaceChildren().js": ".replaceChildren",
    "a.inert = true;.js": ".inert",
    "[{at: 1}].at(-1).js": ".at",
    "AbortSignal.timeout(1).js": ".timeout",
    "structuredClone(a).js": "structuredClone",
    "a ||= b;.js": "syntax: Unexpected token (1:4)",
    ":where(a) { top: 0 }.css": ":where",
    "a { aspect-ratio: 1 }.css": "aspect-ratio",
    "a { overflow: clip }.css": "overflow: clip",
    "a { height: 1dvh }.css": "dvh",
    "a { --b: color-mix(in srgb, red, blue) }.css": "color-mix()",
    "@media (width < 1px) {}.css": "@media range",
    "@layer a {}.css": "@layer",
}


def find_newer(texts):
    modules = ROOT / "build/compat/node_modules"
    assert modules.exists(), "./yizhan test -R browser_features fetches MDN's data"
    said = subprocess.run(["node", HERE / "find_newer.js", "83"], input=json.dumps(texts),
                          text=True, stdout=subprocess.PIPE, check=True,
                          env={**os.environ, "NODE_PATH": str(modules)})
    return set(map(tuple, json.loads(said.stdout)))


class FeaturesTest(unittest.TestCase):
    def test_only_the_planted_features_are_too_new(self):
        texts = {name: name.rpartition(".")[0] for name in PLANTED}
        for path in [*HUB.rglob("*.css"), *HUB.rglob("*.js")]:
            name = str(path.relative_to(HUB))
            texts[name] = path.read_text("utf-8")
            if name.startswith("web/") and path.suffix == ".css":
                texts[name], conditions = add_fallbacks(texts[name])
                texts[name + ".js"] = json.dumps(conditions)
        found = {(name, feature) for name, feature in find_newer(texts)
                 if name.endswith(".js") or feature not in POLISH}
        self.assertEqual(found, HANDLED | set(PLANTED.items()))

    def test_a_newer_selector_is_followed_by_its_fallback(self):
        for newer, older, conditions in (
                (".a:is(p, .b) > :is(i, u)", "p.a > i, p.a > u, .a.b > i, .a.b > u", []),
                ("p:not(.a, .b), i", "p:-webkit-any(:not(.a):not(.b)), i", []),
                ("p:has(> :is(i, u)) b", "p[data-has~=yes0] b", [("p", ["> i", "> u"])]),
                ("p:has(i) :not(:has(+ :not(u)))", "p[data-has~=yes0] [data-has~=no1]",
                 [("p", ["i"]), ("p *", ["+ :not(u)"])])):
            self.assertEqual(add_fallbacks(newer + " { top: 0; }"), (
                "%s { top: 0; }\n@supports not selector(:%s(html)) { %s { top: 0; } }"
                % (newer, "has" if conditions else "is", older), conditions))

    def test_newer_shorthands_are_written_out(self):
        self.assertEqual(
            add_fallbacks("@media print { p { inset: auto 0 1px; "
                          "margin-inline: calc(1px + 1em) 0; } }")[0],
            "@media print { p { top: auto; right: 0; bottom: 1px; left: 0; "
            "margin-left: calc(1px + 1em); margin-right: 0; } }")


if __name__ == "__main__":
    unittest.main()
