"""Which folder may use which: the layers, outside libraries, and code that must stay pure."""
import re
from collections import defaultdict

from circles import circles, uses
from tree import INCLUDE, check

# A shared layer may use the layers before it. A program may use all of them, but no other program.
SHARED = ["base", "lib", "core", "features", "service"]
PROGRAMS = ["kiosk", "hub", "ctl"]
MAY_USE = ({layer: set(SHARED[:i + 1]) for i, layer in enumerate(SHARED)}
           | {program: {*SHARED, program} for program in PROGRAMS})


def layer_of(path):
    return path.split("/")[1]


def folder_of(path):
    return path.rpartition("/")[0]


def dependencies(tree):
    """Yields (source, line, path) for each header that a source includes, and for each C file
    whose functions or objects it names."""
    sources = tree.c("src")
    named = uses([source for source in sources if source.path.endswith(".c")])
    for source in sources:
        yield from ((source, line, "src/" + name)
                    for line, quote, name in source.includes if quote == '"')
        yield from ((source, 1, path) for path in sorted(named[source.path]))


@check("layers",
       bad=[{"src/core/store/a.c": '#include "features/care/care.h"\n'},
            {"src/base/a.h": '#include "lib/ui/text.h"\n'},
            {"src/lib/ui/a.c": '#include "core/domain/op.h"\n'},
            {"src/features/care/a.c": '#  include   "service/sync/client.h"\n'},
            {"src/service/sync/a.c": '#include "hub/serve/routes.h"\n'},
            {"src/hub/a.c": '#include "kiosk/app/app.h"\n'},
            {"src/base/a.c": '#include "str.h"\n'},
            {"src/base/a.c": '#include "base/../core/domain/op.h"\n'},
            {"src/extra/a.c": '#include "base/str.h"\n'},
            {"src/core/store/a.c": "int g(void);\nint f(void)\n{\n    return g();\n}\n",
             "src/features/care/b.c": "int g(void)\n{\n    return 1;\n}\n"}],
       good=[{"src/service/sync/a.c": '#include "core/crypto/keys.h"\n#include "service/b.h"\n',
              "src/kiosk/a.c": '#include "features/care/care.h"\n#include <string.h>\n',
              "src/base/a.c": '/* #include "kiosk/app/app.h" */\n'}])
def layers(tree):
    """A file uses only its own layer and the layers below it."""
    problems = [source.says(1, f"src/{layer_of(source.path)} is not one of the eight folders")
                for source in tree.c("src") if layer_of(source.path) not in MAY_USE]
    for source, line, path in dependencies(tree):
        layer = layer_of(source.path)
        if ".." in path or layer_of(path) not in MAY_USE:
            problems.append(source.says(line, f"write the path of “{path[4:]}” from src on"))
        elif layer_of(path) not in MAY_USE.get(layer, MAY_USE):
            problems.append(source.says(line, f"{layer} may not use {path}"))
    return problems


@check("cycles",
       bad=[{"src/features/care/a.c": '#include "features/wall/b.h"\n',
             "src/features/wall/b.h": '#include "features/teams/c.h"\n',
             "src/features/teams/c.h": '#include "features/care/a.h"\n'},
            {"src/hub/a.c": '#include "hub/web/b.h"\nint g(void)\n{\n    return 1;\n}\n',
             "src/hub/web/b.c": "int g(void);\nint f(void)\n{\n    return g();\n}\n"}],
       good=[{"src/features/care/a.c": '#include "features/wall/b.h"\n',
              "src/features/wall/b.h": '#include "features/wall/c.h"\n',
              "src/features/wall/c.h": '#include "features/wall/b.h"\n'}])
def cycles(tree):
    """Folders do not use each other in a cycle."""
    graph, example = defaultdict(set), {}
    for source, line, path in dependencies(tree):
        graph[folder_of(source.path)].add(folder_of(path))
        example.setdefault((folder_of(source.path), folder_of(path)),
                           source.says(line, "uses " + path))
    return ["\n    ".join(["these folders form a cycle: " + " ".join(cycle)]
                          + [example[a, b] for a in cycle for b in cycle
                             if a != b and b in graph[a]])
            for cycle in circles(graph)]


READMES = {f"src/{layer}/README.md": "`a`\n" for layer in MAY_USE}


