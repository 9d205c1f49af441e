#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""docs/reference/errors.md and status-warnings.md list the errors and warnings of the sources, each with a remedy.

    message_reference_test.py                            checks the pages
    MAINSTAY_WRITE_MANUAL=1 message_reference_test.py    regenerates the messages and keeps the remedies

A reworded message keeps its place and its remedy. A new message that requires a written remedy goes under the heading "Unsorted"."""
import difflib
import functools
import os
import re
import unittest

from cpp_source import ROOT, VARIABLE, all_messages, body_of, calls, code, enclosed, messages, split, tokens_of

ERRORS = ROOT / "docs/reference/errors.md"
WARNINGS = ROOT / "docs/reference/status-warnings.md"
REGENERATE = "regenerate with MAINSTAY_WRITE_MANUAL=1"
UNSORTED = "\n## Unsorted\n\n"
# This line begins the generated list at the end of each topic of errors.md.
SELF_EXPLANATORY = "These errors include their remedy:\n\n"
ENTRY = re.compile(r"^(?:- |\| )(?:`` (.+?) ``|`([^`\n]+)`)(?: \|(.*)\|)?\n", re.M)

ERROR_DIRECTORIES = ("api", "cib", "cib_edit", "cib_store", "cli", "controller", "corosync_conf", "daemon", "ipc", "model", "node",
                     "os", "report", "scheduler", "config_yaml", "remote_key", "forecast", "history", "operations", "client", "hosts",
                     "agent_kit", "procedures", "commands", "crm_tools")
# The first pattern that occurs in the path of a source, relative to core/, selects the heading in errors.md.
TOPICS = (
    ("Pacemaker's tools", r"^crm_tools/|mon_sections|cib_changes"),
    ("Fencing", r"stonith|fenc|sbd"),
    ("Booth and disaster recovery", r"booth|/dr\.|recovery_sites|tickets"),
    ("Remote management", r"^api/|/host\.|gates|ssh|verbs|journals|cluster_hosts"),
    ("Nodes, corosync and quorum", r"corosync|(?<!^node)/cluster|quorum|qdevice|uidgid|/nodes?\.|import|remote_key"),
    ("Constraints and rules", r"constraint|locations|/rule|resource_sets"),
    ("Tags, ACLs and alerts", r"tags|acls|^cib/access|alerts|labels"),
    ("Resources and agents",
     r"resource|agent|clones|groups|bundles|bans|operations|create_|secrets|moves|/history|^procedures/|instance_limits"),
    ("The CIB, properties and backups", r"^cib/|/file_|/cib(_\w+)?\.|checkpoint|config|archive|replacement|settings|overrides|propert"
                                        r"|^scheduler/"),
    ("mainstayd", r"^(controller|daemon|node|os|ipc|cib_store)/"),
    ("Command line", r""),
)
# The functions that create an error: the position of the text among the arguments, and the text that the function appends.
ERROR_CALLS = {"fail": (1, ""), "fail_errno": (0, f": {VARIABLE}"), "within": (0, f": {VARIABLE}"), "usage_error": (0, ""),
               "print_error": (0, "")}
# Texts that reach one of those functions through a variable: sources, with the functions in them. No function means the whole file.
INDIRECT_ERRORS = {"cib/parse.cpp": (), "cib/check_text.cpp": (), "controller/clients/clients.cpp": ("answer_stored", "lost"),
                   "cib_edit/overrides.cpp": ("described",)}
# No command prints these errors: they only end a loop, or go into a log field.
NOT_ERRORS = {"interrupted", "the change was not applied", "the resource was not deleted", "chown: …", "inotify: …", "WDIOC_KEEPALIVE: …",
              "… timed out", "this node has no secret for remote nodes"}
# An error includes its remedy if it has a second sentence that is not a mere statement, gives an instruction, or names the valid input.
REMEDY = re.compile(r"\. (?!The |It |This |An? )[A-Z]|[,;] (use|try|see|please|you should) |--force|allowed (options|values) are"
                    r"|: expected |^(this command|'[^']*'|--\S+) (requires|must) ")

# The functions that compose warnings. A new function that adds to `notices`, `blocked` or a Verdict must be listed here.
WARNING_SOURCES = {
    "report/status/advice.cpp": (),
    "report/status/procedure_advice.cpp": (),
    "report/status/status_view.cpp": ("outage_notice",),
    "forecast/health.cpp": ("degradation_text",),
    "report/config/verify.cpp": (),
    "forecast/fencing_faults.cpp": ("unfenceable_nodes", "fencing_faults"),
    "forecast/fencing_forecast.cpp": ("forecast_fencing",),
    "agent_kit/agent_verdict.cpp": ("device_errors", "devices_without_targets"),
    "fencing/choice.cpp": ("why_none",),
    "controller/status.cpp": ("notices",),
    "controller/clients/record_keeper.cpp": ("notices",),
    "controller/departure/departure.cpp": ("condition",),
    "controller/join/join.cpp": ("notices",),
    "controller/quorum/contact.cpp": ("stale_notice",),
    "controller/remote/remote_policy.cpp": ("notice_about",),
    "controller/dc/designated_controller.cpp": ("report",),
    "controller/dc/missing_daemons.cpp": ("missing_daemons",),
    "controller/storage/durability.cpp": ("failures",),
    "controller/fencing/fencing_coordinator.cpp": ("retries_in_progress",),
    "controller/fencing/latecomers.cpp": ("awaited",),
    "controller/quorum/authority.cpp": ("notices",),
    "planner/draft.cpp": ("name_blocked",),
    "planner/impossible_actions.cpp": ("failed_fencing_text", "why_impossible", "why_not_fenced"),
    "planner/migration_sources.cpp": ("obstacle_of",),
    "planner/unseen_nodes.cpp": ("unseen_text", "for_unseen_hosts", "for_uncertain_remotes"),
    "daemon/config_check.cpp": (),
    "node/cluster_role.cpp": ("notices",),
    "node/self_check.cpp": ("notices",),
    "node/stored_cib.cpp": ("without_configuration",),
    "node/versions.cpp": (),
    "cib/node_names.cpp": (),
    "cib/validate_ids.cpp": (),
    "cib/validate_structure.cpp": (),
    "cib/validate_values.cpp": (),
    "cib/value_kind.cpp": ("complaint_about",),
    "cib_edit/shared_addresses.cpp": (),
    "cib_edit/hazards.cpp": (),
    "cib_edit/promotion_hazards.cpp": (),
    "client/node_hazards.cpp": ("addresses_of_nodes", "unusable_alert_agents", "adopted_addresses"),
    "scheduler/act/contradictions.cpp": ("text",),
    "scheduler/read/bundles.cpp": ("fault_of_bundle",),
    "fencing/watchdog_record.cpp": ("watchdog_obstacle",),
}
# Statements that add a warning are found in every source.
WARNING_STATEMENT = re.compile(r"\b(?:(?:notices|problems|blocked)\.(?:push|emplace)_back|notices_\.add|report_blocked)\("
                               r"|\b(?:outcome\.note|options\.warnings) =")
# These results of condition() reach only `systemctl status`.
NOT_WARNINGS = {"In the cluster", "Waiting for corosync", f"Leaving the cluster, waiting for {VARIABLE}"}
# Shorter texts are names, arguments of commands, or parts of other messages.
WORDS_OF_A_WARNING = 3


@functools.cache
def read(name):
    source = (ROOT / "core" / name).read_text(encoding="utf-8")
    return source, tokens_of(source)


def sources():
    return sorted(str(path.relative_to(ROOT / "core")) for path in (ROOT / "core").rglob("*.cpp"))


def sentences(tokens, source):
    return [text for text in all_messages(tokens, source) if len(re.findall(r"\S*[A-Za-z]\S*", text)) >= WORDS_OF_A_WARNING]


def sentences_in(name, functions):
    source, tokens = read(name)
    bodies = [body_of(tokens, function) for function in functions] or [tokens]
    return [text for body in bodies for text in sentences(body, source)]


def errors_in(source):
    """Yields the errors of a C++ source text."""
    tokens = tokens_of(source)
    for name, arguments in calls(tokens, ERROR_CALLS):
        position, suffix = ERROR_CALLS[name]
        for argument in arguments[position:position + 1]:
            yield from (text + suffix for text in messages(argument, source))
    for at, token in enumerate(tokens[:-1]):
        if (token, tokens[at + 1]) == ("Error", "{"):
            for argument in split(enclosed(tokens, at + 1), (",",))[1:2]:
                yield from messages(split(argument, ("=",))[-1], source)


def all_errors():
    """Maps each error to its topic."""
    found = {}
    for name in sources():
        if name.split("/")[0] in ERROR_DIRECTORIES or name == "base/system_files.cpp":
            topic = next(topic for topic, pattern in TOPICS if re.search(pattern, name))
            indirect = sentences_in(name, INDIRECT_ERRORS[name]) if name in INDIRECT_ERRORS else []
            for text in [*errors_in(read(name)[0]), *indirect]:
                found.setdefault(text, topic)
    return {text: topic for text, topic in found.items() if text not in NOT_ERRORS}


def all_warnings():
    found = {text for name, functions in WARNING_SOURCES.items() for text in sentences_in(name, functions)}
    for name in sources():
        source = read(name)[0]
        for statement in WARNING_STATEMENT.finditer(source):
            tokens = split(tokens_of(source[statement.end():]), (";",))[0]
            found.update(sentences(tokens, source) + [text for text in messages(tokens, source) if len(tokens) == 1])
    return found - NOT_WARNINGS


def message_of(entry):
    return (entry[1] or entry[2]).replace(r"\|", "|") if entry[3] is not None else entry[1] or entry[2]


def line(message, remedy=None):
    """A list item, or a table row if there is a cell for the remedy."""
    return f"- {code(message)}\n" if remedy is None else "| " + code(message).replace("|", r"\|") + f" |{remedy}|\n"


def update_entries(page, current, candidates):
    """Removes the entries that are not current, or rewords them to a similar candidate. Returns the page and the unlisted candidates."""
    new = sorted(set(candidates) - {message_of(entry) for entry in ENTRY.finditer(page)})

    def updated(entry):
        if message_of(entry) in current:
            return entry[0]
        for similar in difflib.get_close_matches(message_of(entry), new, n=1, cutoff=0.8):
            new.remove(similar)
            return line(similar, entry[3])
        return ""
    return ENTRY.sub(updated, page), new


def with_unsorted(page, lines):
    return page + (UNSORTED if lines and UNSORTED not in page else "") + "".join(lines)


def errors_page(page, errors):
    page = re.sub(rf"(?<={re.escape(SELF_EXPLANATORY)})(?:- .*\n)*", "", page)
    page, new = update_entries(page, errors, [text for text in errors if not REMEDY.search(text)])
    listed = {message_of(entry) for entry in ENTRY.finditer(page)} | set(new)
    for topic, _ in TOPICS:
        at = page.index(SELF_EXPLANATORY, page.index(f"\n## {topic}\n")) + len(SELF_EXPLANATORY)
        texts = sorted((text for text in errors if errors[text] == topic and text not in listed), key=lambda text: (text.lower(), text))
        page = page[:at] + "".join(map(line, texts)) + page[at:]
    return with_unsorted(page, [line(text) for text in new])


def warnings_page(page, warnings):
    page, new = update_entries(page, warnings, warnings)
    return with_unsorted(page, [line(text, " ") for text in new])


class Extraction(unittest.TestCase):
    def test_marks_format_fields_and_appended_causes(self):
        source = 'fail(Errc::conflict, formatted("cannot move {0} to {{x}}", id)); fail_errno("cannot open " + path); print_error(error);'
        self.assertEqual(list(errors_in(source)), ["cannot move … to {x}", "cannot open …: …"])

    def test_expands_only_long_conditional_parts(self):
        source = 'usage_error("node" + (many ? "s" : "") + " down" + (late ? ". Power off the node first" : ""));'
        self.assertEqual(list(errors_in(source)), ["node… down. Power off the node first", "node… down"])

    def test_finds_sentences_in_one_function_except_in_log_calls(self):
        source = 'X S::f() const { log(LogLevel::error, "e", "is only logged"); all.push_back({name + " is too slow", {"a"}}); }'
        self.assertEqual(sentences(body_of(tokens_of(source), "f"), source), ["… is too slow"])

    def test_recognizes_remedies(self):
        self.assertTrue(REMEDY.search("cannot stop …. Use --wait"))
        self.assertFalse(REMEDY.search("cannot stop …. The cluster was not changed"))


class Regeneration(unittest.TestCase):
    def test_keeps_the_remedy_of_a_reworded_warning_and_drops_a_removed_one(self):
        page = "| `the clock of … is late` | Set it. |\n| `gone` | Wait. |\n"
        self.assertEqual(warnings_page(page, {"the clock of … is later", "a|b"}),
                         "| `the clock of … is later` | Set it. |\n" + UNSORTED + "| `a\\|b` | |\n")

    def test_sorts_in_only_errors_that_include_their_remedy(self):
        page = "".join(f"\n## {topic}\n\n{SELF_EXPLANATORY}" for topic, _ in TOPICS)
        self.assertEqual(errors_page(page, {"no node. Add one": "Command line", "no node": "Fencing"}),
                         page + "- `no node. Add one`\n" + UNSORTED + "- `no node`\n")


class Pages(unittest.TestCase):
    def check(self, path, regenerated):
        if os.environ.get("MAINSTAY_WRITE_MANUAL") == "1":
            path.write_text(regenerated, encoding="utf-8")
        page = path.read_text(encoding="utf-8")
        changes = "".join(difflib.unified_diff(page.splitlines(True), regenerated.splitlines(True), n=0))
        self.assertFalse(changes, f"{path.name} is outdated: {REGENERATE}\n{changes}")
        self.assertFalse(page.partition(UNSORTED)[1], f"move the messages under 'Unsorted' in {path.name} to a place with a remedy, "
                         "then delete that heading")
        return page

    def test_lists_each_error_with_a_remedy(self):
        page = self.check(ERRORS, errors_page(ERRORS.read_text(encoding="utf-8"), all_errors()))
        self.assertEqual(re.findall(r"(?m)^(#.*)\n+- ", page), [], "a list requires a remedy between its heading and its first item")

    def test_lists_each_warning_with_a_remedy(self):
        page = self.check(WARNINGS, warnings_page(WARNINGS.read_text(encoding="utf-8"), all_warnings()))
        self.assertEqual([message_of(entry) for entry in ENTRY.finditer(page) if not (entry[3] or "").strip()], [])


if __name__ == "__main__":
    unittest.main()
