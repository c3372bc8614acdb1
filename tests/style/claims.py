"""Checks the claims in the messages for residents. A claim tells a resident who will act or read,
or when, or at what cost. Every message that makes one must be listed in claims.txt with the
conditions under which it is true, and tests/system/stations/test_claims.py checks that it is not
shown while they are false."""
import re

from messages import make_constant
from tree import check

LIST = "tests/style/claims.txt"
ENTRY = re.compile(r'msgid "(.+)"\nmsgstr ((?:".*"\n?)+)')
CONDITIONS = {"always", "staffed", "phone answered", "texts", "has phone", "online", "unanswered"}
# Matches Chinese wording that makes a claim. 会 ("will") is ignored inside words that promise
# nothing, such as 工会 and 一会儿.
CLAIM = re.compile(r"(?<![工机社委])会(?!儿)|正在|最晚|提醒|通知|能看|看得到|只有|免费|打 \{"
                   r"|告诉您|联系您|给您(?:发|留|改)|回音|跟进|马上来")
RESIDENTS_CODE = re.compile(
    r"src/(kiosk/(app|layout|screens/(?!staff|maintenance|order_slips|pages))"
    r"|hub/(form|public/(?!job))|features/tickets/(?!staff)|service/public/(?!station_pages)"
    r"|core/(i18n|content/catalogue|staff/complaint))")
# The code looks up these message groups by a word at run time, so no MSG_ constant names them.
RESIDENTS_GROUPS = {"booking_state", "event", "page_booking", "page_request", "phones_next",
                    "reason", "request_state", "verdict"}


def read_messages(tree):
    """Returns the Chinese text of each message by its key."""
    return {key: "".join(re.findall(r'"(.*)"', lines)).replace("\\n", "\n")
            for file in tree.files("assets/lang/*/zh.po")
            for key, lines in ENTRY.findall(file.read_text("utf-8"))}


def read_list(tree):
    """Returns the conditions of each listed message by its key."""
    lines = (line.partition(" ") for file in tree.files(LIST)
             for line in file.read_text("utf-8").splitlines() if line[:1] not in ("", "#"))
    return {key: {one.strip() for one in conditions.split(",")} for key, _, conditions in lines}


def find_claims(tree, messages):
    used = {constant for source in tree.c("src") if RESIDENTS_CODE.match(source.path)
            for constant in re.findall(r"\bMSG_\w+", source.text)}
    return [key for key, text in messages.items() if CLAIM.search(text)
            and (make_constant(key) in used or key.partition(".")[0] in RESIDENTS_GROUPS)]


def make_sample(text, listed, path="src/kiosk/screens/forms/a.c"):
    return {path: "f(MSG_A_SOON);", LIST: listed,
            "assets/lang/a/zh.po": f'msgid "a.soon"\nmsgstr "{text}"\n'}


@check("claims",
       bad=[make_sample("工作人员会告诉您", ""), make_sample("请打 {1}", "a.soon sometimes\n"),
            make_sample("收到了", "a.gone always\n")],
       good=[make_sample("工作人员会告诉您", "# Words.\na.soon has phone, online\n"),
             make_sample("请过一会儿再看", ""), make_sample("居民会收到", "", "src/hub/web/a.c")])
def claims(tree):
    """Every claim in a resident's message is listed with its conditions."""
    messages, listed = read_messages(tree), read_list(tree)
    return ([f"{LIST}: {key} says “{messages[key]}”; delete the claim, or list when it is true"
             for key in find_claims(tree, messages) if key not in listed]
            + [f"{LIST}: there is no message {key}" for key in listed if key not in messages]
            + [f"{LIST}: {key} has the condition “{one}”; expected {', '.join(sorted(CONDITIONS))}"
               for key, conditions in listed.items() for one in conditions - CONDITIONS])
