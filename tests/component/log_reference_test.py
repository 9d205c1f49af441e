#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""docs/reference/log-messages.md lists every error and warning that the sources log, each with a remedy.

    log_reference_test.py                            checks the page
    MAINSTAY_WRITE_MANUAL=1 log_reference_test.py    regenerates the first three columns and keeps the remedies"""
import os
import re
import unittest

from cpp_source import ROOT, branches, split, text_of, tokens_of

PAGE = ROOT / "docs/reference/log-messages.md"
HEADER = "| Event | Level | Message | What to do |\n|---|---|---|---|\n"
LEVELS = ("error", "warning")


def levels_of(tokens):
    """The levels of LEVELS that an expression can have. A cast can have any level."""
    return [level for level in LEVELS if level in tokens or "static_cast" in tokens]


def log_calls(source):
    """Yields (level, event, message) for each error and warning in a C++ source text."""
    tokens = tokens_of(source)
    for at, token in enumerate(tokens[:-1]):
        if (token, tokens[at + 1]) not in (("log", "("), ("note", "("), ("Log", "{")):
            continue
        arguments = split(tokens[at + 2:], (",",))
        if len(arguments) < 3 or "LogLevel" not in arguments[0]:
            continue
        levels, events, messages = (branches(argument) for argument in arguments[:3])
        # Conditional arguments of one call have their branches in the same order; the last ones belong together.
        for back in range(1, max(len(levels), len(events), len(messages)) + 1):
            level, event, message = (values[-min(back, len(values))] for values in (levels, events, messages))
            for name in levels_of(level):
                yield name, text_of(event, source), text_of(message, source)


def logged_events():
    """Maps each event to its cells for level and message."""
    found = {}
    for path in sorted(path for top in ("core", "plugins", "ocf-compat") for path in (ROOT / top).rglob("*")):
        if path.suffix in (".cpp", ".h") and "LogLevel" in (source := path.read_text(encoding="utf-8")):
            for level, event, message in log_calls(source):
                levels, messages = found.setdefault(event, (set(), set()))
                levels.add(level)
                messages.add(message.replace("|", r"\|"))
    return {event: (", ".join(sorted(levels)), " or ".join(f"`{message}`" for message in sorted(messages)))
            for event, (levels, messages) in found.items()}


def read_page():
    """The text before the table, its rows as (event, level, message, remedy), and the text after it."""
    before, rest = PAGE.read_text(encoding="utf-8").split(HEADER)
    table = re.match(r"(?:\|.*\n)*", rest).group()
    rows = [[cell.strip() for cell in re.split(r"(?<!\\)\|", line)[1:-1]] for line in table.splitlines()]
    return before, [(event.strip("`"), *cells) for event, *cells in rows], rest[len(table):]


def write_page(events):
    before, rows, after = read_page()
    remedies = {row[0]: row[3] for row in rows}
    table = "".join(f"| `{event}` | {level} | {message} | {remedies.get(event, '')} |\n"
                    for event, (level, message) in sorted(events.items()))
    PAGE.write_text(before + HEADER + table + after, encoding="utf-8")


class Extraction(unittest.TestCase):
    def test_joins_literals_and_marks_variable_parts(self):
        source = 'log(LogLevel::error, "failed", "cannot (" "run, " + name(a, b), {{"file", path}});'
        self.assertEqual(list(log_calls(source)), [("error", "failed", "cannot (run, …")])

    def test_pairs_the_branches_of_conditional_arguments(self):
        source = 'note(a || b ? LogLevel::notice : LogLevel::error, "ended", a ? "good" : b ? "needless" : "bad");'
        self.assertEqual(list(log_calls(source)), [("error", "ended", "bad")])

    def test_ignores_comments_and_lower_levels(self):
        self.assertEqual(list(log_calls('// log(LogLevel::error, "a", "b");\nlog(LogLevel::info, "c", "d");')), [])


class LogReference(unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.events = logged_events()
        if os.environ.get("MAINSTAY_WRITE_MANUAL") == "1":
            write_page(cls.events)
        cls.rows = read_page()[1]

    def test_lists_each_event_once_and_no_other(self):
        self.assertEqual([row[0] for row in self.rows], sorted(self.events), "regenerate with MAINSTAY_WRITE_MANUAL=1")

    def test_has_the_levels_and_messages_of_the_sources(self):
        listed = {row[0]: row[1:3] for row in self.rows if row[0] in self.events}
        self.assertEqual(listed, {event: self.events[event] for event in listed}, "regenerate with MAINSTAY_WRITE_MANUAL=1")

    def test_has_a_remedy_for_each_event(self):
        self.assertEqual([row[0] for row in self.rows if not row[3]], [])


if __name__ == "__main__":
    unittest.main()
