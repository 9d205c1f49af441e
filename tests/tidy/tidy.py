#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The rules of the tree that no compiler checks: layers, banned words, nothing missing, nothing left over.

Usage: tidy.py ROOT. Prints one line per complaint (place, rule) and exits 1 if there is any. The length of functions is
clang-tidy's (readability-function-size).
"""

import os
import re
import sys

SKIPPED_FOLDERS = {".git", "build", "out", "__pycache__"}
PRODUCT = ("core/", "netlink/", "plugins/", "ocf-compat/")

DISTRIBUTIONS = "core/base/distributions.h"
OF_A_DISTRIBUTION = re.compile(
    r"/etc/(default|sysconfig|httpd|mysql|my\.cnf|redis|pki|ssl)\b|/(run|var/log|var/lib)/(httpd|mysqld|mariadb|postgresql)\b"
    r"|/var/log/(corosync|cluster(?!-)|messages|syslog)\b|/lib64\b|-linux-gnu|/iproute2\b|/usr/lib(exec)?/(pacemaker|heartbeat)\b"
    r"|\b(apache2|www-data|dpkg|apt-get|rpm -|(httpd|ssh|sshd)\.service|s?bin/httpd)")

# The directories that a directory may include besides itself. A directory that is missing here fails the test.
BASE, VALUES = ["core/base"], ["core/base", "core/model", "core/agent"]
CIB = VALUES + ["core/cib"]
DECISIONS = CIB + ["core/scheduler", "core/fencing", "core/planner", "core/healing", "core/records"]
TEXT = DECISIONS + ["core/ipc", "core/cib_edit", "core/forecast", "core/report"]
OS = ["core/timer", "core/os"]
PARTS = OS + ["core/cib_store", "core/corosync_conf", "core/membership", "core/executor", "core/remote_key"]
NODE = DECISIONS + PARTS + ["core/controller", "core/ipc", "core/node"]
# The directories of the `mainstay` command. Each may include those before it.
COMMAND = ("core/client/", "core/hosts/", "core/agent_kit/", "core/procedures/", "core/commands/", "core/crm_tools/", "core/cli/")
BELOW_COMMAND = TEXT + PARTS + ["core/history", "core/operations", "core/api", "core/config_yaml", "ocf-compat"]
LAYERS = {
    "core/base": [],
    "core/http": BASE,
    "core/agent": BASE,
    "core/remote_key": BASE,
    "core/model": BASE + ["core/agent"],
    "core/cib": VALUES,
    "core/cib_store": CIB,
    "core/scheduler": CIB,
    "core/fencing": CIB + ["core/scheduler"],
    "core/planner": CIB,
    "core/healing": CIB + ["core/scheduler"],
    "core/records": BASE,
    "core/timer": VALUES,
    "core/os": BASE + ["core/timer"],
    "core/controller": DECISIONS,
    "core/ipc": CIB + ["core/fencing"],
    "core/corosync_conf": VALUES,
    "core/membership": VALUES + OS,
    "core/cib_edit": CIB + ["core/scheduler", "core/ipc"],
    "core/config_yaml": CIB + ["core/cib_edit", "core/ipc"],
    "core/forecast": DECISIONS + ["core/cib_edit"],
    "core/report": TEXT,
    "core/history": TEXT,
    "core/operations": TEXT,
    "core/metrics": TEXT,
    "core/executor": VALUES + OS + ["core/http", "core/remote_key", "core/ipc", "core/corosync_conf", "ocf-compat"],
    "core/alerts": CIB + OS,
    "core/node": NODE + ["core/alerts", "core/metrics", "core/history"],
    "core/daemon": NODE,
    "core/remote": NODE + ["core/daemon"],
    "core/api": VALUES + OS + ["core/http", "core/ipc"],
    **{path[:-1]: BELOW_COMMAND + [lower[:-1] for lower in COMMAND[:index]] for index, path in enumerate(COMMAND)},
    "netlink": BASE,
    "ocf-compat": ["core/base", "core/agent"],
    "plugins": ["core/base", "core/http", "core/agent", "netlink"],
}

# Each subdirectory may include itself and those before it. "" are the directory's own files.
ROOMS = {
    "core/scheduler": ["read", "place", "act", ""],
    "core/report": ["", "status", "config", "plan", "ui"],
    "core/controller": ["wire", "replica", "context", "local", "quorum", "storage", "clients", "transition", "fencing", "remote", "data",
                        "dc", "departure", "join", "handlers", ""],
    "core/executor": ["", "host"],
    "core/os": ["", "linux"],
    "core/api": ["transport", "session", "server", ""],
}

# In which product folders a costly or telling library header may be seen, also by way of our own headers.
LIBRARIES = {
    r"pugixml\.hpp": ("core/cib/", "core/scheduler/", "core/report/", "core/fencing/", "core/cib_edit/", *COMMAND,
                      "core/forecast/", "core/healing/", "core/history/", "core/operations/",
                      "core/alerts/", "core/metrics/", "ocf-compat/", "core/controller/transition/scheduler.cpp", "core/config_yaml/",
                      "core/cib_store/former_secrets.cpp"),
    r"yaml-cpp/.*": ("core/config_yaml/yaml_parser.cpp",),
    r"boost/asio.*": ("core/os/linux/", "core/executor/host/", "core/daemon/", "core/ipc/", "core/metrics/connection.cpp",
                      "core/http/client.cpp", "core/api/", *COMMAND, "core/remote/", "plugins/"),
    # The node and its parts reach the operating system only through interfaces, so that the simulation can run them.
    r"fcntl\.h|poll\.h|sys/(socket|stat|wait|ioctl|inotify)\.h": (
        "core/base/", "core/http/", "core/os/linux/", "core/agent/", "core/remote_key/", "core/cib_store/cib_store.cpp", "core/executor/host/",
        "core/membership/corosync_main.cpp", "core/ipc/", "core/metrics/main.cpp", "core/metrics/connection.cpp",
        "core/alerts/agent_main.cpp", "core/daemon/",
        "core/remote/", "core/corosync_conf/", "core/api/", *COMMAND, "netlink/", "plugins/", "ocf-compat/"),
    r"boost/asio/ssl.*": ("core/api/transport/",),
    r"boost/beast.*": ("core/http/client.cpp", "core/api/transport/", "core/metrics/connection.cpp"),  # one client, and the servers
    r"openssl/.*": ("core/http/", "core/remote/tls_link.cpp", "core/api/transport/", "plugins/fence_redfish/"),
    r"security/pam.*": ("core/api/session/password",),
    r"boost/dll.*": ("core/executor/host/",),
    r"sdbus-c\+\+/.*": ("plugins/",),
    r"CLI/.*": ("core/base/",),
    r"corosync/.*": ("core/membership/",),
}

# One reader computes the value of a setting. Other code may only create an nvpair, or edit or print one particular set.
READS_NVPAIR = re.compile(r'(?<!append_child\()"nvpair"|[/"]nvpair[\[/]|/nvpair"')
MAY_READ_NVPAIRS = (
    "core/cib/", "core/cib_edit/", "core/config_yaml/", "core/report/config/",
    "core/forecast/xml_edits.h", "core/crm_tools/injections.cpp",  # They edit a copy for a simulation.
    "core/fencing/watchdog_record.cpp",  # It has a set of its own.
    "core/hosts/secrets.cpp", "core/cib_store/former_secrets.cpp")  # They handle every placeholder.
MAY_EVALUATE_SETS = ("core/cib/", "core/scheduler/read/")
REPLICATED_SETTINGS = "core/controller/replica/replicated_cib.h"

MAX_GUIDE_WORDS = 40_000

# (what, pattern on the code without comments and strings, folders where it is allowed)
BANNED = [
    ("the clock is read only where time enters", r"\b(steady_clock|high_resolution_clock)::now\b",
     (*COMMAND, "core/executor/host/", "core/os/linux/asio_loop", "core/api/server/gate_main.cpp",
      "core/api/session/session_main.cpp", "core/api/transport/connections.cpp", "core/ipc/daemon_client.cpp",
      "core/metrics/connection.cpp", "core/metrics/queries.cpp",
      "core/api/transport/host_client.cpp", "core/http/connection.cpp",
      "core/base/process.cpp", "core/membership/corosync_main.cpp", "plugins/", "ocf-compat/",
      "core/agent/mainstay_agent_descriptor.h", "core/agent/mainstay_agent_values.h", "tests/unit/agent/tools_test.cpp",
      "tests/component/", "tests/bench/", "tests/lab/", "tests/unit/plugins/")),
    ("sleeping instead of waiting for an event", r"\b(sleep|usleep|nanosleep|sleep_for|sleep_until)\s*\(",
     # No event exists for a random retry delay, for a route that returns with its link, for a server's readiness, for a
     # replica's progress, or for the end of whatever made a stop fail.
     ("core/client/cib_access.cpp", "plugins/shared/network/outage.cpp", "plugins/shared/power/", "plugins/fence_ipmilan/",
      "plugins/controld/", "core/executor/host/health_checks.cpp", "core/executor/host/stop_repetition.cpp",
      "plugins/shared/partial/socket.cpp", "tests/component/", "tests/lab/")),
    ("rand() instead of a seeded generator", r"\b(s?rand|drand48)\s*\(", ()),
    ("coroutines", r"\bco_(await|yield|return)\b", ()),
    ("threads", r"\bstd::(thread|jthread|async)\b|\bpthread_create\b",
     ("core/executor/host/", "core/os/linux/asio_loop.", "core/api/transport/connections.cpp", "core/api/transport/host_client.cpp",
      "plugins/", "tests/")),
    ("a shell as a helper", r"\b(system|popen)\s*\(", ("tests/",)),
    ("fork in a large process: posix_spawn", r"(?<![\w.>])v?fork\s*\(",
     # An agent host is small, and posix_spawn can neither detach a service nor set a parent-death signal.
     # mainstay-metrics is small before its queries, and an exec would double the time of a load balancer's check.
     # mainstay-session is small, and its child keeps the privileges that it drops.
     ("core/agent/mainstay_agent_program.h", "core/agent/mainstay_agent_service.h", "core/remote/container_init.cpp",
      "core/metrics/main.cpp", "core/metrics/connection.cpp", "core/api/session/account_watch.cpp", "tests/")),
    ("another way to start a process: start_child()", r"\bposix_spawnp?\b", ("core/base/child_process.cpp", "tests/")),
    ("another parser of numbers: core/base/number.h", r"\bfrom_chars\b",
     # The installed headers must stand alone. The other files are those of 0.1.0.
     ("core/base/number.h", "core/agent/mainstay_agent_", "tests/", 
      "core/agent/agent_call.cpp", "core/cib/document.cpp", "core/cib/duration.cpp", "core/cib/history.cpp", "core/cib/value_kind.cpp",
      "netlink/route_names.cpp", "ocf-compat/environment.cpp", "ocf-compat/metadata_parser.cpp",
      "plugins/apache/installation.cpp", "plugins/delay/delay_agent.cpp", "plugins/dummy/pacemaker_dummy.cpp",
      "plugins/filesystem/settings.cpp", "plugins/filesystem/users.cpp", "plugins/ipaddr2/settings.cpp", "plugins/ipsrcaddr/settings.cpp",
      "plugins/route/route_agent.cpp", "plugins/stateful/stateful_agent.cpp")),
    ("using namespace std", r"\busing\s+namespace\s+std\s*;", ()),
    ("raw new", r"(?<!operator )(?<!\()\bnew\s+[A-Za-z_:]", ("core/agent/",)),
    ("raw delete", r"(?<!operator )\bdelete\b\s*(\[\s*\])?\s*[A-Za-z_]", ("core/agent/",)),
]
# Terms that users must not see in docs and messages, each with its replacement.
PRIVATE_TERMS = {
    r"anew": "again", r"anyhow": "anyway", r"mends": "recovers, fixes", r"kept aside": "saved as a backup",
    r"stood still": "was stalled", r"wants (a|an|one)": "requires", r"is there(?=:)": "is online, exists",
    r"small commands?": "Pacemaker's command-line tools", r"folders?": "directory", r"patience": "timeout",
    r"complain(s|ts?)?": "error, warning", r"cluster engine": "corosync", r"somebody|whoever": "the subject's name",
    r"without a word": "unexpectedly", r"host by host": "rolling upgrade", r"fencings": "fencing operations",
}
MACHINE_PATH = re.compile(r'"[^"\n]*(/work/|/tmp/|/home/)')


class Tree:
    """Every file below the root, read once."""

    def __init__(self, root):
        self.root = root
        self.texts = {}
        self.folders = set()
        for folder, names, files in os.walk(root):
            names[:] = [n for n in names if n not in SKIPPED_FOLDERS]
            here = os.path.relpath(folder, root)
            self.folders.add("" if here == "." else here)
            for name in files:
                path = os.path.normpath(os.path.join(here, name))
                if os.path.islink(os.path.join(root, path)):
                    continue
                with open(os.path.join(root, path), "rb") as file:
                    data = file.read()
                if b"\0" not in data:
                    self.texts[path] = data.decode("utf-8", "replace")

    def matching(self, pattern):
        return {p: t for p, t in sorted(self.texts.items()) if re.search(pattern, p)}


def without_comments(text, keep_strings):
    """C++ text with comments (and the insides of strings) blanked, line numbers unchanged."""
    pattern = r'R"([^()\s\\]{0,16})\(.*?\)\1"|//[^\n]*|/\*.*?\*/|"(?:\\.|[^"\\\n])*"|(?<!\w)\'(?:\\.|[^\'\\\n])+\''

    def blank(match):
        found = match.group(0)
        if found[0] != "/" and keep_strings:
            return found
        return re.sub(r"[^\n]", " ", found) if found[0] == "/" else '""' + "\n" * found.count("\n")

    return re.sub(pattern, blank, text, flags=re.S)


def line_of(text, offset):
    return text.count("\n", 0, offset) + 1


def layer_of(path):
    parts = path.split("/")
    return "/".join(parts[:2]) if parts[0] == "core" else parts[0]


def room_of(path):
    """The place of a file among the rooms of its folder."""
    rooms, parts = ROOMS.get(layer_of(path), [""]), path.split("/")
    return rooms.index(parts[2] if len(parts) > 3 and parts[2] in rooms else "")


def plugin_of(path):
    """The plugin's folder that a file belongs to; None outside of plugins. They share by `shared` alone."""
    parts = path.split("/")
    return parts[1] if parts[0] == "plugins" and len(parts) > 2 else None


