"""Every message in assets/lang is used."""
import re

from tree import C_TOKEN, check

# These message groups reach text_word through a variable, so a search of its calls does not find
# them.
INDIRECT_GROUPS = {"key", "key_hint", "key_word", "correction_ask", "correction_effect",
                   "correction_tab", "editor_fresh", "editor_instead", "editor_usual"}


def make_constant(key):
    return "MSG_" + re.sub(r"\W", "_", key).upper()


def list_counted(keys, code):
    """Yields the keys that are reached by arithmetic. MSG_DAY_MON + n reaches the messages that
    follow it, as long as their keys begin alike."""
    firsts = set(re.findall(r"(MSG_\w+) \+ ", code))
    stem = None
    for key in keys:
        if make_constant(key) in firsts:
            stem = re.sub(r"[a-z0-9]+$", "", key)
        elif stem is not None and key.startswith(stem):
            yield key
        else:
            stem = None


def is_pasted(constant, pastes, names):
    """Returns whether token pasting can form the constant. MSG_ACCEPT_##name##_HOW can if the
    middle part occurs as a name in the code."""
    return any(constant.startswith(head) and constant.endswith(tail)
               and constant[len(head):len(constant) - len(tail)] in names for head, tail in pastes)


def make_sample(code, *keys):
    return {"src/core/a.c": code,
            "assets/lang/a/en.po": "".join(f'msgid "{key}"\nmsgstr "A"\n\n' for key in keys)}


@check("messages",
       bad=[make_sample("f(MSG_FORM_NEXT);", "form.next", "form.letters_only"),
            make_sample('/* MSG_FORM_NEXT */ go("form");', "form.next"),
            make_sample("f(MSG_A_WHY_1 + n);", "a.why_1", "a.why_2", "a.other"),
            make_sample("#define X(name) MSG_A_##name\nX(ONE)", "a.one", "a.two")],
       good=[make_sample('text_word(lang, is ? "a" : "b", word);', "a.one", "b.two"),
             make_sample("f(MSG_A_WHY_1 + n);", "a.why_1", "a.why_2"),
             make_sample("#define X(name) MSG_A_##name##_DO\nX(ONE)", "a.one_do"),
             make_sample("", "a.stored") | {"assets/lang/phrases.tsv": "a.stored\tA\tA\n"}])
def messages(tree):
    """Reports the messages that no code uses. All messages of a group that text_word reads count as
    used, because the keys to look up may come from stored records."""
    code = "\n".join(C_TOKEN.sub(lambda m: m["string"] or "", source.text)
                     for source in tree.c("src"))
    names = set(re.findall(r"\w+", code))
    pastes = set(re.findall(r"(MSG_\w+)##\w+(?:##(\w+))?", code))
    groups = INDIRECT_GROUPS | {group for call in re.findall(r"(?:text|say)_word\(([^;]*)", code)
                                for group in re.findall(r'"(\w+)"\s*[,:]', call)}
    stored = {line.split("\t")[0] for file in tree.files("assets/lang/phrases.tsv")
              for line in file.read_text(encoding="utf-8").splitlines()}
    problems = []
    for file in tree.files("assets/lang/*/en.po"):
        keys = re.findall(r'^msgid "(.+)"', file.read_text(encoding="utf-8"), re.MULTILINE)
        used = stored | set(list_counted(keys, code))
        problems += [f"{tree.path(file)}: nothing uses {key}; delete it in both languages"
                     for key in keys
                     if key not in used and key.split(".")[0] not in groups
                     and make_constant(key) not in names
                     and not is_pasted(make_constant(key), pastes, names)]
    return problems
