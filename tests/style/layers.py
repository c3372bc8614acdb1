"""Who may know whom: folders, libraries, and the doors to the outside world."""
import re

from tree import INCLUDE, check

BELOW_LEDGERS = {"base", "domain", "lang", "db", "catalogue", "store", "members", "trust",
                 "reststop", "booking", "mechanisms", "ledger", "desk"}
# The picture of the house: a folder of src and the folders it may include and link.
MAY_USE = {
    "base": set(),
    "picture": {"base"},
    "domain": {"base"},
    "lang": {"base", "domain"},
    "speech": {"base"},
    "typed": {"base", "domain", "lang"},
    "content": {"base", "picture", "domain", "lang", "speech", "typed"},
    "export": {"base", "picture", "domain", "lang", "speech", "typed", "content"},
    "edit": {"base", "domain", "lang", "content"},
    "db": {"base"},
    "formats": set(),
    "catalogue": {"base", "domain", "db"},
    "store": {"formats", "base", "domain", "db", "catalogue"},
    "members": {"base", "domain", "db", "catalogue", "store"},
    "reststop": {"base", "domain", "db", "catalogue", "store", "members"},
    "booking": {"base", "domain", "db", "catalogue", "store", "members"},
    "mechanisms": {"base", "domain", "db", "catalogue", "store", "members", "reststop", "booking", "edit"},
    "trust": {"base", "domain"},
    "fleet": {"base", "domain", "lang", "catalogue", "store", "trust"},
    "ledger": {"base", "domain", "lang", "db", "catalogue", "store", "members", "trust"},
    "desk": {"ledger", "lang", "fleet", "base", "domain", "db", "catalogue", "store", "members", "reststop", "booking", "mechanisms", "trust"},
    "spreadsheet": {"base", "domain", "lang", "typed"},
    "people": BELOW_LEDGERS | {"typed", "spreadsheet"},
    "care": BELOW_LEDGERS | {"people"},
    "alarm": BELOW_LEDGERS | {"people", "care"},
    "wall": BELOW_LEDGERS,
    "matching": BELOW_LEDGERS,
    "teams": BELOW_LEDGERS,
    "roster": BELOW_LEDGERS | {"people"},
    "figures": BELOW_LEDGERS | {"people", "care", "alarm", "wall", "matching", "teams", "roster"},
    "supplement": BELOW_LEDGERS | {"typed", "spreadsheet", "people", "teams", "figures"},
    "census": BELOW_LEDGERS | {"figures"},
    "map": BELOW_LEDGERS | {"people", "figures"},
    "reports": BELOW_LEDGERS | {"teams", "figures"},
    "office": {"base", "domain", "store", "mechanisms", "people", "care", "alarm", "wall", "matching", "teams", "roster",
               "figures", "supplement", "census", "map", "reports"},
    "face": {"base"},
    "paper": {"base", "domain", "lang", "face", "reports"},
    "studio": {"ledger", "base", "domain", "lang", "content", "edit", "catalogue", "store", "members", "mechanisms"},
    "counter": {"figures", "supplement", "reports", "paper", "ledger", "people", "spreadsheet", "fleet", "base", "domain", "lang", "catalogue", "store", "members", "booking", "mechanisms", "trust", "desk",
                "studio"},
    "sync": {"alarm", "fleet", "base", "domain", "store", "booking", "trust", "desk"},
    "entry": {"base"},
    "ui": {"base"},
    "render": {"base", "picture", "face", "ui"},
    "slip": {"base"},
    "prepare": {"base", "domain", "lang", "catalogue", "store", "speech", "entry"},
    "intent": {"base", "domain", "lang", "catalogue", "store", "booking", "reststop", "trust", "desk"},
    "access": {"base", "lang", "catalogue", "ui", "intent"},
    "app": {"ledger", "alarm", "wall", "fleet", "base", "domain", "lang", "catalogue", "store", "members", "mechanisms", "trust", "desk", "sync", "entry",
            "ui", "slip", "intent", "access", "reststop", "booking"},
    "chrome": {"store", "base", "domain", "lang", "catalogue", "entry", "ui", "intent", "app"},
    "plan": {"census", "base", "domain", "lang", "catalogue", "ui", "slip", "app", "chrome"},
    "work": {"ledger", "fleet", "base", "domain", "lang", "catalogue", "members", "ui", "desk", "studio", "app", "chrome"},
    "lending": {"base", "domain", "lang", "catalogue", "reststop", "ui", "slip", "intent", "app", "chrome", "work"},
    "upkeep": {"fleet", "base", "domain", "lang", "catalogue", "store", "sync", "ui", "slip", "app", "chrome"},
    "riders": {"base", "domain", "lang", "catalogue", "reststop", "trust", "ui", "slip", "app", "chrome", "plan"},
    "arrange": {"ledger", "work", "trust", "slip", "base", "domain", "lang", "catalogue", "studio", "ui", "app", "chrome"},
    "forms": {"base", "domain", "lang", "catalogue", "desk", "ui", "intent", "app", "chrome", "riders"},
    "sessions": {"teams", "base", "domain", "lang", "catalogue", "desk", "ui", "slip", "intent", "app", "chrome", "work",
                 "riders", "forms"},
    "community": {"base", "domain", "lang", "catalogue", "store", "trust", "desk", "alarm", "wall", "matching", "teams",
                  "roster", "ui", "slip", "intent", "app", "chrome", "work", "forms", "sessions"},
    "screens": {"community", "sessions", "base", "domain", "lang", "catalogue", "store", "trust", "desk", "sync", "ui", "slip",
                "intent", "access", "app", "chrome", "plan", "work", "lending", "upkeep", "riders", "arrange", "forms"},
    "audio": {"base", "catalogue", "trust", "speech", "prepare", "app"},
    "hub": {"census", "office", "fleet", "base", "domain", "lang", "catalogue", "store", "mechanisms", "trust", "desk", "counter", "sync",
            "content"},
    # Alone (no --hub) a terminal is hub and kiosk in one process.
    "shell": {"census", "office", "fleet", "base", "picture", "domain", "lang", "catalogue", "store", "mechanisms", "trust", "desk", "sync", "speech",
              "content", "entry", "ui", "render", "slip", "prepare", "intent", "app", "upkeep",
              "booking", "screens", "audio", "hub"},
    "ctl": {"figures", "supplement", "reports", "paper", "office", "export", "desk", "people", "spreadsheet", "fleet", "base", "picture", "domain", "lang", "catalogue", "store", "members", "mechanisms", "trust", "sync", "content",
            "booking", "edit", "face", "slip", "intent", "typed"},
    # No C: what `./yizhan run` starts where there is no display.
    "browser": set(),
}
# A slip is laid out by the screen's text engine and recorded as a display list.
SINGLE_HEADERS = {"slip": {"ui/text.h", "ui/draw.h"}}
LINKS_BESIDES = {("slip", "ui")}


