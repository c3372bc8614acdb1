/* Finds the features that a version of Chromium lacks, according to MDN's data: node find_newer.js VERSION
   It reads {NAME: TEXT} of scripts and stylesheets as JSON, and prints a list of [NAME, FEATURE].

   Scripts have no types, so a method or property is found only if no older interface has its name. */
"use strict";

const acorn = require("acorn"), csstree = require("css-tree"), data = require("@mdn/browser-compat-data");
const VERSION = Number(process.argv[2]), ECMASCRIPT = 2020;

const own = (object, key) => object && Object.hasOwn(object, key) ? object[key] : undefined;
const firstVersion = entry => Math.min(...[entry.__compat.support.chrome].flat()
  .filter(one => !one.flags && !one.prefix && !one.alternative_name)
  .map(one => parseFloat(String(one.version_added).replace("≤", "")) || Infinity));
const isNewer = entry => Boolean(entry?.__compat) && firstVersion(entry) > VERSION;

/* ---- styles ---- */

function index(tree, found = new Map()) {
  for (const [name, entry] of Object.entries(tree)) {
    if (name === "__compat") continue;
    if (entry.__compat) found.set(name, [...found.get(name) || [], entry]);
    index(entry, found);
  }
  return found;
}

const types = index(data.css.types);
const UNITS = [[/^[dsl]v/, "viewport_percentage_units_dynamic"], [/^cq/, "container_query_length_units"]];
const conditionOf = node => node?.name === "supports" ? csstree.generate(node.prelude) : "";

function checkStyle(tree, report) {
  csstree.walk(tree, function (node, item) {
    const check = (entry, feature) => isNewer(entry) && report(feature);
    switch (node.type) {
    case "Atrule":
      check(data.css["at-rules"][node.name], "@" + node.name);
      return conditionOf(node).startsWith("selector(:has") ? this.skip : undefined;
    case "AtrulePrelude":
      return this.atrule.name === "supports" ? this.skip : undefined;
    case "Rule":
      if (this.rule) report("nested rule");
      /* This rule is skipped if the build has put a fallback after it. The fallback is checked
       * instead. */
      return /^not selector\(:\w+\(html/.test(conditionOf(item.next?.data)) ? this.skip : undefined;
    case "Feature":
      check(data.css["at-rules"].media[node.name], "@media " + node.name);
      break;
    case "FeatureRange":
      check(data.css["at-rules"].media.range_syntax, "@media range");
      break;
    case "PseudoClassSelector":
    case "PseudoElementSelector":
      check(data.css.selectors[node.name], ":" + node.name);
      if (node.name === "not" && node.children) {
        const list = node.children.first.children;
        if (list.size > 1 || list.first.children.size > 1) check(data.css.selectors.not.selector_list, ":not(list)");
      }
      break;
    case "Nth":
      if (node.selector) check(data.css.selectors["nth-child"].of_syntax, ":nth-child(of)");
      break;
    case "Declaration":
      check(data.css.properties[node.property], node.property);
      break;
    case "Identifier": {
      const name = this.declaration?.property, property = data.css.properties[name];
      if (!isNewer(property)) check(own(property, node.name), name + ": " + node.name);
      break;
    }
    case "Function":
      if (types.get(node.name)?.every(isNewer)) report(node.name + "()");
      break;
    case "Dimension":
      check(data.css.types.length[UNITS.find(([pattern]) => pattern.test(node.unit))?.[1] ?? node.unit], node.unit);
    }
  });
}

/* ---- scripts ---- */

const globals = {...data.api.Window, ...data.api, ...data.javascript.builtins};
const members = index(data.api, index(data.javascript.builtins));
const listNodes = node => node && typeof node === "object"
  ? [...node.type ? [node] : [], ...Object.values(node).flatMap(listNodes)] : [];

function checkSelector(text, report) {
  let tree;
  try {
    tree = csstree.parse(text, {context: "selectorList"});
  } catch {
    /* The string is no complete CSS selector, but may be part of one, so its pseudo-classes are
     * checked. */
    for (const [, name] of text.matchAll(/:([a-z-]+)/g)) if (isNewer(data.css.selectors[name])) report(":" + name);
    return;
  }
  checkStyle(tree, report);
}

function checkScript(text, report) {
  const nodes = listNodes(acorn.parse(text, {ecmaVersion: ECMASCRIPT}));
  const called = new Set(nodes.map(node => node.callee));
  const declared = new Set(nodes.flatMap(node => listNodes([node.id, node.key, node.params])).map(node => node.name));
  const datasets = new Set(["dataset", "elements",
                            ...nodes.filter(node => node.init?.property?.name === "dataset").map(node => node.id.name)]);
  for (const node of nodes) {
    const string = node.type === "TemplateElement" ? node.value.cooked : node.value;
    if (typeof string === "string" && !string.startsWith("selector(")) checkSelector(string, report);
    const global = (node.callee ?? node.object)?.name;
    if (!declared.has(global) && isNewer(own(globals, global))) report(global);
    if (node.type !== "MemberExpression" || node.computed) continue;
    const name = node.property.name, owner = own(globals, global);
    const exact = own(owner, name + "_static") ?? own(owner, name);
    const isData = datasets.has(global ?? node.object.property?.name) || (declared.has(name) && !called.has(node));
    if (exact ? isNewer(exact) : !isData && members.get(name)?.every(isNewer)) report("." + name);
  }
}

const found = [];
for (const [name, text] of Object.entries(JSON.parse(require("fs").readFileSync(0, "utf8")))) {
  const report = feature => found.push([name, feature]);
  try {
    if (name.endsWith(".js")) checkScript(text, report);
    else checkStyle(csstree.parse(text, {parseCustomProperty: true, onParseError: error => { throw error; }}), report);
  } catch (error) {
    if (error.name !== "SyntaxError") throw error;
    report("syntax: " + error.message);
  }
}
console.log(JSON.stringify(found));