def check_layers(tree):
    for path, text in tree.matching(r"\.(h|cpp)$").items():
        if not path.startswith(PRODUCT):
            continue
        own = layer_of(path)
        if own not in LAYERS:
            yield path, 1, f"folder {own} is not in the layer table"
            continue
        for match in re.finditer(r'^\s*#\s*include\s+(["<])([^">]+)[">]', text, re.M):
            quoted, header = match.group(1) == '"', match.group(2)
            line = line_of(text, match.start())
            if quoted:
                if header not in tree.texts and header + ".in" not in tree.texts:
                    yield path, line, f'"{header}" is no path from the root of the tree'
                elif layer_of(header) not in LAYERS[own] + [own]:
                    yield path, line, f"{own} may not include {layer_of(header)}"
                elif own == "plugins" and plugin_of(header) not in ("shared", plugin_of(path), None):
                    yield path, line, f"{os.path.dirname(path)} may not include {os.path.dirname(header)}"
                elif layer_of(header) == own and room_of(header) > room_of(path):
                    yield path, line, f"{os.path.dirname(path)} may not include {os.path.dirname(header)}"
            seen = re.findall(r"^\s*#\s*include\s+<([^>]+)>", tree.texts.get(header, ""), re.M) if quoted else [header]
            for library, allowed in LIBRARIES.items():
                if not path.startswith(allowed):
                    for name in (n for n in seen if re.fullmatch(library, n)):
                        yield path, line, f"<{name}> is only for {', '.join(allowed)}"


