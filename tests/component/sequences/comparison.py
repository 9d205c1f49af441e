# SPDX-License-Identifier: Apache-2.0
"""Compares the records of the plugin's side with those of the script's side."""

from dataclasses import dataclass

from sequence import Difference

OK, FAILED, BAD_ARGUMENTS, UNIMPLEMENTED, NOT_INSTALLED, NOT_CONFIGURED, NOT_RUNNING = 0, 1, 2, 3, 5, 6, 7


@dataclass
class Divergence:
    """An action after which the exit codes or the states differ."""
    action: str
    parameters: dict
    resources: list  # the parameters of all
    changes: list  # the names of those that have happened
    ours: int
    theirs: int
    reason: str  # the plugin's
    their_reason: str
    our_state: dict
    their_state: dict
    has_started: bool  # a start has succeeded on either side
    script: str  # the text of the script

    def has(self, *changes):
        return any(change in self.changes for change in changes)

    def is_of(self, *actions):
        return self.action in actions

    def differs_only_in(self, *keys):
        return all(value == self.their_state[key] for key, value in self.our_state.items() if key not in keys)

    def answers(self, ours, *theirs):
        """Whether only the exit codes differ, and in this way."""
        return self.differs_only_in() and self.ours == ours and self.theirs in theirs


def refuses_early(d: Divergence, code: int) -> bool:
    """Whether the plugin refuses a value with this exit code before anything has started, and the script answers differently."""
    return ((d.is_of("validate-all") or not d.has_started and not d.is_of("probe", "stop"))
            and d.answers(code, FAILED, BAD_ARGUMENTS, NOT_INSTALLED, NOT_RUNNING, *([OK] if d.is_of("validate-all") else [])))


COMMON = [
    Difference("a probe reports \"not running\" and a stop succeeds",
               lambda d: not d.has_started and d.is_of("probe", "monitor", "stop")
               and d.answers(OK if d.is_of("stop") else NOT_RUNNING, FAILED, BAD_ARGUMENTS, NOT_INSTALLED, NOT_CONFIGURED)),
    Difference("An action with an invalid value returns exit code 6",
               lambda d: refuses_early(d, NOT_CONFIGURED)),
    Difference("If the cause of an error can differ between nodes, the exit code is not 6",
               lambda d: d.answers(BAD_ARGUMENTS, NOT_CONFIGURED) or d.has("configuration broken") and d.answers(FAILED, NOT_CONFIGURED)
               or "not a known routing table" in d.reason and refuses_early(d, BAD_ARGUMENTS)),
]


def broken_rule(agent, sequence, ours):
    """A sentence if the plugin's side has broken a rule that holds whatever the script does."""
    changes, is_native = [], True
    for index, (step, record) in enumerate(zip(sequence.steps, ours)):
        if step.change:
            changes.append(step.change)
            continue
        if sequence.is_ordinary and not changes and not step.by_script and record["note"] and step.action not in ("reboot", "validate-all"):
            return f"step {index} did not run natively: {record['note']}"
        is_native = is_native and not record["note"]
        if is_native and step.action == "stop" and record["code"] == OK:
            if left := agent.leftover(sequence.resources[step.resource], record["state"], changes):
                return f"step {index}: the stop succeeded and left {left}"
    return None


def differs_after_script_timeout(our, their):
    """Whether the records of one step differ, and a script has used up the timeout. A native action has no note."""
    if not our or (our["code"], our["state"]) == (their["code"], their["state"]):
        return False
    return their["expired"] or (our["expired"] and bool(our["note"]))


def compare(agent, sequence, ours, theirs, script):
    """Returns the reasons of the intended differences, and a sentence for the first other one or None."""
    reasons, changes, started = [], [], set()
    for index, (step, our, their) in enumerate(zip(sequence.steps, ours, theirs)):
        if step.change:
            changes.append(step.change)
            continue
        if step.action == "start" and OK in (our["code"], their["code"]):
            started.add(step.resource)
        if (our["code"], our["state"]) == (their["code"], their["state"]):
            continue
        if step.by_script and "timed out" in (our["reason"], their["reason"]):
            break  # The script ran on both sides, and the load of the machine has decided.
        divergence = Divergence(step.action.partition("@")[0], sequence.resources[step.resource], sequence.resources, changes,
                                our["code"], their["code"], our["reason"], their["reason"], our["state"], their["state"],
                                step.resource in started, script)
        difference = next((each for each in agent.differences + COMMON if each.applies(divergence)), None)
        if difference is None:
            return reasons, describe(index, our, their)
        reasons.append(difference.reason)
        if our["state"] != their["state"] or step.action == "stop" or difference.is_final:
            break  # The worlds differ from here on. After a failed stop, the node is fenced.
    return reasons, None


def describe(index, our, their):
    lines = [f"step {index}: plugin {our['code']} {our['reason']!r} {our['note']}; script {their['code']} {their['reason']!r}"]
    for key, value in our["state"].items():
        other = their["state"][key]
        if value != other:
            if isinstance(value, list) and sorted(map(str, value)) != sorted(map(str, other)):
                value, other = [each for each in value if each not in other], [each for each in other if each not in value]
            lines.append(f"    {key}: plugin {value}; script {other}")
    return "\n".join(lines)