@check("layers",
       bad=[{"src/domain/a.c": '#include "store/store.h"\n'},
            {"src/base/a.h": '#include "domain/op.h"\n'},
            {"src/store/a.c": '#include "trust/keys.h"\n'},
            {"src/store/a.c": '#include "content/content.h"\n'},
            {"src/ui/a.c": '#include "domain/op.h"\n'},
            {"src/slip/a.c": '#include "ui/widget.h"\n'},
            {"src/hub/a.c": '#include "app/app.h"\n'},
            {"src/store/a.c": '#  include   "sync/client.h"\n'},
            {"src/base/a.c": '#include "str.h"\n'},
            {"src/base/a.c": '#include "../domain/op.h"\n'},
            {"src/extra/a.c": '#include "base/str.h"\n'}],
       good=[{"src/sync/a.c": '#include "trust/keys.h"\n#include "sync/client.h"\n',
              "src/slip/a.c": '#include "ui/text.h"\n#include <string.h>\n',
              "src/base/a.c": '/* #include "app/app.h" */\n'}])
def layers(tree):
    problems = []
    for source in tree.c("src"):
        folder = source.path.split("/")[1]
        if folder not in MAY_USE:
            problems.append(source.says(1, f"src/{folder} is not in the picture of the house"))
            continue
        for line, quote, name in source.includes:
            target = name.split("/")[0]
            if quote == "<" or name in SINGLE_HEADERS.get(folder, ()):
                continue
            if name.count("/") != 1 or target not in MAY_USE:
                problems.append(source.says(line, f"“{name}” is not FOLDER/FILE.h below src"))
            elif target != folder and target not in MAY_USE[folder]:
                problems.append(source.says(line, f"{folder} may not know {target} ({name})"))
    return problems