def check_words(tree):
    for path, text in tree.matching(r"\.(h|cpp)$").items():
        code = without_comments(text, keep_strings=False)
        for what, pattern, allowed in BANNED:
            if path.startswith(allowed):
                continue
            for match in re.finditer(pattern, code):
                yield path, line_of(code, match.start()), f"banned: {what} ({match.group(0).strip()})"
        # ClusterMon has the default paths of Pacemaker's script.
        if path.startswith(PRODUCT) and not path.startswith("plugins/clustermon/"):
            for match in MACHINE_PATH.finditer(without_comments(text, keep_strings=True)):
                yield path, line_of(text, match.start()), f"path of one machine: {match.group(0)}"
    for path, text in tree.matching(r"(\.(h|cpp|py|cmake)|CMakeLists\.txt)$").items():
        if path.startswith("tests/tidy/"):
            continue
        for match in re.finditer(r"\b(TODO|FIXME|XXX)\b(?!\s*\(?#\d+)", text):
            yield path, line_of(text, match.start()), f"{match.group(1)} without the number of an issue"


def check_distributions(tree):
    for path, text in tree.matching(r"\.(h|cpp|sh|js)$").items():
        if path.startswith(PRODUCT) and path != DISTRIBUTIONS:
            code = re.sub(r"(?m)^\s*#.*$", "", text) if path.endswith(".sh") else without_comments(text, keep_strings=True)
            for match in OF_A_DISTRIBUTION.finditer(code):
                yield path, line_of(code, match.start()), f"{match.group(0)} differs between distributions: use {DISTRIBUTIONS}"