@check("readmes",
       bad=[{f"src/{layer}/README.md": "a\n" for layer in SHARED},
            READMES | {"src/hub/b/c.c": ""}],
       good=[READMES | {"src/hub/a/c.c": ""}])
def readmes(tree):
    """Each of the eight folders says what belongs in it, and a README names all its subfolders."""
    problems = [f"src/{layer} has no README.md" for layer in MAY_USE
                if not tree.files(f"src/{layer}/README.md")]
    for readme in tree.files("src/**/README.md"):
        text = readme.read_text(encoding="utf-8")
        problems += [f"{tree.path(readme)} does not name `{folder.name}`"
                     for folder in sorted(readme.parent.iterdir())
                     if any(folder.glob("**/*.[ch]")) and f"`{folder.name}`" not in text]
    return problems


# A library, the names by which it shows in C, and the only files that may know it.
LIBRARIES = [
    ("SQLite", r"\bsqlite3\w*", r"src/lib/sqlite/\w+\.[ch]$"),
    ("libpq", r"\bPG(?:conn|result)\b|<libpq[^>]*>", r"src/lib/postgres/\w+\.[ch]$"),
    ("SDL", r"\bSDL_\w+|<SDL[^>]*>", r"src/(lib/render/\w+|kiosk/(audio/|window/)?\w+)\.[ch]$"),
    ("SDL2_ttf", r"\bTTF_\w+|<SDL2/SDL_ttf[^>]*>", r"src/lib/render/type\.c$"),
    ("FreeType", r"\bFT_\w+|<ft2build[^>]*>", r"src/(ctl/content/glyphs|lib/render/ideograph)\.c$"),
    ("libsodium", r"\b(?:sodium|crypto|randombytes)_\w+|<sodium[^>]*>",
     r"src/(core/crypto/\w+|base/(wipe|str|base64)|lib/messaging/signature)\.[ch]$"),
    ("libmicrohttpd", r"\bMHD_\w+|<microhttpd[^>]*>", r"src/hub/http/\w+\.[ch]$"),
    ("GnuTLS", r"\bgnutls_\w+|<gnutls[^>]*>", r"src/hub/(tls/\w+|sensors/signature)\.[ch]$"),
    ("libcurl", r"\bcurl_\w+|\bCURL\w*|<curl/[^>]*>",
     r"src/(kiosk/(link/\w+|state|start|shell|main)|lib/transport/\w+)\.[ch]$"),
    ("libqrencode", r"\bQRcode\w*|<qrencode[^>]*>", r"src/(lib/printer/\w+|lib/render/\w+|hub/html/code|ctl/common/code)\.[ch]$"),
    ("libyaml", r"\byaml_(?:parser|event|token)\w*|<yaml[^>]*>", r"src/core/parse/\w+\.[ch]$"),
    ("libpinyin", r"\bpinyin_\w+_t\b|<pinyin[^>]*>", r"src/lib/ime/\w+\.[ch]$"),
    ("zinnia", r"\bzinnia_\w+|<zinnia[^>]*>", r"src/lib/ime/\w+\.[ch]$"),
    ("espeak-ng", r"\b(?:espeak|EE)_\w+|<espeak[^>]*>", r"src/lib/speech/voice\.[ch]$"),
    ("libvorbisfile", r"\bOggVorbis_\w+|<vorbis/[^>]*>", r"src/lib/speech/syllables\.c$"),
    ("libsonic", r"\bsonicStream\b|<sonic[^>]*>", r"src/lib/speech/syllables\.c$"),
    ("libopusenc", r"\b(?:ope|OPE)_\w+|<opusenc[^>]*>", r"src/lib/speech/opus\.[ch]$"),
    ("libjpeg", r"\bjpeg_\w+\s*\(|<jpeglib[^>]*>", r"src/lib/image/jpeg\.c$"),
    ("libstemmer", r"\bsb_stemmer_\w+|<libstemmer[^>]*>", r"src/service/search/words\.c$"),
    ("libunibreak", r"\bset_linebreaks\w*|<linebreak[^>]*>", r"src/lib/ui/text\w*\.[ch]$"),
]


