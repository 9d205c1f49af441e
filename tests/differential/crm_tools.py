#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pacemaker's small commands and ours, side by side: each line of crm_tools/lines.txt on a copy of crm_tools/shop.xml.

Compared are the exit code, what is printed (blanks and the order of lines apart; XML element by element) and the files that
are written. Our XML must be valid by the schema of Pacemaker's answers, too. A line that begins with "!" is known to differ.
Exit 0 if all is as expected, 1 if not, 77 if Pacemaker's commands are not here.
"""

import argparse
import difflib
import hashlib
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as ElementTree
from concurrent.futures import ThreadPoolExecutor

HERE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "crm_tools")
SCHEMA = "/usr/share/pacemaker/api/api-result.rng"
# What each program says of itself, and of the moment.
OWN = {"cib-last-written", "update-origin", "update-client", "update-user", "crm_feature_set", "crm-debug-origin", "request"}
IN_FILES = {"num_updates", "epoch", "execution-date"}
MOMENT = re.compile(r"(Last updated: ).*|(<last_update).*|(fail-count-|last-failure)\S*=\d+ |(until: ).*"
                    r"|(last-failure-.* value=|last-granted=)\"\d+\"|(<date_expression end=)\"[^\"]*\"(?= id=\"cli-)")


def element_lines(element, left_out, level=0):
    attributes = "".join(f' {name}="{value}"' for name, value in sorted(element.items()) if name not in left_out)
    text = "…" if element.tag == "error" else " ".join((element.text or "").split())
    yield f"{'  ' * level}<{element.tag}{attributes}>{text}"
    for child in element:
        yield from element_lines(child, left_out, level + 1)


def as_lines(text, left_out):
    if text.lstrip().startswith("<"):
        try:
            lines = list(element_lines(ElementTree.fromstring(text), left_out))
        except ElementTree.ParseError:
            lines = text.splitlines()
    else:
        lines = [" ".join(line.split()) for line in text.splitlines()]
    return [MOMENT.sub(lambda found: next(filter(None, found.groups()), ""), line) for line in lines if line]


def inputs():
    """By name: what the lines read."""
    with open(os.path.join(HERE, "shop.xml"), encoding="utf-8") as file:
        shop = file.read()
    address = 'value="192.168.56.10"'
    newer = shop.replace('epoch="28"', 'epoch="40"').replace(address, 'value="192.168.56.11"').replace('<obj_ref id="Web"/>', "")
    return {
        "shop.xml": shop,
        "newer.xml": newer,
        "older.xml": shop.replace('epoch="28"', 'epoch="2"').replace(address, 'value="192.168.56.12"'),
        "wrong.xml": shop.replace('rsc="Mail" ticket', 'rsc="Nobody" ticket'),
        "patch.xml": """<diff format="2"><change operation="delete"
            path="/cib/configuration/tags/tag[@id='front']/obj_ref[@id='Web']"/></diff>""",
    }


def run(folder, words, files):
    """Exit code, lines, lines of each file that was written; and the answer as it came."""
    with tempfile.TemporaryDirectory() as place:
        for name, text in files.items():
            with open(os.path.join(place, name), "w", encoding="utf-8") as file:
                file.write(text)
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C", "TZ": "UTC", "HOME": place, "CIB_shadow_dir": place,
                       "CIB_file": os.path.join(place, "shop.xml"), "MAINSTAY_SOCKET": os.path.join(place, "none")}
        with open(os.path.join(place, "shop.xml"), encoding="utf-8") as stdin:
            done = subprocess.run([os.path.join(folder, words[0]), *words[1:]], cwd=place, env=environment, stdin=stdin,
                                  stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, errors="replace", check=False, timeout=120)
        written = {}
        for name in sorted(os.listdir(place)):
            if name.endswith((".sig", ".last")):
                continue
            with open(os.path.join(place, name), encoding="utf-8") as file:
                text = file.read()
            if text != files.get(name):
                lines = as_lines(text, OWN | IN_FILES)
                if lines != as_lines(files.get(name, ""), OWN | IN_FILES):
                    written[name] = lines
        return [done.returncode, as_lines(done.stdout.replace(place, "PLACE"), OWN), written, done.stdout, done.stderr]


def remembered(memory, folder, words, files):
    """Pacemaker's answers do not change."""
    key = hashlib.sha1(json.dumps([words, files]).encode()).hexdigest()
    path = os.path.join(memory, key) if memory else None
    if path and os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            return json.load(file)
    answer = run(folder, words, files)
    if path:
        os.makedirs(memory, exist_ok=True)
        with open(path, "w", encoding="utf-8") as file:
            json.dump(answer, file)
    return answer