def check_settings_readers(tree):
    for path, text in tree.matching(r"^core/.*\.(h|cpp)$").items():
        code = without_comments(text, keep_strings=True)
        if not path.startswith(MAY_READ_NVPAIRS):
            for match in READS_NVPAIR.finditer(code):
                yield path, line_of(code, match.start()), "reads an nvpair: get the effective value from core/cib/settings.h"
        if not path.startswith(MAY_EVALUATE_SETS):
            for match in re.finditer(r"\b(read_blocks|read_properties|typed_properties)\(", code):
                yield path, line_of(code, match.start()), "evaluates sets: get the effective value from core/cib/settings.h"
        if path.startswith("core/controller/replica/") and path != REPLICATED_SETTINGS:
            for match in re.finditer(r"\bcib::Settings( \w+)?[({](?!\)|LocalTime )", code):
                yield path, line_of(code, match.start()), f"reads settings at this node's time: use {REPLICATED_SETTINGS}"


def check_first_lines(tree):
    for path, text in tree.matching(r"(\.(h|cpp|py|sh|cmake|service)|CMakeLists\.txt)$").items():
        lines = text.split("\n")
        first = 1 if lines[0].startswith("#!") else 0
        if not re.match(r"(//|#) SPDX-License-Identifier: Apache-2\.0$", lines[first] if first < len(lines) else ""):
            yield path, first + 1, "first line must be: SPDX-License-Identifier: Apache-2.0"
        elif path.endswith(".h") or (path.endswith(".cpp") and path[:-3] + "h" not in tree.texts
                                     and not path.startswith("tests/unit/")):
            if len(lines) < 2 or not lines[1].startswith("// "):
                yield path, 2, "after the SPDX line a file says what it is"