ROW = re.compile(r"^\| `src/(\w+)` \|", re.MULTILINE)


@check("picture",
       bad=[{"README.md": "| `src/base` | a |\n"},
            {"README.md": "| `src/base` | a |\n| `src/attic` | a |\n"},
            {"README.md": "".join(f"| `src/{folder}` | a |\n" for folder in reversed(MAY_USE))}],
       good=[{"README.md": "".join(f"| `src/{folder}` | a |\n" for folder in MAY_USE)}])
def picture(tree):
    """README's table has every folder, after those that it uses."""
    above, problems = set(), []
    for folder in ROW.findall((tree.root / "README.md").read_text(encoding="utf-8")):
        late = MAY_USE.get(folder, {"?"}) - above
        if late:
            problems.append(f"README.md: src/{folder} stands above what it uses: {' '.join(sorted(late))}")
        above.add(folder)
    return problems + [f"README.md: src/{folder} is missing in the table"
                       for folder in MAY_USE if folder not in above]


LIBRARY = re.compile(r"yizhan_library\s*\(\s*(\w+)(.*?)\)", re.DOTALL)
LINKING = re.compile(r"target_link_libraries\s*\(\s*(\w+)(.*?)\)", re.DOTALL)


@check("links",
       bad=[{"src/base/CMakeLists.txt": "yizhan_library(base SOURCES a.c)\n",
             "src/domain/CMakeLists.txt": "yizhan_library(domain SOURCES b.c)\n",
             "src/ui/CMakeLists.txt": "yizhan_library(ui\n  SOURCES c.c\n  LINKS base domain)\n"},
            {"src/store/CMakeLists.txt": "yizhan_library(store SOURCES b.c)\n",
             "src/ui/CMakeLists.txt": "yizhan_library(ui SOURCES c.c)\n"
                                      "target_link_libraries(ui PRIVATE store)\n"}],
       good=[{"src/base/CMakeLists.txt": "yizhan_library(base SOURCES a.c)\n",
              "src/ui/CMakeLists.txt": "yizhan_library(ui SOURCES c.c LINKS base PkgConfig::SDL)\n",
              "src/slip/CMakeLists.txt": "yizhan_library(slip SOURCES d.c LINKS base ui)\n"}])
def links(tree):
    """CMake's link lines mirror the picture."""
    texts = {f.parent.name: re.sub(r"#[^\n]*", "", f.read_text(encoding="utf-8"))
             for f in tree.files("src/*/CMakeLists.txt")}
    home = {m[1]: folder for folder, text in texts.items() for m in LIBRARY.finditer(text)}
    problems = []
    for folder, text in texts.items():
        linked = [word for m in LIBRARY.finditer(text)
                  for word in m[2].partition("LINKS")[2].split()]
        linked += [word for m in LINKING.finditer(text) for word in m[2].split()]
        for word in linked:
            target = home.get(word, folder)
            if target != folder and target not in MAY_USE.get(folder, ()) \
                    and (folder, target) not in LINKS_BESIDES:
                problems.append(f"src/{folder}/CMakeLists.txt: {folder} may not link {word}")
    return problems