def is_alike(one, other):
    return one[0] == other[0] and sorted(one[1]) == sorted(other[1]) and one[2].keys() == other[2].keys() and all(
        sorted(lines) == sorted(other[2][name]) for name, lines in one[2].items())


def differences(wanted, told):
    yield f"   exit {wanted[0]}, ours {told[0]}"
    for name, old, new in [("", wanted[1], told[1])] + [
            (name, wanted[2].get(name, []), told[2].get(name, [])) for name in sorted({*wanted[2], *told[2]})]:
        lines = list(difflib.unified_diff(old, new, n=0, lineterm=""))[2:]
        yield from (f"   {name}{line}" for line in lines)
    yield f"   stderr: {wanted[4].strip()[:200]!r}, ours: {told[4].strip()[:200]!r}"


def invalid(answers, folder):
    """By line: what the schema says against its XML."""
    if not (os.path.exists(SCHEMA) and shutil.which("xmllint")):
        return {}
    lines = {}
    for line, answer in answers.items():
        if "<pacemaker-result" in answer[3]:
            path = os.path.join(folder, f"{len(lines)}.xml")
            lines[path] = line
            with open(path, "w", encoding="utf-8") as file:
                file.write(answer[3])
    if not lines:
        return {}
    done = subprocess.run(["xmllint", "--noout", "--relaxng", SCHEMA, *lines], stdout=subprocess.DEVNULL, stderr=subprocess.PIPE,
                          text=True, check=False)
    return {line: [each.split(": ", 1)[-1] for each in done.stderr.splitlines() if each.startswith(path + ":")]
            for path, line in lines.items() if f"{path} validates" not in done.stderr}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tools", required=True, help="the folder of our commands")
    parser.add_argument("--only", default="", help="a regular expression for lines")
    parser.add_argument("--memory", help="a folder that keeps Pacemaker's answers")
    parser.add_argument("--all", action="store_true", help="show what is known to differ, too")
    options = parser.parse_args()
    theirs = shutil.which("crm_mon", path="/usr/sbin:/usr/bin")
    if theirs is None or not subprocess.check_output([theirs, "--version"]).startswith(b"Pacemaker 2."):
        print("skipped: the tools follow the output of Pacemaker 2.1, which is not installed")
        return 77
    with open(os.path.join(HERE, "lines.txt"), encoding="utf-8") as file:
        lines = [line.strip() for line in file if line.strip() and line[0] != "#" and re.search(options.only, line)]
    files = inputs()

    def both(line):
        words = shlex.split(line.lstrip("! "))
        return remembered(options.memory, os.path.dirname(theirs), words, files), run(options.tools, words, files)

    with ThreadPoolExecutor(2) as pool:
        answers = dict(zip(lines, pool.map(both, lines)))
    failed = 0
    alike = 0
    for line, (wanted, told) in answers.items():
        equal = is_alike(wanted, told)
        alike += equal
        if equal == line.startswith("!"):
            failed += 1
            print(f"== {line}", *(["   is alike now: remove the mark"] if equal else differences(wanted, told)), sep="\n")
        elif options.all and not equal:
            print(f"== {line}", *differences(wanted, told), sep="\n")
    with tempfile.TemporaryDirectory() as folder:
        faults = invalid({line: told for line, (_, told) in answers.items()}, folder)
        of_theirs = invalid({line: wanted for line, (wanted, _) in answers.items() if line in faults}, folder)
        for line in faults.keys() - of_theirs.keys():
            failed += 1
            print(f"== {line}\n   is not valid: {'; '.join(faults[line][:3])}")
    print(f"{len(answers)} lines, {alike} alike, {failed} not as expected")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