def check_readmes(tree):
    for folder in sorted(tree.folders):
        top = folder.split("/")[0]
        depth = folder.count("/")
        if top not in ("core", "netlink", "ocf-compat", "plugins", "tests", "packaging") or depth > 1:
            continue
        if not any(re.fullmatch(re.escape(folder) + r"/([^/]+\.(h|cpp|py)|CMakeLists\.txt)", path) for path in tree.texts):
            continue
        readme = os.path.join(folder, "README.md")
        if not tree.texts.get(readme, "").strip():
            yield folder, 1, "no README.md, or an empty one"


def with_loops_expanded(code):
    """CMake text in which the body of `foreach(x a b)` stands once for each of a and b."""
    def expand(match):
        names = match.group(2).split()
        return "\n".join(match.group(3).replace("${" + match.group(1) + "}", name) for name in names)

    return re.sub(r"foreach\((\w+)((?:\s+(?!IN\b)[\w.-]+)+)\)(.*?)endforeach\(\)", expand, code, flags=re.S)


def check_unused(tree):
    named = set()
    for path, text in tree.matching(r"CMakeLists\.txt$").items():
        folder = os.path.dirname(path)
        code = with_loops_expanded(re.sub(r"#[^\n]*", "", text))
        for match in re.finditer(r"[\w./${}+-]+\.cpp\b(?!\.in)", code):
            source = match.group(0)
            source = re.sub(r"\$\{(CMAKE|PROJECT|mainstay)_SOURCE_DIR\}/", "/", source)
            source = source.replace("${CMAKE_CURRENT_SOURCE_DIR}/", "")
            if "${" in source:
                continue
            target = source[1:] if source.startswith("/") else os.path.normpath(os.path.join(folder, source))
            named.add(target)
            if target not in tree.texts:
                yield path, line_of(code, match.start()), f"{source} does not exist"
    for path in tree.matching(r"\.cpp$"):
        if path not in named:
            yield path, 1, "in no CMakeLists.txt"
    included = set()
    for path, text in tree.matching(r"\.(h|cpp)$|^tests/mutation/mutants\.py$").items():
        included.update(re.findall(r'#\s*include\s+"([^"]+)"', text))
    for path, text in tree.matching(r"\.cmake$").items():
        precompiled = re.findall(r"target_precompile_headers\(.*\$\{CMAKE_CURRENT_LIST_DIR\}/(\w+\.h)", text)
        included.update(os.path.join(os.path.dirname(path), name) for name in precompiled)
    for path in tree.matching(r"\.h$"):
        if path not in included:
            yield path, 1, "included by nobody"


