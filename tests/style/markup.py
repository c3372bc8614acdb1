"""Checks that HTML is written only through hub/html/markup.h, and that no format string has an
incomplete tag."""
import re

from tree import check

LAYER = r"src/hub/html/markup\.[ch]$"
COMPONENTS = r"src/hub/html/components\.c$"
# These files put the compiled-in icons, guide, styles and scripts into pages.
MAY_TRUST = r"src/hub/(html/components|web/guide/guide|public/(frame|television)/page)\.c$"
PAGES = ("src/hub", "src/features", "src/core/pages")

FORMAT = r'((?:\s*(?:"(?:\\.|[^"\\\n])*"|[A-Z][A-Z0-9_]*\b))+)\s*([,)])?'
CALL = re.compile(r"\b(?:(html_(?:write|format|some|attributes|address))\([^,]+,"
                  rf"|(MARKUP|ATTRIBUTES)\()(?:{FORMAT})?")
LITERAL = re.compile(r'"((?:\\.|[^"\\\n])*)"')
TAG = r'</?[a-z][a-z0-9]*(?:[ >/%]|$)|<!doctype|^ [a-z-]+=\\"'
# Matches the markup of shared components. A summary, link or heading may use a component's CSS
# class without being one.
PART = re.compile(r'<(?:p|div|label|button)\b[^>]* class="(?:[\w-]+ )*(?:notice|field|choice|btn)'
                  r'[ "%]|<a class="btn|<section class="card|<(?:table|dt)[ >%]')
SCRIPT = re.compile(r"<(script|style)[^>]*>[^<]*%s")
# Matches the input field for a PIN or an SMS verification code, both of which have six digits.
CODE = re.compile(r'maxlength="6"')
BYPASS = (r"\bbuf_(?:put|print|append)\w*\(&[\w.>-]*html(?:->|\.)out\b"
          r"|\(struct (?:markup|attributes)\)\s*\{|\bstruct (?:markup|attributes) \w+ = \{[^0}]")


def find_fault(function, text):
    """Parses a format string of `function` as markup.c does, and returns the first fault or
    None."""
    if function == "html_address":
        is_wrong = re.search("%[^sd]", text.replace("%%", ""))
        return "an address takes only %s and %d" if is_wrong else None
    starts_in_tag = function in ("html_attributes", "ATTRIBUTES")
    in_tag, quoted = starts_in_tag, False
    for token in re.finditer(r'[<>"]' if function.isupper() else r'%.?|[<>"]', text):
        if token[0] == '"':
            quoted = in_tag and not quoted
        elif token[0] in "<>":
            in_tag = in_tag if quoted else token[0] == "<"
        elif token[0] not in ("%s", "%d", "%a", "%%"):
            return f"{token[0]} is not one of %s, %d and %a"
        elif (token[0] == "%a") != (in_tag and not quoted):
            return "in a tag, a value needs quotes or the form %a, which is for nothing else"
        elif re.search(r' (?:style|on[a-z]+)="[^"]*$', text[:token.start()]) and token[0] == "%s":
            return "a style or a handler takes no text"
    if quoted or in_tag != starts_in_tag:
        return "a tag is not whole"
    return None


def check_source(source):
    problems, rest = [], source.code
    for call in CALL.finditer(source.code):
        function, line = call[1] or call[2], source.line_of(call.start())
        if call[4] is None:
            problems.append(source.says(line, f"the format of {function} is not a literal"))
            continue
        text = "".join(LITERAL.findall(call[3])).replace('\\"', '"')
        fault = find_fault(function, text)
        if not fault and PART.search(text) and not re.match(COMPONENTS, source.path):
            fault = f"hub/html/components.h writes {PART.search(text)[0]}"
        if not fault and SCRIPT.search(text) and not re.match(MAY_TRUST, source.path):
            fault = "a script or a style takes no value"
        if not fault and "maxlength" in text and not CODE.search(text):
            fault = "maxlength silently cuts what is pasted; see hub/html/limit.h"
        if fault:
            problems.append(source.says(line, fault))
        rest = rest[:call.start(3)] + re.sub(r"[^\n]", " ", call[3]) + rest[call.end(3):]
    problems += [source.says(line, "markup outside a format")
                 for line, literal in source.find(LITERAL.pattern, rest)
                 if re.search(TAG, literal[1]) and "SELECT " not in literal[1]]
    problems += [source.says(line, "only the HTML layer writes into a page or makes markup")
                 for line, _ in source.find(BYPASS, source.bare)]
    if not re.match(MAY_TRUST, source.path):
        problems += [source.says(line, "markup_trust is only for compiled-in files")
                     for line, _ in source.find(r"\bmarkup_trust\b", source.bare)]
    return problems


def page(statement):
    return {"src/hub/web/a.c": "void f(struct html *html)\n{\n    " + statement + ";\n}\n"}


@check("markup",
       bad=[page(r'buf_printf(&out, "<b>%s</b>", name)'),
            page(r'buf_puts(&html->out, name)'),
            page(r'html_write(html, "%s", arena_printf(arena, " id=\"%s\"", name))'),
            page(r'html_write(html, is_bold ? "%s" : "%s.", name)'),
            page(r'html_write(html, "<a href=\"%s\"", name)'),
            page(r'html_write(html, "<input %s>", name)'),
            page(r'html_write(html, "<b>%5d</b>", n)'),
            page(r'html_write(html, "<input maxlength=\"60\">")'),
            page(r'html_write(html, "<b onclick=\"go(%s)\">", name)'),
            page(r'html_write(html, "<script>go(%s)</script>", name)'),
            page(r'html_write(html, "<p class=\"notice bad\">%s</p>", name)'),
            page(r'html_write(html, "%s", (struct markup){name})'),
            page(r'html_write(html, "%s", markup_trust(name))')],
       good=[page(r'html_write(html, "<a href=\"" ROOT "/%s\"%a>" "%s</a>", id,'
                  r' ATTRIBUTES(" rel=\"next\""), MARKUP("<br>"))'),
             page(r'db_run(db, "SELECT 1 WHERE a <b AND c> 1")')])
def markup(tree):
    """Checks that all markup is a literal format string of the HTML layer, and that each shared
    component is written in one place."""
    return [problem for source in tree.c(*PAGES) if not re.match(LAYER, source.path)
            for problem in check_source(source)]


@check("public_pages",
       bad=[{"src/hub/public/frame/a.c": '#include "hub/web/frame.h"\n'}],
       good=[{"src/hub/public/frame/a.c": '#include "hub/html/components.h"\n'}])
def public_pages(tree):
    """Checks that the code of residents' pages includes no header of the staff web page."""
    return [source.says(line, f"residents' pages may not include {name}")
            for source in tree.c("src/hub/public", "src/hub/form", "src/hub/html")
            for line, _, name in source.includes if name.startswith("hub/web/")]