# A library, the names by which it shows in C, and the only files that may know it.
LIBRARIES = [
    ("SQLite", r"\bsqlite3\w*", r"src/db/\w+\.[ch]$"),
    ("SDL", r"\bSDL_\w+|<SDL[^>]*>", r"src/(render/\w+|audio/\w+|shell/\w+)\.[ch]$"),
    ("SDL2_ttf", r"\bTTF_\w+|<SDL2/SDL_ttf[^>]*>", r"src/render/type\.c$"),
    ("FreeType", r"\bFT_\w+|<ft2build[^>]*>", r"src/ctl/glyphs\.c$"),
    ("libsodium", r"\b(?:sodium|crypto|randombytes)_\w+|<sodium[^>]*>", r"src/trust/\w+\.[ch]$"),
    ("libmicrohttpd", r"\bMHD_\w+|<microhttpd[^>]*>", r"src/hub/http\w*\.[ch]$"),
    ("GnuTLS", r"\bgnutls_\w+|<gnutls[^>]*>", r"src/hub/tls\w*\.[ch]$"),
    ("libcurl", r"\bcurl_\w+|\bCURL\w*|<curl/[^>]*>", r"src/shell/(link\w*|state|start|shell|main)\.[ch]$"),
    ("libqrencode", r"\bQRcode\w*|<qrencode[^>]*>", r"src/(slip/\w+|render/\w+|counter/code|ctl/code)\.[ch]$"),
    ("libyaml", r"\byaml_(?:parser|event|token)\w*|<yaml[^>]*>", r"src/typed/\w+\.[ch]$"),
    ("libpinyin", r"\bpinyin_\w+_t\b|<pinyin[^>]*>", r"src/entry/\w+\.[ch]$"),
    ("zinnia", r"\bzinnia_\w+|<zinnia[^>]*>", r"src/entry/\w+\.[ch]$"),
    ("espeak-ng", r"\b(?:espeak|EE)_\w+|<espeak[^>]*>", r"src/speech/voice\.[ch]$"),
    ("libopusenc", r"\b(?:ope|OPE)_\w+|<opusenc[^>]*>", r"src/speech/opus\.[ch]$"),
    ("libjpeg", r"\bjpeg_\w+\s*\(|<jpeglib[^>]*>", r"src/picture/jpeg\.c$"),
    ("libunibreak", r"\bset_linebreaks\w*|<linebreak[^>]*>", r"src/ui/text\w*\.[ch]$"),
]


@check("libraries",
       bad=[{"src/store/apply.c": "static sqlite3_stmt *statement;\n"},
            {"src/hub/db.c": "#include <sqlite3.h>\n"},
            {"src/ui/widget.c": "void f(void)\n{\n    SDL_Delay(1);\n}\n"},
            {"src/screens/app.c": "#include <SDL2/SDL.h>\n"},
            {"src/sync/merge.c": "#include <sodium.h>\n"},
            {"src/store/due.c": "void f(void)\n{\n    crypto_generichash(0);\n}\n"},
            {"src/sync/client.c": "#include <curl/curl.h>\n"},
            {"src/screens/form.c": "#include <pinyin.h>\n"},
            {"src/screens/form.c": "zinnia_recognizer_t *recognizer;\n"},
            {"src/hub/step.c": "#include <microhttpd.h>\n"},
            {"src/hub/http.c": "#include <gnutls/gnutls.h>\n"},
            {"src/screens/app.c": "#include <espeak-ng/speak_lib.h>\n"},
            {"src/screens/note.c": "#include <opusenc.h>\n"}],
       good=[{"src/db/db.c": "#include <sqlite3.h>\nsqlite3 *db;\n",
              "src/store/apply.c": "/* sqlite3 */ const char *a = \"sqlite3\";\n",
              "src/render/text.c": "#include <SDL2/SDL.h>\n",
              "src/shell/shell.c": "SDL_Event event;\n",
              "src/trust/keys.c": "#include <sodium.h>\n"}])