def without_code(markdown):
    """Markdown with code blocks and code spans blanked; line numbers are unchanged."""
    return re.sub(r"^```.*?^```|`[^`\n]*`", lambda match: re.sub(r"[^\n]", " ", match.group(0)), markdown, flags=re.S | re.M)


def texts_for_users(tree):
    """(path, line, text) of docs, man pages, package descriptions and the product's string literals that have several words."""
    for path, text in tree.matching(r"\.md(\.in)?$|^docs/man/|^debian/control$").items():
        for number, line in enumerate(without_code(text).split("\n"), 1):
            yield path, number, line
    literal = r'"(?:\\.|[^"\\\n])*"'
    for path, text in tree.matching(r"\.(h|cpp|js)$").items():
        if path.startswith(PRODUCT):
            code = without_comments(text, keep_strings=True)
            pattern = r"'[^'\n]*'|`[^`]*`" if path.endswith(".js") else rf"'\\?\"'|{literal}(?:\s*{literal})*"
            for match in re.finditer(pattern, code):
                if " " in (joined := re.sub(r'"\s*\n\s*"|\$\{[^}]*\}', "", match.group(0))):
                    yield path, line_of(code, match.start()), joined


def check_terms(tree):
    any_term = re.compile(r"(?<![\w-])(" + "|".join(PRIVATE_TERMS) + r")(?![\w-])", re.I)
    for path, line, text in texts_for_users(tree):
        for match in any_term.finditer(text):
            better = next(better for term, better in PRIVATE_TERMS.items() if re.match(term, text[match.start():], re.I))
            yield path, line, f'private term "{match.group(0)}"; write: {better}'


def anchors_of(markdown):
    """The anchors that GitHub derives from the headings."""
    headings = re.findall(r"^#+ (.*)$", re.sub(r"^```.*?^```", "", markdown, flags=re.S | re.M), re.M)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def check_links(tree):
    """Relative links in Markdown, and the pages of docs/ that any file names. External links are not fetched."""
    for path, text in tree.matching(r"\.md$").items():
        for match in re.finditer(r"\]\((?![a-z]+:)([^)#\s]*)(?:#([^)\s]*))?\)", without_code(text)):
            target = os.path.normpath(os.path.join(os.path.dirname(path), match.group(1))) if match.group(1) else path
            if not os.path.exists(os.path.join(tree.root, target)):
                yield path, line_of(text, match.start()), f"broken link: {target} does not exist"
            elif match.group(2) and match.group(2) not in anchors_of(tree.texts.get(target, "")):
                yield path, line_of(text, match.start()), f"broken link: {target} has no heading #{match.group(2)}"
    for path, text in tree.matching(r"^(?!tests/tidy/)").items():
        for match in re.finditer(r"\bdocs/[\w/-]+\.md\b", text):
            if match.group(0) not in tree.texts:
                yield path, line_of(text, match.start()), f"{match.group(0)} does not exist"


def check_guide_size(tree):
    """Text that readers look up belongs in docs/reference."""
    words = sum(len(text.split()) for text in tree.matching(r"^docs/(howto/)?[^/]+\.md$").values())
    if words > MAX_GUIDE_WORDS:
        yield "docs/README.md", 1, f"the guides have {words} words, and the limit is {MAX_GUIDE_WORDS}"


CHECKS = [check_layers, check_words, check_distributions, check_settings_readers, check_first_lines, check_readmes, check_unused,
          check_terms, check_links, check_guide_size]


def main():
    if len(sys.argv) != 2 or not os.path.isdir(sys.argv[1]):
        print("usage: tidy.py ROOT", file=sys.stderr)
        return 2
    tree = Tree(sys.argv[1])
    complaints = [c for check in CHECKS for c in check(tree)]
    for path, line, what in complaints:
        print(f"{path}:{line}: {what}")
    print(f"{len(tree.texts)} files, {len(CHECKS)} rules, {len(complaints)} complaints")
    return 1 if complaints else 0


if __name__ == "__main__":
    sys.exit(main())
