"""Files that cannot be understood one after the other: circles of use."""
import re
from collections import defaultdict

from tree import check

CIRCLE_MAX = 4

FUNCTION = re.compile(r"^(?!static\b|typedef\b|extern\b)[A-Za-z_][\w \t\n*]*?\b(\w+)\s*\([^;{}]*\)\s*\{",
                      re.MULTILINE)
OBJECT = re.compile(r"^(?!static\b|constexpr\b|typedef\b|extern\b)[A-Za-z_][\w \t*]*?\b(\w+)(?:\[[^\]]*\])*\s*=",
                    re.MULTILINE)
OWN = re.compile(r"^(?:static|constexpr)\b[^;{}=]*?\b(\w+)\s*(?:\([^;{}]*\)\s*\{|(?:\[[^\]]*\])*\s*[=;])", re.MULTILINE)
USED = re.compile(r"(?<!struct )(?<!enum )(?<![\w.>])\w+")
TYPEDEF = re.compile(r"^typedef\b[^;(]*?\b(\w+)\s*[(;]", re.MULTILINE)
PASTED = re.compile(r"\b(\w+_)##")


def uses(sources):
    """file → the files whose functions and objects it names. A list macro that makes names
    (`screen_##name`) names all of that beginning."""
    homes = defaultdict(set)
    for source in sources:
        for pattern in (FUNCTION, OBJECT):
            for m in pattern.finditer(source.bare):
                homes[m[1]].add(source.path)
    # Two programs may each define a name; it then says nothing about which file is used.
    home = {name: paths.pop() for name, paths in homes.items() if len(paths) == 1}
    graph = defaultdict(set)
    for source in sources:
        names = set(USED.findall(source.bare)) - set(OWN.findall(source.bare)) - {"main"}
        names -= set(TYPEDEF.findall(source.bare))
        for beginning in PASTED.findall(source.bare):
            names |= {name for name in home if name.startswith(beginning)}
        graph[source.path] = {home[name] for name in names if name in home} - {source.path}
    return graph


def circles(graph):
    """Sets of files each of which leads to all others (Tarjan)."""
    order, low, stack, found = {}, {}, [], []

    def visit(node):
        order[node] = low[node] = len(order)
        stack.append(node)
        for target in sorted(graph[node]):
            if target not in order:
                visit(target)
            if target in stack:
                low[node] = min(low[node], low[target])
        if low[node] == order[node]:
            at = stack.index(node)
            found.append(sorted(stack[at:]))
            del stack[at:]

    for node in sorted(graph):
        if node not in order:
            visit(node)
    return [circle for circle in found if len(circle) > 1]


def ring(folder, n):
    return {f"src/{folder}/{i}.c": f"void f{i}(void)\n{{\n    f{(i + 1) % n}();\n}}\n"
            for i in range(n)}


@check("circles",
       bad=[ring("base", CIRCLE_MAX + 1),
            {"src/app/a.c": "int f(void)\n{\n    return g();\n}\n",
             "src/ui/b.c": "int g(void)\n{\n    return f();\n}\n"},
            {"src/app/a.c": "const struct screen *const all[] = {LIST(screen_##name)};\n",
             "src/ui/b.c": "const struct screen screen_home = {.all = all};\n"}],
       good=[ring("base", CIRCLE_MAX),
             {"src/app/a.c": "int f(void)\n{\n    return g();\n}\n",
              "src/ui/b.c": "static int f(void)\n{\n    return 1;\n}\nint g(void)\n{\n    return 2;\n}\n"}])
def circles_(tree):
    """No circle of files across folders, and none of more than four files inside one."""
    problems = []
    for circle in circles(uses([s for s in tree.c("src") if s.path.endswith(".c")])):
        folders = {path.rpartition("/")[0] for path in circle}
        if len(folders) > 1 or len(circle) > CIRCLE_MAX:
            problems.append(f"{circle[0]}: a circle of {len(circle)} files: {' '.join(circle)}")
    return problems