def libraries(tree):
    problems = []
    for source in tree.c("src"):
        text = source.bare
        for name, pattern, home in LIBRARIES:
            if not re.match(home, source.path):
                problems += [source.says(line, f"{name} does not belong here: {m[0].strip()}")
                             for line, m in source.find(pattern, text)]
    return problems


# What reaches for a clock, chance, a file, a socket or a thread.
OUTSIDE_HEADERS = re.compile(
    r"<(time|sys/.*|pthread|threads|stdatomic|fcntl|unistd|dirent|poll|netdb|netinet/.*|arpa/.*"
    r"|signal|spawn|semaphore|mqueue|termios)\.h>|\"base/file\.h\"")
OUTSIDE_CALLS = (r"(?<![\w.>])(" + "|".join("""
    time clock clock_gettime gettimeofday timespec_get nanosleep clock_nanosleep sleep usleep
    rand srand rand_r random srandom drand48 getrandom getentropy arc4random\\w*
    fopen fdopen freopen fclose fread fwrite fgets fputs fputc fgetc getc putc getline fprintf printf
    puts putchar perror scanf fscanf fflush fseek tmpfile remove rename open openat creat close read
    write pread pwrite stat fstat lstat unlink mkdir rmdir opendir readdir mmap fsync ftruncate
    socket connect bind listen accept send sendto recv recvfrom select poll epoll_\\w+ getaddrinfo
    pthread_\\w+ thrd_\\w+ mtx_\\w+ cnd_\\w+ fork exec[lv]\\w* popen getenv setenv signal sigaction
    """.split()) + r")\s*\(")


@check("purity",
       bad=[{"src/domain/a.c": "int f(void)\n{\n    return (int)time(NULL);\n}\n"},
            {"src/sync/a.c": "#include <pthread.h>\n"},
            {"src/ui/a.c": "#include <sys/socket.h>\n"},
            {"src/ui/a.c": '#include "base/file.h"\n'},
            {"src/domain/a.c": "int f(void)\n{\n    return random ();\n}\n"},
            {"src/sync/a.c": "void f(void)\n{\n    pthread_mutex_lock(0);\n}\n"},
            {"src/ui/text.c": "void f(void)\n{\n    fopen(0, 0);\n}\n"}],
       good=[{"src/sync/a.c": "void f(void)\n{\n    env->random(env->ctx, out, 4);\n}\n",
              "src/domain/a.c": "/* time(NULL) */ int due_time(int t);\n",
              "src/render/render.c": "#include <time.h>\n",
              "src/hub/a.c": "#include <pthread.h>\n"}])
def purity(tree):
    """No clock, chance, file, socket or thread in domain, sync and ui."""
    problems = []
    for source in tree.c("src/domain", "src/sync", "src/ui"):
        for m in INCLUDE.finditer(source.code):
            if OUTSIDE_HEADERS.search(m[0]):
                problems.append(source.says(source.line_of(m.start(1)), f"{m[0]} leads outside"))
        problems += [source.says(line, f"{m[1]} leads outside")
                     for line, m in source.find(OUTSIDE_CALLS, source.bare)]
    return problems


# What stands beside the sources, and what git and the build keep there.
TOP = set("""src assets fonts kiosk-config tests CMakeLists.txt README.md yizhan LICENSE
    CMakePresets.json .gitignore .git-blame-ignore-revs .clang-format .clang-tidy .ci build .git""".split())


@check("top",
       bad=[{"src/a.c": "", "--help/home.png": ""}, {"notes.md": ""}],
       good=[{"src/a.c": "", "README.md": "", ".ci/run": "", "build/bench.json": ""}])
def top(tree):
    """Nothing in the checkout's top folder but what the layout names."""
    return [f"{entry.name}: stands in the top folder, where only the layout's parts belong"
            for entry in sorted(tree.root.iterdir()) if entry.name not in TOP]
