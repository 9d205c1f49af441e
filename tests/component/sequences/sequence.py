# SPDX-License-Identifier: Apache-2.0
"""What a test knows about an agent, and the sequence that a seed chooses for it."""

import random
import re
from dataclasses import dataclass, field
from typing import Callable
from xml.etree import ElementTree

ODD_SPELLINGS = {"boolean": ["true", "false", "yes", "no", "1", "0", "TRUE", "ja", "off", "Yes", "y", "2", ""],
                 "integer": ["01", "+1", "-1", "1.5", "1s", "many", ""]}
LIFE = {"start": 3, "monitor": 4, "probe": 2, "stop": 2, "validate-all": 1}


@dataclass
class Difference:
    """An intended difference. `reason` is a part of its sentence in docs/reference/agents.md."""
    reason: str
    applies: Callable
    is_final: bool = False  # the two sides disagree about what runs, so the later steps are not compared


@dataclass
class Agent:
    name: str
    plugin: str
    observe: Callable  # (world): the state that is compared after each action
    build: Callable = lambda world: None
    ordinary: list = field(default_factory=lambda: [{}])  # parameters with which it must run natively; a list is a set of resources
    values: dict = field(default_factory=dict)  # further valid and invalid values, by parameter
    fixed: tuple = ()  # parameters that get only the values above, because others are slow or leave the test's directories
    metas: list = field(default_factory=lambda: [{}])
    actions: dict = field(default_factory=lambda: LIFE)  # with their weights; "monitor@10" has a check level
    first: tuple = ("probe", "start")
    last: tuple = ("stop", "probe")
    changes: dict = field(default_factory=dict)  # shell commands by name; {NAME} is a parameter
    leftover: Callable = lambda parameters, state, changes: None  # what a successful stop must not leave
    differences: list = field(default_factory=list)
    programs: tuple = ()
    on_host: bool = False  # it requires systemd, so it shares the host's network, processes and files
    timeout: int = 20
    timeouts: dict = field(default_factory=dict)  # shorter ones, after a change that makes an action use most of its time
    count: int = 500  # sequences in a full run

    @property
    def script(self):
        standard, *rest = self.name.split(":")
        return f"/usr/sbin/{rest[0]}" if standard == "stonith" else "/usr/lib/ocf/resource.d/" + "/".join(rest)


@dataclass
class Step:
    action: str = ""
    resource: int = 0
    by_script: bool = False  # also on the plugin's side
    change: str = ""  # instead of an action; "restart" replaces the executor

    def __str__(self):
        return f"({self.change})" if self.change else f"{self.action} R{self.resource}{' by script' if self.by_script else ''}"


@dataclass
class Sequence:
    resources: list
    meta: dict
    steps: list
    is_ordinary: bool


def candidate_values(agent, metadata):
    """The values of each parameter of the script: its default, those that its description quotes, odd spellings and the agent's own."""
    found = {name: list(values) for name, values in agent.values.items() if name.startswith("pcmk_")}
    for parameter in ElementTree.fromstring(metadata).iter("parameter"):
        name, content = parameter.get("name"), parameter.find("content")
        values = agent.values.get(name, []) * 3
        if name not in agent.fixed:
            values += [content.get("default", "")] + ODD_SPELLINGS.get(content.get("type"), [])
            values += re.findall(r'(?<![\w=])"([\w,]+)"', parameter.findtext("longdesc", ""))
            values += [option.get("value") for option in content]
        if values:
            found[name] = values
    return found


def generate(agent, candidates, native, seed):
    """`native`: the parameters that the plugin describes. Any other one makes the script run, so it is drawn less often."""
    draw = random.Random(f"{agent.name} {seed}")
    base = draw.choice(agent.ordinary)
    resources = [dict(each) for each in (base if isinstance(base, list) else [base])]
    weights = [len(set(values)) if name in native or name.startswith("pcmk_") else 1 + 2 * (name in agent.values)
               for name, values in candidates.items()]
    names = draw.choices(list(candidates), weights, k=draw.choice([0, 1, 1, 1, 2]))
    for name in names:
        value = draw.choice(candidates[name])
        for resource in resources if draw.random() < 0.5 else resources[-1:]:
            resource[name] = value
    meta = agent.metas[0] if draw.random() < 0.8 else draw.choice(agent.metas)
    is_mixed = draw.random() < 0.25
    indexes = range(len(resources))

    def action(name, resource):
        return Step(name, resource, is_mixed and draw.random() < 0.4)

    def change():
        return Step(change=draw.choice([*agent.changes, "restart"]))

    steps = [change()] if draw.random() < 0.3 else []
    steps += [action(name, index) for name in agent.first for index in indexes if draw.random() < (0.5 if name == "probe" else 0.9)]
    for _ in range(draw.randint(1, 4)):
        steps += [change()] if draw.random() < 0.5 else []
        steps.append(action(draw.choices(list(agent.actions), list(agent.actions.values()))[0], draw.choice(indexes)))
    steps += [change()] if draw.random() < 0.3 else []
    steps += [action(name, index) for name in agent.last for index in reversed(indexes)]
    return Sequence(resources, meta, steps, not names and meta is agent.metas[0])