@check("libraries",
       bad=[{"src/core/store/ops/apply.c": "static sqlite3_stmt *statement;\n"},
            {"src/hub/db.c": "#include <sqlite3.h>\n"},
            {"src/lib/ui/widget.c": "void f(void)\n{\n    SDL_Delay(1);\n}\n"},
            {"src/kiosk/screens/app.c": "#include <SDL2/SDL.h>\n"},
            {"src/service/sync/merge.c": "#include <sodium.h>\n"},
            {"src/core/store/ops/due.c": "void f(void)\n{\n    crypto_generichash(0);\n}\n"},
            {"src/service/sync/client.c": "#include <curl/curl.h>\n"},
            {"src/kiosk/screens/form.c": "#include <pinyin.h>\n"},
            {"src/kiosk/screens/form.c": "zinnia_recognizer_t *recognizer;\n"},
            {"src/service/engine/step.c": "#include <microhttpd.h>\n"},
            {"src/hub/http/http.c": "#include <gnutls/gnutls.h>\n"},
            {"src/kiosk/screens/app.c": "#include <espeak-ng/speak_lib.h>\n"},
            {"src/kiosk/screens/note.c": "#include <opusenc.h>\n"}],
       good=[{"src/lib/sqlite/db.c": "#include <sqlite3.h>\nsqlite3 *db;\n",
              "src/core/store/ops/apply.c": "/* sqlite3 */ const char *a = \"sqlite3\";\n",
              "src/lib/render/text.c": "#include <SDL2/SDL.h>\n",
              "src/kiosk/shell.c": "SDL_Event event;\n",
              "src/core/crypto/keys.c": "#include <sodium.h>\n"}])
def libraries(tree):
    problems = []
    for source in tree.c("src"):
        text = source.bare
        # Searching each name once, written as a call, is much faster than searching the text.
        names = "(".join(set(re.findall(r"<[\w/.-]+>|\w+", text))) + "("
        for name, pattern, home in LIBRARIES:
            if not re.match(home, source.path) and re.search(pattern, names):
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
       bad=[{"src/core/domain/a.c": "int f(void)\n{\n    return (int)time(NULL);\n}\n"},
            {"src/service/sync/a.c": "#include <pthread.h>\n"},
            {"src/features/lending/rules.c": "#include <time.h>\n"},
            {"src/lib/ui/a.c": "#include <sys/socket.h>\n"},
            {"src/lib/ui/a.c": '#include "base/file.h"\n'},
            {"src/core/domain/a.c": "int f(void)\n{\n    return random ();\n}\n"},
            {"src/service/sync/a.c": "void f(void)\n{\n    pthread_mutex_lock(0);\n}\n"},
            {"src/lib/ui/text.c": "void f(void)\n{\n    fopen(0, 0);\n}\n"}],
       good=[{"src/service/sync/a.c": "void f(void)\n{\n    env->random(env->ctx, out, 4);\n}\n",
              "src/core/domain/a.c": "/* time(NULL) */ int due_time(int t);\n",
              "src/lib/render/render.c": "#include <time.h>\n",
              "src/hub/a.c": "#include <pthread.h>\n"}])
def purity(tree):
    """No clock, chance, file, socket or thread in domain, sync, ui and the rules of features."""
    problems = []
    for source in (tree.c("src/core/domain", "src/service/sync", "src/lib/ui")
                   + [source for source in tree.c("src/features") if "/rules" in source.path]):
        for m in INCLUDE.finditer(source.code):
            if OUTSIDE_HEADERS.search(m[0]):
                problems.append(source.says(source.line_of(m.start(1)), f"{m[0]} leads outside"))
        problems += [source.says(line, f"{m[1]} leads outside")
                     for line, m in source.find(OUTSIDE_CALLS, source.bare)]
    return problems


# What stands beside the sources, and what git and the build keep there.
TOP = set("""src assets fonts kiosk-config tests CMakeLists.txt README.md yizhan LICENSE
    CMakePresets.json .gitignore .git-blame-ignore-revs .clang-format .clang-tidy .flake8 .ci .github
    .dockerignore .gitattributes .python-version build .git""".split())


@check("top",
       bad=[{"src/a.c": "", "--help/home.png": ""}, {"notes.md": ""}],
       good=[{"src/a.c": "", "README.md": "", ".ci/run": "", "build/bench.json": "",
              "b/CMakeCache.txt": ""}])
def top(tree):
    """Nothing in the checkout's top folder but what the layout names."""
    return [f"{entry.name}: stands in the top folder, where only the layout's parts belong"
            for entry in sorted(tree.root.iterdir())
            if entry.name not in TOP and not (entry / "CMakeCache.txt").exists()]
