"""Adds to the staff web page's stylesheet what browsers from Chromium 83 on need.

A browser drops a whole rule if it does not know one of its selectors. So each rule with a newer
selector is followed by a copy in older terms, which only such browsers read. In that copy, :has()
becomes an attribute, which shell/older_browsers.js keeps up to date."""
import re

SIDES = {"inline": ("left", "right"), "block": ("top", "bottom")}
ARGUMENT = r"\(((?:[^()]|\((?:[^()]|\([^()]*\))*\))*)\)"

# A :has() condition: the elements to examine, and the relative selectors of which one must match.
Condition = tuple[str, list[str]]


def split(text: str, separators: str) -> list[str]:
    """Splits at the separators that are outside all brackets."""
    parts, depth = [""], 0
    for letter in text:
        depth += (letter in "([") - (letter in ")]")
        if depth == 0 and letter in separators:
            parts.append("")
        else:
            parts[-1] += letter
    return [part.strip() for part in parts]


def expand(selector: str) -> list[str]:
    """Returns the selectors that result from expanding each :is() into its alternatives."""
    found = re.search(":is" + ARGUMENT, selector)
    if not found:
        return [selector]
    before, after = selector[:found.start()], selector[found.end():]
    if before.count("(") != before.count(")"):
        raise ValueError("write this selector without a nested :is(): " + selector)
    compound = split(before, " >+~")[-1]
    start = before.removesuffix(compound)
    # An element's name must come first in a compound selector.
    return [one for choice in split(found[1], ",") for one in expand(
        start + (choice + compound if choice[0].isalpha() else compound + choice) + after)]


def rewrite_negation(found: re.Match[str]) -> str:
    """Wrap several :not() in :-webkit-any(), because a bare chain would be more specific than the
    list that it replaces."""
    choices = split(found[1], ",")
    return ":-webkit-any(:not(%s))" % "):not(".join(choices) if len(choices) > 1 else found[0]


def rewrite_plain(selector: str) -> list[str]:
    selector = re.sub(":not" + ARGUMENT, rewrite_negation, selector)
    selector = selector.replace(":focus-visible", ":focus")
    return [one for part in split(selector, ",") for one in expand(part)]


def rewrite_selector(selector: str, conditions: list[Condition]) -> list[str]:
    """Replaces each :has() with an attribute that a script sets. A negated :has() gets its own
    attribute, so that it hides nothing on a page without scripts."""
    while found := re.search(r"(:not\()?:has%s(?(1)\))" % ARGUMENT, selector):
        before = selector[:found.start()]
        subject = re.sub(r"\[data-has.*?\]", "", before)
        subject += "" if split(before, " >+~")[-1] else "*"
        condition = (", ".join(rewrite_plain(subject)), rewrite_plain(found[2]))
        if condition not in conditions:
            conditions.append(condition)
        mark = "[data-has~=%s%d]" % ("no" if found[1] else "yes", conditions.index(condition))
        selector = before + mark + selector[found.end():]
    return rewrite_plain(selector)


def rewrite_declaration(declaration: str) -> str:
    """Rewrites logical properties as physical ones. They mean the same here, because all text runs
    from left to right."""
    name, _, value = declaration.partition(":")
    values = split(value.strip(), " ")
    if found := re.fullmatch(r"(margin|padding)-(inline|block)", name):
        return "; ".join("%s-%s: %s" % (found[1], *pair)
                         for pair in zip(SIDES[found[2]], values * 2))
    if name == "inset":
        values = values + [values[1]] if len(values) == 3 else values * 4
        return "; ".join("%s: %s" % pair
                         for pair in zip(("top", "right", "bottom", "left"), values))
    if re.fullmatch(r"align-\w+|justify-content", name) and values in (["start"], ["end"]):
        return "%s: flex-%s" % (name, values[0])
    return declaration


def add_fallbacks(css: str) -> tuple[str, list[Condition]]:
    """Returns the stylesheet with fallback rules for older browsers and without comments, and the
    :has() conditions that the script must evaluate."""
    conditions: list[Condition] = []

    def rewrite_rule(rule: re.Match[str]) -> str:
        selectors = split(rule[1], ",")
        block = " { %s}" % "; ".join(map(rewrite_declaration, split(rule[2], ";")))
        older = [one for selector in selectors for one in rewrite_selector(selector, conditions)]
        if older == selectors:
            return rule[1].rstrip() + block
        return "%s%s\n@supports not selector(:%s(html)) { %s%s }" % (
            rule[1].rstrip(), block, "has" if ":has(" in rule[1] else "is", ", ".join(older), block)

    css = re.sub(r"/\*.*?\*/\n?", "", css, flags=re.DOTALL)
    return re.sub(r"([^{}]+)\{([^{}]*)\}", rewrite_rule, css), conditions
